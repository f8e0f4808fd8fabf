//===- DraftAtoms.h - What inferred clauses are made of -------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_DRAFTATOMS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_DRAFTATOMS_H

#include "tenon/Engines/Views/ViewFixpoint.h"
#include "tenon/Lower/Lower.h"

#include <set>

namespace tenon::rely {

/// A system with the views from which its contracts are drafted.
struct ViewedSystem {
  const SystemModel &source;
  const ProgramSystem &programs;
  ViewGraph graph;

  /// The numbers that a variable has in the views.
  std::set<int64_t> valuesOf(VariableId id) const;
};

/// A condition without connectives, as a clause would write it.
struct Atom {
  std::string text;
  bool isNamed = false; ///< It is the name of an invariant, and can only be a clause by itself.
};

/// Whether a clause of its own component can name the variable.
bool isNameable(const VariableModel &own);

/// The atoms for the contract of a definition: the tests, assignments and invariants of the model, and comparisons of
/// each variable with its old value, its bounds and the thread's parameters. Some may not be valid in that contract.
std::vector<Atom> atomsFor(llvm::StringRef definition, const ViewedSystem &system, Lowering &lowering);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_DRAFTATOMS_H
