//===- Output.cpp - Where output goes, without losing anything ------------===//

#include "tenon/Support/Output.h"

#include "Draft.h"
#include "NotedInputs.h"

#include "tenon/Support/Input.h"
#include "tenon/Support/InputFormat.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSwitch.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

#include <filesystem>
#include <variant>

#include <fcntl.h>

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// What a path names
//===----------------------------------------------------------------------===//

namespace {

struct OpenDescriptor {
  int number;
};

/// A device, a pipe, or a descriptor of another process. Output is appended to it.
struct OpenedStream {};

/// A file that is created or replaced as a whole.
struct WholeFile {
  std::string path; ///< Symbolic links are resolved, so that a link stays a link, even if it leads to nothing yet.
};

using Destination = std::variant<OpenDescriptor, OpenedStream, WholeFile>;

} // namespace

static Expected<Destination> destinationOf(StringRef path) {
  if (path == "-")
    return OpenDescriptor{sys::fs::getStdoutHandle()};
  sys::fs::file_status status;
  std::error_code error = sys::fs::status(path, status);
  if (error && (error != std::errc::no_such_file_or_directory || path.empty()))
    return errorCodeToError(error);
  if (sys::fs::is_directory(status))
    return errorCodeToError(std::make_error_code(std::errc::is_a_directory));
  std::filesystem::path file = path.str();
  while (sys::fs::is_symlink_file(file.native())) {
    std::string folder = realPathOf((file.parent_path() / ".").native());
    if (int number = 0; folder == realPathOf("/proc/self/fd") && to_integer(file.filename().native(), number))
      return OpenDescriptor{number};
    if (isWithin(folder, "/proc"))
      return OpenedStream{};
    file = file.parent_path() / std::filesystem::read_symlink(file, error);
    if (error)
      return errorCodeToError(error);
  }
  if (sys::fs::exists(status) && !sys::fs::is_regular_file(status))
    return OpenedStream{};
  return WholeFile{file};
}

bool discardsContent(StringRef path) {
  std::optional<Destination> destination = expectedToOptional(destinationOf(path));
  uint64_t size = 0;
  return destination && std::holds_alternative<WholeFile>(*destination) && !sys::fs::file_size(path, size) && size != 0;
}

//===----------------------------------------------------------------------===//
// What may be replaced
//===----------------------------------------------------------------------===//

static FileKind kindByName(StringRef path) {
  if (isCFile(path))
    return FileKind::Program;
  return StringSwitch<FileKind>(sys::path::extension(path).lower())
      .Cases({".fsp", ".lts"}, FileKind::Model)
      .Case(".aut", FileKind::Aut)
      .Cases({".dot", ".gv"}, FileKind::Dot)
      .Case(".hoa", FileKind::Hoa)
      .Case(".agr", FileKind::Benchmark)
      .Cases({".h", ".hh", ".hpp", ".hxx"}, FileKind::Program)
      .Cases({".jsonl", ".ndjson", ".edn"}, FileKind::Log)
      .Cases({".zip", ".gz"}, FileKind::Archive)
      .Default(FileKind::Report);
}

static StringRef describeKind(FileKind kind) {
  switch (kind) {
  case FileKind::Report:
    return "a report";
  case FileKind::Model:
    return "a model";
  case FileKind::Aut:
    return "an automaton in the Aldebaran format";
  case FileKind::Dot:
    return "a graph in DOT";
  case FileKind::Hoa:
    return "an automaton in HOA";
  case FileKind::Benchmark:
    return "a benchmark";
  case FileKind::Program:
    return "the source of a program";
  case FileKind::Log:
    return "a log";
  case FileKind::Archive:
    return "an archive";
  }
  llvm_unreachable("all kinds are covered");
}

Error checkReplaceable(StringRef path, FileKind kind) {
  if (path != "-" && isInput(path))
    return problem("'" + path + "' would be replaced, which is a file that is read");
  if (!discardsContent(path))
    return Error::success();
  for (FileKind old : {kindByName(path), kindByName(realPathOf(path))})
    if (old != FileKind::Report && old != kind)
      return problem("'" + path + "' is " + describeKind(old) + ", and would be replaced by " + describeKind(kind) +
                     "; name another file, or remove this one first");
  return Error::success();
}

Error checkReplaceableByVersion(StringRef path, StringRef source) {
  if (fileIdentity(path) && fileIdentity(path) == fileIdentity(source))
    return Error::success();
  return checkReplaceable(path, isCFile(source) ? FileKind::Program : FileKind::Model);
}

//===----------------------------------------------------------------------===//
// Writing
//===----------------------------------------------------------------------===//

static Error cannotWrite(StringRef path, std::error_code error, const Twine &cause) {
  return createStringError(error,
                           "cannot write " + (path == "-" ? "standard output" : "'" + path.str() + "'") + ": " + cause);
}

static Error cannotWrite(StringRef path, std::error_code error) {
  return error ? cannotWrite(path, error, error.message()) : Error::success();
}

/// Renaming can replace any file, and the administrator may write to all. So the file's own permissions are asked.
static Error checkPermissions(StringRef path) {
  ErrorOr<sys::fs::perms> permissions = sys::fs::getPermissions(path);
  if (!permissions)
    return Error::success();
  if ((*permissions & sys::fs::all_write) == sys::fs::no_perms)
    return cannotWrite(path, std::make_error_code(std::errc::permission_denied), "it is read-only");
  return cannotWrite(path, sys::fs::access(path, sys::fs::AccessMode::Write));
}

static Expected<Destination> writableDestinationOf(StringRef path) {
  Expected<Destination> destination = destinationOf(path);
  if (!destination)
    return cannotWrite(path, errorToErrorCode(destination.takeError()));
  if (const auto *descriptor = std::get_if<OpenDescriptor>(&*destination)) {
    if ((fcntl(descriptor->number, F_GETFL) & O_ACCMODE) == O_RDONLY)
      return cannotWrite(path, std::make_error_code(std::errc::bad_file_descriptor), "it is open only for reading");
  } else if (Error error = checkPermissions(path)) {
    return error;
  }
  return destination;
}

Error checkWritable(StringRef path) {
  Expected<Destination> destination = writableDestinationOf(path);
  if (!destination)
    return destination.takeError();
  const auto *file = std::get_if<WholeFile>(&*destination);
  return file ? cannotWrite(path, Draft(file->path).open()) : Error::success();
}

/// Writes everything, and reports the stream's error instead of letting its destructor abort.
static Error writeToDescriptor(int descriptor, StringRef path, function_ref<Error(raw_ostream &)> write) {
  raw_fd_ostream os(descriptor, /*shouldClose=*/false);
  Error problem = write(os);
  os.flush();
  std::error_code error = os.error();
  os.clear_error();
  if (!error)
    return problem;
  consumeError(std::move(problem));
  return cannotWrite(path, error);
}

static Error appendToStream(StringRef path, function_ref<Error(raw_ostream &)> write) {
  int descriptor = -1;
  if (std::error_code error = sys::fs::openFileForWrite(path, descriptor, sys::fs::CD_OpenExisting, sys::fs::OF_Append))
    return cannotWrite(path, error);
  Error problem = writeToDescriptor(descriptor, path, write);
  (void)sys::fs::closeFile(descriptor);
  return problem;
}

static Error replaceFile(const WholeFile &file, StringRef path, function_ref<Error(raw_ostream &)> write,
                         function_ref<Error()> checkPolicy) {
  if (Error error = checkPolicy())
    return error;
  Draft draft(file.path);
  if (Error error = cannotWrite(path, draft.open()))
    return error;
  if (Error error = writeToDescriptor(draft.descriptor(), path, write))
    return error;
  if (Error error = cannotWrite(path, draft.finish()))
    return error;
  // `write` may have read further files, and the user may have saved one meanwhile.
  Error error = hasChangedSinceRead(path)
                    ? problem("'" + path + "' has changed since it was read, so it is not replaced")
                    : checkPolicy();
  if (!error)
    error = cannotWrite(path, draft.replaceTarget());
  if (!error)
    return Error::success();
  return problem(toString(std::move(error)) + "; the new content is in '" + draft.path() + "'");
}

static Error writeChecked(StringRef path, function_ref<Error(raw_ostream &)> write, function_ref<Error()> checkPolicy) {
  Expected<Destination> destination = writableDestinationOf(path);
  if (!destination)
    return destination.takeError();
  if (const auto *descriptor = std::get_if<OpenDescriptor>(&*destination))
    return writeToDescriptor(descriptor->number, path, write);
  if (const auto *file = std::get_if<WholeFile>(&*destination))
    return replaceFile(*file, path, write, checkPolicy);
  return appendToStream(path, write);
}

Error writeOutput(StringRef path, function_ref<Error(raw_ostream &)> write, FileKind kind) {
  return writeChecked(path, write, [&] { return checkReplaceable(path, kind); });
}

Error writeNewVersion(StringRef path, StringRef source, StringRef text) {
  auto write = [&](raw_ostream &os) {
    os << text;
    return Error::success();
  };
  return writeChecked(path, write, [&] { return checkReplaceableByVersion(path, source); });
}

} // namespace tenon
