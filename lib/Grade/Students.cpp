//===- Students.cpp - Whose files are whose -------------------------------===//

#include "SavedFiles.h"

#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/ConvertUTF.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace tenon {

namespace {

/// What the path of a file tells.
struct Owner {
  std::string name, id;
  std::string place;   ///< The student's own file or folder, on the way to the file.
  std::string ownName; ///< What the student has called that file.
  uint64_t upload = 0;
  bool isLate = false;
};

struct Student {
  Owner owner;
  std::vector<SavedFile> files;
};

} // namespace

static void addFiles(const std::string &path, bool isNamed, ArrayRef<std::string> ofExercise, Gradebook &book,
                     std::vector<SavedFile> &files) {
  sys::fs::file_status status;
  std::error_code error = sys::fs::status(path, status);
  SavedFile file{path, sys::toTimeT(status.getLastModificationTime()), is_directory(status)};
  if (is_contained(ofExercise, realPathOf(path))) {
    book.skipped[path] = "it belongs to the exercise";
    return;
  }
  if (!isNamed && sys::fs::is_symlink_file(path)) {
    file.fail(problem("it is a link"));
  } else if (file.isFolder) {
    for (sys::fs::directory_iterator entry(path, error), end; !error && entry != end; entry.increment(error))
      if (!isLitter(sys::path::filename(entry->path())))
        addFiles(entry->path(), false, ofExercise, book, files);
  } else if (isArchiveName(path) && is_regular_file(status)) {
    file.isFolder = true;
    if (Expected<std::vector<SavedFile>> inner = readArchive(path, isNamed))
      std::ranges::move(*inner, std::back_inserter(files));
    else
      file.fail(inner.takeError());
  } else if (Error failure = isWorthReading(path) ? readSavedText(path).moveInto(file.text) : Error::success()) {
    file.fail(std::move(failure));
  }
  if (error)
    file.fail(errorCodeToError(error));
  files.push_back(std::move(file));
}

/// The outermost name counts, because a student chooses the inner ones. Those of Canvas could be anybody's, so they
/// count only in the folders where an export has them.
static std::optional<Owner> exportedOwnerOf(const SavedFile &file, const StringSet<> &exports) {
  static const Regex Moodle("^(.*)_([0-9]+)_assign(submission|feedback)_[a-z]+_?(.*)$");
  static const Regex Canvas("^(_late)?_([0-9]+)_(([0-9]+)_(.+)|(text|link)[.]html)$", Regex::IgnoreCase);
  StringRef path = file.path;
  for (StringRef part : split(path, "/")) {
    StringRef place(path.begin(), part.end() - path.begin());
    SmallVector<StringRef, 8> match;
    if (Moodle.match(part, &match))
      return Owner{match[1].str(), match[2].str(), place.str(), match[4].str()};
    bool isFile = isArchiveName(part) || (place == path && !file.isFolder);
    if (!isFile || !exports.contains(sys::path::parent_path(place)))
      continue;
    for (size_t end = part.find('_', 1); end != StringRef::npos; end = part.find('_', end + 1))
      if (uint64_t upload = 0; Canvas.match(part.substr(end), &match)) {
        to_integer(match[4], upload, 10);
        return Owner{part.take_front(end).str(), match[2].str(), place.str(), match[5].str(), upload,
                     !match[1].empty()};
      }
  }
  return std::nullopt;
}

/// The text that a browser shows for what was typed into a page of Moodle or Canvas, without the heading.
static std::string typedText(StringRef html) {
  static const StringMap<UTF32> Entities{{"lt", '<'},   {"gt", '>'},    {"amp", '&'},
                                         {"quot", '"'}, {"apos", '\''}, {"nbsp", ' '}};
  std::string text;
  while (!html.empty()) {
    StringRef name = html.drop_front().take_while([](char c) { return isAlnum(c) || c == '#'; });
    if (html.front() == '<') {
      std::string tag = name.lower();
      if (is_contained({"head", "h1", "script", "style"}, tag))
        html = html.substr(html.find_insensitive("</" + tag));
      html = html.split('>').second;
      if (is_contained({"br", "p", "div", "li", "pre"}, tag) && !text.empty() && (tag == "br" || text.back() != '\n'))
        text += '\n';
    } else if (UTF32 code = Entities.lookup(name);
               html.front() == '&' && html.substr(name.size() + 1).starts_with(";") &&
               (code || (name.consume_front("#") && !name.getAsInteger(name.consume_front("x") ? 16 : 10, code)))) {
      std::string character;
      convertUTF32ToUTF8String(ArrayRef(code), character);
      text += character;
      html = html.split(';').second;
    } else {
      text += html.front();
      html = html.drop_front();
    }
  }
  return text;
}

/// Orders a student's files, the latest last, and returns those that are graded.
static std::vector<const SavedFile *> chooseModels(std::vector<SavedFile> &files, StringRef system) {
  constexpr size_t MaxModels = 8;
  std::ranges::sort(files, {}, [](const SavedFile &one) {
    return std::tuple(one.upload, one.time, sys::path::stem(one.name), StringRef(one.path));
  });
  auto isSource = [](const SavedFile *file) {
    return is_contained({".fsp", ".lts"}, sys::path::extension(file->path).lower());
  };
  std::vector<const SavedFile *> models;
  for (SavedFile &file : files) {
    StringRef stem = sys::path::stem(file.name).rtrim("0123456789");
    if (file.upload && stem.consume_back("-"))
      file.alias = (stem + sys::path::extension(file.name)).str();
    // Without the first upload, `part-1` and `part-2` may be two parts.
    if (std::ranges::count(files, file.alias, &SavedFile::name) > 0)
      file.name = file.alias;
    StringRef text = file.text;
    if (isSource(&file) || (!file.path.ends_with(".aut") && text.contains('=') && text.contains("->")) ||
        seemsToDefine(text, system)) {
      erase_if(models, [&](const SavedFile *old) { return old->upload < file.upload && old->name == file.name; });
      models.push_back(&file);
    }
  }
  std::ranges::reverse(models);
  std::stable_partition(models.begin(), models.end(), isSource);
  if (auto found = find_if(models, [&](const SavedFile *one) { return seemsToDefine(one->text, system); });
      found != models.end())
    return {*found};
  // A file that another one includes is only a part.
  std::vector<const SavedFile *> mains;
  for (const SavedFile *one : models)
    if (mains.size() < MaxModels && none_of(models, [&](const SavedFile *other) {
          return other != one && StringRef(other->text).contains((one->alias.empty() ? one->name : one->alias) + '"');
        }))
      mains.push_back(one);
  return mains.empty() && !models.empty() ? std::vector{models.front()} : mains;
}

static void addStudent(Student student, Gradebook &book, std::vector<HandedFile> &found) {
  auto own = std::make_shared<std::vector<SavedFile>>(std::move(student.files));
  std::vector<const SavedFile *> models = chooseModels(*own, book.system);
  std::vector<std::string> remarks, names;
  for (const SavedFile &file : *own) {
    names.push_back(decodedName(file.name));
    if (is_contained(models, &file))
      continue;
    if (!file.problem.empty())
      remarks.push_back(names.back() + " was not read: " + file.problem);
    else if (!models.empty() && seemsToDefine(file.text, book.system))
      book.skipped[file.path] = models.front()->path + " is graded in its place";
  }
  if (models.empty()) {
    SavedFile &none = own->emplace_back(SavedFile{student.owner.place});
    none.problem = "no model was handed in" + (names.empty() ? "" : ", only " + join(names, ", "));
    models.push_back(&none);
  }
  std::string name = decodedName(student.owner.name);
  if (!student.owner.id.empty())
    std::ranges::replace(name, '_', ' ');
  if (student.owner.isLate)
    remarks.emplace_back("it was handed in late");
  for (const SavedFile *model : models)
    found.push_back({model->path, "", false, model, own, name, student.owner.id, remarks});
}

Expected<std::vector<HandedFile>> findStudents(ArrayRef<std::string> paths, ArrayRef<std::string> ofExercise,
                                               Gradebook &book) {
  std::vector<SavedFile> files;
  StringSet<> exports;
  for (StringRef path : paths) {
    path = path.size() > 1 ? path.rtrim('/') : path;
    if (passesStudentsLink(path, book.exercise, paths))
      book.skipped[path.str()] = "it is a link";
    else if (std::error_code error = sys::fs::access(path, sys::fs::AccessMode::Exist))
      return problem("cannot read '" + path + "': " + error.message());
    else
      addFiles(path.str(), true, ofExercise, book, files);
    if (paths.size() == 1 && !files.empty() && isArchiveName(path) && !files.back().problem.empty())
      return problem("cannot read '" + path + "': " + files.back().problem);
    if (paths.size() == 1 || isArchiveName(path))
      exports.insert(path);
  }
  // The class is the innermost folder that holds all files.
  std::optional<StringRef> common;
  for (const SavedFile &file : files)
    if (!file.isFolder)
      for (common = common.value_or(sys::path::parent_path(file.path));
           !common->empty() && !isWithin(file.path, *common);)
        common = sys::path::parent_path(*common);
  std::string root = common.value_or(paths.front()).str();
  exports.insert(root);
  // Files with the names of Canvas that lie side by side, and differ in their students, are an export wherever they
  // are.
  StringMap<std::string> firstIds;
  for (const SavedFile &file : files)
    if (StringRef folder = sys::path::parent_path(file.path);
        is_contained(paths, folder) || is_contained(paths, folder.str() + "/"))
      if (std::optional<Owner> owner = exportedOwnerOf(file, {folder});
          owner && firstIds.try_emplace(folder, owner->name).first->second != owner->name)
        exports.insert(folder);

  bool isExport = any_of(files, [&](const SavedFile &file) { return exportedOwnerOf(file, exports).has_value(); });
  std::map<std::string, Student> students;
  for (SavedFile &file : files) {
    std::optional<Owner> owner = exportedOwnerOf(file, exports);
    if (StringRef path = file.path; !isExport && path.size() > root.size() && (root.empty() || isWithin(path, root))) {
      StringRef place = path.take_front(path.find('/', root.size() + 1));
      bool isFolder = (place != path || file.isFolder) && !isArchiveName(place);
      owner = {(isFolder ? sys::path::filename(place) : sys::path::stem(place)).str(), "", place.str(), ""};
    }
    if (!owner && !file.isFolder) {
      book.skipped[file.path] = "its name tells no student";
      if (StringRef(file.text).contains("->") || !file.problem.empty())
        book.notes.push_back("'" + file.path +
                             "' is not graded: " + (file.problem.empty() ? book.skipped[file.path] : file.problem));
    }
    if (!owner || StringRef(owner->place).contains("_assignfeedback_"))
      continue;
    Student &student = students[isExport ? owner->id : owner->name];
    if (student.owner.place.empty() || owner->upload > student.owner.upload)
      student.owner = *owner;
    file.name =
        owner->place == file.path && !owner->ownName.empty() ? owner->ownName : sys::path::filename(file.path).str();
    file.upload = owner->upload;
    if (file.path.ends_with(".html"))
      file.text = typedText(file.text);
    if (!file.isFolder)
      student.files.push_back(std::move(file));
  }
  std::vector<HandedFile> found;
  for (Student &student : make_second_range(students))
    addStudent(std::move(student), book, found);
  if (found.empty())
    return problem("there are no submissions: no file or folder belongs to a student");
  std::ranges::stable_sort(found, {}, &HandedFile::student);
  return found;
}

} // namespace tenon
