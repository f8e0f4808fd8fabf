//===- tenon/Check/Goals/WalkEngine.h - Random walks, as an engine --------===//

#ifndef TENON_CHECK_GOALS_WALKENGINE_H
#define TENON_CHECK_GOALS_WALKENGINE_H

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Core/Search/Walk.h"

namespace tenon {

/// Creates the engine that looks for deadlock, ERROR and bad prefixes of formulas by random walks, and so can only
/// refute. In a schedule with other engines, it runs until its budget ends. Alone, it gives up after a few seconds of
/// work, or as soon as a small system shows nothing new. It also takes programs with finite data and, if chosen by
/// name, those with integers.
std::unique_ptr<Engine> walkEngine(uint64_t seed = DefaultSeed);

} // namespace tenon

#endif // TENON_CHECK_GOALS_WALKENGINE_H
