//===- Vocabulary.cpp - Words for completion and hover --------------------===//

#include "Vocabulary.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::lsp {

/// The protocol's CompletionItemKind.
enum ItemKind : int64_t {
  MethodItem = 2,
  FunctionItem = 3,
  FieldItem = 5,
  VariableItem = 6,
  ClassItem = 7,
  KeywordItem = 14,
  EnumMemberItem = 20,
  StructItem = 22,
  EventItem = 23,
  OperatorItem = 24,
};

static constexpr ScannedDeclaration::Kind TypeKinds[] = {
    ScannedDeclaration::Kind::Record, ScannedDeclaration::Kind::Enumeration, ScannedDeclaration::Kind::Alias};

Vocabulary::Vocabulary(const Document &document, const ParsedText &parsed, ArrayRef<TextToken> tokens) {
  for (const ast::SourceFile &file : drop_end(parsed.model->files())) {
    StringRef text = parsed.sources().getMemoryBuffer(file.bufferId)->getBuffer();
    scannedWords.append(text, tokenize(text), file.isLibrary);
  }
  scannedWords.append(document.text(), tokens, /*isLibrary=*/false);
  declarations = declarationsIn(scannedWords);
}

//===----------------------------------------------------------------------===//
// Entries
//===----------------------------------------------------------------------===//

static std::pair<StringRef, ItemKind> kindTextAndItemKind(const BuiltinWord &word) {
  switch (word.kind) {
  case BuiltinWord::Kind::FunctionWithEffect:
  case BuiltinWord::Kind::Function:
    return {"built-in function", FunctionItem};
  case BuiltinWord::Kind::Quantifier:
    return {"quantifier", KeywordItem};
  case BuiltinWord::Kind::Value:
  case BuiltinWord::Kind::Statement:
    return {"keyword", KeywordItem};
  case BuiltinWord::Kind::Type:
    return {"built-in type", KeywordItem};
  case BuiltinWord::Kind::MutexMember:
    return {"call of a mutex", MethodItem};
  case BuiltinWord::Kind::CondVariableMember:
    return {"call of a condition variable", MethodItem};
  case BuiltinWord::Kind::ThreadMember:
    return {"call of a thread", MethodItem};
  case BuiltinWord::Kind::ListMember:
    return {"member of a list", FieldItem};
  case BuiltinWord::Kind::BufferMember:
    return {"member of a buffered channel", FieldItem};
  }
  llvm_unreachable("all kinds are covered");
}

VocabularyEntry entryOf(const BuiltinWord &word) {
  auto [kind, item] = kindTextAndItemKind(word);
  VocabularyEntry term{word.name.str(), kind.str(), item, word.usage.str(), word.documentation.str()};
  term.hasSideEffect = item == MethodItem || word.name == "clear";
  return term;
}

static std::pair<StringRef, ItemKind> kindTextAndItemKind(const ScannedDeclaration &declared) {
  switch (declared.kind) {
  case ScannedDeclaration::Kind::Variable:
    return {"variable", VariableItem};
  case ScannedDeclaration::Kind::Index:
    return {"index", VariableItem};
  case ScannedDeclaration::Kind::Function:
    return {"function", FunctionItem};
  case ScannedDeclaration::Kind::Channel:
    return {"channel", EventItem};
  case ScannedDeclaration::Kind::Component:
  case ScannedDeclaration::Kind::Prefix:
    return {"component", ClassItem};
  case ScannedDeclaration::Kind::Record:
  case ScannedDeclaration::Kind::Enumeration:
  case ScannedDeclaration::Kind::Alias:
    return {"type", StructItem};
  case ScannedDeclaration::Kind::Member:
    return {"member", FieldItem};
  case ScannedDeclaration::Kind::Tag:
    return {"tag", EnumMemberItem};
  case ScannedDeclaration::Kind::Enumerator:
    return {"value", EnumMemberItem};
  }
  llvm_unreachable("all kinds are covered");
}

VocabularyEntry Vocabulary::entryOf(const ScannedDeclaration &declared) const {
  auto [kind, item] = kindTextAndItemKind(declared);
  VocabularyEntry term{declared.name.str(), kind.str(), item, declared.text,
                       scannedWords.commentAt(declared.nameTokenIndex).str()};
  if (!declared.ownerName.empty())
    term.kind += " of " + declared.ownerName.str();
  if (declared.kind == ScannedDeclaration::Kind::Record && scannedWords[declared.nameTokenIndex].isInLibrary)
    term.usage = "shared " + term.name + " x;";
  if (declared.kind != ScannedDeclaration::Kind::Member || declared.unionTag.empty())
    return term;
  std::vector<std::string> tags;
  for (const ScannedDeclaration &other : declarations)
    if (other.kind == declared.kind && other.ownerName == declared.ownerName && other.name == declared.name)
      tags.push_back("`" + other.unionTag.str() + "`");
  term.meaning += (term.meaning.empty() ? "" : "\n\n") + ("It exists with the tag " + join(tags, " or ") + ".");
  return term;
}

//===----------------------------------------------------------------------===//
// Members
//===----------------------------------------------------------------------===//

namespace {

/// An operator that other languages write as a method call, such as `#xs` for `xs.length`. In `syntaxTemplate`, `@` is
/// the placeholder for `xs`.
struct MethodLikeOperator {
  ApproximateType::Kind receiverType;
  StringRef methodName, syntaxTemplate, operand, meaning;
};

} // namespace

static std::vector<VocabularyEntry> operatorsOf(ApproximateType::Kind type, const std::string &path) {
  using enum ApproximateType::Kind;
  static constexpr MethodLikeOperator Operators[] = {
      {List, "length", "#@", "", "The number of elements."},
      {List, "first", "@[0]", "", "The first element. It is an error if the list is empty."},
      {List, "append", "@ += ", "x", "Appends `x`. It is an error if the list is full."},
      {List, "remove", "@ -= ", "x", "Removes the first `x`."},
      {List, "contains", "x in @", "", "Whether `x` is an element."},
      {Set, "size", "#@", "", "The number of members."},
      {Set, "add", "@ += ", "x", "Adds the member `x`."},
      {Set, "remove", "@ -= ", "x", "Removes the member `x`."},
      {Set, "contains", "x in @", "", "Whether `x` is a member."},
      {Option, "hasValue", "@ != none", "", "Whether it holds a value, which is then used like any other."},
      {Option, "isNone", "@ == none", "", "Whether it holds nothing."},
      {Channel, "send", "@!", "e", "Sends the value `e`, and waits for a receiver or for room in the buffer."},
      {Channel, "receive", "@?", "x", "Waits for a message, and stores it in the variable `x`."},
  };
  std::vector<VocabularyEntry> terms;
  for (const MethodLikeOperator &one : Operators)
    if (one.receiverType == (type == Buffer ? Channel : type)) {
      auto [before, behind] = one.syntaxTemplate.split('@');
      std::string written = (before + path + behind).str(), usage = written + one.operand.str();
      terms.push_back({usage, "operator", OperatorItem, usage, one.meaning.str(), written, one.methodName.str()});
      terms.back().hasSideEffect = !one.operand.empty();
    }
  return terms;
}

static std::optional<BuiltinWord::Kind> builtinMembersOf(ApproximateType::Kind type) {
  switch (type) {
  case ApproximateType::Kind::Mutex:
    return BuiltinWord::Kind::MutexMember;
  case ApproximateType::Kind::Cond:
    return BuiltinWord::Kind::CondVariableMember;
  case ApproximateType::Kind::Thread:
    return BuiltinWord::Kind::ThreadMember;
  case ApproximateType::Kind::List:
    return BuiltinWord::Kind::ListMember;
  case ApproximateType::Kind::Buffer:
    return BuiltinWord::Kind::BufferMember;
  default:
    return std::nullopt;
  }
}

std::vector<VocabularyEntry> Vocabulary::membersOf(size_t last) const {
  ApproximateType whole = typeAt(last);
  // A type name has the type of a set, but the user wants the members of one of its values.
  if (whole.kind == ApproximateType::Kind::Set && findDeclaration(scannedWords.text(last), last, TypeKinds))
    whole = withoutAliases(whole.element());
  std::string path = scannedWords.spelling(firstTokenOfPath(last), last + 1);
  std::vector<VocabularyEntry> operators = operatorsOf(whole.kind, path), terms;
  if (whole.kind == ApproximateType::Kind::Option)
    whole = withoutAliases(whole.element());
  for (const BuiltinWord &word : builtinWords())
    if (word.kind == builtinMembersOf(whole.kind))
      terms.push_back(lsp::entryOf(word));
  // Check that the type is the library's, since the model may define its own with the same name.
  const ScannedDeclaration *type = findDeclaration(
      whole.name, last,
      {ScannedDeclaration::Kind::Record, ScannedDeclaration::Kind::Enumeration, ScannedDeclaration::Kind::Component});
  bool isPrimitive = type && scannedWords[type->nameTokenIndex].isInLibrary;
  for (const ScannedDeclaration &one : declarations) {
    if (one.name.empty() || whole.name.empty() || one.ownerName != whole.name)
      continue;
    if (isMemberOf(one, whole) && findMember(whole, one.name) == &one) {
      terms.push_back(entryOf(one));
    } else if (isPrimitive && one.kind == ScannedDeclaration::Kind::Function &&
               findDeclaration(one.name, last, one.kind) == &one) {
      // Offer the library's functions on this library type as if they were methods, rewriting `x.f` to `f(x)`.
      VocabularyEntry &call = terms.emplace_back(entryOf(one));
      call.replacementText = call.name + "(" + path + (StringRef(one.text).contains(',') ? ", " : ")");
      call.filterText = call.name;
      call.hasSideEffect = true;
    }
  }
  append_range(terms, operators);
  return terms;
}

std::optional<std::vector<VocabularyEntry>> Vocabulary::membersAt(size_t at) const {
  if (scannedWords.text(at - 1) != ".")
    return std::nullopt;
  std::vector<VocabularyEntry> members = membersOf(at - 2);
  // Code cannot read another component's variables, so there `Component.` can only precede an operation.
  if (isInComponentOrFunction(at - 1) && typeAt(at - 2).kind == ApproximateType::Kind::Component)
    return std::nullopt;
  if (!isInComponentOrFunction(at - 1))
    llvm::erase_if(members, std::mem_fn(&VocabularyEntry::hasSideEffect));
  size_t first = firstTokenOfPath(at - 2);
  bool isData = findDeclaration(scannedWords.text(first), first, ScannedDeclaration::Kind::Variable) != nullptr;
  return members.empty() && !isData ? std::nullopt : std::optional(std::move(members));
}

std::string Vocabulary::describeMembers(size_t at) const {
  std::vector<std::string> usages;
  for (const VocabularyEntry &member : membersOf(at))
    usages.push_back("`" + member.usage + "`");
  return usages.empty() ? "" : "It has " + join(usages, ", ") + ".";
}

//===----------------------------------------------------------------------===//
// Tags and names
//===----------------------------------------------------------------------===//

/// Returns the closing parenthesis of the `switch` whose braces enclose the token.
std::optional<size_t> Vocabulary::endOfSwitchCondition(size_t at) const {
  std::optional<size_t> brace = scannedWords[at].enclosingBrace;
  return brace && scannedWords.text(*brace - 1) == ")" ? std::optional(*brace - 1) : std::nullopt;
}

std::vector<VocabularyEntry> Vocabulary::expectedTagsAt(size_t at) const {
  StringRef last = scannedWords.text(at - 1);
  std::optional<size_t> subject;
  if (last == "case")
    subject = endOfSwitchCondition(at - 1);
  else if (last == "=" && is_contained({"+", "-"}, scannedWords.text(at - 2))) // `+=` is two tokens.
    subject = at - 3;
  else if (is_contained({"is", "==", "!=", "=", ":=", "!"}, last))
    subject = at - 2;
  ApproximateType type = subject ? typeAt(*subject) : ApproximateType();
  if (type.elementType)
    type = withoutAliases(type.element());
  std::vector<VocabularyEntry> tags;
  for (const ScannedDeclaration &one : declarations)
    if (is_contained({ScannedDeclaration::Kind::Tag, ScannedDeclaration::Kind::Enumerator}, one.kind) &&
        !type.name.empty() && one.ownerName == type.name)
      tags.push_back(entryOf(one));
  return tags;
}

std::vector<VocabularyEntry> Vocabulary::declarationsVisibleAt(size_t at,
                                                               ArrayRef<ScannedDeclaration::Kind> kinds) const {
  std::vector<VocabularyEntry> terms;
  for (const ScannedDeclaration &one : reverse(declarations))
    if (is_contained(kinds, one.kind) && one.isVisibleAt(at) && one.nameTokenIndex != at)
      terms.push_back(entryOf(one));
  return terms;
}

std::vector<StringRef> Vocabulary::libraryInternalNames() const {
  std::vector<StringRef> names;
  for (const ScannedDeclaration &one : declarations)
    if ((one.kind == ScannedDeclaration::Kind::Record || one.kind == ScannedDeclaration::Kind::Channel) &&
        scannedWords[one.nameTokenIndex].isInLibrary && scannedWords.commentAt(one.nameTokenIndex).empty())
      names.push_back(one.name);
  for (const ScannedDeclaration &one : declarations)
    if (!scannedWords[one.nameTokenIndex].isInLibrary)
      llvm::erase(names, one.name);
  return names;
}

bool Vocabulary::isInComponentOrFunction(size_t at) const {
  std::optional<size_t> brace = scannedWords[at].enclosingBrace;
  while (brace && scannedWords[*brace].enclosingBrace)
    brace = scannedWords[*brace].enclosingBrace;
  return brace && (scannedWords.text(*brace - 1) == ")" || scannedWords.text(*brace - 2) == "component");
}

/// Returns the built-in word at this token, or null. Most built-in words are not reserved, so the neighboring tokens
/// decide.
const BuiltinWord *Vocabulary::builtinAt(size_t at) const {
  using enum BuiltinWord::Kind;
  StringRef word = scannedWords.text(at), next = scannedWords.text(at + 1);
  bool isKeyword = scannedWords[at].kind == TextToken::Kind::Keyword;
  std::pair<BuiltinWord::Kind, bool> readings[] = {
      {FunctionWithEffect, next == "("},
      {Function, next == "("},
      {Quantifier, next == "[" && isKeyword},
      {Statement, isInComponentOrFunction(at) && (isKeyword || next != ";")},
      {Type, next == "<" ||
                 (word != "set" && (isKeyword || (scannedWords.isName(at + 1) && !scannedWords[at + 1].beginsLine)))},
      {Value,
       (isKeyword || isInComponentOrFunction(at) || is_contained({"=", "==", "!="}, scannedWords.text(at - 1))) &&
           scannedWords.text(at - 2) != "repair"},
  };
  for (auto [kind, fits] : readings)
    if (const BuiltinWord *builtin = fits ? findBuiltin(kind, word) : nullptr)
      return builtin;
  return nullptr;
}

std::optional<VocabularyEntry> Vocabulary::describeToken(size_t at, bool isInLabel) const {
  using enum ScannedDeclaration::Kind;
  if (!scannedWords.isName(at) || scannedWords.text(at + 1) == "->")
    return std::nullopt;
  StringRef name = scannedWords.text(at);
  auto here = find_if(declarations,
                      [&](const ScannedDeclaration &one) { return one.nameTokenIndex == at && one.kind != Prefix; });
  if (here != declarations.end())
    return entryOf(*here);
  bool isCall = scannedWords.text(at + 1) == "(";
  if (scannedWords.text(at - 1) == "." && scannedWords.text(at - 1).end() == name.begin()) {
    for (VocabularyEntry &member : membersOf(at - 2))
      if (member.name == name)
        return std::move(member);
    const ScannedDeclaration *called = isCall ? findDeclaration(name, at, Function) : nullptr;
    return called ? std::optional(entryOf(*called)) : std::nullopt;
  }
  for (VocabularyEntry &tag : expectedTagsAt(at))
    if (tag.name == name && !isInLabel && !findDeclaration(name, at, {Variable, Index}))
      return std::move(tag);
  const BuiltinWord *builtin = builtinAt(at);
  if (builtin && scannedWords[at].kind == TextToken::Kind::Keyword)
    return lsp::entryOf(*builtin);
  bool isTag =
      scannedWords.text(at + 1) == "{" || scannedWords.text(at - 1) == "is" || scannedWords.text(at + 2) == ":";
  const ScannedDeclaration *declared = isTag && !isInLabel ? findDeclaration(name, at, Tag) : nullptr;
  if (!declared)
    declared = isCall ? findDeclaration(name, at, {Function, Component}) : findDeclaration(name, at, {Variable, Index});
  if (!declared && !isCall)
    declared = findDeclaration(name, at, {Channel, Component, Record, Enumeration, Alias});
  if (!declared && !isCall && !isInLabel)
    declared = findDeclaration(name, at, {Tag, Enumerator});
  if (declared)
    return entryOf(*declared);
  return builtin ? std::optional(lsp::entryOf(*builtin)) : std::nullopt;
}

} // namespace tenon::lsp
