//===- tenon/Check/Goals/SourceRuns.h - Replaying runs in the reference interpreter -===//

#ifndef TENON_CHECK_GOALS_SOURCERUNS_H
#define TENON_CHECK_GOALS_SOURCERUNS_H

#include "tenon/Check/Goals/Coverage.h"
#include "tenon/Check/Goals/SourceSteps.h"

namespace tenon {

/// A run of a translated system, without its user-visible description.
struct RawRun {
  std::vector<DataValue> initialValues;
  InternedVector<ConcreteMove> moves;
};

/// Replays a run of `programs`, which are the translation of `system`, with reference::replay(). Returns nullopt if the
/// reference interpreter does not support the system or gives up.
std::optional<reference::Replay> replayInInterpreter(const SystemModel &system, Lowering &lowering,
                                                     const ProgramSystem &programs, const RawRun &run,
                                                     reference::SystemOptions options = {},
                                                     llvm::function_ref<void(const reference::Step &)> onStep = {});

/// Returns a definition flattened to its process and component instances, as the reference interpreter needs it. This
/// also works for definitions without data.
std::optional<SystemModel> instancesForInterpreter(llvm::StringRef name, Lowering &lowering);

/// Finds the parts of the source that none of these runs exercises, in time linear in their lengths.
Coverage coverageOfRuns(const SystemModel &system, Lowering &lowering, const ProgramSystem &programs,
                        llvm::ArrayRef<RawRun> runs);

} // namespace tenon

#endif // TENON_CHECK_GOALS_SOURCERUNS_H
