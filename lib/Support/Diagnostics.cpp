//===- Diagnostics.cpp - Errors, warnings and notes -----------------------===//

#include "tenon/Support/Diagnostics.h"

#include "tenon/Support/AllowComments.h"

#include "tenon/Support/NameSuggestion.h"
#include "tenon/Support/PlacedDiagnostic.h"
#include "tenon/Support/WrappedLines.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/ConvertUTF.h"
#include "llvm/Support/WithColor.h"

#include <algorithm>
#include <limits>

namespace tenon {

Diagnostic &Diagnostic::demote(Warning kind) {
  if (std::exchange(severity, Severity::Warning) == Severity::Error)
    name = warningName(kind);
  return *this;
}

Diagnostic &Diagnostic::note(llvm::SMRange where, const llvm::Twine &text) {
  notes.push_back({Severity::Note, where, text.str(), {}});
  return *this;
}

Diagnostic &Diagnostic::note(const llvm::Twine &text) {
  return note(llvm::SMRange(), text);
}

/// Diagnostics with the same key are repetitions.
static std::string repetitionKey(const Diagnostic &diagnostic) {
  return std::to_string(static_cast<int>(diagnostic.severity)) + ":" +
         llvm::utohexstr(reinterpret_cast<uintptr_t>(diagnostic.range.Start.getPointer())) + ":" +
         llvm::utohexstr(reinterpret_cast<uintptr_t>(diagnostic.range.End.getPointer())) + ":" + diagnostic.message;
}

Diagnostic &DiagnosticEngine::add(Severity severity, llvm::SMRange where, const llvm::Twine &message) {
  Diagnostic diagnostic{severity, where, message.str(), {}};
  if (!seen.insert(repetitionKey(diagnostic)).second) {
    dropped = std::move(diagnostic);
    return dropped;
  }
  if (severity == Severity::Error)
    ++errors;
  return diagnostics.emplace_back(std::move(diagnostic));
}

std::vector<Diagnostic> DiagnosticEngine::takeSince(size_t mark) {
  std::vector<Diagnostic> taken(std::make_move_iterator(diagnostics.begin() + mark),
                                std::make_move_iterator(diagnostics.end()));
  diagnostics.resize(mark);
  for (const Diagnostic &diagnostic : taken) {
    errors -= diagnostic.severity == Severity::Error;
    seen.erase(repetitionKey(diagnostic));
  }
  return taken;
}

void DiagnosticEngine::add(const Diagnostic &diagnostic) {
  errors += diagnostic.severity == Severity::Error;
  seen.insert(repetitionKey(diagnostic));
  diagnostics.push_back(diagnostic);
}

Diagnostic &DiagnosticEngine::error(llvm::SMRange where, const llvm::Twine &message) {
  return add(Severity::Error, where, message);
}

Diagnostic &DiagnosticEngine::error(ErrorCause cause, llvm::SMRange where, const llvm::Twine &message) {
  Diagnostic &added = error(where, message);
  added.cause = cause;
  return added;
}

Diagnostic &DiagnosticEngine::wrongName(llvm::SMRange where, const llvm::Twine &message, llvm::StringRef meant) {
  Diagnostic &added = error(where, message + suggestion(meant));
  added.meant = meant;
  return added;
}

const AllowComments &DiagnosticEngine::allowComments() const {
  if (!comments || buffersWithKnownComments != sources.getNumBuffers()) {
    comments = std::make_shared<const AllowComments>(sources);
    buffersWithKnownComments = sources.getNumBuffers();
  }
  return *comments;
}

bool DiagnosticEngine::allows(Warning kind, llvm::SMRange where) const {
  return allowComments().silences({.range = where, .message = {}, .notes = {}, .name = warningName(kind)});
}

Diagnostic &DiagnosticEngine::refuse(Warning kind, llvm::SMRange where, const llvm::Twine &message) {
  if (allows(kind, where)) {
    dropped = {};
    return dropped;
  }
  Diagnostic &added = error(where, message);
  added.name = warningName(kind);
  return added;
}

Diagnostic &DiagnosticEngine::warning(Warning kind, llvm::SMRange where, const llvm::Twine &message) {
  Diagnostic &added = add(Severity::Warning, where, message);
  added.name = warningName(kind);
  return added;
}

Diagnostic &DiagnosticEngine::remark(Warning kind, llvm::SMRange where, const llvm::Twine &message) {
  Diagnostic &added = add(Severity::Remark, where, message);
  added.name = warningName(kind);
  return added;
}

//===----------------------------------------------------------------------===//
// Printing
//===----------------------------------------------------------------------===//

namespace {

/// Lines up to this many bytes are shown whole, unless the terminal is narrower; of longer ones a window around the
/// caret.
constexpr size_t MaxLineBytes = 160;
constexpr unsigned TabStop = 8;
constexpr llvm::StringLiteral Ellipsis = "...";

bool isContinuationByte(char c) {
  return (static_cast<unsigned char>(c) & 0xc0) == 0x80;
}

/// A line of source as it will be shown, with the column where each byte went.
class ShownLine {
public:
  /// Shows `line` (without its end), or the part of it around byte `caret`.
  ShownLine(llvm::StringRef line, size_t caret, size_t room) {
    begin = 0;
    end = line.size();
    bool cut = line.size() > room;
    if (cut) {
      size_t before = room * 3 / 8, after = room - before - 10; // The rest is for the ellipses.
      begin = caret > before ? caret - before : 0;
      end = std::min(line.size(), caret + after);
      while (begin > 0 && isContinuationByte(line[begin]))
        --begin;
      while (end < line.size() && isContinuationByte(line[end]))
        ++end;
    }
    if (begin > 0)
      append(Ellipsis, Ellipsis.size());
    columns.reserve(end - begin + 1);
    for (size_t at = begin; at < end;)
      at += appendCharacter(line.slice(at, end));
    columns.push_back(width);
    if (end < line.size())
      append(Ellipsis, Ellipsis.size());
  }

  llvm::StringRef text() const { return shown; }

  /// The column of byte `at` of the line, from 0; clamped to the part that is shown.
  size_t column(size_t at) const { return columns[std::clamp(at, begin, end) - begin]; }

private:
  void append(llvm::StringRef piece, size_t pieceWidth) {
    shown += piece;
    width += pieceWidth;
  }

  /// Appends the first character of `rest` and returns how many bytes it has.
  size_t appendCharacter(llvm::StringRef rest) {
    unsigned char first = static_cast<unsigned char>(rest.front());
    size_t length = 1, start = width;
    if (first == '\t') {
      size_t blanks = TabStop - width % TabStop;
      append(std::string(blanks, ' '), blanks);
    } else if (first < 0x20 || first == 0x7f) {
      append("?", 1);
    } else if (first < 0x80) {
      append(rest.take_front(1), 1);
    } else {
      const auto *bytes = reinterpret_cast<const llvm::UTF8 *>(rest.data());
      length = llvm::getNumBytesForUTF8(first);
      // U+0080 to U+009F are control characters too.
      bool valid = length <= rest.size() && llvm::isLegalUTF8Sequence(bytes, bytes + length) &&
                   !(first == 0xc2 && static_cast<unsigned char>(rest[1]) < 0xa0);
      length = valid ? length : 1;
      llvm::StringRef character = valid ? rest.take_front(length) : "?";
      append(character, columnsOf(character));
    }
    columns.insert(columns.end(), length, start);
    return length;
  }

  std::string shown;
  size_t width = 0;
  size_t begin = 0, end = 0;
  std::vector<size_t> columns;
};

PlacedDiagnostic::Position positionOf(const llvm::SourceMgr &sources, unsigned buffer, llvm::SMLoc at) {
  const char *start = sources.getMemoryBuffer(buffer)->getBufferStart();
  llvm::StringRef before(start, static_cast<size_t>(at.getPointer() - start));
  llvm::StringRef line = before.substr(before.rfind('\n') + 1); // npos counts as -1.
  // A byte that continues a character adds no unit, and a character of four bytes has two.
  size_t units = 0;
  for (unsigned char byte : line.bytes())
    units += byte >= 0xF0 ? 2 : (byte & 0xC0) == 0x80 ? 0 : 1;
  return {sources.FindLineNumber(at, buffer), line.size() + 1, units + 1};
}

class Renderer {
public:
  Renderer(const llvm::SourceMgr &sources, llvm::raw_ostream &os)
      : sources(sources), os(os), width(&os == &llvm::errs() ? terminalWidth(StandardStream::Error) : 0) {}

  void render(const Diagnostic &diagnostic) {
    const char *at = diagnostic.range.Start.getPointer();
    unsigned buffer = at ? sources.FindBufferContainingLoc(diagnostic.range.Start) : 0;
    if (!buffer) {
      renderMessage("", diagnostic);
    } else {
      const llvm::MemoryBuffer *text = sources.getMemoryBuffer(buffer);
      PlacedDiagnostic::Position position = positionOf(sources, buffer, diagnostic.range.Start);
      renderMessage(
          (text->getBufferIdentifier() + ":" + llvm::Twine(position.line) + ":" + llvm::Twine(position.column) + ": ")
              .str(),
          diagnostic);
      size_t caret = position.column - 1;
      renderLine(text->getBuffer().drop_front(static_cast<size_t>(at - text->getBufferStart()) - caret), caret,
                 diagnostic.range);
    }
    for (const Diagnostic &note : diagnostic.notes)
      render(note);
  }

private:
  void renderMessage(llvm::StringRef place, const Diagnostic &diagnostic) {
    os << place;
    switch (diagnostic.severity) {
    case Severity::Error:
      llvm::WithColor(os, llvm::HighlightColor::Error).get() << "error: ";
      break;
    case Severity::Warning:
      llvm::WithColor(os, llvm::HighlightColor::Warning).get() << "warning: ";
      break;
    case Severity::Remark:
      llvm::WithColor(os, llvm::HighlightColor::Remark).get() << "remark: ";
      break;
    case Severity::Note:
      llvm::WithColor(os, llvm::HighlightColor::Note).get() << "note: ";
      break;
    }
    std::string message = diagnostic.message;
    if (!diagnostic.name.empty())
      message += " [" + std::string(diagnostic.name) + "]";
    size_t used = columnsOf(place) + severityName(static_cast<PlacedDiagnostic::Level>(diagnostic.severity)).size() + 2;
    if (width != 0 && used + columnsOf(llvm::StringRef(message).split(' ').first) > width)
      (os << '\n').indent(used = 4);
    writeWrapped(message, used, /*indentation=*/4, width, os);
  }

  /// `rest` begins with the line; `caret` is the byte of it where the range begins.
  void renderLine(llvm::StringRef rest, size_t caret, llvm::SMRange range) {
    llvm::StringRef line = rest.take_front(rest.find('\n'));
    line.consume_back("\r");
    size_t rangeEnd = caret + 1;
    if (range.End.isValid() && range.End.getPointer() > range.Start.getPointer())
      rangeEnd = caret + static_cast<size_t>(range.End.getPointer() - range.Start.getPointer());
    caret = std::min(caret, line.size());
    rangeEnd = std::clamp(rangeEnd, caret, line.size());

    ShownLine shown(line, caret, width == 0 ? MaxLineBytes : std::min(width, MaxLineBytes));
    os << shown.text() << '\n';
    size_t from = shown.column(caret), to = shown.column(rangeEnd);
    os.indent(static_cast<unsigned>(from));
    {
      llvm::WithColor color(os, llvm::raw_ostream::GREEN, /*Bold=*/true);
      os << '^' << std::string(to > from + 1 ? to - from - 1 : 0, '~');
    }
    os << '\n';
  }

  const llvm::SourceMgr &sources;
  llvm::raw_ostream &os;
  const size_t width;
};

} // namespace

std::vector<Diagnostic> DiagnosticEngine::reported() const {
  const AllowComments &allowed = allowComments();
  struct Entry {
    unsigned buffer;
    const char *at;
    const Diagnostic *diagnostic;
  };
  // Messages about no place in particular come last.
  constexpr unsigned NoBuffer = std::numeric_limits<unsigned>::max();
  std::vector<Entry> entries;
  for (const Diagnostic &diagnostic : llvm::concat<const Diagnostic>(diagnostics, allowed.malformedCommentWarnings())) {
    if (allowed.silences(diagnostic))
      continue;
    llvm::SMLoc at = diagnostic.range.Start;
    unsigned buffer = at.isValid() ? sources.FindBufferContainingLoc(at) : 0;
    entries.push_back({buffer ? buffer : NoBuffer, buffer ? at.getPointer() : nullptr, &diagnostic});
  }
  llvm::stable_sort(entries, [](const Entry &a, const Entry &b) {
    return std::tie(a.buffer, a.at, a.diagnostic->severity) < std::tie(b.buffer, b.at, b.diagnostic->severity);
  });
  std::vector<Diagnostic> sorted;
  for (const Entry &entry : entries) {
    Diagnostic &shown = sorted.emplace_back(*entry.diagnostic);
    if (shown.severity == Severity::Error && !shown.name.empty())
      shown.note("if you mean this, write `// tenon: allow " + shown.name + "` at the end of the line");
  }
  return sorted;
}

llvm::StringRef severityName(PlacedDiagnostic::Level severity) {
  static constexpr llvm::StringLiteral Names[] = {"error", "warning", "remark", "note", "undecided"};
  return Names[severity];
}

PlacedDiagnostic toPlacedDiagnostic(const llvm::SourceMgr &sources, const Diagnostic &diagnostic) {
  PlacedDiagnostic result{static_cast<PlacedDiagnostic::Level>(diagnostic.severity), diagnostic.message};
  result.name = diagnostic.name;
  result.cause = diagnostic.cause;
  result.suggestedName = diagnostic.meant;
  auto [begin, end] = diagnostic.range;
  if (unsigned buffer = begin.isValid() ? sources.FindBufferContainingLoc(begin) : 0) {
    const llvm::MemoryBuffer *text = sources.getMemoryBuffer(buffer);
    result.file = text->getBufferIdentifier();
    result.begin = result.end = positionOf(sources, buffer, begin);
    if (end.getPointer() > begin.getPointer() && end.getPointer() <= text->getBufferEnd())
      result.end = positionOf(sources, buffer, end);
  }
  for (const Diagnostic &note : diagnostic.notes)
    result.notes.push_back(toPlacedDiagnostic(sources, note));
  return result;
}

std::vector<PlacedDiagnostic> toPlacedDiagnostic(const DiagnosticEngine &diagnostics) {
  std::vector<PlacedDiagnostic> all;
  for (const Diagnostic &diagnostic : diagnostics.reported())
    all.push_back(toPlacedDiagnostic(diagnostics.sourceManager(), diagnostic));
  return all;
}

void DiagnosticEngine::print(llvm::raw_ostream &os, unsigned maxErrors) const {
  Renderer renderer(sources, os);
  unsigned shownErrors = 0, hiddenErrors = 0;
  for (const Diagnostic &diagnostic : reported()) {
    if (diagnostic.severity == Severity::Error && ++shownErrors > maxErrors)
      ++hiddenErrors;
    else
      renderer.render(diagnostic);
  }
  if (hiddenErrors)
    os << hiddenErrors << (hiddenErrors == 1 ? " more error is not shown\n" : " more errors are not shown\n");
}

} // namespace tenon
