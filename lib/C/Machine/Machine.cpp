//===- Machine.cpp - The interpreter loop, calls and returns --------------===//

#include "tenon/C/Machine/Machine.h"

#include "tenon/C/Read/ProgramEnds.h"
#include "tenon/C/Read/SequentialArithmetic.h"
#include "tenon/C/Read/ThreadPrimitives.h"

using namespace llvm;

namespace tenon::seq::bytecode {

Machine::Machine(const Program &program, Purpose purpose)
    : program(program), code(program.clangBytecode ? *program.clangBytecode : compile(program, purpose)),
      visited(code.instructions.size()) {}

Address Machine::site() const {
  for (Frame frame : reverse(frames))
    if (code.instructions[frame.at].range.isValid())
      return frame.at;
  return frames.back().at;
}

void Machine::undefined(const char *what, const Twine &detail) {
  if (checksUndefined && !program.allows(Warning::UndefinedBehavior, where()))
    report(Fault::Undefined, what, detail);
}

void Machine::cut(Gap::Kind kind) {
  noteGap(kind);
  stop(Stop::Gap);
}

void Machine::clearValueTables() {
  pieces.clear();
  bigNumberList.clear();
  bigNumbers.clear();
}

Gap::Kind Machine::gapOfNonNumber(Value value) const {
  if (value.kind == Kind::Pieces)
    for (const Piece &piece : pieces.of(value))
      if (piece.whole.kind != Kind::Number)
        return gapOfNonNumber(piece.whole);
  if (value.kind == Kind::PlatformDependent)
    return static_cast<Gap::Kind>(value.bits);
  return value.kind == Kind::Thread || value.kind == Kind::Handle ? Gap::Kind::Identity : Gap::Kind::Address;
}

int64_t Machine::asNumber(size_t position) {
  Value value = decide(operand(position));
  switch (value.kind) {
  case Kind::Number:
    return value.bits;
  case Kind::Big:
    return *bigNumberList[value.bits] < 0 ? INT64_MIN : INT64_MAX;
  default:
    cut(gapOfNonNumber(value));
    return 0;
  }
}

int64_t Machine::threadNumberAt(size_t position) {
  if (Value identity = operand(position); identity.kind == Kind::Thread)
    return identity.bits ? identity.bits : MostThreads + 1;
  return number(position);
}

Machine::Frame Machine::newFrame(FunctionId function) {
  size_t first = frames.empty() ? 0 : frames.back().base + code.routines[instruction().function].registers;
  if (size_t needed = first + code.routines[function].registers; needed > registers.size()) {
    registers.resize(2 * needed);
    own = frames.empty() ? nullptr : &registers[frames.back().base];
  }
  return {code.routines[function].entry, first};
}

/// Converts an argument of an indirect call. This happens at run time, since a function pointer's type omits its
/// parameters.
Value Machine::convertIndirectArgument(size_t position, ScalarType from, ScalarType to) {
  if (program.isMath && to.width > 1)
    return operand(position);
  bool keepsValue = from.isFloat == to.isFloat &&
                    (from.width == to.width ? from.isSigned == to.isSigned || to.width == 64
                                            : from.width < to.width && to.width > 1 && (to.isSigned || !from.isSigned));
  if (keepsValue || operand(position).kind == Kind::Forgotten)
    return operand(position);
  if (to.width == 1 && operand(position).isAddress())
    return {1};
  if (from.isFloat || to.isFloat)
    return computeFloating({Op::Convert, to}, from, number(position), 0);
  return {Program::normalize(to, number(position))};
}

/// Returns true if a function's result type is compatible with the one that an indirect call expects.
static bool fitsCall(ScalarType result, ScalarType expected) {
  if (result.isStruct || expected.isStruct)
    return result == expected;
  return result.width == expected.width && result.isFloat == expected.isFloat &&
         (result.width == 64 || result.isSigned == expected.isSigned);
}

void Machine::call(const Instruction &now) {
  bool isDirect = now.code == Code::Call;
  Value pointer = isDirect ? Value{now.constant, Kind::Function} : decide(operand(0));
  if (pointer.kind == Kind::PlatformDependent || pointer.kind == Kind::Pieces)
    return cut(gapOfNonNumber(pointer));
  if (pointer.kind != Kind::Function) {
    report(Fault::OutOfBounds, "call through an invalid pointer", "");
    return stop(Stop::Fault);
  }
  auto callee = static_cast<FunctionId>(pointer.bits);
  Frame frame = newFrame(callee);
  if (isDirect) {
    for (size_t i = 0; i < now.from.size(); ++i)
      registers[frame.base + i] = operand(i);
  } else {
    // Convert all arguments once before passing any. Converting a symbolic input makes it concrete, which also changes other arguments that are copies of that input.
    ArrayRef<ScalarType> given = code.signatures[now.constant];
    ArrayRef<VarId> parameters = program.functions[callee].parameters;
    std::optional<ScalarType> result = program.functions[callee].result;
    // A struct result is passed as a hidden argument, so its type matters even if the result is unused.
    bool hasOtherResult = result && (!now.isDiscarded || result->isStruct) && !fitsCall(*result, now.type);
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
      undefined("invalid call",
                "`" + Twine(program.functions[callee].name) + "` has another type than the call expects");
    for (bool passes : {false, true})
      for (auto [i, parameter] : enumerate(parameters)) {
        Value passed = i < given.size() ? convertIndirectArgument(i + 1, given[i], program.variables[parameter].type)
                                        : Value{0, Kind::Unset};
        if (passes)
          registers[frame.base + i] = passed;
      }
  }
  if (enter(callee, frame))
    frames.push_back(frame);
}

void Machine::leave(Value result) {
  const Function &callee = program.functions[running->function];
  frames.pop_back();
  running = &instruction();
  own = &registers[frames.back().base];
  if (running->isDiscarded) {
    if (running->code == Code::CallThrough &&
        (result.kind == Kind::Unset || !callee.result || !fitsCall(*callee.result, running->type)))
      result = {static_cast<int64_t>(Gap::Kind::Result), Kind::PlatformDependent};
  } else if (result.kind == Kind::Unset) {
    undefined("missing return value", "`" + Twine(callee.name) + "` gives back no value");
  }
  if (result.kind == Kind::Unset)
    result = {};
  finish(result);
}

Value Machine::handledType(int64_t position) {
  for (Frame frame : reverse(drop_end(frames)))
    for (const Instruction *next = &code.instructions[frame.at + 1]; next->code == Code::Catch; ++next)
      if (next->constant && position-- == 0)
        return next->constant < 0 ? Value() : Value::pointer(static_cast<ObjectId>(next->constant));
  report(Fault::Assertion, "uncaught exception", "");
  stop(Stop::Fault);
  return {};
}

/// Unwinds the stack to the next exception handler. The library has already checked that one exists. Unwinding through a library function is unsupported, since the library cannot clean up after a callback that throws.
void Machine::unwind() {
  auto handlerOf = [&](Frame frame) {
    const Instruction &next = code.instructions[frame.at + 1];
    return next.code == Code::Catch ? &next : nullptr;
  };
  auto isInLibrary = [&](Frame frame) { return program.functions[code.instructions[frame.at].function].isLibrary; };
  auto handling = std::find_if(frames.rbegin() + 1, frames.rend(), handlerOf);
  assert(handling != frames.rend() && "an exception is only thrown if something catches it");
  if (std::any_of(frames.rbegin(), handling, isInLibrary))
    return cut(Gap::Kind::Library);
  handling->at = handlerOf(*handling)->target;
  frames.erase(handling.base(), frames.end());
  destroyLocalsAbove(frames.size());
}

void Machine::executeAssertOrAssume(const Instruction &now) {
  if (isTrue())
    return;
  if (now.code == Code::Assume)
    return stop(Stop::Assumption);
  const Function &function = program.functions[now.function];
  report(Fault::Assertion, describeFailureOf(function.isLibrary ? function.name : ""), "");
  stop(Stop::Fault);
}

Value Machine::readVariable(const Instruction &now) {
  if (now.isCopied)
    return operand(0);
  if (isUninitialized(operand(0))) {
    const Variable &variable = program.variables[now.constant];
    Value given = readUninitialized({}, now.type, variable.name.empty() ? "what is read" : "`" + variable.name + "`");
    own[now.from[0]] = given;
  }
  // A one-byte variable may hold a byte that was copied from another value, and is still in its memory representation.
  return now.type.width == 8 ? toRegisterValue(operand(0), now) : operand(0);
}

void Machine::finish(Value result) {
  if (running->to != None)
    own[running->to] = result;
  ++frames.back().at;
}

uint64_t Machine::run(uint64_t most) {
  uint64_t count = 0;
  while (!isOver && count < most)
    count += runWithinCall(most - count);
  return count;
}

/// Runs at least one instruction, and continues until the innermost frame changes.
inline uint64_t Machine::runWithinCall(uint64_t most) {
  Frame &frame = frames.back();
  own = &registers[frame.base];
  const Instruction *instructions = code.instructions.data(), *next = instructions + frame.at;
  for (uint64_t count = 1;; ++count) {
    const Instruction &now = *next;
    running = &now;
    if (callsWatchHook && !watch(now))
      return count;
    visited[frame.at] = true;
    auto goOn = [&] {
      ++frame.at;
      ++next;
    };
    auto give = [&](Value result) {
      own[now.to] = result;
      goOn();
    };
    auto jump = [&] {
      frame.at = now.target;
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
    case Code::Read:
      give(operand(0).kind <= Kind::Pointer && now.type.width != 8 ? operand(0) : readVariable(now));
      break;
    case Code::Move:
    case Code::Write:
      give(operand(0));
      break;
    case Code::Input:
      give(input(static_cast<InputId>(now.constant), now.type, 0));
      break;
    case Code::Compute:
      give(compute(now));
      break;
    case Code::BackJump:
      repeat();
      [[fallthrough]];
    case Code::Jump:
      jump();
      break;
    case Code::Branch:
      if (operand(0).kind == Kind::Number && !callsWatchHook ? operand(0).bits : isTrue())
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
      give(offset(now));
      break;
    case Code::Member:
      give(member(now));
      break;
    case Code::Cast:
      give(cast(now));
      break;
    case Code::ExpectObject:
      expectObject(now);
      goOn();
      break;
    case Code::ExpectFunction:
      expectFunction(now);
      goOn();
      break;
    case Code::Distance:
      give(distance(now));
      break;
    case Code::Load:
      give(load(pointerAt(0), now));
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
    case Code::Arbitrary:
      fillWithInputs(operand(0), static_cast<VarId>(now.size), static_cast<InputId>(now.constant));
      goOn();
      break;
    case Code::AnyString:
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
      give(primitive(now));
      break;
    case Code::Forget:
    case Code::Unknown:
    case Code::Count:
    case Code::Thread:
      // A thread that has ended has no frames.
      if (Value result = perform(now); !frames.empty())
        give(result);
      break;
    case Code::Call:
    case Code::CallThrough:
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
    case Code::LeaveEntry:
    case Code::Exit:
      if (now.code == Code::Exit || frames.size() == 1)
        stop(Stop::Exit);
      goOn();
      break;
    case Code::Unsupported:
      cut(now.constant ? Gap::Kind::Unmodeled : Gap::Kind::Library);
      break;
    }
    if (isOver || count == most)
      return count;
  }
}

} // namespace tenon::seq::bytecode
