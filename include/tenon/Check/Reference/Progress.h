//===- tenon/Check/Reference/Progress.h - Expanded progress tests ---------===//

#ifndef TENON_CHECK_REFERENCE_PROGRESS_H
#define TENON_CHECK_REFERENCE_PROGRESS_H

#include "tenon/Check/Reference/Formula.h"

namespace tenon::reference {

/// A progress test with values for its indices.
struct Progress {
  std::optional<std::vector<LabelWords>> conditionLabels;
  std::vector<LabelWords> labels;
};

/// Expands the tests with these names, such as `P.1`, in source order. The time is linear in the number of all tests
/// and in the result. Fails if a test is not defined, or if an expression has no value.
llvm::Expected<std::vector<Progress>> progressTestsNamed(const llvm::StringSet<> &names, const Source &source);

/// Returns the formula that holds if a run passes all these tests. `tests` must not be empty.
Formula formulaOf(llvm::ArrayRef<Progress> tests);

} // namespace tenon::reference

#endif // TENON_CHECK_REFERENCE_PROGRESS_H
