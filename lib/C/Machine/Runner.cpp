//===- Runner.cpp - One run of a C program --------------------------------===//

#include "tenon/C/Machine/Runner.h"

#include "FlatMemory.h"

#include "tenon/C/Read/SequentialArithmetic.h"
#include "tenon/C/Read/ThreadPrimitives.h"

using namespace llvm;
using namespace tenon::seq::bytecode;

namespace tenon::seq {

class Runner::SingleRun final : public Machine {
public:
  SingleRun(const Program &program, const Budget &budget)
      : Machine(program, Purpose::Run), budget(budget),
        memory(program, code, pieces, budget, [this] { endByBudget(); }), originalSize(code.instructions.size()),
        originalRoutines(code.routines), originalStart(code.start) {}

  Outcome runAll(const InputValues &values, const RunOptions &runOptions, const Substitution &mutants,
                 ArrayRef<Number> unknownValues, RunObserver *runObserver);
  Number valueOfCell(VarId variable, int64_t cell);

private:
  void mutate(const Substitution &mutants);
  void end(Outcome::Kind kind, const char *what = "", const Twine &detail = "");
  void endByBudget();
  void spend(int64_t bytes);
  Value create(ObjectFacts facts, int byte);
  /// Returns the fill byte for new memory: 0 in a test run that ignores uninitialized reads, and otherwise the marker for uninitialized bytes.
  int blank() const { return options.checkUnset || !options.input ? FlatMemory::NoByte : 0; }
  InputId inputOfDeclaration(const Instruction &now) const;
  Value fromNumber(const Number &given, ScalarType type);
  Value text();
  Value performThread(const Instruction &now);
  void tellStore(Value pointer);

  ObjectFacts factsOf(Value pointer, bool) override { return memory.factsOf(pointer.object()); }
  int64_t alignmentOf(Value pointer) override {
    ObjectFacts facts = memory.factsOf(pointer.object());
    return facts.variable == None ? facts.alignment : code.storage[facts.variable].alignment;
  }
  Value read(Value pointer, unsigned size) override { return memory.read(pointer, size); }
  void write(Value pointer, unsigned size, Value value) override;
  bool fill(Value to, int64_t byte, int64_t count) override;
  bool copy(Value to, Value from, int64_t count) override;
  Value declare(const Instruction &now, int64_t bytes) override;
  Value allocate(TypeId element, int64_t bytes, bool hasZeros, int64_t alignment, int64_t) override {
    return create({bytes, None, element, alignment}, hasZeros ? 0 : blank());
  }
  void destroy(Value pointer) override;
  Value readUninitialized(Value, ScalarType, const std::string &name) override {
    end(Outcome::Kind::Undefined, "uninitialized read", name + " has no value");
    return {};
  }
  bool isAddressReused(Value, Value) override {
    noteGap(Gap::Kind::Address);
    return false;
  }
  bool hasLowerAddress(ObjectId a, ObjectId b) override {
    noteGap(Gap::Kind::Address);
    return a < b;
  }
  /// Records that the run depends on the platform. Also stops a test run, since a test must not pass because of platform-dependent behavior.
  void noteGap(Gap::Kind kind) override {
    lastGap = {kind, where()};
    if (options.input)
      stop(Stop::Gap);
  }
  Value input(InputId id, ScalarType type, uint64_t element) override;
  Value perform(const Instruction &now) override;
  bool enter(FunctionId callee, const Frame &frame) override;
  bool watch(const Instruction &now) override;
  void report(Fault fault, const char *what, const Twine &detail) override;
  void stop(Stop why) override;

  const Budget &budget;
  FlatMemory memory;
  const size_t originalSize;
  const std::vector<Bytecode::Routine> originalRoutines;
  const Address originalStart;
  Substitution compiledMutants;
  const InputValues *inputs = nullptr;
  std::vector<size_t> taken; ///< The number of values read so far from each input.
  RunOptions options;
  ArrayRef<Number> unknowns;
  RunObserver *observer = nullptr;
  Value textPointer;
  int64_t localBytes = 0;
  uint64_t steps = 0;
  std::optional<Gap> lastGap;
  Outcome outcome;
};

void Runner::SingleRun::mutate(const Substitution &mutants) {
  if (mutants == compiledMutants)
    return;
  compiledMutants = mutants;
  code.instructions.resize(originalSize);
  code.routines = originalRoutines;
  code.start = originalStart;
  for (FunctionId function = 0; function < program.functions.size(); ++function) {
    auto isWithin = [&](ExprId site) {
      UnitId unit = program.expr(site).unit;
      return unit == None || program.units[unit].function == function;
    };
    if (any_of(make_first_range(mutants), isWithin))
      recompile(code, program, function, mutants);
  }
  visited.resize(code.instructions.size());
}

Outcome Runner::SingleRun::runAll(const InputValues &values, const RunOptions &runOptions, const Substitution &mutants,
                                  ArrayRef<Number> unknownValues, RunObserver *runObserver) {
  mutate(mutants);
  memory.reset();
  clearValueTables();
  inputs = &values;
  taken.assign(program.inputs.size(), 0);
  options = runOptions;
  options.checkUnset |= options.checkUndefined;
  checksUndefined = options.checkUndefined;
  checksBounds = options.checkBounds || options.checkUndefined;
  unknowns = unknownValues;
  observer = runObserver;
  callsWatchHook = observer != nullptr;
  isOver = false;
  textPointer = {};
  localBytes = 0;
  steps = 0;
  lastGap.reset();
  outcome = {};
  frames.clear();
  frames.push_back({code.start, newFrame(program.entry).base});
  // Zero the entry function's registers, since nothing may initialize its parameters.
  std::fill_n(registers.begin(), code.routines[program.entry].registers, Value());
  if (observer)
    observer->entered(None, program.entry);
  constexpr uint64_t StepsBetweenLooks = 1 << 16;
  while (!isOver) {
    uint64_t count = run(std::min(StepsBetweenLooks, options.maxSteps + 1 - steps));
    steps += count;
    spend(0);
    // Check the memory budget here too, since registers, big numbers and observers also use memory.
    if (!isOver && !budget.allows(0))
      endByBudget();
  }
  if (outcome.lacksMemory)
    memory.reset(); // Free the memory, since the caller continues within the same budget.
  outcome.steps = steps;
  outcome.gap = lastGap;
  return outcome;
}

Number Runner::SingleRun::valueOfCell(VarId id, int64_t cell) {
  const Variable &variable = program.variables[id];
  if (cell >= variable.cells())
    return Number(0);
  ScalarType type = program.cellType(variable, cell);
  int64_t byte = variable.isAggregate ? program.byteOfCell(variable.layout, cell) : cell * type.bytes();
  if (type.isTruth())
    return Number(0);
  Value held =
      load(Value::pointer(id + 1, byte),
           {.code = Code::Load, .isCopied = true, .size = std::min(type.bytes(), MaxValueBytes), .type = type});
  return held.isAddress() ? Number(held.offset()) : integerOf(held, type);
}

//===-- Ends ---------------------------------------------------------------===//

/// Ends the run. A fault inside the library is attributed to the user's call, since the library has no source to show.
void Runner::SingleRun::end(Outcome::Kind kind, const char *what, const Twine &detail) {
  if (std::exchange(isOver, true))
    return;
  outcome = {kind, None, None, what, detail.str()};
  if (kind == Outcome::Kind::Finished || kind == Outcome::Kind::StepsExhausted)
    return;
  outcome.statement = instruction().statement;
  outcome.expr = code.instructions[site()].expr;
}

void Runner::SingleRun::report(Fault fault, const char *what, const Twine &detail) {
  if (fault == Fault::Assertion)
    end(Outcome::Kind::AssertionFailed, what);
  else
    end(fault == Fault::OutOfBounds ? Outcome::Kind::OutOfBounds : Outcome::Kind::Undefined, what, detail);
}

void Runner::SingleRun::stop(Stop why) {
  end(why == Stop::Exit         ? Outcome::Kind::Finished
      : why == Stop::Assumption ? Outcome::Kind::AssumptionFailed
                                : Outcome::Kind::BoundReached);
}

void Runner::SingleRun::endByBudget() {
  if (isOver)
    return;
  end(Outcome::Kind::StepsExhausted);
  outcome.lacksMemory = true;
}

void Runner::SingleRun::spend(int64_t bytes) {
  steps += static_cast<uint64_t>(bytes) / MaxValueBytes;
  if (steps > options.maxSteps || memory.isExhausted())
    end(Outcome::Kind::StepsExhausted);
}

//===-- Memory -------------------------------------------------------------===//

Value Runner::SingleRun::create(ObjectFacts facts, int byte) {
  Value pointer = memory.create(facts, byte);
  spend(0);
  return pointer;
}

void Runner::SingleRun::write(Value pointer, unsigned size, Value value) {
  if (isOver)
    return;
  memory.write(pointer, size, value);
  if (observer && running->code == Code::Store)
    tellStore(pointer);
}

bool Runner::SingleRun::fill(Value to, int64_t byte, int64_t count) {
  spend(count == factsOf(to, false).bytes ? 0 : count);
  if (!isOver && count)
    memory.fill(to, static_cast<int>(byte), count);
  spend(0); // The fill may have hit the memory limit partway.
  return true;
}

bool Runner::SingleRun::copy(Value to, Value from, int64_t count) {
  spend(count);
  if (!isOver && count)
    memory.copy(to, from, count);
  return true;
}

/// If uninitialized reads are not errors, returns the input that supplies the arbitrary value of a variable declared without an initializer. Otherwise returns None.
InputId Runner::SingleRun::inputOfDeclaration(const Instruction &now) const {
  return options.checkUnset || now.statement == None ? None : program.stmt(now.statement).input;
}

Value Runner::SingleRun::declare(const Instruction &now, int64_t bytes) {
  auto variable = static_cast<VarId>(now.constant);
  InputId source = inputOfDeclaration(now);
  Value pointer = create({bytes, variable, program.variables[variable].layout}, source != None ? 0 : blank());
  localBytes += bytes;
  if (source != None && (!options.input || source < inputs->size()))
    fillWithInputs(pointer, variable, source);
  return pointer;
}

void Runner::SingleRun::destroy(Value pointer) {
  if (ObjectFacts facts = memory.factsOf(pointer.object()); facts.variable != None)
    localBytes -= facts.bytes;
  memory.destroy(pointer.object());
}

Value Runner::SingleRun::text() {
  if (!options.input || textPointer.isAddress())
    return textPointer;
  textPointer = create({std::ssize(*options.input) + 1}, 0);
  for (auto [i, letter] : enumerate(*options.input))
    memory.write(textPointer.movedBy(static_cast<int64_t>(i)), 1, {static_cast<signed char>(letter)});
  return textPointer;
}

//===-- Inputs and control -------------------------------------------------===//

Value Runner::SingleRun::fromNumber(const Number &given, ScalarType type) {
  if (program.isMath)
    return valueOf(MathArithmetic::normalize(type, given));
  return {Program::normalize(type, WordArithmetic::fromNumber(given))};
}

Value Runner::SingleRun::input(InputId id, ScalarType type, uint64_t element) {
  size_t position = taken[id]++;
  Value value;
  if (id < inputs->size() && position < (*inputs)[id].size()) {
    Number given = (*inputs)[id][position];
    if (std::optional<int64_t> most = program.inputs[id].most)
      given = abs(given) % (*most + 1);
    value = fromNumber(given, type);
  } else if (options.input && program.inputs[id].most) {
    noteGap(Gap::Kind::Inputs);
  }
  if (observer)
    observer->took(id, element, integerOf(value, type));
  return value;
}

/// Executes a thread primitive in a single-threaded run, which can still use locks, atomics and clocks.
Value Runner::SingleRun::performThread(const Instruction &now) {
  switch (static_cast<ThreadPrimitive>(now.constant)) {
  case ThreadPrimitive::Begin:
  case ThreadPrimitive::End:
  case ThreadPrimitive::Pause:
  case ThreadPrimitive::Holds:
  case ThreadPrimitive::Wake:
  case ThreadPrimitive::Sleepers:
  case ThreadPrimitive::Defer:
    return {};
  case ThreadPrimitive::Await:
    if (!isTrue())
      cut(Gap::Kind::Library);
    return {};
  case ThreadPrimitive::Self:
    return {1, Kind::Thread};
  case ThreadPrimitive::Number:
    return {threadNumberAt(0)};
  case ThreadPrimitive::IsHeld:
    return {checkAccess(operand(0), sizeof(int32_t), /*isWrite=*/false) &&
            read(operand(0), sizeof(int32_t)).kind == Kind::Thread};
  case ThreadPrimitive::AttemptFails:
    return operand(0);
  case ThreadPrimitive::Spurious:
  case ThreadPrimitive::ArbitraryUpTo:
    noteGap(Gap::Kind::Inputs);
    return {};
  case ThreadPrimitive::Clock:
    return {static_cast<int64_t>(Gap::Kind::Time), Kind::PlatformDependent};
  case ThreadPrimitive::Life:
    checkLockLifetime();
    return {};
  case ThreadPrimitive::Misuse:
    reportMisuse();
    return {};
  default:
    cut(Gap::Kind::Library);
    return {};
  }
}

Value Runner::SingleRun::perform(const Instruction &now) {
  switch (now.code) {
  case Code::Count:
    if (int64_t entered = operand(0).bits;
        options.bound != NoBound && entered >= options.bound && entered >= options.rounds.lookup(now.statement))
      end(Outcome::Kind::BoundReached);
    return {operand(0).bits + 1};
  case Code::Forget: {
    if (options.checkUnset || now.statement == None)
      return {0, Kind::Unset};
    InputId source = inputOfDeclaration(now);
    if (source == None || (options.input && source >= inputs->size()))
      return {};
    ScalarType type = program.variables[now.constant].type;
    Value given = input(source, type, 0);
    return type.isPointer() ? Value() : given;
  }
  case Code::Unknown:
    return now.constant < std::ssize(unknowns) ? fromNumber(unknowns[now.constant], now.type) : Value();
  case Code::Thread:
    return performThread(now);
  default:
    if (static_cast<Primitive>(now.constant) == Primitive::Text)
      return text();
    if (static_cast<Primitive>(now.constant) == Primitive::MayReuse)
      return {};
    if (auto letter = static_cast<char>(number(0)); !isOver && options.output && !options.output(letter))
      end(Outcome::Kind::WrongOutput, "wrong output");
    return {};
  }
}

/// Checks a call against the recursion bound and the stack size, so that only runaway recursion counts as a stack overflow. An unoptimized frame with an argument takes at least 32 bytes. A shallow call stack never counts as an overflow, however large its arrays are.
bool Runner::SingleRun::enter(FunctionId callee, const Frame &frame) {
  constexpr size_t FewCalls = 10'000, LeastFrame = 32;
  auto isOfCallee = [&](const Frame &open) { return code.instructions[open.at].function == callee; };
  if (frames.size() > options.bound && static_cast<size_t>(count_if(frames, isOfCallee)) > options.bound)
    end(Outcome::Kind::BoundReached);
  if (frames.size() > FewCalls &&
      frames.size() * LeastFrame + static_cast<size_t>(localBytes) > size_t(DefaultStackSize))
    end(Outcome::Kind::StackOverflow);
  if (isOver || !observer)
    return !isOver;
  observer->entered(running->expr, callee);
  for (auto [i, parameter] : enumerate(program.functions[callee].parameters))
    observer->passed(running->expr, parameter, integerOf(registers[frame.base + i], program.variables[parameter].type));
  return true;
}

//===-- Observers ----------------------------------------------------------===//

/// Reports a store to the observer. The report names a variable only if the store matches one of its scalar elements in offset and type.
void Runner::SingleRun::tellStore(Value pointer) {
  ObjectFacts facts = memory.factsOf(pointer.object());
  int64_t cell = facts.layout == None ? 0 : program.cellAtByte(facts.layout, pointer.offset());
  bool isCell = facts.variable != None &&
                program.cellType(program.variables[facts.variable], cell).isLike(running->type) &&
                pointer.offset() == (facts.layout == None ? 0 : program.byteOfCell(facts.layout, cell));
  observer->assigned(running->expr, isCell ? facts.variable : None, static_cast<uint64_t>(cell),
                     integerOf(operand(1), running->type));
}

bool Runner::SingleRun::watch(const Instruction &now) {
  if (now.code == Code::Write)
    observer->assigned(now.expr, static_cast<VarId>(now.constant), 0, integerOf(operand(0), now.type));
  if (is_contained({Code::Branch, Code::Assume, Code::Assert}, now.code) && now.statement != None &&
      operand(0).kind == Kind::Number)
    observer->decided(now.statement, operand(0).bits != 0);
  bool leaves = now.code == Code::Return || (now.code == Code::LeaveEntry && frames.size() == 1);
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
  return machine->runAll(inputs, options, mutants, unknowns, observer);
}

Number Runner::valueOf(VarId variable, uint64_t element) const {
  return machine->valueOfCell(variable, static_cast<int64_t>(element));
}

} // namespace tenon::seq
