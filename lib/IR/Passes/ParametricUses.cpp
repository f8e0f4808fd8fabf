//===- ParametricUses.cpp - Checking where symbols may occur --------------===//
//
// A symbol (N or a thread's position) acts like a variable that is never written. That preserves all runs of the
// concrete model, except in constructs where the language treats constants differently from variables. This pass
// rejects symbols in such constructs, without examining what any particular N would do there.
//
//===----------------------------------------------------------------------===//

#include "ParametricPassList.h"

using namespace llvm;

namespace tenon::ir {

static bool containsThreadHandles(DataType type) {
  if (type.isScalar())
    return type == threadType();
  return type.size() != 0 ? containsThreadHandles(type.element()) : any_of(type.parts(), containsThreadHandles);
}

/// Rejects any use of a thread handle other than copying or joining it, since handles have other values for a concrete
/// N.
static void checkUsesOfHandles(const Unit &unit, ParametricContext &open) {
  auto check = [&](const Expr &e) {
    if (!is_contained({Op::Element, Op::Call, Op::Let, Op::AfterEvaluating, Op::Conditional}, e.op) &&
        any_of(e.operands, [](const ExprRef &operand) { return containsThreadHandles(operand->type); }))
      open.reportUnsupported(e.range, "the handle of a thread is used for more than `join()`");
  };
  walk(unit, {.expression = check, .entersCalls = true});
}

/// Rejects `<<` and `~` on `bits` values that depend on N or a thread's position. A constant operand is converted to
/// bits after the operator, but a variable before it, so the symbolic result could differ from the concrete one.
static void checkUsesOfBits(const Unit &unit, ParametricContext &open) {
  auto check = [&](const Expr &e) {
    if (e.type.is(DataType::Kind::Bits) && is_contained({Op::ShiftLeft, Op::Complement}, e.op) && dependsOnSymbols(e))
      open.reportUnsupported(e.range, "these bits depend on the thread, or on " + open.sizeConstantName);
  };
  walk(unit, {.expression = check, .entersCalls = true});
}

/// Returns true if the code adds labels to the alphabet that other components can observe.
template <typename Code> static bool hasObservableLabels(const Code &code, const ParametricContext &open) {
  bool found = false;
  auto note = [&](const Stmt &s) {
    found |= (s.isSynchronization() || s.name) && !(s.kind == Kind::Action && open.hasPrivateActions);
  };
  walk(code, {note, [&](const Expr &e) { found |= e.name != nullptr; }, /*entersCalls=*/true});
  return found;
}

/// Returns true if a `choose` reads shared variables in its domain or filter, and may then synchronize. Those reads
/// belong to the first step, and so see what the partner writes in it. For a symbolic N, an extra step could separate
/// the two.
static bool readsSharedThenSynchronizes(const Stmt &choice, const ParametricContext &open) {
  auto isReadingHead = [](const Stmt &s) { return s.kind == Kind::Prelude && s.effects.has(Effects::ReadsShared); };
  auto followsPartner = [&](const Stmt &s) {
    return s.kind == Kind::Receive || (s.kind == Kind::Action && !open.hasPrivateActions);
  };
  return (choice.value()->effects.has(Effects::ReadsShared) || containsInCallees(choice, isReadingHead)) &&
         containsInCallees(choice, followsPartner);
}

/// Checks that a `choose` whose body has actions gives the same alphabet for a symbolic N as for a concrete one. The
/// body contributes labels for every value within the bounds of the domain.
static void checkChoiceWithLabels(const Stmt &choice, ParametricContext &open, const ParametricUnit &own) {
  if (readsSharedThenSynchronizes(choice, open))
    open.reportUnsupported(choice.range,
                           "this `choose` reads shared variables, and its first step may depend on the thread, or on " +
                               open.sizeConstantName);
  if (std::optional<DataType> range = parametricRangeOfChoice(choice))
    open.raiseMinSizeFor(*range);
  else if (!choice.target->variable->isOrderIndependent && !hasSameBoundsForEveryN(*choice.value(), own))
    open.reportUnsupported(choice.range, "the actions of this `choose` may differ from thread to thread, or with " +
                                             open.sizeConstantName);
}

static void checkAlphabetForEveryN(const Unit &unit, ParametricContext &open, const ParametricUnit &own) {
  auto checkStatement = [&](const Stmt &s) {
    if (s.kind == Kind::Choose && hasObservableLabels(s, open))
      checkChoiceWithLabels(s, open, own);
  };
  auto checkExpression = [&](const Expr &e) {
    auto communicates = [&](const ExprRef &operand) { return hasObservableLabels(*operand, open); };
    if (e.effects.has(Effects::HasSideEffects) && !foldingKeepsAllOperands(e) && any_of(e.operands, communicates))
      open.reportUnsupported(e.range, "the calls in this expression may differ from thread to thread, or with " +
                                          open.sizeConstantName);
  };
  walk(unit, {checkStatement, checkExpression, /*entersCalls=*/true});
}

void checkParametricUses(const Unit &unit, ParametricContext &open, const ParametricUnit &own) {
  checkUsesOfHandles(unit, open);
  checkUsesOfBits(unit, open);
  if (own.mayDependOnSymbols)
    checkAlphabetForEveryN(unit, open, own);
}

} // namespace tenon::ir
