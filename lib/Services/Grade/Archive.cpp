//===- Archive.cpp - The files in a ZIP archive ---------------------------===//

#include "SavedFiles.h"
#include "ZipReader.h"

#include "tenon/Support/Characters.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

/// The limits on what is unpacked from an archive, including its nested archives.
struct UnpackLimits {
  int64_t bytes, files;
};
constexpr UnpackLimits ClassArchiveLimits{512 << 20, 100'000}, StudentArchiveLimits{32 << 20, 5'000};
constexpr unsigned MaxArchiveNesting = 3;

} // namespace

bool isArchiveName(StringRef path) {
  return path.ends_with_insensitive(".zip");
}

/// Converts an archive entry to a SavedFile. The path always lies below the archive, even if the entry's name has `..`
/// or a leading slash. An entry in a junk folder, such as `__MACOSX`, gets the path of that folder.
static SavedFile fileOfEntry(const std::string &archive, const ZipEntry &entry) {
  SmallVector<StringRef> parts;
  SplitString(entry.name, parts, "/\\");
  erase_if(parts, [](StringRef part) { return part == "." || part == ".."; });
  if (parts.empty() && !entry.isFolder)
    parts.push_back("unnamed");
  SavedFile file{archive, entry.modificationTime, entry.isFolder};
  for (StringRef part : parts) {
    file.path += "/" + canonicalName(part);
    file.isJunk = isJunk(part);
    if (file.isJunk)
      break;
  }
  return file;
}

static Error listArchive(const std::string &path, StringRef bytes, unsigned depth, UnpackLimits limit,
                         UnpackLimits &outer, std::vector<SavedFile> &files);

static Error readEntry(ZipReader &zip, const ZipEntry &entry, SavedFile &file, unsigned depth, UnpackLimits &left,
                       std::vector<SavedFile> &files) {
  bool isArchive = isArchiveName(file.path);
  if (isArchive && depth == MaxArchiveNesting)
    return problem("archives may be nested at most " + Twine(MaxArchiveNesting) + " deep");
  if (entry.isLink)
    return problem("it is a link");
  if (entry.hasPassword)
    return problem("it has a password");
  Expected<std::string> bytes = zip.unpack(isArchive ? StudentArchiveLimits.bytes : MaxSubmittedFileBytes, left.bytes);
  if (!bytes)
    return bytes.takeError();
  return isArchive ? listArchive(file.path, *bytes, depth + 1, StudentArchiveLimits, left, files)
                   : decodeSavedText(*bytes).moveInto(file.text);
}

/// Appends the entries of an archive to `found`. Stops without an error once `left` has no bytes or files remaining.
static Error listEntries(const std::string &path, StringRef bytes, unsigned depth, UnpackLimits &left,
                         std::vector<SavedFile> &found) {
  Expected<ZipReader> zip = ZipReader::open(bytes);
  if (!zip)
    return zip.takeError();
  while (left.bytes >= 0) {
    std::optional<ZipEntry> entry;
    if (Error error = zip->next().moveInto(entry))
      return error;
    if (!entry || --left.files < 0)
      break;
    SavedFile file = fileOfEntry(path, *entry);
    left.bytes -= int64_t(file.path.size());
    if (!file.isFolder && !file.isJunk &&
        (isArchiveName(file.path) || hasPossibleModelExtension(file.path) || file.path.ends_with(".aut")))
      file.readError = toString(readEntry(*zip, *entry, file, depth, left, found));
    file.isFolder |= isArchiveName(file.path) && file.readError.empty();
    found.push_back(std::move(file));
  }
  return Error::success();
}

/// Appends an archive's entries to `files`, or fails if they exceed `limit`. The bytes and files consumed are
/// subtracted from `outer`, the enclosing archive's remaining limits, even on failure.
static Error listArchive(const std::string &path, StringRef bytes, unsigned depth, UnpackLimits limit,
                         UnpackLimits &outer, std::vector<SavedFile> &files) {
  UnpackLimits left = limit;
  std::vector<SavedFile> found;
  Error error = listEntries(path, bytes, depth, left, found);
  outer = {outer.bytes - (limit.bytes - left.bytes), outer.files - (limit.files - left.files)};
  if (error)
    return error;
  if (left.bytes < 0 || left.files < 0)
    return problem("it holds more than " + (left.bytes < 0 ? std::to_string(limit.bytes >> 20) + " MiB"
                                                           : std::to_string(limit.files) + " files"));
  std::ranges::move(found, std::back_inserter(files));
  return Error::success();
}

Error readArchive(const std::string &path, bool isNamed, std::vector<SavedFile> &files) {
  recordInputFile(path);
  auto buffer = MemoryBuffer::getFile(path, /*IsText=*/false, /*RequiresNullTerminator=*/false);
  if (!buffer)
    return problem(buffer.getError().message());
  UnpackLimits unused{};
  return listArchive(path, (*buffer)->getBuffer(), 1, isNamed ? ClassArchiveLimits : StudentArchiveLimits, unused,
                     files);
}

} // namespace tenon
