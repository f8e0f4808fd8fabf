//===- ContractFiles.cpp - Included files of contracts --------------------===//

#include "ContractFiles.h"

#include "tenon/Front/Syntax/Walk.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon {

static bool definesContract(const ast::Definition *definition) {
  const auto *goal = dyn_cast<ast::GoalDefinition>(definition);
  return goal && goal->goal == ast::GoalDefinition::GoalKind::Contract;
}

static bool definesProperty(const ast::Definition *definition) {
  const auto *process = dyn_cast<ast::ProcessDefinition>(definition);
  const auto *composite = dyn_cast<ast::CompositeDefinition>(definition);
  return (process && process->modifiers.property) || (composite && composite->modifiers.property);
}

static StringRef textOf(SMRange range) {
  return {range.Start.getPointer(), static_cast<size_t>(range.End.getPointer() - range.Start.getPointer())};
}

void deferContractFiles(std::vector<const ast::Definition *> &definitions, const SourceMgr &sources) {
  if (none_of(definitions, definesContract))
    return;
  auto fileOf = [&](const ast::Definition *definition) {
    return sources.FindBufferContainingLoc(definition->range.Start);
  };
  StringSet<> laterConstants, laterMembers;
  DenseSet<unsigned> withContracts, withOthers, tooEarly;
  for (const ast::Definition *definition : reverse(definitions)) {
    unsigned file = fileOf(definition);
    if (isa<ast::ConstDefinition>(definition))
      laterConstants.insert(definition->name.name);
    if (const auto *set = dyn_cast<ast::SetDefinition>(definition))
      for (const ast::LabelElement *member : set->value->elements)
        laterMembers.insert(textOf(member->range));
    if (const auto *record = dyn_cast<ast::StructDefinition>(definition))
      for (const ast::StructDefinition::Alternative &alternative : record->alternatives)
        laterMembers.insert(alternative.tag.name);
    if (definesContract(definition))
      withContracts.insert(file);
    else if (!definesProperty(definition))
      withOthers.insert(file);
    ast::walk(definition, [&](ast::Node node) {
      if (const auto *use = node.as<ast::NameExpr>(); use && laterConstants.contains(use->name))
        tooEarly.insert(file);
      // In a label, an enumerator or a tag that begins with a capital is parsed as the name of a set.
      if (const auto *use = node.as<ast::LabelSet>(); use && laterMembers.contains(use->name.name))
        tooEarly.insert(file);
      return !withOthers.contains(file);
    });
  }
  std::stable_partition(definitions.begin(), definitions.end(), [&](const ast::Definition *definition) {
    unsigned file = fileOf(definition);
    return !withContracts.contains(file) || withOthers.contains(file) || !tooEarly.contains(file);
  });
}

} // namespace tenon
