//===- ScheduleLog.h - The log of the engine schedule ---------------------===//

#ifndef TENON_LIB_CHECK_GOALS_SCHEDULELOG_H
#define TENON_LIB_CHECK_GOALS_SCHEDULELOG_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon::detail {

/// The log of one task (Support/Log.h). Each line begins with the task's number, because an engine may have subtasks
/// whose lines are interleaved. The tasks of a process are numbered from 1.
class ScheduleLog {
public:
  /// Writes the line that says what the task is.
  explicit ScheduleLog(const Task &task);

  /// Calls `line` only if the log is switched on.
  void write(llvm::function_ref<std::string()> line) const;

private:
  unsigned taskNumber = 0; ///< The task's number, or 0 if the log is off.
};

/// Formats work in milliseconds, as in `12.5 ms`.
std::string describeWork(double work);
/// Describes what a task looks for, as in `ERROR and deadlock`.
std::string describeAim(const Task &task);
/// Describes the verdict, or why there is none.
std::string describeOutcome(const Finding &finding);

} // namespace tenon::detail

#endif // TENON_LIB_CHECK_GOALS_SCHEDULELOG_H
