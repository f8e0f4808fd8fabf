//===- OutputFiles.cpp - The files that a call writes ---------------------===//

#include "OutputFiles.h"

#include "tenon/Support/Input.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon::driver {

namespace {

/// A file that an option names.
struct OutputFile {
  StringRef option, path;
  FileKind kind = FileKind::Report;
  bool isNewVersion = false;      ///< It gets the first argument's source, repaired or formatted.
  StringRef markup = StringRef(); ///< The format of a report in XML or HTML.
};

} // namespace

/// Says whether -o gets a new version of the model, rather than a report about it.
static bool writesNewVersion(const Options &options) {
  bool isReport = options.diff || options.json || options.isMutation() || options.isProgramRepair();
  return options.command == Command::Fmt || (options.command == Command::Repair && !isReport);
}

static FileKind kindOfExport(EmitFormat format) {
  switch (format) {
  case EmitFormat::Fsp:
    return FileKind::Model;
  case EmitFormat::Aut:
    return FileKind::Aut;
  case EmitFormat::Dot:
    return FileKind::Dot;
  case EmitFormat::Hoa:
    return FileKind::Hoa;
  default:
    return FileKind::Report;
  }
}

FileKind kindOfOutput(const Options &options) {
  if (options.json)
    return FileKind::Report;
  if (options.command == Command::Lts && !options.stats)
    return kindOfExport(options.emit.value_or(EmitFormat::Fsp));
  bool isInterface = options.command == Command::Interface && options.given.empty();
  return isInterface || options.command == Command::Synthesize ? FileKind::Model : FileKind::Report;
}

static OutputFile mainOutputOf(const Options &options) {
  return {"-o", options.output, kindOfOutput(options), writesNewVersion(options)};
}

/// The file of -o comes first.
static std::vector<OutputFile> outputsOf(const Options &options) {
  std::vector<OutputFile> files = {
      mainOutputOf(options),
      {.option = "--emit-source", .path = options.emitSource, .isNewVersion = true},
      {.option = "--emit-assumption", .path = options.emitAssumption, .kind = FileKind::Model},
      {.option = "--emit-contracts", .path = options.emitContracts, .kind = FileKind::Model},
      {.option = "--junit", .path = options.junit, .markup = "XML"},
      {.option = "--page", .path = options.page, .markup = "HTML"},
      {.option = "--save", .path = options.save, .kind = FileKind::Log},
  };
  erase_if(files, [](const OutputFile &file) { return file.option != "-o" && file.path.empty(); });
  return files;
}

/// The files need not exist yet.
static bool isSameFile(StringRef a, StringRef b) {
  auto folder = [](StringRef path) { return sys::path::has_parent_path(path) ? sys::path::parent_path(path) : "."; };
  return a == b || sys::fs::equivalent(a, b) ||
         (sys::path::filename(a) == sys::path::filename(b) && sys::fs::equivalent(folder(a), folder(b)));
}

Error checkOutputsDiffer(const Options &options) {
  std::vector<OutputFile> files = outputsOf(options);
  for (auto [position, later] : enumerate(files)) {
    if (later.path == "-" && later.kind == FileKind::Model) // Assumptions and contracts may follow the report.
      continue;
    for (const OutputFile &earlier : ArrayRef(files).take_front(position))
      if (isSameFile(earlier.path, later.path))
        return problem(earlier.path == "-" && earlier.option == "-o"
                           ? later.option + " names the file that the report goes to; -o gives the report another one"
                           : earlier.option + " and " + later.option + " name the same file");
  }
  return Error::success();
}

/// Logs and submissions may have any name. So the name of a report shows a slip only by its likeness to the inputs, or
/// by standing right in front of them, where the shell puts the first file of a pattern.
static bool isNamedLikeInput(const Options &options, StringRef path) {
  bool takesAnyName = options.command == Command::Follow || options.command == Command::Grade;
  if (takesAnyName && options.isOutputBeforeLaterArgument && path == options.output)
    return true;
  return any_of(options.arguments, [&](StringRef argument) {
    return argument != "-" && fileIdentity(argument) && sys::path::extension(argument) == sys::path::extension(path);
  });
}

/// An earlier report names a file that it is about, which a log or a submission does not.
static bool namesAnArgument(const Options &options, StringRef text) {
  return any_of(options.arguments, [&](StringRef argument) {
    return argument != "-" && sys::fs::exists(argument) && text.contains(argument);
  });
}

static Error checkIsEarlierReport(const Options &options, const OutputFile &file) {
  if (file.kind != FileKind::Report || !discardsContent(file.path))
    return Error::success();
  bool needsMarkup = !file.markup.empty() && !file.path.ends_with_insensitive("." + file.markup.str());
  bool isSuspect = isNamedLikeInput(options, file.path);
  if (!needsMarkup && !isSuspect)
    return Error::success();
  ErrorOr<std::unique_ptr<MemoryBuffer>> old = MemoryBuffer::getFile(file.path);
  StringRef text = old ? (*old)->getBuffer() : "";
  if (needsMarkup && !text.starts_with('<'))
    return problem(file.option + " would replace '" + file.path + "', which is not " + file.markup);
  if (isSuspect && !namesAnArgument(options, text))
    return problem(file.option + " would replace '" + file.path +
                   "', which seems to be an input and no earlier report; name another file, or remove this one first");
  return Error::success();
}

static Error checkOutputFile(const Options &options, const OutputFile &file) {
  if (file.isNewVersion)
    return checkReplaceableByVersion(file.path, options.arguments.empty() ? "" : options.arguments.front());
  if (Error error = checkReplaceable(file.path, file.kind))
    return error;
  return checkIsEarlierReport(options, file);
}

Error checkMainOutput(const Options &options) {
  Error error = checkOutputFile(options, mainOutputOf(options));
  if (error && options.command == Command::Repair && !writesNewVersion(options))
    return problem(toString(std::move(error)) + "; --emit-source writes the repaired source");
  return error;
}

Error checkOutputFiles(const Options &options) {
  if (Error error = checkMainOutput(options))
    return error;
  std::vector<OutputFile> files = outputsOf(options);
  for (const OutputFile &file : drop_begin(files)) {
    if (Error error = checkOutputFile(options, file))
      return error;
    if (Error error = checkWritable(file.path))
      return error;
  }
  return Error::success();
}

Error writeModel(StringRef path, StringRef source) {
  auto write = [&](raw_ostream &os) {
    os << source;
    return Error::success();
  };
  return writeOutput(path, write, FileKind::Model);
}

} // namespace tenon::driver
