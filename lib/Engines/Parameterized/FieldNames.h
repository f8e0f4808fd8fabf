//===- FieldNames.h - Fields in the words of the source -------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_FIELDNAMES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_FIELDNAMES_H

#include "FamilySystem.h"

namespace tenon {

/// The declaration that a field stems from. It is null if Tenon has made the field.
const ProgramVariable *declarationOf(FieldId field, const FamilySystem &system);

/// As `freed[1]`, in backquotes, and without the index that picks a member. It is empty unless the source can name the
/// field as one scalar.
std::string fieldName(FieldId field, const FamilySystem &system);

/// "a", "a and b", "a, b and c"
std::string listInWords(llvm::ArrayRef<std::string> parts, llvm::StringRef word = "and");

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_FIELDNAMES_H
