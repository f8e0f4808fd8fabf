//===- tenon/Front/Sema/DecisivePart.h - Why a condition fails ------------===//

#ifndef TENON_FRONT_SEMA_DECISIVEPART_H
#define TENON_FRONT_SEMA_DECISIVEPART_H

#include "tenon/Front/Sema/SystemModel.h"

namespace tenon {

/// The subexpression that determines the value of a condition in one state.
struct DecisivePart {
  llvm::SMRange range;
  std::optional<bool> value; ///< The value of the part. Empty if its evaluation fails.
  /// The subexpression, widened to the enclosing `||`, `==>` or `?:` if their other operands also mattered. The values
  /// of its variables explain the value of the whole condition.
  ir::ExprRef explainingCondition;
  std::vector<std::string> indexValueTexts =
      {}; ///< The values of the enclosing quantifiers and parameters, as in `i = 2`.
};

/// Returns the value of a condition in the state, or nothing if it is undefined there.
using ConditionEvaluator = llvm::function_ref<std::optional<bool>(const ir::ExprRef &)>;

/// Finds the subexpression that decides the value of the invariant's or target's condition at `where`. The search
/// descends through connectives, quantifiers and functions that only return an expression, always into the first
/// operand or index value that decides. The time is that of resolving the condition, times its depth. Returns nothing
/// if there is no such condition.
std::optional<DecisivePart> decisivePartOf(const ObserverModel &observer, llvm::SMLoc where, const SystemModel &system,
                                           ConditionEvaluator evaluateCondition);

} // namespace tenon

#endif // TENON_FRONT_SEMA_DECISIVEPART_H
