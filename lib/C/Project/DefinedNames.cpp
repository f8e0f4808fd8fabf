//===- DefinedNames.cpp - What a file seems to define ---------------------===//

#include "DefinedNames.h"

#include "tenon/C/Read/RoughTokens.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq {

/// Adds all names of a declaration outside of functions, since a declarator has too many forms to tell which is its
/// own.
static void addNames(ArrayRef<StringRef> declaration, SetVector<StringRef> &names) {
  if (declaration.front() != "typedef")
    for (StringRef token : declaration)
      if (isAlpha(token.front()) || token.front() == '_')
        names.insert(token);
}

std::vector<StringRef> namesDefinedIn(StringRef text) {
  SetVector<StringRef> names;
  SmallVector<StringRef> declaration;
  size_t depth = 0;
  StringRef before;
  for (StringRef token : roughTokensOf(text)) {
    // The branches of an `#if` can leave braces unbalanced, but a function ends at the start of a line.
    if (token == "}" && token.data() != text.data() && token.data()[-1] == '\n')
      depth = 0;
    else if (depth > 0)
      depth += (token == "{") - (token == "}");
    else if (token != "}")
      declaration.push_back(token);
    if (!declaration.empty() && (token == ";" || token == "{")) {
      bool isScope = is_contained(declaration, "namespace") || before.starts_with('"');
      addNames(declaration, names);
      depth = token == "{" && !isScope;
      declaration.clear();
    }
    before = token;
  }
  return {names.begin(), names.end()};
}

} // namespace tenon::seq
