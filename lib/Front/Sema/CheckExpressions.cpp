//===- CheckExpressions.cpp - The types of expressions --------------------===//

#include "ExprChecker.h"
#include "ParametricAnalysis.h"
#include "UnsetLocals.h"

#include "tenon/IR/Code/Interpreter.h"
#include "tenon/IR/Types/ValueText.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;
using ir::Op;

bool alwaysEvaluatesTo(bool outcome, const ExprRef &condition) {
  if (!condition || condition->constant)
    return condition && condition->isConstantBool(outcome);
  if (condition->op == Op::Not)
    return alwaysEvaluatesTo(!outcome, condition->operands.front());
  auto gives = [&](const ExprRef &operand) { return alwaysEvaluatesTo(outcome, operand); };
  if (condition->op != Op::And && condition->op != Op::Or)
    return false;
  return outcome == (condition->op == Op::And) ? all_of(condition->operands, gives)
                                               : any_of(condition->operands, gives);
}

OperatorChecker ExprChecker::operatorChecker() const {
  return {diagnostics, checkContext.defersFailuresToRunTime,
          !symbolsInScope.empty() && symbolsInScope.back().kind == DataSymbol::Kind::QuantifierIndex};
}

void ExprChecker::checkAsUnusedCode(function_ref<void()> run) {
  append_range(analyzer.errorsInUnusedCode, checkTentatively(run));
}

std::vector<Diagnostic> ExprChecker::checkTentatively(function_ref<void()> run) {
  ScopeGuard region(*this);
  checkContext.defersFailuresToRunTime = checkContext.isResultDiscarded = true;
  size_t mark = diagnostics.all().size();
  run();
  return diagnostics.takeSince(mark);
}

ExprRef ExprChecker::promotedToInt(const ExprRef &e) const {
  return e && (e->type == DataType::boolean() || analyzer.isCStyleEnum(e->type))
             ? withSourceRange(ordinalOf(e), e->range)
             : e;
}

ExprRef ExprChecker::intToCondition(const ExprRef &e) const {
  if (!e || (e->type != DataType() && !e->type.is(DataType::Kind::Bits) && !analyzer.isCStyleEnum(e->type)))
    return e;
  return ir::binary(Op::NotEqual, e, ir::literalNearestZero(e->type), e->range);
}

ExprRef ExprChecker::checkAs(const ast::Expr &e, DataType wanted, const Twine &what) {
  ExprRef value = check(e, wanted);
  return operatorChecker().convert(wanted == DataType::boolean()      ? intToCondition(value)
                                   : wanted.valueType() == DataType() ? promotedToInt(value)
                                                                      : value,
                                   wanted, what);
}

ExprRef ExprChecker::checkAsCondition(const ast::Expr &e, const Twine &what) {
  return operatorChecker().convert(intToCondition(check(e)), DataType::boolean(), what, /*isNeeded=*/true);
}

std::optional<DynamicAPInt> ExprChecker::checkConstantInteger(const ast::Expr &e, const Twine &what) {
  ExprRef value = operatorChecker().convert(promotedToInt(check(e)), DataType(), what, /*isNeeded=*/true);
  if (ir::ConstantRef known = value ? computeConstant(*value) : nullptr) {
    checkUnsetLocals(value, diagnostics);
    return known->front().numerator;
  }
  if (value && analyzer.parametric)
    analyzer.parametric->declineAsDependentOnN(e.range, what);
  else if (value)
    operatorChecker().reject(e.range, what + " must be known when the model is compiled",
                             "use numbers, constants and parameters");
  return std::nullopt;
}

/// Visits the constants in a value that do not fit their type.
static void forEachOutOfRangeConstant(const ExprRef &value, DataType type,
                                      function_ref<void(const ir::Expr &, DataType)> visit) {
  if (value->op == Op::Aggregate || value->op == Op::Fill)
    for (auto [part, operand] : enumerate(value->operands))
      forEachOutOfRangeConstant(operand, type.part(part), visit);
  else if (type.isScalar() && value->constant && !type.containsValue(*value->constant))
    visit(*value, type);
}

void ExprChecker::warnIfOutOfRange(const ExprRef &value, DataType type) {
  if (value && !checkContext.mayDependOnChosenValue)
    forEachOutOfRangeConstant(value, type, [&](const ir::Expr &part, DataType range) {
      diagnostics.warning(Warning::OutOfRange, part.range,
                          "the value " + printInteger(part.constantInteger()) + " is outside of " + range.name() +
                              ": this goes to ERROR");
    });
}

ir::ConstantRef ExprChecker::constantInitialValue(const ExprRef &value, DataType type, const ast::Declarator &item,
                                                  const Twine &otherwise) {
  std::string subject = "the initial value of '" + item.name.name.str() + "'";
  ir::ConstantRef known = computeConstant(*value);
  if (known)
    checkUnsetLocals(value, diagnostics);
  else
    operatorChecker().reject(item.initial->range, subject + " has to be a constant", otherwise);
  if (!known || type.containsValue(*known))
    return known;
  std::vector<std::pair<SMRange, DataType>> misfits;
  forEachOutOfRangeConstant(value, type,
                            [&](const ir::Expr &part, DataType range) { misfits.emplace_back(part.range, range); });
  misfits.emplace_back(value->range, type);
  diagnostics.error(misfits.front().first, subject + " is outside of its range " + misfits.front().second.name());
  return nullptr;
}

/// Returns the number of nested braces around the first scalar in a literal of this type.
static size_t braceDepthOf(DataType type) {
  if (type.isOption())
    return braceDepthOf(type.element());
  return type.isScalar() || type.isUnion() ? 0 : 1 + braceDepthOf(type.isContainer() ? type.element() : type.part(0));
}

/// If a value of this type begins with a container, option or union, returns how many levels of braces a `{}` or `none`
/// in that position replaces. For a list of scalars, that is 1.
static std::optional<size_t> braceDepthOfEmptyValue(DataType type) {
  if (type.isScalar())
    return std::nullopt;
  return type.isContainer() || type.hasVariants() ? braceDepthOf(type) : braceDepthOfEmptyValue(type.part(0));
}

static bool isLeastValueOf(DataType type, const ir::Expr &value) {
  return value.constant && *value.constant == type.valueNearestZero();
}

/// Rejects an array initializer such as `= {true}`. It sets only the first element, but looks as if it set all, as `=
/// {false}` does.
static void refuseOneElementInitializer(const ast::Expr &written, const ir::Expr &value, DataType array,
                                        DiagnosticEngine &diagnostics) {
  const auto *list = dyn_cast<ast::ListExpr>(&written);
  if (list && list->items.size() == 1 && array.size() > 1 && !isLeastValueOf(array, value))
    diagnostics
        .refuse(Warning::ShortInitializer, written.range,
                "only the first of the " + Twine(array.size()) + " elements gets this value, and the others get " +
                    textOf(array.element(), array.element().valueNearestZero()))
        .note("without the outer braces, all elements get it; to set only the first, write the second one too");
}

ExprRef ExprChecker::checkInitializer(const ast::Expr &e, DataType wanted, StringRef name) {
  size_t depth = 0;
  const ast::Expr *first = &e;
  while (needsExpectedType(*first) && !isa<ast::ContainerExpr>(first) &&
         !subexpressionsOf(*first).empty()) { // A list, a `?:` or parentheses.
    depth += isa<ast::ListExpr>(first);
    first = subexpressionsOf(*first)[isa<ast::ConditionalExpr>(first) ? 1 : 0];
  }
  if (isa<ast::ListExpr>(first))
    depth += braceDepthOfEmptyValue(wanted).value_or(braceDepthOf(wanted));
  else if (labelDenotedBy(*first) == "none" && analyzer.enumerationsWithMember("none").empty())
    depth += braceDepthOfEmptyValue(wanted).value_or(0);
  if (wanted.isArray() && !needsExpectedType(*first))
    checkTentatively([&] {
      ExprRef value = check(*first);
      depth += value ? braceDepthOf(value->type) : 0;
    });
  if (!wanted.isArray() || depth >= braceDepthOf(wanted)) {
    SaveAndRestore mayBeShort(checkContext.isInInitializer, true);
    ExprRef value = checkAs(e, wanted, "variable '" + name + "'");
    if (value && wanted.isArray())
      refuseOneElementInitializer(e, *value, wanted, diagnostics);
    return value;
  }
  size_t padded = paddedInitializerCount, mark = diagnostics.all().size();
  ExprRef element = checkInitializer(e, wanted.element(), name);
  // Reject a short list as the value of every row, since C would apply it only to the first row.
  if (element && depth > 0 && paddedInitializerCount != padded && !isLeastValueOf(wanted.element(), *element)) {
    diagnostics.takeSince(mark); // Drop any error about the list as a single row.
    return operatorChecker().reject(e.range, "this list is too short to stand for each element of '" + name + "'",
                                    "write each row in braces of its own, as in `{{1}, {2}}`");
  }
  return element ? ir::make({Op::Fill, wanted, {element}, e.range}) : nullptr;
}

static DynamicAPInt parseDigits(StringRef digits, unsigned radix) {
  DynamicAPInt value(0);
  for (constexpr size_t PerWord = 15; !digits.empty(); digits = digits.substr(PerWord)) {
    int64_t scale = 1, chunk = 0;
    for (char digit : digits.take_front(PerWord)) {
      scale *= radix;
      chunk = chunk * radix + hexDigitValue(digit);
    }
    value = value * scale + chunk;
  }
  return value;
}

ExprRef ExprChecker::checkNumeral(StringRef spelling, SMRange range) {
  constexpr size_t MaxDigits = 100000;
  if (spelling.size() > MaxDigits)
    return operatorChecker().reject(range, "this number has more than " + Twine(MaxDigits) + " digits");
  if (auto [whole, digits] = spelling.split('.'); whole != spelling)
    return ir::literal(
        DataType::real(),
        {Rational(parseDigits((whole + digits).str(), 10), parseDigits("1" + std::string(digits.size(), '0'), 10))},
        range);
  unsigned radix = spelling.consume_front_insensitive("0x") ? 16 : spelling.starts_with("0") ? 8 : 10;
  return ir::number(parseDigits(spelling, radix), range);
}

ExprRef ExprChecker::checkContainerLiteral(const ast::ListExpr &e, DataType type) {
  std::vector<ExprRef> members;
  for (const ast::Expr *item : e.items) {
    ExprRef value = members.emplace_back(
        checkAs(*item, type.element(), type.isList() ? "an element of this list" : "a member of this set"));
    if (!value)
      return nullptr;
    if (value->constant && !type.element().containsValue(*value->constant) && !checkContext.defersFailuresToRunTime)
      return operatorChecker().reject(item->range, "a " + type.name() + " cannot hold this value");
  }
  if (type.isSequence() && members.size() > ir::MaxLiteralElements)
    return operatorChecker().reject(e.range, "a " + type.name() + " cannot hold so many values");
  if (type.isSequence())
    type = type.isList() ? DataType::list(type.element(), members.size())
                         : DataType::sortedSet(type.element(), members.size());
  return ir::make({Op::SetOf, type, std::move(members), e.range});
}

ExprRef ExprChecker::checkBraceLiteral(const ast::ListExpr &e, ExpectedType expected) {
  if (expected && e.items.empty()) {
    // With a symbolic N, the expected `int` may be a range in the concrete model, which would give `{}` another value.
    if (analyzer.parametric && expected == DataType() && !checkContext.isInInitializer)
      analyzer.parametric->declineAsDependentOnN(e.range, "the type of this `{}`");
    if (valueTextOfEmptyBraces)
      (*valueTextOfEmptyBraces)[&e] = textOf(*expected, expected->valueNearestZero());
    return withSourceRange(ir::literalNearestZero(*expected), e.range);
  }
  expected = unwrapOptionType(expected);
  if (expected && expected->isUnion())
    return operatorChecker().reject(e.range, "a value of '" + expected->name() + "' needs its tag",
                                    "write it in front, as in `" + expected->part(0).memberNames().front() + "{…}`");
  if (!expected || expected->isScalar())
    return operatorChecker().reject(e.range, "values in braces are a record or an array, and " +
                                                 (expected ? "a value of type " + expected->name() : "none") +
                                                 " is expected here");
  DataType type = *expected;
  if (type.isContainer())
    return checkContainerLiteral(e, type);
  if (type.isArray() && e.items.size() < type.size() && checkContext.isInInitializer)
    return checkShortInitializer(e, type);
  std::vector<ExprRef> parts;
  return checkAggregateItems(type, e.items, e.range, parts) ? ir::make({Op::Aggregate, type, std::move(parts), e.range})
                                                            : nullptr;
}

/// Checks one item in braces. If the item is a list or a sorted set, its range check happens here, because such a
/// container cannot represent out-of-range values. Numbers are range-checked later, when they are stored.
ExprRef ExprChecker::checkItemInBraces(const ast::Expr &e, DataType wanted, const Twine &what) {
  if (!unwrapOptionType(wanted)->isSequence())
    return checkAs(e, wanted, what);
  ExprRef written = check(e, wanted), value = operatorChecker().convert(written, wanted, what);
  // A constant initializer is checked as a whole, which gives a better message.
  if (!value || ir::commonType(written->type, wanted) == wanted ||
      (value->constant && (checkContext.isInInitializer || wanted.containsValue(*value->constant))))
    return value;
  return elementOf(ir::make({Op::SetOf, DataType::list(wanted, 1), {value}, e.range}), ir::number(0));
}

/// Checks an array initializer with too few elements. As in C, the missing elements are zero, or the value nearest to
/// zero if their range excludes it.
ExprRef ExprChecker::checkShortInitializer(const ast::ListExpr &e, DataType array) {
  std::vector<ExprRef> elements;
  for (const ast::Expr *item : e.items)
    if (!elements.emplace_back(checkItemInBraces(*item, array.element(), "an element")))
      return nullptr;
  ++paddedInitializerCount;
  elements.resize(array.size(), ir::literalNearestZero(array.element()));
  return ir::make({Op::Aggregate, array, std::move(elements), e.range});
}

bool ExprChecker::checkAggregateItems(DataType type, ArrayRef<const ast::Expr *> items, SMRange range,
                                      std::vector<ExprRef> &parts) {
  if (type.hasFields() && items.size() < type.partCount())
    diagnostics
        .error(range, "the member '" + type.memberNames()[items.size()] + "' of '" + type.name() + "' is missing")
        .note("list all members, or write `{}` to set them all to zero");
  else if (items.size() != type.partCount())
    operatorChecker().reject(range,
                             "'" + type.name() + "' has " + Twine(type.partCount()) +
                                 (type.isArray() ? " elements" : " members") + ", and this has " + Twine(items.size()),
                             type.isArray() && items.size() == 1 ? "only an initializer can leave elements out" : "");
  return items.size() == type.partCount() && all_of(seq(type.partCount()), [&](uint32_t i) {
           return parts.emplace_back(checkItemInBraces(
                      *items[i], type.part(i),
                      type.isArray() ? "an element" : "member '" + type.memberNames()[i] + "'")) != nullptr;
         });
}

ExprRef ExprChecker::checkConversion(const ast::CallExpr &e) {
  if (e.arguments.size() != 1)
    return operatorChecker().reject(e.callee.range, "the conversion '" + e.callee.name + "' takes one value");
  ExpectedType wanted = e.width                  ? analyzer.resolveBitsType(*e.width, *this)
                        : e.callee.name == "int" ? DataType()
                                                 : DataType::real();
  const ast::Expr &operand = *e.arguments.front();
  return wanted
             ? operatorChecker().cast(check(operand, labelDenotedBy(operand) ? ExpectedType(DataType()) : std::nullopt),
                                      *wanted, e.range)
             : nullptr;
}

bool ExprChecker::needsExpectedType(const ast::Expr &e) const {
  if (const auto *paren = dyn_cast<ast::ParenExpr>(&e))
    return needsExpectedType(*paren->inner);
  if (const auto *arms = dyn_cast<ast::ConditionalExpr>(&e))
    return needsExpectedType(*arms->whenTrue) && needsExpectedType(*arms->whenFalse);
  if (const auto *name = dyn_cast<ast::NameExpr>(&e)) {
    const DataSymbol *symbol = findValueSymbol(name->name);
    return !hasNonFspOperator(e) && labelDenotedBy(e) && !(symbol && symbol->value);
  }
  if (const auto *value = dyn_cast<ast::ContainerExpr>(&e))
    return value->form == ast::ContainerExpr::Form::Tagged;
  return isa<ast::ListExpr, ast::LabelConstantExpr>(e);
}

/// Whether an expression is a literal in braces, or combines one with binary operators.
static bool hasBraces(const ast::Expr &e) {
  const ast::Expr &inner = withinParentheses(e);
  return isa<ast::ListExpr>(inner) ||
         (isa<ast::BinaryExpr>(inner) &&
          any_of(subexpressionsOf(inner), [](const ast::Expr *one) { return hasBraces(*one); }));
}

/// Checks two operands that must get the same type. `chooses` is the condition of a `?:`, if they are its arms.
std::pair<ExprRef, ExprRef> ExprChecker::checkOperandPair(const ast::Expr &first, const ast::Expr &second,
                                                          ExpectedType expected, const ExprRef &chooses) {
  auto checkArm = [&](const ast::Expr &e, ExpectedType wanted) {
    ScopeGuard region(*this);
    checkContext.defersFailuresToRunTime |= chooses && chooses->isConstantBool(&e != &first);
    return check(e, wanted);
  };
  auto isShared = [&](const ast::Expr &e) {
    return isa<ast::NameExpr>(e) && findSharedVariable(cast<ast::NameExpr>(e).name);
  };
  bool isNone = isa<ast::NameExpr>(second) && cast<ast::NameExpr>(second).name == "none" && !variableNamed("none");
  bool isReversed = !(expected && chooses) && needsExpectedType(first) && !isNone &&
                    (!needsExpectedType(second) || (isShared(second) && !isShared(first)));
  const ast::Expr &earlier = isReversed ? second : first, &later = isReversed ? first : second;
  ExprRef one = checkArm(earlier, expected);
  ExprRef other = one                        ? checkArm(later, typeFromNeighbor(later, earlier, one, expected))
                  : needsExpectedType(later) ? nullptr
                                             : check(later);
  if (other && one && !expected &&
      (refusesBracesBetweenTypes(later, earlier, *one) || refusesBracesBetweenTypes(earlier, later, *other)))
    return {};
  // Check the first operand again, so that the braces in `(s | {k}) == t` get the same capacity as in `t == (s | {k})`.
  if (other && one && !expected && one->type != other->type && one->type.isContainer() && other->type.isContainer() &&
      ir::commonType(one->type, other->type) && hasBraces(earlier))
    one = checkArm(earlier, other->type);
  return isReversed ? std::pair(other, one) : std::pair(one, other);
}

/// Checks `&&`, `||` or `==>`. Within a quantifier, an operand that a constant makes unreachable need not be valid, as
/// in `i == N-1 || t[i+1].x`.
ExprRef ExprChecker::checkLogicalOperator(const ast::BinaryExpr &e) {
  ExprRef a = e.premise ? checkAsCondition(*e.premise, "the left side of `==>`") : intToCondition(check(*e.lhs));
  if (a && e.premise)
    a = operatorChecker().unary(ast::UnaryOperator::Not, a, a->range);
  bool isDecided = a && a->type == DataType::boolean() && a->isConstantBool(e.op == ast::BinaryOperator::Or);
  if (isDecided && operatorChecker().skipsRuledOutOperands) {
    checkAsUnusedCode([&] { check(*e.rhs); });
    return a;
  }
  ScopeGuard region(*this);
  checkContext.defersFailuresToRunTime |= alwaysEvaluatesTo(e.op == ast::BinaryOperator::Or, a);
  if (e.premise)
    return operatorChecker().binary(e.op, e.opRange, a, checkAsCondition(*e.rhs, "the right side of `==>`"));
  ExprRef b = a && a->type != DataType::boolean() ? check(*e.rhs, a->type)
              : a || !needsExpectedType(*e.rhs)   ? check(*e.rhs)
                                                  : nullptr;
  return operatorChecker().binary(e.op, e.opRange, a, intToCondition(b));
}

/// Checks `x in {a, b}` as `x == a || x == b`, which needs no set type.
ExprRef ExprChecker::checkInLiteralSet(const ast::BinaryExpr &e) {
  ArrayRef<const ast::Expr *> items = cast<ast::ListExpr>(e.rhs)->items;
  // In `ack in {a, b}`, the type of an item determines the enumeration of `ack`.
  const auto *typed = find_if_not(items, [&](const ast::Expr *item) { return needsExpectedType(*item); });
  ExprRef example = needsExpectedType(*e.lhs) && typed != items.end() ? check(**typed) : nullptr;
  ExprRef value = check(*e.lhs, example ? typeFromNeighbor(*e.lhs, **typed, example) : std::nullopt);
  if (!value)
    return nullptr;
  ir::VariableRef sought = ir::newVariable("sought", value->type, ir::Storage::Bound);
  std::vector<ExprRef> tests{ir::boolLiteral(false)};
  for (const ast::Expr *item : items) {
    ExprRef listed = check(*item, typeFromNeighbor(*item, *e.lhs, value));
    if (!listed || refusesBracesBetweenTypes(*item, *e.lhs, *value) ||
        refusesBracesBetweenTypes(*e.lhs, *item, *listed))
      return nullptr;
    if (ExprRef wider = bracesWidenedToInt(*item, listed, analyzer))
      listed = wider;
    if (!tests.emplace_back(
            operatorChecker().binary(ast::BinaryOperator::Equal, item->range, variableExpr(sought), listed)))
      return nullptr;
  }
  return let(sought, value, ir::joinAsBalancedTree(tests, [](const ExprRef &a, const ExprRef &b) {
               return ir::binary(Op::BitOr, a, b);
             }));
}

ExprRef ExprChecker::checkMembership(const ast::BinaryExpr &e) {
  if (isa<ast::ListExpr>(e.rhs))
    return checkInLiteralSet(e);
  ExprRef value = needsExpectedType(*e.lhs) ? nullptr : check(*e.lhs),
          set = operatorChecker().requireSetOrList(check(*e.rhs), "'in'");
  if (!set || (value && refusesAmbiguousBraces(*e.lhs, std::nullopt, set->type.element())))
    return nullptr;
  return buildMembershipTest(needsExpectedType(*e.lhs) ? check(*e.lhs, set->type.element()) : value, set);
}

ExprRef ExprChecker::checkBinary(const ast::BinaryExpr &e, ExpectedType expected) {
  if (e.op == ast::BinaryOperator::And || e.op == ast::BinaryOperator::Or)
    return checkLogicalOperator(e);
  if (e.op == ast::BinaryOperator::In)
    return checkMembership(e);
  if (e.overSets) {
    ExprRef beside;
    checkTentatively([&] { beside = check(e.besideComparison()); });
    if (beside ? beside->type.isContainer() : isa<ast::ListExpr>(e.besideComparison()))
      return checkBinary(*e.overSets, expected);
  }
  expected = unwrapOptionType(expected);
  auto [a, b] = checkOperandPair(*e.lhs, *e.rhs, expected && expected->isContainer() ? expected : std::nullopt);
  // Convert a bool to a number only in arithmetic and in `==` or `!=` with 0 or 1. C would also convert in `0 <= x <=
  // 3` and `x & 1 == 0`, which are nearly always mistakes.
  auto countsAsNumber = [&](const ExprRef &own, const ExprRef &other) {
    bool isEquality = e.op == ast::BinaryOperator::Equal || e.op == ast::BinaryOperator::NotEqual;
    return e.op >= ast::BinaryOperator::Add ||
           (other->type == DataType() && (own->type.isEnum() || (isEquality && other->constant &&
                                                                 isKnownToFit(*other, DataType::zeroBasedRange(2)))));
  };
  if (a && b)
    std::tie(a, b) =
        std::pair(countsAsNumber(a, b) ? promotedToInt(a) : a, countsAsNumber(b, a) ? promotedToInt(b) : b);
  return applyBinary(e, a, b);
}

ExprRef ExprChecker::checkConditionalExpr(const ast::ConditionalExpr &e, ExpectedType expected) {
  ExprRef chooses = checkAsCondition(*e.condition, "what stands before '?'");
  const ast::Expr &chosen = chooses && chooses->isConstantBool(true) ? *e.whenTrue : *e.whenFalse;
  if (!chooses || !chooses->constant || !operatorChecker().skipsRuledOutOperands ||
      (!expected && needsExpectedType(chosen))) {
    auto [whenTrue, whenFalse] = checkOperandPair(*e.whenTrue, *e.whenFalse, expected, chooses);
    return operatorChecker().conditional(chooses, whenTrue, whenFalse, e.range);
  }
  // The condition is constant for this value of a quantifier's index, so the unselected arm need not be valid. If that
  // arm is valid, the result gets the common type of both arms.
  ExprRef value = check(chosen, expected), other;
  const ast::Expr &unused = &chosen == e.whenTrue ? *e.whenFalse : *e.whenTrue;
  checkAsUnusedCode(
      [&] { other = check(unused, value ? typeFromNeighbor(unused, chosen, value, expected) : expected); });
  ExprRef both;
  checkTentatively([&] { both = operatorChecker().conditional(ir::boolLiteral(true), value, other, e.range); });
  return both ? both->operands[1] : value;
}

/// Whether the braces directly inside an expression are parts of its value, as opposed to operands or arguments.
static bool bracesArePartsOfValue(const ast::Expr &e) {
  const auto *container = dyn_cast<ast::ContainerExpr>(&e);
  return container ? container->form == ast::ContainerExpr::Form::Tagged
                   : isa<ast::ListExpr, ast::ParenExpr, ast::ConditionalExpr>(e);
}

ExprRef ExprChecker::check(const ast::Expr &e, ExpectedType expected) {
  SaveAndRestore mayBeShort(checkContext.isInInitializer, checkContext.isInInitializer && bracesArePartsOfValue(e));
  return analyzer.recorder.recordExpression(e, checkByKind(e, expected));
}

ExprRef ExprChecker::checkByKind(const ast::Expr &e, ExpectedType expected) {
  switch (e.kind()) {
  case ast::Expr::Kind::Integer:
    return checkNumeral(cast<ast::IntegerExpr>(e).spelling, e.range);
  case ast::Expr::Kind::Decimal:
    return checkNumeral(cast<ast::DecimalExpr>(e).spelling, e.range);
  case ast::Expr::Kind::Paren:
    return check(*cast<ast::ParenExpr>(e).inner, expected);
  case ast::Expr::Kind::Name:
    return checkNameExpr(cast<ast::NameExpr>(e), expected);
  case ast::Expr::Kind::Path:
    return checkPathExpr(cast<ast::PathExpr>(e));
  case ast::Expr::Kind::Part:
    return checkPartExpr(cast<ast::PartExpr>(e));
  case ast::Expr::Kind::Call:
    return checkCall(cast<ast::CallExpr>(e));
  case ast::Expr::Kind::Unary: {
    const auto &unary = cast<ast::UnaryExpr>(e);
    ExprRef operand = check(*unary.operand);
    return operatorChecker().unary(unary.op, unary.op == ast::UnaryOperator::Not ? intToCondition(operand) : operand,
                                   e.range);
  }
  case ast::Expr::Kind::Binary: {
    ExprRef value = checkBinary(cast<ast::BinaryExpr>(e), expected);
    return value ? withSourceRange(value, e.range) : nullptr;
  }
  case ast::Expr::Kind::Conditional:
    return checkConditionalExpr(cast<ast::ConditionalExpr>(e), expected);
  case ast::Expr::Kind::Quantifier:
    return checkQuantifier(cast<ast::QuantifierExpr>(e), expected);
  case ast::Expr::Kind::Container:
    return checkContainerExpr(cast<ast::ContainerExpr>(e), unwrapOptionType(expected));
  case ast::Expr::Kind::List:
    return checkBraceLiteral(cast<ast::ListExpr>(e), expected);
  case ast::Expr::Kind::LabelConstant:
    return checkEnumMember(labelDenotedBy(e).value_or(""), e.range,
                           labelDenotedBy(e) ? unwrapOptionType(expected) : std::nullopt);
  case ast::Expr::Kind::SetSize:
    if (const ast::LabelSet *set = cast<ast::SetSizeExpr>(e).set; set->kind == ast::LabelSet::Kind::Named)
      return refusesAmbiguousName(set->name, /*isSize=*/false) ? nullptr
                                                               : analyzer.checkSetSizeExpr(cast<ast::SetSizeExpr>(e));
    [[fallthrough]];
  case ast::Expr::Kind::SetElement:
    return operatorChecker().reject(e.range, "labels and sets are not data: they can stand in indices and guards only");
  }
  llvm_unreachable("all kinds of expression are covered");
}

} // namespace tenon
