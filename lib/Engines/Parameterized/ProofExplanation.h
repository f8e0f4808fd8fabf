//===- ProofExplanation.h - Explains a proof by views in the model's terms -===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_PROOFEXPLANATION_H
#define TENON_LIB_ENGINES_PARAMETERIZED_PROOFEXPLANATION_H

#include "ViewProof.h"

namespace tenon {

/// Returns English sentences that follow from the views: bounds on counters and on each thread's share of them, the
/// sections of code that at most one thread can be in, and what holds while a thread is at a statement. The sentences
/// need not amount to the whole proof. Takes time linear in the total size of the views, and quadratic in the
/// statements.
std::vector<std::string> explainProof(const ViewProof &proof, const llvm::SourceMgr &sources);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_PROOFEXPLANATION_H
