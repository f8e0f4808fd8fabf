//===- ChosenRuns.cpp - Runs of programs with choices ---------------------===//

#include "Recorder.h"

#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Program/ChosenMoves.h"
#include "tenon/Core/Program/DecisionNumbers.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

/// Expands each transition with nondeterministic choices into one copy per choice, or returns nullopt if that gives too
/// many. All copies are wanted, since explaining a deadlock needs the steps that the run does not take.
static std::optional<ProgramSystem> expandChoicesIfFew(ProgramSystem system) {
  bool hasLargeCopies = hasLongLists(system.variables) || hasDecisionNumbers(system);
  if (sizeOfExpansion(system).transitionCopies >
          (hasLargeCopies ? tuning::MaxChoiceCopiesWithLongLists : tuning::MaxChoiceCopiesForRun) ||
      expandBinders(system, Budget(), {.expandsBinders = false}))
    return std::nullopt;
  return system;
}

Run runWithExpandedChoices(const ProgramSystem &system, const ProgramRun &run, Run::Detail detail) {
  if (std::optional<ProgramSystem> copies = run.replay.isViolation ? std::nullopt : expandChoicesIfFew(system))
    return runOf(*copies, translateRun(*copies, system, run), detail);
  ProgramSystem excerpt = withCopiesFor(system, system, run.moves.distinctValues());
  Run recorded = runOf(excerpt, translateRun(excerpt, system, run), detail);
  recorded.unexpandedSystem = std::make_shared<const ProgramSystem>(system);
  return recorded;
}

namespace {

/// Finds the values of a transition's nondeterministic choices that lead from one state of an explicit graph to the
/// next.
class TakenChoiceFinder {
public:
  explicit TakenChoiceFinder(const ProgramSystem &system)
      : states(system, /*keepsAll=*/true), layout(system.variables) {}

  /// Adds the moves that may lead from `from` to `to`. Adds none if `from` is ERROR or the state beyond a `bound`,
  /// which have no locations.
  void addMovesBetween(const StateMeaning &from, const StateMeaning &to) {
    if (from.locations.empty())
      return;
    std::vector<FiniteStates::CandidateStep> offers;
    states.listCandidateSteps(unstoredStateOf(from), offers);
    const SystemStep *settled = nullptr;
    for (const FiniteStates::CandidateStep &offer : offers) {
      if (offer.choiceValues.empty() || offer.sourceStep == settled || !mayLeadTo(offer, to))
        continue;
      moves.append({SmallVector<std::pair<uint32_t, uint32_t>, 2>(offer.movers), offer.appendChoiceValues({})});
      // Skip the other choices with the same target, unless they can give the step a different label.
      if (!offer.action->communicates() && !states.hasOverflowed())
        settled = offer.sourceStep;
    }
  }

  InternedVector<ConcreteMove> moves; ///< The moves found so far, without the values that the environment sends.

private:
  FiniteStates::UnstoredState unstoredStateOf(const StateMeaning &meaning) const {
    FiniteStates::UnstoredState state{meaning.locations, {}};
    for (auto [id, value] : enumerate(meaning.values)) {
      SmallDomain domain = states.domain(id);
      for (size_t i = 0; i < layout.size(id); ++i)
        state.row.push_back(value ? static_cast<int64_t>(value->elements[i].numerator)
                                  : std::clamp<int64_t>(0, domain.low, domain.high));
    }
    return state;
  }

  bool mayLeadTo(const FiniteStates::CandidateStep &offer, const StateMeaning &target) {
    if (target.locations.empty())
      return offer.leadsToError || offer.sourceStep->isCut;
    FiniteStates::UnstoredState after;
    if (!offer.inputs.empty() || !states.computeSuccessor(offer, {}, after))
      return true;
    for (auto [id, value] : enumerate(target.values))
      if (value && layout.valueOf(id, after.row) != *value)
        return false;
    return equal(after.place, target.locations);
  }

  FiniteStates states;
  RowLayout layout;
};

} // namespace

static ProgramSystem expandChoicesAlongRun(const ComponentOrigin &graph, ArrayRef<Step> trace, ArrayRef<Step> cycle) {
  TakenChoiceFinder taken(*graph.system);
  StateMeaning from = graph.meaningOfState(Lts::initial());
  for (const Step &step : concat<const Step>(trace, cycle))
    for (auto [mover, target] : zip(step.movers, step.targets))
      if (mover == 0) {
        StateMeaning to = target == ErrorState ? StateMeaning() : graph.meaningOfState(target);
        taken.addMovesBetween(from, to);
        from = std::move(to);
      }
  return withCopiesFor(*graph.system, *graph.system, taken.moves.distinctValues());
}

Run runWithExpandedChoices(const Network &graph, ArrayRef<Step> trace, ArrayRef<Step> cycle, Run::Detail detail) {
  const ComponentOrigin &whole = *graph.components.front().origin;
  std::optional<ProgramSystem> copies = expandChoicesIfFew(*whole.system);
  auto origin = std::make_shared<ComponentOrigin>(whole);
  origin->system =
      std::make_shared<const ProgramSystem>(copies ? std::move(*copies) : expandChoicesAlongRun(whole, trace, cycle));
  Network network = graph;
  network.components.front().origin = std::move(origin);
  Run recorded = runOf(network, trace, cycle, detail);
  if (recorded.programs && !copies)
    recorded.unexpandedSystem = whole.system;
  return recorded;
}

std::optional<Run> withChoicesExpanded(Run run, const Budget &budget) {
  if (!run.unexpandedSystem)
    return run;
  auto copies = std::make_shared<ProgramSystem>(*std::exchange(run.unexpandedSystem, nullptr));
  if (expandBinders(*copies, budget, {.expandsBinders = false}))
    return std::nullopt;
  for (Run::Step &step : concat<Run::Step>(run.trace, run.cycle))
    if (!step.omittedSteps)
      step.programMove = *translateMove(*copies, *run.programs, step.programMove);
  run.programs = std::move(copies);
  return run;
}

} // namespace tenon
