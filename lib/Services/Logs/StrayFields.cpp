//===- StrayFields.cpp - Unread fields that fit the model -----------------===//

#include "StrayFields.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::logs {

bool fitsTypeOrMemberType(const DataType &type, const json::Value &value) {
  if (type.is(DataType::Kind::Record) &&
      any_of(type.parts(), [&](const DataType &part) { return fitsTypeOrMemberType(part, value); }))
    return true;
  ScalarValues numbers;
  if (errorToBool(ValueReader().read(type, {&value}, numbers)))
    return false;
  std::vector<Rational> scalars = type.valueNearestZero();
  for (auto [scalar, number] : zip(scalars, numbers))
    if (number != Unspecified)
      scalar = Rational(DynamicAPInt(number));
  return type.containsValue(scalars) && any_of(numbers, [](int64_t number) { return number != Unspecified; });
}

bool StrayFields::recordUnreadField(const UnreadField &field, const MissingParts &lacks,
                                    function_ref<Fit(Part)> fitAs) {
  if (statisticsByPath.size() == tuning::MaxTrackedUnreadLogFields && !statisticsByPath.contains(field.path))
    return true;
  auto [entry, isNew] = statisticsByPath.try_emplace(field.path);
  // Ignore a null, unless it fits as a missing value or result.
  auto isValueOf = [&](Part part) { return lacks[part] && fitAs(part) != Fit::No; };
  if (field.isInIndexedElement || (field.value.getAsNull() && !isValueOf(Values) && !isValueOf(Result)))
    return isNew;
  FieldStatistics &own = entry->second[field.value.kind() <= json::Value::Boolean ||
                                       (field.value.getAsString() && !integerIn(field.value))];
  own.occursInCompleteEvent |= !lacks[Values] && !lacks[Result];
  for (Part part : {Who, Values, Result, State})
    if (lacks[part] && own.sampleCounts[part] < tuning::MaxSamplesPerUnreadLogField) {
      Fit fit = fitAs(part);
      ++own.sampleCounts[part];
      own.fitCounts[part] += fit != Fit::No;
      own.fitsByName[part] |= fit == Fit::ByName;
    }
  return isNew;
}

NameSample StrayFields::fieldsResembling(Part part) const {
  NameSample names;
  for (const auto &[path, kinds] : statisticsByPath)
    for (const FieldStatistics &own : kinds)
      if (own.fitsByName[part] || (2 * own.fitCounts[part] > own.sampleCounts[part] &&
                                   !(own.occursInCompleteEvent && (part == Values || part == Result))))
        names.add(path);
  return names;
}

} // namespace tenon::logs
