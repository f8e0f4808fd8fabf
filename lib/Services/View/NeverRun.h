//===- NeverRun.h - The statements that a page dims -----------------------===//

#ifndef TENON_LIB_SERVICES_VIEW_NEVERRUN_H
#define TENON_LIB_SERVICES_VIEW_NEVERRUN_H

#include "tenon/Check/Goals/Answer.h"

namespace tenon {

/// The gaps of findCoverage(), if a small and fixed amount of work proves that no run reaches them. Otherwise, the
/// result is empty.
std::vector<llvm::SMRange> findNeverRun(llvm::ArrayRef<Answer> results, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_SERVICES_VIEW_NEVERRUN_H
