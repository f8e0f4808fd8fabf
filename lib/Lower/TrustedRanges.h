//===- TrustedRanges.h - The ranges that lowered code relies on -----------===//
//
// The passes leave out the test of an index that the types settle, and limit a quantifier or a set by the types. So the
// lowered code is right for a value outside of its range only if that value is just computed with and compared.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_TRUSTEDRANGES_H
#define TENON_LIB_LOWER_TRUSTEDRANGES_H

#include "tenon/Core/Program/Program.h"
#include "tenon/Front/Sema/SystemModel.h"

namespace tenon {

/// The `variables` of a system whose values have to stay within their ranges, or its lowered code may go wrong. These
/// are the containers, and those whose values can get into an index, a limit, a container or a message.
std::vector<VariableId> variablesWithTrustedRanges(llvm::ArrayRef<ProgramVariable> variables,
                                                   llvm::ArrayRef<SystemLeaf> leaves);

} // namespace tenon

#endif // TENON_LIB_LOWER_TRUSTEDRANGES_H
