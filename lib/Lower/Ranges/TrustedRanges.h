//===- TrustedRanges.h - The ranges that lowered code relies on -----------===//
//
// The passes drop index checks that the types make redundant, and bound quantifiers and sets by the types. So lowered
// code is correct for an out-of-range value only if that value is merely used in arithmetic and comparisons.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_RANGES_TRUSTEDRANGES_H
#define TENON_LIB_LOWER_RANGES_TRUSTEDRANGES_H

#include "tenon/Core/Program/Program.h"
#include "tenon/Front/Sema/SystemModel.h"

namespace tenon {

/// Returns the `variables` of a system that must stay within their ranges for the lowered code to be correct:
/// containers, and variables whose values can flow into an index, a limit, a container or a message.
std::vector<VariableId> rangeCriticalVariables(llvm::ArrayRef<ProgramVariable> variables,
                                               llvm::ArrayRef<SystemLeaf> leaves);

} // namespace tenon

#endif // TENON_LIB_LOWER_RANGES_TRUSTEDRANGES_H
