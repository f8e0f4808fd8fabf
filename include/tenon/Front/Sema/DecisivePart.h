//===- tenon/Front/Sema/DecisivePart.h - Why a condition fails ------------===//

#ifndef TENON_FRONT_SEMA_DECISIVEPART_H
#define TENON_FRONT_SEMA_DECISIVEPART_H

#include "tenon/Front/Sema/SystemModel.h"

namespace tenon {

/// The subexpression that determines the value of a condition in one state.
struct DecisivePart {
  llvm::SMRange range;
  std::optional<bool> value; ///< The value of the part. Empty if its evaluation fails.
  /// The part together with the alternatives that also had to be false. Its variables explain the whole condition.
  ir::ExprRef context;
  std::vector<std::string> indices = {}; ///< The values of the enclosing quantifiers and parameters, as in `i = 2`.
};

/// Returns the value of a condition in the state, or nothing if it is undefined there.
using ConditionEvaluator = llvm::function_ref<std::optional<bool>(const ir::ExprRef &)>;

/// Finds the decisive part of the invariant's or target's condition at `where`. Descends through connectives,
/// quantifiers and functions that only return an expression, always into the first operand or instance that decides.
/// The time is that of binding the condition, times its depth. Returns nothing if there is no such condition.
std::optional<DecisivePart> decisivePartOf(const ObserverModel &observer, llvm::SMLoc where, const SystemModel &system,
                                           ConditionEvaluator judge);

} // namespace tenon

#endif // TENON_FRONT_SEMA_DECISIVEPART_H
