//===- LongRun.h - Deciding a program without inputs by running it --------===//

#ifndef TENON_LIB_C_PROVE_LONGRUN_H
#define TENON_LIB_C_PROVE_LONGRUN_H

#include "tenon/C/Run/BoundedChecker.h"

namespace tenon::seq {

/// Runs a program without inputs for up to a few seconds, far longer than checkBounded() does. Returns nothing unless
/// the run ends by then. The trace of a violation contains only its beginning.
std::optional<Answer> decideByLongRun(const Program &program, const llvm::SourceMgr &sources,
                                      const BoundedOptions &options, const Budget &budget);

} // namespace tenon::seq

#endif // TENON_LIB_C_PROVE_LONGRUN_H
