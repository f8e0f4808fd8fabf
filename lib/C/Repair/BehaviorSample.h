//===- BehaviorSample.h - Runs that a repair should leave alone -----------===//

#ifndef TENON_LIB_C_REPAIR_BEHAVIORSAMPLE_H
#define TENON_LIB_C_REPAIR_BEHAVIORSAMPLE_H

#include "tenon/C/Machine/Runner.h"

#include <random>

namespace tenon::seq {

/// The program in which no assertion fails. It shows how far executions would go if they had no error.
Program withoutAssertions(Program program);

/// Some runs of a program without an error, on inputs that are the same each time: small numbers, the program's own
/// constants and their neighbors, and any others.
class BehaviorSample {
public:
  BehaviorSample(const Program &program, const RunOptions &options, const Budget &budget);

  size_t size() const { return runs.size(); }
  /// How many runs decide, assign and return the same in a mutant; nullopt if it has an error in one of the runs that
  /// were tried.
  std::optional<size_t> keptRunCount(const Substitution &mutants, llvm::ArrayRef<Number> constants);
  /// Whether a mutant ends without an error, whatever the bound is, on small inputs on which the program ends.
  bool holdsBeyondBound(const Substitution &mutants, llvm::ArrayRef<Number> constants);

  /// Runs the original on small inputs without a bound. The outcome is an error if one of these runs fails.
  Outcome failureBeyondBound();

private:
  struct Run {
    InputValues inputs;
    uint64_t trace;
  };
  InputValues draw(std::mt19937_64 &random, llvm::ArrayRef<int64_t> constants) const;
  /// Inputs on which loops end soon without a bound. They are the same each time.
  std::vector<InputValues> smallInputs() const;

  const Program &program;
  RunOptions options;
  const Budget &budget;
  Runner runner;
  std::vector<Run> runs;
  std::vector<InputValues> others;                ///< Inputs with an error.
  std::optional<std::vector<InputValues>> ending; ///< They are drawn when they are first needed.
};

} // namespace tenon::seq

#endif // TENON_LIB_C_REPAIR_BEHAVIORSAMPLE_H
