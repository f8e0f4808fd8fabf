//===- CFrontend.cpp - C files to a sequential program --------------------===//

#include "tenon/C/Read/CFrontend.h"

#include "tenon/Support/Input.h"

#include "CElaborator.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon {

bool CFrontend::parse(StringRef path) {
  ErrorOr<std::unique_ptr<MemoryBuffer>> buffer = readInput(path);
  if (std::error_code error = buffer.getError()) {
    diagnostics.error(SMRange(), "cannot read '" + path + "': " + error.message());
    return false;
  }
  return parseBuffer(std::move(*buffer));
}

bool CFrontend::parseText(StringRef text, StringRef name) {
  return parseBuffer(MemoryBuffer::getMemBufferCopy(text, name));
}

void CFrontend::provideHeader(StringRef text, StringRef path) {
  unsigned id = sources.AddNewSourceBuffer(MemoryBuffer::getMemBufferCopy(text, path), SMLoc());
  included[path.str()] = sources.getMemoryBuffer(id)->getBuffer();
}

std::optional<StringRef> CFrontend::findHeader(StringRef name, SMLoc place, HeaderSearch search) {
  StringRef includer = sources.getMemoryBuffer(sources.FindBufferContainingLoc(place))->getBufferIdentifier();
  SmallVector<StringRef> searched(folders.begin(), folders.end());
  // Compilers ignore the `-I` of their own folder, for whose standard headers Tenon's stand.
  if (search == HeaderSearch::OnlyFolders)
    erase_if(searched, [](StringRef folder) { return sys::fs::equivalent(folder, "/usr/include"); });
  else
    searched.insert(search == HeaderSearch::BesideFirst ? searched.begin() : searched.end(),
                    sys::path::parent_path(includer));
  if (homeFolder && search != HeaderSearch::OnlyFolders)
    searched.push_back(*homeFolder);
  for (StringRef folder : searched) {
    SmallString<128> path(sys::path::is_absolute(name) ? "" : folder);
    sys::path::append(path, name);
    // `patch` refuses paths with `..`, but behind a link they may lead elsewhere without it.
    if (SmallString<128> direct = path; sys::path::remove_dots(direct, true) && sys::fs::equivalent(direct, path))
      path = direct;
    for (const auto &[known, text] : included)
      if (known == path || sys::fs::equivalent(known, path))
        return text;
    if (onHeaderLookup)
      onHeaderLookup(path);
    if (auto provided = included.find(std::string(path)); provided != included.end())
      return provided->second; // The caller has just provided it.
    if (!sys::fs::is_regular_file(path))
      continue;
    if (auto buffer = readInput(path); buffer && !(*buffer)->getBuffer().contains('\0')) {
      provideHeader((*buffer)->getBuffer(), path);
      return included[std::string(path)];
    }
    break; // A compiler would not take another header of this name instead.
  }
  return std::nullopt;
}

bool CFrontend::parseBuffer(std::unique_ptr<MemoryBuffer> buffer) {
  unsigned errors = diagnostics.errorCount();
  unsigned id = sources.AddNewSourceBuffer(std::move(buffer), SMLoc());
  auto header = [this](StringRef name, SMLoc place, HeaderSearch search) { return findHeader(name, place, search); };
  parsed.push_back(parseC(sources, id, {macros, header, &followed.emplace_back()}, context, diagnostics));
  return diagnostics.errorCount() == errors;
}

const seq::Program *CFrontend::analyze(bool isMath) {
  analyzed = std::make_unique<seq::Program>();
  analyzed->usesUnboundedIntegers = isMath;
  analyzed->isWarningAllowed = [this](Warning kind, SMRange place) { return diagnostics.allows(kind, place); };
  for (const ast::CFile &file : parsed) {
    StringRef text = sources.getMemoryBuffer(file.bufferId)->getBuffer();
    analyzed->files.emplace_back(SMLoc::getFromPointer(text.begin()), SMLoc::getFromPointer(text.end()));
  }
  analyzed->hasThreads = any_of(parsed, std::mem_fn(&ast::CFile::hasThreads));
  analyzed->startsThreads = any_of(parsed, std::mem_fn(&ast::CFile::startsThreads));
  size_t mark = diagnostics.all().size();
  seq::CElaborator(*analyzed, diagnostics).run(parsed, arguments);
  if (any_of(parsed, [](const ast::CFile &file) { return file.hasSyntaxErrors; })) {
    // Parts are missing. What is outside of the subset is so whatever they say; other mistakes may come from that.
    for (const Diagnostic &diagnostic : diagnostics.takeSince(mark))
      if (diagnostic.cause == ErrorCause::OutsideSubset)
        diagnostics.add(diagnostic);
    return nullptr;
  }
  return diagnostics.hasErrors() ? nullptr : analyzed.get();
}

} // namespace tenon
