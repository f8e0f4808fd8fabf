//===- Valuations.cpp - Printing values in source syntax ------------------===//

#include "tenon/Check/Runs/Run.h"

#include "tenon/IR/Types/Primitives.h"
#include "tenon/IR/Types/ValueText.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon {

namespace {

/// The number of array elements that a reader can take in at a glance. More are shown in a shorter form if possible.
constexpr size_t MaxItemsListedSingly = 8;

/// Presents a variable as a sequence of items, each of which is one scalar or one set.
class ValuationItems {
public:
  explicit ValuationItems(const Valuation &whole) : valuation(whole) {}

  bool areSets() const { return valuation.elementType.isSet(); }
  size_t scalarsPerItem() const { return areSets() ? valuation.elementType.size() : 1; }
  size_t size() const { return valuation.value.elements.size() / scalarsPerItem(); }
  ArrayRef<Rational> scalarsOfItem(const DataValue &value, size_t item) const {
    return ArrayRef(value.elements.all()).slice(item * scalarsPerItem(), scalarsPerItem());
  }

  std::string text(size_t item) const {
    const Sort &sort = valuation.value.sort;
    if (valuation.sourcePath->isMutex)
      return isTrue(valuation.value.elements[item]) ? "held" : "free";
    return printValue({sort.kind == SortKind::Array && !areSets() ? sort.elementSort() : sort,
                       scalarsOfItem(valuation.value, item).vec()},
                      valuation.elementType);
  }

  std::string path(size_t item, bool withMembers) const {
    std::string steps;
    for (const ColumnPath::Step &step : reverse(valuation.sourcePath->steps))
      if (step.arraySize != 0)
        steps.insert(0, "[" + indexText(step.indexType, std::exchange(item, item / step.arraySize) % step.arraySize) +
                            "]");
      else if (withMembers)
        steps.insert(0, "." + step.member);
    return steps;
  }

  std::string name(size_t item) const {
    return valuation.ownerPrefix + valuation.sourcePath->variableName + path(item, /*withMembers=*/true);
  }
  std::string describe(size_t item) const {
    return name(item) + (valuation.sourcePath->isMutex ? " is " : " = ") + text(item);
  }

  std::string nestedText(ArrayRef<ColumnPath::Step> steps, size_t outer) const {
    if (steps.empty())
      return text(outer);
    if (steps.front().arraySize == 0)
      return nestedText(steps.drop_front(), outer);
    std::vector<std::string> parts(steps.front().arraySize);
    for (size_t i = 0; i < parts.size(); ++i)
      parts[i] = nestedText(steps.drop_front(), outer * parts.size() + i);
    return "{" + join(parts, ", ") + "}";
  }

  /// Returns a text that lists only the items that differ from the most common one, as in `all 0 but {[1][2] = 5}`.
  std::string sparseText() const {
    StringMap<size_t> counts;
    std::string usual = text(0);
    for (size_t item = 0; item < size(); ++item)
      if (size_t count = ++counts[text(item)]; count > counts[usual])
        usual = text(item);
    std::vector<std::string> others;
    for (size_t item = 0; item < size(); ++item)
      if (text(item) != usual)
        others.push_back(path(item, /*withMembers=*/false) + " = " + text(item));
    return "all " + usual + (others.empty() ? "" : " but {" + join(others, ", ") + "}");
  }

  /// Describes the changes to a set, as in `s += 3`. If several members have changed, shows the whole set if that is
  /// shorter.
  std::vector<std::string> changesOfSet(size_t item, const DataValue &before) const {
    std::vector<std::string> texts;
    ArrayRef<Rational> now = scalarsOfItem(valuation.value, item), old = scalarsOfItem(before, item);
    for (uint32_t flag = 0; flag < now.size(); ++flag)
      if (now[flag] != old[flag]) {
        std::vector<Rational> member = valuation.elementType.element().valueAt(DynamicAPInt(flag));
        texts.push_back(name(item) + (isTrue(now[flag]) ? " += " : " -= ") +
                        textOf(valuation.elementType.element(), member));
      }
    return texts.size() > 1 && describe(item).size() < join(texts, ", ").size() ? std::vector{describe(item)} : texts;
  }

private:
  const Valuation &valuation;
};

} // namespace

Valuation valuationOf(const ProgramSystem &system, VariableId id, DataValue value) {
  const ProgramVariable &variable = system.variables[id];
  const Program &owner = programAt(system, variable.component);
  Valuation result{variable.name, std::move(value), variable.elementType, owner.isLibrary};
  result.isScratch = variable.isScratch;
  if (!owner.isBuffer)
    result.sourcePath = variable.sourcePath;
  if (result.sourcePath && isHiddenMember(*result.sourcePath)) {
    result.isInternal = true;
  } else if (auto outer = result.sourcePath ? stepsToPrimitive(*result.sourcePath) : std::nullopt) {
    // Show the visible member of a library primitive, such as a read-write lock's counter, under the name of the
    // primitive itself.
    auto shown = std::make_shared<ColumnPath>(*result.sourcePath);
    shown->steps.erase(shown->steps.begin() + std::ssize(*outer));
    result.sourcePath = shown;
  }
  if (!owner.isShared)
    result.ownerPrefix = (owner.shownName.empty() ? owner.name : owner.shownName) + ".";
  return result;
}

std::string Valuation::shownName() const {
  if (!sourcePath)
    return variable;
  std::string name = ownerPrefix + sourcePath->variableName, indices;
  for (const ColumnPath::Step &step : sourcePath->steps)
    if (step.arraySize != 0)
      indices += "[..]";
    else
      name += std::exchange(indices, {}) + "." + step.member;
  return name;
}

std::string Valuation::shownName(size_t element) const {
  if (sourcePath)
    return ValuationItems(*this).name(element / ValuationItems(*this).scalarsPerItem());
  return value.sort.kind == SortKind::Array ? variable + "[" + std::to_string(element) + "]" : variable;
}

std::string Valuation::shownValue() const {
  if (!sourcePath)
    return text();
  ValuationItems items(*this);
  std::string nested = items.nestedText(sourcePath->steps, 0),
              sparse = items.size() > MaxItemsListedSingly ? items.sparseText() : nested;
  return sparse.size() < nested.size() ? sparse : nested;
}

std::vector<std::string> Valuation::describeChanges() const {
  if (changedTexts)
    return *changedTexts;
  if (!isMutex())
    return {shownName() + " = " + shownValue()};
  std::vector<std::string> held;
  for (size_t i = 0; i < value.elements.size(); ++i)
    if (isTrue(value.elements[i]))
      held.push_back(ValuationItems(*this).describe(i));
  return held;
}

/// Returns the texts of single elements, or else one text for the whole variable, if that is shorter and the elements
/// are many or all of it.
static std::vector<std::string> textsOrWholeVariable(const Valuation &valuation, std::vector<std::string> texts) {
  if (texts.size() < std::clamp<size_t>(ValuationItems(valuation).size(), 2, MaxItemsListedSingly) ||
      valuation.sourcePath->isMutex)
    return texts;
  std::string whole = valuation.shownName() + " = " + valuation.shownValue();
  return whole.size() < join(texts, ", ").size() ? std::vector{whole} : texts;
}

void Valuation::recordChangesSince(const DataValue &before) {
  if (!sourcePath || (value.sort.kind != SortKind::Array && !sourcePath->isMutex))
    return;
  ValuationItems items(*this);
  std::vector<std::string> texts;
  for (size_t item = 0; item < items.size(); ++item)
    if (items.scalarsOfItem(value, item) != items.scalarsOfItem(before, item))
      append_range(texts, items.areSets() ? items.changesOfSet(item, before) : std::vector{items.describe(item)});
  changedTexts = textsOrWholeVariable(*this, std::move(texts));
}

std::vector<std::string> Valuation::describeElements(ArrayRef<size_t> elements) const {
  if (!sourcePath)
    return describeValues(*this, /*withInternal=*/true);
  ValuationItems items(*this);
  std::vector<std::string> texts;
  size_t last = SIZE_MAX;
  for (size_t element : elements)
    if (size_t item = element / items.scalarsPerItem(); std::exchange(last, item) != item)
      texts.push_back(items.describe(item));
  return textsOrWholeVariable(*this, std::move(texts));
}

std::vector<std::string> describeValues(ArrayRef<Valuation> values, bool withInternal) {
  std::vector<std::string> parts;
  StringSet<> names;
  for (Valuation value : values) {
    if (value.textsWithMemberNames) {
      (value.queueTexts ? value.queueTexts : value.changedTexts) = value.textsWithMemberNames;
      value.usedElementCount.reset();
    }
    if (value.queueTexts)
      append_range(parts, *value.queueTexts);
    if (value.queueTexts || value.usedElementCount == 0U || value.isScratch || (value.isInternal && !withInternal))
      continue;
    if (value.usedElementCount)
      value.value.elements.edit().resize(*value.usedElementCount);
    // Variables of different blocks can have the same name. The later one is prefixed with "another".
    bool isNamesake = value.sourcePath && !names.insert(value.shownName()).second;
    for (const std::string &text : value.describeChanges())
      if (!isNamesake || !is_contained(parts, text))
        parts.push_back(isNamesake ? "another " + text : text);
  }
  return parts;
}

} // namespace tenon
