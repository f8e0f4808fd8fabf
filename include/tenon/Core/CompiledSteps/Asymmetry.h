//===- tenon/Core/CompiledSteps/Asymmetry.h - Why symmetry reduction fails -===//

#ifndef TENON_CORE_COMPILEDSTEPS_ASYMMETRY_H
#define TENON_CORE_COMPILEDSTEPS_ASYMMETRY_H

#include "tenon/Core/CompiledSteps/StepPlan.h"

namespace llvm {
class SourceMgr;
} // namespace llvm

namespace tenon {

/// Two instances of a component that the pass `symmetry` could not prove interchangeable.
struct Asymmetry {
  uint32_t firstComponent = 0, secondComponent = 0;
  llvm::SMRange statement =
      {}; ///< The statement that treats the two instances differently, or invalid if their variables differ.
  bool isUndecided =
      false; ///< True if the proof gave up without finding a difference. `statement`, if valid, says where.

  /// Returns a one-line explanation for the user. `sources` may be null.
  std::string describe(const ProgramSystem &system, const llvm::SourceMgr *sources) const;
};

/// Returns the asymmetries that planning has found, at most one for each statement.
llvm::ArrayRef<Asymmetry> asymmetriesOf(const StepPlan &plan);

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_ASYMMETRY_H
