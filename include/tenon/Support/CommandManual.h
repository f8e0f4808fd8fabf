//===- tenon/Support/CommandManual.h - Manual pages and completions -------===//
//
// The help, manual pages and shell completions are generated from the declarations of the commands and options, so that
// they cannot differ from what the program takes.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_COMMANDMANUAL_H
#define TENON_SUPPORT_COMMANDMANUAL_H

#include "llvm/ADT/StringRef.h"
#include "llvm/Support/CommandLine.h"

#include <string>
#include <vector>

namespace llvm {
class raw_ostream;
}

namespace tenon {

/// What an option that several commands accept means in one of them.
struct OptionUse {
  /// A value and its meaning, which is empty where it is the declared one.
  using Choice = std::pair<llvm::StringRef, llvm::StringRef>;

  llvm::StringRef name;
  llvm::StringRef text = "";        ///< It replaces the declared description, unless it is empty.
  std::vector<Choice> choices = {}; ///< If there are any, the command has only these.
  bool isHidden = false;            ///< It has no effect in the command, so no help shows it there.
};

/// A command of a program.
struct CommandEntry {
  llvm::cl::SubCommand *command;
  llvm::StringRef arguments;    ///< What follows its name and options, as a manual shows it: `FILE P Q`.
  std::string words;            ///< What its first argument can be, separated by spaces, where it is no file.
  llvm::StringRef example = ""; ///< What follows its name in a typical call.
  std::string exitStatus = {};  ///< As that of the program.
  std::vector<OptionUse> uses = {};
};

/// Options that the help shows under one heading.
struct OptionGroup {
  llvm::StringRef title;
  llvm::StringRef names; ///< Separated by spaces.
  llvm::StringRef mark;  ///< An option whose description begins with this belongs here, too.
};

/// A program with commands, its options registered with LLVM in `category`.
struct ProgramEntry {
  llvm::StringRef name, version, summary;
  const llvm::cl::OptionCategory *category;
  std::vector<CommandEntry> commands;
  llvm::StringRef extensions; ///< The file extensions that it reads, separated by `|`: `fsp|c`.
  llvm::StringRef exitStatus; ///< A line for each code: the code, a space, what it means.
  std::vector<OptionGroup> groups = {};

  /// The command of that name; null if there is none.
  const CommandEntry *find(llvm::StringRef name) const;
  /// A whole call of the command, or of the first one where it is null.
  std::string exampleOf(const CommandEntry *command) const;
  llvm::StringRef exitStatusOf(const CommandEntry *command) const {
    return command ? llvm::StringRef(command->exitStatus) : exitStatus;
  }
};

/// The help of a command, or of the program where it is null, in 80 columns: what it does, an example, its options in
/// groups or its commands, and its exit codes.
void writeHelp(const ProgramEntry &program, const CommandEntry *command, llvm::raw_ostream &os);

/// The manual page of a command, or of the program where it is null: roff with man(7) macros, section 1.
void writeManPage(const ProgramEntry &program, const CommandEntry *command, llvm::raw_ostream &os);

/// The name of the file in which man looks for that page: `tenon-check.1`.
std::string manPageName(const ProgramEntry &program, const CommandEntry *command);

/// One page in Markdown with the options of all commands. An option is explained under the first command in which it
/// has that meaning.
void writeOptionReference(const ProgramEntry &program, llvm::raw_ostream &os);

enum class Shell { Bash, Zsh, Fish };

/// A script for the shell that completes commands, options, their values, and files.
void writeCompletion(const ProgramEntry &program, Shell shell, llvm::raw_ostream &os);

} // namespace tenon

#endif // TENON_SUPPORT_COMMANDMANUAL_H
