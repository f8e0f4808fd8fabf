//===- Endings.h - Whether a session has come to an end -------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_ENDINGS_H
#define TENON_LIB_SERVICES_LOGS_ENDINGS_H

#include "Subject.h"

#include <set>

namespace tenon::logs {

enum class Ending { Finished, Unfinished, Unknown };

/// A session is finished if unseen steps can take it to a state in which each component rests. A component rests if it
/// has ended, is idle, or is as it can be before the first event. Variables that it will not read do not count. A
/// buffer rests if it is empty.
class Endings {
public:
  explicit Endings(Subject &system);

  /// The session is in one of these states. The answer is Unknown if unseen steps lead to many thousand others.
  Ending of(llvm::ArrayRef<NodeRef> states);

private:
  struct OfComponent {
    std::set<Numbers> starts; ///< Each is a location, and the values of the variables that will be read there.
    llvm::BitVector mayRest;  ///< From the other locations, it needs an event to come to rest.
  };

  Numbers localState(uint32_t component, const Row &row) const;
  void findStarts();
  bool rests(const Row &row, bool isStable) const;
  bool needsEvent(const Row &row) const;

  Subject &subject;
  std::vector<OfComponent> components;
  llvm::BitVector arbitrary; ///< These slots may have any value at the start.
  bool knowsAllStarts = false;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_ENDINGS_H
