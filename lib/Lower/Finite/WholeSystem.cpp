//===- WholeSystem.cpp - The external behavior of a system with data ------===//

#include "tenon/Lower/Finite/WholeSystem.h"

#include "tenon/Lower/Lower.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/Advice.h"

using namespace llvm;

namespace tenon {

std::vector<LabelId> visibleEvents(const ProgramSystem &system) {
  std::vector<LabelId> labels;
  for (const Program &component : system.components)
    for (LabelId event : component.events)
      if (none_of(system.components, [&](const Program &other) { return binary_search(other.channels, event); }))
        labels.push_back(system.visible(event));
  return labels;
}

bool hasInitialChoice(const Component &component) {
  return component.origin && component.origin->meaningOfState(Lts::initial()).choosesInitialValues;
}

static Lts withInitialStepsRelabeled(const Lts &lts, LabelId name) {
  LtsBuilder builder(lts.alphabet().table());
  builder.copy(
      lts, [](StateId s, const Transition &t) { return s == Lts::initial() ? std::nullopt : std::optional(t.target); });
  builder.copyMarks(lts);
  for (const Transition &choice : lts.successors(Lts::initial()))
    builder.add(Lts::initial(), name, choice.target);
  return builder.build(lts.name(), LtsBuilder::Keep::All);
}

Lowered<Network> withInitialChoiceFirst(Lowered<Network> network, const Budget &budget) {
  // Limit the initial states up front, since a search creates all successors of a state before it polls the budget.
  constexpr uint64_t DefaultMaxInitialStates = 20'000'000;
  if (!network || network->components.size() == 1 || none_of(network->components, hasInitialChoice))
    return network;
  assert(!network->priority && !network->hiding && "a system with data hides by its rules, and has no priority");
  LabelId choice = network->table->intern("(initial values)");
  uint64_t choices = 1;
  for (Component &component : make_filter_range(network->components, hasInitialChoice)) {
    choices = SaturatingMultiply<uint64_t>(choices, component.lts->successors(Lts::initial()).size());
    component.lts = std::make_shared<const Lts>(withInitialStepsRelabeled(*component.lts, choice));
  }
  if (choices > (budget.stateLimit() == UINT64_MAX ? DefaultMaxInitialStates : budget.stateLimit()))
    return std::unexpected(LoweringFailure{Budget::Limit::States, "'" + network->name +
                                                                      "' has too many initial states" +
                                                                      optionAdvice("; --max-states raises the limit")});
  network->priority = Priority{LabelMatcher(network->table, {choice}), /*listedAreLow=*/false};
  network->hiding = Hiding{LabelMatcher(network->table, {choice})};
  return network;
}

Lowered<LtsRef> fallBackToWholeSystemLts(Lowered<LtsRef> composed, StringRef name, Lowering &lowering) {
  const SystemModel *system = lowering.theModel().findSystem(name);
  if (composed || !composed.error().hasTooManyStates() || !system || system->leaves.size() < 2)
    return composed;
  if (const CompositeModel *composite = lowering.theModel().findComposite(name);
      composite && mustStayOneLeaf(*composite))
    return composed;
  Lowered<ProgramSystem> programs = lowerSystem(*system, lowering);
  if (!programs)
    return composed;
  Budget limits;
  limits.inherit(lowering.theBudget());
  limits.onProgress = lowering.theBudget().onProgress;
  if (limits.stateLimit() == UINT64_MAX)
    limits.setMaxStates(DefaultMaxGraphStates);
  Expected<Lts> whole = lowerToLts(*programs, limits);
  if (!whole)
    return std::unexpected(LoweringFailure{limits.causeOfFailure(), toString(whole.takeError())});
  return std::make_shared<const Lts>(whole->renamed(name.str()));
}

} // namespace tenon
