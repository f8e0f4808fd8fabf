//===- SyncCode.cpp - Thread code, analyzed for synchronization edits -----===//

#include "SyncCode.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Repair/Edits/Synchronization.h"

using namespace llvm;

namespace tenon {

SyncCode::SyncCode(const EditContext &editContext)
    : EditText(editContext.text), editContext(editContext),
      effectFinder(*editContext.meanings, editContext.systemDefinitions),
      roles(editContext.systemDefinitions, effectFinder) {
  for (const ast::Definition *definition : editContext.editableDefinitions)
    for (const Outline::StepSequence &sequence : outlines.emplace_back(*definition, editContext).sequences) {
      if (sequence.alternative || sequence.steps.front().scope.isAtomic)
        continue;
      Block &block = blocks.emplace_back(Block{definition, &sequence, {}});
      for (const Outline::Step &step : drop_end(sequence.steps))
        block.effects.push_back(effectFinder.effectsOf(step.statement));
    }
  std::vector<StringRef> texts{editContext.text};
  for (const ast::Definition *definition : editContext.systemDefinitions)
    texts.push_back(spellingOf(definition->range));
  for (StringRef text : blocks.empty() ? ArrayRef<StringRef>() : ArrayRef(texts))
    for (const TextToken &token : tokenize(text))
      usedNames.insert(token.text);
}

bool SyncCode::hasCallWithRole(const Effects &effects, ArrayRef<CallRole> some) const {
  return any_of(effects.calls, [&](const OperationCall &call) { return is_contained(some, roles.roleOf(call)); });
}

bool SyncCode::hasOnlyCallsWithRole(const Effects &effects, ArrayRef<CallRole> some) const {
  bool doesMore =
      !effects.writes.empty() || effects.readsShared || effects.hasActionOrCommunication() || effects.mayJumpOut;
  return !doesMore && !effects.calls.empty() &&
         all_of(effects.calls, [&](const OperationCall &call) { return is_contained(some, roles.roleOf(call)); });
}

bool SyncCode::callsProvider(const ast::Definition &definition, const OperationCall &like, CallRole role) const {
  return any_of(roles.callsIn(definition), [&](const OperationCall &call) {
    return roles.roleOf(call) == role && providerKeyOf(call) == providerKeyOf(like);
  });
}

std::vector<OperationCall> SyncCode::argumentFreeCalls() const {
  std::vector<OperationCall> plain;
  StringSet<> seen;
  for (const ast::Definition *definition : editContext.systemDefinitions)
    for (const OperationCall &call : roles.callsIn(*definition)) {
      if (!seen.insert(providerKeyOf(call) + (call.isCondCall ? "cond" : "")).second)
        continue;
      if (call.isCondCall) {
        plain.emplace_back(call).name = call.isMutexCall ? "notify" : "signal";
        plain.emplace_back(call).name = call.isMutexCall ? "notifyAll" : "broadcast";
      } else if (call.isMutexCall)
        for (StringRef name : {MutexLock, MutexUnlock})
          plain.emplace_back(call).name = name;
      append_range(plain, argumentFreeCallsOfPrimitive(call));
      if (call.provider)
        for (const ast::FunctionStatement *operation : operationsOf(*call.provider))
          if (operation->formals.empty() && operation->result.kind == ast::TypeName::Kind::Void)
            plain.push_back({call.prefix, operation->name.name, operation, call.provider});
    }
  return plain;
}

std::string SyncCode::unusedName(StringRef wish) const {
  std::string name = wish.str();
  for (unsigned number = 2; usedNames.contains(name); ++number)
    name = cat(wish, std::to_string(number));
  return name;
}

ModelEdit &SyncCode::addEdit(EditKind kind, const Block &block, size_t at, std::vector<SourceEdit> changes,
                             std::string description) {
  ModelEdit &made = edits.emplace_back();
  made.kind = kind;
  made.definition = nameOf(*block.owner);
  made.function = block.sequence->steps[at].scope.function;
  made.changes = std::move(changes);
  made.description = std::move(description);
  made.reachabilityProbes = {insertion(*block.sequence, at, ProbeAction)};
  made.claimedKind = RepairKind::Synchronization;
  return made;
}

std::string textOfCall(const OperationCall &call) {
  if (call.primitiveTypeName.empty())
    return cat(call.prefix, call.name, "()");
  bool addsTask = call.primitiveTypeName == "WaitGroup" && call.name == "add";
  return cat(call.name, "(", StringRef(call.prefix).drop_back(), addsTask ? ", 1)" : ")");
}

ArrayRef<const ast::Statement *> bodyStatementsOf(const ast::SynchronizedStatement &locked) {
  const auto *braces = dyn_cast<ast::BlockStatement>(locked.body);
  return braces ? braces->items : ArrayRef(locked.body);
}

void addSynchronizationEdits(std::vector<ModelEdit> &edits, const EditContext &editContext) {
  SyncCode code(editContext);
  addReorderEdits(code);
  addWaitGroupAndRwLockEdits(code);
  addSignalEdits(code);
  addRetestEdits(code);
  addCriticalSectionEdits(code);
  addLockEdits(code);
  if (code.edits.empty())
    return;
  NormalizedCodeCache keys;
  StringSet<> added;
  for (const ModelEdit &edit : code.edits)
    added.insert(keys.keyOf(edit));
  erase_if(edits, [&](const ModelEdit &edit) { return added.contains(keys.keyOf(edit)); });
  edits.insert(edits.begin(), code.edits.begin(), code.edits.end());
}

LockOperations lockOperationsOf(const EditContext &editContext) {
  EffectFinder finder(*editContext.meanings, editContext.systemDefinitions);
  LockRoles roles(editContext.systemDefinitions, finder);
  LockOperations found;
  for (const ast::Definition *definition : editContext.systemDefinitions)
    for (const OperationCall &call : roles.callsIn(*definition)) {
      if (roles.roleOf(call) == CallRole::Acquire)
        found.acquires.insert(call.name);
      if (roles.roleOf(call) == CallRole::Release)
        found.releases.insert(call.name);
      if (roles.roleOf(call) == CallRole::Wait)
        found.waits.insert(call.name);
      if (!is_contained({CallRole::Read, CallRole::Write}, roles.roleOf(call)))
        found.allOperations.insert(call.name);
    }
  return found;
}

} // namespace tenon
