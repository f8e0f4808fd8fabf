//===- OptionChecks.h - What options and arguments have to do with each other ===//

#ifndef TENON_TOOLS_TENON_OPTIONCHECKS_H
#define TENON_TOOLS_TENON_OPTIONCHECKS_H

#include "Options.h"

#include "llvm/ADT/Twine.h"

namespace tenon::driver {

/// Prints a mistake in the use of the command line, and returns false.
bool usageError(const llvm::Twine &message);

/// Whether the command's arguments are those that it needs, its options go together, and its output can be written;
/// otherwise the mistake is printed.
bool checkArguments(const Options &options);

/// Whether these files can be checked as the options ask; otherwise the mistake is printed. An option for C that only
/// tunes a search gets a remark instead (IgnoredOptions.h).
bool checkOptionsOfInputs(const Options &options, llvm::ArrayRef<std::string> files);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_OPTIONCHECKS_H
