//===- tenon/Support/Printable.h - Escaping untrusted text ----------------===//

#ifndef TENON_SUPPORT_PRINTABLE_H
#define TENON_SUPPORT_PRINTABLE_H

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/ConvertUTF.h"
#include "llvm/Support/JSON.h"

namespace tenon {

/// Escapes, as in `\x1B`, each byte that a terminal would interpret or that XML forbids, unless it is in `kept`.
inline std::string printable(llvm::StringRef text, llvm::StringRef kept = "") {
  std::string result;
  while (!text.empty()) {
    unsigned char first = text.front();
    llvm::StringRef character = text.take_front(llvm::getNumBytesForUTF8(first));
    bool isGood = llvm::isASCII(text.front()) ? llvm::isPrint(text.front()) || kept.contains(text.front())
                                              : llvm::json::isUTF8(character) && character >= "\u00A0" &&
                                                    character != "\uFFFE" && character != "\uFFFF";
    result += isGood ? character.str() : "\\x" + llvm::toHex(first);
    text = text.drop_front(isGood ? character.size() : 1);
  }
  return result;
}

} // namespace tenon

#endif // TENON_SUPPORT_PRINTABLE_H
