//===- Document.h - A text that an editor has open ------------------------===//

#ifndef TENON_LIB_SERVICES_LSP_DOCUMENT_H
#define TENON_LIB_SERVICES_LSP_DOCUMENT_H

#include "Dependencies.h"

#include "tenon/C/Project/ProgramReader.h"
#include "tenon/C/Read/CFrontend.h"
#include "tenon/C/Read/CSymbols.h"
#include "tenon/Front/Sema/Frontend.h"
#include "tenon/Front/Sema/Meanings.h"
#include "tenon/Services/Lsp/Positions.h"
#include "tenon/Services/Report/Report.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tenon::lsp {

/// The text of a file if it is open in the editor, or is to be looked at as if it were different.
using Overlay = std::function<std::optional<std::string>(llvm::StringRef path)>;

/// The macros that `-D` gives to C programs.
using GivenMacros = std::map<std::string, std::string>;

/// A text in the format of another tool. Only what its importer says of it is known.
struct ForeignText {
  ForeignText(llvm::StringRef text, const std::string &path, InputFormat format);

  InputFormat format;
  llvm::SourceMgr sources;
  DiagnosticEngine diagnostics;
};

/// A text, parsed, with its names resolved: a model with what it includes, or a C program; or a text that is neither.
class ParsedText {
public:
  ParsedText(llvm::StringRef text, const std::string &path, bool isC, const GivenMacros &macros, Overlay overlay);
  ParsedText(const ParsedText &) = delete;
  ParsedText &operator=(const ParsedText &) = delete;

  /// Lets the checkers decide on the names that depend on types. That takes as long as an analysis, so only workers do
  /// it.
  void checkNames(const SemaOptions &options);

  /// Reads a C program as `tenon check` does, with the compilation database that lists it, if there is one. This may
  /// start Clang, so only workers do it. sources() and diagnostics() are then those of `reader`. It is null after
  /// errors.
  const seq::Program *readProgram(const Budget &budget);

  bool isC() const { return program != nullptr; }
  bool isForeign() const { return foreign != nullptr; }
  const llvm::SourceMgr &sources() const {
    return foreign  ? foreign->sources
           : model  ? model->sourceManager()
           : reader ? reader->diagnostics().sourceManager()
                    : program->sourceManager();
  }
  DiagnosticEngine &diagnostics() {
    return foreign  ? foreign->diagnostics
           : model  ? model->diagnosticEngine()
           : reader ? reader->diagnostics()
                    : program->diagnosticEngine();
  }
  /// The text that the ranges of its own definitions point into.
  llvm::StringRef text() const { return sources().getMemoryBuffer(sources().getMainFileID())->getBuffer(); }
  bool isMain(llvm::SMLoc place) const { return sources().FindBufferContainingLoc(place) == sources().getMainFileID(); }
  size_t offsetOf(llvm::SMLoc place) const { return static_cast<size_t>(place.getPointer() - text().data()); }
  llvm::SMLoc locationOf(size_t offset) const { return llvm::SMLoc::getFromPointer(text().data() + offset); }
  /// Of the text itself, without what it includes; empty but for models.
  llvm::ArrayRef<const ast::Definition *> definitions() const;
  /// The definition of the text that includes a file which `place` is in, directly or not; null if there is none.
  const ast::IncludeDefinition *includeOf(llvm::SMLoc place) const;
  bool includesGoals() const;
  /// The library is part of the program, so an editor can neither open nor change it.
  bool isInLibrary(llvm::SMLoc place) const;
  /// Returns `file:line:column`, for messages about other files. The folder of this text is left out.
  std::string describe(llvm::SMLoc place) const;

  SymbolTable symbols;
  Dependencies dependencies;
  std::vector<std::string> imports;     ///< The paths of the transition systems that a model imports or includes.
  std::unique_ptr<Frontend> model;      ///< Of a model.
  std::unique_ptr<CFrontend> program;   ///< Of a C program.
  std::unique_ptr<ForeignText> foreign; ///< Of what is neither.
  std::unique_ptr<seq::ProgramReader> reader;

private:
  Overlay readFile;
};

class Document {
public:
  Document(std::string uri, std::string content, bool isC, GivenMacros given, int64_t version,
           PositionEncoding encoding);

  const std::string uri; ///< As the editor has spelled it.
  const std::string path, identity;
  const bool isC;
  const GivenMacros macros;
  int64_t version;

  const std::string &text() const { return content; }
  const LineIndex &lines() const { return *index; }
  /// Takes one of the changes of a didChange notification over; false if it makes no sense.
  bool change(const llvm::json::Object &change);
  /// Parsed when it is first asked for after a change.
  ParsedText &parsed(const Overlay &overlay);
  bool isParsed() const { return parse != nullptr; }
  /// Returns the files that the last parse and its workers have asked for. A text that is not parsed has none.
  const Dependencies &dependencies() const;
  /// Says that the editor has closed a file, so that its text on disk counts again.
  void watchOnDisk(const std::string &file) {
    if (parse)
      parse->dependencies.watchOnDisk(file);
  }
  /// What includes a file that has changed is to be parsed again.
  void forgetParse() { parse.reset(); }

private:
  void setText(std::string text);

  PositionEncoding encoding;
  std::string content;
  std::unique_ptr<LineIndex> index;
  std::unique_ptr<ParsedText> parse;
};

/// Places as the protocol has them, in all files of a text.
class Locator {
public:
  /// `uriOf` knows how the editor calls a file.
  Locator(const Document &document, const ParsedText &parsed, PositionEncoding encoding,
          std::function<std::string(llvm::StringRef path)> uriOf)
      : document(document), parsed(parsed), encoding(encoding), uriOf(std::move(uriOf)) {}

  /// Of the text itself.
  llvm::json::Object range(size_t begin, size_t end) const;
  /// In whichever file it is.
  llvm::json::Object range(llvm::SMRange range) const;
  llvm::json::Object location(llvm::SMRange range) const;
  std::string uri(llvm::SMLoc place) const;

private:
  const LineIndex &linesOf(unsigned buffer) const;

  const Document &document;
  const ParsedText &parsed;
  PositionEncoding encoding;
  std::function<std::string(llvm::StringRef path)> uriOf;
  mutable std::map<unsigned, std::unique_ptr<LineIndex>> included;
};

/// Nothing if a part is missing, negative, or no whole number.
std::optional<Position> positionFrom(const llvm::json::Object *object);
llvm::json::Object toJson(Position position);

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_DOCUMENT_H
