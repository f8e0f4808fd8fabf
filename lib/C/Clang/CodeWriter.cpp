//===- CodeWriter.cpp - Emitting the bytecode of one function -------------===//

#include "CodeWriter.h"

#include "tenon/C/Machine/Gap.h"

using namespace llvm;

namespace tenon::seq::bitcode {

CodeWriter::CodeWriter(ProgramTranslator &translator, FunctionId function)
    : translator(translator), function(function), entryAddress(nextAddress()) {}

void CodeWriter::finish() {
  for (bytecode::Instruction &made : drop_begin(translator.code.instructions, entryAddress))
    if (made.target != None)
      made.target = addressOfLabel[made.target];
  translator.code.routines.resize(translator.program.functions.size());
  translator.code.routines[function] = {entryAddress, registerCount};
}

CodeWriter::Label CodeWriter::newLabel() {
  addressOfLabel.push_back(None);
  return static_cast<Label>(addressOfLabel.size() - 1);
}

void CodeWriter::emit(bytecode::Instruction instruction) {
  instruction.function = function;
  instruction.range = range;
  instruction.enclosingStatement = statement;
  translator.code.instructions.push_back(std::move(instruction));
}

Register CodeWriter::emitWithResult(bytecode::Instruction instruction) {
  Register result = instruction.destination = newRegister();
  emit(std::move(instruction));
  return result;
}

Register CodeWriter::emitValue(bytecode::Value value) {
  using Kind = bytecode::Value::Kind;
  if (value.kind == Kind::Pointer) {
    VarId variable = value.object() - 1;
    Code code = translator.program.variables[variable].isThreadLocal ? Code::ThreadLocalAddress : Code::GlobalAddress;
    return emitPointerOffset(emitWithResult({.code = code, .constant = variable}), value.offset());
  }
  Code code = value.kind == Kind::Number              ? Code::Constant
              : value.kind == Kind::Function          ? Code::FunctionAddress
              : value.kind == Kind::PlatformDependent ? Code::PlatformDependent
                                                      : Code::MakeUninitialized;
  return emitWithResult({.code = code, .constant = value.bits});
}

void CodeWriter::emitUnsupported(const Twine &description) {
  emit({.code = Code::Unsupported, .constant = translator.addUnsupportedFeature(description)});
}

Register CodeWriter::emitOperator(Op op, ScalarType type, ArrayRef<Register> operands) {
  bool isTest = op == Op::Not || (op >= Op::Less && op <= Op::NotEqual);
  return emitWithResult({.code = Code::Compute,
                         .op = op,
                         .overflowWraps = op >= Op::Negate && op <= Op::Multiply,
                         .operands = SmallVector<Register, 2>(operands),
                         .type = isTest ? ScalarType::truthValue() : type,
                         .operandType = type});
}

Register CodeWriter::convert(Operand value, ScalarType to, bytecode::Narrowing narrowing) {
  ScalarType from = value.type;
  bool keepsBits = !from.isFloat && !to.isFloat &&
                   (to.width == 64 || (from.width < to.width && (to.isSigned || !from.isSigned)) ||
                    (from.width == to.width && from.isSigned == to.isSigned));
  if (keepsBits || from == to)
    return value.valueRegister;
  return emitWithResult({.code = Code::Compute,
                         .op = Op::Convert,
                         .operands = {value.valueRegister},
                         .constant = static_cast<int64_t>(narrowing),
                         .type = to,
                         .operandType = from});
}

Register CodeWriter::emitSelect(Register condition, Register ifTrue, Register ifFalse) {
  Label end = newLabel();
  Register result = emitWithResult({.operands = {ifFalse}});
  jumpUnless(condition, end);
  move(result, ifTrue);
  placeLabel(end);
  return result;
}

Register CodeWriter::emitPointerOffset(Register pointer, int64_t bytes) {
  return bytes ? emitWithResult({.code = Code::Member, .operands = {pointer}, .constant = bytes}) : pointer;
}

Register CodeWriter::load(Register pointer, RegisterPart part, RequiredInitialization needs) {
  return emitWithResult({.code = Code::Load,
                         .isOnlyCopied = needs == RequiredInitialization::None,
                         .mayHavePadding = needs == RequiredInitialization::Some,
                         .operands = {emitPointerOffset(pointer, part.offset)},
                         .size = part.size(),
                         .type = part.type});
}

void CodeWriter::store(Register pointer, RegisterPart part, Register value) {
  emit({.code = Code::Store,
        .operands = {emitPointerOffset(pointer, part.offset), value},
        .size = part.size(),
        .type = part.type});
}

Register CodeWriter::emitThreadPrimitive(ThreadPrimitive which, bytecode::MemoryOrder order) {
  return emitWithResult({.code = Code::Thread, .order = order, .constant = static_cast<int64_t>(which)});
}

Operand CodeWriter::call(const LibraryLinker::Callee &callee, ArrayRef<Operand> arguments, bool isUsed) {
  bytecode::Instruction made{
      .code = Code::Call, .isResultUnused = !isUsed || !callee.resultType, .constant = callee.id};
  // An omitted argument gets a platform-dependent value, like the stale contents of a register.
  for (auto [i, type] : enumerate(callee.parameterTypes))
    made.operands.push_back(i < arguments.size()
                                ? convert(arguments[i], type, bytecode::Narrowing::Exact)
                                : emitWithResult({.code = Code::PlatformDependent,
                                                  .constant = static_cast<int64_t>(Gap::Kind::UnsupportedLibraryUse)}));
  return {emitWithResult(std::move(made)), callee.resultType.value_or(ScalarType::integer())};
}

Operand CodeWriter::callLibrary(StringRef name, ArrayRef<Operand> arguments, bool isUsed) {
  std::optional<LibraryLinker::Callee> callee = translator.library.linkFunction(name, isUsed);
  assert(callee && "the translator asks only for functions that the library has");
  return call(*callee, arguments, isUsed);
}

} // namespace tenon::seq::bitcode
