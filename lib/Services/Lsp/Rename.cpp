//===- Rename.cpp - Renaming a symbol -------------------------------------===//
//
// A rename is first tried on each model that uses the old name. It is allowed only if every name in the changed texts
// resolves to the same symbol as before, and there is no new error.
//
//===----------------------------------------------------------------------===//

#include "NameSearch.h"
#include "Tasks.h"

#include "tenon/Core/Formats/Formats.h"
#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Repair/Edits/SourceEdit.h"
#include "tenon/Support/Characters.h"
#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/Input.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

#include <map>

using namespace llvm;

namespace tenon::lsp {

/// Returns why the new name is lexically invalid for this symbol, or an empty string.
static std::string lexicalErrorOfName(StringRef name, const Symbol &symbol, bool isC) {
  if (isC) {
    bool isName =
        !name.empty() && !isDigit(name.front()) && all_of(name, [](char c) { return isAlnum(c) || c == '_'; });
    if (!isName)
      return ("'" + name + "' is not a name").str();
    return is_contained(reservedCWords(), name) ? ("'" + name + "' is a keyword").str() : "";
  }
  if (is_contained(reservedWords(), name))
    return ("'" + name + "' is a keyword").str();
  if (name == "STOP" || name == "END" || name == "ERROR" || name == "tau")
    return ("'" + name + "' is predefined").str();
  std::vector<TextToken> tokens = tokenize(name);
  bool isName =
      tokens.size() == 1 && tokens.front().text.size() == name.size() &&
      (tokens.front().kind == TextToken::Kind::UpperName || tokens.front().kind == TextToken::Kind::LowerName);
  if (!isName)
    return ("'" + name + "' is not a name").str();
  bool wasUpper = symbol.name.front() >= 'A' && symbol.name.front() <= 'Z';
  bool isUpper = tokens.front().kind == TextToken::Kind::UpperName;
  if (wasUpper != isUpper)
    return ("'" + name + "': names of this kind (" + symbolKindName(symbol.kind) + ") begin with " +
            (wasUpper ? "an upper-case letter" : "a lower-case letter or `_`"))
        .str();
  return "";
}

//===----------------------------------------------------------------------===//
// Uses that cannot be found or edited
//===----------------------------------------------------------------------===//

static bool containsToken(StringRef text, StringRef name) {
  return any_of(tokenize(text), [&](const TextToken &token) { return canonicalName(token.text) == name; });
}

/// Returns true if a line of C defines a macro whose body mentions the name, other than as a parameter, a member or a
/// character.
static bool definesMacroWith(StringRef line, StringRef name) {
  line = line.ltrim();
  if (!line.consume_front("#") || !line.ltrim().starts_with("define"))
    return false;
  auto behindWord = [](StringRef text) {
    return text.ltrim().drop_while([](char c) { return isAlnum(c) || c == '_'; });
  };
  StringRef rest = behindWord(behindWord(line));
  if (rest.starts_with("(") && containsToken(rest.split(')').first, name))
    return false;
  return any_of(tokenize(rest), [&](const TextToken &token) {
    StringRef before = rest.take_front(token.text.data() - rest.data()).rtrim();
    return token.text == name && !before.ends_with(".") && !before.ends_with("->") && !before.ends_with("'") &&
           !before.ends_with("\\");
  });
}

/// Returns true if any macro body mentions the name. Scans the source text, because the symbol table covers only
/// expanded macros.
static bool occursInMacroBody(const SourceMgr &sources, StringRef name) {
  for (unsigned buffer = 1; buffer <= sources.getNumBuffers(); ++buffer) {
    std::string joined;
    for (StringRef line : split(sources.getMemoryBuffer(buffer)->getBuffer(), '\n')) {
      line = line.rtrim();
      bool isContinued = line.consume_back("\\");
      joined += line;
      if (!isContinued && definesMacroWith(std::exchange(joined, {}), name))
        return true;
    }
  }
  return false;
}

/// Returns why some use of the name in this model cannot be found or renamed, or an empty string.
static std::string describeUnrenamableUse(NameSearch &search, const NameSearch::Root &root) {
  ParsedText &parsed = *root.parsed;
  StringRef name = search.symbol()->name;
  for (SymbolId symbol : root.symbols) {
    bool isGlobalOfC = parsed.isC() && !parsed.symbols[symbol].parent;
    if (parsed.symbols[symbol].isInMacro || (isGlobalOfC && occursInMacroBody(parsed.sources(), name)))
      return ("'" + name + "' is used by a macro in " + root.path).str();
    for (const Occurrence &use : parsed.symbols.occurrencesOf(symbol)) {
      if (parsed.isInLibrary(use.range.Start))
        return ("'" + name + "' is a name of the library, at " + parsed.describe(use.range.Start)).str();
      if (!search.fileOffsetOf(parsed, use.range))
        return ("'" + name + "' comes from a file in another format, at " + parsed.describe(use.range.Start)).str();
    }
  }
  std::set<unsigned> seen;
  for (const Diagnostic &diagnostic : parsed.diagnostics().all()) {
    unsigned buffer = parsed.sources().FindBufferContainingLoc(diagnostic.range.Start);
    if (diagnostic.severity == Severity::Error && buffer != 0 && seen.insert(buffer).second &&
        containsToken(parsed.sources().getMemoryBuffer(buffer)->getBuffer(), name))
      return parsed.describe(diagnostic.range.Start) +
             ": the text has syntax errors or holes, where the name may stand unseen";
  }
  // A missing local file has no uses, but an unreadable or remote file might.
  for (size_t number : root.files)
    if (const NameSearch::File &file = search.files()[number];
        !file.text && (sys::fs::exists(file.path) || !sys::path::is_absolute(file.path)))
      return "cannot read " + file.path + ", where the name may stand unseen";
  return "";
}

/// Returns why the editor should not change this file, or an empty string.
static std::string obstacleToEditing(const NameSearch &search, const NameSearch::File &file) {
  sys::fs::file_status status;
  if (sys::fs::status(file.path, status))
    return "";
  // Refuse hard links to one file, since it depends on the editor whether saving one changes the other.
  if (status.getLinkCount() > 1)
    for (const NameSearch::File &other : search.files())
      if (&other != &file && fileIdentity(other.path) == status.getUniqueID())
        return file.path + " and " + other.path + " are hard links of one file";
  if (file.openDocument)
    return "";
  if (!sys::fs::can_write(file.path) || !(status.permissions() & sys::fs::all_write))
    return file.path + " has the name too, but is read-only";
  if (!json::isUTF8(*file.text))
    return file.path + " has the name too, but is not in UTF-8: open it first, so that the editor decodes it";
  return "";
}

//===----------------------------------------------------------------------===//
// Changes of meaning
//===----------------------------------------------------------------------===//

/// Returns all occurrences of names, ordered by file and position rather than by the addresses of their buffers.
static std::vector<Occurrence> orderedUses(const ParsedText &parsed) {
  std::vector<Occurrence> uses = parsed.symbols.occurrences();
  std::ranges::stable_sort(
      uses, {}, [&](const Occurrence &use) { return parsed.sources().FindBufferContainingLoc(use.range.Start); });
  return uses;
}

/// Returns where the new name collides with an existing one, or an empty string if all names resolve as before.
static std::string describeNameCollision(const ParsedText &original, const ParsedText &changed, StringRef newName) {
  const SymbolTable &before = original.symbols, &after = changed.symbols;
  std::vector<Occurrence> first = orderedUses(original), second = orderedUses(changed);
  std::map<SymbolId, SymbolId> forward, backward;
  bool isSame = first.size() == second.size();
  for (size_t i = 0; isSame && i < first.size(); ++i) {
    const Occurrence &a = first[i], &b = second[i];
    isSame = forward.try_emplace(a.symbol, b.symbol).first->second == b.symbol &&
             backward.try_emplace(b.symbol, a.symbol).first->second == a.symbol &&
             before[a.symbol].kind == after[b.symbol].kind && a.isDefinition == b.isDefinition;
  }
  if (isSame)
    return "";
  auto other = find_if(first, [&](const Occurrence &use) { return before[use.symbol].name == newName; });
  std::string where = other != first.end() ? "at " + original.describe(other->range.Start)
                                           : "in " + original.sources().getMemoryBuffer(1)->getBufferIdentifier().str();
  return ("'" + newName + "' is taken " + where + ": the two would be confused").str();
}

static const Model *analyzeText(ParsedText &parsed, const ServerOptions &options) {
  if (!parsed.isC())
    return parsed.model->analyze(options.workspace.sema);
  parsed.program->analyze(/*isMath=*/false);
  return nullptr;
}

/// Describes an error that only the changed text has. Returns an empty string if the number of errors has not grown.
static std::string describeNewError(ParsedText &original, ParsedText &changed, StringRef newName) {
  if (changed.diagnostics().errorCount() <= original.diagnostics().errorCount())
    return "";
  std::string error;
  for (const Diagnostic &diagnostic : changed.diagnostics().all()) {
    if (diagnostic.severity != Severity::Error)
      continue;
    error = (diagnostic.range.isValid() ? changed.describe(diagnostic.range.Start) + ": " : "") + diagnostic.message;
    if (none_of(original.diagnostics().all(), [&](const Diagnostic &old) { return old.message == diagnostic.message; }))
      break;
  }
  return ("with the name '" + newName + "' the text has an error: " + error).str();
}

static bool hasLabelWithPart(const LabelTable &labels, StringRef part) {
  for (LabelId label = 0; label < labels.size(); ++label)
    if (is_contained(labels.path(label), PathPart(part)))
      return true;
  return false;
}

/// Returns a message if an imported automaton has an action with the old or the new name, or else an empty string.
static std::string describeImportedActionClash(NameSearch &search, const ParsedText &parsed, StringRef newName) {
  for (const std::string &path : parsed.imports) {
    const std::optional<std::string> &text = search.files()[search.internFile(path)].text;
    if (!text)
      continue;
    InputFormat format = inputFormatOf(path, *text);
    ForeignText imported(*text, path, isAutomaton(format) ? format : InputFormat::Aut);
    auto labels = std::make_shared<LabelTable>();
    readAutomaton(imported.format, imported.sources.getMemoryBuffer(1)->getBuffer(), "P", labels, imported.diagnostics);
    if (hasLabelWithPart(*labels, search.symbol()->name))
      return ("'" + search.symbol()->name + "' is also an action of " + path + ", which is in another format").str();
    if (hasLabelWithPart(*labels, newName))
      return ("'" + newName + "' is taken in " + path + ": the two would be confused").str();
  }
  return "";
}

/// Returns true if the language itself generates actions with this name: `crash` and `clear` during analysis, and the
/// values and failures of channels and operations during lowering. `model` must be the version, before or after the
/// rename, whose source does not contain `name`.
static bool isImplicitAction(const Model &model, StringRef name) {
  bool hasData = !model.components.empty() || !model.channels.empty();
  return hasLabelWithPart(*model.labels, name) ||
         (hasData && is_contained({"true", "false", "undefined", "failed"}, name));
}

/// Returns how the changed texts would alter this model's meaning, or an empty string if they would not.
static std::string describeChangeOfMeaning(NameSearch &search, const NameSearch::Root &root,
                                           const std::map<size_t, std::string> &texts, StringRef newName,
                                           const ServerOptions &options) {
  ParsedText &original = *root.parsed;
  std::unique_ptr<ParsedText> changed = search.parse(root, texts);
  if (std::string problem = describeNewError(original, *changed, newName); !problem.empty())
    return problem;
  if (std::string problem = describeNameCollision(original, *changed, newName); !problem.empty())
    return problem;
  const Model *before = analyzeText(original, options), *after = analyzeText(*changed, options);
  if (std::string problem = describeNewError(original, *changed, newName); !problem.empty())
    return problem;
  if (none_of(root.symbols, [&](SymbolId symbol) {
        return is_contained({SymbolKind::Action, SymbolKind::Channel, SymbolKind::Operation},
                            original.symbols[symbol].kind);
      }))
    return "";
  if (std::string problem = describeImportedActionClash(search, original, newName); !problem.empty())
    return problem;
  for (auto [model, name] : {std::pair(after, search.symbol()->name), std::pair(before, newName)})
    if (model && isImplicitAction(*model, name))
      return ("'" + name + "' is also an action that the language gives to " + root.path).str();
  return "";
}

static std::string obstacleToRenaming(NameSearch &search, StringRef newName, const ServerOptions &options) {
  auto isAffected = [](const NameSearch::Root &root) { return root.parsed && !root.parsed->isForeign(); };
  for (const NameSearch::Root &root : make_filter_range(search.roots(), isAffected))
    if (std::string problem = describeUnrenamableUse(search, root); !problem.empty())
      return problem;
  std::map<size_t, std::vector<SourceEdit>> edits;
  for (const auto &[spot, use] : search.uses())
    edits[spot.file].push_back({spot.offset, use.length, newName.str()});
  std::map<size_t, std::string> texts;
  for (const auto &[file, list] : edits) {
    if (std::string problem = obstacleToEditing(search, search.files()[file]); !problem.empty())
      return problem;
    texts[file] = applyEdits(*search.files()[file].text, list);
  }
  for (const NameSearch::Root &root : make_filter_range(search.roots(), isAffected))
    if (std::string problem = describeChangeOfMeaning(search, root, texts, newName, options); !problem.empty())
      return problem;
  return "";
}

json::Value renameTask(NameSearch &search, StringRef newName, const ServerOptions &options) {
  if (!search.symbol())
    return nullptr;
  std::string name = canonicalName(newName);
  std::string problem = lexicalErrorOfName(newName, *search.symbol(), search.files().front().openDocument->isC);
  if (problem.empty() && name != search.symbol()->name)
    problem = obstacleToRenaming(search, name, options);
  if (!problem.empty())
    return json::Object{{"refused", toValidUtf8(problem)}};
  std::map<size_t, json::Array> edits;
  for (const auto &[spot, use] : search.uses())
    edits[spot.file].push_back(json::Object{{"range", search.rangeOf(spot)}, {"newText", name}});
  json::Object changes;
  for (auto &[file, list] : edits)
    changes[search.uriOf(file)] = std::move(list);
  return json::Object{{"changes", std::move(changes)}};
}

} // namespace tenon::lsp
