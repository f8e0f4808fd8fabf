//===- tenon/Lower/Properties/ClauseTerms.h - Conditions of contracts as terms -===//

#ifndef TENON_LOWER_PROPERTIES_CLAUSETERMS_H
#define TENON_LOWER_PROPERTIES_CLAUSETERMS_H

#include "tenon/Lower/ProgramLowering.h"

namespace tenon {

/// Returns a term that holds where a contract's condition is defined and true. The term ranges over four copies of the
/// variables of `programs`, as Sema/ContractScope.h describes. `programs` comes from lowerSystem().
Lowered<Term> lowerContractCondition(const ir::Expr &condition, const SystemModel &system,
                                     const ProgramSystem &programs, Lowering &lowering);

/// Expands the binders and the wide arithmetic in a result of lowerContractCondition(). `variables` is one copy of the
/// system's variables, and supplies the ranges. Fails if the expansion reaches a limit.
Lowered<Term> expandContractCondition(Term clause, llvm::ArrayRef<ProgramVariable> variables, TermContext &terms,
                                      const Budget &budget);

} // namespace tenon

#endif // TENON_LOWER_PROPERTIES_CLAUSETERMS_H
