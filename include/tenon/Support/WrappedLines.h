//===- tenon/Support/WrappedLines.h - Lines that fit the terminal ---------===//

#ifndef TENON_SUPPORT_WRAPPEDLINES_H
#define TENON_SUPPORT_WRAPPEDLINES_H

#include "llvm/Support/raw_ostream.h"

namespace tenon {

enum class StandardStream { Output, Error };

/// The columns of the terminal behind a stream, or those of the variable COLUMNS if it is set. The result is at
/// least 40, or 0 for a pipe or file, whose lines stay whole for the programs that search them.
size_t terminalWidth(StandardStream stream);

/// The columns that a text in UTF-8 takes on a terminal: two for a wide character, and none for a combining one.
size_t columnsOf(llvm::StringRef text);

/// Writes the rest of a line of which so many columns are `used`. What does not fit the width goes on in lines with
/// this indentation. The text is broken at blanks, and if possible after a comma that stands in few brackets. A single
/// word is never broken, and a width of 0 has room for all.
void writeWrapped(llvm::StringRef text, size_t used, size_t indentation, size_t width, llvm::raw_ostream &os);

/// Writes a whole line, whose further parts are indented by four more blanks than it has in front.
void writeWrapped(llvm::StringRef line, size_t width, llvm::raw_ostream &os);

} // namespace tenon

#endif // TENON_SUPPORT_WRAPPEDLINES_H
