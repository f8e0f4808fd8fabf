//===- GuardEdits.cpp - The conditions under which steps happen -----------===//

#include "EditFamilies.h"

using namespace llvm;

namespace tenon {

namespace {

class GuardEditor : DefinitionEditor {
public:
  explicit GuardEditor(const DefinitionEditor &editor) : DefinitionEditor(editor) {
    for (const Outline &other : system.outlines)
      if (other.definition.given && editedOutline.isComponentCode())
        for (const Outline::Step *step : other.simpleSteps())
          if (!system[*step].callee())
            stepsOfGivenDefinitions.insert(system[*step].key);
  }

  void run() {
    for (const Outline::Expression &expression : editedOutline.expressions) {
      currentFunction = expression.scope.function;
      if (expression.isCondition)
        editExistingCondition(expression);
    }
    for (const Outline::StepSequence &sequence : editedOutline.sequences)
      for (size_t at = 0; at + 1 < sequence.steps.size(); ++at) {
        currentFunction = sequence.steps[at].scope.function;
        addOrRemoveGuard(sequence, at);
        wrapInIf(sequence, at);
        turnIfIntoWhile(sequence.steps[at]);
        turnAssumeIntoGuard(sequence.steps[at], sequence.steps[at + 1]);
      }
    currentFunction = {};
    for (auto [whole, branchText] : editedOutline.conditionalBranches)
      addReplacement(EditKind::Restructure, whole, branchText);
  }

private:
  using Condition = Vocabulary::Condition;

  void editExistingCondition(const Outline::Expression &written) {
    StringRef text = spellingOf(withoutParentheses(*written.root).range);
    auto narrow = [&](const Condition &more) {
      addReplacement(written.hasElseBranch ? EditKind::ExtendCondition : EditKind::StrengthenGuard, text,
                     cat(parenthesizedIfHas(text, "||"), " && ", parenthesizedIfHas(more.text, "||")))
          .condition = more.text;
    };
    CodeContents contents(written.root);
    for (const Condition &found : vocabulary.abducedConditions) {
      size_t first = edits.size();
      // Replace the existing condition only if the one inferred by abduction mentions all its variables. Otherwise the
      // existing one may have a purpose that no goal checks.
      auto isKept = [&](StringRef name) { return is_contained(found.operands, name); };
      if (contents.calls.empty() && all_of(contents.freeNames(), isKept) && all_of(contents.fields, isKept))
        addReplacement(EditKind::ReplaceOperand, text, found.text);
      narrow(found);
      addReplacement(EditKind::ExtendCondition, text, cat(text, " || ", found.negatedText));
      for (ModelEdit &made : drop_begin(edits, first)) {
        made.hasAbducedCondition = true;
        made.condition = found.text;
      }
    }
    std::string negatedText = negatedCondition(withoutParentheses(*written.root));
    for (const auto &[key, more] : vocabulary.conditionsIn(written.scope, system.editContext.guessesConditions)) {
      // Skip the condition itself and its negation, which would change nothing or give a constant.
      if (key == system.normalizedCode.keyOf(text) || key == system.normalizedCode.keyOf(negatedText))
        continue;
      narrow(more);
      std::string wider = cat(text, " || ", more.text);
      addReplacement(EditKind::ExtendCondition, text, wider).condition = wider;
    }
  }

  /// Returns the unguarded operation whose first statement is this step, or null.
  const ast::FunctionStatement *operationStartingWith(const Outline::Step &step) const {
    for (const ast::FunctionStatement *operation : editedOutline.functions)
      if (operation->isOperation && !operation->guard && operation->body && !operation->body->items.empty() &&
          operation->body->items.front() == step.statement)
        return operation;
    return nullptr;
  }

  /// Returns the edit kind for a new guard on step `at`. Unusual guards get a kind with a greater weight: on an action
  /// of a `given` definition, on an assignment that is not part of a choice, and on an `idle` step, where no check
  /// would notice that it blocks forever.
  EditKind kindOfGuard(const Outline::StepSequence &sequence, size_t at) const {
    const Outline::Step &step = sequence.steps[at];
    bool chooses = sequence.alternative || ((sequence.isSelectBranch || sequence.isChooseBody) && at == 0) ||
                   operationStartingWith(step);
    bool isOdd =
        stepsOfGivenDefinitions.contains(system[step].key) || step.isIdle || (system[step].hasAssignment && !chooses);
    return isOdd ? EditKind::UnusualRestriction : EditKind::AddGuard;
  }

  void addOrRemoveGuard(const Outline::StepSequence &sequence, size_t at) {
    const Outline::Step &step = sequence.steps[at];
    if (sequence.alternative && at == 0 && sequence.alternative->guard) {
      addEdit(EditKind::Restructure,
              {edit(textBetween(sequence.alternative->range.Start.getPointer(), step.text.begin()), "")},
              cat("the guard of ", quote(step.text), " is left out"));
      return;
    }
    const ast::FunctionStatement *operation = operationStartingWith(step);
    if (!operation &&
        (!step.isSimple || step.isGuarded || step.scope.isAtomic || (at > 0 && !editedOutline.isComponentCode())))
      return;
    EditKind kind = kindOfGuard(sequence, at);
    for (ModelEdit &computed : MutableArrayRef(edits).take_front(system.editContext.computedEdits.size()))
      if (computed.kind == EditKind::AddGuard &&
          system.editContext.text.begin() + computed.changes.front().offset == step.textWithoutGuard.begin())
        computed.kind = kind;
    StringRef place = (operation ? spellingOf(operation->body->range) : step.textWithoutGuard).take_front(0);
    bool opensChoice = sequence.alternative && at > 0;
    std::string subject = quote(operation ? currentFunction : step.textWithoutGuard);
    SourceEdit probe = insertion(sequence, at, ProbeAction);
    for (const auto &[key, condition] : vocabulary.conditionsIn(step.scope, system.editContext.guessesConditions)) {
      ModelEdit &made = addEdit(kind, {edit(place, cat(opensChoice ? "(" : "", "when (", condition.text, ") "))},
                                cat(subject, " gets the guard ", quote(condition.text)));
      if (opensChoice)
        made.changes.push_back(edit(spellingOf(sequence.alternative->range).take_back(0), ")"));
      made.reachabilityProbes = {probe};
      made.condition = condition.text;
      made.hasAbducedCondition = condition.isAbduced;
    }
  }

  /// Adds the edits that wrap step `at`, or the rest of its sequence, in an `if` with a simple comparison.
  /// A plain `if` around one statement is tried only with EditContext::guessesConditions, since ConditionGame.h
  /// computes such conditions. The other forms are always tried.
  void wrapInIf(const Outline::StepSequence &sequence, size_t at) {
    const Outline::Step &step = sequence.steps[at];
    if (sequence.alternative || isa<ast::DeclareStatement, ast::FunctionStatement>(step.statementWithoutGuard) ||
        system[step].effects.hasEndlessLoop)
      return;
    const Effects &effects = system[step].effects;
    StringRef rest = textBetween(step.text.begin(), sequence.text().end());
    StringRef message =
        at > 0 && system[sequence.steps[at - 1]].receives() ? system[sequence.steps[at - 1]].assignedVariable : "";
    for (const auto &[key, condition] : vocabulary.conditionsIn(step.scope, /*guesses=*/true)) {
      bool isShared = !step.scope.isAtomic && any_of(condition.operands, [&](StringRef name) {
        const Outline::Variable *variable = step.scope.find(name);
        return variable && variable->isShared;
      });
      std::string test = cat("if (", condition.text, ")");
      if (step.isSimple && system.editContext.guessesConditions)
        addConditionalWrapEdit(sequence, at, condition, edit(step.text, cat(test, " ", step.text)),
                               " is done only if ");
      // After a receive, make the rest of the sequence depend on a test of the received value.
      if (is_contained(condition.operands, message) && !(step.isSimple && rest == step.text))
        addConditionalWrapEdit(sequence, at, condition, wrapInBlock(test, rest), " is done only if ");
      // Other threads can change a condition on shared variables, so make the test and a store one atomic step.
      // StoreEdits.cpp has the tests of the variable that is overwritten.
      bool testsOverwritten = any_of(condition.operands, [&](StringRef name) {
        return effects.writes.contains(name) && !effects.reads.contains(name);
      });
      if (step.isSimple && isShared && !testsOverwritten && effects.writesShared &&
          !system.roles.mayWaitForCondition(effects))
        addConditionalWrapEdit(sequence, at, condition, edit(step.text, cat("atomic { ", test, " ", step.text, " }")),
                               " is done in one step with a test, and only if ");
    }
  }

  void addConditionalWrapEdit(const Outline::StepSequence &sequence, size_t at, const Condition &condition,
                              SourceEdit change, StringRef how) {
    StringRef tested = withoutSemicolon(system.editContext.text.substr(change.offset, change.length));
    if (sequence.lacksBraces) // Add braces, since an `else` may follow.
      change.text = cat("{ ", change.text, " }");
    ModelEdit &made =
        addEdit(EditKind::WrapInCondition, {std::move(change)}, cat(quote(tested), how, quote(condition.text)));
    made.condition = condition.text;
    made.reachabilityProbes = {insertion(sequence, at, ProbeAction)};
  }

  /// Turns an `if` into a `while`, provided that the body or another thread could end the loop.
  void turnIfIntoWhile(const Outline::Step &step) {
    const auto *conditional = dyn_cast_or_null<ast::IfStatement>(step.statement);
    if (!conditional || conditional->otherwise || conditional->branches.size() > 1)
      return;
    const ast::IfStatement::Branch &branch = conditional->branches.front();
    Effects body = system.effectFinder.effectsOf(branch.body);
    bool wouldSpin = system.effectFinder.effectsOf(branch.condition).interactsWithOtherThreads() &&
                     !body.hasActionOrCommunication() && !body.mayJumpOut && !body.hasAssertion;
    if (body.interactsWithOtherThreads() || !body.writes.empty() || wouldSpin)
      addReplacement(EditKind::UseRelatedConstruct, codeTokensOf(spellingOf(branch.head)).front().text, "while",
                     step.text);
  }

  /// Turns `assume(c); step` into the single step `when (c) step`.
  void turnAssumeIntoGuard(const Outline::Step &step, const Outline::Step &next) {
    const auto *claim = dyn_cast_or_null<ast::ClaimStatement>(step.statement);
    if (!claim || claim->isAssert || !next.isSimple)
      return;
    StringRef condition = spellingOf(claim->condition->range);
    addReplacement(EditKind::AddGuard, textBetween(step.text.begin(), next.text.begin()),
                   cat("when (", condition, ") "))
        .condition = condition;
  }

  /// The normalized code of the steps of `given` definitions. Guarding such a step restricts the environment, which is
  /// a large edit.
  StringSet<> stepsOfGivenDefinitions;
};

} // namespace

void addGuardEdits(const DefinitionEditor &editor) {
  GuardEditor(editor).run();
}

} // namespace tenon
