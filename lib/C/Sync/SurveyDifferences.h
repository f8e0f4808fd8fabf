//===- SurveyDifferences.h - Regressions of a fix whose goals hold --------===//
//
// These comparisons need only the surveys of two versions, so they also work for programs that are too large for an
// event graph. Locations are matched by their code, so they work with both readers.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_SYNC_SURVEYDIFFERENCES_H
#define TENON_LIB_C_SYNC_SURVEYDIFFERENCES_H

#include "tenon/C/Threads/ThreadSurvey.h"
#include "tenon/Repair/Judge/Comparison.h"

namespace tenon::seq::sync {

struct SurveyedProgram {
  const Program &program;
  const llvm::SourceMgr &sources;
  const ThreadSurvey &survey;
};

/// Adds these regressions: threads that newly get stuck or are abandoned, a program that can no longer end, and
/// callbacks and waits that newly happen under a lock. The program's test seldom shows the cost of the last kind, since
/// its callbacks are short and take no locks.
void addRegressions(const ThreadSurvey &before, const ThreadSurvey &after, Comparison &comparison);
/// Adds the statements that used to run, and are still there but certainly never run.
void addLostStatements(const ThreadSurvey &before, const SurveyedProgram &version, Comparison &comparison);
/// Adds the global variables that had a race, and that can still end with different values.
void addVaryingResults(const SurveyedProgram &faulty, const SurveyedProgram &version, Comparison &comparison);

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_SURVEYDIFFERENCES_H
