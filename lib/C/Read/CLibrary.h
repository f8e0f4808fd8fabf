//===- CLibrary.h - The functions of C that Tenon provides ----------------===//

#ifndef TENON_LIB_C_READ_CLIBRARY_H
#define TENON_LIB_C_READ_CLIBRARY_H

#include "tenon/C/Read/AstC.h"

namespace tenon {

/// The text of a function of the standard library that can be used; empty if it cannot.
std::string libraryText(llvm::StringRef name);

/// The declaration of a variable or a constant of the library, or null. A program gets only those that it needs.
const ast::CDeclaration *libraryDeclaration(llvm::StringRef name);

/// The declarations in a text without functions, by the names of their variables and constants.
llvm::StringMap<const ast::CDeclaration *> declarationsIn(llvm::StringRef text);

/// Each text is parsed once in a process, because a repair reads thousands of versions of a program.
llvm::ArrayRef<ast::CExternal> parseLibrary(llvm::StringRef text);

/// What a call has behind its format: a number of so many bits, or a pointer to one. Anything else has 0 bits.
struct FormatArgument {
  unsigned bits = 0;
  bool isFloat = false, isPointer = false;
};
/// A function of the family of `printf` or `scanf`, made for one format.
struct FormatFunction {
  std::string text;
  std::vector<FormatArgument> wanted; ///< The numbers that the conversions are for.
  std::string refused;                ///< A conversion that the library does not have.
  bool hasFloat = false;
};
/// `eprintf` is `fprintf` to the standard error, which nobody sees. With `mayTruncate`, an integer that is wider than
/// its conversion is no fault. A function that `isForSearch` may call the texts of lib/C/Clang.
FormatFunction printFunction(llvm::StringRef name, llvm::StringRef format, llvm::ArrayRef<FormatArgument> given,
                             bool isMath, bool mayTruncate, bool isForSearch = false);
FormatFunction scanFunction(llvm::StringRef name, llvm::StringRef format, llvm::ArrayRef<FormatArgument> given);

/// Why a function cannot be used: `files are`; empty if it is unknown. The names of POSIX count unless the program
/// `mayOwnName`.
llvm::StringRef refusedLibrary(llvm::StringRef name, bool mayOwnName);

/// The functions in a text, by their names. Each begins at the start of a line.
llvm::StringMap<std::string> functionsOf(llvm::StringRef source);
/// As libraryText(), for threads, atomics and the surroundings of a program (CThreadLibrary.cpp).
std::string threadLibraryText(llvm::StringRef name);
std::string threadLibraryVariables();

} // namespace tenon

#endif // TENON_LIB_C_READ_CLIBRARY_H
