//===- FactoredGuards.h - Guards that test each condition once ------------===//
//
// A step can fail in many places, and the condition for each begins with all that the step has tested before. Taken one
// by one, these cost much even in a state in which the first test is false.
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

  /// The same condition with `a && (b || c)` for `a && b || a && c`, wherever cases begin alike.
  Term factored(Term condition);
  /// The factored condition that some case holds. Each case is a conjunction.
  Term disjunctionOf(llvm::ArrayRef<llvm::ArrayRef<Term>> cases);

private:
  TermContext &terms;
  llvm::DenseMap<Term, Term> results;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_FACTOREDGUARDS_H
