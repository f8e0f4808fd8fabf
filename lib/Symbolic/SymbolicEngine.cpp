//===- SymbolicEngine.cpp - The engines for data, as one row --------------===//

#include "tenon/Symbolic/SymbolicEngine.h"

#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Symbolic/MonitorConstraints.h"
#include "tenon/Symbolic/ProgramChecker.h"

using namespace llvm;

namespace tenon {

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

static void certify(Answer &result, const ProgramSystem &system, ReachabilityGoal asked, const ProgramAnswer &answer,
                    const Budget &budget) {
  if (answer.run)
    result.certified =
        !answer.run->replay.problem && (asked == ReachabilityGoal::Deadlock || answer.run->replay.isViolation);
  if (answer.verdict != Verdict::Holds)
    return;
  if (answer.engine == ProgramEngine::States && hasFewInputs(system))
    result.certified = certifyStates(system, asked, budget);
  else if (answer.invariant)
    result.certified = certifyInvariant(system, asked, *answer.invariant, budget);
  if (result.certified)
    return;
  result.verdict = Verdict::Unknown;
  Budget::Limit limit = budget.exceeded();
  result.reason =
      "it holds, but was not certified: " +
      (limit != Budget::Limit::None ? budget.describe(limit) : "the queries about the invariant are too hard");
}

/// Whether the system has no monitor, or one that stays in an accepting state because it sees nothing.
static bool isUnwatched(const ProgramSystem &system) {
  if (!system.monitor)
    return true;
  const Program &monitor = system.monitor->program;
  auto isSeen = [&](LabelId label) {
    return binary_search(monitor.events, system.visible(label)) ||
           binary_search(monitor.channels, system.visible(label));
  };
  return monitor.initial != ErrorLocation && monitor.locations[monitor.initial].accepting &&
         none_of(monitor.transitions,
                 [](const ProgramTransition &t) { return t.action.kind == ActionKind::Constraint; }) &&
         none_of(system.components,
                 [&](const Program &part) { return any_of(part.events, isSeen) || any_of(part.channels, isSeen); });
}

namespace {
/// The systems that a long search has shown to reach neither ERROR nor a deadlock, with its answer.
struct FaultlessSystems {
  StringMap<ProgramAnswer> answers;
};
} // namespace

static ProgramAnswer search(const Task &task, ReachabilityGoal asked, uint64_t seed, const Budget &budget) {
  const Question *question = task.question;
  StringMap<ProgramAnswer> *known =
      question && !task.certify ? &task.lowering->memo<FaultlessSystems>().answers : nullptr;
  if (known && known->contains(question->system) && isUnwatched(*task.programs))
    return known->at(question->system);
  if (question && !question->aim && asked == ReachabilityGoal::Violation && !task.certify &&
      isSafeByParts(*task.programs, question->system, *task.lowering)) {
    ProgramAnswer answer;
    answer.verdict = Verdict::Holds;
    answer.engine = ProgramEngine::States;
    return answer;
  }
  ProgramCheckOptions how{.goal = asked,
                          .jobs = task.jobs,
                          .maxSets = task.maxSets,
                          .maxStates = task.maxStates,
                          .wantInvariant = task.certify,
                          .certifiesStates = task.certify && hasFewInputs(*task.programs),
                          .walkSeed = seed};
  if (task.maxSets != 0)
    how.engines = {/*States=*/true, /*Search=*/true};
  ProgramAnswer answer = checkProgram(*task.programs, how, budget);
  // A small system is searched again, so that each goal has its own invariant.
  if (known && answer.isFaultless && !answer.invariant)
    known->try_emplace(question->system, answer);
  return answer;
}

namespace {

class SymbolicEngine : public Engine {
public:
  explicit SymbolicEngine(uint64_t seed)
      : Engine("symbolic", "reason about the data of components, which may be unbounded", Input::Programs), seed(seed) {
  }

  std::string obstacle(const Task &task) const override {
    return task.programs ? "" : "it is for deadlock and safety of systems with data";
  }

  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    const ProgramSystem &system = *task.programs;
    if (task.question && task.lowering->theModel().findObserver(task.question->property) &&
        !checkMonitorConstraints(system, task.lowering->theDiagnostics(), budget))
      return Finding();
    bool isDeadlock = std::get<SafetyAim>(task.aim).wantDeadlock;
    ReachabilityGoal asked = isDeadlock ? ReachabilityGoal::Deadlock : ReachabilityGoal::Violation;
    ProgramAnswer answer = search(task, asked, seed, budget);
    Answer result;
    result.verdict = answer.verdict;
    result.reason = answer.reason;
    result.statistics.states = answer.states;
    result.statistics = answer.searched.value_or(result.statistics);
    result.searched = answer.searched.has_value();
    if (task.method.engine == this)
      result.method = name;
    if (answer.verdict == Verdict::Unknown)
      result.notes = answer.notes;
    if (answer.states > budget.stateLimit())
      result.notes.emplace_back("--max-states does not apply to the engines for data");
    if (answer.verdict == Verdict::Holds && answer.reachesError)
      result.reason = EndsInError;
    if (isDeadlock && answer.verdict == Verdict::Holds && answer.engine == ProgramEngine::States)
      result.reachesError = answer.reachesError;
    if (answer.invariant)
      result.evidence = InvariantReport{describeInvariant(system, *answer.invariant)};
    if (answer.engine)
      result.engine = programEngineName(*answer.engine);
    if (answer.run)
      result.counterexample = runOf(system, *answer.run);
    if (task.certify)
      certify(result, system, asked, answer, budget);
    return Finding{std::move(result), answer.verdict == Verdict::Unknown ? budget.exceeded() : Budget::Limit::None};
  }

private:
  uint64_t seed;
};

} // namespace

std::unique_ptr<Engine> symbolicEngine(uint64_t seed) {
  return std::make_unique<SymbolicEngine>(seed);
}

} // namespace tenon
