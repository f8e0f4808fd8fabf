//===- Vocabulary.cpp - The values, conditions and states for edits -------===//

#include "Vocabulary.h"

#include "tenon/Front/Syntax/Parser.h"

using namespace llvm;

namespace tenon {

/// Returns `a >= b` for `a < b`.
static std::string oppositeCondition(const ast::Expr &condition) {
  using enum ast::BinaryOperator;
  static constexpr std::array Pairs{Less, GreaterEqual, Greater, LessEqual, Equal, NotEqual};
  const auto *binary = dyn_cast<ast::BinaryExpr>(&condition);
  for (auto [i, op] : enumerate(Pairs))
    if (binary && binary->op == op)
      return cat(oneLineOf(spellingOf(binary->lhs->range)), " ", signOf(Pairs[i ^ 1]), " ",
                 oneLineOf(spellingOf(binary->rhs->range)));
  return cat("!(", oneLineOf(spellingOf(condition.range)), ")");
}

Vocabulary::Vocabulary(const SystemCode &system, const Outline &own) : system(system), own(own) {
  for (const Outline::Step *step : own.simpleSteps())
    ++ownSteps[system[*step].key];
  for (const ast::Definition *definition : system.words.system)
    if (const auto *set = dyn_cast<ast::SetDefinition>(definition))
      for (const ast::LabelElement *member : set->value->elements)
        if (member->parts.size() == 1)
          setMembers.insert(member->parts.front().name);
  findConstants();
  readAbduced();
  if (own.hasData())
    findWaysOut();
}

void Vocabulary::findConstants() {
  constexpr size_t MaxConstants = 6;
  auto note = [&](StringRef constant) {
    if (!is_contained(constants, constant))
      constants.push_back(constant);
  };
  for (const TextToken &token : codeTokensOf(spellingOf(own.definition.range)))
    if (token.kind == TextToken::Kind::Number || definitionNamed<ast::ConstDefinition>(token.text, system.words.system))
      note(token.text);
  for (const ast::Definition *definition : system.words.system)
    if (isa<ast::ConstDefinition>(definition) && constants.size() < MaxConstants)
      note(definition->name.name);
}

/// Abduction hands over texts. An invariant is the smallest definition in which the parser reads one.
void Vocabulary::readAbduced() {
  for (const std::string &text : system.words.conditions.lookup(nameOf(own.definition))) {
    SourceMgr sources;
    DiagnosticEngine diagnostics(sources);
    ast::AstContext context;
    unsigned id = sources.AddNewSourceBuffer(MemoryBuffer::getMemBufferCopy(cat("invariant I = ", text, ";")), {});
    ast::SourceFile file = parseSource(sources, id, context, diagnostics);
    if (diagnostics.hasErrors())
      continue;
    const ast::Expr *condition = cast<ast::InvariantDefinition>(file.definitions.front())->condition;
    abduced.push_back({.text = text, .opposite = oppositeCondition(*condition), .isAbduced = true});
    Contents contents(condition);
    std::vector<StringRef> names = contents.freeNames();
    for (StringRef name : concat<StringRef>(names, contents.fields))
      abduced.back().operands.push_back(abducedNames.insert(name).first->getKey());
  }
}

std::vector<StringRef> Vocabulary::valuesOf(const WrittenType &type) const {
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

/// Whether the index variables that some code of a process uses are there. That saves compiling it.
bool Vocabulary::fits(const Contents &contents, const Scope &scope) const {
  auto isThere = [&](StringRef name) { return scope.find(name) != nullptr; };
  return own.hasData() || (all_of(contents.freeNames(), isThere) && none_of(contents.bound, isThere));
}

void Vocabulary::add(List<Condition> &all, const Condition &condition) const {
  all.insert({system.keys.of(condition.text), condition}).first->second.isWritten |= condition.isWritten;
}

/// Compares each variable with the values of its type.
void Vocabulary::addComparisons(List<Condition> &all, const Scope &scope) const {
  for (const Outline::Variable &variable : scope.variables) {
    if (variable.resolved.isTruth()) {
      add(all, {variable.name.str(), {variable.name}});
      add(all, {cat("!", variable.name), {variable.name}});
      continue;
    }
    for (auto [i, value] : enumerate(valuesOf(variable.resolved))) {
      const char *differs = !variable.resolved.isNumber() ? " != " : i == 0 ? " > " : " < ";
      for (StringRef sign : {differs, " == "})
        add(all, {cat(variable.name, sign, oneLineOf(value)), {variable.name, value}});
    }
  }
}

/// Compares each variable with the constants, the parameters and the variables before it.
void Vocabulary::addRelations(List<Condition> &all, const Scope &scope) const {
  for (const Outline::Variable &variable : scope.variables) {
    if (variable.isParameter() || variable.resolved.isTruth())
      continue;
    std::vector<StringRef> others, values = valuesOf(variable.resolved);
    if (variable.resolved.isNumber())
      others = constants;
    for (const Outline::Variable &other : scope.variables)
      if (goTogether(variable.resolved, other.resolved) && (other.isParameter() || &other < &variable))
        others.push_back(other.name);
    for (StringRef other : others)
      if (!is_contained(values, other))
        for (StringRef sign : {" == ", " != ", " < ", " > ", " <= ", " >= "})
          if (variable.resolved.isNumber() || sign.contains("==") || sign.contains("!="))
            add(all, {cat(variable.name, sign, other), {variable.name, other}});
  }
}

Vocabulary::List<Vocabulary::Condition> Vocabulary::conditionsIn(const Scope &scope) const {
  List<Condition> all;
  for (const Condition &condition : abduced)
    add(all, condition);
  if (!system.words.guessesConditions)
    return all;
  addComparisons(all, scope);
  addRelations(all, scope);
  for (const Outline::Expression &expression : own.expressions) {
    if (!expression.isCondition || !fits(Contents(expression.root), scope))
      continue;
    const ast::Expr &condition = withoutParentheses(*expression.root);
    add(all, {.text = oneLineOf(spellingOf(condition.range)), .isWritten = true});
    add(all, {.text = oppositeCondition(condition), .isWritten = true});
  }
  return all;
}

Vocabulary::List<Vocabulary::State> Vocabulary::statesIn(const Scope &scope) const {
  List<State> all;
  auto note = [&](StringRef text, StringRef name, const Contents &contents) {
    if (fits(contents, scope))
      all.insert({system.keys.of(text), {oneLineOf(text), name}});
  };
  for (const ast::LocalProcess &local : own.locals) {
    std::string text = local.name.name.str();
    Contents contents;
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
    note(spellingOf(reference->range), reference->target.name, Contents(reference));
  return all;
}

} // namespace tenon
