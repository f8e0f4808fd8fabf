//===- DataValues.h - Expressions that Sema makes up ----------------------===//
//
// These functions take operands that are known to have the right types, and leave out what constants decide.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_FRONT_SEMA_DATAVALUES_H
#define TENON_LIB_FRONT_SEMA_DATAVALUES_H

#include "DataPlaces.h"
#include "DataTyper.h"

#include "tenon/Support/Numbers.h"

namespace tenon {

DataExprRef numberValue(int64_t number);
DataExprRef truthValue(bool value);
bool isSurely(bool value, const DataExprRef &condition);

/// `a && b`, `a || b` and `condition ? a : b`.
DataExprRef bothOf(const DataExprRef &a, const DataExprRef &b);
DataExprRef eitherOf(const DataExprRef &a, const DataExprRef &b);
DataExprRef choiceOf(const DataExprRef &condition, const DataExprRef &a, const DataExprRef &b);
/// Joins one or more parts as a balanced tree.
DataExprRef joinAll(llvm::ArrayRef<DataExprRef> parts,
                    llvm::function_ref<DataExprRef(const DataExprRef &, const DataExprRef &)> join);

/// The value of a type that has these single values.
DataExprRef fromScalars(const DataType &type, std::vector<DataExprRef> scalars);
DataExprRef constantFrom(const DataType &type, llvm::ArrayRef<Rational> scalars);

/// `value`, which fails if `earlier` does, and is no constant unless that is one. Of a value with parts, that is true
/// of the first. So whoever uses only some flags of a set has to evaluate the first, too.
DataExprRef dependingOn(const DataExprRef &earlier, const DataExprRef &value);
/// `value`, which fails in the same way unless the condition holds. `why` is a literal that tells people of that.
DataExprRef providedThat(const DataExprRef &condition, const DataExprRef &value, llvm::StringRef why = {});

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_DATAVALUES_H
