//===- Students.cpp - Selects one model for each student ------------------===//

#include "ClassLayout.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Services/Report/Report.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

#include <set>

using namespace llvm;

namespace tenon {

/// Reads the file at `path`. A readable archive becomes a folder, and its contents are appended to `files`.
static SavedFile savedFileAt(const std::string &path, bool isNamed, std::vector<SavedFile> &files) {
  sys::fs::file_status status;
  SavedFile file{path, sys::fs::status(path, status) ? 0 : sys::toTimeT(status.getLastModificationTime())};
  if (isArchiveName(path) && is_regular_file(status))
    file.readError = toString(readArchive(path, isNamed, files));
  else if (!is_directory(status) && (hasPossibleModelExtension(path) || path.ends_with(".aut")))
    file.readError = toString(readSavedText(path).moveInto(file.text));
  file.isFolder = is_directory(status) || (isArchiveName(path) && file.readError.empty());
  return file;
}

/// Returns true if a text, which may have errors, has the head of a definition with this name. Takes linear time.
static bool seemsToDefine(StringRef text, StringRef name) {
  std::vector<TextToken> tokens = tokenize(text.contains(name) ? text : "");
  erase_if(tokens, [](const TextToken &token) { return token.kind == TextToken::Kind::Comment; });
  auto is = [&](size_t i, StringRef word) { return i < tokens.size() && tokens[i].text == word; };
  auto isWord = [&](size_t i) { return i < tokens.size() && tokens[i].kind == TextToken::Kind::LowerName; };
  for (size_t i = 0; i < tokens.size(); ++i) {
    bool isLocal = is(i - 1, ","), isProse = isWord(i + 2) && isWord(i + 3);
    if (is(i, name) &&
        ((is(i + 1, "=") && !isLocal && !isProse) || (is(i + 1, "(") && is(i + 3, "=")) || is(i - 1, "component")))
      return true;
  }
  return false;
}

static bool looksLikeModel(StringRef text) {
  return (text.contains('=') && text.contains("->")) ||
         (text.contains("component ") && text.contains('{') && text.contains(';'));
}

static void setModelFlags(SavedFile &file, StringRef system) {
  StringRef text = file.text;
  file.definesSystem = seemsToDefine(text, system);
  file.isModel = !file.isFolder && (file.definesSystem || hasFspExtension(file.path) ||
                                    (!file.path.ends_with(".aut") && looksLikeModel(text)));
}

/// Skips junk files such as `.DS_Store`, but keeps an entry for each one's folder, so that a student who handed in only
/// junk is still listed. A file `._x` is macOS junk only if it is unreadable or `x` exists, since a student's name can
/// also start with `._`.
static void skipJunkFiles(std::vector<SavedFile> &files, Gradebook &book) {
  std::set<std::string> paths;
  for (const SavedFile &file : files)
    paths.insert(file.path);
  for (SavedFile &file : files) {
    StringRef name = sys::path::filename(file.path), folder = StringRef(file.path).drop_back(name.size());
    bool hasAttributes = !file.isFolder && name.consume_front("._") &&
                         (!file.readError.empty() || paths.contains((folder + name).str()));
    if (!file.isJunk && !hasAttributes)
      continue;
    book.recordSkippedFile(file.path, JunkReason);
    file = {.path = folder.rtrim('/').str(), .isFolder = true};
  }
  erase_if(files, [](const SavedFile &file) { return file.path.empty(); });
}

/// Adds a student's files to `work`. Hidden files count only if no other file is a model.
static void collectFiles(ArrayRef<StudentFiles> shares, SubmittedFile &work, Gradebook &book) {
  std::vector<SavedFile> hidden;
  for (const StudentFiles &share : shares)
    for (SavedFile file : share.files) {
      const FileOwner &owner = share.owner;
      if (file.isFolder)
        continue;
      file.originalName = share.rootPath == file.path && !owner.originalName.empty()
                              ? owner.originalName
                              : sys::path::filename(file.path).str();
      file.canvasUploadNumber = owner.canvasUploadNumber;
      bool isHidden = StringRef(file.path).drop_front(share.rootPath.size()).contains("/.");
      (isHidden ? hidden : work.filesOfStudent).push_back(std::move(file));
    }
  auto isModel = std::mem_fn(&SavedFile::isModel);
  if (none_of(work.filesOfStudent, isModel) && any_of(hidden, isModel))
    append_range(work.filesOfStudent, hidden);
  else
    for (const SavedFile &file : hidden)
      book.recordSkippedFile(file.path, "it is hidden",
                             file.isModel && any_of(shares, std::mem_fn(&StudentFiles::mayHaveSeveralAuthors)));
}

/// Returns the student's newest model that defines the graded system, or else the newest model that no other file
/// includes. Returns null if there is no model.
static const SavedFile *chooseModel(SubmittedFile &work) {
  std::ranges::sort(work.filesOfStudent, std::greater(), [](const SavedFile &one) {
    return std::tuple(one.canvasUploadNumber, one.modificationTime, sys::path::stem(one.originalName),
                      StringRef(one.path));
  });
  const SavedFile *chosen = nullptr;
  std::optional<std::tuple<bool, bool, bool>> best;
  // `part-1.lts` is a re-upload only if `part.lts` exists too. Otherwise the number may be the student's own.
  StringSet<> names, unnumbered;
  for (const SavedFile &file : work.filesOfStudent)
    if (file.canvasUploadNumber && file.path.ends_with(file.originalName))
      unnumbered.insert(file.originalName);
  size_t models = 0;
  for (const SavedFile &file : work.filesOfStudent) {
    bool isReplaced =
        !names.insert(file.originalName).second && file.canvasUploadNumber && unnumbered.contains(file.originalName);
    if (!file.readError.empty())
      work.remarks.push_back(file.originalName + " was not read: " + file.readError);
    if (!file.isModel || isReplaced)
      continue;
    bool isWhole = none_of(work.filesOfStudent, [&](const SavedFile &one) { return one.includes(file.originalName); });
    models += size_t(isWhole);
    if (std::tuple rank(file.definesSystem, file.definesSystem || isWhole, hasFspExtension(file.path)); rank > best) {
      best = rank;
      chosen = &file;
    }
  }
  if (models > 1)
    work.remarks.push_back("it is one of " + countWithNoun(models, "model") + " that this student has handed in");
  return chosen;
}

/// Chooses the file that is graded for a student, and records all others as skipped.
static SubmittedFile chooseFileToGrade(ArrayRef<StudentFiles> shares, Gradebook &book) {
  const StudentFiles &last = shares.back();
  SubmittedFile work{.path = last.rootPath, .student = last.owner.name, .studentId = last.owner.id};
  collectFiles(shares, work, book);
  const SavedFile *chosen = chooseModel(work);
  bool mayBeSeveral = any_of(shares, std::mem_fn(&StudentFiles::mayHaveSeveralAuthors));
  for (const SavedFile &file : work.filesOfStudent) {
    if (&file == chosen)
      continue;
    if (!file.readError.empty())
      book.recordSkippedFile(file.path, file.readError, mayBeSubmission(file));
    else if (!file.isModel)
      book.recordSkippedFile(file.path, "it is no model");
    else if (mayBeSeveral && !chosen->includes(file.originalName))
      book.recordSkippedFile(file.path,
                             "'" + last.rootPath + "' is taken for one student, but may hold the work of several",
                             /*mayBeSubmission=*/true);
    else
      book.recordSkippedFile(file.path, "another file of this student is graded");
  }
  if (chosen) {
    work.path = chosen->path;
  } else {
    std::string names = join(map_range(work.filesOfStudent, std::mem_fn(&SavedFile::originalName)), ", ");
    work.filesOfStudent = {
        {.path = work.path, .readError = "no model was handed in" + (names.empty() ? "" : ", only " + names)}};
  }
  return work;
}

/// Clears `mayBeSubmission` for the skipped symbolic links inside a student's folder, since they cannot be another
/// student's work. Links that end in .fsp or .lts keep the flag.
static void unflagLinksInStudentFolders(ArrayRef<StudentFiles> shares, Gradebook &book) {
  for (auto &[path, skipped] : book.skippedFiles)
    if (skipped.mayBeSubmission && !hasFspExtension(path) && sys::fs::is_symlink_file(path))
      skipped.mayBeSubmission =
          none_of(shares, [&link = path](const StudentFiles &share) { return isWithin(link, share.rootPath); });
}

Expected<std::vector<SubmittedFile>> findSubmissionsByStudent(ArrayRef<SubmittedFile> listed,
                                                              ArrayRef<std::string> paths, Gradebook &book) {
  std::vector<SavedFile> files;
  for (const SubmittedFile &file : listed)
    files.push_back(savedFileAt(file.path, is_contained(paths, file.path), files));
  if (listed.size() == 1 && !files.back().readError.empty())
    return problem("cannot read '" + files.back().path + "': " + files.back().readError);
  skipJunkFiles(files, book);
  for (SavedFile &file : files)
    setModelFlags(file, book.system);
  std::vector<StudentFiles> shares = assignFilesToStudents(files, book);
  unflagLinksInStudentFolders(shares, book);
  std::map<std::pair<std::string, FileOwner::Source>, std::vector<StudentFiles>> students;
  for (const StudentFiles &share : shares)
    if (share.owner.isFeedback)
      book.recordSkippedFile(share.rootPath, "it is a teacher's feedback");
    else
      students[{share.owner.studentKey, share.owner.source}].push_back(share);
  std::vector<SubmittedFile> found;
  for (const std::vector<StudentFiles> &own : make_second_range(students))
    found.push_back(chooseFileToGrade(own, book));
  if (found.empty())
    return problem("there are no submissions: no file or folder belongs to a student");
  std::ranges::stable_sort(found, {}, &SubmittedFile::student);
  return found;
}

} // namespace tenon
