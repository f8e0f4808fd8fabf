//===- tenon/Core/Program/TermRows.h - Evaluating many terms at once ------===//

#ifndef TENON_CORE_PROGRAM_TERMROWS_H
#define TENON_CORE_PROGRAM_TERMROWS_H

#include "tenon/Core/Program/Term.h"

namespace tenon {

/// Calls evaluate() on each term. An array is computed once for all terms that are its elements, so a message with a
/// list takes linear time.
std::vector<DataValue> evaluateAll(llvm::ArrayRef<Term> row, llvm::function_ref<DataValue(VariableId)> valueOf);

/// Applies a substitution to each term. An array is substituted once for all terms that are its elements.
std::vector<Term> substituteAll(llvm::ArrayRef<Term> row, llvm::function_ref<Term(Term)> substitution,
                                TermContext &terms);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_TERMROWS_H
