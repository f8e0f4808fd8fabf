//===- StepRecorder.h - Recording the events of steps for an event graph --===//

#ifndef TENON_LIB_C_THREADS_STEPRECORDER_H
#define TENON_LIB_C_THREADS_STEPRECORDER_H

#include "PlaceNames.h"
#include "ProgramStatements.h"

#include "tenon/C/Threads/ProgramGraph.h"

#include <bitset>

namespace tenon::seq::threads {

/// Returns a thread's bit in a ThreadSet. A thread that reuses the number of a joined thread counts as the same thread.
inline ThreadSet bitOfThread(ThreadId thread) {
  return ThreadSet(1) << std::min<ThreadId>(thread - 1, 63);
}

/// Observes all steps of a machine, and ends each step after the first event whose order among threads matters
/// (RunEvent::isOrderedAcrossThreads). A recorder lasts for one attempt to explore a program, and updates the shared
/// event table only if that attempt succeeds.
class StepRecorder final : public StepObserver {
public:
  StepRecorder(StepMachine &machine, const ProgramStatements &statements, ProgramEvents &common);

  /// The indices of the EventGraph steps that represent one step of the machine. All of them lead to the same state.
  using GraphStepIds = llvm::SmallVector<uint32_t, 2>;
  GraphStepIds graphStepsOf(const Step &step) const { return latestGraphSteps.lookup({step.thread, step.variant}); }
  /// Returns the index of a copy of the step `number` that has EventGraph::Step::endsInRacyAccess set.
  uint32_t racyVariantOf(uint32_t number);
  /// Moves the recorded steps and statements into a graph.
  void finish(ProgramGraph &graph, const llvm::SourceMgr &sources, bool hasRaces);

  /// True if a variable turned out to be shared between threads, so that earlier steps should have ended at its stores.
  bool needsRestart = false;
  bool hasUnknownEventValue =
      false; ///< True if some event has a value that depends on an input, or that is not recorded.

private:
  bool pausesBefore(const Instruction &next) override;
  void onInstruction(const Instruction &instruction) override;
  void onLoadOrStore(Value pointer, unsigned size, Value value, bool isWrite) override;
  void onBranch(bool isTrue) override;
  void onStepEnd(const Step &step) override;

  /// What the running step has done so far.
  struct PendingStep {
    EventGraph::Step step;
    bool hasOrderedEvent = false, synchronizes = false;
    std::optional<std::pair<EventId, uint32_t>>
        signalEvent; ///< The event of a signal, broadcast or post in this step, and the index of its statement.
    uint32_t assertion = None;   ///< The assertion that the thread is executing, if any.
    size_t depthOfAssertion = 0; ///< The call depth at which the thread executes `assertion`.
  };

  EventId intern(RunEvent event);
  uint32_t intern(const EventGraph::Step &step);
  void addEvent(RunEvent event);
  std::string concreteValueText(Value value, ScalarType type, unsigned size);
  uint32_t currentStatement() const;
  bool isStartingOrJoining() const;
  bool isShared(const PlaceName &name, PlaceId place);
  void trackAssertion(const Instruction &next);
  void recordRead(const PlaceName &name, const std::string &value);
  void recordStore(const PlaceName &name, const std::string &value, bool isLocal);
  bool isConstantOutput(Value pointer);
  void recordOutput(const Instruction &call);
  void recordFree(Value block);
  void recordSynchronization(llvm::StringRef operation, Value object, RunEvent::SyncRole role, bool isSignal = false);
  void recordPrimitive(ThreadPrimitive primitive);

  StepMachine &machine;
  const Program &program;
  const ProgramStatements &statements;
  ProgramEvents &eventsOfAllVersions;
  PlaceNames placeNames;
  llvm::DenseSet<VarId> assertedRegisters; ///< The register variables that assertions read.
  llvm::StringSet<> assertionTokens;       ///< The tokens of the assertions.
  llvm::StringSet<> localNames;            ///< The names of the local variables in the user's functions.

  PendingStep pendingStep;
  std::vector<RunEvent>
      events; ///< The recorded events. Until finish() is called, the steps' event IDs are indices into this vector.
  std::map<std::tuple<RunEvent::Kind, ThreadSet, std::string>, EventId> eventNumbers;
  std::vector<EventGraph::Step> steps;
  std::map<std::tuple<ThreadSet, unsigned, llvm::SmallVector<EventId, 4>, llvm::SmallVector<uint32_t, 1>>, uint32_t>
      stepNumbers;
  llvm::DenseMap<std::pair<ThreadId, uint32_t>, GraphStepIds>
      latestGraphSteps; ///< The result of graphStepsOf() for the latest step with each thread and Step::variant.
  llvm::DenseMap<PlaceId, ThreadId> firstThreadOfPlace;
  llvm::DenseMap<Address, std::bitset<2>> branchOutcomes;    ///< The outcomes that each of the user's branches has had.
  llvm::DenseMap<ThreadId, llvm::StringRef> routineOfThread; ///< The first user function that each thread runs.
  std::set<std::string>
      namesReadByAssertions; ///< The names, without indices, of the variables and members that assertions read.
  std::set<std::pair<llvm::StringRef, uint32_t>> reads,
      stores; ///< Pairs of a variable's name, without indices, and the index of a statement that reads or writes it.
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_STEPRECORDER_H
