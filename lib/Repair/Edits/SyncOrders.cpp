//===- SyncOrders.cpp - Statements that move within their thread ----------===//

#include "SyncCode.h"

#include "llvm/ADT/SetOperations.h"

using namespace llvm;

namespace tenon {

namespace {

class ReorderFamily {
public:
  ReorderFamily(SyncCode &code, const SyncCode::Block &block) : code(code), block(block) {}

  void run() {
    for (size_t at = 0; at < block.size(); ++at) {
      const Effects &moved = block.effects[at];
      if (!moved.isShared() && !moved.isVisible())
        continue;
      for (size_t other = at; other-- > 0 && mayChangePlaces(block.effects[other], moved);)
        if (other + 1 < at && isNoticed(moved, block.effects[other]))
          addMove(at, other);
      for (size_t other = at + 1; other < block.size() && mayChangePlaces(moved, block.effects[other]); ++other)
        if (isNoticed(moved, block.effects[other]))
          addMove(at, other + 1);
      auto obstacle = find_if(drop_begin(block.effects, at + 1), [&](const Effects &later) {
        return !mayChangePlaces(moved, later) || !set_intersection(moved.reads, later.writes).empty();
      });
      if (obstacle != block.effects.end())
        addMovesWithCopy(at, obstacle - block.effects.begin());
    }
  }

private:
  /// Returns true if another thread can observe the order of the two statements.
  static bool isNoticed(const Effects &one, const Effects &other) {
    return (one.isShared() && (other.isShared() || other.isVisible())) || (one.isVisible() && other.isShared());
  }

  /// Returns true if a statement may be moved out of a critical section: it may block, communicates, is purely local, or only releases or wakes. Any other statement may need the lock even if no goal checks that.
  bool mayLeaveLock(const Effects &effects) const {
    return code.mayBlock(effects) || effects.communicates || (!effects.isShared() && !effects.isVisible()) ||
           code.onlyCalls(effects, {CallRole::Release, CallRole::Wake});
  }

  /// Returns how many more locks a statement takes than it releases.
  int balanceOf(const Effects &effects) const {
    int balance = 0;
    for (const OperationCall &call : effects.calls)
      balance += int(code.roles.of(call) == CallRole::Take) - int(code.roles.of(call) == CallRole::Release);
    return balance;
  }

  bool mayChangePlaces(const Effects &earlier, const Effects &later) const {
    if ((earlier.isVisible() && later.isVisible()) || earlier.isEndless || later.isEndless)
      return false;
    for (auto [one, other] : {std::pair(&earlier, &later), {&later, &earlier}}) {
      // Moving a statement across a jump changes how often it runs, so only releases and signals may cross one.
      if (one->mayJumpOut && !code.onlyCalls(*other, {CallRole::Release, CallRole::Wake, CallRole::Enlist}))
        return false;
      // An action must not cross a wait. The action may be the work that the wait protects, or may tell the goals that the wait begins.
      if (code.waits(*one) && other->acts)
        return false;
      // An assertion describes the state at its position, so only synchronization calls may be moved across it.
      if (one->asserts && one->writes.empty() && !one->isVisible() &&
          !code.onlyCalls(*other, {CallRole::Take, CallRole::Release, CallRole::Wait, CallRole::Wake}))
        return false;
    }
    // A wakeup announces that the preceding work is done, so it must stay after that work.
    if (code.calls(later, CallRole::Wake) &&
        (earlier.isVisible() || earlier.writesShared || code.calls(earlier, CallRole::Write)))
      return false;
    return (balanceOf(earlier) <= 0 || mayLeaveLock(later)) && (balanceOf(later) >= 0 || mayLeaveLock(earlier));
  }

  /// Adds the edit that moves statement `at` before statement `to`.
  void addMove(size_t at, size_t to) {
    StringRef text = block.text(at);
    if (to == at + 2) {
      StringRef next = block.text(at + 1);
      code.add(EditKind::Exchange, block, at, {code.edit(text, next.str()), code.edit(next, text.str())},
               cat(quote(text), " and ", quote(next), " change places"));
      return;
    }
    code.add(EditKind::Move, block, std::min(at, to),
             {code.insertion(*block.row, to, text), code.removal(*block.row, at)},
             cat(quote(withoutSemicolon(text)), " is moved", describePosition(*block.row, to)))
        .statementSpan = std::max(at, to) - std::min(at, to);
  }

  /// Adds the edits that move statement `at` past `obstacle`, which overwrites a variable that it reads. The moved
  /// statement reads a saved copy of that variable.
  void addMovesWithCopy(size_t at, size_t obstacle) {
    Effects moved = block.effects[at];
    std::set<StringRef> overwritten = set_intersection(moved.reads, block.effects[obstacle].writes);
    // Skip a statement that waits, since a copy of the awaited variable would never change.
    if (overwritten.size() != 1 || moved.callsFunction || moved.waits)
      return;
    StringRef variable = *overwritten.begin(), text = block.text(at);
    const Outline::Variable *declared = block.row->steps[at].scope.find(variable);
    if (!declared)
      return;
    std::string copy = code.unusedName("saved");
    std::vector<SourceEdit> uses;
    StringRef previous;
    for (const TextToken &token : codeTokensOf(text))
      if (std::exchange(previous, token.text) != "." && token.text == variable)
        uses.push_back({static_cast<size_t>(token.text.begin() - text.begin()), variable.size(), copy});
    moved.reads.erase(variable);
    for (size_t to = obstacle + 1; to <= block.size() && mayChangePlaces(moved, block.effects[to - 1]); ++to)
      code.add(EditKind::Move, block, at,
               {code.edit(text, cat(declared->type, " ", copy, " = ", variable, ";")),
                code.insertion(*block.row, to, applyEdits(text, uses))},
               cat(quote(text), " is moved", describePosition(*block.row, to), ", with a copy of ", quote(variable)))
          .statementSpan = to - at + 1;
  }

  SyncCode &code;
  const SyncCode::Block &block;
};

} // namespace

void addReorderEdits(SyncCode &code) {
  for (const SyncCode::Block &block : code.blocks)
    ReorderFamily(code, block).run();
}

} // namespace tenon
