//===- GuessedRanges.cpp - Ranges that a proof has to confirm -------------===//

#include "tenon/Lower/GuessedRanges.h"

#include "CounterRanges.h"

#include "tenon/Core/CompiledSteps/GrowingValues.h"
#include "tenon/Lower/InferredRanges.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/UnboundedData.h"
#include "tenon/Support/Problem.h"

#include <map>

using namespace llvm;

namespace tenon {

bool needsGuessedRanges(const SystemModel &system, Lowering &lowering) {
  return featuresOf(system).isSubsetOf(FeaturesOfParts) && !whyNotFiniteParts(system, lowering).empty();
}

static TermBounds boundsOfRange(SmallDomain range) {
  return {Rational(DynamicAPInt(range.low)), Rational(DynamicAPInt(range.high))};
}

/// A thread's copy of a shared variable gets all values of that. Otherwise a proof would have to show which of them the
/// thread can read.
static void widenCopies(DenseMap<VariableId, SmallDomain> &ranges, const ProgramSystem &whole) {
  for (const Program &part : whole.components)
    for (const ProgramTransition &step : part.transitions)
      for (const ProgramAction::Store &store : step.action.stores) {
        Term source = store.value->op() == TermOp::Select ? store.value->operand(0) : store.value;
        if (source->op() == TermOp::Variable && ranges.contains(source->variable()) &&
            ranges.contains(store.variable) && whole.variables[source->variable()].isShared &&
            !whole.variables[store.variable].isShared)
          ranges[store.variable] = hullOf(ranges[store.variable], ranges[source->variable()]);
      }
}

Expected<GuessedRanges> guessRanges(const SystemModel &system, Lowering &lowering) {
  if (std::string why = whyUnbounded(system, lowering); !why.empty())
    return problem(why);
  Lowered<ProgramSystem> whole = lowerSystem(system, lowering, {.keepsChoices = true});
  if (!whole)
    return problem(whole.failure().reason);
  DenseMap<VariableId, SmallDomain> seen = sampleRanges(*whole, lowering.theBudget());
  widenCopies(seen, *whole);

  GuessedRanges ranges;
  for (auto [id, variable] : enumerate(whole->variables)) {
    if (smallDomainOf(variable))
      continue;
    // The search has no room for the unused places of a long list, but a part has.
    SmallDomain range = seen.lookup(id);
    DataValue first =
        variable.initial ? evaluate(variable.initial, [](VariableId) { return DataValue(); }) : leastValue(variable);
    for (const Rational &element : first.elements) {
      std::optional<SmallDomain> single = smallDomainWithin({element, element});
      if (!single)
        return problem(needsRange(variable));
      range = hullOf(range, *single);
    }
    if (!smallDomainWithin(boundsOfRange(range)))
      return problem(needsRange(variable));
    ranges[variable.name] = range;
  }
  return ranges;
}

static void narrowBounds(std::optional<Rational> &low, std::optional<Rational> &high, SmallDomain range) {
  TermBounds bounds = boundsOfRange(range);
  Rational least = low ? std::clamp(*bounds.low, *low, *high) : *bounds.low;
  high = high ? std::clamp(*bounds.high, *low, *high) : *bounds.high;
  low = least;
}

/// All values that a step can send as this term.
static std::optional<SmallDomain> rangeOfSent(Term sent, const ProgramAction &action, const Program &part,
                                              TermContext &terms) {
  if (sent->sort().kind != SortKind::Int)
    return std::nullopt;
  std::vector<ProgramVariable> variables = part.variables;
  // An element outside of its array is 0.
  for (ProgramVariable &variable : variables)
    if (variable.sort.kind == SortKind::Array && variable.low) {
      variable.low = std::min(*variable.low, Rational());
      variable.high = std::max(*variable.high, Rational());
    }
  std::vector<Term> inputs;
  for (const StepInput &input : action.inputs) {
    inputs.push_back(terms.variable(static_cast<VariableId>(variables.size()), input.name->sort()));
    variables.push_back(input.type());
  }
  return smallDomainWithin(boundsOf(withInputs(terms, sent, inputs), variables));
}

/// Narrows what the partners of one kind of step receive. The environment may still send anything.
static void narrowMessagesOf(ActionKind senders, ProgramSystem &parts) {
  std::map<std::pair<LabelId, size_t>, std::optional<SmallDomain>> sent;
  DenseMap<LabelId, unsigned> users;
  for (const Program &part : parts.components) {
    for (LabelId channel : part.channels)
      ++users[channel];
    for (const ProgramTransition &step : part.transitions)
      for (size_t i = 0; step.action.kind == senders && i < step.action.sent.size(); ++i) {
        std::optional<SmallDomain> own = rangeOfSent(step.action.sent[i], step.action, part, *parts.terms);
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
        // Where no partner sends, one value is as good as all.
        std::optional<SmallDomain> range = sent.try_emplace({action.label, i}, SmallDomain()).first->second;
        if (range && input.name->sort().kind == SortKind::Int && !smallDomainOf(input.type()))
          narrowBounds(input.low, input.high, *range);
      }
    }
}

void imposeRanges(ProgramSystem &parts, const GuessedRanges &ranges) {
  for (Program &part : parts.components)
    for (ProgramVariable &variable : part.variables)
      if (auto found = ranges.find(variable.isShared ? variable.name : part.name + "." + variable.name);
          found != ranges.end() && !smallDomainOf(variable))
        narrowBounds(variable.low, variable.high, found->second);
  // The result of an operation depends on its arguments.
  narrowMessagesOf(ActionKind::Write, parts);
  narrowMessagesOf(ActionKind::Read, parts);
}

} // namespace tenon
