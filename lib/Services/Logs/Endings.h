//===- Endings.h - Whether a session has come to an end -------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_ENDINGS_H
#define TENON_LIB_SERVICES_LOGS_ENDINGS_H

#include "Subject.h"

#include <set>

namespace tenon::logs {

enum class Ending { Finished, Unfinished, Unknown };

/// A session is finished if unseen steps that violate nothing can take it to a state in which each component rests. A
/// component rests if it has ended, is idle, or is at its start. A buffer rests if it is empty.
///
/// The start of a component is how it stands before its first event and its first choice. A state behind a choice is
/// none, since another branch may come there in the middle of its work. The variables count that the component may
/// still read, its own and shared ones.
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

  Numbers localState(uint32_t component, const Row &row) const;
  std::optional<Row> afterForcedStep(uint32_t component, const Row &row);
  void findStarts();
  bool isAtStart(uint32_t component, const Row &row) const;
  bool hasHalted(const Row &row, bool isStable);
  bool rests(const Row &row, bool isHalted) const;
  bool needsEvent(const Row &row) const;

  Subject &subject;
  std::vector<OfComponent> components;
  bool knowsAllStarts = false;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_ENDINGS_H
