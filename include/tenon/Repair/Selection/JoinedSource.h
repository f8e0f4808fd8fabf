//===- tenon/Repair/Selection/JoinedSource.h - A model and its includes as one text -===//

#ifndef TENON_REPAIR_SELECTION_JOINEDSOURCE_H
#define TENON_REPAIR_SELECTION_JOINEDSOURCE_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Front/Sema/Frontend.h"

namespace tenon {

/// A model's main file and its includes, concatenated into one equivalent text, so that a repair can edit included
/// files too. The built-in library and files in other formats remain includes. Comments mark where each file begins, so
/// the text can be split again after editing. All operations take linear time, apart from the diffs.
class JoinedSource {
public:
  /// Requires a front end that has read one file without errors. If that file includes no source, text() is its text.
  explicit JoinedSource(const Frontend &frontend);

  const std::string &text() const { return joinedText; }
  bool hasIncludes() const { return files.size() > 1; }

  /// Returns the main file's part of `version`, which is an edited text().
  std::string mainFileTextOf(llvm::StringRef version) const { return split(version).back(); }
  /// Returns the paths of the included files that `version` changes.
  std::vector<std::string> changedIncludes(llvm::StringRef version) const;
  /// Returns one diff that covers all files, between two edited versions of text().
  std::string diff(llvm::StringRef before, llvm::StringRef after) const;
  /// Maps a line of `version` to its file and line.
  SourcePlace placeOfLine(size_t line, llvm::StringRef version) const;
  /// Rewrites the result of repairing the joined text `before` in terms of the separate files. Its sources are reduced
  /// to the main file, its diffs cover all files, and its line numbers become relative to their files. Messages need no
  /// rewriting if RepairSettings::joinedSource was set.
  void splitResultIntoFiles(Answer &result, llvm::StringRef before) const;

private:
  struct File {
    std::string path, text;
    std::string startMarker; ///< The marker comment that precedes the file in the joined text.
    /// The `include` and `import` statements that were rewritten, in order, as pairs of new and original text.
    std::vector<std::pair<std::string, std::string>> rewrittenIncludes = {};
  };

  std::vector<std::string> split(llvm::StringRef version) const;

  std::vector<File>
      files; ///< The joined files, in the order in which their definitions take effect. The main file comes last.
  std::string joinedText;
};

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_JOINEDSOURCE_H
