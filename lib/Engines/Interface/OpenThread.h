//===- OpenThread.h - A thread in an arbitrary environment ----------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_OPENTHREAD_H
#define TENON_LIB_ENGINES_INTERFACE_OPENTHREAD_H

#include "OtherThreads.h"

#include "tenon/Check/Runs/Run.h"

namespace tenon {

/// A thread with its property, as a transition system.
struct OpenThread {
  std::string name;
  LtsRef lts = {};
  std::vector<LabelId> visibleLabels = {};
  /// Maps each label that stands for an internal step to the source text of the thread's statement, for
  /// counterexamples.
  std::map<LabelId, std::string> statementTextOfLabel = {};
  std::vector<std::string> internalActions = {}; ///< The actions that no environment sees.
  std::vector<std::string> notes = {};
  /// Maps each visible label that combines several accesses or actions to its parts.
  std::map<LabelId, std::vector<LabelId>> partsOfCompoundLabel = {};
  /// `lts` without its escapes, or null if it has none. An *escape* is a step in which an integer leaves its assumed
  /// range, or the thread synchronizes in a way that the SystemSurvey has not seen. `lts` treats it as an ERROR.
  LtsRef ltsWithOnlyRealErrors = {};
  std::string artificialErrorDescription =
      {}; ///< A user-visible phrase for how the thread can leave the behavior that it has in its system.
  std::optional<Run> internalFailure =
      {}; ///< A shortest run on which the thread fails without any visible step, and within its assumed ranges.
  std::vector<LabelId> startLabels = {}; ///< The visible labels that start the thread.
  /// The runs of the whole system over the visible labels (SystemRuns.h), for each thread that fails in it. There can
  /// be several, because equal threads share one OpenThread.
  std::vector<LtsRef> failingRuns = {};
};

/// Builds the LTS of the thread with this leaf index, in an environment that can take the other threads' steps in any
/// order (OtherThreads.h). Unless `prefixes` is empty, such a step is only visible if its action or one of its accesses
/// matches a prefix. Unmatched accesses then do not happen, and unmatched actions are internal.
///
/// An environment may repeat forever what the real threads do only a few times. An integer that keeps growing is then
/// limited to its range in the system, and a note says so. Fails with Limit::States if there are still too many states.
Lowered<OpenThread> exploreOpenThread(const SystemSurvey &survey, const SystemModel &whole, uint32_t thread,
                                      llvm::ArrayRef<std::string> prefixes, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_OPENTHREAD_H
