//===- Reanalysis.cpp - Taking compiled components from an earlier model --===//

#include "Analyzer.h"

#include "tenon/Front/Sema/Effects.h"
#include "tenon/IR/Passes/Builtins.h"

using namespace llvm;

namespace tenon {

/// Whether the code of other components can depend on a definition. A caller depends on what an operation changes.
static bool concernsOtherCode(const ast::Definition *definition) {
  if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition))
    return !operationsOf(*component).empty();
  return !isa<ast::ProcessDefinition, ast::CompositeDefinition>(definition);
}

void Analyzer::prepareReuse(ArrayRef<const ast::Definition *> definitions) {
  const ModelSource &old = earlier->source;
  DenseSet<const ast::Definition *> kept(definitions.begin(), definitions.end());
  // A new shared variable is no concern of the code that was written without it.
  for (const ast::Definition *definition : old.definitions)
    if (!kept.erase(definition) && concernsOtherCode(definition))
      return;
  auto isSpelledAlike = [&](StringRef step) { return model->source.spelledSteps.contains(step); };
  if (any_of(kept, [](const auto *added) { return concernsOtherCode(added) && !isa<ast::SharedDefinition>(added); }) ||
      old.queues != model->source.queues || mostSleepers != sleepersOf(*earlier) ||
      old.spelledSteps.size() != model->source.spelledSteps.size() || !all_of(old.spelledSteps.keys(), isSpelledAlike))
    return;
  // The code names its channels by their numbers, and those of operations are given out as they are met.
  for (const ChannelModel &operation : drop_begin(earlier->channels, model->channels.size())) {
    operationNumbers[operation.label] = static_cast<uint32_t>(model->channels.size());
    model->channels.push_back(operation);
  }
  model->source.spelledSteps = old.spelledSteps;
  reusesCode = true;
}

static bool areLinkedAlike(const ComponentModel &one, const ComponentModel &other) {
  if (!one.links || !other.links)
    return !one.links && !other.links;
  const ir::VariableRef &ended = one.links->ended, &otherEnded = other.links->ended;
  return one.links->isJoined == other.links->isJoined &&
         (ended && otherEnded ? ended->type == otherEnded->type : ended == otherEnded);
}

bool Analyzer::reuseCode(ComponentModel &component) {
  if (!reusesCode)
    return false;
  auto found = find_if(earlier->components, [&](const ComponentModel &old) {
    return old.code && old.definitionRange.Start == component.definitionRange.Start &&
           old.arguments == component.arguments && areLinkedAlike(old, component);
  });
  if (found == earlier->components.end())
    return false;
  component = *found;
  component.threads.clear();
  component.descendants = 0;
  model->hasIdle |= earlier->hasIdle;
  return true;
}

} // namespace tenon
