//===- TraceRecorder.cpp - The lines and values of a run ------------------===//

#include "TraceRecorder.h"

#include "tenon/C/Machine/LongDouble.h"
#include "tenon/C/Read/SequentialArithmetic.h"
#include "tenon/C/Run/BoundedChecker.h"
#include "tenon/Check/Runs/OmittedSteps.h"
#include "tenon/Check/Runs/StepUses.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq::threads {

SourcePlace sourcePlaceOf(const SourceMgr &sources, SMRange range) {
  return sourcePlaceOrUnknown(sources, range);
}

/// Returns a write to a dummy object that represents a thread. Adding it to all steps of the thread, and to the step
/// that starts the thread, keeps these steps in order.
static Run::MemoryAccess threadOrderingAccess(ThreadId thread) {
  return {.object = Run::MemoryAccess::All - 1, .element = thread, .isWrite = true};
}

TraceRecorder::TraceRecorder(StepMachine &machine, const SourceMgr &sources, ArrayRef<ScheduledStep> path)
    : machine(machine), program(machine.program), sources(sources), state(machine.initialState()) {
  threadNames[1] = program.functions[program.entry].name;
  for (ScheduledStep turn : path) {
    replay(turn);
    state = machine.successor(lastStep);
    omitMiddleOfLongTrace();
  }
}

void TraceRecorder::replay(ScheduledStep turn) {
  isRecordingOff = false;
  machine.replay(state, turn.thread, turn.variant, *this, lastStep);
  if (Line *line = lastStep.isSpurious ? currentLine() : nullptr)
    line->traceNotes.emplace_back("spurious");
  attachAccessesToLines();
}

/// Attaches the accesses of the last step to its trace lines. If the step has no line, they go to the next line of any
/// thread.
void TraceRecorder::attachAccessesToLines() {
  std::vector<Run::MemoryAccess> &uses = pendingAccesses;
  for (const PlaceAccess &use : lastStep.accesses)
    uses.push_back({.object = use.place, .isWrite = (use.modes & (ConflictingWrites | CommutingWrite)) != 0});
  uses.push_back(threadOrderingAccess(lastStep.thread));
  llvm::sort(uses);
  uses.erase(llvm::unique(uses), uses.end());
  if (lastStep.end == Step::End::Stopped || uses.size() > tuning::MaxAccessesPerTraceLine)
    uses = {{.isWrite = true}};
  size_t first = std::exchange(firstLineOfStep, SIZE_MAX);
  if (first == SIZE_MAX)
    return;
  // The step's first line may have been dropped as a repetition of the previous line.
  for (Line &line : drop_begin(lines, std::min(first, lines.size() - 1))) {
    std::vector<Run::MemoryAccess> both;
    std::ranges::set_union(line.accesses, uses, std::back_inserter(both));
    line.accesses = std::move(both);
  }
  uses.clear();
}

/// Records an access to a variable. A write goes to the last trace line, which that write has started. A read starts no
/// line, so it goes to the next one.
void TraceRecorder::recordVariableAccess(ThreadId thread, uint32_t variable, bool isWrite) {
  if (isRecordingOff || (isWrite && lines.empty()))
    return;
  uint32_t number = variableNumbers.try_emplace({thread, variable}, variableNumbers.size()).first->second;
  std::vector<Run::MemoryAccess> &uses = isWrite ? lines.back().variableAccesses : pendingReads;
  if (Run::MemoryAccess use{.object = number, .isWrite = isWrite}; !is_contained(uses, use))
    uses.push_back(use);
}

void TraceRecorder::runToFault(const Step &step) {
  endsAtFault = true;
  replay({step.thread, step.variant});
}

Run::RacingAccess TraceRecorder::runToAccess(const Step &step, RacyAccess access) {
  accessToFind = access;
  size_t known = lines.size();
  replay({step.thread, step.variant});
  // Make these lines depend on everything, so that reordering the trace by thread leaves the two racing accesses at its
  // end.
  for (Line &line : drop_begin(lines, std::min(known, lines.size() - !lines.empty())))
    line.accesses = {{.isWrite = true}};
  return foundAccess;
}

TraceRecorder::Wait TraceRecorder::runToWait(const Step &step) {
  replay({step.thread, step.variant});
  if (Line *line = currentLine()) {
    line->onlyWaits =
        line->traceNotes.empty() && line->shownValues.empty() &&
        none_of(currentlyHeldLocks, [&](const HeldLock &hold) { return hold.traceLineIndex == lines.size() - 1; });
    line->traceNotes.emplace_back("waits");
    line->accesses = {{.isWrite = true}};
  }
  firstLineOfStep = SIZE_MAX;
  return lastWait;
}

std::string TraceRecorder::nameAt(Value pointer, bool isWhole) {
  const Object &object = machine.places.object(pointer.object());
  int64_t byte = pointer.offset();
  Variable block;
  if (object.variable == None) {
    block.name =
        "heap" + std::to_string(blockNumbers.try_emplace(pointer.object(), blockNumbers.size() + 1).first->second);
    block.aggregateType = object.layout;
    int64_t size = program.types[object.layout].sizeInBytes;
    if (byte >= size || (!isWhole && program.types[object.layout].kind == ObjectType::Kind::Scalar))
      block.name += "[" + std::to_string(byte / size) + "]";
    byte %= size;
  }
  const Variable &variable = object.variable == None ? block : program.variables[object.variable];
  if (variable.isGenerated)
    return variable.isLiteral ? "(a string literal)" : variable.name.empty() ? "(a temporary value)" : variable.name;
  if (byte < 0 || (isWhole && byte == 0) || object.layout == None)
    return variable.name;
  return program.cellName(variable, program.cellAtByte(object.layout, byte));
}

/// Returns the range of the innermost user statement that is executing, or of its condition if it has a body.
SMRange TraceRecorder::statementRange() const {
  for (StepMachine::Frame frame : reverse(machine.callStack())) {
    const Instruction &instruction = machine.code.instructions[frame.instructionAddress];
    if (instruction.enclosingStatement == None || !program.functions[instruction.function].isUserCode())
      continue;
    const Stmt &statement = program.stmt(instruction.enclosingStatement);
    bool hasBody = statement.kind == StmtKind::If || statement.kind == StmtKind::Loop;
    return hasBody && statement.expr != None ? program.expr(statement.expr).source.range : statement.range;
  }
  return {};
}

static std::string statementText(SMRange range) {
  return StringRef(textOf(range)).rtrim(';').str();
}

TraceRecorder::Line *TraceRecorder::lineAt(SMRange range) {
  if (isRecordingOff || !range.isValid())
    return nullptr;
  std::string thread = threadName(lastStep.thread);
  if (!std::exchange(isLineOpen, true) || lines.back().thread != thread || lines.back().range.Start != range.Start) {
    dropRepeatedLine();
    lines.push_back({thread, range, statementText(range)});
  }
  firstLineOfStep = std::min(firstLineOfStep, lines.size() - 1);
  append_range(lines.back().variableAccesses, std::exchange(pendingReads, {}));
  return &lines.back();
}

/// Drops the last line if it repeats the reads of the previous one, as each iteration of a busy wait does.
void TraceRecorder::dropRepeatedLine() {
  if (lines.size() < 2)
    return;
  const Line &before = lines.end()[-2], &now = lines.back();
  auto isSameRead = [](const ShownValue &a, const ShownValue &b) {
    return !a.isWrite && !b.isWrite && a.name == b.name && a.value == b.value;
  };
  if (now.thread == before.thread && now.range.Start == before.range.Start && now.text == before.text &&
      now.traceNotes.empty() && !now.shownValues.empty() &&
      std::ranges::equal(now.shownValues, before.shownValues, isSameRead) &&
      none_of(currentlyHeldLocks, [&](const HeldLock &hold) { return hold.traceLineIndex == lines.size() - 1; }))
    lines.pop_back();
}

/// Keeps the beginning and the end of a very long run.
void TraceRecorder::omitMiddleOfLongTrace() {
  size_t count = omitMiddle(lines);
  if (count == 0)
    return;
  omittedLineCount += count;
  lines[KeptLeadingTraceSteps] = {lines[KeptLeadingTraceSteps].thread, {}, textOfOmission(omittedLineCount)};
  for (HeldLock &hold : currentlyHeldLocks)
    hold.traceLineIndex = hold.traceLineIndex > KeptLeadingTraceSteps + count
                              ? hold.traceLineIndex - count
                              : std::min(hold.traceLineIndex, KeptLeadingTraceSteps);
}

void TraceRecorder::addShownValue(std::string name, Value value, ScalarType type, bool isWrite) {
  constexpr size_t MaxValuesPerLine = 8;
  Line *line = currentLine();
  using Kind = Value::Kind;
  bool isInput = value.kind == Kind::InputInterval && machine.rangeOf(value).source == InputRange::Source::Other;
  bool isShown = value.isAddress() || isInput || is_contained({Kind::Number, Kind::Function}, value.kind) ||
                 (value.kind == Kind::Thread && threadNames.contains(static_cast<ThreadId>(value.bits)));
  if (!line || line->shownValues.size() >= MaxValuesPerLine || !isShown || type.isTruthValue())
    return;
  ShownValue &item = line->shownValues.emplace_back(ShownValue{std::move(name), value, type, isWrite});
  item.isFromLibrary = !program.functions[machine.instruction().function].isUserCode();
  if (value.kind == Kind::Number && !program.usesUnboundedIntegers)
    item.value.bits = Program::normalize(type, value.bits);
  if (value.kind == Value::Kind::InputInterval)
    item.value.bits = inputIndexOfId[machine.rangeOf(value).inputId];
  else if (value.kind == Kind::Thread)
    item.valueText = threadName(static_cast<ThreadId>(value.bits));
  else if (value.kind == Kind::Function)
    item.valueText = program.functions[value.bits].name;
  else if (value.isAddress())
    item.valueText = "&" + nameAt(value, /*isWhole=*/true);
  else if (type.isFloat)
    item.valueText = printFloating(type, value.bits);
  else if (type.isPointer() && value.bits == 0)
    item.valueText = "NULL";
}

void TraceRecorder::recordPrimitive(ThreadPrimitive primitive) {
  bool isShown = threadsInShownCall.contains(lastStep.thread);
  bool needsLine = (primitive == ThreadPrimitive::EndAtomic && threadsInShownCall.insert(lastStep.thread).second) ||
                   primitive == ThreadPrimitive::Start || primitive == ThreadPrimitive::RecordLockOperation;
  Line *line = needsLine ? currentLine() : nullptr;
  if (line)
    line->usesSharedState = true;
  if (primitive == ThreadPrimitive::Await)
    lastWait = {static_cast<WaitReason>(machine.operand(1).bits), machine.operand(2), machine.currentSourceRange()};
  if (primitive == ThreadPrimitive::Start && line) {
    Value routine = machine.operand(1);
    bool hasName = routine.kind == Value::Kind::Function && !program.functions[routine.bits].isFromSystemHeader;
    std::string name = hasName ? program.functions[routine.bits].name : "thread";
    name += "[" + std::to_string(startCountByRoutine[name]++) + "]";
    threadNames[machine.operand(0).bits] = name;
    erase_if(line->shownValues, std::mem_fn(&ShownValue::isFromLibrary));
    line->startsThread = true;
    pendingAccesses.push_back(threadOrderingAccess(static_cast<ThreadId>(machine.operand(0).bits)));
    line->traceNotes.push_back("starts " + name);
  }
  if (primitive != ThreadPrimitive::RecordLockOperation || !line)
    return;
  Value lock = machine.operand(0);
  if (isShown)
    line->traceNotes.push_back("wakes, and takes " + nameAt(lock));
  auto own = find_if(currentlyHeldLocks,
                     [&](const HeldLock &hold) { return hold.lock == lock && hold.thread == lastStep.thread; });
  bool takes = is_contained({LockOperation::Taken, LockOperation::CountedDown},
                            static_cast<LockOperation>(machine.operand(1).bits));
  if (takes && own == currentlyHeldLocks.end())
    currentlyHeldLocks.push_back({lock, lastStep.thread, line->thread, lines.size() - 1});
  else if (!takes && own != currentlyHeldLocks.end())
    currentlyHeldLocks.erase(own);
  else if (!takes)
    erase_if(currentlyHeldLocks, [&](const HeldLock &hold) { return hold.lock == lock; });
}

void TraceRecorder::onInstruction(const Instruction &instruction) {
  if (instruction.code == Code::Thread)
    return recordPrimitive(static_cast<ThreadPrimitive>(instruction.constant));
  if (instruction.code == Code::Primitive && static_cast<Primitive>(instruction.constant) == Primitive::Free)
    if (Line *line = currentLine())
      line->usesSharedState = true;
  if (!program.functions[instruction.function].isUserCode())
    return;
  threadsInShownCall.erase(lastStep.thread);
  if (instruction.code == Code::BackJump)
    isLineOpen = false;
  if (instruction.code == Code::WriteVariable && !program.variables[instruction.constant].isGenerated)
    addShownValue(program.variables[instruction.constant].name, machine.operand(0),
                  program.variables[instruction.constant].type,
                  /*isWrite=*/true);
  if (instruction.code == Code::ReadVariable || instruction.code == Code::WriteVariable)
    recordVariableAccess(lastStep.thread, instruction.constant, instruction.code == Code::WriteVariable);
  if (instruction.code != Code::Call || !program.functions[instruction.constant].isUserCode())
    return;
  currentLine();
  for (auto [i, parameter] : enumerate(program.functions[instruction.constant].parameters))
    if (const Variable &variable = program.variables[parameter];
        !variable.name.empty() && !variable.name.starts_with('#'))
      addShownValue(variable.name, machine.operand(i), variable.type, /*isWrite=*/true);
}

void TraceRecorder::onAccess(PlaceId id, AccessMode mode) {
  bool isWrite = mode & ConflictingWrites;
  if (isRecordingOff || id != accessToFind.place || mode != accessToFind.mode ||
      machine.innermostUserInstruction() != accessToFind.site)
    return;
  isRecordingOff = true;
  const Place &place = machine.places[id];
  // Report a store as a write, although the access that races with `free` is its read of the object's lifetime.
  isWrite |= place.offset == Place::LifetimeOffset &&
             is_contained({Code::Store, Code::Fill}, machine.code.instructions[accessToFind.site].code);
  foundAccess = {threadName(lastStep.thread),
                 nameAt(Value::pointer(place.object, std::max<int64_t>(place.offset, 0)), place.offset < 0),
                 isWrite,
                 mode >= AtomicRead,
                 statementText(statementRange()),
                 sourcePlaceOf(sources, machine.currentSourceRange()),
                 {},
                 {}};
  ArrayRef<StepMachine::Frame> frames = machine.callStack();
  for (size_t i = frames.size(); i-- > 1;) {
    const Function &function = program.functions[machine.code.instructions[frames[i].instructionAddress].function];
    if (SMRange call = machine.code.instructions[frames[i - 1].instructionAddress].range;
        function.isUserCode() && call.isValid())
      foundAccess.callStack.push_back(function.name + ", called at " + sourcePlaceOf(sources, call).text());
  }
  for (const HeldLock &hold : currentlyHeldLocks)
    if (hold.threadName == foundAccess.thread)
      foundAccess.heldLocks.push_back(nameAt(hold.lock));
}

/// Adds a loaded or stored value to the trace, which shows all writes, and the reads that another thread could have
/// affected.
void TraceRecorder::onLoadOrStore(Value pointer, unsigned size, Value value, bool isWrite) {
  const Instruction &instruction = machine.instruction();
  const PlaceId id = machine.places.placeCovering(pointer, size);
  const Place &place = machine.places[id];
  const Object &object = machine.places.object(place.object);
  bool isInLibrary = !program.functions[instruction.function].isUserCode();
  if (place.isLibraryInternal || (isInLibrary && value.kind == Value::Kind::Thread))
    return;
  ScalarType own = object.layout == None
                       ? program.variables[object.variable].type
                       : program.cellType(object.layout, program.cellAtByte(object.layout, pointer.offset()));
  bool isAccess = instruction.code == Code::Load || instruction.code == Code::Store;
  // For code from Clang, prefer the variable's declared type to that of the access. Clang's accesses have no
  // signedness, and access atomic pointers and Booleans as integers.
  bool fits = !own.isTruthValue() && own.bytes() == instruction.type.bytes() && own.isFloat == instruction.type.isFloat;
  ScalarType type = isAccess && !(program.clangBytecode && fits) ? instruction.type : own;
  bool isCell = own.hasSameRepresentation(type) && std::min(own.bytes(), MaxValueBytes) == size;
  if (value.kind == Value::Kind::Number || (value.kind == Value::Kind::LongDouble && !needsLongDoublePrecision(value)))
    value = {type == ScalarType::floating(32) ? bitsOf(std::bit_cast<float>(static_cast<int32_t>(value.bits)))
             : program.usesUnboundedIntegers  ? value.bits
                                              : Program::normalize(type, value.bits)};
  bool isOwn = object.variable != None && object.thread == lastStep.thread && !place.isRacy;
  bool isItem =
      isCell && (isWrite ? instruction.code != Code::Fill : !isOwn && isAccess && (type.width != 8 || !isInLibrary));
  if (Line *line = isWrite || isItem || place.isRacy ? currentLine() : nullptr)
    line->usesSharedState |= !isOwn;
  if (!isInLibrary)
    recordVariableAccess(0, id, isWrite);
  if (isItem)
    addShownValue(nameAt(pointer), value, type, isWrite);
}

void TraceRecorder::onBranch(bool isTrue) {
  const Instruction &instruction = machine.instruction();
  if (instruction.statement == None || !program.functions[instruction.function].isUserCode())
    return;
  if (Line *line = currentLine(); line && instruction.code == Code::Branch) {
    line->text = isTrue ? "[" + textOf(line->range) + "]" : "[!(" + textOf(line->range) + ")]";
    line->isFalseTest = !isTrue;
    isLineOpen = false;
  }
}

void TraceRecorder::onInputNarrowed(InputRange range, bool isNew) {
  if (isNew) {
    inputIndexOfId[range.inputId] = std::ssize(inputs);
    inputs.emplace_back();
  }
  inputs[inputIndexOfId[range.inputId]] = range;
}

void TraceRecorder::onFault() {
  currentLine();
  isRecordingOff |= endsAtFault;
}

/// Returns true if the innermost parentheses around a location belong to a `for`. It scans the text, since a program
/// from Clang has no syntax tree.
static bool isInHeadOfLoop(SMLoc place, const SourceMgr &sources) {
  constexpr size_t MaxLoopHeadLength = 400;
  unsigned buffer = place.isValid() ? sources.FindBufferContainingLoc(place) : 0;
  if (!buffer)
    return false;
  const char *start = sources.getMemoryBuffer(buffer)->getBufferStart();
  StringRef before = StringRef(start, place.getPointer() - start).take_back(MaxLoopHeadLength);
  for (int depth = 0; !before.empty() && !StringRef("{}").contains(before.back()); before = before.drop_back()) {
    depth += (before.back() == ')') - (before.back() == '(');
    if (depth < 0) {
      StringRef word = before.drop_back().rtrim();
      return word.consume_back("for") && (word.empty() || !(isAlnum(word.back()) || word.back() == '_'));
    }
  }
  return false;
}

Run::Bookkeeping TraceRecorder::bookkeepingOf(const Line &line) const {
  if (line.onlyWaits || (line.startsThread && line.shownValues.empty()))
    return Run::Bookkeeping::ThreadStartOrEnd;
  if (line.usesSharedState || !line.traceNotes.empty() || !isInHeadOfLoop(line.range.Start, sources))
    return Run::Bookkeeping::None;
  return line.isFalseTest ? Run::Bookkeeping::LoopExit : Run::Bookkeeping::LoopCounter;
}

Run::Step TraceRecorder::stepOf(const Line &line) const {
  std::vector<Valuation> values;
  std::vector<std::string> reads, traceNotes = line.traceNotes;
  for (const ShownValue &item : line.shownValues) {
    int64_t bits = item.value.bits;
    if (item.value.kind == Value::Kind::InputInterval)
      bits = Program::normalize(item.type, std::clamp<int64_t>(0, inputs[bits].low, inputs[bits].high));
    Number number = WordArithmetic::toNumber(item.type, bits);
    std::string text = item.name + " = " + (item.valueText.empty() ? printInteger(number) : item.valueText);
    if (item.isWrite && item.valueText.empty()) {
      erase_if(values, [&](const Valuation &earlier) { return earlier.variable == item.name; });
      values.push_back({item.name, DataValue{Sort::integer(), {Rational(number)}}});
    } else if (auto &texts = item.isWrite ? traceNotes : reads; !is_contained(texts, text) && text != line.text) {
      texts.push_back(text);
    }
  }
  if (!reads.empty())
    traceNotes.push_back("reads " + join(reads, ", "));
  Run::Step step = stepAt(sources, line.range,
                          line.text + (traceNotes.empty() ? "" : " (" + join(traceNotes, "; ") + ")"), line.thread);
  step.values = std::move(values);
  step.accesses = line.accesses;
  // Do not let the report collapse this step as loop bookkeeping if its text shows extra values, such as a pointer that
  // is the loop's counter. Those values would be lost.
  step.bookkeeping = traceNotes.size() == line.traceNotes.size() ? bookkeepingOf(line) : Run::Bookkeeping::None;
  return step;
}

Run TraceRecorder::finish() {
  Run run;
  run.initialValuesAreInputs = true;
  for (const Line &line : lines)
    run.trace.push_back(stepOf(line));
  if (omittedLineCount != 0) {
    Run::Step &summary = run.trace[KeptLeadingTraceSteps];
    summary.omittedSteps = std::make_shared<const Run::Omission>(Run::Omission{omittedLineCount + 1, {}, nullptr});
    summary.accesses = {{.isWrite = true}}; // Reordering the trace by thread must move no step across the gap.
  }
  keepFinalCountersShown(run.trace, to_vector<0>(map_range(lines, std::mem_fn(&Line::variableAccesses))), {});
  return run;
}

} // namespace tenon::seq::threads
