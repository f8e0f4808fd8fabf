//===- CLines.cpp - Preparing C source for the lexer ----------------------===//

#include "CLines.h"

#include "tenon/Front/Syntax/ByteStream.h"

#include "llvm/ADT/StringExtras.h"

namespace tenon {

std::string withLinesJoined(llvm::StringRef text) {
  std::string joined = text.str();
  for (size_t i = text.find('\\'); i != llvm::StringRef::npos; i = text.find('\\', i + 1))
    if (size_t end = text.find_first_not_of(" \t\r", i + 1); text.substr(end).starts_with("\n"))
      std::fill_n(&joined[i], end + 1 - i, ByteStream::HiddenByte);
  return joined;
}

/// Returns the offset of the first byte after `place` that is not part of a line continuation, or the size of the text.
static size_t nextVisibleOffset(const std::string &text, size_t place) {
  return std::min(text.find_first_not_of(ByteStream::HiddenByte, place + 1), text.size());
}

static bool hasCharacterPairAt(const std::string &text, size_t place, llvm::StringRef pair) {
  return text[place] == pair[0] && text[nextVisibleOffset(text, place)] == pair[1];
}

static bool endsLine(char letter) {
  return letter == '\n' || letter == '\r';
}

/// Returns the offset just after the block comment that begins at `place`.
static size_t skipBlockComment(const std::string &text, size_t place) {
  place = nextVisibleOffset(text, nextVisibleOffset(text, place));
  while (place < text.size() && !hasCharacterPairAt(text, place, "*/"))
    ++place;
  return nextVisibleOffset(text, nextVisibleOffset(text, place));
}

/// Replaces each `#` and `*` with a blank, up to the closing `quote` or the end of the line, so that none begins a
/// directive or a comment. Returns the offset after the scanned text.
static size_t blankHashesAndStars(std::string &text, size_t place, std::optional<char> quote) {
  bool isEscaped = false;
  for (place = nextVisibleOffset(text, place); place < text.size() && !endsLine(text[place]);
       place = nextVisibleOffset(text, place)) {
    char &letter = text[place];
    if (letter == quote && !isEscaped)
      return place + 1;
    isEscaped = letter == '\\' && !isEscaped;
    if (letter == '*' || letter == '#')
      letter = ' ';
  }
  return place;
}

std::string maskInertDelimiters(std::string text, bool isInDirective) {
  bool beginsLine = !isInDirective;
  for (size_t place = 0; place < text.size();) {
    char &letter = text[place];
    if (hasCharacterPairAt(text, place, "/*")) {
      place = skipBlockComment(text, place);
    } else if (hasCharacterPairAt(text, place, "//")) {
      place = blankHashesAndStars(text, place, std::nullopt);
    } else if (hasCharacterPairAt(text, place, "''")) {
      letter = text[nextVisibleOffset(text, place)] =
          '@'; // Mask the empty literal `''`, or the lexer would start a literal at its second quote.
      ++place;
      beginsLine = false;
    } else if (letter == '"' || letter == '\'') {
      place = blankHashesAndStars(text, place, letter);
      beginsLine = false;
    } else {
      if (beginsLine && hasCharacterPairAt(text, place, "%:")) // `%:` is the digraph for `#`.
        letter = '#';
      else if (!beginsLine && letter == '#')
        letter = '@';
      beginsLine = endsLine(letter) || (beginsLine && (llvm::isSpace(letter) || letter == ByteStream::HiddenByte));
      ++place;
    }
  }
  return text;
}

} // namespace tenon
