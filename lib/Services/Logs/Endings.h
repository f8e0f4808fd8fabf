//===- Endings.h - Whether a session has come to an end -------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_ENDINGS_H
#define TENON_LIB_SERVICES_LOGS_ENDINGS_H

#include "Subject.h"

#include <set>

namespace tenon::logs {

enum class Ending { Finished, Unfinished, Unknown };

/// A session is finished if unseen steps that violate nothing can take it to a state in which each component rests. A
/// component rests if it has ended, is idle, or is as it can be before the first event. For that, the variables count
/// that it may still read, its own and shared ones. A buffer rests if it is empty.
class Endings {
public:
  explicit Endings(Subject &system);

  /// The session is in one of these states. The answer is Unknown if unseen steps lead to many thousand others.
  Ending of(llvm::ArrayRef<NodeRef> states);

private:
  struct OfComponent {
    std::vector<llvm::BitVector> live; ///< For each location, the own and shared variables that it may read later.
    std::set<Numbers> starts;          ///< Each is a location, and the values of the variables that will be read there.
    llvm::BitVector mayRest;           ///< From the other locations, it needs an event to come to rest.
  };

  /// What the system as a whole can do in a state.
  enum class Motion {
    Busy,    ///< It may have silent steps, also ones that fail.
    Waiting, ///< It has none, but an event can follow.
    Halted
  };

  Numbers localState(uint32_t component, const Row &row) const;
  void findStarts();
  Motion motionAt(const Row &row, bool isStable);
  bool rests(const Row &row, Motion motion) const;
  bool needsEvent(const Row &row) const;

  Subject &subject;
  std::vector<OfComponent> components;
  llvm::BitVector arbitrary; ///< These slots may have any value at the start.
  bool knowsAllStarts = false;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_ENDINGS_H
