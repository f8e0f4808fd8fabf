//===- PieceSteps.h - The steps of a few threads --------------------------===//

#ifndef TENON_LIB_ENGINES_VIEWS_PIECESTEPS_H
#define TENON_LIB_ENGINES_VIEWS_PIECESTEPS_H

#include "tenon/Engines/Views/ViewFixpoint.h"
#include "tenon/Support/WorkMeter.h"

namespace tenon {

/// Cuts states into the pieces of a graph, and takes steps on these. It sets the graph's outcome where it cannot go on.
class PieceSteps {
public:
  using View = ViewGraph::View;
  struct Move {
    View after;
    uint32_t event;
  };

  /// The graph must have its threads. All arguments must outlive this.
  PieceSteps(const ProgramSystem &system, ViewGraph &graph, WorkMeter &meter);

  /// Each has all threads.
  std::vector<View> initialStates();
  /// The steps that involve exactly the threads of a view.
  llvm::ArrayRef<Move> movesOf(const View &view);
  /// No step involves more threads.
  size_t mostMovers() const;

private:
  bool isKept(VariableId id, llvm::ArrayRef<int64_t> row) const;
  View viewOf(StateRow row, const View &like);
  uint32_t eventOf(const FlatStep &step);
  void addMove(const FlatStep &step, const StateRow &row, const View &view, std::vector<Move> &moves);

  const ProgramSystem &system;
  ViewGraph &graph;
  WorkMeter &meter;
  SystemRules rules{system};
  ExactSteps steps{rules, /*keepsAll=*/false};
  RowLayout layout{system.variables};
  std::vector<std::vector<llvm::BitVector>> live; ///< By component and location.
  StateRow least;
  std::vector<unsigned> sleepers;                                   ///< The slots of the condition variables.
  std::map<std::vector<uint32_t>, std::vector<uint32_t>> rulesWith; ///< By the positions of the threads involved.
  std::vector<std::map<StateRow, uint32_t>> pieceNumbers;
  std::map<ViewGraph::Event, uint32_t> eventNumbers;
  std::map<View, std::vector<Move>> known;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_VIEWS_PIECESTEPS_H
