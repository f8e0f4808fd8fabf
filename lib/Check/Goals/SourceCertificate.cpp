//===- SourceCertificate.cpp - Certifying safety against the source -------===//

#include "SourceCertificate.h"

#include "tenon/Check/Goals/SourceRuns.h"
#include "tenon/Check/Runs/OmittedSteps.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Ranges/UnboundedData.h"

using namespace llvm;

namespace tenon {

/// Returns the state limit of the interpreter, which is slow and stores all states. The limit is low if the data may be
/// unbounded, or if the user has not asked for a certificate.
static size_t maxStatesFor(const SystemModel &system, Lowering &lowering, const CheckOptions &options) {
  constexpr size_t MaxInterpreterStates = 500'000, MaxQuickInterpreterStates = 20'000;
  return options.maxCertifiedTransitions == UINT64_MAX && whyUnbounded(system, lowering).empty()
             ? MaxInterpreterStates
             : MaxQuickInterpreterStates;
}

SourceCertifier::SourceCertifier(const SystemModel &system, const Question &question, Lowering &lowering,
                                 const CheckOptions &options)
    : system(system), question(question), lowering(lowering), maxStates(maxStatesFor(system, lowering, options)) {}

void recordSourceCertification(Answer &answer, std::optional<bool> isConfirmed) {
  answer.certified = isConfirmed.value_or(true);
  answer.trustsTranslation = !isConfirmed;
  if (isConfirmed == false)
    answer.notes.emplace_back("the reference interpreter gives the source another meaning than its translation has; "
                              "this is a fault in Tenon");
}

/// Describes the states and steps whose reachability an answer is about.
struct SourceCertifier::ReachabilityTarget {
  CheckKind kind;
  reference::SystemOptions options;
  bool includesError = false;

  /// Whether a state belongs to the target. With `ignoresUnspecified`, behavior that the language manual leaves
  /// unspecified does not count.
  bool matches(const reference::Expansion &state, bool ignoresUnspecified) const {
    if (!state.initialValueChoices.empty())
      return false;
    if (any_of(state.stepsCutByBound, [&](const reference::Step &step) {
          return step.violatesInvariant && !(ignoresUnspecified && step.isFailureUncertain);
        }))
      return true;
    switch (kind) {
    case CheckKind::Deadlock:
      return ignoresUnspecified ? state.isDeadlock : state.mayBeDeadlock;
    case CheckKind::Race:
      return state.hasRace;
    case CheckKind::Invariant:
      return !state.conditionValues.all();
    case CheckKind::Reachability:
      return state.conditionValues.any() || state.monitorFails;
    default:
      return state.areAllLeavesAccepting && state.monitorFails;
    }
  }
  bool matches(const reference::Step &step, bool ignoresUnspecified) const {
    if (step.violatesInvariant)
      return true;
    return step.target == ErrorState && !(ignoresUnspecified && step.isFailureUncertain) &&
           (includesError || (kind == CheckKind::Reachability && step.violatesMonitor));
  }
};

std::optional<SourceCertifier::ReachabilityTarget> SourceCertifier::targetOf(const Answer &answer) const {
  const Model &model = lowering.theModel();
  ReachabilityTarget sought{
      answer.kind, {.areConstraintsUrgent = question.semantics.constraintSemantics == ConstraintReading::Urgent}};
  sought.includesError =
      answer.kind == CheckKind::Safety || (answer.kind == CheckKind::Invariant && !question.isErrorCheckedSeparately());
  sought.options.findsRaces = answer.kind == CheckKind::Race;
  StringRef property = answer.kind == CheckKind::Invariant ? answer.property : question.property;
  if (answer.kind == CheckKind::Deadlock || property.empty())
    return sought;
  sought.options.property = propertyInSource(property, question.goal, model);
  return sought.options.property ? std::optional(sought) : std::nullopt;
}

/// Replays a run in the reference interpreter. Returns nullopt if the run does not come from programs, or if the
/// interpreter gives up.
std::optional<reference::Replay> SourceCertifier::replay(const Run &run, reference::SystemOptions options) const {
  if (!run.programs)
    return std::nullopt;
  RawRun bare;
  for (const Valuation &valuation : run.initialValues)
    bare.initialValues.push_back(valuation.value);
  bare.moves = movesOf(run.trace);
  for (const ConcreteMove &move : movesOf(run.cycle))
    bare.moves.append(move);
  return replayInInterpreter(system, lowering, *run.programs, bare, std::move(options));
}

bool SourceCertifier::mayBeReplayable(const Answer &answer) const {
  std::optional<reference::Replay> followed = answer.counterexample ? replay(*answer.counterexample, {}) : std::nullopt;
  return !followed || followed->outcome == reference::Replay::Outcome::Reproduced;
}

/// Whether the reference interpreter reaches the target, or nullopt if its search is incomplete. With
/// `ignoresUnspecified`, behavior that the language manual leaves unspecified does not count.
std::optional<bool> SourceCertifier::isReached(const ReachabilityTarget &sought, bool ignoresUnspecified) const {
  std::unique_ptr<reference::System> source;
  if (errorToBool(createInterpreter(system, lowering, sought.options).moveInto(source)))
    return std::nullopt;
  if (source->initialState() == ErrorState)
    return sought.includesError;
  bool isFound = false;
  auto visit = [&](reference::State, const reference::Expansion &state) {
    isFound = sought.matches(state, ignoresUnspecified) || any_of(state.steps, [&](const reference::Step &step) {
                return sought.matches(step, ignoresUnspecified);
              });
    return !isFound && !state.isPartial;
  };
  bool isComplete =
      reference::explore(*source, maxStates, lowering.theBudget(), visit) == reference::ExploreResult::Complete;
  return isFound || isComplete ? std::optional(isFound) : std::nullopt;
}

std::optional<bool> SourceCertifier::certifyMapping(const Answer &answer) const {
  if (!mayBeReplayable(answer))
    return false;
  const Model &model = lowering.theModel();
  std::unique_ptr<reference::System> source, specification;
  if (answer.statistics.states > maxStates ||
      errorToBool(createInterpreter(system, lowering, {.choosesValuesEagerly = true}).moveInto(source)) ||
      errorToBool(createInterpreter(*model.findSystem(question.property), lowering, {.choosesValuesEagerly = true})
                      .moveInto(specification)))
    return std::nullopt;
  const ast::Definition *goal = *find_if(model.source.definitions, [&](const ast::Definition *one) {
    return one->range.Start == question.goal->range.Start;
  });
  std::optional<bool> refines = reference::refinesByMapping(*source, *specification, *cast<ast::GoalDefinition>(goal),
                                                            maxStates, lowering.theBudget());
  return refines ? std::optional(*refines == (answer.verdict == Verdict::Holds)) : std::nullopt;
}

std::optional<bool> SourceCertifier::certifyReachability(const Answer &answer) const {
  std::optional<ReachabilityTarget> sought = targetOf(answer);
  if (!sought)
    return std::nullopt;
  bool claimsRun = (answer.verdict == Verdict::Violated) != (answer.kind == CheckKind::Reachability);
  if (auto followed =
          claimsRun && answer.counterexample ? replay(*answer.counterexample, sought->options) : std::nullopt) {
    if (followed->outcome != reference::Replay::Outcome::Reproduced)
      return false;
    // The interpreter has not tried all input values in this state, so it cannot confirm that the state is a deadlock.
    if (answer.kind == CheckKind::Deadlock && any_of(followed->finalStates, [](const reference::Expansion &end) {
          return end.isPartial && end.mayBeDeadlock;
        }))
      return std::nullopt;
    if (followed->finalStates.empty())
      return sought->includesError || followed->violatesMonitor;
    return followed->violatesInvariant || any_of(followed->finalStates, [&](const reference::Expansion &end) {
             return sought->matches(end, /*ignoresUnspecified=*/false);
           });
  }
  if (!claimsRun && answer.statistics.states > maxStates)
    return std::nullopt;
  std::optional<bool> reached = isReached(*sought, /*ignoresUnspecified=*/!claimsRun);
  return reached ? std::optional(*reached == claimsRun) : std::nullopt;
}

} // namespace tenon
