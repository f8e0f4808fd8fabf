//===- tenon/Services/Lsp/Positions.h - Lines and columns of the protocol -===//
//
// The language server protocol counts lines and columns from 0, and columns in units that client and server agree on:
// UTF-16 code units unless they say otherwise. Here texts are UTF-8 and places are offsets in bytes.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SERVICES_LSP_POSITIONS_H
#define TENON_SERVICES_LSP_POSITIONS_H

#include "llvm/ADT/StringRef.h"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace tenon::lsp {

enum class PositionEncoding { Utf8, Utf16 };

struct Position {
  int64_t line = 0;
  int64_t character = 0;
  friend bool operator==(const Position &, const Position &) = default;
};

/// The lines of a text, which must outlive this. A line ends with `\n`, `\r\n` or `\r`.
class LineIndex {
public:
  /// Linear in the text.
  LineIndex(llvm::StringRef text, PositionEncoding encoding);

  /// The position of a byte; within a character, that of the character. Logarithmic, and linear in the line. A byte
  /// that is not UTF-8 counts as one unit.
  Position positionOf(size_t offset) const;
  /// Returns the byte offset of a position. A position past the end of its line maps to the end of that line, before
  /// the line break. One past the last line maps to the end of the text, and one inside a character to its first byte.
  size_t offsetOf(Position position) const;

private:
  /// Returns the offset at which a line ends, before its line break.
  size_t endOf(size_t line) const;
  /// How many units the character at `offset` has, and how many bytes.
  std::pair<int64_t, size_t> measure(size_t offset, size_t end) const;

  llvm::StringRef text;
  PositionEncoding encoding;
  std::vector<size_t> starts;
};

} // namespace tenon::lsp

#endif // TENON_SERVICES_LSP_POSITIONS_H
