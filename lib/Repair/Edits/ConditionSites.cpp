//===- ConditionSites.cpp - Where a condition could stand -----------------===//

#include "tenon/Repair/Edits/ConditionSites.h"

#include "Outline.h"

#include "tenon/Front/Syntax/Tokens.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

template <typename... Parts> std::string spell(const Parts &...parts) {
  return join_items("", parts...);
}

/// On one line, and short.
std::string cited(StringRef text) {
  constexpr size_t MaxWords = 12;
  SmallVector<StringRef, 16> words;
  SplitString(text, words);
  return spell("`", join(ArrayRef(words).take_front(MaxWords), " "), words.size() > MaxWords ? " ...`" : "`");
}

SourceEdit replacing(StringRef file, StringRef old, std::string text) {
  return {static_cast<size_t>(old.data() - file.data()), old.size(), std::move(text)};
}

bool hasToken(StringRef text, ArrayRef<StringRef> wanted) {
  return any_of(tokenize(text), [&](const TextToken &token) { return is_contained(wanted, token.text); });
}

/// Whether a name or an index is followed by one of these signs, as in a call or a communication.
bool hasNameBefore(StringRef text, ArrayRef<StringRef> signs) {
  std::vector<TextToken> tokens = tokenize(text);
  for (size_t i = 1; i < tokens.size(); ++i)
    if ((tokens[i - 1].kind == TextToken::Kind::LowerName || tokens[i - 1].text == "]") &&
        is_contained(signs, tokens[i].text))
      return true;
  return false;
}

bool onlyReads(const ast::FunctionStatement &function) {
  StringRef body = function.body ? spellingOf(function.body->range) : "";
  return function.isOperation && !function.guard && function.result.kind != ast::TypeName::Kind::Void &&
         function.body && !body.contains("++") && !body.contains("--") && !hasNameBefore(body, {"("}) &&
         !hasToken(body, {"=", ":=", "assume", "assert", "when"});
}

/// The sites of one definition.
class SiteFinder {
public:
  SiteFinder(const EditWords &words, const ast::Definition &own, std::vector<ConditionSite> &sites)
      : words(words), own(own), tokens(tokenize(spellingOf(own.range))), hasData(!isa<ast::ProcessDefinition>(own)),
        sites(sites) {}

  void run() {
    for (Outline outline(own, words.system); const Outline::Expression &expression : outline.expressions)
      collectFormulas(*expression.root);
    for (const ast::Definition *other : hasData ? ArrayRef(words.system) : ArrayRef<const ast::Definition *>())
      if (other != &own && isa<ast::ComponentDefinition, ast::FunctionDefinition>(other))
        append_range(tokens, tokenize(spellingOf(other->range)));
    Scope scope;
    for (const ast::Definition *other : hasData ? ArrayRef(words.system) : ArrayRef<const ast::Definition *>())
      if (const auto *shared = dyn_cast<ast::SharedDefinition>(other))
        declare(shared->declaration, scope, /*isShared=*/true);
    auto visitAll = [&](const auto &definition, ArrayRef<const ast::Statement *> items) {
      for (const ast::Parameter &parameter : definition.parameters)
        if (!spellingOf(parameter.defaultValue->range).contains('\''))
          scope.variables.push_back({parameter.name.name, {}, {}});
      visitRow(items, scope, Row::Plain);
      for (const ast::LocalProcess &local : definition.locals) {
        Scope inner = scope;
        for (const ast::IndexSpec &index : local.indices)
          declare(index, inner);
        visit(local.body, inner);
      }
    };
    if (const auto *process = dyn_cast<ast::ProcessDefinition>(&own)) {
      visitAll(*process, {});
    } else if (const auto *component = dyn_cast<ast::ComponentDefinition>(&own)) {
      head = spellingOf(component->braces).substr(1, 0);
      visitAll(*component, component->items);
    } else if (const auto *function = dyn_cast<ast::FunctionDefinition>(&own); function && function->function->body) {
      head = spellingOf(function->function->body->range).substr(1, 0);
      visit(*function->function, scope, /*mayWait=*/false);
    }
  }

private:
  using Form = ConditionSite::Form;
  using Role = ConditionTerm::Role;
  struct Variable {
    StringRef name, type; ///< A parameter has no type.
    ArrayRef<const ast::Expr *> sizes;
    bool isShared = false;
  };
  struct Scope {
    std::vector<Variable> variables;
    StringRef function;
    bool isAtomic = false;
    bool seesShared = true; ///< A step that communicates or calls cannot also read shared variables.
  };
  /// Statements one after the other may be a branch of `select`, or all that an `if` does.
  enum class Row { Plain, Branch, OnlyWay };

  template <typename Kind> const Kind *find(StringRef name) const {
    for (const ast::Definition *definition : words.system)
      if (isa<Kind>(definition) && definition->name.name == name)
        return cast<Kind>(definition);
    return nullptr;
  }
  SourceEdit edit(StringRef old, std::string text) const { return replacing(words.text, old, std::move(text)); }
  SourceEdit before(StringRef place, std::string text) const { return edit(place.take_front(0), std::move(text)); }
  SourceEdit after(StringRef place, std::string text) const { return edit(place.take_back(0), std::move(text)); }

  //===--------------------------------------------------------------------===//
  // What a condition can see
  //===--------------------------------------------------------------------===//

  static void declare(const ast::Declaration &declaration, Scope &scope, bool isShared = false) {
    for (const ast::Declarator &item : declaration.items)
      scope.variables.push_back({item.name.name, spellingOf(declaration.type.range), item.sizes, isShared});
  }
  static void declare(const ast::IndexSpec &index, Scope &scope) {
    if (index.variable)
      scope.variables.push_back({index.variable->name, spellingOf(index.range).split(':').second.trim(), {}});
  }

  /// `isDefined` is the condition under which the term has a value, if there is one.
  void addTerm(const std::string &text, StringRef type, Role role, StringRef isDefined = {}) {
    std::vector<ConditionTerm> &terms = sites.back().terms;
    if (const auto *record = find<ast::StructDefinition>(type)) {
      for (const ast::Declaration &member : record->members)
        for (const ast::Declarator &item : member.items)
          if (item.sizes.empty() && !text.ends_with(")"))
            addTerm(spell(text, ".", item.name.name), spellingOf(member.type.range), role, isDefined);
      return;
    }
    if (type == "real" || (type.ends_with("]") && !type.starts_with("bits")) || all_of(text, isDigit) ||
        any_of(terms, [&](const ConditionTerm &term) { return term.text == text; }))
      return;
    const auto *range = find<ast::RangeDefinition>(type);
    auto [low, high] =
        range ? std::pair(spellingOf(range->low->range), spellingOf(range->high->range)) : type.split("..");
    ConditionTerm &term = terms.emplace_back(ConditionTerm{text, role, type == "bool"});
    term.isTruth |= !hasData && low.trim().equals_insensitive("false");
    const auto *set = find<ast::SetDefinition>(type);
    if (StringRef list = set ? spellingOf(set->value->range) : type; list.consume_front("{") && !list.contains('['))
      for (StringRef member : split(list.drop_back(), ','))
        term.members.push_back(spell(hasData ? "" : "'", member.trim()));
    std::string value = term.isTruth ? spell("(", text, " ? 1 : 0)") : spell("int(", text, ")");
    values.push_back(isDefined.empty() ? value : spell(isDefined, " ? ", value, " : 0"));
    for (StringRef bound : {low.trim(), high.trim()})
      if (!high.empty() && none_of(tokenize(bound), [](const auto &t) { return t.kind == TextToken::Kind::LowerName; }))
        bounds.push_back(bound);
  }

  /// The token behind the brackets or parentheses that open at `at`.
  size_t behindGroup(size_t at) const {
    for (int depth = 0; at < tokens.size();)
      if (StringRef text = tokens[at++].text;
          (depth += int(text == "[" || text == "(") - int(text == "]" || text == ")")) == 0)
        break;
    return at;
  }
  StringRef tokenAt(size_t at) const { return at < tokens.size() ? tokens[at].text : ""; }
  StringRef textOf(size_t first, size_t end) const {
    return {tokens[first].text.begin(), static_cast<size_t>(tokens[end - 1].text.end() - tokens[first].text.begin())};
  }

  /// Whether the indices and arguments among some tokens use only plain variables of the scope.
  bool isInScope(size_t first, size_t end, const Scope &scope) const {
    for (size_t at = first + 1; at < end; ++at)
      if (tokens[at].kind == TextToken::Kind::LowerName && tokens[at - 1].text != "." &&
          !is_contained({"true", "false"}, tokens[at].text) && none_of(scope.variables, [&](const Variable &variable) {
            return variable.name == tokens[at].text && variable.sizes.empty() && !variable.isShared;
          }))
        return false;
    return true;
  }

  /// Notes the arithmetic of the definition that is more than a step up or down, such as `(tail+1)%N` or `1-Me`.
  void collectFormulas(const ast::Expr &e) {
    using Op = ast::BinaryOperator;
    const auto *binary = dyn_cast<ast::BinaryExpr>(&e);
    if (isa<ast::ParenExpr, ast::UnaryExpr>(e))
      collectFormulas(isa<ast::ParenExpr>(e) ? *cast<ast::ParenExpr>(e).inner : *cast<ast::UnaryExpr>(e).operand);
    else if (binary && binary->op < Op::Add)
      for (const ast::Expr *side : {binary->lhs, binary->rhs})
        collectFormulas(*side);
    else if (binary && (binary->op > Op::Subtract || !isa<ast::IntegerExpr>(binary->rhs)))
      formulas.push_back(spellingOf(e.range));
  }

  /// Those formulas that use only terms of the site, and that cannot divide by zero.
  void addFormulas() {
    constexpr size_t MaxFormulas = 4;
    std::vector<ConditionTerm> &terms = sites.back().terms;
    size_t most = terms.size() + MaxFormulas;
    for (StringRef formula : formulas) {
      Role role = Role::Constant;
      bool fits = terms.size() < most && formula.find_first_of("[.'") == StringRef::npos, hasDivided = false;
      for (const TextToken &token : tokenize(formula)) {
        auto term = find_if(terms, [&](const ConditionTerm &one) { return one.text == token.text; });
        bool isFree = term != terms.end() && term->role == Role::Variable;
        fits &= token.kind != TextToken::Kind::LowerName || (isFree && !hasDivided);
        hasDivided |= token.text == "/" || token.text == "%";
        role = term == terms.end() ? role : std::min(role, term->role);
      }
      if (fits) // A remainder is no bound, so it is compared like a variable.
        addTerm(formula.str(), {}, role == Role::Parameter && hasDivided ? Role::Variable : role);
    }
  }

  /// The elements of an array that the definition uses.
  void addElements(const Variable &array, const Scope &scope) {
    for (size_t first = 1; first < ownTokens; ++first) {
      if (tokens[first].text != array.name || tokens[first - 1].text == "." ||
          tokens[first].text.data() == array.name.data())
        continue;
      size_t end = first + 1, count = 0;
      std::string isDefined = "true";
      for (; count < array.sizes.size() && tokenAt(end) == "["; end = behindGroup(end))
        if (StringRef size = spellingOf(array.sizes[count++]->range), index = textOf(end + 1, behindGroup(end) - 1);
            !find<ast::SetDefinition>(size) && !find<ast::RangeDefinition>(size))
          isDefined += spell(" && (", index, ") >= 0 && (", index, ") < (", size, ")");
      if (count == array.sizes.size() && isInScope(first, end, scope))
        addTerm(textOf(first, end).str(), array.type, Role::Variable, isDefined);
    }
  }

  /// For each call of the system, the operations of the same provider that only read and need no new arguments.
  void addCalls(const Scope &scope) {
    constexpr size_t MaxTerms = 16; // No call is borrowed beyond these.
    for (size_t first = 1; first < tokens.size() && (first < ownTokens || values.size() < MaxTerms); ++first) {
      if (first == ownTokens)
        firstBorrowed = values.size();
      // A name behind a dot is part of a longer one, and behind a type it is declared.
      if (tokens[first].kind != TextToken::Kind::LowerName || tokens[first - 1].text == "." ||
          (isAlnum(tokens[first - 1].text.back()) && tokens[first - 1].kind != TextToken::Kind::Comment &&
           !is_contained({"else", "or", "idle", "return", "do"}, tokens[first - 1].text)))
        continue;
      size_t end = first + 1;
      while (tokenAt(end) == "." || tokenAt(end) == "[")
        end = tokenAt(end) == "." ? end + 2 : behindGroup(end);
      if (tokenAt(end) != "(" || !isInScope(first, end, scope))
        continue;
      StringRef called = tokens[end - 1].text, prefix = textOf(first, end).drop_back(called.size());
      for (const ast::Definition *provider : words.system) {
        std::vector<const ast::FunctionStatement *> operations = operationsOf(*provider);
        if (provider == &own || none_of(operations, [&](const auto *one) { return one->name.name == called; }))
          continue;
        for (const ast::FunctionStatement *operation :
             make_filter_range(operations, [](auto *o) { return onlyReads(*o); }))
          if (StringRef type = spellingOf(operation->result.range); operation->formals.empty())
            addTerm(spell(prefix, operation->name.name, "()"), type, Role::Variable);
          else if (operation->name.name == called && isInScope(first, behindGroup(end), scope))
            addTerm(textOf(first, behindGroup(end)).str(), type, Role::Variable);
      }
    }
  }

  static std::vector<const ast::FunctionStatement *> operationsOf(const ast::Definition &definition) {
    std::vector<const ast::FunctionStatement *> operations;
    const auto *component = dyn_cast<ast::ComponentDefinition>(&definition);
    for (const ast::Statement *item : component ? component->items : ArrayRef<const ast::Statement *>())
      if (const auto *function = dyn_cast<ast::FunctionStatement>(item); function && function->isOperation)
        operations.push_back(function);
    return operations;
  }

  /// Begins a site, with its terms.
  ConditionSite &open(Form form, StringRef text, const Scope &scope, bool hasOtherWay) {
    constexpr size_t MaxConstants = 6;
    ConditionSite &site = sites.emplace_back();
    site.form = form;
    site.definition = own.name.name;
    site.function = scope.function;
    site.text = site.name = text;
    site.hasOtherWay = hasOtherWay;
    values.clear();
    bounds.clear();
    firstBorrowed = SIZE_MAX;
    StringSet<> seen; // The innermost variable of a name hides the others.
    for (const Variable &variable : reverse(scope.variables)) {
      if (!seen.insert(variable.name).second || (variable.isShared && !scope.seesShared))
        continue;
      if (variable.sizes.empty())
        addTerm(variable.name.str(), variable.type, variable.type.empty() ? Role::Parameter : Role::Variable);
      else
        addElements(variable, scope);
    }
    if (hasData && hasOtherWay && !scope.isAtomic)
      addCalls(scope);
    addFormulas();
    size_t most = site.terms.size() + MaxConstants;
    for (StringRef bound : bounds)
      addTerm(bound.str(), {}, Role::Constant);
    for (bool mustBeUsed : {true, false})
      for (const ast::Definition *other : words.system)
        if (const auto *constant = dyn_cast<ast::ConstDefinition>(other);
            constant && !spellingOf(constant->value->range).contains('\'') &&
            (mustBeUsed ? hasToken(spellingOf(own.range), other->name.name) : site.terms.size() < most))
          addTerm(other->name.name.str(), {}, Role::Constant);
    return site;
  }

  static StringRef conditionOf(const ast::Expr &e) {
    return isa<ast::ParenExpr>(e) ? conditionOf(*cast<ast::ParenExpr>(e).inner) : spellingOf(e.range);
  }
  StringRef written() const { return sites.back().form == Form::Written ? sites.back().text : hasData ? "true" : "1"; }

  //===--------------------------------------------------------------------===//
  // Probes of the last site
  //===--------------------------------------------------------------------===//

  std::string probeAction(StringRef choice) const {
    std::string label = spell(SiteProbe, "[", choice, "]", SiteProbeGap, "[!(", written(), ")]");
    for (const ConditionTerm &term : sites.back().terms)
      label += spell(SiteProbeGap, "[", term.text, "]");
    return label;
  }

  /// The statements that reveal the calls, or the other terms, from the term `first` on.
  std::string stores(bool ofCalls, size_t first = 0) const {
    std::string text;
    for (auto [i, term] : enumerate(sites.back().terms))
      if (i >= first && hasNameBefore(term.text, {"("}) == ofCalls)
        text += spell(SiteProbe, std::to_string(i + 1), " = ", values[i], "; ");
    return text;
  }

  std::string probeStatements() const {
    return spell(" probe_0 = (", written(), ") ? 2 : 1; atomic { ", stores(/*ofCalls=*/false), "} ",
                 stores(/*ofCalls=*/true));
  }

  void addProbe(std::vector<SourceEdit> changes) {
    // In a function of the file, an initializer would be a step.
    bool isInitialized = isa<ast::ComponentDefinition>(own);
    std::string declarations = spell(" bool probe_free", isInitialized ? " = false" : "", "; ");
    for (size_t i = 0; i <= values.size(); ++i)
      declarations += spell(i == 0 ? "0..2 " : "int ", SiteProbe, std::to_string(i), isInitialized ? " = 0; " : "; ");
    if (const auto *process = dyn_cast<ast::ProcessDefinition>(&own); !process)
      changes.insert(changes.begin(), before(head, declarations));
    else if (StringRef shown =
                 process->hiding && process->hiding->expose ? spellingOf(process->hiding->set->range) : "";
             !shown.empty())
      changes.push_back(edit(shown, spell("{", shown, ", ", SiteProbe, "}")));
    sites.back().probes.push_back(changes);
    // What another definition calls may have no provider for this one. Without the calls, their terms are always 0.
    if (std::string borrowed = stores(/*ofCalls=*/true, firstBorrowed); !borrowed.empty())
      for (SourceEdit &change : sites.back().probes.emplace_back(std::move(changes)))
        if (size_t at = change.text.find(borrowed); at != std::string::npos)
          change.text.erase(at, borrowed.size());
  }

  /// The probes for `step` in the place of `whole`. Only so many values fit into one step with a plain action.
  void probeGuarded(StringRef whole, StringRef step) {
    addProbe({edit(whole, spell("atomic {", probeStatements(), "assume(probe_free); ", step, " }"))});
    addProbe({edit(whole, spell("{", probeStatements(), "when (probe_free) ", step, " }"))});
  }

  //===--------------------------------------------------------------------===//
  // Processes, and components in their form
  //===--------------------------------------------------------------------===//

  void visit(const ast::ProcessBody *body, const Scope &scope) {
    if (const auto *conditional = dyn_cast_or_null<ast::IfBody>(body)) {
      bool isTest = isErrorBody(conditional->otherwise) ||
                    any_of(conditional->branches, [](const auto &branch) { return isErrorBody(branch.body); });
      for (const ast::IfBody::Branch &branch : conditional->branches) {
        StringRef condition = spellingOf(branch.condition->range);
        size_t keyword = words.text.take_front(condition.data() - words.text.data()).rfind("if");
        if (!isTest)
          open(Form::Written, conditionOf(*branch.condition), scope, /*hasOtherWay=*/true);
        if (!isTest && !hasData)
          addProbe({{keyword, 0, spell("(", probeAction("probe_free:0..1"), " -> ")},
                    edit(condition, "probe_free"),
                    after(spellingOf(body->range), ")")});
        visit(branch.body, scope);
      }
      visit(conditional->otherwise, scope);
    } else if (const auto *choice = dyn_cast_or_null<ast::ChoiceBody>(body)) {
      bool hasElse = any_of(choice->alternatives, [](const ast::Alternative *alternative) {
        return alternative->actions.front()->kind == ast::Action::Kind::Else;
      });
      for (const ast::Alternative *alternative : choice->alternatives)
        if (!isErrorBody(alternative->body))
          visit(*alternative, scope, hasElse);
    }
  }

  void visit(const ast::Alternative &alternative, Scope scope, bool hasElse) {
    for (const ast::Action *action : alternative.actions) {
      bool isFirst = action == alternative.actions.front();
      const ast::Expr *guard = isFirst ? alternative.guard : nullptr;
      StringRef text = spellingOf(action->range),
                whole = isFirst ? spellingOf({alternative.range.Start, action->range.End}) : text;
      if (hasData && action->label && action->label->parts.size() == 1 && action->label->parts.front().index.low) {
        open(Form::Written, conditionOf(*action->label->parts.front().index.low), scope, /*hasOtherWay=*/false);
        if (!isFirst || !hasElse)
          addProbe({edit(text, spell("atomic {", probeStatements(), "assume(probe_free); }"))});
      } else if (isFirst && action->kind != ast::Action::Kind::Else) {
        open(guard ? Form::Written : Form::NewGuard, guard ? conditionOf(*guard) : text, within(scope, text),
             /*hasOtherWay=*/false);
        if (hasData && !hasElse)
          addProbe({edit(whole, spell("atomic {", probeStatements(), "assume(probe_free); ", text, "; }"))});
        // Without its guard, an alternative may have an empty range. Then the guard can only be narrowed.
        for (StringRef step : {text, whole})
          if (!hasData)
            addProbe({edit(whole, spell(step, " -> ", probeAction("1")))});
      }
      if (action->statement)
        visit(*action->statement, scope, /*mayWait=*/false);
      for (const ast::LabelPart &part : action->label ? action->label->parts : ArrayRef<ast::LabelPart>())
        declare(part.index, scope);
    }
    visit(alternative.body, scope);
  }

  //===--------------------------------------------------------------------===//
  // Statements
  //===--------------------------------------------------------------------===//

  static Scope within(Scope scope, StringRef step) {
    scope.isAtomic = true;
    scope.seesShared &= !hasNameBefore(step, {"(", "!", "?"});
    return scope;
  }

  void visitBody(const ast::Statement *body, Scope scope, Row row = Row::Plain) {
    if (const auto *block = dyn_cast_or_null<ast::BlockStatement>(body))
      visitRow(block->items, scope, row);
    else if (body)
      visitRow(body, scope, row, /*lacksBraces=*/true);
  }

  void visitRow(ArrayRef<const ast::Statement *> statements, Scope &scope, Row row, bool lacksBraces = false) {
    constexpr size_t ShortRun = 3;
    for (auto [at, statement] : enumerate(statements)) {
      bool isOffer = row == Row::Branch && at == 0;
      for (size_t last = at; last < statements.size() && !isOffer; ++last) {
        if (!isa<ast::StepStatement, ast::AtomicStatement, ast::WhenStatement, ast::JumpStatement,
                 ast::ReturnStatement>(statements[last]) ||
            hasToken(spellingOf(statements[last]->range), {"assert", "accept"}))
          break;
        // A run is short, or it is the rest of its block. To skip all that an `if` does, its condition is narrowed.
        if (last + 1 == statements.size() ? row == Row::OnlyWay && at == 0 : last >= at + ShortRun)
          continue;
        StringRef run = spellingOf({statement->range.Start, statements[last]->range.End});
        open(Form::NewIf, run, scope, /*hasOtherWay=*/true).isRun = last > at;
        sites.back().lacksBraces = lacksBraces;
        addProbe({edit(run, spell("{", probeStatements(), "if (probe_free) { ", run, " } }"))});
      }
      // A new guard would hold a thread up for ever, unless it has another offer or somebody else can change a term.
      visit(*statement, scope,
            !scope.isAtomic &&
                (isOffer || !operationsOf(own).empty() || any_of(scope.variables, std::mem_fn(&Variable::isShared))));
    }
  }

  void visit(const ast::FunctionStatement &function, Scope scope) {
    scope.function = function.name.name;
    scope.isAtomic = function.isOperation;
    scope.seesShared = !function.isOperation;
    for (const ast::Formal &formal : function.formals)
      if (function.body && formal.type.sizes.empty())
        scope.variables.push_back({formal.name.name, spellingOf(formal.type.range), {}});
    if (function.body && function.isOperation) {
      StringRef body = spellingOf(function.body->range), guard = function.guard ? conditionOf(*function.guard) : body;
      open(function.guard ? Form::Written : Form::NewGuard, guard, scope, /*hasOtherWay=*/false).name = scope.function;
      addProbe({edit(guard.take_front(function.guard ? guard.size() : 0), function.guard ? "true" : ""),
                after(body.take_front(), spell(probeStatements(), "assume(probe_free); "))});
    }
    visitBody(function.body, scope);
  }

  void visit(const ast::IfStatement &conditional, const Scope &scope) {
    for (const ast::IfStatement::Branch &branch : conditional.branches) {
      if (!spellingOf(branch.body->range).ltrim("{ \t\r\n").starts_with("assert")) {
        open(Form::Written, conditionOf(*branch.condition), scope, /*hasOtherWay=*/true);
        addProbe({edit(spellingOf(branch.head), spell("{", probeStatements(), "if (probe_free)")),
                  after(spellingOf(conditional.range), "}")});
      }
      visitBody(branch.body, scope,
                conditional.branches.size() == 1 && !conditional.otherwise ? Row::OnlyWay : Row::Plain);
    }
    visitBody(conditional.otherwise, scope);
  }

  void visit(const ast::LoopStatement &loop, Scope scope) {
    if (loop.declaration)
      declare(*loop.declaration, scope);
    if (StringRef condition = loop.condition ? conditionOf(*loop.condition) : "true"; condition != "true") {
      open(Form::Written, condition, scope, /*hasOtherWay=*/true);
      std::string test = spell(probeStatements(), "if (!probe_free) break; ");
      StringRef body = spellingOf(loop.body->range);
      bool isLast = loop.form == ast::LoopStatement::Form::DoWhile;
      addProbe({edit(condition, "true"), edit(body, spell("{", isLast ? "" : test, body, isLast ? test : "", "}"))});
    }
    visitBody(loop.body, scope);
  }

  void visit(const ast::Statement &statement, Scope &scope, bool mayWait) {
    StringRef text = spellingOf(statement.range);
    if (mayWait && isa<ast::StepStatement, ast::AtomicStatement>(statement)) {
      open(Form::NewGuard, text, within(scope, text), /*hasOtherWay=*/false).name = text.rtrim("; ");
      probeGuarded(text, text);
    }
    if (const auto *declaration = dyn_cast<ast::DeclareStatement>(&statement)) {
      declare(declaration->declaration, scope);
    } else if (const auto *function = dyn_cast<ast::FunctionStatement>(&statement)) {
      visit(*function, scope);
    } else if (const auto *conditional = dyn_cast<ast::IfStatement>(&statement)) {
      visit(*conditional, scope);
    } else if (const auto *loop = dyn_cast<ast::LoopStatement>(&statement)) {
      visit(*loop, scope);
    } else if (const auto *select = dyn_cast<ast::SelectStatement>(&statement)) {
      for (ArrayRef<const ast::Statement *> branch : select->branches) {
        Scope inner = scope;
        visitRow(branch, inner, Row::Branch);
      }
    } else if (const auto *guarded = dyn_cast<ast::WhenStatement>(&statement)) {
      StringRef step = spellingOf(guarded->step->range);
      open(Form::Written, conditionOf(*guarded->condition), within(scope, step), /*hasOtherWay=*/false);
      probeGuarded(text, step);
      visit(*guarded->step, scope, /*mayWait=*/false);
    } else if (const auto *claim = dyn_cast<ast::ClaimStatement>(&statement); claim && !claim->isAssert) {
      open(Form::Written, conditionOf(*claim->condition), scope, /*hasOtherWay=*/false);
      probeGuarded(text, ";");
    } else if (const auto *idle = dyn_cast<ast::IdleStatement>(&statement)) {
      visit(*idle->marked, scope, mayWait);
    } else if (const auto *atomic = dyn_cast<ast::AtomicStatement>(&statement)) {
      visitBody(atomic->body, within(scope, text));
    } else if (isa<ast::BlockStatement>(statement)) {
      visitBody(&statement, scope);
    }
  }

  const EditWords &words;
  const ast::Definition &own;
  std::vector<TextToken> tokens; ///< Of the definition, and then of the other components and functions.
  size_t ownTokens = tokens.size();
  std::vector<StringRef> formulas;
  bool hasData;
  std::vector<ConditionSite> &sites;
  StringRef head;                  ///< Where the variables of a probe are declared.
  std::vector<std::string> values; ///< For each term of the last site, an expression of type `int`.
  std::vector<StringRef> bounds;   ///< Of the types of these terms.
  size_t firstBorrowed = 0;        ///< From this term on, calls are those of other definitions.
};

} // namespace

ModelEdit ConditionSite::editWith(const std::string &condition, Use use, StringRef file) const {
  auto enclosed = [](StringRef part, StringRef other) {
    return part.contains(other) || part.contains('?') ? spell("(", part, ")") : part.str();
  };
  ModelEdit edit;
  edit.definition = definition;
  edit.function = function;
  edit.condition = condition;
  if (form == Form::NewGuard) {
    edit.kind = EditKind::Guard;
    edit.changes = {replacing(file, text.take_front(0), spell("when (", condition, ") "))};
    edit.description = spell(cited(name), " gets the guard ", cited(condition));
  } else if (form == Form::NewIf) {
    StringRef line = file.take_front(text.data() - file.data()).rsplit('\n').second;
    std::string gap = spell("\n", line.take_while(isSpace)), body = text.str();
    if (isRun && text.contains('\n'))
      body = spell("{", gap, "  ", join(split(text, '\n'), "\n  "), gap, "}");
    else if (isRun)
      body = spell("{ ", text, " }");
    edit.kind = EditKind::Widen;
    edit.changesValues = hasNameBefore(text, {"=", ":=", "!", "?"}) || text.contains("++") || text.contains("--") ||
                         text.contains("+=") || text.contains("-=");
    edit.changes = {
        replacing(file, text, spell(lacksBraces ? "{ " : "", "if (", condition, ") ", body, lacksBraces ? " }" : ""))};
    edit.description = spell(cited(text.rtrim("; ")), " is done only if ", cited(condition));
  } else {
    std::string whole = condition;
    if (use == Use::Narrowing)
      whole = spell(enclosed(text, "||"), " && ", enclosed(condition, "||"));
    else if (use == Use::Widening)
      whole = spell(enclosed(text, "&&"), " || ", enclosed(condition, "&&"));
    edit.kind = use == Use::Alone                     ? EditKind::Operand
                : use == Use::Widening || hasOtherWay ? EditKind::Widen
                                                      : EditKind::Narrow;
    edit.changes = {replacing(file, text, whole)};
    edit.description = spell(cited(text), " becomes ", cited(whole));
    edit.condition = use == Use::Narrowing ? condition : whole;
  }
  return edit;
}

std::vector<ConditionSite> conditionSitesOf(const EditWords &words) {
  std::vector<ConditionSite> sites;
  for (const ast::Definition *definition : words.editable)
    SiteFinder(words, *definition, sites).run();
  erase_if(sites, [](const ConditionSite &site) {
    return all_of(site.terms, [](const ConditionTerm &term) { return term.role == ConditionTerm::Role::Constant; });
  });
  std::ranges::stable_sort(sites, {}, [](const ConditionSite &site) { return std::pair(site.form, site.isRun); });
  return sites;
}

} // namespace tenon
