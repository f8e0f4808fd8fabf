//===- ComponentBuilder.cpp -----------------------------------------------===//

#include "ComponentBuilder.h"

#include "../Steps/StepTransitions.h"

#include "tenon/Core/Program/StepConditions.h"
#include "tenon/IR/Types/Primitives.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"

using namespace tenon;

static Program declare(const ComponentModel &component, const Model &model, TermContext &terms) {
  Program program;
  program.name = component.name;
  program.isBuffer = component.isBuffer;
  program.isShared = component.isShared;
  program.mayPoll = component.mayPoll;
  program.isLibrary = !component.isBuffer && !component.isShared && model.library.contains(component.declaredName);
  for (const VariableModel &declared : llvm::concat<const VariableModel>(component.variables, component.shared)) {
    ProgramVariable variable = variableOf(declared.name, declared.type);
    variable.range = declared.range;
    variable.item = declared.item;
    if (!declared.isScratch && declared.declared && declared.declared->innermost().is(DataType::Kind::Queue))
      variable.queues = declared.declared;
    if (!declared.written.root.empty())
      variable.written = std::make_shared<const ColumnPath>(declared.written);
    variable.isScratch = declared.isScratch;
    variable.isLock = isLock(declared);
    variable.linksThreads = declared.linksThreads;
    variable.isShared = component.isShared || program.variables.size() >= component.variables.size();
    if (declared.initial)
      variable.initial = constantOf(terms, {variable.sort, *declared.initial});
    program.variables.push_back(std::move(variable));
  }
  program.events = component.alphabet;
  for (llvm::ArrayRef<uint32_t> channels : {llvm::ArrayRef(component.reads), llvm::ArrayRef(component.writes)})
    for (uint32_t channel : channels)
      program.channels.push_back(model.channels[channel].label);
  llvm::sort(program.channels);
  program.channels.erase(llvm::unique(program.channels), program.channels.end());
  return program;
}

namespace {

class ComponentBuilder {
public:
  ComponentBuilder(const ComponentModel &source, const Model &model, TermContext &terms,
                   std::optional<Diagnostic> &problem, llvm::function_ref<bool(llvm::SMRange)> shouldContinue)
      : component(source), model(model), problem(problem), shouldContinue(shouldContinue),
        program(declare(source, model, terms)), graph(controlGraphOf(source)),
        transitions(source, model, program.variables, terms, problem),
        finder(graph, [this](const ir::Stmt &action) { return transitions.exitKinds(action); }) {}

  Program build(const StepRules &rules);

private:
  /// A location under construction, whose transitions still have control points as their targets.
  struct Draft {
    Point point = 0;
    ProgramLocation location;
    std::vector<ProgramTransition> transitions = {};
    uint32_t firstWork = ~uint32_t(0); ///< The least ControlEdge::sourceOrder of this location's steps, for sorting.
    bool isAsleep = false;
  };

  Draft draftOf(Point point);
  std::vector<Draft> drafts();
  void addEverywhere(llvm::ArrayRef<Draft> all);
  void addStep(Location from, const ir::Stmt &step, Location to);
  void addStartAndFinish();
  void nameLocations();

  const ComponentModel &component;
  const Model &model;
  std::optional<Diagnostic> &problem;
  llvm::function_ref<bool(llvm::SMRange)> shouldContinue;
  size_t unpolledPieces = 0;
  bool isStopped = false;
  llvm::SMRange latestPlace;
  Program program;
  ControlGraph graph;
  StepTransitions transitions;
  StepFinder finder;
};

} // namespace

ComponentBuilder::Draft ComponentBuilder::draftOf(Point point) {
  constexpr size_t PiecesBetweenPolls = 4096;
  std::optional<StepLocation> place = isStopped ? std::nullopt : finder.stepsFrom(point);
  if (!place) {
    if (!problem && !isStopped)
      problem
          .emplace(Diagnostic{Severity::Error,
                              latestPlace.isValid() ? latestPlace : component.range,
                              "'" + component.name + "' has too many steps",
                              {}})
          .note("a step goes on past the accesses that `&&`, `||` or a quantifier leaves out, so n of these make n*n/2 "
                "steps; a loop takes one step for each, and `when` or `atomic` one in all");
    return {point, {}};
  }
  latestPlace = place->range;
  Draft draft{point, {place->name, place->isAccepting, place->isEnd, place->range, place->isIdle}};
  auto orderOf = [](const StepPath &path) {
    return path.pieces.empty() ? ~uint32_t(0) : path.pieces.back().edge->order;
  };
  llvm::stable_sort(place->paths, [&](const StepPath &a, const StepPath &b) { return orderOf(a) < orderOf(b); });
  for (const StepPath &path : place->paths) {
    if ((unpolledPieces += path.pieces.size()) > PiecesBetweenPolls) {
      unpolledPieces = 0;
      isStopped = !shouldContinue(place->range);
    }
    if (isStopped)
      break;
    draft.firstWork = std::min(draft.firstWork, orderOf(path));
    for (const StepPath::Piece &piece : path.pieces)
      draft.isAsleep |= piece.edge->action && piece.edge->action->endsSleep;
    bool isSpurious = llvm::any_of(
        path.pieces, [](const StepPath::Piece &piece) { return piece.edge->action && piece.edge->action->isSpurious; });
    for (ProgramTransition &transition : transitions.transitionsOf(path)) {
      transition.to = path.isFailureOnly || transition.isPartialStep ? point : finder.nextRestPoint(transition.to);
      transition.isUnfair = path.isUnfair;
      transition.isSpurious = isSpurious;
      transition.isQuiet = llvm::is_contained(component.quietLabels, transition.action.label);
      transition.hasOwnFairness = component.fairness.isValid();
      if (path.pieces.empty())
        transition.range = place->range;
      draft.transitions.push_back(std::move(transition));
    }
  }
  draft.location.reads = std::exchange(transitions.reads, {});
  return draft;
}

std::vector<ComponentBuilder::Draft> ComponentBuilder::drafts() {
  llvm::SetVector<Point> points;
  auto add = [&](Point point) {
    if (point != ErrorPoint)
      points.insert(point);
  };
  for (Point point : graph.restPoints)
    add(finder.nextRestPoint(point));
  std::vector<Draft> all;
  while (all.size() < points.size())
    for (const ProgramTransition &transition : all.emplace_back(draftOf(points[all.size()])).transitions)
      add(transition.to);
  // Sort the locations into source order.
  llvm::sort(all, [&](const Draft &a, const Draft &b) {
    return component.isAutomaton ? a.point < b.point : std::tie(a.firstWork, a.point) < std::tie(b.firstWork, b.point);
  });
  return all;
}

Program ComponentBuilder::build(const StepRules &rules) {
  transitions.rules = rules;
  transitions.rules.shouldContinue = shouldContinue;
  std::vector<Draft> all = drafts();
  std::vector<Location> locationOf(graph.points.size());
  for (auto [number, draft] : llvm::enumerate(all))
    locationOf[draft.point] = static_cast<Location>(number);
  auto locate = [&](Point point) { return point == ErrorPoint ? ErrorLocation : locationOf[point]; };
  for (Draft &draft : all) {
    program.locations.push_back(draft.location);
    for (ProgramTransition &transition : draft.transitions) {
      transition.from = locate(draft.point);
      transition.to = locate(transition.to);
      program.transitions.push_back(std::move(transition));
    }
  }
  program.initial = locate(finder.nextRestPoint(graph.initial));
  if (component.crash || !component.operations.empty())
    addEverywhere(all);
  // The location after a crash has no control point, so it gets the first unused number.
  for (auto [at, location] : llvm::enumerate(program.locations))
    location.point = at < all.size() ? all[at].point : graph.points.size();
  if (component.code->start)
    addStartAndFinish();
  nameLocations();
  program.jointSteps = std::move(transitions.jointSteps);
  if (rules.tests == RangeTests::Never)
    program.variables = withoutRanges(std::move(program.variables));
  return std::move(program);
}

void ComponentBuilder::addStep(Location from, const ir::Stmt &step, Location to) {
  ControlEdge edge{ControlEdge::Kind::Work, 0, &step};
  for (ProgramTransition &transition : transitions.transitionsOf({{{&edge}}, std::nullopt})) {
    transition.from = from;
    transition.to = to;
    program.transitions.push_back(std::move(transition));
  }
}

/// Adds a thread's start step and its finish steps. Before its start, a thread neither moves nor accepts calls. It also
/// finishes after a crash.
void ComponentBuilder::addStartAndFinish() {
  auto points = static_cast<Point>(graph.points.size() + 1);
  auto add = [&](ProgramLocation location) {
    location.point = location.end ? points + location.point : 2 * points;
    program.locations.push_back(std::move(location));
    return static_cast<Location>(program.locations.size() - 1);
  };
  for (Location at = 0, count = program.locations.size(); component.code->finish && at < count; ++at)
    if (program.locations[at].end) {
      addStep(at, *component.code->finish, add(program.locations[at]));
      program.locations[at].end = false;
      program.locations[at].name = "Finish";
    }
  Location unstarted = add({"Unstarted", !component.hasAccept, /*end=*/false, component.range, /*idle=*/true});
  addStep(unstarted, *component.code->start, std::exchange(program.initial, unstarted));
  program.isSpawned = true;
  llvm::stable_sort(program.transitions,
                    [](const ProgramTransition &a, const ProgramTransition &b) { return a.from < b.from; });
}

/// Adds the transitions that can occur at any location: operations and restarts, also after the last step, and crashes.
void ComponentBuilder::addEverywhere(llvm::ArrayRef<Draft> all) {
  std::vector<ProgramTransition> offers, restarts, added;
  for (const ir::StmtRef &operation : component.code->operations) {
    ControlEdge edge{ControlEdge::Kind::Work, 0, operation.get()};
    llvm::append_range(offers, transitions.transitionsOf({{{&edge}}, std::nullopt}));
  }
  if (component.restart) {
    ControlEdge edge{ControlEdge::Kind::Work, 0, component.code->restart.get()};
    restarts = transitions.transitionsOf({{{&edge}}, std::nullopt});
  }
  bool crashes = component.crash && !component.restart;
  auto crashed = static_cast<Location>(program.locations.size());
  for (Location at = 0; at < crashed; ++at) {
    ProgramLocation &location = program.locations[at];
    const ir::State *state = graph.points[all[at].point].state;
    bool isOver = component.operations.empty() && (location.end ? !component.restart : state && state->isStop);
    if (location.end && !isOver)
      location = {"Idle", location.accepting, /*end=*/false, location.range, /*idle=*/true};
    for (ProgramTransition offer : offers) {
      offer.from = offer.to = at;
      added.push_back(std::move(offer));
    }
    for (ProgramTransition restart :
         isOver || all[at].isAsleep ? llvm::ArrayRef<ProgramTransition>() : llvm::ArrayRef(restarts)) {
      restart.from = at;
      restart.to = program.initial;
      restart.isRestart = true;
      added.push_back(std::move(restart));
    }
    if (crashes && !isOver && !all[at].isAsleep)
      added.emplace_back(ProgramTransition{at, {}, crashed, component.crash->range, {}}).action.label =
          component.crash->labels.front();
  }
  if (crashes)
    program.locations.push_back({"End", !component.hasAccept, /*end=*/true, component.crash->range});
  llvm::append_range(program.transitions, added);
  llvm::stable_sort(program.transitions,
                    [](const ProgramTransition &a, const ProgramTransition &b) { return a.from < b.from; });
}

/// Derives a name for an unnamed location from its first transition, such as `SetX` for an assignment to `x`.
static std::string nameAfter(llvm::ArrayRef<ProgramTransition> transitions, const Program &program,
                             const LabelTable &labels) {
  if (transitions.empty())
    return "Stop";
  const ProgramAction &action = transitions.front().action;
  std::string name;
  auto append = [&](llvm::StringRef word) {
    size_t start = name.size();
    for (char c : word)
      name += llvm::isAlnum(c) ? c : '_';
    name[start] = llvm::toUpper(name[start]);
  };
  switch (action.kind) {
  case ActionKind::Read:
  case ActionKind::Write:
    append(labels.text(action.label));
    break;
  case ActionKind::Event:
    append(action.label == LabelTable::Tau ? "Step" : labels.text(action.label));
    break;
  case ActionKind::Assign:
    append("Set");
    append(program.variables[action.stores.front().variable].name);
    break;
  case ActionKind::Constraint:
    append("Test");
    break;
  }
  return llvm::isAlpha(name[0]) ? name : "S" + name;
}

void ComponentBuilder::nameLocations() {
  llvm::StringSet<> used{"STOP", "END", "ERROR"};
  llvm::StringMap<unsigned> nextNumber;
  std::vector<bool> named;
  for (const ProgramLocation &location : program.locations)
    named.push_back(component.isAutomaton && !location.name.empty() && used.insert(location.name).second);
  for (Location i = 0; i < program.locations.size(); ++i) {
    ProgramLocation &location = program.locations[i];
    if (named[i])
      continue;
    std::string base = location.end ? "End" : component.isAutomaton ? "" : location.name;
    if (base.empty())
      base = nameAfter(program.from(i), program, *model.labels);
    std::string separator = llvm::isDigit(base.back()) ? "_" : "";
    location.name = base;
    unsigned &number = nextNumber.try_emplace(base, 2).first->second;
    while (!used.insert(location.name).second)
      location.name = base + separator + std::to_string(number++);
  }
}

Program tenon::lowerBody(const ComponentModel &component, const Model &model, TermContext &terms,
                         std::optional<Diagnostic> &problem, llvm::function_ref<bool(llvm::SMRange)> shouldContinue,
                         const StepRules &rules) {
  return ComponentBuilder(component, model, terms, problem, shouldContinue).build(rules);
}
