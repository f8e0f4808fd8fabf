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

const DataSymbol *ExprChecker::find(StringRef name) const {
  for (const DataSymbol &symbol : reverse(symbols))
    if (symbol.name.name == name)
      return &symbol;
  return unit.isInComponentScope() ? unit.ownVariable(name) : nullptr;
}

const DataSymbol *ExprChecker::findValue(StringRef name) const {
  Slot slot;
  const DataSymbol *symbol = find(name);
  return symbol == unit.ownVariable(name) && analyzer.scope.find(name, slot) ? nullptr : symbol;
}

bool ExprChecker::refusesAmbiguousName(const ast::Identifier &name, bool isSize) {
  const DataSymbol *symbol = find(name.name);
  const ir::Variable *variable = variableNamed(name.name);
  Expected type = symbol && symbol->value ? symbol->value->type : variable ? Expected(variable->type) : std::nullopt;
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

const SharedDeclaration *ExprChecker::findShared(StringRef name) const {
  return analyzer.isShared(name) && !find(name) ? &analyzer.shared->at(name) : nullptr;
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
  auto earlier = find_if(drop_begin(symbols, scopeStart),
                         [&](const DataSymbol &one) { return one.name.name == symbol.name.name; });
  bool isGood = checkNewName(symbol.name, earlier == symbols.end() ? nullptr : &*earlier);
  symbols.push_back(symbol);
  return isGood && symbol.variable;
}

std::optional<StringRef> ExprChecker::labelOf(const ast::Expr &index) const {
  if (const auto *quoted = dyn_cast<ast::LabelConstantExpr>(&index); quoted && quoted->label->parts.size() == 1)
    return quoted->label->parts.front().name;
  const auto *name = dyn_cast<ast::NameExpr>(&index);
  if (const DataSymbol *symbol = name ? findValue(name->name) : nullptr)
    return symbol->label.empty() ? std::nullopt : std::optional(symbol->label);
  return name ? unit.memberNamed(name->name) : std::nullopt;
}

bool ExprChecker::isData(const ast::Expr &e) const {
  const auto *name = dyn_cast<ast::NameExpr>(&e);
  Slot slot;
  bool isMember = name && !analyzer.scope.find(name->name, slot) && !analyzer.enumerationsWith(name->name).empty();
  return isMember || (name && (name->isHole() || findValue(name->name) || findShared(name->name))) || isDataOnly(e);
}

bool ExprChecker::isDataIndex(const ast::LabelPart &part) const {
  return isSingleIndex(part) && anySubexpression(*part.index.low, [&](const ast::Expr &e) {
           const auto *name = dyn_cast<ast::NameExpr>(&e);
           return isData(e) || (name && analyzer.parametric && analyzer.parametric->valueNamed(name->name, analyzer));
         });
}

/// Checks a name as a member of an enumeration. If no enumeration type is expected, the name must belong to only one enumeration. Where a number is expected, the name may belong to several if its position is the same in each.
ExprRef ExprChecker::member(StringRef name, SMRange range, Expected expected) {
  std::vector<DataType> types =
      expected && expected->isEnum() ? std::vector{*expected} : analyzer.enumerationsWith(name);
  if (types.empty())
    return operators().reject(range, "a label is data only where a member of a set is expected");
  DataType type = types.front();
  std::optional<uint32_t> position = type.find(name);
  for (DataType other : drop_begin(types))
    if (expected != DataType() || other.find(name) != position)
      return operators().reject(range,
                                "'" + name + "' is a member of both '" + type.name() + "' and '" + other.name() + "'",
                                "store it in a variable of the type that is meant");
  if (position)
    return ir::literal(type, {Rational(DynamicAPInt(*position))}, range);
  diagnostics
      .wrongName(range, "'" + name + "' is no member of '" + type.name() + "'",
                 nearestName(diagnostics, name, type.members()))
      .note("its members are " + join(type.members(), ", "));
  return nullptr;
}

void ExprChecker::refuseMutex(StringRef name, SMRange range, StringRef problem) {
  const ir::Variable *mutex = find(name) ? find(name)->variable.get() : variableNamed(name);
  std::string one = name.str();
  for (DataType type = mutex ? mutex->type : DataType(); type.isArray(); type = type.element())
    one += "[…]";
  diagnostics.error(range, "'" + name + "' is " + (one == name ? "a mutex" : "an array of mutexes") + ": " + problem)
      .note("write `synchronized (" + one + ") …`, or `" + one + ".lock();` and `" + one + ".unlock();`");
}

/// Returns the value of a shared variable or a reference.
ExprRef ExprChecker::readShared(const ast::Identifier &name) {
  if (isCond(name.name))
    return operators().reject(name.range, "'" + name.name + "' is a condition variable, which has no value",
                              "it has the calls `wait(m)`, `signal()` and `broadcast()`");
  if (!unit.ports() || !isMutex(name.name))
    return resolveVariable(name);
  refuseMutex(name.name, name.range, "a component cannot read or assign it");
  return nullptr;
}

static ExprRef valueOfSymbol(const DataSymbol &symbol, SMRange range) {
  return symbol.value      ? withSourceRange(symbol.value, range)
         : symbol.variable ? ir::use(symbol.variable, range)
                           : nullptr;
}

ExprRef ExprChecker::named(const ast::NameExpr &e, Expected expected) {
  if (e.isHole()) {
    analyzer.diagnostics.error(e.range, "a hole has no value");
    return analyzer.recorder.hole(e, expected);
  }
  bool takesNone = expected && expected->isOption() && e.name == "none";
  expected = unwrapOptionType(expected);
  if (find(e.name) && find(e.name)->kind == DataSymbol::Kind::Reference)
    return readShared({e.name, e.range});
  if (const DataSymbol *symbol = findValue(e.name))
    return symbol->value || symbol->label.empty() ? valueOfSymbol(*symbol, e.range)
                                                  : member(symbol->label, e.range, expected);
  std::optional<StringRef> label = labelOf(e);
  bool isMember =
      label && (expected && (takesNone || expected->isUnion()) ? expected->isEnum() && expected->find(*label)
                                                               : !analyzer.enumerationsWith(*label).empty());
  if (std::optional<ExprRef> value = isMember || findShared(e.name) ? std::nullopt : resolveBuiltinValue(e, expected))
    return *value;
  if (const SharedDeclaration *shared = findShared(e.name); label == e.name && shared && shared->variable && expected &&
                                                            expected->isEnum() && expected->find(*label) &&
                                                            unwrapOptionType(shared->variable->type) == expected)
    return operators().reject(e.range, "'" + e.name + "' is both a shared variable and a value of its type",
                              "write `'" + e.name + "` for the value, or give the variable another name");
  if (label && expected && expected->isEnum() && (expected->find(*label) || *label != e.name || !findShared(e.name)))
    return member(*label, e.range, expected);
  if (e.name == "true" || e.name == "false")
    return ir::truth(e.name == "true", e.range);
  if (findShared(e.name))
    return readShared({e.name, e.range});
  if (label && !analyzer.enumerationsWith(*label).empty())
    return member(*label, e.range, expected);
  bool found = false;
  ExprRef value = analyzer.constantNamed({e.name, e.range}, found);
  if (!found)
    unit.reportUnknown({e.name, e.range}, "variable", *this, std::nullopt);
  return value;
}

ExprRef ExprChecker::index(const ast::Expr &e, DataType array, StringRef root, Expected declared) {
  DataType own = array.index();
  ExprRef index =
      unwrapped(check(e, needsExpectedType(e) ? Expected(declared.value_or(own.valueType())) : std::nullopt));
  if (index && own.isEnum() && index->type.isEnum())
    index = operators().convert(index, own, "the index of this array", /*isNeeded=*/true);
  if (index && index->type.isScalar() && index->type.isFinite())
    index = ordinalOf(index);
  index = operators().convert(index, DataType(), "the index of an array", /*isNeeded=*/true);
  if (own.isParametric())
    return index ? ParametricAnalysis::positionIn(own, declared.value_or(own), index) : nullptr;
  DataType all = DataType::range(declared ? declared->low() : own.low(), own.high());
  ExprRef position =
      index && own.low() != 0 ? ir::binary(Op::Subtract, index, ir::number(own.low()), index->range) : index;
  bool hasGaps = declared && declared->hasGaps();
  // A variable that occurs in a `bound` condition may temporarily be below its declared range within a step.
  bool mayBeStretched = index && !index->constant && !analyzer.namedByBounds.empty();
  if (!index || (staysWithin(*index, all) && !hasGaps && !mayBeStretched))
    return position;
  if (index->constant && !staysWithin(*index, all) && !checkContext.defersFailures)
    return operators().reject(index->range, "there is no element " + printInteger(index->number()) + " in '" + root +
                                                "', which has the elements " + printInteger(all.low()) + " to " +
                                                printInteger(all.high()));
  if (all.low() == own.low() && !hasGaps)
    return position;
  // The array of a shared channel's queues starts at 0 and has no gaps, even if the declared indices differ. So map an undeclared index to -1, which is out of bounds.
  ir::VariableRef kept = ir::newVariable("index", index->type, ir::Storage::Bound);
  ExprRef isDeclared = ir::binary(Op::LessEqual, ir::number(all.low()), use(kept));
  if (hasGaps)
    isDeclared = ir::bothOf(isDeclared, ir::avoidsGaps(use(kept), *declared));
  return let(kept, index, conditionalOf(isDeclared, use(kept), ir::number(-1)));
}

ExprRef ExprChecker::follow(ExprRef whole, ArrayRef<ast::PathStep> steps, StringRef root, SMRange range,
                            ArrayRef<DataType> indexTypes) {
  for (size_t i = 0; whole && i < steps.size(); ++i) {
    const ast::PathStep &step = steps[i];
    whole = unwrapped(whole);
    DataType type = storedType(*whole);
    if (type.isList()) {
      whole = partOfList(whole, step);
    } else if (type.isUnion() && !step.index) {
      whole = memberOfUnion(whole, step);
    } else if (type.is(DataType::Kind::Queue) && step.name.name == "item") {
      if (++i == steps.size() || !steps[i].index)
        return operators().reject(step.range, "the messages of a buffer are read one by one",
                                  "write `item[i]`, with an index below `length`");
      ExprRef position = index(*steps[i].index, type.part(1), root, std::nullopt);
      whole = position ? elementOf(whole, position) : nullptr;
    } else if (step.index && type.isArray()) {
      ExprRef position = index(*step.index, type, root, i < indexTypes.size() ? Expected(indexTypes[i]) : std::nullopt);
      whole = position ? elementOf(whole, position) : nullptr;
    } else if (step.index || !type.hasFields() || type.isSortedSet()) {
      std::string written = writtenText({range.Start, step.range.Start}).rtrim(". ").str();
      std::string lack = type.isArray() ? ": an element is written `" + written + "[i]`"
                         : step.index   ? ", and has no elements"
                                        : ", and has no members";
      return operators().reject(step.range, Twine("'") + written + "' is of type " + type.name() + lack);
    } else if (isPrimitive(type) && unit.ports() && !analyzer.isInLibrary(step.range)) {
      return operators().reject(step.range, "a " + type.name() + " has no members that a component can use",
                                "pass it to the functions of the library");
    } else if (std::optional<uint32_t> field = type.find(step.name.name)) {
      analyzer.recorder.member(step.name, type);
      whole = memberOf(whole, *field);
    } else {
      return operators().reject(step.range, "'" + type.name() + "' has no member '" + step.name.name + "'",
                                "its members are " + join(type.members(), ", "));
    }
  }
  return whole ? withSourceRange(whole, range) : nullptr;
}

ExprRef ExprChecker::follow(const ExprRef &whole, const ast::LabelElement &label) {
  std::vector<ast::PathStep> steps;
  for (const ast::LabelPart &part : label.parts.drop_front()) {
    bool isElement = isSingleIndex(part) && !part.dotBefore;
    steps.push_back({part.range, {part.name, part.range}, isElement ? part.index.low : nullptr});
  }
  ExprRef part = follow(whole, steps, label.parts.front().name, label.range);
  if (part && rootOf(*whole) && !rootOf(*part))
    return operators().reject(label.range, "the type of this member depends on the tag, so it cannot be changed alone",
                              "assign the whole union");
  return part;
}

/// Checks an index or member access on an arbitrary expression, such as `(a)[i]`. The expression must be evaluated before the indices, so even a variable is first bound to a temporary.
ExprRef ExprChecker::part(const ast::PartExpr &e) {
  ExprRef whole = check(*e.whole);
  ir::VariableRef kept =
      whole && rootOf(*whole) ? ir::newVariable("whole", storedType(*whole), ir::Storage::Bound) : nullptr;
  ExprRef result = follow(kept ? use(kept) : whole, e.steps, writtenText(e.whole->range), e.range);
  return kept && result ? let(kept, whole, result) : result;
}

ExprRef ExprChecker::path(const ast::PathExpr &e) {
  const DataSymbol *symbol = find(e.root.name);
  // In a path such as `x.y`, a scalar `x` cannot be meant, so it does not shadow an outer `x`. This applies to a quantifier's index, and to any variable in a condition, where `x` may be a component's prefix.
  auto givesWay = [&](const DataSymbol &one) {
    return (one.kind == DataSymbol::Kind::Quantified || !unit.ports()) &&
           (!one.variable || one.variable->type.isScalar());
  };
  if (symbol && givesWay(*symbol)) {
    auto outer = find_if(reverse(symbols),
                         [&](const DataSymbol &one) { return one.name.name == e.root.name && !givesWay(one); });
    symbol = outer != symbols.rend() ? &*outer : unit.isInComponentScope() ? unit.ownVariable(e.root.name) : nullptr;
  }
  if (symbol)
    return follow(valueOfSymbol(*symbol, e.root.range), e.steps, e.root.name, e.range);
  auto shared = analyzer.shared->find(e.root.name);
  if (shared == analyzer.shared->end() || unit.isPathIntoComponent(e))
    return unit.valueInComponent(e, *this);
  ExprRef whole = readShared(e.root);
  return whole ? follow(whole, e.steps, e.root.name, e.range, shared->second.variable->indexTypes) : nullptr;
}

void ExprChecker::reportNoPlace(const ast::LabelElement &label, Expected wanted) {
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

ExprRef ExprChecker::place(const ast::LabelElement &label, Expected wanted) {
  const ast::LabelPart &first = label.parts.front();
  const DataSymbol *symbol = find(first.name);
  if (!allowsChange({first.name, first.range}))
    return nullptr;
  if (symbol && symbol->kind == DataSymbol::Kind::Reference)
    return follow(readShared({first.name, first.range}), label);
  if (symbol)
    analyzer.recorder.use(first.range, symbol->name.range);
  if (symbol && symbol->variable)
    symbol->variable->isAssigned = true;
  if (symbol)
    return follow(valueOfSymbol(*symbol, first.range), label);
  if (!findShared(first.name))
    reportNoPlace(label, wanted);
  else
    return follow(readShared({first.name, first.range}), label);
  return nullptr;
}

} // namespace tenon
