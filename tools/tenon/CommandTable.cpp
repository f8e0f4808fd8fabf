//===- CommandTable.cpp - The table of all commands -----------------------===//

#include "CommandTable.h"

#include "Session.h"

#include "tenon/Support/NameSuggestion.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::driver {

ArrayRef<CommandRow> commandTable() {
  static const CommandRow rows[] = {
      {Command::Check, runCheck, "check",
       "Check the goals of a model (deadlock, invariants, LTL), or a C or C++ program for failures, races, deadlocks "
       "and hangs",
       "FILE...", "spin_locks.fsp", "Every goal came out as expected.", "A goal failed, or checked nothing"},
      {Command::Test, runTest, "test", "Check each model and C program in some folders, as a test suite", "PATH...",
       "lock.fsp mqtt.fsp --junit results.xml", "Every file passed or was skipped.", "A file failed, or has a warning"},
      {Command::Verify, runVerify, "verify",
       "Prove the goals of a model, or one property, directly or by assume-guarantee and rely-guarantee rules",
       "FILE [--system S] [--property P]", "channel.fsp --system Channel --property Order", "The property holds.",
       "It is violated, or checked nothing"},
      {Command::Interface, runInterface, "interface", "Find what a component needs from its environment",
       "FILE --component M", "channel.fsp --component Output --property Order",
       "There is an interface, or yours is right.", "No environment will do, or your interface is wrong"},
      {Command::Repair, runRepair, "repair", "Find a fix for a model or a C program, or judge your own",
       "FILE | PROGRAM.c...", "lost_wakeup.fsp --diff", "There is a repair or a guess, or nothing needs one.",
       "No repair was found"},
      {Command::Synthesize, runSynthesize, "synthesize", "Build a controller for a plant, or show why none exists",
       "FILE [CONTROLLER]", "water_tank.fsp", "The controllers are written.", "A controller does not exist"},
      {Command::Lts, runLts, "lts", "Print the labelled transition system of a definition", "FILE [DEFINITION]",
       "lock.fsp CAREFUL --emit svg -o lock.svg", "The output is written.", ""},
      {Command::Compare, runCompare, "compare", "Check whether two definitions are equivalent, and show a difference",
       "FILE P Q | FILE FILE [--system NAME]", "vending.fsp Open Moody", "The relation holds.", "It does not hold"},
      {Command::Animate, runAnimate, "animate", "Step through a system by hand; commands are read from standard input",
       "FILE [SYSTEM]", "lock.fsp CAREFUL", "The session has ended.", ""},
      {Command::View, runView, "view", "Write an HTML report with verdicts, traces, graphs and repairs",
       "FILE | PROGRAM.c...", "mqtt.fsp -o mqtt.html", "The report is written, whatever the verdicts are.", ""},
      {Command::Follow, runFollow, "follow",
       "Check JSON, EDN, CSV or text logs against a model (trace validation, linearizability)", "MODEL LOG...",
       "pool/pool.fsp server.jsonl", "Every log is accepted.", "A log is rejected, or violates a goal"},
      {Command::Drive, runDrive, "drive", "Test a running program against a model (model-based testing)",
       "MODEL -- COMMAND...", "pool/pool.fsp --system Pool -- ./adapter", "The program passed all tests.",
       "A test failed"},
      {Command::Grade, runGrade, "grade", "Grade the submissions to an exercise, and give hints",
       "EXERCISE SUBMISSION...", "exercise.fsp submissions --hints 2", "Every submission passed.",
       "A submission failed or has errors", "A submission is undecided, or may have been skipped."},
      {Command::Fmt, runFmt, "fmt", "Format a model in the standard layout", "FILE...", "-i lock.fsp",
       "The files are formatted.", "With --check, a file needs formatting", "A limit was reached."},
      {Command::Lsp, runLsp, "lsp", "Run the language server (LSP) for an editor", "", "--timeout 300",
       "The editor has shut the server down.", "The session has ended in another way", ""},
      {Command::Guide, runGuide, "guide",
       "Print a short guide, which a coding agent can use as its skill tenon/SKILL.md", "", "-o SKILL.md",
       "The guide is written.", "", ""},
      {Command::Help, runHelp, "help", "List the commands, or explain one of them", "[COMMAND]", "repair",
       "The help is written.", "", ""},
      {Command::Completion, runCompletion, "completion", "Print a completion script for bash, zsh or fish", "SHELL",
       "bash -o tenon.bash", "The script is written.", "", ""},
      {Command::Man, runMan, "man", "Print a man page, or a reference of all options", "[COMMAND]",
       "check -o tenon-check.1", "The man page is written.", "", ""},
  };
  return rows;
}

std::string CommandRow::describeExitCodes(bool hasStrict) const {
  std::string text = "0 " + successText.str();
  if (!failureText.empty())
    text += "\n1 " + failureText.str() + (hasStrict ? "; or --strict met a warning." : ".");
  else if (hasStrict)
    text += "\n1 --strict met a warning.";
  text += "\n2 The input or the usage is wrong, or the output cannot be written.";
  return undecidedText.empty() ? text : text + "\n3 " + undecidedText.str();
}

const CommandRow *findCommand(StringRef name) {
  ArrayRef<CommandRow> rows = commandTable();
  const CommandRow *found = std::ranges::find(rows, name, &CommandRow::name);
  return found == rows.end() ? nullptr : found;
}

static std::vector<StringRef> namesOfCommands(CommandSet commands) {
  std::vector<StringRef> names;
  for (const CommandRow &row : commandTable())
    if (commands.contains(row.command))
      names.push_back(row.name);
  return names;
}

std::string commandNames(StringRef conjunction, CommandSet commands) {
  std::vector<StringRef> names = namesOfCommands(commands);
  if (names.size() == 1)
    return names.front().str();
  return (join(drop_end(names), ", ") + " " + conjunction + " " + names.back()).str();
}

std::string unknownCommandMessage(StringRef name) {
  std::string near = suggestion(name, namesOfCommands(CommandSet::all()));
  return ("there is no command '" + name + "'").str() + (near.empty() ? ": " + commandNames("or") : near);
}

} // namespace tenon::driver
