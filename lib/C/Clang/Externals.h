//===- Externals.h - What stands for a function without a body ------------===//

#ifndef TENON_LIB_C_CLANG_EXTERNALS_H
#define TENON_LIB_C_CLANG_EXTERNALS_H

#include "tenon/C/Machine/Bytecode.h"
#include "tenon/C/Read/LibraryLinker.h"

#include "llvm/IR/Module.h"

namespace tenon::seq::bitcode {

/// The texts that only programs read by Clang need, which are those of the files named `…Library.cpp`.
const LibraryExtension &libraryExtension();
extern const llvm::StringLiteral SystemFunctions, SystemVariables, FileFunctions, FileVariables, CxxFunctions,
    CxxVariables, ExceptionFunctions, ExceptionVariables;
extern const llvm::StringLiteral WaitFunctions, WaitVariables, SurroundingsFunctions, SurroundingsVariables;
/// How some demangled names begin, where `%` stands for any text, and the function of the library for these names.
using NamePattern = std::pair<llvm::StringLiteral, llvm::StringLiteral>;
/// The function of the first pattern that fits a mangled name, or an empty string.
llvm::StringRef functionByPattern(llvm::StringRef symbol, llvm::ArrayRef<NamePattern> patterns);
/// The function of WaitLibrary.cpp for a symbol, or an empty string. It also replaces a definition in a header.
llvm::StringRef waitFunctionFor(llvm::StringRef symbol);
/// If this is the function in which libstdc++ spins before a thread sleeps, has it try only once.
void shortenSpinning(llvm::Function &function);
/// The function of CxxLibrary.cpp for a mangled name, or an empty string.
llvm::StringRef cxxFunctionFor(llvm::StringRef symbol);

extern const llvm::StringLiteral DebugModeFunctions, DebugModeVariables, CxxLockFunctions;
/// The function of DebugModeLibrary.cpp that the caller gets for a symbol, or an empty string. It also replaces a body.
llvm::StringRef debugModeFunctionFor(llvm::StringRef symbol, llvm::StringRef caller);
/// Whether the function only keeps or tests the records of the debug mode, so that it has to be a quiet section.
bool isDebugModeBookkeeping(const llvm::Function &function);
/// The function of CxxLockLibrary.cpp that the caller gets for a symbol, or an empty string.
std::string cxxLockFunctionFor(llvm::StringRef symbol, llvm::StringRef caller);

struct External {
  std::string function = {}; ///< Of the library. It is empty if the symbol is not modelled.
  /// The position of the argument that is a stream. The function does not get it, and `streamTest` does.
  std::optional<size_t> stream = {};
  llvm::StringRef streamTest = {};
  bool hasFormat = false; ///< It is `printf`, `sprintf`, `snprintf`, `scanf` or `sscanf`.
  /// The table of virtual functions of the exception that it makes, if any. That is its first argument.
  std::string table = {};
  bool throws = false; ///< It puts an exception in flight, and the caller has to unwind the stack.
};
External externalFor(llvm::StringRef symbol);
/// The function of ExceptionLibrary.cpp for a symbol, if there is one.
std::optional<External> exceptionFunctionFor(llvm::StringRef symbol);
/// Defines the descriptions of types and the tables of virtual functions that libstdc++ has for its exceptions.
std::unique_ptr<llvm::Module> makeStandardTypes(llvm::LLVMContext &context);
/// Of a function that `hasFormat`.
size_t positionOfFormat(llvm::StringRef function);

/// The instruction of a function such as `assume`, which a program may call without defining it.
std::optional<bytecode::Code> claimOf(llvm::StringRef name);
/// Whether a call of the function has a meaning if no file defines it.
bool isModelled(llvm::StringRef symbol);
/// The subject of the sentence that says that a call is not modelled.
std::string describeMissing(llvm::StringRef symbol);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_EXTERNALS_H
