//===- GuardText.h - A short condition that separates valuations ----------===//

#ifndef TENON_LIB_REPAIR_TRACEREMOVAL_GUARDTEXT_H
#define TENON_LIB_REPAIR_TRACEREMOVAL_GUARDTEXT_H

#include "tenon/IR/Types/DataType.h"
#include "tenon/Support/Budget.h"

namespace tenon {

/// A variable, a parameter or an index that a guard can read.
struct GuardOperand {
  std::string name;
  DataType type;
  friend bool operator==(const GuardOperand &, const GuardOperand &) = default;
};

/// The values of a guard's operands, flattened into one list of scalars.
using GuardValuation = std::vector<int64_t>;

struct GuardText {
  std::string text;
  bool isDisjunction = false; ///< True if the outermost operator is `||`.
};

/// Returns a condition in conjunctive normal form that holds for all `kept` valuations and for no `removed` one. The
/// search is greedy, and prefers earlier operands. Returns nullopt if it needs more than tuning::MaxGuardComparisons
/// comparisons, or if the budget ends. Choosing one comparison takes a pass over the valuations for each candidate.
std::optional<GuardText> separatingGuard(llvm::ArrayRef<GuardOperand> operands, llvm::ArrayRef<GuardValuation> kept,
                                         llvm::ArrayRef<GuardValuation> removed, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_GUARDTEXT_H
