//===- ThreadProofs.cpp - Running the provers alongside the thread search -===//

#include "ThreadProofs.h"

#include "tenon/C/Prove/ProofSearch.h"
#include "tenon/C/Read/SequentialArithmetic.h"
#include "tenon/Support/Stopwatch.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::seq {

/// Runs the explicit-state search with the inputs that a prover found, to reproduce and report a violation of `safety`.
static std::optional<Answer> replayInputsBySearch(const Program &program, const SourceMgr &sources,
                                                  ThreadOptions searching, const InputValues &inputs,
                                                  const Budget &budget) {
  for (const std::vector<Number> &values : inputs)
    append_range(searching.inputSamples, map_range(values, WordArithmetic::fromNumber));
  if (searching.inputSamples.empty())
    return std::nullopt;
  searching.wantsCoverage = false;
  Budget share;
  share.inherit(budget);
  share.limitWork(tuning::CThreadSearchWorkBeforeProvers);
  Answer safety = searchThreads(program, sources, searching, share).answers.front();
  return safety.verdict == Verdict::Violated ? std::optional(std::move(safety)) : std::nullopt;
}

ProgramAnswers searchAndProve(const Program &program, const SourceMgr &sources, const ProgramOptions &options,
                              const ThreadOptions &searching, const Budget &budget) {
  if (!hasSolver())
    return searchThreads(program.versionToSearch(), sources, searching, budget);
  Stopwatch watch;
  auto replay = [&](const InputValues &inputs) {
    return replayInputsBySearch(program, sources, searching, inputs, budget);
  };
  std::optional<ProofSearch> provers;
  std::optional<Answer> decided;
  auto runAttemptsUpTo = [&](unsigned lastAttempt) {
    if (!provers)
      provers.emplace(program, sources, options.bounded, replay, budget);
    if (!decided)
      decided = provers->runAttemptsUpTo(lastAttempt);
  };

  // Alternate between the search and the provers. With each turn, the provers' work doubles and the search's work
  // quadruples.
  Work spent = 0;
  unsigned proofAttempts = 0;
  Budget taking;
  taking.inherit(budget);
  taking.onProgress = budget.onProgress;
  taking.onWork = [&](Work work) {
    spent += work;
    if (spent >> (2 * proofAttempts) > tuning::CThreadSearchWorkBeforeProvers)
      runAttemptsUpTo(++proofAttempts);
    return true;
  };
  ThreadOptions sharing = searching;
  sharing.isSafetyDecided = [&] { return decided.has_value(); };
  ProgramAnswers result = searchThreads(program.versionToSearch(), sources, sharing, taking);
  Answer &safety = result.answers.front();
  if (safety.verdict == Verdict::Violated || (safety.verdict == Verdict::Holds && !decided))
    return result;
  runAttemptsUpTo(options.hasTimeLimit ? UINT_MAX : 1);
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
