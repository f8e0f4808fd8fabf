//===- CStandardMacros.cpp - What standard headers define -----------------===//

#include "CPreprocessor.h"

#include "llvm/Support/FormatVariadic.h"

namespace tenon {

/// Adds the limit macros of a signed type and its unsigned counterpart, with literals of the promoted types.
static void addLimitMacros(std::vector<std::string> &macros, const std::string &name, unsigned width) {
  const char *suffix = width == 64 ? "L" : "";
  macros.push_back(llvm::formatv("{0}_MAX {1}{2}", name, llvm::maxIntN(width), suffix));
  macros.push_back(llvm::formatv("{0}_MIN (-{1}{2}-1)", name, llvm::maxIntN(width), suffix));
  macros.push_back(llvm::formatv("U{0}_MAX {1}{2}{3}", name, llvm::maxUIntN(width), width >= 32 ? "U" : "", suffix));
}

/// Adds the predefined macros that describe an integer type, such as `__INT32_TYPE__` and `__INT32_MAX__`.
static void addTypeMacros(std::vector<std::string> &macros, const std::string &name, unsigned width, bool isSigned) {
  const char *type = width == 8 ? "char" : width == 16 ? "short" : width == 32 ? "int" : "long";
  macros.push_back(llvm::formatv("__{0}_MAX__ {1}{2}{3}", name, llvm::maxUIntN(width - isSigned),
                                 !isSigned && width >= 32 ? "U" : "", width == 64 ? "L" : ""));
  macros.push_back(llvm::formatv("__{0}_TYPE__ {1} {2}", name, isSigned ? "signed" : "unsigned", type));
}

/// Returns the predefined macros of x86-64 Linux. Those that identify a compiler or its extensions are omitted, so that
/// a program takes its portable branch.
static std::vector<std::string> targetMacros() {
  std::vector<std::string> macros = {"__ORDER_LITTLE_ENDIAN__ 1234",
                                     "__ORDER_BIG_ENDIAN__ 4321",
                                     "__ORDER_PDP_ENDIAN__ 3412",
                                     "__BYTE_ORDER__ 1234",
                                     "__FLOAT_WORD_ORDER__ 1234",
                                     "__CHAR_BIT__ 8",
                                     "__BIGGEST_ALIGNMENT__ 16",
                                     "__WCHAR_MIN__ (-2147483647-1)",
                                     "__SIG_ATOMIC_MIN__ (-2147483647-1)",
                                     "__WINT_MIN__ 0U",
                                     "__INTMAX_C(c) c##L",
                                     "__UINTMAX_C(c) c##UL"};
  for (const char *name : {"__x86_64__", "__x86_64", "__amd64__", "__amd64", "__linux__", "__linux", "__gnu_linux__",
                           "__unix__", "__unix", "__ELF__", "__LP64__", "_LP64", "__STDC_UTF_16__", "__STDC_UTF_32__"})
    macros.push_back(llvm::formatv("{0} 1", name));
  using Sizes = std::initializer_list<std::pair<const char *, unsigned>>;
  for (auto [name, bytes] : Sizes{{"SHORT", 2},
                                  {"INT", 4},
                                  {"LONG", 8},
                                  {"LONG_LONG", 8},
                                  {"POINTER", 8},
                                  {"SIZE_T", 8},
                                  {"PTRDIFF_T", 8},
                                  {"WCHAR_T", 4},
                                  {"WINT_T", 4},
                                  {"FLOAT", 4},
                                  {"DOUBLE", 8},
                                  {"LONG_DOUBLE", 16}})
    macros.push_back(llvm::formatv("__SIZEOF_{0}__ {1}", name, bytes));
  for (auto [name, width] : Sizes{{"SCHAR", 8}, {"SHRT", 16}, {"INT", 32}, {"LONG", 64}, {"LONG_LONG", 64}}) {
    macros.push_back(llvm::formatv("__{0}_MAX__ {1}{2}", name, llvm::maxIntN(width), width == 64 ? "L" : ""));
    macros.push_back(llvm::formatv("__{0}_WIDTH__ {1}", name, width));
  }
  std::vector<std::pair<std::string, unsigned>> types = {
      {"INTMAX", 64}, {"INTPTR", 64}, {"PTRDIFF", 64}, {"SIZE", 64}, {"WCHAR", 32}, {"WINT", 32}, {"SIG_ATOMIC", 32}};
  for (unsigned width : {8, 16, 32, 64}) {
    addTypeMacros(macros, "INT" + std::to_string(width), width, true);
    addTypeMacros(macros, "UINT" + std::to_string(width), width, false);
    macros.push_back(llvm::formatv("__INT{0}_C(c) c{1}", width, width == 64 ? "##L" : ""));
    macros.push_back(llvm::formatv("__UINT{0}_C(c) c{1}", width, width == 64 ? "##UL" : width == 32 ? "##U" : ""));
    types.emplace_back("INT_LEAST" + std::to_string(width), width);
    types.emplace_back("INT_FAST" + std::to_string(width), width == 8 ? 8 : 64);
  }
  for (const auto &[name, width] : types) {
    addTypeMacros(macros, name, width, name != "SIZE" && name != "WINT");
    if (name.starts_with("INT"))
      addTypeMacros(macros, "U" + name, width, false);
    macros.push_back(llvm::formatv("__{0}_WIDTH__ {1}", name, width));
  }
  return macros;
}

/// Returns the macros of each standard header, with the values of 64-bit Linux.
static llvm::StringMap<std::vector<std::string>> standardHeaders() {
  std::vector<std::string> limits = {"CHAR_BIT 8",           "SCHAR_MIN (-128)",    "SCHAR_MAX 127",
                                     "SIZE_MAX UINT64_MAX",  "SSIZE_MAX INT64_MAX", "PTRDIFF_MIN INT64_MIN",
                                     "PTRDIFF_MAX INT64_MAX"};
  for (const char *name : {"WCHAR_MIN", "WCHAR_MAX", "WINT_MIN", "WINT_MAX", "SIG_ATOMIC_MIN", "SIG_ATOMIC_MAX"})
    limits.push_back(llvm::formatv("{0} __{0}__", name));
  addLimitMacros(limits, "CHAR", 8);
  addLimitMacros(limits, "SHRT", 16);
  addLimitMacros(limits, "INT", 32);
  for (const char *name : {"LONG", "LLONG", "INTMAX", "INTPTR"})
    addLimitMacros(limits, name, 64);
  std::vector<std::string> formats;
  for (unsigned width : {8, 16, 32, 64}) {
    addLimitMacros(limits, "INT" + std::to_string(width), width);
    addLimitMacros(limits, "INT_LEAST" + std::to_string(width), width);
    addLimitMacros(limits, "INT_FAST" + std::to_string(width), width == 8 ? 8 : 64);
    limits.push_back(llvm::formatv("INT{0}_C(c) c{1}", width, width == 64 ? "##L" : ""));
    limits.push_back(llvm::formatv("UINT{0}_C(c) c{1}", width, width == 64 ? "##UL" : width == 32 ? "##U" : ""));
    const char *printed = width == 64 ? "l" : "", *scanned = width == 8 ? "hh" : width == 16 ? "h" : printed;
    for (const char *letter : {"d", "i", "u", "o", "x", "X"}) {
      formats.push_back(llvm::formatv("PRI{0}{1} \"{2}{0}\"", letter, width, printed));
      formats.push_back(llvm::formatv("SCN{0}{1} \"{2}{0}\"", letter, width, scanned));
    }
  }
  llvm::append_range(formats, limits);
  llvm::StringMap<std::vector<std::string>> headers;
  for (const char *name : {"ctype.h", "string.h", "strings.h", "stddef.h", "stdarg.h", "time.h", "locale.h", "malloc.h",
                           "memory.h", "unistd.h", "sys/types.h"})
    headers.try_emplace(name);
  headers[""] = {"NULL 0L",  "__int64 long long", "__STDC__ 1", "__STDC_HOSTED__ 1", "__STDC_VERSION__ 201112L",
                 "__LINE__", "__FILE__"};
  headers["limits.h"] = headers["stdint.h"] = limits;
  headers["inttypes.h"] = formats;
  headers["stdbool.h"] = {"true 1", "false 0", "bool _Bool", "__bool_true_false_are_defined 1"};
  headers["stdio.h"] = {"EOF (-1)", "BUFSIZ 8192"};
  headers["stdlib.h"] = {"EXIT_SUCCESS 0", "EXIT_FAILURE 1", "RAND_MAX 2147483647"};
  headers["assert.h"] = {"static_assert _Static_assert"};
  headers["stdnoreturn.h"] = {"noreturn _Noreturn"};
  // clang-format off
  headers["errno.h"] = {
      "EPERM 1", "ENOENT 2", "ESRCH 3", "EINTR 4", "EIO 5", "ENXIO 6", "E2BIG 7", "ENOEXEC 8", "EBADF 9", "ECHILD 10",
      "EAGAIN 11", "EWOULDBLOCK 11", "ENOMEM 12", "EACCES 13", "EFAULT 14", "EBUSY 16", "EEXIST 17", "EXDEV 18",
      "ENODEV 19", "ENOTDIR 20", "EISDIR 21", "EINVAL 22", "ENFILE 23", "EMFILE 24", "ENOTTY 25", "ETXTBSY 26",
      "EFBIG 27", "ENOSPC 28", "ESPIPE 29", "EROFS 30", "EMLINK 31", "EPIPE 32", "EDOM 33", "ERANGE 34", "EDEADLK 35",
      "ENAMETOOLONG 36", "ENOLCK 37", "ENOSYS 38", "ENOTEMPTY 39", "ELOOP 40", "ENOMSG 42", "EIDRM 43", "ENOSTR 60",
      "ENODATA 61", "ETIME 62", "ENOSR 63", "ENOLINK 67", "EPROTO 71", "EMULTIHOP 72", "EBADMSG 74", "EOVERFLOW 75",
      "EILSEQ 84", "ENOTSOCK 88", "EDESTADDRREQ 89", "EMSGSIZE 90", "EPROTOTYPE 91", "ENOPROTOOPT 92",
      "EPROTONOSUPPORT 93", "ESOCKTNOSUPPORT 94", "ENOTSUP 95", "EOPNOTSUPP 95", "EAFNOSUPPORT 97", "EADDRINUSE 98",
      "EADDRNOTAVAIL 99", "ENETDOWN 100", "ENETUNREACH 101", "ENETRESET 102", "ECONNABORTED 103", "ECONNRESET 104",
      "ENOBUFS 105", "EISCONN 106", "ENOTCONN 107", "ETIMEDOUT 110", "ECONNREFUSED 111", "EHOSTUNREACH 113",
      "EALREADY 114", "EINPROGRESS 115", "ESTALE 116", "EDQUOT 122", "ECANCELED 125", "EOWNERDEAD 130",
      "ENOTRECOVERABLE 131"};
  headers["math.h"] = {
      "M_PI 3.14159265358979323846", "M_PI_2 1.57079632679489661923", "M_PI_4 0.78539816339744830962",
      "M_1_PI 0.31830988618379067154", "M_2_PI 0.63661977236758134308", "M_2_SQRTPI 1.12837916709551257390",
      "M_E 2.7182818284590452354", "M_LOG2E 1.4426950408889634074", "M_LOG10E 0.43429448190325182765",
      "M_LN2 0.69314718055994530942", "M_LN10 2.30258509299404568402", "M_SQRT2 1.41421356237309504880",
      "M_SQRT1_2 0.70710678118654752440", "INFINITY 1e999f", "HUGE_VAL 1e999", "HUGE_VALF 1e999f", "HUGE_VALL 1e999L",
      "NAN (-(0.0f / 0.0f))"};
  headers["float.h"] = {
      "FLT_RADIX 2", "FLT_EVAL_METHOD 0", "FLT_ROUNDS 1", "DECIMAL_DIG 21", "FLT_DECIMAL_DIG 9", "DBL_DECIMAL_DIG 17",
      "FLT_DIG 6", "DBL_DIG 15", "LDBL_DIG 18", "FLT_MANT_DIG 24", "DBL_MANT_DIG 53", "LDBL_MANT_DIG 64",
      "FLT_MAX_EXP 128", "DBL_MAX_EXP 1024", "LDBL_MAX_EXP 16384",
      "FLT_MIN_EXP (-125)", "DBL_MIN_EXP (-1021)", "LDBL_MIN_EXP (-16381)",
      "FLT_MAX_10_EXP 38", "DBL_MAX_10_EXP 308", "LDBL_MAX_10_EXP 4932",
      "FLT_MIN_10_EXP (-37)", "DBL_MIN_10_EXP (-307)", "LDBL_MIN_10_EXP (-4931)",
      "FLT_MAX 0x1.fffffep127f", "DBL_MAX 0x1.fffffffffffffp1023", "LDBL_MAX 0x1.fffffffffffffp1023L",
      "FLT_MIN 0x1p-126f", "DBL_MIN 0x1p-1022", "LDBL_MIN 0x1p-1022L",
      "FLT_TRUE_MIN 0x1p-149f", "DBL_TRUE_MIN 0x1p-1074", "LDBL_TRUE_MIN 0x1p-1074L",
      "FLT_EPSILON 0x1p-23f", "DBL_EPSILON 0x1p-52", "LDBL_EPSILON 0x1p-52L"};
  // clang-format on
  headers["iso646.h"] = {"and &&", "or ||",   "not !",     "not_eq !=", "bitand &", "bitor |",
                         "xor ^",  "compl ~", "and_eq &=", "or_eq |=",  "xor_eq ^="};
  llvm::append_range(headers[""], targetMacros());
  for (std::string order : {"LITTLE_ENDIAN 1234", "BIG_ENDIAN 4321", "PDP_ENDIAN 3412", "BYTE_ORDER 1234"}) {
    for (const char *name : {"endian.h", "sys/types.h", "stdlib.h", "ctype.h"})
      headers[name].push_back("__" + order);
    for (const char *name : {"endian.h", "sys/types.h"})
      headers[name].push_back(order);
  }
  // Only glibc's headers define `__WORDSIZE`, not those that come with the compiler.
  for (auto &header : headers)
    if (!llvm::is_contained({"", "stddef.h", "stdarg.h", "stdbool.h", "float.h", "iso646.h", "stdnoreturn.h"},
                            header.getKey()))
      header.second.emplace_back("__WORDSIZE 64");
  return headers;
}

const std::vector<std::string> *standardMacros(llvm::StringRef header) {
  static const llvm::StringMap<std::vector<std::string>> Headers = standardHeaders();
  auto found = Headers.find(header);
  return found == Headers.end() ? nullptr : &found->second;
}

} // namespace tenon
