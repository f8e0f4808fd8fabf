//===- CandidateClauses.h - The short clauses that the views allow --------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CANDIDATECLAUSES_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CANDIDATECLAUSES_H

#include "ClauseText.h"
#include "PremisePlan.h"

namespace tenon::rely {

/// Returns the index of a clause among the conditions of its contract, which is also the index of its atom.
inline uint32_t atomOf(const LoweredClause &clause) {
  return static_cast<uint32_t>(clause.written - clause.contract->contract->conditions.data());
}

/// Returns the minimal clauses of up to three literals that hold for all relevant steps in the views. With
/// `isGuarantee` these are the steps of the definition's instances, and otherwise the steps of all others.
///
/// The definition's contract in `plan` must have the atoms as its clauses. The time is cubic in their number, and is
/// charged to the context.
std::vector<DraftClause> candidateClauses(llvm::StringRef definition, bool isGuarantee, const PremisePlan &plan,
                                          const SystemWithViews &system, Context &context);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CANDIDATECLAUSES_H
