//===- tenon/Lower/Lowered.h - What lowering returns ----------------------===//
//
// Lowering gives a value, or reports errors to the diagnostics, or reaches a limit. Its result says which, so nothing
// has to be remembered or cleared between two questions.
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

/// Why lowering gave no value. Without a limit, the diagnostics have the errors.
struct LoweringFailure {
  Budget::Limit limit = Budget::Limit::None;
  std::string reason = {};    ///< The sentence for the user about the limit, as it was when the limit was reached.
  std::string progress = {};  ///< How far it has got, if that is known.
  bool isIndivisible = false; ///< The system has no network of parts, because of how a step uses shared variables.

  bool isLimit() const { return limit != Budget::Limit::None; }
  /// Whether only this form of the system is out of reach, so that the budget may still allow another.
  bool hasTooManyStates() const { return limit == Budget::Limit::States; }

  static LoweringFailure at(Budget::Limit reached, const Budget &budget) { return {reached, budget.describe(reached)}; }
  /// For an algorithm that has just failed for want of time or memory.
  static LoweringFailure outOf(const Budget &budget) { return at(budget.causeOfFailure(), budget); }
  /// The same for one that fails with an error. The code `value_too_large` stands for too many states.
  static LoweringFailure of(llvm::Error error, const Budget &budget);
};

/// An optional or a smart pointer that says why it is empty. A caller that does not need the reason takes it as the
/// plain type, and one that cannot go on returns failure(), which converts to any of these results.
template <typename Nullable> class OrFailure : public Nullable {
public:
  OrFailure() = default;
  /// An empty value means that errors have been reported.
  template <typename Value>
  requires(!std::same_as<std::remove_cvref_t<Value>, OrFailure> && std::is_convertible_v<Value, Nullable>)
      OrFailure(Value &&value) // NOLINT(bugprone-forwarding-reference-overload): the constraint rules that out.
      : Nullable(std::forward<Value>(value)) {}
  OrFailure(LoweringFailure cause) : why(std::move(cause)) {}

  /// It has no limit if there is a value.
  const LoweringFailure &failure() const { return why; }

private:
  LoweringFailure why;
};

template <typename Value> using Lowered = OrFailure<std::optional<Value>>;
using LoweredLts = OrFailure<LtsRef>;
/// The result of a step that leaves what it has lowered elsewhere.
using LoweredInPlace = Lowered<std::monostate>;
constexpr std::monostate IsLowered;

} // namespace tenon

#endif // TENON_LOWER_LOWERED_H
