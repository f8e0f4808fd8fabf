//===- JointGoals.cpp - One search for several goals about programs -------===//

#include "tenon/Check/Goals/Checker.h"

#include "tenon/Check/Goals/ProgramGoals.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/Program/JointMonitor.h"
#include "tenon/Core/Program/SystemTraits.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Ranges/InferredRanges.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringSet.h"

#include "Agenda.h"

using namespace llvm;

namespace tenon {

static bool addsStates(const Monitor &monitor) {
  return monitor.program.locations.size() > 1;
}

/// Caches what long searches have proved about one system. A small system is instead searched again for each goal, so
/// that each goal has its own statistics and invariant.
struct Checker::SystemProofs {
  /// The engine table and the method that found these proofs. A question with a different table or method discards the
  /// cache.
  std::shared_ptr<const EngineTable> engines;
  const Engine *method = nullptr;
  std::optional<Finding> errorFreedomProof = {}, deadlockFreedomProof = {};
  StringMap<Finding> proofOfProperty{};
  StringSet<> violatedProperties{};  ///< The properties known to be violated. They would end a joint search early.
  bool hasJointSearchFailed = false; ///< True if a joint search has failed, so that each goal is searched by itself.

  /// Caches the finding of a task if it is a proof that took a long search. It is also cached as the proof of the
  /// questions in `watching`, whose monitors took part in that search.
  void cacheIfLongProof(Finding finding, const Task &task, ArrayRef<const Question *> watching) {
    auto *evidence = std::get_if<ProgramEvidence>(&finding.result);
    if (finding.verdict() != Verdict::Holds || !evidence || evidence->invariant || evidence->isSmallAndFullyExplored)
      return;

    bool isDeadlock = task.safetyAim().wantDeadlock;
    const std::optional<Monitor> &monitor = task.programs->monitor;
    evidence->hasCountsOfOtherGoal |= monitor && addsStates(*monitor);
    finding.cost.work = 0;
    finding.notes.clear();
    if (!errorFreedomProof && (!isDeadlock || evidence->isErrorAndDeadlockFree))
      errorFreedomProof = finding;
    if (!deadlockFreedomProof && (isDeadlock || evidence->isErrorAndDeadlockFree))
      deadlockFreedomProof = finding;
    for (const Question *question : watching)
      proofOfProperty.try_emplace(question->property, finding);
  }
};

struct Checker::LaterGoals {
  std::vector<const Question *> questions;
  std::vector<Monitor> monitors; ///< The monitor of each of the `questions`.
  bool hasDeadlockGoal = false;  ///< True if a later goal asks about deadlock.
};

static bool asksAboutProperty(const Question &question) {
  return question.goalKind == Goal::Kind::Satisfies && !question.property.empty();
}

Checker::LaterGoals Checker::collectLaterGoals(const Task &task, const SystemProofs &proofs, size_t most) {
  LaterGoals later;
  const ProgramSystem &system = *task.programs;
  StringSet<> seen{task.question->property};
  auto add = [&](const Question &other) {
    if (other.system != task.question->system || other.expectation == Expectation::Violated ||
        other.method.isEngineRequired || other.method.isExplicitAuto)
      return true;
    later.hasDeadlockGoal |= other.goalKind == Goal::Kind::DeadlockFree;
    if (!asksAboutProperty(other) || proofs.violatedProperties.contains(other.property) ||
        proofs.proofOfProperty.contains(other.property) || kindOf(other) != CheckKind::Safety ||
        !shouldUsePrograms(other, lowering) || !seen.insert(other.property).second)
      return true;

    ProgramSystem watched = system;
    if (addMonitor(watched, *lowering.theModel().findSystem(other.system), other.property, other.observer(),
                   lowering) &&
        isPassiveMonitor(*watched.monitor, system) && mayBeViolated(*watched.monitor, system)) {
      later.questions.push_back(&other);
      later.monitors.push_back(std::move(*watched.monitor));
    }
    return later.monitors.size() < most;
  };
  if (agenda)
    agenda->forEachLaterQuestion(add);
  return later;
}

/// Whether the question can be lowered to a network of LTSs that has the same verdict as its programs.
static bool hasEquivalentNetwork(const Question &question, const ProgramSystem &system, Lowering &lowering) {
  const Model &model = lowering.theModel();
  bool isProcess =
      asksAboutProperty(question) && model.findDefinition(question.property) && !model.findObserver(question.property);
  return (isProcess || !system.monitor) && whyPartsAreNotFinite(*model.findSystem(question.system), lowering).empty();
}

Finding Checker::decidePrograms(Task task, ProgramSystem &programs, std::optional<DefinitionRef> definition) {
  const Question &question = *task.question;
  const ProgramSystem &system = *task.programs;
  const Model &model = lowering.theModel();
  if (auto check = options.engines->checkConstraints;
      check && model.findObserver(question.property) && !check(system, lowering.theDiagnostics(), lowering.theBudget()))
    return {};
  if (std::optional<Finding> early = decideBeforeEnumerating(task, programs))
    return std::move(*early);

  auto lowerNetwork = [&] {
    return system.monitor ? networkWithProperty(question, definition) : networkOf(definition);
  };
  task.engines = options.engines.get();
  // A method that cannot take the programs may still take the transition systems of their components.
  if (const Engine *named = question.method.engine;
      named && (named->alsoReadsPrograms() || named == &options.engines->direct()) &&
      hasEquivalentNetwork(question, system, lowering) && !named->whyUnsupported(task).empty()) {
    if (Lowered<Network> network = lowerNetwork()) {
      auto parts = std::make_shared<const Network>(std::move(*network));
      bool isDeadlock = task.safetyAim().wantDeadlock;
      Finding finding = decide(taskFor(question, SafetyAim{!isDeadlock, isDeadlock}, parts.get()));
      finding.searchedSystem.network = std::move(parts);
      return finding;
    }
  }
  if (hasEquivalentNetwork(question, system, lowering))
    task.lowerToNetwork = [&](Work work) -> std::optional<Network> {
      if (!lowering.hasQuickParts(*model.findSystem(question.system), work))
        return std::nullopt;
      return toOptional(lowerNetwork());
    };
  return decideJointly(task);
}

Finding Checker::decideJointly(const Task &task, StringRef variant) {
  const Question &question = *task.question;
  const ProgramSystem &system = *task.programs;
  // Do not share the search if a certificate is wanted, if the goal names its method, or if the monitor restricts the
  // system.
  if (task.wantsCertification() || question.method.isEngineRequired ||
      (system.monitor && !isPassiveMonitor(*system.monitor, system)))
    return decide(task);

  SystemProofs &proofs = lowering.memo<StringMap<SystemProofs>>()[question.system + "\n" + variant.str()];
  if (proofs.engines != options.engines || proofs.method != question.method.engine)
    proofs = {options.engines, question.method.engine};
  bool isDeadlock = task.safetyAim().wantDeadlock;
  if (asksAboutProperty(question) && proofs.proofOfProperty.contains(question.property))
    return proofs.proofOfProperty.at(question.property);
  if (const std::optional<Finding> &known = isDeadlock ? proofs.deadlockFreedomProof : proofs.errorFreedomProof;
      known && !(system.monitor && mayBeViolated(*system.monitor, system)))
    return *known;

  std::optional<Finding> finding = proofs.hasJointSearchFailed ? std::nullopt : decideWithLaterGoals(task, proofs);
  if (!finding)
    finding = decide(task);
  if (finding->verdict() == Verdict::Violated && asksAboutProperty(question))
    proofs.violatedProperties.insert(question.property);

  proofs.cacheIfLongProof(*finding, task, {});
  return std::move(*finding);
}

std::optional<Finding> Checker::decideWithLaterGoals(const Task &task, SystemProofs &proofs) {
  const Engine *named = task.question->method.engine, *search = options.engines->explicitStateEngine();
  // The explicit-state search declines unbounded integers. Use it for threads anyway, whose integers usually stay
  // small.
  bool hasFewNumbers = hasThreads(*task.programs) && FiniteStates::canEnumerate(*task.programs);
  if (task.question->expectation == Expectation::Violated ||
      proofs.violatedProperties.contains(task.question->property) || !search ||
      !(search->whyUnsupported(task).empty() || hasFewNumbers) ||
      (named && named != &options.engines->direct() && named->input != Engine::Input::Programs))
    return std::nullopt;

  // Lower at most one later monitor here, since every goal of a small system runs this test. A later deadlock goal
  // needs a joint search only if the system has a `bound`, because otherwise every search detects deadlocks anyway.
  if (LaterGoals first = collectLaterGoals(task, proofs, 1);
      first.monitors.empty() && !(first.hasDeadlockGoal && task.programs->bound))
    return std::nullopt;

  Task glance = task;
  // Keep this first search short. A longer one would run the reduction passes, which the joint search has to repeat.
  glance.maxStates = std::min({tuning::MaxStatesBeforeJointSearch, statesBeforeReduction(*task.programs),
                               task.maxStates ? task.maxStates : UINT64_MAX});
  Finding first = decide(glance);
  if (first.verdict() != Verdict::Unknown)
    return first;
  // The engines for unbounded data report Limit::None when they stop at Task::maxStates.
  if (first.limit != Budget::Limit::States && first.limit != Budget::Limit::None)
    return std::nullopt;

  LaterGoals later = collectLaterGoals(task, proofs);
  std::optional<Finding> finding = searchJointly(task, later, proofs);
  agenda->setJointlySearched({});
  return finding;
}

/// Given a violation of the product of the monitors, returns the indices of the monitors that may have caused it. Empty
/// if the system itself has reached ERROR or a deadlock.
static SmallVector<size_t, 2> possiblyViolatedMonitors(const Finding &finding, ArrayRef<Monitor> monitors) {
  const std::optional<Run> &run = std::get<ProgramEvidence>(finding.result).counterexample;
  if (monitors.empty() || !run || run->trace.empty())
    return to_vector<2>(seq(monitors.size()));
  if (run->ending == Run::Ending::Deadlock ||
      (!run->failingComponent.empty() && run->failingComponent != run->programs->monitor->program.name))
    return {};
  return monitorsViolatedBy(run->trace.back().programMove.movers, *run->programs, monitors);
}

std::optional<Finding> Checker::searchJointly(const Task &task, LaterGoals &later, SystemProofs &proofs) {
  std::vector<Monitor> monitors = later.monitors;
  if (task.programs->monitor)
    monitors.push_back(*task.programs->monitor);
  std::optional<ProgramSystem> watched =
      monitors.empty() ? *task.programs
                       : withJointMonitor(*task.programs, monitors, tuning::MaxJointMonitorTransitions);
  proofs.hasJointSearchFailed = !watched;
  if (!watched)
    return std::nullopt;
  if (later.hasDeadlockGoal)
    watched->cuts = CutSteps::Stay;

  Task joint = task;
  joint.programs = &*watched;
  SafetyAim &aim = joint.safetyAim();
  aim.wantedCounterexample = WantedCounterexample::Any;
  aim.reductionStart = ReductionStart::AfterShortUnreducedSearch;
  if (aim.impliedByProperties)
    for (const Question *question : later.questions)
      aim.impliedByProperties->push_back(question->property);
  aim.wantError |= !monitors.empty();
  agenda->setJointlySearched(later.questions);
  Finding finding = decide(joint);

  // A secondary engine has answered only the current goal. It either got the network for that goal alone, or looked for
  // deadlock without the monitors.
  if (finding.searchedSystem.network || (finding.searchedSystem.programs && aim.wantDeadlock))
    return finding;

  if (finding.verdict() == Verdict::Violated) {
    SmallVector<size_t, 2> suspects = possiblyViolatedMonitors(finding, monitors);
    proofs.hasJointSearchFailed = suspects.size() > 1;
    if (suspects.size() != 1 || suspects.front() == later.monitors.size())
      return std::nullopt;

    const Question &violated = *later.questions[suspects.front()];
    later.questions.erase(later.questions.begin() + ptrdiff_t(suspects.front()));
    later.monitors.erase(later.monitors.begin() + ptrdiff_t(suspects.front()));
    proofs.violatedProperties.insert(violated.property);
    agenda->answerNow(violated);
    return searchJointly(task, later, proofs);
  }

  bool hasForeignStates = any_of(later.monitors, addsStates);
  // If memory ran out, a search for the current goal alone would run out too, so return Unknown. The exception is if
  // the later monitors have multiplied the states.
  if (finding.cost.statesAtMemoryLimit != 0 && !hasForeignStates && finding.verdict() == Verdict::Unknown) {
    proofs.hasJointSearchFailed = true;
    return finding;
  }
  auto *evidence = std::get_if<ProgramEvidence>(&finding.result);
  if (!evidence || (aim.wantDeadlock ? !evidence->isErrorAndDeadlockFree : finding.verdict() != Verdict::Holds)) {
    proofs.hasJointSearchFailed = true;
    return is_contained({Budget::Limit::Time, Budget::Limit::Cancelled}, finding.limit) ? std::optional(finding)
                                                                                        : std::nullopt;
  }

  evidence->hasCountsOfOtherGoal = hasForeignStates;
  proofs.cacheIfLongProof(finding, task, later.questions);
  return finding;
}

} // namespace tenon
