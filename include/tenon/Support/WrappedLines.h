//===- tenon/Support/WrappedLines.h - Lines that fit the terminal ---------===//

#ifndef TENON_SUPPORT_WRAPPEDLINES_H
#define TENON_SUPPORT_WRAPPEDLINES_H

#include "llvm/Support/raw_ostream.h"

namespace tenon {

enum class StandardStream { Output, Error };

/// Returns the width of a stream's terminal, or the variable COLUMNS if it is set. The result is at least 40, or 0 for
/// a pipe or file, whose lines stay unwrapped for the programs that search them.
size_t terminalWidth(StandardStream stream);

/// Returns the display width of a UTF-8 text: two columns for a wide character, and none for a combining one.
size_t columnsOf(llvm::StringRef text);

/// Writes the rest of a line that already has `used` columns, and wraps it into lines with this indentation. Breaks at
/// spaces, preferably after a comma at a low bracket depth. An overlong word is broken only after a bracket, comma or
/// operator. A width of 0 disables wrapping.
void writeWrapped(llvm::StringRef text, size_t used, size_t indentation, size_t width, llvm::raw_ostream &os);

/// Writes a whole line, and indents its continuation lines four spaces deeper than the line itself.
void writeWrapped(llvm::StringRef line, size_t width, llvm::raw_ostream &os);

} // namespace tenon

#endif // TENON_SUPPORT_WRAPPEDLINES_H
