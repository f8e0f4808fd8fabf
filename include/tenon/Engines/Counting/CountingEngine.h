//===- tenon/Engines/Counting/CountingEngine.h - Counting as an engine ----===//

#ifndef TENON_ENGINES_COUNTING_COUNTINGENGINE_H
#define TENON_ENGINES_COUNTING_COUNTINGENGINE_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

/// Creates the engine that proves deadlock freedom, safety and LTL safety formulas by proveByCounting(). The engine
/// never finds a violation. If it finds no proof, it returns an error with the reason, so that the other engines get
/// the task.
std::unique_ptr<Engine> countingEngine();

} // namespace tenon

#endif // TENON_ENGINES_COUNTING_COUNTINGENGINE_H
