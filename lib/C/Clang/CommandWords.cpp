//===- CommandWords.cpp - Splitting a compile command into arguments ------===//

#include "tenon/C/Clang/ClangReader.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/CommandLine.h"

using namespace llvm;

namespace tenon::seq {

/// Splits a command line by POSIX quoting rules, without expansion. LLVM's tokenizer would drop backslashes within
/// quotes.
static std::vector<std::string> splitAsShell(StringRef line) {
  std::vector<std::string> words;
  bool isInWord = false;
  char quote = 0;
  for (size_t place = 0; place < line.size(); ++place) {
    char letter = line[place];
    if (quote != '\'' && line.substr(place).starts_with("\\\n")) {
      ++place;
      continue;
    }
    if (!quote && isSpace(letter)) {
      isInWord = false;
      continue;
    }
    if (!std::exchange(isInWord, true))
      words.emplace_back();
    bool escapes = letter == '\\' && place + 1 < line.size() &&
                   (!quote || (quote == '"' && StringRef("$`\"\\").contains(line[place + 1])));
    if (escapes)
      words.back() += line[++place];
    else if (quote ? letter == quote : letter == '"' || letter == '\'')
      quote = quote ? '\0' : letter;
    else
      words.back() += letter;
  }
  return words;
}

Expected<std::vector<std::string>> splitCommand(const std::optional<std::vector<std::string>> &arguments,
                                                StringRef line, StringRef folder) {
  BumpPtrAllocator memory;
  // CMake writes an escaped dollar sign as `\$$` for its build tools. Turn that back into `\$`.
  std::vector<std::string> given = arguments ? *arguments : splitAsShell(join(split(line, "\\$$"), "\\$"));
  auto words = to_vector(map_range(given, std::mem_fn(&std::string::c_str)));
  if (Error error =
          cl::ExpansionContext(memory, cl::TokenizeGNUCommandLine).setCurrentDir(folder).expandResponseFiles(words))
    return error;
  return std::vector<std::string>(words.begin(), words.end());
}

} // namespace tenon::seq
