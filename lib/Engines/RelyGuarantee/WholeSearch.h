//===- WholeSearch.h - A short search of the whole system -----------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_WHOLESEARCH_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_WHOLESEARCH_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon::rely {

/// Lets a search of the task's system take the place of a proof.
void decideByWholeSearch(RuleEvidence &evidence, const Task &task, const Budget &budget);

/// Searches the task's system for about a second.
ProgramEvidence searchBriefly(const Task &task, const Budget &budget);
/// Adds to the evidence of a proof what that has found. It may be a violation where the proof has failed, or a
/// certificate where it has not.
void addBriefSearch(RuleEvidence &evidence, ProgramEvidence found, const Task &task, const Budget &budget);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_WHOLESEARCH_H
