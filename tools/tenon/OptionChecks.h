//===- OptionChecks.h - Refusing a wrong command line ---------------------===//

#ifndef TENON_TOOLS_TENON_OPTIONCHECKS_H
#define TENON_TOOLS_TENON_OPTIONCHECKS_H

#include "OptionTable.h"

#include "llvm/ADT/Twine.h"

namespace tenon::driver {

/// Prints a mistake in the command line, and returns false.
bool usageError(const llvm::Twine &message);

/// Checks that the command has the arguments that it needs, that its options fit together, and that its output can be
/// written. Otherwise it prints the mistake and returns false.
bool checkArguments(const Options &options);

/// Prints the message and returns false if a condition in the table of options refuses this call.
bool checkConditions(const Invocation &call);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_OPTIONCHECKS_H
