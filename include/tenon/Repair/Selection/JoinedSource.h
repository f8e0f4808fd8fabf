//===- tenon/Repair/Selection/JoinedSource.h - A model and its includes as one text -===//

#ifndef TENON_REPAIR_SELECTION_JOINEDSOURCE_H
#define TENON_REPAIR_SELECTION_JOINEDSOURCE_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Front/Sema/Frontend.h"

namespace tenon {

/// The files of a model as one text that means the same, under the name of the main file. A repair edits only the text
/// that it is given, so this is how it gets at included files. The built-in library and files in other formats stay
/// included. Comments mark where each file begins, so the text can be taken apart after its definitions have changed.
/// All operations are linear in the texts, apart from the diffs.
class JoinedSource {
public:
  /// The front end has read one file without errors. If that includes no source, text() is its text.
  explicit JoinedSource(const Frontend &frontend);

  const std::string &text() const { return joined; }
  bool hasIncludes() const { return files.size() > 1; }

  /// The main file, as it is in a version of text().
  std::string mainOf(llvm::StringRef version) const { return split(version).back(); }
  /// The paths of the included files that a version changes.
  std::vector<std::string> changedIncludes(llvm::StringRef version) const;
  /// One diffOfFiles() for all files.
  std::string diff(llvm::StringRef before, llvm::StringRef after) const;
  /// The file and the line for which a line of a version stands.
  SourcePlace placeOfLine(size_t line, llvm::StringRef version) const;
  /// Makes the result of repairing the version `before` speak of the files: its sources become those of the main file,
  /// its diffs are about all files, and its numbers of lines count in the files. Its sentences are right already if
  /// RepairSettings::joined was set.
  void separate(Answer &result, llvm::StringRef before) const;

private:
  struct File {
    std::string path, text;
    std::string mark; ///< It stands in front of the file.
    /// The `include` and `import` statements that had to change, in their order: what stands for each, and what it was.
    std::vector<std::pair<std::string, std::string>> statements = {};
  };

  std::vector<std::string> split(llvm::StringRef version) const;

  std::vector<File> files; ///< In the order in which their definitions count, so the main file comes last.
  std::string joined;
};

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_JOINEDSOURCE_H
