//===- tenon/Check/Runs/MessageTransfers.h - Messages through shared containers -===//

#ifndef TENON_CHECK_RUNS_MESSAGETRANSFERS_H
#define TENON_CHECK_RUNS_MESSAGETRANSFERS_H

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "tenon/Check/Runs/Run.h"

namespace tenon {

/// A message that passes through a shared container: a step uses a member that another thread has inserted.
struct MessageTransfer {
  size_t sendingStep, receivingStep; ///< The positions of the sending and the receiving step, counting through the
                                     ///< trace and then the cycle.
  uint32_t from, to,
      containerOwner; ///< The sender, the receiver and the container's owner, as indices for programAt().
  std::string container,
      text; ///< The container's name and the message's text, such as `reports[1]` and `{from: 0, value: 1}`.
};

/// Returns the messages that a run passes through shared containers, sorted by the receiving step. A step receives the
/// container members that it depends on: the one that it chooses or removes, or as many as its condition counts. If the
/// step only reads an ordered container, just the last such member is listed. The list is incomplete if the budget runs
/// out.
std::vector<MessageTransfer> messageTransfersOf(const Run &run, const DeclaredVariables &declared,
                                                const Budget &budget);

/// Returns the arrows of a sequence chart from each `spawn` to the start of its thread, and from the end of a thread to
/// a step that joins it. Their `container` is empty.
std::vector<MessageTransfer> spawnAndJoinArrowsOf(const Run &run);

} // namespace tenon

#endif // TENON_CHECK_RUNS_MESSAGETRANSFERS_H
