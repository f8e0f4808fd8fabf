//===- WrappedLines.h - Lines that fit a wide terminal --------------------===//

#ifndef TENON_LIB_SERVICES_REPORT_WRAPPEDLINES_H
#define TENON_LIB_SERVICES_REPORT_WRAPPEDLINES_H

#include "llvm/Support/raw_ostream.h"

namespace tenon {

constexpr size_t MaxTraceLine = 160;

/// Writes a line. One that is longer than MaxTraceLine goes on in lines with this indentation. It is broken at blanks,
/// and if possible after a comma that stands in few brackets.
void writeWrapped(llvm::StringRef line, size_t indentation, llvm::raw_ostream &os);

} // namespace tenon

#endif // TENON_LIB_SERVICES_REPORT_WRAPPEDLINES_H
