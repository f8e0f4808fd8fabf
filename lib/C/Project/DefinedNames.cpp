//===- DefinedNames.cpp - What a file seems to define ---------------------===//

#include "DefinedNames.h"

#include "tenon/C/Read/RoughTokens.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq {

/// Adds the names that a file-scope declaration defines: those before a parameter list, an array length or an
/// initializer. A class name before `::` counts too, since the file may hold the class's vtable.
static void addDeclarators(ArrayRef<StringRef> declaration, SetVector<StringRef> &names) {
  bool hasBody = declaration.back() == "{", isDefaulted = is_contained(declaration, "default");
  if (declaration.front() == "typedef" ||
      (declaration.front() == "extern" && !hasBody && !is_contained(declaration, "=")))
    return;
  int depth = 0;
  for (auto [i, token] : enumerate(declaration.drop_back())) {
    StringRef next = declaration[i + 1];
    depth += (token == "(") - (token == ")");
    // A name before `(` is defined only if a body follows, or if `::` precedes it, as for a static member with
    // constructor arguments. Inside parentheses, only a function pointer's `(*name)` counts.
    bool isDeclarator = depth == 0 ? is_contained({"=", ";", ",", "[", "{", ":", "<"}, next) ||
                                         (next == "(" && (hasBody || isDefaulted || (i && declaration[i - 1] == ":")))
                                   : next == ")" && i > 1 && declaration[i - 1] == "*" && declaration[i - 2] == "(";
    if ((isAlpha(token.front()) || token.front() == '_') && (isDeclarator || token == "operator"))
      names.insert(token);
  }
}

std::vector<StringRef> namesDefinedIn(StringRef text) {
  SetVector<StringRef> names;
  SmallVector<StringRef> declaration;
  size_t depth = 0;
  StringRef before;
  for (StringRef token : roughTokensOf(text)) {
    // Treat a `}` in the first column as the end of a function, since `#if` branches can leave braces unbalanced.
    if (token == "}" && token.data() != text.data() && token.data()[-1] == '\n')
      depth = 0;
    else if (depth > 0)
      depth += (token == "{") - (token == "}");
    else if (token != "}")
      declaration.push_back(token);
    if (!declaration.empty() && (token == ";" || token == "{")) {
      bool isScope = is_contained(declaration, "namespace") || before.starts_with('"');
      addDeclarators(declaration, names);
      depth = token == "{" && !isScope;
      declaration.clear();
    }
    before = token;
  }
  return {names.begin(), names.end()};
}

} // namespace tenon::seq
