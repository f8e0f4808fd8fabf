//===- Polling.cpp - Recognizing locks and polling by name ----------------===//

#include "tenon/Front/Syntax/Polling.h"

#include "tenon/Front/Syntax/Walk.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::ast {

bool isLockOperation(StringRef name, function_ref<bool(StringRef)> isCalled) {
  for (auto [take, give] : {std::pair("down", "up"), std::pair("acquire", "release")})
    if (name == take || name == give)
      return isCalled(take) && isCalled(give);
  name.consume_front("un");
  return is_contained({"lock", "lockRead", "lockWrite", "lockAs"}, name);
}

namespace {
/// A call whose first argument may be a channel.
struct ChanCall {
  const LabelElement *callee;
  StringRef name, channel;
};
} // namespace

static std::optional<ChanCall> chanCallOf(Node node) {
  const LabelElement *callee = nullptr;
  ArrayRef<const Expr *> arguments;
  if (const auto *call = node.as<CallExpr>())
    std::tie(callee, arguments) = std::pair(call->label, call->arguments);
  else if (const auto *step = node.as<SimpleStatement>(); step && step->kind == SimpleStatement::Kind::Call)
    std::tie(callee, arguments) = std::pair(step->target, step->arguments);
  if (!callee || arguments.empty())
    return std::nullopt;
  auto [start, end] = std::pair(arguments.front()->range.Start.getPointer(), arguments.front()->range.End.getPointer());
  return ChanCall{callee, callee->parts.back().name, StringRef(start, end - start)};
}

/// Returns the first statement of a sequence, or null. Looks inside blocks, and skips declarations that contain no
/// call.
static const Statement *leadingStatementOf(ArrayRef<const Statement *> items) {
  for (const Statement *item : items) {
    if (const auto *block = dyn_cast<BlockStatement>(item))
      return leadingStatementOf(block->items);
    if (const auto *atomic = dyn_cast<AtomicStatement>(item))
      return leadingStatementOf(atomic->body->items);
    bool calls = false;
    if (isa<DeclareStatement>(item))
      walk(item, [&](Node node) { return !(calls |= node.is<CallExpr>()); });
    if (calls || !isa<DeclareStatement>(item))
      return item;
  }
  return nullptr;
}

/// Returns the first call in a statement, if it is a send or a receive.
static std::optional<ChanCall> leadingCallOf(const Statement &statement) {
  if (!isa<StepStatement, DeclareStatement, IfStatement, ClaimStatement, ReturnStatement>(statement))
    return std::nullopt;
  std::optional<ChanCall> first;
  bool isOver = false;
  walk(&statement, [&](Node node) {
    isOver |= first || (node.is<Statement>() && node.as<Statement>() != &statement);
    if (!isOver)
      first = chanCallOf(node);
    return !isOver;
  });
  return first && is_contained({"send", "recv", "recvOk"}, first->name) ? first : std::nullopt;
}

/// Whether `guard` is certain to evaluate to `value` when all of `calls` would block, as `!canSend(c)` is true then.
static bool hasValueWhenCallsBlock(const Expr &guard, bool value, ArrayRef<ChanCall> calls) {
  if (const auto *paren = dyn_cast<ParenExpr>(&guard))
    return hasValueWhenCallsBlock(*paren->inner, value, calls);
  if (const auto *both = dyn_cast<BinaryExpr>(&guard))
    return both->op == (value ? BinaryOperator::And : BinaryOperator::Or) &&
           hasValueWhenCallsBlock(*both->lhs, value, calls) && hasValueWhenCallsBlock(*both->rhs, value, calls);
  if (const auto *negation = dyn_cast<UnaryExpr>(&guard))
    return negation->op == UnaryOperator::Not && hasValueWhenCallsBlock(*negation->operand, !value, calls);
  std::optional<ChanCall> test = value ? std::nullopt : chanCallOf(&guard);
  return test && any_of(calls, [&](const ChanCall &call) {
           return call.channel == test->channel && test->name == (call.name == "send" ? "canSend" : "canRecv");
         });
}

std::vector<const LabelElement *> nonblockingCallsOf(const SelectStatement &select) {
  SmallVector<ChanCall> calls;
  SmallVector<const Expr *> guards;
  for (ArrayRef<const Statement *> branch : select.branches) {
    const Statement *first = leadingStatementOf(branch);
    if (!first)
      continue;
    if (const auto *when = dyn_cast<WhenStatement>(first))
      guards.push_back(when->condition);
    else if (std::optional<ChanCall> call = leadingCallOf(*first))
      calls.push_back(*call);
  }
  std::vector<const LabelElement *> callees;
  if (any_of(guards, [&](const Expr *guard) { return hasValueWhenCallsBlock(*guard, true, calls); }))
    append_range(callees, map_range(calls, std::mem_fn(&ChanCall::callee)));
  return callees;
}

} // namespace tenon::ast
