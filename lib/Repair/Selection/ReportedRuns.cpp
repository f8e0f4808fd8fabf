//===- ReportedRuns.cpp - Comparing runs for repair reports ---------------===//

#include "ReportedRuns.h"

#include "RegressionChecker.h"

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Lower/ProgramLowering.h"

using namespace llvm;

namespace tenon {

bool dropsStoresSeenIn(StringRef system, Lowering &version, const StateSpace &other) {
  const SystemModel *data = version.theModel().findSystem(system);
  bool hasMemory = other.programs() && any_of(other.programs()->components, std::mem_fn(&Program::isShared));
  Lowered<ProgramSystem> programs = data && hasMemory ? lowerSystem(*data, version) : notLowered();
  if (!programs)
    return false;
  std::vector<std::string> changed = other.varyingVariableNames();
  for (auto [id, variable] : enumerate(programs->variables)) {
    const Program &owner = programs->components[variable.component];
    if (owner.isShared && is_contained(changed, variable.name) &&
        !liveVariables(*programs, variable.component)[owner.initial].test(id))
      return true;
  }
  return false;
}

namespace {

/// A monitored state space without the edges into violations. The underlying space continues past states that violate
/// an invariant.
class PassingSpace final : public StateSpace {
public:
  explicit PassingSpace(StateSpace &watched) : monitoredSpace(watched) { labels = watched.labels; }

private:
  EdgeCoverage expand(StateId state, std::vector<Edge> &found) override {
    for (const Edge &edge : monitoredSpace.edges(state))
      if (edge.target != ErrorState && !monitoredSpace.violatesInvariant(edge.target))
        found.push_back(edge);
    work += found.size() + 1;
    return monitoredSpace.edgeCoverage(state);
  }

  bool isValidEndState(StateId state) override { return monitoredSpace.mayBeValidEndState(state); }

  StateSpace &monitoredSpace;
};

} // namespace

void countPassingRuns(MutableArrayRef<FoundRepair> repairs, StringRef text, StringRef file,
                      const RepairQuestion &question, RepairSettings settings, const Budget &budget) {
  if (repairs.empty() || question.kind != Goal::Kind::Satisfies)
    return;
  // After a timeout, allow one extra second, since the repairs found so far are still reported.
  Budget limits;
  limits.inherit(budget);
  if (budget.exceeded() == Budget::Limit::Time)
    limits.setTimeout(1);
  LoadedModel faulty(text, file, settings.sema, limits);
  if (!faulty.isLoaded())
    return;
  const Model &model = faulty.theModel();
  settings.sema.labels = model.labels;
  StringRef property = question.property;
  bool isWatcher = model.findDefinition(property) || model.findObserver(property);
  std::vector<Rational> numbers = numericConstantsOf(question.system, faulty.lowering(), isWatcher ? property : "");
  RegressionChecker regret{faulty, settings, numbers, limits};
  auto spaceIn = [&](LoadedModel &loaded) {
    return loaded.isLoaded() ? regret.spaceFor(question.system, property, loaded.lowering()) : nullptr;
  };
  std::unique_ptr<StateSpace> before = isWatcher || regret.propertyProcessOf(property) ? spaceIn(faulty) : nullptr;
  if (!before)
    return;
  PassingSpace passing(*before);
  for (FoundRepair &repair : repairs) {
    LoadedModel repaired(repair.text, file, settings.sema, limits);
    if (std::unique_ptr<StateSpace> after = spaceIn(repaired))
      repair.runCounts = compareRuns(passing, *after);
  }
}

} // namespace tenon
