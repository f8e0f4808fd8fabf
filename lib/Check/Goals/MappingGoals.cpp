//===- MappingGoals.cpp - The goal `refines` with a mapping of variables --===//

#include "MappedSteps.h"
#include "SourceCertificate.h"

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/IR/Types/ValueText.h"
#include "tenon/Lower/MappedTerms.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/UnboundedData.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

struct MappedSide {
  ProgramSystem programs;
  std::vector<Term> terms = {};                   ///< The mappedTerms() of each variable in turn.
  Term isDefined = programs.terms->boolean(true); ///< All of them are defined.
};

} // namespace

static Lowered<MappedSide> lowerMappedSide(StringRef name, const Goal &goal, ir::ExprRef Goal::Mapped::*part,
                                           Lowering &lowering) {
  // A mapping is about variables, on which neither labels nor marks have any effect.
  constexpr FeatureSet Mapped = FeaturesOfSteps | FeatureSet{Feature::Initially, Feature::Acceptance};
  const SystemModel &system = *lowering.theModel().findSystem(name);
  if (std::string why = whyDeclined(featuresOf(system), Mapped); !why.empty())
    return LoweringFailure{Budget::Limit::States, why};
  Lowered<ProgramSystem> programs = lowerSystem(system, lowering, {.keepsChoices = true});
  if (!programs)
    return programs.failure();
  if (!FiniteStates::canEnumerate(*programs))
    return LoweringFailure{Budget::Limit::States, whyInfinite(system)};
  MappedSide side{std::move(*programs)};
  side.programs.cuts = CutSteps::Vanish;
  for (const Goal::Mapped &one : goal.mapping) {
    std::optional<std::vector<Term>> terms =
        mappedTerms(*(one.*part), system, side.programs, lowering.theDiagnostics());
    if (!terms)
      return std::nullopt;
    append_range(side.terms, *terms);
    side.isDefined = side.programs.terms->andOf({side.isDefined, terms->front()});
  }
  return side;
}

/// The value of each mapped variable in a state, unless it is undefined.
static std::vector<std::optional<std::string>> mappedTexts(const Goal &goal, ArrayRef<Term> terms,
                                                           const ConcreteState &state) {
  std::vector<std::optional<std::string>> texts;
  for (const Goal::Mapped &one : goal.mapping) {
    std::vector<Rational> scalars;
    for (Term term : terms.take_front(1 + one.value->operands.size()))
      scalars.push_back(evaluate(term, [&](VariableId id) { return state.values[id]; }).scalar());
    terms = terms.drop_front(scalars.size());
    texts.push_back(isTrue(scalars.front()) ? std::optional(textOf(one.type, ArrayRef(scalars).drop_front()))
                                            : std::nullopt);
  }
  return texts;
}

static std::string whyNotFollowed(const Question &question, ArrayRef<Term> terms, const ReplayedRun &run) {
  auto textsAfter = [&](size_t steps) {
    return mappedTexts(*question.goal, terms, steps == 0 ? run.initial : run.steps[steps - 1].after);
  };
  size_t length = run.steps.size();
  std::vector<std::string> parts;
  for (auto [one, before, after] :
       zip(question.goal->mapping, textsAfter(length == 0 ? 0 : length - 1), textsAfter(length))) {
    if (!after)
      return "the value for " + one.name + " is undefined at the end of this run";
    if (length == 0)
      parts.push_back(one.name + " = " + *after);
    else if (before != after)
      parts.push_back(one.name + " from " + before.value_or("") + " to " + *after);
  }
  return question.property + (length == 0 ? " cannot start with " : " cannot follow the last step, which changes ") +
         join(parts, ", and ");
}

void Checker::checkMapping(const Question &question) {
  const SystemModel &source = *lowering.theModel().findSystem(question.system);
  const Budget &budget = lowering.theBudget();
  if (std::string obstacle = whyUnbounded(source, lowering); !obstacle.empty())
    return addUnknown(question, CheckKind::Refinement, "", std::move(obstacle));
  Lowered<MappedSide> own = lowerMappedSide(question.system, *question.goal, &Goal::Mapped::value, lowering);
  Lowered<MappedSide> allowed =
      own ? lowerMappedSide(question.property, *question.goal, &Goal::Mapped::target, lowering) : own;
  if (!allowed)
    return addLimit(question, allowed.failure());
  CompiledSteps system(own->programs, planSteps(own->programs, {}), /*stopsAtViolation=*/false);
  CompiledSteps specification(allowed->programs, planSteps(allowed->programs, {}), /*stopsAtViolation=*/false);
  MappedSteps both(system, own->terms, own->isDefined, specification, allowed->terms, budget);
  StateSearch search(both, {.wantError = true, .wantDeadlock = false}, budget);
  StateSearch::Status status = search.advance(UINT64_MAX);

  Answer result;
  result.kind = CheckKind::Refinement;
  result.statistics = search.statistics();
  // The zero vector is no state, and the choice of initial values no step.
  result.statistics.states -= std::min<uint64_t>(result.statistics.states, 1);
  result.statistics.transitions -= std::min(result.statistics.transitions, system.initialCount());
  result.searched = true;
  if (const Engine *engine = question.method.engine; engine && engine != &options.engines->direct())
    result.notes.push_back(engine->refusal(createStringError("it does not follow a mapping of variables")));
  std::optional<StatePath> path =
      status == StateSearch::Status::Found && !both.isCutShort() ? search.path() : std::nullopt;
  std::optional<ProgramRun> run =
      path ? system.runThrough(MappedSteps::pathOfSystem(std::move(*path)), budget) : std::nullopt;
  if (system.isIncomplete() || specification.isIncomplete()) {
    result.reason = "'" + (system.isIncomplete() ? question.system : question.property) +
                    "' has too many initial states, too many steps in one state, or a number beyond 32 bits";
  } else if (status == StateSearch::Status::Exhausted) {
    result.verdict = Verdict::Holds;
  } else if (!run) {
    result.reason = budget.describe(budget.causeOfFailure());
  } else {
    result.verdict = Verdict::Violated;
    Run &shown = result.counterexample.emplace(runOf(own->programs, *run));
    result.reason = run->replay.isViolation ? question.system + " itself reaches ERROR"
                                            : whyNotFollowed(question, own->terms, run->replay);
    shown.leaves.clear();
    if (!run->replay.isViolation)
      shown.ending = Run::Ending::Open;
  }
  if (options.certify && result.verdict != Verdict::Unknown) {
    std::optional<bool> isConfirmed = SourceCertifier(source, question, lowering, options).certifyMapping(result);
    isConfirmed ? noteSourceCheck(result, isConfirmed) : setCertified(result, std::nullopt);
  }
  add(question, std::move(result));
}

} // namespace tenon
