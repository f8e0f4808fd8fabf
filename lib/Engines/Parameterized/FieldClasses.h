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
  std::vector<FamilyId> families = {}; ///< Their positions are in it.
  /// What its uses tell apart, for a field whose origin is 0. The second is for the distance from N.
  NumberWindow nearZero = {}, nearSize = {};
  int64_t stride = 0; ///< The most that an assignment adds or takes away.
  int64_t reach = 0;  ///< The greatest distance at which two of its numbers are compared.
  bool isComputed = false;
  bool hasCounter = false;
  bool isShared = false; ///< It has a field that belongs to no member's threads.
};

struct FieldUse {
  uint32_t numberClass = 0;
  int64_t origin = 0; ///< Two identities name the same position if they are as far apart as their origins.
  NumberWindow nearZero = {}, nearSize = {}; ///< They have the constants that are assigned to it.
  bool isLimit = true;                       ///< It only gets constants, and others are only ordered against it.
  bool isCounter = false;                    ///< Members add to it.
  FamilyId indexes = NoFamily;               ///< It is an index into a column of this family.
};

struct ClassifiedSystem {
  FamilySystem system;
  std::vector<NumberClass> classes = {};
  std::vector<FieldUse> uses = {};                     ///< By field.
  std::set<std::pair<FieldId, FieldId>> compared = {}; ///< Fields that one comparison has, the lesser first.

  const NumberClass &classOf(FieldId field) const { return classes[uses[field].numberClass]; }
};

/// Finds the classes, and gives each column of an array its family. The time is about linear in the terms of the rules.
ClassifiedSystem classify(FamilySystem system, NumberUses uses);

constexpr int64_t FewFieldValues = 256;

/// Whether views keep each value of a field, whatever its class is.
inline bool hasFewValues(const Field &field) {
  return field.low && (field.role == Field::Role::Location || *field.high - *field.low < FewFieldValues);
}

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_FIELDCLASSES_H
