//===- tenon/Check/Runs/Receipts.h - Messages through shared containers ---===//

#ifndef TENON_CHECK_RUNS_RECEIPTS_H
#define TENON_CHECK_RUNS_RECEIPTS_H

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "tenon/Check/Runs/Run.h"

namespace tenon {

/// A step uses a member that another thread has put into a shared container.
struct Receipt {
  size_t sent, received;       ///< These positions of steps count on through the cycle.
  uint32_t from, to, memory;   ///< The two threads and the owner of the container, as in programAt().
  std::string container, text; ///< `reports[1]`, `{from: 0, value: 1}`
};

/// A step uses the members without which it could not do what it does. That is the one that it chooses or takes, or as
/// many as its condition counts. Of an ordered container that it only reads, the last of them stands for all. Receipts
/// are sorted by `received`, and those behind the end of the budget are missing.
std::vector<Receipt> receiptsOf(const Run &run, const DeclaredVariables &declared, const Budget &budget);

/// The same from a `spawn` to the start of its thread, and from the end of a thread to a step that joins it. These have
/// no container.
std::vector<Receipt> threadReceiptsOf(const Run &run);

} // namespace tenon

#endif // TENON_CHECK_RUNS_RECEIPTS_H
