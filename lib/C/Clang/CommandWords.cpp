//===- CommandWords.cpp - The words of a compiler's command ---------------===//

#include "tenon/C/Clang/ClangReader.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/CommandLine.h"
#include "llvm/Support/StringSaver.h"

using namespace llvm;

namespace tenon::seq {

Expected<std::vector<std::string>> wordsOfCommand(const std::optional<std::vector<std::string>> &arguments,
                                                  StringRef line, StringRef folder) {
  BumpPtrAllocator memory;
  StringSaver saver(memory);
  SmallVector<const char *> words;
  if (arguments) {
    append_range(words, map_range(*arguments, std::mem_fn(&std::string::c_str)));
  } else {
    // CMake doubles each escaped dollar sign, as its build tools need it.
    cl::TokenizeGNUCommandLine(join(split(line, "\\$$"), "\\$"), saver, words);
  }
  if (Error error =
          cl::ExpansionContext(memory, cl::TokenizeGNUCommandLine).setCurrentDir(folder).expandResponseFiles(words))
    return error;
  return std::vector<std::string>(words.begin(), words.end());
}

} // namespace tenon::seq
