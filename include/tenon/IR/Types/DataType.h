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
class DataType {
public:
  enum class Kind { Int, Real, Bool, Bits, Range, Enum, Record, Array, Set, Queue };
  struct Node;

  /// The type `int`.
  DataType();
  static DataType real();
  static DataType boolean();
  static DataType bits(unsigned width);
  static DataType range(const llvm::DynamicAPInt &low, const llvm::DynamicAPInt &high);
  /// The range `0..count-1`.
  static DataType positions(uint64_t count);
  static DataType enumeration(llvm::StringRef name, std::vector<std::string> members);
  static DataType record(llvm::StringRef name, std::vector<std::string> members, std::vector<DataType> types);
  static DataType array(DataType element, uint32_t size);
  /// The type of the members must have fewer than 2^32 values.
  static DataType set(DataType member);
  static DataType queue(DataType message, uint32_t capacity, QueueTraits traits);

  Kind kind() const;
  bool is(Kind wanted) const { return kind() == wanted; }
  bool isScalar() const { return kind() < Kind::Record; }
  bool isArray() const { return is(Kind::Array); }
  bool isSet() const { return is(Kind::Set); }
  bool isEnum() const { return is(Kind::Enum); }
  bool hasFields() const { return is(Kind::Record) || is(Kind::Queue); }
  /// Whether a term can have it: a scalar, or an array of scalars.
  bool isFlat() const { return innermost().isScalar() && (isScalar() || element().isScalar()); }
  /// Whether it is flat, and its values have no names.
  bool isNumeric() const { return isFlat() && !innermost().isEnum(); }
  /// Whether it is a scalar that has fewer values than its sort.
  bool hasBounds() const { return is(Kind::Range) || isEnum(); }

  /// As the source writes it: `int`, `bits[8]`, `0..3`, `int[4]`, `Packet`.
  const std::string &name() const;
  unsigned width() const;
  /// The least and the greatest number of a finite scalar. Both are 0 for other types.
  const llvm::DynamicAPInt &low() const;
  const llvm::DynamicAPInt &high() const;
  /// What an array, a set or a queue holds, and how many of these it can hold. The size of other types is 0.
  DataType element() const;
  uint32_t size() const;
  /// The type without the arrays around it.
  DataType innermost() const { return isArray() ? element().innermost() : *this; }
  QueueTraits traits() const;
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
  /// How many values it has, or 0 if they are infinitely many.
  llvm::DynamicAPInt valueCount() const;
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
};

/// A scalar or a row of scalars in a state. A record has the columns of all its fields. An array has those of its
/// element, each so many times as long.
struct Column {
  DataType type; ///< It is flat.
  DataType item; ///< The scalar or the set that the steps lead to.
  std::vector<PartStep> steps;

  uint32_t length() const { return type.isArray() ? type.size() : 1; }
};

/// For each column of a type, the positions of its elements among the scalars of a value.
std::vector<std::vector<uint32_t>> scalarsByColumn(DataType type);

inline std::string toString(DataType type) {
  return type.name();
}

/// The sort of a flat type.
Sort sortOf(DataType type);

} // namespace tenon

#endif // TENON_IR_TYPES_DATATYPE_H
