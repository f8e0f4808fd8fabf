//===- TestEdits.cpp - Edits that recheck stale conditions ----------------===//

#include "Proposals.h"

using namespace llvm;

namespace tenon::seq::sync {

static bool isIfWithoutElse(const StatementNode &node) {
  return node.kind == StmtSyntaxKind::If && !node.isElseIf && node.children.size() == 1;
}

/// Returns true if an `if` around a condition wait or a compare-exchange can become a `while`. It must have no `break`
/// or `continue` that the new loop would capture.
static bool canTurnIfIntoWhile(const StatementNode &node) {
  return isIfWithoutElse(node) && node.syncRoles & (WaitsOnCondition | CompareExchanges) &&
         !node.isSyncCall(WaitsOnCondition) && none_of(node.selfAndDescendants(), [&](const StatementNode *part) {
           return (part->isLoop() && part->syncRoles) ||
                  ((part->kind == StmtSyntaxKind::Break || part->kind == StmtSyntaxKind::Continue) &&
                   StatementRange{&node, &node}.isExitedBy(*part));
         });
}

static void proposeWhileForIf(Proposer &proposer) {
  Rewriter all(proposer.outline);
  for (const StatementNode *node : proposer.editableStatements) {
    if (!canTurnIfIntoWhile(*node))
      continue;
    Rewriter one(proposer.outline);
    one.replaceText(node->text.take_front(2), "while");
    proposer.addProposal(one, price::ObviousOmission,
                         "test " + quote(node->expressionText()) + " again, with `while` for `if`", *node);
    if (node->syncRoles & WaitsOnCondition)
      all.replaceText(node->text.take_front(2), "while");
  }
  proposer.addProposal(all, price::ReuseForSamePurpose, "test again after each wait, with `while` for `if`");
}

/// Proposes a flag that records a one-time signal, since a wait without a condition misses a signal that comes first.
static void proposeSignalFlag(Proposer &proposer, const StatementNode &wait) {
  if (wait.parent->parent || wait.parent->syncRoles == WaitsOnCondition ||
      any_of(proposer.editableStatements, [&](const StatementNode *node) {
        return node->enclosingLoop() && node->syncRoles & (WaitsOnCondition | SignalsOrBroadcasts);
      }))
    return;
  Rewriter rewriter(proposer.outline);
  std::string flag = rewriter.freshName("signalled");
  const StatementNode *first = nullptr;
  for (const StatementNode *node : proposer.editableStatements) {
    if (!node->isSyncCall(WaitsOnCondition | SignalsOrBroadcasts, wait.syncOperation.objectKey))
      continue;
    if (node->isSyncCall(WaitsOnCondition) && node != &wait)
      return;
    if (node->isSyncCall(SignalsOrBroadcasts))
      rewriter.insertBefore(*node, flag + " = 1;");
    first = first ? first : node;
  }
  rewriter.insertDeclaration(*first->function, {}, "static int " + flag + ";");
  rewriter.replace(wait, "while (!" + flag + ")\n" + rewriter.indented(rewriter.codeOf(wait), wait));
  proposer.addProposal(rewriter, price::ObviousOmission,
                       "wait until a new flag " + quote(flag) + " is set with the signal", wait);
}

/// Proposes retrying a compare-exchange in a loop if its new value is computed from the expected value, as in `(&x,
/// &old, old + 1)`. A failed attempt updates `old`.
static void proposeCompareExchangeRetry(Proposer &proposer, const StatementNode &node) {
  const ast::CExpr *call = node.syntax->expr;
  if (!call || call->kind != ExprSyntaxKind::Call || call->operands.size() < 3 || node.effects & CallsUserCode ||
      call->operands[1]->kind != ExprSyntaxKind::Address ||
      !haveCommonName(namesIn(call->operands[1]), namesIn(call->operands[2])))
    return;
  Rewriter rewriter(proposer.outline);
  rewriter.replace(node, "while (!" + node.expressionText().str() + ")\n" + rewriter.indented("continue;", node));
  proposer.addProposal(rewriter, price::ReuseForSamePurpose, "repeat " + quote(node.text) + " until it succeeds", node);
}

/// Strips `!`, `== 0` and `!= 0` from an expression. Returns the remaining text, and whether they negated it.
static std::pair<StringRef, bool> stripNegations(const Program &program, ExprId id) {
  const Expr &expr = program.expr(id);
  bool isWithZero = false;
  if (expr.op == Op::Equal || expr.op == Op::NotEqual) {
    const Expr *other = &program.expr(expr.operands[1]);
    while (other->op == Op::Convert)
      other = &program.expr(other->operands[0]);
    isWithZero = other->op == Op::Constant && other->constant == 0;
  }
  if (expr.op != Op::Not && !isWithZero)
    return {textAt(expr.source.range), false};
  auto [core, isNegated] = stripNegations(program, expr.operands[0]);
  return {core, isNegated != (expr.op != Op::NotEqual)};
}

/// Proposes removing the unlocked test of double-checked locking, if the critical section repeats that test and changes
/// nothing outside it.
static void proposeRemovingUnlockedTest(Proposer &proposer, const StatementNode &test) {
  const Program &program = proposer.outline.program;
  const StatementNode &branch = *test.children.front();
  const StatementNode &first =
      branch.kind == StmtSyntaxKind::Block && !branch.children.empty() ? *branch.children.front() : branch;
  bool returnsEarly = first.kind == StmtSyntaxKind::Return;
  const StatementNode *acquirer = returnsEarly ? test.next : &first;
  if (!acquirer || !acquirer->isSyncCall(AcquiresLockOrSemaphore) || !releaserOf(*acquirer) ||
      !isIfWithoutElse(*acquirer->next) || !test.calls.empty() ||
      (returnsEarly && (test.parent->parent || test.effects & (Assigns | CallsUserCode))))
    return;
  auto [outer, isOuterNegated] = stripNegations(program, program.stmt(test.statements.front()).expr);
  auto [inner, isInnerNegated] = stripNegations(program, program.stmt(acquirer->next->statements.front()).expr);
  if (outer != inner || (isOuterNegated != isInnerNegated) != returnsEarly)
    return;
  // The code after the locked test may only unlock and return the same value as the unlocked test did, possibly through
  // a local copy.
  Names results{first.expressionText()};
  for (const StatementNode *rest = acquirer->next->next; rest; rest = rest->next) {
    bool isCopy = rest->kind == StmtSyntaxKind::Declare && !rest->expressions.empty() &&
                  results.contains(textAt(rest->expressions.front()->source.range));
    if (isCopy)
      results.insert(rest->syntax->declaration.items.front().name.name);
    else if (!rest->isSyncCall(ReleasesLockOrSemaphore) &&
             !(returnsEarly && rest->kind == StmtSyntaxKind::Return && results.contains(rest->expressionText())))
      return;
  }
  Rewriter rewriter(proposer.outline);
  rewriter.remove(test);
  if (!returnsEarly)
    for (const StatementNode *item : branch.children)
      rewriter.insertBefore(test, rewriter.codeOf(*item));
  proposer.addProposal(rewriter, price::ObviousOmission,
                       "drop the test " + quote(test.expressionText()) + " that comes before the lock", test);
}

void proposeConditionRechecks(Proposer &proposer) {
  proposeWhileForIf(proposer);
  for (const StatementNode *node : proposer.editableStatements) {
    if (node->kind == StmtSyntaxKind::Expression && node->syncRoles & CompareExchanges)
      proposeCompareExchangeRetry(proposer, *node);
    if (node->isSyncCall(WaitsOnCondition))
      proposeSignalFlag(proposer, *node);
    if (isIfWithoutElse(*node) && proposer.containsAnySite(proposer.raceSites, *node))
      proposeRemovingUnlockedTest(proposer, *node);
  }
}

} // namespace tenon::seq::sync
