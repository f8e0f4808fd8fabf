//===- CheckNames.cpp - Resolving names and paths -------------------------===//

#include "ExprChecker.h"
#include "ParametricAnalysis.h"

#include "tenon/IR/Types/Primitives.h"
#include "tenon/Support/NameSuggestion.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;
using ir::Op;

const DataSymbol *ExprChecker::findSymbol(StringRef name) const {
  for (const DataSymbol &symbol : reverse(symbolsInScope))
    if (symbol.name.name == name)
      return &symbol;
  return unit.isInComponentScope() ? unit.ownVariable(name) : nullptr;
}

const DataSymbol *ExprChecker::findValueSymbol(StringRef name) const {
  Slot slot;
  const DataSymbol *symbol = findSymbol(name);
  return symbol == unit.ownVariable(name) && analyzer.scope.find(name, slot) ? nullptr : symbol;
}

bool ExprChecker::refusesAmbiguousName(const ast::Identifier &name, bool isSize) {
  const DataSymbol *symbol = findSymbol(name.name);
  const ir::Variable *variable = variableNamed(name.name);
  ExpectedType type = symbol && symbol->value ? symbol->value->type
                      : variable              ? ExpectedType(variable->type)
                                              : std::nullopt;
  bool fits = type && (isSize ? symbol && symbol->value && symbol->value->constant && type->valueType() == DataType()
                              : unwrapOptionType(type)->isContainer());
  const Declarations &file = *analyzer.declarations;
  bool isDomain = !isSize && (file.ranges.contains(name.name) || file.sets.contains(name.name));
  if (!fits || !(isDomain || file.typedefNames.contains(name.name)))
    return false;
  diagnostics.error(name.range, "'" + name.name + "' is the name of a type and of a variable, and both fit here")
      .note(symbol ? symbol->name.range : variable->range, "give this variable another name");
  return true;
}

const SharedDeclaration *ExprChecker::findSharedVariable(StringRef name) const {
  return analyzer.namesSharedVariable(name) && !findSymbol(name) ? &analyzer.sharedDeclarations->at(name) : nullptr;
}

bool ExprChecker::checkNewName(const ast::Identifier &name, const DataSymbol *earlier) {
  auto clash = [&](StringRef what, SMRange other, StringRef note) {
    diagnostics.error(name.range, "'" + name.name + "' is " + what + "; choose another name").note(other, note);
    return false;
  };
  if (analyzer.isInLibrary(name.range)) // The library's names may clash with those of the user's file.
    return true;
  if (earlier)
    return clash("declared already", earlier->name.range, "the earlier declaration, in the same block");
  if (const ast::FunctionStatement *function = unit.isInComponentScope() ? unit.ownFunction(name.name) : nullptr)
    return clash("a function already", function->name.range, "it is defined here");
  if (const ChannelModel *channel = unit.ports() ? analyzer.findChannel(name.name) : nullptr)
    return clash("the name of a channel", channel->range, "it is declared here");
  if (name.name != "true" && name.name != "false")
    return true;
  diagnostics.error(name.range, "'" + name.name + "' is a value, not a name");
  return false;
}

bool ExprChecker::declare(const DataSymbol &symbol) {
  auto earlier = find_if(drop_begin(symbolsInScope, firstSymbolOfScope),
                         [&](const DataSymbol &one) { return one.name.name == symbol.name.name; });
  bool isGood = checkNewName(symbol.name, earlier == symbolsInScope.end() ? nullptr : &*earlier);
  symbolsInScope.push_back(symbol);
  return isGood && symbol.variable;
}

std::optional<StringRef> ExprChecker::labelDenotedBy(const ast::Expr &index) const {
  if (const auto *quoted = dyn_cast<ast::LabelConstantExpr>(&index); quoted && quoted->label->parts.size() == 1)
    return quoted->label->parts.front().name;
  const auto *name = dyn_cast<ast::NameExpr>(&index);
  if (const DataSymbol *symbol = name ? findValueSymbol(name->name) : nullptr)
    return symbol->label.empty() ? std::nullopt : std::optional(symbol->label);
  return name ? unit.setMemberNamed(name->name) : std::nullopt;
}

bool ExprChecker::isDataExpression(const ast::Expr &e) const {
  const auto *name = dyn_cast<ast::NameExpr>(&e);
  Slot slot;
  bool isMember =
      name && !analyzer.scope.find(name->name, slot) && !analyzer.enumerationsWithMember(name->name).empty();
  return isMember || (name && (name->isHole() || findValueSymbol(name->name) || findSharedVariable(name->name))) ||
         hasNonFspOperator(e);
}

bool ExprChecker::isDataIndex(const ast::LabelPart &part) const {
  return isSingleIndex(part) && anySubexpression(*part.index.low, [&](const ast::Expr &e) {
           const auto *name = dyn_cast<ast::NameExpr>(&e);
           return isDataExpression(e) ||
                  (name && analyzer.parametric && analyzer.parametric->symbolicValueNamed(name->name, analyzer));
         });
}

/// Checks a name as a member of an enumeration. If no enumeration type is expected, the name must belong to only one
/// enumeration. Where a number is expected, the name may belong to several if its position is the same in each.
ExprRef ExprChecker::checkEnumMember(StringRef name, SMRange range, ExpectedType expected) {
  std::vector<DataType> types =
      expected && expected->isEnum() ? std::vector{*expected} : analyzer.enumerationsWithMember(name);
  if (types.empty())
    return operatorChecker().reject(range, "a label is data only where a member of a set is expected");
  DataType type = types.front();
  std::optional<uint32_t> position = type.findMember(name);
  for (DataType other : drop_begin(types))
    if (expected != DataType() || other.findMember(name) != position)
      return operatorChecker().reject(
          range, "'" + name + "' is a member of both '" + type.name() + "' and '" + other.name() + "'",
          "store it in a variable of the type that is meant");
  if (position)
    return ir::literal(type, {Rational(DynamicAPInt(*position))}, range);
  diagnostics
      .wrongName(range, "'" + name + "' is no member of '" + type.name() + "'",
                 nearestName(diagnostics, name, type.memberNames()))
      .note("its members are " + join(type.memberNames(), ", "));
  return nullptr;
}

void ExprChecker::reportMutexMisuse(StringRef name, SMRange range, StringRef problem) {
  const ir::Variable *mutex = findSymbol(name) ? findSymbol(name)->variable.get() : variableNamed(name);
  std::string one = name.str();
  for (DataType type = mutex ? mutex->type : DataType(); type.isArray(); type = type.element())
    one += "[…]";
  diagnostics.error(range, "'" + name + "' is " + (one == name ? "a mutex" : "an array of mutexes") + ": " + problem)
      .note("write `synchronized (" + one + ") …`, or `" + one + ".lock();` and `" + one + ".unlock();`");
}

/// Returns the value of a shared variable or a reference.
ExprRef ExprChecker::readShared(const ast::Identifier &name) {
  if (isCondVariable(name.name))
    return operatorChecker().reject(name.range, "'" + name.name + "' is a condition variable, which has no value",
                                    "it has the calls `wait(m)`, `signal()` and `broadcast()`");
  if (!unit.ports() || !isMutex(name.name))
    return resolveVariable(name);
  reportMutexMisuse(name.name, name.range, "a component cannot read or assign it");
  return nullptr;
}

static ExprRef valueOfSymbol(const DataSymbol &symbol, SMRange range) {
  return symbol.value      ? withSourceRange(symbol.value, range)
         : symbol.variable ? ir::variableExpr(symbol.variable, range)
                           : nullptr;
}

ExprRef ExprChecker::checkNameExpr(const ast::NameExpr &e, ExpectedType expected) {
  if (e.isHole()) {
    analyzer.diagnostics.error(e.range, "a hole has no value");
    return analyzer.recorder.recordHole(e, expected);
  }
  bool takesNone = expected && expected->isOption() && e.name == "none";
  expected = unwrapOptionType(expected);
  if (findSymbol(e.name) && findSymbol(e.name)->kind == DataSymbol::Kind::Reference)
    return readShared({e.name, e.range});
  if (const DataSymbol *symbol = findValueSymbol(e.name))
    return symbol->value || symbol->label.empty() ? valueOfSymbol(*symbol, e.range)
                                                  : checkEnumMember(symbol->label, e.range, expected);
  std::optional<StringRef> label = labelDenotedBy(e);
  bool isMember =
      label && (expected && (takesNone || expected->isUnion()) ? expected->isEnum() && expected->findMember(*label)
                                                               : !analyzer.enumerationsWithMember(*label).empty());
  if (std::optional<ExprRef> value =
          isMember || findSharedVariable(e.name) ? std::nullopt : resolveBuiltinValue(e, expected))
    return *value;
  if (const SharedDeclaration *shared = findSharedVariable(e.name);
      label == e.name && shared && shared->variable && expected && expected->isEnum() && expected->findMember(*label) &&
      unwrapOptionType(shared->variable->type) == expected)
    return operatorChecker().reject(e.range, "'" + e.name + "' is both a shared variable and a value of its type",
                                    "write `'" + e.name + "` for the value, or give the variable another name");
  if (label && expected && expected->isEnum() &&
      (expected->findMember(*label) || *label != e.name || !findSharedVariable(e.name)))
    return checkEnumMember(*label, e.range, expected);
  if (e.name == "true" || e.name == "false")
    return ir::boolLiteral(e.name == "true", e.range);
  if (findSharedVariable(e.name))
    return readShared({e.name, e.range});
  if (label && !analyzer.enumerationsWithMember(*label).empty())
    return checkEnumMember(*label, e.range, expected);
  bool found = false;
  ExprRef value = analyzer.constantNamed({e.name, e.range}, found);
  if (!found)
    unit.reportUnknown({e.name, e.range}, "variable", *this, std::nullopt);
  return value;
}

ExprRef ExprChecker::checkArrayIndex(const ast::Expr &e, DataType array, StringRef root, ExpectedType declared) {
  DataType own = array.index();
  ExprRef index =
      unwrapOption(check(e, needsExpectedType(e) ? ExpectedType(declared.value_or(own.valueType())) : std::nullopt));
  if (index && own.isEnum() && index->type.isEnum())
    index = operatorChecker().convert(index, own, "the index of this array", /*isNeeded=*/true);
  if (index && index->type.isScalar() && index->type.isFinite())
    index = ordinalOf(index);
  index = operatorChecker().convert(index, DataType(), "the index of an array", /*isNeeded=*/true);
  if (own.isParametric())
    return index ? ParametricAnalysis::arrayPositionOfIndex(own, declared.value_or(own), index) : nullptr;
  DataType all = DataType::range(declared ? declared->low() : own.low(), own.high());
  ExprRef position =
      index && own.low() != 0 ? ir::binary(Op::Subtract, index, ir::number(own.low()), index->range) : index;
  bool hasGaps = declared && declared->hasGaps();
  // A variable that occurs in a `bound` condition may temporarily be below its declared range within a step.
  bool mayBeStretched = index && !index->constant && !analyzer.namesUsedInBounds.empty();
  if (!index || (isKnownToFit(*index, all) && !hasGaps && !mayBeStretched))
    return position;
  if (index->constant && !isKnownToFit(*index, all) && !checkContext.defersFailuresToRunTime)
    return operatorChecker().reject(index->range, "there is no element " + printInteger(index->constantInteger()) +
                                                      " in '" + root + "', which has the elements " +
                                                      printInteger(all.low()) + " to " + printInteger(all.high()));
  if (all.low() == own.low() && !hasGaps)
    return position;
  // The array of a shared channel's queues starts at 0 and has no gaps, even if the declared indices differ. So map an
  // undeclared index to -1, which is out of bounds.
  ir::VariableRef kept = ir::newVariable("index", index->type, ir::Storage::Bound);
  ExprRef isDeclared = ir::binary(Op::LessEqual, ir::number(all.low()), variableExpr(kept));
  if (hasGaps)
    isDeclared = ir::bothOf(isDeclared, ir::hasOnlyEnumerators(variableExpr(kept), *declared));
  return let(kept, index, conditionalOf(isDeclared, variableExpr(kept), ir::number(-1)));
}

ExprRef ExprChecker::applyPathSteps(ExprRef whole, ArrayRef<ast::PathStep> steps, StringRef root, SMRange range,
                                    ArrayRef<DataType> indexTypes) {
  for (size_t i = 0; whole && i < steps.size(); ++i) {
    const ast::PathStep &step = steps[i];
    whole = unwrapOption(whole);
    DataType type = storedType(*whole);
    if (type.isList()) {
      whole = checkListAccess(whole, step);
    } else if (type.isUnion() && !step.index) {
      whole = checkUnionMemberAccess(whole, step);
    } else if (type.is(DataType::Kind::Queue) && step.name.name == "item") {
      if (++i == steps.size() || !steps[i].index)
        return operatorChecker().reject(step.range, "the messages of a buffer are read one by one",
                                        "write `item[i]`, with an index below `length`");
      ExprRef position = checkArrayIndex(*steps[i].index, type.part(1), root, std::nullopt);
      whole = position ? elementOf(whole, position) : nullptr;
    } else if (step.index && type.isArray()) {
      ExprRef position =
          checkArrayIndex(*step.index, type, root, i < indexTypes.size() ? ExpectedType(indexTypes[i]) : std::nullopt);
      whole = position ? elementOf(whole, position) : nullptr;
    } else if (step.index || !type.hasFields() || type.isSortedSet()) {
      std::string written = writtenText({range.Start, step.range.Start}).rtrim(". ").str();
      std::string lack = type.isArray() ? ": an element is written `" + written + "[i]`"
                         : step.index   ? ", and has no elements"
                                        : ", and has no members";
      return operatorChecker().reject(step.range, Twine("'") + written + "' is of type " + type.name() + lack);
    } else if (isLibraryPrimitive(type) && unit.ports() && !analyzer.isInLibrary(step.range)) {
      return operatorChecker().reject(step.range, "a " + type.name() + " has no members that a component can use",
                                      "pass it to the functions of the library");
    } else if (std::optional<uint32_t> field = type.findMember(step.name.name)) {
      analyzer.recorder.recordMemberUse(step.name, type);
      whole = memberOf(whole, *field);
    } else {
      return operatorChecker().reject(step.range, "'" + type.name() + "' has no member '" + step.name.name + "'",
                                      "its members are " + join(type.memberNames(), ", "));
    }
  }
  return whole ? withSourceRange(whole, range) : nullptr;
}

ExprRef ExprChecker::applyPathSteps(const ExprRef &whole, const ast::LabelElement &label) {
  std::vector<ast::PathStep> steps;
  for (const ast::LabelPart &part : label.parts.drop_front()) {
    bool isElement = isSingleIndex(part) && !part.dotBefore;
    steps.push_back({part.range, {part.name, part.range}, isElement ? part.index.low : nullptr});
  }
  ExprRef part = applyPathSteps(whole, steps, label.parts.front().name, label.range);
  if (part && rootVariableOf(*whole) && !rootVariableOf(*part))
    return operatorChecker().reject(label.range,
                                    "the type of this member depends on the tag, so it cannot be changed alone",
                                    "assign the whole union");
  return part;
}

/// Checks an index or member access on an arbitrary expression, such as `(a)[i]`. The expression must be evaluated
/// before the indices, so even a variable is first bound to a temporary.
ExprRef ExprChecker::checkPartExpr(const ast::PartExpr &e) {
  ExprRef whole = check(*e.whole);
  ir::VariableRef kept =
      whole && rootVariableOf(*whole) ? ir::newVariable("whole", storedType(*whole), ir::Storage::Bound) : nullptr;
  ExprRef result = applyPathSteps(kept ? variableExpr(kept) : whole, e.steps, writtenText(e.whole->range), e.range);
  return kept && result ? let(kept, whole, result) : result;
}

ExprRef ExprChecker::checkPathExpr(const ast::PathExpr &e) {
  const DataSymbol *symbol = findSymbol(e.root.name);
  // In a path such as `x.y`, a scalar `x` cannot be meant, so it does not shadow an outer `x`. This applies to a
  // quantifier's index, and to any variable in a condition, where `x` may be a component's prefix.
  auto givesWay = [&](const DataSymbol &one) {
    return (one.kind == DataSymbol::Kind::QuantifierIndex || !unit.ports()) &&
           (!one.variable || one.variable->type.isScalar());
  };
  if (symbol && givesWay(*symbol)) {
    auto outer = find_if(reverse(symbolsInScope),
                         [&](const DataSymbol &one) { return one.name.name == e.root.name && !givesWay(one); });
    symbol = outer != symbolsInScope.rend() ? &*outer
             : unit.isInComponentScope()    ? unit.ownVariable(e.root.name)
                                            : nullptr;
  }
  if (symbol)
    return applyPathSteps(valueOfSymbol(*symbol, e.root.range), e.steps, e.root.name, e.range);
  auto shared = analyzer.sharedDeclarations->find(e.root.name);
  if (shared == analyzer.sharedDeclarations->end() || unit.isPathIntoComponent(e))
    return unit.checkPathIntoComponent(e, *this);
  ExprRef whole = readShared(e.root);
  return whole ? applyPathSteps(whole, e.steps, e.root.name, e.range, shared->second.variable->indexTypes) : nullptr;
}

void ExprChecker::reportInvalidAssignTarget(const ast::LabelElement &label, ExpectedType wanted) {
  const ast::LabelPart &first = label.parts.front();
  bool isNamed = first.kind == ast::LabelPart::Kind::Set && first.set->kind == ast::LabelSet::Kind::Named;
  Slot slot;
  if (label.parts.size() > 1 && (isNamed || (!first.name.empty() && label.parts[1].kind == ast::LabelPart::Kind::Name)))
    unit.refuseStoreIntoComponent(label.range, isNamed ? first.set->name.name : first.name);
  else if (analyzer.constants.contains(first.name))
    diagnostics.error(label.range, "'" + first.name + "' is a constant, and cannot be changed");
  else if (first.kind != ast::LabelPart::Kind::Name)
    diagnostics.error(label.range, "a variable is needed here");
  else if (const Scope::Variable *index = analyzer.scope.find(first.name, slot))
    diagnostics.error(first.range, "'" + first.name + "' is an index, which cannot be changed")
        .note(index->range, "it is declared here");
  else
    unit.reportUnknown({first.name, first.range}, label.parts.size() == 1 ? "variable" : "array", *this, wanted);
}

ExprRef ExprChecker::checkAssignmentTarget(const ast::LabelElement &label, ExpectedType wanted) {
  const ast::LabelPart &first = label.parts.front();
  const DataSymbol *symbol = findSymbol(first.name);
  if (!checkIsAssignable({first.name, first.range}))
    return nullptr;
  if (symbol && symbol->kind == DataSymbol::Kind::Reference)
    return applyPathSteps(readShared({first.name, first.range}), label);
  if (symbol)
    analyzer.recorder.recordUse(first.range, symbol->name.range);
  if (symbol && symbol->variable)
    symbol->variable->isAssigned = true;
  if (symbol)
    return applyPathSteps(valueOfSymbol(*symbol, first.range), label);
  if (!findSharedVariable(first.name))
    reportInvalidAssignTarget(label, wanted);
  else
    return applyPathSteps(readShared({first.name, first.range}), label);
  return nullptr;
}

} // namespace tenon
