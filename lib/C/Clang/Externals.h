//===- Externals.h - Models of external functions -------------------------===//

#ifndef TENON_LIB_C_CLANG_EXTERNALS_H
#define TENON_LIB_C_CLANG_EXTERNALS_H

#include "tenon/C/Machine/Bytecode.h"
#include "tenon/C/Read/LibraryLinker.h"

#include "llvm/IR/Module.h"

namespace tenon::seq::bitcode {

/// Returns the library code that only programs read by Clang need, from the files named `…Library.cpp`.
const LibraryExtension &libraryExtension();
extern const llvm::StringLiteral SystemFunctions, SystemVariables, FileFunctions, FileVariables, CxxFunctions,
    CxxVariables, ExceptionFunctions, ExceptionVariables;
extern const llvm::StringLiteral WaitFunctions, WaitVariables, SurroundingsFunctions, SurroundingsVariables;
/// A prefix of demangled names, in which `%` matches any text, and the library function that models them.
using NamePattern = std::pair<llvm::StringLiteral, llvm::StringLiteral>;
/// Returns the function of the first pattern that matches a mangled name, or an empty string.
llvm::StringRef functionByPattern(llvm::StringRef symbol, llvm::ArrayRef<NamePattern> patterns);
/// Returns the model in WaitLibrary.cpp for a symbol, or an empty string. A model also replaces a definition in a
/// header.
llvm::StringRef waitFunctionFor(llvm::StringRef symbol);
/// Limits libstdc++'s spinning before a sleep to one attempt, if this is the function that spins.
void shortenSpinning(llvm::Function &function);
/// Returns the model in CxxLibrary.cpp for a mangled name, or an empty string.
llvm::StringRef cxxFunctionFor(llvm::StringRef symbol);

extern const llvm::StringLiteral DebugModeFunctions, DebugModeVariables, CxxLockFunctions;
/// Returns the model in DebugModeLibrary.cpp for a symbol in this caller, or an empty string. A model also replaces a
/// definition.
llvm::StringRef debugModeFunctionFor(llvm::StringRef symbol, llvm::StringRef caller);
/// Returns true if the function only does bookkeeping for libstdc++'s debug mode, and so must be a quiet section.
bool isDebugModeBookkeeping(const llvm::Function &function);
/// Returns the model in CxxLockLibrary.cpp for a symbol in this caller, or an empty string.
std::string cxxLockFunctionFor(llvm::StringRef symbol, llvm::StringRef caller);

struct External {
  std::string function = {}; ///< The library function, or empty if the symbol is not modelled.
  /// The index of the stream argument, which is passed to `streamCheckFunction` instead of `function`.
  std::optional<size_t> stream = {};
  llvm::StringRef streamCheckFunction = {};
  bool hasFormat = false; ///< True for `printf`, `sprintf`, `snprintf`, `scanf` and `sscanf`.
  /// The vtable of the exception that the function creates, if any. It is passed as the first argument.
  std::string table = {};
  bool throws = false; ///< True if the function throws, so that the caller must unwind the stack.
};
External externalFor(llvm::StringRef symbol);
/// Returns the model in ExceptionLibrary.cpp for a symbol, if there is one.
std::optional<External> exceptionFunctionFor(llvm::StringRef symbol);
/// Creates a module with the `type_info` objects and vtables of libstdc++'s exception classes.
std::unique_ptr<llvm::Module> makeStandardTypes(llvm::LLVMContext &context);
/// Returns the index of the format argument of a function with External::hasFormat.
size_t positionOfFormat(llvm::StringRef function);

/// Returns the opcode for a function such as `assume`, which a program may call without defining it.
std::optional<bytecode::Code> assertOrAssumeCodeOf(llvm::StringRef name);
/// Returns true if Tenon has a model for calls of this function when no file defines it.
bool isModelled(llvm::StringRef symbol);
/// Describes an unmodelled call, as the subject of a sentence.
std::string describeMissing(llvm::StringRef symbol);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_EXTERNALS_H
