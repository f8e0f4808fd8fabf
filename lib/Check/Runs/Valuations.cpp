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
constexpr size_t FewItems = 8;

/// Presents a variable as a sequence of items, each of which is one scalar or one set.
class Items {
public:
  explicit Items(const Valuation &whole) : whole(whole) {}

  bool areSets() const { return whole.item.isSet(); }
  size_t width() const { return areSets() ? whole.item.size() : 1; }
  size_t size() const { return whole.value.elements.size() / width(); }
  ArrayRef<Rational> in(const DataValue &value, size_t item) const {
    return ArrayRef(value.elements.all()).slice(item * width(), width());
  }

  std::string text(size_t item) const {
    const Sort &sort = whole.value.sort;
    if (whole.written->isMutex)
      return isTrue(whole.value.elements[item]) ? "held" : "free";
    return printValue(
        {sort.kind == SortKind::Array && !areSets() ? sort.elementSort() : sort, in(whole.value, item).vec()},
        whole.item);
  }

  std::string path(size_t item, bool withMembers) const {
    std::string steps;
    for (const ColumnPath::Step &step : reverse(whole.written->steps))
      if (step.size != 0)
        steps.insert(0, "[" + indexText(step.index, std::exchange(item, item / step.size) % step.size) + "]");
      else if (withMembers)
        steps.insert(0, "." + step.member);
    return steps;
  }

  std::string name(size_t item) const { return whole.owner + whole.written->root + path(item, /*withMembers=*/true); }
  std::string describe(size_t item) const {
    return name(item) + (whole.written->isMutex ? " is " : " = ") + text(item);
  }

  std::string nested(ArrayRef<ColumnPath::Step> steps, size_t outer) const {
    if (steps.empty())
      return text(outer);
    if (steps.front().size == 0)
      return nested(steps.drop_front(), outer);
    std::vector<std::string> parts(steps.front().size);
    for (size_t i = 0; i < parts.size(); ++i)
      parts[i] = nested(steps.drop_front(), outer * parts.size() + i);
    return "{" + join(parts, ", ") + "}";
  }

  /// Returns a text that lists only the items that differ from the most common one, as in `all 0 but {[1][2] = 5}`.
  std::string sparse() const {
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
    ArrayRef<Rational> now = in(whole.value, item), old = in(before, item);
    for (uint32_t flag = 0; flag < now.size(); ++flag)
      if (now[flag] != old[flag]) {
        std::vector<Rational> member = whole.item.element().valueAt(DynamicAPInt(flag));
        texts.push_back(name(item) + (isTrue(now[flag]) ? " += " : " -= ") + textOf(whole.item.element(), member));
      }
    return texts.size() > 1 && describe(item).size() < join(texts, ", ").size() ? std::vector{describe(item)} : texts;
  }

private:
  const Valuation &whole;
};

} // namespace

Valuation valuationOf(const ProgramSystem &system, VariableId id, DataValue value) {
  const ProgramVariable &variable = system.variables[id];
  const Program &owner = programAt(system, variable.component);
  Valuation result{variable.name, std::move(value), variable.item, owner.isLibrary};
  result.isScratch = variable.isScratch;
  if (!owner.isBuffer)
    result.written = variable.written;
  if (result.written && isHiddenMember(*result.written)) {
    result.isInternal = true;
  } else if (auto outer = result.written ? stepsToPrimitive(*result.written) : std::nullopt) {
    // Show the visible member of a library primitive, such as a read-write lock's counter, under the name of the primitive itself.
    auto shown = std::make_shared<ColumnPath>(*result.written);
    shown->steps.erase(shown->steps.begin() + std::ssize(*outer));
    result.written = shown;
  }
  if (!owner.isShared)
    result.owner = (owner.shownName.empty() ? owner.name : owner.shownName) + ".";
  return result;
}

std::string Valuation::shownName() const {
  if (!written)
    return variable;
  std::string name = owner + written->root, indices;
  for (const ColumnPath::Step &step : written->steps)
    if (step.size != 0)
      indices += "[..]";
    else
      name += std::exchange(indices, {}) + "." + step.member;
  return name;
}

std::string Valuation::shownName(size_t element) const {
  if (written)
    return Items(*this).name(element / Items(*this).width());
  return value.sort.kind == SortKind::Array ? variable + "[" + std::to_string(element) + "]" : variable;
}

std::string Valuation::shownValue() const {
  if (!written)
    return text();
  Items items(*this);
  std::string nested = items.nested(written->steps, 0), sparse = items.size() > FewItems ? items.sparse() : nested;
  return sparse.size() < nested.size() ? sparse : nested;
}

std::vector<std::string> Valuation::changes() const {
  if (changed)
    return *changed;
  if (!isMutex())
    return {shownName() + " = " + shownValue()};
  std::vector<std::string> held;
  for (size_t i = 0; i < value.elements.size(); ++i)
    if (isTrue(value.elements[i]))
      held.push_back(Items(*this).describe(i));
  return held;
}

/// Returns the texts of single elements, or else one text for the whole variable, if that is shorter and the elements are many or all of it.
static std::vector<std::string> orWhole(const Valuation &valuation, std::vector<std::string> texts) {
  if (texts.size() < std::clamp<size_t>(Items(valuation).size(), 2, FewItems) || valuation.written->isMutex)
    return texts;
  std::string whole = valuation.shownName() + " = " + valuation.shownValue();
  return whole.size() < join(texts, ", ").size() ? std::vector{whole} : texts;
}

void Valuation::compareWith(const DataValue &before) {
  if (!written || (value.sort.kind != SortKind::Array && !written->isMutex))
    return;
  Items items(*this);
  std::vector<std::string> texts;
  for (size_t item = 0; item < items.size(); ++item)
    if (items.in(value, item) != items.in(before, item))
      append_range(texts, items.areSets() ? items.changesOfSet(item, before) : std::vector{items.describe(item)});
  changed = orWhole(*this, std::move(texts));
}

std::vector<std::string> Valuation::describeElements(ArrayRef<size_t> elements) const {
  if (!written)
    return describeValues(*this, /*withInternal=*/true);
  Items items(*this);
  std::vector<std::string> texts;
  size_t last = SIZE_MAX;
  for (size_t element : elements)
    if (size_t item = element / items.width(); std::exchange(last, item) != item)
      texts.push_back(items.describe(item));
  return orWhole(*this, std::move(texts));
}

std::vector<std::string> describeValues(ArrayRef<Valuation> values, bool withInternal) {
  std::vector<std::string> parts;
  StringSet<> names;
  for (Valuation value : values) {
    if (value.named) {
      (value.queues ? value.queues : value.changed) = value.named;
      value.filled.reset();
    }
    if (value.queues)
      append_range(parts, *value.queues);
    if (value.queues || value.filled == 0U || value.isScratch || (value.isInternal && !withInternal))
      continue;
    if (value.filled)
      value.value.elements.edit().resize(*value.filled);
    // Variables of different blocks can have the same name. The later one is prefixed with "another".
    bool isNamesake = value.written && !names.insert(value.shownName()).second;
    for (const std::string &text : value.changes())
      if (!isNamesake || !is_contained(parts, text))
        parts.push_back(isNamesake ? "another " + text : text);
  }
  return parts;
}

} // namespace tenon
