//===- BinderFacts.h - Quantifiers and sums, for a solver -----------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_BINDERFACTS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_BINDERFACTS_H

#include "FamilyState.h"

namespace tenon {

/// Gives a symbol to the value of a binder. On demand, it names witnesses for that value, and says what it means for a
/// member. In each state, all these facts are true for some choice of the witnesses.
class BinderFacts {
public:
  /// Turns a term without free indices into one over the symbols of the state.
  using Grounding = std::function<Term(Term)>;

  /// A sum gets at most `maxWitnesses` summands that are not 0, and as many that are not 1.
  static std::unique_ptr<BinderFacts> make(Term binder, FamilyState &state, Grounding ground, unsigned maxWitnesses);
  virtual ~BinderFacts() = default;

  /// Each of these adds only what it has not added before, and what may rule out the present solution.
  void addInstances(const StatePoints &members);
  virtual void addWitness() = 0;

  const Term result;

protected:
  BinderFacts(Term binder, FamilyState &state, Grounding grounding);
  virtual void addInstance(Term index) = 0;
  Term isInRange(Term index) const { return terms.andOf({terms.lessEqual(low, index), terms.lessEqual(index, high)}); }
  Term at(Term part, Term index) const { return ground(terms.instantiate(part, parts.index, index)); }

  FamilyState &state;
  TermContext &terms;
  const Grounding ground;
  const Term binder;
  const BinderParts parts;
  const Term low, high;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_BINDERFACTS_H
