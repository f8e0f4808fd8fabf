//===- OptionParser.h - Parsing the command line --------------------------===//
//
// This module registers the tables of commands and options with LLVM's command-line parser, and runs that parser.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_TOOLS_TENON_OPTIONPARSER_H
#define TENON_TOOLS_TENON_OPTIONPARSER_H

#include "Options.h"

#include "tenon/Support/CommandManual.h"

#include <expected>

namespace tenon::driver {

/// Returns the command, the arguments and the values of the options. If the command line asks for help or is
/// malformed, it prints the help or the mistake, and returns the exit code. A process can call it only once.
std::expected<Options, ExitCode> parseCommandWords(llvm::ArrayRef<char *> words);

/// Returns the commands and options in the form from which the help, the manuals and the completions are generated.
const ProgramEntry &programHelpDescription();

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_OPTIONPARSER_H
