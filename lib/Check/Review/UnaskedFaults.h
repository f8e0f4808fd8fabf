//===- UnaskedFaults.h - Faults that no check asks about ------------------===//

#ifndef TENON_LIB_CHECK_REVIEW_UNASKEDFAULTS_H
#define TENON_LIB_CHECK_REVIEW_UNASKEDFAULTS_H

#include "tenon/Check/Goals/Checker.h"

namespace tenon {

/// Warns if a composite within `system` is checked only under an action priority, and would reach ERROR or a deadlock
/// without it. `checked` is a result about the system, which scales the search's limit, or null.
void warnOfMaskedFaults(llvm::StringRef system, const Answer *checked, Lowering &lowering, const CheckOptions &options);

/// Checks whether the system of a result can reach ERROR, although no goal asks. Returns the answer, or nullopt if the
/// system is safe. If `checked` already fails its expectation, the search is short and only a violation is returned.
std::optional<Answer> findUncheckedError(const Answer &checked, const Method &method, Lowering &lowering,
                                         const CheckOptions &options);

/// Formats a run's trace on one line, for a note of a warning.
std::string formatTraceNote(const Run &run);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_UNASKEDFAULTS_H
