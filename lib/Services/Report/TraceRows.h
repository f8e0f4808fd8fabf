//===- TraceRows.h - The rows of a printed trace --------------------------===//

#ifndef TENON_LIB_SERVICES_REPORT_TRACEROWS_H
#define TENON_LIB_SERVICES_REPORT_TRACEROWS_H

#include "tenon/Check/Runs/Run.h"

namespace tenon {

/// One step, or several of one source line. Any of the texts may be empty.
struct TraceRow {
  /// Shorter texts, without what other rows also show: the reads and the contents of buffers.
  struct Brief {
    std::string actionText, effects;
  };

  size_t step = 0;        ///< The index of the step whose number the row shows.
  std::string thread;     ///< The thread, or in a system of processes all that take part.
  std::string place;      ///< The source line, such as `line 4`.
  std::string actionText; ///< The statement with what it reads, or the action.
  std::string effects;    ///< The fluents that hold afterwards, the new values, and the partners of a statement.
  std::optional<Brief> brief = {}; ///< Set for a folded row with new values, and used if the row is too long.
  bool mayJoinPrevious = false;    ///< True if the row is folded, and may be joined to the preceding one.
  size_t omittedSteps = 0; ///< The number of omitted steps that the row summarizes. Such a row has nothing else.
};

/// Returns true if a run is shown as statements of threads, and not only as actions of processes.
bool hasStatements(const Run &run);

/// Returns a row for each of these steps of a run. Unless `verbose` is set, rows omit the library's variables and what
/// their statement already says.
std::vector<TraceRow> rowsOfSteps(const Run &run, llvm::ArrayRef<Run::Step> steps, bool verbose);

/// Returns the rows without bookkeeping steps, with consecutive steps of one statement folded into one row. The first
/// row of each loop iteration shows the counter.
std::vector<TraceRow> foldedRows(const Run &run, llvm::ArrayRef<Run::Step> steps);

} // namespace tenon

#endif // TENON_LIB_SERVICES_REPORT_TRACEROWS_H
