//===- OptionEntries.h - The options of a command, as a manual has them ---===//

#ifndef TENON_LIB_SUPPORT_OPTIONENTRIES_H
#define TENON_LIB_SUPPORT_OPTIONENTRIES_H

#include "tenon/Support/CommandLine.h"
#include "tenon/Support/CommandManual.h"

#include <string>
#include <utility>
#include <vector>

namespace tenon {

struct OptionEntry {
  llvm::StringRef name, text;
  llvm::StringRef value;                                            ///< What its value stands for.
  bool isFlag = false;                                              ///< Has no value.
  bool isPrefix = false;                                            ///< The value follows without a space.
  std::vector<std::pair<llvm::StringRef, llvm::StringRef>> choices; ///< Values with what they mean; empty: any.

  bool isShort() const { return name.size() == 1; }
  std::string spelling() const { return (isShort() ? "-" : "--") + name.str(); }
  /// The spelling with a placeholder for the value: `--timeout=SECONDS`.
  std::string usage() const;
};

/// The options that have an effect in the command, with their meaning there, sorted by name.
std::vector<OptionEntry> optionEntries(const ProgramEntry &program, const CommandEntry &command);

} // namespace tenon

#endif // TENON_LIB_SUPPORT_OPTIONENTRIES_H
