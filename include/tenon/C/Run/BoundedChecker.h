//===- tenon/C/Run/BoundedChecker.h - Bounded checks of C programs --------===//
//
// Bounded model checking (Clarke, Kroening and Lerda, "A tool for checking ANSI-C programs", 2004): the program formula
// of C/Run/UnwoundFormula.h is satisfiable exactly if an execution within the bound fails.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_RUN_BOUNDEDCHECKER_H
#define TENON_C_RUN_BOUNDEDCHECKER_H

#include "tenon/C/Machine/Runner.h"
#include "tenon/C/Run/UnwoundFormula.h"
#include "tenon/Check/Goals/Answer.h"
#include "tenon/Support/Budget.h"
#include "tenon/Support/Diagnostics.h"

#include "llvm/Support/SourceMgr.h"

namespace tenon {
class SmtSolver;
} // namespace tenon

namespace tenon::seq {

struct BoundedOptions {
  unsigned unwindingBound = 5;
  bool checkArrayBounds = false;
  bool certify = false;
  bool checkUndefined = true;
  bool isBoundGiven =
      false; ///< True if the user chose the unwinding bound. No method then explores executions beyond it.
};

/// Checks whether some execution fails.
/// - Holds: none fails, and none is cut off by the bound.
/// - Violated: the answer has a run that the machine has replayed, with the inputs nearest to 0 if they are cheap to
///   find.
/// - Unknown: no execution within the bound fails but longer ones exist, the formula cannot express an execution, or
///   the budget ran out.
///
/// Smaller bounds are tried first, so that an early failure is not lost in a formula that is too large. A program with
/// floating point is only run, which is conclusive if it takes no input.
Answer checkBounded(const seq::Program &program, const llvm::SourceMgr &sources, const BoundedOptions &options,
                    const Budget &budget);

/// Returns true if checkBounded() was inconclusive because it could not express the whole program as a formula.
bool isUnknownForLackOfFormula(const Answer &answer);

/// Returns true if every execution certainly ends at a false assumption, so that a proof would be vacuous. The test is
/// cheap, and may return false although that is so.
bool allRunsViolateAssumption(const Program &program, const BoundedOptions &options, const Budget &budget);

/// Returns options for running the program without a loop bound, while detecting the same errors as checkBounded().
RunOptions unboundedRunOptions(const BoundedOptions &options);

/// Runs the program on these inputs, and returns a Violated answer if it fails. `named` holds the inputs that the
/// counterexample lists.
std::optional<Answer> replayViolation(const Program &program, const llvm::SourceMgr &sources,
                                      const BoundedOptions &options, const InputValues &inputs,
                                      std::vector<Valuation> named, const Budget &budget);

/// Returns a remark on what a proof covers if the program has no assertion, or else an empty string.
std::string remarkOnProof(const Program &program, const BoundedOptions &options);

/// Returns the name of an input value in a counterexample: `x` or `a[2]`, and `x#2` when a run reads `x` a second time.
std::string nameOfInput(const Program &program, InputId id, uint64_t element, unsigned repeated);

/// Reports an error and returns true if the program uses floating point, which repair by assertions does not support.
bool rejectFloatingPoint(const Program &program, DiagnosticEngine &diagnostics);

/// Returns the run of the program on these inputs, as a counterexample. `named` holds the inputs to be listed, with
/// their values. A very long run keeps only its beginning and its end.
Run describeRun(const seq::Program &program, const llvm::SourceMgr &sources, const seq::InputValues &inputs,
                const seq::RunOptions &options, const seq::Substitution &mutants, std::vector<Valuation> named,
                seq::Outcome &outcome, const Budget &budget);

/// Describes why a run from describeRun() fails, as in "division by 0 at prog.c:3:10: 7 / 0".
std::string describeError(const Program &program, const llvm::SourceMgr &sources, const Outcome &outcome);

/// Describes the library call at which a run without a loop bound was cut off, and why. Returns an empty string if the
/// run ended otherwise.
std::string describeCutOff(const Program &program, const llvm::SourceMgr &sources, const Outcome &outcome);

/// After a Satisfiable answer, returns for each input the values that the model's execution reads, in order.
seq::InputValues inputsOf(const seq::Program &program, const seq::UnwoundFormula &formula, const SmtSolver &solver);

/// Returns the file and line at which a range begins, or an unknown place if the range is in Tenon's C library.
SourcePlace sourcePlaceOrUnknown(const llvm::SourceMgr &sources, llvm::SMRange range);
/// Returns the place of the assertion or the undefined behavior at which a run has ended with an error.
SourcePlace placeOfError(const Program &program, const llvm::SourceMgr &sources, const Outcome &outcome);
/// Formats a position as `prog.c:12:3`, with the folders of the file if the program has several files or headers of its
/// own. The result is empty for a place in the library.
std::string placeOf(const llvm::SourceMgr &sources, llvm::SMRange range);

/// Returns the source text of the range, on one line.
std::string textOf(llvm::SMRange range);
/// Returns the trace step in which a function or thread executes `text` at `range`.
Run::Step stepAt(const llvm::SourceMgr &sources, llvm::SMRange range, std::string text, const std::string &function);

/// The number of steps that a very long trace keeps from its beginning. It keeps at least as many from its end.
constexpr size_t KeptLeadingTraceSteps = 500;
/// Removes the middle of a very long trace, and returns the number of steps removed. If that is not 0, the caller must
/// replace the step at index KeptLeadingTraceSteps with a note made by textOfOmission().
template <typename Step> size_t omitMiddle(std::vector<Step> &trace) {
  if (trace.size() < 4 * KeptLeadingTraceSteps)
    return 0;
  size_t count = trace.size() - 2 * KeptLeadingTraceSteps;
  trace.erase(trace.begin() + KeptLeadingTraceSteps, trace.end() - KeptLeadingTraceSteps);
  return count;
}
inline std::string textOfOmission(size_t removed) {
  return "(" + std::to_string(removed + 1) + " steps are left out)";
}

} // namespace tenon::seq

#endif // TENON_C_RUN_BOUNDEDCHECKER_H
