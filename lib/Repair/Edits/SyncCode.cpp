//===- SyncCode.cpp - Thread code, analyzed for synchronization edits -----===//

#include "SyncCode.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Repair/Edits/Synchronization.h"

using namespace llvm;

namespace tenon {

SyncCode::SyncCode(const EditContext &editContext)
    : EditText(editContext.text), editContext(editContext), finder(*editContext.meanings, editContext.system),
      roles(editContext.system, finder) {
  for (const ast::Definition *definition : editContext.editable)
    for (const Outline::Row &row : outlines.emplace_back(*definition, editContext).rows) {
      if (row.alternative || row.steps.front().scope.isAtomic)
        continue;
      Block &block = blocks.emplace_back(Block{definition, &row, {}});
      for (const Outline::Step &step : drop_end(row.steps))
        block.effects.push_back(finder.of(step.statement));
    }
  std::vector<StringRef> texts{editContext.text};
  for (const ast::Definition *definition : editContext.system)
    texts.push_back(spellingOf(definition->range));
  for (StringRef text : blocks.empty() ? ArrayRef<StringRef>() : ArrayRef(texts))
    for (const TextToken &token : tokenize(text))
      usedNames.insert(token.text);
}

bool SyncCode::calls(const Effects &effects, ArrayRef<CallRole> some) const {
  return any_of(effects.calls, [&](const OperationCall &call) { return is_contained(some, roles.of(call)); });
}

bool SyncCode::onlyCalls(const Effects &effects, ArrayRef<CallRole> some) const {
  bool doesMore = !effects.writes.empty() || effects.readsShared || effects.isVisible() || effects.mayJumpOut;
  return !doesMore && !effects.calls.empty() &&
         all_of(effects.calls, [&](const OperationCall &call) { return is_contained(some, roles.of(call)); });
}

bool SyncCode::callsProvider(const ast::Definition &definition, const OperationCall &like, CallRole role) const {
  return any_of(roles.callsIn(definition), [&](const OperationCall &call) {
    return roles.of(call) == role && providerKeyOf(call) == providerKeyOf(like);
  });
}

std::vector<OperationCall> SyncCode::argumentFreeCalls() const {
  std::vector<OperationCall> plain;
  StringSet<> seen;
  for (const ast::Definition *definition : editContext.system)
    for (const OperationCall &call : roles.callsIn(*definition)) {
      if (!seen.insert(providerKeyOf(call) + (call.isCondCall ? "cond" : "")).second)
        continue;
      if (call.isCondCall) {
        plain.emplace_back(call).name = call.isMutexCall ? "notify" : "signal";
        plain.emplace_back(call).name = call.isMutexCall ? "notifyAll" : "broadcast";
      } else if (call.isMutexCall)
        for (StringRef name : {MutexLock, MutexUnlock})
          plain.emplace_back(call).name = name;
      append_range(plain, plainCallsOfPrimitive(call));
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

ModelEdit &SyncCode::add(EditKind kind, const Block &block, size_t at, std::vector<SourceEdit> changes,
                         std::string description) {
  ModelEdit &made = edits.emplace_back();
  made.kind = kind;
  made.definition = nameOf(*block.owner);
  made.function = block.row->steps[at].scope.function;
  made.changes = std::move(changes);
  made.description = std::move(description);
  made.probes = {insertion(*block.row, at, ProbeAction)};
  made.claim = RepairKind::Synchronization;
  return made;
}

std::string textOfCall(const OperationCall &call) {
  if (call.primitive.empty())
    return cat(call.prefix, call.name, "()");
  bool addsTask = call.primitive == "WaitGroup" && call.name == "add";
  return cat(call.name, "(", StringRef(call.prefix).drop_back(), addsTask ? ", 1)" : ")");
}

ArrayRef<const ast::Statement *> bodyStatementsOf(const ast::SynchronizedStatement &locked) {
  const auto *braces = dyn_cast<ast::BlockStatement>(locked.body);
  return braces ? braces->items : ArrayRef(locked.body);
}

void addSynchronizations(std::vector<ModelEdit> &edits, const EditContext &editContext) {
  SyncCode code(editContext);
  addReorderEdits(code);
  addPrimitiveEdits(code);
  addSignalEdits(code);
  addRetestEdits(code);
  addSectionEdits(code);
  addLockEdits(code);
  if (code.edits.empty())
    return;
  CodeKeys keys;
  StringSet<> added;
  for (const ModelEdit &edit : code.edits)
    added.insert(keys.of(edit));
  erase_if(edits, [&](const ModelEdit &edit) { return added.contains(keys.of(edit)); });
  edits.insert(edits.begin(), code.edits.begin(), code.edits.end());
}

LockOperations lockOperationsOf(const EditContext &editContext) {
  EffectFinder finder(*editContext.meanings, editContext.system);
  LockRoles roles(editContext.system, finder);
  LockOperations found;
  for (const ast::Definition *definition : editContext.system)
    for (const OperationCall &call : roles.callsIn(*definition)) {
      if (roles.of(call) == CallRole::Take)
        found.acquires.insert(call.name);
      if (roles.of(call) == CallRole::Release)
        found.releases.insert(call.name);
      if (roles.of(call) == CallRole::Wait)
        found.waits.insert(call.name);
      if (!is_contained({CallRole::Read, CallRole::Write}, roles.of(call)))
        found.all.insert(call.name);
    }
  return found;
}

} // namespace tenon
