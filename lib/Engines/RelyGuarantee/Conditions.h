//===- Conditions.h - Clauses and goals as BDDs ---------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CONDITIONS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CONDITIONS_H

#include "SymbolicSystem.h"

namespace tenon::rely {

/// A contract clause or an invariant, as BDDs over the variables of one premise.
struct Condition {
  std::string name;
  const Goal *contract = nullptr; ///< The clause's contract, or null for the goal.
  llvm::SMRange range = {};       ///< The source range. It is invalid for a clause about actions.
  Term term =
      nullptr; ///< The condition with its quantifiers unexpanded. Set only for a condition written in a contract.
  std::vector<VariableId> readVariables = {};
  Bdd allowedStates = Bdd::constant(true); ///< The states that satisfy a goal, or a clause without `old`. Such a clause
                                           ///< must hold initially, and a goal always.
  Bdd allowedSteps = Bdd::constant(true);  ///< The allowed steps. A step must preserve a clause without `old`.
  bool isInvariant = false; ///< True if the condition is known to hold before each step, so `allowedSteps` only
                            ///< requires it after the step.
  bool isAssumedUnchecked =
      false; ///< True if the proof assumes the condition without checking it. Only contract inference sets this.
};

/// Clauses that contract inference tries in place of the written ones.
struct CandidateConditions {
  std::vector<Condition> assumptions, guarantees;
};

struct PremiseConditions {
  PremiseConditions(const SymbolicSystem &symbolic, Context &context, const CandidateConditions *tried = nullptr);

  std::vector<Condition> assumptions, guarantees, goals;
  /// The assumptions about actions that the contracts of parts make, each with the index of the assuming ContractCopy.
  std::vector<std::pair<uint32_t, Condition>> actionAssumptions;
  bool clausesReadLocalVariables = false; ///< True if a clause reads a variable that is not shared.
};

Bdd statesSatisfyingAll(llvm::ArrayRef<Condition> conditions);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CONDITIONS_H
