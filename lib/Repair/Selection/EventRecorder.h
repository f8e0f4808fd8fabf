//===- EventRecorder.h - The events of each step --------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_EVENTRECORDER_H
#define TENON_LIB_REPAIR_SELECTION_EVENTRECORDER_H

#include "StepStores.h"
#include "SyncVariables.h"

#include "tenon/Repair/Edits/Synchronization.h"
#include "tenon/Repair/Judge/RunEvents.h"

namespace tenon {

/// The data that the event graphs of a faulty model and of its versions share.
struct ModelEvents {
  RunEvents eventTable;
  llvm::StringSet<> goalTokens;       ///< The words that occur in the goals.
  llvm::StringSet<> checkedVariables; ///< The variables whose values flow into goals or assertions.
  LockOperations locks;
  bool isFaultyVersion =
      true; ///< True while the graph under construction belongs to the faulty model rather than an edited version.

  /// Sets the thread names for the next graph. An edit can rename a thread, as when it becomes the only instance of its
  /// component. So names that are new in this version are paired, in order, with the faulty model's names that have
  /// disappeared.
  void matchThreads(llvm::ArrayRef<std::string> threads);
  ThreadSet threadBitOf(llvm::StringRef thread, llvm::StringRef shownName) {
    return eventTable.threadBitOf(originalNameOfThread.contains(thread) ? originalNameOfThread[thread] : thread,
                                  shownName);
  }

  /// Returns true if the faulty model has no variable, component or condition called `name`. While `isFaultyVersion` is
  /// set, records the name and returns false, so each name of the faulty model must be passed once.
  bool isNameAddedByFix(llvm::StringRef name) {
    return isFaultyVersion ? (namesInFaultyModel.insert(name), false) : !namesInFaultyModel.contains(name);
  }

private:
  llvm::StringSet<> namesInFaultyModel;
  std::vector<std::string> threadsInFaultyModel;
  llvm::StringMap<std::string> originalNameOfThread;
};

/// Annotates the edges of one state space with their events. A step's events are ordered: the send, the sender's
/// stores, the receive, the receiver's stores. So adding a buffer only lets other events come between the sender's and
/// the receiver's. Variables and objects that the fix has added count only as synchronization. A thread-local variable
/// has no events unless a goal or assertion depends on it.
class EventRecorder final : public StepObserver {
public:
  EventRecorder(ModelEvents &modelEvents, const LabelTable &labels)
      : modelEvents(modelEvents), events(modelEvents.eventTable), labels(labels) {}

  void onStart(const ProgramSystem &programs) override;
  bool readsDeadVariables() const override { return hasStepsWithArguments; }
  void onStep(const SystemStep &step, Evaluator valueOf, SpaceEdge &edge) override;

  /// Starts recording for a system without data, in place of begin(const ProgramSystem &). `processes` has the names of
  /// its processes.
  void begin(llvm::ArrayRef<std::string> processes);

  /// A component that takes part in a step, and the index of its transition.
  using Mover = std::pair<uint32_t, uint32_t>;
  /// Returns the events of an edge, or only its reads if it leads to ERROR. The result stays valid while this recorder
  /// exists.
  llvm::ArrayRef<EventId> eventsOf(const SpaceEdge &edge, llvm::ArrayRef<Mover> movers);
  ThreadSet threadsOf(llvm::ArrayRef<Mover> movers) const;
  bool spawnsThread(Mover mover) const;

  llvm::StringSet<> lockActionNames; ///< The names, without prefixes and indices, of the actions that acquire or
                                     ///< release a process that behaves like a lock.

private:
  /// The events of one component in a step, apart from its stores.
  struct ComponentEvents {
    uint32_t component;
    llvm::SmallVector<EventId, 2> eventsBeforeStores = {}, eventsAfterStores = {};
    llvm::SmallVector<VariableId, 2> readScalars = {}; ///< The variables whose reads become events with values.
  };

  std::vector<ComponentEvents> componentEventsOf(llvm::ArrayRef<Mover> movers, const SpaceEdge &edge);
  void addCommunication(llvm::ArrayRef<Mover> movers, const SpaceEdge &edge, std::vector<ComponentEvents> &parts);
  void addCall(RunEvent event, const ProgramAction &call, const Program &provider, ComponentEvents &part);
  void addInternalSyncEvents(Mover mover, ComponentEvents &part);
  void addReads(Mover mover, ComponentEvents &part);
  void addAssertions(Mover mover, ComponentEvents &part);
  bool onlySynchronizes(const ProgramAction &action) const;
  RunEvent actionEvent(LabelId action, LabelId label, ThreadSet threads) const;
  EventId addPlainAction(RunEvent event);
  std::optional<EventId> storeEventOf(const ObservedStore &store, uint32_t mover);
  EventId readEventOf(const ObservedStore &value, uint32_t mover);
  /// Returns the action event `id` with the argument values of `step` appended, as in `put(3)`. The action's label
  /// lacks them.
  EventId eventWithArguments(EventId id, const SystemStep &step, Evaluator valueOf);
  /// Returns the index in `eventLists` of the list that consists of `eventLists[note]` followed by `event`.
  uint32_t appendEvent(uint32_t note, EventId event);

  ModelEvents &modelEvents;
  RunEvents &events;
  const LabelTable &labels;
  const ProgramSystem *system = nullptr;
  std::optional<StepStores> stores;
  std::optional<SyncVariables> syncVariables;
  bool hasStepsWithArguments = false; ///< True if some named `step` has arguments. All values must then be tracked,
                                      ///< since nothing else may read the arguments' variables.
  std::vector<ThreadSet> threadBits;  ///< The thread bit of each component, or 0 if it never moves on its own.
  llvm::BitVector isProvider, isNewProvider, isNewVariable;
  std::map<std::tuple<LabelId, bool, llvm::SmallVector<Mover, 2>>, std::vector<ComponentEvents>> componentEventCache;
  llvm::DenseMap<std::pair<const ObservedStore *, uint32_t>, std::optional<EventId>> storeEventCache;
  llvm::DenseMap<std::pair<const ObservedStore *, uint32_t>, EventId> readEventCache;
  llvm::DenseMap<std::pair<uint32_t, EventId>, uint32_t> appendCache;
  std::deque<std::vector<EventId>> eventLists{1};
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_EVENTRECORDER_H
