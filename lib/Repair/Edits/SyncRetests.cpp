//===- SyncRetests.cpp - Tests that are repeated after a wait -------------===//
//
// A condition that a thread has tested may no longer hold after it has waited, or has acquired a lock.
//
//===----------------------------------------------------------------------===//

#include "CodePosition.h"
#include "SyncCode.h"

using namespace llvm;

namespace tenon {

namespace {

/// Generates the edits that test the condition of an `if` without `else` again after a wait or a lock acquisition.
class RetestEditGenerator {
public:
  RetestEditGenerator(SyncCode &code, const SyncCode::Block &block, size_t at, const ast::IfStatement::Branch &branch)
      : code(code), block(block), statementIndex(at), branch(branch),
        conditionEffects(code.effectFinder.effectsOf(branch.condition)),
        bodyEffects(code.effectFinder.effectsOf(branch.body)) {}

  void run() {
    if (!conditionEffects.interactsWithOtherThreads() || conditionEffects.writesShared ||
        conditionEffects.hasActionOrCommunication() ||
        code.hasCallWithRole(conditionEffects,
                             {CallRole::Write, CallRole::Wait, CallRole::Wake, CallRole::RegisterPending}))
      return;
    loopAroundWait();
    repeatEarlyExit();
    for (const SyncCode::Block &inner : code.blocks)
      if (const auto *braces = dyn_cast<ast::BlockStatement>(branch.body);
          braces && inner.size() > 0 && is_contained(braces->items, &inner.statement(0)))
        addDoubleCheckedLocking(inner);
  }

private:
  /// Turns `if (empty) wait();` into `while (empty) wait();`.
  void loopAroundWait() {
    if (!code.roles.mayWaitForCondition(bodyEffects) || bodyEffects.mayJumpOut ||
        bodyEffects.hasActionOrCommunication())
      return;
    StringRef text = block.text(statementIndex), keyword = text.take_front(strlen("if"));
    code.addEdit(EditKind::UseRelatedConstruct, block, statementIndex, {code.edit(keyword, "while")},
                 cat(quote(text), " becomes ", quote(cat("while", text.drop_front(keyword.size())))));
  }

  /// Repeats an early exit such as `if (done) return;` after each later statement that may block. The copy releases the
  /// locks that were acquired in between.
  void repeatEarlyExit() {
    const auto *braces = dyn_cast<ast::BlockStatement>(branch.body);
    const ast::Statement *last = braces && !braces->items.empty() ? braces->items.back() : branch.body;
    if (!bodyEffects.mayJumpOut || !isa<ast::ReturnStatement, ast::JumpStatement>(last))
      return;
    std::vector<std::string> releases;
    for (size_t next = statementIndex + 1; next < block.size(); ++next) {
      for (const OperationCall &call : block.effects[next].calls)
        if (code.roles.roleOf(call) == CallRole::Acquire)
          releases.push_back(textOfCall(code.roles.releaseOf(call)));
        else if (code.roles.roleOf(call) == CallRole::Release)
          std::erase(releases, textOfCall(call));
      for (const OperationCall &call : bodyEffects.calls)
        std::erase(releases, textOfCall(call));
      if (!code.mayBlock(block.effects[next]) && !code.hasCallWithRole(block.effects[next], CallRole::RegisterPending))
        continue;
      StringRef whole = block.text(statementIndex), jump = spellingOf(last->range);
      std::string wayOut;
      for (const std::string &release : reverse(releases))
        wayOut += cat(release, ";", braces ? code.separatorBefore(jump) : " ");
      wayOut = braces || releases.empty() ? cat(wayOut, jump) : cat("{ ", wayOut, jump, " }");
      std::string copy = cat(textBetween(whole.begin(), jump.begin()), wayOut, textBetween(jump.end(), whole.end()));
      code.addEdit(EditKind::CopyStatement, block, next + 1, {code.insertion(*block.sequence, next + 1, copy)},
                   cat(quote(copy), " tests again", describePosition(*block.sequence, next + 1)));
    }
  }

  /// Adds double-checked locking: in `if (!ready) { lock(); prepare; unlock(); }`, repeats the test around `prepare`.
  void addDoubleCheckedLocking(const SyncCode::Block &inner) {
    for (size_t take = 0; take < inner.size(); ++take) {
      if (const auto *locked = dyn_cast<ast::SynchronizedStatement>(&inner.statement(take))) {
        ArrayRef<const ast::Statement *> held = bodyStatementsOf(*locked);
        if (!held.empty())
          repeatTestAround(spellingOf({held.front()->range.Start, held.back()->range.End}));
      }
      for (size_t release = take + 2; release < inner.size(); ++release)
        if (code.hasOnlyCallsWithRole(inner.effects[take], CallRole::Acquire) &&
            code.hasOnlyCallsWithRole(inner.effects[release], CallRole::Release))
          repeatTestAround(inner.text(take + 1, release));
    }
  }

  void repeatTestAround(StringRef held) {
    StringRef head = spellingOf(branch.head);
    code.addEdit(EditKind::CopyStatement, block, statementIndex, {code.wrapInBlock(head, held)},
                 cat(quote(head), " tests again around ", quote(held)));
  }

  SyncCode &code;
  const SyncCode::Block &block;
  size_t statementIndex;
  const ast::IfStatement::Branch &branch;
  Effects conditionEffects, bodyEffects;
};

} // namespace

void addRetestEdits(SyncCode &code) {
  for (const SyncCode::Block &block : code.blocks)
    for (size_t at = 0; at < block.size(); ++at)
      if (const ast::IfStatement::Branch *branch = onlyBranchOf(&block.statement(at)))
        RetestEditGenerator(code, block, at, *branch).run();
}

} // namespace tenon
