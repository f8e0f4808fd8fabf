//===- Outline.h - Where the parts of a record stand ----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_OUTLINE_H
#define TENON_LIB_SERVICES_LOGS_OUTLINE_H

#include "llvm/Support/JSON.h"

#include <string>
#include <vector>

namespace tenon::logs {

/// The places of a value and of its parts, which a json::Value does not keep.
struct Outline {
  uint64_t line = 0, column = 0;
  std::string key = {};            ///< Its name in the object around it.
  std::vector<Outline> parts = {}; ///< The fields or the elements, in the order of the text.

  /// It is null if there is no such field. Of several with one name, the last counts, as it does for the parsers.
  const Outline *field(llvm::StringRef name) const;
  /// Adds the keys that an object in here has more than once. Empty keys do not count.
  void findRepeatedKeys(std::vector<std::string> &keys) const;
};

/// The text begins at this line and column, and must be one that parseLine() or parseEdn() has accepted. The time is
/// linear.
Outline outlineOf(llvm::StringRef text, bool isEdn, uint64_t line, uint64_t column);

/// Adds the keys that come again in one object of a text, of which the parser has made `value`. The parsers keep only
/// the last field of a name. The text has at most so many `colons` outside of strings.
void findRepeatedKeys(const llvm::json::Value &value, llvm::StringRef text, bool isEdn, size_t colons,
                      std::vector<std::string> &keys);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_OUTLINE_H
