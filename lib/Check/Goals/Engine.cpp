//===- Engine.cpp - Engines and their table -------------------------------===//

#include "tenon/Check/Goals/Engine.h"

#include "tenon/Lower/Lower.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Support/Activity.h"
#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon {

const Claim *Finding::claim() const {
  if (const auto *programs = std::get_if<ProgramEvidence>(&result))
    return programs;
  if (const auto *rule = std::get_if<AssumeGuaranteeEvidence>(&result))
    return rule;
  return std::get_if<InterfaceEvidence>(&result);
}

Verdict Finding::verdict() const {
  if (const Claim *own = claim())
    return own->verdict;
  const auto *safety = std::get_if<SafetySearch>(&result);
  const auto *progress = std::get_if<ProgressSearch>(&result);
  const auto *formula = std::get_if<AcceptanceSearch>(&result);
  if ((safety && (safety->error || safety->deadlock)) || (progress && !progress->sets.empty()) ||
      (formula && formula->found))
    return Verdict::Violated;
  bool isComplete = safety || (progress && !progress->reachesError) || (formula && !formula->reachesError);
  return isComplete && limit == Budget::Limit::None ? Verdict::Holds : Verdict::Unknown;
}

FeatureSet featuresOf(const Task &task, Engine::Input input) {
  if (input == Engine::Input::Source && task.question)
    return featuresOf(task.question->system, task.question->property, task.lowering->theModel());
  bool readsNetwork = input == Engine::Input::Network && task.network;
  return task.programs && !readsNetwork ? featuresOf(*task.programs) : FeatureSet();
}

std::string Engine::whyUnsupported(const Task &task, bool isInSchedule) const {
  std::string why = isInSchedule ? obstacleInSchedule(task) : obstacle(task);
  return why.empty() ? whyDeclined(featuresOf(task, input), features(task)) : why;
}

Expected<Finding> Engine::runIfSupported(const Task &task, const Budget &budget) const {
  Activity activity("searching");
  if (std::string why = whyUnsupported(task); !why.empty())
    return problem(why);
  Expected<Finding> finding = run(task, budget);
  if (finding)
    finding->engine = this;
  return finding;
}

std::string Engine::refusalMessage(Error obstacle) const {
  return ("the " + name + " method does not apply: " + toString(std::move(obstacle))).str();
}

char InternalError::ID = 0;
char UnsuitableSystem::ID = 0;

Error Engine::replayError() const {
  return make_error<InternalError>(("internal error: the trace that the engine '" + displayName() +
                                    "' has found is no run of the system; this is a fault in Tenon, and another "
                                    "--method may still answer")
                                       .str());
}

bool isConfirmedByReplay(const ProgramRun &run, bool isDeadlock) {
  return !run.replay.problem && (isDeadlock || run.replay.isViolation);
}

void EngineTable::add(std::unique_ptr<const Engine> engine, std::optional<TurnPolicy> turn) {
  if (turn)
    autoSchedule.turnPolicies.emplace_back(*turn).engine = engine.get();
  allEngines.push_back(std::move(engine));
}

const Engine *EngineTable::explicitStateEngine() const {
  auto found = find_if(allEngines, [](const auto &engine) { return engine->input == Engine::Input::Programs; });
  return found == allEngines.end() ? nullptr : found->get();
}

std::optional<Method> EngineTable::findMethod(StringRef name) const {
  if (name == AutoMethod)
    return Method{.isExplicitAuto = true};
  for (const Engine &engine : engines())
    if (!name.empty() && engine.name == name)
      return Method{.engine = &engine, .isEngineRequired = true};
  return std::nullopt;
}

std::vector<StringRef> EngineTable::methodNames() const {
  std::vector<StringRef> names{AutoMethod};
  for (const Engine &engine : engines())
    if (!engine.name.empty())
      names.push_back(engine.name);
  return names;
}

} // namespace tenon
