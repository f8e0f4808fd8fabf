//===- Outline.h - The parts of a definition that can be edited -----------===//

#ifndef TENON_LIB_REPAIR_EDITS_OUTLINE_H
#define TENON_LIB_REPAIR_EDITS_OUTLINE_H

#include "tenon/Front/Sema/Meanings.h"
#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// A definition of any kind, flattened into lists of its editable parts. All strings are slices of the source.
struct Outline {
  Outline(const ast::Definition &definition, const EditContext &editContext);

  struct Variable {
    llvm::StringRef name, typeText; ///< `typeText` is as written, such as `0..N` or `bool`, and empty for a parameter.
    SourceType resolvedType = {};
    bool isShared = false;

    bool isParameter() const { return typeText.empty(); }
  };
  struct Scope {
    std::vector<Variable> variables; ///< The visible variables, except arrays.
    llvm::StringRef function;
    bool isAtomic = false;

    /// Returns the variable of this name, or null.
    const Variable *find(llvm::StringRef name) const;
  };
  struct Step {
    llvm::StringRef text;
    Scope scope;                      ///< The scope just before the step.
    bool isSimple = true;             ///< True unless the step is a declaration, condition, loop or choice.
    llvm::StringRef textWithoutGuard; ///< The text of a simple step without `idle`, its guard and its semicolon.
    const ast::Statement *statement =
        nullptr; ///< Null for an action of an FSP alternative, and for the end marker of a sequence.
    const ast::Action *action = nullptr; ///< Set only for the actions of an FSP alternative.
    const ast::Statement *statementWithoutGuard =
        nullptr; ///< The statement in `statement` or `action`, without `idle` and its guard.
    bool isIdle = false, isGuarded = false;
  };
  /// A sequence of steps: the actions of an FSP alternative, or consecutive statements. A final empty step marks the
  /// end.
  struct StepSequence {
    std::vector<Step> steps;
    const ast::Alternative *alternative = nullptr;
    bool lacksBraces = false;
    bool isSelectBranch = false;             ///< True if the sequence is a branch of a `select`.
    bool isChooseBody = false;               ///< True if the sequence is the body of a `choose`.
    const ast::ChoiceBody *choice = nullptr; ///< The choice that the alternative belongs to.

    llvm::StringRef text() const;
  };
  struct Choice {
    llvm::StringRef text;
    std::vector<llvm::StringRef> branches;
    const ast::ChoiceBody *body = nullptr;           ///< Null for a `select`.
    const ast::LocalProcess *localProcess = nullptr; ///< The local process whose whole body is this choice, if any.
    Scope scope;
    bool isIdle = false;
  };
  struct Expression {
    const ast::Expr *root;
    Scope scope;
    bool isCondition;
    bool hasElseBranch = false;         ///< True if another branch runs when the condition is false.
    bool isCompositionSize = false;     ///< True if the expression gives the number of participants in a composition.
    llvm::StringRef enclosingCode = {}; ///< The statement, declarator, action or next state that a value belongs to.
  };
  struct Operand {
    const ast::CompositeInstance *instance;
    Scope scope;
    bool isInParallel;
  };

  bool isComponentCode() const { return !llvm::isa<ast::ProcessDefinition, ast::CompositeDefinition>(definition); }
  std::vector<const Step *> simpleSteps() const;

  const ast::Definition &definition;
  llvm::ArrayRef<ast::LocalProcess> localProcesses;
  const ast::LabelSet *alphabetExtension = nullptr;
  std::vector<StepSequence> sequences;
  std::vector<Choice> choices;
  std::vector<Expression> expressions;
  std::vector<std::pair<const ast::ReferenceBody *, Scope>> nextStateReferences;
  /// Pairs of the text of an `if` or a `when` and the text of one of its branches.
  std::vector<std::pair<llvm::StringRef, llvm::StringRef>> conditionalBranches;
  std::vector<Operand> compositionOperands;
  std::vector<const ast::FunctionStatement *> functions;
  std::vector<const ast::LabelElement *> calledLabels;    ///< The label of each call, with prefixes: `cond[i].signal`.
  std::vector<const ast::RelabelClause *> relabelClauses; ///< The relabelings of the form `new/old` in a composition.

private:
  /// Returns `scope` with the variables that are visible at `place`.
  Scope scopeAt(llvm::SMLoc place, Scope scope) const;
  void add(const ast::Expr *expression, const Scope &scope, bool isCondition = false);
  void add(const ast::IndexSpec &index, const Scope &scope);
  void add(const ast::LabelElement *label, const Scope &scope);
  void add(const ast::ProcessBody *body, const Scope &scope, const ast::LocalProcess *local = nullptr);
  void add(const ast::CompositeBody *body, const Scope &scope, bool isInParallel = false);
  void add(const ast::Declaration &declaration, const Scope &scope);
  void add(const ast::Statement &statement, const Scope &scope, Step &step);
  void addSequence(llvm::ArrayRef<const ast::Statement *> statements, const Scope &scope, bool lacksBraces = false);
  void addBody(const ast::Statement *body, const Scope &scope);
  void add(const ast::Alternative &alternative, const ast::ChoiceBody &choice, const Scope &scope);
  void add(const ast::SimpleStatement &step, const Scope &scope);
  void addFunction(const ast::FunctionStatement &function, Scope scope);
  void addIf(const ast::IfStatement &conditional, const Scope &scope);
  void addLoop(const ast::LoopStatement &loop, const Scope &scope);
  void addSelect(const ast::SelectStatement &select, const Scope &scope, bool isIdle);

  // These members are used only by the constructor.
  const Meanings &meanings;
  llvm::SMRange enclosingCode; ///< The value of Expression::enclosingCode for the expressions that are added next.
};

/// Returns true if a value of one type could replace a value of the other.
bool areInterchangeable(const SourceType &one, const SourceType &other);
/// Returns true if the body is just ERROR.
bool isErrorBody(const ast::ProcessBody *body);
/// Returns true if some alternative begins with `[else]`.
bool hasElseAlternative(const ast::ChoiceBody &choice);

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_OUTLINE_H
