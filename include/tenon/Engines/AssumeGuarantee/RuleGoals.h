//===- tenon/Engines/AssumeGuarantee/RuleGoals.h - Goals that name a rule -===//

#ifndef TENON_ENGINES_ASSUMEGUARANTEE_RULEGOALS_H
#define TENON_ENGINES_ASSUMEGUARANTEE_RULEGOALS_H

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Engines/AssumeGuarantee/Verifier.h"

namespace tenon {

/// The engine of a rule, for safety properties that are processes. The learned asymmetric rule also takes any data
/// (DataRule.h). Of the options, `rule`, `assumption`, `jobs` and `certify` play no part. It fails with UnfitSystem if
/// the rule cannot divide the system.
std::unique_ptr<Engine> ruleEngine(Rule rule, VerifyOptions options);

/// Whether the system is one process or component, so that no rule can divide it. Shared variables and buffers are no
/// parts.
bool hasSinglePart(llvm::StringRef system, const Model &model);

/// Sets Question::sides to the split of the options, if there is one and the question is one for rules. Returns false
/// after reporting an error, such as a name that the system does not have.
bool resolveSplit(Question &question, Lowering &lowering, const VerifyOptions &options);

/// A copy of a transition system with the labels of another table, and without its steps to ERROR.
LtsRef withoutFailures(const Lts &given, const std::shared_ptr<LabelTable> &table);

/// Converts a user's assumption to the labels of another table. It may be a property, which allows what it does not
/// take to ERROR, or any deterministic process without silent steps.
llvm::Expected<LtsRef> asAssumption(const Lts &given, const std::shared_ptr<LabelTable> &table);

} // namespace tenon

#endif // TENON_ENGINES_ASSUMEGUARANTEE_RULEGOALS_H
