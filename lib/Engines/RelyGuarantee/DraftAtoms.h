//===- DraftAtoms.h - The atoms of inferred clauses -----------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_DRAFTATOMS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_DRAFTATOMS_H

#include "tenon/Engines/Views/ViewFixpoint.h"
#include "tenon/Lower/Lower.h"

#include <set>

namespace tenon::rely {

/// A system with its thread-modular abstraction (the views, each a state of a few threads), from which contracts are
/// inferred.
struct SystemWithViews {
  const SystemModel &systemModel;
  const ProgramSystem &programs;
  ViewGraph graph;

  /// Returns the values that a variable takes in the abstraction.
  std::set<int64_t> valuesOf(VariableId id) const;
};

/// A condition without Boolean connectives, as source text for a clause.
struct Atom {
  std::string text;
  bool isInvariantName = false; ///< True for the name of an invariant, which can only form a clause on its own.
};

/// Returns true if the contract of a component can mention this variable of the component.
bool canContractMention(const VariableModel &own);

/// Returns the candidate atoms for the contract of a definition: the tests, assignments and invariants of the model,
/// and comparisons of each variable with its old value, its bounds and the thread's parameters. Some atoms may not
/// compile in that contract.
std::vector<Atom> candidateAtomsFor(llvm::StringRef definition, const SystemWithViews &system, Lowering &lowering);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_DRAFTATOMS_H
