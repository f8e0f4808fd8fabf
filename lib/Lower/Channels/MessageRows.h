//===- MessageRows.h - Converting messages between columns and scalars ----===//
//
// A statement holds a message as a *row*: for each part of the message, either its scalars or its columns, which are
// whole arrays (IR/Code/LongMessages.h). An action uses the form that its system uses (Program/MessageColumns.h). These
// functions take time proportional to the scalars only where the two forms differ.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_CHANNELS_MESSAGEROWS_H
#define TENON_LIB_LOWER_CHANNELS_MESSAGEROWS_H

#include "tenon/Core/Program/Term.h"
#include "tenon/IR/Code/Expr.h"

namespace tenon {

/// Converts a message from a statement's form (`row`) to the terms that an action sends. `parts` are the types of its
/// fields. With `inColumns`, long lists are sent as whole arrays.
std::vector<Term> sentTermsOf(llvm::ArrayRef<Term> row, llvm::ArrayRef<DataType> parts, bool inColumns,
                              TermContext &terms);

/// Converts the input terms of a received message, whose fields have the types `parts`, to one value for each
/// assignment target in `places`.
std::vector<Term> receivedValuesForTargets(llvm::ArrayRef<Term> inputs, llvm::ArrayRef<DataType> parts,
                                           llvm::ArrayRef<ir::ExprRef> places,
                                           llvm::function_ref<Term(const ir::Variable &)> oldValueOf,
                                           TermContext &terms);

} // namespace tenon

#endif // TENON_LIB_LOWER_CHANNELS_MESSAGEROWS_H
