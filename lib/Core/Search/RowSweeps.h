//===- RowSweeps.h - Parallel proofs of liveness --------------------------===//

#ifndef TENON_LIB_CORE_SEARCH_ROWSWEEPS_H
#define TENON_LIB_CORE_SEARCH_ROWSWEEPS_H

#include "StoredRows.h"

namespace tenon::detail {

/// Proves liveness by parallel sweeps over the stored successor rows of all states. The sweeps clear the states that
/// cannot be part of a violation. The work is linear because they give up in time, so false means only that no proof
/// was found. An object answers only one question.
class RowSweeps {
public:
  using StateTest = llvm::function_ref<bool(StateId)>;
  /// Returns true if a terminal set that contains these states (and no others, if `isWhole`) would be harmless.
  using SetTest = llvm::function_ref<bool(llvm::ArrayRef<StateId>, bool isWhole)>;

  RowSweeps(const StoredRows &source, const Budget &limits) : rows(source), budget(limits), marks(source.bound()) {}

  /// Returns true if all terminal sets are harmless. States without steps are harmless if `mayStop`.
  bool clearTerminalSets(bool mayStop, SetTest isHarmless);
  /// Returns true if no terminal set with a cycle has an accepting state. All jobs call the test.
  bool excludeAcceptingSets(StateTest isAccepting);
  /// Returns true if no cycle has an accepting state. All jobs call the test.
  bool excludeAcceptingCycles(StateTest isAccepting);

private:
  using Row = llvm::ArrayRef<StateId>;
  /// A state is undecided (`Uncleared`) until it is `Cleared`. The other two marks are temporary, within a reachability
  /// pass.
  enum Mark : uint8_t { Uncleared, Cleared, Waiting, Reached };
  /// The sweeps give up after reading each row this often on average, which takes about as long as the depth-first
  /// search.
  static constexpr uint64_t MaxReadsPerRow = 32;

  Mark mark(StateId s) const { return s == ErrorState ? Cleared : marks[s].load(std::memory_order_relaxed); }
  void set(StateId s, Mark value) { marks[s].store(value, std::memory_order_relaxed); }
  bool leadsTo(Row row, Mark value) const;
  template <typename Rule> uint64_t sweep(Mark from, Rule rule);
  template <typename Rule> void sweepToFixpoint(Mark from, Rule rule);
  void clearPredecessors();
  void markReachable();
  void keepAfterAccepting(StateTest isAccepting);
  void keepBeforeAccepting(StateTest isAccepting);
  std::vector<StateId> randomPath(StateId start) const;
  std::vector<StateId> reachableStates(StateId start);
  std::optional<StateId> findUndecided() const;

  const StoredRows &rows;
  const Budget &budget;
  std::vector<std::atomic<Mark>> marks;
  uint64_t work = 0;
  bool backwards = true, hasGivenUp = false;
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_ROWSWEEPS_H
