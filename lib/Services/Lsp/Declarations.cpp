//===- Declarations.cpp - What a text declares while it is typed ----------===//

#include "Declarations.h"

#include "tenon/Front/Syntax/AstComponent.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringSet.h"

#include <map>

using namespace llvm;

namespace tenon::lsp {

namespace {

class DeclarationReader {
public:
  explicit DeclarationReader(const Words &words) : words(words) {}

  std::vector<ScannedDeclaration> run() {
    for (size_t at = 0; at < words.size(); ++at)
      readDefinitionHead(at);
    for (size_t at = 0; at < words.size(); ++at) {
      if (text(at) == "channel" && !words[at].enclosingBrace)
        readChannels(at);
      else if (text(at) == "[")
        readIndex(at);
      else if (text(at) == ":" && componentNames.contains(text(at + 1)))
        readPrefixes(at);
      else if (mayBeginDeclaration(at))
        readDeclaration(at);
    }
    return std::move(declarations);
  }

private:
  using Kind = ScannedDeclaration::Kind;
  using TypeKind = ApproximateType::Kind;

  /// The kind and name of the definition that a pair of braces belongs to.
  struct Body {
    Kind kind;
    StringRef owner, tag = {};
  };

  StringRef text(size_t at) const { return words.text(at); }
  size_t indexAfter(size_t at) const { return words.indexAfter(at); }
  /// Returns the index of the first `wanted` token from `at` on, skipping nested brackets.
  size_t findSkippingBrackets(size_t at, std::initializer_list<StringRef> wanted) const {
    for (size_t steps = 0;
         steps < tuning::MaxTokensPerDeclarationScan && at < words.size() && !is_contained(wanted, text(at)); ++steps)
      at = indexAfter(at);
    return at;
  }
  ScannedDeclaration &add(Kind kind, size_t name, std::string written) {
    return declarations.emplace_back(ScannedDeclaration{kind, text(name), name, std::move(written)});
  }

  //===--- Types and components -------------------------------------------===//

  void readDefinitionHead(size_t at) {
    StringRef word = text(at);
    if (words[at].enclosingBrace)
      return;
    if (word == "component" && words.isName(at + 1)) {
      size_t open = text(at + 2) == "(" ? indexAfter(at + 2) : at + 2;
      add(Kind::Component, at + 1, words.spelling(at, open)).type = {TypeKind::Component, text(at + 1)};
      componentNames.insert(text(at + 1));
      bodyByOpeningBrace[open] = {Kind::Component, text(at + 1)};
    } else if (word == "struct" || word == "union" || word == "enum") {
      readTypeWithBody(at, words.isName(at + 1) ? at + 2 : at + 1);
    } else if (word == "set" && text(at + 2) == "=") {
      readTypeWithBody(at, at + 3);
    } else if (word == "range" && text(at + 2) == "=") {
      typeNames.insert(text(at + 1));
    } else if (word == "typedef") {
      readAlias(at);
    }
  }

  void readTypeWithBody(size_t at, size_t open) {
    if (text(open) != "{")
      return;
    bool isRecord = text(at) == "struct" || text(at) == "union";
    // The name of `typedef struct { … } Name;` follows its body.
    size_t name = open == at + 1 && text(at - 1) == "typedef" ? indexAfter(open) : at + 1;
    StringRef owner = words.isName(name) ? text(name) : "";
    if (!owner.empty()) {
      add(isRecord ? Kind::Record : Kind::Enumeration, name, words.spelling(at, indexAfter(open)));
      typeNames.insert(owner);
    }
    if (isRecord)
      bodyByOpeningBrace[open] = {Kind::Record, owner};
    if (text(at) == "struct")
      return;
    for (size_t item = open + 1; item < *words[open].matchingBracket; item = indexAfter(item)) {
      if (!words.isName(item) || !is_contained({"{", "}", ",", ";"}, text(item - 1)))
        continue;
      if (isRecord && text(item + 1) == "{")
        bodyByOpeningBrace[item + 1] = {Kind::Record, owner, text(item)};
      if (text(at) == "set" && !is_contained({",", "}"}, text(item + 1)))
        continue;
      size_t end =
          isRecord && text(item + 1) == "{" ? indexAfter(item + 1) : findSkippingBrackets(item, {",", ";", "}"});
      ScannedDeclaration &tag = add(isRecord ? Kind::Tag : Kind::Enumerator, item, words.spelling(item, end));
      tag.ownerName = owner;
      tag.type = {TypeKind::Named, owner, {}, isRecord ? text(item) : ""};
    }
  }

  void readAlias(size_t start) {
    size_t at = start + 1;
    std::optional<ApproximateType> type;
    if (text(at + 2) == "{" && words.isName(at + 1)) {
      type = {TypeKind::Named, text(at + 1)};
      at = indexAfter(at + 2);
    } else {
      type = readType(at);
    }
    if (!type || !words.isName(at) || text(at) == type->name)
      return;
    size_t name = at++;
    ApproximateType whole = readArraySuffixes(*type, at);
    add(Kind::Alias, name, words.spelling(start, at)).type = whole;
    typeNames.insert(text(name));
  }

  //===--- The spelling of a type -----------------------------------------===//

  ApproximateType readArraySuffixes(ApproximateType type, size_t &at) const {
    for (size_t sizes = 0; text(at) == "[" && words[at].matchingBracket && sizes < tuning::MaxScannedTypeNesting;
         ++sizes, at = indexAfter(at))
      type = type.wrappedIn(TypeKind::Array);
    return type;
  }

  /// Advances `at` past a range such as `-1..N-1`. Returns false if none begins there.
  bool skipRange(size_t &at) const {
    bool hasDots = false, needsOperand = true;
    size_t next = at;
    for (; next < at + tuning::MaxTokensPerDeclarationScan; next = indexAfter(next)) {
      bool isOperand = words.isName(next) || words[next].kind == TextToken::Kind::Number || text(next) == "(";
      if (isOperand ? !needsOperand : !is_contained({"..", "+", "-", "*", "**", "/", "%", "<<", "#"}, text(next)))
        break;
      hasDots |= text(next) == "..";
      needsOperand = !isOperand;
    }
    if (hasDots)
      at = next;
    return hasDots;
  }

  std::optional<ApproximateType> readTypeWithoutSuffixes(size_t &at, size_t depth) const {
    at += is_contained({"struct", "union", "enum"}, text(at));
    if (skipRange(at))
      return ApproximateType();
    StringRef word = text(at++);
    if (typeNames.contains(word))
      return ApproximateType{TypeKind::Named, word};
    if ((word == "list" || word == "set") && text(at) == "<" && depth < tuning::MaxScannedTypeNesting) {
      std::optional<ApproximateType> member = readType(++at, depth + 1);
      at = findSkippingBrackets(at, {">", ";"}) + 1;
      return member.value_or(ApproximateType()).wrappedIn(word == "list" ? TypeKind::List : TypeKind::Set);
    }
    if (word == "bits" && text(at) == "[")
      at = indexAfter(at);
    if (word == ast::MutexWord || word == ast::CondWord || word == ast::ThreadWord)
      return ApproximateType{word == ast::MutexWord  ? TypeKind::Mutex
                             : word == ast::CondWord ? TypeKind::Cond
                                                     : TypeKind::Thread};
    return is_contained({"int", "real", "bool", "bits", "void"}, word) ? std::optional(ApproximateType())
                                                                       : std::nullopt;
  }

  std::optional<ApproximateType> readType(size_t &at, size_t depth = 0) const {
    std::optional<ApproximateType> type = readTypeWithoutSuffixes(at, depth);
    if (type && text(at) == "?") {
      type = type->wrappedIn(TypeKind::Option);
      ++at;
    }
    return type ? std::optional(readArraySuffixes(*type, at)) : std::nullopt;
  }

  //===--- Variables, members and functions -------------------------------===//

  bool mayBeginDeclaration(size_t at) const {
    if (text(at - 1) == ":") // Accept the colon of a `case`, but not that of a channel declaration.
      return words[at].enclosingBrace.has_value();
    return words[at].beginsLine ||
           is_contained({";", "{", "}", "(", ",", "or", "shared", "const", "durable", "operation", "idle"},
                        text(at - 1));
  }

  /// Returns the last token of the statement that contains `at`, including its `else` branches and the `while` of each
  /// `do`.
  size_t endOfStatement(size_t at) const {
    auto nextEnd = [&](size_t from) { return findSkippingBrackets(from, {";", "{", "}", "do"}); };
    size_t end = nextEnd(at), openLoops = 0;
    for (size_t parts = 0; parts < tuning::MaxTokensPerDeclarationScan && end < words.endOfBlock(at); ++parts) {
      if (text(end) == "do") {
        ++openLoops;
      } else if (text(end) == ";" || !is_contained({"=", "==", "!=", "in"}, text(end - 1))) {
        if (StringRef next = text(indexAfter(end)); next == "while" && openLoops > 0)
          --openLoops;
        else if (next != "else")
          return indexAfter(end) - 1;
      }
      end = nextEnd(indexAfter(end));
    }
    return std::min(end, words.endOfBlock(at));
  }

  /// Returns the token at which the scope of a component's variables ends. In a component of the form `{ … } = states`,
  /// the scope includes the states after the braces.
  size_t endOfComponentScope(size_t open) const {
    size_t end = *words[open].matchingBracket;
    if (text(end + 1) == "=")
      while (end < words.size() && !words.beginsDefinition(end) && !words.isFileSeparator(end))
        ++end;
    return end;
  }

  void setScopeAndOwner(ScannedDeclaration &variable, size_t start, bool isParameter) {
    variable.scopeBegin = variable.nameTokenIndex;
    variable.scopeEnd = words.endOfBlock(start);
    std::optional<size_t> home = words[start].enclosingBrace;
    if (isParameter) {
      home = findSkippingBrackets(variable.nameTokenIndex, {"{", ";"});
      variable.scopeEnd = indexAfter(*home) - 1;
    } else if (text(start - 1) == "(") { // The variable is declared in a `for` header.
      variable.scopeEnd = words[start - 1].matchingBracket ? endOfStatement(indexAfter(start - 1)) : variable.scopeEnd;
      return;
    } else if (!home) {
      variable.scopeBegin = 0;
    } else if (text(*home - 1) == "select") {
      if (size_t next = findSkippingBrackets(start, {"or", "}"}); text(next) == "or")
        variable.scopeEnd = next;
    }
    if (auto body = home ? bodyByOpeningBrace.find(*home) : bodyByOpeningBrace.end();
        body != bodyByOpeningBrace.end()) {
      variable.ownerName = body->second.owner;
      variable.unionTag = body->second.tag;
      if (body->second.kind == Kind::Record)
        variable.kind = Kind::Member;
      else if (text(*home) == "{")
        variable.scopeEnd = endOfComponentScope(*home);
    }
  }

  void readFunction(size_t start, size_t name, const ApproximateType &result) {
    bool isOperation = text(start - 1) == "operation";
    ScannedDeclaration &function = add(Kind::Function, name, words.spelling(start - isOperation, indexAfter(name + 1)));
    function.type = result;
    if (text(indexAfter(name + 1) - 1) == ")" && text(name + 2) != ")") {
      size_t first = name + 2 + (text(name + 2) == "const");
      function.ownerName = words[name].isInLibrary && text(first + 1) == "&" ? text(first) : "";
    }
    if (std::optional<size_t> enclosingBrace = words[name].enclosingBrace; enclosingBrace && !isOperation) {
      function.scopeBegin = *enclosingBrace;
      function.scopeEnd = words.endOfBlock(name);
    }
  }

  void readDeclaration(size_t start) {
    size_t at = start;
    std::optional<ApproximateType> type = readType(at);
    if (!type || text(start - 1) == "typedef")
      return;
    at += text(at) == "&";
    size_t before = text(start - 1) == "const" ? start - 2 : start - 1;
    bool isParameter = text(before) == "," || (text(before) == "(" && text(before - 1) != "for");
    std::string written = (text(before) == "shared" ? "shared " : "") + words.spelling(start, at);
    // Stop at a name that begins a new line: the user has typed only a type so far, and the name begins the next
    // statement.
    while (words.isName(at) && (!words[at].beginsLine || text(at - 1) == ",")) {
      size_t name = at++;
      if (text(at) == "(")
        return readFunction(start, name, *type);
      ApproximateType whole = readArraySuffixes(*type, at);
      ScannedDeclaration &variable =
          add(Kind::Variable, name, written + (written.back() == '&' ? "" : " ") + words.spelling(name, at));
      variable.type = whole;
      setScopeAndOwner(variable, start, isParameter);
      at = findSkippingBrackets(at, {",", ";", ")", "}"});
      if (isParameter || text(at++) != ",")
        return;
    }
  }

  //===--- Channels, indices and prefixes ---------------------------------===//

  void readChannels(size_t start) {
    size_t colon = findSkippingBrackets(start, {":", ";"}), at = colon + 1;
    if (text(colon) != ":")
      return;
    ApproximateType message = readType(at).value_or(ApproximateType());
    ApproximateType channel = message.wrappedIn(text(at) == "buffer" ? TypeKind::Buffer : TypeKind::Channel);
    for (size_t name = start + 1; name < colon; name = indexAfter(name))
      if (words.isName(name)) {
        size_t end = name + 1;
        add(Kind::Channel, name, words.spelling(start, findSkippingBrackets(at, {";"}))).type =
            readArraySuffixes(channel, end);
      }
  }

  static bool isQuantifier(StringRef word) {
    return is_contained({"forall", "exists", "count", "sum", "min", "max", "set", "first"}, word);
  }

  /// Returns the quantifier that binds the index in the bracket at `open`, or an empty string.
  StringRef quantifierOf(size_t open) const {
    for (size_t steps = 0;
         steps < tuning::MaxTokensPerDeclarationScan && text(open - 1) == "]" && words[open - 1].matchingBracket;
         ++steps)
      open = *words[open - 1].matchingBracket;
    return isQuantifier(text(open - 1)) && words[open - 1].kind == TextToken::Kind::Keyword ? text(open - 1) : "";
  }

  /// Returns the last token of a quantified expression, if its operand is parenthesized or an access path such as
  /// `a[i].x`. `at` is the token after one of the quantifier's index brackets.
  std::optional<size_t> endOfQuantifier(StringRef quantifier, size_t at) const {
    size_t limit = at + tuning::MaxTokensPerDeclarationScan;
    auto skipWhile = [&](auto isSkipped) {
      while (at < limit && isSkipped(text(at)))
        at = indexAfter(at);
    };
    skipWhile([](StringRef word) { return word == "["; });
    if (quantifier == "first")
      return words[at - 1].matchingBracket ? std::optional(at - 1) : std::nullopt;
    skipWhile([](StringRef word) { return is_contained({"[", "!", "-", "#"}, word) || isQuantifier(word); });
    if (text(at) == "(")
      return words[at].matchingBracket;
    if (words[at].kind != TextToken::Kind::LowerName)
      return std::nullopt;
    ++at;
    skipWhile([&](StringRef word) { return is_contained({".", "[", "("}, word) || text(at - 1) == "."; });
    // In a composition such as `forall [i:R] p[i]:P`, the operand continues after `p[i]`, so its end is unknown.
    bool continues = text(at).starts_with(':') || is_contained({"[", "("}, text(at - 1));
    return continues ? std::nullopt : std::optional(at - 1);
  }

  /// Returns the token at which an index variable's scope ends: the end of its quantifier, its enclosing brackets, or
  /// its statement or definition, whichever comes first. `last` is the token after the set that the index ranges over.
  size_t endOfIndexScope(size_t open, size_t last) const {
    size_t end = words[open].enclosingBrace ? endOfStatement(last) : words[open].nextDefinition;
    if (!words[open].matchingBracket)
      return end;
    if (size_t closer = findSkippingBrackets(indexAfter(open), {")", "]", ";"});
        text(closer) == ")" || text(closer) == "]")
      end = std::min(end, closer);
    StringRef quantifier = quantifierOf(open);
    return quantifier.empty() ? end : std::min(end, endOfQuantifier(quantifier, indexAfter(open)).value_or(end));
  }

  /// Reads an index declaration such as `[m:net]` or `[get m:net if c]`.
  void readIndex(size_t open) {
    size_t name = text(open + 2) == ":" ? open + 1 : open + 2;
    if (text(name + 1) != ":" || !words.isName(open + 1) || !words.isName(name))
      return;
    size_t end = findSkippingBrackets(name + 2, {"]", "if", ";"});
    ScannedDeclaration &index = add(Kind::Index, name, words.spelling(open, end) + "]");
    index.unionTag = name == open + 1 ? "" : text(open + 1);
    index.domainLastToken = end - 1;
    index.scopeBegin = end;
    index.scopeEnd = endOfIndexScope(open, end);
  }

  /// Reads the prefixes of a component in a composition, such as `n[i:Id]:Node` or `{left, right}:Node`.
  void readPrefixes(size_t colon) {
    size_t last = colon - 1;
    while (text(last) == "]" && words[last].matchingBracket)
      last = *words[last].matchingBracket - 1;
    size_t first = text(last) == "}" ? words[last].matchingBracket.value_or(last) : last;
    for (size_t name = first; name <= last && name < colon; ++name)
      if (words[name].kind == TextToken::Kind::LowerName && text(name - 1) != "[")
        add(Kind::Prefix, name, words.spelling(first, colon + 2)).type = {TypeKind::Component, text(colon + 1)};
  }

  const Words &words;
  std::vector<ScannedDeclaration> declarations;
  StringSet<> typeNames, componentNames;
  std::map<size_t, Body>
      bodyByOpeningBrace; ///< The body of each type and component, by the token index of its opening brace.
};

} // namespace

std::vector<ScannedDeclaration> declarationsIn(const Words &words) {
  return DeclarationReader(words).run();
}

} // namespace tenon::lsp
