//===- ComposedFirst.cpp - Nested compositions that become one LTS --------===//
//
// Quoted sentences in this file are rules of the language. Some are more detailed than docs/processes.md and
// docs/semantics.md.
//
//===----------------------------------------------------------------------===//

#include "ComposedFirst.h"

#include "EndStates.h"
#include "Processes.h"
#include "Steps.h"

using namespace llvm;

namespace tenon::reference {
namespace {

/// Numbers states in the order in which they are found.
template <typename Key> class StateNumbers {
public:
  State numberOf(Key key) {
    if (is_contained(key, ErrorState))
      return ErrorState;
    auto [entry, isNew] = stateOfKey.try_emplace(std::move(key), keyOfState.size());
    if (isNew)
      keyOfState.push_back(&entry->first);
    return entry->second;
  }

  std::vector<const Key *> keyOfState;

private:
  std::map<Key, State> stateOfKey;
};

class ProductBuilder {
public:
  ProductBuilder(const Assembly &assembly, const Channels &channels, Definitions &file)
      : assembly(assembly), file(file), composition(assembly.ports, channels, file) {
    for (auto [leaf, part] : enumerate(assembly.parts)) {
      leaves.push_back(processLeaf(part, composition.channelsMatchedBy(leaf), file));
      leafSummaries.push_back(leaves.back()->summarize(/*isSure=*/true, {}));
    }
    result.alphabet = assembly.alphabet();
  }

  /// Builds the product. Returns nullopt if it has too many states.
  std::optional<Process> run() {
    productStates.numberOf(std::vector<State>(leaves.size()));
    while (result.states.size() < productStates.keyOfState.size()) {
      if (productStates.keyOfState.size() > MaxComposedStates || !file.canContinue())
        return std::nullopt;
      result.states.push_back(expandProductState(*productStates.keyOfState[result.states.size()]));
    }
    return std::move(result);
  }

private:
  /// Whether a step has low priority under `<< S` or `>> S`. "Silent steps count as actions outside of S. Priority
  /// applies before the composition's own hiding."
  bool hasLowPriority(const CombinedStep &jointStep) const {
    const Composition::Event *event = jointStep.event;
    bool hasName = event && (event->portGroup->hidingScope == 0 || event->portGroup->hidingScope == assembly.rootScope);
    // The self-loop that marks an accepting state always has low priority.
    if (hasName && !assembly.lowPriorityLabels.labelPrefixes.empty() && event->label->front().starts_with('@'))
      return true;
    return assembly.lowPriorityLabels.hides(hasName ? *event->label : LabelWords());
  }

  Process::StateInfo expandProductState(const std::vector<State> &row) {
    std::vector<LeafOffers> leafOffers;
    for (auto [leaf, state] : zip(leaves, row))
      leafOffers.push_back(leaf->offersAt(state, {}));
    std::vector<CombinedStep> jointSteps =
        combineOffers(leafOffers, composition, /*isAlone=*/false, std::nullopt).completedSteps;
    if (auto yields = std::bind_front(&ProductBuilder::hasLowPriority, this); !all_of(jointSteps, yields))
      llvm::erase_if(jointSteps, yields);
    Process::StateInfo place;
    for (const CombinedStep &jointStep : jointSteps) {
      std::vector<State> next = row;
      for (const CombinedStep::Participant &part : jointStep.participants)
        next[part.leaf] = part.outcome.state;
      place.transitions.push_back({Process::Silent, productStates.numberOf(std::move(next))});
      if (jointStep.event && jointStep.event->portGroup->hidingScope == 0)
        place.transitions.back().action =
            lower_bound(result.alphabet, *jointStep.event->label) - result.alphabet.begin();
    }
    if (isValidEndState(assembly, composition, leafSummaries, leafOffers)) {
      place.isEnd = jointSteps.empty() && hasSystemEnded(composition, leafSummaries, leafOffers);
      place.isIdle = !place.isEnd && any_of(leafSummaries, std::mem_fn(&LeafSummary::hasIdle));
    }
    return place;
  }

  const Assembly &assembly;
  Definitions &file;
  Composition composition;
  std::vector<std::unique_ptr<Leaf>> leaves;
  std::vector<LeafSummary> leafSummaries;
  StateNumbers<std::vector<State>> productStates;
  Process result;
};

} // namespace

static std::set<State> silentClosure(const Process &process, SmallVector<State> pending) {
  std::set<State> reached;
  while (!pending.empty())
    if (State state = pending.pop_back_val(); reached.insert(state).second && state != ErrorState)
      for (const Process::Transition &transition : process.states[state].transitions)
        if (transition.action == Process::Silent)
          pending.push_back(transition.target);
  return reached;
}

/// The subset construction for the modifier `deterministic`. A merged state is ERROR if one of its members is ERROR or
/// can reach it silently. It is END only if all members are. It is idle if one member is idle, and each of the others
/// is idle, is END or has a silent step.
std::optional<Process> determinized(const Process &product, Definitions &file) {
  auto mayStay = [](const Process::StateInfo *place) {
    return place->isIdle || place->isEnd ||
           is_contained(map_range(place->transitions, std::mem_fn(&Process::Transition::action)), Process::Silent);
  };
  Process result{product.alphabet, {}};
  StateNumbers<std::set<State>> merged;
  if (merged.numberOf(silentClosure(product, {0})) == ErrorState)
    result.states.emplace_back().transitions.push_back({Process::Silent, ErrorState});
  while (result.states.size() < merged.keyOfState.size()) {
    if (merged.keyOfState.size() > MaxComposedStates || !file.canContinue())
      return std::nullopt;
    std::map<uint32_t, SmallVector<State>> targets;
    SmallVector<const Process::StateInfo *> members;
    for (State state : *merged.keyOfState[result.states.size()])
      members.push_back(&product.states[state]);
    for (const Process::StateInfo *member : members)
      for (const Process::Transition &transition : member->transitions)
        if (transition.action != Process::Silent)
          targets[transition.action].push_back(transition.target);
    Process::StateInfo &place = result.states.emplace_back();
    place.isEnd = all_of(members, std::mem_fn(&Process::StateInfo::isEnd));
    place.isIdle = any_of(members, std::mem_fn(&Process::StateInfo::isIdle)) && all_of(members, mayStay);
    for (const auto &[action, states] : targets)
      place.transitions.push_back({action, merged.numberOf(silentClosure(product, states))});
  }
  return result;
}

const Process &processOf(const Assembly::Part &part, const Channels &channels, Definitions &file) {
  bool isOfProcesses =
      part.nestedAssembly && none_of(part.nestedAssembly->parts, std::mem_fn(&Assembly::Part::component));
  std::optional<Process> own =
      isOfProcesses ? ProductBuilder(*part.nestedAssembly, channels, file).run() : std::nullopt;
  // A composition that is declared `property` is determinized too.
  bool isProperty = part.kind == Port::OwnerKind::Property;
  if (own && (isProperty || cast<ast::CompositeDefinition>(part.definition)->modifiers.deterministic))
    own = determinized(*own, file);
  if (own && isProperty)
    makeProperty(*own);
  if (own)
    return file.storeProcess(std::move(*own));
  MessagesByChannel named;
  if (isa<ast::CompositeDefinition, ast::FormulaDefinition>(part.definition))
    for (const LabelWords &action : part.alphabet())
      if (Label label = splitLabel(action, channels); label.message)
        named[label.nameWithoutMessage].push_back(action);
  return part.process && named.empty() ? *part.process
                                       : file.storeProcess(file.translate(*part.definition, part.arguments, named));
}

/// If the model has any idle state, a property that is composed into the system counts as idle in all its states.
std::unique_ptr<Leaf> processLeaf(const Assembly::Part &part, const Channels &channels, Definitions &file) {
  return processLeaf(processOf(part, channels, file), part.kind == Port::OwnerKind::Property && hasIdleStates(file),
                     file);
}

} // namespace tenon::reference
