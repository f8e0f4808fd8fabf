//===- FamilySystem.h - A system of any size as guarded assignments -------===//
//
// This is an array-based system, as in Ghilardi and Ranise, "Backward Reachability of Array-based Systems by SMT
// solving", 2010. Its state has scalars and *columns*, which have an element for each member of a family. Locations are
// data like any other.
//
// All terms are scalars. A field that is no column is the Variable with its number. A column occurs only as the array
// of a Select. Each binder that is left has bounds that are not fixed.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSYSTEM_H
#define TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSYSTEM_H

#include "tenon/Lower/OpenSystem.h"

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
    Size,     ///< It is N, and the first field.
    Position, ///< This column has p at the position p. No term mentions it.
    Location,
    Data,
    Share, ///< This and the next belong to a Ledger.
    Base,
  };
  Role role = Role::Data;
  Sort sort = Sort::integer();                ///< Of one element.
  std::optional<int64_t> low = {}, high = {}; ///< All elements are always within these. Both are set or neither.
  /// It may mention N, and FamilySystem::each in a column. If it is null, the field starts with any value.
  Term initial = nullptr;

  bool matters = true; ///< Otherwise no guard depends on it, no rule mentions it, and it may lack its family.

  bool isColumn = false;
  /// The element p + `offset` of a column belongs to the member at position p. Nothing is known of the other elements.
  FamilyId family = NoFamily;
  int64_t offset = 0;
  std::optional<int64_t> arraySurplus = {}; ///< A column that stems from an OpenSystem::Array has the surplus of that.

  /// If it belongs to a thread, this is the location of that. Views forget the field wherever it is not live.
  FieldId location = NoField;
  llvm::BitVector isLiveAt = {};
  bool mayLag = false; ///< Its thread puts off a step that changes it (LocalSteps.h).

  /// Data is this element of a variable of the programs. In a column, it counts among the elements of one member.
  VariableId variable = 0;
  uint32_t element = 0;
  uint32_t component = 0; ///< A Location is that of this program.
};

/// It has N + `surplus` members. One without a name has no threads, and only holds the elements of arrays.
struct MemberFamily {
  std::string name;
  int64_t firstNumber = 0, surplus = 0;
  FieldId position = NoField;
};

struct FamilyRule {
  struct Input {
    Sort sort = Sort::integer();
    std::optional<int64_t> low = {}, high = {};
  };
  /// A thread that takes part goes from one location to another. The guard and the updates say so too.
  struct Start {
    FieldId location = NoField;
    uint32_t mover = 0; ///< It counts only if the location is a column.
    Location at = 0, to = 0;
  };
  /// The value for a column is that of its element FamilySystem::each.
  struct Update {
    FieldId field = NoField;
    Term value = nullptr;
  };
  /// The first inputs are the positions of so many different members, which have these families.
  llvm::SmallVector<FamilyId, 2> movers = {};
  std::vector<Input> inputs = {}; ///< Input i is the variable FirstInput + i.
  std::vector<Start> starts = {};
  Term guard = nullptr;
  std::vector<Update> updates = {}; ///< They happen at once.
  bool fails = false;               ///< The goal is that its guard never holds.
  /// It fails only because a list would get too long for its fields. The other rules leave such steps out.
  bool outgrowsRoom = false;
  llvm::SMRange range = {};
};

/// The counter always equals the base plus the shares of all members. No guard of a step reads the base or a share.
struct Ledger {
  FieldId counter = NoField, base = NoField;
  std::vector<FieldId> shares = {}; ///< There is at most one for each family.
};

struct FamilySystem {
  static constexpr FieldId SizeField = 0;

  std::string constant, name; ///< What the source calls N and the system.
  std::shared_ptr<const OpenSystem> open = {};
  std::vector<MemberFamily> families = {};
  std::vector<Field> fields = {};
  std::vector<FamilyRule> rules = {};
  std::vector<Ledger> ledgers = {};
  /// The steps that threads put off, each with the field of the location, and its values before and after.
  std::set<std::tuple<FieldId, Location, Location>> lags = {};
  Term each = nullptr;      ///< It is an Index.
  Term initially = nullptr; ///< It holds at the start, and mentions only N and fields without an initial value.

  TermContext &terms() const { return *open->programs.terms; }
  Term scalar(FieldId field) const { return terms().variable(field, fields[field].sort); }
  /// The length in the sort of a column means nothing.
  Term element(FieldId column, Term index) const {
    if (fields[column].role == Field::Role::Position)
      return index;
    return terms().select(terms().variable(column, Sort::array(fields[column].sort, UINT32_MAX)), index);
  }
  /// The value of an update that changes nothing.
  Term unchanged(FieldId field) const { return fields[field].isColumn ? element(field, each) : scalar(field); }
  Term moverPosition(uint32_t mover) const { return terms().variable(FirstInput + mover, Sort::integer()); }
  Term lastPosition(FamilyId family) const {
    return terms().add(scalar(SizeField), terms().integer(families[family].surplus - 1));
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

/// Takes the steps of the representatives as rules for any members. The columns of arrays have no family yet; see
/// FieldClasses.h. The time is linear in the steps, times the elements of the fixed arrays that they use.
/// Lists have fields only for the places of `room`, which grows until their initial values fit.
std::variant<FamilySystem, SizeObstacle> familySystemOf(const std::shared_ptr<const OpenSystem> &open, ListRoom &room,
                                                        const Budget &budget);

/// Numbers beyond this are not computed with, so that sums and small multiples cannot overflow.
constexpr int64_t LargestTracked = int64_t(1) << 36;

inline std::optional<int64_t> trackedNumber(const Rational &number) {
  if (number.denominator != 1 || abs(number.numerator) > LargestTracked)
    return std::nullopt;
  return static_cast<int64_t>(number.numerator);
}

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSYSTEM_H
