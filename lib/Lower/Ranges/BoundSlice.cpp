//===- BoundSlice.cpp - What decides whether a bound cuts a failed step ---===//

#include "BoundSlice.h"

#include "tenon/IR/Code/Walk.h"

using namespace llvm;

namespace tenon {

BoundSlice::BoundSlice(ArrayRef<StepPath::Piece> pieces, BitVector seen, VariableIdMapper idOf)
    : relevantVariables(std::move(seen)), idOf(std::move(idOf)) {
  size_t known = 0;
  do {
    known = relevantVariables.count();
    for (const StepPath::Piece &piece : pieces)
      if (piece.edge->test)
        addReads(*piece.edge->test->value());
      else
        addIfRelevant(*piece.edge->action);
  } while (known != relevantVariables.count());
}

/// Returns true if the code contains a jump of this kind (Break, Continue or Return) that leaves it.
static bool hasEscapingJump(const ir::Stmt &code, ir::Stmt::Kind jump) {
  using Kind = ir::Stmt::Kind;
  bool endsHere = jump == Kind::Return ? code.kind == Kind::FunctionBody
                                       : code.isLoop() || (jump == Kind::Break && code.kind == Kind::Breakable);
  return code.kind == jump ||
         (!endsHere && any_of(code.children, [&](const ir::StmtRef &child) { return hasEscapingJump(*child, jump); }));
}

/// Returns true if a statement itself, ignoring its children, belongs in the slice. A BranchCondition always does,
/// because it is the only kind of condition that is still tested after the step has failed.
bool BoundSlice::affectsSliceDirectly(const ir::Stmt &statement) const {
  using Kind = ir::Stmt::Kind;
  if (statement.isSynchronization() || statement.isFairnessMark() ||
      is_contained({Kind::Reply, Kind::BranchCondition}, statement.kind))
    return true;
  const ir::ExprRef &target = statement.target;
  return target && any_of(target->op == ir::Op::Tuple ? ArrayRef(target->operands) : ArrayRef(target),
                          [&](const ir::ExprRef &part) { return relevantVariables[idOf(*rootVariableOf(*part))]; });
}

void BoundSlice::addReads(const ir::Expr &expression) {
  walk(expression, {.expression = [&](const ir::Expr &e) {
         // Skip bound indices and the locals of functions within expressions, which are not variables of the step.
         if (e.variable && e.variable->storage != ir::Storage::Bound && idOf(*e.variable) < relevantVariables.size())
           relevantVariables.set(idOf(*e.variable));
       }});
}

/// Adds a statement to the slice, with the variables that it reads, if it has an effect or a jump leaves it. Jumps that
/// stay inside an irrelevant statement are ignored.
void BoundSlice::addIfRelevant(const ir::Stmt &statement) {
  using Kind = ir::Stmt::Kind;
  bool jumps = hasEscapingJump(statement, Kind::Break) || hasEscapingJump(statement, Kind::Continue) ||
               hasEscapingJump(statement, Kind::Return);
  if (!jumps && !contains(statement, [&](const ir::Stmt &s) { return affectsSliceDirectly(s); }))
    return;
  relevantStatements.insert(&statement);
  for (const ir::ExprRef &value : evaluatedExpressionsOf(statement))
    addReads(*value);
  if (statement.kind == Kind::If || statement.isLoop())
    addReads(*statement.test().value());
  for (const ir::StmtRef &child : statement.children)
    addIfRelevant(*child);
}

} // namespace tenon
