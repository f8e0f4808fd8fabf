//===- ProgramCheck.cpp - The goals of a C program ------------------------===//

#include "tenon/C/Check/ProgramCheck.h"

#include "ThreadProofs.h"
#include "tenon/C/Prove/SequentialCheck.h"
#include "tenon/Support/Advice.h"

using namespace llvm;

namespace tenon::seq {

static bool holds(const Answer &answer) {
  return answer.verdict == Verdict::Holds;
}

/// Whether the proof of `safety` shows that all runs end. One by invariants does so only if counters bound all loops.
static bool showsTermination(const Answer &safety, const Program &program, const ThreadOptions &options) {
  return holds(safety) && (safety.method == "bounded" || !findUnboundedLoop(program, options).isValid());
}

/// The search gets what no formula expresses. It also knows the coverage, and loops that are stuck.
static ProgramAnswers checkWithoutThreads(const Program &program, const SourceMgr &sources,
                                          const ProgramOptions &options, ThreadOptions searching,
                                          const Budget &budget) {
  Answer safety =
      program.translated ? Answer() : checkSequential(program, sources, options.bounded, options.hasTimeLimit, budget);
  bool needsSearch = program.translated || lacksFormula(safety);
  bool ends = !needsSearch && searching.wantsStuck && showsTermination(safety, program, searching);
  searching.wantsStuck &= !ends && (needsSearch || holds(safety) || searching.listsStuck);
  if (!needsSearch)
    searching.isSafetyDecided = [] { return true; };
  ProgramAnswers result;
  if (needsSearch || searching.wantsCoverage || searching.wantsStuck) {
    // Nobody has asked for a search without end.
    constexpr Work WorkOfSearch = 20'000 * WorkPerMillisecond, WorkOfHangs = WorkOfSearch / 4;
    Budget share;
    share.inherit(budget);
    if ((needsSearch || searching.wantsStuck) && !options.hasTimeLimit)
      share.limitWork(needsSearch ? WorkOfSearch : WorkOfHangs);
    result = searchThreads(program.readingToSearch(), sources, searching, share);
    erase_if(result.answers,
             [](const Answer &one) { return one.kind == CheckKind::Race || one.kind == CheckKind::Deadlock; });
    if (Answer &searched = result.answers.front(); needsSearch) {
      if (searched.verdict == Verdict::Unknown && !program.translated &&
          !StringRef(safety.reason).contains(searched.reason))
        searched.notes.push_back(safety.reason);
      if (searched.verdict == Verdict::Holds && searched.reason.empty())
        searched.reason = remarkOnProof(program, options.bounded);
      safety = std::move(searched);
    }
  }
  result.answers.resize(std::max<size_t>(result.answers.size(), 1));
  if (ends && searching.listsStuck) {
    Answer &stuck = result.answers.emplace_back();
    stuck.kind = CheckKind::Stuck;
    stuck.system = safety.system;
    stuck.verdict = Verdict::Holds;
  }
  if (Answer &last = result.answers.back();
      last.kind == CheckKind::Stuck && last.verdict == Verdict::Unknown && !needsSearch)
    if (SMRange loop = findUnboundedLoop(program, searching); loop.isValid())
      last.reason = "the loop at " + placeOf(sources, loop) + " is not known to end: " + last.reason;
  // Without threads, this goal is listed only if it is all that is wrong or open.
  erase_if(result.answers, [&](const Answer &one) {
    return one.kind == CheckKind::Stuck && !searching.listsStuck &&
           (holds(one) || (one.verdict == Verdict::Unknown && !holds(safety)));
  });
  result.hasNoRun |= holds(safety) && !program.translated && hasNoRun(program, options.bounded, budget);
  if (safety.verdict == Verdict::Holds && program.takesArguments)
    safety.notes.emplace_back("this is only for the given arguments" +
                              std::string(optionAdvice(", which are the words after `--`")) +
                              ", with the name `a.out` and a usual environment");
  result.answers.front() = std::move(safety);
  return result;
}

static ProgramAnswers checkWithThreads(const Program &program, const SourceMgr &sources, const ProgramOptions &options,
                                       const ThreadOptions &searching, const Budget &budget) {
  if (program.translated)
    return searchThreads(program, sources, searching, budget);
  ProgramAnswers result = searchAndProve(program, sources, options, searching, budget);
  // A program that only includes a header of threads is as easy as it would be without.
  if (Answer &safety = result.answers.front(); safety.verdict == Verdict::Unknown && !program.startsThreads)
    if (Answer alone = checkSequential(program, sources, options.bounded, options.hasTimeLimit, budget);
        alone.verdict != Verdict::Unknown)
      safety = std::move(alone);
  return result;
}

/// Turns each goal that holds into an unknown one, unless the user allows what the doubt is about.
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
  searching.wantsStuck &= searching.listsStuck || !(program.isTask || program.allows(Warning::StuckThread, {}));
  ProgramAnswers result = program.hasThreads ? checkWithThreads(program, sources, options, searching, budget)
                                             : checkWithoutThreads(program, sources, options, searching, budget);
  for (Answer &answer : result.answers)
    if (options.bounded.certify && answer.verdict != Verdict::Unknown && !answer.certified && answer.method.empty())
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

/// The two readings have the same schedules, and differ in the faults that a single run shows. So a short search of the
/// one that has not given the verdict is enough.
static std::optional<Answer> findFaultOfOtherReading(const Program &program, const Program &other,
                                                     const SourceMgr &sources, ThreadOptions searching,
                                                     const Budget &budget) {
  constexpr Work ShortSearch = 50 * WorkPerMillisecond;
  Budget share;
  share.inherit(budget);
  share.limitWork(ShortSearch);
  searching.wantsCoverage = searching.wantsStuck = false;
  Answer safety = searchThreads(other, sources, searching, share).answers.front();
  if (safety.verdict != Verdict::Violated || !program.trustsSecondReading())
    return std::nullopt;
  safety.verboseNotes.emplace_back(other.translated ? "only Clang's reading shows this fault"
                                                    : "only the built-in reader shows this fault");
  return safety;
}

ProgramAnswers checkGoals(const Program &program, const SourceMgr &sources, const ProgramOptions &options,
                          const Budget &budget) {
  ProgramAnswers result = checkReading(program, sources, options, budget);
  if (program.secondReading) {
    const Program &builtIn = program.translated ? *program.secondReading : program;
    Answer &safety = result.answers.front();
    // Only the search has no name as a method. Where undefined behavior is ignored, each reader goes on in its own way.
    const Program &other = safety.method.empty() ? builtIn : program.readingToSearch();
    if (options.threads.checkUndefined && safety.verdict != Verdict::Violated)
      safety = findFaultOfOtherReading(program, other, sources, options.threads, budget).value_or(safety);
    // Only the built-in reader keeps all statements, and the functions that nothing calls.
    if (options.threads.wantsCoverage && program.trustsSecondReading())
      result.coverage = searchThreads(builtIn, sources, options.threads, budget).coverage;
  }
  auto isAsWanted = std::mem_fn(&Answer::asWanted);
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
