//===- WellFormed.h - Which scalars make a value --------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_WELLFORMED_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_WELLFORMED_H

#include "Word.h"

#include "tenon/IR/Types/DataType.h"

namespace tenon::rely {

/// When scalars that are within their ranges are a value of the type: unused slots have their least value, and the
/// members of a sorted set ascend. The scalars of spare places are null.
Bdd isWellFormed(DataType type, llvm::ArrayRef<const Word *> scalars);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_WELLFORMED_H
