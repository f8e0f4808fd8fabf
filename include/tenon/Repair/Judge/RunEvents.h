//===- tenon/Repair/Judge/RunEvents.h - What is compared of a run ---------===//

#ifndef TENON_REPAIR_JUDGE_RUNEVENTS_H
#define TENON_REPAIR_JUDGE_RUNEVENTS_H

#include "tenon/Support/LabelTable.h"

#include "llvm/ADT/StringMap.h"

#include <deque>
#include <map>

namespace tenon {

/// An event has a label in the table of its RunEvents, so that transition systems can be made of events.
using EventId = LabelId;
/// A set of threads has a bit for each, as RunEvents::bitOf() gives them.
using ThreadSet = uint64_t;

/// One thing that a step of a model or of a C program does.
struct RunEvent {
  enum class Kind : uint8_t {
    // These are work, and the claim compares their order.
    Action,    ///< An action, a message, its receipt, a crash or an output.
    Handshake, ///< A plain action that several threads do together, and that no goal names.
    Store,     ///< A store, or a call of an operation that changes data.
    Assertion, ///< An assertion holds.
    End,       ///< A thread ends.
    Silence,   ///< No further work follows. The judge adds this event itself.
    // Of these, only the occurrence is compared.
    Read,
    Synchronization, ///< It only decides who waits, as the use of a lock or a join does.
  };
  Kind kind = Kind::Action;
  std::string name; ///< It has the values. The kind, the name and the threads tell events apart.
  ThreadSet threads = 0;
  std::string topic = {}; ///< The action, variable, assertion or lock, without values and in the user's words.
  std::string place = {}; ///< A store is to this element or member of its variable.

  std::string text = {};   ///< A run shows this. It is empty if a neighboring event says all.
  std::string target = {}; ///< A `reaches` goal for the event would have this target, if there is one.
  std::string word = {};   ///< An action of a model ends in this word.
  bool isOrdered = true;   ///< Its order among the events of other threads counts.
  bool isAtomic = false;   ///< Its variable is made for threads to use at once, as a channel is.
  bool isLocal = false;    ///< It concerns a variable that only its own thread uses.
  /// A synchronization takes a lock or waits, or else releases a lock, or else has any other effect.
  enum class Role : uint8_t { Takes, Releases, Signals } role = Role::Signals;

  bool isWork() const { return kind <= Kind::Silence; }
};

/// The events and the threads of a faulty program and of its versions. The first version to have an event says what it
/// is like.
class RunEvents {
public:
  EventId add(RunEvent event);
  const RunEvent &operator[](EventId id) const { return events[id]; }

  /// Returns the bit of the thread with this key. All threads from the 64th on have the same.
  ThreadSet bitOf(llvm::StringRef key, llvm::StringRef shownName);
  bool tellsThreadsApart() const { return threadNames.size() <= 64; }
  /// Lists some threads, as in `Client[0] and Server`.
  std::string nameOf(ThreadSet threads) const;

  /// Lists the events of a run after the names of their threads, and leaves out the middle of a long one.
  std::string describe(llvm::ArrayRef<EventId> run) const;

  const std::shared_ptr<LabelTable> labels = std::make_shared<LabelTable>();

private:
  std::deque<RunEvent> events;
  std::map<std::tuple<RunEvent::Kind, ThreadSet, std::string>, EventId> numbers;
  llvm::StringMap<size_t> threadNumbers;
  std::vector<std::string> threadNames;
};

} // namespace tenon

#endif // TENON_REPAIR_JUDGE_RUNEVENTS_H
