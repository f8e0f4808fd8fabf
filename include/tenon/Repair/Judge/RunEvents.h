//===- tenon/Repair/Judge/RunEvents.h - The events by which runs are compared -===//

#ifndef TENON_REPAIR_JUDGE_RUNEVENTS_H
#define TENON_REPAIR_JUDGE_RUNEVENTS_H

#include "tenon/Support/LabelTable.h"

#include "llvm/ADT/StringMap.h"

#include <deque>
#include <map>

namespace tenon {

/// An event's label in RunEvents::labels, so that transition systems can be built from events.
using EventId = LabelId;
/// A set of threads as a bit mask. RunEvents::threadBitOf() assigns the bits.
using ThreadSet = uint64_t;

/// One effect of a step of a model or C program.
struct RunEvent {
  enum class Kind : uint8_t {
    // The kinds up to NoFurtherWork are the observable *work* of a program. FixJudge compares their order.
    Action,        ///< An action, a message, its receipt, a crash or an output.
    Handshake,     ///< An action without data on which several threads synchronize, and that no goal mentions.
    Store,         ///< A store, or a call of an operation that changes data.
    Assertion,     ///< An assertion is checked and holds.
    ThreadEnd,     ///< A thread ends.
    NoFurtherWork, ///< A marker that FixJudge appends to a run where no further observable event follows.
    // The remaining kinds are compared only by whether they occur.
    Read,
    Synchronization, ///< An event that only affects who waits, such as a lock operation or a join.
  };
  Kind kind = Kind::Action;
  std::string
      name; ///< The event's name with its values, such as `n = 2`. Kind, name and threads together identify the event.
  ThreadSet threads = 0;
  std::string objectName = {};     ///< The source name of the action, variable, assertion or lock, without values.
  std::string storedLocation = {}; ///< The element or member of the variable that a store writes.

  std::string displayText =
      {}; ///< The text that a printed run shows. Empty if an adjacent event already covers this one.
  std::string reachesTarget = {}; ///< The target of a `reaches` goal for this event, if such a goal can be written.
  std::string actionBaseName =
      {}; ///< The action's name without prefixes and indices, if the event is an action of a model.
  bool isOrderedAcrossThreads = true; ///< True if the event's order relative to other threads' events matters.
  bool isAtomic = false;              ///< True if the variable is meant for concurrent use, as a channel is.
  bool isThreadLocal = false;         ///< True if the variable is thread-local.
  /// What a synchronization does: it acquires a lock or waits, releases a lock, or has any other effect.
  enum class SyncRole : uint8_t { AcquiresOrWaits, Releases, Signals } syncRole = SyncRole::Signals;

  bool isObservableWork() const { return kind <= Kind::NoFurtherWork; }
};

/// Interns the events and threads of a faulty program and its edited versions. If an event is added twice, the
/// attributes from the first call are kept.
class RunEvents {
public:
  EventId add(RunEvent event);
  const RunEvent &operator[](EventId id) const { return events[id]; }

  /// Returns the bit of the thread with this key. All threads from the 64th on share one bit.
  ThreadSet threadBitOf(llvm::StringRef key, llvm::StringRef shownName);
  bool hasBitForEachThread() const { return threadNames.size() <= 64; }
  /// Lists some threads, as in `Client[0] and Server`.
  std::string describeThreads(ThreadSet threads) const;

  /// Formats the events of a run, each after the names of its threads. Omits the middle of a long run.
  std::string describe(llvm::ArrayRef<EventId> run) const;

  const std::shared_ptr<LabelTable> labels = std::make_shared<LabelTable>();

private:
  std::deque<RunEvent> events;
  std::map<std::tuple<RunEvent::Kind, ThreadSet, std::string>, EventId> eventIdByKey;
  llvm::StringMap<size_t> threadIndexByKey;
  std::vector<std::string> threadNames;
};

} // namespace tenon

#endif // TENON_REPAIR_JUDGE_RUNEVENTS_H
