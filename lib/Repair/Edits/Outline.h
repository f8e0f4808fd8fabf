//===- Outline.h - The parts of a definition that can be edited -----------===//

#ifndef TENON_LIB_REPAIR_EDITS_OUTLINE_H
#define TENON_LIB_REPAIR_EDITS_OUTLINE_H

#include "tenon/Front/Sema/Meanings.h"
#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// A definition of any kind as flat lists. All texts point into the source.
struct Outline {
  Outline(const ast::Definition &definition, const EditWords &words);

  struct Variable {
    llvm::StringRef name, type; ///< `0..N`, `R`, `bool`; empty for a parameter.
    WrittenType resolved = {};
    bool isShared = false;

    bool isParameter() const { return type.empty(); }
  };
  struct Scope {
    std::vector<Variable> variables; ///< Arrays are left out.
    llvm::StringRef function;
    bool isAtomic = false;

    /// Returns the variable of this name, or null.
    const Variable *find(llvm::StringRef name) const;
  };
  struct Step {
    llvm::StringRef text;
    Scope scope;                               ///< In front of it.
    bool isSimple = true;                      ///< No declaration, test, loop or choice.
    llvm::StringRef plain;                     ///< Of a simple one: without `idle`, its guard and its semicolon.
    const ast::Statement *statement = nullptr; ///< Null in an alternative, and at the end of a row.
    const ast::Action *action = nullptr;       ///< It is set for the actions of an alternative.
    const ast::Statement *core = nullptr;      ///< The statement of either, without `idle` and its guard.
    bool isIdle = false, isGuarded = false;
  };
  /// The actions of an alternative, or statements one after the other. The last step is an empty one at the end.
  struct Row {
    std::vector<Step> steps;
    const ast::Alternative *alternative = nullptr;
    bool lacksBraces = false;
    bool isBranch = false;                   ///< It is a branch of a `select`.
    bool isChosen = false;                   ///< It is the body of a `choose`.
    const ast::ChoiceBody *choice = nullptr; ///< The alternative belongs to it.

    llvm::StringRef text() const;
  };
  struct Choice {
    llvm::StringRef text;
    std::vector<llvm::StringRef> branches;
    const ast::ChoiceBody *body = nullptr;    ///< Null for a `select`.
    const ast::LocalProcess *local = nullptr; ///< Whose whole body it is, if any.
    Scope scope;
    bool isIdle = false;
  };
  struct Expression {
    const ast::Expr *root;
    Scope scope;
    bool isCondition;
    bool hasOtherWay = false;     ///< Where the condition fails, something else happens.
    bool isSize = false;          ///< It says how many take part in a composition.
    llvm::StringRef subject = {}; ///< The statement, declarator, action or next state that a value belongs to.
  };
  struct Operand {
    const ast::CompositeInstance *instance;
    Scope scope;
    bool isInParallel;
  };

  bool hasData() const { return !llvm::isa<ast::ProcessDefinition, ast::CompositeDefinition>(definition); }
  std::vector<const Step *> simpleSteps() const;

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
  std::vector<const ast::LabelElement *> calledLabels;    ///< Of each call, with the prefixes: `cond[i].signal`.
  std::vector<const ast::RelabelClause *> relabelClauses; ///< Each has a new and an old label.

private:
  /// The scope with the variables that it has at a place.
  Scope at(llvm::SMLoc place, Scope scope) const;
  void add(const ast::Expr *expression, const Scope &scope, bool isCondition = false);
  void add(const ast::IndexSpec &index, const Scope &scope);
  void add(const ast::LabelElement *label, const Scope &scope);
  void add(const ast::ProcessBody *body, const Scope &scope, const ast::LocalProcess *local = nullptr);
  void add(const ast::CompositeBody *body, const Scope &scope, bool isInParallel = false);
  void add(const ast::Declaration &declaration, const Scope &scope);
  void add(const ast::Statement &statement, const Scope &scope, Step &step);
  void addRow(llvm::ArrayRef<const ast::Statement *> statements, const Scope &scope, bool lacksBraces = false);
  void addBody(const ast::Statement *body, const Scope &scope);
  void add(const ast::Alternative &alternative, const ast::ChoiceBody &choice, const Scope &scope);
  void add(const ast::SimpleStatement &step, const Scope &scope);
  void addFunction(const ast::FunctionStatement &function, Scope scope);
  void addIf(const ast::IfStatement &conditional, const Scope &scope);
  void addLoop(const ast::LoopStatement &loop, const Scope &scope);
  void addSelect(const ast::SelectStatement &select, const Scope &scope, bool isIdle);

  // These are used only by the constructor.
  const Meanings &meanings;
  llvm::SMRange subject; ///< Of the next expressions.
};

/// Whether a value of one type could stand for a value of the other.
bool goTogether(const WrittenType &one, const WrittenType &other);
/// Whether a body is ERROR itself.
bool isErrorBody(const ast::ProcessBody *body);
/// Whether an alternative begins with `[else]`.
bool hasElseAlternative(const ast::ChoiceBody &choice);

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_OUTLINE_H
