//===- TestEdits.cpp - Edits that recheck stale conditions ----------------===//

#include "Proposals.h"

using namespace llvm;

namespace tenon::seq::sync {

static bool isPlainIf(const Node &node) {
  return node.form == Form::If && !node.isElseIf && node.children.size() == 1;
}

/// Returns true if an `if` around a condition wait or a compare-exchange can become a `while`. It must have no `break` or `continue` that the new loop would capture.
static bool canRepeat(const Node &node) {
  return isPlainIf(node) && node.roles & (Waits | Exchanges) && !node.is(Waits) &&
         none_of(node.all(), [&](const Node *part) {
           return (part->isLoop() && part->roles) ||
                  ((part->form == Form::Break || part->form == Form::Continue) && Region{&node, &node}.isLeftBy(*part));
         });
}

static void repeatTests(Proposer &proposer) {
  Rewriter all(proposer.outline);
  for (const Node *node : proposer.nodes) {
    if (!canRepeat(*node))
      continue;
    Rewriter one(proposer.outline);
    one.replaceText(node->text.take_front(2), "while");
    proposer.addProposal(one, price::ObviousOmission,
                         "test " + quote(node->condition()) + " again, with `while` for `if`", *node);
    if (node->roles & Waits)
      all.replaceText(node->text.take_front(2), "while");
  }
  proposer.addProposal(all, price::ExistingPurpose, "test again after each wait, with `while` for `if`");
}

/// Proposes a flag that records a one-time signal, since a wait without a condition misses a signal that comes first.
static void rememberSignal(Proposer &proposer, const Node &wait) {
  if (wait.parent->parent || wait.parent->roles == Waits ||
      any_of(proposer.nodes, [&](const Node *node) { return node->loop() && node->roles & (Waits | Wakes); }))
    return;
  Rewriter rewriter(proposer.outline);
  std::string flag = rewriter.freshName("signalled");
  const Node *first = nullptr;
  for (const Node *node : proposer.nodes) {
    if (!node->is(Waits | Wakes, wait.operation.object))
      continue;
    if (node->is(Waits) && node != &wait)
      return;
    if (node->is(Wakes))
      rewriter.before(*node, flag + " = 1;");
    first = first ? first : node;
  }
  rewriter.declare(*first->function, {}, "static int " + flag + ";");
  rewriter.replace(wait, "while (!" + flag + ")\n" + rewriter.indented(rewriter.codeOf(wait), wait));
  proposer.addProposal(rewriter, price::ObviousOmission,
                       "wait until a new flag " + quote(flag) + " is set with the signal", wait);
}

/// Proposes retrying a compare-exchange in a loop if its new value is computed from the expected value, as in `(&x, &old, old + 1)`. A failed attempt updates `old`.
static void retryExchange(Proposer &proposer, const Node &node) {
  const ast::CExpr *call = node.syntax->expr;
  if (!call || call->kind != ExprForm::Call || call->operands.size() < 3 || node.effects & CallsUserCode ||
      call->operands[1]->kind != ExprForm::Address ||
      !haveCommonName(namesIn(call->operands[1]), namesIn(call->operands[2])))
    return;
  Rewriter rewriter(proposer.outline);
  rewriter.replace(node, "while (!" + node.condition().str() + ")\n" + rewriter.indented("continue;", node));
  proposer.addProposal(rewriter, price::ExistingPurpose, "repeat " + quote(node.text) + " until it succeeds", node);
}

/// Strips `!`, `== 0` and `!= 0` from an expression. Returns the remaining text, and whether they negated it.
static std::pair<StringRef, bool> coreOf(const Program &program, ExprId id) {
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
  auto [core, isNegated] = coreOf(program, expr.operands[0]);
  return {core, isNegated != (expr.op != Op::NotEqual)};
}

/// Proposes removing the unlocked test of double-checked locking, if the critical section repeats that test and changes nothing outside it.
static void dropFastPath(Proposer &proposer, const Node &test) {
  const Program &program = proposer.outline.program;
  const Node &branch = *test.children.front();
  const Node &first = branch.form == Form::Block && !branch.children.empty() ? *branch.children.front() : branch;
  bool returnsEarly = first.form == Form::Return;
  const Node *taker = returnsEarly ? test.next : &first;
  if (!taker || !taker->is(AcquiresAny) || !releaserOf(*taker) || !isPlainIf(*taker->next) || !test.calls.empty() ||
      (returnsEarly && (test.parent->parent || test.effects & (Assigns | CallsUserCode))))
    return;
  auto [outer, isOuterNegated] = coreOf(program, program.stmt(test.statements.front()).expr);
  auto [inner, isInnerNegated] = coreOf(program, program.stmt(taker->next->statements.front()).expr);
  if (outer != inner || (isOuterNegated != isInnerNegated) != returnsEarly)
    return;
  // The code after the locked test may only unlock and return the same value as the unlocked test did, possibly through a local copy.
  Names results{first.condition()};
  for (const Node *rest = taker->next->next; rest; rest = rest->next) {
    bool isCopy = rest->form == Form::Declare && !rest->expressions.empty() &&
                  results.contains(textAt(rest->expressions.front()->source.range));
    if (isCopy)
      results.insert(rest->syntax->declaration.items.front().name.name);
    else if (!rest->is(ReleasesAny) &&
             !(returnsEarly && rest->form == Form::Return && results.contains(rest->condition())))
      return;
  }
  Rewriter rewriter(proposer.outline);
  rewriter.remove(test);
  if (!returnsEarly)
    for (const Node *item : branch.children)
      rewriter.before(test, rewriter.codeOf(*item));
  proposer.addProposal(rewriter, price::ObviousOmission,
                       "drop the test " + quote(test.condition()) + " that comes before the lock", test);
}

void proposeRetests(Proposer &proposer) {
  repeatTests(proposer);
  for (const Node *node : proposer.nodes) {
    if (node->form == Form::Expression && node->roles & Exchanges)
      retryExchange(proposer, *node);
    if (node->is(Waits))
      rememberSignal(proposer, *node);
    if (isPlainIf(*node) && proposer.has(proposer.races, *node))
      dropFastPath(proposer, *node);
  }
}

} // namespace tenon::seq::sync
