//===- ZipReader.cpp - The entries of a ZIP archive -----------------------===//

#include "ZipReader.h"

#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/ConvertUTF.h"
#include "llvm/Support/JSON.h"

#include <archive.h>
#include <archive_entry.h>
#include <iconv.h>

#include <array>
#include <clocale>

using namespace llvm;

namespace tenon {

/// Converts an entry's name to UTF-8. An archive does not declare its code page, so a name that is not UTF-8 is decoded
/// as code page 437, the ZIP default, which keeps distinct names distinct. A backslash after a non-ASCII byte may be
/// half of an East Asian character. It becomes a full-width backslash, since treating it as a separator could merge two
/// students.
static Expected<std::string> decodedZipName(std::string name) {
  if (json::isUTF8(name))
    return name;
  static auto *const converter = iconv_open("UTF-8", "CP437");
  std::string text(name.size() * UNI_MAX_UTF8_BYTES_PER_CODE_POINT, '\0');
  char *from = name.data(), *to = text.data();
  size_t unread = name.size(), unused = text.size();
  if (iconv(converter, &from, &unread, &to, &unused) != 0)
    return problem("its names are in code page 437, which this system's iconv lacks");
  text.resize(text.size() - unused);
  for (size_t at = 1; (at = text.find('\\', at)) != std::string::npos; ++at)
    if (!isASCII(text[at - 1]) && !StringRef(text).take_front(at).ends_with("＼"))
      text.replace(at, 1, "＼");
  return text;
}

ZipReader::ZipReader(StringRef all) : bytes(all), reader(archive_read_new(), archive_read_free) {
  if (!reader)
    report_bad_alloc_error("libarchive");
}

Expected<ZipReader> ZipReader::open(StringRef bytes) {
  ZipReader zip(bytes);
  // Use the seekable reader. The streaming one ignores the central directory, and would silently skip damaged entries.
  if (archive_read_support_format_zip_seekable(zip.reader.get()) != ARCHIVE_OK ||
      archive_read_open_memory(zip.reader.get(), bytes.data(), bytes.size()) != ARCHIVE_OK)
    return problem("it is no ZIP archive, or is empty, damaged or one part of a split archive");
  return zip;
}

Expected<std::optional<ZipEntry>> ZipReader::next() {
  // Switch to a UTF-8 locale, since libarchive converts names to the thread's locale and drops those that do not fit.
  static const locale_t utf8 = newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
  locale_t outer = uselocale(utf8);
  archive_entry *header = nullptr;
  int status = archive_read_next_header(reader.get(), &header);
  const char *name = status == ARCHIVE_OK || status == ARCHIVE_WARN ? archive_entry_pathname(header) : nullptr;
  uselocale(outer);
  if (status == ARCHIVE_EOF)
    return std::nullopt;
  // A truncated archive may end with the central directory of a nested archive, which libarchive would mistake for the
  // outer one. Detect that case by entry signatures that precede the first listed entry.
  constexpr StringRef EntrySignature = "PK\3\4";
  bool lacksEntries = archive_file_count(reader.get()) == 1 && bytes.starts_with(EntrySignature) &&
                      bytes.take_front(archive_filter_bytes(reader.get(), 0)).count(EntrySignature) > 1;
  if (!name || lacksEntries)
    return problem("it is damaged");
  Expected<std::string> decoded = decodedZipName(name);
  if (!decoded)
    return decoded.takeError();
  ZipEntry entry{.name = std::move(*decoded),
                 .isLink = archive_entry_filetype(header) == AE_IFLNK,
                 .hasPassword = archive_entry_is_encrypted(header) != 0,
                 .modificationTime = archive_entry_mtime(header)};
  entry.isFolder = entry.name.ends_with('/') || entry.name.ends_with('\\');
  return entry;
}

Expected<std::string> ZipReader::unpack(uint64_t most, int64_t &allowance) {
  int64_t begin = archive_filter_bytes(reader.get(), 0);
  std::string content;
  std::array<char, 16384> chunk;
  la_ssize_t count = 0;
  while (content.size() <= most && (count = archive_read_data(reader.get(), chunk.data(), chunk.size())) > 0)
    content.append(chunk.data(), count);
  allowance -= std::max(archive_filter_bytes(reader.get(), 0) - begin, static_cast<int64_t>(content.size()));
  if (content.size() > most)
    return problem("it is larger than " + Twine(most >> 20) + " MiB");
  if (count < 0) {
    const char *cause = archive_error_string(reader.get());
    return problem("it is damaged, or cannot be unpacked" + (cause ? " (" + StringRef(cause).trim().str() + ")" : ""));
  }
  return content;
}

} // namespace tenon
