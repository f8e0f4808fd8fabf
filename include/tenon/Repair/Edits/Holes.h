//===- tenon/Repair/Edits/Holes.h - What a `??` stands for ----------------===//
//
// The parser reports each hole as an error, and then reads it as a name. So a syntax tree shows its role and its scope.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_EDITS_HOLES_H
#define TENON_REPAIR_EDITS_HOLES_H

#include "tenon/Front/Syntax/Ast.h"

#include "llvm/ADT/StringMap.h"

#include <string>

namespace tenon {

constexpr llvm::StringLiteral HoleSpelling = "??";

/// As much of a type as it takes to propose texts. Sema has the last word on them.
struct HoleType {
  static constexpr llvm::StringLiteral Truth = "bool", Number = "int";
  /// It is one of these two, or the name of a set or record. It is empty if a number or a member of any set may do.
  llvm::StringRef sort = {};
  std::optional<double> low = {}, high = {};
  bool isReal = false;
  std::vector<llvm::StringRef> indices = {}; ///< An array has the sorts of its indices here, the outermost first.
};

/// Something that has a value at a hole.
struct HoleTerm {
  /// Only a variable can be assigned. The last two have one value, which is both bounds of their type.
  enum class Role { Variable, Reading, Parameter, Constant, Literal };
  std::string text;
  HoleType type;
  Role role = Role::Variable;
  unsigned size = 1;
};

/// A statement without its operands.
struct HoleStep {
  enum class Form { Plain, Jump, Call, Channel, Member };
  Form form = Form::Plain;
  std::string name;
  std::vector<llvm::StringRef> operands = {}; ///< These are their sorts.

  bool operator==(const HoleStep &) const = default;
};

/// How tightly an expression holds together.
enum class Tightness { Or, And, Comparison, Sum, Product, Negation, Word };

struct Hole {
  /// A `Branch` is a condition with code for either outcome. A `Constraint` and an `Action` are steps of the automaton
  /// form.
  enum class Role { Value, Guard, Branch, Constraint, Statement, Action };
  Role role = Role::Value;
  HoleType type = {};
  Tightness tightness = Tightness::Or; ///< A looser text needs parentheses here.
  bool isFollowed = false;             ///< It is a statement with another right behind it, which a jump would cut off.
  llvm::SMRange range = {};
  const ast::Definition *definition = nullptr;
  std::vector<HoleTerm> terms = {}; ///< Those that are more likely to be meant come first.
  std::vector<HoleStep> steps = {};

  bool isStep() const { return role == Role::Statement || role == Role::Action; }
};

/// The model around the holes. The values are as in NamedValues.
struct HoleContext {
  llvm::StringRef text;                             ///< Of the main file.
  std::vector<const ast::Definition *> definitions; ///< Of all files, in the order in which they count.
  llvm::StringMap<std::string> constants;
  llvm::StringMap<std::vector<std::string>> sets;
};

/// Returns the holes of processes, components and functions. It leaves out those that stand for anything but a
/// condition, a value or a simple statement, and those in an `assert`. The time is linear in the text for each hole.
std::vector<Hole> findHoles(const HoleContext &context);

} // namespace tenon

#endif // TENON_REPAIR_EDITS_HOLES_H
