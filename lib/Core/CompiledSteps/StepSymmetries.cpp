//===- StepSymmetries.cpp - Guessing symmetries from the constants of steps -===//

#include "ElementLinks.h"
#include "StepCases.h"
#include "SymmetryProof.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

namespace {

class ConstantSymmetryGuesser {
public:
  ConstantSymmetryGuesser(const SymmetryContext &given, PlaceMatching &matching, const Budget &limits)
      : symmetryContext(given), budget(limits), componentMatching(matching),
        circuit(tuning::MaxSymmetryProofWork, limits), proof(given, circuit), valueMatching(given),
        writtenSlots(slots.size()), orbits(system.components.size()) {
    for (const StaticStep &step : steps)
      writtenSlots |= step.access.writes;
  }

  std::vector<StepSymmetry> run();

private:
  bool isOneOrbit(ArrayRef<uint32_t> threads) const;
  std::optional<PlaceMatch> extendWithinWorkLimit(PlaceMatching &graph, ArrayRef<uint32_t> threads,
                                                  ArrayRef<uint32_t> images) const;
  void findClassSymmetries(PlaceMatching &graph, const std::vector<uint32_t> &threads);
  void trySwapWithEarlierThread(PlaceMatching &graph, ArrayRef<uint32_t> threads, size_t position);
  bool proveAndRecord(PlaceMatching &graph, const PlaceMatch &match, ArrayRef<uint32_t> cycle);
  std::optional<StepSymmetry> proveMatch(const PlaceMatch &match);
  std::string describeThreads(const StepSymmetry &symmetry, ArrayRef<uint32_t> cycle) const;
  bool preservesUnwrittenSlots(const StepSymmetry &symmetry) const;
  std::map<VariableId, std::vector<SystemStep::Update>> findIdentityResets(const StepSymmetry &symmetry,
                                                                           const PlaceMatch &match) const;
  void exemptFromRenaming(StateMap &map, VariableId variable, SystemStep::Update flag) const;
  bool hasGivenUp() const;

  const SymmetryContext &symmetryContext;
  const ProgramSystem &system = symmetryContext.system;
  const StepSlots &slots = symmetryContext.slots;
  ArrayRef<StaticStep> steps = symmetryContext.steps;
  const Budget &budget;
  PlaceMatching &componentMatching;
  Circuit circuit;
  SymmetryProof proof;
  Work workAtLastSuccess = 0; ///< The circuit's work when the last symmetry was proved. Work limits count from there.
  ValueMatching valueMatching;
  BitVector writtenSlots;
  IntEqClasses orbits; ///< The orbits of the components under the symmetries found so far.
  /// The slot images of each guess so far, to avoid proving a guess again if another graph of steps suggests it.
  std::set<std::vector<uint32_t>> triedGuesses;
  std::vector<StepSymmetry> provedSymmetries;
};

} // namespace

/// Returns true if the symmetry maps the initial values of never-written slots to each other. Otherwise no image of a
/// reachable state is reachable, and the symmetry saves nothing.
bool ConstantSymmetryGuesser::preservesUnwrittenSlots(const StepSymmetry &symmetry) const {
  auto initialOf = [&](unsigned slot) -> std::optional<int64_t> {
    VariableId id = symmetryContext.placeProof.variableOf(slot);
    Term initial = system.variables[id].initial;
    if (!initial || !variablesOf(initial).empty())
      return std::nullopt;
    Rational value = evaluate(initial, [](VariableId) { return DataValue(); }).elements[slot - slots.slotOf(id)];
    SmallDomain domain = symmetryContext.placeProof.slotDomains[slot];
    return domain.contains(value) ? std::optional(static_cast<int64_t>(value.numerator) - domain.low) : std::nullopt;
  };
  for (unsigned slot = slots.slotOf(0); slot < slots.size(); ++slot) {
    const StepSymmetry::SlotImage &image = symmetry.images[slot];
    if (writtenSlots[slot] || image.targetSlot == slot)
      continue;
    if (std::optional<int64_t> value = initialOf(slot); value && image(*value) != initialOf(image.targetSlot))
      return false;
  }
  return true;
}

/// Returns the constant that an update assigns to its variable or to the last element that it stores, or null if there
/// is none.
static Term constantStored(Term value) {
  if (value->op() == TermOp::IfThenElse) {
    auto isFlat = [](Term branch) { return isConstant(branch) || branch->op() == TermOp::Store; };
    value = value->operand(isFlat(value->operand(1)) ? 1 : 2);
  }
  if (value->op() == TermOp::Store || value->op() == TermOp::Fill)
    value = value->operands().back();
  return isConstant(value) ? value : nullptr;
}

/// Finds the variables that hold thread identities and are reset to a fixed identity, as in `locked = false; owner =
/// 0;` or when a queue's items shift. Returns each with the other assignments of such steps. Their targets, like
/// `locked`, may be flags that say when the variable's value is meaningless.
std::map<VariableId, std::vector<SystemStep::Update>>
ConstantSymmetryGuesser::findIdentityResets(const StepSymmetry &symmetry, const PlaceMatch &match) const {
  std::map<VariableId, std::vector<SystemStep::Update>> resets;
  for (const auto &[sources, targets] : match.matchedStepLists)
    for (auto [source, target] : zip(sources, targets))
      for (SystemStep::Update update : steps[source].step.updates) {
        const StepSymmetry::SlotImage &image = symmetry.images[slots.slotOf(update.variable)];
        SmallDomain domain = symmetryContext.placeProof.slotDomains[image.targetSlot];
        const DeclaredData::Slot &declared = symmetryContext.declaredData.slots[image.targetSlot];
        Term constant =
            image.imageOfValue.empty() || !declared.unusedWhen.empty() ? nullptr : constantStored(update.value);
        if (!constant || !domain.contains(constant->constant()))
          continue;
        auto value = static_cast<uint32_t>(static_cast<int64_t>(constant->constant().numerator) - domain.low);
        if (image(value) == value || none_of(steps[target].step.updates, [&](SystemStep::Update other) {
              return other.variable == symmetryContext.placeProof.variableOf(image.targetSlot) &&
                     constantStored(other.value) == constant;
            }))
          continue;
        const ProgramVariable &variable = system.variables[update.variable];
        for (SystemStep::Update flag : steps[source].step.updates) {
          unsigned slot = slots.slotOf(flag.variable);
          if (system.variables[flag.variable].component != variable.component ||
              flag.value->sort().kind == SortKind::Array || !symmetry.images[slot].imageOfValue.empty() ||
              symmetryContext.placeProof.slotDomains[slot].size() > tuning::MaxSlotValuesToSplit ||
              (variable.sort.kind != SortKind::Array && !constantStored(flag.value)))
            continue;
          std::vector<SystemStep::Update> &flags = resets[update.variable];
          if (none_of(flags, [&](SystemStep::Update known) { return known.variable == flag.variable; }))
            flags.push_back(flag);
        }
      }
  return resets;
}

/// Exempts a variable from renaming while the flag says that it is meaningless. For a scalar, that is while the flag
/// has the assigned value. For an array, the flag is a length, and the elements beyond it are exempt.
void ConstantSymmetryGuesser::exemptFromRenaming(StateMap &map, VariableId variable, SystemStep::Update flag) const {
  unsigned first = slots.slotOf(variable), flagSlot = slots.slotOf(flag.variable);
  SmallDomain domain = symmetryContext.placeProof.slotDomains[flagSlot];
  std::vector<StepSymmetry::RenamingExemption> exemptions;
  for (unsigned slot = first; slot < slots.slotOf(variable + 1); ++slot) {
    BitVector exempting(domain.size());
    for (int64_t value = domain.low; value <= domain.high; ++value)
      exempting[value - domain.low] = system.variables[variable].sort.kind == SortKind::Array
                                          ? value <= slot - first
                                          : constantStored(flag.value)->constant().numerator == value;
    exemptions.push_back({flagSlot, std::move(exempting)});
  }
  for (std::vector<StateMap::GuardedPermutation> &sites : map.permutationsOfVariable)
    for (StateMap::GuardedPermutation &site : sites)
      if (!site.permutation.renamedSlots.empty() && site.permutation.renamedSlots.front() == first)
        site.permutation.exemptions = exemptions;
}

bool ConstantSymmetryGuesser::hasGivenUp() const {
  return circuit.hasGivenUp() || circuit.work() > workAtLastSuccess + tuning::MaxFruitlessSymmetryWork;
}

std::string ConstantSymmetryGuesser::describeThreads(const StepSymmetry &symmetry, ArrayRef<uint32_t> cycle) const {
  std::vector<StringRef> others;
  for (ArrayRef<uint32_t> threads : componentMatching.classesOfCopies())
    for (uint32_t thread : threads)
      if (symmetry.images[thread].targetSlot != thread && !is_contained(cycle, thread))
        others.push_back(system.components[thread].name);
  return (cycle.size() == 2 ? "exchange " : "rotate ") + symmetryContext.describeThreadNames(cycle) + "\n" +
         (others.empty() ? "" : "  with the components " + join(others, ", ") + "\n");
}

std::optional<StepSymmetry> ConstantSymmetryGuesser::proveMatch(const PlaceMatch &match) {
  constexpr uint32_t AllSites = 1;
  std::optional<StateMap> guess = valueMatching.guessStateMap(match);
  std::optional<StepSymmetry> plain = guess ? symmetryContext.symmetryForGuess(*guess, AllSites) : std::nullopt;
  if (!plain)
    return std::nullopt;
  std::vector<uint32_t> key;
  for (const StepSymmetry::SlotImage &image : plain->images) {
    key.push_back(image.targetSlot);
    key.push_back(image.imageOfValue.size());
    append_range(key, image.imageOfValue);
  }
  if (!triedGuesses.insert(std::move(key)).second || !preservesUnwrittenSlots(*plain))
    return std::nullopt;
  std::map<VariableId, std::vector<SystemStep::Update>> resets = findIdentityResets(*plain, match);
  size_t choices = 0;
  for (const std::vector<SystemStep::Update> &flags : make_second_range(resets))
    choices = std::max(choices, flags.size());
  for (size_t choice = 0; choice <= choices; ++choice) { // The last attempt has no exemptions.
    StateMap map = *guess;
    for (const auto &[variable, flags] : resets)
      if (choice < choices)
        exemptFromRenaming(map, variable, flags[choice % flags.size()]);
    if (std::optional<StepSymmetry> symmetry = symmetryContext.symmetryForGuess(map, AllSites);
        symmetry && proof.provesSymmetry(map)) {
      symmetry->counterparts = proof.counterpartsOfSteps();
      return symmetry;
    }
  }
  return std::nullopt;
}

/// Tries to prove that `match`, which maps each thread of `cycle` to the next, is a symmetry, and records it if so. A
/// success resets the work limits, because a symmetry saves so many states.
bool ConstantSymmetryGuesser::proveAndRecord(PlaceMatching &graph, const PlaceMatch &match, ArrayRef<uint32_t> cycle) {
  std::optional<StepSymmetry> symmetry = proveMatch(match);
  if (!symmetry)
    return false;
  symmetry->cycleLength = cycle.size();
  symmetry->description = describeThreads(*symmetry, cycle) + symmetryContext.placeProof.describeMovedData(*symmetry);
  for (unsigned component = 0; component < system.components.size(); ++component)
    orbits.join(component, symmetry->images[component].targetSlot);
  provedSymmetries.push_back(std::move(*symmetry));
  workAtLastSuccess = circuit.work();
  graph.visitedEdgeCount = 0;
  return true;
}

bool ConstantSymmetryGuesser::isOneOrbit(ArrayRef<uint32_t> threads) const {
  return all_of(threads, [&](uint32_t thread) { return orbits.findLeader(thread) == orbits.findLeader(threads[0]); });
}

std::optional<PlaceMatch> ConstantSymmetryGuesser::extendWithinWorkLimit(PlaceMatching &graph,
                                                                         ArrayRef<uint32_t> threads,
                                                                         ArrayRef<uint32_t> images) const {
  return hasGivenUp() || graph.visitedEdgeCount > tuning::MaxFruitlessMatchingEdges
             ? std::nullopt
             : graph.extendPermutation(threads, images);
}

/// Tries the swaps of adjacent threads, which generate all permutations. If none holds, it tries a rotation, since the
/// threads may form a ring.
void ConstantSymmetryGuesser::findClassSymmetries(PlaceMatching &graph, const std::vector<uint32_t> &threads) {
  std::vector<uint32_t> images = threads;
  bool hasExchange = false;
  for (size_t i = 1; i < threads.size(); ++i) {
    ArrayRef<uint32_t> pair = ArrayRef(threads).slice(i - 1, 2);
    std::swap(images[i - 1], images[i]);
    if (std::optional<PlaceMatch> match =
            isOneOrbit(pair) ? std::nullopt : extendWithinWorkLimit(graph, threads, images))
      proveAndRecord(graph, *match, pair);
    std::swap(images[i - 1], images[i]);
    hasExchange |= isOneOrbit(pair);
  }
  if (hasExchange || threads.size() == 2 || hasGivenUp())
    return;
  std::rotate(images.begin(), images.begin() + 1, images.end());
  if (std::optional<PlaceMatch> match = graph.extendPermutation(threads, images))
    proveAndRecord(graph, *match, threads);
}

/// Tries to swap the thread at `position` with an earlier one. In a family like `P[i][j]`, other threads must then move
/// too, and the fewest do if the two differ in only one index. Such swaps are tried first, and among them those of the
/// nearest threads, because states are sorted by swaps of adjacent threads.
void ConstantSymmetryGuesser::trySwapWithEarlierThread(PlaceMatching &graph, ArrayRef<uint32_t> threads,
                                                       size_t position) {
  uint32_t thread = threads[position];
  ArrayRef<uint32_t> earlier = threads.take_front(position);
  if (any_of(earlier, [&](uint32_t other) { return isOneOrbit({other, thread}); }))
    return;
  std::multimap<size_t, PlaceMatch> matches;
  for (uint32_t other : reverse(earlier))
    if (std::optional<PlaceMatch> match = extendWithinWorkLimit(graph, {other, thread}, {thread, other})) {
      size_t moved =
          count_if(threads, [&](uint32_t member) { return match->componentImages[member].targetSlot != member; });
      matches.emplace(moved, std::move(*match));
    }
  for (const PlaceMatch &match : make_second_range(matches))
    if (proveAndRecord(graph, match, {match.componentImages[thread].targetSlot, thread}))
      return;
}

/// Guesses symmetries on up to three graphs of the steps: the plain graph, which is cheapest, one that also links steps
/// to the array indices and constants that they use, and one with the indices only. Links show better which threads
/// belong together, but a coincidence among the values can also make them hide a symmetry.
std::vector<StepSymmetry> ConstantSymmetryGuesser::run() {
  auto isDone = [&] {
    return hasGivenUp() ||
           all_of(componentMatching.classesOfCopies(), [&](ArrayRef<uint32_t> all) { return isOneOrbit(all); });
  };
  for (const std::vector<uint32_t> &threads : componentMatching.classesOfCopies())
    findClassSymmetries(componentMatching, threads);
  componentMatching
      .keepSameSourceCopies(); // Components that merely have the same control graph seldom justify the cost of links.
  if (isDone())
    return std::move(provedSymmetries);
  workAtLastSuccess = circuit.work();
  std::vector<StepValueLink> links = findArrayElementLinks(symmetryContext, valueMatching, budget);
  size_t elements = links.size();
  append_range(links, valueMatching.linksToConstants());
  for (size_t count : {links.size(), elements}) {
    PlaceMatching graph = componentMatching.withLinks(ArrayRef(links).take_front(count));
    graph.visitedEdgeCount = 0;
    for (const std::vector<uint32_t> &threads : graph.classesOfCopies())
      findClassSymmetries(graph, threads);
    graph.visitedEdgeCount = 0;
    for (ArrayRef<uint32_t> threads : graph.classesOfCopies())
      for (size_t position = 1; position < threads.size(); ++position)
        trySwapWithEarlierThread(graph, threads, position);
    if (isDone() || elements == links.size())
      break;
  }
  return std::move(provedSymmetries);
}

std::vector<StepSymmetry> symmetriesByConstants(const SymmetryContext &subject, const Budget &budget) {
  PlaceMatching places(subject.system, subject.steps);
  return places.classesOfCopies().empty() ? std::vector<StepSymmetry>()
                                          : ConstantSymmetryGuesser(subject, places, budget).run();
}

} // namespace tenon
