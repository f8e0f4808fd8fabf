//===- Contents.h - What stands in a piece of code ------------------------===//

#ifndef TENON_LIB_REPAIR_EDITS_CONTENTS_H
#define TENON_LIB_REPAIR_EDITS_CONTENTS_H

#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// The nodes below a node of the syntax tree, in the order of the text. Unlike Effects, it does not follow calls.
struct Contents {
  /// A variable, constant or parameter that is read or written.
  struct Name {
    llvm::StringRef name;
    llvm::SMLoc start;
    /// These indices follow the name at once. Each comes with the place behind its bracket.
    std::vector<std::pair<const ast::Expr *, llvm::SMLoc>> indices = {};
  };
  struct Call {
    const ast::LabelElement *callee;
    llvm::ArrayRef<const ast::Expr *> arguments;
    llvm::SMRange range;
  };

  Contents() = default;
  template <typename Node> explicit Contents(const Node *node) { add(node); }

  // A null pointer adds nothing.
  void add(const ast::Definition *definition);
  void add(const ast::ProcessBody *body);
  void add(const ast::Action *action);
  void add(const ast::Statement *statement);
  void add(const ast::SimpleStatement *step);
  void add(const ast::Expr *expression);
  void add(const ast::IndexSpec *index);
  void add(const ast::LabelElement *label);
  void add(const ast::LabelSet *set);

  /// Returns the names in lower case that the code does not bind itself. They are variables or members of sets.
  std::vector<llvm::StringRef> freeNames() const;

  std::vector<Name> names;
  std::vector<llvm::StringRef> fields; ///< These names follow a dot in an expression.
  std::vector<llvm::StringRef> bound;  ///< The variables that indices declare.
  std::vector<Call> calls;             ///< Of functions and operations.
  std::vector<const ast::LabelPart *> actionWords;
  std::vector<const ast::Statement *> statements;
  bool stores = false;
  bool counts = false; ///< A store builds on the old value, as `++` and `+=` do.
  bool communicates = false;
  bool quotesLabel = false;

private:
  void add(const ast::FormulaNode *formula);
  void add(const ast::CompositeBody *body);
  void add(const ast::RelabelClause *clause);
  void add(const ast::Declaration *declaration);
  void add(const ast::LoopStatement *loop);
  void addIndices(const ast::LabelElement &label);
  void addPlace(const ast::LabelElement &place);
  template <typename Nodes> void addEach(const Nodes &nodes) {
    for (const auto *node : nodes)
      add(node);
  }
};

/// Returns the expressions of which an expression is directly made.
std::vector<const ast::Expr *> subexpressionsOf(const ast::Expr &expression);
const ast::Expr &withoutParentheses(const ast::Expr &expression);
bool isComparisonOperator(ast::BinaryOperator op);
llvm::StringRef signOf(ast::BinaryOperator op);
bool isNumberLiteral(const ast::Expr &expression, int32_t value);
bool isTruthLiteral(const ast::Expr &expression);
/// Whether a loop has no condition, or the condition `true`.
bool isEndlessLoop(const ast::LoopStatement &loop);

/// Returns the statement that does the same as an action, which must have a label.
ast::SimpleStatement asSimpleStatement(const ast::Action &action);
/// Returns the condition of an action of the form `[e]`, or null for any other.
const ast::Expr *constraintIn(const ast::Action &action);
/// Returns the last part of a label that is no index, or the first part if all are.
const ast::LabelPart &lastWordIn(const ast::LabelElement &label);

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_CONTENTS_H
