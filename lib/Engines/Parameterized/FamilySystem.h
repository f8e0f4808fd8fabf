//===- FamilySystem.h - A system of any size as guarded assignments -------===//
//
// This is an array-based system, as in Ghilardi and Ranise, "Backward Reachability of Array-based Systems by SMT
// solving", 2010. A *family* is a group of replicated threads, its *members*. The state consists of *fields*: scalars,
// and *columns*, which have an element for each member of a family. Control locations are ordinary data.
//
// All terms are scalars. A scalar field is the Variable with its number. A column occurs only as the array of a Select.
// Every remaining binder has non-constant bounds.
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
    Size,     ///< N itself, which is the first field.
    Position, ///< A column whose element p is p. No term mentions it.
    Location,
    Data,
    Share, ///< Share and Base fields belong to a Ledger.
    Base,
  };
  Role role = Role::Data;
  Sort sort = Sort::integer();                ///< The sort of one element.
  std::optional<int64_t> low = {}, high = {}; ///< Bounds that all elements always respect. Both are set or neither.
  /// The initial value, or null if it is arbitrary. It may mention N and, in a column, FamilySystem::elementIndex.
  Term initial = nullptr;

  bool isRelevant =
      true; ///< If false, no guard depends on the field, no rule mentions it, and its family may be unset.

  bool isColumn = false;
  /// Element p + `offset` of a column belongs to the member of `family` at position p. The other elements are
  /// unconstrained.
  FamilyId family = NoFamily;
  int64_t offset = 0;
  std::optional<int64_t> arraySurplus =
      {}; ///< If the column comes from a ParametricSystem::Array, that array's `sizeOffset`.

  /// The location field of the thread that owns this field, if any. Views drop the field wherever it is not live.
  FieldId location = NoField;
  llvm::BitVector isLiveAt = {};
  bool mayBePostponed = false; ///< True if its thread postpones a step that changes the field (LocalSteps.h).

  /// The program variable and element that a Data field stands for. In a column, `element` counts within one member.
  VariableId variable = 0;
  uint32_t element = 0;
  uint32_t component = 0; ///< The program that a Location field belongs to.
};

/// A family of N + `sizeOffset` members. A family without a name has no threads, and only holds array elements.
struct MemberFamily {
  std::string name;
  int64_t firstNumber = 0, sizeOffset = 0;
  FieldId position = NoField;
};

struct FamilyRule {
  struct Input {
    Sort sort = Sort::integer();
    std::optional<int64_t> low = {}, high = {};
  };
  /// The change of location of a thread that takes part in the rule. The guard and the updates express it too.
  struct Start {
    FieldId location = NoField;
    uint32_t mover = 0; ///< An index into `movers`, if the location is a column.
    Location at = 0, to = 0;
  };
  /// An assignment. For a column, `value` is the new value of the element at FamilySystem::elementIndex.
  struct Update {
    FieldId field = NoField;
    Term value = nullptr;
  };
  /// The families of the distinct members that take part in the step. Their positions are the first inputs.
  llvm::SmallVector<FamilyId, 2> movers = {};
  std::vector<Input> inputs = {}; ///< Input i is the variable FirstInput + i.
  std::vector<Start> locationChanges = {};
  Term guard = nullptr;
  std::vector<Update> updates = {}; ///< Simultaneous assignments.
  bool fails = false;               ///< True for a failure rule, whose guard must never hold.
  /// True if the rule fails only because a list would outgrow its fields. The other rules omit such steps.
  bool overflowsList = false;
  llvm::SMRange range = {};
};

/// Ghost fields that attribute a counter to the members: the counter always equals the base plus the shares of all
/// members. No guard of a step reads the base or a share.
struct Ledger {
  FieldId counter = NoField, base = NoField;
  std::vector<FieldId> shares = {}; ///< At most one column for each family.
};

struct FamilySystem {
  static constexpr FieldId SizeField = 0;

  std::string constant, name; ///< The source names of N and of the system.
  std::shared_ptr<const ParametricSystem> parametric = {};
  std::vector<MemberFamily> families = {};
  std::vector<Field> fields = {};
  std::vector<FamilyRule> rules = {};
  std::vector<Ledger> ledgers = {};
  /// The steps that threads postpone, as (location field, location before, location after).
  std::set<std::tuple<FieldId, Location, Location>> postponedSteps = {};
  Term elementIndex = nullptr; ///< The Index term that ranges over the elements of a column.
  Term initially = nullptr;    ///< The initial condition. It mentions only N and fields without an initial value.

  TermContext &terms() const { return *parametric->programs.terms; }
  Term scalar(FieldId field) const { return terms().variable(field, fields[field].sort); }
  /// Returns the term for an element of a column. The length in the column's sort is meaningless.
  Term element(FieldId column, Term index) const {
    if (fields[column].role == Field::Role::Position)
      return index;
    return terms().select(terms().variable(column, Sort::array(fields[column].sort, UINT32_MAX)), index);
  }
  /// Returns the value of an update that changes nothing.
  Term unchanged(FieldId field) const { return fields[field].isColumn ? element(field, elementIndex) : scalar(field); }
  Term moverPosition(uint32_t mover) const { return terms().variable(FirstInput + mover, Sort::integer()); }
  Term lastPosition(FamilyId family) const {
    return terms().add(scalar(SizeField), terms().integer(families[family].sizeOffset - 1));
  }
  FieldId add(Field field) {
    fields.push_back(std::move(field));
    return static_cast<FieldId>(fields.size() - 1);
  }
  FamilyId add(MemberFamily family) {
    auto number = static_cast<FamilyId>(families.size());
    family.position = add(Field{.role = Field::Role::Position, .isColumn = true, .family = number});
    families.push_back(std::move(family));
    return number;
  }
};

/// Generalizes the steps of the representative members to rules for arbitrary members. The columns of arrays have no
/// family yet; see FieldClasses.h. Takes time linear in the steps, times the elements of the fixed-size arrays that
/// they use. Lists get fields only for as many elements as `room` allows, which grows until their initial values fit.
std::variant<FamilySystem, SizeObstacle> familySystemOf(const std::shared_ptr<const ParametricSystem> &parametric,
                                                        ListRoom &room, const Budget &budget);

/// The largest number that the prover computes with, so that sums and small multiples cannot overflow.
constexpr int64_t LargestTracked = int64_t(1) << 36;

inline std::optional<int64_t> trackedNumber(const Rational &number) {
  if (number.denominator != 1 || abs(number.numerator) > LargestTracked)
    return std::nullopt;
  return static_cast<int64_t>(number.numerator);
}

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSYSTEM_H
