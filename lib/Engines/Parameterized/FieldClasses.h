//===- FieldClasses.h - Thread IDs, counters and other integers -----------===//
//
// Integers that are assigned to each other or compared with each other form a *class*. If a class contains a thread's
// own index, all its integers are treated as thread IDs, and an array that they index has an element for each thread.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_FIELDCLASSES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_FIELDCLASSES_H

#include "NumberUses.h"

#include "tenon/Support/Tuning.h"

#include <set>

namespace tenon {

struct NumberClass {
  std::vector<FamilyId> families = {}; ///< The thread families whose thread indices belong to this class of integers.
  /// The ranges of values, around zero and around N, that the uses of these integers distinguish. For a particular
  /// field, they must be shifted by its FieldUse::offsetInClass.
  NumberWindow windowNearZero = {}, windowNearN = {};
  int64_t maxIncrement = 0; ///< The largest amount that an assignment adds or subtracts.
  int64_t maxComparedDistance =
      0; ///< The greatest constant c in a comparison such as `x == y + c` between two integers of the class.
  bool hasNonlinearUse = false;
  bool hasCounter = false;
  bool isShared = false; ///< True if the class has a field that is not a local variable of a replicated thread.
};

struct FieldUse {
  uint32_t numberClass = 0;
  /// The field's offset within its class. Two thread IDs denote the same thread if they differ by as much as their
  /// offsets. For example, IDs that count from 1 have an offset one greater than IDs that count from 0.
  int64_t offsetInClass = 0;
  NumberWindow windowNearZero = {},
               windowNearN =
                   {}; ///< The ranges, around zero and around N, that cover the constants assigned to the field.
  bool isComparisonBound =
      true; ///< True if the field is only assigned constants, and is compared with other integers only by `<` or `<=`.
  bool isCounter = false; ///< True if replicated threads add to the field or subtract from it.
  FamilyId indexedFamily =
      NoFamily; ///< If the field is used as an index into a per-thread array, the thread family of that array.
};

struct ClassifiedSystem {
  FamilySystem system;
  std::vector<NumberClass> numberClasses = {};
  std::vector<FieldUse> fieldUses = {}; ///< Indexed by field.
  /// The pairs of fields that occur in one comparison, the lower ID first.
  std::set<std::pair<FieldId, FieldId>> comparedFields = {};

  const NumberClass &classOf(FieldId field) const { return numberClasses[fieldUses[field].numberClass]; }
};

/// Groups the system's integers into NumberClass objects, and assigns a thread family to each array whose length
/// depends on N. Takes time about linear in the terms of the rules.
ClassifiedSystem classifyIntegers(FamilySystem system, NumberUses uses);

/// Returns true if the field is a control location or has a small range, so that views record its exact value.
inline bool hasFewValues(const Field &field) {
  return field.low &&
         (field.role == Field::Role::Location || *field.high - *field.low < tuning::MaxExactViewFieldValues);
}

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_FIELDCLASSES_H
