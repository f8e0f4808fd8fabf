//===- GivenFlags.cpp - Compiler flags on the command line ----------------===//

#include "GivenFlags.h"

#include "OptionTable.h"

#include "tenon/C/Project/CompilerFlags.h"

using namespace llvm;

namespace tenon::driver {

/// Removes each `-D` of a macro from the words so far, since a later `-U` or `-Wp,-D` overrides it.
static void removeMacroDefinitions(StringRef name, std::vector<const char *> &words) {
  for (size_t next = 0; next < words.size();) {
    StringRef definition = words[next];
    bool isDefinition = definition.consume_front("-D");
    size_t length = isDefinition && definition.empty() && next + 1 < words.size() ? 2 : 1;
    if (length == 2)
      definition = words[next + 1];
    if (auto first = words.begin() + static_cast<ptrdiff_t>(next);
        isDefinition && definition.take_front(definition.find_first_of("=(")) == name)
      words.erase(first, first + static_cast<ptrdiff_t>(length));
    else
      next += length;
  }
}

std::vector<const char *> withoutCompilerFlags(ArrayRef<char *> words, Options &options) {
  SmallVector<StringRef> all(words.begin(), words.end());
  if (!findOption("--reader", options.command) || (options.command != Command::Test && none_of(all, isCFile)))
    return {words.begin(), words.end()};
  std::vector<const char *> rest;
  auto passOn = [&](ArrayRef<std::string> flags) {
    for (StringRef flag : flags)
      if (flag.consume_front("-U") || flag.consume_front("-D"))
        removeMacroDefinitions(flag.take_front(flag.find_first_of("=(")), rest);
    append_range(options.compilerFlags, flags);
  };
  // Collect the flags passed with `-Wp,` and `-Xclang`, and handle them last. Compilers apply them after their own `-D`
  // and `-U`, and one flag may span several such words.
  SmallVector<StringRef> passedOn;
  for (size_t next = 0, length = 0; next < all.size(); next += length) {
    ArrayRef<StringRef> left = ArrayRef(all).drop_front(next);
    const OptionRow *own = findOption(left.front(), options.command);
    length = own || seq::isResponseFile(left.front()) ? 0 : seq::wordCountOfFirstFlag(left);
    if (length > 0 && (left.front().starts_with("-Wp,") || left.front() == "-Xclang")) {
      append_range(passedOn, left.take_front(length));
      continue;
    }
    if (length > 0) {
      std::vector<std::string> kept = seq::extractSemanticFlags(left.take_front(length), "");
      // Record the dropped flag for a remark, since it could be a misspelled option of Tenon.
      if (kept.empty() &&
          (left.front().starts_with("-f") || left.front().starts_with("-m") || left.front().starts_with("-i")))
        options.droppedFlags.push_back(left.front().str());
      passOn(kept);
      continue;
    }
    bool takesNext = own && own->takesNextWordAsValue(left.front());
    length = left.front() == "--" ? left.size() : std::min<size_t>(1 + takesNext, left.size());
    append_range(rest, words.slice(next, length));
  }
  passOn(seq::extractSemanticFlags(passedOn, ""));
  return rest;
}

} // namespace tenon::driver
