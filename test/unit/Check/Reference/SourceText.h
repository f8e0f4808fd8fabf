//===- SourceText.h - Pieces of generated text ----------------------------===//

#ifndef TENON_TEST_UNIT_REFERENCE_SOURCETEXT_H
#define TENON_TEST_UNIT_REFERENCE_SOURCETEXT_H

#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace tenon::test::source {

struct Piece {
  Piece(const char *text) : text(text) {}
  Piece(std::string text) : text(std::move(text)) {}
  Piece(int number) : text(std::to_string(number)) {}
  std::string text;
};

/// C++ evaluates a list in braces from left to right, but not the operands of `+` or the arguments of a call. So all
/// pieces that draw random numbers are put together by this function.
inline std::string concat(std::initializer_list<Piece> pieces) {
  std::string all;
  for (const Piece &piece : pieces)
    all += piece.text;
  return all;
}

inline std::string joined(const std::vector<std::string> &items, std::string_view separator = ", ") {
  std::string all;
  for (const std::string &item : items)
    all.append(all.empty() ? "" : separator).append(item);
  return all;
}

/// The expression, in parentheses if it has an operator outside of all brackets.
inline std::string operand(const std::string &expression) {
  int depth = 0;
  for (char c : expression) {
    depth += (c == '(' || c == '[' || c == '{') - (c == ')' || c == ']' || c == '}');
    if (depth == 0 && std::string_view(" +-!~").find(c) != std::string_view::npos)
      return "(" + expression + ")";
  }
  return expression;
}

inline std::string indented(const std::string &lines) {
  std::string all;
  for (char c : lines) {
    if (all.empty() || all.back() == '\n')
      all += "  ";
    all += c;
  }
  return all;
}

/// Each of the lines ends with a line break, and the result does not.
inline std::string braced(const std::string &lines) {
  return "{\n" + indented(lines) + "}";
}

} // namespace tenon::test::source

#endif // TENON_TEST_UNIT_REFERENCE_SOURCETEXT_H
