//===- tenon/Check/Goals/ProgramGoals.h - Questions about data ------------===//

#ifndef TENON_CHECK_GOALS_PROGRAMGOALS_H
#define TENON_CHECK_GOALS_PROGRAMGOALS_H

#include "tenon/Check/Goals/Engine.h"

#include "llvm/Support/SourceMgr.h"

namespace tenon {

/// Whether a system uses operations, buffers or the like. Its default checks are then those that suit a protocol.
bool isProtocol(const Model &model, llvm::StringRef system);

/// The direct search uses the LTSs of the components if building them takes at most this much work, because a run then
/// has the labels that `tenon lts` shows. Otherwise it uses the compiled steps.
constexpr Work MaxComponentLtsWork = 40 * WorkPerMillisecond;

/// Whether deadlock or safety is to be decided on programs. Transition systems are for systems without data, and
/// for the methods that need them.
bool shouldUsePrograms(const Question &question, Lowering &lowering);

/// Whether shouldUsePrograms() has found that a buffer or provider by itself is larger than the whole system.
bool hasOversizedComponent(llvm::StringRef system, Lowering &lowering);

/// Lowers a question's system to programs, with the property as their monitor. ProgramAction::choices are not expanded.
Lowered<ProgramSystem> lowerPrograms(const Question &question, Lowering &lowering, bool isHasty = false);

/// Returns the sources in which an engine can look up lines. Null without a model, or if other engines may run
/// concurrently.
const llvm::SourceMgr *sourcesOf(const Task &task);

} // namespace tenon

#endif // TENON_CHECK_GOALS_PROGRAMGOALS_H
