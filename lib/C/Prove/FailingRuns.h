//===- FailingRuns.h - Violations beyond the bound ------------------------===//

#ifndef TENON_LIB_C_PROVE_FAILINGRUNS_H
#define TENON_LIB_C_PROVE_FAILINGRUNS_H

#include "tenon/C/Run/BoundedChecker.h"

namespace tenon::seq {

/// Runs the program on these inputs, and reports its error if it has one.
std::optional<Answer> findViolationOnInputs(const Program &program, const llvm::SourceMgr &sources,
                                            const BoundedOptions &options, const InputValues &inputs,
                                            const Budget &budget);

/// Tests a fixed sample of inputs, smallest first, for a fraction of a second, and returns one that fails. This finds
/// many errors that need more iterations than a solver can unroll.
std::optional<InputValues> sampleFailingInputs(const Program &program, const BoundedOptions &options,
                                               const Budget &budget);

} // namespace tenon::seq

#endif // TENON_LIB_C_PROVE_FAILINGRUNS_H
