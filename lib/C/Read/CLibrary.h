//===- CLibrary.h - The functions of C that Tenon provides ----------------===//

#ifndef TENON_LIB_C_READ_CLIBRARY_H
#define TENON_LIB_C_READ_CLIBRARY_H

#include "tenon/C/Read/AstC.h"

namespace tenon {

/// Returns the source of a standard library function, or an empty string if it is unsupported.
std::string libraryFunctionSource(llvm::StringRef name);

/// Returns the declaration of a library variable or constant, or null. A program gets only those that it needs.
const ast::CDeclaration *libraryDeclaration(llvm::StringRef name);

/// Parses C source that contains no functions, and maps the name of each variable and enumerator to its declaration.
llvm::StringMap<const ast::CDeclaration *> declarationsIn(llvm::StringRef text);

/// Parses library code. The result is cached for the process, because a repair reads thousands of versions of a
/// program.
llvm::ArrayRef<ast::CExternal> parseLibrary(llvm::StringRef text);

/// The type of an argument after a `printf` or `scanf` format: a number with `bits` bits, or a pointer to one. For any
/// other type, `bits` is 0.
struct FormatArgument {
  unsigned bits = 0;
  bool isFloat = false, isPointer = false;
};
/// A function of the `printf` or `scanf` family, specialized for one format.
struct FormatFunction {
  std::string sourceCode;
  std::vector<FormatArgument> expectedArguments; ///< The arguments that the conversions expect.
  std::string unsupportedConversion;             ///< A conversion that the library does not support, if any.
  bool hasFloat = false;
};
/// Generates a function of the `printf` family. The name `eprintf` means `fprintf` to the standard error, whose output
/// is discarded. With `mayTruncate`, an integer that is wider than its conversion is not an error. With `isForSearch`,
/// the function may call the extra library code in lib/C/Clang.
FormatFunction generatePrintFunction(llvm::StringRef name, llvm::StringRef format, llvm::ArrayRef<FormatArgument> given,
                                     bool isMath, bool mayTruncate, bool isForSearch = false);
FormatFunction generateScanFunction(llvm::StringRef name, llvm::StringRef format, llvm::ArrayRef<FormatArgument> given);

/// Returns the start of the error message for an unsupported function, such as "files are" for `fopen`, or an empty
/// string if the name is unknown. With `mayOwnName`, POSIX names like `read` count as unknown, since they may be the
/// program's own.
llvm::StringRef whyUnsupported(llvm::StringRef name, bool mayOwnName);

/// Splits C source into its function definitions, by name. Each definition must begin in the first column.
llvm::StringMap<std::string> splitIntoFunctions(llvm::StringRef source);
/// Like libraryFunctionSource(), for threads, atomics and the program's environment (CThreadLibrary.cpp).
std::string threadFunctionSource(llvm::StringRef name);
std::string threadLibraryVariables();

} // namespace tenon

#endif // TENON_LIB_C_READ_CLIBRARY_H
