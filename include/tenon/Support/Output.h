//===- tenon/Support/Output.h - Where output goes, without losing anything ===//

#ifndef TENON_SUPPORT_OUTPUT_H
#define TENON_SUPPORT_OUTPUT_H

#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/Support/Error.h"
#include "llvm/Support/raw_ostream.h"

namespace tenon {

/// Writes through `write` to a file or, for `-`, to standard output. A regular file is replaced only after the new
/// content is complete, and keeps its permissions; devices and pipes are written directly. A failure (a full disk, a
/// closed pipe, a directory) is an error that names the file, and leaves an existing file as it was.
///
/// A file that is read-only is not replaced, and neither is one that the run has read, as checkReplaceable() says.
llvm::Error writeOutput(llvm::StringRef path, llvm::function_ref<llvm::Error(llvm::raw_ostream &)> write);

/// Writes a repaired or formatted version of the file `source`. This is the only output that may replace that file.
llvm::Error writeNewVersion(llvm::StringRef path, llvm::StringRef source, llvm::StringRef text);

/// Fails as writeOutput() would before its first byte, and leaves the file as it is. A pipe is not opened, since its
/// reader would take that for the end.
llvm::Error checkWritable(llvm::StringRef path);

/// Fails if `path` is, by whatever name or link, an input of this run (Input.h) other than `source`.
llvm::Error checkReplaceable(llvm::StringRef path, llvm::StringRef source = "");

} // namespace tenon

#endif // TENON_SUPPORT_OUTPUT_H
