//===- ThreadProofs.h - Running the provers alongside the thread search ---===//

#ifndef TENON_LIB_C_CHECK_THREADPROOFS_H
#define TENON_LIB_C_CHECK_THREADPROOFS_H

#include "tenon/C/Check/ProgramCheck.h"

namespace tenon::seq {

/// Runs searchThreads(), and tries the invariant provers on `safety` if the search leaves that goal unknown. The
/// provers also get turns during a long search, because the search might never end.
ProgramAnswers searchAndProve(const Program &program, const llvm::SourceMgr &sources, const ProgramOptions &options,
                              const ThreadOptions &searching, const Budget &budget);

} // namespace tenon::seq

#endif // TENON_LIB_C_CHECK_THREADPROOFS_H
