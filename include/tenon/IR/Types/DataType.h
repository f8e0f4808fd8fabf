//===- tenon/IR/Types/DataType.h - The tree of types ----------------------===//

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

/// The type of a variable, a message or an expression. Types are interned for the whole process, so this is one
/// pointer, comparing takes constant time, and all threads can make and use them.
///
/// A value is a row of *scalars*, in the order in which the source writes them. A set has a bool for each value of its
/// members' type. A queue has the members `length`, `item` and, if it duplicates, `twice`.
///
/// A list, a sorted set, an option and a union have *variants*. Their first field is the number of the variant: the
/// length, whether there is a value, or the tag. It says which of the *slots* behind it are in use. The others have
/// their least value, so that equal values have equal scalars.
class DataType {
public:
  enum class Kind { Int, Real, Bool, Bits, Range, Enum, Record, Array, Set, Queue, List, SortedSet, Option, Union };
  /// A set of flags, and an index over a type, can have so many values.
  static constexpr int64_t MaxEnumerated = 1 << 16;
  struct Node;

  /// The type `int`.
  DataType();
  static DataType real();
  static DataType boolean();
  static DataType bits(unsigned width);
  static DataType range(const llvm::DynamicAPInt &low, const llvm::DynamicAPInt &high);
  /// The range from the least to the greatest of the numbers of an `enum`. Those between them that are no members are
  /// its *gaps*. As in C, a variable can hold them, but no arbitrary value and no index lies in one.
  static DataType numbered(std::vector<llvm::DynamicAPInt> numbers);
  /// The range from `low` to N + `offset`, for a constant N that stays a symbol (Lower/OpenSystem.h). Its kind is Int,
  /// so nothing relies on its bounds. An array or a set over it has a size() that means nothing.
  static DataType openRange(int64_t low, int64_t offset);
  /// The range `0..count-1`.
  static DataType positions(uint64_t count);
  static DataType enumeration(llvm::StringRef name, std::vector<std::string> members);
  static DataType record(llvm::StringRef name, std::vector<std::string> members, std::vector<DataType> types);
  static DataType array(DataType element, uint32_t size);
  /// An array with an element for each value of a range or an enumeration.
  static DataType array(DataType element, DataType index);
  /// These two have the fields `length` and `item`. The items of the set ascend.
  static DataType list(DataType element, uint32_t capacity);
  static DataType sortedSet(DataType member, uint32_t capacity);
  /// It has the fields `some` and `value`.
  static DataType option(DataType value);
  /// The alternatives are records, whose names are the tags. Their members of one name and type share a field.
  static DataType unionOf(llvm::StringRef name, std::vector<DataType> alternatives);
  /// The type of the members must have fewer than 2^32 values.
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
  /// Whether it or a part of it has variants.
  bool isPadded() const;
  /// Whether it, or what it holds, is a range with gaps.
  bool hasGaps() const;
  /// The greatest capacity of a sorted set within it, or 0.
  uint32_t sortedCapacity() const;
  /// Whether a term can have it: a scalar, or an array of scalars.
  bool isFlat() const { return innermost().isScalar() && (isScalar() || element().isScalar()); }
  /// Whether it is flat, and its values have no names.
  bool isNumeric() const { return isFlat() && !innermost().isEnum(); }
  /// Whether it, its index or a part of it is an openRange().
  bool isOpen() const;
  /// The offset of an openRange(), which also has its low(). Other types have none.
  std::optional<int64_t> openOffset() const;
  /// Whether it is a scalar that has fewer values than its sort.
  bool hasBounds() const { return is(Kind::Range) || isEnum(); }

  /// As the source writes it: `int`, `bits[8]`, `0..3`, `int[4]`, `Packet`.
  const std::string &name() const;
  unsigned width() const;
  /// The least and the greatest number of a finite scalar. Both are 0 for other types.
  const llvm::DynamicAPInt &low() const;
  const llvm::DynamicAPInt &high() const;
  /// The members of a range with gaps, in ascending order. Other types have none.
  llvm::ArrayRef<llvm::DynamicAPInt> numbers() const;
  /// What an array, a container, a queue or an option holds, and how many of these it can hold. The size of other types
  /// is 0.
  DataType element() const;
  uint32_t size() const;
  /// The type without the arrays around it.
  DataType innermost() const { return isArray() ? element().innermost() : *this; }
  QueueTraits traits() const;
  /// The values by which the source names the elements of an array.
  DataType index() const;
  llvm::ArrayRef<DataType> alternatives() const;
  /// The field of a union for each member of one alternative.
  llvm::ArrayRef<uint32_t> fieldsOf(uint32_t tag) const;
  /// The two counts are 0 for a type without variants.
  uint32_t variantCount() const;
  uint32_t slotCount() const { return isSequence() ? size() : hasVariants() ? partCount() - 1 : 0; }
  DataType slot(uint32_t number) const { return isSequence() ? element() : part(number + 1); }
  uint64_t offsetOfSlot(uint32_t slot) const { return isSequence() ? 1 + part(1).offsetOf(slot) : offsetOf(slot + 1); }
  bool hasSlot(uint32_t variant, uint32_t slot) const;
  /// The names of the values of an enumeration, or of the fields.
  llvm::ArrayRef<std::string> members() const;
  std::optional<uint32_t> find(llvm::StringRef member) const;

  /// The parts are the fields, the elements of an array, or the flags of a set.
  uint32_t partCount() const;
  DataType part(uint32_t number) const;
  std::vector<DataType> parts() const;
  /// The position of the first scalar of a part.
  uint64_t offsetOf(uint32_t part) const;
  uint64_t scalarCount() const;
  std::vector<DataType> scalars() const;
  /// How a value is laid out in a state.
  llvm::ArrayRef<Column> columns() const;
  /// The position of the first column of a field.
  uint32_t columnOf(uint32_t field) const;

  bool isFinite() const;
  /// How many values it has, or 0 if they are infinitely many. A sorted set counts like a list.
  llvm::DynamicAPInt valueCount() const;
  /// Whether it has at most MaxEnumerated values, and each position is that of one.
  bool isEnumerable() const;
  /// How many values the earlier variants have.
  llvm::DynamicAPInt firstOfVariant(uint32_t variant) const;
  /// The value with this position among all, of which the last scalar varies fastest.
  std::vector<Rational> valueAt(llvm::DynamicAPInt position) const;
  /// The reverse of valueAt(). There is no position if the value does not fit.
  std::optional<llvm::DynamicAPInt> positionOf(llvm::ArrayRef<Rational> value) const;
  bool holds(llvm::ArrayRef<Rational> value) const;
  /// The value whose scalars are nearest to zero.
  std::vector<Rational> leastValue() const;
  /// The type that its values are computed with, which is `int` for a range, also in an array.
  DataType valueType() const;

  friend bool operator==(DataType, DataType) = default;

private:
  explicit DataType(Node described);

  const Node *node;
};

/// A field, or else an index into an array of this size.
struct PartStep {
  std::string member;
  uint32_t size = 0;
  DataType index = {}; ///< As DataType::index().
};

/// A scalar or a row of scalars in a state. A record has the columns of all its fields. An array has those of its
/// element, each so many times as long.
struct Column {
  DataType type; ///< It is flat.
  DataType item; ///< The scalar or the set that the steps lead to.
  std::vector<PartStep> steps;
  bool isInVariant = false; ///< The steps lead through a type with variants.

  uint32_t length() const { return type.isArray() ? type.size() : 1; }
};

/// For each column of a type, the positions of its elements among the scalars of a value.
std::vector<std::vector<uint32_t>> scalarsByColumn(DataType type);

/// One scalar of a value lies between two numbers.
struct ScalarBounds {
  uint64_t scalar = 0;
  llvm::DynamicAPInt low, high;
};
/// A value lies in the gap if all of these bounds hold.
using Gap = std::vector<ScalarBounds>;

/// All ways in which a value of the type can hold a number that its `enum` lacks. Unused slots do not count.
std::vector<Gap> gapsOf(DataType type);
bool liesInGap(llvm::ArrayRef<Rational> value, llvm::ArrayRef<Gap> gaps);

inline std::string toString(DataType type) {
  return type.name();
}

/// The sort of a flat type.
Sort sortOf(DataType type);

} // namespace tenon

#endif // TENON_IR_TYPES_DATATYPE_H
