//===- PremisePlan.cpp - A premise and its parts, before BDD encoding -----===//

#include "PremisePlan.h"

using namespace llvm;

namespace tenon::rely {

PremisePlan::PremisePlan(Subject given, Context &context, ArrayRef<ProgramVariable> around)
    : originalSubject(std::move(given)), subject(originalSubject),
      loweredSubject(lowerSubject(subject, around, context)) {
  StringMap<uint32_t> known;
  for (auto [number, copy] : enumerate(loweredSubject.copies)) {
    std::string key = instanceName(copy.definition, copy.arguments, *context.model.labels);
    if (any_of(copy.contracts,
               mentionsOtherThreads)) // Clauses that mention other threads can distinguish equal instances.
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
      parts.push_back(std::make_shared<PremisePlan>(std::move(*alone), context, loweredSubject.programs.variables));
    }
    partIndexOfCopy.push_back(entry->second);
  }
  if (!context.hasStopped())
    trackVariablesOfPeers(context);
}

bool PremisePlan::canTrackVariable(uint32_t copy, VariableId own) const {
  const PremisePrograms &inner = parts[partIndexOfCopy[copy]]->loweredSubject;
  return !loweredSubject.copies[copy].isCompositionOrParent && inner.variableRoles[own] == VariableRole::Private &&
         !is_contained(inner.parameters, own);
}

/// Tracks each thread's local variables that another thread's clauses read. The reader's premise treats them as shared
/// variables, so this premise must see each change.
void PremisePlan::trackVariablesOfPeers(Context &context) {
  StringMap<VariableId> ids;
  for (auto [id, variable] : enumerate(loweredSubject.programs.variables))
    if (!variable.isShared)
      ids[variable.name] = id;
  for (const std::shared_ptr<PremisePlan> &part : parts)
    for (VariableId inPart : part->loweredSubject.peerVariables) {
      const ProgramVariable &variable = part->loweredSubject.programs.variables[inPart];
      VariableId id = ids.at(variable.name);
      assert(context.encoding.keyOf(variable) == context.encoding.keyOf(loweredSubject.programs.variables[id]));
      if (loweredSubject.variableRoles[id] == VariableRole::Private)
        continue;
      uint32_t leaf = loweredSubject.programs.variables[id].component;
      if (!loweredSubject.copyOfLeaf[leaf] ||
          !canTrackVariable(*loweredSubject.copyOfLeaf[leaf], id - loweredSubject.firstVariableOfLeaf[leaf]))
        return context.decline("a clause of '" + part->subject.system.name + "' reads '" + variable.name +
                               "', which changes in a step that no guarantee describes");
      loweredSubject.variableRoles[id] = VariableRole::Private;
      subject.trackedVariables.emplace(leaf, id - loweredSubject.firstVariableOfLeaf[leaf]);
    }
}

std::set<std::pair<uint32_t, VariableId>> PremisePlan::observedVariables() const {
  std::set<std::pair<uint32_t, VariableId>> observed = subject.trackedVariables;
  for (VariableId id : variablesInConditions(loweredSubject))
    if (uint32_t leaf = loweredSubject.programs.variables[id].component; loweredSubject.copyOfLeaf[leaf])
      observed.emplace(leaf, id - loweredSubject.firstVariableOfLeaf[leaf]);
  for (auto [copy, part] : zip(loweredSubject.copies, partIndexOfCopy))
    for (VariableId id : variablesInConditions(parts[part]->loweredSubject))
      if (!copy.isCompositionOrParent && parts[part]->loweredSubject.variableRoles[id] == VariableRole::Private)
        observed.emplace(copy.leaves.front(), id);
  return observed;
}

std::optional<Subject> PremisePlan::refinedSubject() const {
  Subject finer = originalSubject;
  for (auto [leaf, id] : observedVariables())
    if (canTrackVariable(*loweredSubject.copyOfLeaf[leaf], id))
      finer.trackedVariables.emplace(leaf, id);
  return finer.trackedVariables == subject.trackedVariables ? std::nullopt : std::optional(std::move(finer));
}

} // namespace tenon::rely
