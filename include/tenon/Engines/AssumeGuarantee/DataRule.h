//===- tenon/Engines/AssumeGuarantee/DataRule.h - Proofs with data --------===//
//
// Implements the assume-guarantee rule of Frenkel, Grumberg, Pasareanu and Sheinvald, "Assume, guarantee or repair",
// 2022, without the repair step.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_ASSUMEGUARANTEE_DATARULE_H
#define TENON_ENGINES_ASSUMEGUARANTEE_DATARULE_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Engines/AssumeGuarantee/Verifier.h"

namespace tenon {

/// Decides a question whose system or property is not a plain transition system, by learning assumptions. Uses these
/// options: the split (whose first side is the checked one), `assume`, the learner, `jobs` and `certify`.
///
/// If assumptions are `given` (as components of the model), checks both premises instead of learning. Each assumption
/// describes the definition that its name refers to; a single one describes `options.assume`, if that is set. If a part
/// violates its assumption, `unmatched` receives the source range of the step that has no match. Returns nullopt after
/// reporting a diagnostic.
std::optional<AssumeGuaranteeEvidence> verifyWithData(const Question &question, Lowering &lowering,
                                                      const VerifyOptions &options,
                                                      llvm::ArrayRef<const ComponentModel *> given = {},
                                                      llvm::SMRange *unmatched = nullptr);

} // namespace tenon

#endif // TENON_ENGINES_ASSUMEGUARANTEE_DATARULE_H
