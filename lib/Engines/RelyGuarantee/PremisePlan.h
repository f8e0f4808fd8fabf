//===- PremisePlan.h - A premise and its parts, before BDD encoding -------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_PREMISEPLAN_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_PREMISEPLAN_H

#include "Conditions.h"

namespace tenon::rely {

/// The programs and clauses of a premise, and those of its parts. The BDD variable order depends on all of them.
struct PremisePlan {
  /// Lowers the subject and its parts. Some parts may be missing if the context has stopped.
  PremisePlan(Subject given, Context &context, llvm::ArrayRef<ProgramVariable> around = {});

  const Subject originalSubject;
  Subject subject; ///< `originalSubject`, plus the variables that the clauses need.
  PremisePrograms loweredSubject;
  std::vector<std::shared_ptr<PremisePlan>>
      parts; ///< The plans of the parts that are replaced by contracts. Equal instances share one plan.
  std::vector<uint32_t> partIndexOfCopy; ///< For each ContractCopy, the index of its plan in `parts`.
  std::optional<CandidateConditions> candidateConditions;

  /// Returns true if this premise can keep a local variable of an instance in its state. That requires that the
  /// variable changes only in steps that the instance's own premise checks.
  bool canTrackVariable(uint32_t copy, VariableId own) const;
  /// Returns the instances' local variables that are tracked, or that their clauses or the goal read, as (leaf, index
  /// within the leaf).
  std::set<std::pair<uint32_t, VariableId>> observedVariables() const;
  /// Returns a more precise subject, which tracks all observedVariables() that canTrackVariable() allows, or nullopt if
  /// all are tracked already.
  std::optional<Subject> refinedSubject() const;

private:
  void trackVariablesOfPeers(Context &context);
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_PREMISEPLAN_H
