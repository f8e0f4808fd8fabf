//===- tenon/C/Read/LibraryLinker.h - Linking Tenon's C library -----------===//
//
// Tenon's models of the C library and of pthreads are written in C (lib/C/Read/CLibrary.cpp). The Clang reader uses
// LibraryLinker to add those that its program calls, so both readers share them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_READ_LIBRARYLINKER_H
#define TENON_C_READ_LIBRARYLINKER_H

#include "tenon/C/Read/SequentialProgram.h"
#include "tenon/Support/Diagnostics.h"

#include "llvm/ADT/StringMap.h"

namespace tenon::seq {

class CElaborator;

/// Additional library code, which is written like the built-in library and may call it.
struct LibraryExtension {
  LibraryExtension(llvm::StringRef functionTexts, llvm::StringRef declarations);

  llvm::StringMap<std::string> sourceOfFunction; ///< The source of each function, by name.
  std::string variableDeclarations;              ///< The declarations of variables and constants.
};

/// Returns the result type of an input function such as `nondet_int`, or nothing if `name` is no such function. Returns
/// ScalarType::truthValue() if the name implies no type, as with `nondet_foo`.
std::optional<ScalarType> typeOfInputFunction(llvm::StringRef name);

/// Adds functions and variables of Tenon's C library to a program, each at most once.
class LibraryLinker {
public:
  struct Callee {
    FunctionId id = None;
    llvm::SmallVector<ScalarType, 4> parameterTypes = {};
    std::optional<ScalarType> resultType = {};
  };

  /// All three arguments must outlive the linker.
  LibraryLinker(Program &program, const LibraryExtension &extension, DiagnosticEngine &diagnostics);
  ~LibraryLinker();

  /// Returns true if linkFunction() would find a function with this name.
  static bool hasFunction(llvm::StringRef name, const LibraryExtension &extension);
  /// Links a function by name. A type-generic one like `memcpy` is instantiated for `char`, and one like `fputs` has no
  /// stream parameter. `isUsed` says whether the caller uses the result.
  std::optional<Callee> linkFunction(llvm::StringRef name, bool isUsed);
  /// Links a function of the `printf` or `scanf` family, specialized for one format and these argument types. Returns
  /// nothing if a conversion is unsupported, or if arguments are missing. With `mayTruncate`, an integer argument that
  /// is wider than its conversion is not an error.
  std::optional<Callee> linkFormatFunction(llvm::StringRef name, llvm::StringRef format,
                                           llvm::ArrayRef<ScalarType> given, bool isUsed, bool mayTruncate);
  /// Links a variable by name. Returns None if the library has no such variable.
  VarId linkVariable(llvm::StringRef name);
  /// Generates the bodies of all linked functions. Call it last, since they depend on flags like
  /// `Program::startsThreads`. Nothing may be linked afterwards.
  void finish();

private:
  Callee instantiateCallee(const std::string &text, bool isUsed);

  const LibraryExtension &extension;
  std::unique_ptr<CElaborator> elaborator;
};

} // namespace tenon::seq

#endif // TENON_C_READ_LIBRARYLINKER_H
