//===- OutputFiles.h - The files that a call writes -----------------------===//

#ifndef TENON_TOOLS_TENON_OUTPUTFILES_H
#define TENON_TOOLS_TENON_OUTPUTFILES_H

#include "Options.h"

#include "tenon/Support/Output.h"

namespace tenon::driver {

/// Returns the kind of content that the command writes to the file of -o.
FileKind kindOfOutput(const Options &options);

/// Fails if two options name the same output.
llvm::Error checkOutputsDiffer(const Options &options);

/// Fails if the file of -o must not be replaced. This is so if the policy of Support/Output.h forbids it, and if the
/// file seems to be one that the user meant as an input, as in `-o *.log`.
llvm::Error checkMainOutput(const Options &options);

/// Fails if any output must not be replaced, given the inputs that are known so far, or if an output other than that of
/// -o cannot be written. This reports the problem before the work is done.
llvm::Error checkOutputFiles(const Options &options);

/// Writes the source text of a model that Tenon has generated, such as assumptions or contracts.
llvm::Error writeModel(llvm::StringRef path, llvm::StringRef source);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_OUTPUTFILES_H
