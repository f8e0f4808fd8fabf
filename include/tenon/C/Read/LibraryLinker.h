//===- tenon/C/Read/LibraryLinker.h - The library for another reader ------===//
//
// Tenon's models of the C library and of pthreads are written in C (lib/C/Read/CLibrary.cpp). A reader that does not
// parse C itself asks here for those that its program calls, so both readers share them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_READ_LIBRARYLINKER_H
#define TENON_C_READ_LIBRARYLINKER_H

#include "tenon/C/Read/SequentialProgram.h"
#include "tenon/Support/Diagnostics.h"

#include "llvm/ADT/StringMap.h"

namespace tenon::seq {

class CElaborator;

/// Further texts of the library, which are written as the built-in ones are and may call them.
struct LibraryExtension {
  LibraryExtension(llvm::StringRef functionTexts, llvm::StringRef declarations);

  llvm::StringMap<std::string> functions; ///< By their names.
  std::string variables;                  ///< With the constants.
};

/// The type of the result of a function such as `nondet_int`, if its name is of that family. It is a truth value if the
/// name tells no type.
std::optional<ScalarType> typeOfInputFunction(llvm::StringRef name);

/// Adds parts of the library to a program, each once.
class LibraryLinker {
public:
  struct Callee {
    FunctionId id = None;
    llvm::SmallVector<ScalarType, 4> parameters = {};
    std::optional<ScalarType> result = {};
  };

  /// All three have to outlive it.
  LibraryLinker(Program &program, const LibraryExtension &extension, DiagnosticEngine &diagnostics);
  ~LibraryLinker();

  /// Whether function() finds this name.
  static bool hasFunction(llvm::StringRef name, const LibraryExtension &extension);
  /// A function for any type works on bytes. `isUsed` says whether the caller looks at the result. Functions of streams
  /// have no parameter for the stream.
  std::optional<Callee> function(llvm::StringRef name, bool isUsed);
  /// `printf`, `scanf` or one of their kin, for one format and for arguments of these types behind it. There is none if
  /// the library lacks a conversion, or if the arguments are too few. With `mayTruncate`, an integer may be too wide.
  std::optional<Callee> formatFunction(llvm::StringRef name, llvm::StringRef format, llvm::ArrayRef<ScalarType> given,
                                       bool isUsed, bool mayTruncate);
  /// It is None if the library has no such variable.
  VarId variable(llvm::StringRef name);
  /// Gives all functions so far their bodies, which depend on the flags of the program. Nothing may be added later.
  void finish();

private:
  Callee calleeOf(const std::string &text, bool isUsed);

  const LibraryExtension &extension;
  std::unique_ptr<CElaborator> elaborator;
};

} // namespace tenon::seq

#endif // TENON_C_READ_LIBRARYLINKER_H
