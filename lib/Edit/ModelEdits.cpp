//===- ModelEdits.cpp - What a person would do to a model -----------------===//

#include "tenon/Edit/ModelEdits.h"

#include "Outline.h"

#include "tenon/Syntax/Tokens.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"

#include "llvm/ADT/MapVector.h"
#include <deque>
#include <map>
#include <set>

using namespace llvm;

namespace tenon {
namespace {

using Texts = SetVector<std::string, std::vector<std::string>, StringSet<>>;

template <typename... Parts> std::string cat(const Parts &...parts) {
  return join_items("", parts...);
}
StringRef between(const char *begin, const char *end) {
  return {begin, static_cast<size_t>(end - begin)};
}

/// On one line, and short.
std::string quote(StringRef text) {
  constexpr size_t MaxWords = 12;
  SmallVector<StringRef, 16> words;
  SplitString(text, words);
  return cat("`", join(ArrayRef(words).take_front(MaxWords), " "), words.size() > MaxWords ? " ...`" : "`");
}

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

/// Two steps as they are written, and without their prefixes.
std::array<std::pair<StringRef, StringRef>, 2> pairsOf(StringRef first, StringRef second) {
  return {{{first, second}, {first.substr(first.rfind('.') + 1), second.substr(second.rfind('.') + 1)}}};
}

/// The edits of one definition.
class EditMaker {
public:
  EditMaker(const EditWords &words, const std::deque<Outline> &system, const Outline &own,
            std::vector<ModelEdit> &edits)
      : words(words), system(system), own(own), name(own.definition.name.name),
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
    for (const ast::Definition *other : words.system)
      if (const auto *set = dyn_cast<ast::SetDefinition>(other))
        for (const ast::LabelElement *member : set->value->elements)
          members.insert(spellingOf(member->range));
    for (const Outline &other : system)
      for (const Outline::Row &row : other.rows)
        for (auto [first, second] : zip(row.steps, drop_begin(row.steps)))
          // A mere pair, as a lock has it, does not say what its users do in between.
          if (first.isSimple && second.isSimple && (row.steps.size() > 3 || other.rows.size() > 1))
            for (auto pair : pairsOf(first.plain, second.plain))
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
      made.changesValues =
          hasData && made.kind != EditKind::Guard && any_of(made.changes, [&](const SourceEdit &change) {
            if (made.kind == EditKind::Exchange)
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
    editExtension();
  }

private:
  using Scope = Outline::Scope;
  static constexpr size_t MaxConstants = 6;

  SourceEdit edit(StringRef old, std::string text) const {
    return {static_cast<size_t>(old.data() - words.text.data()), old.size(), std::move(text)};
  }
  void add(EditKind kind, std::vector<SourceEdit> changes, std::string description,
           std::optional<SourceEdit> probe = {}) {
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

  /// Whether a step stores to a shared variable that the step with which it changes places does not name. Then each
  /// stores the same as before, and only the others see a difference.
  bool onlyPublishes(StringRef step, ArrayRef<SourceEdit> exchange) const {
    StringRef target = step.take_while([](char c) { return isAlnum(c) || c == '_'; });
    auto declares = [&](const ast::Definition *definition) {
      const auto *shared = dyn_cast<ast::SharedDefinition>(definition);
      return shared &&
             any_of(shared->declaration.items, [&](const ast::Declarator &item) { return item.name.name == target; });
    };
    return any_of(words.system, declares) &&
           count_if(exchange, [&](const SourceEdit &change) {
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
    for (const std::string &condition : words.conditions.lookup(name))
      all.insert(condition);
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
    for (StringRef label : labels == words.labels.end() ? std::nullopt : ArrayRef(labels->second)) {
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
        for (const Outline::Variable &variable : part.empty() ? ArrayRef(scope.variables) : std::nullopt)
          ends.push_back(cat("[", variable.name, "]"));
        if (values.size() > 1)
          ends.push_back(cat("[", std::to_string(*values.begin()), "..", std::to_string(*values.rbegin()), "]"));
        for (int64_t value : values)
          if (values.size() <= FewValues || value == *values.begin())
            ends.push_back(cat("[", std::to_string(value), "]"));
        for (const Outline::Variable &variable :
             part.empty() && i + 1 == names.size() ? ArrayRef(scope.variables) : std::nullopt)
          for (int by : {1, -1})
            ends.push_back(cat("[", shifted(variable.name, by), "]"));
        if (!part.empty())
          ends = {cat(i == 0 ? "" : ".", part)};
        for (const Outline::Variable &variable :
             i > 0 && members.contains(part) ? ArrayRef(scope.variables) : std::nullopt)
          ends.push_back(cat("[", variable.name, "]"));
        for (const std::string &start : std::exchange(spellings, {}))
          for (const std::string &end : ends)
            if (spellings.size() < MaxSpellings)
              spellings.push_back(start + end);
      }
      all.insert(spellings.begin(), spellings.end());
    }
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
    for (const Outline &other : system) {
      if (scope.isAtomic)
        break;
      const auto *channel = dyn_cast<ast::ChannelDefinition>(&other.definition);
      for (const ast::LabelElement *label : channel ? channel->names : std::nullopt)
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
          if (step.isSimple && step.plain.ends_with(")"))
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
    if (!scope.isAtomic)
      addActions(entry->second, scope);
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
    for (int by : {-1, 1})
      to((isDigit(text.front()) || isBound) && (text != "0" || by > 0) ? EditKind::Number : EditKind::Operand,
         isTight && !isDigit(text.front()) ? cat("(", shifted(text, by), ")") : shifted(text, by));
    for (const std::string &constant : constants)
      to(EditKind::Operand, constant);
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

  void extend(const Outline::Expression &condition) {
    StringRef text = spellingOf(unwrapped(*condition.root).range);
    auto conjunct = [](StringRef part) {
      return part.contains("||") || part.contains('?') ? cat("(", part, ")") : part.str();
    };
    for (const std::string &found : words.conditions.lookup(name)) {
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

  /// What stands between a statement and the one before it.
  std::string gapBefore(StringRef statement) const {
    StringRef before = between(words.text.begin(), statement.begin()), line = before.substr(before.rfind('\n') + 1);
    return line.trim().empty() ? cat("\n", line) : " ";
  }

  SourceEdit insertion(const Outline::Row &row, size_t at, StringRef step) const {
    StringRef next = row.steps[at].text, end = step.ends_with("}") && step.contains(';') ? "" : ";";
    if (row.alternative)
      return edit(next.take_front(0), cat(step, " -> "));
    step = step.rtrim(';');
    if (StringRef only = row.steps.front().text; row.lacksBraces)
      return edit(only, at == 0 ? cat("{ ", step, end, " ", only, " }") : cat("{ ", only, " ", step, end, " }"));
    return edit(next.take_front(0), next.empty() ? cat(gapBefore(row.steps[at - (at > 0)].text), step, end)
                                                 : cat(step, end, gapBefore(next)));
  }

  SourceEdit removal(const Outline::Row &row, size_t at) const {
    StringRef step = row.steps[at].text, after = between(step.end(), row.steps[at + 1].text.begin());
    if (row.lacksBraces)
      return edit(step, "{}");
    if (after.empty() && !words.text.substr(step.end() - words.text.begin()).ltrim(" \t").starts_with("}"))
      return edit(between(between(words.text.begin(), step.begin()).rtrim().end(), step.end()), "");
    return edit(between(step.begin(), row.alternative ? after.end() : after.ltrim().begin()), "");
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
    Texts conditions = conditionsIn(step.scope);
    // A lock with several counters is free when all of them are at their least.
    std::vector<std::string> least;
    for (const Outline::Variable &variable : step.scope.variables)
      if (std::vector<StringRef> values = valuesOf(variable.type); !values.empty())
        least.push_back(cat(variable.name, " == ", values.front()));
    for (size_t i = 0; i < least.size(); ++i)
      for (size_t k = 0; k < i; ++k)
        conditions.insert(cat(least[k], " && ", least[i]));
    for (const std::string &condition : conditions) {
      std::vector changes{edit((isOperation ? spellingOf((*operation)->body->range) : step.plain).take_front(0),
                               cat(row.alternative && at > 0 ? "(" : "", "when (", condition, ") "))};
      if (row.alternative && at > 0)
        changes.push_back(edit(spellingOf(row.alternative->range).take_back(0), ")"));
      add(givenEvents.contains(step.plain) ? EditKind::Turns : EditKind::Guard, changes,
          cat(quote(isOperation ? function : step.plain), " gets the guard ", quote(condition)), probe);
      edits.back().condition = condition;
      edits.back().isAbduced = is_contained(words.conditions.lookup(name), condition);
    }
  }

  /// Pairs that another definition does in this order, and this one not at all.
  void enclose(const Outline::Row &row, size_t at) {
    const Texts &known = stepsIn(row.steps[at].scope);
    auto isNew = [&](const Outline::Step &step) {
      return step.isSimple && !ownSteps.contains(step.plain) && is_contained(known.getArrayRef(), step.plain);
    };
    for (const Outline &other : system)
      for (const Outline::Row &model : other.rows)
        for (auto [i, first] : enumerate(model.steps))
          for (const Outline::Step &second : drop_begin(model.steps, i + 1))
            for (size_t end = at + 1; end < row.steps.size() && !row.lacksBraces && isNew(first) && isNew(second);
                 ++end)
              add(EditKind::Enclose, {insertion(row, at, first.plain), insertion(row, end, second.plain)},
                  cat(quote(first.plain), " and ", quote(second.plain), " are put around ",
                      quote(between(row.steps[at].text.begin(), row.steps[end - 1].text.end()))));
  }

  /// Notes how familiar the last edit makes a row, by which `count` steps from `at` become these.
  void weigh(const Outline::Row &row, size_t at, size_t count, ArrayRef<StringRef> steps) {
    SmallVector<StringRef> all(map_range(row.steps, std::mem_fn(&Outline::Step::plain)));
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
    auto placeOf = [&](size_t at) {
      return count == 0   ? ""
             : at < count ? " before " + quote(row.steps[at].text)
                          : " after " + quote(row.steps[at - 1].text);
    };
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
        add(EditKind::Insert, {insertion(row, at, other)}, cat(quote(other), " is put in", placeOf(at)), reached);
        weigh(row, at, 0, {other});
        if (step.isSimple && !step.plain.contains('{') && assigns(step.plain) == assigns(other))
          replace(EditKind::Replace, step.plain, other, {}, probe);
        if (step.isSimple && !hasData && other != step.plain)
          replace(EditKind::Offer, step.plain, cat("{", step.plain, ", ", other, "}"), {}, probe);
      }
      if (at == count)
        break;
      guard(row, at, probe);
      enclose(row, at);
      if (StringRef next = row.steps[at + 1].text;
          at + 1 < count && next != step.text && !next.starts_with("assert") && !step.text.starts_with("assert")) {
        add(EditKind::Exchange, {edit(step.text, next.str()), edit(next, step.text.str())},
            cat(quote(step.text), " and ", quote(next), " change places"), probe);
        weigh(row, at, 2, {row.steps[at + 1].plain, step.plain});
      }
      if (step.text.starts_with("if") && !row.alternative && !step.isSimple)
        replace(EditKind::Operand, step.text.take_front(2), "while", step.text);
      if (step.text.starts_with("assume") && !step.isSimple && row.steps[at + 1].isSimple) {
        StringRef guard = step.text.drop_front(strlen("assume")).trim("; ");
        replace(EditKind::Guard, between(step.text.begin(), row.steps[at + 1].text.begin()), cat("when ", guard, " "));
        edits.back().condition = guard.starts_with("(") ? guard.drop_front().drop_back() : guard;
      }
      if (!step.isSimple)
        continue;
      for (auto [one, other] : {std::pair("++", "--"), {"--", "++"}, {"+=", "-="}, {"-=", "+="}})
        if (size_t sign = step.plain.find(one); sign != StringRef::npos)
          replace(EditKind::Operator, step.plain.substr(sign, 2), other, step.plain);
      if (count > 1 || !row.alternative)
        add(EditKind::Remove, {removal(row, at)}, cat(quote(step.plain), " is left out"));
      for (size_t to = 0; to <= count; ++to)
        if (to + 1 < at || to > at + 2)
          add(EditKind::Move, {insertion(row, to, step.text), removal(row, at)},
              cat(quote(step.plain), " is moved", placeOf(to)), insertion(row, std::min(to, at), ProbeAction));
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
    if (common > 0 && textOf(one.guard) == textOf(other.guard) && !restOf(one).empty() && !restOf(other).empty())
      add(EditKind::Reshape,
          {edit(restOf(one), common < one.actions.size() ? cat("(", both, ")") : both),
           edit(between(gap.begin(), choice.branches[k].end()), "")},
          cat("the choice is made after ", quote(textOf(one.actions[common - 1]))));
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
      add(EditKind::LeaveOut, {withoutBranch(choice, i)}, description);
      if (!alternative) {
        if (others.size() == 1)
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
    for (const ast::LabelElement *member : own.extension ? own.extension->elements : std::nullopt)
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
    for (const ast::LabelPart &piece : prefix ? prefix->parts : std::nullopt) {
      if (ArrayRef<const ast::LabelElement *> members = piece.set ? piece.set->elements : std::nullopt;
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

  void editOperand(const Outline::Operand &operand) {
    StringRef all = spellingOf(operand.instance->range), callee = spellingOf(operand.instance->name.range);
    if (words.fixed.contains(callee))
      return;
    // A process that stands here only once has a part to play.
    bool isRepeated =
        count_if(own.operands, [&](const Outline::Operand &o) { return o.instance->name.name == callee; }) > 1;
    for (const ast::Definition *other : words.system)
      if (isa<ast::ProcessDefinition, ast::ComponentDefinition>(other) && !words.fixed.contains(other->name.name))
        replace(isRepeated ? EditKind::Reshape : EditKind::Recast, callee, other->name.name.str(), all);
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
      }
  }

  const EditWords &words;
  const std::deque<Outline> &system;
  const Outline &own;
  StringRef name, function;
  bool hasData;
  std::vector<ModelEdit> &edits;
  Texts constants;
  StringSet<> givenEvents; ///< To hold up what the surroundings do is no small edit.

  Texts places; ///< The elements and fields that the definition reads.

  StringSet<> members; ///< Of sets, so that a variable may stand for them.
  std::map<std::pair<StringRef, StringRef>, std::set<const Outline::Row *>> neighbors;
  MapVector<StringRef, unsigned> ownSteps;          ///< How often each stands in the text.
  StringMap<std::map<StringRef, bool>> variablesIn; ///< Of a text, whether it uses or declares each.
  std::map<std::pair<const char *, bool>, Texts> knownSteps;
};

} // namespace

std::vector<ModelEdit> editsOf(const EditWords &words) {
  std::deque<Outline> system;
  for (const ast::Definition *definition : words.system)
    system.emplace_back(*definition, words.system);
  std::vector<ModelEdit> edits;
  // A composition may take an edited copy of a process that itself has to stay.
  bool copies = any_of(words.editable, IsaPred<ast::CompositeDefinition>);
  for (bool isComposite : {false, true})
    for (const Outline &outline : system)
      if (!words.fixed.contains(outline.definition.name.name) &&
          words.text.begin() <= outline.definition.range.Start.getPointer() &&
          outline.definition.range.End.getPointer() <= words.text.end() &&
          (is_contained(words.editable, &outline.definition) ||
           (copies && isa<ast::ProcessDefinition>(outline.definition))) &&
          isComposite == isa<ast::CompositeDefinition>(outline.definition))
        EditMaker(words, system, outline, edits).run();
  erase_if(edits, [&](const ModelEdit &edit) {
    return none_of(words.editable, [&](const ast::Definition *own) { return own->name.name == edit.definition; });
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
  std::ranges::stable_sort(edits, {}, [](const ModelEdit &edit) { return std::pair(edit.weight(), edit.kind); });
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
