//===- Conditions.h - Clauses and goals as diagrams -----------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CONDITIONS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CONDITIONS_H

#include "Scene.h"

namespace tenon::rely {

/// A clause or an invariant, over the cells of one scene.
struct Condition {
  std::string name;
  const Goal *contract = nullptr; ///< It is null for the goal.
  llvm::SMRange range = {};       ///< It is not valid for a clause about actions.
  Term term = nullptr;            ///< Only a written condition of a contract has one. It keeps its binders.
  std::vector<VariableId> reads = {};
  Bdd states = Bdd::of(true); ///< A clause without `old` has to hold at the start, and a goal everywhere.
  Bdd steps = Bdd::of(true);  ///< A step has to keep a clause without `old` true, if it was.
  bool isLasting = false;     ///< It is always true before a step, so `steps` only says that it is true afterwards.
  bool isTrusted = false;     ///< The proof relies on it, and does not check it. Only the search for drafts has these.
};

/// Conditions that take the place of the written ones.
struct TriedConditions {
  std::vector<Condition> assumptions, guarantees;
};

struct Conditions {
  Conditions(const Scene &scene, Context &context, const TriedConditions *tried = nullptr);

  std::vector<Condition> assumptions, guarantees, goals;
  /// What the copies with these numbers assume about actions.
  std::vector<std::pair<uint32_t, Condition>> awaited;
  bool readOwnVariables = false; ///< A condition in a clause does.
};

Bdd statesOfAll(llvm::ArrayRef<Condition> conditions);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CONDITIONS_H
