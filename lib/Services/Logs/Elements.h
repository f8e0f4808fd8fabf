//===- Elements.h - The events in the nested arrays of a record -----------===//

#ifndef TENON_LIB_SERVICES_LOGS_ELEMENTS_H
#define TENON_LIB_SERVICES_LOGS_ELEMENTS_H

#include "RecordPositions.h"

#include "llvm/Support/JSON.h"

namespace tenon::logs {

/// The path step that matches every element of an array.
constexpr llvm::StringRef WildcardStep = "*";

/// One match of a field path with wildcards. For `batches.*.spans.*`, it is one span together with its batch.
struct Element {
  /// The array element that each `*` matched, outermost first. Has fewer entries if an array is missing or empty.
  llvm::SmallVector<const llvm::json::Value *, 2> wildcardValues;
  bool isEmptyArray = false;
  uint64_t line = 0, column = 0; ///< The position of the innermost matched element in the log, or 0 if it is unknown.
};

/// Returns the object field or array element that `step` names, or null if there is none.
const llvm::json::Value *childAt(const llvm::json::Value &value, llvm::StringRef step);

/// Returns all matches of the path's wildcards in text order, and at least one. A value that is not an array counts as
/// an array of one element, since XML converters write it that way. `positions` may be empty.
std::vector<Element> expandWildcards(llvm::ArrayRef<std::string> path, const llvm::json::Value &record,
                                     const RecordPositions &positions);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_ELEMENTS_H
