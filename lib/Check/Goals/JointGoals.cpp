//===- JointGoals.cpp - One search for several goals about programs -------===//

#include "tenon/Check/Goals/Checker.h"

#include "tenon/Check/Goals/ProgramGoals.h"
#include "tenon/Core/Program/JointMonitor.h"
#include "tenon/Core/Program/SystemTraits.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon {

namespace {

/// What long searches have proved about one system. A small one is searched for each goal, which then has its own
/// counts and its own invariant.
struct SystemProofs {
  /// They are of no use to a question for other engines.
  std::shared_ptr<const EngineTable> engines;
  const Engine *method = nullptr;
  std::optional<Finding> noError = {}, noDeadlock = {};
  StringMap<Finding> properties{};
  bool hasTriedAll = false;

  void keep(Finding finding, bool isDeadlock, ArrayRef<std::string> watching) {
    const auto *evidence = std::get_if<ProgramEvidence>(&finding.found);
    if (finding.verdict() != Verdict::Holds || !evidence || evidence->invariant)
      return;
    finding.work = 0;
    finding.notes.clear();
    if (!noError && (!isDeadlock || finding.isFaultless))
      noError = finding;
    if (!noDeadlock && (isDeadlock || finding.isFaultless))
      noDeadlock = finding;
    for (const std::string &property : watching)
      properties.try_emplace(property, finding);
  }
};

} // namespace

static bool addsStates(const Monitor &monitor) {
  return monitor.program.locations.size() > 1;
}

static bool asksAboutProperty(const Question &question) {
  return question.aim == Goal::Kind::Satisfies && !question.property.empty();
}

std::vector<Monitor> Checker::laterMonitors(const Question &question, const ProgramSystem &system,
                                            std::vector<std::string> &names, size_t most) {
  std::vector<Monitor> monitors;
  const Model &model = lowering.theModel();
  StringSet<> seen;
  auto add = [&](const Question &other) {
    if (other.system != question.system || !asksAboutProperty(other) || other.property == question.property ||
        seen.contains(other.property) || kindOf(other) != CheckKind::Safety ||
        other.expectation == Expectation::Violated || other.method.isBinding || other.method.mayDivide ||
        !takesPrograms(other, lowering))
      return;
    ProgramSystem watched = system;
    if (addMonitor(watched, *model.findSystem(other.system), other.property, other.observer(), lowering) &&
        onlyWatches(*watched.monitor, system) && mayNotice(*watched.monitor, system)) {
      seen.insert(other.property);
      names.push_back(other.property);
      monitors.push_back(std::move(*watched.monitor));
    }
  };
  if (!question.aim) {
    for (const ObserverModel *invariant :
         invariantsOf(question.system, model, lowering.theDiagnostics().sourceManager()))
      if (monitors.size() < most)
        add(Question(options, question.system, Goal::Kind::Satisfies, invariant->name));
  } else if (!upcoming.empty() && question.goal == &upcoming.front()) {
    ArrayRef<const Goal *> goals = model.goalsAbout(question.system);
    for (const auto *goal = upper_bound(goals, question.goal); goal != goals.end() && monitors.size() < most; ++goal)
      add(Question(options, **goal));
  }
  return monitors;
}

/// Whether the network of the question has the same answer as its programs.
static bool hasEqualNetwork(const Question &question, const ProgramSystem &system, const Model &model) {
  bool isProcess =
      asksAboutProperty(question) && model.findDefinition(question.property) && !model.findObserver(question.property);
  return (isProcess || !system.monitor) && whyNotExplicit(*model.findSystem(question.system)).empty();
}

Finding Checker::decidePrograms(Task task, std::optional<DefinitionRef> definition) {
  const Question &question = *task.question;
  const ProgramSystem &system = *task.programs;
  const Model &model = lowering.theModel();
  if (auto check = options.engines->checkConstraints;
      check && model.findObserver(question.property) && !check(system, lowering.theDiagnostics(), lowering.theBudget()))
    return {};
  auto lowerNetwork = [&] { return system.monitor ? watchedNetwork(question, definition) : networkOf(definition); };
  task.engines = options.engines.get();
  // A method that cannot take the programs may still take the transition systems of their components.
  if (const Engine *named = question.method.engine;
      named && (named->alsoReadsPrograms() || named == &options.engines->direct()) &&
      hasEqualNetwork(question, system, model) && !named->objection(task).empty()) {
    if (std::optional<Network> network = lowerNetwork()) {
      auto parts = std::make_shared<const Network>(std::move(*network));
      Finding finding = decide(taskFor(question, task.aim, parts.get()));
      finding.network = std::move(parts);
      return finding;
    }
  }
  if (hasEqualNetwork(question, system, model))
    task.lowerParts = [&](Work work) -> std::optional<Network> {
      if (!lowering.hasQuickParts(*model.findSystem(question.system), work))
        return std::nullopt;
      return lowerNetwork();
    };
  // A certificate is about one goal, and a goal that names its method gets the answer of that.
  if (task.certify || question.method.isBinding || (system.monitor && !onlyWatches(*system.monitor, system)))
    return decide(task);
  SystemProofs &proofs = lowering.memo<StringMap<SystemProofs>>()[question.system];
  if (proofs.engines != options.engines || proofs.method != question.method.engine)
    proofs = {options.engines, question.method.engine};
  bool isDeadlock = std::get<SafetyAim>(task.aim).wantDeadlock;
  if (asksAboutProperty(question) && proofs.properties.contains(question.property))
    return proofs.properties.at(question.property);
  if (const std::optional<Finding> &known = isDeadlock ? proofs.noDeadlock : proofs.noError;
      known && !(system.monitor && mayNotice(*system.monitor, system)))
    return *known;
  std::vector<std::string> watching;
  std::optional<Finding> finding =
      proofs.hasTriedAll ? std::nullopt : decideWithLater(task, watching, proofs.hasTriedAll);
  if (!finding)
    finding = decide(task);
  Finding kept = *finding;
  kept.hasForeignCounts |= system.monitor && addsStates(*system.monitor);
  proofs.keep(std::move(kept), isDeadlock, watching);
  return std::move(*finding);
}

std::optional<Finding> Checker::decideWithLater(const Task &task, std::vector<std::string> &watching, bool &hasTried) {
  constexpr uint64_t FewStates = 20'000;
  constexpr size_t MaxTransitions = 20'000;
  const Engine *named = task.question->method.engine, *search = options.engines->searchOfPrograms();
  if (task.question->expectation == Expectation::Violated || !search || !search->objection(task).empty() ||
      (named && named != &options.engines->direct() && named->input != Engine::Input::Programs))
    return std::nullopt;
  // Each goal of a small system comes here, so it must not lower the monitors of all later ones.
  if (std::vector<std::string> first; laterMonitors(*task.question, *task.programs, first, 1).empty())
    return std::nullopt;
  Task glance = task;
  // A longer look would run the passes, which the joint search has to repeat.
  glance.maxStates = std::min(FewStates, statesBeforePasses(*task.programs));
  if (Finding finding = decide(glance); finding.limit != Budget::Limit::States)
    return finding.verdict() == Verdict::Unknown ? std::nullopt : std::optional(std::move(finding));
  hasTried = true;
  std::vector<std::string> names;
  std::vector<Monitor> monitors = laterMonitors(*task.question, *task.programs, names);
  if (task.programs->monitor)
    monitors.push_back(*task.programs->monitor);
  std::optional<ProgramSystem> watched = watchedByAll(*task.programs, monitors, MaxTransitions);
  if (!watched)
    return std::nullopt;
  Task joint = task;
  joint.programs = &*watched;
  joint.wantsOnlyProof = true;
  auto &aim = std::get<SafetyAim>(joint.aim);
  aim.wantError = true;
  Finding finding = decide(joint);
  // The other engines get the network of the present goal, and look for a deadlock without the monitors.
  if (finding.network || (finding.programs && aim.wantDeadlock))
    return finding;
  bool hasForeignStates = any_of(ArrayRef(monitors).take_front(names.size()), addsStates);
  // The search for one goal may fit into the memory if the other monitors have multiplied the states.
  if (finding.statesInMemory != 0 && !hasForeignStates && finding.verdict() == Verdict::Unknown)
    return finding;
  if (aim.wantDeadlock ? !finding.isFaultless : finding.verdict() != Verdict::Holds)
    return is_contained({Budget::Limit::Time, Budget::Limit::Cancelled}, finding.limit) ? std::optional(finding)
                                                                                        : std::nullopt;
  finding.hasForeignCounts = hasForeignStates;
  watching = std::move(names);
  return finding;
}

} // namespace tenon
