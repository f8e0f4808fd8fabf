//===- ClassLayout.cpp - Assigns files to students ------------------------===//

#include "ClassLayout.h"

#include "AuthorNames.h"

#include "llvm/Support/Path.h"

#include <set>

using namespace llvm;

namespace tenon {

namespace {

/// An entry of a folder, with all files below it. An unpacked archive counts as a folder.
struct FolderEntry : NamedEntry {
  StringRef path;
  bool isFolder = false;
  ArrayRef<SavedFile> files = {};
};

/// The assignment of a folder's entries to students.
struct StudentAssignment {
  std::vector<StudentFiles> studentFiles;
  std::vector<FolderEntry> unassignedEntries;
  bool isMoodleOrCanvasExport = false;
};

/// A folder entry, and how its contents would be assigned to students if it were a section (a subgroup) of the class.
struct CandidateSection {
  FolderEntry entry;
  StudentAssignment assignmentOfContents;
};

} // namespace

bool mayBeSubmission(const SavedFile &file) {
  std::string extension = sys::path::extension(file.path).lower();
  return !file.isFolder && (file.isModel || is_contained({".zip", ".7z", ".rar", ".tar", ".tgz", ".gz"}, extension));
}

/// Sorts the files so that each folder's contents directly follow it, and removes duplicate paths. Among archive
/// entries with the same name the last wins, as it does when unpacking.
static void sortAsTree(std::vector<SavedFile> &files, Gradebook &book) {
  auto rank = [](char c) { return c == '/' ? 0 : uint8_t(c) + 1; };
  std::ranges::stable_sort(files, [&](const SavedFile &a, const SavedFile &b) {
    return std::ranges::lexicographical_compare(a.path, b.path, {}, rank, rank);
  });
  std::vector<SavedFile> kept;
  for (SavedFile &file : files) {
    if (!kept.empty() && kept.back().path == file.path) {
      if (mayBeSubmission(kept.back()) && (kept.back().text != file.text || !kept.back().readError.empty()))
        book.recordSkippedFile(file.path, "its archive has a later entry of the same name", /*mayBeSubmission=*/true);
      kept.pop_back();
    }
    kept.push_back(std::move(file));
  }
  files = std::move(kept);
}

/// Groups sorted files by the path component that starts at offset `common`. Their paths must agree up to that offset,
/// or end before it.
static std::vector<FolderEntry> entriesOf(ArrayRef<SavedFile> files, size_t common) {
  std::vector<FolderEntry> entries;
  files = files.drop_while([&](const SavedFile &file) { return file.path.size() < common; });
  while (!files.empty()) {
    FolderEntry &entry = entries.emplace_back();
    entry.path = StringRef(files.front().path).take_front(files.front().path.find('/', common));
    entry.name = entry.path.drop_front(common);
    entry.files = files.take_while([&](const SavedFile &file) {
      StringRef rest = file.path;
      return rest.consume_front(entry.path) && (rest.empty() || rest.front() == '/');
    });
    entry.isFolder = entry.files.back().isFolder || entry.files.back().path != entry.path;
    entry.isFile = !entry.isFolder || isArchiveName(entry.name);
    entry.mayBeSubmission = any_of(entry.files, mayBeSubmission);
    entry.definesSystem = any_of(entry.files, std::mem_fn(&SavedFile::definesSystem));
    files = files.drop_front(entry.files.size());
  }
  return entries;
}

static std::vector<FolderEntry> entriesOf(const FolderEntry &folder) {
  return entriesOf(folder.files, folder.path.size() + 1);
}

static std::vector<std::optional<FileOwner>> ownersOf(ArrayRef<FolderEntry> entries) {
  return exportedOwners(std::vector<NamedEntry>(entries.begin(), entries.end()));
}

/// Returns true for a hidden entry (`.name`) that contains no submission. A hidden entry with a model may belong to a
/// student whose name begins with a dot.
static bool isHiddenWithoutSubmission(const FolderEntry &entry) {
  return entry.name.starts_with(".") && entry.name != "." && entry.name != ".." && !entry.mayBeSubmission;
}

/// Assigns an entry to the student that it is named after. So `ada`, `ada.lts` and `ada.zip` in one folder belong to
/// `ada`.
static StudentFiles studentNamedAfterEntry(const FolderEntry &entry) {
  StringRef name = entry.isFile && !sys::path::stem(entry.name).empty() ? sys::path::stem(entry.name) : entry.name;
  std::string key = (entry.path.drop_back(entry.name.size()) + name).str();
  return {{FileOwner::Source::PlainFileName, key, name.str()}, entry.path.str(), entry.files};
}

/// Counts the distinct values of `member` among the owners that come from Moodle or Canvas names.
static size_t countDistinctExportOwners(ArrayRef<StudentFiles> shares, std::string FileOwner::*member) {
  std::set<StringRef> values;
  for (const StudentFiles &share : shares)
    if (share.owner.source != FileOwner::Source::PlainFileName)
      values.insert(share.owner.*member);
  return values.size();
}

static bool hasOwnerFromSource(ArrayRef<StudentFiles> shares, FileOwner::Source source) {
  return any_of(shares, [&](const StudentFiles &share) { return share.owner.source == source; });
}

/// Returns true if a folder holds only Moodle or Canvas submissions of several students, and so cannot belong to a
/// single student.
static bool holdsOnlyExportedFiles(const StudentAssignment &inner) {
  return countDistinctExportOwners(inner.studentFiles, &FileOwner::name) > 1 &&
         !hasOwnerFromSource(inner.studentFiles, FileOwner::Source::PlainFileName) &&
         none_of(inner.unassignedEntries, std::mem_fn(&FolderEntry::mayBeSubmission));
}

/// Returns true if a file defines the system, directly or through a chain of includes among `others`.
static bool definesOrIncludesSystem(const SavedFile &file, ArrayRef<SavedFile> others) {
  std::set<const SavedFile *> seen;
  for (SmallVector<const SavedFile *> pending{&file}; !pending.empty();) {
    const SavedFile *next = pending.pop_back_val();
    if (next->definesSystem)
      return true;
    for (const SavedFile &other : others)
      if (next->includes(sys::path::filename(other.path)) && seen.insert(&other).second)
        pending.push_back(&other);
  }
  return false;
}

/// Lists the solutions in a folder, which are the files that define the graded system. If no file does, the student may
/// have misnamed the system, so every model that no other file includes counts.
static FolderOfSolutions solutionsIn(const FolderEntry &folder, const StudentAssignment &inner) {
  auto isWhole = [&](const SavedFile &file) {
    StringRef name = sys::path::filename(file.path);
    return file.isModel && none_of(folder.files, [&](const SavedFile &other) { return other.includes(name); });
  };
  auto isSolution = [&](const SavedFile &file) { return folder.definesSystem ? file.definesSystem : isWhole(file); };
  auto isOtherModel = [&](const SavedFile &file) {
    return isWhole(file) && !definesOrIncludesSystem(file, folder.files);
  };
  FolderOfSolutions found{folder.name};
  std::set<StringRef> seen;
  for (const StudentFiles &share : inner.studentFiles)
    if (any_of(share.files, isSolution) && seen.insert(share.owner.studentKey).second)
      found.solutions.push_back(share.owner.name + " " + share.owner.id);
  for (const StudentFiles &share : inner.studentFiles)
    if (!seen.contains(share.owner.studentKey) && any_of(share.files, isOtherModel))
      found.otherModels.push_back(share.owner.name);
  return found;
}

static void mergeSectionAssignment(const StudentAssignment &inner, StudentAssignment &division) {
  append_range(division.studentFiles, inner.studentFiles);
  append_range(division.unassignedEntries, inner.unassignedEntries);
}

/// Assigns the entries without a Moodle or Canvas name to students. Each entry is either one student's work, or a
/// section of the class with an entry for each student.
static void assignPlainlyNamedEntries(ArrayRef<CandidateSection> entries, const Gradebook &book,
                                      StudentAssignment &division) {
  std::vector<const CandidateSection *> folders;
  std::vector<FolderOfSolutions> named;
  size_t loose = 0;
  for (const CandidateSection &one : entries) {
    const auto &[entry, inner] = one;
    if (entry.isFolder && entry.mayBeSubmission) {
      folders.push_back(&one);
      named.push_back(solutionsIn(entry, inner));
    } else if (division.isMoodleOrCanvasExport || isHiddenWithoutSubmission(entry)) {
      division.unassignedEntries.push_back(entry);
    } else {
      division.studentFiles.push_back(studentNamedAfterEntry(entry));
      loose += size_t(entry.definesSystem);
    }
  }
  std::vector<FolderRole> roles = rolesOfFolders(named, loose, {book.system, sys::path::stem(book.exercise)});
  for (auto [folder, role] : zip(folders, roles))
    if (role == FolderRole::ClassSection) {
      mergeSectionAssignment(folder->assignmentOfContents, division);
    } else {
      division.studentFiles.push_back(studentNamedAfterEntry(folder->entry));
      division.studentFiles.back().mayHaveSeveralAuthors =
          role == FolderRole::MaybeSeveralStudents ||
          any_of(folder->assignmentOfContents.studentFiles, std::mem_fn(&StudentFiles::mayHaveSeveralAuthors));
    }
}

/// Assigns the entries of a folder to students. The folder counts as a Moodle or Canvas export if the students with
/// export-style names outnumber the other possible submissions. In an export, subfolders that are also exports are
/// sections of the class, and a file without an export-style name belongs to no student.
static StudentAssignment assignEntriesToStudents(ArrayRef<FolderEntry> entries, const Gradebook &book, unsigned depth) {
  constexpr unsigned MaxSectionDepth = 8;
  StudentAssignment division;
  std::vector<CandidateSection> sections, others;
  std::vector<std::optional<FileOwner>> owners = ownersOf(entries);
  for (auto [entry, owner] : zip(entries, owners)) {
    if (owner) {
      division.studentFiles.push_back({*owner, entry.path.str(), entry.files});
      continue;
    }
    StudentAssignment inner = entry.isFolder && depth < MaxSectionDepth
                                  ? assignEntriesToStudents(entriesOf(entry), book, depth + 1)
                                  : StudentAssignment();
    // One Canvas-style file name is not enough to treat a subfolder as a class section, since a student could have
    // chosen that name.
    if (inner.isMoodleOrCanvasExport && (countDistinctExportOwners(inner.studentFiles, &FileOwner::name) > 1 ||
                                         hasOwnerFromSource(inner.studentFiles, FileOwner::Source::Moodle)))
      sections.push_back({entry, std::move(inner)});
    else
      others.push_back({entry, std::move(inner)});
  }
  std::vector<StudentFiles> all = division.studentFiles;
  for (const CandidateSection &section : sections)
    append_range(all, section.assignmentOfContents.studentFiles);
  size_t students = countDistinctExportOwners(all, &FileOwner::studentKey);
  size_t unnamed = count_if(others, [](const CandidateSection &other) { return other.entry.mayBeSubmission; });
  division.isMoodleOrCanvasExport = students >= sections.size() && students > unnamed;
  for (CandidateSection &section : sections)
    if (division.isMoodleOrCanvasExport || holdsOnlyExportedFiles(section.assignmentOfContents))
      mergeSectionAssignment(section.assignmentOfContents, division);
    else
      others.push_back(std::move(section));
  assignPlainlyNamedEntries(others, book, division);
  return division;
}

/// Returns true if a folder holds one student's work rather than a whole class. Such a folder has one main model, which
/// either includes all other models or is named after the graded system.
static bool isSingleStudentFolder(const FolderEntry &folder, StringRef system) {
  auto defines = std::mem_fn(&SavedFile::definesSystem);
  if (folder.name.trim('.').empty() || count_if(folder.files, defines) != 1)
    return false;
  const SavedFile &main = *find_if(folder.files, defines);
  auto parts = make_filter_range(folder.files, [&](const SavedFile &file) { return file.isModel && &file != &main; });
  if (sys::path::parent_path(main.path) != folder.path)
    return false;
  if (parts.empty())
    return sys::path::stem(main.path).equals_insensitive(system);
  return all_of(parts, [&](const SavedFile &part) {
    return any_of(folder.files, [&](const SavedFile &file) { return file.includes(sys::path::filename(part.path)); });
  });
}

/// Returns the only folder among the entries if it merely wraps the submissions of the whole class, and otherwise null.
/// A folder with other files next to it, such as a class list, qualifies only if it holds several solutions.
static const FolderEntry *findWrapperFolder(ArrayRef<FolderEntry> entries, StringRef system) {
  auto isWork = [](const FolderEntry &entry) {
    return entry.mayBeSubmission || (entry.isFolder && !isHiddenWithoutSubmission(entry));
  };
  if (count_if(entries, isWork) != 1 || any_of(ownersOf(entries), [](const auto &owner) { return owner.has_value(); }))
    return nullptr;
  const FolderEntry *folder = find_if(entries, isWork);
  bool isAlone = count_if(entries, std::not_fn(isHiddenWithoutSubmission)) == 1;
  bool wraps = isAlone ? !isSingleStudentFolder(*folder, system)
                       : count_if(folder->files, std::mem_fn(&SavedFile::definesSystem)) > 1;
  return folder->isFolder && wraps ? folder : nullptr;
}

std::vector<StudentFiles> assignFilesToStudents(std::vector<SavedFile> &files, Gradebook &book) {
  sortAsTree(files, book);
  std::vector<FolderEntry> entries = entriesOf(files, 0), strays;
  while (const FolderEntry *wrapper = findWrapperFolder(entries, book.system)) {
    copy_if(entries, std::back_inserter(strays), [&](const FolderEntry &entry) { return &entry != wrapper; });
    entries = entriesOf(*wrapper);
  }
  StudentAssignment division = assignEntriesToStudents(entries, book, 0);
  for (const FolderEntry &stray : concat<FolderEntry>(strays, division.unassignedEntries))
    for (const SavedFile &file : stray.files)
      if (!file.isFolder || stray.files.size() == 1)
        book.recordSkippedFile(file.path,
                               "its name tells no student" + (file.readError.empty() ? "" : ", and " + file.readError),
                               mayBeSubmission(file));
  return std::move(division.studentFiles);
}

} // namespace tenon
