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

/// What a buffer may do with its messages.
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
  /// The maximum number of values in a set of flags, or of an index over a type.
  static constexpr int64_t MaxEnumerated = 1 << 16;
  struct Node;

  /// The type `int`.
  DataType();
  static DataType real();
  static DataType boolean();
  static DataType bits(unsigned width);
  static DataType range(const llvm::DynamicAPInt &low, const llvm::DynamicAPInt &high);
  /// Returns the range from the least to the greatest number of an `enum`. Numbers in between that are not members are
  /// its *gaps*. As in C, a variable can hold them, but an arbitrary value or an index never does.
  static DataType rangeWithGaps(std::vector<llvm::DynamicAPInt> numbers);
  /// Returns the *parametric range* from `low` to N + `offset`, for a symbolic N (Lower/Parametric/ParametricSystem.h).
  /// Its kind is Int, so nothing relies on its bounds. The size() of an array or a set over it is meaningless.
  static DataType parametricRange(int64_t low, int64_t offset);
  /// Returns the range `0..count-1`.
  static DataType positions(uint64_t count);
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
  /// Returns a set of flags. The member type must have fewer than 2^32 values.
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
  /// Returns true if the type or one of its parts has variants, and so may have unused slots.
  bool mayHaveUnusedSlots() const;
  /// Returns true if the type is or contains a range with gaps.
  bool hasGaps() const;
  /// Returns the greatest capacity of a sorted set within the type, or 0.
  uint32_t sortedCapacity() const;
  /// Returns true for a scalar or an array of scalars, which are the types that a term can have.
  bool isFlat() const { return innermost().isScalar() && (isScalar() || element().isScalar()); }
  /// Returns true for a flat type that is not based on an enumeration.
  bool isNumeric() const { return isFlat() && !innermost().isEnum(); }
  /// Returns true if the type, its index or one of its parts is a parametricRange().
  bool isParametric() const;
  /// Returns the offset of a parametricRange(), or nothing for other types. low() is also valid for such a range.
  std::optional<int64_t> parametricOffset() const;
  /// Returns true for a range or an enumeration, which has fewer values than the integer sort that represents it.
  bool isRangeOrEnum() const { return is(Kind::Range) || isEnum(); }

  /// Returns the type as written in the source: `int`, `bits[8]`, `0..3`, `int[4]`, `Packet`.
  const std::string &name() const;
  unsigned width() const;
  /// The least and the greatest value of a finite scalar. Both are 0 for other types.
  const llvm::DynamicAPInt &low() const;
  const llvm::DynamicAPInt &high() const;
  /// Returns the members of a range with gaps, in ascending order. Empty for other types.
  llvm::ArrayRef<llvm::DynamicAPInt> numbers() const;
  /// The element type and the capacity of an array, a container, a queue or an option. The size of other types is 0.
  DataType element() const;
  uint32_t size() const;
  /// Returns the type with all enclosing arrays removed.
  DataType innermost() const { return isArray() ? element().innermost() : *this; }
  QueueTraits traits() const;
  /// Returns the index type of an array.
  DataType index() const;
  llvm::ArrayRef<DataType> alternatives() const;
  /// Returns, for each member of one alternative, the field of the union that stores it.
  llvm::ArrayRef<uint32_t> fieldsOf(uint32_t tag) const;
  /// variantCount() and slotCount() are 0 for a type without variants.
  uint32_t variantCount() const;
  uint32_t slotCount() const { return isSequence() ? size() : hasVariants() ? partCount() - 1 : 0; }
  DataType slot(uint32_t number) const { return isSequence() ? element() : part(number + 1); }
  uint64_t offsetOfSlot(uint32_t slot) const { return isSequence() ? 1 + part(1).offsetOf(slot) : offsetOf(slot + 1); }
  bool hasSlot(uint32_t variant, uint32_t slot) const;
  /// Returns the names of an enumeration's values, or of the fields.
  llvm::ArrayRef<std::string> members() const;
  std::optional<uint32_t> find(llvm::StringRef member) const;

  /// The parts are the fields, the elements of an array, or the flags of a set.
  uint32_t partCount() const;
  DataType part(uint32_t number) const;
  std::vector<DataType> parts() const;
  /// Returns the position of the first scalar of a part.
  uint64_t offsetOf(uint32_t part) const;
  uint64_t scalarCount() const;
  std::vector<DataType> scalars() const;
  /// Returns the layout of a value in a state.
  llvm::ArrayRef<Column> columns() const;
  /// Returns the position of the first column of a field.
  uint32_t columnOf(uint32_t field) const;

  bool isFinite() const;
  /// Returns the number of values, or 0 if it is infinite. A sorted set is counted like a list.
  llvm::DynamicAPInt valueCount() const;
  /// Returns true if the type has at most MaxEnumerated values, and every position denotes a valid one.
  bool isEnumerable() const;
  /// Returns the position of a variant's first value, which is the number of values in the earlier variants.
  llvm::DynamicAPInt firstOfVariant(uint32_t variant) const;
  /// Returns the value at this position in the order of all values, in which the last scalar varies fastest.
  std::vector<Rational> valueAt(llvm::DynamicAPInt position) const;
  /// The inverse of valueAt(). Returns nothing if the value does not fit the type.
  std::optional<llvm::DynamicAPInt> positionOf(llvm::ArrayRef<Rational> value) const;
  bool holds(llvm::ArrayRef<Rational> value) const;
  /// Returns the value whose scalars are nearest to zero.
  std::vector<Rational> leastValue() const;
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
  uint32_t size = 0;
  DataType index = {}; ///< The index type of the array.
};

/// A scalar or a flat array of scalars in a state. A record has the columns of all its fields. An array of size n has
/// the columns of its element type, each n times as long.
struct Column {
  DataType type; ///< Always a flat type.
  DataType item; ///< The scalar or set that `steps` lead to.
  std::vector<PartStep> steps;
  bool isInVariant = false; ///< True if `steps` pass through a type with variants.

  uint32_t length() const { return type.isArray() ? type.size() : 1; }
};

/// Returns, for each column of a type, the positions of its elements among the scalars of a value.
std::vector<std::vector<uint32_t>> scalarsByColumn(DataType type);

/// The constraint that one scalar of a value lies between two numbers.
struct ScalarBounds {
  uint64_t scalar = 0;
  llvm::DynamicAPInt low, high;
};
/// A value lies in the gap if all of these bounds hold.
using Gap = std::vector<ScalarBounds>;

/// Returns all cases in which a value of the type holds a number that its `enum` lacks. Unused slots are ignored.
std::vector<Gap> gapsOf(DataType type);
bool liesInGap(llvm::ArrayRef<Rational> value, llvm::ArrayRef<Gap> gaps);

inline std::string toString(DataType type) {
  return type.name();
}

/// Returns the term sort of a flat type.
Sort sortOf(DataType type);

} // namespace tenon

#endif // TENON_IR_TYPES_DATATYPE_H
