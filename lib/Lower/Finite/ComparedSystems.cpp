//===- ComparedSystems.cpp - The sides of a comparison --------------------===//

#include "tenon/Lower/Finite/ComparedSystems.h"

#include "tenon/Lower/Finite/WholeSystem.h"
#include "tenon/Lower/Memory/SharedLists.h"
#include "tenon/Lower/ProgramLowering.h"

using namespace llvm;

namespace tenon {

bool isPlainProduct(StringRef name, const Model &model) {
  std::optional<DefinitionRef> definition = model.findDefinition(name);
  if (!definition || definition->kind != DefinitionKind::Composite)
    return definition && definition->kind == DefinitionKind::Component;
  const CompositeModel &composite = model.composites[definition->index];
  return composite.control == ControlKind::None && !composite.modifiers.property &&
         !composite.modifiers.deterministic && !composite.modifiers.minimal;
}

Lowered<LtsRef> lowerToLtsForComparison(StringRef name, Lowering &lowering) {
  const SystemModel *data = lowering.theModel().findSystem(name);
  if (data && isPlainProduct(name, lowering.theModel()) &&
      (isBetterSearchedWhole(name, lowering) ||
       (whyNotExplicit(*data).empty() && !lowering.hasSmallParts(*data, MaxStatesOfSmallSystem))))
    if (Lowered<ProgramSystem> programs = lowerSystem(*data, lowering, {.keepsChoices = true})) {
      Budget limited;
      limited.inherit(lowering.theBudget());
      limited.setMaxStates(std::min(DefaultMaxStates, lowering.theBudget().stateLimit()));
      if (std::optional<Lts> whole = expectedToStdOptional(lowerToLts(*programs, limited)))
        return std::make_shared<const Lts>(whole->renamed(name.str()));
    }
  return lowering.ltsNamed(name);
}

Lowered<LtsRef> lowerRefiningSystem(StringRef name, Lowering &lowering, uint64_t maxStates) {
  return isBetterSearchedWhole(name, lowering, maxStates) ? lowerToLtsForComparison(name, lowering)
                                                          : lowering.ltsNamed(name);
}

/// Returns true if a plain action of the specification may have the name of one of `channels`. Such an action matches
/// all messages of the channel, which only the lowering of separate components implements.
static bool mayNameChannel(StringRef specification, const ChannelNames &channels, Lowering &lowering) {
  const SystemModel &data = *lowering.theModel().findSystem(specification);
  Lowered<ProgramSystem> programs = lowerSystem(data, lowering, {.keepsChoices = true});
  return !programs || any_of(visibleEvents(*programs), [&](LabelId event) { return channels.find(event) != nullptr; });
}

Lowered<LtsRef> lowerSpecificationToLts(const DefinitionRef &specification, const ChannelNames &channels,
                                        Lowering &lowering) {
  StringRef name = lowering.theModel().definitionName(specification);
  bool isWhole = isBetterSearchedWhole(name, lowering) && !mayNameChannel(name, channels, lowering);
  return isWhole ? lowerToLtsForComparison(name, lowering) : lowering.lts(specification, channels);
}

Lowered<Network> lowerSimulatedSystem(StringRef name, Lowering &lowering, bool isWeak) {
  const Model &model = lowering.theModel();
  std::optional<DefinitionRef> definition = model.findDefinition(name);
  const CompositeModel *composite = model.findComposite(name);
  // `property` and `deterministic` change the behavior of a composite, and so does `minimal` if silent steps count.
  bool isComposed =
      definition && (definition->kind != DefinitionKind::Composite || !composite || composite->modifiers.property ||
                     composite->modifiers.deterministic || (composite->modifiers.minimal && !isWeak));
  bool isWhole = isBetterSearchedWhole(name, lowering);
  if (!isComposed && !isWhole)
    return withInitialChoiceFirst(lowering.networkNamed(name), lowering.theBudget());
  Lowered<LtsRef> whole = isWhole ? lowerToLtsForComparison(name, lowering) : lowering.lts(*definition);
  if (!whole)
    return std::unexpected(whole.error());
  return singleComponentNetwork(*whole);
}

} // namespace tenon
