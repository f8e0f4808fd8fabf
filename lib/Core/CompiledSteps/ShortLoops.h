//===- ShortLoops.h - Loops that are quicker without the loop -------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_SHORTLOOPS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_SHORTLOOPS_H

#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Writes out the binders of steps that go over a few numbers, and not over a set. Constant indices pick their elements
/// at once, and instances can share their parts. The terms grow by a small factor at most.
class ShortLoopUnroller {
public:
  explicit ShortLoopUnroller(const ProgramSystem &system) : system(system) {}
  void unroll(SystemStep &step);

private:
  Term unrolled(Term term);
  /// The term with its binders written out, or null if one of them is not short.
  Term writtenOut(Term binder);

  const ProgramSystem &system;
  RangeSimplifier ranges{system.variables, *system.terms};
  llvm::DenseMap<Term, Term> results;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_SHORTLOOPS_H
