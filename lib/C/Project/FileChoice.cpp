//===- FileChoice.cpp - Choosing a program's files from a database --------===//

#include "FileChoice.h"

#include "tenon/Support/Input.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon::seq {

/// Returns a path in quotes. A path inside the working directory is made relative.
static std::string quotedPath(StringRef path) {
  path.consume_front(realPathOf(".") + "/");
  return ("'" + path + "'").str();
}

void FileChoice::addWarningsForFile(StringRef file) {
  for (const std::string &reason : database.flagWarningsByPath.lookup(realPathOf(file)))
    if (std::string sentence = quotedPath(file) + " " + reason; !is_contained(uncertainFileWarnings, sentence))
      uncertainFileWarnings.push_back(sentence);
}

std::vector<TranslationUnit> FileChoice::withUserFlags(std::vector<TranslationUnit> units) const {
  for (TranslationUnit &unit : units)
    unit = addUserFlags(std::move(unit));
  return units;
}

/// Adds the project's source folders to a unit's include path, after its `-I` folders and only for `#include "…"`. A
/// library's sources find the headers next to them without a flag, but a test in another folder does not.
static void addSourceFolders(TranslationUnit &unit, const CompilationDatabase &database) {
  std::vector<std::string> folders;
  for (StringRef flag : unit.flags)
    if (flag.consume_front("-I"))
      folders.push_back(flag.str());
  append_range(folders, database.sourceFolders());
  for (const std::string &folder : folders)
    unit.flags.push_back("-iquote" + folder);
}

void FileChoice::addNamedFile(const std::string &file, std::vector<TranslationUnit> &units) {
  TranslationUnit unit = addUserFlags(database.unitFor(file));
  bool isPart = unit.path != file;
  addWarningsForFile(file);
  if (isPart) {
    addWarningsForFile(unit.path);
    namedFilesNote += formatv("; '{0}' is read as a part of {1}", file, quotedPath(unit.path));
  } else if (!database.containsSource(file)) {
    StringRef nearest = database.nearestUnitTo(file).path;
    namedFilesNote += formatv("; '{0}' has no command, and gets the flags of {1}", file, quotedPath(nearest));
    addWarningsForFile(nearest);
    uncertainFileWarnings.push_back(
        formatv("the macros and headers of '{0}' are a guess, since it has no command; add it to the build", file));
    addSourceFolders(unit, database);
  }
  if (!isPart || none_of(units, [&](const TranslationUnit &other) { return other.path == unit.path; }))
    units.push_back(std::move(unit));
}

void FileChoice::configureRequest(ClangRequest &request) {
  for (const std::string &file : request.userNamedFiles)
    addNamedFile(file, request.units);
  request.findUnitsDefining = [this](StringRef name, bool allMentions) {
    return withUserFlags(allMentions ? database.unitsMentioning(name) : database.unitsDefining(name));
  };
  request.findUnitsForHeaders = [this](ArrayRef<std::string> headers, StringRef name) {
    return withUserFlags(database.unitsForHeaders(headers, name));
  };
  request.onCandidateFile = [this](StringRef path) { addWarningsForFile(path); };
  request.onFileAdded = [this](StringRef path) {
    if (!is_contained(addedFiles, quotedPath(path)))
      addedFiles.push_back(quotedPath(path));
    addWarningsForFile(path);
  };
  request.onFileOmitted = [this](StringRef path, StringRef name) {
    uncertainFileWarnings.push_back(
        formatv("{0} replaces `{1}`, and is left out unless you name it", quotedPath(path), name));
  };
}

std::string FileChoice::describe() const {
  std::string text;
  if (!database.missingFiles.empty())
    text = "; the database may be out of date, since '" + database.missingFiles.front() + "' is missing";
  return text + namedFilesNote + (addedFiles.empty() ? "" : "; the database adds " + join(addedFiles, ", "));
}

} // namespace tenon::seq
