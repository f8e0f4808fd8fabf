//===- SyncPrimitives.cpp - Edits of WaitGroup calls and read locks -------===//

#include "SyncCode.h"

#include "CodeContents.h"

using namespace llvm;

namespace tenon {

/// Returns true if the statement spawns `component`, whether or not it stores the result.
static bool startsThread(const ast::Statement &statement, const ast::Definition &component) {
  return isa<ast::StepStatement, ast::DeclareStatement>(statement) &&
         any_of(CodeContents(&statement).calls, [&](const CodeContents::Call &call) {
           return call.callee->form == ast::CallForm::Spawn && call.callee->parts.back().name == component.name.name;
         });
}

/// Moves a call such as `add(group, 1)` from a thread to its parent, before each `spawn`. In the thread itself, the
/// call may come after another thread has stopped waiting for the group.
static void moveCallBeforeSpawns(SyncCode &code, const SyncCode::Block &block, size_t at) {
  StringRef call = block.text(at);
  std::vector<SourceEdit> changes{code.removal(*block.sequence, at)};
  const SyncCode::Block *firstParent = nullptr;
  size_t firstSpawn = 0;
  for (const SyncCode::Block &parent : code.blocks)
    for (size_t spawn = 0; spawn < parent.size(); ++spawn)
      if (parent.owner != block.owner && startsThread(parent.statement(spawn), *block.owner)) {
        changes.push_back(code.insertion(*parent.sequence, spawn, call));
        if (!firstParent)
          std::tie(firstParent, firstSpawn) = std::pair(&parent, spawn);
      }
  if (firstParent)
    code.addEdit(EditKind::MoveStatement, *firstParent, firstSpawn, std::move(changes),
                 cat(quote(withoutSemicolon(call)), " is moved from ", nameOf(*block.owner), " to before each ",
                     quote(cat("spawn ", nameOf(*block.owner)))));
}

/// Turns the read lock that statement `at` acquires into a write lock, along with the matching releases.
static void upgradeToWriteLock(SyncCode &code, const SyncCode::Block &block, size_t at) {
  const OperationCall &take = block.effects[at].calls.front();
  std::optional<OperationCall> exclusive = writeLockCallFor(take);
  if (!exclusive || block.effects[at].callsFunction)
    return;
  std::string release = textOfCall(code.roles.releaseOf(take));
  std::vector<SourceEdit> changes;
  auto rename = [&](size_t position, StringRef old, StringRef name) {
    for (const CodeContents::Call &call : CodeContents(&block.statement(position)).calls)
      if (StringRef word = spellingOf(call.callee->range);
          call.arguments.size() == 1 &&
          normalizedCodeOf(cat(word, "(", spellingOf(call.arguments.front()->range), ")")) == normalizedCodeOf(old))
        changes.push_back(code.edit(word, name.str()));
  };
  rename(at, textOfCall(take), exclusive->name);
  for (size_t next = at + 1; next < block.size(); ++next) {
    rename(next, release, code.roles.releaseOf(*exclusive).name);
    if (code.hasOnlyCallsWithRole(block.effects[next], CallRole::Release) &&
        textOfCall(block.effects[next].calls.front()) == release)
      break;
  }
  if (changes.size() > 1)
    code.addEdit(EditKind::UseRelatedConstruct, block, at, std::move(changes),
                 cat(quote(textOfCall(take)), " becomes ", quote(textOfCall(*exclusive)), ", and ", quote(release),
                     " becomes ", quote(textOfCall(code.roles.releaseOf(*exclusive)))));
}

void addWaitGroupAndRwLockEdits(SyncCode &code) {
  for (const SyncCode::Block &block : code.blocks)
    for (size_t at = 0; at < block.size(); ++at) {
      const Effects &effects = block.effects[at];
      if (!isa<ast::StepStatement>(block.statement(at)))
        continue;
      if (code.hasOnlyCallsWithRole(effects, CallRole::RegisterPending) &&
          !effects.calls.front().primitiveTypeName.empty())
        moveCallBeforeSpawns(code, block, at);
      if (code.hasOnlyCallsWithRole(effects, CallRole::Acquire))
        upgradeToWriteLock(code, block, at);
    }
}

} // namespace tenon
