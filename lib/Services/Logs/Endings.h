//===- Endings.h - Whether a session has finished -------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_ENDINGS_H
#define TENON_LIB_SERVICES_LOGS_ENDINGS_H

#include "Subject.h"

#include <set>

namespace tenon::logs {

enum class Ending { Finished, Unfinished, Unknown };

/// Decides whether a session is finished: whether unlogged steps that violate nothing can take it to a state in which
/// each component rests. A component rests if it has ended, is idle, or is at its start. A buffer rests if it is empty.
///
/// The start of a component is its local state before its first event and its first choice. A state after a choice is
/// no start, since another branch may pass through it in the middle of its work. The local state includes the live
/// variables, both the component's own and shared ones.
class EndingClassifier {
public:
  explicit EndingClassifier(Subject &system);

  /// Classifies a session that is in one of these states. Returns Unknown if unlogged steps lead to many thousands
  /// more.
  Ending of(llvm::ArrayRef<NodeRef> states);

private:
  struct ComponentInfo {
    std::vector<llvm::BitVector> live; ///< The local and shared variables that are live at each location.
    std::set<Numbers> startStates;     ///< Each start is a location, followed by the values of its live variables.
    llvm::BitVector mayComeToRest;     ///< The locations from which the component may come to rest without an event.
  };

  Numbers localState(uint32_t component, const Row &row) const;
  std::optional<Row> afterForcedStep(uint32_t component, const Row &row);
  void findStarts();
  bool isAtStart(uint32_t component, const Row &row) const;
  bool hasHalted(const Row &row, bool isStable);
  bool isAtRest(const Row &row, bool isHalted) const;
  bool needsEvent(const Row &row) const;

  Subject &subject;
  std::vector<ComponentInfo> components;
  bool knowsAllStarts = false;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_ENDINGS_H
