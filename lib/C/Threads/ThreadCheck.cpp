//===- ThreadCheck.cpp - Searching C programs -----------------------------===//

#include "SearchTurns.h"
#include "StatementCoverage.h"

#include "tenon/C/Run/BoundedChecker.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Plural.h"
#include "tenon/Support/Stopwatch.h"

using namespace llvm;

namespace tenon::seq {

static std::string describeGap(threads::Gap gap, const SourceMgr &sources, const ThreadOptions &options) {
  using Kind = threads::Gap::Kind;
  std::string at = gap.range.isValid() ? " at " + placeOf(sources, gap.range) : "";
  switch (gap.kind) {
  case Kind::Threads:
    return "a run has more than " + countOf(options.maxThreads, "thread") + at +
           optionAdvice(": --max-threads raises the bound");
  case Kind::Blocks:
    return "a thread has allocated more than " + countOf(options.maxBlocks, "living block") + at +
           optionAdvice(": --max-blocks raises the bound");
  case Kind::Calls:
    return "the call" + at + " is nested more deeply than Tenon can follow";
  case Kind::Inputs:
    return "only some values of an input were tried" + at + "; an `assume` can make them few";
  case Kind::Address:
    return "computing with the number of an address" + at + " is outside the subset of C";
  case Kind::Time:
    return "the value of a clock is needed" + at;
  case Kind::Type:
    return "using memory as another type" + at + " is outside the subset of C";
  case Kind::Library:
    return "the call" + at + " is outside the subset of C for threads";
  case Kind::Section:
    return "the atomic section" + at + " has too many rounds or choices";
  case Kind::Width:
    return "a number" + at + " needs more than 64 bits";
  }
  llvm_unreachable("all gaps are listed");
}

ProgramAnswers searchThreads(const Program &program, const SourceMgr &sources, const ThreadOptions &options,
                             const Budget &budget) {
  Stopwatch watch;
  threads::Machine machine(program, options);
  threads::InterleavingSearch search(machine, sources, budget);
  threads::Proofs proofs = searchInTurns(search, machine, sources, budget);
  std::string obstacle;
  if (machine.gap)
    obstacle = "no violation found, but " + describeGap(*machine.gap, sources, options);
  else if (search.limit != Budget::Limit::None)
    obstacle = budget.describe(search.limit);
  else if (!search.isComplete)
    obstacle = "the search has ended early, since another goal is decided" +
               std::string(optionAdvice("; with --timeout it goes on"));
  ProgramAnswers result;
  for (auto [kind, finding] : {std::pair(CheckKind::Safety, &search.fault), std::pair(CheckKind::Race, &search.race),
                               std::pair(CheckKind::Deadlock, &search.deadlock)}) {
    Answer &answer = result.answers.emplace_back();
    answer.kind = kind;
    answer.system = program.functions[program.entry].name;
    answer.statistics = search.statistics;
    answer.searched = !*finding;
    answer.seconds = kind == CheckKind::Safety ? watch.seconds() : 0;
    answer.verdict = obstacle.empty() ? Verdict::Holds : Verdict::Unknown;
    answer.reason = obstacle;
    if (auto proof = proofs.find(kind); proof != proofs.end() && !obstacle.empty()) {
      answer.verdict = Verdict::Holds;
      answer.reason.clear();
      answer.statistics = proof->second;
      answer.verboseNotes = {"the proof has left out numbers that do not matter for this goal"};
    }
    if (std::optional<threads::Finding> found = std::move(*finding)) {
      answer.verdict = Verdict::Violated;
      answer.reason = std::move(found->reason);
      answer.counterexample = std::move(found->run);
    }
  }
  if (obstacle.empty() && machine.places.lastThread() == 1 && program.findFunction("pthread_create"))
    result.answers.back().notes.push_back(
        "no run has started a thread" +
        std::string(optionAdvice("; if the program needs arguments, give them after `--`")));
  if (options.wantsCoverage) {
    Coverage &coverage = result.coverage.emplace();
    coverage.gaps = statementsNeverRun(machine, sources);
    if (!obstacle.empty())
      coverage.obstacles = {machine.gap ? describeGap(*machine.gap, sources, options) : obstacle};
  }
  return result;
}

} // namespace tenon::seq
