//===- tenon/Repair/Edits/Holes.h - What a filling can be made of ---------===//

#ifndef TENON_REPAIR_EDITS_HOLES_H
#define TENON_REPAIR_EDITS_HOLES_H

#include "tenon/Front/Sema/Meanings.h"
#include "tenon/Front/Sema/Sema.h"

namespace tenon {

/// Values of one *sort* can stand for each other in a filling. All numbers have the sort `int`.
inline DataType fillingSortOf(DataType type) {
  return WrittenType{type}.isNumber() ? DataType() : type;
}

/// Something that has a value at a hole.
struct HoleTerm {
  /// Only a variable can be assigned.
  enum class Role { Variable, Reading, Parameter, Constant, Literal };
  std::string text;
  DataType type;
  Role role = Role::Variable;
  unsigned size = 1;
  int64_t value = 0; ///< A constant or a literal has this number, or this position in its set.

  DataType sort() const { return fillingSortOf(type); }
};

/// A statement without its operands.
struct HoleStep {
  enum class Form { Plain, Jump, Call, Channel, Member };
  Form form = Form::Plain;
  std::string name;
  std::vector<DataType> operands = {}; ///< These are their sorts.

  bool operator==(const HoleStep &) const = default;
};

/// How tightly an expression holds together.
enum class Tightness { Or, And, Comparison, Sum, Product, Negation, Word };

struct Hole : HoleSite {
  Tightness tightness = Tightness::Or; ///< A looser text needs parentheses here.
  std::vector<HoleTerm> terms = {};    ///< Those that are more likely to be meant come first.
  std::vector<HoleStep> steps = {};
};

/// Returns a hole with its words. `text` is that of the main file. The time is linear in the text.
Hole withWords(const HoleSite &site, const Meanings &meanings, const NamedValues &values, llvm::StringRef text);

} // namespace tenon

#endif // TENON_REPAIR_EDITS_HOLES_H
