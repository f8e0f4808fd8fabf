//===- ThreadCheck.cpp - Explicit-state search of C programs --------------===//

#include "LoopExits.h"
#include "SearchTurns.h"
#include "StatementCoverage.h"

#include "tenon/C/Run/BoundedChecker.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Plural.h"
#include "tenon/Support/Stopwatch.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq {

static std::string explainGap(const Gap &gap, const SourceMgr &sources, const ThreadOptions &options) {
  std::string at = gap.range.isValid() ? " at " + placeOf(sources, gap.range) : "";
  if (gap.kind == Gap::Kind::TooManyThreads)
    return "a run has more than " + countWithNoun(options.maxThreads, "thread") + at +
           optionAdvice(": --max-threads raises the bound");
  if (gap.kind == Gap::Kind::TooManyHeapBlocks)
    return "a thread has allocated more than " + countWithNoun(options.maxBlocks, "living block") + at +
           optionAdvice(": --max-blocks raises the bound");
  return describeGap(gap, at);
}

/// Returns why the exact search cannot conclude that an unviolated goal holds, or an empty string if it can.
static std::string whyInconclusive(const threads::InterleavingSearch &search, const threads::StepMachine &machine,
                                   const SourceMgr &sources, const Budget &budget) {
  if (machine.gap)
    return "no violation found, but " + explainGap(*machine.gap, sources, machine.options);
  if (search.exceededLimit != Budget::Limit::None)
    return budget.describe(search.exceededLimit);
  if (search.isComplete)
    return "";
  return "the search has ended early, since another goal is decided" +
         std::string(optionAdvice("; with --timeout it goes on"));
}

static std::string explainBusyLoop(bytecode::Address backJump, const threads::StepMachine &machine,
                                   const SourceMgr &sources) {
  std::string loop =
      backJump == None ? "its loop" : "the loop at " + placeOf(sources, threads::sourceOfLoop(machine, backJump));
  return "a thread never leaves " + loop + ", and it is not known whether it works or only waits there";
}

/// Returns the caveats to print for a goal that holds, such as the races that are marked as intended.
static std::string caveatsOf(CheckKind kind, const threads::InterleavingSearch &search) {
  std::vector<std::string> parts;
  if (kind == CheckKind::Race && !search.races.objectsWithIntendedRaces.empty())
    parts.push_back("apart from the races that are marked as intended, on " +
                    join(search.races.objectsWithIntendedRaces, ", "));
  if (search.hasRunCutByFault && kind != CheckKind::Safety)
    parts.emplace_back("only as far as the runs get: the violation of safety cuts some off");
  return join(parts, "; ");
}

SMRange findUnboundedLoop(const Program &program, const ThreadOptions &options) {
  threads::StepMachine machine(program, options);
  threads::UnboundedLoops loops = threads::findUnboundedLoops(machine.code, program, options.checkUndefined);
  threads::LoopExits exits(machine.code, program);
  for (bytecode::Address jump : loops.backJumps.set_bits())
    if (program.functions[machine.code.instructions[jump].function].isUserCode() &&
        (program.hasThreads || exits.exitOf(jump) != threads::LoopExits::Exit::None))
      if (SMRange loop = threads::sourceOfLoop(machine, jump); !program.isWarningAllowed(Warning::StuckThread, loop))
        return loop;
  return {};
}

ProgramAnswers searchThreads(const Program &program, const SourceMgr &sources, const ThreadOptions &options,
                             const Budget &budget) {
  Stopwatch watch;
  threads::StepMachine machine(program, options);
  threads::InterleavingSearch search(machine, sources, budget);
  search.checksRaces = search.checksDeadlocks = program.hasThreads;
  threads::Proofs proofs = alternateSearches(search, machine, sources, budget);
  std::string obstacle = whyInconclusive(search, machine, sources, budget);
  ProgramAnswers result;
  result.firstWeakOrderAccess = machine.firstWeakOrderAccess;
  result.hasFailedTryLock = machine.hasFailedTryLock;
  for (const auto &proof : make_second_range(proofs)) {
    if (!result.firstWeakOrderAccess.isValid())
      result.firstWeakOrderAccess = proof.firstWeakOrderAccess;
    result.hasFailedTryLock |= proof.hasFailedTryLock;
  }
  result.allRunsFailAssumption = search.allRunsFailAssumption;
  result.exceededLimit = search.exceededLimit;
  auto answer = [&](CheckKind kind, const std::optional<threads::Finding> &finding) {
    Answer &made = result.answers.emplace_back();
    made.kind = kind;
    made.system = program.functions[program.entry].name;
    made.statistics = search.statistics;
    made.hasStatistics = !finding;
    made.seconds = kind == CheckKind::Safety ? watch.seconds() : 0;
    auto proof = obstacle.empty() ? proofs.end() : proofs.find(kind);
    if (!finding && kind == CheckKind::Stuck && search.possiblyHangingLoop) {
      made.reason = explainBusyLoop(*search.possiblyHangingLoop, machine, sources);
      return;
    }
    if (finding) {
      made.verdict = Verdict::Violated;
      made.reason = finding->reason;
      made.counterexample = finding->run;
    } else if (obstacle.empty() || proof != proofs.end()) {
      made.verdict = Verdict::Holds;
      made.reason = caveatsOf(kind, search);
    } else {
      made.reason = obstacle;
    }
    if (!finding && proof != proofs.end()) {
      made.statistics = proof->second.statistics;
      made.verboseNotes = {"the proof has left out numbers that do not matter for this goal"};
      if (proof->second.isSymmetric)
        made.verboseNotes.emplace_back("it has counted states as one that differ only in the order of equal threads");
    }
  };
  answer(CheckKind::Safety, search.fault);
  answer(CheckKind::Race, search.race);
  if (search.race && !obstacle.empty())
    result.answers.back().notes.emplace_back("there may be more races, since not all runs have been followed");
  answer(CheckKind::Deadlock, search.deadlock);
  if (obstacle.empty() && machine.places.maxThreadId() == 1 && program.findFunction("__thread_admit_with_stack"))
    result.answers.back().notes.push_back(
        "no run has started a thread" +
        std::string(optionAdvice("; if the program needs arguments, give them after `--`")));
  // A deadlock implies stuck threads, so report `stuck` in addition only if the user asked for it.
  if (options.checksStuckThreads && (!search.deadlock || options.alwaysReportsStuckGoal))
    answer(CheckKind::Stuck, search.deadlock ? search.deadlock : search.stuckThread);
  if (options.wantsCoverage) {
    Coverage &coverage = result.coverage.emplace();
    coverage.gaps = findUnreachedCode(machine, sources);
    if (!obstacle.empty())
      coverage.incompleteSearchNotes = {machine.gap ? explainGap(*machine.gap, sources, options) : obstacle};
  }
  return result;
}

} // namespace tenon::seq
