//===- tenon/Lower/Lowered.h - What lowering returns ----------------------===//
//
// Lowering either produces a value, reports errors to the diagnostics, or reaches a limit. The result says which, so no
// state has to be kept or cleared between two questions.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_LOWERED_H
#define TENON_LOWER_LOWERED_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Support/Budget.h"

#include "llvm/Support/Error.h"

#include <expected>
#include <optional>

namespace tenon {

/// The reason why lowering produced no value. If no limit was reached, the diagnostics hold the errors.
struct LoweringFailure {
  Budget::Limit limit = Budget::Limit::None;
  std::string reason = {};       ///< The user-visible description of the limit, taken when it was reached.
  std::string progressText = {}; ///< How far lowering got, if known.
  bool cannotDecompose = false;  ///< True if a step's use of shared variables prevents a split into a network.

  bool isLimit() const { return limit != Budget::Limit::None; }
  /// Returns true if only this representation of the system is too large, so another may still fit the budget.
  bool hasTooManyStates() const { return limit == Budget::Limit::States; }

  static LoweringFailure fromLimit(Budget::Limit reached, const Budget &budget) {
    return {reached, budget.describe(reached)};
  }
  /// Returns the failure of an algorithm that has just run out of time or memory.
  static LoweringFailure fromExhaustedBudget(const Budget &budget) {
    return fromLimit(budget.causeOfFailure(), budget);
  }
  /// Converts an algorithm's error to a failure. The code `value_too_large` means too many states.
  static LoweringFailure fromError(llvm::Error error, const Budget &budget);
};

/// A lowered value, or the reason why there is none. A function that stores its output elsewhere returns
/// `Lowered<void>`. A smart pointer in a successful result is never null. Note that `{}` is a success.
template <typename Value> using Lowered = std::expected<Value, LoweringFailure>;

/// Returns the failure of a function whose errors have been reported to the diagnostics.
inline std::unexpected<LoweringFailure> reportedErrors() {
  return std::unexpected(LoweringFailure());
}

/// Returns a placeholder for a value that is not needed or not lowered yet. Like reportedErrors(), it has no limit.
inline std::unexpected<LoweringFailure> notLowered() {
  return std::unexpected(LoweringFailure());
}

/// Drops the reason for a failure.
template <typename Value> std::optional<Value> toOptional(Lowered<Value> lowered) {
  if (!lowered)
    return std::nullopt;
  return std::move(*lowered);
}

} // namespace tenon

#endif // TENON_LOWER_LOWERED_H
