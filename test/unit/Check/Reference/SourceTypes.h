//===- SourceTypes.h - The types of a generated model ---------------------===//

#ifndef TENON_TEST_UNIT_REFERENCE_SOURCETYPES_H
#define TENON_TEST_UNIT_REFERENCE_SOURCETYPES_H

#include "SourceChoices.h"

namespace tenon::test::source {

struct Type {
  enum class Kind { Bool, Range, Int, Real, Bits, Enum, Record, Array };

  Kind kind = Kind::Bool;
  /// An array has the name of its innermost elements.
  std::string name = "bool";
  /// These bound the values of a number, or the indices of an array. An `int` is only given values between them.
  int low = 0, high = 1;
  /// A record has the types of its members here, and an array has that of its elements.
  std::vector<Type> parts = {};
  std::vector<std::string> members = {};

  static Type range(int low, int high);
  static Type integer();
  static Type arrayOf(const Type &element, int size);

  bool isNumber() const { return kind == Kind::Range || kind == Kind::Int; }
  bool isArray() const { return kind == Kind::Array; }
  bool isFinite() const;
  /// The number of values, if the type is finite.
  int valueCount() const;
  /// The sizes of an array in brackets, and nothing for other types.
  std::string sizes() const;
  std::string declaring(const std::string &variable) const { return name + " " + variable + sizes(); }
  bool operator==(const Type &other) const { return name == other.name && sizes() == other.sizes(); }
};

using TypeTest = llvm::function_ref<bool(const Type &)>;

/// Whether the type or some part of it passes the test.
bool contains(const Type &type, TypeTest test);

/// A model has only a few types, so that its variables, parameters and channels often fit each other.
class Palette {
public:
  explicit Palette(Choices &choices);

  /// A type that passes the test, or `bool` if there is none.
  Type pick(TypeTest test);
  Type any();
  /// It is `bool` if the model has none.
  Type enumeration();
  /// A finite type with so few values that a variable can start with all of them.
  Type small();
  /// A constant of the type, which is often at an end of its range.
  std::string literal(const Type &type);
  /// A constant that may also be one element for a whole array.
  std::string initializer(const Type &type);
  const std::string &definitions() const { return text; }

private:
  void addScalars();
  void addRecord();
  void addArrays();

  Choices &choices;
  std::vector<Type> types;
  std::string text;
};

} // namespace tenon::test::source

#endif // TENON_TEST_UNIT_REFERENCE_SOURCETYPES_H
