//===- BinderFacts.h - Lazy instantiation of quantifiers and sums ---------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_BINDERFACTS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_BINDERFACTS_H

#include "FamilyState.h"

namespace tenon {

/// Represents the value of a binder (such as a quantifier or a sum) by a solver symbol. On demand, it asserts witnesses
/// for that value, and instances of the binder for single members. In every state, these constraints hold for some
/// choice of the witnesses.
class BinderFacts {
public:
  /// A callback that turns a term without free indices into one over the symbols of the state.
  using Grounding = std::function<Term(Term)>;

  /// Creates the constraints for a binder. A sum gets at most `maxWitnesses` witnesses for summands that are not 0, and
  /// as many for summands that are not 1.
  static std::unique_ptr<BinderFacts> make(Term binder, FamilyState &state, Grounding ground, unsigned maxWitnesses);
  virtual ~BinderFacts() = default;

  /// addInstances() and addWitness() add only constraints that are new and may rule out the solver's current solution.
  void addInstances(const StatePoints &members);
  virtual void addWitness() = 0;

  const Term result;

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
