//===- ParametricUses.cpp - Checking where symbols may occur --------------===//
//
// A symbol acts like a variable that is never written. That preserves all runs of the model, except where the language
// treats constants specially. This pass accepts symbols only where it does not, and never considers what a particular N
// would do in the other places.
//
//===----------------------------------------------------------------------===//

#include "ParametricPassList.h"

using namespace llvm;

namespace tenon::ir {

static bool holdsHandles(DataType type) {
  if (type.isScalar())
    return type == threadType();
  return type.size() != 0 ? holdsHandles(type.element()) : any_of(type.parts(), holdsHandles);
}

/// Handles have other values than in the model, so they may only be copied and joined.
static void checkUsesOfHandles(const Unit &unit, ParametricContext &open) {
  auto check = [&](const Expr &e) {
    if (!is_contained({Op::Element, Op::Call, Op::Let, Op::Then, Op::Conditional}, e.op) &&
        any_of(e.operands, [](const ExprRef &operand) { return holdsHandles(operand->type); }))
      open.decline(e.range, "the handle of a thread is used for more than `join()`");
  };
  walk(unit, {.expression = check, .entersCalls = true});
}

/// A constant takes the width of the bits beside it after it is computed, and any other value before.
static void checkUsesOfBits(const Unit &unit, ParametricContext &open) {
  auto check = [&](const Expr &e) {
    if (e.type.is(DataType::Kind::Bits) && is_contained({Op::ShiftLeft, Op::Complement}, e.op) && dependsOnSymbols(e))
      open.decline(e.range, "these bits depend on the thread, or on " + open.constant);
  };
  walk(unit, {.expression = check, .entersCalls = true});
}

/// Whether some code adds anything to the alphabet that others can notice.
template <typename Code> static bool hasSeenLabels(const Code &code, const ParametricContext &open) {
  bool found = false;
  auto note = [&](const Stmt &s) {
    found |= (s.isSynchronization() || s.name) && !(s.kind == Kind::Action && open.hasPrivateActions);
  };
  walk(code, {note, [&](const Expr &e) { found |= e.name != nullptr; }, /*entersCalls=*/true});
  return found;
}

/// The head of a `choose` belongs to its first step, and so sees what a partner stores in that step. Code that takes no
/// step in the model may take one with the symbols, and so come between the two.
static bool mayPartHeadFromPartner(const Stmt &choice, const ParametricContext &open) {
  auto isReadingHead = [](const Stmt &s) { return s.kind == Kind::Prelude && s.effects.has(Effects::ReadsShared); };
  auto followsPartner = [&](const Stmt &s) {
    return s.kind == Kind::Receive || (s.kind == Kind::Action && !open.hasPrivateActions);
  };
  return (choice.value()->effects.has(Effects::ReadsShared) || reaches(choice, isReadingHead)) &&
         reaches(choice, followsPartner);
}

/// The body of a `choose` counts for the alphabet with each value that the bounds of its domain allow.
static void checkChoiceWithLabels(const Stmt &choice, ParametricContext &open, const ParametricUnit &own) {
  if (mayPartHeadFromPartner(choice, open))
    open.decline(choice.range,
                 "this `choose` reads shared variables, and its first step may depend on the thread, or on " +
                     open.constant);
  if (std::optional<DataType> range = parametricRangeOfChoice(choice))
    open.admit(*range);
  else if (!choice.target->variable->isAnyPosition && !hasSameBounds(*choice.value(), own))
    open.decline(choice.range,
                 "the actions of this `choose` may differ from thread to thread, or with " + open.constant);
}

static void checkPlacesOfLabels(const Unit &unit, ParametricContext &open, const ParametricUnit &own) {
  auto checkStatement = [&](const Stmt &s) {
    if (s.kind == Kind::Choose && hasSeenLabels(s, open))
      checkChoiceWithLabels(s, open, own);
  };
  auto checkExpression = [&](const Expr &e) {
    auto communicates = [&](const ExprRef &operand) { return hasSeenLabels(*operand, open); };
    if (e.effects.has(Effects::Acts) && !needsAllOperands(e) && any_of(e.operands, communicates))
      open.decline(e.range, "the calls in this expression may differ from thread to thread, or with " + open.constant);
  };
  walk(unit, {checkStatement, checkExpression, /*entersCalls=*/true});
}

void checkParametricUses(const Unit &unit, ParametricContext &open, const ParametricUnit &own) {
  checkUsesOfHandles(unit, open);
  checkUsesOfBits(unit, open);
  if (own.varies)
    checkPlacesOfLabels(unit, open, own);
}

} // namespace tenon::ir
