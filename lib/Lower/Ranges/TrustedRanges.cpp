//===- TrustedRanges.cpp - The ranges that lowered code relies on ---------===//

#include "TrustedRanges.h"

#include "tenon/Front/Sema/ComponentModel.h"
#include "tenon/IR/Code/Unit.h"
#include "tenon/IR/Code/Walk.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

/// Returns how many leading operands of an expression may be out of range without making the lowered code wrong.
static size_t rangeTolerantOperandCount(const ir::Expr &e) {
  using ir::Op;
  if (is_contained({Op::Element, Op::Divide, Op::Remainder}, e.op))
    return 1;
  bool onlyComputes =
      isComparison(e.op) || isBinder(e.op) ||
      is_contained({Op::Member, Op::ToInt, Op::ToReal, Op::Negate, Op::Not, Op::Or, Op::And, Op::Add, Op::Subtract,
                    Op::Multiply, Op::Conditional, Op::MinOfTwo, Op::MaxOfTwo, Op::HasValue, Op::CannotFail,
                    Op::RequireValue, Op::Let, Op::AfterEvaluating, Op::Call},
                   e.op) ||
      (e.type == DataType::boolean() && is_contained({Op::BitOr, Op::BitXor, Op::BitAnd}, e.op));
  return onlyComputes ? e.operands.size() : 0;
}

/// Returns how many leading operands of a statement may be out of range without making the lowered code wrong.
static size_t rangeTolerantOperandCount(const ir::Stmt &s) {
  using Kind = ir::Stmt::Kind;
  bool onlyComputes =
      is_contained({Kind::Declare, Kind::Assign, Kind::Update, Kind::Evaluate, Kind::Action, Kind::Assume, Kind::Assert,
                    Kind::Return, Kind::Test, Kind::WeakFairness, Kind::StrongFairness},
                   s.kind);
  return onlyComputes ? s.operands.size() : 0;
}

namespace {

class RangeDependenceFinder {
public:
  void add(const ir::Unit &unit) {
    walk(unit, {[&](const ir::Stmt &s) { visit(s); }, [&](const ir::Expr &e) { visit(e); }, /*entersCalls=*/true});
  }

  /// Returns the source positions of the variables whose ranges the code relies on, directly or through assignments.
  DenseSet<const char *> rangeCriticalDeclarations() {
    DenseSet<const char *> found;
    for (size_t next = 0; next < criticalVariables.size();) {
      const ir::Variable *variable = criticalVariables[next++];
      // The passes assume no range for an `int`, so the values assigned to it need no range either.
      if (variable->type == DataType() && variable->storage != ir::Storage::Bound)
        continue;
      found.insert(variable->range.Start.getPointer());
      for (const ir::Expr *value : valuesAssignedTo.lookup(variable))
        markVariablesRangeCritical(*value);
    }
    return found;
  }

private:
  void markVariablesRangeCritical(const ir::Expr &value) {
    auto note = [&](const ir::Expr &e) {
      if (e.op == ir::Op::Variable)
        criticalVariables.insert(e.variable.get());
    };
    if (markedExpressions.insert(&value).second)
      walk(value, {.expression = note, .entersCalls = true});
  }

  void markIndicesRangeCritical(const ir::NameRef &name) {
    for (const ir::Name::Part &part : name ? ArrayRef(name->parts) : ArrayRef<ir::Name::Part>())
      if (part.index)
        markVariablesRangeCritical(*part.index);
  }

  void visit(const ir::Expr &e) {
    markIndicesRangeCritical(e.name);
    for (const ir::ExprRef &operand : drop_begin(e.operands, rangeTolerantOperandCount(e)))
      markVariablesRangeCritical(*operand);
    if (e.op == ir::Op::Let)
      valuesAssignedTo[e.variable.get()].push_back(&e.operand(0));
    if (e.op == ir::Op::Call)
      for (auto [parameter, argument] : zip(e.function->parameters, e.operands))
        valuesAssignedTo[parameter.get()].push_back(argument.get());
  }

  void visit(const ir::Stmt &s) {
    markIndicesRangeCritical(s.name);
    for (const ir::ExprRef &operand : drop_begin(s.operands, rangeTolerantOperandCount(s)))
      markVariablesRangeCritical(*operand);
    // A loop within a step may be bounded only by the ranges of the variables in its test.
    auto trustTestOfLoop = [&](const ir::Stmt &inner) {
      if (inner.isLoop())
        markVariablesRangeCritical(*inner.test().value());
    };
    if ((s.isAtomic() || s.kind == ir::Stmt::Kind::Assume) && s.effects.has(ir::Effects::HasLoops))
      walk(s, {.statement = trustTestOfLoop, .entersCalls = true});
    if (const ir::Variable *changed = s.target ? rootVariableOf(*s.target) : nullptr)
      append_range(valuesAssignedTo[changed],
                   map_range(s.operands, [](const ir::ExprRef &value) { return value.get(); }));
  }

  SetVector<const ir::Variable *> criticalVariables;
  DenseMap<const ir::Variable *, SmallVector<const ir::Expr *, 2>> valuesAssignedTo;
  DenseSet<const ir::Expr *> markedExpressions;
};

} // namespace

std::vector<VariableId> rangeCriticalVariables(ArrayRef<ProgramVariable> variables, ArrayRef<SystemLeaf> leaves) {
  RangeDependenceFinder finder;
  DenseSet<const ComponentModel *> added;
  for (const SystemLeaf &leaf : leaves)
    if (leaf.component && leaf.component->checked && added.insert(leaf.component).second)
      finder.add(*leaf.component->checked);
  DenseSet<const char *> declarations = finder.rangeCriticalDeclarations();
  std::vector<VariableId> ids;
  for (auto [id, variable] : enumerate(variables))
    if (variable.low && !variable.isScratch &&
        (declarations.contains(variable.range.Start.getPointer()) ||
         (variable.sourcePath && variable.sourcePath->variableType.mayHaveUnusedSlots())))
      ids.push_back(id);
  return ids;
}

} // namespace tenon
