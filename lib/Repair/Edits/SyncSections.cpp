//===- SyncSections.cpp - Edits that merge or reorder critical sections ---===//

#include "SyncCode.h"

#include "CodeContents.h"

using namespace llvm;

namespace tenon {

static bool takeTheSameLock(const ast::SynchronizedStatement &one, const ast::SynchronizedStatement &other) {
  return normalizedCodeOf(spellingOf(one.head)) == normalizedCodeOf(spellingOf(other.head));
}

/// Merges two critical sections by removing the release at `at` and the next acquisition of the same lock.
static void mergeLockedSections(SyncCode &code, const SyncCode::Block &block, size_t at) {
  for (size_t next = at + 1; next + 1 < block.size(); ++next) {
    const Effects &effects = block.effects[next];
    if (effects.mayJumpOut || code.roles.mayWaitForCondition(effects))
      return;
    if (code.hasOnlyCallsWithRole(effects, CallRole::Acquire) &&
        textOfCall(code.roles.releaseOf(effects.calls.front())) == textOfCall(block.effects[at].calls.front())) {
      code.addEdit(EditKind::WrapInCallPair, block, at,
                   {code.removal(*block.sequence, at), code.removal(*block.sequence, next)},
                   cat("the lock stays held from ", quote(block.text(at)), " to ", quote(block.text(next))))
          .addsLock = true;
      return;
    }
  }
}

/// Returns the body of a `synchronized` without its braces, indented like the statement itself.
static std::string bodyTextOf(const ast::SynchronizedStatement &locked, const SyncCode &code) {
  StringRef body = spellingOf(locked.body->range), whole = spellingOf(locked.range);
  StringRef inner = isa<ast::BlockStatement>(locked.body) ? body.drop_front().drop_back().trim() : body;
  // Keep the braces if the body ends in a comment, which would otherwise swallow the code after it.
  if (inner.empty() || tokenize(inner).back().kind == TextToken::Kind::Comment)
    return body.str();
  return code.reindentedFor(inner, whole);
}

/// Extends the `synchronized` at `at` over later statements, and removes their own `synchronized` on the same lock.
static void extendSynchronizedBlock(SyncCode &code, const SyncCode::Block &block, size_t at) {
  const auto &first = cast<ast::SynchronizedStatement>(block.statement(at));
  EditText within(block.text(at, block.size()));
  std::vector<SourceEdit> unwrapped{within.edit(block.text(at), bodyTextOf(first, code))};
  for (size_t last = at + 1; last < block.size() && !code.roles.mayWaitForCondition(block.effects[last]); ++last) {
    for (CodeContents contents(&block.statement(last)); const ast::Statement *inner : contents.statements)
      if (const auto *again = dyn_cast<ast::SynchronizedStatement>(inner); again && takeTheSameLock(first, *again)) {
        StringRef whole = spellingOf(again->range);
        if (inner == &block.statement(last)) {
          unwrapped.push_back(within.edit(whole, bodyTextOf(*again, code)));
          break;
        }
        unwrapped.push_back(within.edit(textBetween(whole.begin(), again->body->range.Start.getPointer()), ""));
      }
    StringRef head = spellingOf(first.head), region = block.text(at, last + 1);
    if (!block.effects[last].interactsWithOtherThreads() && !block.effects[last].hasActionOrCommunication())
      continue;
    ModelEdit &made = code.addEdit(EditKind::WrapInCallPair, block, at,
                                   {code.wrapInBlock(head, region, applyEdits(region, unwrapped))},
                                   cat(quote(head), " reaches to the end of ", quote(block.text(last))));
    made.statementSpan = last - at + 1;
    made.addsLock = true;
  }
}

/// Moves a nested `synchronized` outside the one at `at`, or removes it if both take the same lock.
static void reorderNestedSynchronized(SyncCode &code, const SyncCode::Block &block, size_t at) {
  const auto &outer = cast<ast::SynchronizedStatement>(block.statement(at));
  StringRef first = spellingOf(outer.head);
  for (CodeContents contents(outer.body); const ast::Statement *statement : contents.statements) {
    const auto *inner = dyn_cast<ast::SynchronizedStatement>(statement);
    if (!inner)
      continue;
    StringRef second = spellingOf(inner->head);
    SourceEdit removal = code.edit(textBetween(second.begin(), inner->body->range.Start.getPointer()), "");
    bool isWholeBody = bodyStatementsOf(outer).equals(statement);
    if (isWholeBody && isa<ast::BlockStatement>(outer.body))
      removal = code.edit(spellingOf(inner->range), bodyTextOf(*inner, code));
    if (takeTheSameLock(outer, *inner))
      code.addEdit(EditKind::RemoveStep, block, at, {removal}, cat("the inner ", quote(second), " is left out"));
    else if (isWholeBody)
      code.addEdit(EditKind::SwapSteps, block, at, {code.edit(first, second.str()), code.edit(second, first.str())},
                   cat(quote(first), " and ", quote(second), " change places"));
    else if (!code.roles.mayWaitForCondition(block.effects[at]))
      code.addEdit(EditKind::MoveStatement, block, at, {code.edit(first, cat(second, " ", first)), removal},
                   cat(quote(second), " is moved before ", quote(first)));
  }
}

void addCriticalSectionEdits(SyncCode &code) {
  for (const SyncCode::Block &block : code.blocks)
    for (size_t at = 0; at < block.size(); ++at) {
      if (code.hasOnlyCallsWithRole(block.effects[at], CallRole::Release))
        mergeLockedSections(code, block, at);
      if (isa<ast::SynchronizedStatement>(block.statement(at))) {
        extendSynchronizedBlock(code, block, at);
        reorderNestedSynchronized(code, block, at);
      }
    }
}

} // namespace tenon
