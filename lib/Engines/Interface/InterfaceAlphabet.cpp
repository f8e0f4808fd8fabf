//===- InterfaceAlphabet.cpp - What an environment sees -------------------===//

#include "InterfaceAlphabet.h"

#include "tenon/Lower/StateNames.h"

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
  bool isOwn(StringRef part) const;
  bool isProperty(StringRef part) const;
  /// Collects the labels of what a composite has beside the component; false if it has nothing beside it.
  bool collectFrom(const Network &network);
  LoweredInPlace collectRest();

  using Users = StringMap<std::vector<DefinitionRef>>;
  using LoweredUsers = OrFailure<std::shared_ptr<const Users>>;
  /// All questions about one model share this.
  struct Known {
    std::shared_ptr<const Users> composites, processes;
  };
  /// The composites by the names of their parts, and the processes by their actions.
  LoweredUsers composites();
  LoweredUsers processes();

  Lowering &lowering;
  const Model &model;
  const InterfaceQuestion &question;
  const Lts &component;
  const Lts *property;
  DenseSet<LabelId> shared; ///< Of the rest of the model.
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
      if (isLabelPrefix(prefix, model.labels->text(label)))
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

/// Of a component of a network, by its name there: the component itself, or a part of it.
bool Selection::isOwn(StringRef part) const {
  StringRef name = model.definitionName(question.component);
  return part == name || (part.consume_front(name) && part.starts_with("."));
}

bool Selection::isProperty(StringRef part) const {
  return isDeclaredProperty(part.substr(part.find_last_of(":.") + 1), model);
}

bool Selection::collectFrom(const Network &network) {
  if (none_of(network.components, [&](const Component &part) { return isOwn(part.name); }))
    return false;
  bool hasOthers = false;
  for (const Component &part : network.components)
    if (!isOwn(part.name) && !isProperty(part.name)) {
      hasOthers = true;
      for (LabelId label : part.lts->alphabet().labels())
        shared.insert(network.labelOf(label));
    }
  return hasOthers;
}

LoweredInPlace Selection::collectRest() {
  LoweredUsers users = composites();
  if (!users)
    return users.failure();
  auto isComponent = [&](const DefinitionRef &d) {
    return d.kind == question.component.kind && d.index == question.component.index;
  };
  bool isPart = false;
  for (const DefinitionRef &definition : users->lookup(model.definitionName(question.component)))
    if (std::optional<Network> network = isComponent(definition) ? std::nullopt : lowering.network(definition))
      isPart |= collectFrom(*network);
  if (isPart)
    return IsLowered;
  if (users = processes(); !users)
    return users.failure();
  StringSet<> own;
  if (question.component.kind == DefinitionKind::Composite)
    if (std::optional<Network> network = lowering.network(question.component))
      for (const Component &part : network->components)
        own.insert(part.name);
  for (LabelId label : component.alphabet().labels())
    if (auto found = users->find(model.labels->text(label));
        found != users->end() && any_of(found->second, [&](const DefinitionRef &other) {
          return !isComponent(other) && !own.contains(model.definitionName(other));
        }))
      shared.insert(label);
  return IsLowered;
}

Selection::LoweredUsers Selection::composites() {
  std::shared_ptr<const Users> &known = lowering.memo<Known>().composites;
  if (known)
    return known;
  Users users;
  for (const DefinitionRef &definition : model.definitions) {
    if (definition.kind != DefinitionKind::Composite)
      continue;
    Lowered<Network> network = lowering.network(definition);
    if (!network)
      return network.failure();
    for (const Component &part : network->components)
      if (auto &list = users[StringRef(part.name).split('.').first];
          list.empty() || list.back().index != definition.index)
        list.push_back(definition);
  }
  return known = std::make_shared<const Users>(std::move(users));
}

Selection::LoweredUsers Selection::processes() {
  std::shared_ptr<const Users> &known = lowering.memo<Known>().processes;
  if (known)
    return known;
  Users users;
  for (const DefinitionRef &definition : model.definitions) {
    if (definition.kind == DefinitionKind::Composite || isProperty(model.definitionName(definition)))
      continue;
    LoweredLts lts = lowering.lts(definition);
    if (!lts)
      return lts.failure();
    for (LabelId label : lts->alphabet().labels())
      users[model.labels->text(label)].push_back(definition);
  }
  return known = std::make_shared<const Users>(std::move(users));
}

Lowered<std::vector<LabelId>> Selection::byModel() {
  if (LoweredInPlace rest = collectRest(); !rest)
    return rest.failure();
  std::vector<LabelId> labels = allLabels();
  auto isInternal = [&](LabelId label) { return component.alphabet().contains(label) && !shared.contains(label); };
  bool isAlone =
      none_of(labels, [&](LabelId label) { return component.alphabet().contains(label) && shared.contains(label); });
  if (!isAlone)
    erase_if(labels, isInternal);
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
