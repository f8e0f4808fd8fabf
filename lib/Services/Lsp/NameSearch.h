//===- NameSearch.h - Finding the uses of a name across files -------------===//
//
// A file can be included by several models, and can use names that only its includers define. So the uses of a name are
// computed as a fixpoint: if a model resolves a known use to a symbol, all uses of that symbol are added, and the other
// models that contain the new uses are examined in turn. Finding references and renaming share this search, so they
// agree.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_LSP_NAMESEARCH_H
#define TENON_LIB_SERVICES_LSP_NAMESEARCH_H

#include "Document.h"

#include <compare>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace tenon::lsp {

/// The editor's state beyond the document of a request: its open documents, folders and settings.
struct EditorContext {
  std::vector<const Document *> documents; ///< The open documents. If two are the same file, the first counts.
  std::vector<std::string> folders;
  PositionEncoding encoding = PositionEncoding::Utf16;
  SemaOptions sema = {};
};

class NameSearch {
public:
  struct File {
    std::string path; ///< The first path by which the file was reached.
    const Document *openDocument = nullptr;
    std::optional<std::string> text;   ///< The editor's text, or else that on disk. Empty if the file cannot be read.
    std::vector<std::string> includes; ///< The included paths, as written.
  };
  /// A file that is parsed as the main file of a model or a C program.
  struct Root {
    std::string path;
    std::vector<size_t> files; ///< The root file, followed by all files that it includes.
    std::unique_ptr<ParsedText>
        parsed; ///< The parsed model or program. Null unless the searched name occurs in one of its files.
    std::set<SymbolId> symbols; ///< The symbols that the searched name resolves to in this model or program.
  };
  struct FileOffset {
    size_t file = 0, offset = 0;
    friend auto operator<=>(const FileOffset &, const FileOffset &) = default;
  };
  struct Use {
    size_t length = 0;
    bool isDefinition = false;
  };

  /// Finds all uses of the name at this offset of the document, which becomes file 0. Reads each model in the workspace
  /// folders once, and parses only those that include a file with a use.
  NameSearch(const Document &document, size_t offset, const EditorContext &editorContext);

  /// Returns the symbol at the offset, or null if there is no name.
  const Symbol *symbol() const { return targetSymbol; }
  /// Returns the name's uses, except in the built-in library and in text that is translated from another format.
  const std::map<FileOffset, Use> &uses() const { return foundUses; }
  llvm::ArrayRef<Root> roots() const { return allRoots; }
  const std::deque<File> &files() const { return allFiles; }

  /// Returns the number of a file, and reads it if it is new.
  size_t internFile(llvm::StringRef path);
  /// Returns the file and offset of a source range, or nullopt if the range is in the library or in generated text.
  std::optional<FileOffset> fileOffsetOf(const ParsedText &parsed, llvm::SMRange range);
  /// Parses a main file with its includes. `changed` maps file indices to texts that replace their contents.
  std::unique_ptr<ParsedText> parse(const Root &root, const std::map<size_t, std::string> &changed = {});
  std::string uriOf(size_t file) const;
  llvm::json::Object rangeOf(FileOffset spot);

private:
  void addRoot(llvm::StringRef path);
  void addFolder(llvm::StringRef folder, bool withSubfolders);
  void addFileAndIncludes(Root &root, llvm::StringRef path);
  bool hasFileWithUse(const Root &root) const;
  void resolveInitialName(size_t offset);
  void addUsesOf(Root &root, SymbolId symbol);
  bool propagateUses(Root &root);

  const Document &document;
  const EditorContext &editorContext;
  std::deque<File> allFiles;
  std::map<std::string, size_t> fileIndexByPath, fileIndexByIdentity;
  std::map<size_t, LineIndex> lineIndexOfFile;
  std::vector<Root> allRoots;
  std::set<std::pair<size_t, std::string>> rootFileFolderPairs;
  std::set<std::string> searchedFolders;
  const Symbol *targetSymbol = nullptr;
  std::map<FileOffset, Use> foundUses;
};

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_NAMESEARCH_H
