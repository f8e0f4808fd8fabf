//===- CheckBinders.cpp - Quantifiers and aggregates ----------------------===//
//
// A quantifier's body is normally type-checked once, and becomes one IR node that binds the index. But if the index
// selects a component, as in `t[i].x`, or ranges over labels, each index value gives the body different declarations
// and types. Such a quantifier is expanded, and its body is checked for each value.
//
//===----------------------------------------------------------------------===//

#include "ExprChecker.h"

#include "tenon/IR/Code/Interpreter.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;
using ir::Op;

bool hasNamedDomain(const ast::IndexSpec &index) {
  const auto *name = index.kind == ast::IndexSpec::Kind::Expression ? dyn_cast<ast::NameExpr>(index.low) : nullptr;
  return index.kind == ast::IndexSpec::Kind::Set || (name && name->mayNameType());
}

static Op binderOpOf(const ast::QuantifierExpr &e) {
  constexpr Op Binders[] = {Op::Forall, Op::Exists, Op::Sum, Op::Sum, Op::Min, Op::Max, Op::UnionOver, Op::Min};
  return Binders[static_cast<int>(e.word)];
}

/// Whether a type is not an integer type, but has an order by which its values can be sorted in a set. Examples are
/// enumerations, records and reals.
static bool isOrderedNonInteger(DataType type) {
  if (type.isOption())
    return type.element().isScalar() || isOrderedNonInteger(type.element());
  return type.isEnum() || type.isUnion() || type.is(DataType::Kind::Record) || type.is(DataType::Kind::Bits) ||
         type == DataType::real();
}

/// Returns the common type in which values of both types can be compared, if there is one.
static std::optional<DataType> commonTypeForComparison(DataType a, DataType b) {
  if (a.isOption() || b.isOption()) {
    std::optional<DataType> inner = commonTypeForComparison(*unwrapOptionType(a), *unwrapOptionType(b));
    return inner ? std::optional(DataType::option(*inner)) : std::nullopt;
  }
  if (a == DataType::real() ? b.valueType() == DataType() : b == DataType::real() && a.valueType() == DataType())
    return DataType::real();
  return ir::commonType(a, b);
}

/// Returns the type with each range replaced by `int`, except inside containers. The order of its values is preserved.
static DataType withoutRanges(DataType type) {
  if (type.isOption())
    return DataType::option(withoutRanges(type.element()));
  if (type.isArray())
    return DataType::array(withoutRanges(type.element()), type.size());
  if (type.isUnion()) {
    std::vector<DataType> alternatives;
    for (DataType record : type.alternatives())
      alternatives.push_back(withoutRanges(record));
    return DataType::unionOf(type.name(), std::move(alternatives));
  }
  if (!type.is(DataType::Kind::Record))
    return type.isScalar() ? type.valueType() : type;
  std::vector<std::string> members = type.memberNames().vec();
  std::vector<DataType> parts = type.parts();
  for (auto [member, part] : zip(members, parts)) {
    member += ":" + std::string(part.name()); // Keep union members of different ranges in separate fields.
    part = withoutRanges(part);
  }
  return DataType::record(type.name(), std::move(members), std::move(parts));
}

/// Converts a value to a type that differs only in its ranges, without checking them.
static ExprRef retypeWithoutRangeCheck(DataType type, const ExprRef &value) {
  if (type.isScalar() || type.isContainer())
    return value;
  return ir::evaluateOnce(value, [&](const ExprRef &whole) {
    auto partAt = [&](uint32_t part) { return retypeWithoutRangeCheck(type.part(part), partOf(whole, part)); };
    std::vector<ExprRef> parts;
    if (!type.hasVariants()) {
      append_range(parts, map_range(seq(type.partCount()), partAt));
      return ir::make({Op::Aggregate, type, std::move(parts), value->range});
    }
    ExprRef result = ir::literalNearestZero(type);
    if (type.isOption())
      return conditionalOf(hasVariant(whole, 1), ir::make({Op::Aggregate, type, {ir::boolLiteral(true), partAt(1)}}),
                           result);
    for (uint32_t tag = 0; tag < type.alternatives().size(); ++tag) {
      parts.clear();
      for (uint32_t field : type.fieldsOfAlternative(tag))
        parts.push_back(partAt(field));
      result = conditionalOf(hasVariant(whole, tag), ir::unionValueOf(type, tag, parts, value->range), result);
    }
    return result;
  });
}

/// The state of checking one quantifier, index by index.
struct ExprChecker::QuantifierState {
  const ast::QuantifierExpr &syntax;
  ExpectedType expectedType;
  DynamicAPInt combinationCount = DynamicAPInt(1); ///< The number of value combinations of the indices so far.
  /// For `min` and `max`, the common type of the operands so far. In an expanded quantifier, such as one over `t[i].x`,
  /// each operand can have another type.
  ExpectedType operandType = {};
  /// True if an operand of `min` or `max` needed a wider type than the earlier operands, so that the quantifier must be
  /// checked again.
  bool hasOperandTypeWidened = false;
  /// Set if the operands of `min` or `max` have an option type over a range. They are then compared as integers, and
  /// `none` is the number below the range.
  ExpectedType operandOptionType = {};
  /// True if the operands of `min` or `max` are not integers. They are then collected into a set, whose least or
  /// greatest member is the result.
  bool collectsOperandsInSet = false;
  /// True if the operands of `min` or `max` are compared with their ranges widened to `int`, because one may be out of
  /// range. That can happen to a computed value, or to a variable that a `bound` reads.
  bool operandsMayLeaveRange = false;

  Op binderOp() const { return collectsOperandsInSet ? Op::UnionOver : binderOpOf(syntax); }
};

/// Checks the index domain `subsets(e)` or `permutations(e)`.
std::optional<IndexDomain> ExprChecker::checkSubsetsOrPermutations(const ast::CallExpr &e) {
  bool permutes = e.callee.name == "permutations";
  uint32_t most = permutes ? 8 : 16; // 16 members have 65,536 subsets, and 8 have fewer permutations than that.
  std::string word = "'" + e.callee.name.str() + "'";
  ExprRef whole = e.arguments.size() == 1 ? operatorChecker().requireSetOrList(check(*e.arguments.front()), word)
                                          : operatorChecker().reject(e.range, word + " takes one set");
  if (whole && whole->type.isList() && !permutes)
    whole = operatorChecker().reject(whole->range, word + " needs a set, and this is a list",
                                     "`set [x:l] (x)` has its elements");
  if (whole && whole->type.size() > most)
    whole = operatorChecker().reject(
        whole->range, word + " takes up to " + Twine(most) + " members, and this can have " + Twine(whole->type.size()),
        "keep them in a `set<T, " + Twine(most) + ">`, or in a smaller one");
  return whole
             ? std::optional(IndexDomain{
                   whole, {}, permutes ? ir::IterationDomain::Form::Permutations : ir::IterationDomain::Form::Subsets})
             : std::nullopt;
}

/// Checks the set in `[x:{a, b}]`, and infers its type from its members.
ExprRef ExprChecker::checkListedValues(const ast::ListExpr &e) {
  std::optional<DataType> type;
  for (const ast::Expr *item : e.items) {
    ExprRef value = check(*item, type && !type->isScalar() ? type : std::nullopt);
    if (!value)
      return nullptr;
    type = type ? ir::commonType(*type, storedType(*value)) : storedType(*value);
    if (!type)
      return operatorChecker().reject(item->range, "this has another type than the values before it");
  }
  if (!type)
    return operatorChecker().reject(e.range, "an index needs at least one value in its braces");
  return checkContainerLiteral(e, type->isEnumerable() ? DataType::set(*type)
                                                       : DataType::sortedSet(*type, e.items.size()));
}

bool ExprChecker::checkFilter(const ast::IndexSpec &index, ExprRef &filter) {
  if (const DataSymbol &symbol = symbolsInScope.back(); !index.tag.name.empty()) {
    filter = buildTagTest(symbol.value ? symbol.value : ir::variableExpr(symbol.variable), index.tag);
    if (!filter)
      return false;
  }
  if (!index.filter)
    return true;
  ExprRef written = checkAsCondition(*index.filter, "the filter of an index");
  filter = filter && written ? withSourceRange(bothOf(filter, written), written->range) : written;
  return filter != nullptr;
}

/// Restricts a set of union values to those with the named tag, if the set is stored as one flag per value. Values with
/// one tag are adjacent, so a loop over the set can skip the rest.
static ExprRef restrictSetToTag(const ExprRef &set, StringRef name) {
  if (!set || !set->type.isSet() || !set->type.element().isUnion())
    return set;
  DataType member = set->type.element();
  std::optional<uint32_t> tag = member.part(0).findMember(name);
  if (!tag)
    return set;
  std::vector<Rational> flags(set->type.size());
  std::fill(flags.begin() + int64_t(member.firstPositionOfVariant(*tag)),
            flags.begin() + int64_t(member.firstPositionOfVariant(*tag + 1)), Rational(DynamicAPInt(1)));
  return withSourceRange(ir::binary(Op::Intersection, set, ir::literal(set->type, std::move(flags))), set->range);
}

std::optional<IndexDomain> ExprChecker::domainOf(const ast::IndexSpec &index) {
  ExprRef domain;
  if (!index.variable) {
    operatorChecker().reject(index.range, "a quantifier needs a variable and a range or a set",
                             "write `[i:0..3]`, or `[i:R]` with the name of a range or set");
  } else if (hasNamedDomain(index)) {
    if (const auto *name = dyn_cast_or_null<ast::NameExpr>(index.low);
        name && refusesAmbiguousName({name->name, name->range}, /*isSize=*/false))
      return std::nullopt;
    // Hide the component's local names from FSP's scope. A set of labels cannot use a local variable, and must not
    // silently use an outer FSP index of the same name.
    SaveAndRestore outer(analyzer.scope);
    for (const DataSymbol &symbol : symbolsInScope)
      analyzer.scope.hide(symbol.name.name);
    return analyzer.domainOf(index);
  } else if (index.isOverBool()) {
    domain = ir::make({Op::AllValues, DataType::boolean()});
  } else if (index.setVariable() &&
             (isBuiltinCall(*index.low, "subsets") || isBuiltinCall(*index.low, "permutations"))) {
    std::optional<IndexDomain> all = checkSubsetsOrPermutations(cast<ast::CallExpr>(*index.low));
    analyzer.recorder.recordIndexDomain(
        index, all ? ir::make({Op::AllValues, ir::IterationDomain{all->domain, all->form}.valueType()}) : nullptr);
    return all;
  } else if (const auto *listed = dyn_cast_or_null<ast::ListExpr>(index.setVariable())) {
    domain = checkListedValues(*listed);
  } else if (index.setVariable()) {
    domain = restrictSetToTag(operatorChecker().requireSetOrList(check(*index.low), "an index without a range"),
                              index.tag.name);
  } else {
    auto bound = [&](const ast::Expr &e) {
      return operatorChecker().convert(check(e), DataType(), "the bound of an index", /*isNeeded=*/true);
    };
    ExprRef low = bound(*index.low), high = bound(*index.high);
    domain = low && high ? ir::binary(Op::Span, low, high) : nullptr;
  }
  analyzer.recorder.recordIndexDomain(index, domain);
  return domain ? std::optional(IndexDomain{domain}) : std::nullopt;
}

bool ExprChecker::indexOccursInNames(const ast::QuantifierExpr &e, StringRef variable) const {
  auto names = [&](const ast::Expr *part) {
    return part && anySubexpression(*part, [&](const ast::Expr &one) {
             const auto *name = dyn_cast<ast::NameExpr>(&one);
             const auto *path = dyn_cast<ast::PathExpr>(&one);
             return (name && name->name == variable) || (path && path->root.name == variable);
           });
  };
  bool hasSelector = false, isInBound = false;
  bool selects = anySubexpression(e, [&](const ast::Expr &part) {
    if (const auto *inner = dyn_cast<ast::QuantifierExpr>(&part))
      isInBound |= any_of(inner->indices, [&](const ast::IndexSpec &index) {
        return index.high && (names(index.low) || names(index.high));
      });
    const auto *path = dyn_cast<ast::PathExpr>(&part);
    ArrayRef<ast::PathStep> steps = path && unit.isPathIntoComponent(*path) ? path->steps : ArrayRef<ast::PathStep>();
    while (!steps.empty() && steps.back().index)
      steps = steps.drop_back();
    hasSelector |= any_of(steps, [](const ast::PathStep &step) { return step.index != nullptr; });
    return any_of(steps, [&](const ast::PathStep &step) { return names(step.index); }) ||
           (isa<ast::CallExpr>(part) && names(cast<ast::CallExpr>(part).width));
  });
  return selects || (hasSelector && isInBound);
}

ExprRef ExprChecker::expandQuantifierIndex(QuantifierState &whole, ArrayRef<ast::IndexSpec> indices,
                                           IndexDomain values) {
  const ast::QuantifierExpr &e = whole.syntax;
  constexpr int64_t MaxQuantifierInstances = 65536;
  DynamicAPInt count(std::ssize(values.listedMembers));
  count = values.domain ? capacityOf(*values.domain).value_or(count) : count;
  if (count + int64_t(expandedInstanceCount) > MaxQuantifierInstances) {
    diagnostics
        .error(e.range,
               "this quantifier has more than " + Twine(MaxQuantifierInstances) + " values, with those around it")
        .note(indices.front().range, "an index that names components or labels is written out; use smaller ranges");
    return nullptr;
  }
  expandedInstanceCount += int64_t(count);
  if (values.domain)
    forEachPossibleValue(*values.domain, [&](const ExprRef &value) {
      values.listedMembers.emplace_back().value = value;
      return true;
    });
  std::vector<ExprRef> parts;
  for (DataSymbol &symbol : values.listedMembers) {
    ScopeGuard region(*this);
    // The variable is bound only to record which index value this instance of the body belongs to.
    ExprRef shown =
        symbol.value ? symbol.value : ir::literalNearestZero(DataType::enumeration("label", {symbol.label.str()}));
    symbol.name = indices.front().variable.value_or(ast::Identifier());
    symbol.variable = ir::newVariable(symbol.name.name, shown->type, ir::Storage::Bound, symbol.name.range);
    symbol.kind = DataSymbol::Kind::QuantifierIndex;
    symbolsInScope.push_back(symbol);
    ExprRef part = checkFilterAndBindRest(whole, indices);
    if (!part)
      return nullptr;
    if (shortCircuits(whole.binderOp(), *parts.emplace_back(let(symbol.variable, shown, part))))
      break;
  }
  if (whole.binderOp() != Op::UnionOver || parts.empty())
    return joinUnrolledBinder(whole.binderOp(), parts, e.range, DataType::set(DataType::zeroBasedRange(1)));
  return ir::joinAsBalancedTree(parts, [&](const ExprRef &a, const ExprRef &b) {
    return operatorChecker().binary(ast::BinaryOperator::BitOr, e.range, a, b);
  });
}

/// Returns the one-element set that `set [i:R] (e)` contributes for one i. The set is stored as one flag per possible
/// value, unless a sorted list of members is much smaller.
ExprRef ExprChecker::singletonSetOf(const QuantifierState &whole, ExprRef value, ExpectedType wanted) {
  if (value && wanted && !wanted->element().isOption())
    value = unwrapOption(value);
  if (!value)
    return nullptr;
  DataType type = storedType(*value);
  if (wanted && value->type == wanted->element().valueType() &&
      (!type.isEnumerable() || isKnownToFit(*value, wanted->element())))
    type = wanted->element();
  bool areFew = whole.combinationCount <= ir::MaxLiteralElements;
  if (!areFew && !type.isEnumerable())
    return operatorChecker().reject(whole.syntax.range,
                                    "this set can have more than " + Twine(ir::MaxLiteralElements) +
                                        " members of the type " + type.name(),
                                    "give its members or its indices smaller ranges");
  bool isSorted =
      areFew && (!type.isEnumerable() || (wanted ? !wanted->isSet() : type.valueCount() > ir::MaxLiteralElements));
  return ir::make({Op::SetOf, isSorted ? DataType::sortedSet(type, 1) : DataType::set(type), {value}, value->range});
}

ExprRef ExprChecker::checkQuantifierBody(QuantifierState &whole) {
  const ast::QuantifierExpr &e = whole.syntax;
  if (!e.isAggregate() && isa<ast::ParenExpr>(e.operand))
    return checkAsCondition(*e.operand, "what '" + e.spelling() + "' is given");
  // Require a bool. Otherwise `forall [i:R] x[i] == 0` would silently mean `(forall [i:R] x[i]) == 0`.
  if (!e.isAggregate())
    return operatorChecker().convert(check(*e.operand), DataType::boolean(),
                                     "what '" + e.spelling() + "' is given (put a comparison in parentheses)",
                                     /*isNeeded=*/true);
  if (binderOpOf(e) == Op::UnionOver) {
    ExpectedType wanted = whole.expectedType && whole.expectedType->isContainer() ? whole.expectedType : std::nullopt;
    return singletonSetOf(whole, check(*e.operand, wanted ? ExpectedType(wanted->element()) : std::nullopt), wanted);
  }
  ExprRef value = check(*e.operand);
  if (value && binderOpOf(e) != Op::Sum)
    return convertMinMaxOperand(whole, value);
  DataType type = e.word == ast::QuantifierExpr::Word::Count ? DataType::boolean() : DataType();
  value = operatorChecker().convert(value, type, "what '" + e.spelling() + "' is given", /*isNeeded=*/true);
  return value ? ordinalOf(value) : nullptr;
}

/// Converts one operand of a minimum or maximum to the form in which it is compared. Returns null without an error if
/// the common type has to be widened.
ExprRef ExprChecker::convertMinMaxOperand(QuantifierState &whole, ExprRef value) {
  std::string what = "what '" + whole.syntax.spelling().str() + "' is given";
  DataType type = whole.operandType
                      ? commonTypeForComparison(*whole.operandType, value->type).value_or(*whole.operandType)
                      : value->type;
  bool areFew = whole.combinationCount <= ir::MaxLiteralElements;
  bool mayStretch =
      areFew && isOrderedNonInteger(type) && (!analyzer.namesUsedInBounds.empty() || !isKnownToFit(*value, type));
  whole.hasOperandTypeWidened |=
      whole.operandType && (*whole.operandType != type || (mayStretch && !whole.operandsMayLeaveRange));
  whole.operandsMayLeaveRange |= mayStretch;
  whole.operandType = type;
  value = whole.hasOperandTypeWidened ? nullptr : operatorChecker().convert(value, type, what, /*isNeeded=*/true);
  if (!value)
    return nullptr;
  if (whole.operandsMayLeaveRange)
    value = retypeWithoutRangeCheck(type = withoutRanges(type), value);
  if (type.isOption() && type.element().is(DataType::Kind::Range)) {
    whole.operandOptionType = type;
    return ir::evaluateOnce(value, [&](const ExprRef &one) {
      return conditionalOf(hasVariant(one, 1), memberOf(one, 1), ir::number(type.element().low() - 1));
    });
  }
  // For `int?`, no integer is free to encode `none`. If there are also too many operands to collect in a set, convert
  // each to `int`, which fails for `none`.
  if (!isOrderedNonInteger(type) || (!areFew && type == DataType::option(DataType())))
    return operatorChecker().convert(value, DataType(), what, /*isNeeded=*/true);
  if (!areFew && !type.isEnumerable())
    return operatorChecker().reject(whole.syntax.range,
                                    "'" + whole.syntax.spelling() + "' takes up to " + Twine(ir::MaxLiteralElements) +
                                        " values of the type " + type.name() + ", and this can have more",
                                    "give its indices smaller ranges, and leave values out with a filter, as in "
                                    "`[i:0..9 if i < n]`");
  whole.collectsOperandsInSet = true;
  return singletonSetOf(whole, value, std::nullopt);
}

/// Returns the neutral element for a quantifier over an empty range. Its body is checked as unused code, since it need
/// not be valid.
ExprRef ExprChecker::checkEmptyQuantifier(QuantifierState &whole, ArrayRef<ast::IndexSpec> indices) {
  ExprRef unused;
  checkAsUnusedCode([&] { unused = bindQuantifierIndices(whole, indices.drop_front()); });
  return neutralValueOf(whole.binderOp(), unused ? unused->type : DataType::set(DataType::zeroBasedRange(1)));
}

ExprRef ExprChecker::checkFilterAndBindRest(QuantifierState &whole, ArrayRef<ast::IndexSpec> indices) {
  symbolsInScope.back().requiredUnionTag = indices.front().tag.name;
  ExprRef filter;
  if (!checkFilter(indices.front(), filter))
    return nullptr;
  if (filter && filter->isConstantBool(false))
    return checkEmptyQuantifier(whole, indices);
  SaveAndRestore defers(checkContext.defersFailuresToRunTime,
                        checkContext.defersFailuresToRunTime || (filter && !filter->constant));
  ExprRef body = bindQuantifierIndices(whole, indices.drop_front());
  return body ? filteredBody(whole.binderOp(), filter, body) : nullptr;
}

ExprRef ExprChecker::bindQuantifierIndices(QuantifierState &whole, ArrayRef<ast::IndexSpec> indices) {
  const ast::QuantifierExpr &e = whole.syntax;
  if (indices.empty())
    return checkQuantifierBody(whole);
  std::optional<IndexDomain> values = domainOf(indices.front());
  if (!values)
    return nullptr;
  ast::Identifier name = indices.front().variable.value_or(ast::Identifier());
  const ExprRef &domain = values->domain;
  DynamicAPInt count =
      (domain && hasFixedValues(*domain) ? capacityOf(*domain) : std::nullopt).value_or(DynamicAPInt(-1));
  if (!domain || (count > 0 && indexOccursInNames(e, name.name)))
    return expandQuantifierIndex(whole, indices, *values);
  ir::IterationDomain all{domain, values->form};
  SaveAndRestore together(whole.combinationCount, whole.combinationCount * all.maxValueCount().value_or(DynamicAPInt(
                                                                               ir::MaxLiteralElements + 1)));

  ScopeGuard region(*this);
  checkContext.defersFailuresToRunTime |= count < 0;
  std::shared_ptr<ir::Variable> variable = ir::newVariable(name.name, all.valueType(), ir::Storage::Bound, name.range);
  symbolsInScope.push_back({name, variable, DataSymbol::Kind::QuantifierIndex});
  if (count == 0)
    return checkEmptyQuantifier(whole, indices);
  // The index's range may make a failure in the body unreachable, so defer failures. If the body may fail and there are
  // at most tuning::MaxInstancesCheckedForFailure index values, check it for each value to find out.
  bool defers = std::exchange(checkContext.defersFailuresToRunTime, true);
  ExprRef body = checkFilterAndBindRest(whole, indices);
  checkContext.defersFailuresToRunTime = defers;
  if (!body ||
      (body->mayFail && !defers && count + int64_t(expandedInstanceCount) <= tuning::MaxInstancesCheckedForFailure &&
       !expandQuantifierIndex(whole, indices, *values)))
    return nullptr;
  return makeBinderOver(whole.binderOp(), all, variable, body, e.range);
}

static StringRef emptyDomainFailureText(const ast::QuantifierExpr &e) {
  using Word = ast::QuantifierExpr::Word;
  return e.word == Word::First ? "`first` finds no value"
         : e.word == Word::Min ? "`min` is taken of no values"
                               : "`max` is taken of no values";
}

ExprRef ExprChecker::withElseValue(const QuantifierState &whole, const ExprRef &exists, const ExprRef &value) {
  const ast::QuantifierExpr &e = whole.syntax;
  if (!e.otherwise)
    return operatorChecker().conditional(exists, value, ir::failingExpr(value->type, emptyDomainFailureText(e)),
                                         e.range);
  // The result of `first`, and the minimum or maximum of elements or members, keep their declared range.
  bool hasRange = e.word == ast::QuantifierExpr::Word::First || isa<ast::PathExpr>(withinParentheses(*e.operand));
  ExprRef example =
      hasRange ? ir::variableExpr(ir::newVariable("found", storedType(*value), ir::Storage::Bound)) : value;
  return operatorChecker().conditional(
      exists, value, check(*e.otherwise, typeFromNeighbor(*e.otherwise, e, example, whole.expectedType)), e.range);
}

ExprRef ExprChecker::checkFirstQuantifier(const QuantifierState &whole) {
  const ast::IndexSpec &index = whole.syntax.indices.front();
  std::optional<IndexDomain> values = domainOf(index);
  if (!values || !values->domain)
    return values ? operatorChecker().reject(index.range, "`first` needs a range, a type, a set or a list") : nullptr;
  ir::IterationDomain all{values->domain, values->form};
  ast::Identifier name = index.variable.value_or(ast::Identifier());
  DataSymbol symbol{name, ir::newVariable(name.name, all.valueType(), ir::Storage::Bound, name.range),
                    DataSymbol::Kind::QuantifierIndex};
  symbol.requiredUnionTag = index.tag.name;
  ExprRef filter;
  {
    ScopeGuard region(*this);
    checkContext.defersFailuresToRunTime = true;
    symbolsInScope.push_back(symbol);
    if (!checkFilter(index, filter))
      return nullptr;
  }
  return firstMatchOf(all, symbol.variable, filter,
                      [&](const ExprRef &exists, const ExprRef &value) { return withElseValue(whole, exists, value); });
}

ExprRef ExprChecker::checkQuantifier(const ast::QuantifierExpr &e, ExpectedType expected) {
  if (!operatorChecker().skipsRuledOutOperands)
    expandedInstanceCount = 0;
  QuantifierState whole{e, expected};
  // If the index is expanded into instances, `first` is computed as the minimum instead of by a search.
  const ast::IndexSpec &index = e.indices.front();
  bool searches =
      e.word == ast::QuantifierExpr::Word::First && !(index.variable && indexOccursInNames(e, index.variable->name));
  size_t mark = diagnostics.all().size(), outerInstances = expandedInstanceCount;
  ExprRef value = searches ? checkFirstQuantifier(whole) : bindQuantifierIndices(whole, e.indices);
  while (std::exchange(whole.hasOperandTypeWidened, false)) {
    diagnostics.takeSince(mark);
    expandedInstanceCount = outerInstances;
    whole.operandOptionType.reset();
    whole.collectsOperandsInSet = false;
    value = bindQuantifierIndices(whole, e.indices);
  }
  if (!value || searches || (binderOpOf(e) != Op::Min && binderOpOf(e) != Op::Max))
    return value ? withSourceRange(value, e.range) : nullptr;
  if (whole.collectsOperandsInSet)
    return extremeMemberOf(binderOpOf(e), value, [&](const ExprRef &exists, const ExprRef &found) {
      return withElseValue(whole, exists,
                           whole.operandsMayLeaveRange ? retypeWithoutRangeCheck(*whole.operandType, found) : found);
    });
  if (!e.otherwise && !whole.operandOptionType)
    return ir::make(ir::Expr{.op = Op::RequireValue,
                             .type = {},
                             .operands = {value},
                             .range = e.range,
                             .failureMessage = emptyDomainFailureText(e)});
  return ir::evaluateOnce(value, [&](const ExprRef &extreme) {
    ExprRef found = uncheckedValueOf(extreme);
    if (whole.operandOptionType)
      found =
          conditionalOf(isWithin(found, whole.operandOptionType->element()), converted(found, *whole.operandOptionType),
                        ir::literalNearestZero(*whole.operandOptionType));
    return withElseValue(whole, ir::make({Op::HasValue, DataType::boolean(), {extreme}}), found);
  });
}

} // namespace tenon
