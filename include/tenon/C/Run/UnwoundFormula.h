//===- tenon/C/Run/UnwoundFormula.h - The program formula -----------------===//
//
// A sequential program as a set of constraints: calls are put in place, the body of each loop is entered at most
// `bound` times, and every value that a unit computes has a name of its own (Clarke, Kroening and Lerda, "A tool for
// checking ANSI-C programs", 2004; Frenkel, Grumberg, Rothenberg and Sheinvald, "Automated program repair using formal
// verification techniques", 2022, section 2.4). Reads of memory are resolved here, so all terms are of machine
// words (or mathematical integers) and truth values.
//
// The formula is
//     all definitions (name = value)  and  all assumptions  and  some violation
// and its models are the executions with an error. An execution that would enter a loop once more than the bound
// allows is cut off there; whether there is one is asked with `cuts`.
//
// What the formula cannot express counts as a violation too: a pointer that is used as another type or as a number, a
// call through a pointer, a `goto` that leads back. So a model shows an error only if the machine fails on its inputs.
//
// Mutants. A definition belongs to a unit; copies of a unit (of a loop's iterations, of calls) are different
// definitions of it, and a mutant changes all of them: `valueOf(d, mutants)` is what definition d says then. Values
// where paths meet are no definitions: they are in the terms, `ite(condition, value, value)`, over names. So a
// dynamic slice follows the terms, from the violation through the names it depends on in a model.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_RUN_UNWOUNDFORMULA_H
#define TENON_C_RUN_UNWOUNDFORMULA_H

#include "tenon/C/Read/SequentialProgram.h"
#include "tenon/Core/Program/Term.h"
#include "tenon/Support/Budget.h"

#include <functional>
#include <memory>
#include <utility>

namespace tenon::seq {

struct UnwindOptions {
  unsigned bound = 5;
  bool checkBounds = false; ///< An access outside an array is an error.
  /// Selects the units whose values get names. If it is empty, no unit does. A value without a name is put in its place
  /// and simplified there. Loops whose condition has a name are always unwound to the bound.
  std::function<bool(UnitId)> isNamed;
  bool checkUndefined = false; ///< All undefined behavior is an error, that of `checkBounds` too.
  LoopIterations rounds;
  /// Loops go on beyond the bound while constants decide that they do. If one seems not to end, the limit is States.
  bool followsConstants = false;
  /// The formula ends after so many statements and changes of variables, and then says so.
  uint64_t maxSteps = 50'000'000;
};

/// One value that a unit computes, at one place in the unwound program.
struct Definition {
  /// What the name stands for. A guard is whether something in the expression is evaluated at all.
  enum class Form : uint8_t {
    Value,   ///< of `root`
    Right,   ///< That the right side of `root` (&& or ||) is evaluated.
    Branch1, ///< That the first branch of `root` (?:) is.
    Branch2,
    Fault, ///< That the evaluation of `root` has undefined behavior.
  };
  Term name = nullptr;
  Term value = nullptr; ///< The value in the program without mutations.
  UnitId unit = None;
  ExprId root = None;
  Form form = Form::Value;
  Term outer = nullptr;    ///< The guard around this guard.
  uint32_t occurrence = 0; ///< For valueOf.
  uint32_t time = 0;       ///< Likewise.
};

/// An arbitrary value, or those of an array.
struct InputInstance {
  InputId input = None;
  std::vector<Term> names;
  Term reached = nullptr; ///< Whether the execution gets there.
};

/// A way to fail.
struct Violation {
  StmtId assertion = None; ///< Or else
  ExprId access = None;    ///< the expression in which something is undefined.
  Term condition = nullptr;
};

/// Where executions are cut off.
struct Cut {
  StmtId loop = None; ///< It is None for a recursion.
  Term condition = nullptr;
  llvm::SMRange range; ///< The place of the loop, the recursive call, or the library call that has the loop.
};

class UnwoundFormula {
public:
  /// Builds the formula, which is as large as the unwound program. Only the program's own calls and nested loops can
  /// make it exponential.
  UnwoundFormula(const Program &program, TermContext &terms, const UnwindOptions &options, const Budget &budget);
  ~UnwoundFormula();
  UnwoundFormula(const UnwoundFormula &) = delete;
  UnwoundFormula &operator=(const UnwoundFormula &) = delete;

  /// These lists are in program order. The value of a definition uses only the names of earlier ones.
  llvm::ArrayRef<Definition> definitions() const;
  llvm::ArrayRef<InputInstance> inputs() const;
  llvm::ArrayRef<Violation> violations() const;
  llvm::ArrayRef<Cut> cuts() const;
  /// True in all executions: the domains of inputs.
  llvm::ArrayRef<Term> assumptions() const;
  /// One of these holds if the execution returns from the entry function or calls `exit`.
  llvm::ArrayRef<Term> endings() const;
  /// The loops that `followsConstants` took beyond the bound.
  const LoopIterations &rounds() const;
  /// What has been counted against `maxSteps`.
  uint64_t steps() const;
  /// None, or why the formula is incomplete: Time, Memory, or States for maxSteps.
  Budget::Limit limit() const;

  /// Returns the value of a definition in a mutant. Op::UnknownConstant number k is `unknown(k, type)`.
  Term valueOf(const Definition &definition, const Substitution &mutants) const;
  /// The variable that stands for Op::UnknownConstant number k.
  Term unknown(size_t number, ScalarType type) const;
  /// A constant of a type, as the terms have it.
  Term constant(ScalarType type, int64_t value) const;

private:
  class Builder;
  std::unique_ptr<Builder> builder;
};

} // namespace tenon::seq

#endif // TENON_C_RUN_UNWOUNDFORMULA_H
