//===- Conditions.h - Clauses and goals as BDDs ---------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CONDITIONS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CONDITIONS_H

#include "SymbolicSystem.h"

namespace tenon::rely {

/// A clause or an invariant, as BDDs over the cells of one premise.
struct Condition {
  std::string name;
  const Goal *contract = nullptr; ///< The clause's contract, or null for the goal.
  llvm::SMRange range = {};       ///< Invalid for a clause about actions.
  Term term = nullptr;            ///< The term with its binders. Set only for a condition written in a contract.
  std::vector<VariableId> reads = {};
  Bdd states = Bdd::of(true); ///< Must hold initially for a clause without `old`, and always for a goal.
  Bdd steps = Bdd::of(true);  ///< The allowed steps. A step must preserve a clause without `old`.
  bool isInvariant = false;   ///< True if it always holds before a step, so `steps` only says that it holds afterwards.
  bool isTrusted = false;     ///< True if the proof assumes it without checking. Only contract inference sets this.
};

/// Conditions that replace the written ones.
struct CandidateConditions {
  std::vector<Condition> assumptions, guarantees;
};

struct Conditions {
  Conditions(const SymbolicSystem &symbolic, Context &context, const CandidateConditions *tried = nullptr);

  std::vector<Condition> assumptions, guarantees, goals;
  /// The assumptions that copies make about actions, each with the index of its copy.
  std::vector<std::pair<uint32_t, Condition>> actionAssumptions;
  bool readOwnVariables = false; ///< True if a clause's condition reads a variable of the subject's own.
};

Bdd statesOfAll(llvm::ArrayRef<Condition> conditions);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CONDITIONS_H
