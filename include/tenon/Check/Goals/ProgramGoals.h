//===- tenon/Check/Goals/ProgramGoals.h - Questions about data ------------===//

#ifndef TENON_CHECK_GOALS_PROGRAMGOALS_H
#define TENON_CHECK_GOALS_PROGRAMGOALS_H

#include "tenon/Check/Goals/Engine.h"

#include "llvm/Support/SourceMgr.h"

namespace tenon {

/// Whether a system uses operations, buffers or other extended features of components. Its default checks then differ
/// from LTSA's. For example, messages need not recur.
bool usesProtocolFeatures(const Model &model, llvm::StringRef system);

/// The direct search uses the components' LTSs if building them takes at most this much work, because counterexamples
/// then have the labels that `tenon lts` shows. Otherwise it searches the programs.
constexpr Work MaxComponentLtsWork = 40 * WorkPerMillisecond;

/// Whether deadlock or safety is to be decided on programs with variables. If not, a network of LTSs is used, as for
/// systems without data and for methods that need LTSs.
bool shouldUsePrograms(const Question &question, Lowering &lowering);

/// Whether shouldUsePrograms() has found that one component in isolation, such as a buffer, is larger than the whole
/// system.
bool hasOversizedComponent(llvm::StringRef system, Lowering &lowering);

/// Lowers a question's system to programs, with the property as their monitor. ProgramAction::choices are not expanded.
Lowered<ProgramSystem> lowerPrograms(const Question &question, Lowering &lowering, bool defersInitialStates = false);

/// Returns the sources in which an engine can look up lines. Null without a model, or if other engines may run
/// concurrently.
const llvm::SourceMgr *sourceManagerOf(const Task &task);

} // namespace tenon

#endif // TENON_CHECK_GOALS_PROGRAMGOALS_H
