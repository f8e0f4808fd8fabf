//===- RuleGoals.cpp - Goals that name a rule -----------------------------===//

#include "tenon/AssumeGuarantee/RuleGoals.h"

#include "RuleReport.h"

#include "tenon/AssumeGuarantee/AutoVerifier.h"
#include "tenon/Lower/SystemParts.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static CheckResult undecided(const Goal &goal, std::string reason) {
  CheckResult result;
  result.kind = goal.method == ruleName(Rule::Simulation) ? CheckKind::Simulation : CheckKind::Safety;
  result.system = goal.subject.text.str();
  result.property = goal.property.text.str();
  result.method = goal.method;
  result.reason = std::move(reason);
  return result;
}

/// What the rules prove of systems: `DEFAULT` is the composition of all processes.
static std::optional<std::vector<Operand>> operandsOf(Lowering &lowering, const Network &network,
                                                      const std::optional<DefinitionRef> &definition) {
  if (definition)
    return lowering.operands(*definition);
  std::vector<Operand> operands;
  for (const Component &component : network.components)
    operands.push_back({component.name, {component}});
  return operands;
}

namespace {

/// What the rules need of a goal.
struct Question {
  Network network;
  std::vector<Operand> operands;
  LtsRef monitor;
};

} // namespace

/// The operands of a flat system are named after leaves. This makes one of what a definition or composite stands for.
static void gatherOperand(StringRef name, const SystemModel &system, const Model &model,
                          std::vector<Operand> &operands) {
  if (any_of(system.leaves, [&](const SystemLeaf &leaf) { return leaf.name == name; }))
    return;
  StringSet<> meant;
  DenseSet<const char *> places; // A buffer has the place of its reader, and goes with it.
  for (const SystemLeaf &leaf : system.leaves)
    if (const char *place = leaf.range.Start.getPointer();
        isLeafNamed(leaf, name, model) || (leaf.component && leaf.component->isBuffer && places.contains(place))) {
      meant.insert(leaf.name);
      places.insert(place);
    }
  Operand gathered{name.str(), {}};
  for (Operand &operand : operands)
    for (Component &component : std::exchange(operand.components, {}))
      (meant.contains(component.name) ? gathered : operand).components.push_back(std::move(component));
  operands.push_back(std::move(gathered));
  erase_if(operands, [](const Operand &operand) { return operand.components.empty(); });
}

/// The rules that a label of an assumption stands for: those that show it, or else those that had it before they were
/// hidden. One rule can also be spelled with its number.
static StringMap<SmallVector<LabelId, 1>> rulesByName(const Network &network) {
  StringMap<SmallVector<LabelId, 1>> rules;
  Alphabet shown = network.alphabet();
  for (LabelId rule : network.rules().labels()) {
    StringRef text = network.table->text(rule);
    std::set<std::string> names{spellHidden(text), spellHidden(text.rsplit(".#").first), nameOfRule(text)};
    for (const std::string &name : names)
      if (network.labelOf(rule) != LabelTable::Tau || !shown.find(name))
        rules[name].push_back(rule);
  }
  return rules;
}

static LtsRef withRules(const Lts &assumption, const Network &network) {
  StringMap<SmallVector<LabelId, 1>> rules = rulesByName(network);
  return std::make_shared<const Lts>(mapLabels(assumption, [&](LabelId label, SmallVectorImpl<LabelId> &images) {
    images = rules.try_emplace(network.table->text(label), size_t(1), label).first->second;
  }));
}

/// Undoes withRules() where the assumption treats all rules of a name alike.
static Lts withNames(const Lts &assumption, const Network &network) {
  StringMap<SmallVector<LabelId, 1>> rules = rulesByName(network);
  return withLabels(assumption, [&](StringRef text) {
    Action own = *assumption.alphabet().find(text);
    auto isAlike = [&](LabelId rule) {
      std::optional<Action> other = assumption.alphabet().find(rule);
      return other && all_of(seq(assumption.stateCount()), [&](StateId s) {
               return std::ranges::equal(assumption.successors(s, own), assumption.successors(s, *other), {},
                                         &Transition::target, &Transition::target);
             });
    };
    std::string name = nameOfRule(text);
    return is_contained(rules[name], assumption.alphabet().label(own)) && all_of(rules[name], isAlike) ? name
                                                                                                       : text.str();
  });
}

/// Nullopt, if there are no errors in the diagnostics, at a limit.
static std::optional<Question> questionOf(const Goal &goal, Lowering &lowering, DefinitionRef property,
                                          const VerifyOptions &options) {
  std::optional<DefinitionRef> system = lowering.theModel().findDefinition(goal.subject.text);
  std::optional<Network> network = system ? lowering.network(*system) : lowering.defaultNetwork();
  std::optional<std::vector<Operand>> operands;
  if (network)
    operands = operandsOf(lowering, *network, system);
  LtsRef monitor = operands ? lowering.property(property, *network) : nullptr;
  if (!monitor)
    return std::nullopt;
  if (const SystemModel *data = lowering.theModel().findSystem(goal.subject.text); data && data->isFlat)
    for (StringRef side : options.split.items.empty() ? ArrayRef(options.assume) : ArrayRef(options.split.items))
      for (StringRef name : llvm::split(side, '+'))
        gatherOperand(name.trim(), *data, lowering.theModel(), *operands);
  return Question{std::move(*network), std::move(*operands), std::move(monitor)};
}

/// Adds what was found; or the errors of the model, or the limit that was reached.
static void conclude(const Goal &goal, Lowering &lowering, const Network &network, Expected<CheckResult> result,
                     std::vector<CheckResult> &results) {
  if (result && !network.seenAs.empty())
    for (AssumptionReport &report : result->assumptions)
      if (report.lts) {
        AssumptionReport named = describe(withNames(*report.lts, network), report.about);
        report.automaton = std::move(named.automaton);
        report.lts = std::move(named.lts);
      }
  if (result)
    results.push_back(std::move(*result));
  else
    lowering.theDiagnostics().error(goal.range, toString(result.takeError()));
}

static void concludeWithout(const Goal &goal, const Lowering &lowering, std::vector<CheckResult> &results) {
  if (lowering.limit() != Budget::Limit::None)
    results.push_back(undecided(goal, lowering.describeLimit()));
}

static void answer(const Goal &goal, Lowering &lowering, VerifyOptions options, std::vector<CheckResult> &results) {
  std::optional<DefinitionRef> property = lowering.theModel().findDefinition(goal.property.text);
  if (!property) {
    results.push_back(undecided(goal, "'" + goal.method + "' is for safety properties that are processes"));
    return;
  }
  std::optional<Question> question = questionOf(goal, lowering, *property, options);
  if (!question)
    return concludeWithout(goal, lowering, results);
  if (options.assumption)
    options.assumption = withRules(*options.assumption, question->network);
  conclude(goal, lowering, question->network,
           verify(question->network, question->operands, goal.property.text, question->monitor, options,
                  lowering.theBudget()),
           results);
}

/// False if the goal is the checker's.
static bool answerAutomatically(const Goal &goal, Lowering &lowering, const VerifyOptions &options,
                                std::vector<CheckResult> &results) {
  std::optional<DefinitionRef> property = lowering.theModel().findDefinition(goal.property.text);
  if (!property)
    return false;
  std::optional<Question> question = questionOf(goal, lowering, *property, options);
  if (!question && lowering.limit() == Budget::Limit::States) { // Not too many to reason about sets of them.
    lowering.setLimit(Budget::Limit::None);
    return false;
  }
  if (!question) {
    concludeWithout(goal, lowering, results);
    return true;
  }
  Expected<std::optional<CheckResult>> result = verifyAutomatically(
      question->network, question->operands, goal.property.text, question->monitor, options, lowering.theBudget());
  if (result && !*result)
    return false;
  conclude(goal, lowering, question->network, result ? Expected<CheckResult>(std::move(**result)) : result.takeError(),
           results);
  return true;
}

GoalRunner ruleRunner(VerifyOptions options) {
  return [options = std::move(options)](const Goal &goal, Lowering &lowering, std::vector<CheckResult> &results) {
    if (goal.kind != Goal::Kind::Satisfies)
      return false;
    const SystemModel *data = lowering.theModel().findSystem(goal.subject.text);
    std::string obstacle = data ? whyNotExplicit(*data) : "";
    if (goal.method == "auto")
      return obstacle.empty() && answerAutomatically(goal, lowering, options, results);
    std::optional<Rule> rule = findRule(goal.method);
    if (!rule)
      return false;
    if (!obstacle.empty()) {
      results.push_back(undecided(goal, "'" + goal.method + "' is for transition systems: " + obstacle));
      return true;
    }
    VerifyOptions own = options;
    own.rule = *rule;
    answer(goal, lowering, own, results);
    return true;
  };
}

Expected<LtsRef> asAssumption(const Lts &given, const std::shared_ptr<LabelTable> &table) {
  std::vector<LabelId> labels;
  for (LabelId label : given.alphabet().labels())
    labels.push_back(table->intern(given.alphabet().table()->text(label)));
  Alphabet alphabet(table, std::move(labels));
  LtsBuilder builder(alphabet);
  builder.reserveStates(given.stateCount());
  for (StateId s = 0; s < given.stateCount(); ++s)
    for (const Transition &t : given.successors(s)) {
      if (s == Lts::initial() && t.action == TauAction && t.target == ErrorState)
        return createStringError("the assumption '" + given.name() + "' comes to ERROR by itself and allows nothing");
      if (t.target != ErrorState)
        builder.addAction(s, t.action == TauAction ? TauAction : *alphabet.find(given.alphabet().text(t.action)),
                          t.target);
    }
  Lts translated = builder.build(given.name());
  if (!translated.isDeterministic())
    return createStringError("the assumption '" + given.name() +
                             "' has a choice between equal actions or a silent step; it must be deterministic");
  return std::make_shared<const Lts>(std::move(translated));
}

} // namespace tenon
