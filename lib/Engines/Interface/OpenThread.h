//===- OpenThread.h - The states of a thread beside any order of letters --===//

#ifndef TENON_LIB_ENGINES_INTERFACE_OPENTHREAD_H
#define TENON_LIB_ENGINES_INTERFACE_OPENTHREAD_H

#include "OtherThreads.h"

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
  bool failsInSystem = false;
};

/// Lists the states of the leaf `thread` beside the letters of OtherThreads.h. Unless `prefixes` is empty, an access
/// that has none of them does not happen, and such an action is internal.
///
/// An environment may repeat what the real threads do only a few times. An integer that keeps growing then gets the
/// range that it has in the system, and a note says so. It fails with Limit::States if the states are still too many.
Lowered<OpenThread> openThread(const SystemSurvey &survey, const SystemModel &whole, uint32_t thread,
                               llvm::ArrayRef<std::string> prefixes, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_OPENTHREAD_H
