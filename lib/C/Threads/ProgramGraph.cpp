//===- ProgramGraph.cpp - All runs of a program, as events ----------------===//

#include "tenon/C/Threads/ProgramGraph.h"

#include "NextSteps.h"
#include "StepRecorder.h"

#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkMeter.h"

using namespace llvm;

namespace tenon::seq::threads {

namespace {

/// One attempt to explore a program. The search is depth first, so that any reason to restart is found early.
class GraphExplorer {
public:
  enum class Result { Complete, NeedsRestart, Failed };

  GraphExplorer(StepMachine &machine, const ProgramStatements &statements, ProgramEvents &events)
      : machine(machine), recorder(machine, statements, events), nextSteps(machine) {
    machine.observeAllSteps(recorder);
    machine.restart();
    findOrAddNode({machine.initialState(), 0, 0});
  }

  Result run(WorkMeter &meter);
  ProgramGraph finish(const SourceMgr &sources);

private:
  /// A machine state, the threads that have ended the program, and the threads that are in the middle of a racy update.
  using NodeKey = std::tuple<Word, ThreadSet, ThreadSet>;
  struct Node {
    NodeKey key;
    EventGraph::State state = {};
    SmallVector<EventGraph::Edge, 4> edges = {};
  };

  StateId findOrAddNode(NodeKey key);
  void addOutgoingEdges(Node &node);

  StepMachine &machine;
  StepRecorder recorder;
  NextSteps nextSteps;
  std::deque<Node> nodes;
  DenseMap<NodeKey, StateId> nodeOfKey;
  std::vector<StateId> worklist;
  DenseMap<const Step *, StepRecorder::GraphStepIds> graphStepCache;
  bool hasRaces = false;
};

} // namespace

StateId GraphExplorer::findOrAddNode(NodeKey key) {
  auto [entry, isNew] = nodeOfKey.try_emplace(key, nodes.size());
  if (isNew) {
    worklist.push_back(entry->second);
    nodes.push_back({key});
  }
  return entry->second;
}

/// Returns the threads that, after `step`, have read a racy memory location and have not written one since. If another
/// thread runs before that write, an update may be lost, even if the reader synchronizes on something else meanwhile.
static ThreadSet threadsInRacyUpdateAfter(const Step &step, ThreadSet updating, const Places &places) {
  ThreadSet thread = bitOfThread(step.thread);
  for (const RacyAccess &access : step.racyAccesses)
    if (places[access.place].offset != Place::LifetimeOffset)
      updating = access.mode & ConflictingWrites ? updating & ~thread : updating | thread;
  return step.nextPoints.empty() ? updating & ~thread : updating;
}

/// Adds the outgoing edges of a node. It also marks as `endedOrIdleThreads` (not required to progress) each thread that
/// does not exist or waits in a join, and every blocked thread once the program has exited.
void GraphExplorer::addOutgoingEdges(Node &node) {
  auto [state, exited, updatingBefore] = node.key;
  ThreadSet living = 0, waiting = 0;
  for (const Step &step : nextSteps.steps()) {
    if (!step.isFromCache)
      graphStepCache[&step] = recorder.graphStepsOf(step);
    ThreadSet thread = bitOfThread(step.thread);
    if (thread & exited)
      continue;
    living |= thread;
    if (step.end == Step::End::Blocked && (exited || step.waitReason == WaitReason::Thread))
      waiting |= thread;
    bool fails = step.fault || (step.end == Step::End::Stopped && step.stopReason == StopReason::Fault);
    if (!fails && (step.end == Step::End::Blocked || step.hitsFalseAssumption()))
      continue;
    ThreadSet updating = threadsInRacyUpdateAfter(step, updatingBefore, machine.places);
    StateId target = fails                            ? ErrorState
                     : step.end == Step::End::Stopped ? findOrAddNode({state, exited | thread, updating})
                                                      : findOrAddNode({machine.successor(step), exited, updating});
    for (uint32_t number : graphStepCache[&step])
      node.edges.push_back({target, updating & thread ? recorder.racyVariantOf(number) : number});
  }
  node.state.endedOrIdleThreads = ~living | waiting;
  node.state.isProperTermination = exited || !living;
  node.state.isViolation = nextSteps.isDeadlock();
}

GraphExplorer::Result GraphExplorer::run(WorkMeter &meter) {
  while (!worklist.empty()) {
    Node &node = nodes[worklist.back()];
    worklist.pop_back();
    nextSteps.compute(std::get<0>(node.key), 1);
    if (!meter.spend(std::exchange(machine.instructionsRun, 0) * tuning::WorkPerRecordedInstruction))
      return Result::Failed;
    if (machine.hasRefined || nextSteps.markRacyPlaces() || recorder.needsRestart)
      return Result::NeedsRestart;
    hasRaces = hasRaces || !nextSteps.races().empty();
    addOutgoingEdges(node);
    meter.count(node.edges.size() * tuning::WorkPerProgramGraphEdge);
    if (machine.gap || recorder.hasUnknownEventValue || machine.store.isFull())
      return Result::Failed;
  }
  return Result::Complete;
}

ProgramGraph GraphExplorer::finish(const SourceMgr &sources) {
  ProgramGraph graph;
  recorder.finish(graph, sources, hasRaces);
  for (const Node &node : nodes) {
    graph.runs.states.push_back(node.state);
    graph.runs.states.back().firstEdge = graph.runs.edges.size();
    append_range(graph.runs.edges, node.edges);
  }
  return graph;
}

} // namespace tenon::seq::threads

namespace tenon::seq {

std::optional<ProgramGraph> exploreProgram(const Program &program, const SourceMgr &sources,
                                           const ThreadOptions &options, ProgramEvents &events, const Budget &budget) {
  using Result = threads::GraphExplorer::Result;
  if (events.isFaultyVersion)
    events.originalNames = threads::declaredNamesOf(program);
  threads::StepMachine machine(program, options);
  machine.allowsSpuriousSteps = options.allowsSpuriousSteps;
  threads::ProgramStatements statements(program, machine.code);
  WorkMeter meter(budget);
  std::optional<ProgramGraph> graph;
  for (Result result = Result::NeedsRestart; result == Result::NeedsRestart;) {
    threads::GraphExplorer explorer(machine, statements, events);
    if ((result = explorer.run(meter)) == Result::Complete)
      graph = explorer.finish(sources);
  }
  events.isFaultyVersion = false;
  return graph;
}

} // namespace tenon::seq
