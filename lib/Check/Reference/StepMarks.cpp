//===- StepMarks.cpp - Step names, fairness, guards, `old` and deferred range checks -===//
//
// Quotation marks enclose rules from docs/steps.md.
//
// Under a bound, a step runs to its end even if a value leaves its range. Unless the bound then cuts it off, it is an
// ERROR as usual. A later failure in such a step is cut off with it, since it may be caused by the impossible value. A
// full set or list counts further members but loses some, so only an upper bound on its size is known. A bound whose
// condition is undefined cuts off nothing, and one that cuts off no step changes no verdict.
//
//===----------------------------------------------------------------------===//

#include "Machine.h"

using namespace llvm;

namespace tenon::reference {

/// Evaluates and emits the name and arguments of a `step`, before its body. Returns true once that is done, or if there
/// is no name.
bool Machine::emitStepName(Frame &frame, const ast::AtomicStatement &statement) {
  if (!statement.name || frame.phase == 1)
    return true;
  if (frame.values.empty())
    push(statement.name);
  else if (frame.values.size() <= statement.arguments.size())
    evaluate(*statement.arguments[frame.values.size() - 1]);
  else if (communicate({Communication::Kind::Action, frame.values.front(),
                        Datum::ofParts(ArrayRef(frame.values).drop_front().vec())}))
    frame.phase = 1;
  return false;
}

/// Returns a string that identifies a cell uniquely.
static std::string identityOf(const Cell &cell) {
  std::string text = std::to_string(reinterpret_cast<uintptr_t>(cell.name));
  for (uint32_t position : cell.path)
    text += "." + std::to_string(position);
  return text;
}

/// Runs a `weak` or `strong` statement. It has a separate fairness constraint for each value of an enclosing `choose`,
/// and of the parameters of its function. For a reference, the target counts as its value.
void Machine::fair(Frame &frame, const ast::FairStatement &statement) {
  if (frame.count == 1) {
    endOpenStep();
    return pop();
  }
  if (!leadsToStep())
    return;
  hasTakenBranch = true;
  FairnessConstraint &duty = duties.emplace_back(FairnessConstraint{instance->leaf, &statement});
  for (const Frame &outer : reverse(thread.frames)) {
    const auto *function = outer.as<ast::FunctionStatement>();
    if (function || outer.asStatement<ast::ChooseStatement>())
      for (const Variable &variable : ArrayRef(outer.locals).take_front(function ? function->formals.size() : SIZE_MAX))
        duty.values.push_back(variable.referent ? identityOf(variable.referent->cell) : variable.value.text());
    if (function)
      break;
  }
  sequence(frame, statement.body);
}

/// Tests a guard as part of the first step of its block, branch, call or `synchronized`. Returns true once it has been
/// tested, so that control continues after it.
bool Machine::passesGuard(Frame &frame, const ast::Expr &condition) {
  if (frame.values.empty()) {
    if (leadsToStep())
      push(&condition).isAtomic = true;
    return false;
  }
  hasTakenBranch = true;
  // Continue even if the guard is false, since the `idle` and `accept` marks after it still count.
  if (!waitsUntil(std::exchange(frame.values, {}).front())) {
    status = Status::Running;
    isInfeasible = true;
  }
  return true;
}

/// "`old(e)` is the value of e before the step."
void Machine::old(Frame &frame, const ast::CallExpr &e) {
  if (!oldSurroundings) { // There is no previous state, as in a constant.
    status = Status::Blocked;
    return;
  }
  std::swap(shared, oldShared);
  std::swap(surroundings, oldSurroundings);
  frame.values.empty() ? evaluate(*e.arguments.front(), frame.expected) : yield(Datum(frame.values.front()));
}

/// Whether range errors are deferred to the end of the step, since a step that the bound cuts off is no ERROR. They are
/// not deferred in a function that only computes.
bool Machine::defersRangeChecks() const {
  return file().hasBound && instance->component && !outer && !ignoresValues && !hasFailed &&
         none_of(thread.frames, std::mem_fn(&Frame::onlyComputes));
}

static bool isPlainType(const Type &type) {
  return type.shape == Type::Shape::Plain && all_of(make_pointee_range(type.parts), isPlainType);
}

/// Whether a place may leave its range and return to it within a step. That is allowed for a variable that a bound
/// reads.
bool Machine::mayLeaveRangeInStep(const Place &place) const {
  return isPlainType(*place.cell.type) && file().namedByBounds.contains(place.cell.name->name) &&
         (place.cell.leaf == Cell::Shared || is_contained(make_pointer_range(thread.variables), place.variable));
}

/// Gives a value that is out of range this type anyway, and marks the step as overflowed.
Datum Machine::keepOutOfRange(const Datum &value, const Type &type) {
  // Beyond the bound, numbers may leave their ranges, but a container still cannot exceed its capacity.
  if (!file().isBeyondBound || type.shape != Type::Shape::Plain || type.setOf)
    hasOverflowed = failsUnlessCut = true;
  if (!type.isCompound())
    return Datum::ofNumber(value.number, type);
  if (type.shape != Type::Shape::Plain || type.setOf)
    return *convertContainer(value, type,
                             [&](const Datum &part, const Type &wanted) { return convertOrFail(part, wanted); });
  Datum result{Datum::Kind::Parts, &type};
  for (size_t i = 0; i < type.partCount(); ++i)
    result.parts.push_back(
        convertOrFail(value.parts.size() == type.partCount() ? value.parts[i] : value, type.part(i)));
  return result;
}

static bool hasLeftRange(const Datum &value) {
  return value.kind == Datum::Kind::Number ? !convert(value, *value.type) : any_of(value.parts, hasLeftRange);
}

bool Machine::isOutOfRange() const {
  return any_of(concat<const Variable>(thread.variables, *shared),
                [](const Variable &variable) { return hasLeftRange(variable.value); });
}

} // namespace tenon::reference
