//===- CandidateClauses.h - Candidate clauses for inferred contracts ------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CANDIDATECLAUSES_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CANDIDATECLAUSES_H

#include "ClauseText.h"
#include "PremisePlan.h"

namespace tenon::rely {

/// Returns the index of a clause among the conditions of its contract. During inference each condition is one atom, so
/// this is also the atom's index.
inline uint32_t atomIndexOf(const LoweredClause &clause) {
  return static_cast<uint32_t>(clause.sourceCondition - clause.contract->contract->conditions.data());
}

/// Returns the minimal clauses of up to three literals that hold for all relevant steps of the thread-modular
/// abstraction (ViewGraph). With `isGuarantee` these are the steps of the definition's instances, and otherwise those
/// of all other threads.
///
/// The definition's contract in `plan` must have the atoms as its clauses. The time is cubic in the number of atoms,
/// and is charged to the context.
std::vector<DraftClause> candidateClauses(llvm::StringRef definition, bool isGuarantee, const PremisePlan &plan,
                                          const SystemWithViews &system, Context &context);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CANDIDATECLAUSES_H
