//===- ClosureCertificate.h - The views are an inductive invariant --------===//
//
// A solver looks for a step that breaks the invariant, with N and all positions as symbols. What holds for all members
// is assumed only for those that the question names, so no formula has a quantifier. That can only add solutions. None
// of this shares code with the search for the views.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_CLOSURECERTIFICATE_H
#define TENON_LIB_ENGINES_PARAMETERIZED_CLOSURECERTIFICATE_H

#include "ViewInvariant.h"

namespace tenon {

/// Whether the invariant holds at the start, is kept by each rule and excludes each rule that fails, for all N from the
/// least size of the proof on. The bounds of the fields count as a part of it. There is no result if the
/// budget ends, or if the solver gives up or is missing.
std::optional<bool> certifyClosure(const ViewInvariant &invariant, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_CLOSURECERTIFICATE_H
