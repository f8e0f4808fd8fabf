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

/// Adds these regressions to `comparison`: threads that newly get stuck or still wait when the program ends, a program
/// that can no longer end, and callbacks and waits that newly happen under a lock. The last kind seldom makes a test
/// fail, since a test's callbacks are short and take no locks.
void addRegressions(const ThreadSurvey &before, const ThreadSurvey &after, Comparison &comparison);
/// Adds a difference for each statement that ran in the old version, and is still in the new one but certainly never
/// runs.
void addLostStatements(const ThreadSurvey &before, const SurveyedProgram &version, Comparison &comparison);
/// Adds a difference for each global variable that had a race, and whose final value still differs between runs.
void addVaryingResults(const SurveyedProgram &faulty, const SurveyedProgram &version, Comparison &comparison);

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_SURVEYDIFFERENCES_H
