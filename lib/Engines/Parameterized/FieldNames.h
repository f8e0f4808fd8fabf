//===- FieldNames.h - The source names of fields --------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_FIELDNAMES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_FIELDNAMES_H

#include "FamilySystem.h"

namespace tenon {

/// Returns the declaration that a field comes from, or null for a generated field.
const ProgramVariable *declarationOf(FieldId field, const FamilySystem &system);

/// Returns the field's name in backquotes, such as `freed[1]`, without the index that selects a member. Returns an
/// empty string unless the source can name the field as one scalar.
std::string fieldName(FieldId field, const FamilySystem &system);

/// Joins the parts as "a", "a and b" or "a, b and c".
std::string joinAsProse(llvm::ArrayRef<std::string> parts, llvm::StringRef word = "and");

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_FIELDNAMES_H
