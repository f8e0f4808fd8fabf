//===- SourceMap.cpp - From lines and columns to the user's text ----------===//

#include "SourceMap.h"

#include "tenon/Support/Input.h"

#include "llvm/IR/DebugInfoMetadata.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon::seq::bitcode {

std::string pathOf(const DIFile &file) {
  SmallString<128> path(file.getFilename());
  sys::path::make_absolute(file.getDirectory(), path);
  return std::string(path);
}

std::string SourceMap::canonicalPathOf(StringRef path) {
  if (std::string real = realPathOf(path); !real.empty())
    return real;
  // The file may not exist yet, as with an unsaved text in an editor.
  SmallString<128> absolute(path);
  (void)sys::fs::make_absolute(absolute);
  sys::path::remove_dots(absolute, /*remove_dot_dot=*/true);
  return std::string(absolute);
}

void SourceMap::add(StringRef path, StringRef text) {
  auto [entry, isNew] = files.try_emplace(canonicalPathOf(path));
  if (!isNew)
    return;
  // Reuse the built-in reader's buffer if it has one, so that the locations of both readers agree.
  for (unsigned id = 1; id <= sources.getNumBuffers(); ++id)
    if (const MemoryBuffer &read = *sources.getMemoryBuffer(id);
        read.getBuffer() == text && canonicalPathOf(read.getBufferIdentifier()) == entry->getKey()) {
      entry->second.bufferId = id;
      return;
    }
  std::string folder = canonicalPathOf(".") + "/";
  StringRef shown = entry->getKey();
  if (!shown.consume_front(folder) || sources.getNumBuffers() == 0)
    shown = path;
  entry->second.bufferId = sources.AddNewSourceBuffer(MemoryBuffer::getMemBufferCopy(text, shown), SMLoc());
}

SourceMap::File *SourceMap::fileOf(const DIFile *file) {
  if (!file)
    return nullptr;
  auto [entry, isNew] = fileOfDebugFile.try_emplace(file);
  if (isNew)
    if (auto found = files.find(canonicalPathOf(pathOf(*file))); found != files.end())
      entry->second = &found->second;
  return entry->second;
}

SMLoc SourceMap::locationAt(const File *file, unsigned line, unsigned column) {
  SMLoc start = file && line ? sources.FindLocForLineAndColumn(file->bufferId, line, 1) : SMLoc();
  if (!start.isValid())
    return start;
  const char *end = sources.getMemoryBuffer(file->bufferId)->getBufferEnd();
  StringRef text = StringRef(start.getPointer(), end - start.getPointer()).split('\n').first;
  return SMLoc::getFromPointer((column ? text.substr(column - 1) : text.ltrim()).data());
}

SMLoc SourceMap::locationAt(StringRef path, unsigned line, unsigned column) {
  auto found = files.find(canonicalPathOf(path));
  return found == files.end() ? SMLoc() : locationAt(&found->second, line, column);
}

SMRange SourceMap::startOfLine(const DIFile *file, unsigned line) {
  SMLoc start = locationAt(fileOf(file), line, 0);
  return {start, start};
}

SourceMap::PhraseLocation SourceMap::phraseLocationOf(const DILocation *location) {
  File *file = location ? fileOf(location->getFile()) : nullptr;
  SMLoc place = file ? locationAt(file, location->getLine(), location->getColumn()) : SMLoc();
  if (!place.isValid())
    return {};
  if (!file->phrases)
    file->phrases.emplace(sources.getMemoryBuffer(file->bufferId)->getBuffer());
  SourcePhrase found = file->phrases->phraseAtOrAfter(place.getPointer());
  StringRef phrase = found.text;
  if (found.isInControlHeader)
    conditionStarts.insert(phrase.begin());
  SMLoc end = SMLoc::getFromPointer(phrase.end());
  return {{SMLoc::getFromPointer(phrase.begin()), end},
          {SMLoc::getFromPointer(std::clamp(place.getPointer(), phrase.begin(), phrase.end())), end}};
}

} // namespace tenon::seq::bitcode
