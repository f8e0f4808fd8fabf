//===- Endings.h - Whether a session has finished -------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_ENDINGS_H
#define TENON_LIB_SERVICES_LOGS_ENDINGS_H

#include "ValidationContext.h"

#include <set>

namespace tenon::logs {

enum class SessionEnding { Finished, Unfinished, Unknown };

/// Decides whether a session (the events that share a key) is finished. It is if unlogged steps that violate no goal
/// can reach a state in which each buffer is empty, and each other component has ended, is idle, or is in a start
/// state.
///
/// A *start state* of a component is a local state that it has before its first event and its first choice. A state
/// after a choice does not count, since another branch may pass through it in the middle of its work. A local state
/// includes the live variables, both the component's own and shared ones.
class EndingClassifier {
public:
  explicit EndingClassifier(ValidationContext &system);

  /// Classifies a session whose current state is one of `states`. Returns Unknown if unlogged steps reach too many
  /// states to explore.
  SessionEnding classify(llvm::ArrayRef<NodeRef> states);

private:
  struct ComponentInfo {
    std::vector<llvm::BitVector> liveVariablesAt; ///< The local and shared variables that are live at each location.
    std::set<ScalarValues>
        startStates; ///< The component's start states, each as a location followed by the values of its live variables.
    llvm::BitVector
        finishableLocations; ///< The locations from which unlogged steps may reach an end, an idle location or a start.
  };

  ScalarValues localState(uint32_t component, const Row &row) const;
  std::optional<Row> afterForcedStep(uint32_t component, const Row &row);
  void findStartStates();
  bool isAtStart(uint32_t component, const Row &row) const;
  bool hasNoStep(const Row &row, bool isStable);
  bool areAllComponentsFinished(const Row &row, bool isHalted) const;
  bool needsEventToFinish(const Row &row) const;

  ValidationContext &context;
  std::vector<ComponentInfo> components;
  bool hasAllStartStates = false;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_ENDINGS_H
