//===- tenon/C/Read/Literals.h - String literals and pointer constants ----===//

#ifndef TENON_C_READ_LITERALS_H
#define TENON_C_READ_LITERALS_H

#include "tenon/C/Read/SequentialProgram.h"

namespace tenon::seq {

/// Returns true if both are literals and one is a suffix of the other, so that a compiler may share their storage.
inline bool mayShareStorage(const Variable &a, const Variable &b) {
  auto letter = [](const Variable &literal, size_t fromEnd) {
    size_t position = literal.length - fromEnd;
    return position < literal.initialValues.size() ? literal.initialValues[position] : 0;
  };
  if (!a.isLiteral || !b.isLiteral)
    return false;
  for (size_t fromEnd = 1; fromEnd <= std::min(a.length, b.length); ++fromEnd)
    if (letter(a, fromEnd) != letter(b, fromEnd))
      return false;
  return true;
}

/// Returns true if a constant is a plausible encoding of a pointer to an object (see pointerTo()).
constexpr bool looksLikePointer(int64_t constant) {
  return objectOf(constant) > 0 && objectOf(constant) <= MaxObjectCells && cellOf(constant) >= -MaxObjectCells &&
         cellOf(constant) <= MaxObjectCells;
}

} // namespace tenon::seq

#endif // TENON_C_READ_LITERALS_H
