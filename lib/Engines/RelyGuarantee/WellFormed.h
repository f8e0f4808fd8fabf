//===- WellFormed.h - Valid encodings of compound values ------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_WELLFORMED_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_WELLFORMED_H

#include "Word.h"

#include "tenon/IR/Types/DataType.h"

namespace tenon::rely {

/// Returns the condition that scalars within their ranges encode a value of the type: unused slots have their least
/// value, and the elements of a sorted set ascend. `scalars` has null for list slots that are not encoded.
Bdd isWellFormed(DataType type, llvm::ArrayRef<const Word *> scalars);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_WELLFORMED_H
