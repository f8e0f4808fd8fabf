//===- RowSweeps.h - Parallel proofs of liveness --------------------------===//

#ifndef TENON_LIB_CORE_SEARCH_ROWSWEEPS_H
#define TENON_LIB_CORE_SEARCH_ROWSWEEPS_H

#include "StoredRows.h"

namespace tenon::detail {

/// Proves liveness by parallel passes (sweeps) over the stored successor lists of all states. Each sweep *clears*
/// states, that is, rules them out of any violation. The sweeps give up after a linear amount of work, so a result of
/// false means only that no proof was found. Use an object for only one query.
class RowSweeps {
public:
  using StateTest = llvm::function_ref<bool(StateId)>;
  /// Returns true if a terminal SCC that contains these states (and no others, if `isWhole`) would not violate the
  /// property.
  using SetTest = llvm::function_ref<bool(llvm::ArrayRef<StateId>, bool isWhole)>;

  RowSweeps(const StoredRows &source, const Budget &limits)
      : rows(source), budget(limits), marks(source.stateIdBound()) {}

  /// Returns true if `isHarmless` accepts every terminal SCC. A state without successors is accepted only if `mayStop`.
  bool proveTerminalSetsHarmless(bool mayStop, SetTest isHarmless);
  /// Returns true if no terminal SCC with a cycle has an accepting state. `isAccepting` must be thread-safe.
  bool excludeAcceptingSets(StateTest isAccepting);
  /// Returns true if no cycle has an accepting state. `isAccepting` must be thread-safe.
  bool excludeAcceptingCycles(StateTest isAccepting);

private:
  using Row = llvm::ArrayRef<StateId>;
  /// A state is `Undecided` until it is known to be in no violation (`Cleared`). `Waiting` and `Reached` are used only
  /// within a reachability pass.
  enum Mark : uint8_t { Undecided, Cleared, Waiting, Reached };

  Mark mark(StateId s) const { return s == ErrorState ? Cleared : marks[s].load(std::memory_order_relaxed); }
  void setMark(StateId s, Mark value) { marks[s].store(value, std::memory_order_relaxed); }
  bool hasSuccessorMarked(Row row, Mark value) const;
  template <typename Rule> uint64_t sweep(Mark from, Rule rule);
  template <typename Rule> void sweepToFixpoint(Mark from, Rule rule);
  void clearPredecessors();
  void markReachable();
  void keepReachableFromAccepting(StateTest isAccepting);
  void keepReachingAccepting(StateTest isAccepting);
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
