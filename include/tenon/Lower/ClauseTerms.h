//===- tenon/Lower/ClauseTerms.h - Conditions of contracts as terms -------===//

#ifndef TENON_LOWER_CLAUSETERMS_H
#define TENON_LOWER_CLAUSETERMS_H

#include "tenon/Lower/ProgramLowering.h"

namespace tenon {

/// When a condition is defined and true. The term is over the four rows of Sema/ContractScope.h, of which each has as
/// many variables as `programs`, which lowerSystem() has made of the system.
Lowered<Term> clauseTerm(const ir::Expr &condition, const SystemModel &system, const ProgramSystem &programs,
                         Lowering &lowering);

/// Such a term with its binders and its wide arithmetic written out for the ranges of `variables`, which are those of
/// one row. It fails if that reaches a limit.
Lowered<Term> writtenOutClause(Term clause, llvm::ArrayRef<ProgramVariable> variables, TermContext &terms,
                               const Budget &budget);

} // namespace tenon

#endif // TENON_LOWER_CLAUSETERMS_H
