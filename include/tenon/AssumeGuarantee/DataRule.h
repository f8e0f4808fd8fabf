//===- tenon/AssumeGuarantee/DataRule.h - The asymmetric rule for any data ===//
//
// The rule of Frenkel, Grumberg, Pasareanu and Sheinvald, "Assume, guarantee or repair", 2022, without repairs.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ASSUMEGUARANTEE_DATARULE_H
#define TENON_ASSUMEGUARANTEE_DATARULE_H

#include "tenon/Check/Checker.h"
#include "tenon/Learn/Learner.h"

namespace tenon {

struct DataRuleOptions {
  std::vector<std::string> split = {}; ///< The sides, each with its names joined by `+`. The first is the checked one.
  std::string assume = {};             ///< What the assumptions are about, if not about all other sides.
  LearnerKind learner = LearnerKind::ObservationTable;
  ConstraintReading reading = ConstraintReading::Urgent;
  unsigned jobs = 1;
  bool certify = false;
};

/// Answers goals `using asym-learn` whose system or property is not a transition system.
GoalRunner dataRuleRunner(DataRuleOptions options);

/// Checks both premises of the goal with these assumptions, which are components of the model. Each is about the
/// definition that its name tells; a single one is about `options.assume`, if that is given. On failure it returns
/// nullopt, and the diagnostics say why.
std::optional<CheckResult> checkAssumptions(const Goal &goal, llvm::ArrayRef<const ComponentModel *> assumptions,
                                            Lowering &lowering, const DataRuleOptions &options);

} // namespace tenon

#endif // TENON_ASSUMEGUARANTEE_DATARULE_H
