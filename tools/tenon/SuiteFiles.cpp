//===- SuiteFiles.cpp - Finding the files of a suite ----------------------===//

#include "Suite.h"

#include "tenon/Support/Input.h"
#include "tenon/Support/InputFormat.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/GlobPattern.h"
#include "llvm/Support/Path.h"

#include <set>

using namespace llvm;

namespace tenon::driver {

namespace {

class TestFinder {
public:
  std::vector<std::pair<StringRef, GlobPattern>> excludePatterns; ///< The patterns of --exclude, each with its text.
  bool includesCxxFiles = false;
  std::vector<TestCase> foundTests;

  /// Adds `otherFormatFiles` as skipped tests. Call this last, because a later argument may name one of them
  /// explicitly.
  void addOtherFormatsAsSkipped() {
    for (const std::string &path : otherFormatFiles)
      add({path, TestCase::Status::Skipped,
           ("a " + sys::path::extension(path) + " file is checked only if you name it" +
            (isCxxFile(path) ? ", or with -p" : ""))
               .str()});
  }

  /// Adds a path from the command line. A file is checked whatever its extension and type are.
  void addCommandLinePath(const std::string &path) {
    if (isExcluded(path) || isInExcludedFolder(path))
      return;
    size_t before = candidateCount;
    if (sys::fs::is_directory(path))
      addFolder(path);
    else
      add({path});
    if (candidateCount == before)
      add({path, TestCase::Status::Error, "this folder has no file that ends in .fsp, .lts or .c"});
  }

private:
  static bool startsWithHiddenName(StringRef path) {
    StringRef name = path.split('/').first;
    return name.starts_with(".") && name != "." && name != "..";
  }

  /// Returns true if a pattern matches the whole path, or its rest after any slash. A pattern for hidden names, such as
  /// `.*`, does not match `.` and `..`.
  bool isExcluded(StringRef path) const {
    for (path = path.rtrim('/'); !path.empty(); path = path.split('/').second) {
      for (const auto &[text, pattern] : excludePatterns)
        if (pattern.match(path) && (!startsWithHiddenName(text) || startsWithHiddenName(path)))
          return true;
    }
    return false;
  }

  /// Returns true if a parent folder is excluded. The working folder and its ancestors are exempt, so that a project's
  /// location does not matter.
  bool isInExcludedFolder(StringRef path) const {
    for (path = sys::path::parent_path(path); !path.empty(); path = sys::path::parent_path(path))
      if (isExcluded(path) && !(realPathOf(".") + "/").starts_with(realPathOf(path) + "/"))
        return true;
    return false;
  }

  /// Adds a test unless it is a duplicate. A link in another folder is a separate test, because it resolves its
  /// includes there.
  void add(TestCase test) {
    ++candidateCount;
    std::string folder = realPathOf(sys::path::has_parent_path(test.path) ? sys::path::parent_path(test.path) : ".");
    std::string real = sys::fs::is_regular_file(test.path) ? realPathOf(test.path) : "";
    if (seenFolderAndFile.emplace(folder, real.empty() ? sys::path::filename(test.path).str() : real).second)
      foundTests.push_back(std::move(test));
  }

  void addFolder(const std::string &folder) {
    std::vector<std::string> paths;
    std::error_code error;
    for (sys::fs::directory_iterator entry(folder, error), end; !error && entry != end; entry.increment(error))
      paths.push_back(entry->path());
    if (error)
      add({folder, TestCase::Status::Error, "cannot read this folder: " + error.message()});
    sort(paths);
    // Skip hidden entries, and CMakeFiles, where CMake keeps the programs that probe the compiler.
    for (const std::string &path : paths)
      if (StringRef name = sys::path::filename(path); !name.starts_with(".") && name != "CMakeFiles")
        addEntry(path);
  }

  /// Records a file in another format that `check` reads, such as `.i` or `.dot`. These are usually generated, so they
  /// are not tests, but they are listed as skipped so that nobody assumes they passed.
  void recordOtherFormatFile(const std::string &path) {
    if ((isCFile(path) || inputFormatOf(path, "") != InputFormat::Source) && !isExcluded(path))
      otherFormatFiles.push_back(path);
  }

  void addEntry(const std::string &path) {
    sys::fs::file_status status;
    std::error_code error = sys::fs::status(path, status);
    bool isTest = is_contained({".c", ".fsp", ".lts"}, sys::path::extension(path).lower()) ||
                  (includesCxxFiles && isCxxFile(path));
    // An entry without read permission may be a folder of models, so it is reported below.
    if (!isTest && !is_directory(status) && error != std::errc::permission_denied)
      return recordOtherFormatFile(path);
    if (isExcluded(path))
      ++candidateCount;
    else if (error)
      add({path, TestCase::Status::Error, "cannot read it: " + error.message()});
    else if (is_regular_file(status))
      add({path});
    else if (!is_directory(status))
      add({path, TestCase::Status::Skipped, "it is not a regular file"});
    else if (sys::fs::is_symlink_file(path)) // A link may form a cycle, or lead out of the suite.
      add({path, TestCase::Status::Skipped, "it is a link to a folder; name it to check its files"});
    else
      addFolder(path);
  }

  std::vector<std::string> otherFormatFiles;
  std::set<std::pair<std::string, std::string>> seenFolderAndFile;
  size_t candidateCount = 0; ///< The number of tests seen, including excluded ones and duplicates.
};

} // namespace

Expected<std::vector<TestCase>> findTests(ArrayRef<std::string> paths, ArrayRef<std::string> excluded, bool takesCxx) {
  TestFinder finder;
  finder.includesCxxFiles = takesCxx;
  for (StringRef text : excluded) {
    StringRef written = sys::path::remove_leading_dotslash(text).rtrim('/');
    Expected<GlobPattern> pattern = GlobPattern::create(written);
    if (!pattern)
      return problem("--exclude '" + text + "': " + toString(pattern.takeError()));
    finder.excludePatterns.emplace_back(written, std::move(*pattern));
  }
  for (const std::string &path : paths)
    finder.addCommandLinePath(path);
  finder.addOtherFormatsAsSkipped();
  return std::move(finder.foundTests);
}

} // namespace tenon::driver
