//===- MessageRows.h - Between the columns and the scalars of a message ---===//
//
// The row of a statement has, for each part of the message, either its scalars or its columns (IR/Code/LongMessages.h).
// An action has the form of its system (Program/MessageColumns.h). Only where the two differ do these functions take
// time in proportion to the scalars.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_MESSAGEROWS_H
#define TENON_LIB_LOWER_MESSAGEROWS_H

#include "tenon/Core/Program/Term.h"
#include "tenon/IR/Code/Expr.h"

namespace tenon {

/// What an action sends of a message with these parts, from the values of a row.
std::vector<Term> sentOfRow(llvm::ArrayRef<Term> row, llvm::ArrayRef<DataType> parts, bool inColumns,
                            TermContext &terms);

/// A value for each place of a row, from the inputs of a message with these parts.
std::vector<Term> rowOfInputs(llvm::ArrayRef<Term> inputs, llvm::ArrayRef<DataType> parts,
                              llvm::ArrayRef<ir::ExprRef> places,
                              llvm::function_ref<Term(const ir::Variable &)> oldValueOf, TermContext &terms);

} // namespace tenon

#endif // TENON_LIB_LOWER_MESSAGEROWS_H
