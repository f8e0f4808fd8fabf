//===- TraceRows.h - The rows of a printed trace --------------------------===//

#ifndef TENON_LIB_SERVICES_REPORT_TRACEROWS_H
#define TENON_LIB_SERVICES_REPORT_TRACEROWS_H

#include "tenon/Check/Runs/Run.h"

namespace tenon {

/// One row of a printed trace. It shows one step, or several steps of the same source line. Any of the texts may be
/// empty.
struct TraceRow {
  /// A shorter form of a row's texts, without the values read and the contents of buffers, which other rows also show.
  struct ShortForm {
    std::string actionText, effects;
  };

  size_t step = 0;    ///< The index of the step whose number the row shows.
  std::string thread; ///< The thread that takes the step, or in a system of FSP processes all that synchronize in it.
  std::string sourceLineText; ///< The source line, such as `line 4`.
  std::string actionText;     ///< The statement and the values that it reads, or else the action.
  std::string effects;        ///< The fluents that hold after the step, the assigned values, and the other threads that
                              ///< synchronize in it.
  std::optional<ShortForm> shortForm =
      {}; ///< Used if the row is too long. Set only in an abbreviated trace, for a row with `effects`.
  bool mayJoinPrevious =
      false; ///< True if this row may be merged into the previous one, which has the same thread and source line.
  size_t omittedStepCount = 0; ///< If nonzero, the row is only a placeholder for this many omitted steps.
};

/// Returns true if a run is shown as statements of threads, and not only as actions of processes.
bool hasStatements(const Run &run);

/// Returns a row for each of these steps of a run. Unless `verbose` is set, a row omits the variables of built-in
/// libraries, and values that are evident from its statement.
std::vector<TraceRow> rowsOfSteps(const Run &run, llvm::ArrayRef<Run::Step> steps, bool verbose);

/// Returns the rows of an abbreviated trace. Bookkeeping steps, such as thread starts and loop counter updates, are
/// dropped, and consecutive steps of one statement share a row. The first row of each loop iteration shows the loop
/// counter.
std::vector<TraceRow> abbreviatedRows(const Run &run, llvm::ArrayRef<Run::Step> steps);

} // namespace tenon

#endif // TENON_LIB_SERVICES_REPORT_TRACEROWS_H
