//===- FunctionTranslator.h - A function of LLVM to bytecode --------------===//
//
// The bitcode is not optimized, so each access of the source is still there. A local variable whose address is never
// taken becomes a register, and each other one an object for as long as Clang says that it lives.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_CLANG_FUNCTIONTRANSLATOR_H
#define TENON_LIB_C_CLANG_FUNCTIONTRANSLATOR_H

#include "CodeWriter.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/IR/IntrinsicInst.h"

namespace tenon::seq::bitcode {

/// It is null for what the compiler has made.
const llvm::DIGlobalVariable *debugInfoOf(const llvm::GlobalVariable &global);

class FunctionTranslator {
public:
  FunctionTranslator(ProgramTranslator &whole, llvm::Function &source);
  void run();

private:
  using Registers = llvm::SmallVector<Register, 2>;
  using Label = CodeWriter::Label;
  struct Local {
    VarId variable = None;
    Register in = None; ///< It holds the value if that needs no object, and else a pointer to the object.
    const llvm::DIType *type = nullptr;
    bool isInRegister = false;
    bool hasMarks = false; ///< Its life lies between two intrinsics, and is not that of the call.
    /// Clang marks no compound literal, and no variable that a jump may pass by. Such a one dies with this block.
    const llvm::DIScope *block = nullptr;
  };
  /// What a pointer leads to, as far as the declarations tell.
  struct Target {
    const llvm::DIType *type = nullptr;
    int64_t byte = 0;
  };

  // Values and control (FunctionTranslator.cpp).
  Parts partsOf(llvm::Type *type) const;
  ScalarType typeOf(const llvm::Value *value) const { return partsOf(value->getType()).front().type; }
  Register giveConstant(llvm::Constant *scalar);
  Registers registersOf(llvm::Value *value);
  Register registerOf(llvm::Value *value);
  Operand operandOf(llvm::Value *value) { return {registerOf(value), typeOf(value)}; }
  void define(llvm::Value *value, llvm::ArrayRef<Register> parts);
  void locate(const llvm::Instruction &instruction);
  void addParameters();
  void addClaim();
  void goTo(llvm::BasicBlock *from, llvm::BasicBlock *to, bool isLast);
  void branch(llvm::BranchInst &branch);
  void switchOn(llvm::SwitchInst &choice);
  void select(llvm::SelectInst &choice);
  void leave(llvm::ReturnInst &exit);
  void translate(llvm::Instruction &instruction);
  Register resultSlots();

  // Local variables (Locals.cpp).
  Local *localAt(llvm::Value *pointer);
  Local &addLocal(llvm::Value *storage, llvm::Type *type, llvm::Align alignment);
  VarId addTemporary(int64_t bytes);
  void addLocals();
  Register declare(VarId variable, int64_t bytes, llvm::ArrayRef<Register> count = {});
  void beginLife(const Local &local, llvm::AllocaInst &slot);
  void allocate(llvm::AllocaInst &slot);
  void markLife(llvm::IntrinsicInst &mark);
  void restoreStack(llvm::IntrinsicInst &restore);
  static bool liesIn(const llvm::DIScope *inner, const llvm::DIScope *block);
  void leaveScopes(const llvm::DIScope *from, const llvm::DIScope *to);
  bool isSlotOfResult(llvm::Value *pointer);
  void endArgument(llvm::CallBase &call);
  void endLaterMembers(llvm::CallBase &call);
  void endDestroyedObject();
  void releaseLocals();

  // Memory (Accesses.cpp).
  Target targetOf(llvm::Value *pointer);
  const llvm::DIType *declaredTypeAt(llvm::Value *pointer, llvm::Type *accessed);
  const llvm::DIType *declaredTypeOf(llvm::Value *value);
  bool mayExchangePadding(llvm::User *user);
  bool isOnlyCopied(llvm::LoadInst &load);
  bool isMissing(llvm::Value *pointer);
  void expectAlignment(llvm::Instruction &access, Register pointer);
  void beginAtomic(llvm::AtomicOrdering order);
  void noteOrder(Operand order);
  void load(llvm::LoadInst &load);
  Register noteType(llvm::StoreInst &store, Register pointer);
  void store(llvm::StoreInst &store);
  void compareBytes(Part part, Register a, Register b, Label ifDifferent);
  void compareAndExchange(llvm::AtomicCmpXchgInst &exchange);
  std::optional<Register> updated(llvm::AtomicRMWInst &update, Register old, Register given);
  void update(llvm::AtomicRMWInst &update);
  Register limitToRow(llvm::Value *text);
  bool isTakenAsBytes(llvm::Value *pointer);
  Register passPointer(llvm::CallBase &call, unsigned position);
  void checkIndex(llvm::GetElementPtrInst &path);
  void follow(llvm::GetElementPtrInst &path);

  // Operators (Operators.cpp).
  Register computeBits(llvm::BinaryOperator &operation, Op op, bool isUnsigned);
  std::optional<Register> computeMath(llvm::StringRef name, ScalarType type, llvm::ArrayRef<Register> operands);
  void compute(llvm::BinaryOperator &operation);
  void computeWide(llvm::Instruction &operation);
  Register compareReals(llvm::CmpInst::Predicate predicate, ScalarType type, Register a, Register b);
  void compare(llvm::CmpInst &comparison);
  void reinterpret(llvm::CastInst &cast);
  void convert(llvm::CastInst &cast);
  void accessElement(llvm::Instruction &access, llvm::ArrayRef<unsigned> path);

  // Calls (Calls.cpp).
  llvm::SmallVector<Operand, 4> argumentsOf(llvm::CallBase &call, size_t first, size_t end);
  Register passVariadic(llvm::CallBase &call, size_t first);
  void takeResults(llvm::CallBase &call);
  void takeResult(llvm::CallBase &call, Operand result);
  void callDefinition(llvm::CallBase &call, llvm::Function *callee);
  bool needsResult(llvm::CallBase &call, llvm::StringRef function) const;
  void callFormatted(llvm::CallBase &call, llvm::StringRef name, size_t first, llvm::SmallVector<Operand, 4> arguments);
  bool callVerifier(llvm::CallBase &call, llvm::StringRef name);
  bool callExpectation(llvm::CallBase &call, llvm::StringRef symbol);
  void checkStatus(llvm::Value *status);
  void callExternal(llvm::CallBase &call, llvm::StringRef symbol);
  void callAssembler(llvm::CallBase &call);
  void call(llvm::CallBase &call);

  // Exceptions (Exceptions.cpp).
  void addHandler(llvm::CallBase &call);
  int64_t selectorOf(llvm::Value *type);
  void land(llvm::LandingPadInst &pad);
  void resume(llvm::ResumeInst &resumption);
  void throwFrom(llvm::CallBase &call);

  // Intrinsics (Intrinsics.cpp).
  void fillOrCopy(Code code, llvm::ArrayRef<Register> operands, bool mayOverlap = true);
  void beginArguments(Register list);
  void callNumeric(llvm::IntrinsicInst &call);
  void callIntrinsic(llvm::IntrinsicInst &call);

  ProgramTranslator &whole;
  Program &program = whole.program;
  llvm::Function &source;
  const FunctionId id;
  const bool isOwn;
  /// It is `main`, and the program ends when it returns.
  const bool endsProgram;
  bytecode::Address startOfBlock = 0; ///< Of the block that is being translated.
  CodeWriter writer;
  llvm::DenseMap<llvm::Value *, Registers> values;
  llvm::DenseSet<llvm::Value *> partial; ///< These hold bit fields, of which some may have no value.
  llvm::MapVector<llvm::Value *, Local> locals;
  llvm::DenseMap<llvm::BasicBlock *, Label> labels;
  llvm::DenseMap<const char *, StmtId> statements; ///< By where they begin.
  const llvm::DIScope *scope = nullptr;            ///< Of the last instruction in this basic block that has one.
  Register variadic = None;                        ///< It points to the arguments behind the named ones.
};

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_FUNCTIONTRANSLATOR_H
