//===- RuleGoals.cpp - Goals that name a rule -----------------------------===//

#include "tenon/Engines/AssumeGuarantee/RuleGoals.h"

#include "AutomataProof.h"
#include "MonitoredSystem.h"
#include "RuleReport.h"
#include "SimulationEngine.h"

#include "tenon/Engines/AssumeGuarantee/DataRule.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Ranges/InferredRanges.h"
#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon {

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
    if (usesDataRule(task))
      return "";
    bool isProbed = hasVariableConditions(*question, task.lowering->theModel());
    if (!isProbed && task.lowering->theModel().findObserver(question->property))
      return "the property has constraints on data";
    bool namesProperty = question->goalKind == Goal::Kind::Satisfies || question->goalKind == Goal::Kind::Repair;
    bool isAboutStates = question->goalKind == Goal::Kind::ErrorFree || question->goalKind == Goal::Kind::Reaches;
    if ((!namesProperty && !isAboutStates) || (!isProbed && !hasPlainProperty(*question, task.lowering->theModel())))
      return "it is for assertions, invariants and property processes";
    return "";
  }

  FeatureSet features(const Task &task) const override {
    return usesDataRule(task) ? FeaturesOfDataRule : FeaturesOfRules;
  }

  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    const Question &question = *task.question;
    Lowering &lowering = *task.lowering;
    VerifyOptions own = options;
    own.jobs = task.jobs;
    own.certify = task.wantsCertification();
    own.assumption = question.assumption;
    if (usesDataRule(task)) {
      if (std::optional<Finding> finding =
              shouldTryAutomataFirst(task) ? proveBySmallAutomata(question, own, lowering, budget) : std::nullopt)
        return std::move(*finding);
      if (hasSinglePart(question.system, lowering.theModel()))
        return make_error<UnsuitableSystem>("'" + question.system + "' cannot be divided: it has a single component");
      std::optional<AssumeGuaranteeEvidence> result = verifyWithData(question, lowering, own);
      return result ? Finding{std::move(*result)} : Finding();
    }
    return proveByAutomata(question, own, lowering, budget);
  }

private:
  /// Returns true if the task goes to verifyWithData(): the rule is `asym-learn`, no assumption is given, and the
  /// system or the property is not a plain transition system.
  bool usesDataRule(const Task &task) const {
    const Model &model = task.lowering->theModel();
    const SystemModel *data = model.findSystem(task.question->system);
    return options.rule == Rule::AsymLearn && !task.question->assumption && options.assumptionsOfSides.empty() &&
           data &&
           (model.findObserver(task.question->property) ||
            (hasPlainProperty(*task.question, model) && !whyNotExplicit(*data).empty()));
  }

  /// Returns true if proveBySmallAutomata() should be tried before verifyWithData(). The latter keeps all steps of a
  /// thread, whereas an automaton keeps only the steps that other threads can observe.
  static bool shouldTryAutomataFirst(const Task &task) {
    const Model &model = task.lowering->theModel();
    const Question &question = *task.question;
    return spawnsThreads(*model.findSystem(question.system)) &&
           featuresOf(question.system, question.property, model).isSubsetOf(FeaturesOfRules) &&
           (hasVariableConditions(question, model) || !model.findObserver(question.property));
  }

  VerifyOptions options;
};

} // namespace

bool hasSinglePart(StringRef system, const Model &model) {
  auto isPart = [](const SystemLeaf &leaf) {
    return !leaf.component || !(leaf.component->isShared || leaf.component->isBuffer);
  };
  const SystemModel *data = model.findSystem(system);
  return model.findProcess(system) || (data && count_if(data->leaves, isPart) < 2);
}

std::unique_ptr<Engine> ruleEngine(Rule rule, VerifyOptions options) {
  if (rule == Rule::Simulation)
    return simulationEngine(std::move(options));
  return std::make_unique<RuleEngine>(rule, std::move(options));
}

bool resolveSplit(Question &question, Lowering &lowering, const VerifyOptions &options) {
  const Model &model = lowering.theModel();
  const SystemModel *data = model.findSystem(question.system);
  if (options.split.items.empty() || model.findObserver(question.property) || !hasPlainProperty(question, model) ||
      (data &&
       (!whyPartsAreNotFinite(*data, lowering).empty() || !whyNotDecomposable(question.system, lowering).empty())))
    return true;
  Lowered<MonitoredSystem> system = cantFail(monitoredSystemOf(question, lowering, options));
  if (!system)
    return !lowering.theDiagnostics().hasErrors();
  Expected<Decomposition> parts =
      decompose(system->network, system->operands, question.property, system->monitor, options.split);
  if (!parts) {
    lowering.theDiagnostics().error(question.range(), toString(parts.takeError()));
    return false;
  }
  for (const Decomposition::Side &side : parts->sides) {
    std::vector<std::string> &names = question.componentPartition.emplace_back();
    for (const Component &component : side.components)
      names.push_back(component.name);
  }
  return true;
}

LtsRef withoutFailures(const Lts &given, const std::shared_ptr<LabelTable> &table) {
  std::vector<LabelId> labels;
  for (LabelId label : given.alphabet().labels())
    labels.push_back(table->intern(given.alphabet().table()->parts(label)));
  Alphabet alphabet(table, std::move(labels));
  LtsBuilder builder(alphabet);
  builder.reserveStates(given.stateCount());
  for (StateId s = 0; s < given.stateCount(); ++s)
    for (const Transition &t : given.successors(s))
      if (t.target != ErrorState)
        builder.addAction(s, t.action == TauAction ? TauAction : *alphabet.find(given.alphabet().text(t.action)),
                          t.target);
  return std::make_shared<const Lts>(builder.build(given.name()));
}

Expected<LtsRef> asAssumption(const Lts &given, const std::shared_ptr<LabelTable> &table) {
  if (is_contained(given.successors(Lts::initial()), Transition{TauAction, ErrorState}))
    return createStringError("the assumption '" + given.name() + "' comes to ERROR by itself and allows nothing");
  LtsRef translated = withoutFailures(given, table);
  if (!translated->isDeterministic())
    return createStringError("the assumption '" + given.name() +
                             "' has a choice between equal actions or a silent step; it must be deterministic");
  return translated;
}

} // namespace tenon
