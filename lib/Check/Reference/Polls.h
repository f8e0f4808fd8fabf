//===- Polls.h - What a thread may do while it only polls -----------------===//
//
// The rules that this file implements are in docs/semantics.md, Stuck threads.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_POLLS_H
#define TENON_LIB_CHECK_REFERENCE_POLLS_H

#include "Leaves.h"

namespace tenon::reference {

/// Whether a component can busy-wait, because it uses shared data other than locks, or calls an operation other than a
/// lock's.
bool mayPoll(const MentionedNames &uses, Definitions &file);

/// Whether an offer is just the name of a `step`, or a call of a lock's operation. In a component that can busy-wait,
/// such a step does not count as progress.
bool isNonProgressOffer(const Offer &offer, const MentionedNames &uses);

/// Returns a copy of the shared variables `after`, in which each lock has its value from `before`.
Variables withLocksRestored(const Variables &before, Variables after, Definitions &file);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_POLLS_H
