//===- FmtCommand.cpp - tenon fmt -----------------------------------------===//

#include "Session.h"

#include "tenon/Front/Syntax/Printer.h"
#include "tenon/Repair/Edits/SourceEdit.h"
#include "tenon/Support/Input.h"

#include "llvm/Support/MemoryBuffer.h"

using namespace llvm;

namespace tenon::driver {

/// The file's text in the standard layout; nullopt, with the diagnostics printed, if it has errors.
static std::optional<std::string> formatted(Session &session, const std::string &file, bool &changed) {
  Workspace workspace({}, session.budget());
  Frontend &frontend = workspace.frontend();
  if (!frontend.parse(file)) {
    session.reportUnread(file, workspace);
    return std::nullopt;
  }
  if (frontend.format() != InputFormat::Source) {
    errs() << "tenon: '" << file << "' is no source; 'tenon lts " << file << " --emit fsp' writes it as one\n";
    return std::nullopt;
  }
  const ast::SourceFile &source = frontend.files().back(); // Included files come first.
  if (isCFile(file) && none_of(source.definitions, IsaPred<ast::ProcessDefinition, ast::ComponentDefinition>)) {
    session.reportUnread(file, workspace); // A small C program can also be parsed as a model.
    return std::nullopt;
  }
  std::string text;
  raw_string_ostream os(text);
  printSource(source, frontend.sourceManager(), os);
  StringRef before = frontend.sourceManager().getMemoryBuffer(source.bufferId)->getBuffer();
  // CR LF is a part of how a file is saved, like its encoding. Standard output gets neither.
  if (const Options &options = session.options(); options.inPlace || options.checkFormat || options.output != "-")
    text = withLineEndsOf(before, std::move(text));
  changed = text != withSavedLineEnds(file, before);
  return text;
}

ExitCode runFmt(Session &session) {
  const Options &options = session.options();
  bool good = true, anyChanged = false;
  for (const std::string &file : options.arguments) {
    bool changed = false;
    std::optional<std::string> text = formatted(session, file, changed);
    if (!text) {
      good = false;
      continue;
    }
    anyChanged |= changed;
    if (options.checkFormat) {
      if (changed && !options.quiet)
        errs() << "tenon: '" << file << "' is not in the standard layout\n";
      continue;
    }
    if (options.inPlace && !changed)
      continue;
    if (Error problem = writeInSavedEncoding(options.inPlace ? file : options.output, file, *text)) {
      session.fail(std::move(problem));
      good = false;
    }
  }
  if (!good)
    return ExitCode::BadInput;
  return options.checkFormat && anyChanged ? ExitCode::Failure : ExitCode::Success;
}

} // namespace tenon::driver
