//===- JoinedSource.cpp - A model and its includes as one text ------------===//

#include "tenon/Repair/Selection/JoinedSource.h"

#include "tenon/Repair/Edits/FileDiff.h"
#include "tenon/Repair/Edits/SourceEdit.h"
#include "tenon/Support/Input.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon {

/// Rewrites the path `name`, as written in `file`, so that it is relative to the main file. The front end has built the
/// path `file` from the main file's folder.
static std::string pathRelativeToMain(StringRef name, StringRef file, StringRef main) {
  StringRef home = sys::path::parent_path(main), folder = sys::path::parent_path(file);
  if (!home.empty() && isWithin(folder, home))
    folder = folder.substr(home.size()).ltrim('/');
  SmallString<128> path(sys::path::is_absolute(name) ? "" : folder);
  sys::path::append(path, name);
  return path.str().str();
}

JoinedSource::JoinedSource(const Frontend &frontend) {
  const SourceMgr &sources = frontend.sourceManager();
  std::vector<const ast::SourceFile *> parsed;
  StringSet<> realPaths;
  std::string word = "tenon";
  for (const ast::SourceFile &file : frontend.files()) {
    const MemoryBuffer &buffer = *sources.getMemoryBuffer(file.bufferId);
    StringRef path = buffer.getBufferIdentifier(), text = buffer.getBuffer();
    // Skip the library and files that were translated from another format, which have no editable source.
    if (&file != &frontend.files().back() &&
        (file.isLibrary || realPathOf(path).empty() || inputFormatOf(path, text) != InputFormat::Source))
      continue;
    parsed.push_back(&file);
    files.push_back({path.str(), text.str(), ""});
    realPaths.insert(realPathOf(path));
    while (text.contains(word + '#'))
      word += '#';
  }
  if (!hasIncludes()) {
    files.back().path = sources.getMemoryBuffer(sources.getMainFileID())->getBufferIdentifier();
    joinedText = files.back().text;
    return;
  }
  realPaths.erase("");
  unsigned marks = 0;
  auto newMark = [&] { return formatv("/*{0}#{1}*/", word, marks++).str(); };
  for (auto [file, source] : zip(files, parsed)) {
    StringRef text = sources.getMemoryBuffer(source->bufferId)->getBuffer();
    file.startMarker = formatv("\n{0}\n", newMark());
    std::vector<SourceEdit> edits{{0, 0, file.startMarker}};
    for (const ast::Definition *definition : source->definitions) {
      const auto *include = dyn_cast<ast::IncludeDefinition>(definition);
      const auto *import = dyn_cast<ast::ImportDefinition>(definition);
      if (!import && (!include || include->isLibrary))
        continue;
      const ast::Identifier &name = include ? include->file : import->file;
      bool isJoined = include && realPaths.contains(realPathOf(pathRelativeToMain(name.name, file.path, "")));
      SMRange range = isJoined ? definition->range : name.range;
      StringRef old(range.Start.getPointer(), range.End.getPointer() - range.Start.getPointer());
      std::string own = newMark();
      own += isJoined ? std::string(old.count('\n'), '\n')
                      : formatv("\"{0}\"", pathRelativeToMain(name.name, file.path, files.back().path)).str();
      edits.push_back({static_cast<size_t>(old.begin() - text.begin()), old.size(), own});
      file.rewrittenIncludes.emplace_back(own, old);
    }
    joinedText += applyEdits(text, edits);
  }
}

std::vector<std::string> JoinedSource::split(StringRef version) const {
  if (!hasIncludes())
    return {version.str()};
  std::vector<std::string> texts(files.size());
  for (auto [file, text] : zip(reverse(files), reverse(texts))) {
    size_t begin = version.rfind(file.startMarker);
    assert(begin != StringRef::npos && "a repair changes only definitions");
    StringRef rest = version.substr(begin + file.startMarker.size());
    version = version.take_front(begin);
    for (const auto &[own, old] : file.rewrittenIncludes) {
      assert(rest.contains(own) && "a repair changes no include and no import");
      auto [head, tail] = rest.split(own);
      (text += head) += old;
      rest = tail;
    }
    text = withLineEndsOf(file.text, (text + rest).str());
  }
  return texts;
}

std::vector<std::string> JoinedSource::changedIncludes(StringRef version) const {
  std::vector<std::string> paths;
  for (auto [file, text] : zip(drop_end(files), split(version)))
    if (text != file.text)
      paths.push_back(file.path);
  return paths;
}

std::string JoinedSource::diff(StringRef before, StringRef after) const {
  std::vector<std::string> old = split(before), changed = split(after);
  std::vector<FileChange> changes;
  changes.reserve(files.size());
  for (auto [file, first, second] : zip(files, old, changed))
    changes.push_back({file.path, first, second});
  return diffOfFiles(changes);
}

SourcePlace JoinedSource::placeOfLine(size_t line, StringRef version) const {
  if (!hasIncludes())
    return {.line = line};
  for (const File &file : reverse(files))
    if (size_t earlier = version.take_front(version.rfind(file.startMarker) + file.startMarker.size()).count('\n');
        earlier < line)
      return SourcePlace{{}, file.path, line - earlier, /*isIncluded=*/&file != &files.back()};
  return {.line = line};
}

void JoinedSource::splitResultIntoFiles(Answer &result, StringRef before) const {
  if (!hasIncludes())
    return;
  auto &report = std::get<RepairReport>(result.evidence);
  auto separateText = [&](auto &repair) {
    repair.diff = diff(before, repair.source);
    repair.source = mainFileTextOf(repair.source);
  };
  for (RepairReport::Alternative &alternative : report.alternatives) {
    for (unsigned &line : alternative.changedLines)
      line = placeOfLine(line, before).line;
    separateText(alternative);
  }
  if (!report.source.empty())
    separateText(report);
}

} // namespace tenon
