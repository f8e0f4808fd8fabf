//===- FieldClasses.h - Identities, counters and other integers -----------===//
//
// Integers that are copied to each other or compared form a *class*. Those in a class with the position of a member are
// *identities*, and an array that they index has an element for each member.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_FIELDCLASSES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_FIELDCLASSES_H

#include "NumberUses.h"

#include <set>

namespace tenon {

struct NumberClass {
  std::vector<FamilyId> families = {}; ///< The families whose positions belong to the class.
  /// The windows of values that the uses of the class distinguish: near zero, and near N. They apply to a field with
  /// origin 0.
  NumberWindow nearZero = {}, nearSize = {};
  int64_t maxIncrement = 0;        ///< The largest amount that an assignment adds or subtracts.
  int64_t maxComparedDistance = 0; ///< The greatest distance at which two of its numbers are compared.
  bool hasNonlinearUse = false;
  bool hasCounter = false;
  bool isShared = false; ///< True if the class has a field that belongs to no member's threads.
};

struct FieldUse {
  uint32_t numberClass = 0;
  /// The field's offset. Two identities denote the same position if they differ by as much as their origins.
  int64_t origin = 0;
  NumberWindow nearZero = {}, nearSize = {}; ///< The windows that cover the constants assigned to the field.
  bool isComparisonBound = true; ///< True if the field is only assigned constants, and only used in order comparisons.
  bool isCounter = false;        ///< True if members add to the field.
  FamilyId indexedFamily = NoFamily; ///< The family of a column that the field indexes, if any.
};

struct ClassifiedSystem {
  FamilySystem system;
  std::vector<NumberClass> classes = {};
  std::vector<FieldUse> uses = {}; ///< Indexed by field.
  /// The pairs of fields that occur in one comparison, the lower ID first.
  std::set<std::pair<FieldId, FieldId>> comparedFields = {};

  const NumberClass &classOf(FieldId field) const { return classes[uses[field].numberClass]; }
};

/// Computes the classes, and assigns a family to each column of an array. Takes time about linear in the terms of the
/// rules.
ClassifiedSystem classify(FamilySystem system, NumberUses uses);

constexpr int64_t FewFieldValues = 256;

/// Returns true if views track the field exactly, whatever its class.
inline bool hasFewValues(const Field &field) {
  return field.low && (field.role == Field::Role::Location || *field.high - *field.low < FewFieldValues);
}

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_FIELDCLASSES_H
