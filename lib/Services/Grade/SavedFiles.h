//===- SavedFiles.h - Files as students hand them in ----------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_SAVEDFILES_H
#define TENON_LIB_SERVICES_GRADE_SAVEDFILES_H

#include "tenon/Services/Grade/Grade.h"
#include "tenon/Support/Input.h"

namespace tenon {

constexpr uint64_t MaxSavedBytes = 4 << 20;

/// A file that is held in memory.
struct SavedFile {
  std::string path; ///< An archive is a part of it, like a folder.
  int64_t time = 0; ///< Its last change, in seconds since 1970.
  bool isFolder = false;
  std::string text = {}, problem = {};
  bool isLitter = false;
  bool isModel = false;       ///< Its name or its text says so. It may have errors.
  bool definesSystem = false; ///< It seems to define the system of the exercise.
  std::string name = {};      ///< What its author has called it.
  uint64_t upload = 0;        ///< The number that Canvas has given it.

  /// Whether its text seems to include the file of this name.
  bool includes(llvm::StringRef other) const { return llvm::StringRef(text).contains((other + "\"").str()); }
};

struct HandedFile {
  std::string path;
  std::string home = {}; ///< The real path of the folder from which it may include files.
  bool isLoose = false;  ///< Nothing says that this folder belongs to one student.
  /// A student's files, the latest first, among which is this one. If there are any, the disk is not touched.
  std::vector<SavedFile> own = {};
  std::string student = {}, id = {};
  std::vector<std::string> remarks = {};
};

/// Whether a file or folder of this name is one that a desktop, an editor or version control leaves behind.
bool isLitter(llvm::StringRef name);
inline constexpr llvm::StringLiteral LitterReason = "a tool has left it behind";
/// Whether the name is one that only models have. Other text files may be models, too.
bool isSourceName(llvm::StringRef path);
bool isModelName(llvm::StringRef path);
bool isArchiveName(llvm::StringRef path);

/// A regular file in UTF-8, UTF-16 or Latin-1 and with any line ends, as UTF-8 with line feeds.
llvm::Expected<std::string> readSavedText(llvm::StringRef path);
/// The same for the bytes of a file.
llvm::Expected<std::string> savedText(llvm::StringRef bytes);

/// The files, and the models in the folders, each once and in the order of names. Other files below the folders, those
/// of the exercise among them, are noted in the book as skipped. So are links that a student may have made. When
/// grading by student, all files and folders are listed, also hidden ones.
llvm::Expected<std::vector<HandedFile>> findSubmissions(llvm::ArrayRef<std::string> paths,
                                                        llvm::ArrayRef<std::string> ofExercise, Gradebook &book);

/// Returns the paths of the files below a folder that findSubmissions() would take for models.
std::vector<std::string> modelsBelow(const std::string &folder, llvm::ArrayRef<std::string> ofExercise);

/// Reads exports of Moodle and Canvas, or a folder or file for each student (docs/teaching.md). The result has one
/// model of each student, or else a file whose problem says that there is none. Fails if there are no students.
llvm::Expected<std::vector<HandedFile>> findStudents(llvm::ArrayRef<HandedFile> listed,
                                                     llvm::ArrayRef<std::string> paths, Gradebook &book);

/// Lists an archive in memory, as if it were a folder, and so the archives in it. Only models and automata are
/// unpacked. What is wrong with a file or an inner archive is its `problem`. Fails if the archive itself is damaged or
/// beyond the limits, which are wider if the teacher has named it.
llvm::Error readArchive(const std::string &path, bool isNamed, std::vector<SavedFile> &files);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_SAVEDFILES_H
