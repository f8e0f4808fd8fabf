//===- PremisePlan.h - A premise and its parts, before BDD encoding -------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_PREMISEPLAN_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_PREMISEPLAN_H

#include "Conditions.h"

namespace tenon::rely {

/// The programs and clauses of a premise, and those of its parts. The BDD variable order depends on all of them.
struct PremisePlan {
  /// Lowers the subject and its parts. Some parts may be missing if the context has stopped.
  PremisePlan(Subject given, Context &context, llvm::ArrayRef<ProgramVariable> around = {});

  const Subject original;
  Subject subject; ///< The original, plus the variables that the clauses need.
  PremisePrograms lowered;
  std::vector<std::shared_ptr<PremisePlan>> parts; ///< Equal copies share one plan.
  std::vector<uint32_t> partNumbers;               ///< For each copy, its index in `parts`.
  std::optional<CandidateConditions> candidateConditions;

  /// Returns true if a variable of a copy changes only in steps that the copy's premise has.
  bool canTrack(uint32_t copy, VariableId own) const;
  /// Returns the variables of copies that their clauses or the goal read, in the form of Subject::tracked.
  std::set<std::pair<uint32_t, VariableId>> observedVariables() const;
  /// Returns the subject with all trackable observedVariables() tracked, or nullopt if that adds none.
  std::optional<Subject> refinedSubject() const;

private:
  void trackVariablesOfPeers(Context &context);
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_PREMISEPLAN_H
