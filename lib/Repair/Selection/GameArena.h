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
  /// A valuation's index times two, plus one if the condition holds for it.
  using Decision = uint32_t;
  /// Moves have the same kind if they have the same label, or are the same silent step of a component.
  using Kind = uint32_t;
  /// The kind of the monitor's move, which reports that the previous move led to a violation.
  static constexpr Kind Verdict = 0;

  StateId target = 0;
  Kind kind = Verdict;
  bool isLow = false; ///< True if the move has low priority, and yields to the other moves.
  llvm::SmallVector<Decision, 2> requiredDecisions = {};
};

/// The game graph of a system in which one condition site is replaced by its probe, built on demand. The probe's steps
/// are hidden. Instead, each move lists the decisions that it needs from the site. A component's invisible steps are
/// merged into the preceding move, which removes most interleavings and no failure. State 0 chooses the initial state,
/// and work is counted as in a StateSpace.
class GameArena final : public LazyGraph<GameMove> {
public:
  /// Returns the arena of the first aim's system, also monitored by the other aims' properties where possible. Returns
  /// null if the model has an error, the probe is not found, or the first aim or the data is beyond a finite safety
  /// game.
  static std::unique_ptr<GameArena> of(const ConditionSite &site, Lowering &lowering,
                                       llvm::ArrayRef<RepairQuestion> aims, ConstraintReading reading);
  GameArena(const ConditionSite &site, ProgramSystem source, std::optional<Network> origin);

  /// The truth value of the written condition, followed by the value of each term.
  using Valuation = std::vector<int64_t>;
  std::vector<Valuation> valuations;
  bool isUnbounded = false; ///< True if the environment has too many values to choose from.

private:
  using Decision = GameMove::Decision;
  static constexpr uint32_t Nobody = ~0U;
  /// The role of one location of a component.
  struct LocationRole {
    bool isPrivate = false;   ///< True if no other component can observe the location's steps.
    bool readsChoice = false; ///< True if one of the location's steps reads the probe's choice.
    llvm::SmallVector<std::pair<Decision, Location>, 0> probe = {}; ///< The branches of a probe in a process.
  };
  /// A move that is still being extended.
  struct PartialMove {
    FiniteStates::UnstoredState state;
    GameMove move = {};
    uint32_t mover = Nobody;     ///< The only component that may continue the move.
    Valuation probedValues = {}; ///< The term values seen so far. Non-empty while `mover` is inside a probe.
    uint64_t passedHash = 0;     ///< A hashed bit set of the private locations passed so far, to cut off loops.
  };

  bool findProbes();
  Decision decisionFor(const Valuation &valuation, bool holds);
  Decision decisionIn(LabelPath label);
  bool readsChoice(std::pair<uint32_t, uint32_t> mover) const {
    return choiceTransitions.contains(&transitionAt(system, mover));
  }
  Extent expand(StateId state, std::vector<GameMove> &moves) override;
  bool isAtRest(StateId state) override;
  FiniteStates::UnstoredState stateOf(StateId state) const;
  Extent start();
  bool extendMove(PartialMove &from);
  void takeStep(const PartialMove &from, const FiniteStates::Offer &offer, llvm::ArrayRef<DataValue> inputs,
                bool choice);
  void readProbeValues(const FiniteStates::Offer &offer, size_t who, llvm::ArrayRef<DataValue> inputs, ValueRow row,
                       Valuation &valuation);
  void passProcessProbes(PartialMove next);
  void finishMove(PartialMove &next);

  const ConditionSite &site;
  ProgramSystem system;
  std::optional<Network> network; ///< The original network, for a system of processes.
  FiniteStates states{system};
  RowLayout layout{system.variables};
  PlacesOfRest rest{system};

  std::vector<std::vector<LocationRole>> locationRoles;
  llvm::DenseMap<VariableId, size_t> termIndexOf; ///< The variables of the probe, with their positions in a valuation.
  std::vector<VariableId> choices;
  llvm::DenseSet<const ProgramTransition *> choiceTransitions;

  StateNumbers numbers{/*first=*/1};
  std::map<Valuation, uint32_t> valuationNumbers;
  llvm::DenseMap<std::pair<uint32_t, uint32_t>, GameMove::Kind> kinds;
  std::vector<PartialMove> pending;
  std::vector<GameMove> foundMoves;
  std::vector<FiniteStates::Offer> offers;
};

/// Returns true if the aim says that no run reaches a violation or a deadlock, in a way that an arena can detect.
bool isSafetyGame(const RepairQuestion &aim, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_GAMEARENA_H
