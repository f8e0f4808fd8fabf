//===- tenon/Lower/Processes/ControlTask.h - A controller synthesis problem -===//

#ifndef TENON_LOWER_PROCESSES_CONTROLTASK_H
#define TENON_LOWER_PROCESSES_CONTROLTASK_H

#include "tenon/Core/Control/Synthesis.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// The lowered form of a composite with a `controllerSpec`.
struct ControlTask {
  const CompositeModel &composite;
  const SpecModel &spec;
  ControlProblem problem = {}; ///< The synthesis problem. Its plant is named after the composite's instance.
  /// The requirement on infinite runs, as one formula over the problem's fluents, or null.
  TemporalFormulaRef goal = {};
  std::optional<Synthesis> solution = {};

  /// Solves the problem on the first call, and warns about goals that are not reached.
  const Synthesis &solve(Lowering &lowering);
};

} // namespace tenon

#endif // TENON_LOWER_PROCESSES_CONTROLTASK_H
