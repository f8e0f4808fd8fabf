//===- ProgramTranslator.h - Modules to one program -----------------------===//

#ifndef TENON_LIB_C_CLANG_PROGRAMTRANSLATOR_H
#define TENON_LIB_C_CLANG_PROGRAMTRANSLATOR_H

#include "DebugTypes.h"
#include "Linkage.h"

#include "tenon/C/Machine/Bytecode.h"
#include "tenon/C/Read/LibraryLinker.h"

namespace tenon::seq::bitcode {

/// How many parameters of the type `std::memory_order` a function has at the end of its list.
size_t countMemoryOrders(const llvm::Function &function);

/// Keeps what the functions of a program share: their numbers, the global variables and the library. Each is added when
/// it is first named, so what `main` cannot reach costs nothing.
class ProgramTranslator {
public:
  /// `diagnostics` know the comments of the program, and have to outlive it. Those of the library stay empty.
  ProgramTranslator(const Linkage &linkage, SourceMap &sources, const DiagnosticEngine &diagnostics,
                    DiagnosticEngine &ofLibrary);

  /// The modules have to define `main`, which gets these arguments. It can be called once.
  std::unique_ptr<Program> run(llvm::ArrayRef<std::string> arguments);

  /// The function has to be a definition.
  FunctionId functionFor(llvm::Function *function);
  /// The value of a number or an address. It is open if the platform or a missing file decides it.
  bytecode::Value valueOf(llvm::Constant *constant);
  /// Adds a variable that reports do not show unless it has a name. `type` may be null.
  VarId addVariable(llvm::StringRef name, const llvm::DIType *type, int64_t bytes, int64_t alignment);
  /// The `constant` of an Unsupported instruction for what is described so.
  int64_t lacks(const llvm::Twine &description);
  /// A function that does nothing but unwind the stack.
  FunctionId unwinder() const { return unwinding; }
  /// Whether `pthread_exit` could skip a destructor if this function called it.
  bool mayHaveCleanups(llvm::Function *function) const;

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
  const bool replacesSystem; ///< The program defines a function that Tenon would otherwise model.
  bool checksStatus = false; ///< An exit status other than 0 is a failure.

private:
  FunctionId addressedFunction(llvm::Function *function);
  bytecode::Value addressOf(llvm::GlobalValue *named);
  VarId variableFor(llvm::GlobalVariable *global);
  void addInitialValues(llvm::Constant *constant, int64_t offset,
                        std::vector<bytecode::Bytecode::InitialValue> &values);
  VarId addArguments(llvm::ArrayRef<std::string> arguments);
  void addUnwinder();
  void addEntry(llvm::ArrayRef<std::string> arguments);
  void translatePending();

  llvm::SetVector<llvm::GlobalValue *> reached;
  llvm::DenseMap<llvm::GlobalValue *, uint32_t> ids;
  std::vector<llvm::GlobalValue *> pending;
  llvm::DenseMap<llvm::Function *, llvm::Function *> thunks;
  llvm::SetVector<FunctionId> addressed;
  FunctionId unwinding = None;
  std::map<VarId, bytecode::Bytecode::Storage> storage;
};

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_PROGRAMTRANSLATOR_H
