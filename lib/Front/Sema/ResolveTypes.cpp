//===- ResolveTypes.cpp - Types, and the constants within data ------------===//

#include "ExprChecker.h"
#include "ParametricAnalysis.h"

#include "tenon/IR/Passes/Builtins.h"
#include "tenon/IR/Types/Primitives.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// The maximum number of scalars in one value. Each scalar of a variable takes a field in every state.
static constexpr int64_t MaxScalarsPerValue = 1 << 16;

bool Analyzer::isInSomeSet(StringRef name) const {
  LabelId label = LabelTable::Tau;
  return model->labels->lookup(name, label) &&
         any_of(sets, [&](const auto &set) { return is_contained(set.second.memberLabels, label); });
}

/// Returns the enumeration for a set of labels, if the set is nonempty and all its members are plain names.
std::optional<DataType> Analyzer::enumerationOf(StringRef name, const Entry &set) const {
  if (set.type.isEnum()) // A `typedef` does not create a new type.
    return set.type;
  std::vector<std::string> members;
  for (LabelId label : set.memberLabels) {
    LabelPath path = model->labels->path(label);
    if (path.size() != 1 || path.front().isNumber())
      return std::nullopt;
    members.push_back(path.front().text().str());
  }
  return members.empty() ? std::nullopt : std::optional(DataType::enumeration(name, std::move(members)));
}

std::vector<DataType> Analyzer::enumerationsWithMember(StringRef member) const {
  std::vector<DataType> all;
  if (LabelId label = LabelTable::Tau; model->labels->lookup(member, label))
    for (StringRef name : sets.keys())
      if (const Entry *set = lookupVisible(sets, name); set && is_contained(set->memberLabels, label))
        if (std::optional<DataType> type = enumerationOf(name, *set))
          all.push_back(*type);
  sort(all, [](DataType a, DataType b) { return a.name() < b.name(); });
  all.erase(llvm::unique(all), all.end());
  return all;
}

std::vector<DataType> Analyzer::unionsWithTag(StringRef tag) const {
  std::vector<DataType> all;
  for (StringRef name : records.keys())
    if (const Entry *record = lookupVisible(records, name);
        record && record->type.isUnion() && record->type.part(0).findMember(tag))
      all.push_back(record->type);
  sort(all, [](DataType a, DataType b) { return a.name() < b.name(); });
  all.erase(llvm::unique(all), all.end());
  return all;
}

std::optional<DataType> Analyzer::rangeOrEnumNamedBy(const ast::Expr &e) const {
  const auto *name = dyn_cast<ast::NameExpr>(&e);
  if (Slot slot; !name || lookupVisible(constants, name->name) || scope.find(name->name, slot))
    return std::nullopt;
  if (const Entry *range = lookupVisible(ranges, name->name); range && range->low <= range->high)
    return range->type;
  const Entry *set = lookupVisible(sets, name->name);
  return set ? enumerationOf(name->name, *set) : std::nullopt;
}

std::optional<StringRef> Analyzer::setMemberNamed(StringRef name) const {
  if (parametric && parametric->symbolicValueNamed(name, *this))
    return std::nullopt;
  Value value;
  if (Slot slot; scope.find(name, slot))
    value = slot < environment.size() ? environment[slot] : value;
  else if (const Entry *entry = lookupVisible(constants, name))
    value = entry->typedValue ? value : entry->fspValue;
  else if (!mayBeConstant(name))
    return !sharedDeclarations->contains(name) || isInSomeSet(name) ? std::optional(name) : std::nullopt;
  return value.isLabel() ? std::optional(model->labels->text(value.label())) : std::nullopt;
}

ir::ExprRef Analyzer::checkSetSizeExpr(const ast::SetSizeExpr &size) {
  StringRef name = size.set->name.name;
  if (std::optional<DataType> range = parametric ? parametric->rangeNamed(name) : std::nullopt)
    return ir::plusConstant(variableExpr(ir::sizeSymbol(), size.range), ir::sizeOffsetOf(*range));
  if (const Entry *set = lookupVisible(sets, name))
    return ir::number(DynamicAPInt(std::ssize(set->memberLabels)), size.range);
  if (std::optional<DataType> values = rangeOrEnumNamedBy(ast::NameExpr(size.set->name)))
    return ir::number(values->hasGaps() ? DynamicAPInt(std::ssize(values->enumeratorNumbers())) : values->valueCount(),
                      size.range);
  diagnostics.error(size.range, "no set named '" + name + "' is defined before this");
  return nullptr;
}

ir::ExprRef Analyzer::constantNamed(const ast::Identifier &name, bool &found) {
  if (ir::ExprRef symbolic = parametric ? parametric->symbolicValueNamed(name.name, *this) : nullptr) {
    found = true;
    return withSourceRange(symbolic, name.range);
  }
  std::optional<Value> value;
  const Entry *entry = lookupVisible(constants, name.name);
  if (Slot slot; scope.find(name.name, slot))
    value = slot < environment.size() ? environment[slot] : Value(0);
  else if ((found = entry && entry->typedValue))
    return readsBitsAsNumbers && entry->typedValue->type.is(DataType::Kind::Bits)
               ? ir::number(entry->typedValue->constantInteger(), name.range)
               : withSourceRange(entry->typedValue, name.range);
  else if (entry)
    value = entry->fspValue;
  found = value || mayBeConstant(name.name);
  if (value && !value->isLabel())
    return ir::number(DynamicAPInt(value->number()), name.range);
  if (value)
    diagnostics.error(name.range, "'" + name.name + "' is the label '" + model->labels->text(value->label()) +
                                      "', and no member of a set is expected here");
  else if (lookupVisible(ranges, name.name) || lookupVisible(sets, name.name))
    diagnostics.error(name.range, "'" + name.name + "' is a " + (lookupVisible(ranges, name.name) ? "range" : "set") +
                                      ", not a value");
  else if (found)
    reportUndefinedUpperCaseName(name.name, name.range, UpperCaseNameUse::SingleValue);
  return nullptr;
}

/// Reports an error and returns false if a type has too many values to enumerate. `user` names the set or index that
/// needs them.
static bool checkEnumerable(DataType type, SMRange where, StringRef user, DiagnosticEngine &diagnostics) {
  if (type.isEnumerable())
    return true;
  diagnostics
      .error(where, "the type '" + type.name() + "' has too many values for " + user + "; the limit is " +
                        Twine(MaxScalarsPerValue))
      .note(type.isFinite()
                ? "use smaller ranges, or a set with room for a few members, as in `set<" + type.name() + ", 4>`"
                : "use a range, such as `0..3`");
  return false;
}

std::optional<IndexDomain> Analyzer::domainOf(const ast::IndexSpec &index) {
  std::vector<LabelId> labels;
  StringRef name = index.set ? StringRef() : cast<ast::NameExpr>(index.low)->name;
  if (ir::ExprRef span = parametric ? parametric->symbolicBoundsNamed(name) : nullptr)
    return IndexDomain{span};
  if (index.set) {
    unsigned errors = diagnostics.errorCount();
    const SetPattern *set = resolve(*index.set);
    environment.resize(std::max<size_t>(environment.size(), scope.slotCount()));
    if (diagnostics.errorCount() != errors || !evaluator.expandSet(*set, environment, labels))
      return std::nullopt;
  } else if (const Entry *range = lookupVisible(ranges, name)) {
    return IndexDomain{range->type.hasGaps() ? ir::arbitraryValuesOf(range->type)
                                             : binary(ir::Op::Span, ir::number(range->low), ir::number(range->high))};
  } else if (const Entry *set = lookupVisible(sets, name)) {
    if (std::optional<DataType> type = enumerationOf(name, *set))
      return IndexDomain{ir::make({ir::Op::AllValues, *type})};
    labels = set->memberLabels;
  } else if (const Entry *record = lookupVisible(records, name)) {
    if (!checkEnumerable(record->type, index.low->range, "an index", diagnostics))
      return std::nullopt;
    if (record->type.is(DataType::Kind::Range))
      return IndexDomain{binary(ir::Op::Span, ir::number(record->type.low()), ir::number(record->type.high()))};
    if (record->type !=
        record->type
            .valueType()) { // An index variable would lose the element ranges of an array type, so reject such a type.
      diagnostics.error(index.low->range, "an index cannot range over the arrays of the type '" + name + "'")
          .note("make the array the member of a `struct`, or use one index for each element");
      return std::nullopt;
    }
    return IndexDomain{record->type.hasGaps() ? ir::arbitraryValuesOf(record->type)
                                              : ir::make({ir::Op::AllValues, record->type})};
  } else if (Slot slot; lookupVisible(constants, name) || scope.find(name, slot)) {
    diagnostics.error(index.low->range, "'" + name + "' is one value, not a range or a set")
        .note("a range is written `0.." + name + "-1`");
    return std::nullopt;
  } else {
    reportUndefinedUpperCaseName(name, index.low->range, UpperCaseNameUse::RangeOrSet);
    return std::nullopt;
  }
  IndexDomain domain;
  for (LabelId label : labels)
    if (Value value = Value::ofLabel(label, *model->labels); value.isNumber())
      domain.listedMembers.emplace_back().value = ir::number(value.number());
    else
      domain.listedMembers.emplace_back().label = model->labels->text(label);
  return domain;
}

std::optional<DataType> Analyzer::resolveNamedType(const ast::TypeName &type) {
  StringRef name = type.name.name;
  if (const Entry *range = lookupVisible(ranges, name)) {
    if (range->low <= range->high)
      return range->type;
    diagnostics.error(type.range, "the range '" + name + "' is empty").note(range->range, "it is defined here");
  } else if (const Entry *record = lookupVisible(records, name)) {
    return record->type;
  } else if (const Entry *set = lookupVisible(sets, name)) {
    if (std::optional<DataType> enumeration = enumerationOf(name, *set))
      return enumeration;
    diagnostics
        .error(type.range,
               "the set '" + name + "' is no type: its members have to be plain names, without dots and indices")
        .note(set->range, "it is defined here");
  } else if (lookupVisible(constants, name)) {
    diagnostics.error(type.range, "'" + name + "' is a constant, not a type")
        .note("the types are `int`, `real`, `bool`, `bits[N]`, ranges such as `0..3`, sets and records");
  } else {
    reportUndefinedUpperCaseName(name, type.range, UpperCaseNameUse::RangeOrSet);
  }
  return std::nullopt;
}

std::optional<DataType> Analyzer::resolveRangeType(const ast::TypeName &type, ExprChecker &checker) {
  if (std::optional<DataType> range = parametric ? parametric->parametricRangeType(type, checker) : std::nullopt)
    return range;
  std::optional<DynamicAPInt> low = checker.checkConstantInteger(*type.low, "the bound of a range");
  std::optional<DynamicAPInt> high = checker.checkConstantInteger(*type.high, "the bound of a range");
  if (!low || !high)
    return std::nullopt;
  if (*low <= *high)
    return DataType::range(*low, *high);
  diagnostics.error({type.low->range.Start, type.high->range.End}, "this range is empty: it has no values");
  return std::nullopt;
}

/// Evaluates a constant that must be between 1 and `most`.
static std::optional<uint32_t> resolveCount(const ast::Expr &e, StringRef what, int64_t most, ExprChecker &checker) {
  std::optional<DynamicAPInt> value = checker.checkConstantInteger(e, what);
  if (value && *value >= 1 && *value <= most)
    return static_cast<uint32_t>(static_cast<int64_t>(*value));
  if (value)
    checker.diagnostics.error(e.range, what + " is a number from 1 to " + Twine(most));
  return std::nullopt;
}

std::optional<DataType> Analyzer::resolveBitsType(const ast::Expr &width, ExprChecker &checker) {
  constexpr int64_t MaxWidth = 4096;
  std::optional<uint32_t> count = resolveCount(width, "the width of 'bits'", MaxWidth, checker);
  return count ? std::optional(DataType::bits(*count)) : std::nullopt;
}

std::optional<DataType> Analyzer::resolveContainerType(const ast::TypeName &type, ExprChecker &checker) {
  std::optional<DataType> member = resolveType(*type.member, checker);
  bool isList = type.kind == ast::TypeName::Kind::List;
  if (!member)
    return std::nullopt;
  if (std::optional<DataType> set =
          parametric && !isList ? parametric->parametricSetType(*member, type, checker) : std::nullopt)
    return set;
  if (!type.capacity && !isList)
    return checkEnumerable(*member, type.member->range, "a set", diagnostics) ? std::optional(DataType::set(*member))
                                                                              : std::nullopt;
  if (!type.capacity) {
    diagnostics.error(type.range, "a list needs its greatest length").note("write `list<" + member->name() + ", 4>`");
    return std::nullopt;
  }
  std::optional<uint32_t> size = resolveCount(
      *type.capacity, isList ? "the capacity of a list" : "the capacity of a set", ir::MaxCapacity, checker);
  if (!size || !checkScalarCountLimit(member->scalarCount() * *size, type.range))
    return std::nullopt;
  return isList ? DataType::list(*member, *size) : DataType::sortedSet(*member, *size);
}

std::optional<DataType> Analyzer::resolveType(const ast::TypeName &type, ExprChecker &checker) {
  std::optional<DataType> base;
  switch (type.kind) {
  case ast::TypeName::Kind::Void:
  case ast::TypeName::Kind::Int:
    base = DataType();
    break;
  case ast::TypeName::Kind::Real:
    base = DataType::real();
    break;
  case ast::TypeName::Kind::Bool:
    base = DataType::boolean();
    break;
  case ast::TypeName::Kind::Bits:
    base = resolveBitsType(*type.width, checker);
    break;
  case ast::TypeName::Kind::Set:
  case ast::TypeName::Kind::List:
    base = resolveContainerType(type, checker);
    break;
  case ast::TypeName::Kind::Named:
    if (isBuiltinType(type, ast::ThreadWord) && checker.unit.ports())
      base = ir::threadType();
    else if (isBuiltinType(type, ast::ThreadWord))
      diagnostics
          .error(type.range, "a `thread` cannot leave the component that has started it, since only that can join it")
          .note("declare it within the component, as in `thread t = spawn Worker;`; others can wait for a shared "
                "variable");
    else if (isBuiltinType(type, ast::MutexWord) || isBuiltinType(type, ast::CondWord))
      diagnostics
          .error(type.range, "a `" + type.name.name + "` is declared by itself, outside of components and records")
          .note("write `shared " + type.name.name + " x;` there, or `shared " + type.name.name + " x[2];` for several");
    else
      base = resolveNamedType(type);
    break;
  case ast::TypeName::Kind::Range:
    base = resolveRangeType(type, checker);
    break;
  }
  if (base && type.isOptional && base->isOption()) {
    diagnostics.error(type.range, "'" + type.name.name + "' is an option already, and cannot have a second `none`")
        .note("leave the `?` out, or make the inner option the member of a `struct`");
    return std::nullopt;
  }
  if (base && type.isOptional)
    base = DataType::option(*base);
  return recorder.recordTypeName(type, resolveArrayType(base, type.sizes, checker));
}

bool Analyzer::checkScalarCountLimit(uint64_t count, SMRange where) {
  if (count > MaxScalarsPerValue)
    diagnostics.error(where, "this makes " + Twine(count) + " single values; a variable or a buffer can have " +
                                 Twine(MaxScalarsPerValue));
  return count <= MaxScalarsPerValue;
}

std::optional<DataType> Analyzer::resolveArrayType(std::optional<DataType> element, ArrayRef<const ast::Expr *> sizes,
                                                   ExprChecker &checker) {
  if (!element)
    return std::nullopt;
  DataType type = *element;
  for (const ast::Expr *written : reverse(sizes)) {
    const auto *name = dyn_cast<ast::NameExpr>(written);
    if (name && checker.refusesAmbiguousName({name->name, name->range}, /*isSize=*/true))
      return std::nullopt;
    if (std::optional<DataType> range =
            parametric ? parametric->indexTypeOfArraySize(*written, checker) : std::nullopt) {
      type = DataType::array(type, *range);
      continue;
    }
    std::optional<DataType> index = rangeOrEnumNamedBy(*written);
    if (index && index->hasGaps()) // The array has elements for the gaps too.
      index = DataType::range(index->low(), index->high());
    std::optional<uint64_t> size =
        index ? std::optional<uint64_t>(int64_t(index->valueCount()))
              : std::optional<uint64_t>(resolveCount(*written, "the size of an array", MaxScalarsPerValue, checker));
    if (!size || !checkScalarCountLimit(type.scalarCount() * *size, written->range))
      return std::nullopt;
    type = DataType::array(type, index.value_or(DataType::zeroBasedRange(*size)));
  }
  return type;
}

/// Resolves the members of a record. `owner` is the name of the record itself, or of the union that contains it.
DataType Analyzer::resolveRecordMembers(StringRef name, ArrayRef<ast::Declaration> declarations, StringRef owner) {
  std::vector<std::string> members;
  std::vector<DataType> types;
  withConstantChecker([&](ExprChecker &checker) {
    for (const ast::Declaration &declaration : declarations)
      for (const ast::Declarator &item : declaration.items) {
        if (declaration.type.name.name == owner)
          diagnostics.error(declaration.type.range, "a record cannot contain itself");
        if (is_contained(members, item.name.name))
          diagnostics.error(item.name.range, "duplicate member '" + item.name.name + "'");
        if (item.initial)
          diagnostics.error(item.initial->range, "a member has no initial value")
              .note("a variable can have one: `" + owner + " v = {…};`");
        members.push_back(item.name.name.str());
        types.push_back(
            resolveArrayType(resolveType(declaration.type, checker), item.sizes, checker).value_or(DataType()));
      }
  });
  return DataType::record(name, std::move(members), std::move(types));
}

Analyzer::Entry *Analyzer::typeEntryToDefine(const ast::Identifier &name) {
  Entry &entry = records[name.name];
  if (entry.sourceOrder != currentSourceOrder)
    return nullptr;
  if (ranges.contains(name.name) || sets.contains(name.name))
    diagnostics.error(name.range, "'" + name.name + "' is the name of a range or set, too; choose another name");
  return &entry;
}

void Analyzer::defineTypedef(const ast::TypedefDefinition &definition) {
  StringRef name = definition.name.name;
  if (definition.repeatsName()) {
    if (!records.contains(name) && !sets.contains(name) && !ranges.contains(name))
      reportUndefinedUpperCaseName(name, definition.type->range, UpperCaseNameUse::RangeOrSet);
    return;
  }
  unsigned errors = diagnostics.errorCount();
  Entry *entry = typeEntryToDefine(definition.name);
  for (StringRef word : {ast::ThreadWord, ast::MutexWord, ast::CondWord})
    if (isBuiltinType(*definition.type, word)) {
      diagnostics.error(definition.type->range, "a `typedef` names a type of data, and a `" + word + "` is none")
          .note("write `" + word + "` in the declarations themselves");
      return;
    }
  std::optional<DataType> type;
  withConstantChecker([&](ExprChecker &checker) {
    type = resolveArrayType(resolveType(*definition.type, checker), definition.sizes, checker);
  });
  if (!entry || !type || diagnostics.errorCount() != errors)
    return;
  entry->isValid = true;
  entry->type = *type;
  bool isRangeOfFsp = type->is(DataType::Kind::Range) && type->low() >= INT32_MIN && type->high() <= INT32_MAX;
  if (!isRangeOfFsp && !type->isEnum())
    return;
  Entry &values = (isRangeOfFsp ? ranges : sets)[name] = *entry;
  values.low = static_cast<int32_t>(static_cast<int64_t>(type->low()));
  values.high = static_cast<int32_t>(static_cast<int64_t>(type->high()));
  if (StringRef other = definition.type->name.name; definition.isSynonym())
    values.memberLabels = (isRangeOfFsp ? ranges : sets).lookup(other).memberLabels;
}

void Analyzer::defineRecord(const ast::StructDefinition &definition) {
  StringRef name = definition.name.name;
  unsigned errors = diagnostics.errorCount();
  Entry *entry = typeEntryToDefine(definition.name);
  if (!entry)
    return;
  if (definition.members.empty() && definition.alternatives.empty())
    diagnostics.error(definition.name.range, "a record needs a member");
  std::vector<DataType> alternatives;
  for (const ast::StructDefinition::Alternative &one : definition.alternatives) {
    if (any_of(alternatives, [&](DataType earlier) { return earlier.name() == one.tag.name; }))
      diagnostics.error(one.tag.range, "duplicate tag '" + one.tag.name + "'");
    alternatives.push_back(resolveRecordMembers(one.tag.name, one.members, name));
  }
  std::string fullName = name.str();
  if (const SourceMgr &sources = diagnostics.sourceManager(); isInLibrary(definition.range))
    fullName = primitiveTypeName(sources.getMemoryBuffer(sources.FindBufferContainingLoc(definition.range.Start))
                                     ->getBufferIdentifier()
                                     .trim("<>"),
                                 name);
  DataType type = alternatives.empty() ? resolveRecordMembers(fullName, definition.members, name)
                                       : DataType::unionOf(name, alternatives);
  entry->isValid =
      checkScalarCountLimit(type.scalarCount(), definition.name.range) && diagnostics.errorCount() == errors;
  if (entry->isValid)
    entry->type = type;
}

} // namespace tenon
