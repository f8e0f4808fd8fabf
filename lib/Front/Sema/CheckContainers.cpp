//===- CheckContainers.cpp - Lists, options and unions in expressions -----===//

#include "ExprChecker.h"
#include "ParametricAnalysis.h"

#include "tenon/Front/Sema/BuiltinWords.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/Support/NameSuggestion.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;
using ir::Op;

std::optional<uint32_t> ExprChecker::resolveUnionTag(DataType type, const ast::Identifier &tag) const {
  if (!type.isUnion()) {
    diagnostics.error(tag.range, "only a union has tags, and this is of type " + type.name());
    return std::nullopt;
  }
  ArrayRef<std::string> tags = type.part(0).memberNames();
  if (!is_contained(tags, tag.name))
    diagnostics
        .wrongName(tag.range, "'" + type.name() + "' has no tag '" + tag.name + "'",
                   nearestName(diagnostics, tag.name, tags))
        .note("its tags are " + join(tags, ", "));
  return type.part(0).findMember(tag.name);
}

/// Returns the condition that an option is not `none` and that its value satisfies `test`.
static ExprRef optionValueSatisfies(const ExprRef &value, function_ref<ExprRef(const ExprRef &)> test) {
  return ir::evaluateOnce(value, [&](const ExprRef &option) {
    ExprRef holds = test(memberOf(option, 1));
    return holds ? ir::binary(Op::BitAnd, hasVariant(option, 1), holds) : nullptr;
  });
}

ExprRef ExprChecker::buildTagTest(const ExprRef &value, const ast::Identifier &tag) const {
  if (value && value->type.isOption())
    return optionValueSatisfies(value, [&](const ExprRef &inner) { return buildTagTest(inner, tag); });
  std::optional<uint32_t> number = value ? resolveUnionTag(value->type, tag) : std::nullopt;
  return number ? hasVariant(value, *number) : nullptr;
}

ExprRef ExprChecker::buildMembershipTest(const ExprRef &value, const ExprRef &container) const {
  if (value && value->type.isOption() && !container->type.element().isOption())
    return optionValueSatisfies(value, [&](const ExprRef &inner) { return buildMembershipTest(inner, container); });
  ExprRef sought = operatorChecker().convert(
      value, container->type.element(), container->type.isList() ? "an element of this list" : "a member of this set");
  if (!sought || value->type.isScalar() ||
      !converted(ir::newTemporaryExpr({}, value->type, {}), container->type.element())->mayFail)
    return sought ? ir::binary(Op::In, sought, container) : nullptr;
  // Compare with each member instead of converting. A value that does not fit the member type is then simply not a
  // member, instead of an error.
  ir::VariableRef member = ir::newVariable("member", container->type.element(), ir::Storage::Bound);
  return ir::evaluateOnce(value, [&](const ExprRef &kept) {
    ExprRef isSame = operatorChecker().binary(ast::BinaryOperator::Equal, value->range, variableExpr(member), kept);
    return isSame ? makeBinderOver(Op::Exists, {container}, member, isSame) : nullptr;
  });
}

ExprRef membersThatFitFlagSet(const ExprRef &set, DataType flags) {
  ir::VariableRef member = ir::newVariable("member", set->type.element(), ir::Storage::Bound);
  ExprRef own = converted(variableExpr(member), flags.element());
  ExprRef all = ir::literal(flags, std::vector(flags.size(), Rational(DynamicAPInt(1))));
  return makeBinderOver(Op::UnionOver, {set}, member,
                        filteredBody(Op::UnionOver, ir::binary(Op::In, own, all), ir::make({Op::SetOf, flags, {own}})),
                        set->range);
}

ExprRef bracesWidenedToInt(const ast::Expr &written, const ExprRef &value, const Analyzer &analyzer) {
  if (const auto *paren = dyn_cast<ast::ParenExpr>(&written))
    return bracesWidenedToInt(*paren->inner, value, analyzer);
  // A variable that occurs in a `bound` condition may temporarily be outside its declared range within a step.
  auto mayStretch = [&](const ir::Variable &variable) { return analyzer.namesUsedInBounds.contains(variable.name); };
  if (!isa<ast::ListExpr>(written) || value->op != Op::SetOf || !value->type.element().is(DataType::Kind::Range) ||
      !(operatorMayFail(*value) || mentionsVariable(*value, mayStretch)) ||
      value->operands.size() > ir::MaxLiteralElements)
    return nullptr;
  auto size = static_cast<uint32_t>(value->operands.size());
  DataType type = value->type.isList() ? DataType::list({}, size) : DataType::sortedSet({}, size);
  return ir::make({Op::SetOf, type, value->operands, value->range});
}

/// Builds the comparison `flags op sorted` of a set stored as one flag per value with a set stored as a sorted list.
/// The flag set is not converted.
static ExprRef compareFlagSetWithSortedSet(ast::BinaryOperator op, const ExprRef &flags, const ExprRef &sorted,
                                           const OperatorChecker &operators) {
  using Written = ast::BinaryOperator;
  return ir::evaluateOnce(membersThatFitFlagSet(sorted, flags->type), [&](const ExprRef &fitting) {
    auto holds = [&](Written relation) { return operators.binary(relation, sorted->range, flags, fitting); };
    ExprRef allFit = ir::binary(Op::Equal, ir::sizeOf(fitting), ir::sizeOf(sorted));
    if (op == Written::LessEqual)
      return holds(op);
    if (op == Written::Less)
      return ir::binary(Op::BitOr, holds(op), ir::binary(Op::BitAnd, holds(Written::Equal), negation(allFit)));
    return op == Written::NotEqual ? ir::binary(Op::BitOr, holds(op), negation(allFit))
                                   : ir::binary(Op::BitAnd, holds(op), allFit);
  });
}

static ast::BinaryOperator withSidesExchanged(ast::BinaryOperator op) {
  using Written = ast::BinaryOperator;
  for (auto [one, other] : {std::pair(Written::Less, Written::Greater), {Written::LessEqual, Written::GreaterEqual}})
    if (op == one || op == other)
      return op == one ? other : one;
  return op;
}

/// Applies a binary operator to checked operands. A set in braces has the type of the other operand, but may contain
/// out-of-range numbers if it is only compared, intersected or subtracted.
ExprRef ExprChecker::applyBinary(const ast::BinaryExpr &e, const ExprRef &a, const ExprRef &b) const {
  auto apply = [&](const ExprRef &left, const ExprRef &right) {
    return operatorChecker().binary(e.op, e.opRange, left, right);
  };
  bool isSymmetric = e.compares() || e.op == ast::BinaryOperator::BitAnd;
  if (!a || !b || (!isSymmetric && e.op != ast::BinaryOperator::Subtract))
    return apply(a, b);
  ExprRef left = isSymmetric ? bracesWidenedToInt(*e.lhs, a, analyzer) : nullptr,
          right = bracesWidenedToInt(*e.rhs, b, analyzer);
  DataType other = (left ? b : a)->type;
  // In `s - {…}` or `s & {…}`, the result has the type of s, even if the braces contain numbers outside its range.
  if (!left != !right && other.isSortedSet() && !e.compares()) {
    ExprRef part = apply(left ? left : a, right ? right : b);
    return part ? converted(part, other) : nullptr;
  }
  if (!left == !right || !other.isSet() || !other.element().is(DataType::Kind::Range) || (left ? a : b)->type.isList())
    return apply(left ? left : a, right ? right : b);
  if (!e.compares())
    return left ? apply(membersThatFitFlagSet(left, other), b) : apply(a, membersThatFitFlagSet(right, other));
  return ir::evaluateOnce(left ? left : a, [&](const ExprRef &first) {
    return ir::evaluateOnce(right ? right : b, [&](const ExprRef &second) {
      return left ? compareFlagSetWithSortedSet(withSidesExchanged(e.op), second, first, operatorChecker())
                  : compareFlagSetWithSortedSet(e.op, first, second, operatorChecker());
    });
  });
}

ExprRef ExprChecker::checkTaggedValue(const ast::Identifier &tag, ArrayRef<const ast::Expr *> items, SMRange range,
                                      ExpectedType expected) {
  std::vector<DataType> types =
      expected && expected->isUnion() ? std::vector{*expected} : analyzer.unionsWithTag(tag.name);
  if (types.empty())
    return operatorChecker().reject(tag.range, "no union has the tag '" + tag.name + "'",
                                    "a record is written without a name, as in `{1, 2}`");
  if (types.size() > 1)
    return operatorChecker().reject(
        tag.range, "'" + tag.name + "' is a tag of both '" + types[0].name() + "' and '" + types[1].name() + "'",
        "store it in a variable of the type that is meant");
  std::optional<uint32_t> number = resolveUnionTag(types.front(), tag);
  std::vector<ExprRef> members;
  if (!number || !checkAggregateItems(types.front().alternatives()[*number], items, range, members))
    return nullptr;
  return ir::unionValueOf(types.front(), *number, members, range);
}

ExprRef ExprChecker::checkListSlice(const ast::ContainerExpr &e) {
  ExprRef list = unwrapOption(check(*e.operands[0]));
  if (list && !list->type.isList())
    return operatorChecker().reject(e.range,
                                    "only a list has parts `[a..b]`, and this is of type " + storedType(*list).name(),
                                    "a list is declared as in `list<0..3, 5> l = {};`");
  ExprRef first = checkAs(*e.operands[1], {}, "an index"), last = checkAs(*e.operands[2], {}, "an index");
  return list && first && last ? ir::make({Op::Slice, list->type, {list, first, last}, e.range}) : nullptr;
}

ExprRef ExprChecker::checkContainerExpr(const ast::ContainerExpr &e, ExpectedType expected) {
  using Form = ast::ContainerExpr::Form;
  ExprRef value = e.form == Form::Slice ? checkListSlice(e)
                  : e.form == Form::Is  ? buildTagTest(check(*e.operands.front()), e.tag)
                                        : checkTaggedValue(e.tag, e.operands, e.range, expected);
  return value ? withSourceRange(value, e.range) : nullptr;
}

ExprRef ExprChecker::checkListAccess(const ExprRef &list, const ast::PathStep &step) {
  if (findBuiltin(BuiltinWord::Kind::ListMember, step.name.name))
    return lastOf(list);
  if (!step.index)
    return operatorChecker().reject(step.range, "a list has no member '" + step.name.name + "'",
                                    "`#l` is its length, `l[0]` its first element, and `l.last` its last one");
  ExprRef position = checkAs(*step.index, {}, "the index of a list");
  return position ? elementOf(list, position) : nullptr;
}

/// Checks an access to a member of a union. Several tags can have a member of that name, even with different types.
ExprRef ExprChecker::checkUnionMemberAccess(const ExprRef &whole, const ast::PathStep &step) {
  DataType type = whole->type;
  auto symbol = find_if(symbolsInScope, [&](const DataSymbol &one) {
    return whole->op == Op::Variable && one.variable == whole->variable;
  });
  StringRef known = symbol == symbolsInScope.end() ? "" : symbol->requiredUnionTag;
  std::vector<std::pair<uint32_t, uint32_t>> fields;
  SetVector<StringRef> names;
  for (auto [tag, record] : enumerate(type.alternatives())) {
    if (!known.empty() && known != record.name())
      continue;
    names.insert(record.memberNames().begin(), record.memberNames().end());
    if (std::optional<uint32_t> member = record.findMember(step.name.name))
      fields.emplace_back(tag, type.fieldsOfAlternative(tag)[*member]);
  }
  if (fields.empty())
    return operatorChecker().reject(
        step.range, "'" + (known.empty() ? type.name() : known.str()) + "' has no member '" + step.name.name + "'",
        (names.empty() ? "" : "its members are " + join(names, ", ") + "; ") + "`m is " +
            type.part(0).memberNames().front() + "` tests the tag");
  analyzer.recorder.recordMemberUse(step.name, type);
  uint32_t first = fields.front().second;
  if (all_equal(make_second_range(fields)))
    return known.empty() ? checkedVariantField(whole, first) : memberOf(whole, first);
  return ir::evaluateOnce(whole, [&](const ExprRef &kept) {
    ExprRef value = checkedVariantField(kept, first);
    for (auto [tag, field] : drop_begin(fields)) {
      if (value && !ir::commonType(storedType(*value), type.part(field)))
        return operatorChecker().reject(step.range, "the type of '" + step.name.name + "' depends on the tag",
                                        "name the tag in an index, as in `[" + type.part(0).memberNames()[tag] +
                                            " m:s]`, or rename one of the members");
      value = operatorChecker().conditional(hasVariant(kept, tag), memberOf(kept, field), value, step.range);
    }
    return value;
  });
}

bool ExprChecker::isBuiltinCall(const ast::Expr &e, StringRef name) const {
  assert(findBuiltin(BuiltinWord::Kind::Function, name) && "the editor has to know each built-in function");
  const auto *call = dyn_cast<ast::CallExpr>(&e);
  return call && call->label && call->label->parts.size() == 1 && call->callee.name == name &&
         !unit.resolveFunction(*call->label) && !analyzer.operationSignatures.contains(name) &&
         !analyzer.macroNames.contains(name);
}

ExprRef ExprChecker::checkMinOrMax(const ast::CallExpr &e) {
  StringRef word = e.callee.name;
  if (e.arguments.size() != 2)
    return operatorChecker().reject(e.range, "'" + word + "' takes two values",
                                    "for the members of a set, write `" + word + " [x:s] (x)`");
  std::pair<ExprRef, ExprRef> both = checkOperandPair(*e.arguments[0], *e.arguments[1], std::nullopt);
  if (!both.first || !both.second)
    return nullptr;
  if (both.first->type.isContainer())
    return operatorChecker().reject(e.range, "'" + word + "' compares numbers, and these are of type " +
                                                 both.first->type.name());
  ExprRef result = ir::evaluateOnce(both.first, [&](const ExprRef &a) {
    return ir::evaluateOnce(both.second, [&](const ExprRef &b) {
      auto order = word == "min" ? ast::BinaryOperator::LessEqual : ast::BinaryOperator::GreaterEqual;
      return operatorChecker().conditional(operatorChecker().binary(order, e.callee.range, a, b), a, b, e.range);
    });
  });
  return result ? withSourceRange(result, e.range) : nullptr;
}

/// Resolves an otherwise undeclared name as `none`, as a tag without members, or as the set of all values of a type.
std::optional<ExprRef> ExprChecker::resolveBuiltinValue(const ast::NameExpr &e, ExpectedType expected) {
  if (Slot slot; analyzer.scope.find(e.name, slot) || analyzer.constants.contains(e.name))
    return std::nullopt;
  if (!analyzer.unionsWithTag(e.name).empty())
    return checkTaggedValue({e.name, e.range}, {}, e.range, expected);
  if (e.name == "none")
    return withSourceRange(ir::literalNearestZero(DataType::option(expected.value_or(DataType()))), e.range);
  if (ExprRef all = analyzer.parametric ? analyzer.parametric->rangeAsSetOfValues(e) : nullptr)
    return all;
  std::optional<DataType> values = expected && expected->isScalar() ? std::nullopt : analyzer.rangeOrEnumNamedBy(e);
  if (!values || !values->isEnumerable())
    return std::nullopt;
  return withSourceRange(ir::arbitraryValuesOf(*values), e.range);
}

} // namespace tenon
