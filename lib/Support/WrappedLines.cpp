//===- WrappedLines.cpp - Lines that fit the terminal ---------------------===//

#include "tenon/Support/WrappedLines.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/ConvertUTF.h"
#include "llvm/Support/Process.h"
#include "llvm/Support/Unicode.h"

#include <cstdlib>

using namespace llvm;

namespace tenon {

size_t terminalWidth(StandardStream stream) {
  constexpr size_t MinTerminalWidth = 40;
  size_t width = 0;
  // Read COLUMNS here, because LLVM respects it only on a terminal.
  if (const char *given = std::getenv("COLUMNS"); !given || !to_integer(given, width, 10))
    width = stream == StandardStream::Output ? sys::Process::StandardOutColumns() : sys::Process::StandardErrColumns();
  return width == 0 ? 0 : std::max(width, MinTerminalWidth);
}

/// Returns the bytes of the first character of a nonempty text. A byte that is not valid UTF-8 counts as one character.
static StringRef leadingCharacter(StringRef text) {
  return text.take_front(std::max(getUTF8SequenceSize(text.bytes_begin(), text.bytes_end()), 1U));
}

/// Returns the display width of a character. An unprintable character counts as one column.
static size_t columnsOfCharacter(StringRef character) {
  int columns = sys::unicode::columnWidthUTF8(character);
  return columns < 0 ? 1 : static_cast<size_t>(columns);
}

size_t columnsOf(StringRef text) {
  size_t columns = 0;
  for (StringRef character; !text.empty(); text = text.drop_front(character.size())) {
    character = leadingCharacter(text);
    columns += columnsOfCharacter(character);
  }
  return columns;
}

/// Returns the offset at which to break a text that has `room` columns: its end if it fits, and otherwise the best
/// space. An overlong word is broken after its last bracket, comma or operator that fits. Without one, it overflows, so
/// that paths stay whole.
static size_t lineBreakOffset(StringRef text, size_t room) {
  std::optional<size_t> best, withinWord;
  std::tuple<bool, bool, int, bool> leastCost;
  int depth = 0;
  size_t column = 0;
  StringRef character;
  for (size_t i = 0; i < text.size(); i += character.size()) {
    character = leadingCharacter(text.substr(i));
    depth += StringRef("([{").contains(text[i]) - StringRef(")]}").contains(text[i]);
    if (column > room)
      return best.value_or(withinWord.value_or(text.find(' ', i)));
    if (i > 0 && StringRef("([{,+*=&|").contains(text[i - 1]) && !StringRef("+*=&|").contains(text[i]))
      withinWord = i;
    if (text[i] == ' ' && i > 0) {
      // Avoid breaks in the first half of the line, next to `=`, and deep in brackets. Prefer those after punctuation.
      bool isAtEquals = text[i - 1] == '=' || text.substr(i + 1).starts_with("=");
      std::tuple cost(column < room / 2, isAtEquals, depth, !StringRef(",;:").contains(text[i - 1]));
      if (!best || cost <= leastCost || std::get<0>(leastCost))
        std::tie(best, leastCost) = std::pair(i, cost);
    }
    column += columnsOfCharacter(character);
  }
  return column <= room ? text.size() : best.value_or(withinWord.value_or(text.size()));
}

void writeWrapped(StringRef text, size_t used, size_t indentation, size_t width, raw_ostream &os) {
  while (true) {
    size_t end = width == 0 ? text.size() : lineBreakOffset(text, width - std::min(used, width));
    os << text.take_front(end).rtrim(' ') << '\n';
    text = text.substr(end).ltrim(' ');
    if (text.empty())
      return;
    os.indent(used = indentation);
  }
}

void writeWrapped(StringRef line, size_t width, raw_ostream &os) {
  size_t blanks = line.size() - line.ltrim(' ').size();
  writeWrapped(line.drop_front(blanks), blanks, blanks + 4, width, os.indent(blanks));
}

} // namespace tenon
