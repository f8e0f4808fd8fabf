//===- PremisePlan.cpp - A premise and its parts, before BDD encoding -----===//

#include "PremisePlan.h"

using namespace llvm;

namespace tenon::rely {

PremisePlan::PremisePlan(Subject given, Context &context, ArrayRef<ProgramVariable> around)
    : original(std::move(given)), subject(original), lowered(lowerSubject(subject, around, context)) {
  StringMap<uint32_t> known;
  for (auto [number, copy] : enumerate(lowered.copies)) {
    std::string key = instanceName(copy.definition, copy.arguments, *context.model.labels);
    if (any_of(copy.contracts, mentionsPeers)) // Clauses that mention other threads can distinguish equal instances.
      key += " " + std::to_string(number);
    else if (copy.isSpawned) // Each thread has its own variables for run-time arguments.
      key += hasRuntimeArgument(copy.arguments, context.model) ? " " + std::to_string(number) : " spawned";
    auto [entry, isNew] = known.try_emplace(key, parts.size());
    if (isNew) {
      std::optional<Subject> alone = context.hasStopped() ? std::nullopt : subjectOf(copy, subject, context.lowering);
      if (!alone) {
        context.fail();
        return;
      }
      parts.push_back(std::make_shared<PremisePlan>(std::move(*alone), context, lowered.programs.variables));
    }
    partNumbers.push_back(entry->second);
  }
  if (!context.hasStopped())
    trackVariablesOfPeers(context);
}

bool PremisePlan::canTrack(uint32_t copy, VariableId own) const {
  const PremisePrograms &inner = parts[partNumbers[copy]]->lowered;
  return !lowered.copies[copy].isGroup && inner.roles[own] == VariableRole::Own && !is_contained(inner.parameters, own);
}

/// Tracks each thread's local variables that another thread's clauses read. The reader's premise treats them as shared variables, so this premise must see each change.
void PremisePlan::trackVariablesOfPeers(Context &context) {
  StringMap<VariableId> ids;
  for (auto [id, variable] : enumerate(lowered.programs.variables))
    if (!variable.isShared)
      ids[variable.name] = id;
  for (const std::shared_ptr<PremisePlan> &part : parts)
    for (VariableId inPart : part->lowered.peerVariables) {
      const ProgramVariable &variable = part->lowered.programs.variables[inPart];
      VariableId id = ids.at(variable.name);
      assert(context.cells.keyOf(variable) == context.cells.keyOf(lowered.programs.variables[id]));
      if (lowered.roles[id] == VariableRole::Own)
        continue;
      uint32_t leaf = lowered.programs.variables[id].component;
      if (!lowered.copyOfLeaf[leaf] || !canTrack(*lowered.copyOfLeaf[leaf], id - lowered.firstVariables[leaf]))
        return context.decline("a clause of '" + part->subject.system.name + "' reads '" + variable.name +
                               "', which changes in a step that no guarantee describes");
      lowered.roles[id] = VariableRole::Own;
      subject.tracked.emplace(leaf, id - lowered.firstVariables[leaf]);
    }
}

std::set<std::pair<uint32_t, VariableId>> PremisePlan::observedVariables() const {
  std::set<std::pair<uint32_t, VariableId>> observed = subject.tracked;
  for (VariableId id : variablesInConditions(lowered))
    if (uint32_t leaf = lowered.programs.variables[id].component; lowered.copyOfLeaf[leaf])
      observed.emplace(leaf, id - lowered.firstVariables[leaf]);
  for (auto [copy, part] : zip(lowered.copies, partNumbers))
    for (VariableId id : variablesInConditions(parts[part]->lowered))
      if (!copy.isGroup && parts[part]->lowered.roles[id] == VariableRole::Own)
        observed.emplace(copy.leaves.front(), id);
  return observed;
}

std::optional<Subject> PremisePlan::refinedSubject() const {
  Subject finer = original;
  for (auto [leaf, id] : observedVariables())
    if (canTrack(*lowered.copyOfLeaf[leaf], id))
      finer.tracked.emplace(leaf, id);
  return finer.tracked == subject.tracked ? std::nullopt : std::optional(std::move(finer));
}

} // namespace tenon::rely
