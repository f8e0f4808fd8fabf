//===- DroppedConditions.cpp - Conditions that a system is checked without -===//

#include "DroppedConditions.h"

#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Front/Syntax/Walk.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// The components of the model that a condition names in its paths, and in those of the functions that it calls.
static void addNamedComponents(ast::Node code, const Model &model, StringSet<> &called,
                               SetVector<StringRef> &components) {
  ast::walk(code, [&](ast::Node node) {
    if (const auto *path = node.as<ast::PathExpr>()) {
      StringRef owner = path->root.name;
      for (const ast::PathStep &step : path->steps)
        if (!step.index && model.findComponent(owner))
          components.insert(std::exchange(owner, step.name.name));
        else if (!step.index)
          owner = step.name.name;
    }
    if (const auto *call = node.as<ast::CallExpr>(); call && called.insert(call->callee.name).second)
      for (const ast::Definition *definition : model.source.definitions)
        if (isa<ast::FunctionDefinition>(definition) && definition->name.name == call->callee.name)
          addNamedComponents(definition, model, called, components);
    return true;
  });
}

static void remarkIfMeantFor(const SystemModel &system, const ast::Definition &condition, const Twine &subject,
                             Lowering &lowering) {
  constexpr size_t MaxListed = 8;
  StringSet<> called;
  SetVector<StringRef> components;
  addNamedComponents(&condition, lowering.theModel(), called, components);
  std::vector<StringRef> copies;
  for (StringRef component : components) {
    size_t before = copies.size();
    for (const SystemLeaf &leaf : system.leaves)
      if (leaf.component && leaf.component->declaredName == component)
        copies.emplace_back(leaf.name);
    if (copies.size() == before)
      return;
  }
  if (copies.empty())
    return;
  lowering.theDiagnostics()
      .remark(Warning::DroppedCondition, condition.name.name.empty() ? condition.range : condition.name.range,
              subject + " does not apply to " + system.name + ", which has " +
                  join(ArrayRef(copies).take_front(MaxListed), ", ") + (copies.size() > MaxListed ? ", …" : ""))
      .note("write one that names these as they are called there; `forall` can go through an index");
}

void remarkOnDroppedConditions(const Question &question, Lowering &lowering) {
  const Model &model = lowering.theModel();
  const SystemModel *system = model.findSystem(question.system);
  // The first goal of `check S;` speaks for all.
  bool asksForAll = question.goal ? question.goal->isPart && question.aim == Goal::Kind::ErrorFree : !question.aim;
  if (!system)
    return;
  std::vector<const ObserverModel *> fitting;
  if (asksForAll)
    fitting = invariantsOf(question.system, model, lowering.theDiagnostics().sourceManager());
  for (const ast::Definition *definition : model.source.definitions) {
    StringRef name = definition->name.name;
    if (asksForAll && isa<ast::InvariantDefinition>(definition) && !is_contained(fitting, model.findObserver(name)))
      remarkIfMeantFor(*system, *definition, "the invariant '" + name + "'", lowering);
    if (const auto *restriction = dyn_cast<ast::RestrictionDefinition>(definition);
        restriction && !is_contained(map_range(system->restrictions, std::mem_fn(&Restriction::written)), restriction))
      remarkIfMeantFor(*system, *definition, "this `" + restriction->word() + "`", lowering);
  }
}

} // namespace tenon
