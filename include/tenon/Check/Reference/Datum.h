//===- tenon/Check/Reference/Datum.h - Plain values and their types -------===//
//
// These are the values of the reference interpreter (docs/semantics.md, Types and values). A record or an array is a
// tree of its parts, and numbers have any length.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_REFERENCE_DATUM_H
#define TENON_CHECK_REFERENCE_DATUM_H

#include "tenon/Front/Syntax/AstExpr.h"
#include "tenon/Support/Numbers.h"

#include <string>
#include <vector>

namespace tenon::reference {

/// The names and numbers of a label: `phil[0].eat` has `phil`, `0` and `eat`.
using LabelWords = std::vector<std::string>;
using LabelWordsRef = llvm::ArrayRef<std::string>;

LabelWords concatLabels(LabelWordsRef front, LabelWordsRef back);
/// Prints a label as a trace does: `phil.0.eat`.
std::string textOf(LabelWordsRef label);

struct Type {
  enum class Kind { Int, Real, Bool, Bits, Enum, Record, Array };
  Kind kind = Kind::Int;
  /// The least and the greatest value. An Int with bounds is a range type.
  std::optional<std::pair<Integer, Integer>> bounds = {};
  uint32_t size = 0;                             ///< The width of Bits, or the length of an Array.
  std::vector<llvm::StringRef> memberNames = {}; ///< The names in an Enum or a Record.
  std::vector<const Type *> parts = {};          ///< The types of a Record's members, or the element type of an Array.
  /// For a `set<T>`, the type T. The set is an Array with one bool for each value of T, in ascending order.
  const Type *setElementType = nullptr;

  /// The container that a Record or Array represents. A list or sorted set is a Record of its length and an Array. An
  /// intermediate result without a capacity is just an Array of any length (isUnsized()). An option is a Record of a
  /// bool and a value. A union is a Record of its tag and the members of all tags, whose names may repeat.
  enum class Shape { Plain, List, SortedSet, Option, Union };
  Shape shape = Shape::Plain;
  std::vector<std::vector<uint32_t>> partsOfUnionTag =
      {};                          ///< For each tag of a union, the indices of its members in `parts`.
  const Type *indexType = nullptr; ///< The range or enumeration that indexes an Array, if it was declared with one.
  std::vector<Integer> sparseEnumValues = {}; ///< The values of an `enum` whose numbers have gaps. Otherwise empty.
  /// The name of a Record from the built-in library, such as `Semaphore`. Otherwise empty.
  llvm::StringRef libraryTypeName = {};

  bool isSequence() const { return shape == Shape::List || shape == Shape::SortedSet; }
  bool isUnsized() const { return isSequence() && kind == Kind::Array; }
  /// Returns the element type of a container.
  const Type &element() const { return setElementType ? *setElementType : isUnsized() ? part(0) : part(1).part(0); }
  bool isCompound() const { return kind == Kind::Record || kind == Kind::Array; }
  const Type &innermostElement() const { return kind == Kind::Array ? part(0).innermostElement() : *this; }
  size_t partCount() const { return kind == Kind::Array ? size : parts.size(); }
  const Type &part(size_t position) const { return *parts[kind == Kind::Array ? 0 : position]; }
};

const Type &intType();
const Type &realType();
const Type &boolType();

struct Datum {
  enum class Kind : uint8_t {
    Number,    ///< A bool is 0 or 1, and a member of an enumeration is its position.
    Label,     ///< A name that has not been converted to a type yet, or the name of an action.
    Parts,     ///< A record, an array, or the arguments of a call.
    Unset,     ///< The value of a variable without an initializer, until the run first reads it.
    Undefined, ///< The result of a failed computation.
  };
  Kind kind = Kind::Undefined;
  const Type *type = nullptr; ///< Null for a label, and for a value in braces that has not been given a type yet.
  Rational number = {};
  LabelWords label = {};
  std::vector<Datum> parts = {};

  static Datum ofNumber(Rational number, const Type &type) { return {Kind::Number, &type, std::move(number)}; }
  static Datum ofInt(int64_t number) { return ofNumber(Integer(number), intType()); }
  static Datum ofBool(bool value) { return ofNumber(truth(value), boolType()); }
  static Datum ofLabelWords(LabelWords label) { return {Kind::Label, nullptr, {}, std::move(label)}; }
  static Datum ofLabel(llvm::StringRef name) { return ofLabelWords({name.str()}); }
  /// Converts a label to a value, which is a number if the label is numeric.
  static Datum ofNumberOrLabel(LabelWordsRef label);
  static Datum ofParts(std::vector<Datum> parts) { return {Kind::Parts, nullptr, {}, {}, std::move(parts)}; }
  /// Returns a value of this type in which every scalar has the given kind. Numbers are as close to zero as the type
  /// allows.
  static Datum filledWithKind(const Type &type, Kind kind);

  /// Whether the value, or any part of it, has this kind.
  bool containsKind(Kind sought) const;
  /// Returns the value as it appears in a label: `3`, `true`, `ack`, or `3.ack` for a record.
  LabelWords labelWords() const;
  std::string text() const;
  /// Appends the scalars of the value, in source order.
  void appendScalars(std::vector<Datum *> &scalars);
};

/// Converts a value to a type, or returns nullopt if it does not fit. A single value fills all elements of an array.
std::optional<Datum> convert(const Datum &value, const Type &type);

/// Converts a number to a type without checking its bounds. Bits wrap around.
Datum castUnchecked(const Rational &number, const Type &type);

/// Returns the type in which a binary operator combines two operands. Either type may be null. An int takes the type of
/// the other operand, such as bits or real.
const Type *commonType(const Type *left, const Type *right);

/// These functions evaluate an operator. The result is Undefined if an operand is. It is nullopt if the operator fails,
/// as in a division by zero.
Datum apply(ast::UnaryOperator op, const Datum &operand);
std::optional<Datum> apply(ast::BinaryOperator op, const Datum &left, const Datum &right);

} // namespace tenon::reference

#endif // TENON_CHECK_REFERENCE_DATUM_H
