//===- StepMarks.cpp - Step names, fairness, guards, `old`, overflow ------===//
//
// See docs/steps.md for the rules.
//
// A `bound` *cuts* a step, which drops it from the search, if the bound's condition is false afterwards. So a step runs
// to its end even if a value leaves its range, and goes to ERROR only if it is not cut. A later failure in such a step
// is cut with it, since the impossible value may be the cause. A full set or list keeps counting added members but
// loses some, so only an upper limit of its size is known. A bound whose condition is undefined cuts nothing, and a
// bound that cuts no step changes no verdict.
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

/// Returns a string that identifies the address of a variable's part uniquely.
static std::string identityOf(const VariableAddress &address) {
  std::string text = std::to_string(reinterpret_cast<uintptr_t>(address.name));
  for (uint32_t position : address.path)
    text += "." + std::to_string(position);
  return text;
}

/// Runs a `weak` or `strong` fairness statement. It gives a separate constraint for each value of the enclosing
/// `choose` variables and function parameters. A reference parameter is distinguished by the variable that it refers
/// to.
void Machine::runFairnessStatement(Frame &frame, const ast::FairStatement &statement) {
  if (frame.count == 1) {
    endStepUnlessEnded();
    return popAndEndAtomicStep();
  }
  if (!continueUnlessStepOver())
    return;
  hasPassedSelectOrGuard = true;
  FairnessConstraint &constraint = fairnessConstraints.emplace_back(FairnessConstraint{instance->leaf, &statement});
  for (const Frame &outer : reverse(thread.frames)) {
    const auto *function = outer.as<ast::FunctionStatement>();
    if (function || outer.asStatement<ast::ChooseStatement>())
      for (const Variable &variable : ArrayRef(outer.locals).take_front(function ? function->formals.size() : SIZE_MAX))
        constraint.values.push_back(variable.referenceTarget ? identityOf(variable.referenceTarget->address)
                                                             : variable.value.text());
    if (function)
      break;
  }
  runSequence(frame, statement.body);
}

/// Tests the guard of a statement that takes several steps, as a part of that statement's first step. Returns true once
/// the test is done. If the guard is false, the path is marked as infeasible.
bool Machine::evaluateGuard(Frame &frame, const ast::Expr &condition) {
  if (frame.values.empty()) {
    if (continueUnlessStepOver())
      push(&condition).isAtomic = true;
    return false;
  }
  hasPassedSelectOrGuard = true;
  // Continue even if the guard is false, since the `idle` and `accept` marks after it still count.
  if (!passOrBlock(std::exchange(frame.values, {}).front())) {
    status = Status::Running;
    isInfeasible = true;
  }
  return true;
}

/// Evaluates `old(e)`, which is the value of e before the step.
void Machine::evaluateOld(Frame &frame, const ast::CallExpr &e) {
  if (!oldComponentVariables) { // There is no previous state, as in a constant.
    status = Status::Blocked;
    return;
  }
  std::swap(sharedVariables, oldSharedVariables);
  std::swap(componentVariables, oldComponentVariables);
  frame.values.empty() ? evaluate(*e.arguments.front(), frame.expectedType) : yieldValue(Datum(frame.values.front()));
}

/// Whether range errors are deferred to the end of the step, since a step that the `bound` excludes is no ERROR. They
/// are not deferred within a function that merely computes a value.
bool Machine::defersRangeChecks() const {
  return file().hasBound && instance->component && !enclosingMachine && !ignoresValues && !hasFailed &&
         none_of(thread.frames, std::mem_fn(&Frame::isPureComputation));
}

static bool isPlainType(const Type &type) {
  return type.shape == Type::Shape::Plain && all_of(make_pointee_range(type.parts), isPlainType);
}

/// Whether an lvalue may leave its range temporarily within a step. That is allowed for a variable that a `bound`
/// reads.
bool Machine::mayLeaveRangeInStep(const Lvalue &place) const {
  return isPlainType(*place.address.type) && file().namesInBoundConditions.contains(place.address.name->name) &&
         (place.address.leaf == VariableAddress::SharedLeaf ||
          is_contained(make_pointer_range(thread.variables), place.variable));
}

/// Converts a value to a type although it is out of range, and records the overflow.
Datum Machine::convertWithOverflow(const Datum &value, const Type &type) {
  // In System::expandBeyondBound(), numbers may leave their ranges, but a container still cannot exceed its capacity.
  if (!file().ignoresBoundAndRanges || type.shape != Type::Shape::Plain || type.setElementType)
    hasOverflowed = failsUnlessCut = true;
  if (!type.isCompound())
    return Datum::ofNumber(value.number, type);
  if (type.shape != Type::Shape::Plain || type.setElementType)
    return *convertContainer(value, type,
                             [&](const Datum &part, const Type &wanted) { return convertOrFail(part, wanted); });
  Datum result{Datum::Kind::Parts, &type};
  for (size_t i = 0; i < type.partCount(); ++i)
    result.parts.push_back(
        convertOrFail(value.parts.size() == type.partCount() ? value.parts[i] : value, type.part(i)));
  return result;
}

static bool hasOutOfRangeScalar(const Datum &value) {
  return value.kind == Datum::Kind::Number ? !convert(value, *value.type) : any_of(value.parts, hasOutOfRangeScalar);
}

bool Machine::hasVariableOutOfRange() const {
  return any_of(concat<const Variable>(thread.variables, *sharedVariables),
                [](const Variable &variable) { return hasOutOfRangeScalar(variable.value); });
}

} // namespace tenon::reference
