//===- tenon/Engines/Saturation/SaturationEngine.h - Saturation as an engine -===//

#ifndef TENON_ENGINES_SATURATION_SATURATIONENGINE_H
#define TENON_ENGINES_SATURATION_SATURATIONENGINE_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

/// Creates the engine that decides deadlock, safety, progress and LTL safety formulas by the searches of Saturation.h,
/// also with action priorities. It also decides deadlock and safety of programs with finite data.
std::unique_ptr<Engine> saturationEngine();

/// Proves by saturation that no thread of a system with finite data gets stuck, and returns the numbers of states and
/// transitions. Returns nullopt if the method does not apply, the system can reach ERROR, some thread may get stuck, or
/// the budget runs out.
std::optional<SearchStatistics> proveStuckFreeBySaturation(const SystemModel &system, Lowering &lowering,
                                                           const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_SATURATION_SATURATIONENGINE_H
