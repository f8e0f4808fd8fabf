//===- FunctionTranslator.h - Translating an LLVM function to bytecode ----===//
//
// The bitcode is not optimized, so it has every access of the source. A local variable whose address is never taken
// becomes a register. Any other becomes an object, with the lifetime that Clang gives it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_CLANG_FUNCTIONTRANSLATOR_H
#define TENON_LIB_C_CLANG_FUNCTIONTRANSLATOR_H

#include "CodeWriter.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/IR/IntrinsicInst.h"

namespace tenon::seq::bitcode {

/// Returns the debug information of a global, or null if the compiler generated it.
const llvm::DIGlobalVariable *debugInfoOf(const llvm::GlobalVariable &global);

class FunctionTranslator {
public:
  FunctionTranslator(ProgramTranslator &translator, llvm::Function &source);
  void run();

private:
  using Registers = llvm::SmallVector<Register, 2>;
  using Label = CodeWriter::Label;
  struct Local {
    VarId variable = None;
    Register valueOrAddress = None; ///< A register with the value if `isInRegister`, and otherwise with its address.
    const llvm::DIType *type = nullptr;
    bool isInRegister = false;
    bool hasLifetimeMarkers = false; ///< True if `llvm.lifetime` intrinsics, not the call, delimit the lifetime.
    /// The source block at whose end the local's lifetime ends. Set only if Clang emits no lifetime intrinsics for the
    /// local, as for a compound literal or a variable that a jump may bypass.
    const llvm::DIScope *lifetimeScope = nullptr;
  };
  /// Where a pointer points according to the source's declarations: a type, and a byte offset into it.
  struct DeclaredPointee {
    const llvm::DIType *type = nullptr;
    int64_t byteOffset = 0;
  };

  // Values and control (FunctionTranslator.cpp).
  RegisterParts partsOf(llvm::Type *type) const;
  ScalarType typeOf(const llvm::Value *value) const { return partsOf(value->getType()).front().type; }
  Register emitConstant(llvm::Constant *scalar);
  Registers registersOf(llvm::Value *value);
  Register registerOf(llvm::Value *value);
  Operand operandOf(llvm::Value *value) { return {registerOf(value), typeOf(value)}; }
  void bindValueToRegisters(llvm::Value *value, llvm::ArrayRef<Register> parts);
  void setSourceLocation(const llvm::Instruction &instruction);
  void addParameters();
  void addSvCompAssertion();
  void emitJumpBetweenBlocks(llvm::BasicBlock *from, llvm::BasicBlock *to, bool isLast);
  void translateBranch(llvm::BranchInst &branch);
  void translateSwitch(llvm::SwitchInst &choice);
  void translateSelect(llvm::SelectInst &choice);
  void translateReturn(llvm::ReturnInst &exit);
  void translate(llvm::Instruction &instruction);
  Register emitResultSlotsAddress();

  // Local variables (Locals.cpp).
  Local *localAt(llvm::Value *pointer);
  Local &addLocal(llvm::Value *storage, llvm::Type *type, llvm::Align alignment);
  VarId addTemporary(int64_t bytes);
  void addLocals();
  Register emitLocalObject(VarId variable, int64_t bytes, llvm::ArrayRef<Register> count = {});
  void beginLifetime(const Local &local, llvm::AllocaInst &slot);
  void translateAlloca(llvm::AllocaInst &slot);
  void translateLifetimeMarker(llvm::IntrinsicInst &mark);
  void restoreStack(llvm::IntrinsicInst &restore);
  static bool isNestedIn(const llvm::DIScope *inner, const llvm::DIScope *block);
  void leaveScopes(const llvm::DIScope *from, const llvm::DIScope *to);
  bool isReturnSlot(llvm::Value *pointer);
  void endTemporaryLifetime(llvm::CallBase &call);
  void invalidateLaterMembers(llvm::CallBase &call);
  void invalidateDestroyedObject();
  void releaseLocals();

  // Memory (Accesses.cpp).
  DeclaredPointee declaredPointeeOf(llvm::Value *pointer);
  const llvm::DIType *declaredTypeAt(llvm::Value *pointer, llvm::Type *accessed);
  const llvm::DIType *declaredTypeOf(llvm::Value *value);
  bool mayExchangePadding(llvm::User *user);
  bool isOnlyCopied(llvm::LoadInst &load);
  bool rejectUndefinedGlobal(llvm::Value *pointer);
  void emitAlignmentCheck(llvm::Instruction &access, Register pointer);
  void beginAtomic(llvm::AtomicOrdering order);
  void emitWeakOrderTest(Operand order);
  void translateLoad(llvm::LoadInst &load);
  Register emitPointeeTypeCast(llvm::StoreInst &store, Register pointer);
  void translateStore(llvm::StoreInst &store);
  void compareBytes(RegisterPart part, Register a, Register b, Label ifDifferent);
  void compareAndExchange(llvm::AtomicCmpXchgInst &exchange);
  std::optional<Register> computeUpdatedValue(llvm::AtomicRMWInst &update, Register old, Register given);
  void translateAtomicRmw(llvm::AtomicRMWInst &update);
  Register boundPointerToArrayRow(llvm::Value *text);
  bool isUsedAsBytePointer(llvm::Value *pointer);
  Register emitPointerArgument(llvm::CallBase &call, unsigned position);
  void checkIndex(llvm::GetElementPtrInst &path);
  void translateGep(llvm::GetElementPtrInst &path);

  // Operators (Operators.cpp).
  Register emitBitwiseOrDivision(llvm::BinaryOperator &operation, Op op, bool isUnsigned);
  std::optional<Register> emitMathFunction(llvm::StringRef name, ScalarType type, llvm::ArrayRef<Register> operands);
  void translateBinaryOperator(llvm::BinaryOperator &operation);
  void translate128BitOperation(llvm::Instruction &operation);
  Register emitFloatComparison(llvm::CmpInst::Predicate predicate, ScalarType type, Register a, Register b);
  void translateComparison(llvm::CmpInst &comparison);
  void translateBitcast(llvm::CastInst &cast);
  void translateCast(llvm::CastInst &cast);
  void translateExtractOrInsert(llvm::Instruction &access, llvm::ArrayRef<unsigned> path);

  // Calls (Calls.cpp).
  llvm::SmallVector<Operand, 4> argumentsOf(llvm::CallBase &call, size_t first, size_t end);
  Register packVariadicArguments(llvm::CallBase &call, size_t first);
  void loadMultiPartResult(llvm::CallBase &call);
  void bindCallResult(llvm::CallBase &call, Operand result);
  void callDefinedOrIndirect(llvm::CallBase &call, llvm::Function *callee);
  bool needsResult(llvm::CallBase &call, llvm::StringRef function) const;
  void callPrintfOrScanf(llvm::CallBase &call, llvm::StringRef name, size_t first,
                         llvm::SmallVector<Operand, 4> arguments);
  bool callVerifierFunction(llvm::CallBase &call, llvm::StringRef name);
  bool callSanitizerCheck(llvm::CallBase &call, llvm::StringRef symbol);
  void emitExitStatusCheck(llvm::Value *status);
  void callExternal(llvm::CallBase &call, llvm::StringRef symbol);
  void translateInlineAssembly(llvm::CallBase &call);
  void translateCall(llvm::CallBase &call);

  // Exceptions (Exceptions.cpp).
  void emitCatchInstructions(llvm::CallBase &call);
  int64_t exceptionSelectorOf(llvm::Value *type);
  void translateLandingPad(llvm::LandingPadInst &pad);
  void translateResume(llvm::ResumeInst &resumption);
  void emitUnwindAfterThrow(llvm::CallBase &call);

  // Intrinsics (Intrinsics.cpp).
  void fillOrCopy(Code code, llvm::ArrayRef<Register> operands, bool mayOverlap = true);
  void translateVaStart(Register list);
  void translateNumericIntrinsic(llvm::IntrinsicInst &call);
  void callIntrinsic(llvm::IntrinsicInst &call);

  ProgramTranslator &translator;
  Program &program = translator.program;
  llvm::Function &source;
  const FunctionId id;
  const bool isUserCode;
  /// True for `main`, if the program ends when it returns.
  const bool returnEndsProgram;
  bytecode::Address startOfBlock = 0; ///< The address of the basic block that is being translated.
  CodeWriter writer;
  llvm::DenseMap<llvm::Value *, Registers> registersOfValue;
  llvm::DenseSet<llvm::Value *>
      partlyInitializedValues; ///< The values that hold bit fields, some of which may be uninitialized.
  llvm::MapVector<llvm::Value *, Local> locals;
  llvm::DenseMap<llvm::BasicBlock *, Label> labels;
  llvm::DenseMap<const char *, StmtId> statementBySourceStart; ///< Each statement, by the address of its source text.
  const llvm::DIScope *scope = nullptr;     ///< The latest debug scope seen in the current basic block.
  Register variadicArgumentsPointer = None; ///< Points to the variadic arguments.
};

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_FUNCTIONTRANSLATOR_H
