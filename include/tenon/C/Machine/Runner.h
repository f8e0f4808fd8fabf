//===- tenon/C/Machine/Runner.h - One run of a C program ------------------===//
//
// Has the machine run a program without threads, or a mutant of it, on given inputs: to replay counterexamples, to
// print what happens in them, and to refute candidates of a repair before a solver sees them. It shares nothing with
// the program formula except the program.
//
// The body of a loop is entered at most `bound` times, and a function calls itself at most so deep; an execution
// that would go on is no evidence of anything.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_MACHINE_RUNNER_H
#define TENON_C_MACHINE_RUNNER_H

#include "tenon/C/Machine/Gap.h"
#include "tenon/C/Read/SequentialProgram.h"
#include "tenon/Support/Budget.h"

#include "llvm/ADT/DynamicAPInt.h"

#include <functional>
#include <memory>

namespace tenon::seq {

using Number = llvm::DynamicAPInt;

/// The values for each input of the program, in the order in which the execution takes them. Missing values are 0. An
/// arbitrary array takes one for each element. Values need not be normal for their type.
using InputValues = std::vector<std::vector<Number>>;

constexpr unsigned NoBound = ~0U;

struct RunOptions {
  unsigned bound = 5;
  bool checkBounds = false;       ///< An access outside an array ends the run. Otherwise it reads 0, or writes nothing.
  uint64_t maxSteps = 10'000'000; ///< Instructions.
  bool checkUndefined = false;    ///< All undefined behavior ends the run, that of `checkBounds` too.
  LoopIterations rounds = LoopIterations();
  /// The standard input of a test. Without it, what the program reads is among its InputValues.
  std::optional<llvm::StringRef> input = std::nullopt;
  /// With `input`, this is given each character of the standard output; false ends the run.
  std::function<bool(char)> output = nullptr;
  bool checkUnset = false; ///< An uninitialized read ends the run even without `checkUndefined`.
};

struct Outcome {
  enum class Kind : uint8_t {
    Finished,
    AssertionFailed, ///< `statement`; if that is in the library, `expr` is the call.
    OutOfBounds,     ///< `expr` reaches no bytes of a living object.
    Undefined,       ///< `expr` has some other undefined behavior.
    WrongOutput,
    AssumptionFailed,
    BoundReached,   ///< `statement` is the loop, or `expr` a recursive call or the place of the gap.
    StepsExhausted, ///< The run has used up its steps, the room for objects, or the memory of the budget.
    StackOverflow,  ///< At the call `expr`, the compiled program would have used up a stack of 8 MiB.
  };
  Kind kind = Kind::Finished;
  StmtId statement = None;
  ExprId expr = None;
  /// What is undefined, as in "division by 0", and with which values, as in "7 / 0".
  std::string what, detail;
  uint64_t steps = 0;
  /// If this is set, the platform could also have gone another way, or the run could not be followed.
  std::optional<Gap> gap = {};
  bool lacksMemory = false; ///< With StepsExhausted: the memory of the budget has ended the run.
  bool isUndefined() const { return kind == Kind::OutOfBounds || kind == Kind::Undefined; }
  bool isError() const { return kind == Kind::AssertionFailed || kind == Kind::WrongOutput || isUndefined(); }
};

/// Receives the events of a run, in order. Numbers of elements are 0 for scalars; the variable of the heap is None.
class RunObserver {
public:
  virtual ~RunObserver() = default;
  virtual void assigned(ExprId, VarId, uint64_t /*element*/, const Number & /*value*/) {}
  /// An argument's value, for a scalar parameter.
  virtual void passed(ExprId /*call*/, VarId, const Number & /*value*/) {}
  virtual void returned(StmtId, const Number & /*value*/) {}
  virtual void decided(StmtId, bool /*value*/) {} ///< Conditions of If and Loop; of Assume and Assert.
  virtual void took(InputId, uint64_t /*element*/, const Number & /*value*/) {}
  virtual void entered(ExprId /*call*/, FunctionId) {} ///< The entry function has no call: None.
  virtual void left(FunctionId) {}
};

/// A runner must not be used by several threads at once. The program may grow between runs, but its variables and
/// functions may not.
class Runner {
public:
  /// Compiles the program, in linear time. Runs keep to the memory of the budget, which must outlive the runner. Their
  /// time is limited only by their steps, so that a violation can still be replayed after the deadline.
  Runner(const Program &program, const Budget &budget);
  ~Runner();
  Runner(const Runner &) = delete;
  Runner &operator=(const Runner &) = delete;

  /// Runs the entry function. `mutants`: sites that are replaced; `unknowns`: the values of Op::UnknownConstant, by
  /// number. Linear in the steps made and, when the mutants change, in the size of their functions.
  Outcome run(const InputValues &inputs, const RunOptions &options, const Substitution &mutants = Substitution(),
              llvm::ArrayRef<Number> unknowns = {}, RunObserver *observer = nullptr);

  /// The value of a global variable's cell after the last run. That of a pointer is its offset in bytes.
  Number valueOf(VarId variable, uint64_t element = 0) const;

private:
  class SingleRun;
  std::unique_ptr<SingleRun> machine;
};

} // namespace tenon::seq

#endif // TENON_C_MACHINE_RUNNER_H
