//===- LogInput.cpp - The text of a log, as it arrives --------------------===//

#include "LogInput.h"

#include "tenon/Support/Host/Files.h"
#include "tenon/Support/Tuning.h"

#include <zlib.h>

using namespace llvm;

namespace tenon::logs {

/// The state of gzip decompression. libarchive cannot replace zlib here: it checks neither the checksum nor the bytes
/// after the last member, and it blocks until a pipe has delivered 64 KiB.
struct LogInput::Gzip {
  Gzip() {
    constexpr int WithGzipHeader = 16;
    if (inflateInit2(&stream, MAX_WBITS + WithGzipHeader) != Z_OK)
      report_bad_alloc_error("zlib");
  }
  ~Gzip() { inflateEnd(&stream); }

  z_stream stream{};
  bool isBetweenMembers = true; ///< A file may have several gzip members, as after `cat a.gz b.gz`.
  bool mayHavePendingOutput = false;
  bool isPadded = false; ///< True if zeros followed a member, as tapes and `dd` add them. Only zeros may follow then.
};

/// The magic bytes of gzip. Its earliest versions wrote a different second byte.
static constexpr StringRef GzipMagic = "\x1f\x8b", OldGzipMagic = "\x1f\x9e";

static bool beginsLikeGzip(StringRef bytes) {
  return bytes.starts_with(GzipMagic) || bytes.starts_with(OldGzipMagic);
}

LogInput::LogInput(const LogSource &log, const Budget *limits)
    : isPipe(!log.text && (log.name == "-" || !sys::fs::is_regular_file(log.name))), source(log), budget(limits) {}

LogInput::~LogInput() {
  close();
}

void LogInput::close() {
  if (file != sys::fs::kInvalidFile && source.name != "-")
    std::ignore = sys::fs::closeFile(file);
  file = sys::fs::kInvalidFile;
}

void LogInput::fail(const Twine &reason) {
  if (!failure)
    failure = {PlacedDiagnostic::Error, ("cannot read '" + source.name + "': " + reason).str(), source.name};
}

bool LogInput::isWithinBudget() {
  if (Budget::Limit limit = budget ? budget->exceeded() : Budget::Limit::None; limit != Budget::Limit::None)
    failure = {PlacedDiagnostic::Undecided, budget->describe(limit)};
  return !failure;
}

bool LogInput::readRaw() {
  if (isAtEnd || failure)
    return false;
  size_t kept = rawBytes.size(), count = 0;
  if (source.text) {
    rawBytes += source.text->substr(bytesRead, tuning::LogReadBlockBytes);
    count = rawBytes.size() - kept;
  } else {
    if (source.name == "-")
      file = sys::fs::getStdinHandle();
    else if (file == sys::fs::kInvalidFile)
      if (Error error = sys::fs::openNativeFileForRead(source.name).moveInto(file))
        fail(toString(std::move(error)));
    while (isPipe && !failure && !waitForInput(file, tuning::LogPipePollMilliseconds))
      isWithinBudget();
    if (failure)
      return false;
    rawBytes.resize(kept + tuning::LogReadBlockBytes);
    if (Error error = sys::fs::readNativeFile(file, {&rawBytes[kept], tuning::LogReadBlockBytes}).moveInto(count))
      fail(toString(std::move(error)));
    rawBytes.resize(kept + count);
  }
  bytesRead += count;
  isAtEnd = count == 0;
  if (isAtEnd)
    close();
  return !isAtEnd;
}

bool LogInput::detectCompression() {
  struct CompressionFormat {
    StringRef magic, name, unpackCommand;
  };
  static constexpr CompressionFormat Others[] = {
      {"\x28\xb5\x2f\xfd", "zstd", "zstd -dc"}, {"\xfd\x37zX", "xz", "xz -dc"},       {"BZh", "bzip2", "bzip2 -dc"},
      {"\x04\x22\x4d\x18", "lz4", "lz4 -dc"},   {"\x1f\x9d", "compress", "gzip -dc"}, {"\x1f\x1e", "pack", "gzip -dc"},
      {"\x1f\xa0", "LZH", "gzip -dc"},          {"PK\x03\x04", "ZIP", "unzip -p"}};
  constexpr size_t MaxMagicLength = 4;
  while (rawBytes.size() < MaxMagicLength && !rawBytes.ends_with('\n'))
    if (!readRaw())
      break;
  if (beginsLikeGzip(rawBytes))
    gzip = std::make_unique<Gzip>();
  for (const CompressionFormat &other : Others)
    if (StringRef(rawBytes).starts_with(other.magic))
      fail("it is packed with " + other.name + "; unpack it, or pipe it from `" + other.unpackCommand + "`");
  return !failure;
}

/// Consumes any padding after a gzip member, and returns true if another member begins.
bool LogInput::beginGzipMember() {
  gzip->isPadded |= rawBytes.front() == '\0';
  if (gzip->isPadded && rawBytes.find_first_not_of('\0') == std::string::npos) {
    rawBytes.clear();
    return false;
  }
  if (rawBytes.size() < GzipMagic.size())
    readRaw();
  if (gzip->isPadded || !beginsLikeGzip(rawBytes)) {
    fail("it is packed with gzip, but other bytes follow its end");
    return false;
  }
  rawBytes.replace(0, GzipMagic.size(), GzipMagic);
  inflateReset(&gzip->stream);
  return true;
}

void LogInput::readDecompressed() {
  if (bytesRead == 0 && !detectCompression())
    return;
  if (rawBytes.empty() && !(gzip && gzip->mayHavePendingOutput) && !readRaw()) {
    if (gzip && !gzip->isBetweenMembers)
      fail("it is packed with gzip, and its end is missing");
    return;
  }
  if (!gzip) {
    std::swap(decompressed, rawBytes);
    return;
  }
  if (gzip->isBetweenMembers && !beginGzipMember())
    return;
  z_stream &stream = gzip->stream;
  decompressed.resize(tuning::LogReadBlockBytes);
  stream.next_in = reinterpret_cast<Bytef *>(rawBytes.data());
  stream.avail_in = rawBytes.size();
  stream.next_out = reinterpret_cast<Bytef *>(decompressed.data());
  stream.avail_out = tuning::LogReadBlockBytes;
  int status = inflate(&stream, Z_NO_FLUSH);
  rawBytes.erase(0, rawBytes.size() - stream.avail_in);
  decompressed.resize(decompressed.size() - stream.avail_out);
  gzip->isBetweenMembers = status == Z_STREAM_END;
  gzip->mayHavePendingOutput = stream.avail_out == 0 && !gzip->isBetweenMembers;
  if (status != Z_OK && status != Z_STREAM_END && status != Z_BUF_ERROR)
    fail("it is packed with gzip, and is damaged");
}

/// Converts CR to LF in the new text if the log's lines end in CR alone, as on some serial consoles.
void LogInput::normalizeLineEnds(size_t from) {
  if (lineEnd == 0) {
    from -= from != 0 ? 1 : 0;
    StringRef added = StringRef(buffer).substr(from);
    lineEnd = added.contains('\n') ? '\n' : added.rtrim('\r').contains('\r') ? '\r' : '\0';
  }
  if (lineEnd == '\r')
    std::replace(buffer.data() + from, buffer.data() + buffer.size(), '\r', '\n');
}

bool LogInput::readMore() {
  constexpr size_t MaxRecordBytes = size_t(64) << 20;
  if (text().size() > MaxRecordBytes)
    fail("what begins in line " + Twine(line) + " is longer than 64 MiB");
  if (failure || isAtEnd || !isWithinBudget())
    return false;
  readDecompressed();
  if (failure)
    return false;
  if (!isPipe || !keepsWholeText || textOffset > tuning::RewindablePipeBytes) {
    buffer.erase(0, std::exchange(textOffset, 0));
    keepsWholeText = false;
  }
  size_t old = buffer.size();
  if (std::error_code error = decoder.decode(decompressed, isAtEnd, buffer))
    fail(error.message());
  decompressed.clear();
  normalizeLineEnds(old);
  return !failure && (!isAtEnd || buffer.size() != old);
}

size_t LogInput::endOfLine(size_t position) {
  for (; readThrough(position); position = text().size())
    if (size_t end = text().find('\n', position); end != StringRef::npos)
      return end + 1;
  return text().size();
}

void LogInput::consume(size_t count) {
  StringRef dropped = text().take_front(count);
  size_t breaks = dropped.contains('\n') ? dropped.count('\n') : 0;
  line += breaks;
  column = breaks == 0 ? column + count : count - dropped.rfind('\n');
  textOffset += count;
}

bool LogInput::canReadLineNow() {
  while (isPipe && file != sys::fs::kInvalidFile && !text().ltrim(" \t\r\n,").contains('\n')) {
    if (rawBytes.empty() && !(gzip && gzip->mayHavePendingOutput) && !waitForInput(file, 0))
      return false;
    if (!readMore())
      break;
  }
  return true;
}

void LogInput::rewind() {
  textOffset = 0;
  line = column = 1;
  if (isPipe)
    return;
  close();
  bytesRead = 0;
  for (std::string *stage : {&rawBytes, &decompressed, &buffer})
    stage->clear();
  gzip.reset();
  decoder = TextDecoder(Decoding::Lenient);
  failure.reset();
  isAtEnd = false;
}

} // namespace tenon::logs
