//===- BinderFacts.h - Lazy instantiation of quantifiers and sums ---------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_BINDERFACTS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_BINDERFACTS_H

#include "FamilyState.h"

namespace tenon {

/// Replaces a binder (a quantifier, sum, minimum or similar) by a solver symbol, and constrains that symbol on demand:
/// by instantiating the binder for single threads, and by introducing witness indices. The constraints are sound,
/// because in every state they hold for some choice of the witnesses.
class BinderFacts {
public:
  /// A callback that translates a term without free index variables into a term over the solver symbols of the
  /// FamilyState.
  using Grounding = std::function<Term(Term)>;

  /// Creates the constraints for a binder. For a sum, at most `maxWitnesses` witness indices are introduced for
  /// summands other than 0, and as many for summands other than 1.
  static std::unique_ptr<BinderFacts> make(Term binder, FamilyState &state, Grounding ground, unsigned maxWitnesses);
  virtual ~BinderFacts() = default;

  /// addInstances() and addWitness() add only constraints that are new and may rule out the solver's current solution.
  void addInstances(const SymbolicThreads &members);
  virtual void addWitness() = 0;

  const Term resultSymbol;

protected:
  BinderFacts(Term binder, FamilyState &state, Grounding grounding);
  virtual void addInstance(Term index) = 0;
  Term isInRange(Term index) const { return terms.andOf({terms.lessEqual(low, index), terms.lessEqual(index, high)}); }
  Term instantiatedAt(Term part, Term index) const { return ground(terms.instantiate(part, parts.index, index)); }

  FamilyState &state;
  TermContext &terms;
  const Grounding ground;
  const Term binder;
  const BinderParts parts;
  const Term low, high;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_BINDERFACTS_H
