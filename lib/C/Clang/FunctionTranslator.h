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
    Register in = None; ///< A register with the value if `isInRegister`, and otherwise with its address.
    const llvm::DIType *type = nullptr;
    bool isInRegister = false;
    bool hasLifetimeMarkers = false; ///< True if `llvm.lifetime` intrinsics, not the call, delimit the lifetime.
    /// The source block at whose end the local's lifetime ends. Set only if Clang emits no lifetime intrinsics for the local, as for a compound literal or a variable that a jump may bypass.
    const llvm::DIScope *block = nullptr;
  };
  /// Where a pointer points according to the source's declarations: a type, and a byte offset into it.
  struct Target {
    const llvm::DIType *type = nullptr;
    int64_t byte = 0;
  };

  // Values and control (FunctionTranslator.cpp).
  Parts partsOf(llvm::Type *type) const;
  ScalarType typeOf(const llvm::Value *value) const { return partsOf(value->getType()).front().type; }
  Register emitConstant(llvm::Constant *scalar);
  Registers registersOf(llvm::Value *value);
  Register registerOf(llvm::Value *value);
  Operand operandOf(llvm::Value *value) { return {registerOf(value), typeOf(value)}; }
  void define(llvm::Value *value, llvm::ArrayRef<Register> parts);
  void setSourceLocation(const llvm::Instruction &instruction);
  void addParameters();
  void addSvCompAssertion();
  void goTo(llvm::BasicBlock *from, llvm::BasicBlock *to, bool isLast);
  void branch(llvm::BranchInst &branch);
  void switchOn(llvm::SwitchInst &choice);
  void select(llvm::SelectInst &choice);
  void translateReturn(llvm::ReturnInst &exit);
  void translate(llvm::Instruction &instruction);
  Register resultSlots();

  // Local variables (Locals.cpp).
  Local *localAt(llvm::Value *pointer);
  Local &addLocal(llvm::Value *storage, llvm::Type *type, llvm::Align alignment);
  VarId addTemporary(int64_t bytes);
  void addLocals();
  Register declare(VarId variable, int64_t bytes, llvm::ArrayRef<Register> count = {});
  void beginLifetime(const Local &local, llvm::AllocaInst &slot);
  void allocate(llvm::AllocaInst &slot);
  void translateLifetimeMarker(llvm::IntrinsicInst &mark);
  void restoreStack(llvm::IntrinsicInst &restore);
  static bool isNestedIn(const llvm::DIScope *inner, const llvm::DIScope *block);
  void leaveScopes(const llvm::DIScope *from, const llvm::DIScope *to);
  bool isReturnSlot(llvm::Value *pointer);
  void endTemporaryLifetime(llvm::CallBase &call);
  void endLaterMembers(llvm::CallBase &call);
  void endDestroyedObject();
  void releaseLocals();

  // Memory (Accesses.cpp).
  Target targetOf(llvm::Value *pointer);
  const llvm::DIType *declaredTypeAt(llvm::Value *pointer, llvm::Type *accessed);
  const llvm::DIType *declaredTypeOf(llvm::Value *value);
  bool mayExchangePadding(llvm::User *user);
  bool isOnlyCopied(llvm::LoadInst &load);
  bool cutOffIfUndefined(llvm::Value *pointer);
  void expectAlignment(llvm::Instruction &access, Register pointer);
  void beginAtomic(llvm::AtomicOrdering order);
  void noteMemoryOrder(Operand order);
  void load(llvm::LoadInst &load);
  Register noteType(llvm::StoreInst &store, Register pointer);
  void store(llvm::StoreInst &store);
  void compareBytes(Part part, Register a, Register b, Label ifDifferent);
  void compareAndExchange(llvm::AtomicCmpXchgInst &exchange);
  std::optional<Register> computeUpdatedValue(llvm::AtomicRMWInst &update, Register old, Register given);
  void update(llvm::AtomicRMWInst &update);
  Register limitToRow(llvm::Value *text);
  bool isTakenAsBytes(llvm::Value *pointer);
  Register passPointer(llvm::CallBase &call, unsigned position);
  void checkIndex(llvm::GetElementPtrInst &path);
  void translateGep(llvm::GetElementPtrInst &path);

  // Operators (Operators.cpp).
  Register computeBits(llvm::BinaryOperator &operation, Op op, bool isUnsigned);
  std::optional<Register> computeMath(llvm::StringRef name, ScalarType type, llvm::ArrayRef<Register> operands);
  void compute(llvm::BinaryOperator &operation);
  void compute128Bit(llvm::Instruction &operation);
  Register compareReals(llvm::CmpInst::Predicate predicate, ScalarType type, Register a, Register b);
  void compare(llvm::CmpInst &comparison);
  void reinterpret(llvm::CastInst &cast);
  void convert(llvm::CastInst &cast);
  void accessElement(llvm::Instruction &access, llvm::ArrayRef<unsigned> path);

  // Calls (Calls.cpp).
  llvm::SmallVector<Operand, 4> argumentsOf(llvm::CallBase &call, size_t first, size_t end);
  Register passVariadic(llvm::CallBase &call, size_t first);
  void loadMultiPartResult(llvm::CallBase &call);
  void defineCallResult(llvm::CallBase &call, Operand result);
  void callDefinition(llvm::CallBase &call, llvm::Function *callee);
  bool needsResult(llvm::CallBase &call, llvm::StringRef function) const;
  void callFormatted(llvm::CallBase &call, llvm::StringRef name, size_t first, llvm::SmallVector<Operand, 4> arguments);
  bool callVerifierFunction(llvm::CallBase &call, llvm::StringRef name);
  bool callSanitizerCheck(llvm::CallBase &call, llvm::StringRef symbol);
  void checkStatus(llvm::Value *status);
  void callExternal(llvm::CallBase &call, llvm::StringRef symbol);
  void callAssembler(llvm::CallBase &call);
  void call(llvm::CallBase &call);

  // Exceptions (Exceptions.cpp).
  void addHandler(llvm::CallBase &call);
  int64_t selectorOf(llvm::Value *type);
  void translateLandingPad(llvm::LandingPadInst &pad);
  void resume(llvm::ResumeInst &resumption);
  void throwFrom(llvm::CallBase &call);

  // Intrinsics (Intrinsics.cpp).
  void fillOrCopy(Code code, llvm::ArrayRef<Register> operands, bool mayOverlap = true);
  void translateVaStart(Register list);
  void callNumeric(llvm::IntrinsicInst &call);
  void callIntrinsic(llvm::IntrinsicInst &call);

  ProgramTranslator &translator;
  Program &program = translator.program;
  llvm::Function &source;
  const FunctionId id;
  const bool isOwn;
  /// True for `main`, if the program ends when it returns.
  const bool endsProgram;
  bytecode::Address startOfBlock = 0; ///< The address of the basic block that is being translated.
  CodeWriter writer;
  llvm::DenseMap<llvm::Value *, Registers> values;
  llvm::DenseSet<llvm::Value *>
      partlyInitialized; ///< The values that hold bit fields, some of which may be uninitialized.
  llvm::MapVector<llvm::Value *, Local> locals;
  llvm::DenseMap<llvm::BasicBlock *, Label> labels;
  llvm::DenseMap<const char *, StmtId> statements; ///< Each statement, by the address of its source text.
  const llvm::DIScope *scope = nullptr; ///< The latest debug scope seen in the current basic block.
  Register variadic = None;             ///< Points to the variadic arguments.
};

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_FUNCTIONTRANSLATOR_H
