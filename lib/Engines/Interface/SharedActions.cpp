//===- SharedActions.cpp - What a component shares with others ------------===//

#include "SharedActions.h"

#include "tenon/Lower/Participants.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace {

/// Which leaves of a system take part in which of its actions.
struct ActionUsers {
  std::vector<SystemLeaf> leaves;
  DenseSet<LabelId> channels;
  /// A channel stands for all its values here.
  DenseMap<LabelId, SmallSetVector<uint32_t, 2>> byAction;
};

/// All questions about one model share this.
struct KnownUsers {
  std::optional<StringMap<SmallSetVector<const CompositeModel *, 2>>> compositesByPart;
  std::optional<ActionUsers> ofFile;
};

class PartnerSearch {
public:
  PartnerSearch(Lowering &lowering, StringRef name, ArrayRef<LabelId> actions)
      : lowering(lowering), model(lowering.theModel()), name(name), actions(actions) {}

  Lowered<DenseSet<LabelId>> run(bool countsNested);

private:
  std::vector<SystemLeaf> leavesOf(const CompositeModel *composite, StringRef whole = {});
  std::vector<LabelId> channelsOf(const SystemLeaf &leaf) const;
  Lowered<ActionUsers> usersAmong(std::vector<SystemLeaf> leaves);
  LoweredInPlace findComposites();
  LoweredInPlace collectFromFile();
  void collect(const ActionUsers &users, const SystemLeaf &own, function_ref<bool(const SystemLeaf &)> isPartner);

  Lowering &lowering;
  const Model &model;
  StringRef name;
  ArrayRef<LabelId> actions;
  KnownUsers &known = lowering.memo<KnownUsers>();
  Budget::Limit limit = Budget::Limit::None; ///< It has cut a list of leaves short.
  DenseSet<LabelId> shared;
};

} // namespace

/// The leaves of a composite, or of DEFAULT if it is null. The composite with the name `whole` is one leaf.
std::vector<SystemLeaf> PartnerSearch::leavesOf(const CompositeModel *composite, StringRef whole) {
  if (composite && (composite->control != ControlKind::None || !composite->deferredErrors.empty()))
    return {};
  if (composite) // This elaborates its components with their arguments.
    model.findSystem(composite->name.text);
  DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager()); // The question is not about this system.
  Evaluator evaluator(*model.labels, unheard, lowering.theEvaluator().languageOptions());
  FlatteningOptions how;
  how.staysWhole = [&](const CompositeModel &inner) { return inner.name.text == whole || isComposedFirst(inner); };
  how.goesOn = [&](size_t count) {
    if (limit == Budget::Limit::None)
      limit = lowering.pollBudget(count);
    return limit == Budget::Limit::None;
  };
  std::optional<SystemModel> system = flatten(composite, {}, model, evaluator, how);
  return system ? std::move(system->leaves) : std::vector<SystemLeaf>();
}

/// The channels and operations of a leaf, as its system calls them.
std::vector<LabelId> PartnerSearch::channelsOf(const SystemLeaf &leaf) const {
  std::vector<LabelId> written, channels;
  if (leaf.component) {
    for (uint32_t channel : concat<const uint32_t>(leaf.component->reads, leaf.component->writes))
      written.push_back(model.channels[channel].label);
  } else if (const SystemModel *inner =
                 leaf.kind == DefinitionKind::Composite ? model.findSystem(leaf.definition) : nullptr) {
    for (const SystemLeaf &part : inner->leaves)
      if (part.component)
        append_range(written, channelsOf(part));
  }
  for (LabelId channel : written)
    if (!model.labels->text(channel).contains('#'))
      append_range(channels, labelsInSystem(channel, leaf, *model.labels));
  return channels;
}

Lowered<ActionUsers> PartnerSearch::usersAmong(std::vector<SystemLeaf> leaves) {
  if (limit != Budget::Limit::None)
    return LoweringFailure::at(limit, lowering.theBudget());
  erase_if(leaves,
           [](const SystemLeaf &leaf) { return leaf.isProperty || (leaf.component && leaf.component->isShared); });
  ActionUsers users;
  for (auto [number, leaf] : enumerate(leaves))
    for (LabelId channel : channelsOf(leaf)) {
      users.channels.insert(channel);
      users.byAction[channel].insert(number);
    }
  for (auto [number, leaf] : enumerate(leaves)) {
    std::vector<LabelId> written;
    if (leaf.component)
      written = leaf.component->alphabet;
    else if (leaf.kind == DefinitionKind::Composite && leaf.definition == name)
      written = actions;
    else if (LoweredLts lts = lowering.process(leaf))
      written = lts->alphabet().labels();
    else
      return lts.failure();
    for (LabelId label : written)
      for (LabelId image : labelsInSystem(label, leaf, *model.labels))
        users.byAction[withoutValue(image, users.channels, *model.labels)].insert(number);
  }
  users.leaves = std::move(leaves);
  return users;
}

LoweredInPlace PartnerSearch::findComposites() {
  if (known.compositesByPart)
    return IsLowered;
  StringMap<SmallSetVector<const CompositeModel *, 2>> byPart;
  for (const CompositeModel &composite : model.composites)
    for (const SystemLeaf &leaf : leavesOf(&composite)) {
      byPart[leaf.definition].insert(&composite);
      for (const LabelOperation *operation : leaf.operations)
        if (operation->kind == LabelOperation::Kind::Enclose && operation->composite != &composite)
          byPart[operation->composite->name.text].insert(&composite);
    }
  if (limit != Budget::Limit::None)
    return LoweringFailure::at(limit, lowering.theBudget());
  known.compositesByPart = std::move(byPart);
  return IsLowered;
}

void PartnerSearch::collect(const ActionUsers &users, const SystemLeaf &own,
                            function_ref<bool(const SystemLeaf &)> isPartner) {
  for (LabelId action : actions)
    for (LabelId image : labelsInSystem(action, own, *model.labels)) {
      auto found = users.byAction.find(withoutValue(image, users.channels, *model.labels));
      if (found != users.byAction.end() &&
          any_of(found->second, [&](uint32_t number) { return isPartner(users.leaves[number]); }))
        shared.insert(action);
    }
}

LoweredInPlace PartnerSearch::collectFromFile() {
  if (!known.ofFile) {
    Lowered<ActionUsers> users = usersAmong(leavesOf(nullptr));
    if (!users)
      return users.failure();
    known.ofFile = std::move(*users);
  }
  StringSet<> own{name};
  if (const CompositeModel *composite = model.findComposite(name))
    for (const SystemLeaf &leaf : leavesOf(composite))
      own.insert(leaf.definition);
  if (limit != Budget::Limit::None)
    return LoweringFailure::at(limit, lowering.theBudget());
  // A buffer is no definition of the file.
  collect(*known.ofFile, SystemLeaf(), [&](const SystemLeaf &leaf) {
    return !own.contains(leaf.definition) && !(leaf.component && leaf.component->isBuffer);
  });
  return IsLowered;
}

Lowered<DenseSet<LabelId>> PartnerSearch::run(bool countsNested) {
  if (LoweredInPlace found = findComposites(); !found)
    return found.failure();
  bool hasOthers = false;
  for (const CompositeModel *composite : known.compositesByPart->lookup(name)) {
    Lowered<ActionUsers> users = usersAmong(leavesOf(composite, name));
    if (!users)
      return users.failure();
    bool isMixed = any_of(users->leaves, [&](const SystemLeaf &leaf) { return leaf.definition != name; });
    auto isBorder = [](const LabelOperation *operation) { return operation->kind == LabelOperation::Kind::Enclose; };
    for (const SystemLeaf &own : users->leaves)
      if (own.definition == name && (countsNested || none_of(own.operations, isBorder))) {
        hasOthers |= isMixed;
        collect(*users, own, [&](const SystemLeaf &leaf) { return &leaf != &own; });
      }
  }
  if (!hasOthers)
    if (LoweredInPlace collected = collectFromFile(); !collected)
      return collected.failure();
  return std::move(shared);
}

Lowered<DenseSet<LabelId>> sharedActions(Lowering &lowering, StringRef definition, ArrayRef<LabelId> actions,
                                         bool countsNested) {
  return PartnerSearch(lowering, definition, actions).run(countsNested);
}

} // namespace tenon
