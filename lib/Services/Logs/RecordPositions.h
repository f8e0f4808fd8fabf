//===- RecordPositions.h - The source positions of a record's parts -------===//

#ifndef TENON_LIB_SERVICES_LOGS_RECORDPOSITIONS_H
#define TENON_LIB_SERVICES_LOGS_RECORDPOSITIONS_H

#include "llvm/Support/JSON.h"

#include <string>
#include <vector>

namespace tenon::logs {

/// The source positions of a value and of its parts, which a json::Value does not keep.
struct RecordPositions {
  uint64_t line = 0, column = 0;
  std::string key = {};                       ///< The value's key in the enclosing object.
  std::vector<RecordPositions> children = {}; ///< The fields or the elements, in the order of the text.

  /// Returns the field with this name, or null. Among duplicates the last one counts, as it does for the parsers.
  const RecordPositions *field(llvm::StringRef name) const;
  /// Adds the duplicate keys of all objects in this value, except for empty keys.
  void findRepeatedKeys(std::vector<std::string> &keys) const;
};

/// Returns the positions of the values in `text`, which begins at this line and column. parseJsonValue() or parseEdn()
/// must have accepted the text. Takes linear time.
RecordPositions recordPositionsOf(llvm::StringRef text, bool isEdn, uint64_t line, uint64_t column);

/// Adds the duplicate keys of the objects in `text`, which was parsed into `value`. The parsers keep only the last
/// field of a name. `colons` is an upper bound on the text's colons outside strings.
void findRepeatedKeys(const llvm::json::Value &value, llvm::StringRef text, bool isEdn, size_t colons,
                      std::vector<std::string> &keys);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_RECORDPOSITIONS_H
