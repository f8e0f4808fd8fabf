//===- Sets.cpp - Sets of values ------------------------------------------===//
//
// A set in braces may contain numbers outside the element range if it is only compared, intersected or subtracted, as
// in `s - {k}` with k = -1. Even there, constants must be in range, and so must members that are options, records or
// containers.
//
//===----------------------------------------------------------------------===//

#include "Machine.h"

using namespace llvm;

namespace tenon::reference {

/// Adds a member to a set or list, or removes it. Adding a number outside the element range fails, while removing one
/// does nothing.
Datum Machine::addOrRemoveMember(Datum set, const Datum &value, bool isMember) {
  if (set.type->isSequence())
    return addOrRemoveElement(set, value, isMember);
  if (isMember && convertOrFail(value, *set.type->setElementType).containsKind(Datum::Kind::Undefined))
    return *convert({}, *set.type);
  if (value.containsKind(Datum::Kind::Undefined))
    return *convert({}, *set.type);
  for (auto [flag, candidate] : zip(set.parts, file().possibleMembersOf(*set.type)))
    if (isTrue(apply(ast::BinaryOperator::Equal, value, candidate)->number))
      flag = Datum::ofBool(isMember);
  return set;
}

/// Whether the operand that a frame is evaluating is only compared, intersected or subtracted.
static bool allowsOutOfRangeMembers(const Frame &user) {
  using Op = ast::BinaryOperator;
  const auto *statement = user.asStatement<ast::StepStatement>();
  if (const ast::SimpleStatement *update = statement ? &statement->step : user.as<ast::SimpleStatement>())
    return update->op == Op::BitAnd;
  const auto *e = dyn_cast_or_null<ast::BinaryExpr>(user.as<ast::Expr>());
  return e && (e->op == Op::In || e->op == Op::Subtract ? !user.values.empty() : e->compares() || e->op == Op::BitAnd);
}

void Machine::evaluateSetLiteral(Frame &frame, const ast::ListExpr &e) {
  if (frame.values.size() < e.items.size())
    return evaluate(*e.items[frame.values.size()], &frame.expectedType->element());
  // Numbers in braces may lie outside the element range if the set is only compared, intersected or subtracted.
  const Type &element = frame.expectedType->element();
  auto isNumber = [](const Datum &value) { return value.kind == Datum::Kind::Number; };
  if (element.kind == Type::Kind::Int && all_of(frame.values, isNumber) &&
      any_of(frame.values, [&](const Datum &value) { return !convert(value, element); }) &&
      thread.frames.size() > baseDepth + 1 && allowsOutOfRangeMembers(thread.frames.end()[-2])) {
    std::vector<Datum> members;
    for (const Datum &value : frame.values)
      members.push_back(*convert(value, intType()));
    return yieldValue(makeUnsizedContainer(
        frame.expectedType->setElementType ? Type::Shape::SortedSet : frame.expectedType->shape, intType(), members));
  }
  Datum set = Datum::filledWithKind(*frame.expectedType, Datum::Kind::Number);
  for (const Datum &value : frame.values)
    set = set.type ? addOrRemoveMember(std::move(set), value, true) : Datum();
  yieldValue(std::move(set));
}

/// Evaluates the membership test `x in s` or `x in {a, b}`.
void Machine::evaluateMembership(Frame &frame, const ast::BinaryExpr &e) {
  const auto *listed = dyn_cast<ast::ListExpr>(e.rhs);
  ArrayRef<const ast::Expr *> operands = listed ? listed->items : ArrayRef(e.rhs);
  if (frame.values.empty()) {
    const Type *set = stripOption(typeOf(*e.rhs));
    for (const ast::Expr *item : listed ? operands : ArrayRef<const ast::Expr *>())
      if (isa<ast::ListExpr>(e.lhs) && typeOf(*item))
        return evaluate(*e.lhs, typeFromOtherOperand(*e.lhs, *item, typeOf(*item)));
    return evaluate(*e.lhs, set ? &set->element() : nullptr);
  }
  if (size_t next = frame.values.size() - 1; next < operands.size())
    return evaluate(*operands[next],
                    listed ? typeFromOtherOperand(*operands[next], *e.lhs, frame.values.front().type) : nullptr);
  Datum members = Datum::ofParts({frame.values.begin() + 1, frame.values.end()});
  if (Datum set = listed ? Datum() : unwrapOption(frame.values.back()); !listed)
    members.parts = set.containsKind(Datum::Kind::Undefined) ? std::vector<Datum>(1) : membersIn(set);
  yieldValue(*apply(e.op, frame.values.front(), members));
}

static bool hasSets(const Type &type) {
  return type.setElementType || type.shape != Type::Shape::Plain || any_of(make_pointee_range(type.parts), hasSets);
}

static size_t braceDepthOf(const Type *type) {
  type = stripOption(type);
  return type && type->isCompound() && type->shape != Type::Shape::Union
             ? 1 + braceDepthOf(isContainer(type) ? &type->element() : &type->part(0))
             : 0;
}

/// Returns the type to expect for an initializer. That is the declared array type, or an element type if one value
/// fills all elements. Braces can mean a set or an array, so for an array of sets this is decided before evaluation.
const Type &Machine::initializerType(const ast::Expr &initializer, const Type &declared) const {
  if (declared.kind != Type::Kind::Array || declared.setElementType || !hasSets(declared))
    return declared;
  size_t braces = 0;
  const ast::Expr *first = &initializer;
  while (isa<ast::ListExpr, ast::ParenExpr, ast::ConditionalExpr>(first) && !subexpressionsOf(*first).empty()) {
    braces += isa<ast::ListExpr>(first);
    first = subexpressionsOf(*first)[isa<ast::ConditionalExpr>(first) ? 1 : 0];
  }
  const Type *set = &declared;
  while (set->isCompound() && !set->setElementType && set->shape == Type::Shape::Plain)
    set = &set->part(0);
  const auto *name = dyn_cast<ast::NameExpr>(first);
  braces += braceDepthOf(isa<ast::ListExpr>(first)                       ? (set->isCompound() ? set : &declared)
                         : name && name->name == "none" && isOption(set) ? set
                                                                         : typeOf(*first));
  return braces < braceDepthOf(&declared) ? initializerType(initializer, declared.part(0)) : declared;
}

} // namespace tenon::reference
