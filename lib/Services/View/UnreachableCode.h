//===- UnreachableCode.h - Unreachable statements, which a page dims ------===//

#ifndef TENON_LIB_SERVICES_VIEW_UNREACHABLECODE_H
#define TENON_LIB_SERVICES_VIEW_UNREACHABLECODE_H

#include "tenon/Check/Goals/Answer.h"

namespace tenon {

/// Returns the gaps of findCoverage(), if a small fixed amount of work proves that no run reaches them. Otherwise
/// returns nothing.
std::vector<llvm::SMRange> findUnreachableCode(llvm::ArrayRef<Answer> results, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_SERVICES_VIEW_UNREACHABLECODE_H
