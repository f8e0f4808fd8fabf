//===- tenon/Lower/ControlTask.h - A request for a controller -------------===//

#ifndef TENON_LOWER_CONTROLTASK_H
#define TENON_LOWER_CONTROLTASK_H

#include "tenon/Core/Control/Synthesis.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// A composite with a `controllerSpec`, lowered.
struct ControlTask {
  const CompositeModel &composite;
  const SpecModel &spec;
  ControlProblem problem = {}; ///< Its plant has the name of the instance.
  /// The requirement on infinite runs, as one formula over the fluents of the problem. It is null if there is none.
  TemporalFormulaRef goal = {};
  std::optional<Synthesis> solution = {};

  /// Solves the problem if that has not been done, and warns of goals that are not reached.
  const Synthesis &solve(Lowering &lowering);
};

} // namespace tenon

#endif // TENON_LOWER_CONTROLTASK_H
