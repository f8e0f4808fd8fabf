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
static size_t untrustedOperandsOf(const ir::Expr &e) {
  using ir::Op;
  if (is_contained({Op::Element, Op::Divide, Op::Remainder}, e.op))
    return 1;
  bool onlyComputes = isComparison(e.op) || isBinder(e.op) ||
                      is_contained({Op::Member, Op::ToInt, Op::ToReal, Op::Negate, Op::Not, Op::Or, Op::And, Op::Add,
                                    Op::Subtract, Op::Multiply, Op::Conditional, Op::Lesser, Op::Larger, Op::HasValue,
                                    Op::Sure, Op::Present, Op::Let, Op::Then, Op::Call},
                                   e.op) ||
                      (e.type == DataType::boolean() && is_contained({Op::BitOr, Op::BitXor, Op::BitAnd}, e.op));
  return onlyComputes ? e.operands.size() : 0;
}

/// Returns how many leading operands of a statement may be out of range without making the lowered code wrong.
static size_t untrustedOperandsOf(const ir::Stmt &s) {
  using Kind = ir::Stmt::Kind;
  bool onlyComputes = is_contained({Kind::Declare, Kind::Assign, Kind::Update, Kind::Evaluate, Kind::Action,
                                    Kind::Assume, Kind::Assert, Kind::Return, Kind::Test, Kind::Weak, Kind::Strong},
                                   s.kind);
  return onlyComputes ? s.operands.size() : 0;
}

namespace {

class TrustFinder {
public:
  void add(const ir::Unit &unit) {
    walk(unit, {[&](const ir::Stmt &s) { visit(s); }, [&](const ir::Expr &e) { visit(e); }, /*entersCalls=*/true});
  }

  /// Returns the source positions of the variables whose ranges the code relies on, directly or through assignments.
  DenseSet<const char *> declarations() {
    DenseSet<const char *> found;
    for (size_t next = 0; next < trusted.size();) {
      const ir::Variable *variable = trusted[next++];
      // The passes assume no range for an `int`, so the values assigned to it need no range either.
      if (variable->type == DataType() && variable->storage != ir::Storage::Bound)
        continue;
      found.insert(variable->range.Start.getPointer());
      for (const ir::Expr *value : valuesGiven.lookup(variable))
        trust(*value);
    }
    return found;
  }

private:
  void trust(const ir::Expr &value) {
    auto note = [&](const ir::Expr &e) {
      if (e.op == ir::Op::Variable)
        trusted.insert(e.variable.get());
    };
    if (seen.insert(&value).second)
      walk(value, {.expression = note, .entersCalls = true});
  }

  void trustIndices(const ir::NameRef &name) {
    for (const ir::Name::Part &part : name ? ArrayRef(name->parts) : ArrayRef<ir::Name::Part>())
      if (part.index)
        trust(*part.index);
  }

  void visit(const ir::Expr &e) {
    trustIndices(e.name);
    for (const ir::ExprRef &operand : drop_begin(e.operands, untrustedOperandsOf(e)))
      trust(*operand);
    if (e.op == ir::Op::Let)
      valuesGiven[e.variable.get()].push_back(&e.operand(0));
    if (e.op == ir::Op::Call)
      for (auto [parameter, argument] : zip(e.function->parameters, e.operands))
        valuesGiven[parameter.get()].push_back(argument.get());
  }

  void visit(const ir::Stmt &s) {
    trustIndices(s.name);
    for (const ir::ExprRef &operand : drop_begin(s.operands, untrustedOperandsOf(s)))
      trust(*operand);
    // A loop within a step may be bounded only by the ranges of the variables in its test.
    auto trustTestOfLoop = [&](const ir::Stmt &inner) {
      if (inner.isLoop())
        trust(*inner.test().value());
    };
    if ((s.isAtomic() || s.kind == ir::Stmt::Kind::Assume) && s.effects.has(ir::Effects::Loops))
      walk(s, {.statement = trustTestOfLoop, .entersCalls = true});
    if (const ir::Variable *changed = s.target ? rootOf(*s.target) : nullptr)
      append_range(valuesGiven[changed], map_range(s.operands, [](const ir::ExprRef &value) { return value.get(); }));
  }

  SetVector<const ir::Variable *> trusted;
  DenseMap<const ir::Variable *, SmallVector<const ir::Expr *, 2>> valuesGiven;
  DenseSet<const ir::Expr *> seen;
};

} // namespace

std::vector<VariableId> rangeCriticalVariables(ArrayRef<ProgramVariable> variables, ArrayRef<SystemLeaf> leaves) {
  TrustFinder finder;
  DenseSet<const ComponentModel *> added;
  for (const SystemLeaf &leaf : leaves)
    if (leaf.component && leaf.component->checked && added.insert(leaf.component).second)
      finder.add(*leaf.component->checked);
  DenseSet<const char *> declarations = finder.declarations();
  std::vector<VariableId> ids;
  for (auto [id, variable] : enumerate(variables))
    if (variable.low && !variable.isScratch &&
        (declarations.contains(variable.range.Start.getPointer()) ||
         (variable.written && variable.written->type.mayHaveUnusedSlots())))
      ids.push_back(id);
  return ids;
}

} // namespace tenon
