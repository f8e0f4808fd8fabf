//===- tenon/Check/Reference/Formula.h - Expanded temporal formulas -------===//

#ifndef TENON_CHECK_REFERENCE_FORMULA_H
#define TENON_CHECK_REFERENCE_FORMULA_H

#include "tenon/Check/Reference/Source.h"

#include "llvm/Support/Error.h"

namespace tenon::reference {

/// The values of the FSP parameters and indices in scope, with the innermost last.
using Bindings = std::vector<std::pair<const ast::Identifier *, LabelWords>>;

/// A state predicate: an invariant, a target, or a bracketed condition in a fluent or formula.
struct Condition {
  const ast::Expr *expression = nullptr;
  Bindings bindings = {};
};

/// A fluent with values for its indices. It is defined either by a condition on variables, or by the actions that make
/// it true and false.
struct Fluent {
  Condition condition = {};
  std::vector<LabelWords> initiatingActions = {}, terminatingActions = {};
  bool initialValue = false;

  /// Returns the fluent's value after a step with this label, or nullopt if the step does not affect it. `name` is the
  /// label's channel, or else the label itself. A match of the full label takes precedence over a match of the channel.
  std::optional<bool> valueAfterAction(const LabelWords &label, const LabelWords &name) const;
};

/// A temporal formula in which quantifiers, parameters and references to other formulas have been expanded.
struct Formula {
  struct Node {
    enum class Kind { True, False, Action, Fluent, Unary, Binary };
    Kind kind = Kind::True;
    ast::TemporalUnary unary = {};
    ast::TemporalBinary binary = {};
    std::vector<Node> operands = {}; ///< The operands. `&&` and `||` have one or more.
    std::vector<LabelWords> labels = {};
    uint32_t fluentIndex = 0;
  };
  Node root;
  std::vector<Fluent> fluents; ///< The fluents that the nodes refer to. Each condition in the source is its own fluent.
};

/// Expands an assertion with the defaults of its parameters, in time linear in the result. Fails if an expression has
/// no value.
llvm::Expected<Formula> formulaOf(const ast::FormulaDefinition &assertion, const Source &source);

} // namespace tenon::reference

#endif // TENON_CHECK_REFERENCE_FORMULA_H
