//===- tenon/Engines/AssumeGuarantee/RuleGoals.h - Goals that name a rule -===//

#ifndef TENON_ENGINES_ASSUMEGUARANTEE_RULEGOALS_H
#define TENON_ENGINES_ASSUMEGUARANTEE_RULEGOALS_H

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Engines/AssumeGuarantee/Verifier.h"

namespace tenon {

/// Creates the engine of an assume-guarantee rule, for assertions, invariants and property processes. `asym-learn` also
/// accepts unbounded data (DataRule.h). The options `rule`, `assumption`, `jobs` and `certify` are ignored. The engine
/// fails with UnsuitableSystem if the rule cannot decompose the system.
std::unique_ptr<Engine> ruleEngine(Rule rule, VerifyOptions options);

/// Returns true if the system is a single process or component, which no rule can decompose. Shared variables and
/// buffers do not count as parts.
bool hasSinglePart(llvm::StringRef system, const Model &model);

/// Sets Question::componentPartition to the split in the options, if there is one and assume-guarantee rules apply to
/// the question. Returns false after reporting an error, such as a name that the system does not have.
bool resolveSplit(Question &question, Lowering &lowering, const VerifyOptions &options);

/// Returns a copy of `given` that uses the label table `table` and has no transitions to ERROR.
LtsRef withoutFailures(const Lts &given, const std::shared_ptr<LabelTable> &table);

/// Converts a user's assumption to the labels of another table. The assumption may be a property, whose transitions to
/// ERROR are dropped, or any deterministic process without silent steps.
llvm::Expected<LtsRef> asAssumption(const Lts &given, const std::shared_ptr<LabelTable> &table);

} // namespace tenon

#endif // TENON_ENGINES_ASSUMEGUARANTEE_RULEGOALS_H
