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

/// The steps that the guarantees allow. They change only what the part's code can store to. The cells of Holder::Mover
/// say which mutexes it holds.
Bdd stepsOfCopy(const Premise &outer, uint32_t copy);

/// The steps of another mover that may break an assumption of the part, from the states that the part can be in.
Bdd stepsAgainst(const Premise &outer, uint32_t copy, const Condition &assumption);
/// The values of shared variables and arguments with which some may be false at the part's start.
Bdd startsAgainst(const Premise &part, llvm::ArrayRef<Condition> assumptions);

/// The mutexes that another mover may hold, by what the shared and the tracked variables say about those of the copy.
Bdd mutexesSparedBy(const Premise &outer, uint32_t copy);

/// The values that the shared and the tracked variables may have once a thread has ended.
Bdd endsOf(const Premise &outer, uint32_t copy);

/// The values that some absent variables of a copy may have. The cells of Holder::Relier say which mutexes it holds.
Bdd valuesOfCopy(const Premise &around, uint32_t copy, llvm::ArrayRef<VariableId> variables, bool isRunning);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_PARTVIEWS_H
