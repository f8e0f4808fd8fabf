//===- WaitEdits.cpp - Edits that give a wait a way out -------------------===//
//
// A thread may wait for a wakeup that has already happened, or for room in a channel that nobody can empty. These edits
// look at the condition before the wait, skip a signal that is already pending, or send from a new thread.
//
//===----------------------------------------------------------------------===//

#include "CodePosition.h"
#include "EditFamilies.h"
#include "ErrorCheckProtection.h"

using namespace llvm;

namespace tenon {

namespace {

class WaitEditor : DefinitionEditor {
public:
  explicit WaitEditor(const DefinitionEditor &editor) : DefinitionEditor(editor) {}

  void run() {
    for (const CodePosition &statement : statementsOf(editedOutline)) {
      const Outline::Step &step = statement.step();
      if (step.scope.isAtomic || step.isGuarded || (statement.sequence->isSelectBranch && statement.at == 0))
        continue;
      currentFunction = step.scope.function;
      if (std::optional<Send> send = sendAt(step)) {
        addDefaultBranch(statement, *send);
        sendFromNewThread(statement);
      } else if (onlyWaits(step)) {
        repeatEarlierTests(statement);
        loopAroundBareWait(statement);
      }
    }
  }

private:
  struct Send {
    StringRef channel;
    const ast::Expr *message;
    std::string isFull; ///< The condition under which the buffer has no room. Empty for a rendezvous.
  };

  ModelEdit &addWayOut(const CodePosition &statement, std::vector<SourceEdit> changes, StringRef how) {
    ModelEdit &made =
        addEdit(EditKind::WayOutOfWait, std::move(changes), cat(quote(withoutSemicolon(statement.step().text)), how));
    made.reachabilityProbes = {insertion(*statement.sequence, statement.at, ProbeAction)};
    return made;
  }

  bool onlyWaits(const Outline::Step &step) const {
    const Effects &effects = system[step].effects;
    return isa<ast::ClaimStatement, ast::StepStatement, ast::LoopStatement>(step.statementWithoutGuard) &&
           system.roles.mayWaitForCondition(effects) && !effects.writesShared && !effects.hasActionOrCommunication() &&
           !effects.mayJumpOut && !system[step].contents.hasAssignment && !hasAssertion(step.statement);
  }

  /// Waits only if a test that the thread has made earlier still has the same result. Either result may have led here.
  void repeatEarlierTests(const CodePosition &wait) {
    for (const Outline::Expression &test : editedOutline.expressions) {
      const ast::Expr &condition = withoutParentheses(*test.root);
      StringRef text = spellingOf(condition.range);
      if (!test.isCondition || test.scope.function != currentFunction || text.end() > wait.step().text.begin())
        continue;
      if (Effects effects = system.effectFinder.effectsOf(&condition);
          !effects.interactsWithOtherThreads() || !system.roles.onlyReads(effects))
        continue;
      for (const std::string &look : {negatedCondition(condition), oneLineOf(text)})
        addWayOut(wait, {wait.runOnlyIf(look, *this)}, cat(" is done only if ", quote(look))).condition = look;
    }
  }

  /// Puts a loop that tests a shared variable around a call such as `wait()`, unless it already depends on a test.
  void loopAroundBareWait(const CodePosition &wait) {
    const Outline::Step &step = wait.step();
    std::optional<CodePosition> outer = wait.parent();
    const auto *loop = outer ? dyn_cast<ast::LoopStatement>(outer->step().statementWithoutGuard) : nullptr;
    bool isTested = loop ? !isEndlessLoop(*loop) : outer && isa<ast::IfStatement>(outer->step().statementWithoutGuard);
    if (system[step].kind != StepSummary::Kind::Call || (isTested && wait.at == 0))
      return;
    auto isShared = [&](StringRef name) { return step.scope.find(name) && step.scope.find(name)->isShared; };
    for (const auto &[key, condition] : vocabulary.conditionsIn(step.scope, /*guesses=*/true))
      if (any_of(condition.operands, isShared))
        addWayOut(wait, {edit(step.text, cat("while (", condition.text, ") ", step.text))},
                  cat(" is done as long as ", quote(condition.text)))
            .condition = condition.text;
  }

  /// Recognizes `c!m`, and `send(c, m)` of the library.
  std::optional<Send> sendAt(const Outline::Step &step) const {
    const AnalyzedStep &form = system[step];
    if (!form.simpleStatement)
      return std::nullopt;
    const ast::SimpleStatement &simple = *form.simpleStatement;
    if (const ast::ChannelDefinition *channel =
            simple.kind == ast::SimpleStatement::Kind::Write ? system.meanings.channelOf(*simple.target) : nullptr) {
      StringRef name = spellingOf(simple.target->range);
      return Send{name, simple.value,
                  channel->capacity ? cat(name, ".length == ", spellingOf(channel->capacity->range)) : ""};
    }
    if (form.baseName != "send" || simple.arguments.size() != 2 || form.effects.calls.empty() ||
        form.effects.calls.front().primitiveTypeName.empty())
      return std::nullopt;
    StringRef name = spellingOf(simple.arguments.front()->range);
    return Send{name, simple.arguments.back(), cat("!canSend(", name, ")")};
  }

  /// Returns true if all sends on the channel have the same constant message, so that a pending one says it all.
  bool isSignal(const Send &send) const {
    if (!send.message || !system.isConstant(*send.message))
      return false;
    for (const Outline &outline : system.outlines)
      for (const Outline::Step *step : outline.simpleSteps())
        if (std::optional<Send> other = sendAt(*step);
            other && other->message && other->channel.split('[').first == send.channel.split('[').first &&
            !system.normalizedCode.isSameCode(spellingOf(other->message->range), spellingOf(send.message->range)))
          return false;
    return true;
  }

  void addDefaultBranch(const CodePosition &statement, const Send &send) {
    StringRef text = statement.step().text;
    if (!send.isFull.empty() && isSignal(send))
      addWayOut(statement, {edit(text, cat("select { ", text, " or when (", oneLineOf(send.isFull), ") ; }"))},
                " is skipped if the channel is full");
  }

  /// Moves a send that is made under a lock into a new component, whose parameters are the local variables that it
  /// uses. An earlier call of a function that waits and then changes shared state counts as taking a lock.
  void sendFromNewThread(const CodePosition &statement) {
    auto takesLock = [&](const CodePosition &earlier) {
      const AnalyzedStep &form = system[earlier.step()];
      return form.kind == StepSummary::Kind::Call && form.effects.callsFunction && form.effects.mayWait &&
             form.effects.writesShared;
    };
    if (statement.heldLocks(system).empty() && none_of(statement.precedingStatements(), takesLock))
      return;
    const Outline::Step &step = statement.step();
    SetVector<StringRef> arguments;
    std::vector<std::string> formals;
    for (const CodeContents::NameUse &use : system[step].contents.names)
      if (const Outline::Variable *variable = step.scope.find(use.name);
          variable && !variable->isShared && arguments.insert(use.name))
        formals.push_back(variable->isParameter() ? cat(use.name, "=0") : cat(variable->typeText, " ", use.name));
    auto listOf = [](const auto &items) { return items.empty() ? "" : cat("(", join(items, ", "), ")"); };
    std::string name = system.freshName("Sender");
    addWayOut(statement,
              {edit(step.text, cat("spawn ", name, listOf(arguments), ";")),
               edit(spellingOf(editedOutline.definition.range).take_back(0),
                    cat("\ncomponent ", name, listOf(formals), " { ", oneLineOf(step.text), " }"))},
              cat(" is done by a new thread ", quote(name)));
  }
};

} // namespace

void addWaitEdits(const DefinitionEditor &editor) {
  WaitEditor(editor).run();
}

} // namespace tenon
