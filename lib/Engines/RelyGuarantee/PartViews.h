//===- PartViews.h - A part as the premise around it sees it --------------===//
//
// The premise around a part lacks the part's own variables, unless it tracks them. Where clauses read some, these may
// have any values that the part's own premise has reached together with the shared ones.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_PARTVIEWS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_PARTVIEWS_H

#include "Premise.h"

namespace tenon::rely {

/// A copy takes the steps that its guarantees allow. They change only what its code can store to. The cells of
/// Holder::Mover say which mutexes it holds.
Crowd crowdOfCopy(const Premise &outer, uint32_t copy);

/// The values of shared variables and arguments with which some assumptions may be false at a part's start.
Bdd startsAgainst(const Premise &part, llvm::ArrayRef<Condition> assumptions);

/// The values that the shared and the tracked variables may have once a thread has ended.
Bdd endsOf(const Premise &outer, uint32_t copy);

/// The values that some absent variables of a copy may have. The cells of Holder::Relier say which mutexes it holds.
Bdd valuesOfCopy(const Premise &around, uint32_t copy, llvm::ArrayRef<VariableId> variables, bool isRunning);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_PARTVIEWS_H
