//===- tenon/Support/AllowComments.h - Comments that silence warnings -----===//

#ifndef TENON_SUPPORT_ALLOWCOMMENTS_H
#define TENON_SUPPORT_ALLOWCOMMENTS_H

#include "tenon/Support/Diagnostics.h"

namespace tenon {

/// The comments `// tenon: allow NAME` in all sources, with the text that each covers (docs/warnings.md).
class AllowComments {
public:
  explicit AllowComments(const llvm::SourceMgr &sources);

  bool silences(const Diagnostic &diagnostic) const;
  /// Returns the warnings about malformed comments.
  const std::deque<Diagnostic> &malformedCommentWarnings() const { return diagnostics.all(); }

private:
  struct Suppression {
    llvm::StringRef name, coveredText;
    bool coversAllFiles;
  };
  void read(llvm::StringRef text, bool isMain);
  std::vector<llvm::StringRef> namesIn(llvm::StringRef comment);

  DiagnosticEngine diagnostics;
  std::vector<Suppression> suppressions;
};

} // namespace tenon

#endif // TENON_SUPPORT_ALLOWCOMMENTS_H
