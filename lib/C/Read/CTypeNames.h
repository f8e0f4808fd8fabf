//===- CTypeNames.h - Which names of a C file are types -------------------===//

#ifndef TENON_LIB_C_READ_CTYPENAMES_H
#define TENON_LIB_C_READ_CTYPENAMES_H

#include "CTokenBuffer.h"

namespace tenon {

/// Turns each identifier that refers to a `typedef` in scope into a TypeName, in one pass. The tokens end with EOF.
/// Mistakes are passed over, because the parser reports them.
void markTypeNames(llvm::ArrayRef<CToken *> tokens);

} // namespace tenon

#endif // TENON_LIB_C_READ_CTYPENAMES_H
