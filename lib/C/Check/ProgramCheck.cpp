//===- ProgramCheck.cpp - The goals of a C program ------------------------===//

#include "tenon/C/Check/ProgramCheck.h"

#include "ThreadProofs.h"
#include "tenon/C/Prove/SequentialCheck.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::seq {

/// The work limit, in a program without threads, for a search that only looks for hangs or has a faster fallback.
static constexpr Work MaxShortSearchWork = tuning::MaxSequentialCSearchWork / 4;

/// Returns true if the explicit-state search gave this answer. Only that search leaves `method` empty.
static bool isFromExplicitSearch(const Answer &answer) {
  return answer.method.empty();
}

static bool goalHolds(const Answer &answer) {
  return answer.verdict == Verdict::Holds;
}

/// Returns true if the proof of `safety` also shows that no run hangs. A bounded proof does. A proof by invariants does
/// only if each loop that has an exit is bounded by a counter.
static bool proofExcludesHangs(const Answer &safety, const Program &program, const ThreadOptions &options) {
  return goalHolds(safety) && (safety.method == "bounded" || !findUnboundedLoop(program, options).isValid());
}

/// Checks a program without threads, by solver-based methods where they apply. The explicit-state search handles
/// programs that they cannot encode, and also computes coverage and finds endless loops.
static ProgramAnswers checkWithoutThreads(const Program &program, const SourceMgr &sources,
                                          const ProgramOptions &options, ThreadOptions searching,
                                          const Budget &budget) {
  Answer safety = program.clangBytecode
                      ? Answer()
                      : checkSequential(program, sources, options.bounded, options.hasTimeLimit, budget);
  bool needsSearch = program.clangBytecode || isUnknownForLackOfFormula(safety);
  bool cannotHang = !needsSearch && searching.checksStuckThreads && proofExcludesHangs(safety, program, searching);
  searching.checksStuckThreads &= !cannotHang && (needsSearch || goalHolds(safety) || searching.alwaysReportsStuckGoal);
  if (!needsSearch)
    searching.isSafetyDecided = [] { return true; };
  ProgramAnswers result;
  if (needsSearch || searching.wantsCoverage || searching.checksStuckThreads) {
    // Limit the search of Clang's version if the built-in reader's version can take over. The methods for that version
    // decide a long-running program more cheaply.
    bool hasFasterReading = program.clangBytecode && program.otherReaderVersion &&
                            program.trustsOtherReaderVersion(Program::Evidence::Proof);
    Budget share;
    share.inherit(budget);
    if ((needsSearch || searching.checksStuckThreads) && (!options.hasTimeLimit || hasFasterReading))
      share.limitWork(needsSearch && !hasFasterReading ? tuning::MaxSequentialCSearchWork : MaxShortSearchWork);
    result = searchThreads(program.versionToSearch(), sources, searching, share);
    bool isCut = result.exceededLimit != Budget::Limit::None || share.exceeded() != Budget::Limit::None;
    if (result.answers.front().verdict == Verdict::Unknown && isCut && budget.exceeded() == Budget::Limit::None &&
        hasFasterReading)
      return checkWithoutThreads(*program.otherReaderVersion, sources, options, std::move(searching), budget);
    erase_if(result.answers,
             [](const Answer &one) { return one.kind == CheckKind::Race || one.kind == CheckKind::Deadlock; });
    if (Answer &searched = result.answers.front(); needsSearch) {
      if (searched.verdict == Verdict::Unknown && !program.clangBytecode &&
          !StringRef(safety.reason).contains(searched.reason))
        searched.notes.push_back(safety.reason);
      if (searched.verdict == Verdict::Holds && searched.reason.empty())
        searched.reason = remarkOnProof(program, options.bounded);
      safety = std::move(searched);
    }
  }
  result.answers.resize(std::max<size_t>(result.answers.size(), 1));
  if (cannotHang && searching.alwaysReportsStuckGoal) {
    Answer &stuck = result.answers.emplace_back();
    stuck.kind = CheckKind::Stuck;
    stuck.system = safety.system;
    stuck.verdict = Verdict::Holds;
  }
  if (Answer &last = result.answers.back();
      last.kind == CheckKind::Stuck && last.verdict == Verdict::Unknown && !needsSearch)
    if (SMRange loop = findUnboundedLoop(program, searching); loop.isValid())
      last.reason = "the loop at " + placeOf(sources, loop) + " is not known to end: " + last.reason;
  // Without threads, list `stuck` only if it is violated, or is the only unknown goal.
  erase_if(result.answers, [&](const Answer &one) {
    return one.kind == CheckKind::Stuck && !searching.alwaysReportsStuckGoal &&
           (goalHolds(one) || (one.verdict == Verdict::Unknown && !goalHolds(safety)));
  });
  result.allRunsFailAssumption |=
      goalHolds(safety) && !program.clangBytecode && allRunsViolateAssumption(program, options.bounded, budget);
  if (safety.verdict != Verdict::Unknown && program.takesArguments)
    safety.notes.push_back("this is only for the given arguments" +
                           std::string(optionAdvice(", which are the words after `--`")) +
                           ", with the name `a.out` and a usual environment");
  result.answers.front() = std::move(safety);
  return result;
}

/// Searches for races again, with every `trylock` allowed to fail. A failed `trylock` orders no accesses, so two
/// accesses can race although they are adjacent in no run. With arbitrary failures, every race is adjacent in some run
/// (Boehm and Adve, "Foundations of the C++ concurrency memory model", 2008). This adds runs, so a race found here only
/// makes the answer unknown.
static void recheckRacesIfTrylockFails(Answer &race, const Program &program, const SourceMgr &sources,
                                       ThreadOptions searching, const Budget &budget) {
  searching.tryLockMayFailSpuriously = true;
  searching.wantsCoverage = searching.checksStuckThreads = false;
  searching.isSafetyDecided = [] { return true; };
  std::vector<Answer> answers = searchThreads(program.versionToSearch(), sources, searching, budget).answers;
  const Answer &wider = *std::ranges::find(answers, CheckKind::Race, &Answer::kind);
  if (goalHolds(wider))
    return;
  race.verdict = Verdict::Unknown;
  race.reason = "no violation found, but a failed attempt to lock orders no accesses; if it could fail at any time: " +
                wider.reason;
  race.notes.emplace_back("if the accesses cannot race, write `// tenon: allow data-race` at the variable");
}

static ProgramAnswers checkWithThreads(const Program &program, const SourceMgr &sources, const ProgramOptions &options,
                                       const ThreadOptions &searching, const Budget &budget) {
  ProgramAnswers result = program.clangBytecode ? searchThreads(program, sources, searching, budget)
                                                : searchAndProve(program, sources, options, searching, budget);
  if (result.hasFailedTryLock && program.startsThreads && all_of(result.answers, goalHolds))
    recheckRacesIfTrylockFails(*std::ranges::find(result.answers, CheckKind::Race, &Answer::kind), program, sources,
                               searching, budget);
  // A program that includes a threads header but starts no thread can still use the sequential methods.
  if (Answer &safety = result.answers.front();
      safety.verdict == Verdict::Unknown && !program.startsThreads && !program.clangBytecode)
    if (Answer alone = checkSequential(program, sources, options.bounded, options.hasTimeLimit, budget);
        alone.verdict != Verdict::Unknown)
      safety = std::move(alone);
  return result;
}

/// Changes the verdict of each goal that holds to unknown, with the doubt as its reason. Does nothing if the source
/// suppresses the doubt with a `// tenon: allow` comment.
static void downgradeVerdictsForDoubt(const Doubt &doubt, const Program &program, const SourceMgr &sources,
                                      ProgramAnswers &result) {
  if (program.isWarningAllowed(doubt.warning, doubt.range) || none_of(result.answers, goalHolds))
    return;
  std::string place = placeOf(sources, doubt.range);
  for (Answer &answer : make_filter_range(result.answers, goalHolds)) {
    answer.verdict = Verdict::Unknown;
    answer.reason = "no violation found, but " + (place.empty() ? "" : "at " + place + " ") + doubt.reason;
    answer.certified.reset();
  }
  result.answers.back().notes.push_back(("to accept that, write `// tenon: allow " + warningName(doubt.warning) + "` " +
                                         (place.empty() ? "at the top of the first file" : "on that line"))
                                            .str());
}

static ProgramAnswers checkProgramVersion(const Program &program, const SourceMgr &sources,
                                          const ProgramOptions &options, const Budget &budget) {
  ThreadOptions searching = options.threads;
  if (options.hasTimeLimit)
    searching.workAfterFinding.reset();
  searching.checksStuckThreads &=
      searching.alwaysReportsStuckGoal || !(program.isSvCompTask || program.isWarningAllowed(Warning::StuckThread, {}));
  ProgramAnswers result = program.hasThreads ? checkWithThreads(program, sources, options, searching, budget)
                                             : checkWithoutThreads(program, sources, options, searching, budget);
  for (Answer &answer : result.answers)
    if (options.bounded.certify && answer.verdict != Verdict::Unknown && !answer.certified &&
        isFromExplicitSearch(answer))
      answer.notes.emplace_back("not certified: the search of a C program has no certificate");
  if (Answer &safety = result.answers.front();
      result.allRunsFailAssumption && goalHolds(safety) &&
      !program.isWarningAllowed(Warning::AbortedRuns, program.functions[program.entry].range))
    safety.setVacuous("every run meets a false assumption");
  if (SMRange order =
          result.firstWeakOrderAccess.isValid() ? result.firstWeakOrderAccess : program.firstWeakMemoryOrder;
      order.isValid() && program.startsThreads)
    downgradeVerdictsForDoubt({Warning::WeakMemoryOrder, order,
                               "a memory order is weak, and only sequentially consistent runs have been checked"},
                              program, sources, result);
  return result;
}

/// Briefly searches for a fault in `other`, the version of the program from the reader (Clang or built-in) that did not
/// give the verdict. A short search suffices, since both versions have the same thread schedules and differ only in
/// faults that a single run shows.
static std::optional<Answer> findFaultInOtherVersion(const Program &program, const Program &other,
                                                     const SourceMgr &sources, ThreadOptions searching,
                                                     const Budget &budget) {
  Budget share;
  share.inherit(budget);
  share.limitWork(tuning::OtherCReaderSearchWork);
  searching.wantsCoverage = searching.checksStuckThreads = false;
  Answer safety = searchThreads(other, sources, searching, share).answers.front();
  if (safety.verdict != Verdict::Violated || !program.trustsOtherReaderVersion(Program::Evidence::Violation))
    return std::nullopt;
  safety.verboseNotes.emplace_back(other.clangBytecode ? "only Clang's reading shows this fault"
                                                       : "only the built-in reader shows this fault");
  return safety;
}

ProgramAnswers checkGoals(const Program &program, const SourceMgr &sources, const ProgramOptions &options,
                          const Budget &budget) {
  ProgramAnswers result = checkProgramVersion(program, sources, options, budget);
  if (program.otherReaderVersion) {
    const Program &builtIn = program.clangBytecode ? *program.otherReaderVersion : program;
    Answer &safety = result.answers.front();
    const Program &byClang = program.clangBytecode ? program : *program.otherReaderVersion;
    const Program &other = isFromExplicitSearch(safety) && program.versionToSearch().clangBytecode ? builtIn : byClang;
    // If undefined behavior is ignored, skip the second search: the two readers' versions behave differently after such
    // behavior.
    if (options.threads.checkUndefined && safety.verdict != Verdict::Violated)
      safety = findFaultInOtherVersion(program, other, sources, options.threads, budget).value_or(safety);
    // Take the coverage from the built-in reader, which alone keeps all statements and uncalled functions.
    if (options.threads.wantsCoverage && program.trustsOtherReaderVersion(Program::Evidence::Violation))
      result.coverage = searchThreads(builtIn, sources, options.threads, budget).coverage;
  }
  auto isAsWanted = std::mem_fn(&Answer::meetsExpectation);
  if (program.ndebugVersion && all_of(result.answers, isAsWanted)) {
    if (ProgramAnswers release = checkProgramVersion(*program.ndebugVersion, sources, options, budget);
        !all_of(release.answers, isAsWanted)) {
      result.answers = std::move(release.answers);
      result.answers.back().notes.emplace_back("this is the build with NDEBUG; with its assertions, all goals hold");
    }
  }
  for (const Doubt &doubt : program.doubts)
    downgradeVerdictsForDoubt(doubt, program, sources, result);
  return result;
}

} // namespace tenon::seq
