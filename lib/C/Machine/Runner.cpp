//===- Runner.cpp - One run of a C program --------------------------------===//

#include "tenon/C/Machine/Runner.h"

#include "FlatMemory.h"

#include "tenon/C/Read/SequentialArithmetic.h"
#include "tenon/C/Read/ThreadPrimitives.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;
using namespace tenon::seq::bytecode;

namespace tenon::seq {

class Runner::SingleRun final : public Machine {
public:
  SingleRun(const Program &program, const Budget &budget)
      : Machine(program, CompilationPurpose::Run), budget(budget),
        memory(program, code, pieces, budget, [this] { endRunOutOfMemory(); }),
        originalInstructionCount(code.instructions.size()), originalRoutines(code.routines), originalStart(code.start) {
  }

  Outcome runFromStart(const InputValues &values, const RunOptions &runOptions, const Substitution &mutants,
                       ArrayRef<Number> unknownValues, RunObserver *runObserver);
  Number valueOfGlobalElement(VarId variable, int64_t cell);

private:
  void applyMutants(const Substitution &mutants);
  void endRun(Outcome::Kind kind, const char *what = "", const Twine &detail = "");
  void endRunOutOfMemory();
  void chargeStepsForBytes(int64_t bytes);
  Value create(ObjectInfo facts, int byte);
  /// Returns the fill byte for new memory: 0 in a test run that ignores uninitialized reads, and otherwise the marker
  /// for uninitialized bytes.
  int fillByteForNewMemory() const { return options.checkUnset || !options.input ? FlatMemory::UninitializedByte : 0; }
  InputId inputOfDeclaration(const Instruction &now) const;
  Value fromNumber(const Number &given, ScalarType type);
  Value standardInputPointer();
  Value executeThreadPrimitive(const Instruction &now);
  void reportStoreToObserver(Value pointer);

  ObjectInfo objectInfoOf(Value pointer, bool) override { return memory.objectInfoOf(pointer.object()); }
  int64_t alignmentOf(Value pointer) override {
    ObjectInfo facts = memory.objectInfoOf(pointer.object());
    return facts.variable == None ? facts.alignment : code.storage[facts.variable].alignment;
  }
  Value read(Value pointer, unsigned size) override { return memory.read(pointer, size); }
  void write(Value pointer, unsigned size, Value value) override;
  bool fill(Value to, int64_t byte, int64_t count) override;
  bool copy(Value to, Value from, int64_t count) override;
  Value declare(const Instruction &now, int64_t bytes) override;
  Value allocate(TypeId element, int64_t bytes, bool hasZeros, int64_t alignment, int64_t) override {
    return create({bytes, None, element, alignment}, hasZeros ? 0 : fillByteForNewMemory());
  }
  void destroy(Value pointer) override;
  Value readUninitialized(Value, ScalarType, const std::string &name) override {
    endRun(Outcome::Kind::Undefined, "uninitialized read", name + " has no value");
    return {};
  }
  bool isAddressReused(Value, Value) override {
    recordGap(Gap::Kind::AddressValueNeeded);
    return false;
  }
  bool hasLowerAddress(ObjectId a, ObjectId b) override {
    recordGap(Gap::Kind::AddressValueNeeded);
    return a < b;
  }
  /// Records that the run depends on the platform. Also stops a test run, since a test must not pass because of
  /// platform-dependent behavior.
  void recordGap(Gap::Kind kind) override {
    lastGap = {kind, currentSourceRange()};
    if (options.input)
      stop(StopReason::Gap);
  }
  Value input(InputId id, ScalarType type, uint64_t element) override;
  Value executeInSubclass(const Instruction &now) override;
  bool tryEnterCall(FunctionId callee, const Frame &frame) override;
  bool beforeInstruction(const Instruction &now) override;
  void report(Fault fault, const char *what, const Twine &detail) override;
  void stop(StopReason why) override;

  const Budget &budget;
  FlatMemory memory;
  const size_t originalInstructionCount;
  const std::vector<Bytecode::Routine> originalRoutines;
  const Address originalStart;
  Substitution compiledMutants;
  const InputValues *inputs = nullptr;
  std::vector<size_t> readCountOfInput; ///< The number of values read so far from each input.
  RunOptions options;
  ArrayRef<Number> unknownConstantValues;
  RunObserver *observer = nullptr;
  Value standardInputBuffer;
  int64_t localBytes = 0;
  uint64_t steps = 0;
  std::optional<Gap> lastGap;
  Outcome outcome;
};

void Runner::SingleRun::applyMutants(const Substitution &mutants) {
  if (mutants == compiledMutants)
    return;
  compiledMutants = mutants;
  code.instructions.resize(originalInstructionCount);
  code.routines = originalRoutines;
  code.start = originalStart;
  for (FunctionId function = 0; function < program.functions.size(); ++function) {
    auto isWithin = [&](ExprId site) {
      UnitId unit = program.expr(site).repairUnit;
      return unit == None || program.repairUnits[unit].function == function;
    };
    if (any_of(make_first_range(mutants), isWithin))
      recompile(code, program, function, mutants);
  }
  wasInstructionExecuted.resize(code.instructions.size());
}

Outcome Runner::SingleRun::runFromStart(const InputValues &values, const RunOptions &runOptions,
                                        const Substitution &mutants, ArrayRef<Number> unknownValues,
                                        RunObserver *runObserver) {
  applyMutants(mutants);
  memory.reset();
  clearValueTables();
  inputs = &values;
  readCountOfInput.assign(program.inputs.size(), 0);
  options = runOptions;
  options.checkUnset |= options.checkUndefined;
  checksUndefined = options.checkUndefined;
  checksBounds = options.checkBounds || options.checkUndefined;
  unknownConstantValues = unknownValues;
  observer = runObserver;
  isInstructionHookOn = observer != nullptr;
  isRunOver = false;
  standardInputBuffer = {};
  localBytes = 0;
  steps = 0;
  lastGap.reset();
  outcome = {};
  frames.clear();
  frames.push_back({code.start, newFrame(program.entry).firstRegister});
  // Zero the entry function's registers, since nothing may initialize its parameters.
  std::fill_n(registers.begin(), code.routines[program.entry].registerCount, Value());
  if (observer)
    observer->entered(None, program.entry);
  while (!isRunOver) {
    uint64_t count = run(std::min(tuning::CInstructionsPerLimitCheck, options.maxSteps + 1 - steps));
    steps += count;
    chargeStepsForBytes(0);
    // Check the memory budget here too, since registers, big numbers and observers also use memory.
    if (!isRunOver && !budget.allows(0))
      endRunOutOfMemory();
  }
  if (outcome.lacksMemory)
    memory.reset(); // Free the memory, since the caller continues within the same budget.
  outcome.steps = steps;
  outcome.gap = lastGap;
  return outcome;
}

Number Runner::SingleRun::valueOfGlobalElement(VarId id, int64_t cell) {
  const Variable &variable = program.variables[id];
  if (cell >= variable.sizeInCells())
    return Number(0);
  ScalarType type = program.cellType(variable, cell);
  int64_t byte = variable.isAggregate ? program.byteOfCell(variable.aggregateType, cell) : cell * type.bytes();
  if (type.isTruthValue())
    return Number(0);
  Value held =
      load(Value::pointer(id + 1, byte),
           {.code = Code::Load, .isOnlyCopied = true, .size = std::min(type.bytes(), MaxValueBytes), .type = type});
  return held.isAddress() ? Number(held.offset()) : integerOf(held, type);
}

//===-- Ends ---------------------------------------------------------------===//

/// Ends the run. A fault inside the library is attributed to the user's call, since the library has no source to show.
void Runner::SingleRun::endRun(Outcome::Kind kind, const char *what, const Twine &detail) {
  if (std::exchange(isRunOver, true))
    return;
  outcome = {kind, None, None, what, detail.str()};
  if (kind == Outcome::Kind::Finished || kind == Outcome::Kind::StepsExhausted)
    return;
  outcome.statement = instruction().statement;
  outcome.expr = code.instructions[innermostUserInstruction()].expr;
}

void Runner::SingleRun::report(Fault fault, const char *what, const Twine &detail) {
  if (fault == Fault::Assertion)
    endRun(Outcome::Kind::AssertionFailed, what);
  else
    endRun(fault == Fault::OutOfBounds ? Outcome::Kind::OutOfBounds : Outcome::Kind::Undefined, what, detail);
}

void Runner::SingleRun::stop(StopReason why) {
  endRun(why == StopReason::Exit         ? Outcome::Kind::Finished
         : why == StopReason::Assumption ? Outcome::Kind::AssumptionFailed
                                         : Outcome::Kind::BoundReached);
}

void Runner::SingleRun::endRunOutOfMemory() {
  if (isRunOver)
    return;
  endRun(Outcome::Kind::StepsExhausted);
  outcome.lacksMemory = true;
}

void Runner::SingleRun::chargeStepsForBytes(int64_t bytes) {
  steps += static_cast<uint64_t>(bytes) / MaxValueBytes;
  if (steps > options.maxSteps || memory.isExhausted())
    endRun(Outcome::Kind::StepsExhausted);
}

//===-- Memory -------------------------------------------------------------===//

Value Runner::SingleRun::create(ObjectInfo facts, int byte) {
  Value pointer = memory.create(facts, byte);
  chargeStepsForBytes(0);
  return pointer;
}

void Runner::SingleRun::write(Value pointer, unsigned size, Value value) {
  if (isRunOver)
    return;
  memory.write(pointer, size, value);
  if (observer && runningInstruction->code == Code::Store)
    reportStoreToObserver(pointer);
}

bool Runner::SingleRun::fill(Value to, int64_t byte, int64_t count) {
  chargeStepsForBytes(count == objectInfoOf(to, false).bytes ? 0 : count);
  if (!isRunOver && count)
    memory.fill(to, static_cast<int>(byte), count);
  chargeStepsForBytes(0); // The fill may have hit the memory limit partway.
  return true;
}

bool Runner::SingleRun::copy(Value to, Value from, int64_t count) {
  chargeStepsForBytes(count);
  if (!isRunOver && count)
    memory.copy(to, from, count);
  return true;
}

/// If uninitialized reads are not errors, returns the input that supplies the arbitrary value of a variable declared
/// without an initializer. Otherwise returns None.
InputId Runner::SingleRun::inputOfDeclaration(const Instruction &now) const {
  return options.checkUnset || now.statement == None ? None : program.stmt(now.statement).input;
}

Value Runner::SingleRun::declare(const Instruction &now, int64_t bytes) {
  auto variable = static_cast<VarId>(now.constant);
  InputId source = inputOfDeclaration(now);
  Value pointer =
      create({bytes, variable, program.variables[variable].aggregateType}, source != None ? 0 : fillByteForNewMemory());
  localBytes += bytes;
  if (source != None && (!options.input || source < inputs->size()))
    fillWithInputs(pointer, variable, source);
  return pointer;
}

void Runner::SingleRun::destroy(Value pointer) {
  if (ObjectInfo facts = memory.objectInfoOf(pointer.object()); facts.variable != None)
    localBytes -= facts.bytes;
  memory.destroy(pointer.object());
}

Value Runner::SingleRun::standardInputPointer() {
  if (!options.input || standardInputBuffer.isAddress())
    return standardInputBuffer;
  standardInputBuffer = create({std::ssize(*options.input) + 1}, 0);
  for (auto [i, letter] : enumerate(*options.input))
    memory.write(standardInputBuffer.movedBy(static_cast<int64_t>(i)), 1, {static_cast<signed char>(letter)});
  return standardInputBuffer;
}

//===-- Inputs and control -------------------------------------------------===//

Value Runner::SingleRun::fromNumber(const Number &given, ScalarType type) {
  if (program.usesUnboundedIntegers)
    return valueOf(MathArithmetic::normalize(type, given));
  return {Program::normalize(type, WordArithmetic::fromNumber(given))};
}

Value Runner::SingleRun::input(InputId id, ScalarType type, uint64_t element) {
  size_t position = readCountOfInput[id]++;
  Value value;
  if (id < inputs->size() && position < (*inputs)[id].size()) {
    Number given = (*inputs)[id][position];
    if (std::optional<int64_t> most = program.inputs[id].maxValue)
      given = abs(given) % (*most + 1);
    value = fromNumber(given, type);
  } else if (options.input && program.inputs[id].maxValue) {
    recordGap(Gap::Kind::InputValuesSkipped);
  }
  if (observer)
    observer->took(id, element, integerOf(value, type));
  return value;
}

/// Executes a thread primitive in a single-threaded run, which can still use locks, atomics and clocks.
Value Runner::SingleRun::executeThreadPrimitive(const Instruction &now) {
  switch (static_cast<ThreadPrimitive>(now.constant)) {
  case ThreadPrimitive::BeginAtomic:
  case ThreadPrimitive::EndAtomic:
  case ThreadPrimitive::Pause:
  case ThreadPrimitive::RecordLockOperation:
  case ThreadPrimitive::Wake:
  case ThreadPrimitive::HasSleepers:
  case ThreadPrimitive::Defer:
    return {};
  case ThreadPrimitive::Await:
    if (!isConditionOperandTrue())
      cutOffRun(Gap::Kind::UnsupportedLibraryUse);
    return {};
  case ThreadPrimitive::Self:
    return {1, Kind::Thread};
  case ThreadPrimitive::NumberOfId:
    return {operandAsThreadNumber(0)};
  case ThreadPrimitive::IsHeld:
    return {checkAccess(operand(0), sizeof(int32_t), /*isWrite=*/false) &&
            read(operand(0), sizeof(int32_t)).kind == Kind::Thread};
  case ThreadPrimitive::AttemptFails:
    return operand(0);
  case ThreadPrimitive::SpuriousChoice:
  case ThreadPrimitive::ArbitraryUpTo:
    recordGap(Gap::Kind::InputValuesSkipped);
    return {};
  case ThreadPrimitive::Clock:
    return {static_cast<int64_t>(Gap::Kind::ClockValueNeeded), Kind::PlatformDependent};
  case ThreadPrimitive::CheckLifetime:
    checkLockLifetime();
    return {};
  case ThreadPrimitive::ReportMisuse:
    reportInvalidLibraryCall();
    return {};
  default:
    cutOffRun(Gap::Kind::UnsupportedLibraryUse);
    return {};
  }
}

Value Runner::SingleRun::executeInSubclass(const Instruction &now) {
  switch (now.code) {
  case Code::CountIteration:
    if (int64_t entered = operand(0).bits;
        options.bound != NoBound && entered >= options.bound && entered >= options.rounds.lookup(now.statement))
      endRun(Outcome::Kind::BoundReached);
    return {operand(0).bits + 1};
  case Code::MakeUninitialized: {
    if (options.checkUnset || now.statement == None)
      return {0, Kind::Uninitialized};
    InputId source = inputOfDeclaration(now);
    if (source == None || (options.input && source >= inputs->size()))
      return {};
    ScalarType type = program.variables[now.constant].type;
    Value given = input(source, type, 0);
    return type.isPointer() ? Value() : given;
  }
  case Code::UnknownConstant:
    return now.constant < std::ssize(unknownConstantValues) ? fromNumber(unknownConstantValues[now.constant], now.type)
                                                            : Value();
  case Code::Thread:
    return executeThreadPrimitive(now);
  default:
    if (static_cast<Primitive>(now.constant) == Primitive::TestInput)
      return standardInputPointer();
    if (static_cast<Primitive>(now.constant) == Primitive::MayReuseFreedBlocks)
      return {};
    if (auto letter = static_cast<char>(operandAsNumber(0)); !isRunOver && options.output && !options.output(letter))
      endRun(Outcome::Kind::WrongOutput, "wrong output");
    return {};
  }
}

/// Checks a call against the recursion bound and the stack size, so that only runaway recursion counts as a stack
/// overflow. An unoptimized frame with an argument takes at least 32 bytes. A shallow call stack never counts as an
/// overflow, however large its arrays are.
bool Runner::SingleRun::tryEnterCall(FunctionId callee, const Frame &frame) {
  constexpr size_t MinFrameBytes = 32;
  auto isOfCallee = [&](const Frame &open) { return code.instructions[open.instructionAddress].function == callee; };
  if (frames.size() > options.bound && static_cast<size_t>(count_if(frames, isOfCallee)) > options.bound)
    endRun(Outcome::Kind::BoundReached);
  if (frames.size() > tuning::CCallDepthBeforeStackCheck &&
      frames.size() * MinFrameBytes + static_cast<size_t>(localBytes) > size_t(DefaultStackSize))
    endRun(Outcome::Kind::StackOverflow);
  if (isRunOver || !observer)
    return !isRunOver;
  observer->entered(runningInstruction->expr, callee);
  for (auto [i, parameter] : enumerate(program.functions[callee].parameters))
    observer->passed(runningInstruction->expr, parameter,
                     integerOf(registers[frame.firstRegister + i], program.variables[parameter].type));
  return true;
}

//===-- Observers ----------------------------------------------------------===//

/// Reports a store to the observer. The report names a variable only if the store matches one of its scalar elements in
/// offset and type.
void Runner::SingleRun::reportStoreToObserver(Value pointer) {
  ObjectInfo facts = memory.objectInfoOf(pointer.object());
  int64_t cell = facts.layout == None ? 0 : program.cellAtByte(facts.layout, pointer.offset());
  bool isCell =
      facts.variable != None &&
      program.cellType(program.variables[facts.variable], cell).hasSameRepresentation(runningInstruction->type) &&
      pointer.offset() == (facts.layout == None ? 0 : program.byteOfCell(facts.layout, cell));
  observer->assigned(runningInstruction->expr, isCell ? facts.variable : None, static_cast<uint64_t>(cell),
                     integerOf(operand(1), runningInstruction->type));
}

bool Runner::SingleRun::beforeInstruction(const Instruction &now) {
  if (now.code == Code::WriteVariable)
    observer->assigned(now.expr, static_cast<VarId>(now.constant), 0, integerOf(operand(0), now.type));
  if (is_contained({Code::Branch, Code::Assume, Code::Assert}, now.code) && now.statement != None &&
      operand(0).kind == Kind::Number)
    observer->decided(now.statement, operand(0).bits != 0);
  bool leaves = now.code == Code::Return || (now.code == Code::ExitIfOutermostCall && frames.size() == 1);
  if (leaves && now.statement != None && program.stmt(now.statement).expr != None)
    observer->returned(now.statement,
                       integerOf(operand(0), program.variables[program.stmt(now.statement).variable].type));
  if (now.code == Code::Return)
    observer->left(now.function);
  return true;
}

Runner::Runner(const Program &program, const Budget &budget) : machine(std::make_unique<SingleRun>(program, budget)) {}

Runner::~Runner() = default;

Outcome Runner::run(const InputValues &inputs, const RunOptions &options, const Substitution &mutants,
                    ArrayRef<Number> unknowns, RunObserver *observer) {
  return machine->runFromStart(inputs, options, mutants, unknowns, observer);
}

Number Runner::valueOf(VarId variable, uint64_t element) const {
  return machine->valueOfGlobalElement(variable, static_cast<int64_t>(element));
}

} // namespace tenon::seq
