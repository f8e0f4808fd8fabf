//===- tenon/Support/RepairKind.h - The kinds of repairs ------------------===//

#ifndef TENON_SUPPORT_REPAIRKIND_H
#define TENON_SUPPORT_REPAIRKIND_H

#include "llvm/ADT/StringRef.h"

namespace tenon {

/// The kinds of repairs, in the order in which edits are ranked. docs/repair.md describes them.
enum class RepairKind : uint8_t { Hole, Synchronization, Condition, Slip, Guess };

inline llvm::StringRef repairKindName(RepairKind kind) {
  static constexpr llvm::StringLiteral Names[] = {"hole", "synchronization", "condition", "slip", "guess"};
  return Names[static_cast<size_t>(kind)];
}

} // namespace tenon

#endif // TENON_SUPPORT_REPAIRKIND_H
