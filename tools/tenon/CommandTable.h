//===- CommandTable.h - The table of all commands -------------------------===//

#ifndef TENON_TOOLS_TENON_COMMANDTABLE_H
#define TENON_TOOLS_TENON_COMMANDTABLE_H

#include "Options.h"

namespace tenon::driver {

/// One command of `tenon`. Its options are in OptionTable.h.
struct CommandRow {
  Command command;
  ExitCode (*run)(Session &);
  llvm::StringRef name, summary;
  llvm::StringRef argumentSynopsis; ///< The positional arguments for the help, such as `FILE P Q`.
  llvm::StringRef example;          ///< The arguments of a typical call. Its models are in the folder `examples`.
  /// The meanings of the exit codes 0, 1 and 3. An empty text means that the command never exits with that code.
  llvm::StringRef successText, failureText;
  llvm::StringRef undecidedText = "Undecided: a limit was reached, or the question cannot be decided.";

  /// Returns one line for each exit code of the command.
  std::string describeExitCodes(bool hasStrict) const;
};

/// Returns all commands, in the order of the manuals.
llvm::ArrayRef<CommandRow> commandTable();

/// Returns the command with this name, or null.
const CommandRow *findCommand(llvm::StringRef name);

/// Lists the names of the commands for a message, as in "check, test or verify".
std::string commandNames(llvm::StringRef conjunction, CommandSet commands = CommandSet::all());

/// Returns the message for an unknown command. It suggests a similar name, or else lists all commands.
std::string unknownCommandMessage(llvm::StringRef name);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_COMMANDTABLE_H
