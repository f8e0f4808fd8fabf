//===- tenon/Check/Reference/Formula.h - Formulas, written out ------------===//

#ifndef TENON_CHECK_REFERENCE_FORMULA_H
#define TENON_CHECK_REFERENCE_FORMULA_H

#include "tenon/Check/Reference/Source.h"

#include "llvm/Support/Error.h"

namespace tenon::reference {

/// The values of the parameters and indices of plain FSP at some place, the innermost last.
using Bindings = std::vector<std::pair<const ast::Identifier *, Words>>;

/// An invariant, a target, or what stands in brackets in a fluent or a formula.
struct Condition {
  const ast::Expr *expression = nullptr;
  Bindings bindings = {};
};

/// A fluent with values for its indices. It has a condition, or else actions.
struct Fluent {
  Condition condition = {};
  std::vector<Words> starting = {}, ending = {};
  bool initially = false;

  /// What the fluent is after a step with this label, if the step says so. `name` is the channel of the label, or else
  /// the label itself. A value that the fluent names wins over the plain channel.
  std::optional<bool> after(const Words &label, const Words &name) const;
};

/// A formula without quantifiers, parameters and names of other formulas.
struct Formula {
  struct Node {
    enum class Kind { True, False, Action, Fluent, Unary, Binary };
    Kind kind = Kind::True;
    ast::TemporalUnary unary = {};
    ast::TemporalBinary binary = {};
    std::vector<Node> operands = {}; ///< `&&` and `||` have one or more.
    std::vector<Words> labels = {};
    uint32_t fluent = 0;
  };
  Node root;
  std::vector<Fluent> fluents; ///< Conditions that are written at different places are different fluents.
};

/// Writes out an assertion with the defaults of its parameters, in time linear in the result. It fails with a clause
/// if an expression has no value.
llvm::Expected<Formula> formulaOf(const ast::FormulaDefinition &assertion, const Source &source);

} // namespace tenon::reference

#endif // TENON_CHECK_REFERENCE_FORMULA_H
