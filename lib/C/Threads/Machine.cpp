//===- Machine.cpp - The control of a thread ------------------------------===//

#include "Machine.h"

#include "tenon/C/Read/FloatingPoint.h"

using namespace llvm;

namespace tenon::seq::threads {

/// A step ends after so many rounds of loops and calls. Within an atomic section it cannot, and is given up much later.
static constexpr unsigned RoundsOfStep = 1 << 10, RoundsOfSection = 1 << 17;
static constexpr size_t MostCalls = 10'000, MostVariants = 1 << 14;

Machine::Machine(const Program &program, const ThreadOptions &options, Precision precision)
    : program(program), options(options), precision(precision), code(compile(program)), places(program),
      visited(code.instructions.size()), kept(code.instructions.size()) {}

SMRange Machine::sourceOf(Address address) const {
  const Instruction &source = code.instructions[address];
  if (source.statement == None)
    return source.expr == None ? SMRange() : program.expr(source.expr).source.range;
  const Stmt &statement = program.stmt(source.statement);
  return source.code == Code::Branch ? program.expr(statement.expr).source.range : statement.range;
}

SMRange Machine::where() const {
  for (Frame frame : reverse(frames))
    if (SMRange range = sourceOf(frame.at); range.isValid())
      return range;
  return {};
}

FunctionId Machine::functionAt(Value pointer) const {
  auto position = static_cast<uint64_t>(-1 - objectOf(pointer.bits));
  bool isListed =
      pointer.kind == Kind::Number && cellOf(pointer.bits) == 0 && position < program.pointedFunctions.size();
  return isListed ? program.pointedFunctions[position] : None;
}

//===-- Between steps -----------------------------------------------------===//

Machine::Frame Machine::newFrame(FunctionId function) {
  size_t first = frames.empty() ? 0 : frames.back().base + code.routines[instruction().function].registers;
  if (size_t needed = first + code.routines[function].registers; needed > registers.size())
    registers.resize(needed);
  return {code.routines[function].entry, first};
}

void Machine::forEachLive(ArrayRef<Frame> stack, function_ref<void(Value &)> visit) {
  for (const Frame &frame : stack) {
    bool isCaller = &frame != &stack.back();
    for (Register live : code.live[frame.at + isCaller])
      if (!isCaller || live != code.instructions[frame.at].to)
        visit(registers[frame.base + live]);
  }
}

/// A thread is stored as the row of its point and its live registers. The tables of the library order its start and its
/// join.
void Machine::suspend(ThreadId thread, ArrayRef<Frame> stack) {
  SmallVector<Word, 32> words{store.encode({thread})};
  for (Frame frame : stack)
    words.push_back(store.encode({frame.at}));
  words = {store.row(words)};
  step->nextPoints.push_back(words.front());
  forEachLive(stack, [&](Value &value) { words.push_back(store.encode(value)); });
  use(places.frames(thread), Commutes) = store.decode(store.row(words));
}

void Machine::resume(Word row) {
  const Word *next = store.itemsOf(row).begin();
  step->point = *next;
  frames.clear();
  for (Word word : store.itemsOf(step->point).drop_front()) {
    auto address = static_cast<Address>(store.decode(word).bits);
    frames.push_back({address, newFrame(code.instructions[address].function).base});
  }
  forEachLive(frames, [&](Value &value) { value = store.decode(*++next); });
}

Word Machine::initialState() {
  Step first;
  step = &first;
  frames.clear();
  registers.clear();
  suspend(1, Frame{code.start, newFrame(program.entry).base});
  step = nullptr;
  return successor(first);
}

bool Machine::isMainAlone(Word state) {
  for (ThreadId thread = 2; thread <= places.lastThread(); ++thread)
    if (store.at(state, places.frames(thread)))
      return false;
  return true;
}

Word Machine::successor(const Step &taken) {
  SmallVector<StateStore::Change, 16> changes;
  for (const Use &used : taken.uses)
    if (used.modes & (Writes | Commutes))
      changes.emplace_back(used.place, store.encode(used.value));
  sort(changes, less_first());
  return store.with(taken.base, changes);
}

void Machine::runFirst(Word state, ThreadId thread, Step &result) {
  before = state;
  self = thread;
  variants = 0;
  choices.clear();
  runNext(result);
}

bool Machine::hasNext() {
  while (!choices.empty() && ++choices.back().taken == choices.back().count)
    choices.pop_back();
  if (variants < MostVariants)
    return !choices.empty();
  noteGap(Gap::Kind::Section);
  return false;
}

/// After a choice, a step ends before anything that others could see or prevent, and before the next choice. So a
/// state has the values that a race or a deadlock needs, and choices in a row do not multiply.
bool Machine::mustPauseBefore(const Instruction &next) const {
  if (is_contained({Code::Load, Code::Store, Code::FillCell, Code::Release, Code::Thread, Code::Primitive, Code::Round},
                   next.code))
    return true;
  for (size_t i = 0; i < next.from.size(); ++i)
    if (is_contained({Kind::Arbitrary, Kind::Time, Kind::Ignored}, operand(i).kind))
      return true;
  return false;
}

void Machine::runNext(Step &result) {
  step = &result;
  result.end = Step::End::Moves;
  result.thread = self;
  result.variant = variants++;
  result.isSpurious = result.seesAll = result.isRepeated = isOver = false;
  result.holder = newest = atomicDepth = rounds = 0;
  result.base = before;
  result.uses.clear();
  result.fault.reset();
  result.nextPoints.clear();
  choicesMade = 0;
  resume(store.at(before, places.frames(self)));
  while (!isOver) {
    const Instruction &next = instruction();
    running = &next;
    base = frames.back().base;
    if (choicesMade && !atomicDepth && mustPauseBefore(next))
      break;
    ++instructionsRun;
    visited.set(frames.back().at);
    if (observer)
      observer->runs(next);
    execute(next);
  }
  if (result.end == Step::End::Moves && !frames.empty())
    suspend(self, frames);
}

//===-- Ends of a step ----------------------------------------------------===//

void Machine::end(Step::End how) {
  step->end = std::max(step->end, how);
  isOver = true;
}

uint32_t Machine::choose(uint32_t count) {
  if (count == 1)
    return 0;
  if (choicesMade == choices.size())
    choices.push_back({0, count});
  return choices[choicesMade++].taken;
}

void Machine::noteGap(Gap::Kind kind) {
  if (!gap)
    gap = {kind, where()};
}

void Machine::cut(Gap::Kind kind) {
  noteGap(kind);
  end(Step::End::Stops);
}

void Machine::fail(const char *what, const Twine &detail) {
  if (step->fault || step->end == Step::End::Stops)
    return;
  step->fault = {what, detail.str(), where()};
  if (observer)
    observer->failed();
}

/// The thread goes on as with `--undefined=ignore`, so that this fault hides no race and no deadlock.
void Machine::undefined(const char *what, const Twine &detail) {
  if (options.checkUndefined)
    fail(what, detail);
}

void Machine::countRound() {
  if (++rounds >= RoundsOfSection)
    cut(Gap::Kind::Section);
  else if (rounds >= RoundsOfStep)
    endUnlessAtomic();
}

//===-- Instructions ------------------------------------------------------===//

void Machine::call(const Instruction &now) {
  bool isDirect = now.code == Code::Call;
  if (!isDirect && operand(0).kind == Kind::Ignored)
    return keep(operand(0));
  FunctionId callee = isDirect ? static_cast<FunctionId>(now.constant) : functionAt(operand(0));
  if (callee == None) {
    fail("call through an invalid pointer");
    return end(Step::End::Stops);
  }
  if (frames.size() == MostCalls)
    return cut(Gap::Kind::Calls);
  Frame frame = newFrame(callee);
  for (auto [i, parameter] : enumerate(program.functions[callee].parameters)) {
    size_t position = i + !isDirect;
    Value &passed = registers[frame.base + i] = position < now.from.size() ? operand(position) : Value{0, Kind::Unset};
    if (isDirect || passed.kind != Kind::Number)
      continue;
    Expr conversion;
    conversion.op = Op::Convert;
    conversion.type = program.variables[parameter].type;
    ScalarType given = program.expr(program.expr(now.expr).operands[position]).type;
    passed = given.isFloat || conversion.type.isFloat
                 ? floating(conversion, given, passed.bits, 0)
                 : Value{Program::normalize(effective(conversion.type), passed.bits)};
  }
  frames.push_back(frame);
  countRound();
}

void Machine::leave(Value result) {
  const Function &callee = program.functions[instruction().function];
  frames.pop_back();
  if (result.kind == Kind::Unset) {
    if (!program.expr(instruction().expr).isDiscarded)
      undefined("missing return value", "`" + Twine(callee.name) + "` gives back no value");
    result = {};
  }
  at(instruction().to) = result;
  ++frames.back().at;
}

Value Machine::threadPrimitive(const Instruction &now) {
  switch (static_cast<ThreadPrimitive>(now.constant)) {
  case ThreadPrimitive::Begin:
    ++atomicDepth;
    break;
  case ThreadPrimitive::End:
    atomicDepth -= atomicDepth > 0;
    endUnlessAtomic();
    break;
  case ThreadPrimitive::Await:
    if (!isTrue()) {
      step->holder = static_cast<ThreadId>(number(3));
      end(Step::End::Blocks);
    }
    break;
  case ThreadPrimitive::Self:
    return {self};
  case ThreadPrimitive::Admit:
    if (number(0) > options.maxThreads)
      cut(Gap::Kind::Threads);
    break;
  case ThreadPrimitive::Start: {
    Frame first = newFrame(program.expr(program.expr(now.expr).operands[1]).callee);
    for (size_t i = 1; i < now.from.size(); ++i)
      registers[first.base + i - 1] = operand(i);
    suspend(static_cast<ThreadId>(number(0)), first);
    break;
  }
  case ThreadPrimitive::Halt:
    for (ObjectId local : places.localsOf(self))
      destroy(local);
    use(places.frames(self), Commutes) = {0, Kind::Unset}; // This remains until the thread is joined.
    frames.clear();
    isOver = true;
    break;
  case ThreadPrimitive::Spurious:
    couldBeSpurious = true;
    if (!allowsSpurious || choose(2) == 0)
      break;
    step->isSpurious = true;
    return {1};
  case ThreadPrimitive::Upto:
    return newInput(0, number(0));
  case ThreadPrimitive::Clock:
    return {0, Kind::Time};
  case ThreadPrimitive::Joined:
    use(places.frames(static_cast<ThreadId>(number(0))), Commutes) = {0, Kind::Initial};
    break;
  case ThreadPrimitive::Holds:
    break;
  case ThreadPrimitive::Misuse: {
    const std::vector<int64_t> &text = program.variables[objectOf(operand(0).bits) - 1].initial;
    undefined("invalid call", std::string(text.begin(), text.end()));
    break;
  }
  }
  return {};
}

void Machine::execute(const Instruction &now) {
  Value result;
  bool jumps = false;
  switch (now.code) {
  case Code::Constant:
    result = {now.constant};
    break;
  case Code::Read:
    if (operand(0).kind == Kind::Unset)
      at(now.from[0]) = readUnset(now.type, "`" + program.variables[now.constant].name + "`");
    [[fallthrough]];
  case Code::Move:
  case Code::Write:
    result = operand(0);
    break;
  case Code::Forget:
    result.kind = Kind::Unset;
    break;
  case Code::Input:
    result = newInput(now.type);
    break;
  case Code::Compute:
    result = compute(now);
    break;
  case Code::Round:
    countRound();
    [[fallthrough]];
  case Code::Jump:
    jumps = true;
    break;
  case Code::Branch:
    jumps = !isTrue();
    break;
  case Code::Locate:
    result = {pointerTo(places.variable(static_cast<VarId>(now.constant), self, frames.size())), Kind::Pointer};
    break;
  case Code::Offset:
    result = offset(now);
    break;
  case Code::Adopt:
    result = adopt(program.innermost(now.type.pointee));
    break;
  case Code::Load:
    result = load(now);
    break;
  case Code::Store:
  case Code::FillCell:
    storeCell(now);
    break;
  case Code::Sweep: {
    int64_t count = number(1), done = at(now.from[2]).bits++, to = operand(0).bits, from = operand(3).bits;
    result = {objectOf(to) == objectOf(from) && to > from ? count - 1 - done : done};
    jumps = done == count;
    break;
  }
  case Code::FillNew:
    jumps = fillNew();
    break;
  case Code::Declare:
    declare(now);
    break;
  case Code::Release:
    destroy(places.variable(static_cast<VarId>(now.constant), self, frames.size()));
    break;
  case Code::Primitive:
    result = primitive(now);
    break;
  case Code::Thread:
    result = threadPrimitive(now);
    break;
  case Code::Call:
  case Code::CallThrough:
    return call(now);
  case Code::Return:
    return leave(operand(0));
  case Code::Assume:
  case Code::Assert:
    if (isTrue())
      break;
    if (now.code == Code::Assert)
      fail("assertion fails");
    return end(Step::End::Stops);
  case Code::LeaveEntry:
  case Code::Exit:
    if (now.code == Code::Exit || frames.size() == 1)
      return end(Step::End::Stops);
    break;
  case Code::Unsupported:
    return cut(Gap::Kind::Library);
  }
  if (frames.empty())
    return;
  if (now.to != None)
    at(now.to) = result;
  frames.back().at = jumps ? now.target : frames.back().at + 1;
}

} // namespace tenon::seq::threads
