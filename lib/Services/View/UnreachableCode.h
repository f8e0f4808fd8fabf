//===- UnreachableCode.h - Unreachable statements, which a page dims ------===//

#ifndef TENON_LIB_SERVICES_VIEW_UNREACHABLECODE_H
#define TENON_LIB_SERVICES_VIEW_UNREACHABLECODE_H

#include "tenon/Check/Goals/Answer.h"

namespace tenon {

/// Returns the source ranges that findCoverage() proves unreachable. Returns none if it cannot finish within a small
/// fixed amount of work.
std::vector<llvm::SMRange> findUnreachableCode(llvm::ArrayRef<Answer> results, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_SERVICES_VIEW_UNREACHABLECODE_H
