//===- CThreadHeaders.h - The headers that threads need -------------------===//

#ifndef TENON_LIB_C_READ_CTHREADHEADERS_H
#define TENON_LIB_C_READ_CTHREADHEADERS_H

#include "CTokenBuffer.h"

#include "llvm/ADT/StringSet.h"

namespace tenon {

/// The contents of a header, in addition to standardMacros().
struct ThreadHeader {
  llvm::StringRef name;
  llvm::StringRef includes = ""; ///< The headers that it includes, separated by blanks.
  llvm::StringRef macros = "";   ///< One macro per line, as the text after `#define`.
  llvm::StringRef declarations = "";
};
const ThreadHeader *findThreadHeader(llvm::StringRef name);

/// Returns true if a file includes a header for threads or atomics, or uses one of their names without it.
bool mentionsThreads(const llvm::StringSet<> &headers, llvm::ArrayRef<CToken *> tokens);
/// Returns the source that declares the types of these headers.
std::string headerDeclarations(const llvm::StringSet<> &headers);

/// Undoes the header expansion in a preprocessed file, which is recognized by its own declaration of `pthread_t`.
/// Removes the declarations that are unused or that Tenon provides, and adds Tenon's headers for them. Takes linear
/// time.
void dropExpandedHeaders(std::vector<CToken *> &tokens, llvm::StringSet<> &headers);

} // namespace tenon

#endif // TENON_LIB_C_READ_CTHREADHEADERS_H
