//===- tenon/Engines/Parameterized/ViewsEngine.h - Views for one large N --===//

#ifndef TENON_ENGINES_PARAMETERIZED_VIEWSENGINE_H
#define TENON_ENGINES_PARAMETERIZED_VIEWSENGINE_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

constexpr llvm::StringLiteral ViewsMethod = "views";

/// Proves a task with Task::followsFrom by a SizeProver, if a constant gives the number of threads or copies. Its cost
/// does not depend on that number. Without a proof it fails with the reason, so that the other engines get the task.
///
/// The schedule keeps engines for networks away from unbounded data, so the table has one for each `input`. That for
/// networks has the name, and also takes programs when it is asked for.
std::unique_ptr<Engine> viewsEngine(Engine::Input input);

} // namespace tenon

#endif // TENON_ENGINES_PARAMETERIZED_VIEWSENGINE_H
