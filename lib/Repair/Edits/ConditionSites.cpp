//===- ConditionSites.cpp - Places where a condition can be changed or added -===//

#include "tenon/Repair/Edits/ConditionSites.h"

#include "ConditionTerms.h"
#include "ErrorCheckProtection.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

/// Finds the places in one definition where a condition can be changed or added.
class ConditionSiteFinder : EditText {
public:
  ConditionSiteFinder(const EditContext &editContext, const ast::Definition &own, std::vector<ConditionSite> &sites)
      : EditText(editContext.text), editContext(editContext), editedDefinition(own), termFinder(editContext, own),
        isComponentCode(!isa<ast::ProcessDefinition>(own)), sites(sites) {}

  void run() {
    const Scope scope;
    auto visitAll = [&](const auto &definition, ArrayRef<const ast::Statement *> items) {
      visitSequence(items, scope, SequenceKind::OrdinaryBlock);
      for (const ast::LocalProcess &local : definition.locals)
        visit(local.body, scope);
    };
    if (const auto *process = dyn_cast<ast::ProcessDefinition>(&editedDefinition)) {
      visitAll(*process, {});
    } else if (const auto *component = dyn_cast<ast::ComponentDefinition>(&editedDefinition)) {
      probeDeclarationPosition = spellingOf(component->braces).substr(1, 0);
      definesOperations = !operationsOf(*component).empty();
      visitAll(*component, component->items);
    } else if (const auto *function = dyn_cast<ast::FunctionDefinition>(&editedDefinition);
               function && function->function->body) {
      probeDeclarationPosition = spellingOf(function->function->body->range).substr(1, 0);
      visit(*function->function, scope, /*mayWait=*/false);
    }
  }

private:
  using Form = ConditionSite::Form;
  using Scope = SiteScope;
  using Source = SiteTerm::Origin;
  /// The context of a statement sequence: an ordinary block, a branch of a `select`, or the body of an `if` without
  /// `else`.
  enum class SequenceKind { OrdinaryBlock, SelectBranch, BodyOfIfWithoutElse };

  SourceEdit insertionBefore(StringRef place, std::string text) const {
    return edit(place.take_front(0), std::move(text));
  }
  SourceEdit insertionAfter(StringRef place, std::string text) const {
    return edit(place.take_back(0), std::move(text));
  }

  /// Appends a new site, and collects the terms that are available there.
  ConditionSite &addSite(Form form, StringRef text, const Scope &scope, bool hasElseBranch) {
    ConditionSite &site = sites.emplace_back();
    site.form = form;
    site.definition = editedDefinition.name.name;
    site.function = scope.function;
    site.text = site.guardedStepName = text;
    site.hasElseBranch = hasElseBranch;
    termsOfCurrentSite = termFinder.termsIn(SMLoc::getFromPointer(text.begin()), scope,
                                            /*mayCall=*/isComponentCode && hasElseBranch && !scope.isAtomic);
    site.terms.assign(termsOfCurrentSite.begin(), termsOfCurrentSite.end());
    return site;
  }

  static StringRef textWithoutParentheses(const ast::Expr &e) { return spellingOf(withoutParentheses(e).range); }
  StringRef originalConditionText() const {
    return sites.back().form == Form::ExistingCondition ? sites.back().text : isComponentCode ? "true" : "1";
  }

  //===--------------------------------------------------------------------===//
  // Probes of the most recent site
  //===--------------------------------------------------------------------===//

  std::string probeAction(StringRef choice) const {
    std::string label =
        cat(ConditionProbePrefix, "[", choice, "].", ProbeValueSeparator, "[!(", originalConditionText(), ")]");
    for (const ConditionTerm &term : sites.back().terms)
      label += cat(".", ProbeValueSeparator, "[", term.text, "]");
    return label;
  }

  /// Returns the statements that store the terms with the given origin in the instrumentation variables `probe_1`,
  /// `probe_2` and so on.
  std::string probeAssignments(Source source) const {
    std::string text;
    for (auto [i, term] : enumerate(termsOfCurrentSite))
      if (term.origin == source)
        text += cat(ConditionProbePrefix, std::to_string(i + 1), " = ", term.intValueText, "; ");
    return text;
  }

  std::string probeStatements() const {
    return cat(" probe_0 = (", originalConditionText(), ") ? 2 : 1; atomic { ", probeAssignments(Source::Variables),
               "} ", probeAssignments(Source::Call), probeAssignments(Source::CopiedCall));
  }

  void addProbe(std::vector<SourceEdit> changes) {
    // Initialize the instrumentation variables only in a component. In a top-level function, an initializer would add a
    // step.
    bool isInitialized = isa<ast::ComponentDefinition>(editedDefinition);
    std::string declarations = cat(" bool probe_free", isInitialized ? " = false" : "", "; ");
    for (size_t i = 0; i <= termsOfCurrentSite.size(); ++i)
      declarations +=
          cat(i == 0 ? "0..2 " : "int ", ConditionProbePrefix, std::to_string(i), isInitialized ? " = 0; " : "; ");
    if (const auto *process = dyn_cast<ast::ProcessDefinition>(&editedDefinition); !process)
      changes.insert(changes.begin(), insertionBefore(probeDeclarationPosition, declarations));
    else if (StringRef shown =
                 process->hiding && process->hiding->expose ? spellingOf(process->hiding->set->range) : "";
             !shown.empty())
      changes.push_back(edit(shown, cat("{", shown, ", ", ConditionProbePrefix, "}")));
    sites.back().probes.push_back(changes);
    // A call copied from another definition may not compile here, if no component provides the operation to this one.
    // So add a fallback instrumentation without those calls, whose terms then stay 0.
    if (std::string borrowed = probeAssignments(Source::CopiedCall); !borrowed.empty())
      for (SourceEdit &change : sites.back().probes.emplace_back(std::move(changes)))
        if (size_t at = change.text.find(borrowed); at != std::string::npos)
          change.text.erase(at, borrowed.size());
  }

  /// Adds two instrumentations, each of which replaces `whole` with `step` under a nondeterministic guard. The second
  /// is a non-atomic fallback, because one atomic step with an action can expose only a limited number of values.
  void addProbesForGuard(StringRef whole, StringRef step) {
    addProbe({edit(whole, cat("atomic {", probeStatements(), "assume(probe_free); ", step, " }"))});
    addProbe({edit(whole, cat("{", probeStatements(), "when (probe_free) ", step, " }"))});
  }

  //===--------------------------------------------------------------------===//
  // Processes, and components in process syntax
  //===--------------------------------------------------------------------===//

  void visit(const ast::ProcessBody *body, const Scope &scope) {
    if (const auto *conditional = dyn_cast_or_null<ast::IfBody>(body)) {
      bool isTest = isErrorBody(conditional->otherwise) ||
                    any_of(conditional->branches, [](const auto &branch) { return isErrorBody(branch.body); });
      for (const ast::IfBody::Branch &branch : conditional->branches) {
        StringRef condition = spellingOf(branch.condition->range);
        StringRef keyword = codeTokensOf(spellingOf({body->range.Start, branch.condition->range.Start})).back().text;
        if (!isTest)
          addSite(Form::ExistingCondition, textWithoutParentheses(*branch.condition), scope, /*hasElseBranch=*/true);
        if (!isTest && !isComponentCode)
          addProbe({insertionBefore(keyword, cat("(", probeAction("probe_free:0..1"), " -> ")),
                    edit(condition, "probe_free"), insertionAfter(spellingOf(body->range), ")")});
        visit(branch.body, scope);
      }
      visit(conditional->otherwise, scope);
    } else if (const auto *choice = dyn_cast_or_null<ast::ChoiceBody>(body)) {
      bool hasElse = hasElseAlternative(*choice);
      for (const ast::Alternative *alternative : choice->alternatives)
        if (!isErrorBody(alternative->body))
          visit(*alternative, scope, hasElse);
    }
  }

  void visit(const ast::Alternative &alternative, const Scope &scope, bool hasElse) {
    for (const ast::Action *action : alternative.actions) {
      bool isFirst = action == alternative.actions.front();
      const ast::Expr *guard = isFirst ? alternative.guard : nullptr;
      StringRef text = spellingOf(action->range),
                whole = isFirst ? spellingOf({alternative.range.Start, action->range.End}) : text;
      if (isComponentCode && bracketedConditionOf(*action)) {
        addSite(Form::ExistingCondition, textWithoutParentheses(*bracketedConditionOf(*action)), scope,
                /*hasElseBranch=*/false);
        if (!isFirst || !hasElse)
          addProbe({edit(text, cat("atomic {", probeStatements(), "assume(probe_free); }"))});
      } else if (isFirst && action->kind != ast::Action::Kind::Else) {
        addSite(guard ? Form::ExistingCondition : Form::NewGuard, guard ? textWithoutParentheses(*guard) : text,
                scopeInsideStep(scope, action, guard),
                /*hasElseBranch=*/false);
        if (isComponentCode && !hasElse)
          addProbe({edit(whole, cat("atomic {", probeStatements(), "assume(probe_free); ", text, "; }"))});
        // Without its guard, an alternative may have an empty index range and fail to compile. So a fallback
        // instrumentation keeps the guard, which a repair can then only strengthen.
        for (StringRef step : {text, whole})
          if (!isComponentCode)
            addProbe({edit(whole, cat(step, " -> ", probeAction("1")))});
      }
      if (action->statement)
        visit(*action->statement, scope, /*mayWait=*/false);
    }
    visit(alternative.body, scope);
  }

  //===--------------------------------------------------------------------===//
  // Statements
  //===--------------------------------------------------------------------===//

  template <typename Code> bool mentionsSharedVariable(const Code *code) const {
    return any_of(CodeContents(code).names, [&](const CodeContents::NameUse &use) {
      const Symbol *symbol = editContext.meanings->symbolAt({use.start, use.start});
      return symbol && symbol->kind == SymbolKind::SharedVariable;
    });
  }

  template <typename Step>
  Scope scopeInsideStep(Scope scope, const Step *step, const ast::Expr *guard = nullptr) const {
    CodeContents contents(step);
    scope.isAtomic = true;
    scope.mayReadSharedVariables &= (contents.calls.empty() && !contents.hasSendOrReceive) ||
                                    mentionsSharedVariable(guard) ||
                                    (ast::Node(step).is<ast::AtomicStatement>() && mentionsSharedVariable(step));
    return scope;
  }

  void visitBody(const ast::Statement *body, const Scope &scope,
                 SequenceKind sequenceKind = SequenceKind::OrdinaryBlock) {
    if (const auto *block = dyn_cast_or_null<ast::BlockStatement>(body))
      visitSequence(block->items, scope, sequenceKind);
    else if (body)
      visitSequence(body, scope, sequenceKind, /*lacksBraces=*/true);
  }

  /// Adds the sites for a new `if` around each short prefix of the statements, and around all of them. The site around
  /// all is omitted if they are the whole body of an existing `if` (`isAllOfIf`), whose condition can be strengthened
  /// instead.
  void addSitesForNewIf(ArrayRef<const ast::Statement *> statements, const Scope &scope, bool isAllOfIf,
                        bool lacksBraces) {
    CodeContents skipped;
    for (auto [i, last] : enumerate(statements)) {
      // A new `if` never spans two statements with calls, because a lock may be released between them.
      bool callsAgain = !skipped.calls.empty() && !CodeContents(last).calls.empty();
      if (!isa<ast::StepStatement, ast::AtomicStatement, ast::WhenStatement, ast::JumpStatement, ast::ReturnStatement>(
              last) ||
          hasAssertOrAccept(*last) || callsAgain || CodeContents(last).hasSpawn)
        return;
      skipped.add(last);
      if (i + 1 == statements.size() ? isAllOfIf : i >= tuning::MaxStatementsUnderNewIf)
        continue;
      StringRef run = spellingOf({statements.front()->range.Start, last->range.End});
      ConditionSite &site = addSite(Form::NewIf, run, scope, /*hasElseBranch=*/true);
      site.hasSeveralStatements = i > 0;
      site.needsBraces = lacksBraces;
      site.assignsOrCommunicates = skipped.hasAssignment || skipped.hasSendOrReceive;
      addProbe({edit(run, cat("{", probeStatements(), "if (probe_free) { ", run, " } }"))});
    }
  }

  void visitSequence(ArrayRef<const ast::Statement *> statements, const Scope &scope, SequenceKind sequenceKind,
                     bool lacksBraces = false) {
    auto isShared = [](const Symbol *variable) { return variable->kind == SymbolKind::SharedVariable; };
    for (auto [at, statement] : enumerate(statements)) {
      if (onlyAsserts(statement))
        continue;
      bool isOffer = sequenceKind == SequenceKind::SelectBranch && at == 0;
      if (!isOffer)
        addSitesForNewIf(statements.drop_front(at), scope, sequenceKind == SequenceKind::BodyOfIfWithoutElse && at == 0,
                         lacksBraces);
      // Allow a new guard only where it can become true later: the thread has other branches or operations that may
      // change its state, or a shared variable is in scope.
      visit(*statement, scope,
            !scope.isAtomic &&
                (isOffer || definesOperations ||
                 any_of(editContext.meanings->variablesAt(statement->range.Start, editedDefinition), isShared)));
    }
  }

  void visit(const ast::FunctionStatement &function, Scope scope) {
    scope.function = function.name.name;
    scope.isAtomic = function.isOperation;
    scope.mayReadSharedVariables = !function.isOperation || mentionsSharedVariable(&function);
    if (function.body && function.isOperation) {
      StringRef body = spellingOf(function.body->range),
                guard = function.guard ? textWithoutParentheses(*function.guard) : body;
      addSite(function.guard ? Form::ExistingCondition : Form::NewGuard, guard, scope, /*hasElseBranch=*/false)
          .guardedStepName = scope.function;
      addProbe({edit(guard.take_front(function.guard ? guard.size() : 0), function.guard ? "true" : ""),
                insertionAfter(body.take_front(), cat(probeStatements(), "assume(probe_free); "))});
    }
    visitBody(function.body, scope);
  }

  void visit(const ast::IfStatement &conditional, const Scope &scope) {
    for (const ast::IfStatement::Branch &branch : conditional.branches) {
      bool decidesOnTest =
          onlyAsserts(branch.body) || (&branch == &conditional.branches.back() && onlyAsserts(conditional.otherwise));
      if (!decidesOnTest) {
        addSite(Form::ExistingCondition, textWithoutParentheses(*branch.condition), scope, /*hasElseBranch=*/true);
        addProbe({edit(spellingOf(branch.head), cat("{", probeStatements(), "if (probe_free)")),
                  insertionAfter(spellingOf(conditional.range), "}")});
      }
      visitBody(branch.body, scope,
                conditional.branches.size() == 1 && !conditional.otherwise ? SequenceKind::BodyOfIfWithoutElse
                                                                           : SequenceKind::OrdinaryBlock);
    }
    visitBody(conditional.otherwise, scope);
  }

  void visit(const ast::LoopStatement &loop, const Scope &scope) {
    // A `for` loop that spawns threads has no site, because the number of threads is part of the specification.
    if (!isEndlessLoop(loop) && !(loop.form == ast::LoopStatement::Form::For && CodeContents(loop.body).hasSpawn)) {
      StringRef condition = textWithoutParentheses(*loop.condition);
      addSite(Form::ExistingCondition, condition, scope, /*hasElseBranch=*/true);
      std::string test = cat(probeStatements(), "if (!probe_free) break; ");
      StringRef body = spellingOf(loop.body->range);
      bool isLast = loop.form == ast::LoopStatement::Form::DoWhile;
      addProbe({edit(condition, "true"), edit(body, cat("{", isLast ? "" : test, body, isLast ? test : "", "}"))});
    }
    visitBody(loop.body, scope);
  }

  void visit(const ast::Statement &statement, const Scope &scope, bool mayWait) {
    StringRef text = spellingOf(statement.range);
    if (mayWait && isa<ast::StepStatement, ast::AtomicStatement>(statement) && !CodeContents(&statement).hasSpawn) {
      addSite(Form::NewGuard, text, scopeInsideStep(scope, &statement), /*hasElseBranch=*/false).guardedStepName =
          withoutSemicolon(text);
      addProbesForGuard(text, text);
    }
    if (const auto *function = dyn_cast<ast::FunctionStatement>(&statement)) {
      visit(*function, scope);
    } else if (const auto *conditional = dyn_cast<ast::IfStatement>(&statement)) {
      visit(*conditional, scope);
    } else if (const auto *loop = dyn_cast<ast::LoopStatement>(&statement)) {
      visit(*loop, scope);
    } else if (const auto *select = dyn_cast<ast::SelectStatement>(&statement)) {
      for (ArrayRef<const ast::Statement *> branch : select->branches)
        visitSequence(branch, scope, SequenceKind::SelectBranch);
    } else if (const auto *dispatch = dyn_cast<ast::SwitchStatement>(&statement)) {
      for (const ast::SwitchStatement::Case &one : dispatch->cases)
        visitBody(one.body, scope);
    } else if (const auto *each = dyn_cast<ast::ForEachStatement>(&statement)) {
      visitBody(each->body, scope);
    } else if (const auto *guarded = dyn_cast<ast::WhenStatement>(&statement)) {
      StringRef step = spellingOf(guarded->step->range);
      addSite(Form::ExistingCondition, textWithoutParentheses(*guarded->condition),
              scopeInsideStep(scope, guarded->step, guarded->condition),
              /*hasElseBranch=*/false);
      addProbesForGuard(text, step);
      visit(*guarded->step, scope, /*mayWait=*/false);
    } else if (const auto *claim = dyn_cast<ast::ClaimStatement>(&statement); claim && !claim->isAssert) {
      addSite(Form::ExistingCondition, textWithoutParentheses(*claim->condition), scope, /*hasElseBranch=*/false);
      addProbesForGuard(text, ";");
    } else if (const auto *choice = dyn_cast<ast::ChooseStatement>(&statement)) {
      visit(*choice->body, scope, mayWait);
    } else if (const auto *fair = dyn_cast<ast::FairStatement>(&statement)) {
      visit(*fair->body, scope, mayWait);
    } else if (const auto *unfair = dyn_cast<ast::UnfairStatement>(&statement)) {
      visit(*unfair->body, scope, mayWait);
    } else if (const auto *idle = dyn_cast<ast::IdleStatement>(&statement)) {
      visit(*idle->marked, scope, mayWait);
    } else if (const auto *atomic = dyn_cast<ast::AtomicStatement>(&statement)) {
      visitBody(atomic->body, scopeInsideStep(scope, &statement));
    } else if (const auto *locked = dyn_cast<ast::SynchronizedStatement>(&statement)) {
      visitBody(locked->body, scope);
    } else if (isa<ast::BlockStatement>(statement)) {
      visitBody(&statement, scope);
    }
  }

  const EditContext &editContext;
  const ast::Definition &editedDefinition;
  SiteTermFinder termFinder;
  bool isComponentCode, definesOperations = false;
  std::vector<ConditionSite> &sites;
  StringRef probeDeclarationPosition;       ///< The position at which the instrumentation variables are declared.
  std::vector<SiteTerm> termsOfCurrentSite; ///< The terms available at the most recently added site.
};

} // namespace

ModelEdit ConditionSite::editWithCondition(const std::string &condition, Combination use, StringRef file) const {
  EditText source(file);
  ModelEdit edit;
  edit.definition = definition;
  edit.function = function;
  edit.condition = condition;
  if (form == Form::NewGuard) {
    edit.kind = EditKind::AddGuard;
    edit.changes = {source.edit(text.take_front(0), cat("when (", condition, ") "))};
    edit.description = cat(quote(guardedStepName), " gets the guard ", quote(condition));
  } else if (form == Form::NewIf) {
    StringRef line = file.take_front(text.data() - file.data()).rsplit('\n').second;
    std::string gap = cat("\n", line.take_while(isSpace)), body = text.str();
    if (hasSeveralStatements && text.contains('\n'))
      body = cat("{", gap, "  ", join(split(text, '\n'), "\n  "), gap, "}");
    else if (hasSeveralStatements)
      body = cat("{ ", text, " }");
    edit.kind = EditKind::WrapInCondition;
    edit.changesValues = assignsOrCommunicates;
    edit.changes = {
        source.edit(text, cat(needsBraces ? "{ " : "", "if (", condition, ") ", body, needsBraces ? " }" : ""))};
    edit.description = cat(quote(withoutSemicolon(text)), " is done only if ", quote(condition));
  } else {
    std::string whole = condition;
    if (use == Combination::Conjoin)
      whole = cat(parenthesizedIfHas(text, "||"), " && ", parenthesizedIfHas(condition, "||"));
    else if (use == Combination::Disjoin)
      whole = cat(parenthesizedIfHas(text, "&&"), " || ", parenthesizedIfHas(condition, "&&"));
    edit.kind = use == Combination::Replace                    ? EditKind::ReplaceOperand
                : use == Combination::Disjoin || hasElseBranch ? EditKind::ExtendCondition
                                                               : EditKind::StrengthenGuard;
    edit.changes = {source.edit(text, whole)};
    edit.description = describeReplacement(text, whole);
    edit.condition = use == Combination::Conjoin ? condition : whole;
  }
  return edit;
}

std::vector<ConditionSite> conditionSitesOf(const EditContext &editContext) {
  std::vector<ConditionSite> sites;
  for (const ast::Definition *definition : editContext.editableDefinitions)
    ConditionSiteFinder(editContext, *definition, sites).run();
  erase_if(sites, [](const ConditionSite &site) {
    return all_of(site.terms, [](const ConditionTerm &term) { return term.role == ConditionTerm::Role::Constant; });
  });
  std::ranges::stable_sort(sites, {},
                           [](const ConditionSite &site) { return std::pair(site.form, site.hasSeveralStatements); });
  return sites;
}

} // namespace tenon
