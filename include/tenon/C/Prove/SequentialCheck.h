//===- tenon/C/Prove/SequentialCheck.h - C without a bound ----------------===//

#ifndef TENON_C_PROVE_SEQUENTIALCHECK_H
#define TENON_C_PROVE_SEQUENTIALCHECK_H

#include "tenon/C/Run/BoundedChecker.h"

namespace tenon::seq {

/// Checks a program without threads. Where checkBounded() does not decide, or takes long, the engines for data get the
/// program, unless the user has given the bound. They go on until the budget ends if it `hasTimeLimit`, and otherwise
/// for a few seconds. If they do not decide either, the answer is that of the bounded check, with a note.
Answer checkSequential(const Program &program, const llvm::SourceMgr &sources, const BoundedOptions &options,
                       bool hasTimeLimit, const Budget &budget);

} // namespace tenon::seq

#endif // TENON_C_PROVE_SEQUENTIALCHECK_H
