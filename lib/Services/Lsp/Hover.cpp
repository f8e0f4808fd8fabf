//===- Hover.cpp - What a name stands for, in words -----------------------===//

#include "Features.h"
#include "Vocabulary.h"

#include "tenon/Front/Syntax/Walk.h"
#include "tenon/Lower/Lower.h"
#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/LabelSets.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Format.h"

using namespace llvm;

namespace tenon::lsp {

/// A set is cut if it is long.
static std::string labelsText(size_t count, std::string set) {
  constexpr size_t Longest = 600;
  return countWithNoun(count, "label") + ": `" + shortened(std::move(set), Longest) + "`";
}

static std::string alphabetText(const Alphabet &alphabet) {
  std::vector<std::string> labels;
  for (Action action = 1; action <= alphabet.size(); ++action)
    labels.push_back(alphabet.text(action).str());
  return "Alphabet, " + labelsText(labels.size(), formatLabelSet(labels));
}

/// In an editor there is no option to raise it.
static std::string whyNot(const LoweringFailure &failure, double seconds) {
  std::string text;
  switch (failure.limit) {
  case Budget::Limit::Time:
    raw_string_ostream(text) << "that takes longer than " << format("%g", seconds) << " s";
    return text;
  case Budget::Limit::Memory:
    return "that takes too much memory";
  default:
    return failure.reason;
  }
}

/// States, transitions and alphabet, as far as the budget goes.
static std::string sizesOf(const Snapshot &snapshot, const Model &model, const DefinitionRef &definition) {
  Budget budget;
  budget.setTimeout(snapshot.options.backgroundTimeoutSeconds);
  budget.setMaxMemory(snapshot.options.maxMemory);
  DiagnosticEngine ignored(snapshot.parsed.sources());
  Lowering lowering(model, ignored, budget, snapshot.options.workspace.sema.language);
  lowering.setMaxStates(snapshot.options.workspace.maxStates);
  Lowered<Network> network = lowering.network(definition);
  Lowered<LtsRef> lts = network ? lowering.lts(definition) : std::unexpected(network.error());
  if (lts) {
    std::string text =
        countWithNoun((*lts)->stateCount(), "state") + ", " + countWithNoun((*lts)->transitionCount(), "transition");
    if (size_t errors = (*lts)->errorTransitionCount())
      text += ", " + std::to_string(errors) + " of them to ERROR";
    if (size_t deadlocks = (*lts)->deadlockCount())
      text += ", " + countWithNoun(deadlocks, "dead end");
    return text + "\n\n" + alphabetText((*lts)->alphabet());
  }
  if (ignored.hasErrors())
    return "No transition system: " + ignored.all().front().message;
  std::string reason =
      "Too large to be composed by the way: " + whyNot(lts.error(), snapshot.options.backgroundTimeoutSeconds) + ".";
  if (!network)
    return reason;
  std::vector<LabelId> labels = network->alphabet().labels();
  std::string text = reason + "\n\n" + countWithNoun(network->components.size(), "component") + ":";
  for (const Component &component : network->components) {
    if (text.size() < 400)
      text += " `" + component.name + "` (" + countWithNoun(component.lts->stateCount(), "state") + ")";
  }
  return text + "\n\n" + alphabetText(Alphabet(network->table, labels));
}

static std::string dataOf(const Model &model, StringRef name) {
  const ComponentModel *component = model.findComponent(name);
  if (!component)
    return "";
  auto sentence = [&](const char *verb, ArrayRef<uint32_t> numbers, bool isOperation) {
    std::vector<std::string> names;
    for (uint32_t number : numbers)
      if (model.channels[number].isOperation() == isOperation)
        names.push_back("`" + model.channels[number].name + "`");
    return names.empty() ? "" : verb + join(names, ", ") + ". ";
  };
  std::string text = sentence("Reads from ", component->reads, false) +
                     sentence("Writes to ", component->writes, false) + sentence("Offers ", component->reads, true) +
                     sentence("Calls ", component->writes, true);
  return text.empty() ? "" : text + "\n\n";
}

static std::optional<DefinitionRef> definitionRef(const Model &model, const Symbol &symbol) {
  for (const DefinitionRef &definition : model.definitions)
    if (model.definitionName(definition) == symbol.name &&
        (definition.kind == DefinitionKind::Composite) ==
            (symbol.kind == SymbolKind::Composite ||
             (symbol.kind == SymbolKind::Property && !model.findProcess(symbol.name))))
      return definition;
  return std::nullopt;
}

/// Which processes and components do an action or use a shared variable, which properties mention it.
static std::string usersOf(const SymbolTable &table, SymbolId action) {
  std::vector<std::string> doing, watching;
  for (const Occurrence &use : table.occurrencesOf(action))
    for (const Symbol &symbol : table.symbols()) {
      const char *at = use.range.Start.getPointer();
      if (symbol.parent || symbol.extent.Start.getPointer() > at || at >= symbol.extent.End.getPointer())
        continue;
      bool isPart = symbol.kind == SymbolKind::Process || symbol.kind == SymbolKind::Component;
      bool isWatcher = symbol.kind == SymbolKind::Property || symbol.kind == SymbolKind::Fluent ||
                       symbol.kind == SymbolKind::Assertion || symbol.kind == SymbolKind::Invariant ||
                       symbol.kind == SymbolKind::Progress;
      std::string name = "`" + symbol.name.str() + "`";
      if (isPart && !is_contained(doing, name))
        doing.push_back(name);
      if (isWatcher && !is_contained(watching, name))
        watching.push_back(name);
    }
  std::string text;
  if (!doing.empty())
    text += "In " + join(doing, ", ") + ".";
  if (!watching.empty())
    text += (text.empty() ? "" : " ") + std::string("Watched by ") + join(watching, ", ") + ".";
  return text;
}

static std::string valueOf(const Symbol &symbol, const NamedValues &values) {
  if (symbol.kind == SymbolKind::Constant)
    if (auto value = values.constants.find(symbol.name); value != values.constants.end())
      return "= " + value->second;
  if (symbol.kind == SymbolKind::Range)
    if (auto value = values.ranges.find(symbol.name); value != values.ranges.end())
      return "= " + std::to_string(value->second.first) + ".." + std::to_string(value->second.second);
  if (symbol.kind == SymbolKind::Set)
    if (auto value = values.sets.find(symbol.name); value != values.sets.end())
      return labelsText(value->second.size(), "{" + join(value->second, ", ") + "}");
  return "";
}

static std::string headOf(StringRef kind, StringRef name, StringRef code, StringRef language) {
  std::string text = ("**" + kind + "** `" + name + "`").str();
  return code.empty() ? text : (text + "\n\n```" + language + "\n" + code + "\n```").str();
}

static std::string describeSymbol(const Snapshot &snapshot, const Occurrence &occurrence) {
  const SymbolTable &table = snapshot.parsed.symbols;
  const Symbol &symbol = table[occurrence.symbol];
  std::string text =
      headOf(symbolKindName(symbol.kind), symbol.name, summaryOf(symbol), snapshot.parsed.isC() ? "c" : "fsp");
  std::string more;
  NamedValues values;
  const Model *model = snapshot.model(&values);
  switch (symbol.kind) {
  case SymbolKind::Constant:
  case SymbolKind::Range:
  case SymbolKind::Set:
    more = valueOf(symbol, values);
    break;
  case SymbolKind::Action:
  case SymbolKind::Channel:
  case SymbolKind::Operation:
  case SymbolKind::SharedVariable:
    more = usersOf(table, occurrence.symbol);
    break;
  case SymbolKind::Process:
  case SymbolKind::Composite:
  case SymbolKind::Property:
  case SymbolKind::Component:
  case SymbolKind::Import:
    if (!model && snapshot.parsed.diagnostics().hasErrors()) {
      more = "Sizes are known when the model has no errors.";
    } else if (model) {
      more = dataOf(*model, symbol.name);
      if (std::optional<DefinitionRef> definition = definitionRef(*model, symbol))
        more += sizesOf(snapshot, *model, *definition);
    }
    break;
  default:
    break;
  }
  return more.empty() ? text : text + "\n\n" + more;
}

static json::Value hoverOf(std::initializer_list<std::string> paragraphs, json::Object range) {
  std::string text = join(make_filter_range(paragraphs, [](StringRef part) { return !part.empty(); }), "\n\n");
  return json::Object{{"contents", json::Object{{"kind", "markdown"}, {"value", toValidUtf8(text)}}},
                      {"range", std::move(range)}};
}

/// The symbols take a tag, a built-in call or a value of an enumeration for an action, and their text of a
/// function or a member says less.
static bool isBetterAsTerm(const Symbol &symbol, const ParsedText &parsed) {
  if (symbol.kind == SymbolKind::Record)
    return parsed.isInLibrary(symbol.definition.Start);
  return is_contained({SymbolKind::Function, SymbolKind::Member, SymbolKind::Action}, symbol.kind);
}

/// Whether the name that begins here is a part of a label, outside all expressions and indices.
static bool isInLabel(const ParsedText &parsed, SMLoc name) {
  bool isFound = false;
  for (const ast::Definition *definition : parsed.definitions())
    ast::walk(definition, [&](ast::Node node) {
      if (const auto *label = node.as<ast::LabelElement>())
        isFound |= any_of(label->parts, [&](const ast::LabelPart &part) { return part.range.Start == name; });
      return !isFound && !node.is<ast::Expr, ast::IndexSpec>();
    });
  return isFound;
}

json::Value hoverTask(const Snapshot &snapshot, size_t offset) {
  const ParsedText &parsed = snapshot.parsed;
  const Occurrence *occurrence = parsed.symbols.find(parsed.locationOf(offset));
  if (!parsed.model)
    return occurrence ? hoverOf({describeSymbol(snapshot, *occurrence)}, snapshot.locator.range(occurrence->range))
                      : nullptr;
  StringRef text = snapshot.document.text();
  Vocabulary vocabulary(snapshot.document, parsed, tokenize(text));
  size_t at = vocabulary.words().indexAtCursor(text.data() + offset);
  StringRef word = vocabulary.words().text(at);
  std::optional<VocabularyEntry> term;
  if (word.begin() <= text.data() + offset)
    term = vocabulary.describeToken(at, occurrence && isInLabel(parsed, occurrence->range.Start));
  std::string members = term ? vocabulary.describeMembers(at) : "";
  if (occurrence && !(term && isBetterAsTerm(parsed.symbols[occurrence->symbol], parsed)))
    return hoverOf({describeSymbol(snapshot, *occurrence), term ? term->meaning : "", members},
                   snapshot.locator.range(occurrence->range));
  if (!term)
    return nullptr;
  return hoverOf({headOf(term->kind, term->name, term->usage, "fsp"), term->meaning, members},
                 snapshot.locator.range(word.begin() - text.data(), word.end() - text.data()));
}

} // namespace tenon::lsp
