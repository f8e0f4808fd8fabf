//===- Completion.cpp - What may be written here --------------------------===//
//
// The text around the cursor is rarely well-formed, so the place is told from the tokens before it, and the names of
// the definition that is being written are read off its tokens.
//
//===----------------------------------------------------------------------===//

#include "Features.h"
#include "Vocabulary.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Support/FileEncoding.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon::lsp {

std::vector<KnownName> namesOf(const ParsedText &parsed) {
  std::vector<KnownName> names;
  for (const Symbol &symbol : parsed.symbols.symbols()) {
    std::string parent = symbol.parent ? parsed.symbols[*symbol.parent].name.str() : "";
    names.push_back({symbol.name.str(), parent, summaryOf(symbol), symbol.kind});
  }
  return names;
}

namespace {

/// What the tokens before the cursor say about the place.
enum class Place {
  Nowhere,    ///< In a comment, a string or a number.
  Definition, ///< Where a definition begins.
  Goal,
  Composite, ///< In the body of a composite.
  Body,      ///< In that of a process: actions and local processes.
  Component, ///< Within the braces of a component.
  Formula,
  Condition, ///< In an invariant, or in the brackets of a fluent or a target.
  Type,      ///< In the declaration of a shared variable.
  Values,    ///< In an index or a constant.
  Labels,    ///< In a set, a relabelling, a fluent.
};

class Completer {
public:
  Completer(const Document &document, const ParsedText &parsed, size_t offset, ArrayRef<KnownName> known)
      : document(document), parsed(parsed), cursor(offset), known(known) {}

  json::Value run(bool isUnasked) {
    if (!parsed.isC())
      completeModel(isUnasked);
    else if (!isUnasked) // What must follow a dot in C is a member, and those are not known here.
      completeC();
    return json::Object{{"isIncomplete", false}, {"items", std::move(items)}};
  }

private:
  void add(StringRef label, int64_t kind, StringRef detail, char rank) {
    if (label.empty() || !seen.insert(label).second)
      return;
    items.push_back(json::Object{{"label", toValidUtf8(label)},
                                 {"kind", kind},
                                 {"detail", toValidUtf8(detail)},
                                 {"sortText", toValidUtf8((Twine(rank) + label).str())}});
  }
  void add(const VocabularyEntry &term, char rank);
  void add(ArrayRef<VocabularyEntry> terms, char rank) {
    for (const VocabularyEntry &term : terms)
      add(term, rank);
  }
  void addBuiltins(std::initializer_list<BuiltinWord::Kind> kinds) {
    for (const BuiltinWord &builtin : builtinWords())
      if (is_contained(kinds, builtin.kind))
        add(entryOf(builtin), '7');
  }
  void addDeclared(std::initializer_list<ScannedDeclaration::Kind> kinds, char rank) {
    add(vocabulary->declarationsVisibleAt(position, kinds), rank);
  }
  void addWords(std::initializer_list<StringRef> words) {
    for (StringRef word : words)
      add(word, 14, "keyword", '8');
  }
  template <typename Predicate> void addNames(Predicate wanted, char rank) {
    auto offer = [&](const KnownName &name) {
      bool isVisible = name.parent.empty() || name.parent == definitionName;
      if (isVisible && wanted(name.kind))
        add(name.name, protocolKindsOf(name.kind).completion, (symbolKindName(name.kind) + "  " + name.detail).str(),
            rank);
    };
    for (const KnownName &name : current)
      offer(name);
    for (const KnownName &name : known)
      offer(name);
  }
  void addKinds(std::initializer_list<SymbolKind> kinds, char rank = '2') {
    // A `typedef` can name a range, so it is offered wherever one is.
    addNames([&](SymbolKind kind) { return is_contained(kinds, kind == SymbolKind::Type ? SymbolKind::Range : kind); },
             rank);
  }

  void completeC();
  void completeModel(bool isUnasked);
  bool locate(ArrayRef<TextToken> tokens);
  bool offerWhatMustFollow(Place place);
  void readDefinition();
  Place placeFromTokens() const;
  bool mustNameFollow(Place place) const;
  void offer(Place place);
  void offerGoal();
  void offerCode();
  void offerCondition();
  void offerDefinitions();

  StringRef word(size_t back) const { return back < before.size() ? before[before.size() - 1 - back].text : ""; }

  const Document &document;
  const ParsedText &parsed;
  size_t cursor;
  ArrayRef<KnownName> known;
  std::vector<KnownName> current;
  std::vector<TextToken> before;     ///< Of the definition at the cursor, up to the word that is being written.
  std::vector<TextToken> definition; ///< All of its tokens.
  std::string definitionName;
  std::optional<Vocabulary> vocabulary; ///< Only a model has it.
  size_t position = 0;                  ///< Among its words, that of the one that is being written.
  json::Array items;
  StringSet<> seen;
};

} // namespace

void Completer::add(const VocabularyEntry &term, char rank) {
  const Words &words = vocabulary->words();
  const char *text = document.text().data(), *path = text + cursor;
  if (!term.replacementText.empty())
    path = words.text(vocabulary->firstTokenOfPath(position - 2)).begin();
  Position start = document.lines().positionOf(path - text), end = document.lines().positionOf(cursor);
  if (start.line != end.line) // The protocol lets an item replace only a part of one line.
    return;
  size_t count = items.size();
  add(term.name, term.completionKind, term.usage, rank);
  if (items.size() == count)
    return;
  json::Object &item = *items.back().getAsObject();
  if (!term.meaning.empty())
    item["documentation"] = json::Object{{"kind", "markdown"}, {"value", toValidUtf8(term.meaning)}};
  if (term.replacementText.empty())
    return;
  item["filterText"] = toValidUtf8(std::string(path, words.text(position - 1).end()) + term.filterText);
  item["textEdit"] = json::Object{{"range", json::Object{{"start", toJson(start)}, {"end", toJson(end)}}},
                                  {"newText", toValidUtf8(term.replacementText)}};
}

void Completer::completeC() {
  current = namesOf(parsed);
  for (const Symbol &symbol : parsed.symbols.symbols())
    if (symbol.kind == SymbolKind::Function && symbol.extent.isValid() &&
        parsed.offsetOf(symbol.extent.Start) <= cursor && cursor <= parsed.offsetOf(symbol.extent.End))
      definitionName = symbol.name.str();
  addKinds({SymbolKind::Function, SymbolKind::DataVariable, SymbolKind::Constant});
  for (const std::string &keyword : reservedCWords())
    add(keyword, 14, "keyword", '8');
  addWords({"assert", "assume"});
}

//===----------------------------------------------------------------------===//
// Where it is
//===----------------------------------------------------------------------===//

/// How many tokens are before the cursor, without the word that is being written; nullopt in a comment, a string or a
/// number.
static std::optional<size_t> tokensBefore(ArrayRef<TextToken> tokens, const char *cursor) {
  auto behind = static_cast<size_t>(
      partition_point(tokens, [&](const TextToken &token) { return token.text.end() < cursor; }) - tokens.begin());
  if (behind == tokens.size() || tokens[behind].text.begin() >= cursor)
    return behind;
  bool isOpen = tokens[behind].text.end() != cursor || tokens[behind].text.starts_with("//");
  switch (tokens[behind].kind) {
  case TextToken::Kind::Comment:
    return isOpen ? std::nullopt : std::optional<size_t>(behind + 1);
  case TextToken::Kind::String:
  case TextToken::Kind::Number:
    return std::nullopt;
  case TextToken::Kind::Operator:
    return behind + 1; // It ends at the cursor, or the cursor is within it.
  default:
    return behind;
  }
}

/// False where nothing can be completed.
bool Completer::locate(ArrayRef<TextToken> tokens) {
  std::optional<size_t> behind = tokensBefore(tokens, document.text().data() + cursor);
  if (!behind)
    return false;
  std::vector<size_t> starts = definitionStartsIn(document.text(), tokens);
  auto next = upper_bound(starts, *behind);
  if (*behind > 0) {
    auto own = upper_bound(starts, *behind - 1);
    StringRef first = tokens[*std::prev(own)].text, last = tokens[*behind - 1].text;
    // These definitions do not end with a full stop, so there it is the dot of a name.
    bool isInName = last == "." && is_contained({"invariant", "fluent", "check", "bound", "initially"}, first);
    // A goal goes on until its semicolon, even if the next definition stands ready behind the cursor.
    bool isInGoal = last != ";" && is_contained({"check", "repair", "interface", "contract"}, first) &&
                    *behind < tokens.size() && tokens[*behind].text.begin() > document.text().data() + cursor;
    if (isInName || isInGoal)
      next = own;
  }

  size_t begin = *std::prev(next), end = next == starts.end() ? tokens.size() : *next;
  for (size_t i = begin; i < std::min(tokens.size(), std::max(end, *behind)); ++i) {
    if (tokens[i].kind == TextToken::Kind::Comment)
      continue;
    definition.push_back(tokens[i]);
    if (i < *behind)
      before.push_back(tokens[i]);
  }
  return true;
}

/// Names that the definition itself declares, whether it is well-formed or not.
void Completer::readDefinition() {
  definitionName = functionNameAt(definition).str();
  size_t depth = 0;
  for (size_t i = 0; i < definition.size(); ++i) {
    const TextToken &token = definition[i];
    StringRef next = i + 1 < definition.size() ? definition[i + 1].text : "";
    if (token.text == "(" || token.text == "{")
      ++depth;
    if ((token.text == ")" || token.text == "}") && depth > 0)
      --depth;
    if (token.kind == TextToken::Kind::UpperName && definitionName.empty()) {
      definitionName = token.text.str();
    } else if (token.kind == TextToken::Kind::UpperName && i > 0 && definition[i - 1].text == "," &&
               (next == "=" || next == "[") && depth == 0) {
      current.push_back({token.text.str(), definitionName, "", SymbolKind::LocalProcess});
    } else if (token.kind == TextToken::Kind::UpperName && next == "=" && depth > 0 && i > 0 &&
               (definition[i - 1].text == "(" || definition[i - 1].text == ",")) {
      current.push_back({token.text.str(), definitionName, "", SymbolKind::Parameter});
    } else if (token.kind == TextToken::Kind::LowerName && next == ":" && i > 0 && definition[i - 1].text == "[") {
      current.push_back({token.text.str(), definitionName, "", SymbolKind::Variable});
    } else if (token.kind == TextToken::Kind::LowerName && next == "->") {
      if (i != before.size()) // There it may be the word that is being written.
        current.push_back({token.text.str(), "", "", SymbolKind::Action});
    }
  }
}

/// The innermost comes last.
static std::vector<StringRef> bracketsOpenAfter(ArrayRef<TextToken> tokens) {
  std::vector<StringRef> open;
  for (const TextToken &token : tokens) {
    if (token.text == "[" || token.text == "(" || token.text == "{")
      open.push_back(token.text);
    if ((token.text == "]" || token.text == ")" || token.text == "}") && !open.empty())
      open.pop_back();
  }
  return open;
}

Place Completer::placeFromTokens() const {
  if (before.empty())
    return Place::Definition;
  StringRef first = before.front().text, last = word(0);
  ArrayRef<TextToken> value =
      ArrayRef(before).drop_until([](const TextToken &t) { return t.text == "=" || t.text == "reaches"; });
  if (first == "invariant")
    return value.empty() ? Place::Nowhere : Place::Condition;
  if (first == "bound" || first == "initially")
    return Place::Condition;
  if (first == "shared")
    return value.empty() ? Place::Type : Place::Values;
  auto count = [&](StringRef text) { return std::ranges::count(value, text, &TextToken::text); };
  if ((first == "fluent" || first == "check") && count("[") > count("]"))
    return value[1].text == "[" ? Place::Condition : Place::Values;
  if (first == "check" || first == "repair" || first == "interface" || first == "contract")
    return Place::Goal;
  std::vector<StringRef> open = bracketsOpenAfter(before);
  bool isComposite =
      any_of(ArrayRef(before).take_front(5), [](const TextToken &t) { return t.text == "||"; }) && first != "assert";
  if ((is_contained({"component", "struct", "union"}, first) && is_contained(open, "{")) || first == "operation" ||
      !functionNameAt(before).empty())
    return Place::Component;
  if (!open.empty() && open.back() == "[")
    return Place::Values;
  if (first == "assert" || first == "constraint" || first == "ltl_property")
    return Place::Formula;
  if (first == "const" || first == "range")
    return last == "=" || before.size() > 3 ? Place::Values : Place::Nowhere;
  if (first == "set" || first == "menu" || first == "progress" || first == "fluent" || first == "channel")
    return is_contained({first, StringRef("")}, last) ? Place::Nowhere : Place::Labels;
  if (!open.empty() && open.back() == "{")
    return Place::Labels;
  if (isComposite)
    return last == "||" && before.size() <= 2 ? Place::Nowhere : Place::Composite;
  return Place::Body;
}

/// That is so behind the dot within a name, and behind the words of a goal that introduce a name. Behind a bracket or
/// an operator, a number or another bracket may follow as well.
bool Completer::mustNameFollow(Place place) const {
  if (before.empty())
    return false;
  using enum TextToken::Kind;
  const TextToken *previous = before.size() > 1 ? &before[before.size() - 2] : nullptr;
  if (word(0) == ".") {
    bool continuesName =
        previous && (previous->kind == LowerName || previous->kind == UpperName || previous->text == "]");
    bool hasTarget = place == Place::Goal && is_contained(map_range(before, std::mem_fn(&TextToken::text)), "reaches");
    bool cannotEnd = !bracketsOpenAfter(before).empty() || place == Place::Condition || hasTarget;
    return continuesName && cannotEnd && before.back().text.end() == document.text().data() + cursor;
  }
  // In a target, the words of goals are actions like any other.
  if (place != Place::Goal || (previous && is_contained({"reaches", ".", "{", ","}, previous->text)))
    return false;
  return goalKindNamed(word(0)) ||
         is_contained({"check", "repair", "interface", "satisfies", "refines", "simulates", "in", "for", "using",
                       "expect", "every", "fair", "contract", "assumes", "guarantees", "follows"},
                      word(0));
}

//===----------------------------------------------------------------------===//
// What fits
//===----------------------------------------------------------------------===//

void Completer::offerDefinitions() {
  for (StringRef example : {"const N = 3",
                            "range R = 0..N",
                            "set S = {a, b}",
                            "property P = (a -> b -> P).",
                            "progress P = {a}",
                            "fluent F = <{a}, {b}>",
                            "assert A = [](a -> <>b)",
                            "constraint C = []!a",
                            "controller ||C = (P)~{G}.",
                            "controllerSpec G = { … }",
                            "menu M = {a, b}",
                            "minimal ||S = (P || Q).",
                            "deterministic P = …",
                            "compose P = …",
                            "animation A = \"file\"",
                            "import P = \"file.aut\"",
                            "include \"file.fsp\"",
                            "channel c : int;",
                            "component C { … }",
                            "shared bool flag = false;",
                            "invariant I = a.x <= b.y;",
                            "struct Packet { 0..9 id; }",
                            "enum Kind { DATA, ACK }",
                            "typedef list<int, 4> Log;",
                            "operation bool swap(int, int);",
                            "given component C { … }",
                            "observer P = …",
                            "check S satisfies P;",
                            "repair M in S for P;",
                            "interface M for P;",
                            "contract M assumes A guarantees G;"})
    add(example.split(' ').first, 14, example, '1');
}

/// The words of a goal in their order.
void Completer::offerGoal() {
  auto systems = [&] {
    addKinds(
        {SymbolKind::Composite, SymbolKind::Process, SymbolKind::Component, SymbolKind::Import, SymbolKind::Property});
  };
  auto properties = [&] {
    addKinds({SymbolKind::Property, SymbolKind::Assertion, SymbolKind::Invariant, SymbolKind::Progress});
  };
  StringRef first = before.front().text, last = word(0);
  if (last == "reaches" || (before.size() > 3 && before[2].text == "reaches" && StringRef(".{,").contains(last))) {
    if (last == "reaches")
      addKinds({SymbolKind::Fluent, SymbolKind::Set}, '1');
    return addKinds({SymbolKind::Action, SymbolKind::Channel, SymbolKind::Operation});
  }
  if (last == "fair")
    return addWords({"weak", "on", "off"});
  if (last == "check" || last == "repair" || last == "interface" || last == "contract" || goalKindNamed(last) ||
      last == "in" || last == "refines" || last == "simulates") {
    if (last == "check")
      addWords({"deadlockfree", "errorfree", "stuckfree", "racefree"});
    return systems();
  }
  if (last == "satisfies" || last == "for")
    return properties();
  if (last == "using" || word(1) == "using") {
    std::vector<StringRef> methods = standardEngines()->methodNames();
    if (first == "repair")
      methods.assign(repairMethodNames().begin(), repairMethodNames().end());
    for (StringRef method : methods)
      add(method, 13, "method", '2');
    return;
  }
  if (last == "every")
    return addKinds({SymbolKind::Constant});
  if (last == "expect")
    return addWords({"holds", "violated", "vacuous"});
  if (first == "contract" && is_contained({"assumes", "guarantees", "follows", ","}, last))
    return addKinds({SymbolKind::Property, SymbolKind::Assertion});
  if (first == "contract")
    return addWords({"assumes", "guarantees", "follows", "expect"});
  if (first == "check" && before.size() == 2)
    return addWords({"satisfies", "reaches", "refines", "simulates", "every"});
  if (first == "repair" && before.size() == 2)
    return addWords({"in"});
  if ((first == "repair" && before.size() == 4) || (first == "interface" && before.size() == 2))
    return addWords({"for"});
  if (before.size() > 2 && before[2].text == "satisfies")
    addWords({"fair"});
  if (first != "interface")
    addWords({"every"});
  addWords({"using", "expect"});
}

void Completer::offerCode() {
  using enum BuiltinWord::Kind;
  if (word(0) == "spawn") {
    addDeclared({ScannedDeclaration::Kind::Component}, '2');
    return addKinds({SymbolKind::Component});
  }
  // The dot of a label leads to an action, an operation or a function.
  if (word(0) != ".") {
    addDeclared({ScannedDeclaration::Kind::Variable, ScannedDeclaration::Kind::Index}, '1');
    addKinds({SymbolKind::SharedVariable, SymbolKind::Parameter}, '1');
    addDeclared({ScannedDeclaration::Kind::Tag, ScannedDeclaration::Kind::Enumerator}, '3');
    addDeclared(
        {ScannedDeclaration::Kind::Record, ScannedDeclaration::Kind::Enumeration, ScannedDeclaration::Kind::Alias},
        '4');
    addKinds({SymbolKind::Constant, SymbolKind::Range, SymbolKind::Set}, '4');
  }
  addDeclared({ScannedDeclaration::Kind::Function}, '2');
  addKinds({SymbolKind::Function}, '2');
  addDeclared({ScannedDeclaration::Kind::Channel}, '2');
  if (word(0) != ".") {
    addBuiltins({FunctionWithEffect, Function, Quantifier, Value, Statement, Type});
    addWords(
        {"void", "const", "if", "else", "while", "do", "case", "default", "break", "continue", "return", "accept"});
  }
  addKinds({SymbolKind::Action}, '4');
}

void Completer::offerCondition() {
  using enum BuiltinWord::Kind;
  // The path is not known here, so it may be the prefix of any component.
  if (word(0) == ".") {
    for (const KnownName &name : concat<const KnownName>(current, known))
      if (name.kind == SymbolKind::DataVariable)
        add(name.name, protocolKindsOf(name.kind).completion, name.parent + "  " + name.detail, '1');
    return;
  }
  addDeclared(
      {ScannedDeclaration::Kind::Variable, ScannedDeclaration::Kind::Index, ScannedDeclaration::Kind::Component}, '1');
  addKinds({SymbolKind::SharedVariable, SymbolKind::Variable, SymbolKind::Component}, '1');
  addKinds({SymbolKind::Constant, SymbolKind::Range, SymbolKind::Set}, '2');
  addDeclared({ScannedDeclaration::Kind::Function, ScannedDeclaration::Kind::Tag, ScannedDeclaration::Kind::Enumerator},
              '3');
  addBuiltins({Function, Quantifier, Value});
  addKinds({SymbolKind::Action, SymbolKind::Channel}, '4');
}

void Completer::offer(Place place) {
  switch (place) {
  case Place::Nowhere:
    return;
  case Place::Definition:
    return offerDefinitions();
  case Place::Goal:
    return offerGoal();
  case Place::Composite:
    addKinds(
        {SymbolKind::Process, SymbolKind::Composite, SymbolKind::Component, SymbolKind::Property, SymbolKind::Import});
    addKinds({SymbolKind::Action, SymbolKind::Channel, SymbolKind::Operation}, '4');
    addKinds({SymbolKind::Parameter, SymbolKind::Constant, SymbolKind::Variable, SymbolKind::Range, SymbolKind::Set},
             '5');
    return addWords({"forall", "if", "then", "else"});
  case Place::Body:
    addKinds({SymbolKind::LocalProcess}, '1');
    add(definitionName, 7, "process", '1');
    for (StringRef state : {"STOP", "END", "ERROR"})
      add(state, 20, "predefined", '3');
    addKinds({SymbolKind::Action, SymbolKind::Channel, SymbolKind::Operation}, '2');
    addKinds({SymbolKind::Variable, SymbolKind::Parameter, SymbolKind::DataVariable}, '4');
    addKinds({SymbolKind::Constant, SymbolKind::Range, SymbolKind::Set, SymbolKind::Process, SymbolKind::Component},
             '5');
    return addWords({"when", "if", "then", "else", "idle", "atomic"});
  case Place::Component:
    return offerCode();
  case Place::Formula:
    addKinds({SymbolKind::Fluent, SymbolKind::Assertion}, '1');
    addKinds({SymbolKind::Action, SymbolKind::Channel, SymbolKind::Operation}, '2');
    addKinds({SymbolKind::Constant, SymbolKind::Range, SymbolKind::Set, SymbolKind::Variable, SymbolKind::Parameter},
             '4');
    return addWords({"forall", "exists", "rigid", "X", "U", "W"});
  case Place::Condition:
    return offerCondition();
  case Place::Type:
    addDeclared(
        {ScannedDeclaration::Kind::Record, ScannedDeclaration::Kind::Enumeration, ScannedDeclaration::Kind::Alias},
        '2');
    addKinds({SymbolKind::Range, SymbolKind::Set, SymbolKind::Record, SymbolKind::Constant});
    return addBuiltins({BuiltinWord::Kind::Type});
  case Place::Values:
    addKinds({SymbolKind::Variable, SymbolKind::Parameter, SymbolKind::DataVariable, SymbolKind::SharedVariable}, '1');
    addKinds({SymbolKind::Constant, SymbolKind::Range, SymbolKind::Set}, '2');
    addDeclared({ScannedDeclaration::Kind::Enumerator}, '3');
    if (before.front().text == "shared")
      addDeclared({ScannedDeclaration::Kind::Tag, ScannedDeclaration::Kind::Function}, '3');
    return addKinds({SymbolKind::Component}, '4');
  case Place::Labels:
    if (before.front().text == "channel") {
      addKinds({SymbolKind::Record});
      addWords({"buffer", "lossy", "duplicating", "reordering"});
    }
    addKinds({SymbolKind::Action, SymbolKind::Channel, SymbolKind::Operation}, '1');
    addKinds({SymbolKind::Set}, '2');
    addKinds({SymbolKind::Variable, SymbolKind::Parameter, SymbolKind::Constant, SymbolKind::Range}, '4');
    return addWords({"forall", "if", "then", "initially", "int", "real", "bool", "bits"});
  }
}

/// Offers the members behind a dot and the tags behind `is` or `case`. It is false if the type is not known there.
bool Completer::offerWhatMustFollow(Place place) {
  const Words &words = vocabulary->words();
  StringRef last = words.text(position - 1);
  // Elsewhere a dot ends a definition, or leads to the next part of a label.
  bool isOverData = is_contained({Place::Component, Place::Condition, Place::Values}, place) ||
                    (word(0) == "." && is_contained({"component", "given", "observer"}, before.front().text));
  if (std::optional<std::vector<VocabularyEntry>> members =
          isOverData ? vocabulary->membersAt(position) : std::nullopt) {
    for (const VocabularyEntry &member : *members)
      add(member, member.replacementText.empty() ? '0' : '1');
    return true;
  }
  if (last != "is" && last != "case")
    return false;
  add(vocabulary->expectedTagsAt(position), '0');
  return !items.empty();
}

void Completer::completeModel(bool isUnasked) {
  std::vector<TextToken> tokens = tokenize(document.text());
  if (!locate(tokens))
    return;
  const Words &words = vocabulary.emplace(document, parsed, tokens).words();
  position = words.indexAtCursor(document.text().data() + cursor);
  // The braces tell that better than the first words, behind a definition that is not closed.
  Place place = vocabulary->isInComponentOrFunction(position - 1) && words.text(position - 1) != "}"
                    ? Place::Component
                    : placeFromTokens();
  if (offerWhatMustFollow(place) || (isUnasked && !mustNameFollow(place)))
    return;
  for (StringRef name : vocabulary->libraryInternalNames())
    seen.insert(name);
  current = namesOf(parsed);
  readDefinition();
  add(vocabulary->expectedTagsAt(position), '0');
  offer(place);
}

json::Value completionsAt(const Document &document, const ParsedText &parsed, size_t offset, ArrayRef<KnownName> known,
                          bool isUnasked) {
  return Completer(document, parsed, offset, known).run(isUnasked);
}

} // namespace tenon::lsp
