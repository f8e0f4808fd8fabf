//===- MappingGoals.cpp - The goal `refines` with a mapping of variables --===//

#include "MappedSteps.h"
#include "SourceCertificate.h"

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/CompiledSteps/ListRoom.h"
#include "tenon/IR/Types/ValueText.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/Properties/MappedTerms.h"
#include "tenon/Lower/Ranges/UnboundedData.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

struct SystemWithMapping {
  ProgramSystem programs;
  std::vector<Term> terms = {}; ///< The lowerRefinementMappingSide() of all mapped variables, concatenated.
  Term mappingDefinedCondition = programs.terms->boolean(true); ///< The condition that all mapped values are defined.
};

/// The compiled steps of the system or the specification, and the scalars of its mapped values. Of a list, only the
/// length and the first `maxComparedElements` elements are compared. That is exact for lists of up to that length.
struct CompiledMappedSystem {
  CompiledMappedSystem(const SystemWithMapping &side, const Goal &goal, ReservedCapacity room,
                       unsigned maxComparedElements)
      : steps(side.programs, planOf(side.programs, room), /*stopsAtViolation=*/false), terms(*side.programs.terms),
        maxComparedElements(maxComparedElements) {
    ArrayRef<Term> rest = side.terms;
    for (const Goal::Mapped &one : goal.mapping) {
      comparedScalars.push_back(rest.front());
      addComparedScalars(one.type, rest.slice(1, one.value->operands.size()));
      rest = rest.drop_front(1 + one.value->operands.size());
    }
  }

  static StepPlan planOf(const ProgramSystem &programs, ReservedCapacity room) {
    StepPlan plan = planSteps(programs, {});
    plan.reservedCapacity = room;
    return plan;
  }

  void addComparedScalars(DataType type, ArrayRef<Term> scalars) {
    if (!type.mayHaveUnusedSlots())
      return append_range(comparedScalars, scalars);
    uint32_t count = type.partCount();
    if (type.isSequence() && type.size() > maxComparedElements) {
      comparedScalars.push_back(scalars.front());
      listsFitCondition =
          terms.andOf({listsFitCondition, terms.lessEqual(scalars.front(), terms.integer(maxComparedElements))});
      scalars = scalars.drop_front();
      type = type.part(1);
      count = maxComparedElements;
    }
    for (uint32_t part = 0; part < count; ++part)
      addComparedScalars(type.part(part), scalars.slice(type.offsetOf(part), type.part(part).scalarCount()));
  }

  CompiledSteps steps;
  TermContext &terms;
  unsigned maxComparedElements;
  std::vector<Term> comparedScalars;
  Term listsFitCondition = terms.boolean(true);
};

/// A search of the product of system and specification. It also stops if a mapped list has more elements than are
/// compared.
struct MappedSearch {
  struct ListCapacities {
    ListRoom system, specification;
    unsigned maxComparedElements = system.reservedCapacity().listItems;
  };

  MappedSearch(const SystemWithMapping &own, const SystemWithMapping &allowed, const Goal &goal,
               const ListCapacities &room, const Budget &budget)
      : system(own, goal, room.system.reservedCapacity(), room.maxComparedElements),
        specification(allowed, goal, room.specification.reservedCapacity(), room.maxComparedElements),
        product(system.steps, system.comparedScalars,
                system.terms.andOf({own.mappingDefinedCondition, system.listsFitCondition}), specification.steps,
                specification.comparedScalars, budget),
        search(product, {.wantError = true, .wantDeadlock = false}, budget), status(search.advance(UINT64_MAX)),
        path(status == StateSearch::Status::Found && !product.hasExhaustedBudget() && !system.steps.isIncomplete() &&
                     !specification.steps.isIncomplete()
                 ? search.path()
                 : std::nullopt) {}

  /// If the search may have lacked space for a list, enlarges the capacities in `room` and returns true.
  bool growCapacitiesIfNeeded(ListCapacities &room) const {
    if (room.system.growIfOutgrown(system.steps) || room.specification.growIfOutgrown(specification.steps))
      return true;
    if (!path || system.steps.compileCondition(system.listsFitCondition)(path->states.back().data()))
      return false;
    room.maxComparedElements *= 2;
    return true;
  }

  CompiledMappedSystem system, specification;
  MappedSteps product;
  StateSearch search;
  StateSearch::Status status;
  std::optional<StatePath> path;
};

} // namespace

static Lowered<SystemWithMapping> lowerWithMapping(StringRef name, const Goal &goal, ir::ExprRef Goal::Mapped::*part,
                                                   Lowering &lowering) {
  // A mapping is only about variables, so labels and acceptance marks have no effect on it.
  constexpr FeatureSet MappableFeatures = FeaturesOfSteps | FeatureSet{Feature::Initially, Feature::Acceptance};
  const SystemModel &system = *lowering.theModel().findSystem(name);
  if (std::string why = whyDeclined(featuresOf(system), MappableFeatures); !why.empty())
    return std::unexpected(LoweringFailure{Budget::Limit::States, why});
  Lowered<ProgramSystem> programs = lowerSystem(system, lowering, {.keepsChoices = true});
  if (!programs)
    return std::unexpected(programs.error());
  if (!FiniteStates::canEnumerate(*programs))
    return std::unexpected(LoweringFailure{Budget::Limit::States, whyInfinite(system)});
  SystemWithMapping side{std::move(*programs)};
  side.programs.cuts = CutSteps::Vanish;
  for (const Goal::Mapped &one : goal.mapping) {
    std::optional<std::vector<Term>> terms =
        lowerRefinementMappingSide(*(one.*part), system, side.programs, lowering.theDiagnostics());
    if (!terms)
      return reportedErrors();
    append_range(side.terms, *terms);
    side.mappingDefinedCondition = side.programs.terms->andOf({side.mappingDefinedCondition, terms->front()});
  }
  return side;
}

/// Returns the text of each mapped value in a state, or nullopt where the value is undefined.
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

static std::string describeMappingViolation(const Question &question, ArrayRef<Term> terms, const ReplayedRun &run) {
  auto textsIn = [&](const ConcreteState &state) { return mappedTexts(*question.goal, terms, state); };
  size_t length = run.length;
  std::vector<std::string> parts;
  for (auto [one, before, after] : zip(question.goal->mapping, textsIn(run.beforeLast), textsIn(run.last))) {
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

void Checker::checkRefinementMapping(const Question &question) {
  const SystemModel &source = *lowering.theModel().findSystem(question.system);
  const Budget &budget = lowering.theBudget();
  if (std::string obstacle = whyUnbounded(source, lowering); !obstacle.empty())
    return addUnknown(question, CheckKind::Refinement, "", std::move(obstacle));
  Lowered<SystemWithMapping> own = lowerWithMapping(question.system, *question.goal, &Goal::Mapped::value, lowering);
  Lowered<SystemWithMapping> allowed =
      own ? lowerWithMapping(question.property, *question.goal, &Goal::Mapped::target, lowering) : own;
  if (!allowed)
    return addLoweringLimitResult(question, allowed.error());
  MappedSearch::ListCapacities room;
  std::optional<MappedSearch> last;
  do
    last.emplace(*own, *allowed, *question.goal, room, budget);
  while (last->growCapacitiesIfNeeded(room));
  const CompiledSteps &system = last->system.steps, &specification = last->specification.steps;

  Answer result;
  result.kind = CheckKind::Refinement;
  result.statistics = last->search.statistics();
  // Do not count the artificial start state, or its steps that choose the initial values.
  result.statistics.states -= std::min<uint64_t>(result.statistics.states, 1);
  result.statistics.transitions -= std::min(result.statistics.transitions, system.initialValuationCount());
  result.hasStatistics = true;
  if (const Engine *engine = question.method.engine; engine && engine != &options.engines->direct())
    result.notes.push_back(engine->refusalMessage(createStringError("it does not follow a mapping of variables")));
  std::optional<ProgramRun> run =
      last->path ? system.runThroughStates(MappedSteps::projectOntoSystem(*last->path), budget) : std::nullopt;
  if (system.isIncomplete() || specification.isIncomplete()) {
    result.reason = "'" + (system.isIncomplete() ? question.system : question.property) +
                    "' has too many initial states, too many steps in one state, or a number beyond 32 bits";
  } else if (last->status == StateSearch::Status::Exhausted) {
    result.verdict = Verdict::Holds;
  } else if (!run) {
    result.reason = budget.describe(budget.causeOfFailure());
  } else if (run->replay.problem) {
    result.reason = "internal error: the trace that was found is no run of the system: " + *run->replay.problem;
  } else {
    result.verdict = Verdict::Violated;
    Run &shown = result.counterexample.emplace(runOf(own->programs, *run, runDetailFor(question)));
    result.reason = run->replay.isViolation ? question.system + " itself reaches ERROR"
                                            : describeMappingViolation(question, own->terms, run->replay);
    shown.componentStatuses.clear();
    if (!run->replay.isViolation)
      shown.ending = Run::Ending::Unfinished;
  }
  if (options.certify && result.verdict != Verdict::Unknown) {
    std::optional<bool> isConfirmed = SourceCertifier(source, question, lowering, options).certifyMapping(result);
    isConfirmed ? recordSourceCertification(result, isConfirmed) : setCertified(result, std::nullopt);
  }
  addResult(question, std::move(result));
}

} // namespace tenon
