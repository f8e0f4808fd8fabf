//===- SurveyDifferences.cpp - Regressions of a fix whose goals hold ------===//

#include "SurveyDifferences.h"

#include "tenon/C/Run/BoundedChecker.h"

#include "llvm/ADT/StringMap.h"

using namespace llvm;

namespace tenon::seq::sync {

static std::string quotedCodeAt(SMRange range) {
  return "`" + StringRef(textOf(range)).rtrim(';').str() + "`";
}

/// Returns the code at the innermost location of a call stack.
static std::string innermostCodeOf(ArrayRef<SMRange> calls) {
  return calls.empty() ? "" : tokenTextOf(calls.front());
}

static bool isReached(const ProgramStatement &statement, const BitVector &reached) {
  return any_of(statement.ids, [&](StmtId id) { return reached[id]; });
}

static void addDifferenceOnce(Difference::Kind kind, const std::string &sentence, Comparison &comparison) {
  if (!is_contained(comparison.descriptions(), sentence))
    comparison.addDifference(kind, sentence);
}

/// Records that a thread can hang. If the fix certainly caused the hang, it counts as a LostThread. Otherwise it only
/// keeps the fix from being verified.
static void addHang(bool isCertain, const std::string &sentence, Comparison &comparison) {
  addDifferenceOnce(isCertain ? Difference::Kind::LostThread : Difference::Kind::NewRun, sentence, comparison);
}

static void addEndlessRuns(const ThreadSurvey &before, const ThreadSurvey &after, Comparison &comparison) {
  bool mayEnd = after.isComplete ? after.canEnd : !after.possiblyReachableCode || after.possiblyReachableCode->canEnd;
  if (before.canEnd && !mayEnd)
    addHang(true, "the program can no longer end", comparison);
  else if (after.hasEndlessRuns && after.canEnd)
    addHang(!before.hasEndlessRuns, "some runs cannot come to an end", comparison);
  if (after.mayPoll)
    addHang(before.hasEndlessRuns && !before.mayPoll, "a thread never leaves its loop, and may only wait there",
            comparison);
  for (const Symptom &stuck : after.stuckLocations) {
    auto isHere = [&](const Symptom &old) {
      return innermostCodeOf(old.callStack) == innermostCodeOf(stuck.callStack);
    };
    addHang(none_of(before.stuckLocations, isHere),
            "a thread can get stuck" + (stuck.callStack.empty() ? "" : " at " + quotedCodeAt(stuck.callStack.front())),
            comparison);
  }
}

static void addAbandonedThreads(const ThreadSurvey &before, const ThreadSurvey &after, Comparison &comparison) {
  bool hadDeadlock = before.violates(CheckKind::Deadlock), knowsEnds = before.isComplete && before.canEnd;
  for (const AbandonedThread &left : after.abandonedThreads) {
    auto isAlike = [&](const AbandonedThread &old) {
      return old.routine == left.routine && old.waitReason == left.waitReason;
    };
    // Skip a thread that may be meant to wait forever, like an idle server. If no run of the old version ended, only a
    // deadlock or a join of the thread shows that it was meant to end.
    bool wasJoined = before.routinesHungInJoin.contains(left.routine);
    if (any_of(before.abandonedThreads, isAlike) || !(hadDeadlock || knowsEnds || wasJoined))
      continue;
    bool isCertain = left.waitReason == WaitReason::Lock || wasJoined || (hadDeadlock && knowsEnds);
    std::string sentence = "the program can now end while a thread still ";
    sentence += isCertain ? "hangs" : "waits";
    if (!left.callStack.empty())
      sentence += " at " + quotedCodeAt(left.callStack.front());
    addHang(isCertain, sentence, comparison);
  }
}

/// Returns the maximum number of locks that the old version held at the location of `exposure`, preferably with the
/// same call stack. A location that only the new version has is matched with removed ones of the same kind. Returns
/// nothing if it is unknown, as when the bug kept all old runs from getting there.
static std::optional<unsigned> lockCountInOldVersion(const LockRisk &exposure, const ThreadSurvey &before,
                                                     const ThreadSurvey &after) {
  std::string code = innermostCodeOf(exposure.callStack);
  auto hasCode = [&](const ProgramStatement &statement) { return statement.tokenText.contains(code); };
  auto runs = [&](const ProgramStatement &statement) {
    return hasCode(statement) && isReached(statement, before.reachedStatementIds);
  };
  bool isNew = none_of(before.statements, hasCode);
  std::optional<unsigned> atChain, atPlace;
  if (isNew || (before.isComplete && any_of(before.statements, runs)))
    atPlace = 0;
  for (const LockRisk &old : before.lockRisks) {
    std::string oldCode = innermostCodeOf(old.callStack);
    auto stays = [&](const LockRisk &other) { return innermostCodeOf(other.callStack) == oldCode; };
    if (oldCode == code || (isNew && old.kind == exposure.kind && none_of(after.lockRisks, stays)))
      atPlace = std::max(atPlace.value_or(0), old.maxHeldLocks);
    if (std::ranges::equal(old.callStack, exposure.callStack, {}, tokenTextOf, tokenTextOf))
      atChain = std::max(atChain.value_or(0), old.maxHeldLocks);
  }
  return atChain ? atChain : atPlace;
}

static void addNewLockRisks(const ThreadSurvey &before, const ThreadSurvey &after, Comparison &comparison) {
  for (const LockRisk &exposure : after.lockRisks) {
    if (exposure.callStack.empty() || exposure.maxHeldLocks == 0)
      continue;
    std::string place = (exposure.kind == LockRisk::Kind::Callback ? "the callback " : "the wait at ") +
                        quotedCodeAt(exposure.callStack[0]);
    std::optional<unsigned> known = lockCountInOldVersion(exposure, before, after);
    if (!known)
      addDifferenceOnce(Difference::Kind::Undecided,
                        place + " is under a lock, and it is not known whether it was before", comparison);
    else if (exposure.maxHeldLocks > *known)
      addDifferenceOnce(Difference::Kind::LostConcurrency, place + " comes under a lock", comparison);
  }
}

void addRegressions(const ThreadSurvey &before, const ThreadSurvey &after, Comparison &comparison) {
  addEndlessRuns(before, after, comparison);
  addAbandonedThreads(before, after, comparison);
  addNewLockRisks(before, after, comparison);
}

/// A ThreadSurvey does not distinguish passing runs from failing ones. So a statement that no longer runs is a minor
/// difference unless it stores or asserts a value, since it may only have reported the old failure.
void addLostStatements(const ThreadSurvey &before, const SurveyedProgram &version, Comparison &comparison) {
  const ThreadSurvey &after = version.survey;
  if (!after.isComplete && !after.possiblyReachableCode)
    return;
  const BitVector &reached =
      after.isComplete ? after.reachedStatementIds : after.possiblyReachableCode->reachedStatementIds;
  struct StatementCounts {
    int reachedCount = 0, unreachedCount = 0;
  };
  StringMap<StatementCounts> growth;
  for (const ProgramStatement &old : before.statements)
    --(isReached(old, before.reachedStatementIds) ? growth[old.tokenText].reachedCount
                                                  : growth[old.tokenText].unreachedCount);
  for (const ProgramStatement &now : after.statements)
    ++(isReached(now, reached) ? growth[now.tokenText].reachedCount : growth[now.tokenText].unreachedCount);
  for (const ProgramStatement &now : after.statements)
    if (!isReached(now, reached) && growth[now.tokenText].reachedCount < 0 && growth[now.tokenText].unreachedCount > 0)
      comparison.addDifference(
          now.stores || (now.asserts && now.reads) ? Difference::Kind::DeadCode : Difference::Kind::LostOutcome,
          "this can no longer run: " + quotedCodeAt(now.range) + " at " + placeOf(version.sources, now.range));
}

void addVaryingResults(const SurveyedProgram &faulty, const SurveyedProgram &version, Comparison &comparison) {
  for (VarId id : version.survey.varyingGlobals) {
    const Variable &variable = version.program.variables[id];
    auto isRaceForIt = [&](const Symptom &symptom) {
      return symptom.variable != None && faulty.program.variables[symptom.variable].name == variable.name;
    };
    // Count an array as a minor difference, since the order of its elements often legitimately depends on the schedule.
    if (!variable.isGenerated && any_of(faulty.survey.symptoms, isRaceForIt))
      comparison.addDifference(variable.isArray ? Difference::Kind::LostOutcome : Difference::Kind::NewRun,
                               "`" + variable.name + "` can still end with different values");
  }
}

} // namespace tenon::seq::sync
