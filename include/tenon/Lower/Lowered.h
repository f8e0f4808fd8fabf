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

#include <concepts>
#include <optional>
#include <variant>

namespace tenon {

/// The reason why lowering produced no value. If no limit was reached, the diagnostics hold the errors.
struct LoweringFailure {
  Budget::Limit limit = Budget::Limit::None;
  std::string reason = {};      ///< The user-visible description of the limit, taken when it was reached.
  std::string progress = {};    ///< How far lowering got, if known.
  bool cannotDecompose = false; ///< True if a step's use of shared variables prevents a split into a network.

  bool isLimit() const { return limit != Budget::Limit::None; }
  /// Returns true if only this representation of the system is too large, so another may still fit the budget.
  bool hasTooManyStates() const { return limit == Budget::Limit::States; }

  static LoweringFailure at(Budget::Limit reached, const Budget &budget) { return {reached, budget.describe(reached)}; }
  /// Returns the failure of an algorithm that has just run out of time or memory.
  static LoweringFailure fromExhaustedBudget(const Budget &budget) { return at(budget.causeOfFailure(), budget); }
  /// Converts an algorithm's error to a failure. The code `value_too_large` means too many states.
  static LoweringFailure of(llvm::Error error, const Budget &budget);
};

/// An optional or smart pointer that also records why it is empty. A caller that does not need the reason uses it as
/// the plain type. A caller that cannot continue returns failure(), which converts to any OrFailure.
template <typename Nullable> class OrFailure : public Nullable {
public:
  OrFailure() = default;
  /// Wraps an optional or pointer. If that is empty, the reason is that errors have been reported.
  template <typename Value>
  requires(!std::same_as<std::remove_cvref_t<Value>, OrFailure> && std::is_convertible_v<Value, Nullable>)
      OrFailure(Value &&value) // NOLINT(bugprone-forwarding-reference-overload): the constraint rules that out.
      : Nullable(std::forward<Value>(value)) {}
  OrFailure(LoweringFailure cause) : why(std::move(cause)) {}

  /// Returns why there is no value. If there is a value, returns a default LoweringFailure.
  const LoweringFailure &failure() const { return why; }

private:
  LoweringFailure why;
};

template <typename Value> using Lowered = OrFailure<std::optional<Value>>;
using LoweredLts = OrFailure<LtsRef>;
/// The result of a lowering function that stores its output elsewhere.
using LoweredInPlace = Lowered<std::monostate>;
constexpr std::monostate IsLowered;

} // namespace tenon

#endif // TENON_LOWER_LOWERED_H
