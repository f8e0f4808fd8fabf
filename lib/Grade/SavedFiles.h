//===- SavedFiles.h - Files as students hand them in ----------------------===//

#ifndef TENON_LIB_GRADE_SAVEDFILES_H
#define TENON_LIB_GRADE_SAVEDFILES_H

#include "tenon/Grade/Grade.h"
#include "tenon/Support/Input.h"

namespace tenon {

constexpr uint64_t MaxSavedBytes = 4 << 20;

/// A file that is held in memory.
struct SavedFile {
  std::string path; ///< An archive is a part of it, like a folder.
  int64_t time = 0; ///< It only serves to order the files of one folder or archive.
  bool isFolder = false;
  std::string text = {}, problem = {};
  std::string name = {};  ///< What its author has called it.
  std::string alias = {}; ///< The same without the `-1` that Canvas adds to a second upload, or else empty.
  uint64_t upload = 0;    ///< The number that Canvas has given it.

  void fail(llvm::Error error) {
    isFolder = false;
    problem = toString(std::move(error));
  }
};

struct HandedFile {
  std::string path;
  std::string home;                 ///< The real path of the folder from which it may include files.
  bool isLoose = false;             ///< Nothing says that this folder belongs to one student.
  const SavedFile *saved = nullptr; ///< If it is set, the disk is not touched, and only `own` files may be included.
  std::shared_ptr<const std::vector<SavedFile>> own = {}; ///< The latest comes last.
  std::string student = {}, id = {};
  std::vector<std::string> remarks = {};
};

/// Whether a file or folder of this name is one that a desktop leaves behind.
bool isLitter(llvm::StringRef name);
/// Whether the name is that of a model, of an automaton, or of a text that was typed into Moodle or Canvas.
bool isWorthReading(llvm::StringRef path);
/// Whether a text, which may have errors, has the head of a definition with this name. The time is linear.
bool seemsToDefine(llvm::StringRef text, llvm::StringRef name);
/// Whether a path of the command line leads through a link that a student may have made.
bool passesStudentsLink(llvm::StringRef path, llvm::StringRef exercise, llvm::ArrayRef<std::string> named);

/// A regular file in UTF-8, UTF-16 or Latin-1 and with any line ends, as UTF-8 with line feeds.
llvm::Expected<std::string> readSavedText(llvm::StringRef path);
/// The same for the bytes of a file.
llvm::Expected<std::string> savedText(std::string bytes);

/// The files, and the models in the folders and archives, each once and in the order of names. Other files below the
/// folders, those of the exercise among them, are noted in the book as skipped. So are links that a student may have
/// made.
llvm::Expected<std::vector<HandedFile>> findSubmissions(llvm::ArrayRef<std::string> paths,
                                                        llvm::ArrayRef<std::string> ofExercise, Gradebook &book);

/// Returns the paths of the files below a folder that findSubmissions() would take for models.
std::vector<std::string> modelsBelow(const std::string &folder, llvm::ArrayRef<std::string> ofExercise);

/// Reads exports of Moodle and Canvas, or a folder or file for each student (docs/grading.md). The result has the
/// latest file of each student that defines the system. A student without one has each model that could be meant, one
/// after the other, or else a file whose problem says that there is none. Fails if there are no students.
llvm::Expected<std::vector<HandedFile>> findStudents(llvm::ArrayRef<std::string> paths,
                                                     llvm::ArrayRef<std::string> ofExercise, Gradebook &book);

bool isArchiveName(llvm::StringRef path);

/// Lists an archive in memory, as if it were a folder, and so the archives in it. Only files that isWorthReading() are
/// unpacked. What is wrong with a file or an inner archive is its `problem`. Fails if the archive itself is damaged or
/// beyond the limits, which are wider if the teacher has named it.
llvm::Expected<std::vector<SavedFile>> readArchive(const std::string &path, bool isNamed);

/// The name in UTF-8 and in normal form. One that is not UTF-8 is in code page 437, as the ZIP format has it.
std::string decodedName(llvm::StringRef name);

} // namespace tenon

#endif // TENON_LIB_GRADE_SAVEDFILES_H
