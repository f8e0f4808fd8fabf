//===- ModelGraph.cpp - The event graph of a model ------------------------===//

#include "ModelGraph.h"

#include "EditClaims.h"

#include "tenon/Front/Syntax/Walk.h"
#include "tenon/Repair/Edits/GivenEdits.h"
#include "tenon/Repair/Selection/Behavior.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

/// Returns the reachable states in breadth-first order, until `maxWork` is exceeded. Their IDs may have gaps.
static std::vector<StateId> reachableIn(StateSpace &space, uint64_t maxWork) {
  std::vector<StateId> states{0};
  DenseSet<StateId> seen{0};
  for (size_t next = 0; next < states.size() && space.work <= maxWork && space.isExact(); ++next)
    for (const StateSpace::Edge &edge : space.edges(states[next]))
      if (edge.target != ErrorState && seen.insert(edge.target).second)
        states.push_back(edge.target);
  return states;
}

std::optional<StateId> exploreAllStates(StateSpace &space, uint64_t maxWork) {
  std::vector<StateId> states = reachableIn(space, maxWork);
  if (space.work > maxWork || !space.isExact())
    return std::nullopt;
  return std::ranges::max(states) + 1;
}

/// Copies the states and edges of `space` into `graph`. `stepOf` gives the step index of an edge, and `threadsOf`
/// translates a thread mask.
static void addStates(EventGraph &graph, StateSpace &space, StateId count,
                      function_ref<uint32_t(const SpaceEdge &)> stepOf, function_ref<ThreadSet(uint64_t)> threadsOf) {
  BitVector isReachable(count);
  for (StateId state : reachableIn(space, UINT64_MAX))
    isReachable.set(state);
  for (StateId state = 0; state < count; ++state) {
    EventGraph::State &made = graph.states.emplace_back(EventGraph::State{graph.edges.size()});
    if (!isReachable[state])
      continue;
    ArrayRef<SpaceEdge> edges = space.edges(state);
    made.endedOrIdleThreads = threadsOf(space.endedOrIdleThreads(state));
    made.isProperTermination = edges.empty() && space.mayBeValidEndState(state);
    made.isViolation = space.violatesInvariant(state);
    made.isQuiescent = space.isQuiescent(state);
    for (const SpaceEdge &edge : edges)
      graph.edges.push_back({edge.target, stepOf(edge)});
  }
  graph.fairThreads = threadsOf(maskTrailingOnes<uint64_t>(space.threadNames.size()));
}

EventGraph graphWithoutEvents(StateSpace &space, StateId count) {
  EventGraph graph;
  std::map<uint64_t, uint32_t> numbers;
  auto stepOf = [&](const SpaceEdge &edge) {
    auto [entry, isNew] = numbers.try_emplace(edge.threadMask, graph.steps.size());
    if (isNew)
      graph.steps.push_back({edge.threadMask});
    return entry->second;
  };
  addStates(graph, space, count, stepOf, std::identity());
  return graph;
}

/// Returns the simple statements and `atomic` blocks of the user's code, without those of the skipped functions.
static std::vector<StringRef> simpleStatementsOf(const Model &model, function_ref<bool(StringRef)> isSkipped) {
  std::vector<StringRef> statements;
  auto visit = [&](ast::Node node) {
    if (const auto *function = node.as<ast::FunctionStatement>())
      return !isSkipped(function->name.name);
    if (!node.is<ast::StepStatement, ast::ClaimStatement, ast::AtomicStatement>())
      return !node.is<ast::Expr>();
    statements.push_back(spellingOf(node.as<ast::Statement>()->range));
    return false;
  };
  for (const ast::Definition *definition : model.source.definitions)
    if (isa<ast::ComponentDefinition, ast::FunctionDefinition>(definition) &&
        !model.library.contains(definition->name.name))
      ast::walk(definition, visit);
  return statements;
}

/// Fills in EventGraph::statements, and the statements that each step executes. Those are the ones whose source
/// overlaps the step's entry in `textsOfSteps`.
static void addStatements(EventGraph &graph, ArrayRef<SmallVector<StringRef, 2>> textsOfSteps, LoadedModel &loaded) {
  SetVector<StringRef> texts;
  for (ArrayRef<StringRef> ofStep : textsOfSteps)
    texts.insert_range(ofStep);
  // Skip the functions that a step's text mentions, since one step may run a whole function, as in an `atomic` block.
  auto isInStep = [&](StringRef function) {
    return any_of(texts, [&](StringRef text) { return text.contains(function); });
  };
  std::vector<StringRef> statements = simpleStatementsOf(loaded.theModel(), isInStep);
  const SourceMgr &sources = loaded.frontend().sourceManager();
  for (StringRef statement : statements) {
    unsigned line = sources.FindLineNumber(SMLoc::getFromPointer(statement.begin()));
    graph.statements.push_back(
        {codeWithoutLayout(statement), quotedCode(statement) + " (line " + std::to_string(line) + ")"});
  }
  for (auto [step, ofStep] : zip(graph.steps, textsOfSteps))
    for (auto [number, statement] : enumerate(statements))
      if (any_of(ofStep,
                 [&](StringRef text) { return text.begin() < statement.end() && statement.begin() < text.end(); }))
        step.statements.push_back(static_cast<uint32_t>(number));
}

static bool isUserWrittenCondition(const ProgramTransition &step, const Program &program) {
  return step.action.kind == ActionKind::Constraint && step.range.isValid() && !step.text.empty() && !program.isLibrary;
}

/// Adds a pseudo-statement for each branch outcome that some step takes, so that coverage also counts the false outcome
/// of an `if` without `else`.
static void addBranchOutcomeStatements(EventGraph &graph, ArrayRef<const ProgramTransition *> testsOfSteps,
                                       const SourceMgr &sources) {
  StringMap<uint32_t> numbers;
  for (auto [step, test] : zip(graph.steps, testsOfSteps)) {
    if (!test)
      continue;
    auto [entry, isNew] = numbers.try_emplace(codeWithoutLayout(test->text), graph.statements.size());
    if (isNew)
      graph.statements.push_back({entry->first().str(), formatv("the case `{0}` (line {1})", test->text,
                                                                sources.FindLineNumber(test->range.Start))});
    step.statements.push_back(entry->second);
  }
}

/// Adds a pseudo-statement that never runs for each new `if` whose condition always has the same outcome, as when it
/// tests only a constant.
static void addUntakenBranchStatements(EventGraph &graph, ArrayRef<const ProgramTransition *> testsOfSteps,
                                       LoadedModel &loaded, ModelEvents &events) {
  auto addIfOneSided = [&](const ast::IfStatement::Branch &branch) {
    StringRef head = spellingOf(branch.head), condition = spellingOf(branch.condition->range);
    if (!events.isNameAddedByFix("(" + codeWithoutLayout(condition) + ")"))
      return;
    StringSet<> outcomes;
    for (const ProgramTransition *test : testsOfSteps)
      if (test && test->range.Start.getPointer() < head.end() && head.begin() < test->range.End.getPointer())
        outcomes.insert(test->text);
    if (outcomes.size() < 2)
      graph.statements.push_back(
          {codeWithoutLayout(head), formatv("one case of {0} (line {1})", quotedCode(head),
                                            loaded.frontend().sourceManager().FindLineNumber(branch.head.Start))});
  };
  for (const ast::Definition *definition : loaded.theModel().source.definitions)
    ast::walk(definition, [&](ast::Node node) {
      if (const auto *choice = node.as<ast::IfStatement>())
        for_each(choice->branches, addIfOneSided);
      return !node.is<ast::Expr>() && !loaded.theModel().library.contains(definition->name.name);
    });
}

static StringSet<> jointActionNamesOf(const StateSpace &space) {
  StringSet<> words;
  for (auto [action, partners] : space.participantCountOfAction)
    if (partners > 1)
      words.insert(lastWordOf(space.labels->path(action)));
  return words;
}

std::optional<EventGraph> eventGraphOf(LoadedModel &loaded, GraphRequest request, ModelEvents &events, uint64_t &work) {
  auto recorder = std::make_shared<EventRecorder>(events, *loaded.theModel().labels);
  request.spaceOptions.observer = recorder;
  std::unique_ptr<StateSpace> space = stateSpaceOf(request.system, loaded.lowering(), request.spaceOptions);
  if (!space)
    return std::nullopt;
  const ProgramSystem *programs = space->programs();
  if (!programs)
    recorder->begin(space->processNames);
  recorder->lockActionNames = actionsOfProcessLocks(request.system, jointActionNamesOf(*space), loaded.lowering());
  std::optional<StateId> count = exploreAllStates(*space, request.maxWork);
  // Add a fixed charge for parsing and lowering the text.
  work += space->work + FullExplorationWork / 100;
  if (!count)
    return std::nullopt;

  EventGraph graph;
  std::vector<SmallVector<StringRef, 2>> textsOfSteps;
  std::vector<const ProgramTransition *> testsOfSteps;
  DenseMap<std::tuple<uint32_t, uint32_t, LabelId, unsigned>, uint32_t> numbers;
  auto stepOf = [&](const SpaceEdge &edge) {
    auto [entry, isNew] =
        numbers.try_emplace({edge.stepId, edge.observerTag, edge.label, edge.target == ErrorState}, graph.steps.size());
    if (!isNew)
      return entry->second;
    ArrayRef<EventRecorder::Mover> movers = space->transitionsOf(edge.stepId);
    EventGraph::Step &step = graph.steps.emplace_back(EventGraph::Step{recorder->threadsOf(movers)});
    append_range(step.events, recorder->eventsOf(edge, movers));
    step.hasNoObservableWork = none_of(step.events, [&](EventId id) {
      return events.eventTable[id].kind <= RunEvent::Kind::Store && !events.eventTable[id].isThreadLocal;
    });
    step.spawnsThread = any_of(movers, [&](EventRecorder::Mover mover) { return recorder->spawnsThread(mover); });
    step.isOptional = edge.isCrash || edge.isSpurious;
    step.endsInRacyAccess =
        request.hasRaces && edge.isInternalOrCall && !step.spawnsThread &&
        none_of(step.events, [&](EventId id) { return events.eventTable[id].kind == RunEvent::Kind::Synchronization; });
    SmallVector<StringRef, 2> &texts = textsOfSteps.emplace_back();
    for (EventRecorder::Mover mover : programs ? movers : ArrayRef<EventRecorder::Mover>())
      if (SMRange range = transitionAt(*programs, mover).range; range.isValid())
        texts.push_back(spellingOf(range));
    // The monitor, whose index follows those of the components, can take a step alone.
    bool isLedByComponent = programs && !movers.empty() && movers.front().first < programs->components.size();
    const ProgramTransition *lead = isLedByComponent ? &transitionAt(*programs, movers.front()) : nullptr;
    testsOfSteps.push_back(lead && isUserWrittenCondition(*lead, programs->components[movers.front().first]) ? lead
                                                                                                             : nullptr);
    return entry->second;
  };
  std::vector<ThreadSet> bits;
  for (const std::string &thread : space->threadNames)
    bits.push_back(events.threadBitOf(thread, thread));
  auto threadsOf = [&](uint64_t ofSpace) {
    ThreadSet threads = 0;
    for (; ofSpace != 0; ofSpace &= ofSpace - 1)
      threads |= bits[countr_zero(ofSpace)];
    return threads;
  };
  addStates(graph, *space, *count, stepOf, threadsOf);
  addStatements(graph, textsOfSteps, loaded);
  addBranchOutcomeStatements(graph, testsOfSteps, loaded.frontend().sourceManager());
  addUntakenBranchStatements(graph, testsOfSteps, loaded, events);
  return graph;
}

} // namespace tenon
