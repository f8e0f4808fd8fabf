//===- IgnoredOptions.h - Remarks on options that have no effect ----------===//
//
// Some options of a command have no effect in some calls, such as `--unwind` when a model is checked. They are accepted
// so that one command line serves many inputs, and they get a remark.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_TOOLS_TENON_IGNOREDOPTIONS_H
#define TENON_TOOLS_TENON_IGNOREDOPTIONS_H

#include "OptionTable.h"
#include "Session.h"

namespace tenon::driver {

/// Prints a remark for each given option that has no effect in this invocation, according to the table of options.
void remarkOnIgnoredOptions(const Session &session, const Invocation &call);

/// Prints a remark for each ignored option of the session's command line. Skips `tenon test`, which has to find its
/// files first.
void remarkOnIgnoredOptions(const Session &session);

/// Prints the remark `why` for each of the named options that was given. A command calls this if only the content of
/// its input shows that an option has no effect.
void remarkIfGiven(const Session &session, std::initializer_list<llvm::StringRef> names, const llvm::Twine &why);

/// Prints a remark for each option that does not apply to this C program, such as `--max-threads` if it has no threads.
void remarkOnOptionsOfProgram(const Session &session, const seq::Program &program);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_IGNOREDOPTIONS_H
