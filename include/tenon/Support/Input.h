//===- tenon/Support/Input.h - The files that a run reads -----------------===//

#ifndef TENON_SUPPORT_INPUT_H
#define TENON_SUPPORT_INPUT_H

#include "tenon/Support/FileEncoding.h"

#include "llvm/Support/FileSystem/UniqueID.h"
#include "llvm/Support/MemoryBuffer.h"

#include <optional>
#include <string>
#include <vector>

namespace tenon {

/// Reads a text file, or standard input for `-`, and records it as an input. The text passes through decodedText() and
/// withLineFeeds(), so no parser has to know about encodings, byte order marks or other line ends.
llvm::ErrorOr<std::unique_ptr<llvm::MemoryBuffer>> readInput(llvm::StringRef path);
/// Returns the encoding that the file had when readInput() last read it.
FileEncoding savedEncodingOf(llvm::StringRef path);

/// Records that this process reads a file, so that no output overwrites it (Output.h). Any thread may call this.
void recordInputFile(llvm::StringRef path);
/// Whether recordInputFile() has recorded the file, under this or any other name.
bool isInput(llvm::StringRef path);
/// Returns one name for each recorded input file, in alphabetical order.
std::vector<std::string> inputPaths();

/// Returns the ID that all names and links of a regular file share, or nullopt for any other path. `-` is the file that
/// standard input comes from.
std::optional<llvm::sys::fs::UniqueID> fileIdentity(llvm::StringRef path);
/// Returns the absolute path without links and dots, which is empty if there is no such file.
std::string realPathOf(llvm::StringRef path);
/// Whether `path` is `folder` or lies below it. Both must be real paths.
bool isWithin(llvm::StringRef path, llvm::StringRef folder);

/// Replaces each CR that ends a line by itself with LF, in linear time. CR LF is kept, so no offset changes.
std::string withLineFeeds(llvm::StringRef text);
/// Restores, in an edited version of a file's text, the line ends that readInput() replaced. The time is linear.
std::string withSavedLineEnds(llvm::StringRef path, llvm::StringRef text);
/// Restores the line ends of `saved` in `text`, which is an edited version of withLineFeeds(saved).
std::string withLineEndsOf(llvm::StringRef saved, llvm::StringRef text);

} // namespace tenon

#endif // TENON_SUPPORT_INPUT_H
