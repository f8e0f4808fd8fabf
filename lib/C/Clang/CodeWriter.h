//===- CodeWriter.h - The instructions of one function --------------------===//

#ifndef TENON_LIB_C_CLANG_CODEWRITER_H
#define TENON_LIB_C_CLANG_CODEWRITER_H

#include "Parts.h"
#include "ProgramTranslator.h"

#include "tenon/C/Machine/LongDouble.h"
#include "tenon/C/Read/ThreadPrimitives.h"

namespace tenon::seq::bitcode {

using bytecode::Code;
using bytecode::Register;

/// A register, with the type as which it holds its value.
struct Operand {
  Register in = None;
  ScalarType type;
};

/// Appends the bytecode of a function. Only one may be at work at a time.
class CodeWriter {
public:
  using Label = uint32_t;

  CodeWriter(ProgramTranslator &whole, FunctionId function);
  /// Gives the jumps their targets, and the function its routine.
  void finish();

  Register newRegister() { return registers++; }
  Label newLabel();
  void place(Label label) { labels[label] = here(); }
  bool isPlaced(Label label) const { return labels[label] != None; }
  bytecode::Address here() const { return static_cast<bytecode::Address>(whole.code.instructions.size()); }

  /// The target of the instruction is a label.
  void emit(bytecode::Instruction instruction);
  /// The same with a new register for the result.
  Register produce(bytecode::Instruction instruction);
  Register give(bytecode::Value value);
  Register constant(int64_t number) { return give({number}); }
  void move(Register to, Register from) { emit({.to = to, .from = {from}}); }
  void jumpUnless(Register condition, Label target) {
    emit({.code = Code::Branch, .target = target, .from = {condition}});
  }
  /// No run goes on from here, because what is described so is not modelled.
  void cutOff(const llvm::Twine &description);

  /// Arithmetic wraps around. A comparison gives a truth value, and all other operators the type of their operands.
  Register compute(Op op, ScalarType type, llvm::ArrayRef<Register> operands);
  Register convert(Operand value, ScalarType to, bytecode::Narrowing narrowing = bytecode::Narrowing::Rounds);
  Register choose(Register condition, Register ifTrue, Register ifFalse);
  /// The result may reach all of its object, and need not lie within it.
  Register moved(Register pointer, int64_t bytes);
  /// Which of the bytes that are loaded need a value.
  enum class Needs : uint8_t { All, Some, None };
  Register load(Register pointer, Part part, Needs needs = Needs::All);
  void store(Register pointer, Part part, Register value);
  Register primitive(ThreadPrimitive which, bytecode::MemoryOrder order = bytecode::MemoryOrder::Sequential);

  /// Converts the arguments to the types of the parameters. Further ones are left out, and missing ones are 0.
  Operand call(const LibraryLinker::Callee &callee, llvm::ArrayRef<Operand> arguments, bool isUsed);
  /// The library has to have this function.
  Operand callLibrary(llvm::StringRef name, llvm::ArrayRef<Operand> arguments, bool isUsed = true);

  llvm::SMRange range;     ///< Of the instructions that follow,
  StmtId statement = None; ///< and the statement that they are a part of.

private:
  ProgramTranslator &whole;
  const FunctionId function;
  const bytecode::Address first;
  Register registers = 0;
  std::vector<bytecode::Address> labels;
};

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_CODEWRITER_H
