//===- tenon/Engines/AssumeGuarantee/DataRule.h - The asymmetric rule for any data -===//
//
// The rule of Frenkel, Grumberg, Pasareanu and Sheinvald, "Assume, guarantee or repair", 2022, without repairs.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_ASSUMEGUARANTEE_DATARULE_H
#define TENON_ENGINES_ASSUMEGUARANTEE_DATARULE_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Engines/AssumeGuarantee/Verifier.h"

namespace tenon {

/// Decides a question whose system or property is not a transition system, by learned assumptions. Of the options it
/// reads the split, whose first side is the checked one, `assume`, the learner, `jobs` and `certify`.
///
/// With `given` assumptions, which are components of the model, it checks both premises instead. Each is about the
/// definition that its name tells; a single one is about `options.assume`, if that is set. If a part does not keep to
/// its assumption, `unmatched` gets the place of the step that has no match. On failure it returns nullopt, and the
/// diagnostics say why.
std::optional<RuleEvidence> verifyWithData(const Question &question, Lowering &lowering, const VerifyOptions &options,
                                           llvm::ArrayRef<const ComponentModel *> given = {},
                                           llvm::SMRange *unmatched = nullptr);

} // namespace tenon

#endif // TENON_ENGINES_ASSUMEGUARANTEE_DATARULE_H
