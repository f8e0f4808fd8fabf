//===- InterfaceAlphabet.cpp - What an environment sees -------------------===//

#include "InterfaceAlphabet.h"

#include "SharedActions.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

namespace {

class Selection {
public:
  Selection(Lowering &lowering, const InterfaceQuestion &question, const Lts &component, const Lts *property)
      : lowering(lowering), model(lowering.theModel()), question(question), component(component), property(property) {}

  std::optional<std::vector<LabelId>> byPrefixes(ArrayRef<std::string> prefixes);
  Lowered<std::vector<LabelId>> byModel();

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

std::optional<std::vector<LabelId>> Selection::byPrefixes(ArrayRef<std::string> prefixes) {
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
    return std::nullopt;
  return chosen;
}

Lowered<std::vector<LabelId>> Selection::byModel() {
  std::vector<LabelId> labels = allLabels(), own;
  copy_if(labels, std::back_inserter(own), [&](LabelId label) { return component.alphabet().contains(label); });
  Lowered<DenseSet<LabelId>> shared = sharedActions(lowering, question.component, own, /*isMayMust=*/false);
  if (!shared)
    return shared.failure();
  if (!shared->empty())
    erase_if(labels, [&](LabelId label) { return component.alphabet().contains(label) && !shared->contains(label); });
  return labels;
}

Lowered<std::vector<LabelId>> visibleLabels(Lowering &lowering, const InterfaceQuestion &question, const Lts &component,
                                            const Lts *property, ArrayRef<std::string> prefixes) {
  Selection selection(lowering, question, component, property);
  if (prefixes.empty())
    return selection.byModel();
  return selection.byPrefixes(prefixes);
}

} // namespace tenon
