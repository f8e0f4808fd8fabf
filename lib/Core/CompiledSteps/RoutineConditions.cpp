//===- RoutineConditions.cpp - Conditions as jumps ------------------------===//

#include "RoutineBuilder.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

RoutineBuilder::Edges RoutineBuilder::swapPendingEdges(Edges others) {
  Edges these = out.detachEdges();
  out.attachEdges(std::move(others));
  return these;
}

void RoutineBuilder::emitBranches(Edges others, function_ref<void(bool)> branch) {
  if (out.isReachable())
    branch(true);
  Edges done = swapPendingEdges(std::move(others));
  if (out.isReachable())
    branch(false);
  out.attachEdges(std::move(done));
}

RoutineBuilder::Edges RoutineBuilder::emitTest(Term condition, bool wanted) {
  if (condition->op() == TermOp::Not)
    return emitTest(condition->operand(0), !wanted);
  if (isConstant(condition))
    return (constantOf(condition) != 0) == wanted ? Edges() : out.detachEdges();
  Register number = registerOf(condition);
  Edges agreeing, others;
  out.detachEdgesWithFact(truthValueFact(number, wanted), agreeing);
  out.detachEdgesWithFact(truthValueFact(number, !wanted), others);
  if (out.isReachable()) {
    // Inline even a shared condition a few times. Its jumps tell later code which of its subconditions have held, which
    // a routine call would not.
    PackedCode::TermInfo &usage = code.infoOf(condition);
    bool mayBeCopied = buildsCommands && scopes.size() == 1 && !condition->hasBinders();
    bool isInPlace = !usage.needsExactEval && (!needsOwnRoutine(condition) ||
                                               (mayBeCopied && usage.inlineCount < tuning::MaxConditionInlineCopies));
    usage.inlineCount += isInPlace && usage.inlineCount < tuning::MaxConditionInlineCopies;
    Edges failing =
        isInPlace ? emitOperatorTest(condition, wanted) : emitConstantComparison(TermOp::Equal, condition, 0, !wanted);
    out.addFact(truthValueFact(number, wanted));
    CodeWriter::addFact(truthValueFact(number, !wanted), failing);
    CodeWriter::appendEdges(others, std::move(failing));
  }
  out.attachEdges(std::move(agreeing));
  return others;
}

RoutineBuilder::Edges RoutineBuilder::emitAllTests(ArrayRef<Term> conditions, bool wanted) {
  Edges others;
  // Paths on which a later condition is already known to fail skip the earlier tests.
  for (Term part : drop_begin(conditions, !conditions.empty())) {
    bool isNegated = part->op() == TermOp::Not;
    out.detachEdgesWithFact(truthValueFact(registerOf(isNegated ? part->operand(0) : part), isNegated == wanted),
                            others);
  }
  for (Term part : conditions)
    CodeWriter::appendEdges(others, emitTest(part, wanted));
  return others;
}

RoutineBuilder::Edges RoutineBuilder::emitOperatorTest(Term condition, bool wanted) {
  ArrayRef<Term> parts = condition->operands();
  Edges others;
  switch (TermOp op = condition->op()) {
  case TermOp::Not:
    return emitTest(parts[0], !wanted);
  case TermOp::And:
  case TermOp::Or:
    others = emitAllTests(parts, op == TermOp::And);
    return wanted == (op == TermOp::And) ? std::move(others) : swapPendingEdges(std::move(others));
  case TermOp::IfThenElse:
    emitBranches(emitTest(parts[0], true),
                 [&](bool holds) { CodeWriter::appendEdges(others, emitTest(parts[holds ? 1 : 2], wanted)); });
    return others;
  case TermOp::Equal:
  case TermOp::Less:
  case TermOp::LessEqual:
    if (parts[0]->sort().kind != SortKind::Array)
      return emitComparison(op, parts[0], parts[1], wanted);
    others = emitArrayEqualityTest(parts[0], parts[1]);
    return wanted ? std::move(others) : swapPendingEdges(std::move(others));
  default:
    return emitConstantComparison(TermOp::Equal, condition, 0, !wanted);
  }
}

RoutineBuilder::Edges RoutineBuilder::emitComparison(TermOp op, Term left, Term right, bool wanted) {
  if (op == TermOp::LessEqual)
    return emitComparison(TermOp::Less, right, left, !wanted);
  if (std::optional<int64_t> bound = constantOf(right))
    return emitConstantComparison(op, left, *bound, wanted);
  if (std::optional<int64_t> bound = constantOf(left); bound && *bound != INT64_MAX)
    return op == TermOp::Equal ? emitConstantComparison(op, right, *bound, wanted)
                               : emitConstantComparison(op, right, *bound + 1, !wanted);
  return out.writeTest(
      {.code = op == TermOp::Equal ? Opcode::IfEqual : Opcode::IfLess, .a = emitValue(left), .b = emitValue(right)},
      wanted);
}

/// Emits the test `term == bound` or `term < bound`. A state field is compared in place, without extracting it.
RoutineBuilder::Edges RoutineBuilder::emitConstantComparison(TermOp op, Term term, int64_t bound, bool wanted) {
  const BitField *field = fieldOf(term);
  if (!field || field->mask == UINT64_MAX || bound < field->domain.low || bound > field->domain.high)
    return out.writeTest({.code = op == TermOp::Equal ? Opcode::IfEqualConstant : Opcode::IfLessConstant,
                          .a = emitValue(term),
                          .x = bound},
                         wanted);
  return out.writeTest({.code = op == TermOp::Equal ? Opcode::IfBitsEqual : Opcode::IfBitsLess,
                        .b = field->word,
                        .x = static_cast<int64_t>(field->mask),
                        .y = (bound - field->domain.low) << field->shift},
                       wanted);
}

} // namespace tenon
