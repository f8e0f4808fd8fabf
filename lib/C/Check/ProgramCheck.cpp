//===- ProgramCheck.cpp - The goals of a C program ------------------------===//

#include "tenon/C/Check/ProgramCheck.h"

#include "ThreadProofs.h"
#include "tenon/C/Prove/SequentialCheck.h"
#include "tenon/C/Read/CFrontend.h"
#include "tenon/Support/Advice.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq {

/// The search gets what no formula expresses. It also knows the coverage, and loops that are stuck.
static ProgramAnswers checkWithoutThreads(const Program &program, const SourceMgr &sources,
                                          const ProgramOptions &options, const ThreadOptions &searching,
                                          const Budget &budget) {
  Answer safety =
      program.translated ? Answer() : checkSequential(program, sources, options.bounded, options.hasTimeLimit, budget);
  bool needsSearch = program.translated || lacksFormula(safety);
  ProgramAnswers result;
  if (needsSearch || searching.wantsCoverage || searching.wantsStuck) {
    // Nobody has asked for a search without end.
    constexpr Work WorkOfSearch = 20'000 * WorkPerMillisecond;
    Budget share;
    share.inherit(budget);
    if (needsSearch && !options.hasTimeLimit)
      share.limitWork(WorkOfSearch);
    result = searchThreads(program, sources, searching, share);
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
  result.alwaysAborts |=
      safety.verdict == Verdict::Holds && !program.translated && alwaysAborts(program, options.bounded, budget);
  if (safety.verdict == Verdict::Holds && program.takesArguments)
    safety.notes.emplace_back("this is only for the given arguments" +
                              std::string(optionAdvice(", which are the words after `--`")) +
                              ", with the name `a.out` and no environment");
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

static void remarkOnStuck(const Run &run, DiagnosticEngine &diagnostics) {
  auto names = map_range(run.leaves, std::mem_fn(&Run::Leaf::name));
  Diagnostic &remark = diagnostics.remark(Warning::StuckThread, run.leaves.front().source.range,
                                          join(names, ", ") + " can get stuck for ever");
  std::vector<std::string> lines = run.describeEnding(/*complete=*/false);
  for (StringRef line : drop_begin(lines))
    remark.note(line.trim());
  if (std::string advice = optionAdvice("--stuckfree makes this a goal, and shows the run"); !advice.empty())
    remark.note(advice);
}

ProgramAnswers checkGoals(const Program &program, DiagnosticEngine &diagnostics, const ProgramOptions &options,
                          const Budget &budget) {
  ThreadOptions searching = options.threads;
  if (options.hasTimeLimit)
    searching.workAfterFinding.reset();
  ProgramAnswers result = (program.hasThreads ? checkWithThreads : checkWithoutThreads)(
      program, diagnostics.sourceManager(), options, searching, budget);
  for (Answer &answer : result.answers)
    if (options.bounded.certify && answer.verdict != Verdict::Unknown && !answer.certified && answer.method.empty())
      answer.notes.emplace_back("not certified: the search of a C program has no certificate");
  if (result.weakOrder.isValid())
    remarkOnWeakOrder(result.weakOrder, diagnostics);
  if (program.hasThreads && (result.weakOrder.isValid() || program.weakOrder.isValid()))
    for (Answer &answer : result.answers)
      if (answer.verdict == Verdict::Holds)
        answer.reason += (answer.reason.empty() ? "" : "; ") + std::string("if memory is sequentially consistent");
  if (result.stuck)
    remarkOnStuck(*result.stuck, diagnostics);
  if (!result.alwaysAborts)
    return result;
  constexpr const char *Aborts = "every run ends at `abort` or at a false assumption";
  Answer &last = result.answers.back();
  if (last.kind == CheckKind::Stuck && last.verdict == Verdict::Holds) {
    last.verdict = Verdict::Violated;
    last.reason = Aborts;
  } else {
    diagnostics.remark(Warning::AbortedRuns, program.functions[program.entry].range,
                       Twine(Aborts) + ", so nothing behind these is checked");
  }
  return result;
}

} // namespace tenon::seq
