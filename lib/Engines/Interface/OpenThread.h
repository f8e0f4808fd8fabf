//===- OpenThread.h - The states of a thread beside any order of letters --===//

#ifndef TENON_LIB_ENGINES_INTERFACE_OPENTHREAD_H
#define TENON_LIB_ENGINES_INTERFACE_OPENTHREAD_H

#include "OtherThreads.h"

#include "tenon/Check/Runs/Run.h"

namespace tenon {

/// A thread with its property, as a transition system.
struct OpenThread {
  std::string name;
  LtsRef lts = {};
  std::vector<LabelId> visible = {};
  /// Each other label stands for a statement of the thread, or is tau.
  std::map<LabelId, std::string> statements = {};
  std::vector<std::string> internal = {}; ///< The actions that no environment sees.
  std::vector<std::string> notes = {};
  std::map<LabelId, std::vector<LabelId>> compounds = {}; ///< The parts of each visible letter that has several.
  /// It counts as an ERROR if an integer leaves the range to which it is confined, or if it meets a partner in a way
  /// that the survey has not seen. If either can happen, this is `lts` without these steps. Otherwise it is null.
  LtsRef withoutEscapes = {};
  std::string escape = {};            ///< A clause that says what can happen then.
  std::optional<Run> ownFailure = {}; ///< A shortest run to a real ERROR without a visible letter.
  std::vector<LabelId> starts = {};   ///< The visible letters that start it.
  /// For each thread that this one stands for and that fails in its system, these are the runs of SystemRuns.h.
  std::vector<LtsRef> failingRuns = {};
};

/// Lists the states of the leaf `thread` beside the letters of OtherThreads.h. Unless `prefixes` is empty, a letter
/// needs a part that has one of them. Any other access does not happen, and any other action is internal.
///
/// An environment may repeat what the real threads do only a few times. An integer that keeps growing then gets the
/// range that it has in the system, and a note says so. It fails with Limit::States if the states are still too many.
Lowered<OpenThread> openThread(const SystemSurvey &survey, const SystemModel &whole, uint32_t thread,
                               llvm::ArrayRef<std::string> prefixes, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_OPENTHREAD_H
