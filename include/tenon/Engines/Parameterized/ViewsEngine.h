//===- tenon/Engines/Parameterized/ViewsEngine.h - Views for one large N --===//

#ifndef TENON_ENGINES_PARAMETERIZED_VIEWSENGINE_H
#define TENON_ENGINES_PARAMETERIZED_VIEWSENGINE_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

constexpr llvm::StringLiteral ViewsMethod = "views";

/// Creates the engine that proves safety by view abstraction (SizeProver), if a constant gives the number of threads or
/// instances. The task must have SafetyAim::impliedByProperties. The cost does not depend on the number of threads. If
/// the engine finds no proof, it returns an error with the reason, so that the other engines get the task.
///
/// The engine table has one such engine for each `input`, because the schedule runs no network engine on unbounded
/// data. The one for networks has the method's name, and also accepts programs if the user selects it.
std::unique_ptr<Engine> viewsEngine(Engine::Input input);

} // namespace tenon

#endif // TENON_ENGINES_PARAMETERIZED_VIEWSENGINE_H
