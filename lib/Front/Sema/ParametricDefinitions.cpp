//===- ParametricDefinitions.cpp - Definitions that depend on a symbolic N -===//

#include "ParametricAnalysis.h"
#include "tenon/IR/Code/Containers.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;

void ParametricAnalysis::define(const ast::Definition &definition) {
  StringRef name = definition.name.name;
  const auto *constant = dyn_cast<ast::ConstDefinition>(&definition);
  const auto *set = dyn_cast<ast::SetDefinition>(&definition);
  bool isOverridable = constant && !analyzer.isInLibrary(definition.range);
  bool isSize = isOverridable && name == result.passContext.sizeConstantName,
       depends = isSize || mayDependOnN(definition);
  analyzer.scope = Scope();
  analyzer.environment.clear();
  if (depends)
    namesDependingOnN.insert(name);
  if (depends && constant)
    defineConstant(*constant);
  else if (depends && isa<ast::RangeDefinition>(definition))
    defineRange(cast<ast::RangeDefinition>(definition));
  else if (depends && set && !set->isEnum())
    defineSet(*set);
  else if (!isa<ast::ComponentDefinition>(definition))
    analyzer.define(definition);
  if (DataType type = analyzer.records.lookup(name).type;
      isa<ast::TypedefDefinition>(definition) && type.parametricOffset())
    symbolicBoundsByName[name] = ir::spanOf(type);
  if (symbolicBoundsByName.count(name) + symbolicSetsByName.count(name) != 0 &&
      symbolicBoundsByName.count(name) + symbolicSetsByName.count(name) + analyzer.constants.count(name) +
              analyzer.ranges.count(name) + analyzer.sets.count(name) >
          1)
    result.passContext.reportUnsupported(definition.name.range, "'" + name +
                                                                    "' has several definitions, and one depends on " +
                                                                    result.passContext.sizeConstantName);
}

ExprRef ParametricAnalysis::evaluateFspNumber(const ast::Expr &e) {
  const Expression *resolved = analyzer.resolve(e);
  return evaluator.evaluateNumber(*resolved, ParametricEnvironment(analyzer.scope.slotCount()));
}

void ParametricAnalysis::defineConstant(const ast::ConstDefinition &definition) {
  const ast::Identifier &name = definition.name;
  DataType type;
  ExprRef value;
  analyzer.withConstantChecker([&](ExprChecker &checker) {
    if (definition.type)
      type = analyzer.resolveType(*definition.type, checker).value_or(type);
    if (name.name == result.passContext.sizeConstantName)
      value = variableExpr(ir::sizeSymbol());
    else if (std::optional<Value> given = analyzer.overrideValue(name.name, name.range))
      value = analyzer.toTypedConstant(type, *given, name);
    else if (definition.type || definition.isDirective)
      value = checker.checkAs(*definition.value, type, "a constant");
    else
      value = evaluateFspNumber(*definition.value);
  });
  if (!value || value->type != type.valueType() || (value->type != DataType() && type != DataType::boolean()) ||
      !(value->constant ? staysIn32Bits(ordinalOf(value)) : dependsOnlyOnSymbols(*value)))
    return result.passContext.reportUnsupported(name.range, "'" + name.name + "' depends on " +
                                                                result.passContext.sizeConstantName +
                                                                ", and is no formula over integers");
  if (value->mayFail || !isKnownToFit(*value, type))
    sharedInitialStores.push_back(assign(ir::newTemporaryExpr(name.name, type, name.range), value, definition.range));
  Analyzer::Entry &entry = analyzer.constants[name.name];
  entry.isValid = true;
  entry.hasExactArithmetic = definition.type || definition.isDirective;
  entry.type = type;
  entry.typedValue = value;
  entry.fspValue = value->constant ? Value(static_cast<int32_t>(int64_t(value->constantInteger())))
                                   : result.encodeAsFspValue({.symbolic = value}, labels);
}

/// Defines a range that may depend on N. If it does, it is removed from the analyzer's table of ranges, which needs
/// numeric bounds, and registered like a `typedef` so that it can still be used as a type.
void ParametricAnalysis::defineRange(const ast::RangeDefinition &definition) {
  StringRef name = definition.name.name;
  ExprRef low = evaluateFspNumber(*definition.low), high = evaluateFspNumber(*definition.high);
  if (low->constant && high->constant)
    return analyzer.defineRange(definition);
  Analyzer::Entry entry = analyzer.ranges.lookup(name);
  analyzer.ranges.erase(name);
  symbolicBoundsByName[name] = ir::binary(ir::Op::Span, low, high);
  if (std::optional<DataType> type = parametricRangeOf(low, high)) {
    entry.isValid = true;
    entry.type = result.passContext.raiseMinSizeFor(*type);
    analyzer.records[name] = entry;
  }
}

void ParametricAnalysis::defineSet(const ast::SetDefinition &definition) {
  const SetPattern *pattern = analyzer.resolve(*definition.value);
  if (analyzer.scope.slotCount() != 0)
    declineAsDependentOnN(definition.name.range, "this set has variables, and it");
  analyzer.sets.erase(definition.name.name);
  symbolicSetsByName[definition.name.name] = pattern;
}

ExprRef ParametricAnalysis::symbolicValueNamed(StringRef name, const Analyzer &place) const {
  if (Slot slot; place.scope.find(name, slot))
    return slot < place.environment.size() ? result.decodeFspValue(place.environment[slot]).symbolic : nullptr;
  const Analyzer::Entry *constant = place.lookupVisible(place.constants, name);
  return constant ? result.decodeFspValue(constant->fspValue).symbolic : nullptr;
}

std::optional<DataType> ParametricAnalysis::rangeNamed(StringRef name) const {
  ExprRef span = symbolicBoundsNamed(name);
  return span ? parametricRangeOf(span->operands[0], span->operands[1]) : std::nullopt;
}

ExprRef ParametricAnalysis::rangeAsSetOfValues(const ast::NameExpr &name) const {
  std::optional<DataType> range = rangeNamed(name.name);
  if (!range)
    return nullptr;
  ir::VariableRef member = ir::newVariable("member", *range, ir::Storage::Bound);
  return makeBinderOver(ir::Op::UnionOver, {ir::spanOf(*range)}, member,
                        ir::make({ir::Op::SetOf, DataType::set(*range), {variableExpr(member)}}), name.range);
}

const Expression *ParametricAnalysis::wrapAsFspExpression(const ExprRef &value, SMRange range) {
  if (value->constant)
    return analyzer.constantExpression(static_cast<int32_t>(int64_t(value->constantInteger())), range);
  Expression *e = analyzer.constantExpression(result.encodeAsFspValue({.symbolic = value}, labels), range);
  e->typed = value.get();
  return e;
}

bool ParametricAnalysis::resolveNamedIndex(const ast::NameExpr &name, IndexPattern &pattern) {
  if (ExprRef span = symbolicBoundsNamed(name.name)) {
    pattern.kind = IndexPattern::Kind::Range;
    pattern.low = wrapAsFspExpression(span->operands[0], name.range);
    pattern.high = wrapAsFspExpression(span->operands[1], name.range);
  } else if (const SetPattern *set = setNamed(name.name)) {
    pattern.kind = IndexPattern::Kind::Set;
    pattern.set = set;
  }
  return pattern.kind != IndexPattern::Kind::Expression;
}

bool ParametricAnalysis::expandChannels(const ast::LabelElement &name, std::vector<LabelId> &channels) {
  Scope::ScopeGuard region(analyzer.scope);
  const LabelPattern *pattern = analyzer.resolve(name);
  for (const GuardedLabel &one : evaluator.expand(*pattern, ParametricEnvironment(analyzer.scope.slotCount()))) {
    LabelPath path = labels.path(channels.emplace_back(one.label));
    std::optional<MemberIndex> member = result.memberIndexIn(path);
    if (member && (path.size() != 2 || name.parts.front().name.empty()))
      declineAsDependentOnN(name.range, "this channel has more than a name and one index, and an index");
    else if (member) {
      ir::PerThreadChannels &own = result.passContext.perThreadChannels[path.front().text()];
      own.range = member->range;
      own.representativeLabels[member->representativeNumber] = labels.intern(path.take_back());
    }
  }
  return !evaluator.hasFailed();
}

Value ParametricAnalysis::defaultValueOfParameter(const ast::Identifier &parameter, const Expression &written,
                                                  std::optional<Value> overridden) {
  if (parameter.name == result.passContext.sizeConstantName && !analyzer.isInLibrary(parameter.range))
    return result.encodeAsFspValue({.symbolic = variableExpr(ir::sizeSymbol())}, labels);
  return overridden ? *overridden
                    : result.encodeAsFspValue(
                          evaluator.evaluate(written, ParametricEnvironment(analyzer.scope.slotCount())), labels);
}

/// Type-checks an expression and discards the errors, which the caller's own check reports later. Returns null unless
/// the expression is an int.
static ExprRef tryCheckAsInt(const ast::Expr &e, ExprChecker &checker) {
  ExprRef value;
  checker.checkTentatively([&] { value = checker.check(e); });
  return value && value->type == DataType() ? value : nullptr;
}

std::optional<DataType> ParametricAnalysis::parametricRangeType(const ast::TypeName &type, ExprChecker &checker) {
  ExprRef low = tryCheckAsInt(*type.low, checker), high = tryCheckAsInt(*type.high, checker);
  std::optional<DataType> range = low && high ? parametricRangeOf(low, high) : std::nullopt;
  return range ? std::optional(result.passContext.raiseMinSizeFor(*range)) : std::nullopt;
}

std::optional<DataType> ParametricAnalysis::indexTypeOfArraySize(const ast::Expr &size, ExprChecker &checker) {
  const auto *name = dyn_cast<ast::NameExpr>(&size);
  if (Slot slot; name && symbolicBoundsByName.contains(name->name) && !checker.analyzer.scope.find(name->name, slot))
    return rangeNamed(name->name);
  ExprRef count = checker.analyzer.rangeOrEnumNamedBy(size) ? nullptr : tryCheckAsInt(size, checker);
  std::optional<DataType> range = count ? parametricRangeOf(ir::number(0), plusConstant(count, -1)) : std::nullopt;
  return range ? std::optional(result.passContext.raiseMinSizeFor(*range)) : std::nullopt;
}

/// A set whose capacity covers all values of its member type is stored as one flag per value. `set<int, N>` gets flags
/// for 0 to N-1. Inserting any other number fails, so no overflow of the capacity can be missed.
std::optional<DataType> ParametricAnalysis::parametricSetType(DataType member, const ast::TypeName &written,
                                                              ExprChecker &checker) {
  const ast::Expr *capacity = written.capacity;
  std::optional<DataType> places = capacity ? indexTypeOfArraySize(*capacity, checker) : member;
  if (!capacity && member.isParametric() && !member.isScalar())
    declineAsDependentOnN(written.range, "the members of this set have several parts, and the range of one");
  if (!places || !places->parametricOffset())
    return std::nullopt;
  if (member == DataType())
    return DataType::set(*places);
  bool hasRoom = member.parametricOffset() && ir::sizeOffsetOf(member) <= ir::sizeOffsetOf(*places);
  return hasRoom ? std::optional(DataType::set(member)) : std::nullopt;
}

ExprRef ParametricAnalysis::arrayPositionOfIndex(DataType own, DataType declared, const ExprRef &index) {
  if (own == declared)
    return plusConstant(index, -int64_t(own.low()));
  return ir::evaluateOnce(index, [&](const ExprRef &kept) {
    return afterEvaluating(
        conditionalOf(isWithin(kept, declared), ir::boolLiteral(true), ir::failingExpr(DataType::boolean())), kept);
  });
}

} // namespace tenon
