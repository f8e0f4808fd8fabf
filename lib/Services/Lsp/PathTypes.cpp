//===- PathTypes.cpp - Types of expressions in a text with errors ---------===//

#include "Vocabulary.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::lsp {

const ScannedDeclaration *Vocabulary::findDeclaration(StringRef name, size_t at,
                                                      ArrayRef<ScannedDeclaration::Kind> kinds) const {
  const ScannedDeclaration *innermost = nullptr;
  for (const ScannedDeclaration &one : declarations)
    if (one.name == name && is_contained(kinds, one.kind) && one.isVisibleAt(at) &&
        (!innermost || one.scopeBegin >= innermost->scopeBegin))
      innermost = &one;
  return innermost;
}

ApproximateType Vocabulary::withoutAliases(ApproximateType type) const {
  for (size_t steps = 0; steps < tuning::MaxEditorTypeLookupDepth && type.kind == ApproximateType::Kind::Named;
       ++steps) {
    const ScannedDeclaration *alias = findDeclaration(type.name, 0, ScannedDeclaration::Kind::Alias);
    if (!alias)
      break;
    StringRef tag = type.knownUnionTag;
    type = alias->type;
    type.knownUnionTag = tag;
  }
  return type;
}

/// Returns true if `member` can be accessed on a value of the type `whole`. The members of the library's records are
/// private.
bool Vocabulary::isMemberOf(const ScannedDeclaration &member, const ApproximateType &whole) const {
  if (whole.name.empty() || member.ownerName != whole.name)
    return false;
  if (whole.kind == ApproximateType::Kind::Component)
    return member.kind == ScannedDeclaration::Kind::Variable;
  return member.kind == ScannedDeclaration::Kind::Member && !scannedWords[member.nameTokenIndex].isInLibrary &&
         (whole.knownUnionTag.empty() || member.unionTag == whole.knownUnionTag);
}

const ScannedDeclaration *Vocabulary::findMember(const ApproximateType &whole, StringRef name) const {
  auto member =
      find_if(declarations, [&](const ScannedDeclaration &one) { return one.name == name && isMemberOf(one, whole); });
  return member == declarations.end() ? nullptr : &*member;
}

size_t Vocabulary::firstTokenOfPath(size_t last) const {
  while (true) {
    if (is_contained({"]", ")"}, scannedWords.text(last)) && scannedWords[last].matchingBracket) {
      size_t open = *scannedWords[last].matchingBracket;
      if (scannedWords.text(open) == "[" ? !scannedWords.canEndAccessPath(open - 1)
                                         : scannedWords[open - 1].kind != TextToken::Kind::LowerName)
        return open;
      last = open - 1;
    } else if (scannedWords.text(last - 1) == "." && scannedWords.canEndAccessPath(last - 2) &&
               !scannedWords[last].beginsLine) {
      last -= 2;
    } else {
      return last;
    }
  }
}

ApproximateType Vocabulary::typeOfName(size_t at, size_t depth) const {
  using enum ScannedDeclaration::Kind;
  StringRef name = scannedWords.text(at);
  if (scannedWords.text(at - 1) == "." && !scannedWords[at].beginsLine) {
    ApproximateType whole = typeAt(at - 2, depth + 1);
    if (whole.kind == ApproximateType::Kind::Option)
      whole = withoutAliases(whole.element());
    if (whole.kind == ApproximateType::Kind::List && name == "last")
      return whole.element();
    if (whole.kind == ApproximateType::Kind::Buffer && name == "item")
      return whole.element().wrappedIn(ApproximateType::Kind::Array);
    if (const ScannedDeclaration *member = findMember(whole, name))
      return member->type;
    // The name after the dot may be a prefix, a component or a channel, since a composition can put prefixes before
    // these.
    const ScannedDeclaration *named = findDeclaration(name, at, {Prefix, Component, Channel});
    return named ? named->type : ApproximateType();
  }
  const ScannedDeclaration *named = findDeclaration(name, at, {Variable, Index, Channel, Component});
  if (!named)
    named = findDeclaration(name, at, {Prefix, Record, Enumeration, Alias});
  if (!named)
    return {};
  if (named->isType()) // Used as a value, a type denotes the set of its values.
    return ApproximateType{ApproximateType::Kind::Named, name}.wrappedIn(ApproximateType::Kind::Set);
  if (named->kind != Index)
    return named->type;
  ApproximateType member = typeAt(named->domainLastToken, depth + 1).element();
  member.knownUnionTag = named->unionTag;
  return member;
}

/// Returns the type of the call, or of the parenthesized expression, that ends at the token `close`.
ApproximateType Vocabulary::typeOfCall(size_t close, size_t depth) const {
  size_t callee = *scannedWords[close].matchingBracket - 1;
  if (const ScannedDeclaration *function =
          findDeclaration(scannedWords.text(callee), callee, ScannedDeclaration::Kind::Function))
    return function->type;
  ApproximateType last = typeAt(close - 1, depth + 1);
  if (scannedWords.text(callee) == "any")
    return last.element();
  if (scannedWords.text(callee) == "subsets")
    return last.wrappedIn(ApproximateType::Kind::Set);
  if (scannedWords.text(callee) == "permutations")
    return last.element().wrappedIn(ApproximateType::Kind::List).wrappedIn(ApproximateType::Kind::Set);
  return last; // The type of the last argument, as in `old(x)`, `min(a, b)` and `max [b:ballots] (b)`.
}

ApproximateType Vocabulary::typeAt(size_t last, size_t depth) const {
  if (depth > tuning::MaxEditorTypeLookupDepth)
    return {};
  if (scannedWords.isName(last))
    return withoutAliases(typeOfName(last, depth));
  std::optional<size_t> open = scannedWords[last].matchingBracket;
  if (open && scannedWords.text(last) == ")")
    return withoutAliases(typeOfCall(last, depth));
  if (!open || scannedWords.text(last) != "]")
    return {};
  ApproximateType whole = typeAt(*open - 1, depth + 1);
  if (whole.kind == ApproximateType::Kind::Option)
    whole = withoutAliases(whole.element());
  bool isSlice = false;
  for (size_t at = *open + 1; at < last; at = scannedWords.indexAfter(at))
    isSlice |= scannedWords.text(at) == ".." && whole.kind == ApproximateType::Kind::List;
  return isSlice || whole.kind == ApproximateType::Kind::Component ? whole : withoutAliases(whole.element());
}

} // namespace tenon::lsp
