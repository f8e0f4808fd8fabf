//===- tenon/Engines/Counting/CountingEngine.h - Counting as an engine ----===//

#ifndef TENON_ENGINES_COUNTING_COUNTINGENGINE_H
#define TENON_ENGINES_COUNTING_COUNTINGENGINE_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

/// Creates the engine that proves deadlock freedom, safety and formulas about finite prefixes by proveByCounting(). It
/// never finds a violation. Without a proof it fails with an obstacle, so that the other engines get the task.
std::unique_ptr<Engine> countingEngine();

} // namespace tenon

#endif // TENON_ENGINES_COUNTING_COUNTINGENGINE_H
