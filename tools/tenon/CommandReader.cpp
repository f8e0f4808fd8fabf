//===- CommandReader.cpp - Reading standard input line by line ------------===//

#include "CommandReader.h"

#include "tenon/Support/Problem.h"

#include <iostream>
#include <utility>

using namespace llvm;

namespace tenon::driver {

Expected<std::optional<std::string>> CommandReader::next() {
  std::string line;
  for (bool isAtEnd = false; !isAtEnd;) {
    char byte = 0;
    isAtEnd = !std::cin.get(byte);
    if (std::error_code error = decoder.decode(StringRef(&byte, isAtEnd ? 0 : 1), isAtEnd, line))
      return problem("cannot read standard input: " + error.message());
    if (line.empty())
      continue;
    if (std::exchange(isAfterCarriageReturn, line.back() == '\r') && line == "\n") {
      line.clear();
    } else if (line.back() == '\n' || line.back() == '\r') {
      line.pop_back();
      return line;
    }
  }
  return line.empty() ? std::nullopt : std::optional(line);
}

} // namespace tenon::driver
