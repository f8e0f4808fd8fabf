//===- tenon/Engines/Saturation/SaturationEngine.h - Saturation as an engine -===//

#ifndef TENON_ENGINES_SATURATION_SATURATIONENGINE_H
#define TENON_ENGINES_SATURATION_SATURATIONENGINE_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

/// Creates the engine that decides deadlock, safety, progress and formulas about finite prefixes by the searches of
/// Saturation.h, also under priority. It also decides deadlock and safety of programs with finite data.
std::unique_ptr<Engine> saturationEngine();

/// Proves that no thread of a system with finite data gets stuck, and returns the counts. Returns nullopt if the method
/// does not apply, the system can reach ERROR, some thread may get stuck, or the budget runs out.
std::optional<SearchStatistics> saturateThreads(const SystemModel &system, Lowering &lowering, const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_SATURATION_SATURATIONENGINE_H
