//===- GameArena.h - A system in which one condition is a free choice -----===//

#ifndef TENON_LIB_REPAIR_SELECTION_GAMEARENA_H
#define TENON_LIB_REPAIR_SELECTION_GAMEARENA_H

#include "tenon/Check/Runs/LazyGraph.h"
#include "tenon/Check/Runs/StateNumbers.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Repair/Edits/ConditionSites.h"
#include "tenon/Repair/Selection/RepairGoals.h"

#include <map>

namespace tenon {

struct GameMove {
  /// One outcome of the condition under repair: twice the index of a valuation, plus one if the condition is true for
  /// it.
  using Decision = uint32_t;
  /// Moves have the same kind if they have the same label, or are the same silent step of a component.
  using Kind = uint32_t;
  /// The Kind of a move that only the property monitor takes. It reports that the previous move led to a violation.
  static constexpr Kind MonitorMoveKind = 0;

  StateId target = 0;
  Kind kind = MonitorMoveKind;
  bool hasLowPriority = false; ///< True if the move has low priority, and is disabled whenever another move is enabled.
  llvm::SmallVector<Decision, 2> requiredDecisions = {};
};

/// The game graph, built on demand, of a system in which one condition is replaced by a *probe*: code that records the
/// values in scope and then chooses the outcome freely (ConditionSite::probes). The probe's steps are hidden, and each
/// move lists the outcomes that it requires. A component's invisible steps are merged into the preceding move, which
/// removes most interleavings but no failure. State 0 chooses the initial state. Work is counted as in a StateSpace.
class GameArena final : public LazyGraph<GameMove> {
public:
  /// Builds the arena for the system of `questions[0]`, monitored by the properties of all `questions` where possible.
  /// Returns null if the model has an error, the instrumented condition is not found, or the first question and the
  /// data do not form a finite safety game.
  static std::unique_ptr<GameArena> create(const ConditionSite &site, Lowering &lowering,
                                           llvm::ArrayRef<RepairQuestion> questions, ConstraintReading reading);
  GameArena(const ConditionSite &site, ProgramSystem source, std::optional<Network> origin);

  /// The truth value of the model's original condition, followed by the value of each term that a new condition may
  /// use.
  using Valuation = std::vector<int64_t>;
  std::vector<Valuation> valuations;
  bool hasTooManyInputValues = false; ///< True if the environment has too many values to choose from.

private:
  using Decision = GameMove::Decision;
  static constexpr uint32_t NoComponent = ~0U;
  /// How one control location of a component is treated when steps are merged into game moves.
  struct LocationRole {
    bool hasOnlyInvisibleSteps = false; ///< True if no other component can observe the location's steps.
    bool readsChoice = false; ///< True if a step from the location reads the variable that holds the freely chosen
                              ///< outcome of the condition.
    llvm::SmallVector<std::pair<Decision, Location>, 0> probeBranches =
        {}; ///< For a process at the instrumented condition: each possible outcome, with the location that it leads to.
  };
  /// A game move under construction, to which further invisible steps may be appended.
  struct PartialMove {
    FiniteStates::UnstoredState state;
    GameMove move = {};
    uint32_t continuingComponent = NoComponent; ///< The only component that may continue the move.
    Valuation probedValues = {}; ///< The term values that the instrumented condition has recorded so far. Non-empty
                                 ///< until its outcome is chosen.
    uint64_t visitedLocationBits =
        0; ///< A hashed bit set of the locations whose invisible steps this move has merged, to cut off loops.
  };

  bool findProbes();
  Decision decisionFor(const Valuation &valuation, bool holds);
  Decision decodeProbeLabel(LabelPath label);
  bool readsChoice(std::pair<uint32_t, uint32_t> mover) const {
    return choiceTransitions.contains(&transitionAt(system, mover));
  }
  EdgeCoverage expand(StateId state, std::vector<GameMove> &moves) override;
  bool isValidEndState(StateId state) override;
  FiniteStates::UnstoredState stateOf(StateId state) const;
  EdgeCoverage addInitialMoves();
  bool extendMove(PartialMove &from);
  void takeStep(const PartialMove &from, const FiniteStates::CandidateStep &offer, llvm::ArrayRef<DataValue> inputs,
                bool choice);
  void readProbeValues(const FiniteStates::CandidateStep &offer, size_t who, llvm::ArrayRef<DataValue> inputs,
                       ValueRow row, Valuation &valuation);
  void advanceThroughProbes(PartialMove next);
  void finishMove(PartialMove &next);

  const ConditionSite &site;
  ProgramSystem system;
  std::optional<Network> network; ///< The original network, for a system of processes.
  FiniteStates states{system};
  RowLayout layout{system.variables};
  PlacesOfRest validEndLocations{system};

  std::vector<std::vector<LocationRole>> locationRoles;
  llvm::DenseMap<VariableId, size_t> termIndexOf; ///< Maps each variable in which the instrumentation records a term's
                                                  ///< value to that term's index in a Valuation.
  std::vector<VariableId> choiceVariables;
  llvm::DenseSet<const ProgramTransition *> choiceTransitions;

  StateNumbers numbers{/*first=*/1};
  std::map<Valuation, uint32_t> valuationNumbers;
  llvm::DenseMap<std::pair<uint32_t, uint32_t>, GameMove::Kind> moveKindByKey;
  std::vector<PartialMove> pendingMoves;
  std::vector<GameMove> foundMoves;
  std::vector<FiniteStates::CandidateStep> offers;
};

/// Returns true if the question only forbids reaching ERROR, a safety violation or a deadlock, in a form that a
/// GameArena can monitor.
bool isSafetyGame(const RepairQuestion &question, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_GAMEARENA_H
