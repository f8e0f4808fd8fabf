//===- EventRecorder.h - The events of each step --------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_EVENTRECORDER_H
#define TENON_LIB_REPAIR_SELECTION_EVENTRECORDER_H

#include "StepStores.h"
#include "WaitingState.h"

#include "tenon/Repair/Edits/Synchronization.h"
#include "tenon/Repair/Judge/RunEvents.h"

namespace tenon {

/// What the graphs of a faulty model and of its versions have in common.
struct ModelEvents {
  RunEvents table;
  llvm::StringSet<> goalWords; ///< The goals have these words.
  llvm::StringSet<> judged;    ///< The values of the variables with these names get to goals or assertions.
  LockWords locks;
  bool isOfFaulty = true; ///< The graph that is being made is one of the faulty model.

  /// Begins a graph with these threads. An edit can rename a thread, as when it becomes the only copy of its component.
  /// So the threads that only this version has stand for those that only the faulty model has, in their order.
  void matchThreads(llvm::ArrayRef<std::string> threads);
  ThreadSet bitOf(llvm::StringRef thread, llvm::StringRef shownName) {
    return table.bitOf(formerNames.contains(thread) ? formerNames[thread] : thread, shownName);
  }

  /// Whether the faulty model lacks a variable, a provider or a condition. Each of its own has to be asked for while
  /// `isOfFaulty`.
  bool isNew(llvm::StringRef name) { return isOfFaulty ? (oldNames.insert(name), false) : !oldNames.contains(name); }

private:
  llvm::StringSet<> oldNames;
  std::vector<std::string> oldThreads;
  llvm::StringMap<std::string> formerNames;
};

/// Notes on the edges of one space what their steps do. A message comes first, then what its writer stores, its
/// receipt, and what its reader stores. So a buffer changes only the time that can pass in the middle. Variables and
/// providers that the faulty model lacks are the means of a fix, and only count as locks. There is no event for a
/// thread's own variable that no goal or assertion depends on.
class EventRecorder final : public StepObserver {
public:
  EventRecorder(ModelEvents &shared, const LabelTable &labels) : shared(shared), events(shared.table), labels(labels) {}

  void begin(const ProgramSystem &programs) override;
  bool needsAllValues() const override { return hasArguments; }
  void see(const SystemStep &step, Evaluator valueOf, SpaceEdge &edge) override;

  /// Has to be called for a system without data, with the names of its processes.
  void begin(llvm::ArrayRef<std::string> processes);

  using Mover = std::pair<uint32_t, uint32_t>;
  /// An edge to ERROR has only its reads. The result is valid as long as this object.
  llvm::ArrayRef<EventId> eventsOf(const SpaceEdge &edge, llvm::ArrayRef<Mover> movers);
  ThreadSet threadsOf(llvm::ArrayRef<Mover> movers) const;
  bool spawns(Mover mover) const;

  llvm::StringSet<> lockWords; ///< The actions with these last words take or release a process that is a lock.

private:
  /// What a mover does apart from its stores.
  struct Part {
    uint32_t component;
    llvm::SmallVector<EventId, 2> first = {}, last = {};
    llvm::SmallVector<VariableId, 2> readScalars = {}; ///< Their reads are events with values.
  };

  std::vector<Part> partsOf(llvm::ArrayRef<Mover> movers, const SpaceEdge &edge);
  void addCommunication(llvm::ArrayRef<Mover> movers, const SpaceEdge &edge, std::vector<Part> &parts);
  void addCall(RunEvent event, const ProgramAction &call, const Program &provider, Part &part);
  void addHiddenUses(Mover mover, Part &part);
  void addReads(Mover mover, Part &part);
  void addAssertions(Mover mover, Part &part);
  bool onlySynchronizes(const ProgramAction &action) const;
  RunEvent actionEvent(LabelId action, LabelId label, ThreadSet threads) const;
  EventId addPlainAction(RunEvent event);
  std::optional<EventId> eventOf(const SeenStore &store, uint32_t mover);
  EventId readOf(const SeenStore &value, uint32_t mover);
  /// The label of a `step` lacks its arguments, so this adds them to its action.
  EventId withArguments(EventId id, const SystemStep &step, Evaluator valueOf);
  /// Returns the note of a list with one more event.
  uint32_t extend(uint32_t note, EventId event);

  ModelEvents &shared;
  RunEvents &events;
  const LabelTable &labels;
  const ProgramSystem *system = nullptr;
  std::optional<StepStores> stores;
  std::optional<WaitingState> waiting;
  bool hasArguments = false;   ///< Some `step` has arguments, whose variables nothing else need read.
  std::vector<ThreadSet> bits; ///< By component. It is 0 for one that never moves by itself.
  llvm::BitVector isProvider, isNewProvider, isNewVariable;
  std::map<std::tuple<LabelId, bool, llvm::SmallVector<Mover, 2>>, std::vector<Part>> knownParts;
  llvm::DenseMap<std::pair<const SeenStore *, uint32_t>, std::optional<EventId>> knownStores;
  llvm::DenseMap<std::pair<const SeenStore *, uint32_t>, EventId> knownReads;
  llvm::DenseMap<std::pair<uint32_t, EventId>, uint32_t> extensions;
  std::deque<std::vector<EventId>> notes{1};
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_EVENTRECORDER_H
