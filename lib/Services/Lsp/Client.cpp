//===- Client.cpp - What a client understands -----------------------------===//

#include "Client.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::lsp {

static const json::Value *memberAt(const json::Object *object, std::initializer_list<StringRef> path) {
  const json::Value *value = nullptr;
  for (StringRef key : path) {
    value = object ? object->get(key) : nullptr;
    object = value ? value->getAsObject() : nullptr;
  }
  return value;
}

static bool hasCapability(const json::Object *object, std::initializer_list<StringRef> path) {
  const json::Value *value = memberAt(object, path);
  return value && value->getAsBoolean().value_or(value->kind() == json::Value::Object);
}

static bool capabilityListContains(const json::Object *object, std::initializer_list<StringRef> path, StringRef item) {
  const json::Value *value = memberAt(object, path);
  return value && value->getAsArray() && is_contained(*value->getAsArray(), json::Value(item));
}

Client::Client(const json::Object *capabilities) {
  if (capabilityListContains(capabilities, {"general", "positionEncodings"}, "utf-8"))
    encoding = PositionEncoding::Utf8;
  canShowProgress = hasCapability(capabilities, {"window", "workDoneProgress"});
  canRefreshLenses = hasCapability(capabilities, {"workspace", "codeLens", "refreshSupport"});
  canApplyEdits = hasCapability(capabilities, {"workspace", "applyEdit"});
  canResolveEdits =
      capabilityListContains(capabilities, {"textDocument", "codeAction", "resolveSupport", "properties"}, "edit");
  canShowMessageRequests = hasCapability(capabilities, {"window", "showMessage"});
  supportsVersionedEdits = hasCapability(capabilities, {"workspace", "workspaceEdit", "documentChanges"});
  supportsCodeActionLiterals =
      canResolveEdits || hasCapability(capabilities, {"textDocument", "codeAction", "codeActionLiteralSupport"});
  canPrepareRename = hasCapability(capabilities, {"textDocument", "rename", "prepareSupport"});
  supportsNestedSymbols =
      hasCapability(capabilities, {"textDocument", "documentSymbol", "hierarchicalDocumentSymbolSupport"});
  supportsMarkdownHovers = capabilityListContains(capabilities, {"textDocument", "hover", "contentFormat"}, "markdown");
  supportsMarkdownCompletions = capabilityListContains(
      capabilities, {"textDocument", "completion", "completionItem", "documentationFormat"}, "markdown");
  // By the protocol, a client that lists the kinds it knows also tolerates unknown ones.
  supportsAllSymbolKinds =
      memberAt(capabilities, {"textDocument", "documentSymbol", "symbolKind", "valueSet"}) != nullptr;
  supportsAllCompletionKinds =
      memberAt(capabilities, {"textDocument", "completion", "completionItemKind", "valueSet"}) != nullptr;
}

json::Object Client::serverCapabilities() const {
  // The protocol allows the detailed rename and code action options only if the client has announced support for them.
  json::Value rename = true, actions = true;
  if (canPrepareRename)
    rename = json::Object{{"prepareProvider", true}};
  if (supportsCodeActionLiterals)
    actions = json::Object{{"codeActionKinds", json::Array{"quickfix", "source"}}, {"resolveProvider", true}};
  return json::Object{
      {"positionEncoding", encoding == PositionEncoding::Utf8 ? "utf-8" : "utf-16"},
      {"textDocumentSync", json::Object{{"openClose", true}, {"change", 2}, {"save", false}}},
      {"completionProvider", json::Object{{"triggerCharacters", json::Array{".", " "}}}},
      {"hoverProvider", true},
      {"definitionProvider", true},
      {"referencesProvider", true},
      {"documentHighlightProvider", true},
      {"documentSymbolProvider", true},
      {"documentFormattingProvider", true},
      {"renameProvider", std::move(rename)},
      {"codeLensProvider", json::Object{{"resolveProvider", false}}},
      {"codeActionProvider", std::move(actions)},
      {"executeCommandProvider", json::Object{{"commands", json::Array{"tenon.check", "tenon.view", "tenon.repair",
                                                                       "tenon.apply", "tenon.cancel", "tenon.try"}}}},
      {"workspace",
       json::Object{{"workspaceFolders", json::Object{{"supported", true}, {"changeNotifications", true}}}}},
  };
}

/// Converts the server's Markdown to plain text, by removing the bold markup at its start and the code fences. The only
/// other markup is backticks, which plain messages use too.
static std::string plainTextOf(const json::Value &markup) {
  StringRef markdown = *markup.getAsObject()->getString("value");
  std::string text;
  if (markdown.consume_front("**")) {
    auto [word, rest] = markdown.split("**");
    text = word;
    markdown = rest;
  }
  ListSeparator newline("\n");
  for (StringRef line : split(markdown, '\n'))
    if (!line.starts_with("```"))
      text += (StringRef(newline) + line).str();
  return text;
}

/// Replaces a symbol or completion kind beyond the first 18, which are the ones that every client knows.
static void replaceUnsupportedKind(json::Object &item, int64_t substitute) {
  constexpr int64_t LastBasicKind = 18;
  if (item.getInteger("kind") > LastBasicKind)
    item["kind"] = substitute;
}

json::Value Client::adaptHover(json::Value hover) const {
  if (json::Object *object = hover.getAsObject(); object && !supportsMarkdownHovers) {
    json::Value &contents = (*object)["contents"];
    contents = json::Object{{"kind", "plaintext"}, {"value", plainTextOf(contents)}};
  }
  return hover;
}

json::Value Client::adaptCompletions(json::Value list) const {
  constexpr int64_t Value = 12;
  for (json::Value &entry : *list.getAsObject()->getArray("items")) {
    json::Object &item = *entry.getAsObject();
    if (!supportsAllCompletionKinds)
      replaceUnsupportedKind(item, Value);
    if (json::Value *documentation = item.get("documentation"); documentation && !supportsMarkdownCompletions)
      *documentation = plainTextOf(*documentation);
  }
  return list;
}

json::Value Client::adaptOutline(json::Value symbols, StringRef uri) const {
  constexpr int64_t Constant = 14;
  json::Array flat;
  auto visit = [&](this auto &self, json::Array &siblings, std::optional<StringRef> container) -> void {
    for (json::Value &entry : siblings) {
      json::Object &symbol = *entry.getAsObject();
      if (!supportsAllSymbolKinds)
        replaceUnsupportedKind(symbol, Constant);
      json::Object information{{"name", symbol["name"]},
                               {"kind", symbol["kind"]},
                               {"location", json::Object{{"uri", uri.str()}, {"range", symbol["range"]}}}};
      if (container)
        information["containerName"] = container->str();
      flat.push_back(std::move(information));
      if (json::Array *children = symbol.getArray("children"))
        self(*children, symbol.getString("name"));
    }
  };
  visit(*symbols.getAsArray(), std::nullopt);
  return supportsNestedSymbols ? std::move(symbols) : json::Value(std::move(flat));
}

} // namespace tenon::lsp
