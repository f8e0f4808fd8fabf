//===- ChangedTerms.cpp - Changes of the question or of the world ---------===//

#include "ChangedTerms.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Front/Syntax/Walk.h"
#include "tenon/Repair/Edits/GivenEdits.h"
#include "tenon/Repair/Selection/Versions.h"

#include "llvm/Support/FormatVariadic.h"

#include <set>

using namespace llvm;

namespace tenon {

static bool statesGoal(const ast::Definition &definition) {
  if (const auto *process = dyn_cast<ast::ProcessDefinition>(&definition))
    return process->modifiers.property || process->modifiers.observer;
  return isa<ast::InvariantDefinition, ast::FormulaDefinition, ast::FluentDefinition, ast::ProgressDefinition>(
      definition);
}

/// The names of the definitions that say what has to hold, with all that they are built from.
static StringSet<> partsOfGoals(const LoadedModel &loaded, const Mentions &mentions) {
  StringSet<> parts;
  auto add = [&](StringRef name) {
    for (StringSet<> own = mentions.partsOf(name); StringRef part : own.keys())
      parts.insert(part);
  };
  for (const ast::Definition *definition : loaded.definitions())
    if (statesGoal(*definition))
      add(definition->name.name);
  for (const Goal &goal : loaded.theModel().goals)
    if (goal.kind != Goal::Kind::Simulates) // Either side may be the specification.
      add(goal.property.text);
  for (const Goal &goal : loaded.theModel().goals)
    if (goal.contract)
      for (const ContractModel::Condition &condition : goal.contract->conditions)
        for (const TextToken &token : tokenize(condition.name.text))
          if (!loaded.theModel().findComponent(token.text))
            add(token.text);
  return parts;
}

static bool isToHold(const Goal &goal) {
  return goal.expectation == Goal::Expectation::None || goal.expectation == Goal::Expectation::Holds;
}

/// The code of a goal without its expectation.
static std::string statementOf(const Goal &goal) {
  return StringRef(codeOf(spellingOf(goal.range))).rsplit(" expect ").first.rtrim("; ").str();
}

static void compareGoals(const Model &before, const Model &after, ChangedTerms &terms) {
  for (const Goal &goal : before.goals) {
    RepairQuestion question = RepairQuestion::of(goal);
    auto isSame = [&](const Goal &other) {
      bool expectsTheSame = goal.expectation == other.expectation ||
                            (isToHold(other) && (isToHold(goal) || goal.expectation == Goal::Expectation::Violated));
      return question.asksTheSame(RepairQuestion::of(other)) && expectsTheSame &&
             ((!goal.contract && goal.mapping.empty() && other.mapping.empty()) ||
              statementOf(goal) == statementOf(other));
    };
    if (none_of(after.goals, isSame))
      terms.ofGoals.push_back("it changes or drops the goal that " + question.statement());
  }
}

static std::vector<StringRef> assertionsIn(const ast::Definition &definition) {
  std::vector<StringRef> conditions;
  ast::walk(&definition, [&](ast::Node node) {
    if (const auto *claim = node.as<ast::ClaimStatement>(); claim && claim->isAssert)
      conditions.push_back(spellingOf(claim->condition->range));
    return true;
  });
  return conditions;
}

/// The names of the definitions that some code mentions, with all that they are built from.
static StringSet<> partsOfCode(ArrayRef<StringRef> pieces, const Mentions &mentions) {
  StringSet<> parts;
  for (StringRef code : pieces)
    for (const TextToken &token : tokenize(code))
      for (StringSet<> own = mentions.partsOf(token.text); StringRef part : own.keys())
        parts.insert(part);
  return parts;
}

/// A new `bound` or `initially` leaves runs out of the check, so it could hide any fault.
static void compareRestrictions(const LoadedModel &before, const LoadedModel &after, ChangedTerms &terms) {
  StringSet<> old;
  for (const ast::Definition *definition : before.definitions())
    if (isa<ast::RestrictionDefinition>(definition))
      old.insert(codeOf(spellingOf(definition->range)));
  for (const ast::Definition *definition : after.definitions())
    if (const auto *restriction = dyn_cast<ast::RestrictionDefinition>(definition);
        restriction && !old.contains(codeOf(spellingOf(definition->range))))
      (restriction->isBound ? terms.ofGoals : terms.ofWorld)
          .push_back(formatv("it has a new `{0}`, which decides what runs are checked", restriction->word()));
}

ChangedTerms changedTermsOf(LoadedModel &before, LoadedModel &after) {
  ChangedTerms terms;
  compareGoals(before.theModel(), after.theModel(), terms);
  compareRestrictions(before, after, terms);
  std::set<std::pair<std::string, bool>> kept;
  std::multiset<std::string> assertions;
  for (const ast::Definition *definition : after.definitions()) {
    kept.emplace(codeOf(spellingOf(definition->range)), definition->given);
    for (StringRef condition : assertionsIn(*definition))
      assertions.insert(codeOf(condition));
  }
  std::vector<StringRef> asserted, bounds;
  for (const ast::Definition *definition : before.definitions()) {
    append_range(asserted, assertionsIn(*definition));
    if (const auto *restriction = dyn_cast<ast::RestrictionDefinition>(definition); restriction && restriction->isBound)
      bounds.push_back(spellingOf(restriction->condition->range));
  }
  Mentions mentions(before);
  StringSet<> ofGoals = partsOfGoals(before, mentions), ofAssertions = partsOfCode(asserted, mentions),
              ofBounds = partsOfCode(bounds, mentions);
  for (const ast::Definition *definition : before.definitions()) {
    StringRef name = nameOf(*definition);
    bool isOwn = !definition->given && !before.theModel().library.contains(name);
    for (StringRef condition : assertionsIn(*definition))
      if (assertions.extract(codeOf(condition)).empty())
        (isOwn ? terms.ofGoals : terms.ofWorld)
            .push_back(formatv("it changes or drops `assert({0})` in {1}", condition.split('\n').first, name));
    if (kept.contains({codeOf(spellingOf(definition->range)), definition->given}))
      continue;
    if (ofGoals.contains(name) && !name.empty()) {
      bool isType = isa<ast::RangeDefinition, ast::SetDefinition, ast::StructDefinition, ast::TypedefDefinition,
                        ast::SharedDefinition, ast::ChannelDefinition>(definition);
      (isType ? terms.ofWorld : terms.ofGoals)
          .push_back(formatv("it changes or drops {0}, which is part of a goal", name));
    } else if (definition->given) {
      terms.ofWorld.push_back(formatv("it changes or drops {0}, which is given", name));
    } else if (isa<ast::ConstDefinition>(definition) && ofBounds.contains(name)) {
      terms.ofWorld.push_back(formatv("it changes or drops {0}, on which a `bound` depends", name));
    } else if (isa<ast::ConstDefinition, ast::FunctionDefinition>(definition) && ofAssertions.contains(name)) {
      terms.ofAssertions.push_back(formatv("it changes or drops {0}, which an `assert` uses", name));
    }
  }
  return terms;
}

std::string withGoalsOf(const LoadedModel &other, const LoadedModel &version) {
  auto goalsOf = [](const LoadedModel &loaded) {
    return to_vector(make_filter_range(loaded.frontend().files().back().definitions, IsaPred<ast::GoalDefinition>));
  };
  auto own = goalsOf(version), others = goalsOf(other);
  std::vector<SourceEdit> edits;
  for (size_t i = 0; own.size() == others.size() && i < own.size(); ++i) {
    StringRef old = spellingOf(own[i]->range);
    edits.push_back(
        {static_cast<size_t>(old.begin() - version.text().begin()), old.size(), spellingOf(others[i]->range).str()});
  }
  return applyEdits(version.text(), edits);
}

} // namespace tenon
