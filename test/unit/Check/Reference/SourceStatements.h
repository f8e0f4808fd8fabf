//===- SourceStatements.h - Random statements -----------------------------===//

#ifndef TENON_TEST_UNIT_REFERENCE_SOURCESTATEMENTS_H
#define TENON_TEST_UNIT_REFERENCE_SOURCESTATEMENTS_H

#include "SourceExpressions.h"

namespace tenon::test::source {

/// Writes the statements of one body. A depth limits how far they are nested. A statement has no final line break, and
/// a sequence has one after each statement.
class StatementWriter {
public:
  StatementWriter(Draft &draft, Scope &scope)
      : draft(draft), choices(draft.choices), scope(scope), expressions(draft, scope) {}

  std::string statement(int depth);
  /// What the statements declare stays in scope.
  std::string sequence(int count, int depth);
  std::string endlessLoop(int count, int depth);
  std::string returning();
  /// Declares a variable of the type, and puts it in scope.
  std::string declaration(const std::string &name, const Type &type, Variable::Kind kind);
  std::string localName();
  Type localType();

  /// An action, communication, call or assignment without its semicolon, as the automaton form has them too.
  std::string step();
  std::string atomic(int depth);
  /// Runs `write` under the limits of a single step.
  std::string withinStep(llvm::function_ref<std::string()> write);

  /// This is the type that `return` needs, if it needs a value.
  std::optional<Type> result;
  /// The body has only blocks, branches, declarations, assignments and returns, like a function that computes.
  bool isPlain = false;
  /// Assignments are written with `:=`.
  bool isAutomaton = false;
  bool mayReturn = true;

private:
  std::string action();
  std::string communication();
  std::string nameOf(const Lock &lock);
  std::string lockCall();
  std::string assignment();
  std::string update();
  std::string jump();
  std::string guarded(int depth);
  std::string claim();

  /// The lines of a block. Unless it is sure to be reached, it may end with a jump.
  std::string lines(int depth, bool mayJump);
  std::string body(int depth, bool mayJump);
  std::vector<std::string> alternatives(int count, llvm::function_ref<std::string(int)> write);
  std::string branches(int depth);
  std::string select(int depth);
  std::string choose(int depth);
  std::string bracket(int depth);
  std::string locked(int depth);
  std::string loop(int depth);
  std::string countingLoop(int depth);
  std::string loopBody(const std::string &first, int depth);

  bool canJump() const { return isInLoop || mayReturn; }
  std::vector<Channel> usableChannels() const;
  std::vector<Lock> usableLocks() const;
  bool canHide(const std::string &name) const;

  Draft &draft;
  Choices &choices;
  Scope &scope;
  ExpressionWriter expressions;
  bool isInLoop = false;
};

} // namespace tenon::test::source

#endif // TENON_TEST_UNIT_REFERENCE_SOURCESTATEMENTS_H
