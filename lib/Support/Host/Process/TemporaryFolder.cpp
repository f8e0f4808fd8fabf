//===- TemporaryFolder.cpp - Files for other programs ---------------------===//

#include "tenon/Support/Host/TemporaryFolder.h"

#include "tenon/Support/SystemFailure.h"

#include "llvm/ADT/SmallString.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/raw_ostream.h"

#include <cstdlib>

using namespace llvm;

namespace tenon {

/// Picks a path without creating the folder, because the cleanup process needs the name first. 128 random bits make a
/// collision negligible. The random pattern applies only to the last part, since TMPDIR may contain a `%`.
static std::string newTemporaryPath() {
  SmallString<128> path, name;
  sys::path::system_temp_directory(/*erasedOnReboot=*/true, path);
  sys::fs::createUniquePath("tenon-" + std::string(32, '%'), name, /*MakeAbsolute=*/false);
  sys::path::append(path, name);
  return path.str().str();
}

TemporaryFolder::TemporaryFolder() : folder(newTemporaryPath()), cleanupProcess([this] { remove(); }) {
  if (std::error_code error = sys::fs::create_directory(folder, /*IgnoreExisting=*/false, sys::fs::owner_all))
    reportSystemFailure("cannot make a temporary folder in '" + sys::path::parent_path(folder) + "'", error);
}

TemporaryFolder::~TemporaryFolder() {
  remove();
}

void TemporaryFolder::remove() const {
  (void)sys::fs::remove_directories(folder);
}

std::string TemporaryFolder::write(const Twine &name, StringRef text) const {
  std::string file = (folder + "/" + name).str();
  std::error_code error;
  raw_fd_ostream os(file, error);
  if (!error) {
    os << text;
    os.close();
    error = os.error();
  }
  if (error)
    reportSystemFailure("cannot write a temporary file in '" + sys::path::parent_path(folder) + "'", error);
  return file;
}

} // namespace tenon
