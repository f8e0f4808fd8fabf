//===- CLibrary.h - The functions of C that Tenon provides ----------------===//

#ifndef TENON_LIB_C_READ_CLIBRARY_H
#define TENON_LIB_C_READ_CLIBRARY_H

#include "tenon/C/Read/AstC.h"

namespace tenon {

/// Returns the source of a standard library function, or an empty string if it is unsupported.
std::string libraryText(llvm::StringRef name);

/// Returns the declaration of a library variable or constant, or null. A program gets only those that it needs.
const ast::CDeclaration *libraryDeclaration(llvm::StringRef name);

/// Returns the declarations in a text without functions, by the names of their variables and constants.
llvm::StringMap<const ast::CDeclaration *> declarationsIn(llvm::StringRef text);

/// Parses library code. The result is cached for the process, because a repair reads thousands of versions of a
/// program.
llvm::ArrayRef<ast::CExternal> parseLibrary(llvm::StringRef text);

/// An argument after a format: a number with `bits` bits, or a pointer to one. Anything else has 0 bits.
struct FormatArgument {
  unsigned bits = 0;
  bool isFloat = false, isPointer = false;
};
/// A function of the `printf` or `scanf` family, specialized for one format.
struct FormatFunction {
  std::string text;
  std::vector<FormatArgument> wanted; ///< The arguments that the conversions expect.
  std::string refused;                ///< A conversion that the library does not support, if any.
  bool hasFloat = false;
};
/// Generates a function of the `printf` family. `eprintf` is `fprintf` to the standard error, which is discarded. With
/// `mayTruncate`, an integer that is wider than its conversion is not a fault. With `isForSearch`, the function may
/// call the library code in lib/C/Clang.
FormatFunction printFunction(llvm::StringRef name, llvm::StringRef format, llvm::ArrayRef<FormatArgument> given,
                             bool isMath, bool mayTruncate, bool isForSearch = false);
FormatFunction scanFunction(llvm::StringRef name, llvm::StringRef format, llvm::ArrayRef<FormatArgument> given);

/// Returns the start of a message on why a function is unsupported, such as `files are`, or an empty string for an
/// unknown name. POSIX names count only if `mayOwnName` is false.
llvm::StringRef whyUnsupported(llvm::StringRef name, bool mayOwnName);

/// Splits a text into its functions, by name. Each must begin at the start of a line.
llvm::StringMap<std::string> functionsOf(llvm::StringRef source);
/// Like libraryText(), for threads, atomics and the program's environment (CThreadLibrary.cpp).
std::string threadLibraryText(llvm::StringRef name);
std::string threadLibraryVariables();

} // namespace tenon

#endif // TENON_LIB_C_READ_CLIBRARY_H
