//===- RuleGoals.cpp - Goals that name a rule -----------------------------===//

#include "tenon/Engines/AssumeGuarantee/RuleGoals.h"

#include "RuleReport.h"
#include "SimulationEngine.h"
#include "WatchedSystem.h"

#include "tenon/Engines/AssumeGuarantee/DataRule.h"
#include "tenon/Lower/InferredRanges.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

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

AssumptionReport describeIn(const Network &network, const Lts &assumption, std::string about) {
  return describe(network.seenAs.empty() ? assumption : withNames(assumption, network), std::move(about));
}

static void nameAssumptions(RuleEvidence &result, const Network &network) {
  for (AssumptionReport &report : result.assumptions)
    if (report.lts && !network.seenAs.empty())
      report = describeIn(network, *report.lts, report.about);
}

namespace {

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
    bool isProbed = hasConditions(*question, task.lowering->theModel());
    if (!isProbed && task.lowering->theModel().findObserver(question->property))
      return "the property has constraints on data";
    bool namesProperty = question->aim == Goal::Kind::Satisfies || question->aim == Goal::Kind::Repair;
    bool isAboutStates = question->aim == Goal::Kind::ErrorFree || question->aim == Goal::Kind::Reaches;
    if ((!namesProperty && !isAboutStates) || (!isProbed && !hasPlainProperty(*question, task.lowering->theModel())))
      return "it is for safety properties that are processes";
    const SystemModel *data = task.lowering->theModel().findSystem(question->system);
    return data && !whyNotFiniteParts(*data, *task.lowering).empty() ? whyInfinite(*data) : "";
  }

  FeatureSet features(const Task &task) const override {
    return takesData(task) ? FeaturesOfDataRule : FeaturesOfRules;
  }

  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    const Question &question = *task.question;
    Lowering &lowering = *task.lowering;
    VerifyOptions own = options;
    own.jobs = task.jobs;
    own.certify = task.certify;
    if (takesData(task)) {
      auto isPart = [](const SystemLeaf &leaf) {
        return !leaf.component || !(leaf.component->isShared || leaf.component->isBuffer);
      };
      if (count_if(lowering.theModel().findSystem(question.system)->leaves, isPart) < 2)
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
  if (rule == Rule::Simulation)
    return simulationEngine(std::move(options));
  return std::make_unique<RuleEngine>(rule, std::move(options));
}

bool resolveSplit(Question &question, Lowering &lowering, const VerifyOptions &options) {
  const Model &model = lowering.theModel();
  const SystemModel *data = model.findSystem(question.system);
  if (options.split.items.empty() || model.findObserver(question.property) || !hasPlainProperty(question, model) ||
      (data && (!whyNotFiniteParts(*data, lowering).empty() || !whyNoSides(question.system, lowering).empty())))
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
