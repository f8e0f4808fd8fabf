//===- ProgramCheck.cpp - The goals of a C program ------------------------===//

#include "tenon/C/Check/ProgramCheck.h"

#include "ThreadProofs.h"
#include "tenon/C/Prove/SequentialCheck.h"
#include "tenon/Support/Advice.h"

using namespace llvm;

namespace tenon::seq {

/// The work limit, in a program without threads, for a search that only looks for hangs or has a faster fallback.
static constexpr Work WorkOfSearch = 20'000 * WorkPerMillisecond, WorkOfShortSearch = WorkOfSearch / 4;

/// Returns true if the explicit-state search gave this answer. Only that search leaves `method` empty.
static bool isBySearch(const Answer &answer) {
  return answer.method.empty();
}

static bool holds(const Answer &answer) {
  return answer.verdict == Verdict::Holds;
}

/// Returns true if the proof of `safety` also shows that no run hangs. A bounded proof does. A proof by invariants does only if each loop that has an exit is bounded by a counter.
static bool excludesHangs(const Answer &safety, const Program &program, const ThreadOptions &options) {
  return holds(safety) && (safety.method == "bounded" || !findUnboundedLoop(program, options).isValid());
}

/// Checks a program without threads, by solver-based methods where they apply. The explicit-state search handles programs that they cannot encode, and also computes coverage and finds endless loops.
static ProgramAnswers checkWithoutThreads(const Program &program, const SourceMgr &sources,
                                          const ProgramOptions &options, ThreadOptions searching,
                                          const Budget &budget) {
  Answer safety = program.clangBytecode
                      ? Answer()
                      : checkSequential(program, sources, options.bounded, options.hasTimeLimit, budget);
  bool needsSearch = program.clangBytecode || lacksFormula(safety);
  bool cannotHang = !needsSearch && searching.wantsStuck && excludesHangs(safety, program, searching);
  searching.wantsStuck &= !cannotHang && (needsSearch || holds(safety) || searching.listsStuck);
  if (!needsSearch)
    searching.isSafetyDecided = [] { return true; };
  ProgramAnswers result;
  if (needsSearch || searching.wantsCoverage || searching.wantsStuck) {
    // Limit the search of Clang's version if the built-in reader's version can take over. The methods for that version decide a long-running program more cheaply.
    bool hasFasterReading =
        program.clangBytecode && program.secondReading && program.trustsSecondReading(Program::Evidence::Proof);
    Budget share;
    share.inherit(budget);
    if ((needsSearch || searching.wantsStuck) && (!options.hasTimeLimit || hasFasterReading))
      share.limitWork(needsSearch && !hasFasterReading ? WorkOfSearch : WorkOfShortSearch);
    result = searchThreads(program.readingToSearch(), sources, searching, share);
    bool isCut = result.limit != Budget::Limit::None || share.exceeded() != Budget::Limit::None;
    if (result.answers.front().verdict == Verdict::Unknown && isCut && budget.exceeded() == Budget::Limit::None &&
        hasFasterReading)
      return checkWithoutThreads(*program.secondReading, sources, options, std::move(searching), budget);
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
  if (cannotHang && searching.listsStuck) {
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
    return one.kind == CheckKind::Stuck && !searching.listsStuck &&
           (holds(one) || (one.verdict == Verdict::Unknown && !holds(safety)));
  });
  result.hasNoRun |= holds(safety) && !program.clangBytecode && hasNoRun(program, options.bounded, budget);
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
static void doubtOrderByFailedAttempts(Answer &race, const Program &program, const SourceMgr &sources,
                                       ThreadOptions searching, const Budget &budget) {
  searching.attemptsMayFail = true;
  searching.wantsCoverage = searching.wantsStuck = false;
  searching.isSafetyDecided = [] { return true; };
  std::vector<Answer> answers = searchThreads(program.readingToSearch(), sources, searching, budget).answers;
  const Answer &wider = *std::ranges::find(answers, CheckKind::Race, &Answer::kind);
  if (holds(wider))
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
  if (result.hasFailedAttempt && program.startsThreads && all_of(result.answers, holds))
    doubtOrderByFailedAttempts(*std::ranges::find(result.answers, CheckKind::Race, &Answer::kind), program, sources,
                               searching, budget);
  // A program that includes a threads header but starts no thread can still use the sequential methods.
  if (Answer &safety = result.answers.front();
      safety.verdict == Verdict::Unknown && !program.startsThreads && !program.clangBytecode)
    if (Answer alone = checkSequential(program, sources, options.bounded, options.hasTimeLimit, budget);
        alone.verdict != Verdict::Unknown)
      safety = std::move(alone);
  return result;
}

/// Changes the verdict of each goal that holds to unknown, with the doubt as its reason. Does nothing if the source suppresses the doubt with a `// tenon: allow` comment.
static void weigh(const Doubt &doubt, const Program &program, const SourceMgr &sources, ProgramAnswers &result) {
  if (program.allows(doubt.kind, doubt.range) || none_of(result.answers, holds))
    return;
  std::string place = placeOf(sources, doubt.range);
  for (Answer &answer : make_filter_range(result.answers, holds)) {
    answer.verdict = Verdict::Unknown;
    answer.reason = "no violation found, but " + (place.empty() ? "" : "at " + place + " ") + doubt.reason;
    answer.certified.reset();
  }
  result.answers.back().notes.push_back(("to accept that, write `// tenon: allow " + warningName(doubt.kind) + "` " +
                                         (place.empty() ? "at the top of the first file" : "on that line"))
                                            .str());
}

static ProgramAnswers checkReading(const Program &program, const SourceMgr &sources, const ProgramOptions &options,
                                   const Budget &budget) {
  ThreadOptions searching = options.threads;
  if (options.hasTimeLimit)
    searching.workAfterFinding.reset();
  searching.wantsStuck &= searching.listsStuck || !(program.isSvCompTask || program.allows(Warning::StuckThread, {}));
  ProgramAnswers result = program.hasThreads ? checkWithThreads(program, sources, options, searching, budget)
                                             : checkWithoutThreads(program, sources, options, searching, budget);
  for (Answer &answer : result.answers)
    if (options.bounded.certify && answer.verdict != Verdict::Unknown && !answer.certified && isBySearch(answer))
      answer.notes.emplace_back("not certified: the search of a C program has no certificate");
  if (Answer &safety = result.answers.front();
      result.hasNoRun && holds(safety) && !program.allows(Warning::AbortedRuns, program.functions[program.entry].range))
    safety.setVacuous("every run meets a false assumption");
  if (SMRange order = result.weakOrder.isValid() ? result.weakOrder : program.weakOrder;
      order.isValid() && program.startsThreads)
    weigh({Warning::WeakMemoryOrder, order,
           "a memory order is weak, and only sequentially consistent runs have been checked"},
          program, sources, result);
  return result;
}

/// Briefly searches for a fault in `other`, the version of the program from the reader (Clang or built-in) that did not give the verdict. A short search suffices, since both versions have the same thread schedules and differ only in faults that a single run shows.
static std::optional<Answer> findFaultOfOtherReading(const Program &program, const Program &other,
                                                     const SourceMgr &sources, ThreadOptions searching,
                                                     const Budget &budget) {
  constexpr Work ShortSearch = 50 * WorkPerMillisecond;
  Budget share;
  share.inherit(budget);
  share.limitWork(ShortSearch);
  searching.wantsCoverage = searching.wantsStuck = false;
  Answer safety = searchThreads(other, sources, searching, share).answers.front();
  if (safety.verdict != Verdict::Violated || !program.trustsSecondReading(Program::Evidence::Violation))
    return std::nullopt;
  safety.verboseNotes.emplace_back(other.clangBytecode ? "only Clang's reading shows this fault"
                                                       : "only the built-in reader shows this fault");
  return safety;
}

ProgramAnswers checkGoals(const Program &program, const SourceMgr &sources, const ProgramOptions &options,
                          const Budget &budget) {
  ProgramAnswers result = checkReading(program, sources, options, budget);
  if (program.secondReading) {
    const Program &builtIn = program.clangBytecode ? *program.secondReading : program;
    Answer &safety = result.answers.front();
    const Program &byClang = program.clangBytecode ? program : *program.secondReading;
    const Program &other = isBySearch(safety) && program.readingToSearch().clangBytecode ? builtIn : byClang;
    // If undefined behavior is ignored, skip the second search: the two readers' versions behave differently after such behavior.
    if (options.threads.checkUndefined && safety.verdict != Verdict::Violated)
      safety = findFaultOfOtherReading(program, other, sources, options.threads, budget).value_or(safety);
    // Take the coverage from the built-in reader, which alone keeps all statements and uncalled functions.
    if (options.threads.wantsCoverage && program.trustsSecondReading(Program::Evidence::Violation))
      result.coverage = searchThreads(builtIn, sources, options.threads, budget).coverage;
  }
  auto isAsWanted = std::mem_fn(&Answer::meetsExpectation);
  if (program.release && all_of(result.answers, isAsWanted)) {
    if (ProgramAnswers release = checkReading(*program.release, sources, options, budget);
        !all_of(release.answers, isAsWanted)) {
      result.answers = std::move(release.answers);
      result.answers.back().notes.emplace_back("this is the build with NDEBUG; with its assertions, all goals hold");
    }
  }
  for (const Doubt &doubt : program.doubts)
    weigh(doubt, program, sources, result);
  return result;
}

} // namespace tenon::seq
