//===- SparedTests.cpp - Protects error checks from edits -----------------===//

#include "SparedTests.h"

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
class SparedTests {
public:
  explicit SparedTests(const SystemCode &system) : system(system) {
    for (const Outline &outline : system.outlines)
      if (is_contained(system.editContext.editable, &outline.definition))
        editable.push_back(&outline);
  }

  void addAssertions() {
    for (const Outline *outline : editable)
      for (CodeContents all(&outline->definition); const ast::Statement *statement : all.statements) {
        if (!onlyAsserts(statement) && !callsOnlyAssertions(*statement))
          continue;
        StringRef text = spellingOf(statement->range);
        tests.push_back({text, /*mayBeEnclosed=*/true});
        // An assertion without variables or calls, like `assert(false)`, marks a place that must not be reached.
        CodeContents contents(statement);
        bool forbidsPlace = isAssertion(statement) && contents.freeNames().empty() && contents.calls.empty();
        auto [condition, way] = innermostCondition(text, all);
        if (condition && (forbidsPlace || way == statement))
          tests.push_back({spellingOf(condition->range), /*mayBeEnclosed=*/true});
        if (condition && forbidsPlace)
          addCallees(CodeContents(condition));
      }
    addPredicates();
  }

  /// Protects each conditional action that a goal forbids, as in `if (freed) crash;`, with its condition. An unconditional one is a fault of the model, and may be edited.
  void addAlarms(const StringSet<> &forbidden) {
    for (const Outline *outline : editable)
      for (CodeContents all(&outline->definition); const Outline::Step *step : outline->simpleSteps()) {
        const WrittenStep &form = system[*step];
        if (!step->statement || form.transfersValues() || !forbidden.contains(form.word))
          continue;
        if (const ast::Expr *condition = innermostCondition(step->text, all).first) {
          tests.push_back({step->text});
          tests.push_back({spellingOf(condition->range)});
          addCallees(CodeContents(condition));
          addCallees(form.contents);
          addRelabellings(form.word);
        }
      }
  }

  void spare(std::vector<ModelEdit> &edits) const {
    erase_if(edits, [&](const ModelEdit &edit) {
      return any_of(tests, [&](const Test &test) {
        return any_of(edit.changes, [&](const SourceEdit &change) { return harms(edit, change, test); });
      });
    });
  }

private:
  struct Test {
    StringRef text;
    bool mayBeEnclosed = false; ///< True if the check still works inside `atomic`. A forbidden action might not.
    bool mayBeLockedWithin = false; ///< True if a lock may be put around a part of the check.
  };

  /// Protects the state predicates that only assertions call, directly or through other such predicates.
  void addPredicates() {
    std::vector<std::pair<const ast::FunctionStatement *, const Outline *>> predicates;
    for (const Outline *outline : editable)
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
      auto next =
          find_if(predicates, [&](const auto &one) { return isOnlyAsserted(*one.first, *one.second, asserted); });
      if (next == predicates.end())
        return;
      tests.push_back({.text = spellingOf(next->first->body->range), .mayBeLockedWithin = true});
      asserted.add(next->first->body);
      predicates.erase(next);
    }
  }

  /// Returns true if the function only computes a Boolean from shared variables or variables of its component.
  bool isStatePredicate(const ast::FunctionStatement &function, const Outline &owner) const {
    if (function.isOperation || !function.body || !system.meanings.typeOf(function.result).isTruth())
      return false;
    StringSet<> members;
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(&owner.definition))
      for (const ast::Statement *item : component->items)
        if (const auto *declare = dyn_cast<ast::DeclareStatement>(item))
          for (const ast::Declarator &variable : declare->declaration.items)
            members.insert(variable.name.name);
    Effects effects = system.effects.of(function.body);
    auto isState = [&](StringRef name) { return members.contains(name) || effects.shared.contains(name); };
    for (const ast::Formal &formal : function.formals)
      effects.reads.erase(formal.name.name);
    return any_of(effects.reads, isState) && none_of(effects.writes, isState) && effects.calls.empty() &&
           !effects.isVisible() && !effects.waits;
  }

  /// Returns true if all calls of the function are in `asserted`. Returns false if a call has only constant arguments, like `assert(has(3))`, since that tests the function itself.
  bool isOnlyAsserted(const ast::FunctionStatement &function, const Outline &owner,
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
        if (word.text == function.name.name && next.text == "(" && !isPartOf(word.text, spellingOf(function.range)))
          uses.push_back(word.text);
    }
    auto isVariable = [](const ast::Expr *argument) { return !CodeContents(argument).freeNames().empty(); };
    return !uses.empty() && all_of(uses, [&](StringRef use) {
      return any_of(asserted.calls, [&](const CodeContents::Call &call) {
        return isPartOf(use, spellingOf(lastNamePartOf(*call.callee).range)) &&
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
          for (const ast::Statement *way : {branch.body, conditional->otherwise})
            if (way && isPartOf(code, spellingOf(way->range)))
              return {branch.condition, way};
    return {};
  }

  /// Protects the relabelings of a forbidden action, because the goal would miss the action under another name.
  void addRelabellings(StringRef alarm) {
    StringSet<> seen{alarm};
    for (SmallVector<StringRef> pending{alarm}; !pending.empty();)
      for (StringRef word = pending.pop_back_val(); const Outline &outline : system.outlines)
        for (const ast::RelabelClause *clause : outline.relabelClauses) {
          if (lastNamePartOf(*clause->oldLabel).name != word)
            continue;
          tests.push_back({spellingOf(clause->range)});
          if (StringRef renamed = lastNamePartOf(*clause->newLabel).name; seen.insert(renamed).second)
            pending.push_back(renamed);
        }
  }

  /// Protects the bodies of the functions that an error check calls.
  void addCallees(const CodeContents &test) {
    for (const CodeContents::Call &call : test.calls)
      for (const Outline *outline : editable)
        for (const ast::FunctionStatement *function : outline->functions)
          if (function->body && function->name.name == lastNamePartOf(*call.callee).name)
            tests.push_back({spellingOf(function->body->range)});
  }

  bool harms(const ModelEdit &edit, const SourceEdit &change, const Test &test) const {
    StringRef old = system.editContext.text.substr(change.offset, change.length);
    bool holdsBack = onlyRemovesBehavior(edit.kind) || edit.kind == EditKind::Skip;
    if (old.empty() && old.begin() == test.text.begin())
      return holdsBack;
    if (old.end() <= test.text.begin() || old.begin() >= test.text.end())
      return false;
    bool isLock = is_contained({EditKind::Bracket, EditKind::Enclose, EditKind::NewLock}, edit.kind);
    if (!isPartOf(test.text, old))
      return !isLock || !test.mayBeLockedWithin;
    // An error check may be swapped with its neighbor, or moved as part of an enclosing block.
    if (edit.kind == EditKind::Exchange || (edit.kind == EditKind::Move && !system.keys.areSame(old, test.text)))
      return false;
    bool isKept = (test.mayBeEnclosed || isLock) && system.keys.of(change.text).contains(system.keys.of(test.text));
    bool isAvoidable = !edit.condition.empty() || edit.kind == EditKind::Offer;
    return !isKept || isAvoidable;
  }

  const SystemCode &system;
  std::vector<const Outline *> editable;
  std::vector<Test> tests;
};

} // namespace

void dropEditsOfAssertions(std::vector<ModelEdit> &edits, const SystemCode &system) {
  SparedTests tests(system);
  tests.addAssertions();
  tests.spare(edits);
}

void dropEditsOfTests(std::vector<ModelEdit> &edits, const EditContext &editContext, const StringSet<> &forbidden) {
  SystemCode system(editContext);
  SparedTests tests(system);
  tests.addAssertions();
  tests.addAlarms(forbidden);
  tests.spare(edits);
}

} // namespace tenon
