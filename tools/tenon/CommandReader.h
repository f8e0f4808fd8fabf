//===- CommandReader.h - The lines of standard input ----------------------===//

#ifndef TENON_TOOLS_TENON_COMMANDREADER_H
#define TENON_TOOLS_TENON_COMMANDREADER_H

#include "tenon/Support/FileEncoding.h"

#include "llvm/Support/Error.h"

#include <optional>
#include <string>

namespace tenon::driver {

/// Reads standard input line by line, and waits for no more than it needs. Lines may end in LF, CR LF or CR.
class CommandReader {
public:
  /// Returns nullopt at the end of the input. It fails as TextDecoder does.
  llvm::Expected<std::optional<std::string>> next();

private:
  TextDecoder decoder;
  bool isAfterReturn = false;
};

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_COMMANDREADER_H
