//===- tenon/Check/Runs/AccessText.h - One side of a data race ------------===//

#ifndef TENON_CHECK_RUNS_ACCESSTEXT_H
#define TENON_CHECK_RUNS_ACCESSTEXT_H

#include "tenon/Check/Runs/Run.h"

namespace tenon {

/// Describes one access of a data race. The first line gives the thread, operation, location and locks. One line
/// follows for each call on the thread's call stack.
std::vector<std::string> describeAccess(const Run::RacingAccess &access, const Run &run);

} // namespace tenon

#endif // TENON_CHECK_RUNS_ACCESSTEXT_H
