//===- OutputFiles.cpp - The files that a call writes ---------------------===//

#include "OutputFiles.h"

#include "tenon/Support/Input.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace tenon::driver {

namespace {

/// An output file that an option names.
struct OutputFile {
  StringRef option, path;
  FileKind kind = FileKind::Report;
  bool isRewrittenSource = false; ///< True if the file receives the repaired or formatted source of the first argument.
  StringRef markupFormat = StringRef(); ///< "XML" or "HTML" for a report in that format, and otherwise empty.

  bool isReport() const { return kind == FileKind::Report && !isRewrittenSource; }
};

} // namespace

/// Returns true if -o receives a new version of the model, rather than a report about it.
static bool writesRewrittenSource(const Options &options) {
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
  return {"-o", options.output, kindOfOutput(options), writesRewrittenSource(options)};
}

/// Returns all output files of the call, starting with that of -o.
static std::vector<OutputFile> outputsOf(const Options &options) {
  std::vector<OutputFile> files = {
      mainOutputOf(options),
      {.option = "--emit-source", .path = options.emitSource, .isRewrittenSource = true},
      {.option = "--emit-assumption", .path = options.emitAssumption, .kind = FileKind::Model},
      {.option = "--emit-contracts", .path = options.emitContracts, .kind = FileKind::Model},
      {.option = "--junit", .path = options.junit, .markupFormat = "XML"},
      {.option = "--page", .path = options.page, .markupFormat = "HTML"},
      {.option = "--save", .path = options.save, .kind = FileKind::Log},
  };
  erase_if(files, [](const OutputFile &file) { return file.option != "-o" && file.path.empty(); });
  return files;
}

/// Returns true if two paths name the same file, which need not exist yet.
static bool isSameFile(StringRef a, StringRef b) {
  auto folder = [](StringRef path) { return sys::path::has_parent_path(path) ? sys::path::parent_path(path) : "."; };
  return a == b || sys::fs::equivalent(a, b) ||
         (sys::path::filename(a) == sys::path::filename(b) && sys::fs::equivalent(folder(a), folder(b)));
}

Error checkOutputsDiffer(const Options &options) {
  std::vector<OutputFile> files = outputsOf(options);
  for (auto [position, later] : enumerate(files)) {
    if (later.path == "-" &&
        later.kind == FileKind::Model) // An emitted model may follow the report on standard output.
      continue;
    for (const OutputFile &earlier : ArrayRef(files).take_front(position))
      if (isSameFile(earlier.path, later.path))
        return problem(earlier.path == "-" && earlier.option == "-o"
                           ? later.option + " names the file that the report goes to; -o gives the report another one"
                           : earlier.option + " and " + later.option + " name the same file");
  }
  return Error::success();
}

/// Returns true if the command's inputs are logs or submissions, which may have any file name.
static bool inputsMayHaveAnyName(const Options &options) {
  return options.command == Command::Follow || options.command == Command::Grade;
}

/// Returns the input file that directly follows an output on the command line, as happens when the shell expands `-o
/// *.log`.
static std::optional<StringRef> inputArgumentAfter(const Options &options, StringRef path) {
  for (auto [word, next] : zip(options.words, drop_begin(options.words)))
    if (word == path && is_contained(options.arguments, next) && sys::fs::exists(next))
      return next;
  return std::nullopt;
}

/// Returns true if every file with this ending in the folder of the output `path` is named on the command line, as
/// after the expansion of `*.fsp`.
static bool namesAllFilesWithExtension(const Options &options, StringRef path, StringRef ending) {
  std::error_code error;
  StringRef folder = sys::path::has_parent_path(path) ? sys::path::parent_path(path) : ".";
  for (sys::fs::directory_iterator entry(folder, error), end; !error && entry != end; entry.increment(error)) {
    StringRef name = sys::path::filename(entry->path());
    auto isEntry = [&](StringRef file) { return sys::path::filename(file) == name; };
    if (!name.starts_with('.') && name.ends_with(ending) && !isEntry(path) && none_of(options.arguments, isEntry))
      return false;
  }
  return true;
}

/// Returns true if the output seems to be the first match of a shell pattern, as in `-o *.txt`. This needs more
/// evidence for a model than for a report, since models are often written beside other models.
static bool looksLikeFirstGlobMatch(const Options &options, const OutputFile &file) {
  std::optional<StringRef> next = inputArgumentAfter(options, file.path);
  StringRef extension = sys::path::extension(file.path);
  if (!next || extension != sys::path::extension(*next) || file.path.count('/') != next->count('/') ||
      (file.path > *next && file.path.compare_insensitive(*next) > 0))
    return false;
  return file.isReport() || (sys::path::parent_path(file.path) == sys::path::parent_path(*next) &&
                             namesAllFilesWithExtension(options, file.path, extension));
}

/// Returns true if a text begins like a report of `check`, `follow` or `grade`, in JSON, CSV or text.
static bool beginsLikeReport(StringRef text) {
  constexpr size_t MaxInspectedBytes = 1 << 16;
  static const Regex Beginning(
      "^([{]\n  \"tool\": \"tenon\",|(name,id,)?submission,group,status,points,|group +points |coverage: |"
      "[^\n]+  [a-z]+  [^\n]+ explains [0-9]+ event|[^\n]+  (holds|violated|vacuous)(  |\n))");
  return Beginning.match(text.take_front(MaxInspectedBytes));
}

static Error refuseLikelyInput(const OutputFile &file, StringRef evidence) {
  return problem(file.option + " would replace '" + file.path + "', which seems to be an input, " + evidence +
                 "; if it is the output, write " + file.option + "=" + file.path);
}

/// Fails if an existing file that a report would replace does not look like an earlier report. Logs and submissions may
/// have any name, so only the content distinguishes them from reports.
static Error checkIsEarlierReport(const Options &options, const OutputFile &file) {
  ErrorOr<std::unique_ptr<MemoryBuffer>> old = MemoryBuffer::getFile(file.path);
  StringRef text = old ? (*old)->getBuffer() : "";
  if (!file.markupFormat.empty() && (text.starts_with("<?xml") || text.starts_with_insensitive("<!doctype html")))
    return Error::success();
  if (!file.markupFormat.empty() && !file.path.ends_with_insensitive("." + file.markupFormat.str()))
    return problem(file.option + " would replace '" + file.path + "', which is not " + file.markupFormat);
  if (inputsMayHaveAnyName(options) && is_contained(options.words, file.path) && !beginsLikeReport(text))
    return refuseLikelyInput(file, "since it is no earlier report");
  return Error::success();
}

static Error checkOutputFile(const Options &options, const OutputFile &file) {
  StringRef source = options.arguments.empty() ? StringRef() : options.arguments.front();
  if (Error error = file.isRewrittenSource ? checkReplaceableByVersion(file.path, source)
                                           : checkReplaceable(file.path, file.kind))
    return error;
  if (!discardsContent(file.path) || isInput(file.path))
    return Error::success();
  if (!inputsMayHaveAnyName(options) && looksLikeFirstGlobMatch(options, file))
    return refuseLikelyInput(file, "as in a pattern");
  return file.isReport() ? checkIsEarlierReport(options, file) : Error::success();
}

Error checkMainOutput(const Options &options) {
  Error error = checkOutputFile(options, mainOutputOf(options));
  if (error && options.command == Command::Repair && !writesRewrittenSource(options))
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
