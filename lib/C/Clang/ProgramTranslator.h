//===- ProgramTranslator.h - Translating LLVM modules to a Program --------===//

#ifndef TENON_LIB_C_CLANG_PROGRAMTRANSLATOR_H
#define TENON_LIB_C_CLANG_PROGRAMTRANSLATOR_H

#include "DebugTypes.h"
#include "Linkage.h"

#include "tenon/C/Machine/Bytecode.h"
#include "tenon/C/Read/LibraryLinker.h"

namespace tenon::seq::bitcode {

/// Returns the number of trailing `std::memory_order` parameters of a function.
size_t countMemoryOrderParameters(const llvm::Function &function);

/// Holds what all functions of a program share: function IDs, global variables and the library. Each is added on first
/// use, so code that `main` cannot reach costs nothing.
class ProgramTranslator {
public:
  /// `diagnostics` holds the program's `// tenon: allow` comments, and must outlive the program. `libraryDiagnostics`
  /// receives errors in Tenon's own library, of which there should be none.
  ProgramTranslator(const Linkage &linkage, SourceMap &sources, const DiagnosticEngine &diagnostics,
                    DiagnosticEngine &libraryDiagnostics);

  /// Translates the program. Call it only once. The modules must define `main`, which gets these arguments.
  std::unique_ptr<Program> run(llvm::ArrayRef<std::string> arguments);

  /// Returns the ID of a function, which must be a definition.
  FunctionId functionFor(llvm::Function *function);
  /// Returns the value of a constant number or address. Its kind is PlatformDependent if the value depends on the
  /// platform, or on a symbol that no file defines.
  bytecode::Value valueOf(llvm::Constant *constant);
  /// Adds a variable, which reports show only if it has a name. `type` may be null.
  VarId addVariable(llvm::StringRef name, const llvm::DIType *type, int64_t bytes, int64_t alignment);
  /// Records an unmodelled feature, and returns the `constant` for its Unsupported instruction.
  int64_t addUnsupportedFeature(const llvm::Twine &description);
  /// Returns the ID of a generated function whose only instruction is Unwind.
  FunctionId unwindHelperFunction() const { return unwindHelperId; }
  /// Returns true if calling `pthread_exit` from this function could skip a destructor.
  bool callersMayHaveCleanups(llvm::Function *function) const;

private:
  std::unique_ptr<Program> result = std::make_unique<Program>();

public:
  const Linkage &linkage;
  const llvm::DataLayout &layout;
  SourceMap &sources;
  Program &program = *result;
  bytecode::Bytecode code;
  DebugTypes types;
  LibraryLinker library;
  const bool replacesSystemFunction; ///< True if the program defines a function that Tenon would otherwise model.
  bool checksExitStatus = false;     ///< True if a nonzero exit status is a failure.

private:
  FunctionId addressTakenFunctionFor(llvm::Function *function);
  bytecode::Value addressOf(llvm::GlobalValue *named);
  VarId variableFor(llvm::GlobalVariable *global);
  void addInitialValues(llvm::Constant *constant, int64_t offset,
                        std::vector<bytecode::Bytecode::InitialValue> &values);
  VarId addArgvVariables(llvm::ArrayRef<std::string> arguments);
  void addUnwindHelper();
  void addEntryFunction(llvm::ArrayRef<std::string> arguments);
  void translatePending();

  llvm::SetVector<llvm::GlobalValue *> reachableSymbols;
  llvm::DenseMap<llvm::GlobalValue *, uint32_t> idOfGlobal;
  std::vector<llvm::GlobalValue *> globalsToTranslate;
  llvm::DenseMap<llvm::Function *, llvm::Function *> thunks;
  llvm::SetVector<FunctionId> addressTakenFunctions;
  FunctionId unwindHelperId = None;
  std::map<VarId, bytecode::Bytecode::Storage> storage;
};

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_PROGRAMTRANSLATOR_H
