//===- OptionChecks.cpp - What options and arguments have to do with each other ===//

#include "OptionChecks.h"

#include "OutputFiles.h"

#include "tenon/Support/CommandManual.h"
#include "tenon/Support/Input.h"
#include "tenon/Support/NameSuggestion.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Process.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace tenon::driver {

bool usageError(const Twine &message) {
  errs() << "tenon: " << message << "\ntenon: 'tenon help COMMAND' shows an example and the options\n";
  return false;
}

/// As in a sentence: `check, verify or lts`.
static std::string commandNames() {
  std::string names;
  ArrayRef<CommandEntry> commands = programEntry().commands;
  for (const CommandEntry &entry : commands) {
    if (!names.empty())
      names += &entry == &commands.back() ? " or " : ", ";
    names += entry.command->getName();
  }
  return names;
}

/// "there is no command 'chek'; did you mean 'check'?", or the same with all commands if none is near.
static std::string noCommand(StringRef name) {
  SmallVector<StringRef, 16> known;
  for (const CommandEntry &entry : programEntry().commands)
    known.push_back(entry.command->getName());
  std::string near = suggestion(name, known);
  return ("there is no command '" + name + "'").str() + (near.empty() ? ": " + commandNames() : near);
}

static bool checkRuleOptions(const Options &options) {
  const VerifyOptions &rules = options.engines.rules;
  std::string names;
  for (auto table = standardEngines(); const Engine &engine : table->engines())
    if (Options::isRule(engine))
      names += (names.empty() ? "" : ", ") + engine.name.str();
  if (options.method && !options.usesRule() && !rules.split.items.empty())
    return usageError("--split is for auto and for rules: " + names);
  if (!options.usesRule() && !options.emitAssumption.empty())
    return usageError("--emit-assumption is for rules: " + names);
  if (!options.usesRule() && !options.assumptionFile.empty())
    return usageError("--assumption is for rules: " + names);
  bool mayAssume = options.uses(Rule::AsymLearn) || options.uses(Rule::AsymSat) || options.uses(Rule::Simulation);
  if (!mayAssume && !rules.assume.empty())
    return usageError("--assume is for the methods that begin with asym-, and for simulation");
  return true;
}

static bool checkMutations(const Options &options) {
  if (options.mutation.mutations.level < 1 || options.mutation.mutations.level > 3)
    return usageError("--level is 1, 2 or 3");
  return true;
}

static bool checkProgramRepair(const Options &options) {
  if (!all_of(options.arguments, isCFile))
    return usageError("C programs, files that end in .c, are repaired without other files");
  if (options.repairMethod && !options.isMutation())
    return usageError("--method=" + repairMethodName(*options.repairMethod) +
                      " is for components; C programs have mutation, or with threads a method of their own");
  if (!options.emitSource.empty() && options.arguments.size() > 1)
    return usageError("--emit-source is for a program in one file; --diff has the changes of several");
  if (!options.tests && (options.reference || options.exactOutput))
    return usageError(Twine(options.reference ? "--reference" : "--exact-output") + " needs --tests with a folder");
  if (options.reference && !isCFile(*options.reference))
    return usageError("--reference takes a C program, a file that ends in .c");
  if (options.tried && (options.alternatives || !options.forMutations.empty()))
    return usageError((options.alternatives ? "--alternatives" : options.forMutations) +
                      " is for a search, and --try searches nothing");
  if (options.editIncludes)
    return usageError("--edit-includes is for models; the repair of a C program may always change its headers");
  if (!options.forComponents.empty())
    return usageError(options.forComponents + " is for components with goals; a C program has its assertions");
  return checkMutations(options);
}

static bool checkTrial(const Options &options) {
  if (options.tried->empty() || isCFile(*options.tried))
    return usageError("--try takes a file with the whole new version of the model");
  if (*options.tried == "-" && options.arguments.front() == "-")
    return usageError("the model and its new version cannot both come from standard input");
  for (const char *name :
       {"method", "component", "alternatives", "place", "learner", "edit-includes", "emit-assumption"})
    if (options.givenNames.contains(name))
      return usageError(Twine("--") + name + " is for a search, and --try searches nothing");
  return options.forMutations.empty() ||
         usageError(options.forMutations + " is for a search, and --try searches nothing");
}

static bool checkComponentRepair(const Options &options) {
  if (options.arguments.size() != 1)
    return usageError("only one file is possible; --try takes a new version of it");
  if (!options.forPrograms.empty())
    return usageError(options.forPrograms + " is for C programs, files that end in .c");
  if (options.hasNoNames)
    return usageError("--component, --system and --property take names");
  if (options.tried)
    return checkTrial(options);
  if (options.isMutation() && options.hasPlace)
    return usageError("--place is for constraints, not for mutations");
  if (options.repairMethod && !options.isMutation() && !options.forMutations.empty())
    return usageError(options.forMutations + " is for --method=mutation");
  return checkMutations(options);
}

static bool checkOutput(const Options &options) {
  if (Error error = checkOutputsDiffer(options))
    return usageError(toString(std::move(error)));
  if (options.command == Command::Test) // It finds its files first.
    return true;
  // A run that ends early has not read these yet, and still writes a report.
  for_each(options.arguments, noteInput);
  noteInput(options.assumptionFile);
  noteInput(options.given);
  noteInput(options.tried.value_or(""));
  noteInput(options.drive.repeat);
  noteInput(options.reference.value_or(""));
  if (options.writesDocument()) // The session refuses the call instead, so that the document tells why.
    return true;
  Error error = checkOutputFiles(options);
  return !error || usageError(toString(std::move(error)));
}

static bool checkFiles(const Options &options) {
  if (options.arguments.empty())
    return usageError("a file is needed ('-' is standard input)");
  if (options.each && !options.system.empty())
    return usageError("--each and --system exclude each other");
  if (options.inPlace && options.checkFormat)
    return usageError("-i and --check exclude each other");
  if (options.command == Command::Fmt && options.arguments.size() > 1 && !options.inPlace && !options.checkFormat)
    return usageError("several files are formatted in place only, with -i");
  if (options.inPlace && is_contained(options.arguments, "-"))
    return usageError("standard input cannot be formatted in place");
  return true;
}

static bool checkLts(const Options &options) {
  size_t count = options.arguments.size();
  if (count == 0)
    return usageError("a file is needed ('-' is standard input)");
  if (options.stats && (options.emit || options.minimize))
    return usageError("--stats excludes --emit and --minimize");
  if (options.emit == EmitFormat::Promela && options.minimize)
    return usageError("--emit promela excludes --minimize");
  if (options.labelStyle != LabelStyle::Plain &&
      !is_contained({EmitFormat::Aut, EmitFormat::Dot, EmitFormat::Hoa}, options.emit.value_or(EmitFormat::Fsp)))
    return usageError("--labels is for --emit aut, dot and hoa");
  if (count > 2)
    return usageError(options.stats ? "--stats takes a file and possibly one definition"
                                    : "a file and the name of a definition are needed (or --stats)");
  return true;
}

static bool checkCompare(const Options &options) {
  size_t count = options.arguments.size();
  if (count != 3 && count != 2)
    return usageError("a file and the names of two definitions are needed, or two files");
  if (count == 3 && !options.system.empty())
    return usageError("--system is for two files; in one file, two definitions are named");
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
  if (options.drive.calls == 0 || !(options.replySeconds > 0))
    return usageError("--calls and --reply-timeout take positive numbers");
  return true;
}

static bool checkMan(const Options &options) {
  ArrayRef<std::string> names = options.arguments;
  if (options.markdown && !names.empty())
    return usageError("--format=markdown writes one page about all commands, and takes no name");
  if (names.size() > 1)
    return usageError("at most the name of one command is possible: " + commandNames());
  if (!names.empty() && !programEntry().find(names.front()))
    return usageError(noCommand(names.front()));
  return true;
}

static bool checkUsage(const Options &options) {
  size_t count = options.arguments.size();
  if (!checkOutput(options))
    return false;
  if (options.sarif && !is_contained({Command::Check, Command::Verify, Command::Test}, options.command))
    return usageError("--format=sarif is for check, verify and test");
  if (options.csv && options.command != Command::Grade)
    return usageError("--format=csv is for grade");
  if (options.markdown && options.command != Command::Man)
    return usageError("--format=markdown is for man");
  switch (options.command) {
  case Command::None:
    return usageError(options.arguments.empty() ? "a command is needed: " + commandNames()
                                                : noCommand(options.arguments.front()));
  case Command::Check:
  case Command::Fmt:
    return checkFiles(options);
  case Command::Test:
    if (count == 0 || is_contained(options.arguments, "-"))
      return usageError("files or folders with models or C programs are needed, as in 'tenon test .'");
    return checkFiles(options);
  case Command::Interface:
    if (count != 1)
      return usageError(count == 0 ? "a file is needed ('-' is standard input)" : "only one file is possible");
    return options.component.empty() ? usageError("--component says whose interface is wanted") : true;
  case Command::Repair:
    if (count == 0)
      return usageError("a file is needed");
    return options.isProgramRepair() ? checkProgramRepair(options) : checkComponentRepair(options);
  case Command::Verify:
    if (count != 1)
      return usageError("one file is needed ('-' is standard input)");
    return checkRuleOptions(options);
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
    return options.hints > 3 ? usageError("--hints is 0, 1, 2 or 3") : true;
  case Command::Lsp:
    return count == 0 ? true : usageError("lsp takes no files: the editor sends them");
  case Command::Compare:
    return checkCompare(options);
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
  case Command::Animate:
  case Command::Lsp:
    return false;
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

bool checkOptionsOfInputs(const Options &options, ArrayRef<std::string> files) {
  if (files.empty() || any_of(files, isCFile))
    return true;
  if (options.stuckfree)
    return usageError("--stuckfree is for C programs; in a model, write the goal `check stuckfree SYSTEM;`");
  if (options.givenNames.contains("int") && !options.isMath)
    return usageError(
        "--int=32 is for C programs; in a model, use a range, or `bits[32]` for numbers that wrap around");
  return true;
}

bool checkArguments(const Options &options) {
  if (!checkUsage(options))
    return false;
  // `test` has to find its files first.
  if (options.command != Command::Test && !checkOptionsOfInputs(options, options.arguments))
    return false;
  Error error = needsOutputFile(options) ? checkWritable(options.output) : Error::success();
  if (!error)
    return true;
  errs() << "tenon: " << toString(std::move(error)) << '\n';
  return false;
}

} // namespace tenon::driver
