//===- Names.cpp - Definitions, references, the outline -------------------===//

#include "Features.h"

#include "tenon/Front/Syntax/Printer.h"
#include "tenon/Front/Syntax/Walk.h"
#include "tenon/Repair/Edits/ModelEdits.h"
#include "tenon/Support/FileEncoding.h"

#include "llvm/ADT/STLExtras.h"

#include <set>

using namespace llvm;

namespace tenon::lsp {

std::string shortened(std::string text, size_t longest) {
  if (text.size() <= longest)
    return text;
  text.resize(longest);
  while (!json::isUTF8(text))
    text.pop_back();
  return text + " …";
}

/// The words of a range on one line. Of a long range, only the beginning is read.
static std::string oneLine(SMRange range, size_t longest = SIZE_MAX) {
  std::string line;
  for (StringRef word, rest = spellingOf(range).trim(); !rest.empty() && line.size() <= longest;) {
    std::tie(word, rest) = getToken(rest);
    line += (line.empty() ? "" : " ") + word.str();
  }
  return shortened(std::move(line), longest);
}

std::string summaryOf(const Symbol &symbol) {
  constexpr size_t Longest = 120;
  return oneLine(symbol.extent, Longest);
}

//===----------------------------------------------------------------------===//
// Definitions and references
//===----------------------------------------------------------------------===//

json::Value definitionsOf(const Snapshot &snapshot, SymbolId id) {
  const SymbolTable &table = snapshot.parsed.symbols;
  std::vector<Occurrence> uses = table.occurrencesOf(id);
  json::Array places;
  if (table[id].kind == SymbolKind::Channel ||
      (table[id].kind == SymbolKind::Action && table[id].definition.isValid())) {
    places.push_back(snapshot.locator.location(table[id].definition));
  } else if (table[id].kind == SymbolKind::Action) {
    std::set<const char *> seen;
    for (const Occurrence &use : uses)
      for (const Symbol &symbol : table.symbols()) {
        bool acts = symbol.kind == SymbolKind::Process || symbol.kind == SymbolKind::Component;
        const char *at = use.range.Start.getPointer(), *begin = symbol.extent.Start.getPointer();
        if (acts && begin <= at && at < symbol.extent.End.getPointer() && seen.insert(begin).second)
          places.push_back(snapshot.locator.location(use.range));
      }
    if (places.empty())
      places.push_back(snapshot.locator.location(uses.front().range));
  } else {
    for (const Occurrence &use : uses)
      if (use.isDefinition)
        places.push_back(snapshot.locator.location(use.range));
  }
  return places;
}

json::Value referencesTask(NameSearch &search, bool withDefinitions) {
  json::Array places;
  std::map<size_t, std::string> uris;
  for (const auto &[spot, use] : search.uses()) {
    if (!uris.contains(spot.file))
      uris[spot.file] = search.uriOf(spot.file);
    if (withDefinitions || !use.isDefinition)
      places.push_back(json::Object{{"uri", uris[spot.file]}, {"range", search.rangeOf(spot)}});
  }
  return places;
}

json::Value highlightsOf(const Snapshot &snapshot, SymbolId symbol) {
  json::Array places;
  for (const Occurrence &use : snapshot.parsed.symbols.occurrencesOf(symbol))
    if (snapshot.parsed.isMain(use.range.Start))
      places.push_back(json::Object{{"range", snapshot.locator.range(use.range)}, {"kind", use.isDefinition ? 3 : 2}});
  return places;
}

std::optional<std::string> formatted(const ParsedText &parsed) {
  if (!parsed.model || parsed.model->diagnosticEngine().hasErrors())
    return std::nullopt;
  std::string text;
  raw_string_ostream os(text);
  printSource(parsed.model->files().back(), parsed.sources(), os);
  return text;
}

//===----------------------------------------------------------------------===//
// The outline
//===----------------------------------------------------------------------===//

ProtocolKinds protocolKindsOf(SymbolKind kind) {
  switch (kind) {
  case SymbolKind::Constant:
    return {21, 14}; // Constant
  case SymbolKind::Parameter:
    return {21, 26}; // Constant, TypeParameter
  case SymbolKind::Range:
    return {13, 10}; // Enum
  case SymbolKind::Set:
    return {13, 18}; // Enum, Array
  case SymbolKind::Variable:
  case SymbolKind::DataVariable:
  case SymbolKind::SharedVariable:
    return {6, 13}; // Variable
  case SymbolKind::Process:
  case SymbolKind::Component:
    return {7, 5}; // Class
  case SymbolKind::Import:
    return {7, 1}; // Class, File
  case SymbolKind::LocalProcess:
    return {20, 22}; // EnumMember: a state
  case SymbolKind::Composite:
    return {9, 2}; // Module
  case SymbolKind::Property:
  case SymbolKind::Assertion:
  case SymbolKind::Invariant:
  case SymbolKind::Spec:
  case SymbolKind::Progress:
    return {8, 11}; // Interface
  case SymbolKind::Menu:
    return {8, 1}; // Interface, File
  case SymbolKind::Fluent:
    return {8, 17}; // Interface, Boolean
  case SymbolKind::Record:
  case SymbolKind::Type:
    return {22, 23}; // Struct
  case SymbolKind::Member:
    return {5, 8}; // Field
  case SymbolKind::Operation:
  case SymbolKind::Function:
    return {3, 12}; // Function
  case SymbolKind::Channel:
  case SymbolKind::Action:
    return {23, 24}; // Event
  }
  llvm_unreachable("all kinds are covered");
}

static json::Object outlineEntry(const Snapshot &snapshot, StringRef name, StringRef detail, int64_t kind,
                                 SMRange whole, SMRange selection) {
  auto notAfter = std::less_equal<const char *>();
  bool isWithin = notAfter(whole.Start.getPointer(), selection.Start.getPointer()) &&
                  notAfter(selection.End.getPointer(), whole.End.getPointer());
  return json::Object{{"name", toValidUtf8(name)},
                      {"detail", toValidUtf8(detail)},
                      {"kind", kind},
                      {"range", snapshot.locator.range(whole)},
                      {"selectionRange", snapshot.locator.range(isWithin ? selection : whole)}};
}

json::Value outlineOf(const Snapshot &snapshot) {
  const SymbolTable &table = snapshot.parsed.symbols;
  // In the order of their places; the children of each behind it.
  std::map<SymbolId, json::Array> children;
  std::vector<std::pair<const char *, json::Object>> entries;
  std::map<size_t, SymbolId> owners;
  for (SymbolId id = 0; id < table.symbols().size(); ++id) {
    const Symbol &symbol = table[id];
    if (!symbol.definition.isValid() || !snapshot.parsed.isMain(symbol.definition.Start) ||
        symbol.kind == SymbolKind::Variable || symbol.kind == SymbolKind::Action)
      continue;
    json::Object entry = outlineEntry(snapshot, symbol.name, symbolKindName(symbol.kind),
                                      protocolKindsOf(symbol.kind).outline, symbol.extent, symbol.definition);
    if (symbol.parent) {
      children[*symbol.parent].push_back(std::move(entry));
    } else {
      owners[entries.size()] = id;
      entries.emplace_back(symbol.definition.Start.getPointer(), std::move(entry));
    }
  }
  for (auto &[index, id] : owners)
    if (auto found = children.find(id); found != children.end())
      entries[index].second["children"] = std::move(found->second);
  for (const Question &question : questionsOf(snapshot.parsed))
    if (question.number && isa<ast::GoalDefinition>(snapshot.parsed.definitions()[*question.number]))
      entries.emplace_back(question.range.Start.getPointer(),
                           outlineEntry(snapshot, question.text, "goal", 7, question.range, question.range));
  stable_sort(entries, [](const auto &a, const auto &b) { return a.first < b.first; });
  json::Array result;
  for (auto &entry : entries)
    result.push_back(std::move(entry.second));
  return result;
}

//===----------------------------------------------------------------------===//
// Goals
//===----------------------------------------------------------------------===//

static void collectParts(const ast::CompositeBody *body, std::set<StringRef> &parts) {
  ast::walk(body, [&](ast::Node node) {
    if (const auto *instance = node.as<ast::CompositeInstance>())
      parts.insert(instance->name.name);
    return true;
  });
}

std::vector<Question> questionsOf(const ParsedText &parsed) {
  ArrayRef<const ast::Definition *> definitions = parsed.definitions();
  std::vector<Question> questions;
  for (GoalNumber i = 0; i < definitions.size(); ++i)
    if (const auto *goal = dyn_cast<ast::GoalDefinition>(definitions[i])) {
      bool canRepair = goal->goal != ast::GoalDefinition::GoalKind::Interface;
      questions.push_back({i, goal->range, canRepair, StringRef(oneLine(goal->range)).rtrim("; ").str()});
    }
  if (!questions.empty())
    return questions;
  std::set<StringRef> parts;
  for (const ast::Definition *definition : definitions)
    if (const auto *composite = dyn_cast<ast::CompositeDefinition>(definition))
      collectParts(composite->body, parts);
  for (GoalNumber i = 0; i < definitions.size(); ++i)
    if (const auto *composite = dyn_cast<ast::CompositeDefinition>(definitions[i]);
        composite && !parts.contains(composite->name.name))
      questions.push_back(
          {i, composite->range, composite->control.name.empty(), "default checks of " + composite->name.name.str()});
  auto behaves = [](const ast::Definition *definition) {
    return isa<ast::ProcessDefinition, ast::ComponentDefinition, ast::ImportDefinition>(definition);
  };
  if (const auto *first = find_if(definitions, behaves); questions.empty() && first != definitions.end())
    questions.push_back({std::nullopt, {(*first)->range.Start, definitions.back()->range.End}, true, "the whole file"});
  return questions;
}

} // namespace tenon::lsp
