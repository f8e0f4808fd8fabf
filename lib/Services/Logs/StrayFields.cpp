//===- StrayFields.cpp - Unread fields that fit the model -----------------===//

#include "StrayFields.h"

using namespace llvm;

namespace tenon::logs {

bool isValueOrMemberOf(const DataType &type, const json::Value &value) {
  if (type.is(DataType::Kind::Record) &&
      any_of(type.parts(), [&](const DataType &part) { return isValueOrMemberOf(part, value); }))
    return true;
  Numbers numbers;
  if (errorToBool(ValueReader().read(type, {&value}, numbers)))
    return false;
  std::vector<Rational> scalars = type.leastValue();
  for (auto [scalar, number] : zip(scalars, numbers))
    if (number != Unspecified)
      scalar = Rational(DynamicAPInt(number));
  return type.holds(scalars) && any_of(numbers, [](int64_t number) { return number != Unspecified; });
}

bool StrayFields::note(const UnreadField &field, const MissingParts &lacks, function_ref<Fit(Part)> fitAs) {
  constexpr size_t MaxFields = 256;
  constexpr int MaxSamples = 64;
  if (byPath.size() == MaxFields && !byPath.contains(field.path))
    return true;
  auto [entry, isNew] = byPath.try_emplace(field.path);
  // Ignore a null, unless it fits as a missing value or result.
  auto isValueOf = [&](Part part) { return lacks[part] && fitAs(part) != Fit::No; };
  if (field.isInIndexedElement || (field.value.getAsNull() && !isValueOf(Values) && !isValueOf(Result)))
    return isNew;
  FieldStatistics &own = entry->second[field.value.kind() <= json::Value::Boolean ||
                                       (field.value.getAsString() && !integerIn(field.value))];
  own.occursInCompleteEvent |= !lacks[Values] && !lacks[Result];
  for (Part part : {Who, Values, Result, State})
    if (lacks[part] && own.sampleCounts[part] < MaxSamples) {
      Fit fit = fitAs(part);
      ++own.sampleCounts[part];
      own.fitCounts[part] += fit != Fit::No;
      own.fitsByName[part] |= fit == Fit::ByName;
    }
  return isNew;
}

NameSample StrayFields::fieldsResembling(Part part) const {
  NameSample names;
  for (const auto &[path, kinds] : byPath)
    for (const FieldStatistics &own : kinds)
      if (own.fitsByName[part] || (2 * own.fitCounts[part] > own.sampleCounts[part] &&
                                   !(own.occursInCompleteEvent && (part == Values || part == Result))))
        names.add(path);
  return names;
}

} // namespace tenon::logs
