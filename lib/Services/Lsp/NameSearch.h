//===- NameSearch.h - Finding the uses of a name across files -------------===//
//
// A file can be part of several models, and can use names that only its includers define. So the uses of a name are
// found as a fixpoint: if one model resolves a use to some symbol, all uses of that symbol belong to the name, and the
// other models that contain those are examined in turn. Both finding references and renaming use this search, so they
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
    const Document *open = nullptr;
    std::optional<std::string> text;   ///< The editor's text, or else that on disk. Empty if the file cannot be read.
    std::vector<std::string> includes; ///< The included paths, as written.
  };
  /// A file that is read as a model or a program of its own.
  struct Root {
    std::string path;
    std::vector<size_t> files;          ///< The root file, followed by all files that it includes.
    std::unique_ptr<ParsedText> parsed; ///< Null unless the name occurs in one of the files.
    std::set<SymbolId> symbols;         ///< The symbols that the name resolves to in this root.
  };
  struct FileOffset {
    size_t file = 0, offset = 0;
    friend auto operator<=>(const FileOffset &, const FileOffset &) = default;
  };
  struct Use {
    size_t length = 0;
    bool isDefinition = false;
  };

  /// Finds the name at this offset of the document, which becomes file 0. It reads each model in the folders once, and
  /// parses only those that reach a file with the name.
  NameSearch(const Document &document, size_t offset, const EditorContext &editorContext);

  /// Returns the symbol at the offset, or null if there is no name.
  const Symbol *symbol() const { return targetSymbol; }
  /// Returns the name's uses, except in the built-in library and in text that is translated from another format.
  const std::map<FileOffset, Use> &uses() const { return foundUses; }
  llvm::ArrayRef<Root> roots() const { return allRoots; }
  const std::deque<File> &files() const { return allFiles; }

  /// Returns the number of a file, and reads it if it is new.
  size_t fileAt(llvm::StringRef path);
  /// Returns where a name is written, or nothing if no file has its text.
  std::optional<FileOffset> fileOffsetOf(const ParsedText &parsed, llvm::SMRange range);
  /// Parses a root, with other texts for some files.
  std::unique_ptr<ParsedText> parse(const Root &root, const std::map<size_t, std::string> &changed = {});
  std::string uriOf(size_t file) const;
  llvm::json::Object rangeOf(FileOffset spot);

private:
  void addRoot(llvm::StringRef path);
  void addFolder(llvm::StringRef folder, bool withSubfolders);
  void addFiles(Root &root, llvm::StringRef path);
  bool reachesName(const Root &root) const;
  void resolveInitialName(size_t offset);
  void addUsesOf(Root &root, SymbolId symbol);
  bool propagateUses(Root &root);

  const Document &document;
  const EditorContext &editorContext;
  std::deque<File> allFiles;
  std::map<std::string, size_t> byPath, byIdentity;
  std::map<size_t, LineIndex> lines;
  std::vector<Root> allRoots;
  std::set<std::pair<size_t, std::string>> rootKeys;
  std::set<std::string> searchedFolders;
  const Symbol *targetSymbol = nullptr;
  std::map<FileOffset, Use> foundUses;
};

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_NAMESEARCH_H
