//===- Machine.cpp - The interpreter loop, calls and returns --------------===//

#include "tenon/C/Machine/Machine.h"

#include "tenon/C/Read/ProgramEnds.h"
#include "tenon/C/Read/SequentialArithmetic.h"
#include "tenon/C/Read/ThreadPrimitives.h"

using namespace llvm;

namespace tenon::seq::bytecode {

Machine::Machine(const Program &program, CompilationPurpose purpose)
    : program(program), code(program.clangBytecode ? *program.clangBytecode : compile(program, purpose)),
      wasInstructionExecuted(code.instructions.size()) {}

Address Machine::innermostUserInstruction() const {
  for (Frame frame : reverse(frames))
    if (code.instructions[frame.instructionAddress].range.isValid())
      return frame.instructionAddress;
  return frames.back().instructionAddress;
}

void Machine::reportUndefinedBehavior(const char *what, const Twine &detail) {
  if (checksUndefined && !program.isWarningAllowed(Warning::UndefinedBehavior, currentSourceRange()))
    report(Fault::Undefined, what, detail);
}

void Machine::cutOffRun(Gap::Kind kind) {
  recordGap(kind);
  stop(StopReason::Gap);
}

void Machine::clearValueTables() {
  pieces.clear();
  bigIntegerByIndex.clear();
  indexOfBigInteger.clear();
}

Gap::Kind Machine::gapKindForNonNumber(Value value) const {
  if (value.kind == Kind::Pieces)
    for (const Piece &piece : pieces.piecesOf(value))
      if (piece.sourceValue.kind != Kind::Number)
        return gapKindForNonNumber(piece.sourceValue);
  if (value.kind == Kind::PlatformDependent)
    return static_cast<Gap::Kind>(value.bits);
  return value.kind == Kind::Thread || value.kind == Kind::SymmetricThreadId ? Gap::Kind::ThreadIdValueNeeded
                                                                             : Gap::Kind::AddressValueNeeded;
}

int64_t Machine::concretizeOperandToNumber(size_t position) {
  Value value = concretize(operand(position));
  switch (value.kind) {
  case Kind::Number:
    return value.bits;
  case Kind::BigInteger:
    return *bigIntegerByIndex[value.bits] < 0 ? INT64_MIN : INT64_MAX;
  default:
    cutOffRun(gapKindForNonNumber(value));
    return 0;
  }
}

int64_t Machine::operandAsThreadNumber(size_t position) {
  if (Value identity = operand(position); identity.kind == Kind::Thread)
    return identity.bits ? identity.bits : MaxLibraryThreads + 1;
  return operandAsNumber(position);
}

Machine::Frame Machine::newFrame(FunctionId function) {
  size_t first = frames.empty() ? 0 : frames.back().firstRegister + code.routines[instruction().function].registerCount;
  if (size_t needed = first + code.routines[function].registerCount; needed > registers.size()) {
    registers.resize(2 * needed);
    frameRegisters = frames.empty() ? nullptr : &registers[frames.back().firstRegister];
  }
  return {code.routines[function].entry, first};
}

/// Converts an argument of an indirect call. This happens at run time, since a function pointer's type omits its
/// parameters.
Value Machine::convertIndirectArgument(size_t position, ScalarType from, ScalarType to) {
  if (program.usesUnboundedIntegers && to.width > 1)
    return operand(position);
  bool keepsValue = from.isFloat == to.isFloat &&
                    (from.width == to.width ? from.isSigned == to.isSigned || to.width == 64
                                            : from.width < to.width && to.width > 1 && (to.isSigned || !from.isSigned));
  if (keepsValue || operand(position).kind == Kind::DroppedOutputValue)
    return operand(position);
  if (to.width == 1 && operand(position).isAddress())
    return {1};
  if (from.isFloat || to.isFloat)
    return computeFloating({Op::Convert, to}, from, operandAsNumber(position), 0);
  return {Program::normalize(to, operandAsNumber(position))};
}

/// Returns true if a function's result type is compatible with the one that an indirect call expects.
static bool isCompatibleResultType(ScalarType result, ScalarType expected) {
  if (result.isStruct || expected.isStruct)
    return result == expected;
  return result.width == expected.width && result.isFloat == expected.isFloat &&
         (result.width == 64 || result.isSigned == expected.isSigned);
}

void Machine::call(const Instruction &now) {
  bool isDirect = now.code == Code::Call;
  Value pointer = isDirect ? Value{now.constant, Kind::Function} : concretize(operand(0));
  if (pointer.kind == Kind::PlatformDependent || pointer.kind == Kind::Pieces)
    return cutOffRun(gapKindForNonNumber(pointer));
  if (pointer.kind != Kind::Function) {
    report(Fault::OutOfBounds, "call through an invalid pointer", "");
    return stop(StopReason::Fault);
  }
  auto callee = static_cast<FunctionId>(pointer.bits);
  Frame frame = newFrame(callee);
  if (isDirect) {
    for (size_t i = 0; i < now.operands.size(); ++i)
      registers[frame.firstRegister + i] = operand(i);
  } else {
    // Convert all arguments once before passing any. Converting a symbolic input makes it concrete, which also changes
    // other arguments that are copies of that input.
    ArrayRef<ScalarType> given = code.signatures[now.constant];
    ArrayRef<VarId> parameters = program.functions[callee].parameters;
    std::optional<ScalarType> result = program.functions[callee].resultType;
    // A struct result is passed as a hidden argument, so its type matters even if the result is unused.
    bool hasOtherResult =
        result && (!now.isResultUnused || result->isStruct) && !isCompatibleResultType(*result, now.type);
    // Extra arguments are allowed for a callee without parameters, and when the library calls a start routine or
    // handler.
    bool hasFewerParameters =
        !program.functions[now.function].isLibrary && !parameters.empty() && parameters.size() < given.size();
    // Check the parameter types only for code from Clang, which converts arguments according to the caller's
    // declaration.
    bool hasOtherParameters = program.clangBytecode && !program.functions[now.function].isLibrary &&
                              any_of(zip(given, parameters), [&](auto pair) {
                                return !std::get<0>(pair).passesUnchangedAs(program.variables[std::get<1>(pair)].type);
                              });
    if (hasOtherResult || hasFewerParameters || hasOtherParameters)
      reportUndefinedBehavior("invalid call",
                              "`" + Twine(program.functions[callee].name) + "` has another type than the call expects");
    for (bool passes : {false, true})
      for (auto [i, parameter] : enumerate(parameters)) {
        Value passed = i < given.size() ? convertIndirectArgument(i + 1, given[i], program.variables[parameter].type)
                                        : Value{0, Kind::Uninitialized};
        if (passes)
          registers[frame.firstRegister + i] = passed;
      }
  }
  if (tryEnterCall(callee, frame))
    frames.push_back(frame);
}

void Machine::leave(Value result) {
  const Function &callee = program.functions[runningInstruction->function];
  frames.pop_back();
  runningInstruction = &instruction();
  frameRegisters = &registers[frames.back().firstRegister];
  if (runningInstruction->isResultUnused) {
    if (runningInstruction->code == Code::CallIndirect &&
        (result.kind == Kind::Uninitialized || !callee.resultType ||
         !isCompatibleResultType(*callee.resultType, runningInstruction->type)))
      result = {static_cast<int64_t>(Gap::Kind::MissingOrMistypedResult), Kind::PlatformDependent};
  } else if (result.kind == Kind::Uninitialized) {
    reportUndefinedBehavior("missing return value", "`" + Twine(callee.name) + "` gives back no value");
  }
  if (result.kind == Kind::Uninitialized)
    result = {};
  finishInstruction(result);
}

Value Machine::typeCaughtByHandler(int64_t position) {
  for (Frame frame : reverse(drop_end(frames)))
    for (const Instruction *next = &code.instructions[frame.instructionAddress + 1]; next->code == Code::Catch; ++next)
      if (next->constant && position-- == 0)
        return next->constant < 0 ? Value() : Value::pointer(static_cast<ObjectId>(next->constant));
  report(Fault::Assertion, "uncaught exception", "");
  stop(StopReason::Fault);
  return {};
}

/// Unwinds the stack to the next exception handler. The library has already checked that one exists. Unwinding through
/// a library function is unsupported, since the library cannot clean up after a callback that throws.
void Machine::unwind() {
  auto handlerOf = [&](Frame frame) {
    const Instruction &next = code.instructions[frame.instructionAddress + 1];
    return next.code == Code::Catch ? &next : nullptr;
  };
  auto isInLibrary = [&](Frame frame) {
    return program.functions[code.instructions[frame.instructionAddress].function].isLibrary;
  };
  auto handling = std::find_if(frames.rbegin() + 1, frames.rend(), handlerOf);
  assert(handling != frames.rend() && "an exception is only thrown if something catches it");
  if (std::any_of(frames.rbegin(), handling, isInLibrary))
    return cutOffRun(Gap::Kind::UnsupportedLibraryUse);
  handling->instructionAddress = handlerOf(*handling)->target;
  frames.erase(handling.base(), frames.end());
  destroyLocalsAbove(frames.size());
}

void Machine::executeAssertOrAssume(const Instruction &now) {
  if (isConditionOperandTrue())
    return;
  if (now.code == Code::Assume)
    return stop(StopReason::Assumption);
  const Function &function = program.functions[now.function];
  report(Fault::Assertion, describeFailureOf(function.isLibrary ? function.name : ""), "");
  stop(StopReason::Fault);
}

Value Machine::readVariable(const Instruction &now) {
  if (now.isOnlyCopied)
    return operand(0);
  if (isUninitialized(operand(0))) {
    const Variable &variable = program.variables[now.constant];
    Value given = readUninitialized({}, now.type, variable.name.empty() ? "what is read" : "`" + variable.name + "`");
    frameRegisters[now.operands[0]] = given;
  }
  // A one-byte variable may hold a byte that was copied from another value, and is still in its memory representation.
  return now.type.width == 8 ? toRegisterValue(operand(0), now) : operand(0);
}

void Machine::finishInstruction(Value result) {
  if (runningInstruction->destination != None)
    frameRegisters[runningInstruction->destination] = result;
  ++frames.back().instructionAddress;
}

uint64_t Machine::run(uint64_t most) {
  uint64_t count = 0;
  while (!isRunOver && count < most)
    count += runWithinCall(most - count);
  return count;
}

/// Runs at least one instruction, and continues until the innermost frame changes.
inline uint64_t Machine::runWithinCall(uint64_t most) {
  Frame &frame = frames.back();
  frameRegisters = &registers[frame.firstRegister];
  const Instruction *instructions = code.instructions.data(), *next = instructions + frame.instructionAddress;
  for (uint64_t count = 1;; ++count) {
    const Instruction &now = *next;
    runningInstruction = &now;
    if (isInstructionHookOn && !beforeInstruction(now))
      return count;
    wasInstructionExecuted[frame.instructionAddress] = true;
    auto goOn = [&] {
      ++frame.instructionAddress;
      ++next;
    };
    auto give = [&](Value result) {
      frameRegisters[now.destination] = result;
      goOn();
    };
    auto jump = [&] {
      frame.instructionAddress = now.target;
      next = instructions + now.target;
    };
    switch (now.code) {
    case Code::Constant:
      give({now.constant});
      break;
    case Code::FunctionAddress:
      give({now.constant, Kind::Function});
      break;
    case Code::PlatformDependent:
      give({now.constant, Kind::PlatformDependent});
      break;
    case Code::ReadVariable:
      give(operand(0).kind <= Kind::Pointer && now.type.width != 8 ? operand(0) : readVariable(now));
      break;
    case Code::Move:
    case Code::WriteVariable:
      give(operand(0));
      break;
    case Code::Input:
      give(input(static_cast<InputId>(now.constant), now.type, 0));
      break;
    case Code::Compute:
      give(compute(now));
      break;
    case Code::BackJump:
      onBackJump();
      [[fallthrough]];
    case Code::Jump:
      jump();
      break;
    case Code::Branch:
      if (operand(0).kind == Kind::Number && !isInstructionHookOn ? operand(0).bits : isConditionOperandTrue())
        goOn();
      else
        jump();
      break;
    case Code::GlobalAddress:
      give(Value::pointer(static_cast<ObjectId>(now.constant) + 1));
      break;
    case Code::ThreadLocalAddress:
      give(threadLocalAddress(static_cast<VarId>(now.constant)));
      break;
    case Code::Offset:
      give(executeOffset(now));
      break;
    case Code::Member:
      give(executeMember(now));
      break;
    case Code::Cast:
      give(cast(now));
      break;
    case Code::CheckPointer:
      executeCheckPointer(now);
      goOn();
      break;
    case Code::CheckFunctionType:
      executeCheckFunctionType(now);
      goOn();
      break;
    case Code::PointerDifference:
      give(executePointerDifference(now));
      break;
    case Code::Load:
      give(load(operandAsPointer(0), now));
      break;
    case Code::Store:
      store(now);
      goOn();
      break;
    case Code::Fill:
    case Code::Copy:
      if (fillOrCopy(now))
        give(operand(0));
      break;
    case Code::FillWithInputs:
      fillWithInputs(operand(0), static_cast<VarId>(now.size), static_cast<InputId>(now.constant));
      goOn();
      break;
    case Code::FillWithArbitraryString:
      fillWithString(now);
      goOn();
      break;
    case Code::Declare:
      give(declareObject(now));
      break;
    case Code::Release:
      if (operand(0).isAddress())
        destroy(operand(0));
      goOn();
      break;
    case Code::Allocate:
      give(allocateBlock(now));
      break;
    case Code::Primitive:
      give(executePrimitive(now));
      break;
    case Code::MakeUninitialized:
    case Code::UnknownConstant:
    case Code::CountIteration:
    case Code::Thread:
      // A thread that has ended has no frames.
      if (Value result = executeInSubclass(now); !frames.empty())
        give(result);
      break;
    case Code::Call:
    case Code::CallIndirect:
      call(now);
      return count;
    case Code::Return:
      leave(operand(0));
      return count;
    case Code::Unwind:
      unwind();
      return count;
    case Code::Catch:
      goOn();
      break;
    case Code::Assume:
    case Code::Assert:
      executeAssertOrAssume(now);
      goOn();
      break;
    case Code::ExitIfOutermostCall:
    case Code::Exit:
      if (now.code == Code::Exit || frames.size() == 1)
        stop(StopReason::Exit);
      goOn();
      break;
    case Code::Unsupported:
      cutOffRun(now.constant ? Gap::Kind::Unmodeled : Gap::Kind::UnsupportedLibraryUse);
      break;
    }
    if (isRunOver || count == most)
      return count;
  }
}

} // namespace tenon::seq::bytecode
