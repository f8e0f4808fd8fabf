//===- tenon/C/Project/CompilerFlags.h - The flags of gcc and clang -------===//
//
// A command line or a database may have any flag, also one that loads a plugin or writes a file. So only the listed
// ones that change the meaning of the source are passed on to Clang. Others are listed as harmless, and each of the
// rest leaves a doubt.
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

/// How many of the words belong to the flag of a compiler that they begin with. It is 0 if the first is no usual flag.
size_t lengthOfCompilerFlag(llvm::ArrayRef<llvm::StringRef> words);

/// The flags among the words that may change the meaning of a source. Each becomes one word with its value, so that
/// Clang cannot take a value for anything else. Relative paths are joined to `folder`. A header of `-include` or
/// `-imacros` that is not there stands in quotes.
std::vector<std::string> meaningfulFlags(llvm::ArrayRef<llvm::StringRef> words, llvm::StringRef folder);

/// Whether Clang gets one of these flags.
bool isPassedOn(llvm::StringRef flag);

/// If a flag that is not passed on only defines macros, these are parts of their names. Otherwise there are none.
llvm::SmallVector<llvm::StringRef> macrosOfFlag(llvm::StringRef flag);

/// Whether a word tells the compiler to take more flags from a file.
bool namesFileOfFlags(llvm::StringRef word);

/// Whether the built-in reader would miss what such a flag means.
bool needsClang(llvm::StringRef flag);

} // namespace tenon::seq

#endif // TENON_C_PROJECT_COMPILERFLAGS_H
