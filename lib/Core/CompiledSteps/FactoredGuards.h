//===- FactoredGuards.h - Guards that test each condition once ------------===//
//
// A step can fail at many points, and the condition for each repeats all that the step has tested before. Evaluated one
// by one, these conditions are expensive even in a state in which the first test is false.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_FACTOREDGUARDS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_FACTOREDGUARDS_H

#include "tenon/Core/Program/Term.h"

#include "llvm/ADT/DenseMap.h"

namespace tenon {

class GuardFactorizer {
public:
  explicit GuardFactorizer(TermContext &context) : terms(context) {}

  /// Returns an equivalent condition with common prefixes factored out: `a && b || a && c` becomes `a && (b || c)`.
  Term factored(Term condition);
  /// Returns the factored disjunction of the cases, each of which is a conjunction.
  Term factoredDisjunctionOf(llvm::ArrayRef<llvm::ArrayRef<Term>> cases);

private:
  TermContext &terms;
  llvm::DenseMap<Term, Term> factoredTermCache;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_FACTOREDGUARDS_H
