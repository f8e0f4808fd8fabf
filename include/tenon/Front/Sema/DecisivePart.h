//===- tenon/Front/Sema/DecisivePart.h - Why a condition fails ------------===//

#ifndef TENON_FRONT_SEMA_DECISIVEPART_H
#define TENON_FRONT_SEMA_DECISIVEPART_H

#include "tenon/Front/Sema/SystemModel.h"

namespace tenon {

/// The part of a condition that gives the whole its value in one state.
struct DecisivePart {
  llvm::SMRange range;
  std::optional<bool> value; ///< There is none if it cannot be computed.
  /// The part with the alternatives beside it, which had to fail as well. Its variables explain the whole.
  ir::ExprRef context;
  std::vector<std::string> indices = {}; ///< The values of the quantifiers and parameters around it, as in `i = 2`.
};

/// Gives the value of a condition in the state, or nothing if it is undefined there.
using ConditionJudge = llvm::function_ref<std::optional<bool>(const ir::ExprRef &)>;

/// Follows the condition of an invariant or a target that stands at `where` through its connectives and quantifiers,
/// and into functions that only return an expression. It takes the first operand or instance that decides. The time is
/// that of binding the condition, times its depth. There is no result if there is no such condition.
std::optional<DecisivePart> decisivePartOf(const ObserverModel &observer, llvm::SMLoc where, const SystemModel &system,
                                           ConditionJudge judge);

} // namespace tenon

#endif // TENON_FRONT_SEMA_DECISIVEPART_H
