//===- Vocabulary.cpp - The values, conditions and states for edits -------===//

#include "Vocabulary.h"

#include "tenon/Front/Syntax/Parser.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

std::string negatedCondition(const ast::Expr &condition) {
  using enum ast::BinaryOperator;
  static constexpr std::array OppositeOperatorPairs{Less, GreaterEqual, Greater, LessEqual, Equal, NotEqual};
  const auto *binary = dyn_cast<ast::BinaryExpr>(&condition);
  for (auto [i, op] : enumerate(OppositeOperatorPairs))
    if (binary && binary->op == op)
      return cat(oneLineOf(spellingOf(binary->lhs->range)), " ", operatorSpellingOf(OppositeOperatorPairs[i ^ 1]), " ",
                 oneLineOf(spellingOf(binary->rhs->range)));
  if (const auto *unary = dyn_cast<ast::UnaryExpr>(&condition); unary && unary->op == ast::UnaryOperator::Not)
    return oneLineOf(spellingOf(withoutParentheses(*unary->operand).range));
  if (isa<ast::NameExpr, ast::PathExpr>(condition))
    return cat("!", oneLineOf(spellingOf(condition.range)));
  return cat("!(", oneLineOf(spellingOf(condition.range)), ")");
}

Vocabulary::Vocabulary(const SystemCode &system, const Outline &own) : system(system), editedOutline(own) {
  for (const Outline::Step *step : own.simpleSteps())
    ++occurrenceCountOfStep[system[*step].key];
  for (const ast::Definition *definition : system.editContext.systemDefinitions)
    if (const auto *set = dyn_cast<ast::SetDefinition>(definition))
      for (const ast::LabelElement *member : set->value->elements)
        if (member->parts.size() == 1)
          setMembers.insert(member->parts.front().name);
  findConstants();
  parseAbducedConditions();
  if (own.isComponentCode())
    findExtraSelectBranches();
}

void Vocabulary::findConstants() {
  auto note = [&](StringRef constant) {
    if (!is_contained(constants, constant))
      constants.push_back(constant);
  };
  for (const TextToken &token : codeTokensOf(spellingOf(editedOutline.definition.range)))
    if (token.kind == TextToken::Kind::Number ||
        definitionNamed<ast::ConstDefinition>(token.text, system.editContext.systemDefinitions))
      note(token.text);
  for (const ast::Definition *definition : system.editContext.systemDefinitions)
    if (isa<ast::ConstDefinition>(definition) && constants.size() < tuning::MaxEditVocabularyConstants)
      note(definition->name.name);
}

/// Parses the conditions inferred by abduction, which are given as text. Each is wrapped in an invariant, the smallest
/// definition that holds an expression.
void Vocabulary::parseAbducedConditions() {
  for (const std::string &text : system.editContext.abducedConditions.lookup(nameOf(editedOutline.definition))) {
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

std::vector<StringRef> Vocabulary::boundsOrMembersOf(const SourceType &type) const {
  if (!type.type.isScalar())
    return {};
  if (type.low)
    return {spellingOf(type.low->range), spellingOf(type.high->range)};
  if (type.isBool())
    return {"false", "true"};
  std::vector<StringRef> members;
  if (type.labels && editedOutline.isComponentCode())
    for (const ast::LabelElement *member : type.labels->elements)
      members.push_back(spellingOf(member->range));
  return members;
}

/// Returns true if a piece of FSP code can be copied into this scope: the index variables that it uses are in scope,
/// and it redeclares none. This avoids compiling edits that cannot work. Always true in a component.
bool Vocabulary::hasIndicesInScope(const CodeContents &contents, const Scope &scope) const {
  auto isThere = [&](StringRef name) { return scope.find(name) != nullptr; };
  return editedOutline.isComponentCode() ||
         (all_of(contents.freeNames(), isThere) && none_of(contents.boundVariables, isThere));
}

void Vocabulary::add(CandidateList<Condition> &all, const Condition &condition) const {
  all.insert({system.normalizedCode.keyOf(condition.text), condition});
}

std::vector<Vocabulary::ScalarOperand> Vocabulary::scalarsIn(const Scope &scope) const {
  std::vector<ScalarOperand> readings;
  for (const Outline::Variable &variable : scope.variables) {
    readings.push_back({variable.name.str(), variable.resolvedType, &variable});
    for (const Symbol *member : system.meanings.membersOf(variable.resolvedType))
      if (member->sizes.empty())
        readings.push_back({cat(variable.name, ".", member->name), system.meanings.typeOf(*member), &variable});
  }
  erase_if(readings, [](const ScalarOperand &reading) { return !reading.type.type.isScalar(); });
  return readings;
}

ArrayRef<Fillings::Candidate> Vocabulary::fillingsFor(const SourceType &type, const Scope &scope, unsigned size) {
  using Role = HoleTerm::Role;
  if (scope.variables.empty())
    return {};
  std::pair key(scope.variables.back().name.data(), StringRef(fillingSortOf(type.type).name()));
  if (!fillingCache.contains(key)) {
    Hole hole{{.type = type.type, .definition = &editedOutline.definition}};
    for (const ScalarOperand &reading : scalarsIn(scope))
      hole.terms.push_back(
          {reading.text, reading.type.type, reading.variable->isParameter() ? Role::Parameter : Role::ReadOnlyValue});
    for (int number : {0, 1})
      hole.terms.push_back({std::to_string(number), DataType(), Role::Literal, /*size=*/1, number});
    fillingCache.emplace(key, std::move(hole));
  }
  return fillingCache.at(key).candidatesOfSize(size);
}

/// Adds the comparisons of each variable and field with the bounds or members of its type.
void Vocabulary::addComparisonsWithBounds(CandidateList<Condition> &all, const Scope &scope) const {
  for (const auto &[text, type, variable] : scalarsIn(scope)) {
    if (type.isBool()) {
      add(all, {text, {variable->name}});
      add(all, {cat("!", text), {variable->name}});
      continue;
    }
    for (auto [i, value] : enumerate(boundsOrMembersOf(type))) {
      const char *differs = !type.isNumber() ? " != " : i == 0 ? " > " : " < ";
      for (StringRef sign : {differs, " == "})
        add(all, {cat(text, sign, oneLineOf(value)), {variable->name, value}});
    }
  }
}

/// Adds the comparisons of each variable and field with the constants, the parameters and the earlier variables.
void Vocabulary::addComparisonsWithOperands(CandidateList<Condition> &all, const Scope &scope) const {
  std::vector<ScalarOperand> readings = scalarsIn(scope);
  for (const ScalarOperand &reading : readings) {
    if (reading.variable->isParameter() || reading.type.isBool())
      continue;
    std::vector<StringRef> values = boundsOrMembersOf(reading.type), signs{" == ", " != "};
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
    for (const ScalarOperand &other : readings)
      if (areInterchangeable(reading.type, other.type) && (other.variable->isParameter() || &other < &reading))
        compareWith(other.text, other.variable->name);
  }
}

Vocabulary::CandidateList<Vocabulary::Condition> Vocabulary::conditionsIn(const Scope &scope, bool guesses) const {
  CandidateList<Condition> all;
  for (const Condition &condition : abducedConditions)
    add(all, condition);
  if (!guesses)
    return all;
  addComparisonsWithBounds(all, scope);
  addComparisonsWithOperands(all, scope);
  for (const Outline::Expression &expression : editedOutline.expressions) {
    if (!expression.isCondition || !hasIndicesInScope(CodeContents(expression.root), scope))
      continue;
    const ast::Expr &condition = withoutParentheses(*expression.root);
    add(all, {.text = oneLineOf(spellingOf(condition.range))});
    add(all, {.text = negatedCondition(condition)});
  }
  return all;
}

Vocabulary::CandidateList<Vocabulary::NextState> Vocabulary::nextStatesIn(const Scope &scope) const {
  CandidateList<NextState> all;
  auto note = [&](StringRef text, StringRef name, const CodeContents &contents) {
    if (hasIndicesInScope(contents, scope))
      all.insert({system.normalizedCode.keyOf(text), {oneLineOf(text), name}});
  };
  for (const ast::LocalProcess &local : editedOutline.localProcesses) {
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
  for (const ast::ReferenceBody *reference : make_first_range(editedOutline.nextStateReferences))
    note(spellingOf(reference->range), reference->target.name, CodeContents(reference));
  return all;
}

} // namespace tenon
