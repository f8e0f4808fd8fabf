//===- InnerGoals.cpp - Goals that look at variables or threads -----------===//

#include "InnerGoals.h"

#include "tenon/Front/Syntax/Tokens.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

static bool readsVariables(const TemporalFormula &formula, const Model &model) {
  return (formula.op == TemporalFormula::Op::Fluent && model.fluents[formula.fluent].condition) ||
         (formula.lhs && readsVariables(*formula.lhs, model)) || (formula.rhs && readsVariables(*formula.rhs, model));
}

bool looksInside(const Goal &goal, const Model &model) {
  const ObserverModel *observer = model.findObserver(goal.property.text);
  const AssertionModel *assertion = model.findAssertion(goal.property.text);
  return goal.kind == Goal::Kind::StuckFree || goal.fairness == Goal::Fairness::Weak ||
         (observer && !observer->conditions.empty()) || (assertion && readsVariables(*assertion->formula, model));
}

std::string textToAdd(const Goal &goal, const LoadedModel &exercise, ArrayRef<GradedSystem> graded,
                      const SemaOptions &options) {
  Mentions mentions(exercise);
  StringSet<> parts;
  StringMap<const GradedSystem *> systems;
  for (const GradedSystem &system : graded) {
    systems[system.name] = &system;
    for (const auto &part : mentions.partsOf(system.name))
      parts.insert(part.getKey());
  }
  StringMap<SmallVector<const ast::Definition *, 1>> lent;
  std::vector<const ast::Definition *> all = exercise.definitions();
  for (const ast::Definition *definition : all)
    if (StringRef name = definition->name.name;
        !systems.contains(name) && !(isa<ast::ComponentDefinition>(definition) && parts.contains(name)))
      lent[name].push_back(definition);

  SetVector<const ast::Definition *> needed;
  auto renamed = [&](SMRange range) {
    StringRef text = spellingOf(range);
    std::vector<SourceEdit> edits;
    for (const TextToken &token : tokenize(text))
      if (auto found = lent.find(token.text); found != lent.end() && token.kind == TextToken::Kind::UpperName) {
        edits.push_back({size_t(token.text.end() - text.begin()), 0, "_"});
        needed.insert(found->second.begin(), found->second.end());
      } else if (const GradedSystem *system = systems.lookup(token.text)) {
        // A variable belongs to the student's component, and not to the composition that renames its actions.
        StringRef rest = text.substr(token.text.end() - text.begin());
        bool hasVariable = rest.size() > 1 && rest.front() == '.';
        edits.push_back(
            {size_t(token.text.begin() - text.begin()), token.text.size(), hasVariable ? system->called : system->own});
      }
    return "\n" + applyEdits(text, edits);
  };
  std::string last = renamed(goal.range), text;
  // NOLINTNEXTLINE(modernize-loop-convert): the list grows meanwhile.
  for (size_t next = 0; next < needed.size(); ++next)
    renamed(needed[next]->range);
  for (const ast::Definition *definition : all) {
    std::string name = definition->name.name.str();
    if (auto value = options.overrides.find(name); needed.contains(definition) && value != options.overrides.end())
      text += "\nconst " + name + "_ = " + value->second;
    else if (needed.contains(definition))
      text += renamed(definition->range);
  }
  return text + last + "\n";
}

} // namespace tenon
