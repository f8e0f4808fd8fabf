//===- ThreadProofs.cpp - Running the provers alongside the thread search -===//

#include "ThreadProofs.h"

#include "tenon/C/Prove/ProofSearch.h"
#include "tenon/C/Read/SequentialArithmetic.h"
#include "tenon/Support/Stopwatch.h"

using namespace llvm;

namespace tenon::seq {

static constexpr Work WorkOfOpening = 4000 * WorkPerMillisecond;

/// Runs the explicit-state search with the inputs that a prover found, to reproduce and report a violation of `safety`.
static std::optional<Answer> searchWithSamples(const Program &program, const SourceMgr &sources,
                                               ThreadOptions searching, const InputValues &inputs,
                                               const Budget &budget) {
  for (const std::vector<Number> &values : inputs)
    append_range(searching.samples, map_range(values, WordArithmetic::fromNumber));
  if (searching.samples.empty())
    return std::nullopt;
  searching.wantsCoverage = false;
  Budget share;
  share.inherit(budget);
  share.limitWork(WorkOfOpening);
  Answer safety = searchThreads(program, sources, searching, share).answers.front();
  return safety.verdict == Verdict::Violated ? std::optional(std::move(safety)) : std::nullopt;
}

ProgramAnswers searchAndProve(const Program &program, const SourceMgr &sources, const ProgramOptions &options,
                              const ThreadOptions &searching, const Budget &budget) {
  if (!hasSolver())
    return searchThreads(program.readingToSearch(), sources, searching, budget);
  Stopwatch watch;
  auto replay = [&](const InputValues &inputs) {
    return searchWithSamples(program, sources, searching, inputs, budget);
  };
  std::optional<ProofSearch> provers;
  std::optional<Answer> decided;
  auto runRoundsUpTo = [&](unsigned round) {
    if (!provers)
      provers.emplace(program, sources, options.bounded, replay, budget);
    if (!decided)
      decided = provers->runRoundsUpTo(round);
  };

  // Alternate between the search and the provers. With each turn, the provers' work doubles and the search's work quadruples.
  Work spent = 0;
  unsigned rounds = 0;
  Budget taking;
  taking.inherit(budget);
  taking.onProgress = budget.onProgress;
  taking.onWork = [&](Work work) {
    spent += work;
    if (spent >> (2 * rounds) > WorkOfOpening)
      runRoundsUpTo(++rounds);
    return true;
  };
  ThreadOptions sharing = searching;
  sharing.isSafetyDecided = [&] { return decided.has_value(); };
  ProgramAnswers result = searchThreads(program.readingToSearch(), sources, sharing, taking);
  Answer &safety = result.answers.front();
  if (safety.verdict == Verdict::Violated || (safety.verdict == Verdict::Holds && !decided))
    return result;
  runRoundsUpTo(options.hasTimeLimit ? UINT_MAX : 1);
  if (!decided) {
    safety.verboseNotes.push_back(provers->whyUndecided());
    return result;
  }
  decided->kind = safety.kind;
  decided->system = safety.system;
  decided->seconds = watch.seconds();
  safety = std::move(*decided);
  return result;
}

} // namespace tenon::seq
