//===- tenon/C/Prove/SequentialCheck.h - Checking C without threads -------===//

#ifndef TENON_C_PROVE_SEQUENTIALCHECK_H
#define TENON_C_PROVE_SEQUENTIALCHECK_H

#include "tenon/C/Run/BoundedChecker.h"

namespace tenon::seq {

/// Checks a program without threads. If checkBounded() is inconclusive or slow, tries an unbounded proof, unless the
/// user gave a bound. The provers run until the budget ends if `hasTimeLimit`, and otherwise for a few seconds. If they
/// are inconclusive too, returns the answer of the bounded check, with a note.
Answer checkSequential(const Program &program, const llvm::SourceMgr &sources, const BoundedOptions &options,
                       bool hasTimeLimit, const Budget &budget);

} // namespace tenon::seq

#endif // TENON_C_PROVE_SEQUENTIALCHECK_H
