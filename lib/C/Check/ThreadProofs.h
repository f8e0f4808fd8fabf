//===- ThreadProofs.h - Running the provers alongside the thread search ---===//

#ifndef TENON_LIB_C_CHECK_THREADPROOFS_H
#define TENON_LIB_C_CHECK_THREADPROOFS_H

#include "tenon/C/Check/ProgramCheck.h"

namespace tenon::seq {

/// Runs searchThreads(), and tries the provers on `safety` if the search leaves it unknown. They also get turns during
/// a long search, which might never end.
ProgramAnswers searchAndProve(const Program &program, const llvm::SourceMgr &sources, const ProgramOptions &options,
                              const ThreadOptions &searching, const Budget &budget);

} // namespace tenon::seq

#endif // TENON_LIB_C_CHECK_THREADPROOFS_H
