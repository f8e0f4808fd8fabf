//===- OptionChecks.cpp - Refusing a wrong command line ------------------===//

#include "OptionChecks.h"

#include "CommandTable.h"
#include "OutputFiles.h"

#include "tenon/Support/Input.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Process.h"
#include "llvm/Support/raw_ostream.h"

#include <format>

using namespace llvm;

namespace tenon::driver {

bool usageError(const Twine &message) {
  errs() << "tenon: " << message << "\ntenon: 'tenon help COMMAND' shows an example and the options\n";
  return false;
}

static bool checkRepair(const Options &options) {
  if (options.arguments.empty())
    return usageError("a file is needed");
  if (options.isProgramRepair())
    return all_of(options.arguments, isCFile) ||
           usageError("C programs, files that end in .c, are repaired without other files");
  return options.arguments.size() == 1 || usageError("only one file is possible; --try takes a new version of it");
}

static bool checkOutput(const Options &options) {
  if (Error error = checkOutputsDiffer(options))
    return usageError(toString(std::move(error)));
  if (options.command == Command::Test) // It finds its files first.
    return true;
  // A run that ends early has not read these yet, and still writes a report.
  for_each(options.arguments, recordInputFile);
  recordInputFile(options.assumptionFile);
  recordInputFile(options.given);
  recordInputFile(options.tried.value_or(""));
  recordInputFile(options.drive.repeatFile);
  recordInputFile(options.reference.value_or(""));
  if (options.writesDocument()) // The session refuses the call instead, so that the document tells why.
    return true;
  Error error = checkOutputFiles(options);
  return !error || usageError(toString(std::move(error)));
}

static bool checkFiles(const Options &options) {
  if (options.arguments.empty())
    return usageError("a file is needed ('-' is standard input)");
  if (options.command == Command::Fmt && options.arguments.size() > 1 && !options.inPlace && !options.checkFormat)
    return usageError("several files are formatted in place only, with -i");
  return true;
}

static bool checkLts(const Options &options) {
  size_t count = options.arguments.size();
  if (count == 0)
    return usageError("a file is needed ('-' is standard input)");
  if (count > 2)
    return usageError(options.stats ? "--stats takes a file and possibly one definition"
                                    : "a file and the name of a definition are needed (or --stats)");
  return true;
}

static bool checkAnimate(const Options &options) {
  size_t count = options.arguments.size();
  if (count == 0 || count > 2)
    return usageError("a file is needed, and possibly the name of a definition");
  if (options.arguments.front() == "-")
    return usageError("standard input is for commands; the model has to be in a file");
  if (StringRef file = options.arguments.front(); isCFile(file))
    return usageError("C programs are not stepped through by hand: 'tenon view " + file +
                      " -o report.html' shows a failing run line by line");
  return true;
}

static bool checkView(const Options &options) {
  size_t count = options.arguments.size();
  if (count == 0)
    return usageError("a file is needed ('-' is standard input)");
  if (count > 1 && !all_of(options.arguments, isCFile))
    return usageError("an HTML report is about one model, or about one program, which may be several files in C");
  if (options.output == "-" && !options.json && sys::Process::StandardOutIsDisplayed())
    return usageError("an HTML report is nothing to read in a terminal: -o report.html writes it to a file");
  return true;
}

static bool checkLogs(const Options &options) {
  bool isFollow = options.command == Command::Follow;
  if (options.arguments.size() < 2 || isCFile(options.arguments.front()))
    return usageError(isFollow ? "a model is needed, and then logs ('-' is standard input)"
                               : "a model is needed, and then -- and the command that starts the program");
  if (isFollow && count(options.arguments, "-") > 1)
    return usageError("standard input can be read only once");
  return true;
}

static bool checkMan(const Options &options) {
  ArrayRef<std::string> names = options.arguments;
  if (options.markdown && !names.empty())
    return usageError("--format=markdown writes one page about all commands, and takes no name");
  if (names.size() > 1)
    return usageError("at most the name of one command is possible: " + commandNames("or"));
  if (!names.empty() && !findCommand(names.front()))
    return usageError(unknownCommandMessage(names.front()));
  return true;
}

static bool checkUsage(const Options &options) {
  size_t count = options.arguments.size();
  switch (options.command) {
  case Command::Check:
  case Command::Fmt:
    return checkFiles(options);
  case Command::Test:
    if (count == 0 || is_contained(options.arguments, "-"))
      return usageError("files or folders with models or C programs are needed, as in 'tenon test .'");
    return true;
  case Command::Interface:
    if (count != 1)
      return usageError(count == 0 ? "a file is needed ('-' is standard input)" : "only one file is possible");
    return options.component.empty() ? usageError("--component says whose interface is wanted") : true;
  case Command::Repair:
    return checkRepair(options);
  case Command::Verify:
    return count == 1 || usageError("one file is needed ('-' is standard input)");
  case Command::Synthesize:
    return count == 1 || count == 2 ? true : usageError("a file is needed, and at most the name of one controller");
  case Command::Lts:
    return checkLts(options);
  case Command::Animate:
    return checkAnimate(options);
  case Command::View:
    return checkView(options);
  case Command::Follow:
  case Command::Drive:
    return checkLogs(options);
  case Command::Grade:
    if (count < 2 || is_contained(options.arguments, "-"))
      return usageError("the file of an exercise is needed, and then files or folders with submissions");
    return true;
  case Command::Lsp:
    return count == 0 ? true : usageError("lsp takes no files: the editor sends them");
  case Command::Compare:
    return count == 2 || count == 3 || usageError("a file and the names of two definitions are needed, or two files");
  case Command::Completion:
    if (count != 1 || !is_contained({"bash", "zsh", "fish"}, options.arguments.front()))
      return usageError("the name of a shell is needed: bash, zsh or fish");
    return true;
  case Command::Guide:
    return count == 0 ? true : usageError("guide takes no arguments; -o FILE saves it");
  case Command::Help:
  case Command::Man:
    return checkMan(options);
  }
  llvm_unreachable("all commands are covered");
}

/// Whether the command writes the file of -o, into a folder that has to be there from the start.
static bool needsOutputFile(const Options &options) {
  switch (options.command) {
  case Command::Fmt:
    return !options.inPlace && !options.checkFormat;
  case Command::Grade: // It creates the folder of the pages, and looks at the file then.
    return options.pages.empty();
  case Command::Man:
    return !sys::fs::is_directory(options.output);
  default:
    return true;
  }
}

bool checkConditions(const Invocation &call) {
  for (const OptionRow &row : optionTable().rows)
    if (const InapplicableCase *condition = row.findInapplicableCase(InapplicableCase::Response::Refusal, call)) {
      std::string spelling = nameWithDashes(row.name);
      return usageError(std::vformat(condition->text, std::make_format_args(spelling)));
    }
  return true;
}

bool checkArguments(const Options &options) {
  if (!checkOutput(options) || !checkUsage(options) || !checkConditions(invocationOf(options)))
    return false;
  Error error = needsOutputFile(options) ? checkWritable(options.output) : Error::success();
  if (!error)
    return true;
  errs() << "tenon: " << toString(std::move(error)) << '\n';
  return false;
}

} // namespace tenon::driver
