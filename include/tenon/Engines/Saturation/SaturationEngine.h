//===- tenon/Engines/Saturation/SaturationEngine.h - Saturation as an engine -===//

#ifndef TENON_ENGINES_SATURATION_SATURATIONENGINE_H
#define TENON_ENGINES_SATURATION_SATURATIONENGINE_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

/// Decides deadlock, safety, progress and formulas about prefixes by the searches of Saturation.h, also under priority.
/// It also decides deadlock and safety of programs with finite data.
std::unique_ptr<Engine> saturationEngine();

} // namespace tenon

#endif // TENON_ENGINES_SATURATION_SATURATIONENGINE_H
