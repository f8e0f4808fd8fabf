//===- OtherThreads.h - The rest of a system, as one thread meets it ------===//
//
// Each step that the other threads take in some run becomes a letter, which an environment can do at any time. A letter
// keeps only what concerns the thread: the message, the values that it reads from cells that the thread writes, and its
// stores to cells that the thread or the property uses. A step with several accesses stays one letter, so that the
// interface can allow a compare-and-swap where it forbids a read that is followed by a write.
//
// In another order of these steps, the thread may meet a partner as it never does in the system, and the survey cannot
// tell what would come of that. The environment has open partners that detect such a meeting. They send only what the
// others really send, but accept any value.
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
    Action, ///< The thread or the property takes part in it.
    Start,
    End,  ///< It changes nothing, and is possible once the thread has ended.
    Skip, ///< It stands for all other steps, if an invariant with `old` can notice them.
  };
  Kind kind = Kind::Access;
  LabelId label = LabelTable::Tau;    ///< A start that needs no preparation is silent.
  std::vector<LabelId> parts = {};    ///< Its action and each of its reads and writes, as labels of their own.
  std::vector<LabelId> accesses = {}; ///< The parts without the action.
  std::vector<uint32_t> steps = {};   ///< The steps of the survey that it stands for.

  /// Whether an alphabet of these prefixes has the letter. It needs a part that has one of them, unless it is a start
  /// or a skip.
  bool isListedBy(llvm::ArrayRef<std::string> prefixes, const LabelTable &labels) const;
};

/// Whether the label has one of these prefixes, or there are none.
bool hasListedPrefix(LabelId label, llvm::ArrayRef<std::string> prefixes, const LabelTable &labels);

struct ThreadAmongOthers {
  /// The other threads have no steps in it. One more component, the last, has a loop for each of the letters, and
  /// then one for each open partner.
  ProgramSystem system;
  std::vector<ThreadLetter> letters = {};
  llvm::BitVector isOwn = {}; ///< The thread, the threads that it starts, and the buffers that only these use.
  std::vector<LabelId> unanswered = {}; ///< The thread would wait there for ever, since no run has a partner.
};

/// A bit for each leaf, which is set for `thread` and for the threads that it starts, directly or through others.
llvm::BitVector familyOf(uint32_t thread, const SystemModel &whole);

/// Whether some run starts the leaf with this number.
bool isEverStarted(const SystemSurvey &survey, uint32_t thread);

/// The time is linear in the steps of the survey. It fails with Limit::States if some step cannot be divided between
/// the thread and the others.
Lowered<ThreadAmongOthers> amongOthers(const SystemSurvey &survey, const SystemModel &whole, uint32_t thread);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_OTHERTHREADS_H
