//===- SavedFiles.h - Files as students hand them in ----------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_SAVEDFILES_H
#define TENON_LIB_SERVICES_GRADE_SAVEDFILES_H

#include "tenon/Services/Grade/Grade.h"
#include "tenon/Support/Input.h"

namespace tenon {

constexpr uint64_t MaxSubmittedFileBytes = 4 << 20;

/// A file that is held in memory.
struct SavedFile {
  std::string path;             ///< The file's path. An archive counts as a folder, as in `class.zip/ada.lts`.
  int64_t modificationTime = 0; ///< The modification time, in seconds since 1970.
  bool isFolder = false;
  /// The file's content, or else the reason why it could not be read.
  std::string text = {}, readError = {};
  bool isJunk = false;
  bool isModel = false;            ///< True if the file's extension or content suggests a model, even one with errors.
  bool definesSystem = false;      ///< True if the file appears to define the graded system.
  std::string originalName = {};   ///< The author's original name for the file.
  uint64_t canvasUploadNumber = 0; ///< The upload number that Canvas has assigned.

  /// Returns true if the text seems to include the file with this name.
  bool includes(llvm::StringRef other) const { return llvm::StringRef(text).contains((other + "\"").str()); }
};

struct SubmittedFile {
  std::string path;
  std::string includeRoot = {}; ///< The canonical path of the folder from which this submission may include files.
  bool lacksOwnFolder = false;  ///< True if `includeRoot` is not known to belong to a single student.
  /// All files of the student, including this one, newest first. If this is not empty, grading reads these instead of
  /// the disk.
  std::vector<SavedFile> filesOfStudent = {};
  std::string student = {}, studentId = {};
  std::vector<std::string> remarks = {};
};

/// Returns true for the name of a file or folder that a desktop, an editor or version control leaves behind.
bool isJunk(llvm::StringRef name);
inline constexpr llvm::StringLiteral JunkReason = "a tool has left it behind";
/// Returns true if the path ends in .fsp or .lts. Files with other extensions may be models too.
bool hasFspExtension(llvm::StringRef path);
bool hasPossibleModelExtension(llvm::StringRef path);
bool isArchiveName(llvm::StringRef path);

/// Reads a regular file in UTF-8, UTF-16 or Windows-1252 with any line endings, and returns it as UTF-8 with LF.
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

/// Groups the listed files by student, from a Moodle or Canvas export or from one folder or file per student
/// (docs/teaching.md). Returns each student's model. A student without a model gets a dummy file whose `readError` says
/// so. Fails if there are no students.
llvm::Expected<std::vector<SubmittedFile>> findSubmissionsByStudent(llvm::ArrayRef<SubmittedFile> listed,
                                                                    llvm::ArrayRef<std::string> paths, Gradebook &book);

/// Lists an archive and its nested archives in memory, as if they were folders. Only models and automata are unpacked.
/// An error in a file or nested archive is stored in its `readError`. Fails if the archive itself is damaged or exceeds
/// the size limits, which are higher for an archive given on the command line (`isNamed`).
llvm::Error readArchive(const std::string &path, bool isNamed, std::vector<SavedFile> &files);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_SAVEDFILES_H
