//===- IgnoredOptions.h - Options that a call has no use for --------------===//
//
// A command accepts some options that do nothing in some calls, so that one command line serves many inputs. Such an
// option gets a remark. One that asks for a check which would not be made is refused instead, in OptionChecks.cpp.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_TOOLS_TENON_IGNOREDOPTIONS_H
#define TENON_TOOLS_TENON_IGNOREDOPTIONS_H

#include "Session.h"

namespace tenon::driver {

/// Remarks on each option that the command line itself shows to have no effect.
void remarkOnIgnoredOptions(const Session &session);

/// Remarks on the options for C if none of these files is a C program, and on those for models if all of them are.
void remarkOnOptionsOfOtherInputs(const Session &session, llvm::ArrayRef<std::string> files);

/// Remarks on those of the options that were given. This is for what a command knows only when it has read its input.
void remarkIfGiven(const Session &session, std::initializer_list<llvm::StringRef> names, const llvm::Twine &why);

/// Remarks on the options that only C programs with threads, or only those without, have a use for.
void remarkOnOptionsOfProgram(const Session &session, const seq::Program &program);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_IGNOREDOPTIONS_H
