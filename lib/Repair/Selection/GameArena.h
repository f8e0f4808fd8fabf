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
  /// Twice the number of a valuation, plus one if the condition holds there.
  using Decision = uint32_t;
  /// Moves are of one kind if they have the same label, or if they are the same silent step of a component.
  using Kind = uint32_t;
  static constexpr Kind Verdict = 0; ///< The monitor finds that the move before has led to a violation.

  StateId target = 0;
  Kind kind = Verdict;
  bool isLow = false; ///< It yields to the moves that are not.
  llvm::SmallVector<Decision, 2> needs = {};
};

/// The states of a system with the probe of a site, built on demand. The steps of a probe are not seen. Instead, each
/// move says what the site has to decide for it. A component's steps that nobody else can notice are part of the move
/// before them, which leaves out most interleavings and no failure. State 0 chooses the initial state, and work is
/// counted as in a StateSpace.
class GameArena final : public LazyGraph<GameMove> {
public:
  /// The arena of the first aim's system. The properties of the other aims watch it too, if they can. Returns null if
  /// the model has an error, the probe does not show, or the first aim or the data is beyond a finite safety game.
  static std::unique_ptr<GameArena> of(const ConditionSite &site, Lowering &lowering,
                                       llvm::ArrayRef<RepairQuestion> aims, ConstraintReading reading);
  GameArena(const ConditionSite &site, ProgramSystem source, std::optional<Network> origin);

  /// Whether the written condition holds, and then the value of each term.
  using Valuation = std::vector<int64_t>;
  std::vector<Valuation> valuations;
  bool isUnbounded = false; ///< The environment has too many values to choose from.

private:
  using Decision = GameMove::Decision;
  static constexpr uint32_t Nobody = ~0U;
  /// What a location of a component is for.
  struct Station {
    bool isPrivate = false;                                         ///< Nobody else notices its steps.
    bool decides = false;                                           ///< One of its steps reads the choice.
    llvm::SmallVector<std::pair<Decision, Location>, 0> probe = {}; ///< In a process: the ways of a probe.
  };
  /// A move that is under way.
  struct Partial {
    FiniteStates::Loose state;
    GameMove move = {};
    uint32_t mover = Nobody; ///< Only this component goes on.
    Valuation revealed = {}; ///< Not empty while the mover is within a probe.
    uint64_t passedHash = 0; ///< A bit for each private location that the move has passed, to end loops.
  };

  bool findProbes();
  Decision decisionFor(const Valuation &valuation, bool holds);
  Decision decisionIn(LabelPath label);
  bool decides(std::pair<uint32_t, uint32_t> mover) const { return deciding.contains(&transitionAt(system, mover)); }
  Extent expand(StateId state, std::vector<GameMove> &moves) override;
  bool isAtRest(StateId state) override;
  FiniteStates::Loose stateOf(StateId state) const;
  Extent start();
  bool advance(Partial &from);
  void take(const Partial &from, const FiniteStates::Offer &offer, llvm::ArrayRef<DataValue> inputs, bool choice);
  void reveal(const FiniteStates::Offer &offer, size_t who, llvm::ArrayRef<DataValue> inputs, ValueRow row,
              Valuation &valuation);
  void settle(Partial next);
  void finish(Partial &next);

  const ConditionSite &site;
  ProgramSystem system;
  std::optional<Network> network; ///< What a system of processes was made of.
  FiniteStates states{system};
  RowLayout layout{system.variables};
  PlacesOfRest rest{system};

  std::vector<std::vector<Station>> stations;
  llvm::DenseMap<VariableId, size_t> termOf; ///< The variables of the probe, with their positions in a valuation.
  std::vector<VariableId> choices;
  llvm::DenseSet<const ProgramTransition *> deciding;

  StateNumbers numbers{/*first=*/1};
  std::map<Valuation, uint32_t> valuationNumbers;
  llvm::DenseMap<std::pair<uint32_t, uint32_t>, GameMove::Kind> kinds;
  std::vector<Partial> pending;
  std::vector<GameMove> found;
  std::vector<FiniteStates::Offer> offers;
};

/// Whether an aim says that no run comes to a violation or to a deadlock, in a way that an arena can tell.
bool isSafetyGame(const RepairQuestion &aim, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_GAMEARENA_H
