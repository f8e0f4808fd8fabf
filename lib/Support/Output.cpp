//===- Output.cpp - Where output goes, without losing anything ------------===//

#include "tenon/Support/Output.h"

#include "tenon/Support/Input.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/SmallString.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Signals.h"

#include <optional>

using namespace llvm;

namespace tenon {

static Error failure(const Twine &name, std::error_code error) {
  return createStringError(error, "cannot write " + name + ": " + error.message());
}

/// Writes everything and reports the stream's error instead of letting its destructor abort.
static Error writeTo(raw_fd_ostream &os, const Twine &name, function_ref<Error(raw_ostream &)> write) {
  Error problem = write(os);
  os.flush();
  std::error_code error = os.error();
  os.clear_error();
  if (error) {
    consumeError(std::move(problem));
    return failure(name, error);
  }
  return problem;
}

static Error writeDirectly(StringRef path, function_ref<Error(raw_ostream &)> write) {
  std::error_code error;
  raw_fd_ostream os(path, error, sys::fs::CD_OpenExisting, sys::fs::FA_Write, sys::fs::OF_None);
  if (error)
    return failure("'" + path + "'", error);
  return writeTo(os, "'" + path + "'", write);
}

Error checkReplaceable(StringRef path, StringRef source) {
  if (path == "-" || !isInput(path) || fileIdentity(path) == fileIdentity(source))
    return Error::success();
  return problem("'" + path + "' would be replaced, which is a file that is read");
}

namespace {

/// How the content for a path gets there.
struct Destination {
  bool isDirect = false;                     ///< It is a device or a pipe. Other files are replaced as a whole.
  SmallString<128> file;                     ///< The path after links, so that a link stays a link.
  std::optional<sys::fs::perms> permissions; ///< Those of the file that is replaced.
};

/// A new file beside the destination, which takes its place when it is complete.
struct Draft {
  SmallString<128> path;
  int descriptor = -1;
};

} // namespace

static Expected<Destination> destinationOf(StringRef path) {
  Destination destination{false, path, std::nullopt};
  sys::fs::file_status status;
  if (std::error_code error = sys::fs::status(path, status)) {
    if (error != std::errc::no_such_file_or_directory || path.empty())
      return failure("'" + path + "'", error);
    return destination;
  }
  if (sys::fs::is_directory(status))
    return failure("'" + path + "'", std::make_error_code(std::errc::is_a_directory));
  // A new file can take the place of any other, and the administrator may write to all. So both are asked here.
  if ((status.permissions() & sys::fs::all_write) == sys::fs::no_perms)
    return createStringError(std::make_error_code(std::errc::permission_denied),
                             "cannot write '" + path + "': it is read-only");
  if (std::error_code error = sys::fs::access(path, sys::fs::AccessMode::Write))
    return failure("'" + path + "'", error);
  destination.isDirect = !sys::fs::is_regular_file(status);
  sys::fs::real_path(path, destination.file);
  destination.permissions = status.permissions();
  return destination;
}

/// Only the name is made from a pattern. LLVM's temporary files would replace each `%` in the folder, too.
static std::error_code openDraft(const Destination &destination, Draft &draft) {
  std::error_code error;
  do {
    SmallString<32> name;
    sys::fs::createUniquePath(".tenon-%%%%%%%%.tmp", name, /*MakeAbsolute=*/false);
    draft.path = sys::path::parent_path(destination.file);
    sys::path::append(draft.path, name);
    error = sys::fs::openFileForWrite(draft.path, draft.descriptor, sys::fs::CD_CreateNew, sys::fs::OF_None,
                                      destination.permissions.value_or(sys::fs::all_read | sys::fs::all_write));
  } while (error == std::errc::file_exists);
  return error;
}

Error checkWritable(StringRef path) {
  if (path == "-")
    return Error::success();
  Expected<Destination> destination = destinationOf(path);
  if (!destination || destination->isDirect)
    return destination.takeError();
  Draft draft;
  if (std::error_code error = openDraft(*destination, draft))
    return failure("'" + path + "'", error);
  (void)sys::fs::closeFile(draft.descriptor);
  (void)sys::fs::remove(draft.path);
  return Error::success();
}

/// A file that is mounted by itself, as into a container, cannot be renamed over. It gets a copy.
static std::error_code putInPlace(const Draft &draft, const Destination &destination) {
  if (destination.permissions)
    (void)sys::fs::setPermissions(draft.path, *destination.permissions);
  return sys::fs::rename(draft.path, destination.file) ? sys::fs::copy_file(draft.path, destination.file)
                                                       : std::error_code();
}

static Error writeGuarded(StringRef path, StringRef source, function_ref<Error(raw_ostream &)> write) {
  if (path == "-") {
    raw_fd_ostream os(sys::fs::getStdoutHandle(), /*shouldClose=*/false);
    return writeTo(os, "standard output", write);
  }
  Expected<Destination> destination = destinationOf(path);
  if (!destination)
    return destination.takeError();
  if (destination->isDirect)
    return writeDirectly(path, write);
  Draft draft;
  if (std::error_code error = openDraft(*destination, draft))
    return failure("'" + path + "'", error);
  sys::RemoveFileOnSignal(draft.path);
  raw_fd_ostream os(draft.descriptor, /*shouldClose=*/false);
  Error problem = writeTo(os, "'" + path + "'", write);
  std::error_code error = sys::fs::closeFile(draft.descriptor);
  if (!problem) // This comes last, because `write` may read further files.
    problem = checkReplaceable(path, source);
  if (!problem && !error)
    error = putInPlace(draft, *destination);
  (void)sys::fs::remove(draft.path);
  sys::DontRemoveFileOnSignal(draft.path);
  if (problem || !error)
    return problem;
  return failure("'" + path + "'", error);
}

Error writeOutput(StringRef path, function_ref<Error(raw_ostream &)> write) {
  return writeGuarded(path, "", write);
}

Error writeNewVersion(StringRef path, StringRef source, StringRef text) {
  return writeGuarded(path, source, [&](raw_ostream &os) {
    os << text;
    return Error::success();
  });
}

} // namespace tenon
