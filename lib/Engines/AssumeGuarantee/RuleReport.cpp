//===- RuleReport.cpp - What rules have in common -------------------------===//

#include "RuleReport.h"

#include "WordAutomaton.h"

#include "tenon/Check/Certify/Certify.h"
#include "tenon/Core/Formats/Formats.h"
#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

Network networkOf(StringRef name, const std::shared_ptr<LabelTable> &table, std::vector<LtsRef> components) {
  Network network;
  network.name = name.str();
  network.table = table;
  for (LtsRef &component : components)
    network.components.push_back({component->name(), std::move(component)});
  return network;
}

Expected<LtsRef> composeAll(StringRef name, std::vector<LtsRef> components, const Budget &budget) {
  std::shared_ptr<LabelTable> table = components.front()->alphabet().table();
  Expected<Lts> composed = compose(networkOf(name, table, std::move(components)), budget);
  if (!composed)
    return composed.takeError();
  return std::make_shared<const Lts>(std::move(*composed));
}

SafetySearch searchForError(std::vector<LtsRef> components, const Budget &budget, unsigned jobs) {
  std::shared_ptr<LabelTable> table = components.front()->alphabet().table();
  return searchSafety(networkOf("premise", table, std::move(components)), {.wantDeadlock = false, .jobs = jobs},
                      budget);
}

static bool has(const Network &network, LabelId label) {
  return any_of(network.components, [label](const Component &c) { return c.lts->alphabet().contains(label); });
}

LabelId RuleApplication::unusedLabel(StringRef stem, size_t number) const {
  std::string text = (stem + "." + Twine(number)).str();
  while (true) {
    LabelId label = decomposition.whole.table->intern(text);
    if (!has(decomposition.whole, label))
      return label;
    text.insert(0, "_");
  }
}

LtsRef RuleApplication::withErrorAsAction(const LtsRef &side) {
  if (!side->hasError())
    return side;
  LabelId label = unusedLabel("error", errorLabels.size() + 1);
  errorLabels.push_back(label);
  LtsBuilder builder(side->alphabet().table());
  builder.reserveStates(side->stateCount());
  StateId dead = builder.addState();
  builder.add(dead, label, dead);
  builder.copy(*side, [&](StateId, const Transition &t) { return t.target == ErrorState ? dead : t.target; });
  return std::make_shared<const Lts>(builder.build(side->name()));
}

LtsRef RuleApplication::errorMonitor() const {
  if (errorLabels.empty())
    return nullptr;
  LtsBuilder builder(decomposition.whole.table);
  for (LabelId label : errorLabels)
    builder.add(0, label, ErrorState);
  builder.addState();
  return std::make_shared<const Lts>(builder.build("errors"));
}

Expected<LtsRef> RuleApplication::composedSide(const Decomposition::Side &side) const {
  Expected<LtsRef> composed = composeSide(decomposition, side, budget);
  if (!composed || options.certify || none_of(decomposition.whole.components, isThreadLink))
    return composed;
  DenseSet<LabelId> seen;
  auto addLabels = [&](const Lts &lts) {
    for (LabelId label : lts.alphabet().labels())
      seen.insert(label);
  };
  addLabels(*decomposition.property);
  for (const Decomposition::Side &other : decomposition.sides)
    for (const Component &component : &other == &side ? ArrayRef<Component>() : ArrayRef(other.components))
      addLabels(*component.lts);
  Lts outside = mapLabels(**composed, [&](LabelId label, SmallVectorImpl<LabelId> &images) {
    images.push_back(seen.contains(label) ? label : LabelTable::Tau);
  });
  Expected<Lts> minimal = minimized(outside, Equivalence::Branching, budget);
  if (!minimal)
    return minimal.takeError();
  return std::make_shared<const Lts>(std::move(*minimal));
}

Error RuleApplication::validateGivenAssumptions(function_ref<const Alphabet &(size_t)> actionsOf) const {
  for (const auto &[number, given] : options.assumptionsOfSides) {
    if (number == 0 || number > decomposition.sides.size())
      return problem("the assumption '" + given->name() + "' is for side " + Twine(number) + ", and the system has " +
                     Twine(decomposition.sides.size()) + " sides");
    if (!given->isDeterministic())
      return problem("the assumption '" + given->name() + "' must be deterministic");
    for (Action action : given->alphabet().actions())
      if (!actionsOf(number - 1).contains(given->alphabet().label(action)))
        return problem("the assumption '" + given->name() + "' speaks of '" + textOfWord(given->alphabet(), action) +
                       "', which is no action for the side " + decomposition.sides[number - 1].name);
  }
  return Error::success();
}

std::string RuleApplication::textOfWord(const Alphabet &alphabet, ArrayRef<Action> word) const {
  auto textOf = [&](Action action) {
    return options.nameOf ? options.nameOf(alphabet.label(action)) : alphabet.text(action).str();
  };
  return join(map_range(word, textOf), ", ");
}

Expected<LtsRef> RuleApplication::composeAllSides(std::vector<LtsRef> &sides) {
  for (const Decomposition::Side &side : decomposition.sides) {
    Expected<LtsRef> composed = composedSide(side);
    if (!composed)
      return composed.takeError();
    sides.push_back(withErrorAsAction(*composed));
  }
  if (LtsRef watcher = errorMonitor())
    return composeAll(decomposition.propertyName, {decomposition.property, watcher}, budget);
  return decomposition.property;
}

AssumeGuaranteeEvidence RuleApplication::outOfBudgetEvidence(Error error) {
  consumeError(std::move(error));
  result.reason = budget.describe(budget.causeOfFailure());
  return result;
}

void RuleApplication::reportUncertified() {
  result.certified.reset();
  markUnconfirmed(result, Verdict::Holds, "was not certified: " + budget.describe(budget.causeOfFailure()));
}

void RuleApplication::certifyPremises(std::vector<std::vector<LtsRef>> premises) {
  result.certified = true;
  for (std::vector<LtsRef> &parts : premises) {
    std::optional<bool> holds =
        certifyAbsence(networkOf("premise", decomposition.whole.table, std::move(parts)), ReplayOutcome::Error, budget);
    if (!holds)
      return reportUncertified();
    if (!*holds) {
      result.certified = false;
      return;
    }
  }
}

std::string hiddenLabelText(const LabelParts &label) {
  std::vector<std::string> parts;
  for (auto [i, part] : enumerate(label.path)) {
    parts.push_back(part.text().str());
    for (const LabelTag &tag : label.tags)
      if (tag.position == i + 1)
        parts.push_back(("_" + tag.purpose + Twine(tag.number)).str());
  }
  return join(parts, ".");
}

Lts withLabels(const Lts &assumption, function_ref<LabelId(Action, LabelTable &)> rename) {
  const Alphabet &alphabet = assumption.alphabet();
  auto table = std::make_shared<LabelTable>();
  LtsBuilder builder(table);
  std::vector<LabelId> labels{LabelTable::Tau};
  for (Action action = 1; action <= alphabet.size(); ++action)
    builder.addLabel(labels.emplace_back(rename(action, *table)));
  builder.reserveStates(assumption.stateCount());
  for (StateId s = 0; s < assumption.stateCount(); ++s)
    for (const Transition &t : assumption.successors(s))
      builder.add(s, labels[t.action], t.target);
  return builder.build(assumption.name());
}

AssumptionReport describe(Lts assumption, std::string about) {
  AssumptionReport report;
  report.satisfyingPart = std::move(about);
  report.automaton.name = assumption.name();
  report.automaton.stateCount = assumption.stateCount();
  report.automaton.transitionCount = assumption.transitionCount();
  for (Action action = 1; action <= assumption.alphabet().size(); ++action)
    report.automaton.alphabet.push_back(assumption.alphabet().text(action).str());
  raw_string_ostream source(report.automaton.source);
  const Alphabet &alphabet = assumption.alphabet();
  bool hasHidden = any_of(alphabet.labels(), [&](LabelId label) { return alphabet.table()->isTagged(label); });
  auto spelled = [&](Action action, LabelTable &table) {
    return table.intern(hiddenLabelText(alphabet.parts(action)));
  };
  // A label that FSP cannot spell leaves the source empty.
  consumeError(
      writeFsp(hasHidden ? withLabels(assumption, spelled) : assumption, assumption.name(), source, {true, true}));
  report.lts = std::make_shared<const Lts>(std::move(assumption));
  return report;
}

/// The whole along the word.
static SafetySearch searchAlong(const Network &whole, const Alphabet &interface, ArrayRef<Action> word,
                                SafetyOptions options, const Budget &budget) {
  std::vector<Action> visible;
  for (Action action = 1; action <= interface.size(); ++action)
    if (has(whole, interface.label(action)))
      visible.push_back(action);
  Network guided = whole;
  guided.components.push_back(
      {"word", std::make_shared<const Lts>(wordAutomaton(interface, visible, projection(word, visible)))});
  options.maxStates = 0;
  return searchSafety(guided, options, budget);
}

void RuleApplication::reportTrace(const SafetySearch::Finding &finding) {
  result.verdict = Verdict::Violated;
  result.counterexample = runOf(decomposition.whole, finding.trace.steps);
  if (result.counterexample->failingComponent != decomposition.propertyName)
    result.reason = "the system itself reaches ERROR, in " + result.counterexample->failingComponent;
  if (options.certify)
    result.certified = canReplayTo(decomposition.whole, finding.trace, ReplayOutcome::Error);
}

void RuleApplication::reportViolation(const Alphabet &interface, ArrayRef<Action> word) {
  const Network &whole = decomposition.whole;
  SafetyOptions safety{.wantDeadlock = false, .maxStates = options.shortestTraceStates, .jobs = options.jobs};
  SafetySearch found = searchSafety(whole, safety, budget);
  if (!found.error) {
    found = searchAlong(whole, interface, word, safety, budget);
    result.notes.push_back("the trace may be longer than necessary: the whole system is too large to search");
  }
  if (!found.error) {
    assert(found.limit != Budget::Limit::None && "a violating word has a run");
    markUnconfirmed(result, Verdict::Violated, "the trace was not found: " + budget.describe(found.limit));
    return;
  }
  for (Step &step : found.error->trace.steps)
    llvm::erase_if(step.movers, [&](uint32_t mover) { return mover >= whole.components.size(); });
  reportTrace(*found.error);
}

} // namespace tenon
