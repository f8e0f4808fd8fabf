//===- CodeWriter.h - Emitting the bytecode of one function ---------------===//

#ifndef TENON_LIB_C_CLANG_CODEWRITER_H
#define TENON_LIB_C_CLANG_CODEWRITER_H

#include "Parts.h"
#include "ProgramTranslator.h"

#include "tenon/C/Machine/LongDouble.h"
#include "tenon/C/Read/ThreadPrimitives.h"

namespace tenon::seq::bitcode {

using bytecode::Code;
using bytecode::Register;

/// A register, with the type of the value that it holds.
struct Operand {
  Register valueRegister = None;
  ScalarType type;
};

/// Appends the bytecode of one function. Only one CodeWriter may be active at a time.
class CodeWriter {
public:
  using Label = uint32_t;

  CodeWriter(ProgramTranslator &translator, FunctionId function);
  /// Resolves the labels of all jumps, and records the function's entry address and register count.
  void finish();

  Register newRegister() { return registerCount++; }
  Label newLabel();
  void placeLabel(Label label) { addressOfLabel[label] = nextAddress(); }
  bool isPlaced(Label label) const { return addressOfLabel[label] != None; }
  bytecode::Address nextAddress() const { return static_cast<bytecode::Address>(translator.code.instructions.size()); }

  /// Appends an instruction. Its `target` must be a Label, which finish() replaces with an address.
  void emit(bytecode::Instruction instruction);
  /// Appends an instruction, and returns a new register with its result.
  Register emitWithResult(bytecode::Instruction instruction);
  Register emitValue(bytecode::Value value);
  Register emitConstant(int64_t number) { return emitValue({number}); }
  void move(Register to, Register from) { emit({.destination = to, .operands = {from}}); }
  void jumpUnless(Register condition, Label target) {
    emit({.code = Code::Branch, .target = target, .operands = {condition}});
  }
  /// Emits an instruction that ends any run that reaches it as unsupported. `description` names the unsupported
  /// feature.
  void emitUnsupported(const llvm::Twine &description);

  /// Emits an operator, with wrapping arithmetic. The result is a truth value for a comparison, and otherwise has
  /// `type`.
  Register emitOperator(Op op, ScalarType type, llvm::ArrayRef<Register> operands);
  Register convert(Operand value, ScalarType to, bytecode::Narrowing narrowing = bytecode::Narrowing::Rounds);
  Register emitSelect(Register condition, Register ifTrue, Register ifFalse);
  /// Emits an unchecked pointer offset. The result may access its whole object, and need not lie within it.
  Register emitPointerOffset(Register pointer, int64_t bytes);
  /// Which of the loaded bytes must be initialized.
  enum class RequiredInitialization : uint8_t { All, Some, None };
  Register load(Register pointer, RegisterPart part, RequiredInitialization needs = RequiredInitialization::All);
  void store(Register pointer, RegisterPart part, Register value);
  Register emitThreadPrimitive(ThreadPrimitive which, bytecode::MemoryOrder order = bytecode::MemoryOrder::Sequential);

  /// Emits a call, converting the arguments to the parameter types. Extra arguments are dropped, and a missing one gets
  /// an unknown, platform-dependent value.
  Operand call(const LibraryLinker::Callee &callee, llvm::ArrayRef<Operand> arguments, bool isUsed);
  /// Emits a call of a library function, which must exist.
  Operand callLibrary(llvm::StringRef name, llvm::ArrayRef<Operand> arguments, bool isUsed = true);

  llvm::SMRange range;     ///< The source range of the instructions emitted next.
  StmtId statement = None; ///< The statement that the instructions emitted next belong to.

private:
  ProgramTranslator &translator;
  const FunctionId function;
  const bytecode::Address entryAddress;
  Register registerCount = 0;
  std::vector<bytecode::Address> addressOfLabel;
};

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_CODEWRITER_H
