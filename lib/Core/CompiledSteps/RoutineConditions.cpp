//===- RoutineConditions.cpp - Conditions as jumps ------------------------===//

#include "RoutineBuilder.h"

using namespace llvm;

namespace tenon {

RoutineBuilder::Edges RoutineBuilder::swapEdges(Edges others) {
  Edges these = out.detachEdges();
  out.attachEdges(std::move(others));
  return these;
}

void RoutineBuilder::emitBranches(Edges others, function_ref<void(bool)> branch) {
  if (out.isReachable())
    branch(true);
  Edges done = swapEdges(std::move(others));
  if (out.isReachable())
    branch(false);
  out.attachEdges(std::move(done));
}

RoutineBuilder::Edges RoutineBuilder::require(Term condition, bool wanted) {
  if (condition->op() == TermOp::Not)
    return require(condition->operand(0), !wanted);
  if (isConstant(condition))
    return (constantOf(condition) != 0) == wanted ? Edges() : out.detachEdges();
  Register number = registerOf(condition);
  Edges agreeing, others;
  out.divertKnowing(hasTruth(number, wanted), agreeing);
  out.divertKnowing(hasTruth(number, !wanted), others);
  if (out.isReachable()) {
    // Inline even a shared condition a few times. Its jumps tell later code which of its subconditions have held, which a
    // routine call would not.
    constexpr unsigned MaxCopies = 4;
    PackedCode::TermInfo &usage = code.infoOf(condition);
    bool mayBeCopied = buildsCommands && scopes.size() == 1 && !condition->hasBinders();
    bool isInPlace =
        !usage.needsExactEval && (!needsOwnRoutine(condition) || (mayBeCopied && usage.copies < MaxCopies));
    usage.copies += isInPlace && usage.copies < MaxCopies;
    Edges failing = isInPlace ? requireOperator(condition, wanted) : requireBound(TermOp::Equal, condition, 0, !wanted);
    out.addFact(hasTruth(number, wanted));
    CodeWriter::addFact(hasTruth(number, !wanted), failing);
    CodeWriter::append(others, std::move(failing));
  }
  out.attachEdges(std::move(agreeing));
  return others;
}

RoutineBuilder::Edges RoutineBuilder::requireAll(ArrayRef<Term> conditions, bool wanted) {
  Edges others;
  // Paths on which a later condition is already known to fail skip the earlier tests.
  for (Term part : drop_begin(conditions, !conditions.empty())) {
    bool isNegated = part->op() == TermOp::Not;
    out.divertKnowing(hasTruth(registerOf(isNegated ? part->operand(0) : part), isNegated == wanted), others);
  }
  for (Term part : conditions)
    CodeWriter::append(others, require(part, wanted));
  return others;
}

RoutineBuilder::Edges RoutineBuilder::requireOperator(Term condition, bool wanted) {
  ArrayRef<Term> parts = condition->operands();
  Edges others;
  switch (TermOp op = condition->op()) {
  case TermOp::Not:
    return require(parts[0], !wanted);
  case TermOp::And:
  case TermOp::Or:
    others = requireAll(parts, op == TermOp::And);
    return wanted == (op == TermOp::And) ? std::move(others) : swapEdges(std::move(others));
  case TermOp::IfThenElse:
    emitBranches(require(parts[0], true),
                 [&](bool holds) { CodeWriter::append(others, require(parts[holds ? 1 : 2], wanted)); });
    return others;
  case TermOp::Equal:
  case TermOp::Less:
  case TermOp::LessEqual:
    if (parts[0]->sort().kind != SortKind::Array)
      return requireOrder(op, parts[0], parts[1], wanted);
    others = requireSameElements(parts[0], parts[1]);
    return wanted ? std::move(others) : swapEdges(std::move(others));
  default:
    return requireBound(TermOp::Equal, condition, 0, !wanted);
  }
}

RoutineBuilder::Edges RoutineBuilder::requireOrder(TermOp op, Term left, Term right, bool wanted) {
  if (op == TermOp::LessEqual)
    return requireOrder(TermOp::Less, right, left, !wanted);
  if (std::optional<int64_t> bound = constantOf(right))
    return requireBound(op, left, *bound, wanted);
  if (std::optional<int64_t> bound = constantOf(left); bound && *bound != INT64_MAX)
    return op == TermOp::Equal ? requireBound(op, right, *bound, wanted) : requireBound(op, right, *bound + 1, !wanted);
  return out.test(
      {.code = op == TermOp::Equal ? Opcode::IfEqual : Opcode::IfLess, .a = valueOf(left), .b = valueOf(right)},
      wanted);
}

/// Emits the test `term == bound` or `term < bound`. A state field is compared in place, without extracting it.
RoutineBuilder::Edges RoutineBuilder::requireBound(TermOp op, Term term, int64_t bound, bool wanted) {
  const BitField *field = fieldOf(term);
  if (!field || field->mask == UINT64_MAX || bound < field->domain.low || bound > field->domain.high)
    return out.test(
        {.code = op == TermOp::Equal ? Opcode::IfEqualTo : Opcode::IfLessThan, .a = valueOf(term), .x = bound}, wanted);
  return out.test({.code = op == TermOp::Equal ? Opcode::IfBitsEqual : Opcode::IfBitsLess,
                   .b = field->word,
                   .x = static_cast<int64_t>(field->mask),
                   .y = (bound - field->domain.low) << field->shift},
                  wanted);
}

} // namespace tenon
