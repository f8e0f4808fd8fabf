//===- tenon/Repair/Selection/JoinedSource.h - A model and its includes as one text -===//

#ifndef TENON_REPAIR_SELECTION_JOINEDSOURCE_H
#define TENON_REPAIR_SELECTION_JOINEDSOURCE_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Front/Sema/Frontend.h"

namespace tenon {

/// The files of a model, joined into one equivalent text under the name of the main file. A repair edits only the text
/// that it is given, so this lets it edit included files. The built-in library and files in other formats remain
/// includes. Comments mark where each file begins, so the text can be split again after editing. All operations take
/// linear time, apart from the diffs.
class JoinedSource {
public:
  /// Requires a front end that has read one file without errors. If that file includes no source, text() is its text.
  explicit JoinedSource(const Frontend &frontend);

  const std::string &text() const { return joined; }
  bool hasIncludes() const { return files.size() > 1; }

  /// Returns the main file's part of `version`, which is an edited text().
  std::string mainOf(llvm::StringRef version) const { return split(version).back(); }
  /// Returns the paths of the included files that `version` changes.
  std::vector<std::string> changedIncludes(llvm::StringRef version) const;
  /// Returns one diffOfFiles() for all files.
  std::string diff(llvm::StringRef before, llvm::StringRef after) const;
  /// Maps a line of `version` to its file and line.
  SourcePlace placeOfLine(size_t line, llvm::StringRef version) const;
  /// Translates the result of repairing the version `before` back to the separate files: its sources become the main
  /// file's, its diffs cover all files, and its line numbers refer to the files. Its messages are already right if
  /// RepairSettings::joined was set.
  void splitResultIntoFiles(Answer &result, llvm::StringRef before) const;

private:
  struct File {
    std::string path, text;
    std::string mark; ///< The marker comment that precedes the file in the joined text.
    /// The `include` and `import` statements that were rewritten, in order, as pairs of new and original text.
    std::vector<std::pair<std::string, std::string>> statements = {};
  };

  std::vector<std::string> split(llvm::StringRef version) const;

  std::vector<File> files; ///< In the order in which their definitions take effect, so the main file comes last.
  std::string joined;
};

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_JOINEDSOURCE_H
