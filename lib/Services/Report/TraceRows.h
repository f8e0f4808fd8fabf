//===- TraceRows.h - What a trace says about each step --------------------===//

#ifndef TENON_LIB_SERVICES_REPORT_TRACEROWS_H
#define TENON_LIB_SERVICES_REPORT_TRACEROWS_H

#include "tenon/Check/Runs/Run.h"

namespace tenon {

/// One step, or several of one source line. Any of the texts may be empty.
struct TraceRow {
  /// The deed and the effects without what the other rows tell too, which are the reads and the contents of buffers.
  struct Brief {
    std::string deed, effects;
  };

  size_t step = 0;     ///< The position of the step whose number it has.
  std::string thread;  ///< Among processes, these are all that take part.
  std::string place;   ///< `line 4`
  std::string deed;    ///< The statement with what it reads, or the action.
  std::string effects; ///< The fluents that hold afterwards, the new values, and the partners of a statement.
  std::optional<Brief> brief = {}; ///< A folded row with new values has it, for the case that it is too long.
  bool continuesLine = false;      ///< It is folded, and may be joined to the row before.
  size_t omittedSteps = 0;         ///< The row of a summary step has only this number.
};

/// Whether a run is told by statements of threads, and not only by the actions of processes.
bool hasStatements(const Run &run);

/// A row for each of these steps of a run. Unless they are `verbose`, rows leave out the variables of the library and
/// what their statement says already.
std::vector<TraceRow> rowsOfSteps(const Run &run, llvm::ArrayRef<Run::Step> steps, bool verbose);

/// The rows without the bookkeeping, in which the steps of one statement have become one if nothing comes between them.
/// The first row of each round of a loop tells the counter.
std::vector<TraceRow> foldedRows(const Run &run, llvm::ArrayRef<Run::Step> steps);

} // namespace tenon

#endif // TENON_LIB_SERVICES_REPORT_TRACEROWS_H
