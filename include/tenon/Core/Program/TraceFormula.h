//===- tenon/Core/Program/TraceFormula.h - Traces in single-assignment form -===//
//
// A row of steps as a formula: its models are the executions of the trace (Frenkel, Grumberg, Pasareanu and Sheinvald,
// "Assume, guarantee or repair", 2022, Definition 5 and section 8.3). Each value that a variable takes on the way has a
// name of its own, unless it is a constant or another name.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_TRACEFORMULA_H
#define TENON_CORE_PROGRAM_TRACEFORMULA_H

#include "tenon/Core/Program/Replay.h"

namespace tenon {

/// The formula of a growing trace. Step 0 stands for the initial values.
class TraceFormula {
public:
  /// New names are numbered from `firstName` on, which no variable of the system has.
  explicit TraceFormula(const ProgramSystem &system) : TraceFormula(system, firstFree(system)) {}
  TraceFormula(const ProgramSystem &system, VariableId firstName);

  void push(const SystemStep &step);
  size_t length() const { return required.size() - 1; }

  /// Returns the value of a variable after a step, as a term over the formula's names.
  Term valueOf(VariableId variable, size_t step) const;
  /// Returns the value that a term over the system's variables has after a step.
  Term at(Term term, size_t step) const;

  /// A value that nothing determines: an initial one, or one that the environment sends.
  struct Choice {
    Term name;
    VariableId variable; ///< The first variable that takes the value, or FirstInput if none does.
    size_t step;         ///< The step in which the choice is made.
  };
  /// All choices, in the order in which they are made.
  llvm::ArrayRef<Choice> choices() const { return chosen; }

  struct Definition {
    Term name;
    Term value;
    VariableId variable; ///< The variable that has this value after `step`.
    size_t step;
  };
  llvm::ArrayRef<Definition> definitions() const { return defined; }

  /// What the step requires of the choices and names up to it: its guard, and the domains of its choices.
  Term condition(size_t step) const { return required[step]; }
  /// All conditions and definitions.
  Term formula() const;

  static VariableId firstFree(const ProgramSystem &system) { return static_cast<VariableId>(system.variables.size()); }

private:
  Term freshName(const Sort &sort);
  Term choose(VariableId variable, const Sort &sort);
  void assign(VariableId variable, Term value);

  const ProgramSystem &system;
  TermContext &terms;
  VariableId nextName;
  std::vector<Term> current;
  std::vector<Term> required; ///< The condition of each step.
  /// For each variable, this lists its values with the steps at which it took them.
  std::vector<std::vector<std::pair<size_t, Term>>> history;
  std::vector<Choice> chosen;
  std::vector<Definition> defined;
};

/// The move that takes a step with these values for its inputs.
ConcreteMove moveOf(const ProgramSystem &system, const SystemStep &step, llvm::ArrayRef<DataValue> inputs);

bool operator==(const SystemStep &a, const SystemStep &b);
llvm::hash_code hash_value(const SystemStep &step);

/// A run with values, and what it does. A step that recurs takes eight bytes.
struct ProgramRun {
  InternedVector<SystemStep> steps;
  std::vector<DataValue> initialValues;
  InternedVector<ConcreteMove> moves;
  ReplayedRun replay;

  /// Appends a step and its move. It leaves `replay` as it is.
  void append(const ProgramSystem &system, const SystemStep &step, llvm::ArrayRef<DataValue> inputs);
};

/// The run of the trace in which choices()[i] is values[i], replayed. Only the initial state of the formula is read, so
/// the steps need not have been pushed.
ProgramRun runOf(const ProgramSystem &system, const InternedVector<SystemStep> &steps, const TraceFormula &formula,
                 llvm::ArrayRef<DataValue> values);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_TRACEFORMULA_H
