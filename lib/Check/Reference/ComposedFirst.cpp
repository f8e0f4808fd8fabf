//===- ComposedFirst.cpp - Nested compositions that become one LTS --------===//
//
// Quoted sentences in this file are rules of the language. Some are more detailed than docs/processes.md and docs/semantics.md.
//
//===----------------------------------------------------------------------===//

#include "ComposedFirst.h"

#include "Processes.h"
#include "Rest.h"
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
    auto [entry, isNew] = numbers.try_emplace(std::move(key), order.size());
    if (isNew)
      order.push_back(&entry->first);
    return entry->second;
  }

  std::vector<const Key *> order;

private:
  std::map<Key, State> numbers;
};

class ProductWriter {
public:
  ProductWriter(const Assembly &assembly, const Channels &channels, Definitions &file)
      : assembly(assembly), file(file), composition(assembly.ports, channels, file) {
    for (auto [leaf, part] : enumerate(assembly.parts)) {
      leaves.push_back(processLeaf(part, composition.channelsJoinedBy(leaf), file));
      profiles.push_back(leaves.back()->profile(/*isSure=*/true, {}));
    }
    result.alphabet = assembly.alphabet();
  }

  /// Builds the product. Returns nullopt if it has too many states.
  std::optional<Process> run() {
    rows.numberOf(std::vector<State>(leaves.size()));
    while (result.states.size() < rows.order.size()) {
      if (rows.order.size() > MaxComposedStates || !file.canContinue())
        return std::nullopt;
      result.states.push_back(placeOf(*rows.order[result.states.size()]));
    }
    return std::move(result);
  }

private:
  /// Whether a step has low priority under `<< S` or `>> S`. "Silent steps count as actions outside of S. Priority
  /// applies before the composition's own hiding."
  bool isLow(const CombinedStep &meeting) const {
    const Composition::Event *event = meeting.event;
    bool hasName = event && (event->junction->scope == 0 || event->junction->scope == assembly.ownScope);
    // The self-loop that marks an accepting state always has low priority.
    if (hasName && !assembly.low.listed.empty() && event->label->front().starts_with('@'))
      return true;
    return assembly.low.hides(hasName ? *event->label : Words());
  }

  Process::Place placeOf(const std::vector<State> &row) {
    std::vector<LeafOffers> leafOffers;
    for (auto [leaf, state] : zip(leaves, row))
      leafOffers.push_back(leaf->offersAt(state, {}));
    std::vector<CombinedStep> meetings = combineOffers(leafOffers, composition, /*isAlone=*/false, std::nullopt).all;
    if (auto yields = std::bind_front(&ProductWriter::isLow, this); !all_of(meetings, yields))
      llvm::erase_if(meetings, yields);
    Process::Place place;
    for (const CombinedStep &meeting : meetings) {
      std::vector<State> next = row;
      for (const CombinedStep::Part &part : meeting.parts)
        next[part.leaf] = part.outcome.state;
      place.transitions.push_back({Process::Silent, rows.numberOf(std::move(next))});
      if (meeting.event && meeting.event->junction->scope == 0)
        place.transitions.back().action = lower_bound(result.alphabet, *meeting.event->label) - result.alphabet.begin();
    }
    if (mayRest(assembly, composition, profiles, leafOffers)) {
      place.isEnd = meetings.empty() && isEnd(composition, profiles, leafOffers);
      place.isIdle = !place.isEnd && any_of(profiles, std::mem_fn(&LeafSummary::hasIdle));
    }
    return place;
  }

  const Assembly &assembly;
  Definitions &file;
  Composition composition;
  std::vector<std::unique_ptr<Leaf>> leaves;
  std::vector<LeafSummary> profiles;
  StateNumbers<std::vector<State>> rows;
  Process result;
};

} // namespace

static std::set<State> afterSilentSteps(const Process &process, SmallVector<State> pending) {
  std::set<State> reached;
  while (!pending.empty())
    if (State state = pending.pop_back_val(); reached.insert(state).second && state != ErrorState)
      for (const Process::Transition &transition : process.states[state].transitions)
        if (transition.action == Process::Silent)
          pending.push_back(transition.target);
  return reached;
}

/// The subset construction for the modifier `deterministic`. A merged state is ERROR if one of its members is ERROR or
/// can reach it silently. It is END only if all members are. It is idle if one member is idle, and each of the others is
/// idle, is END or has a silent step.
std::optional<Process> determinized(const Process &product, Definitions &file) {
  auto mayStay = [](const Process::Place *place) {
    return place->isIdle || place->isEnd ||
           is_contained(map_range(place->transitions, std::mem_fn(&Process::Transition::action)), Process::Silent);
  };
  Process result{product.alphabet, {}};
  StateNumbers<std::set<State>> merged;
  if (merged.numberOf(afterSilentSteps(product, {0})) == ErrorState)
    result.states.emplace_back().transitions.push_back({Process::Silent, ErrorState});
  while (result.states.size() < merged.order.size()) {
    if (merged.order.size() > MaxComposedStates || !file.canContinue())
      return std::nullopt;
    std::map<uint32_t, SmallVector<State>> targets;
    SmallVector<const Process::Place *> members;
    for (State state : *merged.order[result.states.size()])
      members.push_back(&product.states[state]);
    for (const Process::Place *member : members)
      for (const Process::Transition &transition : member->transitions)
        if (transition.action != Process::Silent)
          targets[transition.action].push_back(transition.target);
    Process::Place &place = result.states.emplace_back();
    place.isEnd = all_of(members, std::mem_fn(&Process::Place::isEnd));
    place.isIdle = any_of(members, std::mem_fn(&Process::Place::isIdle)) && all_of(members, mayStay);
    for (const auto &[action, states] : targets)
      place.transitions.push_back({action, merged.numberOf(afterSilentSteps(product, states))});
  }
  return result;
}

const Process &processOf(const Assembly::Part &part, const Channels &channels, Definitions &file) {
  bool isOfProcesses = part.composed && none_of(part.composed->parts, std::mem_fn(&Assembly::Part::component));
  std::optional<Process> own = isOfProcesses ? ProductWriter(*part.composed, channels, file).run() : std::nullopt;
  // A composition that is declared `property` is determinized too.
  bool isProperty = part.kind == Port::Owner::Property;
  if (own && (isProperty || cast<ast::CompositeDefinition>(part.definition)->modifiers.deterministic))
    own = determinized(*own, file);
  if (own && isProperty)
    makeProperty(*own);
  if (own)
    return file.keep(std::move(*own));
  Messages named;
  if (isa<ast::CompositeDefinition, ast::FormulaDefinition>(part.definition))
    for (const Words &action : part.alphabet())
      if (Label label = labelOf(action, channels); label.message)
        named[label.path].push_back(action);
  return part.process && named.empty() ? *part.process
                                       : file.keep(file.translate(*part.definition, part.arguments, named));
}

/// If the model has any idle state, a property that is composed into the system counts as idle in all its states.
std::unique_ptr<Leaf> processLeaf(const Assembly::Part &part, const Channels &channels, Definitions &file) {
  return processLeaf(processOf(part, channels, file), part.kind == Port::Owner::Property && hasIdleStates(file), file);
}

} // namespace tenon::reference
