//===- Characters.cpp - Characters beyond ASCII ---------------------------===//

#include "tenon/Support/Characters.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSwitch.h"
#include "llvm/Support/JSON.h"

#include <utf8proc.h>

#include <cstdlib>

namespace tenon {

TextCharacter firstCharacter(llvm::StringRef text) {
  utf8proc_int32_t code = 0;
  utf8proc_ssize_t size = utf8proc_iterate(text.bytes_begin(), static_cast<utf8proc_ssize_t>(text.size()), &code);
  if (size <= 1)
    return {TextCharacter::Other, text.take_front()};
  llvm::StringRef bytes = text.take_front(static_cast<size_t>(size));
  const utf8proc_property_t *property = utf8proc_get_property(code);
  switch (property->category) {
  case UTF8PROC_CATEGORY_ZS:
  case UTF8PROC_CATEGORY_ZL:
  case UTF8PROC_CATEGORY_ZP:
  case UTF8PROC_CATEGORY_CC:
    return {TextCharacter::Blank, bytes};
  case UTF8PROC_CATEGORY_CF:
    return {TextCharacter::Invisible, bytes};
  default:
    constexpr utf8proc_int32_t BrailleBlank = 0x2800; // Looks blank, but Unicode classifies it as a symbol.
    if (code == BrailleBlank)
      return {TextCharacter::Blank, bytes};
    return {property->ignorable ? TextCharacter::Invisible : TextCharacter::Other, bytes};
  }
}

/// Returns the text in Unicode's normalization form C, or KC if `compatible` is set.
static std::string normalForm(llvm::StringRef text, bool compatible) {
  auto options =
      static_cast<utf8proc_option_t>(UTF8PROC_STABLE | UTF8PROC_COMPOSE | (compatible ? UTF8PROC_COMPAT : 0));
  utf8proc_uint8_t *bytes = nullptr;
  utf8proc_ssize_t size = utf8proc_map(text.bytes_begin(), static_cast<utf8proc_ssize_t>(text.size()), &bytes, options);
  std::string result = size < 0 ? text.str() : std::string(bytes, bytes + size);
  std::free(bytes);
  return result;
}

std::string canonicalName(llvm::StringRef name) {
  if (llvm::isASCII(name) || !llvm::json::isUTF8(name))
    return name.str();
  std::string seen;
  while (!name.empty()) {
    auto [kind, bytes] = firstCharacter(name);
    name = name.drop_front(bytes.size());
    // Apply form KC only to these characters. It would also merge names that look different, such as x² and x2.
    if (bytes == "µ" || (bytes >= "ﬀ" && bytes <= "ﬆ"))
      seen += normalForm(bytes, /*compatible=*/true);
    else if (kind != TextCharacter::Invisible)
      seen += kind == TextCharacter::Blank ? " " : bytes;
  }
  return normalForm(llvm::StringRef(seen).trim(' '), /*compatible=*/false);
}

std::string asciiSpelling(llvm::StringRef character) {
  if (llvm::isASCII(character))
    return "";
  std::string spelling = llvm::StringSwitch<std::string>(character)
                             // U+F0AE is the arrow of the Symbol font, which appears in text copied from slides.
                             .Cases({"→", "⟶", "⇒", "⟹", "➔", "➝", "➞", "➜", "⇾", "\uf0ae"}, "->")
                             .Cases({"↔", "⟷", "⇔", "⟺"}, "<->")
                             .Cases({"‘", "’", "‚", "′", "´"}, "'")
                             .Cases({"“", "”", "„"}, "\"")
                             .Cases({"‐", "‑", "‒", "–", "—", "−"}, "-")
                             .Cases({"≤", "⩽"}, "<=")
                             .Cases({"≥", "⩾"}, ">=")
                             .Cases({"‖", "∥", "∨"}, "||")
                             .Cases({"∣", "│", "¦"}, "|")
                             .Cases({"□", "◻", "☐"}, "[]")
                             .Cases({"◇", "◊", "⋄", "♢"}, "<>")
                             .Cases({"×", "∗"}, "*")
                             .Case("≠", "!=")
                             .Case("∧", "&&")
                             .Case("¬", "!")
                             .Case("∖", "\\")
                             .Case("⟨", "<")
                             .Case("⟩", ">")
                             .Case("…", "..")
                             .Case("。", ".")
                             .Default(normalForm(character, /*compatible=*/true));
  return llvm::isASCII(spelling) ? spelling : "";
}

} // namespace tenon
