//===- ProgramGoals.cpp - Goals about systems with data -------------------===//

#include "ProgramGoals.h"

#include "tenon/Check/MonitorConstraints.h"
#include "tenon/Lower/ProgramLowering.h"

using namespace llvm;

namespace tenon {

bool isProtocol(const Model &model, StringRef system) {
  const SystemModel *data = model.findSystem(system);
  return data && (data->isFlat || any_of(data->leaves, [](const SystemLeaf &leaf) {
                    return leaf.component && leaf.component->extended.isValid();
                  }));
}

bool ProgramGoals::wantsExplicit(const SystemModel &system) const {
  return options.engine.method != SafetyMethod::Auto && whyNotExplicit(system).empty();
}

bool ProgramGoals::isSystem(StringRef name) const {
  const SystemModel *system = lowering.theModel().findSystem(name);
  return system && !wantsExplicit(*system) && !prefersLabels(*system, lowering);
}

bool ProgramGoals::handles(const Goal &goal) const {
  const Model &model = lowering.theModel();
  StringRef property = goal.property.text, system;
  switch (goal.kind) {
  case Goal::Kind::DeadlockFree:
    return isSystem(goal.subject.text);
  case Goal::Kind::Satisfies:
  case Goal::Kind::Repair:
    system = goal.kind == Goal::Kind::Repair ? goal.system.text : goal.subject.text;
    if (!model.findSystem(system) || model.findObserver(property))
      return model.findSystem(system) != nullptr;
    if (std::optional<DefinitionRef> process = model.findDefinition(property)) {
      const SystemModel &data = *model.findSystem(system);
      return isSystem(system) && !prefersLabels(data, lowering, &*process);
    }
    return false;
  case Goal::Kind::Refines:
  case Goal::Kind::Simulates:
  case Goal::Kind::Interface:
    return false;
  }
  llvm_unreachable("all kinds are covered");
}

std::optional<CheckResult> ProgramGoals::check(const Goal &goal) {
  bool isDeadlock = goal.kind == Goal::Kind::DeadlockFree;
  StringRef name = goal.kind == Goal::Kind::Repair ? goal.system.text : goal.subject.text;
  CheckResult result;
  if (!goal.method.empty() && goal.method != "direct" && goal.method != "auto" && goal.kind == Goal::Kind::Satisfies) {
    result.kind = CheckKind::Safety;
    result.method = goal.method;
    result.reason = "'" + goal.method + "' is no method for systems with data";
  } else {
    std::optional<ProgramSystem> system = lower(name, isDeadlock ? nullptr : &goal);
    if (!system && lowering.limit() == Budget::Limit::None)
      return std::nullopt;
    if (system)
      result =
          decide(*system, isDeadlock ? ReachabilityGoal::Deadlock : ReachabilityGoal::Violation, goal.property.text);
    else
      result.reason = lowering.describeLimit();
    result.kind = isDeadlock                        ? CheckKind::Deadlock
                  : goal.kind == Goal::Kind::Repair ? CheckKind::Repair
                                                    : CheckKind::Safety;
  }
  result.system = name.str();
  result.property = goal.property.text.str();
  return result;
}

/// Whether the system may be large, and none of its components has ERROR as a transition system: then there is nothing
/// to search for. Small systems are left to the engines, which give an invariant.
static bool isSafeByParts(const ProgramSystem &system, StringRef name, Lowering &lowering) {
  constexpr uint64_t FewPlaces = 10'000;
  uint64_t places = 1;
  for (const Program &component : system.components)
    places = SaturatingMultiply<uint64_t>(places, component.locations.size());
  const Model &model = lowering.theModel();
  std::optional<DefinitionRef> definition = model.findDefinition(name);
  if (places <= FewPlaces || !definition || !whyNotExplicit(*model.findSystem(name)).empty())
    return false;
  std::optional<Network> network = lowering.network(*definition);
  lowering.setLimit(Budget::Limit::None);
  return network && none_of(network->components, [](const Component &c) { return c.lts->hasError(); });
}

std::vector<CheckResult> ProgramGoals::checkTarget(StringRef name) {
  std::optional<ProgramSystem> system = lower(name, nullptr);
  std::vector<CheckResult> results;
  if (!system && lowering.limit() == Budget::Limit::None)
    return results;
  for (CheckKind kind : {CheckKind::Safety, CheckKind::Deadlock}) {
    CheckResult result;
    if (!system) {
      result.reason = lowering.describeLimit();
    } else if (kind == CheckKind::Safety && !options.certify && isSafeByParts(*system, name, lowering)) {
      result.verdict = Verdict::Holds;
      result.engine = programEngineName(ProgramEngine::States).str();
    } else if (!results.empty() && results.front().counterexample && isProtocol(lowering.theModel(), name)) {
      // A race that corrupts data has a great many states behind it, and they all go when it is mended.
      constexpr size_t NearStates = 20'000;
      result = decide(*system, ReachabilityGoal::Deadlock, "", NearStates);
      if (result.verdict == Verdict::Unknown)
        result.reason = "not searched to the end, because the system can reach ERROR; see its safety";
    } else {
      result =
          decide(*system, kind == CheckKind::Deadlock ? ReachabilityGoal::Deadlock : ReachabilityGoal::Violation, "");
    }
    result.kind = kind;
    result.system = name.str();
    if (kind == CheckKind::Safety && result.counterexample)
      result.property = result.counterexample->culprit;
    results.insert(results.begin(), std::move(result));
  }
  return results;
}

std::optional<ProgramSystem> ProgramGoals::lower(StringRef name, const Goal *goal) {
  const Model &model = lowering.theModel();
  std::optional<ProgramSystem> system = lowerSystem(*model.findSystem(name), lowering);
  if (system)
    system->reading = options.reading;
  if (!system || (goal && !addMonitor(*system, name, *goal)))
    return std::nullopt;
  return system;
}

bool ProgramGoals::addMonitor(ProgramSystem &system, StringRef name, const Goal &goal) {
  const Model &model = lowering.theModel();
  if (!tenon::addMonitor(system, *model.findSystem(name), goal.property.text, goal.observer, lowering))
    return false;
  bool isProcess = !goal.observer && !model.findObserver(goal.property.text);
  return isProcess || checkMonitorConstraints(system, lowering.theDiagnostics(), lowering.theBudget());
}

CheckResult ProgramGoals::decide(const ProgramSystem &system, ReachabilityGoal asked, StringRef property,
                                 size_t maxStates) {
  ProgramCheckOptions checking;
  checking.maxStates = maxStates;
  checking.goal = asked;
  checking.jobs = options.engine.jobs;
  checking.wantInvariant = options.certify;
  ProgramAnswer answer = checkProgram(system, checking, lowering.theBudget());
  CheckResult result;
  result.verdict = answer.verdict;
  result.reason = answer.reason;
  if (answer.verdict == Verdict::Unknown)
    result.notes = answer.notes;
  if (answer.states > lowering.theBudget().stateLimit())
    result.notes.emplace_back("--max-states does not apply to the engines for data");
  if (answer.verdict == Verdict::Holds && answer.reachesError)
    result.reason = EndsInError;
  if (answer.invariant)
    result.invariant = describeInvariant(system, *answer.invariant);
  if (answer.engine)
    result.engine = programEngineName(*answer.engine).str();
  if (answer.run)
    result.counterexample = runOf(system, *answer.run);
  if (result.counterexample && asked == ReachabilityGoal::Violation && !property.empty() &&
      result.counterexample->culprit != property && !result.counterexample->culprit.empty())
    result.reason = "the system itself reaches ERROR, in " + result.counterexample->culprit;
  if (options.certify)
    certify(result, system, asked, answer);
  return result;
}

void ProgramGoals::certify(CheckResult &result, const ProgramSystem &system, ReachabilityGoal asked,
                           const ProgramAnswer &answer) {
  if (answer.run)
    result.certified =
        !answer.run->replay.problem && (asked == ReachabilityGoal::Deadlock || answer.run->replay.isViolation);
  if (answer.verdict != Verdict::Holds)
    return;
  if (answer.invariant)
    result.certified = certifyInvariant(system, asked, *answer.invariant, lowering.theBudget());
  if (result.certified)
    return;
  result.verdict = Verdict::Unknown;
  result.reason = "it holds, but was not certified: the queries about the invariant are too hard, or there is no time";
}

} // namespace tenon
