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
  std::vector<LabelId> visible = {};
  /// The statement of the thread that each invisible label other than tau stands for.
  std::map<LabelId, std::string> statements = {};
  std::vector<std::string> internal = {}; ///< The actions that no environment sees.
  std::vector<std::string> notes = {};
  /// Maps each visible label that combines several accesses or actions to its parts.
  std::map<LabelId, std::vector<LabelId>> compoundLetters = {};
  /// `lts` without its escapes, or null if it has none. An *escape* is a step in which an integer leaves its assumed
  /// range, or the thread synchronizes in a way that the SystemSurvey has not seen. `lts` treats it as an ERROR.
  LtsRef withoutEscapes = {};
  std::string escape = {};                 ///< A user-visible phrase that describes the escape.
  std::optional<Run> internalFailure = {}; ///< A shortest run to a real ERROR that has no visible label.
  std::vector<LabelId> startLetters = {};  ///< The visible labels that start the thread.
  /// The surveyed runs (SystemRuns.h) for each thread that this one represents and that fails in its system.
  std::vector<LtsRef> failingRuns = {};
};

/// Enumerates the states of the leaf `thread` under any sequence of the other threads' steps (the letters of
/// OtherThreads.h). Unless `prefixes` is empty, only letters with a part that matches a prefix are visible. Other
/// accesses then do not happen, and other actions are internal.
///
/// An environment may repeat forever what the real threads do only a few times. An integer that keeps growing is then
/// limited to its range in the system, and a note says so. Fails with Limit::States if there are still too many states.
Lowered<OpenThread> openThread(const SystemSurvey &survey, const SystemModel &whole, uint32_t thread,
                               llvm::ArrayRef<std::string> prefixes, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_OPENTHREAD_H
