//===- CommandReader.h - The lines of standard input ----------------------===//

#ifndef TENON_TOOLS_TENON_COMMANDREADER_H
#define TENON_TOOLS_TENON_COMMANDREADER_H

#include "llvm/Support/Error.h"

#include <iostream>
#include <optional>
#include <sstream>
#include <string>

namespace tenon::driver {

/// Reads standard input line by line, and waits for no more than it needs. Lines may end in LF, CR LF or CR. A script
/// may begin with a byte order mark, and be in UTF-16.
class CommandReader {
public:
  /// Returns nullopt at the end of the input. It fails as decodedText() does.
  llvm::Expected<std::optional<std::string>> next();

private:
  llvm::Error decodeIfMarked();

  std::istringstream script; ///< All of the input, if it had to be decoded.
  std::istream *input = &std::cin;
  bool isFirst = true, isAfterReturn = false;
};

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_COMMANDREADER_H
