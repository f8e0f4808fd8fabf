//===- ClauseText.h - Prints inferred clauses as source text --------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CLAUSETEXT_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CLAUSETEXT_H

#include "DraftAtoms.h"

namespace tenon::rely {

struct Literal {
  enum class Time : uint8_t {
    Old, ///< The atom is read before the step.
    Current,
    BothStates, ///< The atom itself contains `old`.
  };
  uint32_t atom = 0;
  Time time = Time::Current;
  bool isPositive = true;
};

/// A disjunction of literals.
using DraftClause = llvm::SmallVector<Literal, 3>;

/// Returns true if the clause has no `old`.
inline bool isStatePredicate(const DraftClause &clause) {
  return llvm::all_of(clause, [](Literal literal) { return literal.time == Literal::Time::Current; });
}

/// Prints the list that follows `assumes` or `guarantees`. Clauses are printed as implications, and those with the same
/// antecedent are merged.
std::string textOfClauses(llvm::ArrayRef<DraftClause> clauses, llvm::ArrayRef<Atom> atoms);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CLAUSETEXT_H
