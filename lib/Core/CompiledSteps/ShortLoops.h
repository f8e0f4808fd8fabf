//===- ShortLoops.h - Unrolling short loops -------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_SHORTLOOPS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_SHORTLOOPS_H

#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Unrolls the quantifiers and sums (binders) that range over a few numbers, and not over a set. Constant indices then
/// select their elements directly, and iterations can share subterms. The terms grow by at most a small factor.
class ShortLoopUnroller {
public:
  explicit ShortLoopUnroller(const ProgramSystem &system) : system(system) {}
  void unroll(SystemStep &step);

private:
  Term unrolled(Term term);
  /// Returns the term with its binders unrolled, or null if one of them is not short.
  Term unrolledBinders(Term binder);

  const ProgramSystem &system;
  RangeSimplifier rangeSimplifier{system.variables, *system.terms};
  llvm::DenseMap<Term, Term> unrolledTermCache;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_SHORTLOOPS_H
