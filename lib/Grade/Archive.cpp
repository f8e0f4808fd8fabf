//===- Archive.cpp - The files in a ZIP archive ---------------------------===//

#include "SavedFiles.h"

#include "tenon/Support/Characters.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/ConvertUTF.h"
#include "llvm/Support/JSON.h"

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

/// MiniZip reads an archive through these functions, so that an inner one need not be on the disk.
struct MemoryStream {
  StringRef bytes;
  uint64_t position = 0;

  static MemoryStream &of(void *self) { return *static_cast<MemoryStream *>(self); }
  zlib_filefunc64_def functions() {
    zlib_filefunc64_def all{};
    all.opaque = this;
    all.zopen64_file = [](void *self, const void *, int) { return self; };
    all.zclose_file = all.zerror_file = [](void *, void *) { return 0; };
    all.ztell64_file = [](void *self, void *) -> ZPOS64_T { return of(self).position; };
    all.zread_file = [](void *self, void *, void *buffer, unsigned long size) -> unsigned long {
      StringRef part = of(self).bytes.substr(of(self).position, size);
      copy(part, static_cast<char *>(buffer));
      of(self).position += part.size();
      return part.size();
    };
    all.zseek64_file = [](void *self, void *, ZPOS64_T offset, int origin) -> long {
      auto &[bytes, position] = of(self);
      position = offset + (origin == ZLIB_FILEFUNC_SEEK_END   ? bytes.size()
                           : origin == ZLIB_FILEFUNC_SEEK_CUR ? position
                                                              : 0);
      return position > bytes.size() ? -1 : 0;
    };
    return all;
  }
};

} // namespace

bool isArchiveName(StringRef path) {
  return path.ends_with_insensitive(".zip");
}

std::string decodedName(StringRef name) {
  constexpr std::u32string_view Upper = U"ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐"
                                        U"└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■ ";
  static_assert(Upper.size() == 128);
  if (json::isUTF8(name))
    return canonicalName(name);
  std::vector<UTF32> wide;
  for (unsigned char byte : name.bytes())
    wide.push_back(byte < 128 ? byte : Upper[byte - 128]);
  std::string text;
  convertUTF32ToUTF8String(wide, text);
  return text;
}

/// It lies below the archive, whatever dots and slashes the name has. It is empty for litter.
static std::string pathOfEntry(std::string path, StringRef name) {
  SmallVector<StringRef> parts;
  SplitString(name, parts, "/\\");
  erase_if(parts, [](StringRef part) { return part == "." || part == ".."; });
  return parts.empty() || any_of(parts, isLitter) ? "" : path.append("/" + decodedName(join(parts, "/")));
}

/// No more than the declared size is unpacked.
static Expected<std::string> unpackEntry(unzFile zip, const unz_file_info64 &entry) {
  if (entry.flag & 1)
    return problem("it is protected by a password");
  if (unzOpenCurrentFile(zip) != UNZ_OK)
    return problem("it is damaged, or packed with another method than Deflate");
  std::string bytes(entry.uncompressed_size, 0);
  int count = bytes.empty() ? 0 : unzReadCurrentFile(zip, bytes.data(), unsigned(bytes.size()));
  if (unzCloseCurrentFile(zip) != UNZ_OK || count != int(bytes.size()))
    return problem("it is damaged");
  return bytes;
}

static Error listArchive(const std::string &path, StringRef bytes, unsigned depth, Allowance limit, Allowance &outer,
                         std::vector<SavedFile> &files);

static Error readEntry(unzFile zip, const unz_file_info64 &entry, SavedFile &file, unsigned depth, Allowance &left,
                       std::vector<SavedFile> &files) {
  constexpr unsigned TypeBits = 0170000, LinkType = 0120000;
  bool isArchive = isArchiveName(file.path);
  if ((entry.external_fa >> 16 & TypeBits) == LinkType)
    return problem("it is a link");
  if (isArchive && depth == MaxNesting)
    return problem("archives may be nested at most " + Twine(MaxNesting) + " deep");
  if (uint64_t most = isArchive ? OfStudent.bytes : MaxSavedBytes; entry.uncompressed_size > most)
    return problem("it is larger than " + Twine(most >> 20) + " MiB");
  left.bytes -= int64_t(entry.uncompressed_size);
  Expected<std::string> bytes = unpackEntry(zip, entry);
  if (!bytes)
    return bytes.takeError();
  file.isFolder = isArchive;
  return isArchive ? listArchive(file.path, *bytes, depth + 1, OfStudent, left, files)
                   : savedText(*bytes).moveInto(file.text);
}

/// The work is charged to `outer` even if it fails.
static Error listArchive(const std::string &path, StringRef bytes, unsigned depth, Allowance limit, Allowance &outer,
                         std::vector<SavedFile> &files) {
  MemoryStream stream{bytes};
  zlib_filefunc64_def functions = stream.functions();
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
    if (!file.isFolder && (isArchiveName(file.path) || isWorthReading(file.path)) && !file.path.empty())
      if (Error error = readEntry(zip.get(), entry, file, depth, left, found))
        file.fail(std::move(error));
    if (!file.path.empty())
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

Expected<std::vector<SavedFile>> readArchive(const std::string &path, bool isNamed) {
  noteInput(path);
  auto buffer = MemoryBuffer::getFile(path, /*IsText=*/false, /*RequiresNullTerminator=*/false);
  if (!buffer)
    return problem(buffer.getError().message());
  std::vector<SavedFile> files;
  Allowance unused{};
  if (Error error = listArchive(path, (*buffer)->getBuffer(), 1, isNamed ? OfExport : OfStudent, unused, files))
    return error;
  return files;
}

} // namespace tenon
