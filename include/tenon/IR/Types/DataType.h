//===- tenon/IR/Types/DataType.h - The types of data ----------------------===//

#ifndef TENON_IR_TYPES_DATATYPE_H
#define TENON_IR_TYPES_DATATYPE_H

#include "tenon/Support/Scalars.h"

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace tenon {

struct Column;

/// The faults that a channel's buffer may have: losing, duplicating or reordering messages.
struct QueueTraits {
  bool loses = false, duplicates = false, reorders = false;
};

/// The type of a variable, a message or an expression. Types are interned for the whole process, so a DataType is one
/// pointer, compares in constant time, and is safe to create and use on any thread.
///
/// A value is a sequence of *scalars*, in source order. A set has one bool (a *flag*) for each value of its member
/// type. A queue has the members `length`, `item` and, if it duplicates, `twice`.
///
/// A list, a sorted set, an option and a union have *variants*. Their first field selects the variant: the length,
/// whether there is a value, or the tag. The variant determines which of the following *slots* are in use. Unused slots
/// hold their least value, so that equal values have equal scalars.
class DataType {
public:
  enum class Kind { Int, Real, Bool, Bits, Range, Enum, Record, Array, Set, Queue, List, SortedSet, Option, Union };
  /// The maximum number of values of T in a `set<T>`, or in an index that ranges over a type T.
  static constexpr int64_t MaxEnumeratedValues = 1 << 16;
  struct Node;

  /// The type `int`.
  DataType();
  static DataType real();
  static DataType boolean();
  static DataType bits(unsigned width);
  static DataType range(const llvm::DynamicAPInt &low, const llvm::DynamicAPInt &high);
  /// Returns the type of a C-style `enum` with these numbers: the range from the least to the greatest. The other
  /// numbers in that range are its *gaps*. As in C, a variable can hold them, but a nondeterministic value or an index
  /// never does.
  static DataType rangeWithGaps(std::vector<llvm::DynamicAPInt> numbers);
  /// Returns the *parametric range* from `low` to N + `offset`, for a symbolic N (Lower/Parametric/ParametricSystem.h).
  /// Its kind is Int, so that no pass relies on its bounds. An array or a set over it has only a placeholder as its
  /// size().
  static DataType parametricRange(int64_t low, int64_t offset);
  /// Returns the range `0..count-1`.
  static DataType zeroBasedRange(uint64_t count);
  static DataType enumeration(llvm::StringRef name, std::vector<std::string> members);
  static DataType record(llvm::StringRef name, std::vector<std::string> members, std::vector<DataType> types);
  static DataType array(DataType element, uint32_t size);
  /// Returns an array with one element for each value of a range or an enumeration.
  static DataType array(DataType element, DataType index);
  /// A list and a sorted set have the fields `length` and `item`. The items of the set are in ascending order.
  static DataType list(DataType element, uint32_t capacity);
  static DataType sortedSet(DataType member, uint32_t capacity);
  /// Returns an option type, which has the fields `some` and `value`.
  static DataType option(DataType value);
  /// Returns a union of records, whose names are the tags. Members with the same name and type share a field.
  static DataType unionOf(llvm::StringRef name, std::vector<DataType> alternatives);
  /// Returns `set<member>`, a bit set with one bool for each value of `member`, which must have fewer than 2^32 values.
  static DataType set(DataType member);
  static DataType queue(DataType message, uint32_t capacity, QueueTraits traits);

  Kind kind() const;
  bool is(Kind wanted) const { return kind() == wanted; }
  bool isScalar() const { return kind() < Kind::Record; }
  bool isArray() const { return is(Kind::Array); }
  bool isSet() const { return is(Kind::Set); }
  bool isEnum() const { return is(Kind::Enum); }
  bool isList() const { return is(Kind::List); }
  bool isSortedSet() const { return is(Kind::SortedSet); }
  bool isOption() const { return is(Kind::Option); }
  bool isUnion() const { return is(Kind::Union); }
  bool isSequence() const { return isList() || isSortedSet(); }
  bool isContainer() const { return isSet() || isSequence(); }
  bool hasVariants() const { return kind() >= Kind::List; }
  bool hasFields() const { return is(Kind::Record) || kind() >= Kind::Queue; }
  /// Returns true if the type is or contains a list, a sorted set, an option or a union, whose values may leave slots
  /// unused.
  bool mayHaveUnusedSlots() const;
  /// Returns true if the type is or contains a C-style `enum` whose numbers are not consecutive.
  bool hasGaps() const;
  /// Returns the greatest capacity of a sorted set within the type, or 0.
  uint32_t maxSortedSetCapacity() const;
  /// Returns true for a scalar or an array of scalars, which are the types that a term can have.
  bool isFlat() const { return innermostElement().isScalar() && (isScalar() || element().isScalar()); }
  /// Returns true for a flat type that is not based on an enumeration.
  bool isNumeric() const { return isFlat() && !innermostElement().isEnum(); }
  /// Returns true if the type, its index or one of its parts is a range that depends on the symbolic N
  /// (parametricRange()).
  bool isParametric() const;
  /// Returns c for the range `low..N+c` with a symbolic N, or nothing for other types. low() is valid for such a range
  /// too.
  std::optional<int64_t> parametricOffset() const;
  /// Returns true for a range or an enumeration. Terms represent both as integers, which have more values.
  bool isRangeOrEnum() const { return is(Kind::Range) || isEnum(); }

  /// Returns the type as written in the source: `int`, `bits[8]`, `0..3`, `int[4]`, `Packet`.
  const std::string &name() const;
  unsigned width() const;
  /// The least and the greatest value of a finite scalar. Both are 0 for other types.
  const llvm::DynamicAPInt &low() const;
  const llvm::DynamicAPInt &high() const;
  /// Returns the numbers of a C-style `enum` with gaps, in ascending order. Empty for other types.
  llvm::ArrayRef<llvm::DynamicAPInt> enumeratorNumbers() const;
  /// The element type and the capacity of an array, a container, a queue or an option. The size of other types is 0.
  DataType element() const;
  uint32_t size() const;
  /// Returns the type with all enclosing arrays removed.
  DataType innermostElement() const { return isArray() ? element().innermostElement() : *this; }
  QueueTraits traits() const;
  /// Returns the index type of an array.
  DataType index() const;
  llvm::ArrayRef<DataType> alternatives() const;
  /// Returns, for each member of a union's alternative `tag`, the number of the union's field that stores that member.
  llvm::ArrayRef<uint32_t> fieldsOfAlternative(uint32_t tag) const;
  /// Returns the number of variants: the tags of a union, the lengths of a list or sorted set, or 2 for an option.
  /// Like slotCount(), it is 0 for other types.
  uint32_t variantCount() const;
  uint32_t slotCount() const { return isSequence() ? size() : hasVariants() ? partCount() - 1 : 0; }
  DataType slot(uint32_t number) const { return isSequence() ? element() : part(number + 1); }
  uint64_t offsetOfSlot(uint32_t slot) const { return isSequence() ? 1 + part(1).offsetOf(slot) : offsetOf(slot + 1); }
  bool variantUsesSlot(uint32_t variant, uint32_t slot) const;
  /// Returns the names of an enumeration's values, or of the fields.
  llvm::ArrayRef<std::string> memberNames() const;
  std::optional<uint32_t> findMember(llvm::StringRef member) const;

  /// Returns the number of parts: the fields of a record, the elements of an array, or the bits of a set.
  uint32_t partCount() const;
  DataType part(uint32_t number) const;
  std::vector<DataType> parts() const;
  /// Returns the position of a part's first scalar among the scalars of the whole value.
  uint64_t offsetOf(uint32_t part) const;
  uint64_t scalarCount() const;
  std::vector<DataType> scalarTypes() const;
  /// Returns the scalars and flat arrays in which a state stores a value of this type.
  llvm::ArrayRef<Column> columns() const;
  /// Returns the index in columns() of a field's first column.
  uint32_t firstColumnOfField(uint32_t field) const;

  bool isFinite() const;
  /// Returns the number of values, or 0 if it is infinite. A sorted set is counted like a list.
  llvm::DynamicAPInt valueCount() const;
  /// Returns true if the type has at most MaxEnumeratedValues values, and valueAt() gives a valid value for every
  /// position, which rules out sorted sets.
  bool isEnumerable() const;
  /// Returns the position of the first value with this variant (a tag or a length), in the order of valueAt().
  llvm::DynamicAPInt firstPositionOfVariant(uint32_t variant) const;
  /// Returns the value at this position in the order of all values, in which the last scalar varies fastest.
  std::vector<Rational> valueAt(llvm::DynamicAPInt position) const;
  /// The inverse of valueAt(). Returns nothing if the value does not fit the type.
  std::optional<llvm::DynamicAPInt> positionOf(llvm::ArrayRef<Rational> value) const;
  bool containsValue(llvm::ArrayRef<Rational> value) const;
  /// Returns the value whose scalars are nearest to zero.
  std::vector<Rational> valueNearestZero() const;
  /// Returns the type used to compute with the values. Ranges become `int`, also inside arrays.
  DataType valueType() const;

  friend bool operator==(DataType, DataType) = default;

private:
  explicit DataType(Node described);

  const Node *node;
};

/// One step on the path to a part of a value: a field, or else an index into an array of this size.
struct PartStep {
  std::string member;
  uint32_t arraySize = 0;
  DataType indexType = {}; ///< The index type of the array.
};

/// A scalar or a flat array of scalars that stores part of a variable in a state. A record has the columns of all its
/// fields. An array of size n has the columns of its element type, each n times as long.
struct Column {
  DataType type;       ///< The type of the column itself: a scalar or an array of scalars.
  DataType sourceType; ///< The source-level type, a scalar or a set, of the part that `pathSteps` lead to.
  std::vector<PartStep> pathSteps;
  bool isInVariant = false; ///< True if the column is inside a list, a sorted set, an option or a union.

  uint32_t length() const { return type.isArray() ? type.size() : 1; }
};

/// Returns, for each column of a type, the positions of its elements among the scalars of a value.
std::vector<std::vector<uint32_t>> scalarsByColumn(DataType type);

/// The constraint that one scalar of a value lies between two numbers.
struct ScalarBounds {
  uint64_t scalarIndex = 0;
  llvm::DynamicAPInt low, high;
};
/// One case in which a value holds a number that its C-style `enum` lacks. The case applies if all of these bounds
/// hold.
using EnumGap = std::vector<ScalarBounds>;

/// Returns all cases in which a value of the type holds a number that its `enum` lacks. Unused slots are ignored.
std::vector<EnumGap> gapsOf(DataType type);
bool liesInGap(llvm::ArrayRef<Rational> value, llvm::ArrayRef<EnumGap> gaps);

inline std::string toString(DataType type) {
  return type.name();
}

/// Returns the sort of the terms that represent a scalar type or an array of scalars.
Sort sortOf(DataType type);

} // namespace tenon

#endif // TENON_IR_TYPES_DATATYPE_H
