//===- Archive.cpp - The files in a ZIP archive ---------------------------===//

#include "SavedFiles.h"

#include "tenon/Support/Characters.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"

#include <minizip/unzip.h>

using namespace llvm;

namespace tenon {

namespace {

/// What may be unpacked from an archive, with all archives in it.
struct Allowance {
  int64_t bytes, files;
};
constexpr Allowance OfExport{512 << 20, 100'000}, OfStudent{32 << 20, 5'000};
constexpr unsigned MaxNesting = 3;

} // namespace

/// MiniZip reads an archive through these functions, so that an inner one need not be on the disk.
static zlib_filefunc64_def functionsToRead(FILE *stream) {
  zlib_filefunc64_def all{};
  all.opaque = stream;
  all.zopen64_file = [](void *file, const void *, int) { return file; };
  all.zclose_file = [](void *, void *file) { return fclose(static_cast<FILE *>(file)); };
  all.zerror_file = [](void *, void *file) { return ferror(static_cast<FILE *>(file)); };
  all.ztell64_file = [](void *, void *file) -> ZPOS64_T { return ftello(static_cast<FILE *>(file)); };
  all.zread_file = [](void *, void *file, void *buffer, unsigned long size) -> unsigned long {
    return fread(buffer, 1, size, static_cast<FILE *>(file));
  };
  all.zseek64_file = [](void *, void *file, ZPOS64_T offset, int origin) -> long {
    return fseeko(static_cast<FILE *>(file), off_t(offset), origin);
  };
  return all;
}

bool isArchiveName(StringRef path) {
  return path.ends_with_insensitive(".zip");
}

/// It lies below the archive, whatever dots and slashes the name has. It is empty for litter.
static std::string pathOfEntry(std::string path, StringRef name) {
  SmallVector<StringRef> parts;
  SplitString(name, parts, "/\\");
  erase_if(parts, [](StringRef part) { return part == "." || part == ".."; });
  return parts.empty() || any_of(parts, isLitter) ? "" : path.append("/" + canonicalName(join(parts, "/")));
}

static Error listArchive(const std::string &path, StringRef bytes, unsigned depth, Allowance limit, Allowance &outer,
                         std::vector<SavedFile> &files);

static Error readEntry(unzFile zip, const unz_file_info64 &entry, SavedFile &file, unsigned depth, Allowance &left,
                       std::vector<SavedFile> &files) {
  bool isArchive = isArchiveName(file.path);
  if (isArchive && depth == MaxNesting)
    return problem("archives may be nested at most " + Twine(MaxNesting) + " deep");
  if (uint64_t most = isArchive ? OfStudent.bytes : MaxSavedBytes; entry.uncompressed_size > most)
    return problem("it is larger than " + Twine(most >> 20) + " MiB");
  if (entry.flag & 1 || unzOpenCurrentFile(zip) != UNZ_OK)
    return problem("it has a password, is damaged, or is packed with another method than Deflate");
  // No more than the declared size is unpacked.
  left.bytes -= int64_t(entry.uncompressed_size);
  std::string bytes(entry.uncompressed_size, 0);
  int count = bytes.empty() ? 0 : unzReadCurrentFile(zip, bytes.data(), unsigned(bytes.size()));
  if (unzCloseCurrentFile(zip) != UNZ_OK || count != int(bytes.size()))
    return problem("it is damaged");
  return isArchive ? listArchive(file.path, bytes, depth + 1, OfStudent, left, files)
                   : savedText(bytes).moveInto(file.text);
}

/// The work is charged to `outer` even if it fails.
static Error listArchive(const std::string &path, StringRef bytes, unsigned depth, Allowance limit, Allowance &outer,
                         std::vector<SavedFile> &files) {
  zlib_filefunc64_def functions = functionsToRead(fmemopen(const_cast<char *>(bytes.data()), bytes.size(), "r"));
  std::unique_ptr<void, int (*)(unzFile)> zip(unzOpen2_64("", &functions), unzClose);
  unz_global_info64 all{};
  if (!zip || unzGetGlobalInfo64(zip.get(), &all) != UNZ_OK)
    return problem("it is no ZIP archive, or is damaged");
  Allowance left = limit;
  std::vector<SavedFile> found;
  uint64_t done = 0;
  for (; done < all.number_entry && left.bytes >= 0 && --left.files >= 0; ++done) {
    unz_file_info64 entry{};
    std::array<char, 4096> name{};
    if ((done == 0 ? unzGoToFirstFile : unzGoToNextFile)(zip.get()) != UNZ_OK ||
        unzGetCurrentFileInfo64(zip.get(), &entry, name.data(), name.size() - 1, nullptr, 0, nullptr, 0) != UNZ_OK)
      break;
    SavedFile file{pathOfEntry(path, name.data()), int64_t(entry.dosDate), StringRef(name.data()).ends_with("/")};
    left.bytes -= int64_t(file.path.size());
    if (file.path.empty())
      continue;
    if (!file.isFolder && (isArchiveName(file.path) || isModelName(file.path) || file.path.ends_with(".aut")))
      file.problem = toString(readEntry(zip.get(), entry, file, depth, left, found));
    file.isFolder |= isArchiveName(file.path) && file.problem.empty();
    found.push_back(std::move(file));
  }
  outer = {outer.bytes - (limit.bytes - left.bytes), outer.files - (limit.files - left.files)};
  if (left.bytes < 0 || left.files < 0)
    return problem("it holds more than " + (left.bytes < 0 ? std::to_string(limit.bytes >> 20) + " MiB"
                                                           : std::to_string(limit.files) + " files"));
  if (done < all.number_entry)
    return problem("it is damaged");
  std::ranges::move(found, std::back_inserter(files));
  return Error::success();
}

Error readArchive(const std::string &path, bool isNamed, std::vector<SavedFile> &files) {
  noteInput(path);
  auto buffer = MemoryBuffer::getFile(path, /*IsText=*/false, /*RequiresNullTerminator=*/false);
  if (!buffer)
    return problem(buffer.getError().message());
  Allowance unused{};
  return listArchive(path, (*buffer)->getBuffer(), 1, isNamed ? OfExport : OfStudent, unused, files);
}

} // namespace tenon
