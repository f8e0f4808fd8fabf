//===- OtherThreads.h - The rest of a system, as one thread meets it ------===//
//
// Each step that the other threads take in some run becomes a letter, which an environment can do at any time. A letter
// keeps only what concerns the thread: the message, the values that it reads from cells that the thread writes, and its
// stores to cells that the thread or the property uses. A step with several accesses stays one letter, so that the
// interface can allow a compare-and-swap where it forbids a read that is followed by a write.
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
    End, ///< It changes nothing, and is possible once the thread has ended.
  };
  Kind kind = Kind::Access;
  LabelId label = LabelTable::Tau; ///< A start that needs no preparation is silent.
  std::vector<LabelId> parts = {}; ///< Its action and each of its reads and writes, as labels of their own.
};

struct ThreadAmongOthers {
  /// The other threads have no steps in it. One more component, the last, has a loop for each of the letters.
  ProgramSystem system;
  std::vector<ThreadLetter> letters = {};
  llvm::BitVector isOwn = {}; ///< The thread, the threads that it starts, and the buffers that only these use.
};

/// Whether some run starts the leaf with this number.
bool isEverStarted(const SystemSurvey &survey, uint32_t thread);

/// The time is linear in the steps of the survey. It fails with Limit::States if some step cannot be divided between
/// the thread and the others.
Lowered<ThreadAmongOthers> amongOthers(const SystemSurvey &survey, const SystemModel &whole, uint32_t thread);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_OTHERTHREADS_H
