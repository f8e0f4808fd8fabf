//===- ScheduleLog.h - The words of the schedule's log --------------------===//

#ifndef TENON_LIB_CHECK_GOALS_SCHEDULELOG_H
#define TENON_LIB_CHECK_GOALS_SCHEDULELOG_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon::detail {

/// The log of one task (Support/Log.h). Its lines begin with the number of the task, because an engine may have tasks
/// of its own, whose lines then stand in between. The tasks of a process are counted from 1.
class ScheduleLog {
public:
  /// Writes the line that says what the task is.
  explicit ScheduleLog(const Task &task);

  /// Calls `line` only if the log is switched on.
  void write(llvm::function_ref<std::string()> line) const;

private:
  unsigned number = 0; ///< It is 0 if the log is off.
};

/// Work in milliseconds, as in `12.5 ms`.
std::string describeWork(double work);
/// What is looked for, as in `ERROR and deadlock`.
std::string describeAim(const Task &task);
/// The verdict, or why there is none.
std::string describeOutcome(const Finding &finding);

} // namespace tenon::detail

#endif // TENON_LIB_CHECK_GOALS_SCHEDULELOG_H
