//===- NameSearch.cpp - Finding the uses of a name across files -----------===//

#include "NameSearch.h"

#include "FileNames.h"

#include "tenon/Front/Syntax/Tokens.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon::lsp {

NameSearch::NameSearch(const Document &asked, size_t offset, const EditorContext &around)
    : document(asked), editorContext(around) {
  addRoot(document.path);
  for (const Document *other : editorContext.documents)
    if (other->isC == document.isC)
      addRoot(other->path);
  for (const std::string &folder : editorContext.folders)
    addFolder(folder, /*withSubfolders=*/true);
  // Also search the document's own folder, since an editor that was started on one file has no workspace folders.
  addFolder(sys::path::parent_path(document.path), /*withSubfolders=*/false);
  resolveInitialName(offset);
  for (bool hasGrown = targetSymbol != nullptr; hasGrown;) {
    hasGrown = false;
    for (Root &root : allRoots)
      hasGrown |= propagateUses(root);
  }
}

//===----------------------------------------------------------------------===//
// Files
//===----------------------------------------------------------------------===//

/// Returns the paths that a text includes. Scanning tokens is much faster than parsing, and also works despite syntax
/// errors.
static std::vector<std::string> includesIn(StringRef text) {
  std::vector<std::string> names;
  if (!text.contains("include"))
    return names;
  StringRef previous;
  for (const TextToken &token : tokenize(text)) {
    if (token.kind == TextToken::Kind::String && previous == "include")
      names.push_back(token.text.trim('"').str());
    if (token.kind != TextToken::Kind::Comment)
      previous = token.text;
  }
  return names;
}

size_t NameSearch::internFile(StringRef path) {
  if (auto known = fileIndexByPath.find(path.str()); known != fileIndexByPath.end())
    return known->second;
  std::string identity = canonicalPathOf(path);
  auto [entry, isNew] = fileIndexByIdentity.try_emplace(identity, allFiles.size());
  if (isNew) {
    File &file = allFiles.emplace_back();
    file.path = path.str();
    auto open = find_if(editorContext.documents, [&](const Document *other) { return other->identity == identity; });
    file.openDocument = identity == document.identity           ? &document
                        : open != editorContext.documents.end() ? *open
                                                                : nullptr;
    file.text = file.openDocument ? file.openDocument->text() : readTextFromDisk(path);
    if (file.text)
      file.includes = includesIn(*file.text);
  }
  return fileIndexByPath[path.str()] = entry->second;
}

void NameSearch::addFileAndIncludes(Root &root, StringRef path) {
  size_t file = internFile(path);
  if (is_contained(root.files, file))
    return;
  root.files.push_back(file);
  for (const std::string &name : allFiles[file].includes) {
    SmallString<128> target(sys::path::is_absolute(name) ? "" : sys::path::parent_path(path));
    sys::path::append(target, name);
    addFileAndIncludes(root, target);
  }
}

/// Adds a file as the main file of a model. A symbolic link to it from another folder counts as a separate model,
/// because its includes are resolved from that folder.
void NameSearch::addRoot(StringRef path) {
  size_t file = internFile(path);
  if (!allFiles[file].text || !rootFileFolderPairs.emplace(file, canonicalPathOf(sys::path::parent_path(path))).second)
    return;
  Root &root = allRoots.emplace_back();
  root.path = path.str();
  addFileAndIncludes(root, path);
}

void NameSearch::addFolder(StringRef folder, bool withSubfolders) {
  if (!sys::path::is_absolute(folder) || !searchedFolders.insert(canonicalPathOf(folder)).second)
    return;
  std::set<std::string> sources, subfolders; // Sorted, so that no answer depends on directory order.
  std::error_code error;
  for (sys::fs::directory_iterator entry(folder, error), end; !error && entry != end; entry.increment(error)) {
    StringRef path = entry->path();
    bool isModel = path.ends_with_insensitive(".fsp") || path.ends_with_insensitive(".lts");
    if (document.isC ? isCFile(path) : isModel)
      sources.insert(path.str());
    if (withSubfolders && entry->type() != sys::fs::file_type::regular_file &&
        !sys::path::filename(path).starts_with(".") && sys::fs::is_directory(path))
      subfolders.insert(path.str());
  }
  for (const std::string &path : sources)
    addRoot(path);
  for (const std::string &path : subfolders)
    addFolder(path, withSubfolders);
}

std::unique_ptr<ParsedText> NameSearch::parse(const Root &root, const std::map<size_t, std::string> &changed) {
  auto overlay = [this, changed](StringRef path) -> std::optional<std::string> {
    size_t file = internFile(path);
    auto other = changed.find(file);
    return other != changed.end() ? other->second : allFiles[file].text;
  };
  auto parsed =
      std::make_unique<ParsedText>(overlay(root.path).value_or(""), root.path, document.isC, document.macros, overlay);
  parsed->checkNames(editorContext.sema);
  return parsed;
}

//===----------------------------------------------------------------------===//
// Uses
//===----------------------------------------------------------------------===//

std::optional<NameSearch::FileOffset> NameSearch::fileOffsetOf(const ParsedText &parsed, SMRange range) {
  unsigned id = parsed.sources().FindBufferContainingLoc(range.Start);
  if (id == 0 || range.Start == range.End || parsed.isInLibrary(range.Start))
    return std::nullopt;
  const MemoryBuffer &buffer = *parsed.sources().getMemoryBuffer(id);
  size_t file = internFile(buffer.getBufferIdentifier());
  if (!allFiles[file].text)
    return std::nullopt;
  return FileOffset{file, static_cast<size_t>(range.Start.getPointer() - buffer.getBufferStart())};
}

/// Resolves the name at the offset, and records its uses. If the document alone does not define the name, tries the
/// models that include it.
void NameSearch::resolveInitialName(size_t offset) {
  for (Root &root : allRoots) {
    if (!is_contained(root.files, 0U))
      continue;
    root.parsed = parse(root);
    const SourceMgr &sources = root.parsed->sources();
    for (unsigned id = 1; id <= sources.getNumBuffers(); ++id) {
      const MemoryBuffer &buffer = *sources.getMemoryBuffer(id);
      if (internFile(buffer.getBufferIdentifier()) != 0)
        continue;
      if (const Occurrence *use = root.parsed->symbols.find(SMLoc::getFromPointer(buffer.getBufferStart() + offset))) {
        targetSymbol = &root.parsed->symbols[use->symbol];
        return addUsesOf(root, use->symbol);
      }
    }
  }
}

void NameSearch::addUsesOf(Root &root, SymbolId symbol) {
  root.symbols.insert(symbol);
  for (const Occurrence &use : root.parsed->symbols.occurrencesOf(symbol))
    if (std::optional<FileOffset> spot = fileOffsetOf(*root.parsed, use.range)) {
      Use &entry = foundUses[*spot];
      entry.length = static_cast<size_t>(use.range.End.getPointer() - use.range.Start.getPointer());
      entry.isDefinition |= use.isDefinition;
    }
}

bool NameSearch::hasFileWithUse(const Root &root) const {
  return any_of(root.files, [&](size_t file) {
    auto first = foundUses.lower_bound({file, 0});
    return first != foundUses.end() && first->first.file == file;
  });
}

/// Resolves the uses found so far in this model, and adds all other uses of the resulting symbols. Returns true if
/// there was a new symbol.
bool NameSearch::propagateUses(Root &root) {
  if (!hasFileWithUse(root))
    return false;
  if (!root.parsed)
    root.parsed = parse(root);
  size_t known = root.symbols.size();
  const SymbolTable &table = root.parsed->symbols;
  for (const Occurrence &use : table.occurrences())
    if (table[use.symbol].name == targetSymbol->name && !root.symbols.contains(use.symbol))
      if (std::optional<FileOffset> spot = fileOffsetOf(*root.parsed, use.range); spot && foundUses.contains(*spot))
        addUsesOf(root, use.symbol);
  return root.symbols.size() > known;
}

std::string NameSearch::uriOf(size_t file) const {
  return allFiles[file].openDocument ? allFiles[file].openDocument->uri : uriOfPath(allFiles[file].path);
}

json::Object NameSearch::rangeOf(FileOffset spot) {
  const LineIndex &index =
      lineIndexOfFile.try_emplace(spot.file, *allFiles[spot.file].text, editorContext.encoding).first->second;
  return json::Object{{"start", toJson(index.positionOf(spot.offset))},
                      {"end", toJson(index.positionOf(spot.offset + foundUses.at(spot).length))}};
}

} // namespace tenon::lsp
