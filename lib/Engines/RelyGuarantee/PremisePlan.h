//===- PremisePlan.h - A premise and its parts, before any diagram --------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_PREMISEPLAN_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_PREMISEPLAN_H

#include "Conditions.h"

namespace tenon::rely {

/// The programs and clauses of a premise, and those of its parts. The order of the bits depends on all of them.
struct PremisePlan {
  /// Lowers the subject and its parts. The plan may lack some if the context has stopped.
  PremisePlan(Subject given, Context &context, llvm::ArrayRef<ProgramVariable> around = {});

  const Subject original;
  Subject subject; ///< It has the variables that the clauses need.
  Cast cast;
  std::vector<std::shared_ptr<PremisePlan>> parts; ///< Equal copies have one.
  std::vector<uint32_t> partNumbers;               ///< By copy.
  std::optional<TriedConditions> tried;

  /// Whether a variable of a copy changes only in steps that the copy's premise has.
  bool canTrack(uint32_t copy, VariableId own) const;
  /// The variables of copies that their clauses or the goal read, as Subject::tracked has them.
  std::set<std::pair<uint32_t, VariableId>> observedVariables() const;
  /// The subject with all of these tracked that can be, unless that adds none.
  std::optional<Subject> finerSubject() const;

private:
  void trackVariablesOfPeers(Context &context);
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_PREMISEPLAN_H
