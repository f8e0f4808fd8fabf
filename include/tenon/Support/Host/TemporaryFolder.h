//===- tenon/Support/Host/TemporaryFolder.h - Files for other programs ----===//

#ifndef TENON_SUPPORT_HOST_TEMPORARYFOLDER_H
#define TENON_SUPPORT_HOST_TEMPORARYFOLDER_H

#include "tenon/Support/Host/CleanupProcess.h"

#include "llvm/ADT/Twine.h"

#include <string>

namespace tenon {

/// A new folder in TMPDIR. It is removed with this object, or else when the process ends, even by SIGKILL. If the
/// system refuses the folder or a file in it, the command fails (SystemFailure.h).
class TemporaryFolder {
public:
  TemporaryFolder();
  ~TemporaryFolder();
  TemporaryFolder(const TemporaryFolder &) = delete;
  TemporaryFolder &operator=(const TemporaryFolder &) = delete;

  const std::string &path() const { return folder; }
  /// Creates or replaces a file in the folder, and returns its path.
  std::string write(const llvm::Twine &name, llvm::StringRef text) const;

private:
  void remove() const;

  const std::string folder;
  CleanupProcess cleanupProcess;
};

} // namespace tenon

#endif // TENON_SUPPORT_HOST_TEMPORARYFOLDER_H
