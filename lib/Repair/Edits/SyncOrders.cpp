//===- SyncOrders.cpp - Statements that move within their thread ----------===//

#include "SyncCode.h"

#include "llvm/ADT/SetOperations.h"

using namespace llvm;

namespace tenon {

namespace {

class ReorderEditGenerator {
public:
  ReorderEditGenerator(SyncCode &code, const SyncCode::Block &block) : code(code), block(block) {}

  void run() {
    for (size_t at = 0; at < block.size(); ++at) {
      const Effects &moved = block.effects[at];
      if (!moved.interactsWithOtherThreads() && !moved.hasActionOrCommunication())
        continue;
      for (size_t other = at; other-- > 0 && maySwap(block.effects[other], moved);)
        if (other + 1 < at && isOrderObservable(moved, block.effects[other]))
          addMove(at, other);
      for (size_t other = at + 1; other < block.size() && maySwap(moved, block.effects[other]); ++other)
        if (isOrderObservable(moved, block.effects[other]))
          addMove(at, other + 1);
      auto obstacle = find_if(drop_begin(block.effects, at + 1), [&](const Effects &later) {
        return !maySwap(moved, later) || !set_intersection(moved.reads, later.writes).empty();
      });
      if (obstacle != block.effects.end())
        addMovesWithSavedVariable(at, obstacle - block.effects.begin());
    }
  }

private:
  /// Returns true if another thread can observe the order of the two statements.
  static bool isOrderObservable(const Effects &one, const Effects &other) {
    return (one.interactsWithOtherThreads() &&
            (other.interactsWithOtherThreads() || other.hasActionOrCommunication())) ||
           (one.hasActionOrCommunication() && other.interactsWithOtherThreads());
  }

  /// Returns true if a statement may be moved out of a critical section: it may block, communicates, is purely local,
  /// or only releases or wakes. Any other statement may need the lock even if no goal checks that.
  bool mayLeaveCriticalSection(const Effects &effects) const {
    return code.mayBlock(effects) || effects.communicates ||
           (!effects.interactsWithOtherThreads() && !effects.hasActionOrCommunication()) ||
           code.hasOnlyCallsWithRole(effects, {CallRole::Release, CallRole::Wake});
  }

  /// Returns how many more locks a statement takes than it releases.
  int netLocksAcquired(const Effects &effects) const {
    int balance = 0;
    for (const OperationCall &call : effects.calls)
      balance += int(code.roles.roleOf(call) == CallRole::Acquire) - int(code.roles.roleOf(call) == CallRole::Release);
    return balance;
  }

  bool maySwap(const Effects &earlier, const Effects &later) const {
    if ((earlier.hasActionOrCommunication() && later.hasActionOrCommunication()) || earlier.hasEndlessLoop ||
        later.hasEndlessLoop)
      return false;
    for (auto [one, other] : {std::pair(&earlier, &later), {&later, &earlier}}) {
      // Moving a statement across a jump changes how often it runs, so only releases and signals may cross one.
      if (one->mayJumpOut &&
          !code.hasOnlyCallsWithRole(*other, {CallRole::Release, CallRole::Wake, CallRole::RegisterPending}))
        return false;
      // An action must not cross a wait. The action may be the work that the wait protects, or may tell the goals that
      // the wait begins.
      if (code.roles.mayWaitForCondition(*one) && other->hasPlainAction)
        return false;
      // An assertion describes the state at its position, so only synchronization calls may be moved across it.
      if (one->hasAssertion && one->writes.empty() && !one->hasActionOrCommunication() &&
          !code.hasOnlyCallsWithRole(*other, {CallRole::Acquire, CallRole::Release, CallRole::Wait, CallRole::Wake}))
        return false;
    }
    // A wakeup announces that the preceding work is done, so it must stay after that work.
    if (code.hasCallWithRole(later, CallRole::Wake) &&
        (earlier.hasActionOrCommunication() || earlier.writesShared || code.hasCallWithRole(earlier, CallRole::Write)))
      return false;
    return (netLocksAcquired(earlier) <= 0 || mayLeaveCriticalSection(later)) &&
           (netLocksAcquired(later) >= 0 || mayLeaveCriticalSection(earlier));
  }

  /// Adds the edit that moves statement `at` before statement `to`.
  void addMove(size_t at, size_t to) {
    StringRef text = block.text(at);
    if (to == at + 2) {
      StringRef next = block.text(at + 1);
      code.addEdit(EditKind::SwapSteps, block, at, {code.edit(text, next.str()), code.edit(next, text.str())},
                   cat(quote(text), " and ", quote(next), " change places"));
      return;
    }
    code.addEdit(EditKind::MoveStatement, block, std::min(at, to),
                 {code.insertion(*block.sequence, to, text), code.removal(*block.sequence, at)},
                 cat(quote(withoutSemicolon(text)), " is moved", describePosition(*block.sequence, to)))
        .statementSpan = std::max(at, to) - std::min(at, to);
  }

  /// Adds the edits that move statement `at` past `obstacle`, which overwrites a variable that it reads. The moved
  /// statement reads a saved copy of that variable.
  void addMovesWithSavedVariable(size_t at, size_t obstacle) {
    Effects moved = block.effects[at];
    std::set<StringRef> overwritten = set_intersection(moved.reads, block.effects[obstacle].writes);
    // Skip a statement that waits, since a copy of the awaited variable would never change.
    if (overwritten.size() != 1 || moved.callsFunction || moved.mayWait)
      return;
    StringRef variable = *overwritten.begin(), text = block.text(at);
    const Outline::Variable *declared = block.sequence->steps[at].scope.find(variable);
    if (!declared)
      return;
    std::string copy = code.unusedName("saved");
    std::vector<SourceEdit> uses;
    StringRef previous;
    for (const TextToken &token : codeTokensOf(text))
      if (std::exchange(previous, token.text) != "." && token.text == variable)
        uses.push_back({static_cast<size_t>(token.text.begin() - text.begin()), variable.size(), copy});
    moved.reads.erase(variable);
    for (size_t to = obstacle + 1; to <= block.size() && maySwap(moved, block.effects[to - 1]); ++to)
      code.addEdit(EditKind::MoveStatement, block, at,
                   {code.edit(text, cat(declared->typeText, " ", copy, " = ", variable, ";")),
                    code.insertion(*block.sequence, to, applyEdits(text, uses))},
                   cat(quote(text), " is moved", describePosition(*block.sequence, to), ", with a copy of ",
                       quote(variable)))
          .statementSpan = to - at + 1;
  }

  SyncCode &code;
  const SyncCode::Block &block;
};

} // namespace

void addReorderEdits(SyncCode &code) {
  for (const SyncCode::Block &block : code.blocks)
    ReorderEditGenerator(code, block).run();
}

} // namespace tenon
