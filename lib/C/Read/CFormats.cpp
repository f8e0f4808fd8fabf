//===- CFormats.cpp - The formats of printf and scanf as functions --------===//

#include "CLibrary.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/MathExtras.h"

namespace tenon {

static llvm::StringRef baseTypeNameOf(FormatArgument number) {
  unsigned bits = number.bits;
  if (number.isFloat)
    return bits == 32 ? "float" : bits == 64 ? "double" : "long double";
  return bits == 1 ? "_Bool" : bits == 8 ? "char" : bits == 16 ? "short" : bits == 32 ? "int" : "long";
}

namespace {

/// A conversion specification: the text after a `%`.
struct FormatConversion {
  llvm::StringRef text, flags, width, precision = "-1";
  unsigned argumentBits = 32;
  char specifierLetter = 0;

  FormatConversion(llvm::StringRef &rest, llvm::StringRef knownFlags) : text(rest) {
    auto take = [&](llvm::StringRef letters) {
      llvm::StringRef taken = rest.substr(0, rest.find_first_not_of(letters));
      rest = rest.drop_front(taken.size());
      return taken;
    };
    auto number = [&]() -> llvm::StringRef {
      if (rest.consume_front("*"))
        return "*";
      llvm::StringRef digits = take("0123456789").ltrim('0').take_front(9);
      return digits.empty() ? "0" : digits;
    };
    rest = rest.drop_front();
    flags = take(knownFlags);
    width = number();
    if (rest.consume_front("."))
      precision = number();
    bool isLongest = rest.starts_with("L") || rest.starts_with("ll");
    if (rest.consume_front("I64") || !take("lLjzt").empty())
      argumentBits = 64;
    else if (rest.consume_front("h"))
      argumentBits = rest.consume_front("h") ? 8 : 16;
    specifierLetter = rest.empty() ? '\0' : rest.front();
    rest = rest.substr(1);
    text = text.drop_back(rest.size());
    if (isFloatingPoint() && isLongest)
      argumentBits = 128;
  }

  bool isInteger() const { return llvm::StringRef("diuxXo").contains(specifierLetter); }
  bool isFloatingPoint() const { return llvm::StringRef("fFeEgG").contains(specifierLetter) && argumentBits >= 32; }
  bool isSigned() const { return specifierLetter == 'd' || specifierLetter == 'i' || isFloatingPoint(); }
  bool isPlainSpecifier(char wanted) const { return specifierLetter == wanted && argumentBits == 32; }
  int base() const { return specifierLetter == 'o' ? 8 : llvm::toLower(specifierLetter) == 'x' ? 16 : 10; }
  int hasFlag(char flag) const { return flags.contains(flag); }
  llvm::StringRef baseTypeName() const { return baseTypeNameOf({argumentBits, isFloatingPoint()}); }
  std::string typeName() const { return (isSigned() ? "" : "unsigned ") + baseTypeName().str(); }
};

} // namespace

static std::string addParameter(FormatFunction &function, const std::string &type, unsigned bits,
                                bool isFloat = false) {
  std::string name = "a" + std::to_string(function.expectedArguments.size());
  function.expectedArguments.push_back({bits, isFloat});
  function.sourceCode += ", " + type + " " + name;
  return name;
}

/// Returns C code that reports a format argument of the wrong kind (integer or floating) or width. `position` counts
/// from 1.
static std::string argumentMismatchCode(size_t position, FormatArgument given, FormatArgument wanted) {
  if (given.isFloat != wanted.isFloat)
    return llvm::formatv("__no_{0}({1});", wanted.isFloat ? "real" : "integer", position);
  return llvm::formatv("__wrong_width({0}, {1}, {2});", position, given.bits, wanted.bits);
}

/// Returns a C expression for the place value of a number's first printed digit: 100 for 345, or 10000 with
/// `leastDigits` = 5. The comparisons are inlined for each conversion, so that a search can decide them from the
/// number's interval instead of enumerating its values.
static std::string leadingPowerOfTenCode(llvm::StringRef number, unsigned leastDigits) {
  constexpr unsigned MostDigits = 20;
  std::string text, zeros(std::max(leastDigits, 1U) - 1, '0');
  for (; zeros.size() + 1 < MostDigits; zeros += '0')
    text += llvm::formatv("{0} < 10{1}UL ? 1{1}UL : ", number, zeros);
  return text + "1" + zeros + "UL";
}

FormatFunction generatePrintFunction(llvm::StringRef name, llvm::StringRef format, llvm::ArrayRef<FormatArgument> given,
                                     bool isMath, bool mayTruncate, bool isForSearch) {
  FormatFunction result;
  bool isToString = name.starts_with("s"), hasRoom = name == "snprintf";
  result.sourceCode =
      llvm::formatv("int {0}({1}{2}char *format", name, isToString ? "char *to, " : "", hasRoom ? "long room, " : "");
  std::string body, reads;
  format = format.split('\0').first;
  for (llvm::StringRef rest = format; !rest.empty();) {
    if (size_t plain = rest.starts_with("%%") ? 1 : std::min(rest.find('%'), rest.size())) {
      body += llvm::formatv("__put_some(format + {0}, {1});", format.size() - rest.size(), plain);
      rest = rest.drop_front(rest.starts_with("%%") ? 2 : plain);
      continue;
    }
    FormatConversion c(rest, "-+ 0#");
    std::string width = c.width == "*" ? addParameter(result, "int", 32) : c.width.str();
    std::string precision = c.precision == "*" ? addParameter(result, "int", 32) : c.precision.str();
    if (c.hasFlag('-'))
      width = llvm::formatv("-abs({0})", width).str();
    int plus = !c.isSigned() ? 0 : c.hasFlag('+') ? '+' : c.hasFlag(' ') ? ' ' : 0;
    if (c.isFloatingPoint()) {
      result.hasFloat = true;
      body += llvm::formatv("__put_real({0}, {1}, '{2}', {3}, {4}, {5}, {6});",
                            addParameter(result, "double", std::max(c.argumentBits, 64U), true), plus,
                            c.specifierLetter, width, precision, c.hasFlag('0'), c.hasFlag('#'));
    } else if (c.hasFlag('#')) {
      result.unsupportedConversion = c.text.str();
    } else if (c.isInteger()) {
      std::string number = addParameter(result, c.typeName(), c.argumentBits);
      std::string style = llvm::formatv("{0} < 0 ? '-' : {1}, {2}, '{3}', {4}, {5}, {6}", number, plus, c.base(),
                                        c.specifierLetter == 'X' ? 'A' : 'a', width, precision, c.hasFlag('0'));
      // Hold the magnitude in a 32-bit variable where possible, since computing its digits is then much cheaper for the
      // solver.
      body += llvm::formatv("unsigned {1} size{0} = {0}; if ({0} < 0) size{0} = -size{0};", number,
                            c.argumentBits == 64 ? "long" : "int");
      if (isMath)
        body += llvm::formatv("if (__is_overlong(size{0}, {1}, {2})) __put_overlong(size{0}, {3}); else ", number,
                              c.base(), c.argumentBits, style);
      if (unsigned least = 0; isForSearch && c.base() == 10 && !plus && precision == "-1" &&
                              !llvm::StringRef(width).getAsInteger(10, least) && (!least || c.hasFlag('0')) &&
                              least < 20)
        body += llvm::formatv("if ({0} >= 0) __put_digits(size{0}, {1}); else ", number,
                              leadingPowerOfTenCode("size" + number, least));
      body += llvm::formatv("__put_number(&size{0}, {1});", number, style);
    } else if (c.isPlainSpecifier('p')) {
      addParameter(result, "void *", 0);
      body += "__unsupported();"; // `%p` cannot be printed, since addresses have no numeric value. This code runs only
                                  // if the program uses the output.
    } else if (c.isPlainSpecifier('c')) {
      body += llvm::formatv("__pad({0}, 1, ' '); __put({1}); __pad(-({0}), 1, ' ');", width,
                            addParameter(result, "int", 32));
    } else if (c.isPlainSpecifier('s')) {
      std::string string = addParameter(result, "char *", 0);
      body += llvm::formatv("__put_string({0}, {1}, {2});", string, width, precision);
      reads += llvm::formatv("strnlen({0}, {1});", string, precision);
    } else {
      result.unsupportedConversion = c.text.str();
    }
  }
  result.sourceCode += ") { __count = 0;";
  // Report arguments that do not match their conversions. A too narrow one has an undefined upper half, and is always
  // reported. A too wide one only loses its upper half, which is tolerated when a repair runs input/output tests.
  for (auto [i, pair] : llvm::enumerate(llvm::zip(given, result.expectedArguments)))
    if (auto [has, wanted] = pair; has.isFloat != wanted.isFloat || (has.bits == 128) != (wanted.bits == 128) ||
                                   (!has.isFloat && wanted.bits == 64 && has.bits < 64 && !has.isPointer))
      result.sourceCode += argumentMismatchCode(i + 1, has, wanted);
    else if (!mayTruncate && wanted.bits && wanted.bits < 64 && (has.bits == 64 || has.isPointer))
      result.sourceCode += "if (!__text()) " + argumentMismatchCode(i + 1, {64}, wanted);
  if (isToString || name == "eprintf") {
    if (!isToString)
      result.sourceCode += "if (!__is_used()) {" + reads + "return 0; } char *to = 0; int room = 0;";
    else if (!hasRoom)
      result.sourceCode += "int room = 2147483647;";
    else
      result.sourceCode +=
          "if (room < 0) room = 2147483647;"; // C's size parameter is unsigned, so negative means huge.
    result.sourceCode +=
        "__to = to; __room = room;" + body + "__room = -1; if (room) to[__count < room ? __count : room - 1] = 0;";
  } else {
    result.sourceCode += "if (__text() || __is_seen() || __is_used()) {" + body + "} else {" + reads + "}";
  }
  result.sourceCode += "return __count; }";
  return result;
}

namespace {

/// The scan set between `%[` and `]`.
struct ScanSet {
  llvm::StringRef members;
  bool isNegated = false, hasClosingBracket = true;

  /// Returns the set as ranges of characters. As in glibc, a `-` between ascending characters forms a range.
  std::vector<std::pair<uint8_t, uint8_t>> ranges() const {
    std::vector<std::pair<uint8_t, uint8_t>> all;
    llvm::ArrayRef<uint8_t> bytes = llvm::arrayRefFromStringRef(members);
    for (size_t i = 0; i < bytes.size(); ++i) {
      size_t reach = bytes[i] == '-' && i > 0 && i + 1 < bytes.size() && bytes[i - 1] <= bytes[i + 1];
      all.emplace_back(bytes[i - reach], bytes[i + reach]);
    }
    return all;
  }

  /// Returns the set as C source for the arguments of the library's membership test `__is_among`.
  std::string membershipTestArguments() const {
    std::string text;
    for (auto [low, high] : ranges())
      text += "\\x" + llvm::toHex(low) + "\\x" + llvm::toHex(high);
    return "\"" + text + (isNegated ? "\", 0" : "\", 1");
  }

  /// Returns true if some character other than NUL and white space is in the set, or outside the set if `isMember` is
  /// false.
  bool hasNonBlankCharacter(bool isMember) const {
    std::vector<std::pair<uint8_t, uint8_t>> all = ranges();
    return llvm::any_of(llvm::seq(1, 256), [&](int byte) {
      bool isListed = llvm::any_of(all, [&](auto range) { return range.first <= byte && byte <= range.second; });
      return !llvm::isSpace(static_cast<char>(byte)) && (isListed != isNegated) == isMember;
    });
  }
};

} // namespace

static ScanSet consumeScanSet(llvm::StringRef &rest) {
  bool isInverse = rest.consume_front("^");
  size_t end = rest.find(']', 1);
  ScanSet set{rest.substr(0, end), isInverse, end != llvm::StringRef::npos};
  rest = rest.substr(set.members.size() + 1);
  return set;
}

static std::string assumeNoBlank(const std::string &pointer) {
  return llvm::formatv("assume(*{0} != ' ' && (*{0} < 9 || *{0} > 13));", pointer);
}

/// Returns the largest number that a conversion can read from this many characters, saturating at 64 bits.
static uint64_t maxReadableNumber(const FormatConversion &c, unsigned characters) {
  auto largest = [](uint64_t base, unsigned digits) {
    uint64_t number = 0;
    for (; digits && number != UINT64_MAX; --digits)
      number = llvm::SaturatingMultiplyAdd(number, base, base - 1);
    return number;
  };
  // `%i` also reads a hexadecimal number after `0x`.
  return std::max(largest(c.base(), characters),
                  c.specifierLetter == 'i' && characters > 2 ? largest(16, characters - 2) : 0);
}

/// Returns assumptions that limit an arbitrary number to what fits the field width. A minus sign takes one character,
/// and makes an unsigned number wrap around.
static std::string assumeWithinWidth(const std::string &pointer, const FormatConversion &c, unsigned width) {
  uint64_t above = maxReadableNumber(c, width), below = maxReadableNumber(c, width - 1);
  uint64_t largest = llvm::maxUIntN(c.argumentBits - c.isSigned());
  // Assume nothing if the field can overflow the type, since the result can then be any value.
  if (above > largest)
    return "";
  if (!c.isSigned())
    return llvm::formatv("assume(*{0} <= {1}U || *{0} > {2}U);", pointer, above, largest - below);
  return llvm::formatv("assume(*{0} <= {1}); assume(*{0} >= -{2});", pointer, above, below);
}

FormatFunction generateScanFunction(llvm::StringRef name, llvm::StringRef format,
                                    llvm::ArrayRef<FormatArgument> given) {
  FormatFunction result;
  bool isFromString = name == "sscanf";
  result.sourceCode = llvm::formatv("int {0}({1}char *format", name, isFromString ? "char *from, " : "");
  std::string faults = isFromString && format.empty() ? "__need_valid(from);" : "", fromText, arbitrary;
  const std::string mayEnd = "if (__is_used() && __ends()) return n ? n : -1;",
                    mayDiffer = "if (__is_used() && nondet_bool()) return n;";
  bool followsBlank = false;
  // Adds a parameter for the pointer through which a conversion stores its value. Compilers accept an argument of the
  // wrong type, so accept it too, and report undefined behavior when the function runs.
  auto addTarget = [&](const std::string &type, unsigned bits, bool isFloat = false) {
    size_t position = result.expectedArguments.size() + 1;
    FormatArgument argument = position <= given.size() ? given[position - 1] : FormatArgument();
    if (argument.bits && !argument.isPointer) {
      std::string nowhere = addParameter(result, argument.isFloat ? "double" : "long", bits, isFloat) + "_null";
      faults += llvm::formatv("__no_pointer({0}); {1} *{2} = 0;", position, type, nowhere);
      return nowhere;
    }
    if (!argument.bits || !bits || (argument.bits == bits && argument.isFloat == isFloat))
      return addParameter(result, type + " *", bits, isFloat);
    faults += argumentMismatchCode(position, argument, {bits, isFloat});
    return addParameter(result, baseTypeNameOf(argument).str() + " *", bits, isFloat);
  };
  for (llvm::StringRef rest = format.split('\0').first; !rest.empty();) {
    if (rest.front() != '%' || rest.starts_with("%%")) {
      if (llvm::isSpace(rest.front()) || rest.consume_front("%"))
        fromText += "__skip();";
      followsBlank = llvm::isSpace(rest.front());
      if (!followsBlank) {
        fromText += llvm::formatv("if (*__in != (char){0}) goto end; __in++;", static_cast<int>(rest.front()));
        arbitrary += mayEnd + mayDiffer;
      }
      rest = rest.drop_front();
      continue;
    }
    FormatConversion c(rest, "*");
    llvm::StringRef most = c.width == "0" || c.width == "*" ? "2147483647" : c.width;
    // A precision is invalid in `scanf`, and glibc stops reading there.
    if (c.text.contains('.')) {
      fromText += "__skip(); goto done;";
      arbitrary += "return n;";
    }
    std::string store, any;
    bool alwaysMatches = c.isPlainSpecifier('c');
    if (c.isInteger()) {
      std::string to = c.hasFlag('*') ? "" : addTarget(c.typeName(), c.argumentBits);
      fromText += llvm::formatv("__skip(); if (!*__in) goto end; if (!__get_number({0}, {1})) goto done;",
                                c.specifierLetter == 'i' ? 0 : c.base(), most);
      if (c.hasFlag('*'))
        fromText += "if (__reads_errno() && (__is_huge || __number > 9223372036854775807)) __unsupported();";
      // Check that the magnitude fits the type. Subtract 1 for a negative number, since a signed type reaches one
      // further below 0 than above.
      store = llvm::formatv("size = __number{1};"
                            "if (__is_huge || ({2})size != size || ({2})size < 0) __too_large({3});"
                            "*{0} = __is_minus ? -__number : __number;",
                            to, c.isSigned() ? " - (__is_minus && __number)" : "", c.typeName(), c.argumentBits);
      any = llvm::formatv("*{0} = nondet_{1}{2}();", to, c.isSigned() ? "" : "u", c.baseTypeName());
      if (unsigned width = 0; !c.width.getAsInteger(10, width) && width)
        any += assumeWithinWidth(to, c, width);
    } else if (c.isFloatingPoint()) {
      result.hasFloat = true;
      std::string to = c.hasFlag('*') ? "" : addTarget(c.typeName(), c.argumentBits, true);
      fromText += llvm::formatv("__skip(); if (!*__in) goto end; if (!(size = __get_real({0}))) goto done;", most);
      store = llvm::formatv("*{0} = __real(__in - size, size, {1});", to, int(c.argumentBits == 32));
      any = "*" + to + " = __some_real();";
    } else if (c.isPlainSpecifier('c') && (c.width == "0" || c.width == "1")) {
      std::string to = c.hasFlag('*') ? "" : addTarget("char", 8);
      fromText += "if (!*__in) goto end; __in++;";
      store = "*" + to + " = __in[-1];";
      any = "*" + to + " = nondet_char();";
      if (followsBlank)
        any += assumeNoBlank(to);
    } else if (c.isPlainSpecifier('s') || c.isPlainSpecifier('[')) {
      std::string to = c.hasFlag('*') ? "0" : addTarget("char", 0);
      ScanSet taken = c.isPlainSpecifier('s') ? ScanSet() : consumeScanSet(rest);
      if (!taken.hasClosingBracket)
        result.unsupportedConversion = c.text.str() + taken.members.str();
      std::string set = c.isPlainSpecifier('s') ? R"("\t\r  ", 0)" : taken.membershipTestArguments();
      alwaysMatches = c.isPlainSpecifier('s') || (followsBlank && !taken.hasNonBlankCharacter(/*isMember=*/false));
      fromText += llvm::formatv("{0} if (!__get_word({1}, {2}, {3}, {4})) goto end;",
                                c.isPlainSpecifier('s') ? "__skip();" : "", to, 1 - c.hasFlag('*'), most, set);
      if (followsBlank && c.isPlainSpecifier('[') && !taken.hasNonBlankCharacter(/*isMember=*/true))
        arbitrary += mayEnd + "return n;";
      any = llvm::formatv("__any_word({0}, {1}, {2});", to, most, set);
      if (followsBlank && c.isPlainSpecifier('['))
        any += assumeNoBlank(to);
    } else {
      result.unsupportedConversion = c.text.str();
    }
    followsBlank = false;
    arbitrary += mayEnd + (alwaysMatches ? "" : mayDiffer);
    if (c.hasFlag('*'))
      continue;
    fromText += store + "n++;";
    arbitrary += any + "n++;";
  }
  result.sourceCode += ") { int n = 0; size_t size;" + faults;
  result.sourceCode +=
      isFromString ? "char *outer = __in; __in = from;" : "if (!__has_text()) {" + arbitrary + "return n; }";
  result.sourceCode += fromText + "goto done; end: if (!n && !*__in) n = -1; done:";
  result.sourceCode += isFromString ? "__in = outer; return n; }" : "return n; }";
  return result;
}

} // namespace tenon
