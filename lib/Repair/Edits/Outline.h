//===- Outline.h - The parts of a definition that can be edited -----------===//

#ifndef TENON_LIB_REPAIR_EDITS_OUTLINE_H
#define TENON_LIB_REPAIR_EDITS_OUTLINE_H

#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// A definition of any kind as flat lists. All texts point into the source.
struct Outline {
  /// The shared variables among `system` are in scope in components and functions.
  Outline(const ast::Definition &definition, llvm::ArrayRef<const ast::Definition *> system);

  struct Variable {
    llvm::StringRef name, type; ///< `0..N`, `R`, `bool`; empty for a parameter.
  };
  struct Scope {
    std::vector<Variable> variables;
    llvm::StringRef function;
    bool isAtomic = false;
  };
  struct Step {
    llvm::StringRef text;
    Scope scope;                               ///< In front of it.
    bool isSimple = true;                      ///< No declaration, test, loop or choice.
    llvm::StringRef plain;                     ///< Of a simple one: without `idle`, its guard and its semicolon.
    const ast::Statement *statement = nullptr; ///< Null in an alternative, and at the end of a row.
  };
  /// The actions of an alternative, or statements one after the other. The last step is an empty one at the end.
  struct Row {
    std::vector<Step> steps;
    const ast::Alternative *alternative = nullptr;
    bool lacksBraces = false;
  };
  struct Choice {
    llvm::StringRef text;
    std::vector<llvm::StringRef> branches;
    const ast::ChoiceBody *body = nullptr;    ///< Null for a `select`.
    const ast::LocalProcess *local = nullptr; ///< Whose whole body it is, if any.
    Scope scope;
  };
  struct Expression {
    const ast::Expr *root;
    Scope scope;
    bool isCondition;
    bool hasOtherWay = false; ///< Where the condition fails, something else happens.
    bool isSize = false;      ///< It says how many take part in a composition.
  };
  struct Operand {
    const ast::CompositeInstance *instance;
    Scope scope;
    bool isInParallel;
  };

  const ast::Definition &definition;
  llvm::ArrayRef<ast::LocalProcess> locals;
  const ast::LabelSet *extension = nullptr;
  std::vector<Row> rows;
  std::vector<Choice> choices;
  std::vector<Expression> expressions;
  std::vector<std::pair<const ast::ReferenceBody *, Scope>> references;
  std::vector<std::pair<llvm::StringRef, llvm::StringRef>> branches; ///< Of each `if`: all of it, and one way.
  std::vector<Operand> operands;
  std::vector<const ast::FunctionStatement *> functions;
  std::vector<std::pair<llvm::StringRef, llvm::StringRef>> relabels; ///< Each has the new and the old label.
  std::vector<std::pair<llvm::StringRef, llvm::StringRef>> tested;   ///< Each has the condition of an `if`, and a way.
  std::vector<llvm::StringRef> callees; ///< Of each call, with the prefixes: `cond[i].signal`.

private:
  void add(const ast::Expr *expression, const Scope &scope, bool isCondition = false);
  void add(const ast::IndexSpec &index, Scope &scope);
  void add(const ast::LabelElement *label, Scope &scope);
  void add(const ast::ProcessBody *body, const Scope &scope, const ast::LocalProcess *local = nullptr);
  void add(const ast::CompositeBody *body, Scope scope, bool isInParallel = false);
  void add(const ast::Declaration &declaration, Scope &scope);
  void add(const ast::Statement &statement, Scope &scope, Step &step);
  void addRow(llvm::ArrayRef<const ast::Statement *> statements, Scope scope, bool lacksBraces = false);
  void addBody(const ast::Statement *body, const Scope &scope);
};

/// Whether a body is ERROR itself.
bool isErrorBody(const ast::ProcessBody *body);

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_OUTLINE_H
