//===- tenon/Support/Output.h - Where output goes, without losing anything ===//
//
// Every file that Tenon writes for the user goes through these functions, so one policy holds for all of them:
//
// - A path that names an open descriptor, such as `-` or `/dev/stdout`, is written through that descriptor. Devices and
//   pipes are written directly.
// - A regular file is replaced only after its new content is complete and on disk. It keeps its owner, its permissions
//   and its links.
// - An input of the run is replaced only by its own new version, and only if it has not changed since it was read.
// - A model, a program, a log or an archive is replaced only by another of its kind. A read-only file is not replaced.
//
// Each error names the file and the cause. If the new content is complete but cannot take the file's place, it is kept
// beside the file, and the error says where.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_OUTPUT_H
#define TENON_SUPPORT_OUTPUT_H

#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/Support/Error.h"
#include "llvm/Support/raw_ostream.h"

namespace tenon {

/// What a file holds. An existing file has the kind that its extension stands for, and otherwise counts as a report.
enum class FileKind { Report, Model, Aut, Dot, Hoa, Benchmark, Program, Log, Archive };

/// Writes content of the given kind to `path`, through `write`.
llvm::Error writeOutput(llvm::StringRef path, llvm::function_ref<llvm::Error(llvm::raw_ostream &)> write,
                        FileKind kind = FileKind::Report);

/// Writes a repaired or formatted version of the file `source`. This is the only output that may replace that file.
llvm::Error writeNewVersion(llvm::StringRef path, llvm::StringRef source, llvm::StringRef text);

/// Fails if the system would not let `path` be written, and leaves the file as it is. A pipe is not opened, since its
/// reader would take that for the end.
llvm::Error checkWritable(llvm::StringRef path);

/// Fails if the policy forbids writeOutput() to replace `path`, given the inputs that are known so far (Input.h).
llvm::Error checkReplaceable(llvm::StringRef path, FileKind kind = FileKind::Report);
/// The same for writeNewVersion().
llvm::Error checkReplaceableByVersion(llvm::StringRef path, llvm::StringRef source);

/// Says whether writing to `path` would discard something, which is so for a regular file that is not empty.
bool discardsContent(llvm::StringRef path);

} // namespace tenon

#endif // TENON_SUPPORT_OUTPUT_H
