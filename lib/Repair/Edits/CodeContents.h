//===- CodeContents.h - The names, calls and statements in a piece of code -===//

#ifndef TENON_LIB_REPAIR_EDITS_CODECONTENTS_H
#define TENON_LIB_REPAIR_EDITS_CODECONTENTS_H

#include "tenon/Front/Sema/Effects.h"
#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// The names, calls and statements below a node of the syntax tree, in source order. Unlike Effects, it does not follow
/// calls.
struct CodeContents {
  /// A variable, constant or parameter that is read or written.
  struct NameUse {
    llvm::StringRef name;
    llvm::SMLoc start;
    /// The indices that directly follow the name, each with the position after its closing bracket.
    std::vector<std::pair<const ast::Expr *, llvm::SMLoc>> indices = {};
  };
  struct Call {
    const ast::LabelElement *callee;
    llvm::ArrayRef<const ast::Expr *> arguments;
    llvm::SMRange range;
  };

  CodeContents() = default;
  template <typename Node> explicit CodeContents(const Node *node) { add(node); }

  /// Adds the contents of a node, unless it is null.
  template <typename Node> void add(const Node *node) {
    if (node)
      addNode(node);
  }

  /// Returns the lowercase names that the code uses but does not declare as indices. These are variables or members of
  /// sets.
  std::vector<llvm::StringRef> freeNames() const;

  std::vector<NameUse> names;
  std::vector<llvm::StringRef> fields;         ///< The names that follow a dot in an expression.
  std::vector<llvm::StringRef> boundVariables; ///< The variables that indices declare, such as `i` in `[i:0..N]`.
  std::vector<Call> calls;                     ///< The calls of functions and operations.
  std::vector<const ast::LabelPart *> actionNameParts;
  std::vector<const ast::Statement *> statements;
  bool hasAssignment = false;
  bool hasCompoundAssignment = false; ///< True if a store depends on the old value, as `++` and `+=` do.
  bool hasSendOrReceive = false;
  bool hasSpawn = false;
  bool hasLabelConstant = false;

private:
  void addNode(ast::Node node);
  void addChildren(ast::Node node);
  void addDefinition(const ast::Definition &definition);
  void addStep(const ast::SimpleStatement &step);
  void addExpression(const ast::Expr &expression);
  void addAssignmentTarget(const ast::LabelElement &place);
};

bool isComparisonOperator(ast::BinaryOperator op);
llvm::StringRef operatorSpellingOf(ast::BinaryOperator op);
bool isNumberLiteral(const ast::Expr &expression, int32_t value);
bool isBooleanLiteral(const ast::Expr &expression);

/// Returns the condition of an action of the form `[e]`, or null for any other.
const ast::Expr *bracketedConditionOf(const ast::Action &action);
/// Returns the last part of a label that is not an index, such as `put` in `buf.put[1]`, or the first part if all are
/// indices.
const ast::LabelPart &lastNamePartOf(const ast::LabelElement &label);

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_CODECONTENTS_H
