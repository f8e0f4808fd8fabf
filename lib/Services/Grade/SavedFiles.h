//===- SavedFiles.h - Files as students hand them in ----------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_SAVEDFILES_H
#define TENON_LIB_SERVICES_GRADE_SAVEDFILES_H

#include "tenon/Services/Grade/Grade.h"
#include "tenon/Support/Input.h"

namespace tenon {

constexpr uint64_t MaxSavedBytes = 4 << 20;

/// A file that is held in memory.
struct SavedFile {
  std::string path; ///< The path, in which an archive counts as a folder.
  int64_t time = 0; ///< The modification time, in seconds since 1970.
  bool isFolder = false;
  /// The file's content, and why it could not be read, if it could not.
  std::string text = {}, problem = {};
  bool isJunk = false;
  bool isModel = false;       ///< True if its name or text says that it is a model. It may have errors.
  bool definesSystem = false; ///< True if it seems to define the system of the exercise.
  std::string name = {};      ///< The author's original name for the file.
  uint64_t upload = 0;        ///< The upload number that Canvas has assigned.

  /// Returns true if the text seems to include the file with this name.
  bool includes(llvm::StringRef other) const { return llvm::StringRef(text).contains((other + "\"").str()); }
};

struct SubmittedFile {
  std::string path;
  std::string includeRoot = {}; ///< The real path of the folder from which it may include files.
  bool lacksOwnFolder = false;  ///< True if that folder is not known to belong to one student.
  /// All files of the student, including this one, the latest first. If there are any, the disk is not accessed.
  std::vector<SavedFile> own = {};
  std::string student = {}, id = {};
  std::vector<std::string> remarks = {};
};

/// Returns true for the name of a file or folder that a desktop, an editor or version control leaves behind.
bool isJunk(llvm::StringRef name);
inline constexpr llvm::StringLiteral JunkReason = "a tool has left it behind";
/// Returns true if the name is one that only models have. Other text files may be models, too.
bool isSourceName(llvm::StringRef path);
bool isModelName(llvm::StringRef path);
bool isArchiveName(llvm::StringRef path);

/// Reads a regular file in UTF-8, UTF-16 or Latin-1 with any line endings, and returns it as UTF-8 with line feeds.
llvm::Expected<std::string> readSavedText(llvm::StringRef path);
/// Converts the bytes of a file as readSavedText() does.
llvm::Expected<std::string> decodeSavedText(llvm::StringRef bytes);

/// Returns the given files and the models in the given folders, each once and sorted by name. Other files below the
/// folders, including the exercise's, are recorded in `book` as skipped, as are links that a student may have made.
/// When grading by student, all files and folders are listed, even hidden ones.
llvm::Expected<std::vector<SubmittedFile>> findSubmissions(llvm::ArrayRef<std::string> paths,
                                                           llvm::ArrayRef<std::string> ofExercise, Gradebook &book);

/// Returns the paths of the files below a folder that findSubmissions() would take for models.
std::vector<std::string> modelsBelow(const std::string &folder, llvm::ArrayRef<std::string> ofExercise);

/// Reads exports of Moodle and Canvas, or a folder or file for each student (docs/teaching.md). Returns one model for
/// each student, or else a file whose `problem` says that there is none. Fails if there are no students.
llvm::Expected<std::vector<SubmittedFile>> findStudents(llvm::ArrayRef<SubmittedFile> listed,
                                                        llvm::ArrayRef<std::string> paths, Gradebook &book);

/// Lists an archive and its nested archives in memory, as if they were folders. Only models and automata are unpacked.
/// An error in a file or nested archive becomes its `problem`. Fails if the archive itself is damaged or exceeds the
/// limits, which are higher if the teacher has named it (`isNamed`).
llvm::Error readArchive(const std::string &path, bool isNamed, std::vector<SavedFile> &files);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_SAVEDFILES_H
