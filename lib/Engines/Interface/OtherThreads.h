//===- OtherThreads.h - The other threads as an environment ---------------===//
//
// Each step that the other threads take in some run becomes a *letter*, which an environment can perform at any time. A
// letter keeps only what concerns the analyzed thread: the message, the values that the step reads from variables that
// the thread writes, and its stores to variables that the thread or the property uses. A step with several accesses
// stays one letter, so that the interface can allow a compare-and-swap but forbid a read followed by a write.
//
// If these steps are reordered, the thread may synchronize with a partner as it never does in the system, and the
// SystemSurvey cannot tell the outcome. The environment has *catch-all partners* that detect this. They send only what
// the other threads really send, but accept any value.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_OTHERTHREADS_H
#define TENON_LIB_ENGINES_INTERFACE_OTHERTHREADS_H

#include "SystemSurvey.h"

#include "tenon/Front/Sema/SystemModel.h"

namespace tenon {

struct ThreadLetter {
  enum class Kind {
    Access,
    Action, ///< An action in which the thread or the property takes part.
    Start,
    Join, ///< A join: it changes nothing, and is enabled once the thread has ended.
    Skip, ///< A stuttering step, which represents all unrelated steps if an invariant with `old` can observe them.
  };
  Kind kind = Kind::Access;
  LabelId label = LabelTable::Tau; ///< The label in the interface. It is tau for a start that can happen at once and
                                   ///< does nothing else.
  std::vector<LabelId> actionAndAccessLabels =
      {};                                 ///< The letter's action and each of its reads and writes, as separate labels.
  std::vector<LabelId> accessLabels = {}; ///< The labels of the letter's reads and writes, without its action.
  std::vector<uint32_t> surveyStepIndices =
      {}; ///< The indices of the entries of SystemSurvey::steps that the letter represents.

  /// Returns true if the user's `--alphabet` prefixes select this letter: its action or one of its accesses matches a
  /// prefix. A Start or a Skip is always selected.
  bool matchesPrefixes(llvm::ArrayRef<std::string> prefixes, const LabelTable &labels) const;
};

/// Returns true if the label has one of these prefixes, or `prefixes` is empty.
bool hasListedPrefix(LabelId label, llvm::ArrayRef<std::string> prefixes, const LabelTable &labels);

struct ThreadWithEnvironment {
  /// The system without the steps of the other threads. An extra last component is the environment. It has a self-loop
  /// for each of `letters`, followed by one for each catch-all partner, which accepts any value.
  ProgramSystem system;
  std::vector<ThreadLetter> letters = {};
  llvm::BitVector belongsToThread =
      {}; ///< Marks the thread, the threads that it starts, and the buffers that only they use.
  /// The actions at which the thread would wait forever, since no run has a partner.
  std::vector<LabelId> partnerlessActions = {};
};

/// Returns a bit for each leaf, set for `thread` and the threads that it starts, directly or transitively.
llvm::BitVector threadAndDescendants(uint32_t thread, const SystemModel &whole);

/// Returns true if some run of the system starts the thread with this leaf index.
bool isEverStarted(const SystemSurvey &survey, uint32_t thread);

/// Builds the environment of a thread, in time linear in the steps of the survey. Fails with Limit::States if some step
/// cannot be split between the thread and the others.
Lowered<ThreadWithEnvironment> threadWithEnvironment(const SystemSurvey &survey, const SystemModel &whole,
                                                     uint32_t thread);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_OTHERTHREADS_H
