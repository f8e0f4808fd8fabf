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
  explicit TypeNameMarker(llvm::ArrayRef<CToken *> tokens) : remainingTokens(tokens) {}

  void run() {
    for (const char *name :
         {"bool", "size_t", "ssize_t", "int8_t", "int16_t", "int32_t", "int64_t", "uint8_t", "uint16_t", "uint32_t",
          "uint64_t", "FILE", "time_t", "ptrdiff_t", "intptr_t", "uintptr_t", "intmax_t", "uintmax_t"})
      scopes.back()[name] = true;
    repeatUntil(antlr4::Token::EOF, [&] { skimDeclaration(Context::File); });
  }

private:
  using TokenKind = CTokenType;
  using IsTypeByName = llvm::StringMap<bool>; ///< Maps a name to true for a type, or to false if it shadows one.
  enum class Context { File, Block, Member, Parameter };
  struct Declarator {
    llvm::StringRef name;
    std::optional<IsTypeByName> parameters;
  };

  bool atEnd() const { return remainingTokens.size() == 1; }
  void advance() { remainingTokens = remainingTokens.drop_front(!atEnd()); }
  bool atToken(std::initializer_list<size_t> types) const {
    return llvm::is_contained(types, remainingTokens.front()->type);
  }
  bool consumeToken(std::initializer_list<size_t> types) {
    bool isThere = atToken(types);
    if (isThere)
      advance();
    return isThere;
  }
  void repeatUntil(size_t closer, llvm::function_ref<void()> item) {
    while (!atEnd() && !consumeToken({closer})) {
      size_t before = remainingTokens.size();
      item();
      if (remainingTokens.size() == before)
        advance();
    }
  }

  auto openScope(IsTypeByName names = {}) {
    scopes.push_back(std::move(names));
    return llvm::scope_exit([this] { scopes.pop_back(); });
  }
  /// Increments the nesting depth for the lifetime of the result. At a depth that the parser rejects anyway, it skips
  /// to the end of the file, so that the stack cannot overflow.
  llvm::SaveAndRestore<size_t> enterNestingLevel() {
    if (depth > size_t(10) * MaxNesting)
      remainingTokens = remainingTokens.take_back();
    return {depth, depth + 1};
  }

  bool atTypeName() const {
    if (atToken({TokenKind::Identifier}))
      for (const IsTypeByName &names : llvm::reverse(scopes))
        if (auto found = names.find(remainingTokens.front()->text); found != names.end())
          return found->second;
    return false;
  }
  bool atQualifier() const {
    return atToken({TokenKind::Typedef, TokenKind::Extern, TokenKind::Static, TokenKind::Auto, TokenKind::Register,
                    TokenKind::Inline, TokenKind::Const, TokenKind::Volatile, TokenKind::Restrict, TokenKind::Atomic,
                    TokenKind::ThreadLocal});
  }
  bool atSpecifier() const {
    return atQualifier() || atTypeName() ||
           atToken({TokenKind::Void, TokenKind::Char, TokenKind::Short, TokenKind::Int, TokenKind::Long,
                    TokenKind::Signed, TokenKind::Unsigned, TokenKind::Bool, TokenKind::Float, TokenKind::Double,
                    TokenKind::AtomicOf, TokenKind::Typeof, TokenKind::Struct, TokenKind::Union, TokenKind::Enum});
  }

  /// Skips declaration specifiers, marking the type names among them, and returns true if they include `typedef`. In
  /// `int T;`, `T` is the declared name even if it names a type.
  bool skimSpecifiers() {
    auto nested = enterNestingLevel();
    bool isTypedef = false;
    for (bool hasType = false; atSpecifier() && !(hasType && atTypeName());) {
      isTypedef |= atToken({TokenKind::Typedef});
      hasType |= !atQualifier();
      if (consumeToken({TokenKind::AtomicOf, TokenKind::Typeof})) {
        skimBrackets();
        continue;
      }
      bool isEnum = atToken({TokenKind::Enum}),
           hasTag = atToken({TokenKind::Struct, TokenKind::Union, TokenKind::Enum});
      if (atTypeName())
        remainingTokens.front()->type = TokenKind::TypeName;
      advance();
      if (!hasTag)
        continue;
      consumeToken({TokenKind::Identifier});
      if (consumeToken({TokenKind::LeftBrace}))
        repeatUntil(TokenKind::RightBrace, [&] { isEnum ? skimEnumerator() : skimDeclaration(Context::Member); });
    }
    return isTypedef;
  }

  void skimEnumerator() {
    llvm::StringRef name = remainingTokens.front()->text;
    if (!consumeToken({TokenKind::Identifier}))
      return;
    skimExpression(TokenKind::Comma);
    scopes.back()[name] = false;
  }

  IsTypeByName skimParameters() {
    auto scope = openScope();
    while (!atEnd() && !atToken({TokenKind::RightParen})) {
      skimDeclaration(Context::Parameter);
      consumeToken({TokenKind::Ellipsis});
      if (!consumeToken({TokenKind::Comma}))
        break;
    }
    consumeToken({TokenKind::RightParen});
    return scopes.back();
  }

  Declarator skimDeclarator(bool mayLackName) {
    auto nested = enterNestingLevel();
    Declarator result;
    while (atToken({TokenKind::Star}) || atQualifier())
      advance();
    if (llvm::StringRef name = remainingTokens.front()->text; consumeToken({TokenKind::Identifier})) {
      result.name = name;
    } else if (consumeToken({TokenKind::LeftParen})) {
      if (mayLackName && atSpecifier()) {
        skimParameters();
      } else {
        result = skimDeclarator(mayLackName);
        consumeToken({TokenKind::RightParen});
      }
    }
    while (atToken({TokenKind::LeftBracket, TokenKind::LeftParen})) {
      if (!consumeToken({TokenKind::LeftParen}))
        skimBrackets();
      else if (IsTypeByName names = skimParameters(); !result.parameters)
        result.parameters = std::move(names);
    }
    return result;
  }

  void skimDeclaration(Context context) {
    if (consumeToken({TokenKind::StaticAssert}))
      skimBrackets();
    bool isTypedef = skimSpecifiers();
    do {
      Declarator declared = skimDeclarator(context == Context::Parameter);
      if (context != Context::Member)
        scopes.back()[declared.name] = isTypedef;
      if (context == Context::Parameter)
        return;
      if (context == Context::File && declared.parameters && (atToken({TokenKind::LeftBrace}) || atSpecifier())) {
        auto scope = openScope(std::move(*declared.parameters));
        while (atSpecifier())
          skimDeclaration(Context::Block);
        return skimStatement();
      }
      if (consumeToken({TokenKind::Equal, TokenKind::Colon}))
        skimExpression(TokenKind::Comma);
    } while (consumeToken({TokenKind::Comma}));
    consumeToken({TokenKind::Semicolon});
  }

  /// Skips a pair of brackets of any kind and marks the type names within. Returns false if no bracket opens here.
  bool skimBrackets() {
    auto nested = enterNestingLevel();
    bool isRound = atToken({TokenKind::LeftParen});
    if (!consumeToken({TokenKind::LeftParen, TokenKind::LeftBracket, TokenKind::LeftBrace}))
      return false;
    if (isRound && atSpecifier())
      skimDeclaration(Context::Parameter);
    else if (isRound && atToken({TokenKind::LeftBrace}))
      skimStatement();
    skimExpression();
    consumeToken({TokenKind::RightParen, TokenKind::RightBracket, TokenKind::RightBrace});
    return true;
  }

  void skimExpression(size_t end = TokenKind::Semicolon) {
    for (size_t questions = 0; !atEnd() && !atToken({TokenKind::Semicolon, TokenKind::RightParen,
                                                     TokenKind::RightBracket, TokenKind::RightBrace});) {
      if (questions == 0 && atToken({end}))
        return;
      questions += atToken({TokenKind::Question});
      questions -= questions > 0 && atToken({TokenKind::Colon});
      if (atTypeName())
        remainingTokens.front()->type = TokenKind::TypeName;
      if (consumeToken({TokenKind::Dot, TokenKind::Arrow, TokenKind::Goto}))
        consumeToken({TokenKind::Identifier});
      else if (!skimBrackets())
        advance();
    }
  }

  /// Skips a substatement and marks its type names. It has its own scope even without braces.
  void skimSubstatement() {
    auto scope = openScope();
    while (atToken({TokenKind::Identifier}) && remainingTokens[1]->type == TokenKind::Colon)
      remainingTokens = remainingTokens.drop_front(2);
    skimStatement();
  }

  void skimControlStatement() {
    auto scope = openScope();
    if (consumeToken({TokenKind::LeftBrace}))
      return repeatUntil(TokenKind::RightBrace, [&] { skimStatement(); });
    if (consumeToken({TokenKind::Do})) {
      skimSubstatement();
      return skimStatement();
    }
    if (consumeToken({TokenKind::For})) {
      consumeToken({TokenKind::LeftParen});
      skimStatement();
      skimStatement();
      skimExpression();
      consumeToken({TokenKind::RightParen});
    } else if (consumeToken({TokenKind::While, TokenKind::Switch})) {
      skimBrackets();
    } else {
      while (consumeToken({TokenKind::If})) {
        skimBrackets();
        skimSubstatement();
        if (!consumeToken({TokenKind::Else}))
          return;
      }
    }
    skimSubstatement();
  }

  void skimStatement() {
    auto nested = enterNestingLevel();
    if (atToken(
            {TokenKind::LeftBrace, TokenKind::Do, TokenKind::For, TokenKind::While, TokenKind::Switch, TokenKind::If}))
      return skimControlStatement();
    bool isLabel = atToken({TokenKind::Case, TokenKind::Default}) ||
                   (atToken({TokenKind::Identifier}) && remainingTokens[1]->type == TokenKind::Colon);
    if (isLabel)
      advance();
    else if (atSpecifier())
      return skimDeclaration(Context::Block);
    size_t end = isLabel ? TokenKind::Colon : TokenKind::Semicolon;
    skimExpression(end);
    consumeToken({end});
  }

  llvm::ArrayRef<CToken *> remainingTokens;
  std::vector<IsTypeByName> scopes = std::vector<IsTypeByName>(1);
  size_t depth = 0;
};

} // namespace

void markTypeNames(llvm::ArrayRef<CToken *> tokens) {
  TypeNameMarker(tokens).run();
}

} // namespace tenon
