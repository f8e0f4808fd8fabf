//===- tenon/Core/Search/Interpreter.h - The rules of composition, plainly -===//
//
// The interpreter computes the moves of a network as directly as the definitions allow (Compositions in
// docs/processes.md and docs/semantics.md). It shares only the rule of rest with the searches, so that what they find
// can be checked with it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_SEARCH_INTERPRETER_H
#define TENON_CORE_SEARCH_INTERPRETER_H

#include "tenon/Core/Search/Liveness.h"

#include <set>

namespace tenon {

/// One state for each component; ErrorState where it is in ERROR.
using Configuration = std::vector<StateId>;

bool isInError(const Configuration &c);

class Interpreter {
public:
  struct Move {
    LabelId label = LabelTable::Tau;        ///< After hiding.
    LabelId visibleLabel = LabelTable::Tau; ///< Before hiding.
    llvm::SmallVector<uint32_t, 2> movers;  ///< In order.
    Configuration target;
  };

  /// The network must outlive the interpreter. An observer is not looked at.
  explicit Interpreter(const Network &network);

  Configuration initial() const { return Configuration(network.components.size(), Lts::initial()); }
  /// Returns every move that priority allows, including moves into ERROR. ERROR itself has no moves. The time is
  /// proportional to the offered labels times the components that share them, plus the number of moves.
  std::vector<Move> moves(const Configuration &c) const;
  /// Whether there is any move. Unlike moves(), this and the next two never multiply the choices of the components.
  bool canMove(const Configuration &c) const;
  ReplayOutcome outcome(const Configuration &c) const;
  /// Whether a step, which must have a target for each mover, is among the moves.
  bool allows(const Configuration &c, const Step &step) const;

private:
  llvm::SmallVector<LabelId, 32> offeredRules(const Configuration &c) const;
  void addSynchronized(const Configuration &c, LabelId label, std::vector<Move> &moves) const;
  void applyPriority(std::vector<Move> &moves) const;

  const Network &network;
  RestRule rest;
  /// For each label, who has it in the alphabet, and as which action.
  llvm::DenseMap<LabelId, llvm::SmallVector<std::pair<uint32_t, Action>, 2>> owners;
  /// For each component, which of its actions are looked for there. It is empty if none is.
  std::vector<std::vector<bool>> leads;
};

/// Returns the configurations in which a run's prefix can end and from where its cycle leads back to the same
/// configuration. If the cycle is empty, or is a single step without movers, it returns those ends of the prefix where
/// no move is possible.
std::set<Configuration> loopingConfigurations(const Network &network, const Lasso &run);

} // namespace tenon

#endif // TENON_CORE_SEARCH_INTERPRETER_H
