//===- UnusedProperties.cpp - Properties that nothing checks --------------===//

#include "UnusedProperties.h"

#include "tenon/Check/Goals/ImpliedGoals.h"
#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Front/Sema/Requirements.h"
#include "tenon/Front/Syntax/Ast.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

static bool isCheckedByDefault(const ast::Definition &definition) {
  if (const auto *formula = dyn_cast<ast::FormulaDefinition>(&definition))
    return !formula->constraint;
  return isa<ast::CompositeDefinition, ast::InvariantDefinition, ast::ProgressDefinition>(definition);
}

/// Returns the names of all definitions that take part in some check. `byDefault` has the properties of the default
/// checks.
static SetVector<StringRef> checkedDefinitions(const Model &model, ArrayRef<StringRef> byDefault = {}) {
  SetVector<StringRef> checked;
  StringMap<SmallVector<const ast::Definition *, 1>> byName;
  auto addPartsOf = [&](const ast::Definition &definition) {
    for (StringRef name : definitionsNamedBy(definition))
      checked.insert(name);
  };
  for (const ast::Definition *definition : model.source.definitions) {
    if (isa<ast::GoalDefinition>(definition))
      addPartsOf(*definition);
    else if (model.goals.empty() && isCheckedByDefault(*definition))
      checked.insert(definition->name.name);
    if (!definition->name.name.empty())
      byName[definition->name.name].push_back(definition);
  }
  for (const Goal &goal : model.goals)
    if (goal.isPart)
      checked.insert(goal.property.text);
  for (StringRef name : byDefault)
    checked.insert(name);
  if (model.goals.empty() ? model.composites.empty() : checked.contains(defaultSystemName(model)))
    for (const DefinitionRef &definition : model.definitions)
      checked.insert(model.definitionName(definition));
  // NOLINTNEXTLINE(modernize-loop-convert): the list grows meanwhile.
  for (size_t next = 0; next < checked.size(); ++next)
    for (const ast::Definition *definition : byName.lookup(checked[next]))
      addPartsOf(*definition);
  return checked;
}

/// Remarks on components that nothing starts, in a file with `check S;`. Such a file is a program, in which each
/// component is meant to run.
static void remarkOnUnstartedComponents(const Model &model, DiagnosticEngine &diagnostics) {
  if (none_of(model.goals, std::mem_fn(&Goal::isPart)))
    return;
  SetVector<StringRef> named = checkedDefinitions(model);
  for (const ast::Definition *definition : model.source.definitions)
    for (StringRef name : definitionsNamedBy(*definition))
      named.insert(name);
  const SourceMgr &sources = diagnostics.sourceManager();
  for (const ast::Definition *definition : model.source.definitions)
    if (StringRef name = definition->name.name;
        isa<ast::ComponentDefinition>(definition) && !named.contains(name) && !model.spawned.contains(name) &&
        sources.FindBufferContainingLoc(definition->range.Start) == sources.getMainFileID())
      diagnostics
          .remark(Warning::UnreachableCode, definition->name.range,
                  "nothing starts the component '" + name + "', so it is not checked")
          .note("start it with `spawn`, or compose it with `||`");
}

bool refuseUnusedProperties(ArrayRef<Question> questions, Lowering &lowering) {
  const Model &model = lowering.theModel();
  if (!model.specs.empty()) // In a synthesis model, each controller picks the definitions that it needs, so unused ones
                            // are normal.
    return false;
  DiagnosticEngine &diagnostics = lowering.theDiagnostics();
  const SourceMgr &sources = diagnostics.sourceManager();
  remarkOnUnstartedComponents(model, diagnostics);
  std::vector<StringRef> byDefault;
  for (const Question &question : questions)
    if (!question.goalKind)
      append_range(byDefault, defaultPropertiesOf(question.system, lowering));
  SetVector<StringRef> checked = checkedDefinitions(model, byDefault);
  std::vector<const ast::Definition *> unused;
  DenseSet<StringRef> parts; // The names that unused definitions refer to. These get no report of their own.
  for (const ast::Definition *definition : model.source.definitions)
    // Skip the definitions of included files, which other models may use. Their invariants still count, since those are
    // about this model's variables.
    if (!requirementKind(*definition).empty() && !checked.contains(definition->name.name) &&
        (isa<ast::InvariantDefinition>(definition) ||
         sources.FindBufferContainingLoc(definition->range.Start) == sources.getMainFileID())) {
      unused.push_back(definition);
      for (StringRef name : definitionsNamedBy(*definition))
        if (name != definition->name.name)
          parts.insert(name);
    }
  if (unused.empty())
    return false;

  // If the file lists its goals one by one, the author has chosen what to check, so unused properties get only remarks.
  // `check S;` and the default checks promise to check everything, so with those they are errors.
  const auto *all = find_if(questions, [&](const Question &question) {
    return question.goal ? question.goal->isPart : !keepsLtsaDefaults(question, model);
  });
  const std::string &system = (all == questions.end() ? questions.front() : *all).system;
  bool isFault = all != questions.end(), refuses = false;
  for (const ast::Definition *definition : unused) {
    const ast::Identifier &name = definition->name;
    if (parts.contains(name.name))
      continue;
    refuses |= isFault && !diagnostics.allows(Warning::UnusedProperty, name.range);
    std::string text =
        ("no goal uses the " + requirementKind(*definition) + " '" + name.name + "', so it is not checked").str();
    Diagnostic &report = isFault ? diagnostics.refuse(Warning::UnusedProperty, name.range, text)
                                 : diagnostics.remark(Warning::UnusedProperty, name.range, text);
    if (isFault && !hasVariablesFor(name.name, system, model, sources))
      report.note(system + " lacks its variables");
    if (model.findDefinition(system))
      report.note("add `check " + system + " satisfies " + name.name + ";`");
    else
      report.note("add `check S satisfies " + name.name + ";`, where S is a component or a composition");
  }
  return refuses;
}

} // namespace tenon
