//===- CThreadHeaders.h - The headers that threads need -------------------===//

#ifndef TENON_LIB_C_READ_CTHREADHEADERS_H
#define TENON_LIB_C_READ_CTHREADHEADERS_H

#include "CTokenBuffer.h"

#include "llvm/ADT/StringSet.h"

namespace tenon {

/// What a header has beyond standardMacros().
struct ThreadHeader {
  llvm::StringRef name;
  llvm::StringRef includes = ""; ///< Other headers, with blanks between them.
  llvm::StringRef macros = "";   ///< Each has a line, as it would stand behind `#define`.
  llvm::StringRef declarations = "";
};
const ThreadHeader *findThreadHeader(llvm::StringRef name);

/// Whether a file includes a header of threads or atomics, or uses one of their words without it.
bool speaksOfThreads(const llvm::StringSet<> &headers, llvm::ArrayRef<CToken *> tokens);
/// The text that declares the types of these headers.
std::string headerDeclarations(const llvm::StringSet<> &headers);

/// If a file declares `pthread_t` itself, it has been preprocessed. This then takes out the declarations that it does
/// not use or that Tenon provides, and adds the headers that stand in for them. The time is linear in the tokens.
void dropExpandedHeaders(std::vector<CToken *> &tokens, llvm::StringSet<> &headers);

} // namespace tenon

#endif // TENON_LIB_C_READ_CTHREADHEADERS_H
