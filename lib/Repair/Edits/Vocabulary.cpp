//===- Vocabulary.cpp - The values, conditions and states for edits -------===//

#include "Vocabulary.h"

#include "tenon/Front/Syntax/Parser.h"

using namespace llvm;

namespace tenon {

std::string negatedCondition(const ast::Expr &condition) {
  using enum ast::BinaryOperator;
  static constexpr std::array Pairs{Less, GreaterEqual, Greater, LessEqual, Equal, NotEqual};
  const auto *binary = dyn_cast<ast::BinaryExpr>(&condition);
  for (auto [i, op] : enumerate(Pairs))
    if (binary && binary->op == op)
      return cat(oneLineOf(spellingOf(binary->lhs->range)), " ", signOf(Pairs[i ^ 1]), " ",
                 oneLineOf(spellingOf(binary->rhs->range)));
  if (const auto *unary = dyn_cast<ast::UnaryExpr>(&condition); unary && unary->op == ast::UnaryOperator::Not)
    return oneLineOf(spellingOf(withoutParentheses(*unary->operand).range));
  if (isa<ast::NameExpr, ast::PathExpr>(condition))
    return cat("!", oneLineOf(spellingOf(condition.range)));
  return cat("!(", oneLineOf(spellingOf(condition.range)), ")");
}

Vocabulary::Vocabulary(const SystemCode &system, const Outline &own) : system(system), own(own) {
  for (const Outline::Step *step : own.simpleSteps())
    ++ownSteps[system[*step].key];
  for (const ast::Definition *definition : system.editContext.system)
    if (const auto *set = dyn_cast<ast::SetDefinition>(definition))
      for (const ast::LabelElement *member : set->value->elements)
        if (member->parts.size() == 1)
          setMembers.insert(member->parts.front().name);
  findConstants();
  readAbduced();
  if (own.hasData())
    findExtraBranches();
}

void Vocabulary::findConstants() {
  constexpr size_t MaxConstants = 6;
  auto note = [&](StringRef constant) {
    if (!is_contained(constants, constant))
      constants.push_back(constant);
  };
  for (const TextToken &token : codeTokensOf(spellingOf(own.definition.range)))
    if (token.kind == TextToken::Kind::Number ||
        definitionNamed<ast::ConstDefinition>(token.text, system.editContext.system))
      note(token.text);
  for (const ast::Definition *definition : system.editContext.system)
    if (isa<ast::ConstDefinition>(definition) && constants.size() < MaxConstants)
      note(definition->name.name);
}

/// Parses the conditions inferred by abduction, which are given as text. Each is wrapped in an invariant, the smallest definition that holds an expression.
void Vocabulary::readAbduced() {
  for (const std::string &text : system.editContext.conditions.lookup(nameOf(own.definition))) {
    SourceMgr sources;
    DiagnosticEngine diagnostics(sources);
    ast::AstContext context;
    unsigned id = sources.AddNewSourceBuffer(MemoryBuffer::getMemBufferCopy(cat("invariant I = ", text, ";")), {});
    ast::SourceFile file = parseSource(sources, id, context, diagnostics);
    if (diagnostics.hasErrors())
      continue;
    const ast::Expr *condition = cast<ast::InvariantDefinition>(file.definitions.front())->condition;
    abducedConditions.push_back({.text = text, .negatedText = negatedCondition(*condition), .isAbduced = true});
    CodeContents contents(condition);
    std::vector<StringRef> names = contents.freeNames();
    for (StringRef name : concat<StringRef>(names, contents.fields))
      abducedConditions.back().operands.push_back(abducedNames.insert(name).first->getKey());
  }
}

std::vector<StringRef> Vocabulary::valuesOf(const SourceType &type) const {
  if (!type.type.isScalar())
    return {};
  if (type.low)
    return {spellingOf(type.low->range), spellingOf(type.high->range)};
  if (type.isTruth())
    return {"false", "true"};
  std::vector<StringRef> members;
  if (type.labels && own.hasData())
    for (const ast::LabelElement *member : type.labels->elements)
      members.push_back(spellingOf(member->range));
  return members;
}

/// Returns true if a piece of FSP code can be copied into this scope: the index variables that it uses are in scope, and it redeclares none. This avoids compiling edits that cannot work. Always true in a component.
bool Vocabulary::hasIndicesInScope(const CodeContents &contents, const Scope &scope) const {
  auto isThere = [&](StringRef name) { return scope.find(name) != nullptr; };
  return own.hasData() || (all_of(contents.freeNames(), isThere) && none_of(contents.boundVariables, isThere));
}

void Vocabulary::add(List<Condition> &all, const Condition &condition) const {
  all.insert({system.keys.of(condition.text), condition});
}

std::vector<Vocabulary::Reading> Vocabulary::scalarsIn(const Scope &scope) const {
  std::vector<Reading> readings;
  for (const Outline::Variable &variable : scope.variables) {
    readings.push_back({variable.name.str(), variable.resolvedType, &variable});
    for (const Symbol *member : system.meanings.membersOf(variable.resolvedType))
      if (member->sizes.empty())
        readings.push_back({cat(variable.name, ".", member->name), system.meanings.typeOf(*member), &variable});
  }
  erase_if(readings, [](const Reading &reading) { return !reading.type.type.isScalar(); });
  return readings;
}

ArrayRef<Fillings::Text> Vocabulary::fillingsFor(const SourceType &type, const Scope &scope, unsigned size) {
  using Role = HoleTerm::Role;
  if (scope.variables.empty())
    return {};
  std::pair key(scope.variables.back().name.data(), StringRef(fillingSortOf(type.type).name()));
  if (!knownFillings.contains(key)) {
    Hole hole{{.type = type.type, .definition = &own.definition}};
    for (const Reading &reading : scalarsIn(scope))
      hole.terms.push_back(
          {reading.text, reading.type.type, reading.variable->isParameter() ? Role::Parameter : Role::Reading});
    for (int number : {0, 1})
      hole.terms.push_back({std::to_string(number), DataType(), Role::Literal, /*size=*/1, number});
    knownFillings.emplace(key, std::move(hole));
  }
  return knownFillings.at(key).ofSize(size);
}

/// Adds the comparisons of each variable and field with the bounds or members of its type.
void Vocabulary::addComparisons(List<Condition> &all, const Scope &scope) const {
  for (const auto &[text, type, variable] : scalarsIn(scope)) {
    if (type.isTruth()) {
      add(all, {text, {variable->name}});
      add(all, {cat("!", text), {variable->name}});
      continue;
    }
    for (auto [i, value] : enumerate(valuesOf(type))) {
      const char *differs = !type.isNumber() ? " != " : i == 0 ? " > " : " < ";
      for (StringRef sign : {differs, " == "})
        add(all, {cat(text, sign, oneLineOf(value)), {variable->name, value}});
    }
  }
}

/// Adds the comparisons of each variable and field with the constants, the parameters and the earlier variables.
void Vocabulary::addRelations(List<Condition> &all, const Scope &scope) const {
  std::vector<Reading> readings = scalarsIn(scope);
  for (const Reading &reading : readings) {
    if (reading.variable->isParameter() || reading.type.isTruth())
      continue;
    std::vector<StringRef> values = valuesOf(reading.type), signs{" == ", " != "};
    if (reading.type.isNumber())
      signs.insert(signs.end(), {" < ", " > ", " <= ", " >= "});
    auto compareWith = [&](StringRef text, StringRef name) {
      if (!is_contained(values, text))
        for (StringRef sign : signs)
          add(all, {cat(reading.text, sign, text), {reading.variable->name, name}});
    };
    if (reading.type.isNumber())
      for (StringRef constant : constants)
        compareWith(constant, constant);
    for (const Reading &other : readings)
      if (areInterchangeable(reading.type, other.type) && (other.variable->isParameter() || &other < &reading))
        compareWith(other.text, other.variable->name);
  }
}

Vocabulary::List<Vocabulary::Condition> Vocabulary::conditionsIn(const Scope &scope, bool guesses) const {
  List<Condition> all;
  for (const Condition &condition : abducedConditions)
    add(all, condition);
  if (!guesses)
    return all;
  addComparisons(all, scope);
  addRelations(all, scope);
  for (const Outline::Expression &expression : own.expressions) {
    if (!expression.isCondition || !hasIndicesInScope(CodeContents(expression.root), scope))
      continue;
    const ast::Expr &condition = withoutParentheses(*expression.root);
    add(all, {.text = oneLineOf(spellingOf(condition.range))});
    add(all, {.text = negatedCondition(condition)});
  }
  return all;
}

Vocabulary::List<Vocabulary::State> Vocabulary::statesIn(const Scope &scope) const {
  List<State> all;
  auto note = [&](StringRef text, StringRef name, const CodeContents &contents) {
    if (hasIndicesInScope(contents, scope))
      all.insert({system.keys.of(text), {oneLineOf(text), name}});
  };
  for (const ast::LocalProcess &local : own.locals) {
    std::string text = local.name.name.str();
    CodeContents contents;
    for (const ast::IndexSpec &index : local.indices) {
      text += cat("[", spellingOf(index.variable ? index.variable->range : index.range), "]");
      if (index.variable)
        contents.names.push_back({index.variable->name, index.range.Start});
      else
        contents.add(&index);
    }
    note(text, local.name.name, contents);
  }
  for (const ast::ReferenceBody *reference : make_first_range(own.references))
    note(spellingOf(reference->range), reference->target.name, CodeContents(reference));
  return all;
}

} // namespace tenon
