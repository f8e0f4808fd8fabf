//===- CTypeNames.cpp - Which names of a C file are types -----------------===//
//
// Whether `a * b;` declares or multiplies depends on the declarations in scope (C11 6.2.1). The parser looks ahead too
// far to learn that as it goes, so this pass follows declarations and scopes beforehand, and skims everything else.
//
//===----------------------------------------------------------------------===//

#include "CTypeNames.h"

#include "tenon/Front/Syntax/Parser.h"

#include "llvm/ADT/ScopeExit.h"
#include "llvm/Support/SaveAndRestore.h"

namespace tenon {

namespace {

class TypeNameMarker {
public:
  explicit TypeNameMarker(llvm::ArrayRef<CToken *> tokens) : rest(tokens) {}

  void run() {
    for (const char *name :
         {"bool", "size_t", "ssize_t", "int8_t", "int16_t", "int32_t", "int64_t", "uint8_t", "uint16_t", "uint32_t",
          "uint64_t", "FILE", "time_t", "ptrdiff_t", "intptr_t", "uintptr_t", "intmax_t", "uintmax_t"})
      scopes.back()[name] = true;
    repeatUntil(antlr4::Token::EOF, [&] { declaration(Context::File); });
  }

private:
  using C = CTokenType;
  using Names = llvm::StringMap<bool>; ///< Maps a name to true for a type, or to false if it shadows one.
  enum class Context { File, Block, Member, Parameter };
  struct Declarator {
    llvm::StringRef name;
    std::optional<Names> parameters;
  };

  bool atEnd() const { return rest.size() == 1; }
  void advance() { rest = rest.drop_front(!atEnd()); }
  bool at(std::initializer_list<size_t> types) const { return llvm::is_contained(types, rest.front()->type); }
  bool take(std::initializer_list<size_t> types) {
    bool isThere = at(types);
    if (isThere)
      advance();
    return isThere;
  }
  void repeatUntil(size_t closer, llvm::function_ref<void()> item) {
    while (!atEnd() && !take({closer})) {
      size_t before = rest.size();
      item();
      if (rest.size() == before)
        advance();
    }
  }

  auto openScope(Names names = {}) {
    scopes.push_back(std::move(names));
    return llvm::scope_exit([this] { scopes.pop_back(); });
  }
  /// Increments the nesting depth for the lifetime of the result. At a depth that the parser rejects anyway, it skips to the end of the file, so that the stack cannot overflow.
  llvm::SaveAndRestore<size_t> descend() {
    if (depth > size_t(10) * MaxNesting)
      rest = rest.take_back();
    return {depth, depth + 1};
  }

  bool atTypeName() const {
    if (at({C::Identifier}))
      for (const Names &names : llvm::reverse(scopes))
        if (auto found = names.find(rest.front()->text); found != names.end())
          return found->second;
    return false;
  }
  bool atQualifier() const {
    return at({C::Typedef, C::Extern, C::Static, C::Auto, C::Register, C::Inline, C::Const, C::Volatile, C::Restrict,
               C::Atomic, C::ThreadLocal});
  }
  bool atSpecifier() const {
    return atQualifier() || atTypeName() ||
           at({C::Void, C::Char, C::Short, C::Int, C::Long, C::Signed, C::Unsigned, C::Bool, C::Float, C::Double,
               C::AtomicOf, C::Typeof, C::Struct, C::Union, C::Enum});
  }

  /// Skips declaration specifiers, marking the type names among them, and returns true if they include `typedef`. In `int T;`, `T` is the declared name even if it names a type.
  bool specifiers() {
    auto nested = descend();
    bool isTypedef = false;
    for (bool hasType = false; atSpecifier() && !(hasType && atTypeName());) {
      isTypedef |= at({C::Typedef});
      hasType |= !atQualifier();
      if (take({C::AtomicOf, C::Typeof})) {
        brackets();
        continue;
      }
      bool isEnum = at({C::Enum}), hasTag = at({C::Struct, C::Union, C::Enum});
      if (atTypeName())
        rest.front()->type = C::TypeName;
      advance();
      if (!hasTag)
        continue;
      take({C::Identifier});
      if (take({C::LeftBrace}))
        repeatUntil(C::RightBrace, [&] { isEnum ? enumerator() : declaration(Context::Member); });
    }
    return isTypedef;
  }

  void enumerator() {
    llvm::StringRef name = rest.front()->text;
    if (!take({C::Identifier}))
      return;
    expression(C::Comma);
    scopes.back()[name] = false;
  }

  Names parameters() {
    auto scope = openScope();
    while (!atEnd() && !at({C::RightParen})) {
      declaration(Context::Parameter);
      take({C::Ellipsis});
      if (!take({C::Comma}))
        break;
    }
    take({C::RightParen});
    return scopes.back();
  }

  Declarator declarator(bool mayLackName) {
    auto nested = descend();
    Declarator result;
    while (at({C::Star}) || atQualifier())
      advance();
    if (llvm::StringRef name = rest.front()->text; take({C::Identifier})) {
      result.name = name;
    } else if (take({C::LeftParen})) {
      if (mayLackName && atSpecifier()) {
        parameters();
      } else {
        result = declarator(mayLackName);
        take({C::RightParen});
      }
    }
    while (at({C::LeftBracket, C::LeftParen})) {
      if (!take({C::LeftParen}))
        brackets();
      else if (Names names = parameters(); !result.parameters)
        result.parameters = std::move(names);
    }
    return result;
  }

  void declaration(Context context) {
    if (take({C::StaticAssert}))
      brackets();
    bool isTypedef = specifiers();
    do {
      Declarator declared = declarator(context == Context::Parameter);
      if (context != Context::Member)
        scopes.back()[declared.name] = isTypedef;
      if (context == Context::Parameter)
        return;
      if (context == Context::File && declared.parameters && (at({C::LeftBrace}) || atSpecifier())) {
        auto scope = openScope(std::move(*declared.parameters));
        while (atSpecifier())
          declaration(Context::Block);
        return statement();
      }
      if (take({C::Equal, C::Colon}))
        expression(C::Comma);
    } while (take({C::Comma}));
    take({C::Semicolon});
  }

  /// Skips a pair of brackets of any kind and marks the type names within. Returns false if no bracket opens here.
  bool brackets() {
    auto nested = descend();
    bool isRound = at({C::LeftParen});
    if (!take({C::LeftParen, C::LeftBracket, C::LeftBrace}))
      return false;
    if (isRound && atSpecifier())
      declaration(Context::Parameter);
    else if (isRound && at({C::LeftBrace}))
      statement();
    expression();
    take({C::RightParen, C::RightBracket, C::RightBrace});
    return true;
  }

  void expression(size_t end = C::Semicolon) {
    for (size_t questions = 0; !atEnd() && !at({C::Semicolon, C::RightParen, C::RightBracket, C::RightBrace});) {
      if (questions == 0 && at({end}))
        return;
      questions += at({C::Question});
      questions -= questions > 0 && at({C::Colon});
      if (atTypeName())
        rest.front()->type = C::TypeName;
      if (take({C::Dot, C::Arrow, C::Goto}))
        take({C::Identifier});
      else if (!brackets())
        advance();
    }
  }

  /// Skips a substatement and marks its type names. It has its own scope even without braces.
  void innerStatement() {
    auto scope = openScope();
    while (at({C::Identifier}) && rest[1]->type == C::Colon)
      rest = rest.drop_front(2);
    statement();
  }

  void controlStatement() {
    auto scope = openScope();
    if (take({C::LeftBrace}))
      return repeatUntil(C::RightBrace, [&] { statement(); });
    if (take({C::Do})) {
      innerStatement();
      return statement();
    }
    if (take({C::For})) {
      take({C::LeftParen});
      statement();
      statement();
      expression();
      take({C::RightParen});
    } else if (take({C::While, C::Switch})) {
      brackets();
    } else {
      while (take({C::If})) {
        brackets();
        innerStatement();
        if (!take({C::Else}))
          return;
      }
    }
    innerStatement();
  }

  void statement() {
    auto nested = descend();
    if (at({C::LeftBrace, C::Do, C::For, C::While, C::Switch, C::If}))
      return controlStatement();
    bool isLabel = at({C::Case, C::Default}) || (at({C::Identifier}) && rest[1]->type == C::Colon);
    if (isLabel)
      advance();
    else if (atSpecifier())
      return declaration(Context::Block);
    size_t end = isLabel ? C::Colon : C::Semicolon;
    expression(end);
    take({end});
  }

  llvm::ArrayRef<CToken *> rest;
  std::vector<Names> scopes = std::vector<Names>(1);
  size_t depth = 0;
};

} // namespace

void markTypeNames(llvm::ArrayRef<CToken *> tokens) {
  TypeNameMarker(tokens).run();
}

} // namespace tenon
