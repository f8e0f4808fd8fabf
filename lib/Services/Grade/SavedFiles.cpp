//===- SavedFiles.cpp - Files as students hand them in --------------------===//

#include "SavedFiles.h"

#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/Problem.h"

#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon {

Expected<std::string> readSavedText(StringRef path) {
  if (sys::fs::file_status status;
      !sys::fs::status(path, status) && (!is_regular_file(status) || status.getSize() > MaxSubmittedFileBytes))
    return problem("cannot read '" + path + "': it is not a file of at most " + Twine(MaxSubmittedFileBytes >> 20) +
                   " MiB");
  recordInputFile(path);
  ErrorOr<std::unique_ptr<MemoryBuffer>> buffer = MemoryBuffer::getFile(path);
  if (!buffer)
    return problem("cannot read '" + path + "': " + buffer.getError().message());
  return decodeSavedText((*buffer)->getBuffer());
}

Expected<std::string> decodeSavedText(StringRef bytes) {
  if (bytes.starts_with("PK\3\4"))
    return problem("a ZIP file is read only with --by-student, or if nothing else is named, and must end in .zip");
  ErrorOr<DecodedText> decoded = decodedText(bytes, Decoding::Lenient);
  if (!decoded || decoded->text.starts_with("{\\rtf") || decoded->text.starts_with("%PDF") ||
      decoded->text.contains('\0'))
    return problem("the file was not saved as plain text");
  const std::string &saved = decoded->text;
  std::string text;
  for (size_t i = 0; i < saved.size(); ++i)
    if (saved[i] != '\r' || saved[i + 1] != '\n')
      text += saved[i] == '\r' ? '\n' : saved[i];
  return text;
}

bool isJunk(StringRef name) {
  return is_contained({"__macosx", ".ds_store", "thumbs.db", "desktop.ini", ".git", ".hg", ".svn", ".history",
                       ".ipynb_checkpoints", "meta-inf"},
                      name.lower());
}

bool hasFspExtension(StringRef path) {
  return path.ends_with_insensitive(".fsp") || path.ends_with_insensitive(".lts");
}

bool hasPossibleModelExtension(StringRef path) {
  return is_contained({".fsp", ".lts", ".txt", ""}, sys::path::extension(path).lower());
}

/// Records a hidden file or folder as skipped if it contains a model. Without `--by-student`, such a model cannot be
/// distinguished from a backup. Files named `._*` hold macOS attributes, and are ignored.
static void skipHiddenEntry(const std::string &path, bool isInClass, ArrayRef<std::string> ofExercise,
                            Gradebook &book) {
  bool hasModel = sys::fs::is_directory(path) ? any_of(modelsBelow(path, ofExercise), hasFspExtension)
                                              : hasFspExtension(path) && !sys::path::filename(path).starts_with("._");
  if (hasModel)
    book.recordSkippedFile(path, "it is hidden", /*mayBeSubmission=*/isInClass);
}

static void skipSymbolicLink(const std::string &path, ArrayRef<std::string> ofExercise, Gradebook &book) {
  book.recordSkippedFile(path, "it is a link", book.modes.byStudent && !is_contained(ofExercise, realPathOf(path)));
}

/// Adds the files below `folder` to `found`. Each direct subfolder of the top folder becomes the
/// SubmittedFile::includeRoot of its files.
static void collectFilesInFolder(const std::string &folder, const std::string &includeRoot,
                                 ArrayRef<std::string> ofExercise, Gradebook &book, std::vector<SubmittedFile> &found) {
  if (book.modes.byStudent)
    found.push_back({StringRef(folder).rtrim('/').str()});
  std::error_code error;
  for (sys::fs::directory_iterator entry(folder, error), end; !error && entry != end; entry.increment(error)) {
    const std::string &path = entry->path();
    StringRef name = sys::path::filename(path);
    if (isJunk(name)) {
      if (book.modes.byStudent)
        book.recordSkippedFile(path, JunkReason);
    } else if (sys::fs::is_symlink_file(path))
      skipSymbolicLink(path, ofExercise, book);
    else if (name.starts_with(".") && !book.modes.byStudent)
      skipHiddenEntry(path, /*isInClass=*/includeRoot.empty(), ofExercise, book);
    else if (sys::fs::is_directory(path))
      collectFilesInFolder(path, includeRoot.empty() ? realPathOf(path) : includeRoot, ofExercise, book, found);
    else if (is_contained(ofExercise, realPathOf(path)))
      book.recordSkippedFile(path, "it belongs to the exercise");
    else if (!hasPossibleModelExtension(path) && !book.modes.byStudent)
      book.recordSkippedFile(path, "it does not end in .fsp, .lts or .txt");
    else
      found.push_back({path, includeRoot.empty() ? realPathOf(folder) : includeRoot, includeRoot.empty()});
  }
  if (error)
    book.recordSkippedFile(folder, error.message(), /*mayBeSubmission=*/true);
}

std::vector<std::string> modelsBelow(const std::string &folder, ArrayRef<std::string> ofExercise) {
  Gradebook unused;
  std::vector<SubmittedFile> found;
  collectFilesInFolder(folder, "", ofExercise, unused, found);
  std::vector<std::string> paths;
  transform(found, std::back_inserter(paths), std::mem_fn(&SubmittedFile::path));
  return paths;
}

/// Returns true if `path` goes through a symbolic link that a student may have made. Even command-line paths are
/// untrusted, since a shell expands `class/*` to whatever students handed in. A link to a folder is trusted if it lies
/// in one of the exercise file's ancestor folders, or if its target contains neither the exercise nor the submissions.
static bool crossesUntrustedSymlink(StringRef path, StringRef exercise, ArrayRef<std::string> named) {
  std::string solution = realPathOf(exercise);
  for (StringRef link = path; !link.empty(); link = sys::path::parent_path(link)) {
    if (!sys::fs::is_symlink_file(link) || isWithin(exercise, link))
      continue;
    if (!sys::fs::is_directory(link))
      return true;
    std::string target = realPathOf(link),
                folder = realPathOf(sys::path::has_parent_path(link) ? sys::path::parent_path(link) : ".");
    if (!isWithin(solution, folder) &&
        (isWithin(target, folder) || isWithin(folder, target) || isWithin(solution, target)))
      return true;
    // Reject a link into any ancestor folder, since that may be the class's folder, as for `class/bob/src`.
    for (StringRef above = sys::path::parent_path(link); !above.empty(); above = sys::path::parent_path(above))
      if (std::string real = realPathOf(above); !isWithin(solution, real) && isWithin(target, real))
        return true;
    if (any_of(named, [&](StringRef other) { return !isWithin(other, link) && isWithin(realPathOf(other), target); }))
      return true;
  }
  return false;
}

Expected<std::vector<SubmittedFile>> findSubmissions(ArrayRef<std::string> paths, ArrayRef<std::string> ofExercise,
                                                     Gradebook &book) {
  std::vector<SubmittedFile> found;
  for (const std::string &path : paths) {
    if (crossesUntrustedSymlink(path, book.exercise, paths)) {
      skipSymbolicLink(path, ofExercise, book);
      continue;
    }
    if (book.modes.byStudent && isJunk(sys::path::filename(path))) { // A shell expands `class/*` to `__MACOSX`, too.
      book.recordSkippedFile(path, JunkReason);
      continue;
    }
    if (std::error_code error = sys::fs::access(path, sys::fs::AccessMode::Exist))
      return problem("cannot read '" + path + "': " + error.message());
    if (sys::fs::is_directory(path))
      collectFilesInFolder(path, "", ofExercise, book, found);
    else
      found.push_back({path, sys::path::parent_path(realPathOf(path)).str(), /*lacksOwnFolder=*/true});
  }
  std::ranges::stable_sort(found, {}, &SubmittedFile::path);
  StringSet<> seen;
  erase_if(found, [&](const SubmittedFile &file) { return !seen.insert(realPathOf(file.path)).second; });
  if (found.empty() && !paths.empty() && book.skippedFiles.contains(paths.front()))
    return problem("there are no submissions: '" + paths.front() +
                   "' is skipped: " + book.skippedFiles[paths.front()].reason);
  if (found.empty())
    return problem("there are no submissions: no file ends in .fsp, .lts or .txt");
  return found;
}

} // namespace tenon
