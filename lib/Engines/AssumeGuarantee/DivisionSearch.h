//===- DivisionSearch.h - Tries a rule on several decompositions ----------===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_DIVISIONSEARCH_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_DIVISIONSEARCH_H

#include "MonitoredSystem.h"

namespace tenon {

/// Applies the assume-guarantee rule in the options as verify() does, and writes the source text of its assumptions.
///
/// A system of spawned threads has no `||` that suggests a decomposition, and the cost of a rule can differ a
/// thousandfold between two decompositions. So unless the user names one, several are tried in turn under a growing
/// work limit. A file of assumptions names neither its decomposition nor its rule, so every combination that fits it is
/// tried.
llvm::Expected<AssumeGuaranteeEvidence> verifyAnyDecomposition(const MonitoredSystem &system, const Question &question,
                                                               const VerifyOptions &options, Lowering &lowering,
                                                               const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_DIVISIONSEARCH_H
