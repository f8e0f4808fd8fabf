//===- RuleMeanings.cpp - Names for the actions that lowering adds --------===//

#include "tenon/Lower/Finite/RuleMeanings.h"

#include "tenon/Core/Program/SharedMemory.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// Converts a name to a dotted label, such as `worker.1` for `Worker[1]`. FSP would need quotes for capitalized words.
static std::string toDottedActionName(StringRef name) {
  SmallVector<StringRef, 4> words;
  SplitString(name, words, "[].#(), ");
  auto lowered = [](StringRef word) { return word.take_front().lower() + word.drop_front().str(); };
  return join(map_range(words, lowered), ".");
}

std::string actionPrefixOf(const SystemLeaf &leaf) {
  return toDottedActionName(leaf.name);
}

static std::string dottedNameOfVariable(const ProgramVariable &variable) {
  return toDottedActionName(variable.sourcePath ? variable.sourcePath->variableName : variable.name);
}

/// Names a step that uses the variables behind `spawn` and `join`: `starts`, `spawns` (sets a flag), `ends` (clears a
/// flag or updates a counter), or `joins`.
static std::string nameOfSpawnOrJoinStep(const ProgramTransition &step, const Program &user) {
  if (user.isSpawned && step.from == user.initial)
    return "starts";
  bool setsFlag = any_of(step.action.stores, [&](const ProgramAction::Store &store) {
    return user.variables[store.variable].isShared && isConstant(store.value) && store.value->constant() != Rational();
  });
  if (setsFlag)
    return "spawns";
  return storesShared(step.action, user.variables) ? "ends" : "joins";
}

std::string nameOfSharedAccess(const ProgramTransition &step, const Program &user) {
  const ProgramAction &action = step.action;
  ArrayRef<ProgramVariable> variables = user.variables;
  std::vector<VariableId> used = sharedVariablesOf(action, variables);
  if (any_of(used, [&](VariableId id) { return variables[id].linksThreads; }))
    return nameOfSpawnOrJoinStep(step, user);

  const ProgramVariable *changed = nullptr;
  bool dependsOnShared = mentionsShared(action.guard, variables);
  bool keepsValue = false;
  for (const ProgramAction::Store &store : action.stores) {
    const ProgramVariable &variable = variables[store.variable];
    Term value = store.value->op() == TermOp::Store ? store.value->operand(2) : store.value;
    if (variable.sourcePath && variable.sourcePath->isMutex && isConstant(value))
      return dottedNameOfVariable(variable) + (value->constant() == Rational() ? ".unlock" : ".lock");
    if (variable.isShared && !changed)
      changed = &variable;
    (variable.isShared ? dependsOnShared : keepsValue) |= mentionsShared(value, variables);
  }
  if (changed)
    return dottedNameOfVariable(*changed) + (dependsOnShared || keepsValue ? ".update" : ".write");
  return dottedNameOfVariable(variables[used.front()]) + (keepsValue ? ".read" : ".test");
}

} // namespace tenon
