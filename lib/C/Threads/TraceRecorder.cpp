//===- TraceRecorder.cpp - The lines and values of a run ------------------===//

#include "TraceRecorder.h"

#include "tenon/C/Read/SequentialArithmetic.h"
#include "tenon/C/Run/BoundedChecker.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::seq::threads {

SourcePlace sourcePlaceOf(const SourceMgr &sources, SMRange range) {
  unsigned buffer = range.isValid() ? sources.FindBufferContainingLoc(range.Start) : 0;
  if (!buffer)
    return {};
  return {range, sources.getMemoryBuffer(buffer)->getBufferIdentifier().str(),
          sources.FindLineNumber(range.Start, buffer), buffer != sources.getMainFileID()};
}

TraceRecorder::TraceRecorder(Machine &machine, const SourceMgr &sources, ArrayRef<Turn> path)
    : machine(machine), program(machine.program), sources(sources), state(machine.initialState()) {
  threadNames[1] = program.functions[program.entry].name;
  for (Turn turn : path) {
    replay(turn);
    state = machine.successor(last);
    shorten();
  }
}

void TraceRecorder::replay(Turn turn) {
  isMuted = false;
  for (uint32_t variant = 0; variant <= turn.variant; ++variant) {
    SaveAndRestore<StepObserver *> watching(machine.observer, variant == turn.variant ? this : nullptr);
    if (variant == 0)
      machine.runFirst(state, turn.thread, last);
    else if (machine.hasNext())
      machine.runNext(last);
  }
  if (Line *line = last.isSpurious ? currentLine() : nullptr)
    line->asides.emplace_back("spurious");
}

void TraceRecorder::runToFault(const Step &step) {
  endsAtFault = true;
  replay({step.thread, step.variant});
}

Run::Access TraceRecorder::runToAccess(const Step &step, PlaceId place) {
  wanted = *find_if(step.uses, [&](const Use &used) { return used.place == place; });
  replay({step.thread, step.variant});
  return found;
}

TraceRecorder::Wait TraceRecorder::runToWait(const Step &step) {
  replay({step.thread, step.variant});
  if (Line *line = currentLine())
    line->asides.emplace_back("waits");
  return wait;
}

std::string TraceRecorder::nameAt(Value pointer, bool isWhole) {
  const Object &object = machine.places.object(objectOf(pointer.bits));
  int64_t cell = cellOf(pointer.bits);
  Variable block;
  if (object.variable == None) {
    block.name = "heap" + std::to_string(
                              blockNumbers.try_emplace(objectOf(pointer.bits), blockNumbers.size() + 1).first->second);
    block.layout = object.element;
    int64_t size = program.types[object.element].cells;
    if (cell >= size || (!isWhole && program.types[object.element].kind == ObjectType::Kind::Scalar))
      block.name += "[" + std::to_string(cell / size) + "]";
    cell %= size;
  }
  const Variable &variable = object.variable == None ? block : program.variables[object.variable];
  if (variable.isHidden)
    return variable.isLiteral ? "(a string literal)" : variable.name;
  return cell < 0 || (isWhole && cell == 0) ? variable.name : program.cellName(variable, cell);
}

/// The innermost statement that the user has written, or its condition if it has a body.
SMRange TraceRecorder::statementRange() const {
  for (Machine::Frame frame : reverse(machine.calls())) {
    const Instruction &instruction = machine.code.instructions[frame.at];
    if (instruction.within == None || program.functions[instruction.function].isLibrary)
      continue;
    const Stmt &statement = program.stmt(instruction.within);
    bool hasBody = statement.kind == StmtKind::If || statement.kind == StmtKind::Loop;
    return hasBody && statement.expr != None ? program.expr(statement.expr).source.range : statement.range;
  }
  return {};
}

static std::string statementText(SMRange range) {
  return StringRef(textOf(range)).rtrim(';').str();
}

TraceRecorder::Line *TraceRecorder::lineAt(SMRange range) {
  if (isMuted || !range.isValid())
    return nullptr;
  std::string thread = threadName(last.thread);
  if (!std::exchange(isLineOpen, true) || lines.back().thread != thread || lines.back().range.Start != range.Start)
    lines.push_back({thread, range, statementText(range)});
  return &lines.back();
}

/// Keeps the beginning and the end of a very long run.
void TraceRecorder::shorten() {
  constexpr size_t Kept = 500;
  if (lines.size() < 4 * Kept)
    return;
  size_t count = lines.size() - 2 * Kept;
  lines.erase(lines.begin() + Kept, lines.end() - Kept);
  linesLeftOut += count;
  lines[Kept] = {lines[Kept].thread, {}, "(" + std::to_string(linesLeftOut + 1) + " steps are left out)"};
  for (Hold &hold : held)
    hold.line = hold.line > Kept + count ? hold.line - count : std::min(hold.line, Kept);
}

void TraceRecorder::add(std::string name, Value value, ScalarType type, bool isWrite) {
  constexpr size_t MostItems = 8;
  Line *line = currentLine();
  if (!line || line->items.size() >= MostItems || value.kind == Value::Kind::Unset || type.isTruth())
    return;
  Item &item = line->items.emplace_back(Item{std::move(name), value, type, isWrite});
  if (value.kind == Value::Kind::Arbitrary)
    item.value.bits = inputOfIdentity[machine.rangeOf(value).identity];
  else if (value.kind == Value::Kind::Time)
    item.target = "some time";
  else if (value.isAddress())
    item.target = "&" + nameAt(value, /*isWhole=*/true);
  else if (type.isFloat)
    item.target = printFloating(type, value.bits);
  else if (type.isPointer() && value.bits == 0)
    item.target = "NULL";
  else if (type.isPointer() && machine.functionAt(value) != None)
    item.target = program.functions[machine.functionAt(value)].name;
}

void TraceRecorder::runsPrimitive(ThreadPrimitive primitive) {
  bool isShown = shownCalls.contains(last.thread);
  bool needsLine = (primitive == ThreadPrimitive::End && shownCalls.insert(last.thread).second) ||
                   primitive == ThreadPrimitive::Start || primitive == ThreadPrimitive::Holds;
  Line *line = needsLine ? currentLine() : nullptr;
  if (primitive == ThreadPrimitive::Await)
    wait = {static_cast<Obstacle>(machine.operand(1).bits), machine.operand(2), machine.where()};
  if (primitive == ThreadPrimitive::Start && line) {
    FunctionId routine = machine.functionAt(machine.operand(1));
    std::string name = routine == None ? "thread" : program.functions[routine].name;
    name += "[" + std::to_string(started[name]++) + "]";
    threadNames[machine.operand(0).bits] = name;
    line->items.clear();
    line->asides.push_back("starts " + name);
  }
  if (primitive != ThreadPrimitive::Holds || !line)
    return;
  Value lock = machine.operand(0);
  if (isShown)
    line->asides.push_back("wakes, and takes " + nameAt(lock));
  auto own = find_if(held, [&](const Hold &hold) { return hold.lock == lock && hold.thread == last.thread; });
  if (machine.operand(1).bits && own == held.end())
    held.push_back({lock, last.thread, line->thread, lines.size() - 1});
  else if (!machine.operand(1).bits && own != held.end())
    held.erase(own);
  else if (!machine.operand(1).bits)
    erase_if(held, [&](const Hold &hold) { return hold.lock == lock; });
}

void TraceRecorder::runs(const Instruction &instruction) {
  if (instruction.code == Code::Thread)
    return runsPrimitive(static_cast<ThreadPrimitive>(instruction.constant));
  if (instruction.code == Code::Primitive && static_cast<Primitive>(instruction.constant) == Primitive::Free)
    currentLine();
  if (program.functions[instruction.function].isLibrary)
    return;
  shownCalls.erase(last.thread);
  if (instruction.code == Code::Round)
    isLineOpen = false;
  if (instruction.code == Code::Write && !program.variables[instruction.constant].isHidden)
    add(program.variables[instruction.constant].name, machine.operand(0), instruction.type, /*isWrite=*/true);
  if (instruction.code != Code::Call || program.functions[instruction.constant].isLibrary)
    return;
  currentLine();
  for (auto [i, parameter] : enumerate(program.functions[instruction.constant].parameters))
    if (const Variable &variable = program.variables[parameter]; !variable.name.starts_with('#'))
      add(variable.name, machine.operand(i), variable.type, /*isWrite=*/true);
}

void TraceRecorder::accessed(PlaceId id, Mode mode) {
  bool isWrite = mode & Writes;
  if (isMuted || id != wanted.place || isWrite != bool(wanted.modes & (PlainWrite | AtomicWrite)))
    return;
  isMuted = true;
  const Place &place = machine.places[id];
  found = {threadName(last.thread),
           nameAt({pointerTo(place.object) + std::max(place.cell, 0)}, place.cell < 0),
           isWrite,
           mode >= AtomicRead,
           statementText(statementRange()),
           sourcePlaceOf(sources, machine.where()),
           {},
           {}};
  ArrayRef<Machine::Frame> frames = machine.calls();
  for (size_t i = frames.size(); i-- > 1;) {
    const Function &function = program.functions[machine.code.instructions[frames[i].at].function];
    if (SMRange call = machine.sourceOf(frames[i - 1].at); !function.isLibrary && call.isValid())
      found.calls.push_back(function.name + ", called at " + sourcePlaceOf(sources, call).text());
  }
  for (const Hold &hold : held)
    if (hold.name == found.thread)
      found.locks.push_back(nameAt(hold.lock));
}

/// A trace shows all writes, and the reads that another thread could have changed.
void TraceRecorder::passed(PlaceId id, Value value, ScalarType type, bool isWrite) {
  const Place &place = machine.places[id];
  const Object &object = machine.places.object(place.object);
  const Variable *variable = object.variable == None ? nullptr : &program.variables[object.variable];
  if ((variable && variable->isHidden) || program.isOpaqueCell(machine.places.layoutOf(object), place.cell))
    return;
  bool isOwn = variable && object.thread == last.thread && !place.isRacy;
  if (isWrite && machine.instruction().code == Code::FillCell)
    currentLine();
  else if (isWrite || (!isOwn && (type.width != 8 || !program.functions[machine.instruction().function].isLibrary)))
    add(nameAt({pointerTo(place.object) + place.cell}), value, type, isWrite);
}

void TraceRecorder::decided(bool isTrue) {
  const Instruction &instruction = machine.instruction();
  if (instruction.statement == None || program.functions[instruction.function].isLibrary)
    return;
  if (Line *line = currentLine(); line && instruction.code == Code::Branch) {
    line->text = isTrue ? "[" + textOf(line->range) + "]" : "[!(" + textOf(line->range) + ")]";
    isLineOpen = false;
  }
}

void TraceRecorder::narrowed(InputRange range, bool isNew) {
  if (isNew) {
    inputOfIdentity[range.identity] = std::ssize(inputs);
    inputs.emplace_back();
  }
  inputs[inputOfIdentity[range.identity]] = range;
}

void TraceRecorder::failed() {
  currentLine();
  isMuted |= endsAtFault;
}

Run::Step TraceRecorder::stepOf(const Line &line) const {
  Run::Step step = stepAt(sources, line.range, line.text, line.thread);
  std::vector<std::string> reads, asides = line.asides;
  for (const Item &item : line.items) {
    int64_t bits = item.value.bits;
    if (item.value.kind == Value::Kind::Arbitrary)
      bits = Program::normalize(item.type, std::clamp<int64_t>(0, inputs[bits].low, inputs[bits].high));
    Number number = WordArithmetic::toNumber(item.type, bits);
    std::string text = item.name + " = " + (item.target.empty() ? printInteger(number) : item.target);
    if (item.isWrite && item.target.empty()) {
      erase_if(step.values, [&](const Valuation &earlier) { return earlier.variable == item.name; });
      step.values.push_back({item.name, DataValue{Sort::integer(), {Rational(number)}}});
    } else if (auto &texts = item.isWrite ? asides : reads; !is_contained(texts, text) && text != line.text) {
      texts.push_back(text);
    }
  }
  if (!reads.empty())
    asides.push_back("reads " + join(reads, ", "));
  if (asides.empty())
    return step;
  Run::Step longer = stepAt(sources, line.range, line.text + " (" + join(asides, "; ") + ")", line.thread);
  longer.values = std::move(step.values);
  return longer;
}

Run TraceRecorder::finish() {
  Run run;
  run.areInputs = true;
  for (const Line &line : lines)
    run.trace.push_back(stepOf(line));
  return run;
}

} // namespace tenon::seq::threads
