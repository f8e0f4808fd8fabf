//===- ClangMessages.h - Clang's errors as diagnostics --------------------===//

#ifndef TENON_LIB_C_CLANG_CLANGMESSAGES_H
#define TENON_LIB_C_CLANG_CLANGMESSAGES_H

#include "SourceMap.h"

#include "tenon/Support/Diagnostics.h"

namespace tenon::seq::bitcode {

/// Converts the errors and notes that Clang has printed into diagnostics with the same text, so that editors and JSON
/// output get them too. Always reports at least one error. The files that the messages name are added to `sources`.
void reportClangMessages(llvm::StringRef messages, SourceMap &sources, DiagnosticEngine &diagnostics);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_CLANGMESSAGES_H
