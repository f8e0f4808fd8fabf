//===- RepairText.cpp - The text of a repaired model ----------------------===//

#include "RepairText.h"

#include "AssumptionText.h"

#include "tenon/Core/Formats/Formats.h"
#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Core/Program/Printer.h"
#include "tenon/Lower/Components/ShownNames.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

/// `reject` in front of the local processes that do not accept any more; nullopt if the repair is something else.
static std::optional<std::vector<SourceEdit>> rejectMarks(const Program &original, const ComponentRepair &repair,
                                                          const ast::ComponentDefinition &definition, StringRef text) {
  const Program &changed = repair.program();
  std::vector<SourceEdit> edits;
  std::vector<bool> isKept(original.locations.size());
  for (auto [location, origin] : enumerate(repair.origins())) {
    if (isKept[origin])
      return std::nullopt; // A copy.
    isKept[origin] = true;
    if (changed.locations[location].accepting == original.locations[origin].accepting)
      continue;
    auto local = find_if(definition.locals, [&](const ast::LocalProcess &candidate) {
      return candidate.name.name == original.locations[origin].name;
    });
    if (local == definition.locals.end() || local->mark != ast::LocalProcess::Mark::None)
      return std::nullopt;
    edits.push_back({static_cast<size_t>(local->range.Start.getPointer() - text.data()), 0, "reject "});
  }
  // All that leads to what is kept has to be there.
  size_t kept = count_if(original.transitions, [&](const ProgramTransition &transition) {
    return isKept[transition.from] && (transition.to == ErrorLocation || isKept[transition.to]);
  });
  if (kept != changed.transitions.size() || edits.empty())
    return std::nullopt;
  return edits;
}

static Expected<std::string> processText(const RepairTarget &target, size_t copy, const ComponentRepair &repair,
                                         const Budget &budget) {
  const ProgramSystem &system = target.system;
  if (any_of(repair.program().locations, [](const ProgramLocation &location) { return !location.accepting; }))
    return problem("a process of FSP cannot have states that do not accept, which this repair needs");
  std::optional<Program> own =
      withOwnLabels(repair.program(), system.components[target.copies[copy]], target.own[copy], *system.labels);
  if (!own)
    return problem("'" + target.definition +
                   "' is used with other arguments or labels than its definition has, so that the repair of '" +
                   system.components[target.copies[copy]].name + "' cannot be written there");
  Expected<Lts> small = minimized(ltsOf(*own, system.labels), Equivalence::Strong, budget);
  if (!small)
    return small.takeError();
  std::string text;
  raw_string_ostream os(text);
  FspOptions options;
  options.readableNames = true;
  if (Error error = writeFsp(*small, target.definition, os, options))
    return error;
  return StringRef(text).rtrim().str();
}

static Expected<std::string> componentText(const RepairTarget &target, size_t copy, const ComponentRepair &repair) {
  uint32_t position = target.copies[copy];
  std::optional<Program> own =
      withOwnLabels(repair.program(), target.system.components[position], target.own[copy], *target.system.labels);
  if (!own)
    return problem("labels of '" + target.system.components[position].name + "' are shared or renamed so that its " +
                   "repair cannot be written where '" + target.definition + "' is defined");
  own->name = target.definition;
  std::string text = printProgram(*own, withOwnNames(target.system, position), position, *target.system.labels);
  return StringRef(text).rtrim().str();
}

static bool hasParameters(const ast::Definition &definition) {
  if (const auto *component = dyn_cast<ast::ComponentDefinition>(&definition))
    return !component->parameters.empty();
  const auto *process = dyn_cast<ast::ProcessDefinition>(&definition);
  return process && !process->parameters.empty();
}

static SourceEdit replacement(const ast::Definition &definition, StringRef buffer, std::string text) {
  return {static_cast<size_t>(definition.range.Start.getPointer() - buffer.data()),
          static_cast<size_t>(definition.range.End.getPointer() - definition.range.Start.getPointer()),
          std::move(text)};
}

static bool hasIndexedStates(const ast::Definition &definition) {
  const auto *process = dyn_cast<ast::ProcessDefinition>(&definition);
  return process && any_of(process->locals, [](const ast::LocalProcess &local) { return !local.indices.empty(); });
}

/// Returns true if the repair has no constraints, and each of its locations keeps all the steps of its origin.
static bool keepsAllSteps(const Program &original, const ComponentRepair &repair) {
  return repair.gates().empty() && all_of(enumerate(repair.origins()), [&](const auto &entry) {
           return repair.program().transitionsFrom(static_cast<Location>(entry.index())).size() ==
                  original.transitionsFrom(entry.value()).size();
         });
}

static void addChange(RepairedText &written, const std::string &change) {
  if (!is_contained(written.changes, change))
    written.changes.push_back(change);
}

std::optional<ConditionEdits> RepairWriter::writeConditions(ConditionStyle bestStyle,
                                                            function_ref<bool(StringRef)> isCorrect) const {
  std::string rejected;
  for (ConditionStyle style : {ConditionStyle::LoopCondition, ConditionStyle::Guard, ConditionStyle::Constraint}) {
    std::optional<ConditionEdits> found = target.models[copy] && style >= bestStyle
                                              ? editsForConditions(loaded, target, copy, repair, style)
                                              : std::nullopt;
    if (!found)
      continue;
    std::string text = applyEdits(loaded.text(), found->edits);
    if (text == rejected || !isCorrect(text)) {
      rejected = std::move(text);
      continue;
    }
    for (const std::string &change : found->changes)
      addChange(written, change);
    written.text = std::move(text);
    written.changesBehavior = true;
    return found;
  }
  return std::nullopt;
}

Error RepairWriter::writeAutomaton() const {
  StringRef text = loaded.text();
  const ast::Definition &definition = *loaded.definitionOf(target.definition);
  const Program &original = target.system.components[target.copies[copy]];
  const ComponentModel *model = target.models[copy];
  std::optional<std::vector<SourceEdit>> edits;
  if (model && model->isAutomaton && repair.gates().empty())
    edits = rejectMarks(original, repair, cast<ast::ComponentDefinition>(definition), text);
  bool onlyMarks = edits || keepsAllSteps(original, repair);
  written.changesBehavior |= !onlyMarks;
  for (auto [location, origin] : zip(repair.program().locations, repair.origins()))
    written.addsRejectingStates |= !location.accepting && original.locations[origin].accepting;

  for (const ComponentRepair::Gate &gate : repair.gates())
    addChange(written, "`" + printWithin(original, gate.condition, target.system.variables) + "` is assumed at " +
                           describeLocationForUser(original, gate.origin));
  if (!repair.onlyConstraints())
    addChange(written, onlyMarks ? "the states in which error traces end are marked `reject`"
                                 : "the traces that lead to the violation are removed");
  if (!edits) {
    if (hasParameters(definition))
      return problem("'" + target.definition + "' has parameters, which it would not have if it were written anew");
    if (model && (model->restart || model->unfair.isValid() || model->fairness.isValid()))
      return problem("'" + target.definition + "' has steps that fairness would force if it were written anew");
    if (model && !model->steps.empty())
      return problem("'" + target.definition + "' has named steps, which would be actions if it were written anew");
    if (model && model->extended.isValid())
      return problem("'" + target.definition + "' has statements that would be lost if it were written anew");
    Expected<std::string> anew =
        model ? componentText(target, copy, repair) : processText(target, copy, repair, loaded.lowering().theBudget());
    if (!anew)
      return anew.takeError();
    written.replacesDefinition = true;
    written.unfoldsIndices |= hasIndexedStates(definition);
    addChange(written,
              "the text has no place for this repair, and is written anew with a local process for each state");
    edits = {replacement(definition, text, std::move(*anew))};
  }
  written.text = applyEdits(text, std::move(*edits));
  return Error::success();
}

} // namespace tenon
