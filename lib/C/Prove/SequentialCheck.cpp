//===- SequentialCheck.cpp - Checking C programs without threads ----------===//

#include "tenon/C/Prove/SequentialCheck.h"

#include "FailingRuns.h"
#include "LongRun.h"
#include "tenon/C/Prove/ProofSearch.h"

#include "tenon/Support/Stopwatch.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::seq {

static bool hasUserLoops(const Program &program) {
  return any_of(program.stmts, [](const Stmt &s) { return s.kind == StmtKind::Loop && !s.ignoresUnwindingBound; });
}

static Answer alternateBoundedAndProvers(const Program &program, const SourceMgr &sources,
                                         const BoundedOptions &options, bool hasTimeLimit, const Budget &budget) {
  // Give the bounded check a short time limit first. It cannot be paused, so if it times out, it is run again from the
  // start after the other methods.
  Budget firstTurn;
  firstTurn.inherit(budget);
  if (hasUserLoops(program))
    firstTurn.limitTo(tuning::FirstBoundedCCheckSeconds);
  Answer bounded = checkBounded(program, sources, options, firstTurn);
  bool wasInterrupted = firstTurn.exceeded() != Budget::Limit::None;
  if (bounded.verdict != Verdict::Unknown || isUnknownForLackOfFormula(bounded) ||
      budget.exceeded() != Budget::Limit::None)
    return bounded;

  auto replay = [&](const InputValues &inputs) {
    return findViolationOnInputs(program, sources, options, inputs, budget);
  };
  ProofSearch search(program, sources, options, replay, budget);
  if (std::optional<Answer> answer = search.runAttemptsUpTo(1))
    return *answer;
  if (std::optional<InputValues> inputs = sampleFailingInputs(program, options, budget))
    if (std::optional<Answer> answer = replay(*inputs))
      return *answer;
  if (std::optional<Answer> answer = decideByLongRun(program, sources, options, budget))
    return *answer;
  if (wasInterrupted && budget.exceeded() == Budget::Limit::None)
    bounded = checkBounded(program, sources, options, budget);
  if (bounded.verdict != Verdict::Unknown)
    return bounded;
  if (std::optional<Answer> answer = search.runAttemptsUpTo(hasTimeLimit ? UINT_MAX : 1))
    return *answer;
  bounded.notes.push_back(search.whyUndecided());
  return bounded;
}

Answer checkSequential(const Program &program, const SourceMgr &sources, const BoundedOptions &options,
                       bool hasTimeLimit, const Budget &budget) {
  if (options.isBoundGiven || !hasSolver() || program.firstFloatingPointUse.isValid())
    return checkBounded(program, sources, options, budget);
  Stopwatch watch;
  Answer answer = alternateBoundedAndProvers(program, sources, options, hasTimeLimit, budget);
  answer.kind = CheckKind::Safety;
  if (answer.method.empty())
    answer.method = "symbolic";
  answer.system = program.functions[program.entry].name;
  answer.seconds = watch.seconds();
  return answer;
}

} // namespace tenon::seq
