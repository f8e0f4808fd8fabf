//===- tenon/Check/Goals/Apart.h - An engine's work in a process of its own -===//

#ifndef TENON_CHECK_GOALS_APART_H
#define TENON_CHECK_GOALS_APART_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

/// Calls `work` in a worker process, and returns its bytes (Support/Parcel.h). They are empty if the worker crashes, or
/// if the budget ends before it answers. Without Task::startWorker or a free process, `work` runs in the calling
/// thread.
///
/// What the work spends and tells of its progress goes to `budget`, and the worker is paused while other engines have
/// their turns. Processor time is charged as well, as far as it exceeds three times the counted work and a short start.
/// So work that counts nothing still takes turns, and the course of work that counts well depends on no clock.
std::string runApart(const Task &task, const Budget &budget,
                     llvm::function_ref<std::string(const Budget &, bool isInWorker)> work);

} // namespace tenon

#endif // TENON_CHECK_GOALS_APART_H
