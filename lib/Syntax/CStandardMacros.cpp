//===- CStandardMacros.cpp - What standard headers define -----------------===//

#include "CPreprocessor.h"

#include "llvm/Support/FormatVariadic.h"

namespace tenon {

/// The limits of a signed type and of its unsigned twin, with the types that they are promoted to.
static void addLimitMacros(std::vector<std::string> &macros, const std::string &name, unsigned width) {
  const char *suffix = width == 64 ? "L" : "";
  macros.push_back(llvm::formatv("{0}_MAX {1}{2}", name, llvm::maxIntN(width), suffix));
  macros.push_back(llvm::formatv("{0}_MIN (-{1}{2}-1)", name, llvm::maxIntN(width), suffix));
  macros.push_back(llvm::formatv("U{0}_MAX {1}{2}{3}", name, llvm::maxUIntN(width), width >= 32 ? "U" : "", suffix));
}

/// The values are those of Linux with 64 bits.
static llvm::StringMap<std::vector<std::string>> standardHeaders() {
  std::vector<std::string> limits = {"CHAR_BIT 8",           "SCHAR_MIN (-128)",    "SCHAR_MAX 127",
                                     "SIZE_MAX UINT64_MAX",  "SSIZE_MAX INT64_MAX", "PTRDIFF_MIN INT64_MIN",
                                     "PTRDIFF_MAX INT64_MAX"};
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
  for (const char *name : {"assert.h", "ctype.h", "string.h", "strings.h", "stddef.h", "stdarg.h", "time.h", "float.h",
                           "locale.h", "malloc.h", "memory.h", "unistd.h", "sys/types.h"})
    headers.try_emplace(name);
  headers[""] = {"NULL 0L",  "__int64 long long", "__STDC__ 1", "__STDC_HOSTED__ 1", "__STDC_VERSION__ 201112L",
                 "__LINE__", "__FILE__"};
  headers["limits.h"] = headers["stdint.h"] = limits;
  headers["inttypes.h"] = formats;
  headers["stdbool.h"] = {"true 1", "false 0", "bool _Bool", "__bool_true_false_are_defined 1"};
  headers["stdio.h"] = {"EOF (-1)", "BUFSIZ 8192"};
  headers["stdlib.h"] = {"EXIT_SUCCESS 0", "EXIT_FAILURE 1", "RAND_MAX 2147483647"};
  headers["errno.h"] = {"ENOMEM 12", "EINVAL 22", "EDOM 33", "ERANGE 34", "EOVERFLOW 75", "EILSEQ 84"};
  headers["math.h"] = {"M_PI 3.14159265358979323846", "M_E 2.7182818284590452354"};
  headers["iso646.h"] = {"and &&", "or ||",   "not !",     "not_eq !=", "bitand &", "bitor |",
                         "xor ^",  "compl ~", "and_eq &=", "or_eq |=",  "xor_eq ^="};
  return headers;
}

const std::vector<std::string> *standardMacros(llvm::StringRef header) {
  static const llvm::StringMap<std::vector<std::string>> Headers = standardHeaders();
  auto found = Headers.find(header);
  return found == Headers.end() ? nullptr : &found->second;
}

} // namespace tenon
