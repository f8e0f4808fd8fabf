//===- tenon/IR/Types/DataType.h - The types of data and messages ---------===//

#ifndef TENON_IR_TYPES_DATATYPE_H
#define TENON_IR_TYPES_DATATYPE_H

#include "tenon/Support/Scalars.h"

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tenon {

struct NamedType;

/// The type of a variable, a channel or an expression.
///
/// `int` is mathematical, `real` too; `bits[N]` is unsigned and wraps around modulo 2^N; a range `lo..hi` holds the
/// integers from `low` to `high`, and giving it another goes to ERROR. Values of a range are computed with as `int`, so
/// the type of an expression is never Range.
struct DataType {
  enum class Kind { Int, Real, Bool, Bits, Range, Enum, Record };
  Kind kind = Kind::Int;
  unsigned width = 0;                              ///< Bits: N, at least 1.
  llvm::DynamicAPInt low = llvm::DynamicAPInt(0);  ///< Range
  llvm::DynamicAPInt high = llvm::DynamicAPInt(0); ///< Range, not less than `low`.
  uint32_t size = 0;                               ///< The length of the array, or 0 if the type is not an array.
  std::vector<uint32_t> innerSizes;                ///< The inner dimensions of an array of arrays, the outermost first.
  std::shared_ptr<const NamedType> named;          ///< Enum, whose values are the numbers `low` to `high`; Record

  bool isArray() const { return size != 0; }
  /// Whether it takes more than one plain variable or index to hold it: records, and arrays of arrays.
  bool isCompound() const { return kind == Kind::Record || !innerSizes.empty(); }
  bool hasBounds() const { return kind == Kind::Range || kind == Kind::Enum; }
  /// Whether it is one `set<T>`. That is a record whose only member is an array with a flag for each value of T.
  bool isSet() const;
  DataType arrayOf(uint32_t length) const;
  /// The types of the single values in one of this type, in the order in which they are written.
  std::vector<DataType> scalars() const;
  /// A single value of an array.
  DataType element() const;
  /// The type that values of this type are computed with: `int` for a range.
  DataType valueType() const;
  /// Whether there are finitely many values: bool, bits, ranges, and arrays of these.
  bool isFinite() const { return kind == Kind::Bool || kind == Kind::Bits || hasBounds(); }
  friend bool operator==(const DataType &, const DataType &);
};

/// A set that is used as an enumeration, a `struct`, a `set<T>`, or the queue of a shared channel.
struct NamedType {
  std::string name;
  std::vector<std::string> members;
  std::vector<DataType> types;        ///< Of the members of a record.
  std::optional<DataType> setOf = {}; ///< The T of `set<T>`.
  bool isQueue = false;               ///< Its members are `length`, `item` and perhaps `twice`.

  std::optional<uint32_t> find(llvm::StringRef member) const;
};

/// What the source calls the elements of a plain variable, which may be one member of an array of records.
struct WrittenVariable {
  /// A member, or else an index into an array of this size.
  struct Step {
    std::string member;
    uint32_t size = 0;
  };
  std::string root;
  std::vector<Step> steps = {}; ///< They lead to one value, or to one set.
  bool isMutex = false;
};

/// The parameters and result of an operation, or the type of a channel that carries more than numbers. Such a message
/// passes as a row of single values: those of the parameters, then those of the result.
struct MessageType {
  bool isOperation = false;
  std::vector<DataType> parameters; ///< A channel has one.
  std::optional<DataType> result;
  std::vector<DataType> scalars;
  size_t argumentScalars = 0; ///< How many of them belong to the parameters.

  MessageType(bool isOperation, std::vector<DataType> parameters, std::optional<DataType> result);
  friend bool operator==(const MessageType &, const MessageType &) = default;
};

/// Tells whether a message was computed in full, or where that failed.
enum class Delivery : uint8_t {
  Whole,
  Undefined, ///< The writer or caller fails before it has its values.
  Failed,    ///< The operation fails before it has its result.
};

/// What a label has in place of the values that were not computed: `undefined` or `failed`. If an enumeration has such
/// a member at that place of the message, the name gets underscores in front. `message` is null for numbers.
std::string failureName(const MessageType *message, Delivery delivery);

/// As the source writes it: `int`, `bits[8]`, `0..3`, `int[4]`.
std::string toString(const DataType &type);

/// The sort of the values of a type that is no record.
Sort sortOf(const DataType &type);

/// As the source writes a value of the type: `3`, `true`, `1.25`; `1.0/3` where there is no finite decimal.
std::string toString(const Rational &value, const DataType &type);

/// As the source writes the value that has these single values, which are taken off the front: `{3, {ack, nack}}`.
std::string takeText(const DataType &type, llvm::ArrayRef<Rational> &scalars);

/// How many values a type of single values has, if it is finite.
llvm::DynamicAPInt valueCountOf(const DataType &scalar);

/// The single values of the member that a flag of a set stands for. The last of them varies fastest.
std::vector<Rational> memberAt(const NamedType &set, uint32_t flag);

/// The members of a set with these flags, as the source writes them.
std::vector<std::string> memberTexts(const NamedType &set, llvm::ArrayRef<Rational> flags);

} // namespace tenon

#endif // TENON_IR_TYPES_DATATYPE_H
