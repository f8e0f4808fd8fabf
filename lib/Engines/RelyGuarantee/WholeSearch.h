//===- WholeSearch.h - A short search of the whole system -----------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_WHOLESEARCH_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_WHOLESEARCH_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon::rely {

/// Decides the task by a search of its whole system instead of a proof.
void decideByWholeSearch(AssumeGuaranteeEvidence &evidence, const Task &task, const Budget &budget);

/// Searches the task's system for about a second.
ProgramEvidence searchBriefly(const Task &task, const Budget &budget);
/// Adds the result of searchBriefly() to the evidence of a proof: a counterexample if the proof has failed, or the
/// outcome of certification if it has succeeded.
void addBriefSearchResult(AssumeGuaranteeEvidence &evidence, ProgramEvidence found, const Task &task,
                          const Budget &budget);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_WHOLESEARCH_H
