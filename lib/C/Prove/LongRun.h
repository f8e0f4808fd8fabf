//===- LongRun.h - The only run of a program ------------------------------===//

#ifndef TENON_LIB_C_PROVE_LONGRUN_H
#define TENON_LIB_C_PROVE_LONGRUN_H

#include "tenon/C/Run/BoundedChecker.h"

namespace tenon::seq {

/// Runs a program that has no inputs for up to a few seconds, which is far longer than checkBounded() does. There is no
/// answer unless the run ends by then. The trace of a violation has only its beginning.
std::optional<Answer> decideByLongRun(const Program &program, const llvm::SourceMgr &sources,
                                      const BoundedOptions &options, const Budget &budget);

} // namespace tenon::seq

#endif // TENON_LIB_C_PROVE_LONGRUN_H
