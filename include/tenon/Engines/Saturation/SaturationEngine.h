//===- tenon/Engines/Saturation/SaturationEngine.h - Saturation as an engine -===//

#ifndef TENON_ENGINES_SATURATION_SATURATIONENGINE_H
#define TENON_ENGINES_SATURATION_SATURATIONENGINE_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

/// Decides deadlock, safety, progress and formulas about prefixes by the searches of Saturation.h, also under priority.
/// It also decides deadlock and safety of programs with finite data.
std::unique_ptr<Engine> saturationEngine();

/// Proves that no thread of a system with finite data gets stuck, and gives the counts. There is no result if the
/// method does not apply, if the system can reach ERROR, if some thread may be stuck, or if the budget ends.
std::optional<SearchStatistics> saturateThreads(const SystemModel &system, Lowering &lowering, const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_SATURATION_SATURATIONENGINE_H
