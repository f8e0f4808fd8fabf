//===- Watchers.cpp - Properties that follow a run ------------------------===//

#include "tenon/Check/Runs/Watchers.h"

#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

static_assert(ErrorLocation == ErrorState, "a standing has either");

static ConcreteState withMonitorAt(ConcreteState state, Location location) {
  state.place.push_back(location);
  return state;
}

/// Adds where the monitor gets if it joins the move by one of its transitions.
static void addJoined(const ProgramSystem &system, const ConcreteState &state, ConcreteMove move,
                      Watcher::Standing &reached) {
  const Program &monitor = system.monitor->program;
  move.movers.emplace_back(system.components.size(), 0);
  for (const ProgramTransition &transition : monitor.from(state.place.back())) {
    move.movers.back().second = static_cast<uint32_t>(&transition - monitor.transitions.data());
    if (auto next = expectedToStdOptional(replayMove(system, state, move));
        next && !is_contained(reached, next->place.back()))
      reached.push_back(next->place.back());
  }
}

/// Adds where the watcher gets by itself.
static Watcher::Standing closureOf(Watcher::Standing standing, const Watcher &watcher, const ConcreteState &state) {
  for (size_t next = 0; next < standing.size(); ++next) {
    if (standing[next] == ErrorState)
      continue;
    if (watcher.programs)
      addJoined(*watcher.programs, withMonitorAt(state, standing[next]), {}, standing);
    else
      for (const Transition &transition : watcher.lts->successors(standing[next], TauAction))
        if (!is_contained(standing, transition.target))
          standing.push_back(transition.target);
  }
  llvm::sort(standing);
  standing.erase(llvm::unique(standing), standing.end());
  return standing;
}

Watcher::Standing Watcher::begin(const ConcreteState &state) const {
  return closureOf({programs ? programs->monitor->program.initial : Lts::initial()}, *this, state);
}

Watcher::Standing Watcher::follow(const Standing &from, const ConcreteState &before, const Run::Step &step,
                                  const ConcreteState &after) const {
  LabelId label = step.inNetwork.label;
  std::optional<Action> action = lts && label != LabelTable::Tau ? lts->alphabet().find(label) : std::nullopt;
  Standing reached;
  for (uint32_t own : from) {
    if (own == ErrorState)
      continue;
    if (action) {
      for (const Transition &transition : lts->successors(own, *action))
        reached.push_back(transition.target);
    } else if (lts || step.inPrograms.movers.empty() ||
               (programs->monitor->role == Monitor::Role::Invariant && !watchesSteps(*programs))) {
      reached.push_back(own);
    } else {
      ConcreteState state = withMonitorAt(before, own);
      addJoined(*programs, state, step.inPrograms, reached);
      if (auto next = expectedToStdOptional(replayMove(*programs, state, step.inPrograms)))
        reached.push_back(next->place.back());
    }
  }
  return is_contained(after.place, ErrorLocation) ? reached : closureOf(std::move(reached), *this, after);
}

bool Watcher::isViolated(const Standing &standing, const ConcreteState &state) const {
  if (lts || is_contained(state.place, ErrorLocation))
    return is_contained(standing, ErrorState);
  return any_of(standing, [&](Location own) { return isViolation(*programs, withMonitorAt(state, own).place); });
}

static bool looksAtVariables(const TemporalFormula &formula, const Model &model) {
  return (formula.op == TemporalFormula::Op::Fluent && model.fluents[formula.fluent].condition) ||
         (formula.lhs && looksAtVariables(*formula.lhs, model)) ||
         (formula.rhs && looksAtVariables(*formula.rhs, model));
}

/// A formula as a property process, or null if it is none.
static LtsRef formulaAsProperty(const AssertionModel &assertion, const Lowering &lowering) {
  const Model &model = lowering.theModel();
  if (!assertion.deferredErrors.empty() || looksAtVariables(*assertion.formula, model) ||
      !isSafety(model, *assertion.formula))
    return nullptr;
  std::optional<Lts> monitor = safetyMonitor(model, *assertion.formula, lowering.theBudget());
  return monitor ? asProperty(*monitor) : nullptr;
}

static std::optional<Watcher> watcherOf(StringRef name, StringRef system, Lowering &lowering,
                                        ConstraintReading reading) {
  const Model &model = lowering.theModel();
  std::optional<DefinitionRef> definition = model.findDefinition(name);
  const AssertionModel *assertion = definition ? nullptr : model.findAssertion(name);
  LtsRef formula = assertion ? formulaAsProperty(*assertion, lowering) : nullptr;
  const SystemModel *data = model.findSystem(system);
  if (!data) {
    LtsRef lts = definition ? lowering.lts(*definition) : formula;
    return lts ? std::optional(Watcher{name.str(), nullptr, lts}) : std::nullopt;
  }
  std::optional<ProgramSystem> programs =
      formula || definition || model.findObserver(name) ? lowerSystem(*data, lowering) : std::nullopt;
  if (!programs || (!formula && !addMonitor(*programs, *data, name, nullptr, lowering)))
    return std::nullopt;
  if (formula)
    followValues(programs->monitor.emplace(Monitor{programOf(*formula, formula->name())}).program, *data, model,
                 *programs->terms);
  programs->reading = reading;
  return Watcher{name.str(), std::make_shared<const ProgramSystem>(std::move(*programs))};
}

std::vector<Watcher> watchersOf(StringRef system, Lowering &lowering, ConstraintReading reading) {
  const Model &model = lowering.theModel();
  DiagnosticEngine &diagnostics = lowering.theDiagnostics();
  SetVector<StringRef> names;
  for (const ObserverModel *invariant : invariantsOf(system, model, diagnostics.sourceManager()))
    names.insert(invariant->name);
  for (const Goal *goal : model.goalsAbout(system))
    if (goal->kind == Goal::Kind::Satisfies || goal->kind == Goal::Kind::Repair)
      names.insert(goal->property.text);
  for (const AssertionModel &assertion : model.assertions)
    if (model.goals.empty() && model.specs.empty() && !assertion.constraint)
      names.insert(assertion.name.text);
  // A mistake in a property is for the check to report, and keeps nobody from stepping.
  size_t mark = diagnostics.all().size();
  std::vector<Watcher> watchers;
  for (StringRef name : names)
    if (std::optional<Watcher> watcher = watcherOf(name, system, lowering, reading))
      watchers.push_back(std::move(*watcher));
  diagnostics.takeSince(mark);
  return watchers;
}

} // namespace tenon
