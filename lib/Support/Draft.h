//===- Draft.h - Replacing a file without losing either version -----------===//

#ifndef TENON_LIB_SUPPORT_DRAFT_H
#define TENON_LIB_SUPPORT_DRAFT_H

#include "llvm/ADT/SmallString.h"

#include <system_error>

namespace tenon {

/// A temporary file beside a target, which replaces the target's content once it is complete. An incomplete draft is
/// removed, even if a signal ends the process. A complete one stays until it has replaced the target.
class Draft {
public:
  /// `target` must not be a symbolic link, and need not exist.
  explicit Draft(llvm::StringRef target) : target(target) {}
  Draft(const Draft &) = delete;
  Draft &operator=(const Draft &) = delete;
  ~Draft();

  std::error_code open();
  int descriptor() const { return file; }
  llvm::StringRef path() const { return name; }

  /// Waits until the content is on disk, and marks it as complete.
  std::error_code finish();

  /// Renames the draft to the target, which is atomic. If that would lose the target's owner, hard links or extended
  /// attributes, or if the target is a mount point, it reserves the space and copies the content instead.
  std::error_code replaceTarget();

private:
  bool copyMetadata();
  std::error_code copyOverTarget();

  llvm::SmallString<128> target, name;
  int file = -1;
  bool isComplete = false;
};

} // namespace tenon

#endif // TENON_LIB_SUPPORT_DRAFT_H
