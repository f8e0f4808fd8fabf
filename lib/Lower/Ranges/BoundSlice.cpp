//===- BoundSlice.cpp - What decides whether a bound cuts a failed step ---===//

#include "BoundSlice.h"

#include "tenon/IR/Code/Walk.h"

using namespace llvm;

namespace tenon {

BoundSlice::BoundSlice(ArrayRef<StepPath::Piece> pieces, BitVector seen, VariableIds idOf)
    : variables(std::move(seen)), idOf(std::move(idOf)) {
  size_t known = 0;
  do {
    known = variables.count();
    for (const StepPath::Piece &piece : pieces)
      if (piece.edge->test)
        addReads(*piece.edge->test->value());
      else
        addIfItMatters(*piece.edge->action);
  } while (known != variables.count());
}

/// Whether the code has a Break, a Continue or a Return that leads out of it.
static bool isLeftBy(const ir::Stmt &code, ir::Stmt::Kind jump) {
  using Kind = ir::Stmt::Kind;
  bool endsHere = jump == Kind::Return ? code.kind == Kind::Body
                                       : code.isLoop() || (jump == Kind::Break && code.kind == Kind::Breakable);
  return code.kind == jump ||
         (!endsHere && any_of(code.children, [&](const ir::StmtRef &child) { return isLeftBy(*child, jump); }));
}

/// Whether the statement matters apart from its children. A Branch is the one condition that a failed way has to meet.
bool BoundSlice::hasEffect(const ir::Stmt &statement) const {
  using Kind = ir::Stmt::Kind;
  if (statement.isSynchronization() || statement.isFairnessMark() ||
      is_contained({Kind::Reply, Kind::Branch}, statement.kind))
    return true;
  const ir::ExprRef &target = statement.target;
  return target && any_of(target->op == ir::Op::Tuple ? ArrayRef(target->operands) : ArrayRef(target),
                          [&](const ir::ExprRef &part) { return variables[idOf(*rootOf(*part))]; });
}

void BoundSlice::addReads(const ir::Expr &expression) {
  walk(expression, {.expression = [&](const ir::Expr &e) {
         // The indices of quantifiers, and the variables of a function within an expression, are not the step's.
         if (e.variable && e.variable->storage != ir::Storage::Bound && idOf(*e.variable) < variables.size())
           variables.set(idOf(*e.variable));
       }});
}

/// A jump matters only within a statement that does, because the others are not entered.
void BoundSlice::addIfItMatters(const ir::Stmt &statement) {
  using Kind = ir::Stmt::Kind;
  bool jumps =
      isLeftBy(statement, Kind::Break) || isLeftBy(statement, Kind::Continue) || isLeftBy(statement, Kind::Return);
  if (!jumps && !contains(statement, [&](const ir::Stmt &s) { return hasEffect(s); }))
    return;
  statements.insert(&statement);
  for (const ir::ExprRef &value : valuesOf(statement))
    addReads(*value);
  if (statement.kind == Kind::If || statement.isLoop())
    addReads(*statement.test().value());
  for (const ir::StmtRef &child : statement.children)
    addIfItMatters(*child);
}

} // namespace tenon
