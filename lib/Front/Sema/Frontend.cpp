//===- Frontend.cpp - Files to a model ------------------------------------===//

#include "tenon/Front/Sema/Frontend.h"

#include "LibraryCalls.h"
#include "Misreadings.h"

#include "tenon/Front/Syntax/Benchmark.h"
#include "tenon/Front/Syntax/Parser.h"
#include "tenon/Support/Activity.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Input.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon {

/// The name under which a file is remembered, so that it is read once.
static std::string identityOf(StringRef path) {
  SmallString<128> real;
  if (sys::fs::real_path(path, real)) {
    // A file that only the overlay has can be named in several ways, too.
    real = path;
    sys::path::remove_dots(real, /*remove_dot_dot=*/true);
  }
  return real.str().str();
}

bool Frontend::parse(StringRef path) {
  if (sys::fs::is_directory(path)) {
    diagnostics.error(SMRange(), "cannot read '" + path + "': it is a directory");
    return false;
  }
  ErrorOr<std::unique_ptr<MemoryBuffer>> buffer = path == "-" ? readInput(path) : read(path);
  if (std::error_code error = buffer.getError()) {
    diagnostics.error(SMRange(), "cannot read '" + path + "': " + error.message());
    return false;
  }
  std::string identity = identityOf(path);
  if (is_contained(visited, identity))
    return true;
  visited.push_back(identity);
  return parseBuffer(std::move(*buffer));
}

bool Frontend::parseText(StringRef text, StringRef name) {
  visited.push_back(identityOf(name));
  return parseSourceBuffer(MemoryBuffer::getMemBufferCopy(text, name));
}

bool Frontend::parseBuffer(std::unique_ptr<MemoryBuffer> buffer) {
  Activity activity("reading");
  std::string path = buffer->getBufferIdentifier().str();
  InputFormat format = inputFormatOf(path, buffer->getBuffer());
  if (format == InputFormat::Source)
    return parseSourceBuffer(std::move(buffer));
  unsigned id = sources.AddNewSourceBuffer(std::move(buffer), SMLoc());
  if (isAutomaton(format)) {
    lastFormat = format;
    addAutomaton(id);
    return true;
  }
  std::optional<BenchmarkTranslation> translation = translateBenchmark(sources, id, diagnostics);
  if (translation) {
    origins.emplace_back(sources.getNumBuffers() + 1, std::move(translation->origins)); // That of the source below.
  }
  bool isGood =
      translation && parseSourceBuffer(MemoryBuffer::getMemBufferCopy(translation->source, "<" + path + " as source>"));
  lastFormat = format;
  return isGood;
}

const MemoryBuffer *Frontend::benchmarkOf(SMLoc place) const {
  // A translation comes right behind its benchmark.
  unsigned id = sources.FindBufferContainingLoc(place);
  return is_contained(make_first_range(origins), id) ? sources.getMemoryBuffer(id - 1) : nullptr;
}

/// What a place in a translation was made from.
SMRange Frontend::originOf(SMLoc place) const {
  unsigned id = sources.FindBufferContainingLoc(place);
  auto found = find_if(origins, [&](const auto &entry) { return entry.first == id; });
  if (id == 0 || found == origins.end())
    return {};
  auto offset = static_cast<size_t>(place.getPointer() - sources.getMemoryBuffer(id)->getBufferStart());
  auto behind = partition_point(found->second, [&](const auto &part) { return part.first <= offset; });
  return behind == found->second.begin() ? SMRange() : std::prev(behind)->second;
}

DiagnosticEngine &Frontend::diagnosticEngine() {
  auto isTranslated = [this](const Diagnostic &diagnostic) {
    return diagnostic.range.isValid() && originOf(diagnostic.range.Start).isValid();
  };
  if (origins.empty() || none_of(diagnostics.all(), isTranslated))
    return diagnostics;
  for (Diagnostic &diagnostic : diagnostics.takeSince(0)) {
    if (isTranslated(diagnostic)) {
      diagnostic.note(diagnostic.range,
                      "in its translation" + optionAdvice(", which 'tenon lts FILE --emit fsp' prints"));
      diagnostic.range = originOf(diagnostic.range.Start);
    }
    diagnostics.add(diagnostic);
  }
  return diagnostics;
}

/// The file becomes an import of itself, whose place has no extent.
void Frontend::addAutomaton(unsigned id) {
  const MemoryBuffer *buffer = sources.getMemoryBuffer(id);
  SMLoc begin = SMLoc::getFromPointer(buffer->getBufferStart());
  SMRange range(begin, begin);
  SmallString<128> path = buffer->getBufferIdentifier();
  std::string base = processNameFor(path), name = base;
  auto isTaken = [&] {
    return any_of(parsed, [&](const ast::SourceFile &file) {
      return any_of(file.definitions, [&](const ast::Definition *other) { return other->name.name == name; });
    });
  };
  for (unsigned i = 2; isTaken(); ++i)
    name = base + "_" + std::to_string(i);
  sys::fs::make_absolute(path);
  automata[path.str().str()] = id;
  ast::Identifier process{context.copy(StringRef(name)), range}, file{context.copy(path.str()), range};
  parsed.push_back({id, {context.create<ast::ImportDefinition>(range, process, file)}, {}});
}

bool Frontend::parseSourceBuffer(std::unique_ptr<MemoryBuffer> buffer) {
  unsigned errors = diagnostics.errorCount();
  unsigned id = sources.AddNewSourceBuffer(std::move(buffer), SMLoc());
  ast::SourceFile file = parseSource(sources, id, context, diagnostics);
  for (const ast::Definition *definition : file.definitions)
    if (const auto *inclusion = dyn_cast<ast::IncludeDefinition>(definition))
      include(*inclusion, id);
  bool empty = file.definitions.empty() && file.comments.empty();
  parsed.push_back(std::move(file));
  removeShadowedPrimitives(parsed);
  lastFormat = InputFormat::Source;
  if (empty && diagnostics.errorCount() == errors)
    diagnostics.error(SMRange(),
                      "'" + sources.getMemoryBuffer(id)->getBufferIdentifier() + "' is empty: it has no definitions");
  return diagnostics.errorCount() == errors;
}

ErrorOr<std::unique_ptr<MemoryBuffer>> Frontend::read(StringRef path) const {
  if (overlay)
    if (std::optional<std::string> text = overlay(path))
      return MemoryBuffer::getMemBufferCopy(*text, path);
  return readInput(path == "-" ? "./-" : path); // Only the command line can name standard input.
}

/// A file of the library as a buffer called `<name>`; null, with an error, if there is none of this name.
static std::unique_ptr<MemoryBuffer> libraryFile(const ast::Identifier &file, DiagnosticEngine &diagnostics) {
  static const std::map<StringRef, StringRef> Library = {
#include "tenon/Config/Library.inc"
  };
  if (auto found = Library.find(file.name); found != Library.end())
    return MemoryBuffer::getMemBufferCopy(found->second, "<" + file.name + ">");
  diagnostics.error(file.range, "the library has no <" + file.name + ">")
      .note("it has <" + join(make_first_range(Library), ">, <") +
            ">; the name of a file of your own stands in quotes");
  return nullptr;
}

void Frontend::include(const ast::IncludeDefinition &definition, unsigned includerId) {
  if (definition.isLibrary) {
    std::unique_ptr<MemoryBuffer> buffer = libraryFile(definition.file, diagnostics);
    if (!buffer || is_contained(visited, buffer->getBufferIdentifier()))
      return;
    visited.push_back(buffer->getBufferIdentifier().str());
    parseSourceBuffer(std::move(buffer));
    parsed.back().isLibrary = true;
    return;
  }
  SmallString<128> path = sys::path::parent_path(sources.getMemoryBuffer(includerId)->getBufferIdentifier());
  if (sys::path::is_absolute(definition.file.name))
    path = definition.file.name;
  else
    sys::path::append(path, definition.file.name);
  std::string identity = identityOf(path);
  if (is_contained(visited, identity))
    return;
  ErrorOr<std::unique_ptr<MemoryBuffer>> buffer = read(path);
  if (std::error_code error = buffer.getError()) {
    diagnostics.warning(Warning::MissingInclude, definition.file.range,
                        "cannot read '" + path + "': " + error.message() + "; the model lacks its text");
    return;
  }
  visited.push_back(identity);
  parseBuffer(std::move(*buffer));
}

/// Nothing of this analysis reaches those who have watched the first one.
static std::unique_ptr<Model> analyzeChanged(ArrayRef<const ast::SourceFile *> files, SemaOptions options,
                                             function_ref<void(SemaOptions &)> change, DiagnosticEngine &diagnostics) {
  options.values = nullptr;
  options.labels = nullptr;
  options.afterPass = nullptr;
  options.meanings = nullptr;
  change(options);
  return analyze(files, options, diagnostics);
}

const Model *Frontend::analyze(SemaOptions options) {
  Activity activity("analyzing", &sources);
  if (diagnostics.hasErrors())
    return nullptr;
  std::vector<const ast::SourceFile *> list;
  bool anything = false;
  for (const ast::SourceFile &file : parsed) {
    list.push_back(&file);
    anything |= !file.definitions.empty();
  }
  refuseSkippedOrMisreadText(list, options.language.ltsa, diagnostics);
  if (diagnostics.hasErrors())
    return nullptr;
  if (!anything) {
    diagnostics.error(SMRange(), "there are no definitions to analyze, only comments");
    return nullptr;
  }
  if (!options.readFile)
    options.readFile = [this](StringRef path) -> ErrorOr<std::string> {
      if (auto file = automata.find(path.str()); file != automata.end())
        return sources.getMemoryBuffer(file->second)->getBuffer().str();
      ErrorOr<std::unique_ptr<MemoryBuffer>> buffer = read(path);
      if (std::error_code error = buffer.getError())
        return error;
      return (*buffer)->getBuffer().str();
    };
  analyzed = tenon::analyze(list, options, diagnostics);
  if (analyzed) {
    addImports();
    analyzed->analyzeAgain = [list, options](function_ref<void(SemaOptions &)> change, DiagnosticEngine &others) {
      return analyzeChanged(list, options, change, others);
    };
  }
  analyzedWith = std::move(options);
  return analyzed.get();
}

bool Frontend::expandLabels(StringRef list, StringRef origin, std::vector<std::string> &labels) {
  auto files = to_vector(map_range(parsed, [](const ast::SourceFile &file) { return &file; }));
  StringSet<> sets;
  for (const ast::SourceFile *file : files)
    for (const ast::Definition *definition : make_filter_range(file->definitions, IsaPred<ast::SetDefinition>))
      sets.insert(definition->name.name);
  unsigned id = sources.AddNewSourceBuffer(MemoryBuffer::getMemBufferCopy(list, origin), SMLoc());
  const ast::LabelSet *set = parseLabels(
      sources, id, [&](StringRef word) { return sets.contains(word); }, context, diagnostics);
  SemaOptions options = analyzedWith;
  options.labels = std::make_shared<LabelTable>();
  std::vector<LabelId> found;
  if (!set || !expandSetAfter(files, *set, options, diagnostics, found))
    return false;
  if (found.empty())
    diagnostics.error(set->range, "this list has no labels");
  for (LabelId label : found)
    labels.push_back(options.labels->text(label).str());
  return !found.empty();
}

/// Diagnostics may point into imported files, too. Their texts belong to the model.
void Frontend::addImports() {
  for (const ImportModel &import : analyzed->imports) {
    auto file = automata.find(import.path);
    StringRef path =
        file == automata.end() ? StringRef(import.path) : sources.getMemoryBuffer(file->second)->getBufferIdentifier();
    sources.AddNewSourceBuffer(MemoryBuffer::getMemBuffer(import.text, path), SMLoc());
  }
}

} // namespace tenon
