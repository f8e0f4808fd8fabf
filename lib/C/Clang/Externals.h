//===- Externals.h - Models of external functions -------------------------===//

#ifndef TENON_LIB_C_CLANG_EXTERNALS_H
#define TENON_LIB_C_CLANG_EXTERNALS_H

#include "tenon/C/Machine/Bytecode.h"
#include "tenon/C/Read/LibraryLinker.h"

#include "llvm/IR/Module.h"

namespace tenon::seq::bitcode {

/// Returns the part of Tenon's C library that only programs read by Clang need. Its source is in the files of this
/// folder whose names end in `Library.cpp`.
const LibraryExtension &clangOnlyLibrary();
extern const llvm::StringLiteral SystemFunctionsSource, SystemVariablesSource, FileFunctionsSource, FileVariablesSource,
    CxxFunctionsSource, CxxVariablesSource, ExceptionFunctionsSource, ExceptionVariablesSource;
extern const llvm::StringLiteral WaitFunctionsSource, WaitVariablesSource, EnvironmentFunctionsSource,
    EnvironmentVariablesSource;
/// A pattern for the start of a demangled name, in which `%` matches any text, and the library function that models the
/// matching symbols.
using NamePattern = std::pair<llvm::StringLiteral, llvm::StringLiteral>;
/// Returns the function of the first pattern that matches a mangled name, or an empty string.
llvm::StringRef findModelByPattern(llvm::StringRef symbol, llvm::ArrayRef<NamePattern> patterns);
/// Returns the name of the function in WaitLibrary.cpp that models a symbol, or an empty string. The model is used even
/// if a header defines the symbol.
llvm::StringRef waitModelFor(llvm::StringRef symbol);
/// If `function` is libstdc++'s `__atomic_spin`, patches it to spin only once before the thread sleeps.
void limitAtomicSpinToOneTry(llvm::Function &function);
/// Returns the model in CxxLibrary.cpp for a mangled name, or an empty string.
llvm::StringRef cxxModelFor(llvm::StringRef symbol);

extern const llvm::StringLiteral DebugModeFunctionsSource, DebugModeVariablesSource, CxxLockFunctionsSource;
/// Returns the name of the function in DebugModeLibrary.cpp that models `symbol` when `caller` calls it, or an empty
/// string. The model is used even if a header defines the symbol.
llvm::StringRef debugModeModelFor(llvm::StringRef symbol, llvm::StringRef caller);
/// Returns true if the function only does bookkeeping for libstdc++'s debug mode. It must then run without thread
/// switches and race checks (ThreadPrimitive::BeginUnobserved).
bool isDebugModeBookkeeping(const llvm::Function &function);
/// Returns the name of the function in CxxLockLibrary.cpp that replaces `symbol` when `caller` calls it, or an empty
/// string.
std::string cxxLockModelFor(llvm::StringRef symbol, llvm::StringRef caller);

struct ExternalFunctionModel {
  std::string function = {}; ///< The library function, or empty if the symbol is not modelled.
  /// The index of the stream argument, which is passed to `streamCheckFunction` instead of `function`.
  std::optional<size_t> streamArgumentIndex = {};
  llvm::StringRef streamCheckFunction = {};
  bool hasFormat = false; ///< True for `printf`, `sprintf`, `snprintf`, `scanf` and `sscanf`.
  /// The vtable of the exception that the function creates, if any. It is passed as the first argument.
  std::string vtableSymbol = {};
  bool throws = false; ///< True if the function throws, so that the caller must unwind the stack.
};
ExternalFunctionModel modelOfExternal(llvm::StringRef symbol);
/// Returns the model in ExceptionLibrary.cpp for a symbol, if there is one.
std::optional<ExternalFunctionModel> exceptionModelFor(llvm::StringRef symbol);
/// Creates a module with the `type_info` objects and vtables of libstdc++'s exception classes.
std::unique_ptr<llvm::Module> makeStandardExceptionModule(llvm::LLVMContext &context);
/// Returns the index of the format argument of a function such as `printf` or `snprintf`.
size_t formatArgumentIndex(llvm::StringRef function);

/// Returns Code::Assume or Code::Assert for names such as `assume` and `__VERIFIER_assert`, which a program may call
/// without defining them.
std::optional<bytecode::Code> assertOrAssumeCodeOf(llvm::StringRef name);
/// Returns true if Tenon has a model for calls of this function when no file defines it.
bool isModelled(llvm::StringRef symbol);
/// Describes a call of a function that has no model, as a noun phrase such as "the call of `f`, which has no body,".
std::string describeUnmodelledCall(llvm::StringRef symbol);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_EXTERNALS_H
