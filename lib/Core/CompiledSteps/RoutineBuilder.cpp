//===- RoutineBuilder.cpp - Compiling routines and numbers ----------------===//

#include "RoutineBuilder.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

uint32_t RoutineBuilder::finish(Register result, uint32_t clocks) {
  code.routines.push_back({static_cast<uint32_t>(code.size()), clocks});
  append_range(code.instructions, out.finish(result));
  return code.routines.size() - 1;
}

uint32_t RoutineBuilder::buildValue(Term term) {
  PackedCode::TermInfo &usage = code.infoOf(term);
  Register result = newRegister();
  if (term->sort().kind == SortKind::Array) {
    usage.valueRegister = newRegister();
    emitInlinedElement(term, {std::nullopt, usage.valueRegister}, result);
  } else {
    emitOperator(term, result);
  }
  return finish(result, usage.dependencyClocks);
}

uint32_t RoutineBuilder::buildAssignment(Target target, Term value) {
  assign(target, value);
  return finish(0, 0);
}

uint32_t RoutineBuilder::buildCommands(ArrayRef<Term> common, Term excluded, ArrayRef<PackedCode::Command> commands) {
  buildsCommands = true;
  Edges allDisabled = emitAllTests(common, true);
  if (excluded) {
    Edges notExcluded = emitTest(excluded, true);
    out.write({.code = Opcode::GiveUp});
    CodeWriter::appendEdges(allDisabled, swapPendingEdges(std::move(notExcluded)));
  }
  for (const PackedCode::Command &command : commands) {
    Edges disabled = emitAllTests(command.conditions, true);
    out.write({.code = Opcode::BeginOutcome, .x = static_cast<int64_t>(command.headWord)});
    for (uint32_t word = 0; word < command.bitsToClear.size(); ++word)
      if (command.bitsToClear[word] != 0)
        out.write({.code = Opcode::WriteBits,
                   .b = word,
                   .x = static_cast<int64_t>(command.bitsToClear[word]),
                   .y = static_cast<int64_t>(command.bitsToSet[word])});
    for (auto [variable, value] : command.updates)
      assign({variable}, value.term);
    out.attachEdges(std::move(disabled));
  }
  out.attachEdges(std::move(allDisabled));
  return finish(0, 0);
}

RoutineBuilder::Scope &RoutineBuilder::scopeOf(Term term) {
  size_t level = scopes.size() - 1;
  while (level != 0 && none_of(scopes[level].indices, [&](Term index) { return term->mentionsIndex(index); }))
    --level;
  return scopes[level];
}

RoutineBuilder::Register RoutineBuilder::registerOf(Term term) {
  Register &number = scopeOf(term).registers[term];
  if (number == 0)
    number = newRegister();
  return number;
}

std::optional<int64_t> RoutineBuilder::constantOf(Term term) {
  if (!isConstant(term) || code.infoOf(term).needsExactEval)
    return std::nullopt;
  return static_cast<int64_t>(term->constant().numerator);
}

/// Returns the state field that a term reads directly, if it is a variable or an element with a constant index.
/// Otherwise returns null.
const BitField *RoutineBuilder::fieldOf(Term term) {
  bool selects = term->op() == TermOp::Select;
  Term variable = selects ? term->operand(0) : term;
  if (variable->op() != TermOp::Variable || variable->variable() >= FirstInput ||
      layout.isStoredAsList(variable->variable()) || code.infoOf(term).needsExactEval)
    return nullptr;
  ArrayRef<BitField> cells = layout.fieldsOf(variable->variable());
  int64_t position = selects ? constantOf(term->operand(1)).value_or(-1) : 0;
  return position >= 0 && position < std::ssize(cells) ? &cells[position] : nullptr;
}

uint32_t RoutineBuilder::inputOffsetOf(Term variable) const {
  VariableId number = variable->variable() - FirstInput;
  return code.hasInputLayout ? code.inputOffsets[number] : number;
}

/// Returns true if the term should get its own routine with a cached result, instead of being inlined.
bool RoutineBuilder::needsOwnRoutine(Term term) {
  const PackedCode::TermInfo &usage = code.infoOf(term);
  if (usage.isLoopInvariant || &scopeOf(term) != &scopes.back())
    return usage.instructionEstimate > tuning::MaxInlinedInvariantSize;
  return usage.instructionEstimate > tuning::MaxInlinedTermInstructions &&
         (usage.isShared || usage.routine != PackedCode::NotCompiled);
}

RoutineBuilder::Register RoutineBuilder::emitConstant(int64_t constant, Register to) {
  out.write({.code = Opcode::Constant, .to = to, .x = constant});
  return to;
}

RoutineBuilder::Register RoutineBuilder::emitCopy(Register from, Register to) {
  out.write({.code = Opcode::Scale, .to = to, .a = from, .x = 1});
  return to;
}

void RoutineBuilder::emitFieldRead(const BitField &field, Register to) {
  out.write({.code = Opcode::ReadField,
             .bits = static_cast<uint8_t>(field.shift),
             .to = to,
             .b = field.word,
             .x = static_cast<int64_t>(field.mask),
             .y = field.domain.low});
}

RoutineBuilder::Register RoutineBuilder::emitValue(Term term) {
  if (term->op() == TermOp::Index)
    return code.infoOf(term).valueRegister;
  if (term->op() == TermOp::BitsToInt)
    return emitValue(term->operand(0));
  Register result = registerOf(term);
  Edges knowing;
  out.detachEdgesWithFact(computedFact(result), knowing);
  if (out.isReachable() && needsOwnRoutine(term))
    out.write(
        {.code = Opcode::CallCached, .to = result, .b = code.routineOf(term), .x = code.infoOf(term).dependencyClocks});
  else if (out.isReachable())
    emitOperator(term, result);
  out.addFact(computedFact(result));
  out.attachEdges(std::move(knowing));
  return result;
}

void RoutineBuilder::emitValueInto(Term term, Register to) {
  if (term->operands().empty() || (!code.infoOf(term).isShared && !needsOwnRoutine(term)))
    emitOperator(term, to);
  else
    emitCopy(emitValue(term), to);
}

/// Splits a term into another term and a constant factor, which may be 1.
std::pair<Term, int64_t> RoutineBuilder::splitConstantFactor(Term term) {
  if (term->op() == TermOp::Negate)
    return {term->operand(0), -1};
  for (unsigned side = 0; side < 2 && term->op() == TermOp::Multiply; ++side)
    if (std::optional<int64_t> factor = constantOf(term->operand(side)))
      return {term->operand(1 - side), *factor};
  return {term, 1};
}

void RoutineBuilder::emitSum(ArrayRef<Term> summands, Register to) {
  SmallVector<std::pair<Register, int64_t>, 2> parts;
  std::optional<int64_t> offset;
  for (Term summand : summands) {
    if (!offset && constantOf(summand)) {
      offset = constantOf(summand);
      continue;
    }
    auto [term, factor] =
        needsOwnRoutine(summand) && summands.size() > 1 ? std::pair(summand, int64_t(1)) : splitConstantFactor(summand);
    parts.emplace_back(emitValue(term), factor);
    if (factor == 1) // Move this summand to the front, where a factor of 1 needs no instruction.
      std::swap(parts.front(), parts.back());
  }
  auto [sum, firstFactor] = parts.front();
  int64_t rest = offset.value_or(0);
  if (firstFactor != 1 || parts.size() == 1)
    out.write(
        {.code = Opcode::Scale, .to = to, .a = std::exchange(sum, to), .x = firstFactor, .y = std::exchange(rest, 0)});
  for (auto [part, factor] : drop_begin(parts))
    out.write({.code = Opcode::ScaleAndAdd,
               .to = to,
               .a = part,
               .b = std::exchange(sum, to),
               .x = factor,
               .y = std::exchange(rest, 0)});
}

/// Emits the code for the term's outermost operator, with the result in `to`. Nothing else may use that register
/// meanwhile.
void RoutineBuilder::emitOperator(Term term, Register to) {
  if (code.infoOf(term).needsExactEval)
    return out.write({.code = Opcode::GiveUp, .to = to});
  if (const BitField *field = fieldOf(term))
    return emitFieldRead(*field, to);
  ArrayRef<Term> parts = term->operands();
  switch (term->op()) {
  case TermOp::Constant:
    emitConstant(*constantOf(term), to);
    return;
  case TermOp::Index:
  case TermOp::Result:
    emitCopy(loopCarriedRegisterOf(term), to);
    return;
  case TermOp::Loop:
    return computeLoop(term);
  case TermOp::Variable:
    return out.write({.code = Opcode::Input, .to = to, .b = inputOffsetOf(term)});
  case TermOp::IfThenElse:
    return emitBranches(emitTest(parts[0], true), [&](bool holds) { emitValueInto(parts[holds ? 1 : 2], to); });
  case TermOp::Select:
    return emitCheckedElement(parts[0], positionOf(parts[1]), to);
  default:
    break;
  }
  if (isBinder(term->op()))
    return computeBinder(term, to);
  if (term->sort().kind == SortKind::Bool)
    return emitBranches(emitOperatorTest(term, true), [&](bool holds) { emitConstant(holds, to); });
  auto width = static_cast<uint8_t>(term->sort().kind == SortKind::Bits ? term->sort().width : 0);
  if (width == 0 && (term->op() == TermOp::Add || splitConstantFactor(term).first != term))
    return emitSum(term->op() == TermOp::Add ? parts : ArrayRef(term), to);
  Register left = emitValue(parts[0]);
  for (Term right : parts.drop_front(parts.size() > 1))
    out.write({.code = Opcode::ApplyOperator,
               .op = term->op(),
               .bits = width,
               .to = to,
               .a = std::exchange(left, to),
               .b = emitValue(right)});
}

} // namespace tenon
