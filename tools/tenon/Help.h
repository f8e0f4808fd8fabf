//===- Help.h - What the help says beside the options ---------------------===//

#ifndef TENON_TOOLS_TENON_HELP_H
#define TENON_TOOLS_TENON_HELP_H

#include "tenon/Support/CommandManual.h"
#include "tenon/Support/ExitCode.h"

#include <optional>

namespace tenon::driver {

/// Gives the program its groups of options, and each of its commands an example, its exit codes, and the
/// meanings that options have there.
void addGuidance(ProgramEntry &program);

/// Answers `--help`, or refuses an option that only other commands have, and returns the exit code. LLVM's parser would
/// print its own layout for the one, and suggest an unrelated option for the other. `words` follow the program's name.
std::optional<ExitCode> answerBeforeParsing(llvm::ArrayRef<char *> words);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_HELP_H
