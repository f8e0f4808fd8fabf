//===- tenon/Repair/Edits/Holes.h - The terms and statements available at a hole -===//

#ifndef TENON_REPAIR_EDITS_HOLES_H
#define TENON_REPAIR_EDITS_HOLES_H

#include "tenon/Front/Sema/Meanings.h"
#include "tenon/Front/Sema/Sema.h"

namespace tenon {

/// Returns the *sort* of a type: the type under which values are interchangeable when a hole is filled. All number
/// types have the sort `int`.
inline DataType fillingSortOf(DataType type) {
  return SourceType{type}.isNumber() ? DataType() : type;
}

/// A variable, constant or other operand that an expression in a hole (`?`) can use.
struct HoleTerm {
  /// Only a Variable can be assigned. A ReadOnlyValue varies but cannot be assigned, such as the result of a call.
  enum class Role { Variable, ReadOnlyValue, Parameter, Constant, Literal };
  std::string text;
  DataType type;
  Role role = Role::Variable;
  unsigned size = 1;
  int64_t value = 0; ///< The value of a constant or literal, or the index of a member in its enumeration.

  DataType sort() const { return fillingSortOf(type); }
};

/// A statement that could fill a hole, without its operands.
struct HoleStep {
  enum class Form { Action, Jump, Call, SendOrReceive, SetUpdate };
  Form form = Form::Action;
  std::string name;
  std::vector<DataType> operandTypes = {}; ///< The sorts of the operands.

  bool operator==(const HoleStep &) const = default;
};

/// The precedence of an expression's outermost operator, from lowest to highest.
enum class FillingPrecedence { Or, And, Comparison, Sum, Product, Negation, Primary };

struct Hole : HoleSite {
  FillingPrecedence precedence = FillingPrecedence::Or; ///< A filling of lower precedence needs parentheses here.
  std::vector<HoleTerm> terms = {};                     ///< The available operands, the most likely ones first.
  std::vector<HoleStep> steps = {};
};

/// Returns the hole at `site` with the terms and statements that its filling can use. `text` is the text of the main
/// file. Takes time linear in the text.
Hole holeWithVocabulary(const HoleSite &site, const Meanings &meanings, const NamedValues &values,
                        llvm::StringRef text);

} // namespace tenon

#endif // TENON_REPAIR_EDITS_HOLES_H
