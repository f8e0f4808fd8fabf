//===- GuardEdits.cpp - The conditions under which steps happen -----------===//

#include "EditFamilies.h"

using namespace llvm;

namespace tenon {

namespace {

class GuardEditor : DefinitionEditor {
public:
  explicit GuardEditor(const DefinitionEditor &editor) : DefinitionEditor(editor) {
    for (const Outline &other : system.outlines)
      if (other.definition.given && own.hasData())
        for (const Outline::Step *step : other.simpleSteps())
          if (!system[*step].callee())
            givenEvents.insert(system[*step].key);
  }

  void run() {
    for (const Outline::Expression &expression : own.expressions) {
      function = expression.scope.function;
      if (expression.isCondition)
        extend(expression);
    }
    for (const Outline::Row &row : own.rows)
      for (size_t at = 0; at + 1 < row.steps.size(); ++at) {
        function = row.steps[at].scope.function;
        guard(row, at);
        putUnderTests(row, at);
        testAgain(row.steps[at]);
        joinAssumption(row.steps[at], row.steps[at + 1]);
      }
    function = {};
    for (auto [whole, way] : own.branches)
      replace(EditKind::Reshape, whole, way);
  }

private:
  using Condition = Vocabulary::Condition;

  void extend(const Outline::Expression &written) {
    StringRef text = spellingOf(withoutParentheses(*written.root).range);
    auto narrow = [&](const Condition &more) {
      replace(written.hasElseBranch ? EditKind::Widen : EditKind::Narrow, text,
              cat(parenthesizedIfHas(text, "||"), " && ", parenthesizedIfHas(more.text, "||")))
          .condition = more.text;
    };
    CodeContents contents(written.root);
    for (const Condition &found : vocabulary.abducedConditions) {
      size_t first = edits.size();
      // Replace the existing condition only if the one inferred by abduction mentions all its variables. Otherwise the existing one may have a purpose that no goal checks.
      auto isKept = [&](StringRef name) { return is_contained(found.operands, name); };
      if (contents.calls.empty() && all_of(contents.freeNames(), isKept) && all_of(contents.fields, isKept))
        replace(EditKind::Operand, text, found.text);
      narrow(found);
      replace(EditKind::Widen, text, cat(text, " || ", found.negatedText));
      for (ModelEdit &made : drop_begin(edits, first)) {
        made.isAbduced = true;
        made.condition = found.text;
      }
    }
    std::string negatedText = negatedCondition(withoutParentheses(*written.root));
    for (const auto &[key, more] : vocabulary.conditionsIn(written.scope, system.editContext.guessesConditions)) {
      // Skip the condition itself and its negation, which would change nothing or give a constant.
      if (key == system.keys.of(text) || key == system.keys.of(negatedText))
        continue;
      narrow(more);
      std::string wider = cat(text, " || ", more.text);
      replace(EditKind::Widen, text, wider).condition = wider;
    }
  }

  /// Returns the unguarded operation whose first statement is this step, or null.
  const ast::FunctionStatement *operationBegunBy(const Outline::Step &step) const {
    for (const ast::FunctionStatement *operation : own.functions)
      if (operation->isOperation && !operation->guard && operation->body && !operation->body->items.empty() &&
          operation->body->items.front() == step.statement)
        return operation;
    return nullptr;
  }

  /// Returns the edit kind for a new guard on step `at`. Unusual guards get a kind with a greater weight: on an action of a `given` definition, on an assignment that is not part of a choice, and on an `idle` step, where no check would notice that it blocks forever.
  EditKind kindOfGuard(const Outline::Row &row, size_t at) const {
    const Outline::Step &step = row.steps[at];
    bool chooses = row.alternative || ((row.isSelectBranch || row.isChooseBody) && at == 0) || operationBegunBy(step);
    bool isOdd = givenEvents.contains(system[step].key) || step.isIdle || (system[step].stores && !chooses);
    return isOdd ? EditKind::Turns : EditKind::Guard;
  }

  Vocabulary::List<Condition> guardsIn(const Outline::Scope &scope) const {
    Vocabulary::List<Condition> conditions = vocabulary.conditionsIn(scope, system.editContext.guessesConditions);
    if (!system.editContext.guessesConditions)
      return conditions;
    // Also try pairs of variables at their minimum, as in `readers == 0 && writers == 0` for a free lock.
    std::vector<Condition> least;
    for (const Outline::Variable &variable : scope.variables) {
      std::vector<StringRef> values = vocabulary.valuesOf(variable.resolvedType);
      if (values.empty())
        continue;
      Condition last{cat(variable.name, " == ", oneLineOf(values.front())), {variable.name, values.front()}};
      for (Condition both : least) {
        both.text += " && " + last.text;
        append_range(both.operands, last.operands);
        conditions.insert({system.keys.of(both.text), both});
      }
      least.push_back(last);
    }
    return conditions;
  }

  void guard(const Outline::Row &row, size_t at) {
    const Outline::Step &step = row.steps[at];
    if (row.alternative && at == 0 && row.alternative->guard) {
      add(EditKind::Reshape, {edit(between(row.alternative->range.Start.getPointer(), step.text.begin()), "")},
          cat("the guard of ", quote(step.text), " is left out"));
      return;
    }
    const ast::FunctionStatement *operation = operationBegunBy(step);
    if (!operation && (!step.isSimple || step.isGuarded || step.scope.isAtomic || (at > 0 && !own.hasData())))
      return;
    EditKind kind = kindOfGuard(row, at);
    for (ModelEdit &computed : MutableArrayRef(edits).take_front(system.editContext.computed.size()))
      if (computed.kind == EditKind::Guard &&
          system.editContext.text.begin() + computed.changes.front().offset == step.bareText.begin())
        computed.kind = kind;
    StringRef place = (operation ? spellingOf(operation->body->range) : step.bareText).take_front(0);
    bool opensChoice = row.alternative && at > 0;
    std::string subject = quote(operation ? function : step.bareText);
    SourceEdit probe = insertion(row, at, ProbeAction);
    for (const auto &[key, condition] : guardsIn(step.scope)) {
      ModelEdit &made = add(kind, {edit(place, cat(opensChoice ? "(" : "", "when (", condition.text, ") "))},
                            cat(subject, " gets the guard ", quote(condition.text)));
      if (opensChoice)
        made.changes.push_back(edit(spellingOf(row.alternative->range).take_back(0), ")"));
      made.probes = {probe};
      made.condition = condition.text;
      made.isAbduced = condition.isAbduced;
    }
  }

  /// Adds the edits that wrap step `at`, or the rest of its sequence, in an `if` or a `while` with a simple comparison. A plain `if` around one statement is tried only with EditContext::guessesConditions, since ConditionGame.h computes such conditions. The other forms are always tried.
  void putUnderTests(const Outline::Row &row, size_t at) {
    const Outline::Step &step = row.steps[at];
    if (row.alternative || isa<ast::DeclareStatement, ast::FunctionStatement>(step.bareStatement) ||
        system[step].effects.isEndless)
      return;
    const Effects &effects = system[step].effects;
    bool mayWait = effects.waits || any_of(effects.calls, [](const OperationCall &call) {
                     return call.isCondCall || (call.operation && call.operation->guard);
                   });
    StringRef rest = between(step.text.begin(), row.text().end());
    StringRef message = at > 0 && system[row.steps[at - 1]].receives() ? system[row.steps[at - 1]].target : "";
    for (const auto &[key, condition] : vocabulary.conditionsIn(step.scope, /*guesses=*/true)) {
      bool isShared = !step.scope.isAtomic && any_of(condition.operands, [&](StringRef name) {
        const Outline::Variable *variable = step.scope.find(name);
        return variable && variable->isShared;
      });
      std::string test = cat("if (", condition.text, ")");
      if (step.isSimple && system.editContext.guessesConditions)
        addTest(row, at, condition, edit(step.text, cat(test, " ", step.text)), " is done only if ");
      // After a receive, make the rest of the sequence depend on a test of the received value.
      if (is_contained(condition.operands, message) && !(step.isSimple && rest == step.text))
        addTest(row, at, condition, wrapInBlock(test, rest), " is done only if ");
      // Other threads can change a condition on shared variables. So put a waiting step in a `while`, and make the test and a store one atomic step.
      if (step.isSimple && isShared && mayWait)
        addTest(row, at, condition, edit(step.text, cat("while (", condition.text, ") ", step.text)),
                " is done as long as ");
      if (step.isSimple && isShared && !mayWait && effects.writesShared)
        addTest(row, at, condition, edit(step.text, cat("atomic { ", test, " ", step.text, " }")),
                " is done in one step with a test, and only if ");
    }
  }

  void addTest(const Outline::Row &row, size_t at, const Condition &condition, SourceEdit change, StringRef how) {
    StringRef tested = withoutSemicolon(system.editContext.text.substr(change.offset, change.length));
    if (row.lacksBraces) // Add braces, since an `else` may follow.
      change.text = cat("{ ", change.text, " }");
    ModelEdit &made = add(EditKind::Skip, {std::move(change)}, cat(quote(tested), how, quote(condition.text)));
    made.condition = condition.text;
    made.probes = {insertion(row, at, ProbeAction)};
  }

  /// Turns an `if` into a `while`, provided that the body or another thread could end the loop.
  void testAgain(const Outline::Step &step) {
    const auto *conditional = dyn_cast_or_null<ast::IfStatement>(step.statement);
    if (!conditional || conditional->otherwise || conditional->branches.size() > 1)
      return;
    const ast::IfStatement::Branch &branch = conditional->branches.front();
    Effects body = system.effects.of(branch.body);
    bool wouldSpin =
        system.effects.of(branch.condition).isShared() && !body.isVisible() && !body.mayJumpOut && !body.asserts;
    if (body.isShared() || !body.writes.empty() || wouldSpin)
      replace(EditKind::Sibling, codeTokensOf(spellingOf(branch.head)).front().text, "while", step.text);
  }

  /// Turns `assume(c); step` into the single step `when (c) step`.
  void joinAssumption(const Outline::Step &step, const Outline::Step &next) {
    const auto *claim = dyn_cast_or_null<ast::ClaimStatement>(step.statement);
    if (!claim || claim->isAssert || !next.isSimple)
      return;
    StringRef condition = spellingOf(claim->condition->range);
    replace(EditKind::Guard, between(step.text.begin(), next.text.begin()), cat("when (", condition, ") ")).condition =
        condition;
  }

  /// The normalized code of the steps of `given` definitions. Guarding such a step restricts the environment, which is a large edit.
  StringSet<> givenEvents;
};

} // namespace

void addGuardEdits(const DefinitionEditor &editor) {
  GuardEditor(editor).run();
}

} // namespace tenon
