//===- CandidateClauses.h - The short clauses that the views allow --------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CANDIDATECLAUSES_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CANDIDATECLAUSES_H

#include "ClauseText.h"
#include "PremisePlan.h"

namespace tenon::rely {

/// The position of a clause among the conditions of its contract, which is the number of its atom.
inline uint32_t atomOf(const LoweredClause &clause) {
  return static_cast<uint32_t>(clause.written - clause.contract->contract->conditions.data());
}

/// The clauses of up to three literals that are true of all steps that the copies of a definition take in the views, or
/// else of all that they see others take. None has a literal that it could do without.
///
/// The contract of the definition in `plan` has the atoms as its clauses. The time is cubic in their number, and is
/// spent from the context.
std::vector<DraftClause> candidateClauses(llvm::StringRef definition, bool isGuarantee, const PremisePlan &plan,
                                          const ViewedSystem &system, Context &context);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CANDIDATECLAUSES_H
