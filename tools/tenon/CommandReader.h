//===- CommandReader.h - Reading standard input line by line --------------===//

#ifndef TENON_TOOLS_TENON_COMMANDREADER_H
#define TENON_TOOLS_TENON_COMMANDREADER_H

#include "tenon/Support/FileEncoding.h"

#include "llvm/Support/Error.h"

#include <optional>
#include <string>

namespace tenon::driver {

/// Reads standard input line by line, without reading ahead. Lines may end in LF, CR LF or CR.
class CommandReader {
public:
  /// Returns the next line, or nullopt at the end of the input. Fails if TextDecoder cannot decode the input.
  llvm::Expected<std::optional<std::string>> next();

private:
  TextDecoder decoder;
  bool isAfterCarriageReturn = false;
};

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_COMMANDREADER_H
