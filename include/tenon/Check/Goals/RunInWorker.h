//===- tenon/Check/Goals/RunInWorker.h - Running an engine's work in a worker process -===//

#ifndef TENON_CHECK_GOALS_RUNINWORKER_H
#define TENON_CHECK_GOALS_RUNINWORKER_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

/// Calls `work` in a worker process, and returns its serialized result (Support/Parcel.h). The result is empty if the
/// worker crashes or the budget ends first. Without Scheduling::startWorker or a free process, `work` runs in the
/// calling thread.
///
/// The work units that the worker counts, and its progress reports, go to `budget`. The worker is paused during the
/// turns of other engines. Its processor time is charged too, as far as it exceeds three times the counted work plus a
/// short startup allowance. So a worker that counts nothing still takes turns, and one that counts accurately is
/// scheduled deterministically.
std::string runInWorker(const Task &task, const Budget &budget,
                        llvm::function_ref<std::string(const Budget &, bool isInWorker)> work);

} // namespace tenon

#endif // TENON_CHECK_GOALS_RUNINWORKER_H
