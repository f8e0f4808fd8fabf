//===- CommandReader.cpp - The lines of standard input --------------------===//

#include "CommandReader.h"

#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/Problem.h"

#include <iterator>
#include <utility>

using namespace llvm;

namespace tenon::driver {

/// No text in UTF-8 begins with a byte of the mark of UTF-16, so nobody who types is kept waiting.
Error CommandReader::decodeIfMarked() {
  if (int first = input->peek(); first != 0xfe && first != 0xff)
    return Error::success();
  ErrorOr<std::string> text = decodedText(std::string(std::istreambuf_iterator<char>(*input), {}));
  if (!text)
    return problem("cannot read standard input: " + text.getError().message());
  script.str(*text);
  input = &script;
  return Error::success();
}

Expected<std::optional<std::string>> CommandReader::next() {
  bool mayHaveMark = std::exchange(isFirst, false);
  if (Error error = mayHaveMark ? decodeIfMarked() : Error::success())
    return error;
  if (isAfterReturn && input->peek() == '\n')
    input->ignore();
  std::string line;
  char c = 0;
  while (input->get(c) && c != '\n' && c != '\r')
    line += c;
  isAfterReturn = c == '\r';
  if (!*input && line.empty())
    return std::nullopt;
  return mayHaveMark && line.starts_with("\xef\xbb\xbf") ? line.substr(3) : line;
}

} // namespace tenon::driver
