//===- ShortcutEdits.cpp - Edits that drop a shortcut ---------------------===//
//
// A *shortcut* is a test that skips synchronization when it seems needless, as in `if (waiters > 0) notify();` or
// `if (empty) return;` before a lock. These edits drop the test, or one of its reasons to skip.
//
//===----------------------------------------------------------------------===//

#include "CodePosition.h"
#include "EditFamilies.h"

using namespace llvm;

namespace tenon {

/// Returns the operands of a chain such as `a && b && c`, or the condition itself if its operator is not `op`.
static std::vector<StringRef> operandsOf(const ast::Expr &condition, ast::BinaryOperator op) {
  const auto *binary = dyn_cast<ast::BinaryExpr>(&condition);
  if (!binary || binary->op != op || binary->premise)
    return {spellingOf(condition.range)};
  std::vector<StringRef> operands = operandsOf(*binary->lhs, op);
  append_range(operands, operandsOf(*binary->rhs, op));
  return operands;
}

namespace {

class ShortcutEditor : DefinitionEditor {
public:
  explicit ShortcutEditor(const DefinitionEditor &editor) : DefinitionEditor(editor) {}

  void run() {
    for (const CodePosition &statement : statementsOf(editedOutline)) {
      currentFunction = statement.step().scope.function;
      const auto *loop = dyn_cast<ast::LoopStatement>(statement.step().statement);
      if (const ast::IfStatement::Branch *branch = onlyBranchOf(statement.step().statement))
        editIf(statement, *branch);
      else if (loop && loop->condition && system.roles.mayWaitForCondition(system[statement.step()].effects))
        dropEachOperand(statement, *loop->condition, ast::BinaryOperator::And);
    }
  }

private:
  void editIf(const CodePosition &statement, const ast::IfStatement::Branch &branch) {
    if (!system.roles.onlyReads(system.effectFinder.effectsOf(branch.condition)))
      return;
    CodePosition body = statement.childBlocks().front();
    const Outline::StepSequence &inner = *body.sequence;
    bool isEarlyExit = body.isInEarlyExit();
    auto interacts = [&](const Outline::Step &step) { return system[step].effects.interactsWithOtherThreads(); };
    if (isEarlyExit ? none_of(drop_begin(statement.sequence->steps, statement.at + 1), interacts)
                    : none_of(inner.steps, interacts))
      return;
    dropEachOperand(statement, *branch.condition, isEarlyExit ? ast::BinaryOperator::Or : ast::BinaryOperator::And);
    StringRef text = statement.step().text;
    std::string unconditional = statement.sequence->lacksBraces || hasComments(text)
                                    ? spellingOf(branch.body->range).str()
                                    : reindentedFor(inner.text(), text);
    addEdit(EditKind::DropShortcut,
            {isEarlyExit ? removal(*statement.sequence, statement.at) : edit(text, unconditional)},
            cat(isEarlyExit ? quote(text) : "the test " + quote(spellingOf(branch.head)), " is left out"))
        .reachabilityProbes = {insertion(*statement.sequence, statement.at, ProbeAction)};
  }

  void dropEachOperand(const CodePosition &statement, const ast::Expr &condition, ast::BinaryOperator op) {
    const ast::Expr &chain = withoutParentheses(condition);
    std::vector<StringRef> operands = operandsOf(chain, op);
    for (size_t dropped = 0; operands.size() > 1 && dropped < operands.size(); ++dropped) {
      std::vector<StringRef> others = operands;
      others.erase(others.begin() + static_cast<ptrdiff_t>(dropped));
      std::string text = join(others, cat(" ", operatorSpellingOf(op), " "));
      ModelEdit &made = addReplacement(EditKind::DropShortcut, spellingOf(chain.range), text);
      made.condition = text;
      made.reachabilityProbes = {insertion(*statement.sequence, statement.at, ProbeAction)};
    }
  }
};

} // namespace

void addShortcutEdits(const DefinitionEditor &editor) {
  ShortcutEditor(editor).run();
}

} // namespace tenon
