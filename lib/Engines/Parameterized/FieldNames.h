//===- FieldNames.h - The source names of fields --------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_FIELDNAMES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_FIELDNAMES_H

#include "FamilySystem.h"

namespace tenon {

/// Returns the declaration that a field comes from, or null for a generated field.
const ProgramVariable *declarationOf(FieldId field, const FamilySystem &system);

/// Returns the field's source name in backquotes, such as `freed[1]`. For a per-thread array, omits the index that
/// selects the thread. Returns an empty string unless the source can name the field as one scalar.
std::string fieldName(FieldId field, const FamilySystem &system);

/// Joins the parts as "a", "a and b" or "a, b and c".
std::string joinAsProse(llvm::ArrayRef<std::string> parts, llvm::StringRef word = "and");

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_FIELDNAMES_H
