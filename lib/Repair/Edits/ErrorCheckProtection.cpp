//===- ErrorCheckProtection.cpp - Protects error checks from edits --------===//

#include "ErrorCheckProtection.h"

#include "SystemCode.h"

using namespace llvm;

namespace tenon {

bool isAssertion(const ast::Statement *statement) {
  const auto *claim = dyn_cast_or_null<ast::ClaimStatement>(statement);
  return claim && claim->isAssert;
}

bool hasAssertion(const ast::Statement *statement) {
  return any_of(CodeContents(statement).statements, isAssertion);
}

bool onlyAsserts(const ast::Statement *statement) {
  return hasAssertion(statement) && all_of(CodeContents(statement).statements, [](const ast::Statement *inner) {
           return isAssertion(inner) || isa<ast::BlockStatement, ast::IfStatement, ast::LoopStatement,
                                            ast::WhenStatement, ast::AtomicStatement, ast::EmptyStatement>(inner);
         });
}

bool hasAssertOrAccept(const ast::Statement &statement) {
  return any_of(CodeContents(&statement).statements, [](const ast::Statement *inner) {
    const auto *jump = dyn_cast<ast::JumpStatement>(inner);
    return isAssertion(inner) || (jump && jump->word == ast::JumpStatement::Word::Accept);
  });
}

namespace {

/// Collects the code in the editable definitions that checks for errors, and removes the edits that would weaken it.
class ErrorCheckProtection {
public:
  explicit ErrorCheckProtection(const SystemCode &system) : system(system) {
    for (const Outline &outline : system.outlines)
      if (is_contained(system.editContext.editableDefinitions, &outline.definition))
        editableOutlines.push_back(&outline);
  }

  void protectAssertions() {
    for (const Outline *outline : editableOutlines)
      for (CodeContents all(&outline->definition); const ast::Statement *statement : all.statements) {
        if (!onlyAsserts(statement) && !callsOnlyAssertions(*statement))
          continue;
        StringRef text = spellingOf(statement->range);
        protectedChecks.push_back({text, /*mayBeMadeAtomic=*/true});
        // An assertion without variables or calls, like `assert(false)`, marks a place that must not be reached.
        CodeContents contents(statement);
        bool forbidsPlace = isAssertion(statement) && contents.freeNames().empty() && contents.calls.empty();
        auto [condition, branchBody] = innermostCondition(text, all);
        if (condition && (forbidsPlace || branchBody == statement))
          protectedChecks.push_back({spellingOf(condition->range), /*mayBeMadeAtomic=*/true});
        if (condition && forbidsPlace)
          protectCallees(CodeContents(condition));
      }
    protectAssertedPredicates();
  }

  /// Protects each conditional action that a goal forbids, as in `if (freed) crash;`, with its condition. An
  /// unconditional one is a fault of the model, and may be edited.
  void protectForbiddenActions(const StringSet<> &forbidden) {
    for (const Outline *outline : editableOutlines)
      for (CodeContents all(&outline->definition); const Outline::Step *step : outline->simpleSteps()) {
        const AnalyzedStep &form = system[*step];
        if (!step->statement || form.assignsOrCommunicates() || !forbidden.contains(form.baseName))
          continue;
        if (const ast::Expr *condition = innermostCondition(step->text, all).first) {
          protectedChecks.push_back({step->text});
          protectedChecks.push_back({spellingOf(condition->range)});
          protectCallees(CodeContents(condition));
          protectCallees(form.contents);
          protectRelabelings(form.baseName);
        }
      }
  }

  void dropWeakeningEdits(std::vector<ModelEdit> &edits) const {
    erase_if(edits, [&](const ModelEdit &edit) {
      return any_of(protectedChecks, [&](const ErrorCheck &test) {
        return any_of(edit.changes, [&](const SourceEdit &change) { return weakensCheck(edit, change, test); });
      });
    });
  }

private:
  struct ErrorCheck {
    StringRef text;
    bool mayBeMadeAtomic = false;   ///< True if the check still works inside `atomic`. A forbidden action might not.
    bool mayContainNewLock = false; ///< True if a lock may be put around a part of the check.
  };

  /// Protects the state predicates that only assertions call, directly or through other such predicates.
  void protectAssertedPredicates() {
    std::vector<std::pair<const ast::FunctionStatement *, const Outline *>> predicates;
    for (const Outline *outline : editableOutlines)
      for (const ast::FunctionStatement *function : outline->functions)
        if (isStatePredicate(*function, *outline))
          predicates.emplace_back(function, outline);
    if (predicates.empty())
      return;
    CodeContents asserted;
    for (const Outline &outline : system.outlines)
      for (CodeContents all(&outline.definition); const ast::Statement *statement : all.statements)
        if (isAssertion(statement))
          asserted.add(statement);
    while (true) {
      auto next = find_if(predicates,
                          [&](const auto &one) { return isCalledOnlyByAssertions(*one.first, *one.second, asserted); });
      if (next == predicates.end())
        return;
      protectedChecks.push_back({.text = spellingOf(next->first->body->range), .mayContainNewLock = true});
      asserted.add(next->first->body);
      predicates.erase(next);
    }
  }

  /// Returns true if the function only computes a Boolean from shared variables or variables of its component.
  bool isStatePredicate(const ast::FunctionStatement &function, const Outline &owner) const {
    if (function.isOperation || !function.body || !system.meanings.typeOf(function.result).isBool())
      return false;
    StringSet<> members;
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(&owner.definition))
      for (const ast::Statement *item : component->items)
        if (const auto *declare = dyn_cast<ast::DeclareStatement>(item))
          for (const ast::Declarator &variable : declare->declaration.items)
            members.insert(variable.name.name);
    Effects effects = system.effectFinder.effectsOf(function.body);
    auto isState = [&](StringRef name) { return members.contains(name) || effects.sharedVariables.contains(name); };
    for (const ast::Formal &formal : function.formals)
      effects.reads.erase(formal.name.name);
    return any_of(effects.reads, isState) && none_of(effects.writes, isState) && effects.calls.empty() &&
           !effects.hasActionOrCommunication() && !effects.mayWait;
  }

  /// Returns true if all calls of the function are in `asserted`. Returns false if a call has only constant arguments,
  /// like `assert(has(3))`, since that tests the function itself.
  bool isCalledOnlyByAssertions(const ast::FunctionStatement &function, const Outline &owner,
                                const CodeContents &asserted) const {
    // For a top-level function, search the whole file, since components of other systems may call it too.
    bool isGlobal = isa<ast::FunctionDefinition>(owner.definition);
    std::vector<StringRef> scopes{isGlobal ? system.editContext.text : spellingOf(owner.definition.range)};
    for (const Outline &outline : system.outlines)
      if (isGlobal && !system.isInEditedFile(outline))
        scopes.push_back(spellingOf(outline.definition.range));
    std::vector<StringRef> uses;
    for (StringRef scope : scopes) {
      auto tokens = codeTokensOf(scope);
      for (auto [word, next] : zip(tokens, drop_begin(tokens)))
        if (word.text == function.name.name && next.text == "(" && !isSliceOf(word.text, spellingOf(function.range)))
          uses.push_back(word.text);
    }
    auto isVariable = [](const ast::Expr *argument) { return !CodeContents(argument).freeNames().empty(); };
    return !uses.empty() && all_of(uses, [&](StringRef use) {
      return any_of(asserted.calls, [&](const CodeContents::Call &call) {
        return isSliceOf(use, spellingOf(lastNamePartOf(*call.callee).range)) &&
               (call.arguments.empty() || any_of(call.arguments, isVariable));
      });
    });
  }

  bool callsOnlyAssertions(const ast::Statement &statement) const {
    const auto *call = dyn_cast<ast::StepStatement>(&statement);
    if (!call || call->step.kind != ast::SimpleStatement::Kind::Call)
      return false;
    const Symbol *callee = system.meanings.symbolAt(call->step.target->parts.back().range);
    const ast::FunctionStatement *function = callee ? callee->as<ast::FunctionStatement>() : nullptr;
    return function && !function->isOperation && onlyAsserts(function->body);
  }

  /// Returns the condition of the innermost `if` around `code`, and the branch that contains the code.
  static std::pair<const ast::Expr *, const ast::Statement *> innermostCondition(StringRef code,
                                                                                 const CodeContents &all) {
    for (const ast::Statement *statement : reverse(all.statements))
      if (const auto *conditional = dyn_cast<ast::IfStatement>(statement))
        for (const ast::IfStatement::Branch &branch : reverse(conditional->branches))
          for (const ast::Statement *branchBody : {branch.body, conditional->otherwise})
            if (branchBody && isSliceOf(code, spellingOf(branchBody->range)))
              return {branch.condition, branchBody};
    return {};
  }

  /// Protects the relabelings of a forbidden action, because the goal would miss the action under another name.
  void protectRelabelings(StringRef alarm) {
    StringSet<> seen{alarm};
    for (SmallVector<StringRef> pending{alarm}; !pending.empty();)
      for (StringRef word = pending.pop_back_val(); const Outline &outline : system.outlines)
        for (const ast::RelabelClause *clause : outline.relabelClauses) {
          if (lastNamePartOf(*clause->oldLabel).name != word)
            continue;
          protectedChecks.push_back({spellingOf(clause->range)});
          if (StringRef renamed = lastNamePartOf(*clause->newLabel).name; seen.insert(renamed).second)
            pending.push_back(renamed);
        }
  }

  /// Protects the bodies of the functions that an error check calls.
  void protectCallees(const CodeContents &test) {
    for (const CodeContents::Call &call : test.calls)
      for (const Outline *outline : editableOutlines)
        for (const ast::FunctionStatement *function : outline->functions)
          if (function->body && function->name.name == lastNamePartOf(*call.callee).name)
            protectedChecks.push_back({spellingOf(function->body->range)});
  }

  bool weakensCheck(const ModelEdit &edit, const SourceEdit &change, const ErrorCheck &test) const {
    StringRef old = system.editContext.text.substr(change.offset, change.length);
    bool holdsBack = onlyRemovesBehavior(edit.kind) || edit.kind == EditKind::WrapInCondition;
    if (old.empty() && old.begin() == test.text.begin())
      return holdsBack;
    if (old.end() <= test.text.begin() || old.begin() >= test.text.end())
      return false;
    bool isLock = is_contained({EditKind::WrapInCallPair, EditKind::WrapInStepPair, EditKind::NewLock}, edit.kind);
    if (!isSliceOf(test.text, old))
      return !isLock || !test.mayContainNewLock;
    // An error check may be swapped with its neighbor, or moved as part of an enclosing block.
    if (edit.kind == EditKind::SwapSteps ||
        (edit.kind == EditKind::MoveStatement && !system.normalizedCode.isSameCode(old, test.text)))
      return false;
    bool isKept = (test.mayBeMadeAtomic || isLock) &&
                  system.normalizedCode.keyOf(change.text).contains(system.normalizedCode.keyOf(test.text));
    bool isAvoidable = !edit.condition.empty() || edit.kind == EditKind::AddAlternative;
    return !isKept || isAvoidable;
  }

  const SystemCode &system;
  std::vector<const Outline *> editableOutlines;
  std::vector<ErrorCheck> protectedChecks;
};

} // namespace

void dropEditsOfAssertions(std::vector<ModelEdit> &edits, const SystemCode &system) {
  ErrorCheckProtection tests(system);
  tests.protectAssertions();
  tests.dropWeakeningEdits(edits);
}

void dropEditsOfErrorChecks(std::vector<ModelEdit> &edits, const EditContext &editContext,
                            const StringSet<> &forbidden) {
  SystemCode system(editContext);
  ErrorCheckProtection tests(system);
  tests.protectAssertions();
  tests.protectForbiddenActions(forbidden);
  tests.dropWeakeningEdits(edits);
}

} // namespace tenon
