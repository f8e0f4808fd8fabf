//===- Reanalysis.cpp - Reusing compiled components of an earlier model ---===//

#include "Analyzer.h"

#include "tenon/Front/Sema/Effects.h"
#include "tenon/Front/Syntax/Walk.h"
#include "tenon/IR/Passes/Builtins.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

/// Whether a definition is a function without a result, which only statements can call.
static bool isProcedure(const ast::Definition *definition) {
  const auto *declared = dyn_cast<ast::FunctionDefinition>(definition);
  return declared && !declared->function->isOperation && declared->function->result.kind == ast::TypeName::Kind::Void;
}

/// Whether a change to this definition can affect components that do not name it. For example, a caller depends on
/// whether an operation changes state.
static bool mayAffectUnrelatedComponents(const ast::Definition *definition) {
  if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition))
    return !operationsOf(*component).empty();
  return !isa<ast::ProcessDefinition, ast::CompositeDefinition>(definition) && !isProcedure(definition);
}

static bool mayCall(const ast::Definition *caller, StringRef function) {
  bool isNamed = false;
  ast::walk(caller, [&](ast::Node node) {
    if (const auto *label = node.as<ast::LabelElement>())
      isNamed |= any_of(label->parts, [&](const ast::LabelPart &part) { return part.name == function; });
    return !isNamed;
  });
  return isNamed;
}

void Analyzer::findReusableComponents(ArrayRef<const ast::Definition *> definitions) {
  const ModelSource &old = modelBeforeEdit->source;
  DenseSet<const ast::Definition *> added(definitions.begin(), definitions.end());
  SetVector<const ast::Definition *> changed;
  for (const ast::Definition *definition : old.definitions)
    if (!added.erase(definition))
      changed.insert(definition);
  // A new shared variable cannot affect code that was written without it.
  for (const ast::Definition *definition : definitions)
    if (added.contains(definition) && !isa<ast::SharedDefinition>(definition))
      changed.insert(definition);
  for (size_t i = 0; i < changed.size(); ++i) {
    if (mayAffectUnrelatedComponents(changed[i]))
      return;
    if (isProcedure(changed[i]))
      for (const ast::Definition *caller : definitions)
        if (mayCall(caller, changed[i]->name.name))
          changed.insert(caller);
    changedDefinitions.insert(changed[i]->name.name);
  }
  auto isSpelledAlike = [&](StringRef step) { return model->source.spelledSteps.contains(step); };
  if (old.queues != model->source.queues || condWaiterSlots != condWaiterSlotsFor(*modelBeforeEdit) ||
      old.spelledSteps.size() != model->source.spelledSteps.size() || !all_of(old.spelledSteps.keys(), isSpelledAlike))
    return;
  for (auto [channel, before] : zip(model->channels, modelBeforeEdit->channels))
    channel.buffer = before.buffer;
  // Keep the earlier channel numbers of operations. The reused code refers to them, and they are assigned in order of
  // first use.
  for (const ChannelModel &operation : drop_begin(modelBeforeEdit->channels, model->channels.size())) {
    channelIndexOfOperation[operation.label] = static_cast<uint32_t>(model->channels.size());
    model->channels.push_back(operation);
  }
  model->source.spelledSteps = old.spelledSteps;
  canReuseComponents = true;
}

static bool haveEquivalentThreadLinks(const ComponentModel &one, const ComponentModel &other) {
  if (!one.links || !other.links)
    return !one.links && !other.links;
  const ir::VariableRef &ended = one.links->endedCounter, &otherEnded = other.links->endedCounter;
  return one.links->isJoined == other.links->isJoined &&
         (ended && otherEnded ? ended->type == otherEnded->type : ended == otherEnded);
}

bool Analyzer::reuseCompiledComponent(ComponentModel &component) {
  if (!canReuseComponents || changedDefinitions.contains(component.declaredName))
    return false;
  auto found = find_if(modelBeforeEdit->components, [&](const ComponentModel &old) {
    return old.code && old.definitionRange.Start == component.definitionRange.Start &&
           old.arguments == component.arguments && haveEquivalentThreadLinks(old, component);
  });
  if (found == modelBeforeEdit->components.end())
    return false;
  component = *found;
  component.threads.clear();
  component.descendants = 0;
  model->hasIdle |= modelBeforeEdit->hasIdle;
  return true;
}

} // namespace tenon
