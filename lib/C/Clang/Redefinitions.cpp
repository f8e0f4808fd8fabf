//===- Redefinitions.cpp - How -D overrides a #define ---------------------===//

#include "Redefinitions.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace tenon::seq::bitcode {

std::optional<Redefinition> firstRedefinition(StringRef warnings, const std::map<std::string, std::string> &macros) {
  const Regex warning("^(.+):([0-9]+):([0-9]+): (warning|error): '(.+)' macro redefined");
  for (StringRef line : split(warnings, '\n')) {
    SmallVector<StringRef, 6> parts;
    if (!warning.match(line, &parts) || parts[1] == "<command line>")
      continue;
    Redefinition found{sys::path::remove_leading_dotslash(parts[1]).str(), parts[5].str()};
    if (to_integer(parts[2], found.line) && to_integer(parts[3], found.column) &&
        any_of(make_first_range(macros), [&](StringRef given) { return given.split('(').first == found.name; }))
      return found;
  }
  return std::nullopt;
}

bool renameDefinition(const Redefinition &definition, std::string &text) {
  StringRef rest = text;
  for (unsigned line = 1; line < definition.line; ++line) {
    rest = rest.substr(rest.find_first_of("\r\n"));
    rest = rest.substr(rest.starts_with("\r\n") ? 2 : 1);
  }
  rest = rest.substr(definition.column - 1);
  // A token begins at a backslash that continues the line right before it.
  if (!rest.ltrim("\\\r\n").starts_with(definition.name))
    return false;
  text.insert(text.size() - rest.size(), "__overridden_");
  return true;
}

} // namespace tenon::seq::bitcode
