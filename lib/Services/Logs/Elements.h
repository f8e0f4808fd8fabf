//===- Elements.h - The events in the nested arrays of a record -----------===//

#ifndef TENON_LIB_SERVICES_LOGS_ELEMENTS_H
#define TENON_LIB_SERVICES_LOGS_ELEMENTS_H

#include "Outline.h"

#include "llvm/Support/JSON.h"

namespace tenon::logs {

/// The step of a path that stands for each element of an array.
constexpr llvm::StringRef EachElement = "*";

/// One way to fill in the stars of a path such as `batches.*.spans.*`.
struct Element {
  /// The value for each star, from the outermost on. There are fewer if an array is missing or empty.
  llvm::SmallVector<const llvm::json::Value *, 2> values;
  bool isEmptyArray = false;
  uint64_t line = 0, column = 0; ///< Where the last of the values begins. They are 0 if that is not known.
};

/// The field of an object with this name, or the element of an array with this index. It is null if there is none.
const llvm::json::Value *partOf(const llvm::json::Value &value, llvm::StringRef step);

/// Lists the elements in the order of the text, and at least one. A value that is no array counts as its own single
/// element, since converters from XML write it so. The outline may be empty.
std::vector<Element> elementsAlong(llvm::ArrayRef<std::string> path, const llvm::json::Value &record,
                                   const Outline &outline);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_ELEMENTS_H
