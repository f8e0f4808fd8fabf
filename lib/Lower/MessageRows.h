//===- MessageRows.h - Between the columns and the scalars of a message ---===//
//
// An action sends and receives scalars. The row of a statement has, for each part of the message, either its scalars
// or its columns (IR/Code/LongMessages.h). Both functions take time in proportion to the scalars.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_MESSAGEROWS_H
#define TENON_LIB_LOWER_MESSAGEROWS_H

#include "tenon/Core/Program/Term.h"
#include "tenon/IR/Code/Expr.h"

namespace tenon {

/// The scalars of a message with these parts, from the values of a row.
std::vector<Term> scalarsOfRow(llvm::ArrayRef<Term> row, llvm::ArrayRef<DataType> parts, TermContext &terms);

/// A value for each place of a row, from the scalars of a message with these parts.
std::vector<Term> rowOfScalars(llvm::ArrayRef<Term> scalars, llvm::ArrayRef<DataType> parts,
                               llvm::ArrayRef<ir::ExprRef> places,
                               llvm::function_ref<Term(const ir::Variable &)> oldValueOf, TermContext &terms);

} // namespace tenon

#endif // TENON_LIB_LOWER_MESSAGEROWS_H
