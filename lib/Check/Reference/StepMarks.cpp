//===- StepMarks.cpp - Names, fairness, guards, `old`, and late tests of ranges -===//
//
// The comments follow docs/steps.md.
//
// Under a bound, a step runs to its end even if a value leaves its range. If it is not cut, it is an ERROR as usual. A
// failure that comes after a value has left its range is cut with the step, since it may come from a value that the
// model does not have. A full set or list counts further members but loses some, so only an upper limit of its size is
// known. A bound whose condition is undefined cuts nothing, and one that cuts no step changes no verdict.
//
//===----------------------------------------------------------------------===//

#include "Machine.h"

using namespace llvm;

namespace tenon::reference {

/// "The arguments are evaluated before the statement." Returns whether the step has got its name, or needs none.
bool Machine::hasName(Frame &frame, const ast::AtomicStatement &statement) {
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

/// A text that no other place has.
static std::string identityOf(const Cell &cell) {
  std::string text = std::to_string(reinterpret_cast<uintptr_t>(cell.name));
  for (uint32_t position : cell.path)
    text += "." + std::to_string(position);
  return text;
}

/// "Each value of a `choose` around it, and of a parameter of its function, is owed fairness by itself." So is each
/// place that a reference stands for.
void Machine::fair(Frame &frame, const ast::FairStatement &statement) {
  if (frame.count == 1) {
    endOpenStep();
    return pop();
  }
  if (!leadsToStep())
    return;
  hasChosen = true;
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

/// "A guard joins only the first step of its block, branch, call or `synchronized`." Returns whether the condition has
/// been tested, so that control goes on behind it.
bool Machine::passesGuard(Frame &frame, const ast::Expr &condition) {
  if (frame.values.empty()) {
    if (leadsToStep())
      push(&condition).isAtomic = true;
    return false;
  }
  hasChosen = true;
  // The marks of what follows count even where the condition is false.
  if (!waitsUntil(std::exchange(frame.values, {}).front())) {
    status = Status::Running;
    isRuledOut = true;
  }
  return true;
}

/// "`old(e)` is the value of e before the step."
void Machine::old(Frame &frame, const ast::CallExpr &e) {
  if (!oldSurroundings) { // It is no constant.
    status = Status::Blocked;
    return;
  }
  std::swap(shared, oldShared);
  std::swap(surroundings, oldSurroundings);
  frame.values.empty() ? evaluate(*e.arguments.front(), frame.expected) : yield(Datum(frame.values.front()));
}

/// "A step that the bound cuts is no ERROR, even if a value has left its range." That is not so within an expression.
bool Machine::defersRanges() const {
  return file().hasBound && instance->component && !outer && !ignoresValues && !hasFailed &&
         none_of(thread.frames, std::mem_fn(&Frame::onlyComputes));
}

static bool isPlainType(const Type &type) {
  return type.shape == Type::Shape::Plain && all_of(make_pointee_range(type.parts), isPlainType);
}

/// "Within a step, a variable that a bound reads can leave its range and come back."
bool Machine::mayComeBack(const Place &place) const {
  return isPlainType(*place.cell.type) && file().namedByBounds.contains(place.cell.name->name) &&
         (place.cell.leaf == Cell::Shared || is_contained(make_pointer_range(thread.variables), place.variable));
}

/// A value that does not fit, with this type all the same.
Datum Machine::overflown(const Datum &value, const Type &type) {
  // A container that has no room cannot go on even beyond the bound.
  if (!file().isBeyondBound || type.shape != Type::Shape::Plain || type.setOf)
    hasOverflowed = failsLate = true;
  if (!type.isCompound())
    return Datum::ofNumber(value.number, type);
  if (type.shape != Type::Shape::Plain || type.setOf)
    return *reshaped(value, type, [&](const Datum &part, const Type &wanted) { return fitted(part, wanted); });
  Datum result{Datum::Kind::Parts, &type};
  for (size_t i = 0; i < type.partCount(); ++i)
    result.parts.push_back(fitted(value.parts.size() == type.partCount() ? value.parts[i] : value, type.part(i)));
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
