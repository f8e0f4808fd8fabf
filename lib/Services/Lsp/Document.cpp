//===- Document.cpp - A text that an editor has open ----------------------===//

#include "Document.h"
#include "FileNames.h"

#include "tenon/C/Project/CompilationDatabase.h"
#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/Input.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon::lsp {

//===----------------------------------------------------------------------===//
// Texts
//===----------------------------------------------------------------------===//

ForeignText::ForeignText(StringRef text, const std::string &path, InputFormat inputFormat)
    : format(inputFormat), diagnostics(sources) {
  sources.AddNewSourceBuffer(MemoryBuffer::getMemBufferCopy(withLineFeeds(text), path), SMLoc());
}

ParsedText::ParsedText(StringRef text, const std::string &path, bool isC, const GivenMacros &macros, Overlay overlay) {
  auto note = [this, overlay = std::move(overlay)](StringRef file) {
    std::optional<std::string> edited = overlay ? overlay(file) : std::nullopt;
    dependencies.add(file, edited.has_value());
    return edited;
  };
  auto read = [note](StringRef file) {
    std::optional<std::string> edited = note(file);
    return edited ? edited : readTextFromDisk(file);
  };
  if (isC) {
    program = std::make_unique<CFrontend>(macros);
    program->onHeaderLookup = [this, read](StringRef header) {
      if (std::optional<std::string> content = read(header); content && !StringRef(*content).contains('\0'))
        program->provideHeader(*content, header);
    };
    program->parseText(text, path);
    readFile = read;
    symbols = collectSymbols(program->files());
    return;
  }
  if (InputFormat format = inputFormatOf(path, text); format != InputFormat::Source) {
    foreign = std::make_unique<ForeignText>(text, path, format);
    return;
  }
  model = std::make_unique<Frontend>();
  model->overlay = read;
  model->parseText(text, path);
  // Imports are read only by workers, whose notes would be lost.
  for (const ast::SourceFile &file : model->files())
    for (const ast::Definition *definition : file.definitions)
      if (const auto *imported = dyn_cast<ast::ImportDefinition>(definition)) {
        SmallString<128> target;
        if (sys::path::is_relative(imported->file.name))
          target = sys::path::parent_path(sources().getMemoryBuffer(file.bufferId)->getBufferIdentifier());
        sys::path::append(target, imported->file.name);
        note(target);
        imports.push_back(target.str().str());
      }
  symbols = Meanings(model->files()).symbolTable();
}

const seq::Program *ParsedText::readProgram(const Budget &budget) {
  std::string path = sources().getMemoryBuffer(sources().getMainFileID())->getBufferIdentifier().str();
  seq::ReaderOptions options{.macros = program->givenMacros()};
  options.overlay = [this, path, own = text().str()](StringRef file) { return file == path ? own : readFile(file); };
  // A header is no program, and without Clang a database is of no use.
  if (!isCFile(path))
    options.reader = seq::Reader::BuiltIn;
  else if (std::string database = seq::CompilationDatabase::findDatabaseFor(path);
           !database.empty() && !errorToBool(seq::findClang().takeError()))
    options.database = database;
  if (!options.database.empty())
    dependencies.add(options.database + "/compile_commands.json", /*isInEditor=*/false);
  reader = std::make_unique<seq::ProgramReader>(std::move(options));
  return reader->read(path, budget);
}

void ParsedText::checkNames(const SemaOptions &options) {
  if (!model || diagnostics().hasErrors() || none_of(symbols.symbols(), std::mem_fn(&Symbol::type)))
    return;
  Meanings meanings(model->files());
  meanings.check(sources(), options);
  symbols = meanings.symbolTable();
}

ArrayRef<const ast::Definition *> ParsedText::definitions() const {
  if (!model)
    return {};
  return model->files().back().definitions; // Included files come first.
}

static const MemoryBuffer *benchmarkOf(const ParsedText &parsed, SMLoc place) {
  return parsed.model ? parsed.model->benchmarkOf(place) : nullptr;
}

const ast::IncludeDefinition *ParsedText::includeOf(SMLoc place) const {
  // What an include brings is parsed before the next one.
  unsigned buffer = sources().FindBufferContainingLoc(place);
  const MemoryBuffer *benchmark = benchmarkOf(*this, place);
  const ast::IncludeDefinition *found = nullptr;
  for (const ast::Definition *definition : definitions())
    if (const auto *include = dyn_cast<ast::IncludeDefinition>(definition)) {
      StringRef name = (benchmark ? benchmark : sources().getMemoryBuffer(buffer))->getBufferIdentifier();
      if (include->isLibrary ? name.trim("<>") == include->file.name : name.ends_with(include->file.name))
        return include;
      found = include;
    }
  return found;
}

bool ParsedText::includesGoals() const {
  return model && any_of(drop_end(model->files()), [](const ast::SourceFile &file) {
           return any_of(file.definitions, IsaPred<ast::GoalDefinition>);
         });
}

bool ParsedText::isInLibrary(SMLoc place) const {
  unsigned buffer = sources().FindBufferContainingLoc(place);
  return model &&
         any_of(model->files(), [&](const ast::SourceFile &file) { return file.isLibrary && file.bufferId == buffer; });
}

std::string ParsedText::describe(SMLoc place) const {
  unsigned buffer = sources().FindBufferContainingLoc(place);
  auto [line, column] = sources().getLineAndColumn(place, buffer);
  StringRef file = sources().getMemoryBuffer(buffer)->getBufferIdentifier();
  // The user knows the folder of the open file, and in the workbench that folder is made up.
  StringRef opened = sources().getMemoryBuffer(sources().getMainFileID())->getBufferIdentifier();
  file.consume_front(opened.drop_back(sys::path::filename(opened).size()));
  return (file + ":" + Twine(line) + ":" + Twine(column)).str();
}

Document::Document(std::string documentUri, std::string text, bool isProgram, GivenMacros given, int64_t number,
                   PositionEncoding unit)
    : uri(std::move(documentUri)), path(pathOfUri(uri)), identity(canonicalPathOf(path)), isC(isProgram),
      macros(std::move(given)), version(number), encoding(unit) {
  setText(std::move(text));
}

void Document::setText(std::string text) {
  index.reset();
  parse.reset();
  content = std::move(text);
  index = std::make_unique<LineIndex>(content, encoding);
}

bool Document::change(const json::Object &change) {
  std::optional<StringRef> text = change.getString("text");
  if (!text)
    return false;
  const json::Object *range = change.getObject("range");
  if (!range) {
    setText(text->str());
    return true;
  }
  std::optional<Position> start = positionFrom(range->getObject("start")), end = positionFrom(range->getObject("end"));
  if (!start || !end)
    return false;
  size_t from = index->offsetOf(*start), to = index->offsetOf(*end);
  if (from > to)
    std::swap(from, to);
  std::string changed = content;
  changed.replace(from, to - from, text->str());
  setText(std::move(changed));
  return true;
}

ParsedText &Document::parsed(const Overlay &overlay) {
  if (!parse)
    parse = std::make_unique<ParsedText>(content, path, isC, macros, overlay);
  return *parse;
}

const Dependencies &Document::dependencies() const {
  static const Dependencies None;
  return parse ? parse->dependencies : None;
}

//===----------------------------------------------------------------------===//
// Places
//===----------------------------------------------------------------------===//

std::optional<Position> positionFrom(const json::Object *object) {
  if (!object)
    return std::nullopt;
  std::optional<int64_t> line = object->getInteger("line"), character = object->getInteger("character");
  if (!line || !character || *line < 0 || *character < 0)
    return std::nullopt;
  return Position{*line, *character};
}

json::Object toJson(Position position) {
  return json::Object{{"line", position.line}, {"character", position.character}};
}

json::Object Locator::range(size_t begin, size_t end) const {
  return json::Object{{"start", toJson(document.lines().positionOf(begin))},
                      {"end", toJson(document.lines().positionOf(end))}};
}

const LineIndex &Locator::linesOf(unsigned buffer) const {
  std::unique_ptr<LineIndex> &lines = included[buffer];
  if (!lines)
    lines = std::make_unique<LineIndex>(parsed.sources().getMemoryBuffer(buffer)->getBuffer(), encoding);
  return *lines;
}

json::Object Locator::range(SMRange range) const {
  unsigned buffer = range.isValid() ? parsed.sources().FindBufferContainingLoc(range.Start) : 0;
  if (buffer == 0)
    return this->range(0, 0);
  const char *begin = parsed.sources().getMemoryBuffer(buffer)->getBufferStart();
  const LineIndex &lines = linesOf(buffer);
  return json::Object{{"start", toJson(lines.positionOf(static_cast<size_t>(range.Start.getPointer() - begin)))},
                      {"end", toJson(lines.positionOf(static_cast<size_t>(range.End.getPointer() - begin)))}};
}

std::string Locator::uri(SMLoc place) const {
  unsigned buffer = place.isValid() ? parsed.sources().FindBufferContainingLoc(place) : 0;
  if (buffer == 0 || buffer == parsed.sources().getMainFileID())
    return document.uri;
  return uriOf(parsed.sources().getMemoryBuffer(buffer)->getBufferIdentifier());
}

json::Object Locator::location(SMRange where) const {
  if (parsed.isInLibrary(where.Start))
    where = parsed.includeOf(where.Start)->file.range;
  if (const MemoryBuffer *benchmark = benchmarkOf(parsed, where.Start))
    where.Start = where.End = SMLoc::getFromPointer(benchmark->getBufferStart());
  return json::Object{{"uri", toValidUtf8(uri(where.Start))}, {"range", range(where)}};
}

} // namespace tenon::lsp
