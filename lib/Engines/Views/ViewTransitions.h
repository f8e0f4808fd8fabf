//===- ViewTransitions.h - The steps of a few threads ---------------------===//

#ifndef TENON_LIB_ENGINES_VIEWS_VIEWTRANSITIONS_H
#define TENON_LIB_ENGINES_VIEWS_VIEWTRANSITIONS_H

#include "tenon/Engines/Views/ViewFixpoint.h"
#include "tenon/Support/WorkMeter.h"

namespace tenon {

/// Splits states into the parts that a ViewGraph stores (one for each thread, and one for the shared state), and
/// computes the steps on these parts. Sets ViewGraph::outcome if it finds a failure or too many values.
class ViewTransitions {
public:
  using View = ViewGraph::View;
  struct Move {
    View targetView;
    uint32_t event;
  };

  /// The graph's `threads` must be set. All arguments must outlive this object.
  ViewTransitions(const ProgramSystem &system, ViewGraph &graph, WorkMeter &meter);

  /// Returns the initial states, as views of all threads.
  std::vector<View> initialStates();
  /// Returns the steps that involve exactly the threads of a view.
  llvm::ArrayRef<Move> movesOf(const View &view);
  /// Returns an upper bound on the number of threads in one step.
  size_t maxThreadsPerStep() const;

private:
  bool isLiveOrObserved(VariableId id, llvm::ArrayRef<int64_t> row) const;
  View projectState(StateRow row, const View &like);
  uint32_t eventOf(const FlatStep &step);
  void addMove(const FlatStep &step, const StateRow &row, const View &view, std::vector<Move> &moves);

  const ProgramSystem &system;
  ViewGraph &graph;
  WorkMeter &meter;
  SystemRules rules{system};
  ExactSteps steps{rules, /*keepsAll=*/false};
  RowLayout layout{system.variables};
  std::vector<std::vector<llvm::BitVector>> liveVariablesAt; ///< The live variables, by component and location.
  StateRow rowOfLeastValues;
  std::vector<unsigned> conditionVariableSlots; ///< The slots of the condition variables.
  /// The indices of the system's rules, keyed by the threads that they involve, as indices into ViewGraph::threads.
  std::map<std::vector<uint32_t>, std::vector<uint32_t>> rulesByThreads;
  std::vector<std::map<StateRow, uint32_t>> localStateIds;
  std::map<ViewGraph::Event, uint32_t> eventNumbers;
  std::map<View, std::vector<Move>> cachedMoves;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_VIEWS_VIEWTRANSITIONS_H
