//===- tenon/C/Project/CompilerFlags.h - The flags of gcc and clang -------===//
//
// A command line or a compilation database may contain any flag, even one that loads a plugin or writes a file. So
// Clang gets only an allowlist of flags that change the meaning of the source. Flags on a second list are harmless, and
// are ignored. Any other flag is dropped and recorded as a Doubt, which turns the verdict *holds* into *unknown*.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_PROJECT_COMPILERFLAGS_H
#define TENON_C_PROJECT_COMPILERFLAGS_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/ADT/StringRef.h"

#include <string>
#include <vector>

namespace tenon::seq {

/// Returns how many leading words form one compiler flag, or 0 if the first word is not a common flag.
size_t wordCountOfFirstFlag(llvm::ArrayRef<llvm::StringRef> words);

/// Returns the flags that may change the meaning of a source. Each is joined with its value into one word, so that
/// Clang cannot mistake the value for anything else. Relative paths are resolved against `folder`. The header of an
/// `-include` or `-imacros` is put in quotes if it is not found there.
std::vector<std::string> extractSemanticFlags(llvm::ArrayRef<llvm::StringRef> words, llvm::StringRef folder);

/// Returns true if a flag from extractSemanticFlags() is passed on to Clang.
bool isPassedToClang(llvm::StringRef flag);

/// For a flag that Clang does not get, returns parts of the macro names that the flag defines, such as `__OPTIMIZE_`
/// for `-O2`. The result is empty if the flag may also have other effects.
llvm::SmallVector<llvm::StringRef> macrosOfFlag(llvm::StringRef flag);

/// Returns true if a word tells the compiler to read more flags from a file.
bool isResponseFile(llvm::StringRef word);

/// Returns true if the built-in reader would miss the effect of this flag.
bool needsClang(llvm::StringRef flag);

} // namespace tenon::seq

#endif // TENON_C_PROJECT_COMPILERFLAGS_H
