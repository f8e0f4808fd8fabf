//===- tenon/C/Read/SourceSpan.h - A place in a text with macros ----------===//

#ifndef TENON_C_READ_SOURCESPAN_H
#define TENON_C_READ_SOURCESPAN_H

#include "llvm/ADT/StringRef.h"
#include "llvm/Support/SMLoc.h"

namespace tenon {

/// A place in the text. Code that comes from a macro records both where the macro is used and where the code is
/// spelled. To edit such code, Tenon replaces the use by an edited copy of the macro's text.
struct SourceSpan {
  llvm::SMRange range;    ///< In the text; invalid in what Tenon itself provides (`strlen`).
  llvm::SMRange spelling; ///< In the text of the macro that is used there; invalid for what is no part of one, and for
                          ///< a part of what another macro within it stands for.
  llvm::SMRange macro;    ///< The text that the macro stands for; invalid outside macros. Where parameters are
                          ///< involved, it is a text in no file, with everything put in place.
  /// Where it was typed: in the text, an argument or a definition. It is invalid for what is put together of several.
  llvm::SMRange origin = {};
  unsigned piece = 0; ///< Tells apart the copies of arguments and definitions; it is 0 outside macros.

  static SourceSpan of(llvm::StringRef text) {
    llvm::SMRange all(llvm::SMLoc::getFromPointer(text.begin()), llvm::SMLoc::getFromPointer(text.end()));
    return {all, {}, {}, all};
  }
  bool isInMacro() const { return macro.isValid(); }
  /// Returns the span from the start of `first` to the end of `last`. It lies within a macro only if both are in the
  /// same use of that macro.
  static SourceSpan join(const SourceSpan &first, const SourceSpan &last) {
    SourceSpan result;
    result.range = llvm::SMRange(first.range.Start, last.range.End);
    if (first.piece == last.piece && first.origin.isValid() && last.origin.isValid()) {
      result.origin = llvm::SMRange(first.origin.Start, last.origin.End);
      result.piece = first.piece;
    }
    if (first.isInMacro() && first.macro.Start == last.macro.Start && first.range.Start == last.range.Start) {
      result.macro = first.macro;
      if (first.spelling.isValid() && last.spelling.isValid())
        result.spelling = llvm::SMRange(first.spelling.Start, last.spelling.End);
    }
    return result;
  }
};

} // namespace tenon

#endif // TENON_C_READ_SOURCESPAN_H
