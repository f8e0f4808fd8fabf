//===- ComponentBuilder.cpp -----------------------------------------------===//

#include "ComponentBuilder.h"

#include "../Steps/StepTransitions.h"

#include "tenon/Core/Program/StepConditions.h"
#include "tenon/IR/Types/Primitives.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"

using namespace tenon;

static Program programWithDeclarations(const ComponentModel &component, const Model &model, TermContext &terms) {
  Program program;
  program.name = component.name;
  program.isBuffer = component.isBuffer;
  program.isShared = component.isShared;
  program.mayPoll = component.mayPoll;
  program.isLibrary = !component.isBuffer && !component.isShared && model.library.contains(component.declaredName);
  for (const VariableModel &declared : llvm::concat<const VariableModel>(component.variables, component.shared)) {
    ProgramVariable variable = programVariableOfType(declared.name, declared.type);
    variable.range = declared.range;
    variable.elementType = declared.sourceType;
    if (!declared.isScratch && declared.declaredType &&
        declared.declaredType->innermostElement().is(DataType::Kind::Queue))
      variable.channelQueuesType = declared.declaredType;
    if (!declared.sourcePath.variableName.empty())
      variable.sourcePath = std::make_shared<const ColumnPath>(declared.sourcePath);
    variable.isScratch = declared.isScratch;
    variable.isLock = isLock(declared);
    variable.linksThreads = declared.isThreadLink;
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
      : component(source), model(model), firstError(problem), shouldContinue(shouldContinue),
        program(programWithDeclarations(source, model, terms)), graph(controlGraphOf(source)),
        transitions(source, model, program.variables, terms, problem),
        stepFinder(graph, [this](const ir::Stmt &action) { return transitions.exitKinds(action); }) {}

  Program build(const StepLoweringOptions &rules);

private:
  /// A location under construction, whose transitions still have control points as their targets.
  struct LocationDraft {
    Point point = 0;
    ProgramLocation location;
    std::vector<ProgramTransition> transitions = {};
    uint32_t firstEdgeOrder =
        ~uint32_t(0); ///< The least ControlEdge::sourceOrder of this location's steps, for sorting.
    bool isWaitingForWakeup = false;
  };

  LocationDraft draftLocationAt(Point point);
  std::vector<LocationDraft> draftAllLocations();
  void addOperationsAndCrashes(llvm::ArrayRef<LocationDraft> all);
  void addStep(Location from, const ir::Stmt &step, Location to);
  void addThreadStartAndFinish();
  void nameLocations();

  const ComponentModel &component;
  const Model &model;
  std::optional<Diagnostic> &firstError;
  llvm::function_ref<bool(llvm::SMRange)> shouldContinue;
  size_t piecesSinceBudgetPoll = 0;
  bool isStopped = false;
  llvm::SMRange latestSourceRange;
  Program program;
  ControlGraph graph;
  StepTransitions transitions;
  StepFinder stepFinder;
};

} // namespace

ComponentBuilder::LocationDraft ComponentBuilder::draftLocationAt(Point point) {
  std::optional<StepLocation> place = isStopped ? std::nullopt : stepFinder.stepsFrom(point);
  if (!place) {
    if (!firstError && !isStopped)
      firstError
          .emplace(Diagnostic{Severity::Error,
                              latestSourceRange.isValid() ? latestSourceRange : component.range,
                              "'" + component.name + "' has too many steps",
                              {}})
          .note("a step goes on past the accesses that `&&`, `||` or a quantifier leaves out, so n of these make n*n/2 "
                "steps; a loop takes one step for each, and `when` or `atomic` one in all");
    return {point, {}};
  }
  latestSourceRange = place->range;
  LocationDraft draft{point, {place->name, place->isAccepting, place->isEnd, place->range, place->isIdle}};
  auto orderOf = [](const StepPath &path) {
    return path.pieces.empty() ? ~uint32_t(0) : path.pieces.back().edge->sourceOrder;
  };
  llvm::stable_sort(place->paths, [&](const StepPath &a, const StepPath &b) { return orderOf(a) < orderOf(b); });
  for (const StepPath &path : place->paths) {
    if ((piecesSinceBudgetPoll += path.pieces.size()) > tuning::StepPiecesPerBudgetPoll) {
      piecesSinceBudgetPoll = 0;
      isStopped = !shouldContinue(place->range);
    }
    if (isStopped)
      break;
    draft.firstEdgeOrder = std::min(draft.firstEdgeOrder, orderOf(path));
    for (const StepPath::Piece &piece : path.pieces)
      draft.isWaitingForWakeup |= piece.edge->action && piece.edge->action->endsSleep;
    bool isSpurious = llvm::any_of(path.pieces, [](const StepPath::Piece &piece) {
      return piece.edge->action && piece.edge->action->isSpuriousWakeup;
    });
    for (ProgramTransition &transition : transitions.transitionsOf(path)) {
      transition.to =
          path.isFailureOnly || transition.isPartialStep ? point : stepFinder.nextStepBoundary(transition.to);
      transition.isUnfair = path.isUnfair;
      transition.isSpuriousWakeup = isSpurious;
      transition.mayBeBusyWaiting = llvm::is_contained(component.quietLabels, transition.action.label);
      transition.hasOwnFairness = component.fairness.isValid();
      if (path.pieces.empty())
        transition.range = place->range;
      draft.transitions.push_back(std::move(transition));
    }
  }
  draft.location.reads = std::exchange(transitions.sharedReadsBeforeSync, {});
  return draft;
}

std::vector<ComponentBuilder::LocationDraft> ComponentBuilder::draftAllLocations() {
  llvm::SetVector<Point> points;
  auto add = [&](Point point) {
    if (point != ErrorPoint)
      points.insert(point);
  };
  for (Point point : graph.stepBoundaryPoints)
    add(stepFinder.nextStepBoundary(point));
  std::vector<LocationDraft> all;
  while (all.size() < points.size())
    for (const ProgramTransition &transition : all.emplace_back(draftLocationAt(points[all.size()])).transitions)
      add(transition.to);
  // Sort the locations into source order.
  llvm::sort(all, [&](const LocationDraft &a, const LocationDraft &b) {
    return component.isAutomaton ? a.point < b.point
                                 : std::tie(a.firstEdgeOrder, a.point) < std::tie(b.firstEdgeOrder, b.point);
  });
  return all;
}

Program ComponentBuilder::build(const StepLoweringOptions &rules) {
  transitions.loweringOptions = rules;
  transitions.loweringOptions.shouldContinue = shouldContinue;
  std::vector<LocationDraft> all = draftAllLocations();
  std::vector<Location> locationOf(graph.points.size());
  for (auto [number, draft] : llvm::enumerate(all))
    locationOf[draft.point] = static_cast<Location>(number);
  auto locate = [&](Point point) { return point == ErrorPoint ? ErrorLocation : locationOf[point]; };
  for (LocationDraft &draft : all) {
    program.locations.push_back(draft.location);
    for (ProgramTransition &transition : draft.transitions) {
      transition.from = locate(draft.point);
      transition.to = locate(transition.to);
      program.transitions.push_back(std::move(transition));
    }
  }
  program.initial = locate(stepFinder.nextStepBoundary(graph.initial));
  if (component.crash || !component.operations.empty())
    addOperationsAndCrashes(all);
  // The location after a crash has no control point, so it gets the first unused number.
  for (auto [at, location] : llvm::enumerate(program.locations))
    location.controlPointId = at < all.size() ? all[at].point : graph.points.size();
  if (component.code->startStep)
    addThreadStartAndFinish();
  nameLocations();
  program.jointSteps = std::move(transitions.jointSteps);
  if (rules.rangeTests == RangeTests::Never)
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
void ComponentBuilder::addThreadStartAndFinish() {
  auto points = static_cast<Point>(graph.points.size() + 1);
  auto add = [&](ProgramLocation location) {
    location.controlPointId = location.end ? points + location.controlPointId : 2 * points;
    program.locations.push_back(std::move(location));
    return static_cast<Location>(program.locations.size() - 1);
  };
  for (Location at = 0, count = program.locations.size(); component.code->finishStep && at < count; ++at)
    if (program.locations[at].end) {
      addStep(at, *component.code->finishStep, add(program.locations[at]));
      program.locations[at].end = false;
      program.locations[at].name = "Finish";
    }
  Location unstarted = add({"Unstarted", !component.hasAccept, /*end=*/false, component.range, /*idle=*/true});
  addStep(unstarted, *component.code->startStep, std::exchange(program.initial, unstarted));
  program.isSpawned = true;
  llvm::stable_sort(program.transitions,
                    [](const ProgramTransition &a, const ProgramTransition &b) { return a.from < b.from; });
}

/// Adds the transitions that can occur at any location: operations and restarts, also after the last step, and crashes.
void ComponentBuilder::addOperationsAndCrashes(llvm::ArrayRef<LocationDraft> all) {
  std::vector<ProgramTransition> offers, restarts, added;
  for (const ir::StmtRef &operation : component.code->operations) {
    ControlEdge edge{ControlEdge::Kind::Work, 0, operation.get()};
    llvm::append_range(offers, transitions.transitionsOf({{{&edge}}, std::nullopt}));
  }
  if (component.restart) {
    ControlEdge edge{ControlEdge::Kind::Work, 0, component.code->restartStep.get()};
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
         isOver || all[at].isWaitingForWakeup ? llvm::ArrayRef<ProgramTransition>() : llvm::ArrayRef(restarts)) {
      restart.from = at;
      restart.to = program.initial;
      restart.isRestart = true;
      added.push_back(std::move(restart));
    }
    if (crashes && !isOver && !all[at].isWaitingForWakeup)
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
static std::string locationNameFromTransitions(llvm::ArrayRef<ProgramTransition> transitions, const Program &program,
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
      base = locationNameFromTransitions(program.transitionsFrom(i), program, *model.labels);
    std::string separator = llvm::isDigit(base.back()) ? "_" : "";
    location.name = base;
    unsigned &number = nextNumber.try_emplace(base, 2).first->second;
    while (!used.insert(location.name).second)
      location.name = base + separator + std::to_string(number++);
  }
}

Program tenon::translateComponentBody(const ComponentModel &component, const Model &model, TermContext &terms,
                                      std::optional<Diagnostic> &problem,
                                      llvm::function_ref<bool(llvm::SMRange)> shouldContinue,
                                      const StepLoweringOptions &rules) {
  return ComponentBuilder(component, model, terms, problem, shouldContinue).build(rules);
}
