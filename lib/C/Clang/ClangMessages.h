//===- ClangMessages.h - Clang's errors as diagnostics --------------------===//

#ifndef TENON_LIB_C_CLANG_CLANGMESSAGES_H
#define TENON_LIB_C_CLANG_CLANGMESSAGES_H

#include "SourceMap.h"

#include "tenon/Support/Diagnostics.h"

namespace tenon::seq::bitcode {

/// Reports the errors and notes that Clang has printed, in its words, so that editors and JSON get them too. There is
/// at least one error. The files that they name are added to `sources`.
void reportClangMessages(llvm::StringRef messages, SourceMap &sources, DiagnosticEngine &diagnostics);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_CLANGMESSAGES_H
