//===- Polls.h - What a thread may do while it only polls -----------------===//
//
// Quotation marks enclose rules of the language, in more detail than docs/semantics.md, Stuck threads.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_POLLS_H
#define TENON_LIB_CHECK_REFERENCE_POLLS_H

#include "Leaves.h"

namespace tenon::reference {

/// Whether a component can poll: "if it uses shared data other than locks, or calls an operation that is no lock".
bool mayPoll(const Uses &uses, Definitions &file);

/// Whether an offer only names a step or calls a lock. For a component that can poll, that is not progress.
bool isNonProgressOffer(const Offer &offer, const Uses &uses);

/// Returns the shared variables `after` a step, with the locks reset to their values `before` it.
Variables withLocksOf(const Variables &before, Variables after, Definitions &file);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_POLLS_H
