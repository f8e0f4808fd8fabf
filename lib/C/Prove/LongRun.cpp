//===- LongRun.cpp - Deciding a program without inputs by running it ------===//

#include "LongRun.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::seq {

static bool asksForInput(const Program &program) {
  auto isArbitrary = [](const Stmt &s) { return s.kind == StmtKind::Arbitrary || s.kind == StmtKind::ArbitraryString; };
  return any_of(program.stmts, isArbitrary) || any_of(program.exprs, [](const Expr &e) { return e.op == Op::Input; });
}

std::optional<Answer> decideByLongRun(const Program &program, const SourceMgr &sources, const BoundedOptions &options,
                                      const Budget &budget) {
  constexpr uint64_t ShownSteps = 100;
  if (asksForInput(program) || budget.exceeded() != Budget::Limit::None)
    return std::nullopt;
  RunOptions running = unboundedRunOptions(options);
  running.maxSteps = tuning::MaxLongCRunSteps;
  // Always stop at an uninitialized read. If undefined behavior is ignored, such a read acts as an input, and a single
  // run cannot decide the program.
  running.checkUnset = true;
  Outcome outcome = Runner(program, budget).run({}, running);
  bool hasEnded =
      !outcome.gap && (outcome.kind == Outcome::Kind::Finished || outcome.kind == Outcome::Kind::AssumptionFailed);
  if ((!hasEnded && !outcome.isError()) || (outcome.kind == Outcome::Kind::Undefined && !options.checkUndefined))
    return std::nullopt;
  Answer answer;
  answer.method = "bounded";
  answer.verdict = hasEnded ? Verdict::Holds : Verdict::Violated;
  answer.reason = hasEnded ? remarkOnProof(program, options) : describeError(program, sources, outcome);
  if (options.certify)
    answer.notes.emplace_back("not certified: a single long run has no certificate");
  if (hasEnded)
    return answer;
  answer.notes.push_back("the run has " + std::to_string(outcome.steps) + " operations, and the trace only the first");
  running.maxSteps = ShownSteps;
  SourcePlace fault = placeOfError(program, sources, outcome);
  answer.counterexample = describeRun(program, sources, {}, running, Substitution(), {}, outcome, budget);
  answer.counterexample->faultLocation = std::move(fault);
  return answer;
}

} // namespace tenon::seq
