//===- ContractEngine.cpp - Proofs by contracts ---------------------------===//

#include "tenon/Engines/Contracts/ContractEngine.h"

#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Tuning.h"

#include "Interference.h"
#include "Nesting.h"
#include "ProofReport.h"
#include "Replay.h"
#include "Vacuity.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {
struct MissingActionPolicy {
  bool areTolerated = false;
};
} // namespace

void tolerateMissingActions(Lowering &lowering) {
  lowering.memo<MissingActionPolicy>().areTolerated = true;
}

const Goal *findContract(const Model &model, StringRef definition, StringRef title) {
  ArrayRef<const Goal *> goals = model.goalsAbout(definition, title);
  return !goals.empty() && goals.front()->contract ? goals.front() : nullptr;
}

std::vector<Value> isolatedArgumentsOf(const ContractModel &contract) {
  std::vector<Value> arguments;
  append_range(arguments, map_range(contract.parameters, std::mem_fn(&ParameterModel::defaultValue)));
  return arguments;
}

std::vector<DefinitionUse> instancesToCheck(const ContractModel &contract, ArrayRef<DefinitionUse> uses,
                                            const Model &model) {
  std::vector<DefinitionUse> instances{{"", isolatedArgumentsOf(contract)}};
  std::vector<std::vector<Value>> seen{
      withDefaultArguments(contract.definition.text, isolatedArgumentsOf(contract), model)};
  for (const DefinitionUse &use : uses)
    if (!is_contained(seen, use.arguments)) {
      seen.push_back(use.arguments);
      instances.push_back(use);
    }
  return instances;
}

Expected<Finding> worstFindingOfCases(ArrayRef<std::string> notes, function_ref<Expected<Finding>(size_t)> check) {
  auto badness = [](const AssumeGuaranteeEvidence &one) {
    return std::tuple(one.certified == false, one.verdict == Verdict::Violated, one.verdict == Verdict::Unknown,
                      one.contracts && one.contracts->whyVacuous.empty());
  };
  std::optional<AssumeGuaranteeEvidence> worst;
  std::optional<bool> certified = true;
  for (auto [number, note] : enumerate(notes)) {
    Expected<Finding> finding = check(number);
    auto *evidence = finding ? std::get_if<AssumeGuaranteeEvidence>(&finding->result) : nullptr;
    if (!evidence)
      return finding;
    if (evidence->verdict != Verdict::Holds && !note.empty())
      evidence->notes.push_back(note);
    mergeCertified(certified, evidence->certified);
    if (!worst || badness(*worst) < badness(*evidence))
      worst = std::move(*evidence);
    if (worst->verdict == Verdict::Violated)
      break;
  }
  if (worst->verdict == Verdict::Holds)
    worst->certified = certified;
  return Finding{std::move(*worst)};
}

std::string noteOnInstance(const DefinitionUse &instance, StringRef definition, const Model &model) {
  return instance.system.empty() ? ""
                                 : "this is about " + instanceName(definition, instance.arguments, *model.labels) +
                                       " in " + instance.system;
}

static Finding checkContractOnNetwork(const Lowered<LeafNetwork> &alone, const ContractModel &contract,
                                      ArrayRef<Value> arguments, const Task &task, const Budget &budget) {
  Lowering &lowering = *task.lowering;
  if (!alone)
    return Finding{alone.error()};
  DefinitionCopy copy = isolatedCopyOf(contract.definition.text, arguments, *alone, lowering);
  Lowered<Clauses> clauses = clausesOf(contract, copy, lowering, !lowering.memo<MissingActionPolicy>().areTolerated);
  if (clauses)
    clauses = relabelClausesForSystem(*clauses, copy, *alone, budget);
  if (!clauses)
    return Finding{clauses.error()};
  auto [result, report] = ContractChecker(*alone, task).decide(copy, *clauses, budget);
  if (result.verdict == Verdict::Holds)
    if (Lowered<Clauses> strict = clausesOf(contract, copy, lowering, /*isStrict=*/true); !strict)
      return Finding{strict.error()};
  AssumeGuaranteeEvidence evidence;
  evidence.verdict = result.verdict;
  evidence.reason = result.reason;
  evidence.certified = result.certified;
  Budget forVacuity;
  forVacuity.inherit(budget);
  if (!report.premises.empty()) {
    // Limit the vacuity check, which would otherwise compose the parts that the proof has kept separate.
    forVacuity.limitWork(tuning::MaxNestedContractVacuityWork);
    evidence.rule = ContractsMethod;
  }
  report.premises.push_back(reportOf(result, copy.name));
  if (result.verdict == Verdict::Holds)
    report.whyVacuous = whyVacuous(copy, *clauses, *alone, task, forVacuity);
  evidence.contracts = std::move(report);
  if (result.violation) {
    Network premise = inductivePremise(copy, *clauses, *alone);
    evidence.counterexample = premiseRunOf(*clauses, premise, result.violation->trace);
    if (result.violation->culprit >= clauses->guarantees.size())
      evidence.reason = "it reaches ERROR, although no assumption is broken";
    else if (LabelId last = result.violation->trace.steps.back().visibleLabel;
             last != originalSyncRule(last, *premise.table))
      evidence.notes.emplace_back("an assumption excuses only what happens after the step that breaks it");
  }
  return Finding{std::move(evidence)};
}

/// Checks a contract on its definition in isolation. Clauses about actions cannot restrict what other components write
/// to shared variables. So the contract holds only if it does under any such writes, and is violated only if it fails
/// without them.
static Expected<Finding> checkInIsolation(const ContractModel &contract, ArrayRef<Value> arguments, const Task &task,
                                          const Budget &budget) {
  Lowering &lowering = *task.lowering;
  StringRef name = contract.definition.text;
  const Model &model = lowering.theModel();
  if (model.findComponent(name) && !model.findComponent(name, arguments))
    return createStringError("'" + instanceName(name, arguments, *model.labels) + "' cannot run without its parent");
  Value open = Value::ofLabel(model.labels->intern(OpenArgument), *model.labels);
  if (!contract.parameters.empty() && is_contained(arguments, open))
    return createStringError("the contract has parameters, and '" + name + "' gets an argument only in the run");
  Lowered<LeafNetwork> alone = notLowered(), disturbed = notLowered();
  if (Error obstacle = isolatedLeafNetwork(name, arguments, lowering).moveInto(alone))
    return obstacle;
  Finding finding = checkContractOnNetwork(alone, contract, arguments, task, budget);
  if (finding.verdict() != Verdict::Holds)
    return finding;
  std::vector<ChangedVariable> changed = variablesChangedByOthers(name, alone->system, model);
  if (changed.empty())
    return finding;
  if (Error obstacle = isolatedLeafNetwork(name, arguments, lowering, changed).moveInto(disturbed))
    return obstacle;
  finding = checkContractOnNetwork(disturbed, contract, arguments, task, budget);
  if (finding.verdict() != Verdict::Violated)
    return finding;
  SetVector<StringRef> names;
  for (const ChangedVariable &variable : changed)
    names.insert(variable.declaration->sourcePath.variableName);
  auto &evidence = std::get<AssumeGuaranteeEvidence>(finding.result);
  evidence.verdict = Verdict::Unknown;
  evidence.counterexample.reset();
  evidence.certified.reset();
  evidence.reason = "it holds as long as no other component changes " + join(names, ", ") + ", but some do";
  evidence.notes = {"say what the others may do, as in `assumes [" + names.front().str() + " == old(" +
                    names.front().str() + ")]`"};
  return finding;
}

static Expected<Finding> checkAllCopies(const ContractModel &contract, const Task &task, const Budget &budget) {
  const Model &model = task.lowering->theModel();
  StringRef name = contract.definition.text;
  std::vector<DefinitionUse> instances = instancesToCheck(contract, usesOfDefinition(name, *task.lowering), model);
  std::vector<std::string> notes;
  for (const DefinitionUse &instance : instances)
    notes.push_back(noteOnInstance(instance, name, model));
  return worstFindingOfCases(
      notes, [&](size_t i) { return checkInIsolation(contract, instances[i].arguments, task, budget); });
}

namespace {

/// A proof of one goal by contracts. Decides the premises in order, until one fails.
class ContractProof {
public:
  ContractProof(const SystemWithContracts &contractSystem, const Task &task, const Budget &budget)
      : contractSystem(contractSystem), task(task), budget(budget), checker(contractSystem.wholeSystem, task) {}

  AssumeGuaranteeEvidence run() {
    evidence.rule = ContractsMethod;
    if (task.wantsCertification())
      evidence.certified = true;
    if (contractSystem.copies.empty())
      evidence.notes.push_back("no part of " + task.question->system + " has a contract, so all stand for themselves");
    addDependenciesToReport(report, contractSystem.copies, contractSystem.obligations, contractSystem.wholeSystem);
    if (all_of(contractSystem.obligations, [&](const Obligation &one) { return proveObligation(one); }) &&
        proveFinalPremise())
      evidence.verdict = Verdict::Holds;
    else if (evidence.verdict == Verdict::Unknown)
      evidence.certified.reset();
    evidence.contracts = std::move(report);
    return std::move(evidence);
  }

private:
  bool proveObligation(const Obligation &obligation) {
    const DefinitionCopy &copy = contractSystem.copies[obligation.copyIndex];
    PremiseResult result = checker.decideAndReport(obligation, copy, report, budget);
    mergeCertified(evidence.certified, result.certified);
    if (result.verdict == Verdict::Unknown)
      evidence.reason = "the contract of " + copy.name + " is undecided: " + result.reason;
    if (!result.violation)
      return result.verdict == Verdict::Holds;
    Network premise = inductivePremise(copy, obligation.clauses, contractSystem.wholeSystem);
    uint32_t culprit = *result.violation->culprit;
    std::string role = culprit < obligation.clauses.protocolCount ? "protocol " : "guarantee ";
    evidence.reason = "the part " + copy.name +
                      (culprit < obligation.clauses.guarantees.size()
                           ? " breaks the " + role + premise.components[culprit].name + " of its contract"
                           : " reaches ERROR under the assumptions of its contract");
    replayCounterexample(result.violation->trace, premise, obligation.clauses);
    if (report.isRealRun == false)
      evidence.notes.push_back("the contract of " + copy.instantiation.definition +
                               " has to assume more, or guarantee less");
    return false;
  }

  /// Explains why the guarantees are insufficient, given the component of the final premise that reached ERROR.
  std::string explainWeakGuarantees(size_t culprit, const Network &premise) const {
    if (culprit == 0)
      return "they do not imply " + contractSystem.goalMonitor.name;
    size_t number = 0;
    for (const Obligation &obligation : contractSystem.obligations)
      for (const Component &assumption : obligation.clauses.assumptions)
        if (++number == culprit)
          return "they do not give " + contractSystem.copies[obligation.copyIndex].name + " its assumption " +
                 assumption.name;
    return "they do not keep " + premise.components[culprit].name + " from ERROR";
  }

  bool proveFinalPremise() {
    Network premise = withoutUnrelatedParts(contractSystem.finalPremise());
    PremiseResult result = decidePremiseInGroups(premise, task, budget);
    report.premises.push_back(reportOf(result, task.question->system));
    mergeCertified(evidence.certified, result.certified);
    if (result.verdict == Verdict::Unknown)
      evidence.reason = "it is undecided whether the guarantees are enough: " + result.reason;
    if (!result.violation)
      return result.verdict == Verdict::Holds;
    replayCounterexample(result.violation->trace, premise);
    if (evidence.counterexample && contractSystem.copies.empty())
      return false;
    evidence.reason = (report.isRealRun == true ? "all contracts are kept, but " : "the guarantees are too weak: ") +
                      explainWeakGuarantees(*result.violation->culprit, premise);
    if (!report.blockingParts.empty())
      evidence.notes.push_back("a stronger guarantee of " + join(report.blockingParts, " or ") + " could rule it out");
    else if (report.isRealRun == false)
      suggestStrongerGuarantees(
          copiesRefutingTogether(result.violation->trace, premise, contractSystem, *task.engines, budget));
    if (report.isRealRun != true && userHasCommandLine)
      evidence.notes.push_back(
          "`tenon verify MODEL --system " + task.question->system + " --property " +
          (contractSystem.goalMonitor.name.empty() ? "errorfree" : contractSystem.goalMonitor.name) +
          " --method contracts --emit-contracts FILE` drafts what is missing");
    return false;
  }

  void suggestStrongerGuarantees(ArrayRef<size_t> copies) {
    constexpr size_t MaxNamed = 4;
    for (size_t copy : copies)
      report.blockingParts.push_back(contractSystem.copies[copy].name);
    std::string names = join(ArrayRef(report.blockingParts).take_front(MaxNamed), ", ");
    if (copies.size() > MaxNamed)
      names += " and " + std::to_string(copies.size() - MaxNamed) + " more";
    if (!copies.empty())
      evidence.notes.push_back(
          (copies.size() == 1 ? "a stronger guarantee of " + names : "stronger guarantees of " + names + " together") +
          " could rule it out");
  }

  /// Returns true if a trace to ERROR violates the goal. Any ERROR violates a property, but a formula is violated only
  /// by the ERROR of its own monitor.
  bool violatesGoal(const Trace &trace) const {
    const Step &last = trace.steps.back();
    StringRef property = contractSystem.goalMonitor.name;
    return property.empty() || task.lowering->theModel().findDefinition(property) ||
           all_of(zip(last.movers, last.targets),
                  [](auto move) { return std::get<0>(move) == 0 || std::get<1>(move) != ErrorState; });
  }

  void replayCounterexample(const Trace &run, const Network &premise, const Clauses &clauses = {}) {
    ReplayResult trial = replayInSystem(run, premise, contractSystem, *task.engines, budget);
    const std::string &system = task.question->system;
    report.run = premiseRunOf(clauses, premise, run);
    report.isRealRun = trial.isRealRun;
    for (size_t copy : trial.blockingParts)
      report.blockingParts.push_back(contractSystem.copies[copy].name);
    if (trial.violation && violatesGoal(*trial.violation)) {
      evidence.verdict = Verdict::Violated;
      evidence.counterexample = runOf(contractSystem.monitoredNetwork(), trial.violation->steps);
      evidence.certified = task.wantsCertification() ? std::optional(true)
                                                     : std::nullopt; // replayInSystem() has already confirmed the run.
      evidence.notes.push_back("the run is real in " + system);
    } else if (trial.isRealRun == true) {
      evidence.notes.push_back("the run is real in " + system + ", but no violation of the goal was found after it");
    } else if (!trial.isRealRun) {
      evidence.notes.push_back("a short search did not decide whether the run is real in " + system);
    } else {
      evidence.notes.push_back("the run is not real: " + (trial.blockingParts.empty()
                                                              ? "the parts of " + system + " cannot do it together"
                                                              : join(report.blockingParts, ", ") + " cannot do it"));
    }
  }

  const SystemWithContracts &contractSystem;
  const Task &task;
  const Budget &budget;
  ContractChecker checker;
  AssumeGuaranteeEvidence evidence;
  ContractReport report;
};

class ContractEngine : public Engine {
public:
  ContractEngine() : Engine(ContractsMethod, "prove it from rely-guarantee contracts", Input::Source) {}

  std::string obstacleInSchedule(const Task &) const override { return "nobody has asked for contracts"; }

  std::string obstacle(const Task &task) const override {
    if (!task.question)
      return "it is for systems of a model";
    const Question &question = *task.question;
    const Model &model = task.lowering->theModel();
    if (question.goalKind == Goal::Kind::Contract)
      return findContract(model, question.system, question.property) ? "" : "there is no such contract";
    if (model.findObserver(question.property))
      return "contracts speak of actions, and the goal looks at variables";
    bool isSafety = (question.goalKind == Goal::Kind::Satisfies || question.goalKind == Goal::Kind::Repair) &&
                    (model.findDefinition(question.property) || model.findAssertion(question.property));
    return isSafety || question.goalKind == Goal::Kind::ErrorFree
               ? ""
               : "it is for properties, safety formulas and errorfree";
  }

  /// `initially` and `bound` are allowed when checking a contract, because they do not apply to a definition in
  /// isolation.
  FeatureSet features(const Task &task) const override {
    bool isIsolated = task.question->goalKind == Goal::Kind::Contract;
    return isIsolated ? FeaturesKeptByDecomposition | FeatureSet{Feature::Initially, Feature::Bound}
                      : FeaturesKeptByDecomposition;
  }

  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    const Question &question = *task.question;
    if (question.goalKind == Goal::Kind::Contract)
      return checkAllCopies(*findContract(task.lowering->theModel(), question.system, question.property)->contract,
                            task, budget);
    Lowered<SystemWithContracts> contractSystem = notLowered();
    bool isStrict = !task.lowering->memo<MissingActionPolicy>().areTolerated;
    if (Error obstacle = systemWithContractsFor(question, *task.lowering, isStrict).moveInto(contractSystem))
      return obstacle;
    if (!contractSystem)
      return Finding{contractSystem.error()};
    AssumeGuaranteeEvidence evidence = ContractProof(*contractSystem, task, budget).run();
    // If no contract was violated, now report the guarantees that mention actions which their definitions lack. Such
    // actions are tolerated only so that a repair can start from a violating run.
    if (!isStrict && evidence.contracts->premises.back().copies.empty())
      for (const Obligation &one : contractSystem->obligations)
        if (auto strict = clausesOf(*task.lowering->theModel().goals[one.goalIndex].contract,
                                    contractSystem->copies[one.copyIndex], *task.lowering, /*isStrict=*/true);
            !strict)
          return Finding{strict.error()};
    return Finding{std::move(evidence)};
  }
};

} // namespace

std::unique_ptr<Engine> contractEngine() {
  return std::make_unique<ContractEngine>();
}

} // namespace tenon
