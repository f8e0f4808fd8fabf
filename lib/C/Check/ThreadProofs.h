//===- ThreadProofs.h - The provers beside the direct search --------------===//

#ifndef TENON_LIB_C_CHECK_THREADPROOFS_H
#define TENON_LIB_C_CHECK_THREADPROOFS_H

#include "tenon/C/Check/ProgramCheck.h"

namespace tenon::seq {

/// Runs searchThreads(). The engines for data get `safety` if that leaves it unknown, and now and then during a long
/// search, which may never end.
ProgramAnswers searchAndProve(const Program &program, const llvm::SourceMgr &sources, const ProgramOptions &options,
                              const ThreadOptions &searching, const Budget &budget);

} // namespace tenon::seq

#endif // TENON_LIB_C_CHECK_THREADPROOFS_H
