//===- FamilySystem.h - A system of any size as guarded assignments -------===//
//
// This is an array-based system, as in Ghilardi and Ranise, "Backward Reachability of Array-based Systems by SMT
// solving", 2010. A *family* is a group of replicated threads, its *members*, and a member's *position* is its index in
// the family. The state consists of *fields*: scalars, and *columns*, which are arrays with an element for each member
// of a family. Control locations are ordinary data.
//
// All terms have scalar values. A scalar field is written as the Variable term with its FieldId, and a column occurs
// only as the array of a Select. Quantifiers and sums over a small fixed range have been unrolled.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSYSTEM_H
#define TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSYSTEM_H

#include "tenon/Lower/Parametric/ParametricSystem.h"

#include "llvm/ADT/BitVector.h"

#include <set>

namespace tenon {

class ListRoom;

using FieldId = VariableId;
using FamilyId = uint32_t;
constexpr FieldId NoField = ~FieldId(0);
constexpr FamilyId NoFamily = ~FamilyId(0);

struct Field {
  enum class Role : uint8_t {
    ParameterN,  ///< The parameter N itself, which is the first field.
    ThreadIndex, ///< A per-thread array that holds each thread's own index. No term mentions it.
    Location,
    Data,
    CounterShare, ///< CounterShare and CounterBase are the ghost fields of a CounterDecomposition.
    CounterBase,
  };
  Role role = Role::Data;
  Sort sort = Sort::integer();                ///< The sort of one element.
  std::optional<int64_t> low = {}, high = {}; ///< Bounds that all elements always respect. Both are set or neither.
  /// The initial value, or null if it is arbitrary. It may mention N and, for a per-thread array,
  /// FamilySystem::elementIndex.
  Term initial = nullptr;

  bool isRelevant =
      true; ///< If false, no guard depends on the field, no rule mentions it, and its family may be unset.

  bool isPerThread = false;
  /// For a per-thread array, element `p + threadIndexOffset` belongs to thread p of `family`. Elements that belong to
  /// no thread are unconstrained.
  FamilyId family = NoFamily;
  int64_t threadIndexOffset = 0;
  std::optional<int64_t> arrayLengthMinusN =
      {}; ///< If the field comes from a ParametricSystem::Array, the length of that array's outer dimension, minus N.

  /// The field with the control location of the thread that owns this field, if any. Views omit this field at the
  /// locations where it is not live.
  FieldId ownerLocationField = NoField;
  llvm::BitVector isLiveAt = {};
  bool isUpdatePostponed = false; ///< True if a thread-local step that changes the field has been merged into the
                                  ///< thread's next step (LocalSteps.h).

  /// The program variable and the element of it that a Data field holds. For a per-thread array, `element` is the index
  /// within one thread's part.
  VariableId variable = 0;
  uint32_t element = 0;
  uint32_t component = 0; ///< The program that a Location field belongs to.
};

/// A group of N + `threadCountMinusN` replicated threads. A family without a name has no threads, and only provides the
/// indices of arrays whose length depends on N.
struct ReplicatedThreadFamily {
  std::string name;
  int64_t firstThreadNumber = 0, threadCountMinusN = 0;
  FieldId threadIndexField = NoField;
};

struct FamilyRule {
  struct Input {
    Sort sort = Sort::integer();
    std::optional<int64_t> low = {}, high = {};
  };
  /// How the control location of one participating thread changes. The rule's guard and updates contain the same
  /// information.
  struct LocationChange {
    FieldId locationField = NoField;
    uint32_t participant = 0; ///< For a replicated thread, its index in `participantFamilies`.
    Location from = 0, to = 0;
  };
  /// An assignment. For a per-thread array, `value` is the new value of the element at FamilySystem::elementIndex.
  struct Update {
    FieldId field = NoField;
    Term value = nullptr;
  };
  /// The family of each replicated thread that takes part in the step. These threads are distinct, and their indices
  /// are the first `inputs`.
  llvm::SmallVector<FamilyId, 2> participantFamilies = {};
  std::vector<Input> inputs = {}; ///< Input i is the variable FirstInput + i.
  std::vector<LocationChange> locationChanges = {};
  Term guard = nullptr;
  std::vector<Update> updates = {}; ///< Simultaneous assignments.
  bool fails = false;               ///< True for a failure rule, whose guard must never hold.
  /// True if the rule fails only because a list would get longer than the state has room for. The other rules omit such
  /// steps.
  bool overflowsList = false;
  llvm::SMRange range = {};
};

/// Ghost fields that record each thread's contribution (its *share*) to a shared counter: the counter always equals
/// `base` plus the shares of all threads. No guard of a step reads the base or a share.
struct CounterDecomposition {
  FieldId counter = NoField, base = NoField;
  std::vector<FieldId> shares = {}; ///< The per-thread arrays that hold the shares, at most one for each thread family.
};

struct FamilySystem {
  static constexpr FieldId SizeField = 0;

  std::string parameterName, name; ///< The source names of N and of the system.
  std::shared_ptr<const ParametricSystem> parametric = {};
  std::vector<ReplicatedThreadFamily> families = {};
  std::vector<Field> fields = {};
  std::vector<FamilyRule> rules = {};
  std::vector<CounterDecomposition> counterDecompositions = {};
  /// The thread-local steps that have been merged into the following step, as (location field, location before,
  /// location after).
  std::set<std::tuple<FieldId, Location, Location>> postponedSteps = {};
  Term elementIndex = nullptr; ///< The index variable that ranges over the elements of a per-thread array.
  Term initially = nullptr;    ///< The initial condition. It mentions only N and fields without an initial value.

  TermContext &terms() const { return *parametric->programs.terms; }
  Term scalar(FieldId field) const { return terms().variable(field, fields[field].sort); }
  /// Returns the term for an element of a per-thread array. The length in the array's sort is meaningless.
  Term element(FieldId column, Term index) const {
    if (fields[column].role == Field::Role::ThreadIndex)
      return index;
    return terms().select(terms().variable(column, Sort::array(fields[column].sort, UINT32_MAX)), index);
  }
  /// Returns the right-hand side of an assignment that leaves the field unchanged.
  Term unchangedValueOf(FieldId field) const {
    return fields[field].isPerThread ? element(field, elementIndex) : scalar(field);
  }
  Term participantThreadIndex(uint32_t mover) const { return terms().variable(FirstInput + mover, Sort::integer()); }
  Term lastThreadIndex(FamilyId family) const {
    return terms().add(scalar(SizeField), terms().integer(families[family].threadCountMinusN - 1));
  }
  FieldId add(Field field) {
    fields.push_back(std::move(field));
    return static_cast<FieldId>(fields.size() - 1);
  }
  FamilyId add(ReplicatedThreadFamily family) {
    auto number = static_cast<FamilyId>(families.size());
    family.threadIndexField = add(Field{.role = Field::Role::ThreadIndex, .isPerThread = true, .family = number});
    families.push_back(std::move(family));
    return number;
  }
};

/// Generalizes the steps of each family's two representative threads to rules for arbitrary threads. Arrays whose
/// length depends on N are not yet assigned to a family; classifyIntegers() does that. Takes time linear in the steps,
/// times the elements of the fixed-size arrays that they use. The state stores only as many elements of a list as
/// `room` allows, and `room` grows until the initial values fit.
std::variant<FamilySystem, ParametricObstacle> familySystemOf(const std::shared_ptr<const ParametricSystem> &parametric,
                                                              ListRoom &room, const Budget &budget);

/// The largest number that the prover computes with, so that sums and small multiples cannot overflow.
constexpr int64_t MaxTrackedMagnitude = int64_t(1) << 36;

inline std::optional<int64_t> toInt64IfTracked(const Rational &number) {
  if (number.denominator != 1 || abs(number.numerator) > MaxTrackedMagnitude)
    return std::nullopt;
  return static_cast<int64_t>(number.numerator);
}

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSYSTEM_H
