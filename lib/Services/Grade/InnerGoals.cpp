//===- InnerGoals.cpp - Goals that look at variables or threads -----------===//

#include "InnerGoals.h"

#include "tenon/Front/Syntax/Tokens.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

static bool readsVariables(const TemporalFormula &formula, const Model &model) {
  return (formula.op == TemporalFormula::Op::Fluent && model.fluents[formula.fluent].condition) ||
         (formula.lhs && readsVariables(*formula.lhs, model)) || (formula.rhs && readsVariables(*formula.rhs, model));
}

bool looksInside(const Goal &goal, const Model &model) {
  const ObserverModel *observer = model.findObserver(goal.property.text);
  const AssertionModel *assertion = model.findAssertion(goal.property.text);
  return goal.kind == Goal::Kind::StuckFree || goal.kind == Goal::Kind::RaceFree ||
         goal.fairness == Goal::Fairness::Weak || !goal.mapping.empty() ||
         (observer && !observer->conditions.empty()) || (assertion && readsVariables(*assertion->formula, model));
}

std::string sourceOfGoal(const Goal &goal) {
  if (!goal.isPart)
    return spellingOf(goal.range).str();
  if (goal.kind == Goal::Kind::Satisfies)
    return formatv("check {0} satisfies {1};", goal.subject.text, goal.property.text);
  StringRef aim = goal.kind == Goal::Kind::ErrorFree      ? "errorfree"
                  : goal.kind == Goal::Kind::DeadlockFree ? "deadlockfree"
                                                          : "stuckfree";
  return formatv("check {0} {1};", aim, goal.subject.text);
}

static std::vector<TextToken> codeTokensOf(StringRef text) {
  std::vector<TextToken> tokens = tokenize(text);
  erase_if(tokens, [](const TextToken &token) { return token.kind == TextToken::Kind::Comment; });
  return tokens;
}

/// Only the parenthesis behind it tells a function from an action or a variable of the same name.
static bool namesFunction(ArrayRef<TextToken> tokens, size_t position) {
  return tokens[position].kind == TextToken::Kind::LowerName && position + 1 < tokens.size() &&
         tokens[position + 1].text == "(";
}

/// Operations are actions, so they have to keep their names, and so do the functions that wrap them.
static StringSet<> namesOfOperations(ArrayRef<const ast::Definition *> definitions) {
  StringSet<> names;
  auto note = [&](const ast::Statement *statement) {
    if (const auto *function = dyn_cast<ast::FunctionStatement>(statement); function && function->isOperation)
      names.insert(function->name.name);
  };
  for (const ast::Definition *definition : definitions)
    if (const auto *function = dyn_cast<ast::FunctionDefinition>(definition))
      note(function->function);
    else if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition))
      for_each(component->items, note);
  return names;
}

/// The sets and records that are named where variables are declared.
static StringSet<> namesOfTypes(ArrayRef<const ast::Definition *> definitions) {
  StringSet<> words, names;
  for (const ast::Definition *definition : definitions)
    if (isa<ast::SharedDefinition, ast::ChannelDefinition, ast::StructDefinition, ast::TypedefDefinition,
            ast::ComponentDefinition>(definition))
      for (const TextToken &token : tokenize(spellingOf(definition->range)))
        if (token.text != definition->name.name)
          words.insert(token.text);
  for (const ast::Definition *definition : definitions)
    if (isa<ast::SetDefinition, ast::StructDefinition, ast::TypedefDefinition>(definition) &&
        words.contains(definition->name.name))
      names.insert(definition->name.name);
  return names;
}

std::string textToAdd(const Goal &goal, const LoadedModel &exercise, ArrayRef<GradedSystem> graded,
                      const SemaOptions &options, const GoalFit &fit) {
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
  StringSet<> operations = namesOfOperations(all), types = fit.sharesTypes ? namesOfTypes(all) : StringSet<>();
  for (const ast::Definition *definition : all)
    if (StringRef name = definition->name.name; !systems.contains(name) && !operations.contains(name) &&
                                                !types.contains(name) &&
                                                !(isa<ast::ComponentDefinition>(definition) && parts.contains(name)))
      lent[name].push_back(definition);

  SetVector<const ast::Definition *> needed(fit.variables.begin(), fit.variables.end());
  auto renamed = [&](StringRef text, bool isComposition = false) {
    std::vector<SourceEdit> edits;
    std::vector<TextToken> tokens = codeTokensOf(text);
    for (auto [position, token] : enumerate(tokens))
      if (auto found = lent.find(token.text);
          found != lent.end() && (token.kind == TextToken::Kind::UpperName || namesFunction(tokens, position))) {
        edits.push_back({size_t(token.text.end() - text.begin()), 0, "_"});
        needed.insert(found->second.begin(), found->second.end());
      } else if (const GradedSystem *system = systems.lookup(token.text)) {
        // A variable belongs to the student's component, and not to the composition that renames its actions.
        StringRef rest = text.substr(token.text.end() - text.begin());
        bool hasVariable = rest.size() > 1 && rest.front() == '.';
        std::string name = hasVariable ? system->called : system->own;
        if (isComposition && fit.blocked.contains(system->name))
          name = system->name + "_blocking";
        edits.push_back({size_t(token.text.begin() - text.begin()), token.text.size(), name});
      }
    return "\n" + applyEdits(text, edits);
  };
  std::string last = renamed(sourceOfGoal(goal)), text;
  // NOLINTNEXTLINE(modernize-loop-convert): the list grows meanwhile.
  for (size_t next = 0; next < needed.size(); ++next)
    renamed(spellingOf(needed[next]->range));
  for (const ast::Definition *definition : all) {
    std::string name = definition->name.name.str();
    if (auto value = options.overrides.find(name); needed.contains(definition) && value != options.overrides.end())
      text += "\nconst " + name + "_ = " + value->second;
    else if (const auto *constant = dyn_cast<ast::ConstDefinition>(definition);
             needed.contains(definition) && constant && constant->type) // Its text may define others too.
      text += "\nconst" + renamed(spellingOf(constant->type->range)) +
              renamed(spellingOf({constant->name.range.Start, constant->value->range.End})) + ";";
    else if (needed.contains(definition) && !definition->continues)
      text += renamed(spellingOf(definition->range), isa<ast::CompositeDefinition>(definition));
  }
  for (const GradedSystem &system : graded)
    if (fit.blocked.contains(system.name))
      text += formatv("\n{0}_lacks = END + {{{1}}.\n||{0}_blocking = ({2} || {0}_lacks).", system.name,
                      fit.blocked.lookup(system.name), system.own);
  return text + last + "\n";
}

} // namespace tenon
