//===- Elements.h - The events in the nested arrays of a record -----------===//

#ifndef TENON_LIB_SERVICES_LOGS_ELEMENTS_H
#define TENON_LIB_SERVICES_LOGS_ELEMENTS_H

#include "RecordPositions.h"

#include "llvm/Support/JSON.h"

namespace tenon::logs {

/// The path step that matches every element of an array.
constexpr llvm::StringRef EachElement = "*";

/// One binding of the stars in a path such as `batches.*.spans.*`.
struct Element {
  /// The value of each star, outermost first. Shorter if an array is missing or empty.
  llvm::SmallVector<const llvm::json::Value *, 2> values;
  bool isEmptyArray = false;
  uint64_t line = 0, column = 0; ///< The position of the last value, or 0 if it is unknown.
};

/// Returns the object field or array element that `step` names, or null if there is none.
const llvm::json::Value *partOf(const llvm::json::Value &value, llvm::StringRef step);

/// Returns the bindings of the path's stars in text order, at least one. A value that is not an array counts as an
/// array of one element, since XML converters write it that way. `positions` may be empty.
std::vector<Element> elementsAlong(llvm::ArrayRef<std::string> path, const llvm::json::Value &record,
                                   const RecordPositions &positions);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_ELEMENTS_H
