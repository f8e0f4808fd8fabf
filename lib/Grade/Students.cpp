//===- Students.cpp - Whose files are whose -------------------------------===//

#include "SavedFiles.h"

#include "tenon/Support/Problem.h"
#include "tenon/Syntax/Tokens.h"

#include "tenon/Emit/Report.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace tenon {

/// What the path of a file tells.
struct FileOwner {
  std::string name, id;
  std::string place;        ///< The student's own file or folder, on the way to the file.
  std::string ownName = {}; ///< What the student has called that file.
  uint64_t upload = 0;
};

/// An archive that can be read becomes a folder with its files.
static SavedFile savedFileAt(const std::string &path, bool isNamed, std::vector<SavedFile> &files) {
  sys::fs::file_status status;
  SavedFile file{path, sys::fs::status(path, status) ? 0 : sys::toTimeT(status.getLastModificationTime())};
  if (isArchiveName(path) && is_regular_file(status))
    file.problem = toString(readArchive(path, isNamed, files));
  else if (!is_directory(status) && (isModelName(path) || path.ends_with(".aut")))
    file.problem = toString(readSavedText(path).moveInto(file.text));
  file.isFolder = is_directory(status) || (isArchiveName(path) && file.problem.empty());
  return file;
}

/// The outermost name counts, because a student chooses the inner ones. Those of Canvas could be anybody's, so they
/// count only in the folder of the class, and at the top of an archive that the teacher has named.
static std::optional<FileOwner> exportedOwnerOf(const SavedFile &file, StringRef root, ArrayRef<std::string> named) {
  static const Regex Moodle("^(.*)_([0-9]+)_assign(submission|feedback)_[a-z]+_?(.*)$");
  static const Regex Canvas("^([^_]+(_[^_0-9][^_]*)*)_([0-9]+)_(([0-9]+)_(.+)|(text|link)[.]html)$");
  static const Regex Again("-[0-9]+([.][^.]*)$"); // Canvas adds a number to the name of a second upload.
  StringRef path = file.path;
  for (StringRef part : split(path, "/")) {
    StringRef place(path.begin(), part.end() - path.begin()), folder = sys::path::parent_path(place);
    SmallVector<StringRef, 8> match;
    if (Moodle.match(part, &match))
      return FileOwner{join(split(match[1], "_"), " "), match[2].str(), place.str(), match[4].str()};
    bool isFile = isArchiveName(part) || (place == path && !file.isFolder);
    bool isAtTop = folder.size() <= root.size() || (isArchiveName(folder) && is_contained(named, folder));
    if (uint64_t upload = 0; isFile && isAtTop && Canvas.match(part, &match)) {
      match[1].consume_back_insensitive("_late");
      to_integer(match[5], upload, 10);
      return FileOwner{join(split(match[1], "_"), " "), match[3].str(), place.str(), Again.sub("\\1", match[6]),
                       upload};
    }
  }
  return std::nullopt;
}

/// Whether a text, which may have errors, has the head of a definition with this name. The time is linear.
static bool seemsToDefine(StringRef text, StringRef name) {
  std::vector<TextToken> tokens = tokenize(text.contains(name) ? text : "");
  erase_if(tokens, [](const TextToken &token) { return token.kind == TextToken::Kind::Comment; });
  auto is = [&](size_t i, StringRef word) { return i < tokens.size() && tokens[i].text == word; };
  for (size_t i = 0; i < tokens.size(); ++i)
    if (is(i, name) && (is(i + 1, "=") || (is(i + 1, "(") && is(i + 3, "=")) || is(i - 1, "component")))
      return true;
  return false;
}

/// Chooses the latest model that defines the system, or else the latest one that no other includes.
static void chooseModel(HandedFile &work, Gradebook &book) {
  std::ranges::sort(work.own, std::greater(), [](const SavedFile &one) {
    return std::tuple(one.upload, one.time, sys::path::stem(one.name), StringRef(one.path));
  });
  std::optional<std::tuple<bool, bool, bool>> best;
  std::vector<StringRef> names;
  size_t models = 0;
  for (const SavedFile &file : work.own) {
    StringRef text = file.text, path = file.path;
    bool isReplaced = file.upload && path.ends_with(file.name) && is_contained(names, file.name);
    names.emplace_back(file.name);
    if (!file.problem.empty())
      work.remarks.push_back(file.name + " was not read: " + file.problem);
    bool defines = seemsToDefine(text, book.system);
    bool isSource = path.ends_with_insensitive(".fsp") || path.ends_with_insensitive(".lts");
    if (!defines && !isSource && (path.ends_with(".aut") || !text.contains('=') || !text.contains("->")))
      continue;
    auto includesIt = [&](const SavedFile &one) { return StringRef(one.text).contains(file.name + '"'); };
    models += size_t(!isReplaced && none_of(work.own, includesIt));
    book.skipped[file.path] = "another file of this student is graded";
    if (std::tuple rank(defines, defines || none_of(work.own, includesIt), isSource); !isReplaced && rank > best) {
      best = rank;
      work.path = file.path;
    }
  }
  book.skipped.erase(work.path);
  if (models > 1)
    work.remarks.push_back("it is one of " + countOf(models, "model") + " that this student has handed in");
  if (!best)
    work.own = {{.path = work.path,
                 .problem = "no model was handed in" + (names.empty() ? "" : ", only " + join(names, ", "))}};
}

Expected<std::vector<HandedFile>> findStudents(ArrayRef<HandedFile> listed, ArrayRef<std::string> paths,
                                               Gradebook &book) {
  std::vector<SavedFile> files;
  for (const HandedFile &file : listed)
    files.push_back(savedFileAt(file.path, is_contained(paths, file.path), files));
  if (listed.size() == 1 && !files.back().problem.empty())
    return problem("cannot read '" + files.back().path + "': " + files.back().problem);
  // The class is the innermost folder that holds all files.
  std::optional<StringRef> common;
  for (const SavedFile &file : files)
    if (!file.isFolder)
      for (common = common.value_or(sys::path::parent_path(file.path));
           !common->empty() && !isWithin(file.path, *common);)
        common = sys::path::parent_path(*common);
  std::string root = common.value_or(paths.front()).str();
  bool isExport = any_of(files, [&](const SavedFile &file) { return exportedOwnerOf(file, root, paths).has_value(); });
  std::map<std::string, HandedFile> students;
  for (SavedFile &file : files) {
    std::optional<FileOwner> owner = exportedOwnerOf(file, root, paths);
    if (StringRef path = file.path; !isExport && path.size() > root.size() && (root.empty() || isWithin(path, root))) {
      StringRef place = path.take_front(path.find('/', root.size() + 1));
      bool isFolder = (place != path || file.isFolder) && !isArchiveName(place);
      owner = {(isFolder ? sys::path::filename(place) : sys::path::stem(place)).str(), "", place.str()};
    }
    if (!owner && !file.isFolder)
      book.skipped[file.path] = "its name tells no student";
    if (!owner && (StringRef(file.text).contains("->") || !file.problem.empty()))
      book.notes.push_back("'" + file.path + "' is not graded: its name tells no student");
    if (!owner || StringRef(owner->place).contains("_assignfeedback_"))
      continue;
    HandedFile &work = students[isExport ? owner->id : owner->name];
    std::tie(work.path, work.student, work.id) = std::tie(owner->place, owner->name, owner->id);
    file.name =
        owner->place == file.path && !owner->ownName.empty() ? owner->ownName : sys::path::filename(file.path).str();
    file.upload = owner->upload;
    if (!file.isFolder)
      work.own.push_back(std::move(file));
  }
  std::vector<HandedFile> found;
  for (HandedFile &work : make_second_range(students))
    chooseModel(found.emplace_back(std::move(work)), book);
  if (found.empty())
    return problem("there are no submissions: no file or folder belongs to a student");
  std::ranges::stable_sort(found, {}, &HandedFile::student);
  return found;
}

} // namespace tenon
