//===- Draft.cpp - Replacing a file without losing either version ---------===//

#include "Draft.h"

#include "llvm/ADT/ScopeExit.h"
#include "llvm/Support/Error.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Signals.h"

#include <fcntl.h>
#include <sys/xattr.h>
#include <unistd.h>

using namespace llvm;

namespace tenon {

Draft::~Draft() {
  if (file < 0)
    return;
  (void)sys::fs::closeFile(file);
  if (isComplete)
    return;
  (void)sys::fs::remove(name);
  sys::DontRemoveFileOnSignal(name);
}

std::error_code Draft::open() {
  // The draft of an existing file starts out private, so that it is never more readable than the target.
  ErrorOr<sys::fs::perms> existing = sys::fs::getPermissions(target);
  unsigned permissions = existing ? sys::fs::owner_read | sys::fs::owner_write : sys::fs::all_read | sys::fs::all_write;
  std::error_code error;
  do {
    // Apply the random pattern only to the file name. LLVM's temporary files would also replace a `%` in the folder.
    SmallString<32> unique;
    sys::fs::createUniquePath(".tenon-%%%%%%%%.tmp", unique, /*MakeAbsolute=*/false);
    name = sys::path::parent_path(target);
    sys::path::append(name, unique);
    error = sys::fs::openFileForWrite(name, file, sys::fs::CD_CreateNew, sys::fs::OF_None, permissions);
  } while (error == std::errc::file_exists);
  if (!error)
    sys::RemoveFileOnSignal(name);
  return error;
}

/// Flushes a file to disk. A file system that does not support this is not an error.
static std::error_code synchronize(int file) {
  return fsync(file) == 0 || errno == EINVAL || errno == ENOTSUP ? std::error_code() : errnoAsErrorCode();
}

std::error_code Draft::finish() {
  if (std::error_code error = synchronize(file))
    return error;
  isComplete = true;
  sys::DontRemoveFileOnSignal(name);
  return {};
}

/// Copies the target's owner and permissions to the draft. Returns whether renaming the draft would preserve all of the
/// target's metadata.
bool Draft::copyMetadata() {
  sys::fs::file_status status;
  if (sys::fs::status(target, status))
    return true;
  return status.getLinkCount() == 1 && listxattr(target.c_str(), nullptr, 0) == flistxattr(file, nullptr, 0) &&
         !sys::fs::changeFileOwnership(file, status.getUser(), status.getGroup()) &&
         !sys::fs::setPermissions(file, status.permissions());
}

std::error_code Draft::copyOverTarget() {
  int copy = -1;
  if (std::error_code error = sys::fs::openFileForReadWrite(target, copy, sys::fs::CD_OpenExisting, sys::fs::OF_None))
    return error;
  scope_exit closing([&] { (void)sys::fs::closeFile(copy); });
  uint64_t oldSize = 0, newSize = 0;
  if (std::error_code error = sys::fs::file_size(target, oldSize))
    return error;
  if (std::error_code error = sys::fs::file_size(name, newSize))
    return error;
  // Reserve the space first, so that a full disk is detected before any old content is overwritten.
  if (int lack = newSize > oldSize ? posix_fallocate(copy, 0, static_cast<off_t>(newSize)) : 0) {
    (void)sys::fs::resize_file(copy, oldSize);
    return {lack, std::generic_category()};
  }
  if (std::error_code error = sys::fs::copy_file(name, copy))
    return error;
  if (std::error_code error = sys::fs::resize_file(copy, newSize))
    return error;
  if (std::error_code error = synchronize(copy))
    return error;
  return sys::fs::remove(name);
}

std::error_code Draft::replaceTarget() {
  if (!copyMetadata())
    return copyOverTarget();
  std::error_code error = sys::fs::rename(name, target);
  bool isMountPoint = error == std::errc::device_or_resource_busy || error == std::errc::cross_device_link;
  return isMountPoint ? copyOverTarget() : error;
}

} // namespace tenon
