//===- tenon/Check/Runs/RaceRuns.h - Runs to a data race ------------------===//

#ifndef TENON_CHECK_RUNS_RACERUNS_H
#define TENON_CHECK_RUNS_RACERUNS_H

#include "tenon/Check/Runs/Run.h"
#include "tenon/Lower/Memory/RaceSystem.h"

namespace tenon {

/// `probed` is `system` with instrumentation that goes to ERROR at a data race. Converts a run to that ERROR into a run
/// of `system` that ends in the race.
Run runToRace(const Run &found, RaceSystem probed, const std::shared_ptr<const ProgramSystem> &system,
              Lowering &lowering);

} // namespace tenon

#endif // TENON_CHECK_RUNS_RACERUNS_H
