//===- GuessedRanges.cpp - Ranges that a proof has to confirm -------------===//

#include "tenon/Lower/Ranges/GuessedRanges.h"

#include "CounterRanges.h"

#include "tenon/Core/CompiledSteps/GrowingValues.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/Ranges/InferredRanges.h"
#include "tenon/Lower/Ranges/UnboundedData.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SetOperations.h"

#include <map>

using namespace llvm;

namespace tenon {

bool needsGuessedRanges(const SystemModel &system, Lowering &lowering) {
  return featuresOf(system).isSubsetOf(FeaturesKeptByDecomposition) && !whyPartsAreNotFinite(system, lowering).empty();
}

static TermBounds boundsOfRange(SmallDomain range) {
  return {Rational(DynamicAPInt(range.low)), Rational(DynamicAPInt(range.high))};
}

/// For each assignment `local = shared`, adds all sampled values of the shared variable to those of the local.
/// Otherwise the proof would have to show which of them the thread can read.
static void addSharedValuesToLocalCopies(std::map<VariableId, std::set<int64_t>> &values, const ProgramSystem &whole) {
  for (const Program &part : whole.components)
    for (const ProgramTransition &step : part.transitions)
      for (const ProgramAction::Store &store : step.action.stores) {
        Term source = store.value->op() == TermOp::Select ? store.value->operand(0) : store.value;
        if (source->op() == TermOp::Variable && values.contains(source->variable()) &&
            values.contains(store.variable) && whole.variables[source->variable()].isShared &&
            !whole.variables[store.variable].isShared)
          set_union(values[store.variable], values[source->variable()]);
      }
}

/// Removes the initializers of wide integers that are written before they are read, since these would needlessly widen
/// the ranges. Fails if an integer that is read first has no initializer.
static Error dropDeadInitializers(ProgramSystem &whole, ArrayRef<VariableId> watched) {
  for (auto [number, part] : enumerate(whole.components)) {
    std::vector<BitVector> live = liveVariables(whole, number);
    for (auto [id, variable] : enumerate(whole.variables)) {
      if (variable.component != number || smallDomainOf(variable))
        continue;
      bool isSeen = is_contained(watched, id) || (part.initial != ErrorLocation && live[part.initial][id]);
      if (isSeen && !variable.initial)
        return problem("'" + variable.name + "' starts with any of too many values; give it an initializer or a range");
      if (!isSeen && !variable.isShared && variable.sort.kind != SortKind::Array)
        variable.initial = nullptr;
    }
  }
  return Error::success();
}

/// Returns the range of a variable's sampled values and its initial value, or nothing if that range is too wide.
static std::optional<GuessedRange> guessRangeFromSamples(std::set<int64_t> values, const ProgramVariable &variable,
                                                         const Program &owner) {
  // Add the initial values. The sampling search does not store the unused slots of a long list, but a component's LTS
  // does.
  if (variable.initial)
    for (DataValue first = evaluate(variable.initial, [](VariableId) { return DataValue(); });
         const Rational &element : first.elements) {
      std::optional<SmallDomain> single = smallDomainWithin({element, element});
      if (!single)
        return std::nullopt;
      values.insert(single->low);
    }
  GuessedRange guess{values.empty() ? SmallDomain() : SmallDomain{*values.begin(), *values.rbegin()}};
  if (!smallDomainWithin(boundsOfRange(guess.range)))
    return std::nullopt;
  if ((owner.isShared || owner.isBuffer) && variable.initial &&
      tuning::MinSparseRangeRatio * values.size() < guess.range.size() &&
      values.size() * std::max<uint64_t>(variable.sort.length, 1) <= tuning::MaxSparseRangeComparisons)
    guess.sparseValues.assign(values.begin(), values.end());
  return guess;
}

Expected<GuessedRanges> guessRanges(const SystemModel &system, const BoundObserver *goal, Lowering &lowering) {
  if (std::string why = whyUnbounded(system, lowering); !why.empty())
    return problem(why);
  Lowered<ProgramSystem> whole = lowerSystem(system, lowering, {.keepsChoices = true});
  if (!whole)
    return problem(whole.error().reason);
  std::vector<VariableId> watched;
  if (goal)
    for (Monitor monitor = lowerMonitor(*goal, system, *whole);
         const ProgramTransition &test : monitor.program.transitions)
      append_range(watched, test.action.variablesRead());
  if (Error arbitrary = dropDeadInitializers(*whole, watched))
    return arbitrary;
  std::map<VariableId, std::set<int64_t>> seen = sampleValues(*whole, lowering.theBudget());
  addSharedValuesToLocalCopies(seen, *whole);

  GuessedRanges ranges;
  for (const auto &[id, values] : seen) {
    const ProgramVariable &variable = whole->variables[id];
    bool isInteger =
        (variable.sort.kind == SortKind::Array ? variable.sort.element : variable.sort.kind) == SortKind::Int;
    std::optional<GuessedRange> guess =
        isInteger ? guessRangeFromSamples(values, variable, whole->components[variable.component]) : std::nullopt;
    if (!guess)
      return problem(missingRangeMessage(variable));
    ranges[variable.name] = std::move(*guess);
  }
  return ranges;
}

static void narrowBounds(std::optional<Rational> &low, std::optional<Rational> &high, SmallDomain range) {
  TermBounds bounds = boundsOfRange(range);
  Rational least = low ? std::clamp(*bounds.low, *low, *high) : *bounds.low;
  high = high ? std::clamp(*bounds.high, *low, *high) : *bounds.high;
  low = least;
}

/// Returns the range of the values that a step can send as this term, if it is small.
static std::optional<SmallDomain> rangeOfSentValue(Term sent, const ProgramAction &action, const Program &part,
                                                   TermContext &terms) {
  if (sent->sort().kind != SortKind::Int)
    return std::nullopt;
  std::vector<ProgramVariable> variables = part.variables;
  // Include 0 in the range of each array, since an out-of-bounds element evaluates to 0.
  for (ProgramVariable &variable : variables)
    if (variable.sort.kind == SortKind::Array && variable.low) {
      variable.low = std::min(*variable.low, Rational());
      variable.high = std::max(*variable.high, Rational());
    }
  std::vector<Term> inputs;
  for (const StepInput &input : action.inputs) {
    inputs.push_back(terms.variable(static_cast<VariableId>(variables.size()), input.name->sort()));
    variables.push_back(input.asVariable());
  }
  return smallDomainWithin(boundsOf(withInputs(terms, sent, inputs), variables));
}

/// Narrows the inputs of communications to the values that partners of the kind `senders` can send. Inputs from the
/// environment are unchanged.
static void narrowInputsToSentRanges(ActionKind senders, ProgramSystem &parts) {
  std::map<std::pair<LabelId, size_t>, std::optional<SmallDomain>> sent;
  DenseMap<LabelId, unsigned> users;
  for (const Program &part : parts.components) {
    for (LabelId channel : part.channels)
      ++users[channel];
    for (const ProgramTransition &step : part.transitions)
      for (size_t i = 0; step.action.kind == senders && i < step.action.sentValues.size(); ++i) {
        std::optional<SmallDomain> own = rangeOfSentValue(step.action.sentValues[i], step.action, part, *parts.terms);
        std::optional<SmallDomain> &all = sent.try_emplace({step.action.label, i}, own).first->second;
        all = all && own ? std::optional(hullOf(*all, *own)) : std::nullopt;
      }
  }

  for (Program &part : parts.components)
    for (ProgramTransition &step : part.transitions) {
      ProgramAction &action = step.action;
      if (!action.communicates() || action.kind == senders || users[action.label] < 2)
        continue;
      for (auto [i, input] : enumerate(action.inputs)) {
        // If no partner sends on this channel, a single value suffices.
        std::optional<SmallDomain> range = sent.try_emplace({action.label, i}, SmallDomain()).first->second;
        if (range && input.name->sort().kind == SortKind::Int && !smallDomainOf(input.asVariable()))
          narrowBounds(input.low, input.high, *range);
      }
    }
}

/// Returns the condition that each element of a variable is one of these numbers.
static Term allElementsAmongCondition(Term variable, ArrayRef<int64_t> numbers, TermContext &terms) {
  bool isArray = variable->sort().kind == SortKind::Array;
  std::vector<Term> elements;
  for (int64_t i = 0; i < static_cast<int64_t>(isArray ? variable->sort().length : 1); ++i) {
    std::vector<Term> matches;
    for (int64_t number : numbers)
      matches.push_back(
          terms.equal(isArray ? terms.select(variable, terms.integer(i)) : variable, terms.integer(number)));
    elements.push_back(terms.orOf(matches));
  }
  return terms.andOf(elements);
}

/// Makes ERROR the only successor of a part in the states where the condition is false.
static void addErrorStepsUnless(Term condition, Program &part, TermContext &terms) {
  for (ProgramTransition &step : part.transitions)
    step.action.guard = step.action.guard ? terms.andOf({condition, step.action.guard}) : condition;
  for (Location at = 0; at < part.locations.size(); ++at)
    part.transitions.push_back({at, ProgramAction::constraint(terms.notOf(condition)), ErrorLocation, {}, {}});
  std::ranges::stable_sort(part.transitions, {}, &ProgramTransition::from);
}

void imposeRanges(ProgramSystem &parts, const GuessedRanges &ranges) {
  TermContext &terms = *parts.terms;
  for (Program &part : parts.components) {
    std::vector<Term> tests;
    for (auto [id, variable] : enumerate(part.variables)) {
      auto found = ranges.find(variable.isShared ? variable.name : part.name + "." + variable.name);
      if (found == ranges.end())
        continue;
      const auto &[range, sparseValues] = found->second;
      if (!sparseValues.empty() && (part.isShared || !variable.isShared))
        tests.push_back(
            allElementsAmongCondition(terms.variable(static_cast<VariableId>(id), variable.sort), sparseValues, terms));
      if (smallDomainOf(variable))
        continue;
      narrowBounds(variable.low, variable.high, range);
      // Drop an initializer outside the range. That happens only if the initial value is never read.
      if (variable.initial && isConstant(variable.initial) && !range.contains(variable.initial->constant()))
        variable.initial = nullptr;
    }
    if (!tests.empty())
      addErrorStepsUnless(terms.andOf(tests), part, terms);
  }
  // Narrow arguments before results, since an operation's result depends on its arguments.
  narrowInputsToSentRanges(ActionKind::Write, parts);
  narrowInputsToSentRanges(ActionKind::Read, parts);
}

} // namespace tenon
