//===- Verifier.cpp - The invariants of the IR ----------------------------===//

#include "Nodes.h"

#include "tenon/IR/Code/Printer.h"
#include "tenon/IR/Code/Verifier.h"
#include "tenon/IR/Code/Walk.h"

#include "llvm/ADT/SmallPtrSet.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace tenon::ir {

static bool hasRequiredMembers(const Expr &e) {
  bool needsVariable = e.op == Op::Variable || e.op == Op::Let || isBinder(e.op);
  return (e.variable || !needsVariable) && (e.function || (e.op != Op::Call && e.op != Op::InlinedCall)) &&
         (e.body || (e.op != Op::InlinedCall && e.op != Op::Do)) && (e.name || e.op != Op::Invoke);
}

static bool isDomainNode(const Expr &e) {
  return e.op == Op::Span || e.op == Op::AllValues || e.type.isSet();
}

static bool isTestNode(const StmtRef &s) {
  return s->kind >= Stmt::Kind::Test && s->kind <= Stmt::Kind::NotTest;
}

/// Returns true if a node's operator applies to these kinds of types, as Size does only to containers.
static bool hasValidTypeKinds(const Expr &e) {
  if (isBinder(e.op) && !isDomainNode(e.operand(0)))
    return false;
  switch (e.op) {
  case Op::Not:
  case Op::Or:
  case Op::And:
  case Op::In:
  case Op::Forall:
  case Op::Exists:
    return e.type == DataType::boolean();
  case Op::Element:
    return !e.operand(0).type.hasFields() || e.operand(0).type.isSequence() ||
           e.operand(0).type.is(DataType::Kind::Queue);
  case Op::Member:
    return e.operand(0).type.hasFields();
  case Op::Fill:
  case Op::Copy:
    return e.type.isArray();
  case Op::Tabulate:
    return e.type.isArray() || e.type.isParametric();
  case Op::SetOf:
  case Op::Union:
  case Op::Intersection:
  case Op::Difference:
  case Op::UnionOver:
    return e.type.isContainer();
  case Op::Size:
  case Op::Concat:
  case Op::Slice:
  case Op::Subset:
  case Op::Permutation:
    return e.operand(0).type.isContainer();
  case Op::ToInt:
    return e.operand(0).type.isScalar();
  case Op::Span:
    return e.operand(1).type == DataType();
  default:
    return true;
  }
}

/// Returns true if the types of the operands agree with each other and with the result type.
static bool hasConsistentTypes(const Expr &e) {
  auto areOwn = [&](ArrayRef<ExprRef> operands) {
    return all_of(operands, [&](const ExprRef &operand) { return operand->type == e.type; });
  };
  auto areOf = [&](const auto &types) {
    return equal(e.operands, types,
                 [](const ExprRef &operand, DataType type) { return operand->type == type.valueType(); });
  };
  if (isComparison(e.op))
    return e.type == DataType::boolean() && e.operand(0).type == e.operand(1).type;
  switch (e.op) {
  case Op::Constant:
    return e.constant && (e.constant->empty() || e.constant->size() == e.type.scalarCount());
  case Op::Variable:
    return e.variable->type.valueType() == e.type;
  case Op::Union:
  case Op::Intersection:
  case Op::Difference:
  case Op::Concat:
    return all_of(e.operands, [&](const ExprRef &operand) {
      return operand->type.kind() == e.type.kind() && operand->type.element() == e.type.element();
    });
  case Op::Slice:
  case Op::Subset:
  case Op::Permutation:
  case Op::ValueAt:
  case Op::HasValue:
    return e.operands.back()->type == DataType();
  case Op::Element:
    if (e.operand(0).type.hasFields())
      return e.operand(0).type.element().valueType() == e.type && e.operand(1).type == DataType();
    [[fallthrough]];
  case Op::Member:
    return e.field < e.operand(0).type.partCount() && e.operand(0).type.part(e.field).valueType() == e.type &&
           (e.op == Op::Member || e.operand(1).type == DataType());
  case Op::Aggregate:
    return areOf(e.type.parts());
  case Op::Fill:
  case Op::SetOf:
    return areOf(std::vector(e.operands.size(), e.type.element()));
  case Op::Copy:
    return areOf(std::array{e.type, DataType(), DataType(), e.operand(3).type, DataType()}) &&
           e.operand(3).type.element() == e.type.element();
  case Op::In:
    return e.operand(1).type.isContainer() && e.operand(1).type.element().valueType() == e.operand(0).type;
  case Op::Call:
  case Op::InlinedCall:
    return areOf(map_range(e.function->parameters, [](const VariableRef &parameter) { return parameter->type; }));
  case Op::Conditional:
    return e.operand(0).type == DataType::boolean() && areOwn(ArrayRef(e.operands).drop_front());
  case Op::ShiftLeft:
  case Op::ShiftRight:
  case Op::Power:
  case Op::Span:
    return areOwn(e.operands.front());
  case Op::Forall:
  case Op::Exists:
  case Op::Sum:
  case Op::Min:
  case Op::Max:
  case Op::Let:
  case Op::AfterEvaluating:
    return areOwn(e.operands.back());
  case Op::ToReal:
  case Op::ToBits:
  case Op::ToEnum:
  case Op::RecordAccess:
    return e.operand(0).type == DataType();
  case Op::ToInt:
  case Op::Size:
  case Op::Tabulate:
  case Op::UnionOver:
  case Op::Convert:
  case Op::First:
  case Op::Invoke:
  case Op::Tuple:
    return true;
  default:
    return areOwn(e.operands);
  }
}

namespace {

class UnitVerifier {
public:
  struct Context {
    bool isInLoop = false, isWithinStep = false;
  };

  explicit UnitVerifier(Stage stage) : stage(stage) {}

  void check(const Expr &e, Context context) {
    NodeShape shape = shapeOf(e.op);
    if (!isFirstVisit(&e, context) || !checkShape(shape, e.operands.size(), 0) ||
        !require(hasRequiredMembers(e), shape, "lacks what it refers to"))
      return;
    require(hasValidTypeKinds(e) && hasConsistentTypes(e), shape, "has operands of the wrong types");
    require(stage < Stage::Layout || e.type.isFlat(), shape, "has a type that is not flat");
    for (const ExprRef &part : expressionsOf(e))
      check(*part, context);
    if (e.body)
      check(*e.body, {.isWithinStep = context.isWithinStep || e.op == Op::Do});
    else if (e.function && isFirstVisit(e.function.get(), context))
      check(*e.function->body, {.isWithinStep = context.isWithinStep});
  }

  void check(const Stmt &s, Context context) {
    NodeShape shape = shapeOf(s.kind);
    if (!checkShape(shape, s.operands.size(), s.children.size()))
      return;
    checkParts(s, shape);
    checkPlacement(s, shape, context);
    for (const ExprRef &part : expressionsOf(s))
      check(*part, context);
    context.isInLoop =
        s.isLoop() || s.kind == Kind::Switch || s.kind == Kind::Breakable || (context.isInLoop && !s.function);
    context.isWithinStep |= s.isAtomic();
    for (const StmtRef &child : s.children)
      check(*child, context);
  }

  std::string firstViolation;

private:
  using Kind = Stmt::Kind;

  /// Returns true at the first visit to a node. Visits inside and outside an atomic step count separately, since
  /// different invariants apply there.
  bool isFirstVisit(const void *node, Context context) {
    return (context.isWithinStep ? visitedWithinStep : visitedOutsideStep).insert(node).second;
  }

  bool require(bool holds, const NodeShape &shape, StringRef otherwise) {
    if (!holds && firstViolation.empty())
      firstViolation = ("`" + shape.printedName + "` " + otherwise).str();
    return holds;
  }

  bool checkShape(const NodeShape &shape, size_t operands, size_t children) {
    return require(shape.firstStage <= stage && stage <= shape.lastStage, shape, "does not belong to this stage") &&
           require(shape.operandArity.allows(operands) && shape.childArity.allows(children), shape,
                   "has the wrong number of parts");
  }

  void checkParts(const Stmt &s, const NodeShape &shape) {
    bool changes = s.kind >= Kind::Declare && s.kind <= Kind::Remove;
    bool needsTarget =
        changes || is_contained({Kind::Lock, Kind::Unlock, Kind::Choose, Kind::Pick, Kind::RememberRead}, s.kind);
    if (!require(s.target ? rootVariableOf(*s.target) || s.target->op == Op::Tuple : !needsTarget, shape,
                 "has no place as its target"))
      return;
    if (changes && s.kind <= Kind::Store && !s.operands.empty())
      require(s.target->type == s.value()->type, shape, "has a value of the wrong type");
    if (s.kind == Kind::Insert || s.kind == Kind::Remove)
      require(s.target->type.isContainer() && s.target->type.element().valueType() == s.value()->type, shape,
              "has a value of the wrong type");
    if (is_contained({Kind::AndTest, Kind::OrTest, Kind::NotTest}, s.kind))
      require(all_of(s.children, isTestNode), shape, "has a part that is no test");
    if (is_contained({Kind::Test, Kind::Assume, Kind::BranchCondition, Kind::Assert, Kind::ReadMarker}, s.kind))
      require(s.value()->type == DataType::boolean(), shape, "has no condition");
    if (s.isLoop() || is_contained({Kind::If, Kind::Await, Kind::RetryLoop}, s.kind))
      require(isTestNode(s.children.front()), shape, "does not begin with a test");
    require(!s.name || stage < Stage::Labels, shape, "still has a name");
    require(s.kind != Kind::Return || s.operands.empty() || stage < Stage::Calls, shape, "still has a value");
  }

  void checkPlacement(const Stmt &s, const NodeShape &shape, Context context) {
    require(context.isInLoop || (s.kind != Kind::Break && s.kind != Kind::Continue), shape, "stands in no loop");
    require(context.isWithinStep || s.kind != Kind::ReadMarker, shape, "stands outside of an atomic step");
    if (context.isWithinStep)
      require(!is_contained({Kind::Idle, Kind::Unfair, Kind::Accept, Kind::AccessMarker, Kind::Await, Kind::RetryLoop,
                             Kind::AndTest, Kind::OrTest},
                            s.kind) &&
                  (s.kind != Kind::Prelude || stage < Stage::Order),
              shape, "stands within one step");
    else if (stage >= Stage::Order && shape.lastStage > Stage::Labels && s.kind != Kind::Test)
      require(none_of(expressionsOf(s), [](const ExprRef &e) { return e->effects.has(Effects::ReadsShared); }), shape,
              "names a shared variable outside of an atomic step");
  }

  Stage stage;
  SmallPtrSet<const void *, 32> visitedOutsideStep, visitedWithinStep;
};

} // namespace

std::string findViolatedInvariant(const Unit &unit) {
  for (const State &state : unit.states)
    for (const State::Transition &transition : state.transitions)
      if (transition.target != ErrorTarget && transition.target >= unit.states.size())
        return "a transition leads to no state";
  UnitVerifier verifier(unit.stage);
  for (const StmtRef &s : statementsOf(unit))
    verifier.check(*s, {});
  if (unit.condition)
    verifier.check(*unit.condition, {.isWithinStep = true});
  return verifier.firstViolation;
}

bool isValid(const Unit &unit) {
  std::string fault = findViolatedInvariant(unit);
  if (!fault.empty()) // Print the fault first, because the printer may crash on invalid IR.
    errs() << "The IR is broken: " << fault << ".\n" << print(unit);
  return fault.empty();
}

} // namespace tenon::ir
