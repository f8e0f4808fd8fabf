//===- RuleGoals.cpp - Goals that name a rule -----------------------------===//

#include "tenon/Engines/AssumeGuarantee/RuleGoals.h"

#include "RuleReport.h"

#include "tenon/Engines/AssumeGuarantee/DataRule.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Lower/Probes.h"
#include "tenon/Lower/StateNames.h"
#include "tenon/Lower/SystemParts.h"
#include "tenon/Lower/Targets.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// What the rules prove of systems: `DEFAULT` is the composition of all processes.
static Lowered<std::vector<Operand>> operandsOf(Lowering &lowering, const Network &network,
                                                const std::optional<DefinitionRef> &definition) {
  if (definition)
    return lowering.operands(*definition);
  std::vector<Operand> operands;
  for (const Component &component : network.components)
    operands.push_back({component.name, {component}});
  return operands;
}

namespace {

/// What the rules need of a question.
struct WatchedSystem {
  Network network;
  std::vector<Operand> operands;
  LtsRef monitor;
};

} // namespace

/// The operands of a flat system are named after their first leaves. This gives nested composites their own names.
static void nameNestedOperands(const SystemModel &system, const Model &model, MutableArrayRef<Operand> operands) {
  auto isBorder = [](const LabelOperation *operation) { return operation->kind == LabelOperation::Kind::Enclose; };
  for (Operand &operand : operands) {
    if (operand.components.size() < 2)
      continue;
    auto first = find_if(system.leaves, [&](const SystemLeaf &leaf) { return leaf.name == operand.name; });
    if (first != system.leaves.end() && any_of(first->operations, isBorder))
      operand.name = first->operandName(*model.labels);
  }
}

/// Makes one operand of a flat system from what the name of a leaf, a definition or a composite stands for.
static void gatherOperand(StringRef name, const SystemModel &system, const Model &model,
                          std::vector<Operand> &operands) {
  bool isLeaf = any_of(system.leaves, [&](const SystemLeaf &leaf) { return leaf.name == name; });
  if (isLeaf && any_of(operands, [&](const Operand &operand) { return operand.name == name; }))
    return;
  StringSet<> meant;
  DenseSet<const char *> places; // A buffer or shared variable has the place of a user, and goes with it.
  for (const SystemLeaf &leaf : system.leaves)
    if (const char *place = leaf.range.Start.getPointer();
        isLeafNamed(leaf, name, model) ||
        (leaf.component && (leaf.component->isBuffer || leaf.component->isShared) && places.contains(place))) {
      meant.insert(leaf.name);
      places.insert(place);
    }
  Operand gathered{name.str(), {}};
  for (Operand &operand : operands)
    for (Component &component : std::exchange(operand.components, {}))
      ((isLeaf ? component.name == name : meant.contains(component.name)) ? gathered : operand)
          .components.push_back(std::move(component));
  operands.push_back(std::move(gathered));
  erase_if(operands, [](const Operand &operand) { return operand.components.empty(); });
}

/// The rules that a label of an assumption stands for: those that show it, or else those that had it before they were
/// hidden. One rule can also be spelled with its number.
static StringMap<SmallVector<LabelId, 1>> rulesByName(const Network &network) {
  StringMap<SmallVector<LabelId, 1>> rules;
  Alphabet shown = network.alphabet();
  for (LabelId rule : network.rules().labels()) {
    const LabelTable &table = *network.table;
    std::set<std::string> names{spellHidden(table.parts(rule)),
                                spellHidden(table.parts(table.original(rule).value_or(rule))),
                                table.plainText(rule).str()};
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
  return withLabels(assumption, [&](Action own, LabelTable &table) {
    auto isAlike = [&](LabelId rule) {
      std::optional<Action> other = assumption.alphabet().find(rule);
      return other && all_of(seq(assumption.stateCount()), [&](StateId s) {
               return std::ranges::equal(assumption.successors(s, own), assumption.successors(s, *other), {},
                                         &Transition::target, &Transition::target);
             });
    };
    LabelParts label = assumption.alphabet().parts(own);
    ArrayRef<LabelId> namesakes = rules[dottedText(label.path)];
    bool isPlain = is_contained(namesakes, assumption.alphabet().label(own)) && all_of(namesakes, isAlike);
    return isPlain ? table.intern(label.path) : table.intern(label);
  });
}

/// Whether a question asks only for ERROR, or has a property that is a process.
static bool hasPlainProperty(const Question &question, const Model &model) {
  return question.aim == Goal::Kind::ErrorFree || model.findDefinition(question.property);
}

static bool hasConditions(const Question &question, const Model &model) {
  const ObserverModel *observer = model.findObserver(question.property);
  return observer && !observer->conditions.empty();
}

/// The rules need a property. Where only ERROR is asked for, it is one without actions.
static Expected<LoweredLts> propertyOf(const Question &question, Network &network, MutableArrayRef<Operand> operands,
                                       Lowering &lowering) {
  const Model &model = lowering.theModel();
  if (hasConditions(question, model)) {
    const SystemModel &system = *model.findSystem(question.system);
    auto bound = bindConditions(*model.findObserver(question.property), system, lowering.theDiagnostics());
    return bound ? addProbes(network, operands, *bound, system, lowering) : nullptr;
  }
  if (question.aim != Goal::Kind::ErrorFree)
    return lowering.property(*lowering.theModel().findDefinition(question.property), network);
  LtsBuilder builder(network.table);
  builder.addState();
  return std::make_shared<const Lts>(builder.build("errorfree"));
}

/// The error is an obstacle.
static Expected<Lowered<WatchedSystem>> watchedSystemOf(const Question &question, Lowering &lowering,
                                                        const VerifyOptions &options) {
  std::optional<DefinitionRef> system = lowering.theModel().findDefinition(question.system);
  Lowered<Network> network = system ? lowering.network(*system) : lowering.defaultNetwork();
  if (!network)
    return network.failure();
  Lowered<std::vector<Operand>> operands = operandsOf(lowering, *network, system);
  if (!operands)
    return operands.failure();
  LoweredLts monitor;
  if (Error obstacle = propertyOf(question, *network, *operands, lowering).moveInto(monitor))
    return obstacle;
  if (!monitor)
    return monitor.failure();
  if (isTarget(question.property))
    blockFailures(*network, *monitor, *operands);
  if (const SystemModel *data = lowering.theModel().findSystem(question.system); data && data->isFlat) {
    if (options.split.items.empty()) // In a split, the first leaf also stands for what is left of its operand.
      nameNestedOperands(*data, lowering.theModel(), *operands);
    for (StringRef side : options.split.items.empty() ? ArrayRef(options.assume) : ArrayRef(options.split.items))
      for (StringRef name : llvm::split(side, '+'))
        gatherOperand(name.trim(), *data, lowering.theModel(), *operands);
  }
  return WatchedSystem{std::move(*network), std::move(*operands), std::move(monitor)};
}

AssumptionReport describeIn(const Network &network, const Lts &assumption, std::string about) {
  return describe(network.seenAs.empty() ? assumption : withNames(assumption, network), std::move(about));
}

static void nameAssumptions(RuleEvidence &result, const Network &network) {
  for (AssumptionReport &report : result.assumptions)
    if (report.lts && !network.seenAs.empty())
      report = describeIn(network, *report.lts, report.about);
}

namespace {

/// Which use of shared variables keeps a system from being divided, if any. It does not build the whole to find out.
std::string whyNoSides(StringRef system, Lowering &lowering) {
  auto isMemory = [](const SystemLeaf &leaf) { return leaf.component && leaf.component->isShared; };
  if (const SystemModel *data = lowering.theModel().findSystem(system); data && any_of(data->leaves, isMemory))
    lowering.hasSmallParts(*data, /*maxTransitions=*/1);
  return lowering.whyIndivisible(system);
}

class RuleEngine : public Engine {
public:
  RuleEngine(Rule rule, VerifyOptions given)
      : Engine(ruleName(rule), ruleSummary(rule), Input::Source), options(std::move(given)) {
    options.rule = rule;
  }

  std::string obstacleInSchedule(const Task &) const override { return "nobody has asked to divide the system"; }

  std::string obstacle(const Task &task) const override {
    const Question *question = task.question;
    if (!question)
      return "it is for systems of a model";
    if (takesData(task))
      return "";
    bool isProbed = hasConditions(*question, task.lowering->theModel()) && options.rule != Rule::Simulation;
    if (!isProbed && task.lowering->theModel().findObserver(question->property))
      return "the property has constraints on data";
    bool namesProperty = question->aim == Goal::Kind::Satisfies || question->aim == Goal::Kind::Repair;
    bool isAboutStates = question->aim == Goal::Kind::ErrorFree || question->aim == Goal::Kind::Reaches;
    if ((!namesProperty && (!isAboutStates || options.rule == Rule::Simulation)) ||
        (!isProbed && !hasPlainProperty(*question, task.lowering->theModel())))
      return "it is for safety properties that are processes";
    if (const CompositeModel *whole = task.lowering->theModel().findComposite(question->system);
        whole && whole->modifiers.deterministic && options.rule == Rule::Simulation)
      return "a `deterministic` composition has other choices than its parts, so it cannot be divided";
    const SystemModel *data = task.lowering->theModel().findSystem(question->system);
    return data ? whyNotExplicit(*data) : "";
  }

  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    const Question &question = *task.question;
    Lowering &lowering = *task.lowering;
    VerifyOptions own = options;
    own.jobs = task.jobs;
    own.certify = task.certify;
    if (takesData(task)) {
      if (lowering.theModel().findSystem(question.system)->leaves.size() < 2)
        return make_error<UnfitSystem>("'" + question.system + "' cannot be divided: it has a single component");
      std::optional<RuleEvidence> result = verifyWithData(question, lowering, own);
      return result ? Finding{std::move(*result)} : Finding();
    }
    if (std::string why = whyNoSides(question.system, lowering); !why.empty())
      return createStringError(why);
    Lowered<WatchedSystem> system;
    if (Error obstacle = watchedSystemOf(question, lowering, own).moveInto(system))
      return obstacle;
    if (!system)
      return Finding{system.failure()};
    own.allowsEnd = isDeclaredProperty(question.property, lowering.theModel());
    if (question.assumption)
      own.assumption = withRules(*question.assumption, system->network);
    Expected<RuleEvidence> result =
        verify(system->network, system->operands, question.property, system->monitor, own, budget);
    if (!result)
      return make_error<UnfitSystem>(toString(result.takeError()));
    nameAssumptions(*result, system->network);
    if (hasConditions(question, lowering.theModel()) && !result->assumptions.empty())
      result->notes.emplace_back("in an assumption, `probe[N]` shows the variables of component N, counted from 0");
    Budget::Limit limit = result->verdict == Verdict::Unknown ? budget.exceeded() : Budget::Limit::None;
    return Finding{std::move(*result), limit};
  }

private:
  /// Whether the system or the property is no transition system, and this is the rule for that.
  bool takesData(const Task &task) const {
    const Model &model = task.lowering->theModel();
    const SystemModel *data = model.findSystem(task.question->system);
    return options.rule == Rule::AsymLearn && !task.question->assumption && data &&
           (model.findObserver(task.question->property) ||
            (hasPlainProperty(*task.question, model) && !whyNotExplicit(*data).empty()));
  }

  VerifyOptions options;
};

} // namespace

std::unique_ptr<Engine> ruleEngine(Rule rule, VerifyOptions options) {
  return std::make_unique<RuleEngine>(rule, std::move(options));
}

bool resolveSplit(Question &question, Lowering &lowering, const VerifyOptions &options) {
  const Model &model = lowering.theModel();
  const SystemModel *data = model.findSystem(question.system);
  if (options.split.items.empty() || model.findObserver(question.property) || !hasPlainProperty(question, model) ||
      (data && (!whyNotExplicit(*data).empty() || !whyNoSides(question.system, lowering).empty())))
    return true;
  std::optional<WatchedSystem> system = cantFail(watchedSystemOf(question, lowering, options));
  if (!system)
    return !lowering.theDiagnostics().hasErrors();
  Expected<Decomposition> parts =
      decompose(system->network, system->operands, question.property, system->monitor, options.split);
  if (!parts) {
    lowering.theDiagnostics().error(question.range(), toString(parts.takeError()));
    return false;
  }
  for (const Decomposition::Side &side : parts->sides) {
    std::vector<std::string> &names = question.sides.emplace_back();
    for (const Component &component : side.components)
      names.push_back(component.name);
  }
  return true;
}

Expected<LtsRef> asAssumption(const Lts &given, const std::shared_ptr<LabelTable> &table) {
  std::vector<LabelId> labels;
  for (LabelId label : given.alphabet().labels())
    labels.push_back(table->intern(given.alphabet().table()->parts(label)));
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
