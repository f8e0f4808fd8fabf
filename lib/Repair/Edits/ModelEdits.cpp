//===- ModelEdits.cpp - What a person would do to a model -----------------===//

#include "tenon/Repair/Edits/ModelEdits.h"

#include "EditText.h"

#include "tenon/Front/Syntax/Tokens.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"

#include <deque>
#include <map>
#include <set>

using namespace llvm;

namespace tenon {
namespace {

using Texts = SetVector<std::string, std::vector<std::string>, StringSet<>>;

/// `text` one more or less.
std::string shifted(StringRef text, int by) {
  int64_t number = 0;
  return text.getAsInteger(10, number) || number == INT64_MAX ? cat(text, by < 0 ? "-1" : "+1")
                                                              : std::to_string(number + by);
}

/// Whether a step of a component stores what it has computed.
bool assigns(StringRef step) {
  return step.take_front(step.find_first_of("!?(")).contains('=') || step.contains("++") || step.contains("--");
}

bool hasNumber(StringRef text) {
  return text.find_first_of("123456789") != StringRef::npos;
}

bool handlesValues(StringRef step) {
  return assigns(step) || step.find_first_of("!?") != StringRef::npos;
}

/// `a >= b` for `a < b`.
std::string opposite(StringRef condition) {
  static constexpr std::array<StringRef, 6> Signs{" < ", " >= ", " > ", " <= ", " == ", " != "};
  for (auto [i, sign] : enumerate(Signs))
    if (auto [left, right] = condition.split(sign);
        !right.empty() && cat(left, right).find_first_of("<>=!&|?") == std::string::npos)
      return cat(left, Signs[i ^ 1], right);
  return cat("!(", condition, ")");
}

/// `signal` and `cond[i].` for `cond[i].signal`. Arguments and indices at the end are left out.
StringRef lastPartOf(StringRef step) {
  StringRef label = step.take_front(step.find_first_of("(!?"));
  while (label.ends_with("]") && label.contains('['))
    label = label.rsplit('[').first;
  return label.substr(label.rfind('.') + 1);
}
StringRef prefixOf(StringRef step) {
  return between(step.begin(), lastPartOf(step).begin());
}

/// Two steps as they are written, and without their prefixes.
std::array<std::pair<StringRef, StringRef>, 2> pairsOf(StringRef first, StringRef second) {
  return {{{first, second}, {first.substr(first.rfind('.') + 1), second.substr(second.rfind('.') + 1)}}};
}

/// The simple steps of a row, and the state that it leads to. Other steps are empty.
SmallVector<StringRef> wordsOf(const Outline::Row &row) {
  SmallVector<StringRef> all(map_range(row.steps, std::mem_fn(&Outline::Step::plain)));
  if (row.alternative && isa<ast::ReferenceBody>(row.alternative->body))
    all.back() = spellingOf(row.alternative->body->range);
  return all;
}

/// The edits of one definition.
class EditMaker : EditText {
public:
  EditMaker(const EditWords &words, const std::deque<Outline> &system, const Outline &own,
            std::vector<ModelEdit> &edits)
      : EditText(words.text), words(words), system(system), own(own), name(nameOf(own.definition)),
        hasData(!isa<ast::ProcessDefinition, ast::CompositeDefinition>(own.definition)), edits(edits) {
    for (const TextToken &token : tokenize(spellingOf(own.definition.range))) {
      if (token.kind == TextToken::Kind::Number || isa_and_nonnull<ast::ConstDefinition>(find(token.text)))
        constants.insert(token.text.str());
    }
    for (const ast::Definition *other : words.system)
      if (isa<ast::ConstDefinition>(other) && constants.size() < MaxConstants)
        constants.insert(other->name.name.str());
    for (const Outline::Row &row : own.rows)
      for (const Outline::Step &step : row.steps)
        if (step.isSimple)
          ++ownSteps[step.plain];
    for (const Outline &other : system)
      for (const Outline::Row &row : other.rows)
        for (const Outline::Step &step : row.steps)
          if (other.definition.given && hasData && !step.plain.contains('('))
            givenEvents.insert(step.plain);
    for (const Outline &other : system)
      for (const Outline::Row &row : other.rows)
        for (const Outline::Step &step : row.steps) {
          systemSteps.insert(step.plain);
          if (!step.plain.empty() && other.locals.empty())
            doers[lastPartOf(step.plain)].insert(&other);
        }
    for (const ast::Definition *other : words.system)
      if (const auto *set = dyn_cast<ast::SetDefinition>(other))
        for (const ast::LabelElement *member : set->value->elements)
          members.insert(spellingOf(member->range));
    for (const Outline &other : system)
      for (const Outline::Row &row : other.rows)
        // A mere pair, as a lock has it, does not say what its users do in between.
        for (SmallVector<StringRef> all = wordsOf(row); auto [first, second] : zip(all, drop_begin(all)))
          if (!first.empty() && !second.empty() && (row.steps.size() > 3 || other.rows.size() > 1))
            for (auto pair : pairsOf(first, second))
              neighbors[pair].insert(&row);
  }

  void run() {
    for (const Outline::Expression &expression : own.expressions) {
      function = expression.scope.function;
      size_t first = edits.size();
      const auto *top = dyn_cast<ast::BinaryExpr>(&unwrapped(*expression.root));
      change(*expression.root, expression, /*isTight=*/false);
      for (ModelEdit &made : drop_begin(edits, first)) {
        made.kind = expression.isSize ? EditKind::Recast : made.kind;
        made.changesValues = hasData && !expression.isCondition &&
                             !(top && is_contained({"<", "<=", ">", ">=", "==", "!="}, spellingOf(top->opRange)));
        if (expression.isCondition)
          made.condition = editedPart(spellingOf(unwrapped(*expression.root).range), made.changes);
      }
      if (expression.isCondition)
        extend(expression);
    }
    size_t ofRows = edits.size();
    for (const Outline::Row &row : own.rows)
      editRow(row);

    for (ModelEdit &made : drop_begin(edits, ofRows))
      made.changesValues = hasData &&
                           !is_contained({EditKind::Guard, EditKind::Widen, EditKind::Sibling, EditKind::Borrow,
                                          EditKind::Enclose, EditKind::Copy, EditKind::Reshape},
                                         made.kind) &&
                           any_of(made.changes, [&](const SourceEdit &change) {
                             if (made.kind == EditKind::Exchange || made.kind == EditKind::Move)
                               return assigns(change.text) && !onlyPublishes(change.text, made.changes);
                             return made.kind == EditKind::Operator || handlesValues(change.text) ||
                                    handlesValues(words.text.substr(change.offset, change.length));
                           });
    function = {};
    for (const Outline::Choice &choice : own.choices)
      editChoice(choice);
    for (auto [whole, way] : own.branches)
      replace(EditKind::Reshape, whole, way.str());
    for (const auto &[reference, scope] : own.references)
      redirect(*reference, scope);
    for (const Outline::Operand &operand : own.operands)
      editOperand(operand);
    for (auto [renamed, old] : own.relabels)
      editRelabel(renamed, old);
    for (StringRef callee : own.callees)
      changeCallee(callee);
    editExtension();
    if (const auto *channel = dyn_cast<ast::ChannelDefinition>(&own.definition))
      changeCapacity(*channel);
  }

private:
  using Scope = Outline::Scope;
  static constexpr size_t MaxConstants = 6;

  void add(EditKind kind, std::vector<SourceEdit> changes, std::string description,
           std::optional<SourceEdit> probe = {}) {
    // A statement cannot be moved to a place within itself.
    for (const SourceEdit &outer : changes)
      for (const SourceEdit &inner : changes)
        if (outer.offset < inner.offset && inner.offset < outer.offset + outer.length)
          return;
    edits.push_back({kind, name, function, std::move(changes), std::move(description), std::move(probe)});
  }
  /// Returns a part of the text after changes that lie within it.
  std::string editedPart(StringRef part, std::vector<SourceEdit> changes) const {
    for (SourceEdit &change : changes)
      change.offset -= static_cast<size_t>(part.begin() - words.text.begin());
    return applyEdits(part, std::move(changes));
  }
  /// `shown` is a text around `old`, for the description.
  void replace(EditKind kind, StringRef old, const std::string &text, StringRef shown = {},
               std::optional<SourceEdit> probe = {}) {
    shown = shown.empty() ? old : shown;
    if (old != text)
      add(kind, {edit(old, text)},
          cat(quote(shown), " becomes ",
              quote(cat(between(shown.begin(), old.begin()), text, between(old.end(), shown.end())))),
          std::move(probe));
  }

  //===--------------------------------------------------------------------===//
  // Words
  //===--------------------------------------------------------------------===//

  const ast::Definition *find(StringRef wanted) const {
    auto found =
        find_if(words.system, [&](const ast::Definition *definition) { return definition->name.name == wanted; });
    return found == words.system.end() || wanted.empty() ? nullptr : *found;
  }

  /// The library is no place to copy from.
  bool isUsers(const Outline &outline) const {
    const char *start = outline.definition.range.Start.getPointer();
    return words.text.begin() <= start && start < words.text.end();
  }

  bool isShared(StringRef variable) const {
    return any_of(words.system, [&](const ast::Definition *definition) {
      const auto *shared = dyn_cast<ast::SharedDefinition>(definition);
      return shared &&
             any_of(shared->declaration.items, [&](const ast::Declarator &item) { return item.name.name == variable; });
    });
  }
  bool usesShared(StringRef text) const {
    return any_of(words.system, IsaPred<ast::SharedDefinition>) &&
           any_of(tokenize(text), [&](const TextToken &token) { return isShared(token.text); });
  }

  /// Whether a step stores to a shared variable that the step with which it changes places does not name. Then each
  /// stores the same as before, and only the others see a difference.
  bool onlyPublishes(StringRef step, ArrayRef<SourceEdit> exchange) const {
    StringRef target = step.take_while([](char c) { return isAlnum(c) || c == '_'; });
    return isShared(target) && count_if(exchange, [&](const SourceEdit &change) {
                                 return std::ranges::count(tokenize(change.text), target, &TextToken::text) > 0;
                               }) == 1;
  }

  std::string freshName(StringRef base) const {
    unsigned number = 2;
    while (words.text.contains(cat(base, "_", std::to_string(number))))
      ++number;
    return cat(base, "_", std::to_string(number));
  }

  /// The bounds of a range, the members of a set, the truth values.
  std::vector<StringRef> valuesOf(StringRef type) const {
    if (const auto *range = dyn_cast_or_null<ast::RangeDefinition>(find(type)))
      return {spellingOf(range->low->range), spellingOf(range->high->range)};
    if (auto [low, high] = type.split(".."); !high.empty())
      return {low.trim(), high.trim()};
    std::vector<StringRef> values;
    if (const auto *set = dyn_cast_or_null<ast::SetDefinition>(find(type)); set && hasData)
      for (const ast::LabelElement *member : set->value->elements)
        values.push_back(spellingOf(member->range));
    return type == "bool" ? std::vector<StringRef>{"false", "true"} : values;
  }

  bool isNumeric(StringRef type) const {
    return type != "bool" && !isa_and_nonnull<ast::SetDefinition, ast::StructDefinition>(find(type));
  }

  /// Whether the index variables that a text of a process uses are there. That saves compiling it.
  bool fits(StringRef text, const Scope &scope, bool isExpression) {
    auto [entry, isNew] = variablesIn.try_emplace(text);
    std::vector<TextToken> tokens = isNew && !hasData ? tokenize(entry->getKey()) : std::vector<TextToken>();
    int depth = isExpression ? 1 : 0;
    for (auto [i, token] : enumerate(tokens)) {
      depth += int(token.text == "[") - int(token.text == "]");
      if (depth > 0 && token.kind == TextToken::Kind::LowerName && (i == 0 || tokens[i - 1].text != "'"))
        entry->second.try_emplace(token.text, i + 1 == tokens.size() || tokens[i + 1].text != ":");
    }
    return all_of(entry->second, [&](const auto &use) {
      return any_of(scope.variables, [&](const auto &v) { return v.name == use.first; }) == use.second;
    });
  }

  /// Conditions that could stand here: those of abduction, those that the definition has, and simple comparisons.
  Texts conditionsIn(const Scope &scope) {
    Texts all, relations;
    for (const std::string &condition : abduced)
      all.insert(condition);
    if (!words.guessesConditions)
      return all;
    for (const Outline::Variable &variable : scope.variables) {
      if (variable.type.empty())
        continue;
      StringRef v = variable.name;
      std::vector<StringRef> values = valuesOf(variable.type);
      if (variable.type == "bool") {
        all.insert(v.str());
        all.insert(cat("!", v));
        continue;
      }
      bool isNumber = isNumeric(variable.type);
      for (auto [i, value] : enumerate(values))
        for (StringRef op : {!isNumber ? " != " : i == 0 ? " > " : " < ", " == "})
          all.insert(cat(v, op, value));
      Texts others = isNumber ? constants : Texts();
      for (const Outline::Variable &other : scope.variables)
        if (isNumber ? isNumeric(other.type) && (other.type.empty() || other.name < v)
                     : other.type == variable.type && other.name < v)
          others.insert(other.name.str());
      for (const std::string &other : others)
        for (StringRef op : {" == ", " != ", " < ", " > ", " <= ", " >= "})
          if (!is_contained(values, other))
            relations.insert(cat(v, op, other));
    }
    all.set_union(relations);
    for (const Outline::Expression &expression : own.expressions)
      if (StringRef text = spellingOf(unwrapped(*expression.root).range);
          expression.isCondition && fits(text, scope, /*isExpression=*/true)) {
        all.insert(text.str());
        all.insert(opposite(text));
      }
    return all;
  }

  /// The actions of the system with the indices that could stand here in the place of their numbers.
  void addActions(Texts &all, const Scope &scope) {
    constexpr size_t FewValues = 4, MaxSpellings = 24;
    std::map<std::vector<StringRef>, std::map<size_t, std::set<int64_t>>> families;
    auto labels = words.labels.find(name);
    for (StringRef label : labels == words.labels.end() ? ArrayRef<std::string>() : ArrayRef(labels->second)) {
      SmallVector<StringRef, 4> parts(split(label, '.'));
      std::vector<StringRef> names;
      int64_t number = 0;
      for (StringRef part : parts)
        names.push_back(part.getAsInteger(10, number) ? part : "");
      auto &indices = families[names];
      for (auto [i, part] : enumerate(parts))
        if (!part.getAsInteger(10, number))
          indices[i].insert(number);
    }
    for (auto &[names, indices] : families) {
      std::vector<std::string> spellings(1);
      for (auto [i, part] : enumerate(names)) {
        std::vector<std::string> ends;
        const std::set<int64_t> &values = indices[i];
        for (const Outline::Variable &variable :
             part.empty() ? ArrayRef(scope.variables) : ArrayRef<Outline::Variable>())
          ends.push_back(cat("[", variable.name, "]"));
        if (values.size() > 1)
          ends.push_back(cat("[", std::to_string(*values.begin()), "..", std::to_string(*values.rbegin()), "]"));
        for (int64_t value : values)
          if (values.size() <= FewValues || value == *values.begin())
            ends.push_back(cat("[", std::to_string(value), "]"));
        for (const Outline::Variable &variable :
             part.empty() && i + 1 == names.size() ? ArrayRef(scope.variables) : ArrayRef<Outline::Variable>())
          for (int by : {1, -1})
            ends.push_back(cat("[", shifted(variable.name, by), "]"));
        if (!part.empty())
          ends = {cat(i == 0 ? "" : ".", part)};
        for (const Outline::Variable &variable :
             i > 0 && members.contains(part) ? ArrayRef(scope.variables) : ArrayRef<Outline::Variable>())
          ends.push_back(cat("[", variable.name, "]"));
        for (const std::string &start : std::exchange(spellings, {}))
          for (const std::string &end : ends)
            if (spellings.size() < MaxSpellings)
              spellings.push_back(start + end);
      }
      all.insert(spellings.begin(), spellings.end());
    }
  }

  /// The operations of the providers that have the one that is called here.
  std::vector<const ast::FunctionStatement *> siblingsOf(StringRef callee) const {
    std::vector<const ast::FunctionStatement *> siblings;
    auto isCalled = [&](const ast::FunctionStatement *f) {
      return f->isOperation && f->name.name == lastPartOf(callee);
    };
    for (const Outline &provider : system)
      if (any_of(provider.functions, isCalled))
        copy_if(provider.functions, std::back_inserter(siblings), std::mem_fn(&ast::FunctionStatement::isOperation));
    return siblings;
  }

  /// The calls without arguments and results that the system could make of the providers that it calls.
  Texts plainCalls(bool onlyWaiting = false) const {
    Texts calls;
    for (const Outline &other : system)
      for (StringRef callee : other.callees)
        for (const ast::FunctionStatement *sibling : siblingsOf(callee))
          if (sibling->formals.empty() && sibling->result.kind == ast::TypeName::Kind::Void &&
              (sibling->guard || !onlyWaiting))
            calls.insert(cat(prefixOf(callee), sibling->name.name, "()"));
    return calls;
  }

  /// Whether a step stands in the system as it is and stores nothing, or is a plain action or call.
  bool isKnown(StringRef step) const {
    return !hasData || (systemSteps.contains(step) && !assigns(step)) ||
           (!handlesValues(step) && (step.ends_with("()") || !step.contains('(')));
  }

  /// What a component could do with its variables, and with the channels and operations of the system.
  void addStatements(Texts &all, const Scope &scope) {
    StringRef assign = own.locals.empty() || scope.isAtomic ? " = " : " := ";
    auto operandsOf = [&](StringRef type) {
      std::vector<StringRef> operands = valuesOf(type);
      if (operands.empty() && isNumeric(type))
        operands = {"0"};
      for (const Outline::Variable &variable : scope.variables)
        if (variable.type == type || (isNumeric(type) && isNumeric(variable.type)))
          operands.push_back(variable.name);
      return operands;
    };
    for (auto [v, type] : scope.variables) {
      for (StringRef sign : {"+", "-"})
        if (!type.empty() && isNumeric(type))
          all.insert(assign == " = " ? cat(v, sign, sign) : cat(v, assign, v, sign, "1"));
      for (StringRef value : operandsOf(type))
        if (!type.empty() && value != v)
          all.insert(cat(v, assign, value));
    }
    for (const std::string &place : places)
      for (StringRef type : {"bool", "0..1"})
        for (StringRef value : operandsOf(type))
          all.insert(cat(place, assign, value));
    if (!scope.isAtomic)
      all.set_union(plainCalls());
    for (const Outline &other : system) {
      for (const Outline::Row &row : other.rows)
        for (const Outline::Step &step : row.steps)
          if (step.isSimple && isUsers(other) && !step.scope.isAtomic && usesShared(step.plain))
            all.insert(step.plain.str());
      if (scope.isAtomic)
        continue;
      const auto *channel = dyn_cast<ast::ChannelDefinition>(&other.definition);
      for (const ast::LabelElement *label : channel ? channel->names : ArrayRef<const ast::LabelElement *>())
        for (StringRef value : operandsOf(spellingOf(channel->type.range)))
          for (StringRef direction : {"!", "?"})
            if (direction == "!" || isLower(value.front()))
              all.insert(cat(spellingOf(label->range), direction, value));
      for (const ast::FunctionStatement *callee : other.functions) {
        if (callee->formals.size() > 1 || (callee->isOperation && &other == &own))
          continue;
        for (StringRef argument : callee->formals.empty() ? std::vector<StringRef>(1)
                                                          : operandsOf(spellingOf(callee->formals.front().type.range)))
          if (std::string call = cat(callee->name.name, "(", argument, ")");
              callee->result.kind == ast::TypeName::Kind::Void)
            all.insert(call);
          else
            for (StringRef target : operandsOf(spellingOf(callee->result.range)))
              all.insert(cat(target, assign, call));
      }
      for (const Outline::Row &row : other.rows)
        for (const Outline::Step &step : row.steps)
          if (step.isSimple && isUsers(other) && (step.plain.ends_with(")") || step.plain.contains('!')))
            all.insert(step.plain.str());
    }
  }

  /// The steps that could stand here, those of the definition first.
  const Texts &stepsIn(const Scope &scope) {
    auto [entry, isNew] = knownSteps.try_emplace(
        {scope.variables.empty() ? nullptr : scope.variables.back().name.data(), scope.isAtomic});
    if (!isNew)
      return entry->second;
    for (StringRef step : make_first_range(ownSteps))
      if (fits(step, scope, /*isExpression=*/false))
        entry->second.insert(step.str());
    Texts actions;
    if (!scope.isAtomic)
      addActions(actions, scope);
    // A thread may join in what others do together, but it does not do another's work or empty a buffer.
    for (const std::string &action : actions)
      if (const std::set<const Outline *> &others = doers[lastPartOf(action)];
          !hasData || !own.locals.empty() || others.contains(&own) ||
          (others.size() != 1 && !action.ends_with(".clear")))
        entry->second.insert(action);
    if (hasData)
      addStatements(entry->second, scope);
    return entry->second;
  }

  Texts statesIn(const Scope &scope) {
    Texts all;
    for (const ast::LocalProcess &local : own.locals) {
      std::string text = local.name.name.str();
      for (const ast::IndexSpec &index : local.indices)
        text += cat("[", spellingOf(index.variable ? index.variable->range : index.range), "]");
      all.insert(text);
    }
    for (const auto &[reference, where] : own.references)
      all.insert(spellingOf(reference->range).str());
    all.remove_if([&](const std::string &text) { return !fits(text, scope, /*isExpression=*/false); });
    return all;
  }

  //===--------------------------------------------------------------------===//
  // Expressions
  //===--------------------------------------------------------------------===//

  static const ast::Expr &unwrapped(const ast::Expr &e) {
    return isa<ast::ParenExpr>(e) ? unwrapped(*cast<ast::ParenExpr>(e).inner) : e;
  }

  void changeOperand(StringRef text, const Outline::Expression &where, bool isTight) {
    auto to = [&](EditKind kind, const std::string &other) {
      replace(kind, text, other, spellingOf(where.root->range));
    };
    if (isa_and_nonnull<ast::RangeDefinition, ast::SetDefinition>(find(text)))
      return;
    StringRef type = text == "true" || text == "false" ? "bool" : "";
    for (const ast::Definition *set : words.system)
      if (isa<ast::SetDefinition>(set) && is_contained(valuesOf(set->name.name), text))
        type = set->name.name;
    for (StringRef value : valuesOf(type))
      to(EditKind::Number, value.str());
    for (const Outline::Variable &variable : where.scope.variables)
      if (variable.name == text)
        type = variable.type;
    for (const Outline::Variable &variable : where.scope.variables)
      if (variable.type == type || (isNumeric(type) && isNumeric(variable.type)))
        to(EditKind::Operand, variable.name.str());
    if (where.isCondition && isLower(text.front()) && (type == "bool" || !hasData))
      to(EditKind::Operand, cat("!", text));
    if (!isNumeric(type))
      return;
    const auto *top = dyn_cast<ast::BinaryExpr>(&unwrapped(*where.root));
    bool isBound = top && is_contained({"<", "<=", ">", ">="}, spellingOf(top->opRange));
    // Beside a number, it is the number that changes.
    bool facesNumber = isBound && text.data() == spellingOf(top->lhs->range).data() && isa<ast::IntegerExpr>(top->rhs);
    // People count in steps of one, so that another step is a new design.
    bool isStep = top && text == "1" && text.data() == spellingOf(top->rhs->range).data() &&
                  is_contained({"+", "-"}, spellingOf(top->opRange));
    for (int by : facesNumber ? std::vector<int>() : std::vector{-1, 1})
      to(isStep && by > 0                                                ? EditKind::Invent
         : (isDigit(text.front()) || isBound) && (text != "0" || by > 0) ? EditKind::Number
                                                                         : EditKind::Operand,
         isTight && !isDigit(text.front()) ? cat("(", shifted(text, by), ")") : shifted(text, by));
    // A process may have set a counter where it should have counted.
    for (const Outline::Variable &variable : where.scope.variables)
      for (int by : {-1, 1})
        if (!hasData && !where.isCondition && !top && isDigit(text.front()) && !variable.type.empty())
          to(EditKind::Operand, shifted(variable.name, by));
    for (const std::string &constant : constants)
      to(isStep ? EditKind::Invent : EditKind::Operand, constant);
  }

  /// `isTight`: a sum needs parentheses here.
  void change(const ast::Expr &e, const Outline::Expression &where, bool isTight) {
    static const std::vector<std::vector<StringRef>> Related = {
        {"<", "<=", ">", ">=", "==", "!="}, {"+", "-"}, {"&&", "||"}, {"/", "%", "*"}, {"&", "|", "^"}, {"<<", ">>"}};
    StringRef text = spellingOf(e.range), all = spellingOf(where.root->range);
    std::vector<const ast::Expr *> parts;
    if (isa<ast::IntegerExpr, ast::NameExpr>(e)) {
      changeOperand(text, where, isTight);
    } else if (const auto *binary = dyn_cast<ast::BinaryExpr>(&e)) {
      StringRef op = spellingOf(binary->opRange);
      for (const std::vector<StringRef> &related : Related)
        for (auto [i, other] : enumerate(related)) // Those of a pair are confused most often.
          if (is_contained(related, op))
            replace(!is_contained(Related[2], op) && (i ^ 1) < related.size() && related[i ^ 1] == op
                        ? EditKind::Operator
                        : EditKind::Operand,
                    op, other.str(), all);
      for (const ast::Expr *side : {binary->lhs, binary->rhs}) {
        if (!is_contained(Related.front(), op))
          replace(is_contained(Related[1], op) && side == binary->lhs && spellingOf(binary->rhs->range) == "1"
                      ? EditKind::Number
                      : EditKind::Operand,
                  text, spellingOf(side->range).str(), all);
        change(*side, where,
               binary->op >= (side == binary->lhs ? ast::BinaryOperator::Multiply : ast::BinaryOperator::Subtract));
      }
    } else if (const auto *unary = dyn_cast<ast::UnaryExpr>(&e)) {
      replace(EditKind::Operator, text, spellingOf(unary->operand->range).str(), all);
      change(*unary->operand, where, /*isTight=*/true);
    } else if (const auto *choice = dyn_cast<ast::ConditionalExpr>(&e)) {
      parts = {choice->condition, choice->whenTrue, choice->whenFalse};
    } else if (const auto *path = dyn_cast<ast::PathExpr>(&e)) {
      places.insert(text.str());
      for (const ast::PathStep &step : path->steps)
        parts.push_back(step.index);
    } else if (isa<ast::CallExpr, ast::ListExpr>(e)) {
      if (const auto *call = dyn_cast<ast::CallExpr>(&e); call && call->label)
        changeCallee(spellingOf(call->label->range));
      parts = isa<ast::CallExpr>(e) ? cast<ast::CallExpr>(e).arguments : cast<ast::ListExpr>(e).items;
    } else if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(&e)) {
      replace(EditKind::Operator, text.take_front(strlen("forall")), quantifier->universal ? "exists" : "forall", all);
      parts = {quantifier->operand};
      for (const ast::IndexSpec &index : quantifier->indices)
        parts.insert(parts.end(), {index.low, index.high});
    } else if (isa<ast::ParenExpr>(e)) {
      parts = {&unwrapped(e)};
    }
    if (where.isCondition && isa<ast::CallExpr, ast::PathExpr>(e))
      replace(EditKind::Operand, text, cat("!", text), all);
    for (const ast::Expr *part : parts)
      if (part)
        change(*part, where, /*isTight=*/false);
  }

  void changeCallee(StringRef callee) {
    std::vector<const ast::FunctionStatement *> siblings = siblingsOf(callee);
    StringRef operation = lastPartOf(callee);
    auto old = find_if(siblings, [&](const ast::FunctionStatement *f) { return f->name.name == operation; });
    for (const ast::FunctionStatement *sibling : siblings) {
      StringRef other = sibling->name.name, arguments = sibling->formals.empty() ? "()" : "";
      // One that waits gives way only to another that waits.
      if (other == operation || sibling->formals.size() != (*old)->formals.size() ||
          sibling->result.kind != (*old)->result.kind || !sibling->guard != !(*old)->guard)
        continue;
      std::string description =
          cat(quote(cat(callee, arguments)), " becomes ", quote(cat(prefixOf(callee), other, arguments)));
      add(EditKind::Sibling, {edit(operation, other.str())}, description);
      // The next `unlockRead` goes with `lockRead`.
      auto closing = find_if(own.callees, [&](StringRef later) {
        return later.begin() > callee.begin() && later != callee && prefixOf(later) == prefixOf(callee) &&
               later.ends_with(operation);
      });
      if (closing != own.callees.end())
        add(EditKind::Sibling, {edit(operation, other.str()), edit(closing->take_back(operation.size()), other.str())},
            cat(description, ", and ", quote(*closing), " likewise"));
    }
  }

  void changeCapacity(const ast::ChannelDefinition &channel) {
    StringRef all = spellingOf(channel.range).rtrim("; ");
    if (!channel.capacity)
      return replace(EditKind::Sibling, all.take_back(0), " buffer 1", all);
    StringRef size = spellingOf(channel.capacity->range);
    replace(EditKind::Sibling, size, shifted(size, 1), all);
    if (size == "1")
      replace(EditKind::Sibling, between(channel.type.range.End.getPointer(), size.end()), "", all);
    else
      replace(EditKind::Sibling, size, shifted(size, -1), all);
  }

  void extend(const Outline::Expression &condition) {
    StringRef text = spellingOf(unwrapped(*condition.root).range);
    auto conjunct = [](StringRef part) {
      return part.contains("||") || part.contains('?') ? cat("(", part, ")") : part.str();
    };
    for (const std::string &found : abduced) {
      size_t first = edits.size();
      // A condition about other variables has its own purpose, which no goal may tell.
      if (std::vector<TextToken> names = tokenize(found); all_of(tokenize(text), [&](const TextToken &old) {
            return old.kind != TextToken::Kind::LowerName || std::ranges::count(names, old.text, &TextToken::text) > 0;
          }))
        replace(EditKind::Operand, text, found);
      replace(condition.hasOtherWay ? EditKind::Widen : EditKind::Narrow, text,
              cat(conjunct(text), " && ", conjunct(found)));
      replace(EditKind::Widen, text, cat(text, " || ", opposite(found)));
      for (ModelEdit &made : drop_begin(edits, first)) {
        made.isAbduced = true;
        made.condition = found;
      }
    }
    for (const std::string &more : conditionsIn(condition.scope)) {
      replace(condition.hasOtherWay ? EditKind::Widen : EditKind::Narrow, text,
              cat(conjunct(text), " && ", conjunct(more)));
      edits.back().condition = more;
      replace(EditKind::Widen, text, cat(text, " || ", more));
      edits.back().condition = edits.back().changes.front().text;
    }
  }

  //===--------------------------------------------------------------------===//
  // Steps
  //===--------------------------------------------------------------------===//

  bool beginsSibling(const Outline::Row &row, StringRef step) const {
    return any_of(own.choices, [&](const Outline::Choice &choice) {
      return choice.body && is_contained(choice.body->alternatives, row.alternative) &&
             any_of(choice.body->alternatives, [&](const ast::Alternative *other) {
               return !other->guard && spellingOf(other->actions.front()->range) == step;
             });
    });
  }

  bool beginsBranch(const Outline::Step &step) const {
    return any_of(own.choices, [&](const Outline::Choice &choice) {
      return any_of(choice.branches, [&](StringRef branch) { return branch.begin() == step.text.begin(); });
    });
  }

  void guard(const Outline::Row &row, size_t at, const SourceEdit &probe) {
    const Outline::Step &step = row.steps[at];
    if (row.alternative && at == 0 && row.alternative->guard)
      return add(EditKind::Reshape, {edit(between(row.alternative->range.Start.getPointer(), step.text.begin()), "")},
                 cat("the guard of ", quote(step.text), " is left out"));
    auto operation = find_if(own.functions, [&](const ast::FunctionStatement *f) {
      return f->isOperation && !f->guard && f->body &&
             spellingOf(f->body->range).drop_front().ltrim().data() == step.text.data();
    });
    bool isOperation = operation != own.functions.end();
    if (!isOperation && (!step.isSimple || step.scope.isAtomic || (at > 0 && !hasData) ||
                         between(step.text.begin(), step.plain.begin()).contains('(')))
      return;
    // A thread does not wait for a condition just to store a value, unless it chooses there. Where it is idle, no check
    // would notice that it waits for ever.
    EditKind kind = givenEvents.contains(step.plain) || (!row.alternative && step.text.starts_with("idle ")) ||
                            (!isOperation && !row.alternative && assigns(step.plain) && !beginsBranch(step))
                        ? EditKind::Turns
                        : EditKind::Guard;
    for (ModelEdit &made : MutableArrayRef(edits).take_front(words.computed.size()))
      if (made.kind == EditKind::Guard && made.changes.front().offset == edit(step.plain, "").offset)
        made.kind = kind;
    Texts conditions = conditionsIn(step.scope);
    // A lock with several counters is free when all of them are at their least.
    std::vector<std::string> least;
    for (const Outline::Variable &variable : step.scope.variables)
      if (std::vector<StringRef> values = valuesOf(variable.type); !values.empty())
        least.push_back(cat(variable.name, " == ", values.front()));
    for (size_t i = 0; i < least.size() && words.guessesConditions; ++i)
      for (size_t k = 0; k < i; ++k)
        conditions.insert(cat(least[k], " && ", least[i]));
    for (const std::string &condition : conditions) {
      std::vector changes{edit((isOperation ? spellingOf((*operation)->body->range) : step.plain).take_front(0),
                               cat(row.alternative && at > 0 ? "(" : "", "when (", condition, ") "))};
      if (row.alternative && at > 0)
        changes.push_back(edit(spellingOf(row.alternative->range).take_back(0), ")"));
      add(kind, changes, cat(quote(isOperation ? function : step.plain), " gets the guard ", quote(condition)), probe);
      edits.back().condition = condition;
      edits.back().isAbduced = is_contained(abduced, condition);
      // Beside conditions that are known to prevent the error, a guess is second best.
      if (!abduced.empty() && !edits.back().isAbduced)
        edits.back().ownWeight = std::max(SmallWeight, weightOf(kind));
      // A step that is skipped holds nobody up.
      if (hasData && !row.alternative && !isOperation && !row.lacksBraces &&
          (edits.back().isAbduced || assigns(step.plain))) {
        add(EditKind::Widen, {edit(step.text.take_front(0), cat("if (", condition, ") "))},
            cat(quote(step.plain), " is done only if ", quote(condition)), probe);
        edits.back().condition = condition;
        edits.back().ownWeight = SmallWeight + 1;
        // The likeliest tests compare what is stored with what it replaces, or stand elsewhere in the definition.
        auto [target, value] = step.plain.split(" = ");
        std::vector<TextToken> names = tokenize(condition);
        auto isAlike = [&](const Outline::Expression &other) {
          StringRef text = spellingOf(unwrapped(*other.root).range);
          return other.isCondition && (condition == text || condition == opposite(text));
        };
        edits.back().familiarity = (std::ranges::count(names, target, &TextToken::text) > 0 &&
                                    std::ranges::count(names, value, &TextToken::text) > 0) ||
                                   any_of(own.expressions, isAlike);
      }
    }
  }

  /// These pairs of steps could go around others. A component takes two plain calls of one provider, in the order in
  /// which some row has them. A process takes two steps that another definition has, and that it has not.
  const std::set<std::pair<StringRef, StringRef>> &brackets() {
    if (!knownBrackets.empty())
      return knownBrackets;
    auto suits = [&](const Outline::Step &step) {
      return step.isSimple && (step.plain.ends_with("()") ? !assigns(step.plain) && !siblingsOf(step.plain).empty()
                                                          : !ownSteps.contains(step.plain) && !assigns(step.plain));
    };
    for (const Outline &other : system)
      for (const Outline::Row &model : other.rows)
        for (auto [i, first] : enumerate(model.steps))
          for (const Outline::Step &second : drop_begin(model.steps, i + 1))
            if (suits(first) && suits(second) && first.plain != second.plain &&
                siblingsOf(first.plain) == siblingsOf(second.plain) &&
                (!first.plain.ends_with(")") || prefixOf(first.plain) == prefixOf(second.plain)))
              knownBrackets.emplace(first.plain, second.plain);
    return knownBrackets;
  }

  void enclose(const Outline::Row &row, size_t at) {
    const Outline::Step &step = row.steps[at];
    const Texts &known = stepsIn(step.scope);
    for (size_t end = at + 1; end < row.steps.size(); ++end) {
      StringRef inner = between(step.text.begin(), row.steps[end - 1].text.end());
      auto around = [&](StringRef first, StringRef second) {
        add(EditKind::Enclose,
            row.lacksBraces ? std::vector{edit(inner, cat("{ ", first, "; ", inner, " ", second, "; }"))}
                            : std::vector{insertion(row, at, first), insertion(row, end, second)},
            cat(quote(first), " and ", quote(second), " are put around ", quote(inner)));
      };
      for (auto [first, second] : brackets()) {
        if (!is_contained(known.getArrayRef(), first) || !is_contained(known.getArrayRef(), second))
          continue;
        around(first, second);
        // To take a lock is one thought.
        if (first.ends_with("()"))
          edits.back().ownWeight = SmallWeight;
        // A lock can also be let go for one step.
        if (end == at + 1 && ownSteps.contains(first) && ownSteps.contains(second))
          around(second, first);
        if (end > at + 1 && first == step.plain && second == row.steps[end - 1].plain)
          add(EditKind::Enclose, {removal(row, at), removal(row, end - 1)},
              cat(quote(first), " and ", quote(second), " are left out"));
      }
      if (hasData && !row.alternative && !step.scope.isAtomic && end <= at + 3 && usesShared(step.text) &&
          usesShared(row.steps[end - 1].text)) {
        add(EditKind::Reshape, {edit(inner, cat("atomic { ", inner, " }"))}, cat(quote(inner), " becomes atomic"));
        // People take `n++` for one step. A `when` would make it one too, but would not say so.
        if (end == at + 1 && step.isSimple && assigns(step.plain)) {
          edits.back().ownWeight = weightOf({});
          edits.back().familiarity = 1;
        }
      }
    }
  }

  /// The tests of the model with what they guard, as in `if (closed) return;`.
  std::vector<StringRef> guardedBlocks() const {
    std::vector<StringRef> blocks;
    for (const Outline &other : system)
      for (const Outline::Row &row : isUsers(other) && hasData ? ArrayRef(other.rows) : ArrayRef<Outline::Row>())
        for (const Outline::Step &step : row.steps)
          if (StringRef word = step.text.take_while(isAlnum);
              !row.alternative && is_contained({"if", "while", "when", "assume"}, word) &&
              !step.text.contains("assert") && !step.text.contains("(true)") && !is_contained(blocks, step.text))
            blocks.push_back(step.text);
    return blocks;
  }

  /// What else a component could wait for: a branch of a `select` of the model, or an operation with a guard.
  Texts waysOut() const {
    Texts ways, firsts = plainCalls(/*onlyWaiting=*/true);
    for (const Outline &other : system)
      for (const Outline::Choice &choice : isUsers(other) ? ArrayRef(other.choices) : ArrayRef<Outline::Choice>())
        for (StringRef branch : choice.body ? ArrayRef<StringRef>() : ArrayRef(choice.branches)) {
          // A call that never waits is the component's own choice. So is a plain action, unless a process such as a
          // timer offers it.
          StringRef first = branch.split(';').first;
          auto offers = [&](const Outline &process) {
            return isa<ast::ProcessDefinition>(process.definition) &&
                   any_of(process.rows, [&](const Outline::Row &row) { return is_contained(wordsOf(row), first); });
          };
          auto isAlwaysOpen = [&](const ast::FunctionStatement *f) {
            return f->name.name == lastPartOf(first) && !f->guard;
          };
          if (first.find_first_of("(?!") == StringRef::npos ? none_of(system, offers)
                                                            : any_of(siblingsOf(first), isAlwaysOpen))
            continue;
          SmallVector<StringRef> parts;
          SplitString(branch, parts);
          if (!branch.contains("assert") && !branch.contains("//"))
            ways.insert(join(parts, " "));
          firsts.insert(first.str());
        }
    for (const std::string &first : firsts)
      for (StringRef rest : {";", "; return;", "; break;"})
        ways.insert(cat(first, rest));
    return ways;
  }

  /// The alternatives that another process has where it can also do this step.
  void borrow(const Outline::Row &row, size_t at, const SourceEdit &probe) {
    const Outline::Step &step = row.steps[at];
    auto firstOf = [](const ast::Alternative *one) { return spellingOf(one->actions.front()->range); };
    StringRef all = spellingOf(row.alternative->range);
    for (const Outline &partner : system)
      for (const Outline::Choice &choice : &partner == &own ? ArrayRef<Outline::Choice>() : ArrayRef(partner.choices)) {
        ArrayRef<const ast::Alternative *> theirs =
            choice.body ? choice.body->alternatives : ArrayRef<const ast::Alternative *>();
        auto isAlike = [&](const ast::Alternative *one) { return lastPartOf(firstOf(one)) == lastPartOf(step.plain); };
        for (const ast::Alternative *other : any_of(theirs, isAlike) ? theirs : ArrayRef<const ast::Alternative *>())
          for (const std::string &state : isAlike(other) || isErrorBody(other->body) ? Texts() : statesIn(step.scope)) {
            std::string added =
                cat(prefixOf(step.plain), firstOf(other).substr(prefixOf(firstOf(other)).size()), " -> ", state);
            StringRef rest = between(step.text.begin(), all.end());
            add(EditKind::Borrow,
                {at == 0 ? edit(all.take_back(0), cat(" | ", added)) : edit(rest, cat("(", rest, " | ", added, ")"))},
                cat("the alternative ", quote(added), " is added beside ", quote(step.plain)),
                at == 0 ? std::nullopt : std::optional(probe));
            edits.back().familiarity = 1;
          }
      }
  }

  /// A statement goes into a block beside it, or out of the block that it is in.
  void moveAcross(const Outline::Row &row, size_t at) {
    auto contains = [](const Outline::Row &outer, const Outline::Row &inner) {
      return outer.steps.front().text.begin() < inner.steps.front().text.begin() &&
             inner.steps.back().text.end() <= outer.steps.back().text.end();
    };
    const Outline::Step &step = row.steps[at];
    for (const Outline::Row &other : own.rows)
      if (!other.alternative && (contains(row, other) || contains(other, row)))
        for (size_t to = 0; to < other.steps.size() && (!other.lacksBraces || contains(row, other)); ++to)
          add(EditKind::Move, {insertion(other, to, step.text), removal(row, at)},
              cat(quote(step.plain), " is moved", placeIn(other, to)));
  }

  /// A call or a store to a shared variable goes to another component, as when a counter is raised before a thread
  /// starts.
  void handOver(const Outline::Row &row, size_t at) {
    const Outline::Step &step = row.steps[at];
    if (step.scope.isAtomic || (!usesShared(step.plain) && !step.plain.ends_with(")")))
      return;
    for (const Outline &other : system)
      for (const Outline::Row &target : &other != &own && is_contained(words.editable, &other.definition)
                                            ? ArrayRef(other.rows)
                                            : ArrayRef<Outline::Row>())
        for (size_t to = 0; to < target.steps.size() && !target.alternative && !target.steps[to].scope.isAtomic; ++to)
          add(EditKind::Reshape, {removal(row, at), insertion(target, to, step.text)},
              cat(quote(step.plain), " is moved to ", nameOf(other.definition), placeIn(target, to)));
  }

  /// Notes how familiar the last edit makes a row, by which `count` steps from `at` become these.
  void weigh(const Outline::Row &row, size_t at, size_t count, ArrayRef<StringRef> steps) {
    for (StringRef step : steps)
      edits.back().actions.push_back(assigns(step) ? "" : lastPartOf(step).str());
    SmallVector<StringRef> all = wordsOf(row);
    for (int sign : {-1, 1}) {
      for (auto [first, second] : zip(all, drop_begin(all)))
        for (auto pair : pairsOf(first, second))
          if (auto found = neighbors.find(pair);
              found != neighbors.end() && found->second.size() > found->second.count(&row))
            edits.back().familiarity += sign;
      if (sign < 0)
        all.insert(all.erase(all.begin() + at, all.begin() + at + count), steps.begin(), steps.end());
    }
  }

  void editRow(const Outline::Row &row) {
    size_t count = row.steps.size() - 1;
    auto placeOf = [&](size_t at) { return placeIn(row, at); };
    for (auto [at, step] : enumerate(row.steps)) {
      function = step.scope.function;
      SourceEdit probe = insertion(row, at, ProbeAction);
      for (const std::string &other : stepsIn(step.scope)) {
        // A step that is new to an instance binds it wherever it stands. Parameters may keep one from a step of its
        // text.
        std::optional<SourceEdit> reached =
            ownSteps.contains(other) && none_of(step.scope.variables, [](const auto &v) { return v.type.empty(); })
                ? std::optional(probe)
                : std::nullopt;
        // People seldom do a step twice, or begin two alternatives alike.
        bool isOdd = other == step.plain || (at > 0 ? other == row.steps[at - 1].plain : beginsSibling(row, other));
        add(isKnown(other) && !isOdd ? EditKind::Insert : EditKind::Invent, {insertion(row, at, other)},
            cat(quote(other), " is put in", placeOf(at)), reached);
        weigh(row, at, 0, {other});
        if (step.isSimple && !step.plain.contains('{') && assigns(step.plain) == assigns(other))
          replace(EditKind::Replace, step.plain, other, {}, probe);
        if (step.isSimple && !hasData && other != step.plain)
          replace(EditKind::Offer, step.plain, cat("{", step.plain, ", ", other, "}"), {}, probe);
      }
      for (StringRef block : row.alternative || step.scope.isAtomic ? ArrayRef<StringRef>() : ArrayRef(blocks))
        if (step.text.begin() < block.begin() || step.text.begin() > block.end())
          add(EditKind::Copy, {insertion(row, at, movedTo(block, step.text))},
              cat(quote(block), " is repeated", placeOf(at)));
      if (at == count)
        break;
      if (row.alternative && step.isSimple)
        borrow(row, at, probe);
      // Only what waits for another can use a way out.
      if (!row.alternative && step.isSimple && !step.scope.isAtomic &&
          (step.plain.find_first_of("!?") != StringRef::npos || step.plain.ends_with(")")) && !assigns(step.plain))
        for (const std::string &way : ways)
          if (!StringRef(way).starts_with(step.plain))
            add(step.plain.ends_with(")") ? EditKind::Offer : EditKind::Borrow,
                {edit(step.text, cat("select { ", step.text, " or ", way, " }"))},
                cat(quote(step.plain), " gets the alternative ", quote(way)), probe);
      guard(row, at, probe);
      enclose(row, at);
      if (StringRef next = row.steps[at + 1].text;
          at + 1 < count && next != step.text && !next.starts_with("assert") && !step.text.starts_with("assert")) {
        // Two whole blocks are not swapped by a slip.
        add(is_contained(blocks, step.text) && is_contained(blocks, next) ? EditKind::Move : EditKind::Exchange,
            {edit(step.text, next.str()), edit(next, step.text.str())},
            cat(quote(step.text), " and ", quote(next), " change places"), probe);
        weigh(row, at, 2, {row.steps[at + 1].plain, step.plain});
      }
      // Only a call or a store can end the loop.
      if (StringRef body = step.text.split(") ").second; step.text.starts_with("if") && !row.alternative &&
                                                         !step.isSimple && (body.contains('(') || handlesValues(body)))
        replace(EditKind::Sibling, step.text.take_front(2), "while", step.text);
      if (step.text.starts_with("assume") && !step.isSimple && row.steps[at + 1].isSimple) {
        StringRef guard = step.text.drop_front(strlen("assume")).trim("; ");
        replace(EditKind::Guard, between(step.text.begin(), row.steps[at + 1].text.begin()), cat("when ", guard, " "));
        edits.back().condition = guard.starts_with("(") ? guard.drop_front().drop_back() : guard;
      }
      for (size_t to = 0; to <= count && (step.isSimple || is_contained(blocks, step.text)); ++to)
        if (to + 1 < at || to > at + 2)
          add(row.alternative ? EditKind::Replace : EditKind::Move, {insertion(row, to, step.text), removal(row, at)},
              cat(quote(step.isSimple ? step.plain : step.text), " is moved", placeOf(to)),
              insertion(row, std::min(to, at), ProbeAction));
      if (!step.isSimple)
        continue;
      if (!row.alternative) {
        moveAcross(row, at);
        handOver(row, at);
      }
      for (auto [one, other] : {std::pair("++", "--"), {"--", "++"}, {"+=", "-="}, {"-=", "+="}})
        if (size_t sign = step.plain.find(one); sign != StringRef::npos)
          replace(EditKind::Operator, step.plain.substr(sign, 2), other, step.plain);
      if (count > 1 || !row.alternative)
        add(EditKind::Remove, {removal(row, at)}, cat(quote(step.plain), " is left out"));
    }
  }

  //===--------------------------------------------------------------------===//
  // Choices, next states, alphabets
  //===--------------------------------------------------------------------===//

  SourceEdit withoutBranch(const Outline::Choice &choice, size_t i) const {
    ArrayRef<StringRef> all = choice.branches;
    StringRef gap = i == 0 ? between(all[0].end(), all[1].begin()) : between(all[i - 1].end(), all[i].begin());
    std::string comments; // They may be about the neighbor.
    for (const TextToken &token : gap.contains('/') ? tokenize(gap) : std::vector<TextToken>())
      if (!token.text.starts_with("/") && !token.text.trim().empty())
        comments = cat(between(gap.begin(), token.text.begin()), between(token.text.end(), gap.end()).ltrim(' '));
    return edit(i == 0 ? between(all[0].begin(), gap.end()) : between(gap.begin(), all[i].end()), comments);
  }

  SourceEdit blocking(StringRef label) const {
    if (!own.extension)
      return edit(spellingOf(own.locals.back().body->range).take_back(0), cat(" + {", label, "}"));
    StringRef set = spellingOf(own.extension->range);
    return edit(set, cat("{", own.extension->elements.empty() ? set : set.drop_front().drop_back(), ", ", label, "}"));
  }

  /// Two alternatives that begin alike part only where they differ.
  void joinAlike(const Outline::Choice &choice, size_t i, size_t k) {
    const ast::Alternative &one = *choice.body->alternatives[i], &other = *choice.body->alternatives[k];
    auto textOf = [](const auto *node) { return node ? spellingOf(node->range) : ""; };
    size_t common = std::ranges::mismatch(one.actions, other.actions, {}, textOf, textOf).in1 - one.actions.begin();
    auto restOf = [&](const ast::Alternative &a) {
      return common < a.actions.size()      ? spellingOf({a.actions[common]->range.Start, a.range.End})
             : isa<ast::ChoiceBody>(a.body) ? textOf(a.body).drop_front().drop_back()
                                            : "";
    };
    StringRef gap = between(choice.branches[k - 1].end(), choice.branches[k].begin());
    std::string both = cat(restOf(one), gap.contains('/') ? gap : " | ", restOf(other));
    if (common > 0 && textOf(one.guard) == textOf(other.guard) && !restOf(one).empty() && !restOf(other).empty()) {
      add(EditKind::Reshape,
          {edit(restOf(one), common < one.actions.size() ? cat("(", both, ")") : both),
           edit(between(gap.begin(), choice.branches[k].end()), "")},
          cat("the choice is made after ", quote(textOf(one.actions[common - 1]))));
      edits.back().ownWeight = weightOf({}); // It only moves a parenthesis.
    }
  }

  void editChoice(const Outline::Choice &choice) {
    for (auto [i, branch] : enumerate(choice.branches)) {
      const ast::Alternative *alternative = choice.body ? choice.body->alternatives[i] : nullptr;
      if (alternative && choice.branches.size() == 1 && alternative->actions.size() == 1 && !alternative->guard &&
          !isErrorBody(alternative->body) && !handlesValues(branch))
        add(EditKind::Remove, {edit(choice.text, spellingOf(alternative->body->range).str())},
            cat(quote(spellingOf(alternative->actions.front()->range)), " is left out"));
      if (choice.branches.size() < 2 || (alternative && isErrorBody(alternative->body)))
        continue;
      std::vector<StringRef> others = choice.branches, unblocked;
      others.erase(others.begin() + static_cast<ptrdiff_t>(i));
      std::string description = cat(alternative ? "the alternative " : "the branch ", quote(branch), " is left out");
      // A branch of nothing but a call is what a client asks for, and nothing would show that it is lost.
      if (alternative || branch.count(';') > 1 || !branch.ends_with(");"))
        add(EditKind::LeaveOut, {withoutBranch(choice, i)}, description);
      if (!alternative) {
        // A thread that is idle serves whatever comes.
        if (others.size() == 1 && !between(words.text.begin(), choice.text.begin()).rtrim().ends_with("idle"))
          replace(EditKind::Turns, choice.text, cat("{ ", branch, " ", others.front(), " }"));
        continue;
      }
      // What leaves the alphabet, the others would do alone.
      for (const ast::Action *action : alternative->actions)
        if (action->label && action->kind != ast::Action::Kind::Assign &&
            ownSteps.lookup(spellingOf(action->range)) == 1)
          unblocked.push_back(spellingOf(action->label->range));
      if (!unblocked.empty())
        add(EditKind::LeaveOut, {withoutBranch(choice, i), blocking(join(unblocked, ", "))}, description);
      StringRef next = spellingOf(alternative->body->range);
      if (choice.local && next == choice.local->name.name)
        replace(EditKind::Turns, choice.text,
                cat("(", branch.drop_back(next.size()), freshName(next), "), ", freshName(next), " = (",
                    join(others, " | "), ")"));
      for (size_t k = i + 1; k < choice.branches.size(); ++k)
        joinAlike(choice, i, k);
    }
    // A process that has nothing left to do may be meant to end.
    if (const ast::Alternative *only =
            choice.local && choice.branches.size() == 1 ? choice.body->alternatives.front() : nullptr;
        only && only->guard)
      replace(EditKind::NextState, choice.text,
              cat("if (", spellingOf(unwrapped(*only->guard).range), ") then (",
                  spellingOf({only->actions.front()->range.Start, only->range.End}), ") else END"));
    for (const std::string &way :
         choice.body || choice.scope.isAtomic || choice.branches.empty() ? ArrayRef<std::string>() : ways.getArrayRef())
      add(EditKind::Borrow, {edit(choice.branches.back().take_back(0), cat(" or ", way))},
          cat("the branch ", quote(way), " is added"));
    for (const std::string &state : choice.body ? statesIn(choice.scope) : Texts())
      for (const std::string &step : stepsIn(choice.scope))
        if (!assigns(step))
          add(EditKind::Offer, {edit(choice.branches.back().take_back(0), cat(" | ", step, " -> ", state))},
              cat("the alternative ", quote(cat(step, " -> ", state)), " is added"),
              edit(choice.branches.back().take_back(0), cat(" | ", ProbeAction, " -> STOP")));
  }

  void redirect(const ast::ReferenceBody &reference, const Scope &scope) {
    StringRef old = spellingOf({reference.target.range.Start, reference.range.End}), all = spellingOf(reference.range);
    SourceEdit probe = edit(all, cat("(", ProbeAction, " -> ", all, ")"));
    Texts states = statesIn(scope);
    // Without its only reference, a whole state of the text is dead.
    bool isOnlyWay = reference.target.name != name && old != "STOP" && old != "END" &&
                     count_if(own.references, [&](const auto &other) {
                       return other.first->target.name == reference.target.name;
                     }) == 1;
    for (const ast::LocalProcess &local : own.locals)
      if (local.indices.size() == reference.indices.size())
        states.insert(cat(local.name.name, old.drop_front(reference.target.name.size())));
    for (const std::string &state : states) {
      replace(isOnlyWay && StringRef(state).split('[').first != reference.target.name ? EditKind::Replace
                                                                                      : EditKind::NextState,
              old, state, {}, probe);
      for (const std::string &step : old == "STOP" ? stepsIn(scope) : Texts())
        replace(EditKind::Replace, old, cat(step, " -> ", state));
    }
    replace(old == "STOP" ? EditKind::NextState : EditKind::Turns, old, old == "STOP" ? "END" : "STOP", {}, probe);
  }

  void editExtension() {
    if (own.locals.empty())
      return;
    Texts labels;
    addActions(labels, {});
    for (const std::string &label : labels)
      if (!ownSteps.contains(label))
        add(EditKind::Alphabet, {blocking(label)}, cat(quote(label), " is added to the alphabet, and so is blocked"));
    Outline::Choice members;
    for (const ast::LabelElement *member :
         own.extension ? own.extension->elements : ArrayRef<const ast::LabelElement *>())
      members.branches.push_back(spellingOf(member->range));
    for (auto [i, member] : enumerate(members.branches))
      add(EditKind::Alphabet,
          {members.branches.size() > 1
               ? withoutBranch(members, i)
               : edit(spellingOf({own.locals.back().body->range.End, own.extension->range.End}), "")},
          cat(quote(member), " leaves the alphabet"));
  }

  //===--------------------------------------------------------------------===//
  // Compositions
  //===--------------------------------------------------------------------===//

  /// The text of an operand that stands for several copies, with `part` changed in the first; empty if it is one.
  std::string singledOut(const Outline::Operand &operand, StringRef part, StringRef changed) const {
    StringRef all = spellingOf(operand.instance->range);
    auto from = [&](const char *start, StringRef middle) {
      return cat(between(start, part.begin()), middle, between(part.end(), all.end()));
    };
    auto two = [&](StringRef several, StringRef first, StringRef rest) {
      StringRef head = between(all.begin(), several.begin());
      std::string both = cat(head, first, from(several.end(), changed), " || ", head, rest, from(several.end(), part));
      return operand.isInParallel ? both : cat("(", both, ")");
    };
    const ast::LabelElement *prefix = operand.instance->decoration.prefix;
    for (const ast::LabelPart &piece : prefix ? prefix->parts : ArrayRef<ast::LabelPart>()) {
      if (ArrayRef<const ast::LabelElement *> members =
              piece.set ? piece.set->elements : ArrayRef<const ast::LabelElement *>();
          members.size() > 1) {
        StringRef rest = spellingOf({members[1]->range.Start, members.back()->range.End});
        return two(spellingOf(piece.set->range), spellingOf(members[0]->range),
                   members.size() > 2 ? cat("{", rest, "}") : rest.str());
      }
      StringRef range = piece.index.low ? spellingOf({piece.index.low->range.Start, piece.index.range.End}) : "";
      if (std::vector<StringRef> bounds = valuesOf(range); bounds.size() == 2)
        return two(range, piece.index.variable ? cat(bounds[0], "..", bounds[0]) : bounds[0].str(),
                   cat(shifted(bounds[0], 1), "..", bounds[1]));
    }
    for (const Outline::Variable &variable : operand.scope.variables)
      if (std::vector<StringRef> bounds = valuesOf(variable.type); !bounds.empty())
        return cat("if (", variable.name, " == ", bounds[0], ") then ", from(all.begin(), changed), " else ", all);
    return {};
  }

  void editRelabel(StringRef renamed, StringRef old) {
    StringRef both = between(renamed.begin(), old.end());
    size_t first = edits.size();
    add(EditKind::Sibling, {edit(renamed, old.str()), edit(old, renamed.str())}, cat(quote(both), " is turned around"));
    Texts others;
    for (const Outline &other : system)
      for (const Outline::Row &row : other.rows)
        for (const Outline::Step &step : row.steps)
          if (step.isSimple && !assigns(step.plain))
            others.insert(lastPartOf(step.plain).str());
    for (StringRef label : {renamed, old})
      for (const std::string &word : others)
        if (is_contained(others.getArrayRef(), lastPartOf(label)))
          replace(EditKind::Sibling, lastPartOf(label), word, both);
    for (ModelEdit &made : drop_begin(edits, first))
      made.ownWeight = weightOf(EditKind::Move);
  }

  void editOperand(const Outline::Operand &operand) {
    StringRef all = spellingOf(operand.instance->range), callee = spellingOf(operand.instance->name.range);
    if (words.fixed.contains(callee))
      return;
    for (const ast::Definition *other : words.system)
      if (isa<ast::ProcessDefinition, ast::ComponentDefinition>(other) && !words.fixed.contains(other->name.name))
        replace(EditKind::Recast, callee, other->name.name.str(), all);
    StringRef prefix = between(all.begin(), callee.begin());
    for (const Outline::Operand &other : own.operands)
      for (StringRef theirs = spellingOf({other.instance->range.Start, other.instance->name.range.Start}).rtrim(": ");
           StringRef colons : {":", "::"})
        // What is shared stays shared, and copies become one only where others remain to share it.
        if (prefix.contains("::") ? colons == "::"
                                  : colons == ":" || (&other != &operand && !other.instance->decoration.share))
          replace(prefix.contains("::") == (colons == "::") && !theirs.empty() ? EditKind::Reshape : EditKind::Recast,
                  prefix, theirs.empty() ? "" : cat(theirs, colons), all);
    if (singledOut(operand, callee, callee).empty())
      return;
    if (StringRef colon = prefix.rtrim().take_back(1); colon == ":" && !prefix.contains("::"))
      replace(EditKind::Recast, colon, "::", all);
    for (const ast::Expr *argument : operand.instance->arguments)
      for (int by : {-1, 1})
        replace(EditKind::Number, all,
                singledOut(operand, spellingOf(argument->range), shifted(spellingOf(argument->range), by)));
    // One of several that are alike may have to differ, to break a circle of waiting.
    // NOLINTNEXTLINE(modernize-loop-convert): the list grows meanwhile.
    for (size_t i = 0, count = edits.size(); i < count; ++i)
      if (edits[i].definition == callee && edits[i].kind == EditKind::Exchange) {
        StringRef original = spellingOf(find(callee)->range);
        std::string fresh = freshName(callee);
        std::vector<SourceEdit> changes = edits[i].changes;
        for (const TextToken &token : tokenize(original))
          if (token.text == callee)
            changes.push_back(edit(token.text, fresh));
        for (SourceEdit &one : changes)
          one.offset -= original.begin() - words.text.begin();
        add(EditKind::Reshape,
            {edit(all, singledOut(operand, callee, fresh)),
             edit(original.take_back(0), "\n\n" + applyEdits(original, changes))},
            cat("one ", callee, " becomes a ", fresh, ", in which ", edits[i].description));
        edits.back().actions = edits[i].actions;
        edits.back().ownWeight = SmallWeight;
      }
  }

  const EditWords &words;
  const std::deque<Outline> &system;
  const Outline &own;
  StringRef name, function;
  bool hasData;
  std::vector<ModelEdit> &edits;
  Texts constants;
  StringSet<> systemSteps;
  StringMap<std::set<const Outline *>> doers; ///< These components have a statement with each word.
  StringSet<> givenEvents;                    ///< To hold up what the surroundings do is no small edit.

  std::vector<std::string> abduced = words.conditions.lookup(name);
  std::vector<StringRef> blocks = guardedBlocks();
  Texts ways = hasData ? waysOut() : Texts();
  std::set<std::pair<StringRef, StringRef>> knownBrackets;
  Texts places; ///< The elements and fields that the definition reads.

  StringSet<> members; ///< Of sets, so that a variable may stand for them.
  std::map<std::pair<StringRef, StringRef>, std::set<const Outline::Row *>> neighbors;
  MapVector<StringRef, unsigned> ownSteps;          ///< How often each stands in the text.
  StringMap<std::map<StringRef, bool>> variablesIn; ///< Of a text, whether it uses or declares each.
  std::map<std::pair<const char *, bool>, Texts> knownSteps;
};

} // namespace

void spareTests(std::vector<ModelEdit> &edits, const EditWords &words, const StringSet<> &forbidden) {
  // A variable that is only declared and stored to says to the goals where a thread is.
  StringSet<> read, watched;
  for (const ast::Definition *definition : words.system) {
    bool isCode = isa<ast::ComponentDefinition, ast::FunctionDefinition>(definition);
    for (const TextToken &token : isCode || isa<ast::SharedDefinition>(definition)
                                      ? std::vector<TextToken>()
                                      : tokenize(spellingOf(definition->range)))
      watched.insert(token.text);
    for (Outline outline(*definition, words.system);
         const Outline::Expression &expression :
         isCode ? ArrayRef(outline.expressions) : ArrayRef<Outline::Expression>())
      for (const TextToken &token : tokenize(spellingOf(expression.root->range)))
        read.insert(token.text);
  }
  std::vector<StringRef> tests;
  for (const ast::Definition *definition : words.editable) {
    Outline outline(*definition, words.system);
    for (const Outline::Row &row : outline.rows)
      for (const Outline::Step &step : row.alternative ? ArrayRef<Outline::Step>() : ArrayRef(row.steps)) {
        if (StringRef target = step.plain.take_while([](char c) { return isAlnum(c) || c == '_'; });
            assigns(step.plain) && watched.contains(target) && !read.contains(target) &&
            none_of(tokenize(step.plain.split('=').second), [](const TextToken &token) {
              return token.kind == TextToken::Kind::LowerName && token.text != "true" && token.text != "false";
            }))
          tests.push_back(step.text);
        if (step.text != "assert(false);" &&
            (!step.isSimple || handlesValues(step.plain) || !forbidden.contains(lastPartOf(step.plain))))
          continue;
        // The innermost condition is the test. A step without one is a fault of the model, and may go.
        StringRef condition;
        for (auto [own, way] : outline.tested)
          if (way.begin() <= step.text.begin() && step.text.end() <= way.end() &&
              (condition.empty() || own.begin() > condition.begin()))
            condition = own;
        if (!condition.empty())
          tests.insert(tests.end(), {step.text, condition});
      }
  }
  // What such a condition calls is part of it.
  std::string conditions = join(tests, " ");
  for (const ast::Definition *definition : words.editable)
    for (Outline outline(*definition, words.system); const ast::FunctionStatement *function : outline.functions)
      if (function->body && StringRef(conditions).contains(cat(function->name.name, "(")))
        tests.push_back(spellingOf(function->body->range));
  erase_if(edits, [&](const ModelEdit &edit) {
    return any_of(tests, [&](StringRef test) {
      size_t begin = static_cast<size_t>(test.begin() - words.text.begin()), end = begin + test.size();
      auto touches = [&](const SourceEdit &change) {
        return change.offset + change.length + (restricts(edit.kind) ? 1 : 0) > begin && change.offset < end;
      };
      auto movesWhole = [&](const SourceEdit &change) {
        return edit.kind == EditKind::Exchange ||
               (edit.kind == EditKind::Move && words.text.substr(change.offset, change.length).trim() != test);
      };
      return any_of(edit.changes, [&](const SourceEdit &change) { return touches(change) && !movesWhole(change); });
    });
  });
}

StringRef nameOf(const ast::Definition &definition) {
  const auto *channel = dyn_cast<ast::ChannelDefinition>(&definition);
  return channel ? spellingOf(channel->names.front()->range) : definition.name.name;
}

std::vector<ModelEdit> editsOf(const EditWords &words) {
  std::deque<Outline> system;
  for (const ast::Definition *definition : words.system)
    system.emplace_back(*definition, words.system);
  std::vector<ModelEdit> edits = words.computed;
  // A composition may take an edited copy of a process that itself has to stay.
  bool copies = any_of(words.editable, IsaPred<ast::CompositeDefinition>);
  for (bool isComposite : {false, true})
    for (const Outline &outline : system)
      if (!words.fixed.contains(nameOf(outline.definition)) &&
          words.text.begin() <= outline.definition.range.Start.getPointer() &&
          outline.definition.range.End.getPointer() <= words.text.end() &&
          (is_contained(words.editable, &outline.definition) ||
           (copies && isa<ast::ProcessDefinition>(outline.definition))) &&
          isComposite == isa<ast::CompositeDefinition>(outline.definition))
        EditMaker(words, system, outline, edits).run();
  erase_if(edits, [&](const ModelEdit &edit) {
    return none_of(words.editable, [&](const ast::Definition *own) { return nameOf(*own) == edit.definition; });
  });
  // A slip is often copied with its line.
  std::map<std::pair<StringRef, std::string>, ModelEdit> alike;
  for (const ModelEdit &edit : edits)
    if (edit.kind == EditKind::Operator || edit.kind == EditKind::Number)
      if (auto [entry, isNew] = alike.try_emplace({edit.definition, edit.description}, edit);
          !isNew && none_of(entry->second.changes,
                            [&](const SourceEdit &known) { return known.offset == edit.changes.front().offset; }))
        append_range(entry->second.changes, edit.changes);
  for (ModelEdit &edit : make_second_range(alike))
    if (edit.changes.size() > 1)
      edits.push_back({EditKind::Operand,
                       edit.definition,
                       edit.function,
                       edit.changes,
                       edit.description + " everywhere",
                       {},
                       0,
                       edit.changesValues});
  for (ModelEdit &edit : edits) {
    const SourceEdit &change = edit.changes.front();
    StringRef old = words.text.substr(change.offset, change.length);
    // A name in a condition has its purpose, so a condition that loses one is less familiar than one that gets a part.
    bool losesName = edit.kind == EditKind::Operand && !edit.isAbduced && !edit.condition.empty() &&
                     (edit.isComputed || any_of(old, isLower));
    if (losesName || (edit.kind == EditKind::Number && old == "0"))
      --edit.familiarity;
    // Another number changes what the system is about, and not only when it does it.
    if (edit.changesValues && edit.weight() < SmallWeight && old != "true" && old != "false")
      edit.ownWeight = SmallWeight;
  }
  std::ranges::stable_sort(edits, {}, [](const ModelEdit &edit) {
    // What is known to win comes before all guesses but those of a typo, names before numbers, and short before long.
    const SourceEdit &change = edit.changes.front();
    bool isInExpression = edit.kind == EditKind::Number || !edit.condition.empty();
    return std::tuple(edit.weight(), !edit.isComputed || edit.weight() < SmallWeight, edit.kind,
                      isInExpression && hasNumber(change.text),
                      isInExpression ? std::ssize(change.text) - static_cast<ptrdiff_t>(change.length) : 0);
  });
  StringSet<> seen;
  erase_if(edits, [&](const ModelEdit &edit) {
    std::string key;
    for (const SourceEdit &change : edit.changes)
      key += cat(std::to_string(change.offset), "+", std::to_string(change.length), ":", change.text);
    return !seen.insert(key).second;
  });
  return edits;
}

} // namespace tenon
