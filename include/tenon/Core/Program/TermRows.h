//===- tenon/Core/Program/TermRows.h - Evaluating many terms at once ------===//

#ifndef TENON_CORE_PROGRAM_TERMROWS_H
#define TENON_CORE_PROGRAM_TERMROWS_H

#include "tenon/Core/Program/Term.h"

namespace tenon {

/// Calls evaluate() on each term. If the terms are `a[0]`, `a[1]` and so on, the array `a` is evaluated only once, so a
/// message with a list takes linear time.
std::vector<DataValue> evaluateAll(llvm::ArrayRef<Term> row, llvm::function_ref<DataValue(VariableId)> valueOf);

/// Applies a substitution to each term. If the terms are `a[0]`, `a[1]` and so on, the array `a` is rewritten only
/// once.
std::vector<Term> substituteAll(llvm::ArrayRef<Term> row, llvm::function_ref<Term(Term)> substitution,
                                TermContext &terms);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_TERMROWS_H
