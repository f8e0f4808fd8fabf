//===- ClosureCertificate.h - Certifies that the views are inductive ------===//
//
// A solver looks for a step that violates the invariant, with the number N of threads and all thread indices as
// symbols. Universally quantified facts are instantiated only for the threads that the query mentions. So all formulas
// are quantifier-free, at the risk of spurious counterexamples. This check shares no code with the search that found
// the views.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_CLOSURECERTIFICATE_H
#define TENON_LIB_ENGINES_PARAMETERIZED_CLOSURECERTIFICATE_H

#include "ViewInvariant.h"

namespace tenon {

/// Returns true if the invariant holds initially, is preserved by every rule, and makes the guard of every failure rule
/// false, for all N from ViewProof::leastSize on. The declared bounds of the state's fields count as part of the
/// invariant. Returns nullopt if the budget runs out, or if the solver gives up or is missing.
std::optional<bool> certifyClosure(const ViewInvariant &invariant, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_CLOSURECERTIFICATE_H
