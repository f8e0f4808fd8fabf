//===- RunEvents.h - What is compared of a run ----------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_RUNEVENTS_H
#define TENON_LIB_REPAIR_SELECTION_RUNEVENTS_H

#include "tenon/Support/LabelTable.h"

#include "llvm/ADT/StringSet.h"

#include <deque>
#include <map>

namespace tenon {

/// An event has a label in the table of its RunEvents, so that transition systems can be made of events.
using EventId = LabelId;

/// One thing that a step does.
struct RunEvent {
  enum class Kind : uint8_t {
    Action,  ///< An action, a crash, a restart, or a message that is sent.
    Receipt, ///< A message is taken from its writer or out of a buffer.
    Call,
    Store,
    Lock,      ///< A mutex or a condition variable is used.
    Link,      ///< A thread spawns, starts, joins, or tells its parent of its end.
    ThreadEnd, ///< These two count only for a synchronization.
    Failure,
    Assertion, ///< A step has one, which holds. This counts only for a condition.
    End,       ///< The whole system has ended properly.
  };
  Kind kind = Kind::Action;
  std::string name;     ///< It has the values. The kind, the name and the threads tell events apart.
  uint64_t threads = 0; ///< These do it, as in RunEvents::bitOf().

  std::string text = {};            ///< People see this. It is empty if the message or the call before it says all.
  LabelId action = LabelTable::Tau; ///< This is the action, channel or operation, as the model's table has it.
  std::string subject = {};         ///< This is the place or the provider that it changes.
  bool isMeans = false;             ///< It only reads, or decides who waits (WaitingState.h).
  bool isNew = false;               ///< The faulty model does not have its variable or its action.
  bool isLocal = false;             ///< It stores to a variable that only its own thread uses.
  bool isFence = false;             ///< Some thread begins or ends its work with it.
};

/// The events of a faulty model and of its versions. The first to have an event says what it is like.
class RunEvents {
public:
  EventId add(RunEvent event);
  const RunEvent &operator[](EventId id) const { return events[id]; }
  /// Returns the same event, whoever does it.
  EventId byAnyone(EventId id);

  /// Returns the bit of a thread. All from the 64th on have the same.
  uint64_t bitOf(llvm::StringRef thread);
  bool tellsThreadsApart() const { return threads.size() <= 64; }
  /// Whether the faulty model lacks a variable or an action. Each of its own has to be asked for while `isOfFaulty`.
  bool isNew(RunEvent::Kind kind, llvm::StringRef name);

  /// Whether two events may change places without a thread computing anything else.
  bool commute(EventId one, EventId other) const;
  /// Prints a run as describeRun() does.
  std::string describe(llvm::ArrayRef<EventId> run) const;

  const std::shared_ptr<LabelTable> labels = std::make_shared<LabelTable>();
  bool isOfFaulty = true; ///< The events that are added now are those of the faulty model.

private:
  std::deque<RunEvent> events;
  std::map<std::tuple<RunEvent::Kind, uint64_t, std::string>, EventId> numbers;
  llvm::StringMap<size_t> threads;
  std::map<RunEvent::Kind, llvm::StringSet<>> oldNames;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_RUNEVENTS_H
