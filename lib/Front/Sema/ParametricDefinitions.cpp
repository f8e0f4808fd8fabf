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
  bool isSize = isOverridable && name == result.code.constant, depends = isSize || namesSymbol(definition);
  analyzer.scope = Scope();
  analyzer.environment.clear();
  if (depends)
    dependentNames.insert(name);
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
    spans[name] = ir::spanOf(type);
  if (spans.count(name) + sets.count(name) != 0 && spans.count(name) + sets.count(name) +
                                                           analyzer.constants.count(name) +
                                                           analyzer.ranges.count(name) + analyzer.sets.count(name) >
                                                       1)
    result.code.decline(definition.name.range,
                        "'" + name + "' has several definitions, and one depends on " + result.code.constant);
}

ExprRef ParametricAnalysis::evaluateFspNumber(const ast::Expr &e) {
  const Expression *resolved = analyzer.resolve(e);
  return evaluator.number(*resolved, ParametricEnvironment(analyzer.scope.slotCount()));
}

void ParametricAnalysis::defineConstant(const ast::ConstDefinition &definition) {
  const ast::Identifier &name = definition.name;
  DataType type;
  ExprRef value;
  analyzer.withConstants([&](ExprChecker &checker) {
    if (definition.type)
      type = analyzer.resolveType(*definition.type, checker).value_or(type);
    if (name.name == result.code.constant)
      value = use(ir::sizeSymbol());
    else if (std::optional<Value> given = analyzer.overrideValue(name.name, name.range))
      value = analyzer.asConstantOf(type, *given, name);
    else if (definition.type || definition.isDirective)
      value = checker.checkAs(*definition.value, type, "a constant");
    else
      value = evaluateFspNumber(*definition.value);
  });
  if (!value || value->type != type.valueType() || (value->type != DataType() && type != DataType::boolean()) ||
      !(value->constant ? staysIn32Bits(ordinalOf(value)) : dependsOnlyOnSymbols(*value)))
    return result.code.decline(name.range, "'" + name.name + "' depends on " + result.code.constant +
                                               ", and is no formula over integers");
  if (value->mayFail || !staysWithin(*value, type))
    sharedInitial.push_back(assign(ir::temporary(name.name, type, name.range), value, definition.range));
  Analyzer::Entry &entry = analyzer.constants[name.name];
  entry.valid = true;
  entry.isExact = definition.type || definition.isDirective;
  entry.type = type;
  entry.typed = value;
  entry.constant = value->constant ? Value(static_cast<int32_t>(int64_t(value->number())))
                                   : result.packed({.symbolic = value}, labels);
}

/// Defines a range that may depend on N. If it does, it is removed from the analyzer's table of ranges, which needs numeric bounds, and registered like a `typedef` so that it can still be used as a type.
void ParametricAnalysis::defineRange(const ast::RangeDefinition &definition) {
  StringRef name = definition.name.name;
  ExprRef low = evaluateFspNumber(*definition.low), high = evaluateFspNumber(*definition.high);
  if (low->constant && high->constant)
    return analyzer.defineRange(definition);
  Analyzer::Entry entry = analyzer.ranges.lookup(name);
  analyzer.ranges.erase(name);
  spans[name] = ir::binary(ir::Op::Span, low, high);
  if (std::optional<DataType> type = parametricRangeOf(low, high)) {
    entry.valid = true;
    entry.type = result.code.raiseLeastSizeFor(*type);
    analyzer.records[name] = entry;
  }
}

void ParametricAnalysis::defineSet(const ast::SetDefinition &definition) {
  const SetPattern *pattern = analyzer.resolve(*definition.value);
  if (analyzer.scope.slotCount() != 0)
    declineDependent(definition.name.range, "this set has variables, and it");
  analyzer.sets.erase(definition.name.name);
  sets[definition.name.name] = pattern;
}

ExprRef ParametricAnalysis::valueNamed(StringRef name, const Analyzer &place) const {
  if (Slot slot; place.scope.find(name, slot))
    return slot < place.environment.size() ? result.unpacked(place.environment[slot]).symbolic : nullptr;
  const Analyzer::Entry *constant = place.lookup(place.constants, name);
  return constant ? result.unpacked(constant->constant).symbolic : nullptr;
}

std::optional<DataType> ParametricAnalysis::rangeNamed(StringRef name) const {
  ExprRef span = spanNamed(name);
  return span ? parametricRangeOf(span->operands[0], span->operands[1]) : std::nullopt;
}

ExprRef ParametricAnalysis::membersOf(const ast::NameExpr &name) const {
  std::optional<DataType> range = rangeNamed(name.name);
  if (!range)
    return nullptr;
  ir::VariableRef member = ir::newVariable("member", *range, ir::Storage::Bound);
  return bindOver(ir::Op::Collect, {ir::spanOf(*range)}, member,
                  ir::make({ir::Op::SetOf, DataType::set(*range), {use(member)}}), name.range);
}

const Expression *ParametricAnalysis::expressionOf(const ExprRef &value, SMRange range) {
  if (value->constant)
    return analyzer.constantExpression(static_cast<int32_t>(int64_t(value->number())), range);
  Expression *e = analyzer.constantExpression(result.packed({.symbolic = value}, labels), range);
  e->typed = value.get();
  return e;
}

bool ParametricAnalysis::resolveNamedIndex(const ast::NameExpr &name, IndexPattern &pattern) {
  if (ExprRef span = spanNamed(name.name)) {
    pattern.kind = IndexPattern::Kind::Range;
    pattern.low = expressionOf(span->operands[0], name.range);
    pattern.high = expressionOf(span->operands[1], name.range);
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
      declineDependent(name.range, "this channel has more than a name and one index, and an index");
    else if (member) {
      ir::MemberChannels &own = result.code.channels[path.front().text()];
      own.range = member->range;
      own.indices[member->side] = labels.intern(path.take_back());
    }
  }
  return !evaluator.hasFailed();
}

Value ParametricAnalysis::defaultOf(const ast::Identifier &parameter, const Expression &written,
                                    std::optional<Value> overridden) {
  if (parameter.name == result.code.constant && !analyzer.isInLibrary(parameter.range))
    return result.packed({.symbolic = use(ir::sizeSymbol())}, labels);
  return overridden
             ? *overridden
             : result.packed(evaluator.evaluate(written, ParametricEnvironment(analyzer.scope.slotCount())), labels);
}

/// Type-checks an expression and discards the errors, which the caller's own check reports later. Returns null unless the expression is an int.
static ExprRef intOnTrial(const ast::Expr &e, ExprChecker &checker) {
  ExprRef value;
  checker.attempt([&] { value = checker.check(e); });
  return value && value->type == DataType() ? value : nullptr;
}

std::optional<DataType> ParametricAnalysis::rangeOf(const ast::TypeName &type, ExprChecker &checker) {
  ExprRef low = intOnTrial(*type.low, checker), high = intOnTrial(*type.high, checker);
  std::optional<DataType> range = low && high ? parametricRangeOf(low, high) : std::nullopt;
  return range ? std::optional(result.code.raiseLeastSizeFor(*range)) : std::nullopt;
}

std::optional<DataType> ParametricAnalysis::indexOfSize(const ast::Expr &size, ExprChecker &checker) {
  const auto *name = dyn_cast<ast::NameExpr>(&size);
  if (Slot slot; name && spans.contains(name->name) && !checker.analyzer.scope.find(name->name, slot))
    return rangeNamed(name->name);
  ExprRef count = checker.analyzer.valuesNamed(size) ? nullptr : intOnTrial(size, checker);
  std::optional<DataType> range = count ? parametricRangeOf(ir::number(0), plusConstant(count, -1)) : std::nullopt;
  return range ? std::optional(result.code.raiseLeastSizeFor(*range)) : std::nullopt;
}

/// A set whose capacity covers all values of its member type is stored as one flag per value. `set<int, N>` gets flags for 0 to N-1. Inserting any other number fails, so no overflow of the capacity can be missed.
std::optional<DataType> ParametricAnalysis::setOf(DataType member, const ast::TypeName &written, ExprChecker &checker) {
  const ast::Expr *capacity = written.capacity;
  std::optional<DataType> places = capacity ? indexOfSize(*capacity, checker) : member;
  if (!capacity && member.isParametric() && !member.isScalar())
    declineDependent(written.range, "the members of this set have several parts, and the range of one");
  if (!places || !places->parametricOffset())
    return std::nullopt;
  if (member == DataType())
    return DataType::set(*places);
  bool hasRoom = member.parametricOffset() && ir::sizeOffsetOf(member) <= ir::sizeOffsetOf(*places);
  return hasRoom ? std::optional(DataType::set(member)) : std::nullopt;
}

ExprRef ParametricAnalysis::positionIn(DataType own, DataType declared, const ExprRef &index) {
  if (own == declared)
    return plusConstant(index, -int64_t(own.low()));
  return ir::evaluateOnce(index, [&](const ExprRef &kept) {
    return after(conditionalOf(isWithin(kept, declared), ir::truth(true), ir::failure(DataType::boolean())), kept);
  });
}

} // namespace tenon
