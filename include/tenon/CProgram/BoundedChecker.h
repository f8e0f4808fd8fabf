//===- tenon/CProgram/BoundedChecker.h - Bounded checks of C programs -----===//
//
// Bounded model checking (Clarke, Kroening and Lerda, "A tool for checking ANSI-C programs", 2004): the program formula
// of CProgram/UnwoundFormula.h is satisfiable exactly if an execution within the bound fails.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CPROGRAM_BOUNDEDCHECKER_H
#define TENON_CPROGRAM_BOUNDEDCHECKER_H

#include "tenon/CProgram/SequentialInterpreter.h"
#include "tenon/CProgram/UnwoundFormula.h"
#include "tenon/Check/Answer.h"
#include "tenon/Support/Budget.h"

#include "llvm/Support/SourceMgr.h"

namespace tenon {
class SmtSolver;
} // namespace tenon

namespace tenon::seq {

struct BoundedOptions {
  unsigned bound = 5;
  bool checkBounds = false;
  bool certify = false;
  bool checkUndefined = true;
};

/// Checks whether some execution fails. The verdict is Holds if none does and none is cut off by the bound. Violated
/// comes with the inputs nearest to 0, if they are found with little effort, and with the run line by line; the
/// interpreter replays every counterexample. Unknown means that no execution within the bound fails but there are
/// longer ones, or that the budget ran out.
Answer checkBounded(const seq::Program &program, const llvm::SourceMgr &sources, const BoundedOptions &options,
                    const Budget &budget);

/// Returns the run of the program on these inputs, as a counterexample. `named` holds the inputs to be listed, with
/// their values.
Run describeRun(const seq::Program &program, const llvm::SourceMgr &sources, const seq::InputValues &inputs,
                const seq::RunOptions &options, const seq::Substitution &mutants, std::vector<Valuation> named,
                seq::Outcome &outcome);

/// Why a run that `describeRun` has described fails, as in "division by 0 at prog.c:3:10: 7 / 0".
std::string describeError(const Program &program, const llvm::SourceMgr &sources, const Outcome &outcome);

/// After a Satisfiable answer, returns for each input the values that the model's execution reads, in order.
seq::InputValues inputsOf(const seq::Program &program, const seq::UnwoundFormula &formula, const SmtSolver &solver);

/// Formats a position as `prog.c:12:3`. The result is empty for a place in the library.
std::string placeOf(const llvm::SourceMgr &sources, llvm::SMRange range);

/// Returns the source text of the range, on one line.
std::string textOf(llvm::SMRange range);

} // namespace tenon::seq

#endif // TENON_CPROGRAM_BOUNDEDCHECKER_H
