//===- ClosureCertificate.h - Certifies that the views are inductive ------===//
//
// A solver looks for a step that violates the invariant, with N and all positions as symbols. Universal facts are
// instantiated only for the members that the query mentions, so all formulas are quantifier-free. That can only add
// solutions. This shares no code with the search for the views.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_CLOSURECERTIFICATE_H
#define TENON_LIB_ENGINES_PARAMETERIZED_CLOSURECERTIFICATE_H

#include "ViewInvariant.h"

namespace tenon {

/// Returns true if the invariant holds initially, is preserved by every rule and disables every failing rule, for all N
/// from the proof's least size on. The bounds of the fields count as part of the invariant. Returns nullopt if the
/// budget runs out, or if the solver gives up or is missing.
std::optional<bool> certifyClosure(const ViewInvariant &invariant, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_CLOSURECERTIFICATE_H
