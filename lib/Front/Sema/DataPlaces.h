//===- DataPlaces.h - Records and arrays as plain variables ---------------===//
//
// Engines know single values and arrays of them. This is where everything else is translated, and where the
// statements are made that the source does not spell out.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_FRONT_SEMA_DATAPLACES_H
#define TENON_LIB_FRONT_SEMA_DATAPLACES_H

#include "tenon/Front/Sema/ComponentModel.h"

namespace tenon {

/// The variables that hold a value of the type. They have to be numbered one after the other.
std::vector<VariableModel> variablesFor(const std::string &name, const DataType &type, llvm::SMRange range);

DataTarget wholeOf(uint32_t firstVariable, const DataType &type, llvm::SMRange range);
DataTarget memberOf(const DataTarget &record, uint32_t member);
DataTarget elementOf(const DataTarget &array, const DataExprRef &index);

inline bool isSharedPlace(const DataTarget &place) {
  return place.variable >= FirstShared && place.variable < FirstTemporary;
}

/// In the order of DataType::scalars().
std::vector<DataTarget> scalarsOf(const DataTarget &place);
std::vector<DataExprRef> scalarsOf(const DataExprRef &value);

/// The place with its `parts`, as an action needs it.
DataTarget withParts(DataTarget place);

/// What is stored at a place of the component with that number.
DataExprRef valueAt(const DataTarget &place, uint32_t component = 0);

/// Whether `isSought` holds for some part of an expression. A part that stands in it several times is asked once.
bool anyNode(const DataExpr &e, llvm::function_ref<bool(const DataExpr &)> isSought);

/// The value of the type whose numbers are nearest to zero.
DataExprRef leastOf(const DataType &type);

/// Makes a constant the initial value of the variables of a place.
void initialize(llvm::MutableArrayRef<VariableModel> variables, const DataTarget &place, const DataExprRef &value);

std::shared_ptr<Statement> makeStatement(Statement::Kind kind, llvm::SMRange range,
                                         std::vector<StatementRef> children = {});
StatementRef makeAction(DataAction action);
StatementRef makeAssume(const DataExprRef &condition);
StatementRef makeAssign(const DataTarget &target, DataExprRef value, llvm::SMRange range);
/// Statements that are null, after an error, are left out.
DataAction makeAtomic(llvm::SMRange range, std::vector<StatementRef> statements);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_DATAPLACES_H
