//===- EventRecorder.h - The events of each step --------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_EVENTRECORDER_H
#define TENON_LIB_REPAIR_SELECTION_EVENTRECORDER_H

#include "RunEvents.h"
#include "StepStores.h"
#include "WaitingState.h"

namespace tenon {

/// Notes on the edges of one space what their steps do. A message comes first, then what its writer stores, its
/// receipt, and what its reader stores. So a buffer changes only the time that can pass in the middle.
class EventRecorder final : public StepObserver {
public:
  EventRecorder(RunEvents &events, const LabelTable &labels) : events(events), labels(labels) {}

  void begin(const ProgramSystem &programs) override;
  bool needsAllValues() const override { return hasArguments; }
  void see(const SystemStep &step, Evaluator valueOf, SpaceEdge &edge) override;

  /// An edge to ERROR has only a Failure, and not even that if it fails in the use of a lock. The processes of a system
  /// without data count as one thread. The result is valid as long as this object.
  llvm::ArrayRef<EventId> eventsOf(const SpaceEdge &edge);
  /// Returns the bit of the leaf at a position, or 0 if that never moves by itself.
  uint64_t threadAt(size_t leaf) const { return bits[leaf]; }
  uint64_t allThreads();

private:
  using Mover = std::pair<uint32_t, uint32_t>;
  /// What a mover does apart from its stores.
  struct Part {
    uint32_t component;
    llvm::SmallVector<EventId, 2> first = {}, last = {};
  };

  std::vector<Part> partsOf(llvm::ArrayRef<Mover> movers, const SpaceEdge &edge);
  void addCommunication(llvm::ArrayRef<Mover> movers, const SpaceEdge &edge, std::vector<Part> &parts);
  void addHiddenUses(Mover mover, Part &part);
  bool startsOrEnds(Mover mover, bool isJoint) const;
  bool onlySynchronizes(const ProgramAction &action) const;
  RunEvent eventWith(RunEvent::Kind kind, LabelId action, LabelId label, uint64_t threads);
  EventId eventOf(const SeenStore &store, uint32_t mover);
  /// The label of a `step` lacks its arguments, so this adds them to its action.
  EventId withArguments(EventId id, const SystemStep &step, Evaluator valueOf);
  /// Returns the note of a list with one more event.
  uint32_t extend(uint32_t note, EventId event);

  RunEvents &events;
  const LabelTable &labels;
  const ProgramSystem *system = nullptr;
  std::optional<StepStores> stores;
  std::optional<WaitingState> waiting;
  bool hasArguments = false; ///< Some `step` has arguments, whose variables nothing else need read.
  std::vector<uint64_t> bits;
  llvm::BitVector isProvider, isNewVariable;
  std::map<std::tuple<LabelId, bool, llvm::SmallVector<Mover, 2>>, std::vector<Part>> knownParts;
  llvm::DenseMap<std::pair<const SeenStore *, uint32_t>, EventId> knownStores;
  llvm::DenseMap<LabelId, uint32_t> notesOfLabels;
  llvm::DenseMap<std::pair<uint32_t, EventId>, uint32_t> extensions;
  std::deque<std::vector<EventId>> notes{1};
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_EVENTRECORDER_H
