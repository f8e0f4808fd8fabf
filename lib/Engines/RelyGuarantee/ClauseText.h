//===- ClauseText.h - Inferred clauses as source --------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CLAUSETEXT_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CLAUSETEXT_H

#include "DraftAtoms.h"

namespace tenon::rely {

struct Literal {
  enum class Time : uint8_t {
    Old, ///< The atom is read before the step.
    Now,
    Step, ///< The atom has `old` itself.
  };
  uint32_t atom = 0;
  Time time = Time::Now;
  bool isPositive = true;
};

/// A disjunction.
using DraftClause = llvm::SmallVector<Literal, 3>;

/// Such a clause has no `old`.
inline bool isAboutStates(const DraftClause &clause) {
  return llvm::all_of(clause, [](Literal literal) { return literal.time == Literal::Time::Now; });
}

/// The list behind `assumes` or `guarantees`. Clauses are written as implications, and those with the same premise as
/// one.
std::string textOfClauses(llvm::ArrayRef<DraftClause> clauses, llvm::ArrayRef<Atom> atoms);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CLAUSETEXT_H
