//===- tenon/Check/Reference/Progress.h - Progress tests, written out -----===//

#ifndef TENON_CHECK_REFERENCE_PROGRESS_H
#define TENON_CHECK_REFERENCE_PROGRESS_H

#include "tenon/Check/Reference/Formula.h"

namespace tenon::reference {

/// A progress test with values for its indices.
struct Progress {
  std::optional<std::vector<Words>> condition;
  std::vector<Words> labels;
};

/// Writes out the tests with these names, such as `P.1`, in the order of the text. The time is linear in the number of
/// all tests and in the result. It fails with a clause if one is not defined, or if an expression has no value.
llvm::Expected<std::vector<Progress>> progressTestsNamed(const llvm::StringSet<> &names, const Source &source);

/// The formula which says that a run passes all of these tests. There has to be at least one.
Formula formulaOf(llvm::ArrayRef<Progress> tests);

} // namespace tenon::reference

#endif // TENON_CHECK_REFERENCE_PROGRESS_H
