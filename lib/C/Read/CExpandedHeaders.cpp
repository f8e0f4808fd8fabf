//===- CExpandedHeaders.cpp - System headers in preprocessed files --------===//
//
// System headers are full of unions, assembler and attributes that a program never uses. These are filtered out at the
// token level, before any of them is reported as unsupported.
//
//===----------------------------------------------------------------------===//

#include "CLibrary.h"
#include "CThreadHeaders.h"

using namespace llvm;

namespace tenon {

namespace {

/// A declaration or definition outside of functions.
struct TopLevelItem {
  ArrayRef<CToken *> tokens;
  SmallVector<StringRef, 2> declaredNames = {}; ///< A superset of the names that this item declares.
  bool isFunction = false;                      ///< True for a function definition.
  bool isKept = false;

  bool hasLeadingToken(size_t type) const {
    return any_of(tokens.take_front(3), [&](const CToken *token) { return token->type == type; });
  }
  /// Returns true if the item is needed only when one of its names is used.
  bool isDroppableIfUnused() const {
    if (isFunction)
      return any_of(tokens.take_front(3), [](const CToken *token) { return token->text.trim('_') == "inline"; });
    return !hasLeadingToken(CTokenType::Enum) &&
           (hasLeadingToken(CTokenType::Typedef) || hasLeadingToken(CTokenType::Extern) ||
            tokens.take_back(2).front()->type == CTokenType::RightBrace || tokens.size() == 3);
  }
};

} // namespace

static TopLevelItem consumeTopLevelItem(ArrayRef<CToken *> &rest) {
  TopLevelItem item{rest};
  auto textAt = [&](size_t i) { return i < rest.size() ? rest[i]->text : ""; };
  int braces = 0, parentheses = 0;
  for (auto [i, token] : enumerate(rest)) {
    StringRef text = token->text, next = textAt(i + 1);
    item.isFunction |= braces == 0 && text == "{" && textAt(i - 1) == ")";
    braces += (text == "{") - (text == "}");
    parentheses += (text == "(") - (text == ")");
    bool isDeclarator =
        braces == 0 && (parentheses == 0 ? is_contained({";", ",", "[", "(", "=", "__attribute__"}, next)
                                         : textAt(i - 2) == "(" && textAt(i - 1) == "*");
    if (token->type == CTokenType::Identifier && !is_contained({"__attribute__", "__asm__"}, text) &&
        (isDeclarator || next == "{"))
      item.declaredNames.push_back(text);
    if (braces == 0 && (text == ";" || (text == "}" && item.isFunction))) {
      item.tokens = rest.take_front(i + 1);
      break;
    }
  }
  rest = rest.drop_front(item.tokens.size());
  return item;
}

/// Returns true if Tenon provides its own definition of this system name.
static bool isBuiltInName(StringRef name) {
  return name.starts_with("pthread_") || name.ends_with("printf") || name.ends_with("scanf") ||
         is_contained({"sem_t", "stdin", "stdout", "stderr", "int8_t", "int16_t", "int32_t", "int64_t"}, name) ||
         !(libraryFunctionSource(name) + threadFunctionSource(name)).empty();
}

void dropExpandedHeaders(std::vector<CToken *> &tokens, StringSet<> &headers) {
  std::deque<TopLevelItem> items;
  StringMap<std::vector<TopLevelItem *>> unused;
  std::vector<TopLevelItem *> pending;
  for (ArrayRef rest(tokens); !rest.empty();) {
    TopLevelItem &item = items.emplace_back(consumeTopLevelItem(rest));
    if (!item.isDroppableIfUnused())
      pending.push_back(&item);
    else
      for (StringRef name : item.declaredNames)
        unused[name].push_back(&item);
  }
  if (!unused.contains("pthread_t"))
    return;
  headers.insert("pthread.h");
  for (auto [name, header] : {std::pair("sem_t", "semaphore.h"), {"atof", "stdlib.h"}, {"strtok", "string.h"}})
    if (unused.contains(name))
      headers.insert(header);
  while (!pending.empty()) {
    TopLevelItem *item = pending.back();
    pending.pop_back();
    if (std::exchange(item->isKept, true))
      continue;
    for (const CToken *token : item->tokens)
      if (auto found = unused.find(token->text); found != unused.end() && !isBuiltInName(token->text))
        append_range(pending, std::exchange(found->second, {}));
  }
  std::vector<CToken *> kept;
  for (const TopLevelItem &item : items)
    if (item.isKept)
      append_range(kept, item.tokens);
  tokens = std::move(kept);
}

} // namespace tenon
