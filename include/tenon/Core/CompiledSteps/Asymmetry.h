//===- tenon/Core/CompiledSteps/Asymmetry.h - Why copies are not exchanged -===//

#ifndef TENON_CORE_COMPILEDSTEPS_ASYMMETRY_H
#define TENON_CORE_COMPILEDSTEPS_ASYMMETRY_H

#include "tenon/Core/CompiledSteps/StepPlan.h"

namespace llvm {
class SourceMgr;
} // namespace llvm

namespace tenon {

/// Two copies of a component that the pass `symmetry` does not exchange.
struct Asymmetry {
  uint32_t first = 0, second = 0;
  llvm::SMRange statement = {}; ///< It tells them apart. It is invalid if their variables do.
  bool isUndecided = false;     ///< The proof has only been too hard, at that statement if there is one.

  /// A line for the user. `sources` may be null.
  std::string describe(const ProgramSystem &system, const llvm::SourceMgr *sources) const;
};

/// There is at most one for each statement.
llvm::ArrayRef<Asymmetry> asymmetriesOf(const StepPlan &plan);

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_ASYMMETRY_H
