//===- InterfaceAlphabet.cpp - What an environment sees -------------------===//

#include "InterfaceAlphabet.h"

#include "Occurrences.h"
#include "SharedActions.h"

#include "tenon/Front/Sema/Conditions.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

namespace {

class Selection {
public:
  Selection(Lowering &lowering, const InterfaceQuestion &question, const Lts &component, const Lts *property)
      : lowering(lowering), model(lowering.theModel()), question(question), component(component), property(property) {}

  Lowered<std::vector<LabelId>> byPrefixes(ArrayRef<std::string> prefixes);
  Lowered<std::vector<LabelId>> byModel(std::vector<LabelId> environmentActions);

private:
  std::vector<LabelId> allLabels() const;

  Lowering &lowering;
  const Model &model;
  const InterfaceQuestion &question;
  const Lts &component;
  const Lts *property;
};

} // namespace

/// Marks of accepting states are not actions.
std::vector<LabelId> Selection::allLabels() const {
  std::vector<LabelId> labels = component.alphabet().labels();
  for (LabelId label : property ? property->alphabet().labels() : std::vector<LabelId>())
    if (!component.alphabet().contains(label))
      labels.push_back(label);
  erase_if(labels, [&](LabelId label) { return model.labels->text(label).starts_with("@"); });
  return labels;
}

Lowered<std::vector<LabelId>> Selection::byPrefixes(ArrayRef<std::string> prefixes) {
  std::vector<LabelId> all = allLabels(), chosen;
  std::vector<bool> isUsed(prefixes.size());
  for (LabelId label : all) {
    bool isChosen = false;
    for (auto [i, prefix] : enumerate(prefixes))
      if (startsWith(model.labels->path(label), readPath(prefix)))
        isChosen = isUsed[i] = true;
    if (isChosen)
      chosen.push_back(label);
  }
  std::string owners = "'" + component.name() + "'";
  if (property)
    owners += " or '" + property->name() + "'";
  for (auto [i, prefix] : enumerate(prefixes))
    if (!isUsed[i])
      lowering.theDiagnostics().error(SMRange(), "no action of " + Twine(owners) + " is '" + prefix +
                                                     "' or begins with '" + prefix + ".'");
  if (is_contained(isUsed, false))
    return reportedErrors();
  return chosen;
}

std::vector<LabelId> namedStepsOf(const SystemModel &system, LabelTable &labels) {
  std::vector<LabelId> names;
  for (const SystemLeaf &leaf : system.leaves)
    for (const ChannelModel &step : leaf.component ? ArrayRef(leaf.component->steps) : ArrayRef<ChannelModel>())
      for (LabelId label : labelsInSystem(step.label, leaf, labels))
        names.push_back(labels.plain(label));
  return names;
}

Lowered<std::vector<LabelId>> visibleByDefault(Lowering &lowering, const InterfaceQuestion &question,
                                               std::vector<LabelId> labels, ArrayRef<LabelId> environmentActions,
                                               bool isMayMust) {
  const Model &model = lowering.theModel();
  DenseSet<LabelId> foreign(environmentActions.begin(), environmentActions.end());
  std::vector<LabelId> own = labels;
  erase_if(own, [&](LabelId label) { return foreign.contains(label); });
  Lowered<DenseSet<LabelId>> shared = sharedActions(lowering, question.component, own, isMayMust);
  if (!shared)
    return std::unexpected(shared.error());
  const SystemModel *data = model.findSystem(question.componentName(model));
  std::vector<LabelId> steps = data ? namedStepsOf(*data, *model.labels) : std::vector<LabelId>();
  erase_if(labels, [&](LabelId label) {
    if (foreign.contains(label))
      return false;
    // Nobody can hold a step back. But a property would also see the namesakes that other components have.
    if (any_of(steps, [&](LabelId step) { return model.labels->covers(step, label); }))
      return !shared->contains(label) || question.propertyName(model).empty() || isInvariant(question.observer, model);
    return !shared->empty() && !shared->contains(label);
  });
  return labels;
}

static bool canDo(const Lts &lts, LabelId label) {
  std::optional<Action> action = lts.alphabet().find(label);
  for (StateId state = 0; action && state < lts.stateCount(); ++state)
    if (!lts.successors(state, *action).empty())
      return true;
  return false;
}

Lowered<std::vector<LabelId>> Selection::byModel(std::vector<LabelId> environmentActions) {
  std::vector<LabelId> labels = allLabels();
  // A buffer has its clearing in its alphabet even if nobody clears it.
  if (const SystemModel *data = model.findSystem(question.componentName(model)))
    for (const SystemLeaf &buffer : make_filter_range(data->leaves, isBufferLeaf))
      for (LabelId clearing : labelsInSystem(buffer.component->alphabet.front(), buffer, *model.labels))
        if (!canDo(component, clearing) && !(property && property->alphabet().contains(clearing)))
          std::erase(labels, clearing);
  copy_if(labels, std::back_inserter(environmentActions),
          [&](LabelId label) { return !component.alphabet().contains(label); });
  return visibleByDefault(lowering, question, std::move(labels), environmentActions, /*isMayMust=*/false);
}

Lowered<std::vector<LabelId>> visibleLabels(Lowering &lowering, const InterfaceQuestion &question, const Lts &component,
                                            const Lts *property, ArrayRef<LabelId> environmentActions,
                                            ArrayRef<std::string> prefixes) {
  Selection selection(lowering, question, component, property);
  if (prefixes.empty())
    return selection.byModel(environmentActions);
  return selection.byPrefixes(prefixes);
}

} // namespace tenon
