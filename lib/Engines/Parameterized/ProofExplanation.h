//===- ProofExplanation.h - Explains a proof by views in the model's terms -===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_PROOFEXPLANATION_H
#define TENON_LIB_ENGINES_PARAMETERIZED_PROOFEXPLANATION_H

#include "ViewProof.h"

namespace tenon {

/// Returns sentences that follow from the views: the bounds and shares of counters, the code in which at most one
/// member can be, and what is known of the variables while a member is at a statement. They need not amount to the
/// whole proof. Takes time linear in the codes of the views, and quadratic in the statements.
std::vector<std::string> explainProof(const ViewProof &proof, const llvm::SourceMgr &sources);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_PROOFEXPLANATION_H
