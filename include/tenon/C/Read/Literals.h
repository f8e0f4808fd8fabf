//===- tenon/C/Read/Literals.h - What constants point to ------------------===//

#ifndef TENON_C_READ_LITERALS_H
#define TENON_C_READ_LITERALS_H

#include "tenon/C/Read/SequentialProgram.h"

namespace tenon::seq {

/// Whether both are literals of which one is the end of the other, so that a compiler may keep them in one place.
inline bool mayBeOneLiteral(const Variable &a, const Variable &b) {
  auto letter = [](const Variable &literal, size_t fromEnd) {
    size_t position = literal.length - fromEnd;
    return position < literal.initial.size() ? literal.initial[position] : 0;
  };
  if (!a.isLiteral || !b.isLiteral)
    return false;
  for (size_t fromEnd = 1; fromEnd <= std::min(a.length, b.length); ++fromEnd)
    if (letter(a, fromEnd) != letter(b, fromEnd))
      return false;
  return true;
}

/// Whether a constant is near the number of an object, and so means a pointer if it has the type of one.
constexpr bool looksLikePointer(int64_t constant) {
  return objectOf(constant) > 0 && objectOf(constant) <= MostCells && cellOf(constant) >= -MostCells &&
         cellOf(constant) <= MostCells;
}

} // namespace tenon::seq

#endif // TENON_C_READ_LITERALS_H
