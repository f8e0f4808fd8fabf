//===- CThreadHeaders.h - The headers that threads need -------------------===//

#ifndef TENON_LIB_C_READ_CTHREADHEADERS_H
#define TENON_LIB_C_READ_CTHREADHEADERS_H

#include "CTokenBuffer.h"

#include "llvm/ADT/StringSet.h"

namespace tenon {

/// The contents of a standard header that programs with threads use. These add to what standardMacros() returns for it.
struct ThreadHeader {
  llvm::StringRef name;
  llvm::StringRef includes = ""; ///< The headers that this header includes, separated by blanks.
  llvm::StringRef macros = "";   ///< One macro per line, as the text after `#define`.
  llvm::StringRef declarations = "";
};
const ThreadHeader *findThreadHeader(llvm::StringRef name);

/// Returns true if a file includes a header for threads or atomics, or uses one of their names without it.
bool mentionsThreads(const llvm::StringSet<> &headers, llvm::ArrayRef<CToken *> tokens);
/// Returns the source that declares the types of these headers.
std::string headerDeclarations(const llvm::StringSet<> &headers);

/// Undoes the expansion of system headers in an already preprocessed file, which is recognized by declaring `pthread_t`
/// itself. Removes the declarations that are unused or that Tenon provides, and adds the matching standard headers to
/// `headers`. Takes linear time.
void dropExpandedHeaders(std::vector<CToken *> &tokens, llvm::StringSet<> &headers);

} // namespace tenon

#endif // TENON_LIB_C_READ_CTHREADHEADERS_H
