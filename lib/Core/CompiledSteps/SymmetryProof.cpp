//===- SymmetryProof.cpp - Proving that a map of states is a symmetry -----===//

#include "SymmetryProof.h"

#include "tenon/Core/Program/OrderMarks.h"
#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// Returns true if the proof must keep sets sorted, because some step depends on the order of their members. That is also
/// assumed if the steps have no order marks (OrderMarks.h) at all, since expanding loops may have removed them.
static bool needsSortedSets(ArrayRef<StaticStep> steps, const DeclaredData &data) {
  if (data.flatSets.empty() || any_of(data.variables, std::mem_fn(&DeclaredSlots::hasNestedSets)))
    return true;
  auto needsOrder = [](Term term) { return hasMark(term, OrderMark::NeedsOrder); };
  bool isMarked = false;
  for (const StaticStep &one : steps) {
    if (needsOrder(one.step.guard))
      return true;
    for (auto [variable, value] : one.step.updates) {
      if (needsOrder(value))
        return true;
      isMarked = isMarked || hasMark(value, OrderMark::Sorts);
    }
  }
  return !isMarked;
}

static constexpr uint64_t MaxValues = 64;

/// For each variable with too many values to enumerate, returns those that it can have as a loop counter or array index.
static std::map<VariableId, std::set<int64_t>> meaningfulValuesOf(const SymmetryContext &subject) {
  std::map<VariableId, std::set<int64_t>> found;
  auto isWide = [&](VariableId id) { return subject.places.domains[subject.slots.slotOf(id)].size() > MaxValues; };
  auto add = [&](VariableId id, SmallDomain values) {
    if (id < FirstInput && isWide(id) && values.size() <= MaxValues)
      for (int64_t value : seq_inclusive(values.low, values.high))
        found[id].insert(value);
  };
  if (none_of(seq<VariableId>(subject.system.variables.size()), isWide))
    return found;
  // For a long array, use only the indices below the greatest list length that this proof covers.
  SmallDomain filled{0, -1};
  for (LengthSlot length : lengthSlotsOf(subject.system))
    filled.high = std::max(filled.high, subject.data.slots[length.slot].domain.high - 1);
  SetVector<Term> terms;
  for (const StaticStep &step : subject.steps) {
    for (auto [variable, values] : step.bounds)
      add(variable, values);
    terms.insert(step.step.guard);
    for (const SystemStep::Update &update : step.step.updates)
      terms.insert(update.value);
  }
  for (size_t next = 0; next < terms.size(); ++next) {
    Term term = terms[next];
    terms.insert(term->operands().begin(), term->operands().end());
    if (term->op() != TermOp::Select && term->op() != TermOp::Store)
      continue;
    Term index = term->operand(1)->op() == TermOp::Select ? term->operand(1)->operand(0) : term->operand(1);
    SmallDomain places{0, static_cast<int64_t>(term->operand(0)->sort().length) - 1};
    if (index->op() == TermOp::Variable && (places.size() <= MaxValues || filled.high >= 0))
      add(index->variable(), places.size() <= MaxValues ? places : filled);
  }
  return found;
}

SymmetryProof::SymmetryProof(const SymmetryContext &given, Circuit &owner)
    : subject(given), circuit(owner), needsSorting(needsSortedSets(given.steps, given.data)),
      relevantValues(meaningfulValuesOf(given)) {
  std::map<std::pair<Movement, const char *>, size_t> known;
  for (const StaticStep &step : subject.steps) {
    Movement movement;
    for (const StaticStep::Part &part : step.parts)
      if (auto [component, from, to] = part; from != to || component == system.components.size() ||
                                             system.components[component].locations.size() > 1 ||
                                             !system.components[component].isShared || step.roleOf(part) != 0)
        movement.push_back({component, from, to, step.roleOf(part)});
    llvm::sort(movement);
    SMRange statement = transitionAt(system, step.step.movers.front()).range;
    auto [entry, isNew] = known.try_emplace({movement, statement.Start.getPointer()}, groups.size());
    if (isNew) {
      const ProgramTransition &last = transitionAt(system, step.step.movers.back());
      byMovement[movement].push_back(groups.size());
      groups.push_back({std::move(movement), last.breach || last.testsCutSteps ? last.range : statement});
    }
    groups[entry->second].steps.push_back(&step);
  }
}

//===----------------------------------------------------------------------===//
// States
//===----------------------------------------------------------------------===//

/// Sets `sourceState` to a symbolic state in which each slot can have any value. A slot with very many values gets
/// separate cases only for those that the map renames, and for those in `counterAndIndexValues`.
void SymmetryProof::makeSymbolicState(const StateMap &map) {
  constexpr uint64_t MaxSortedValues = 1024;
  BitVector isWide(slots.size());
  std::map<unsigned, std::set<int64_t>> wanted;
  for (auto [variable, sites] : zip(data.variables, map.sites)) {
    for (unsigned slot : seq(variable.begin, variable.end))
      isWide[slot] =
          data.slots[slot].domain.size() > (variable.sets.empty() || !needsSorting ? MaxValues : MaxSortedValues);
    for (const StateMap::Site &site : sites)
      for (unsigned slot : site.change.renamed)
        for (int64_t value : make_first_range(site.change.values))
          if (isWide[slot])
            wanted[slot].insert(value);
  }
  for (auto [variable, values] : relevantValues)
    for (unsigned slot : seq(slots.slotOf(variable), slots.slotOf(variable + 1)))
      if (isWide[slot])
        wanted[slot].insert(values.begin(), values.end());
  if (sourceState && wanted == distinguishedValues)
    return;
  distinguishedValues = wanted;
  CircuitState state(slots.size());
  for (unsigned number : seq(slots.slotOf(0), slots.size())) {
    const DeclaredData::Slot &slot = data.slots[number];
    state[number] = slot.fixedValue  ? circuit.constant(*slot.fixedValue)
                    : slot.isSpare   ? circuit.constant(*slot.padding)
                    : isWide[number] ? circuit.wideInput(slot.domain, to_vector(wanted[number]))
                                     : circuit.input(slot.domain);
  }
  sourceState.emplace(circuit, slots, std::move(state),
                      needsSorting ? TermCircuits::Order::Sorted : TermCircuits::Order::Worst);
  wellFormed = isWellFormed(sourceState->state);
}

/// Returns the condition that the source state satisfies StaticStep::variableBounds. PlaceProof has shown that the
/// state's image then satisfies the corresponding bounds.
Circuit::Wire SymmetryProof::isWithinBounds(const StaticStep &step) {
  SmallVector<Wire, 4> parts;
  for (auto [variable, values] : step.bounds) {
    Circuit::Cases cases = circuit.casesOf(sourceState->state[slots.slotOf(variable)]);
    SmallVector<Wire, 16> ways;
    for (auto [value, wire] : cases)
      if (value >= values.low && value <= values.high)
        ways.push_back(wire);
    if (ways.size() == values.size())
      parts.push_back(circuit.any(ways));
  }
  return circuit.all(parts);
}

/// Returns true if a slot is beyond the longest list, and a renaming certainly leaves it unchanged. This test creates no
/// gates, which matters because long lists have many such slots.
bool SymmetryProof::staysSpare(const CircuitState &state, unsigned slot, const ValueRenaming &renaming) const {
  const DeclaredData::Slot &declared = data.slots[slot];
  if (!declared.isSpare || state[slot] != sourceState->state[slot])
    return false;
  auto alwaysApplies = [&](const StepSymmetry::Exemption &exemption) {
    int64_t greatest = circuit.greatestOf(state[exemption.slot]);
    return greatest < exemption.values.size() && exemption.values.find_first_unset_in(0, greatest + 1) < 0;
  };
  return !renaming.contains(*declared.padding) || any_of(declared.unusedWhen, alwaysApplies);
}

/// Returns the condition that a slot is unused, and so keeps its value under a renaming. If the proof need not keep sets
/// sorted, no step reads their unused elements, so these count as used and are renamed too.
Circuit::Wire SymmetryProof::isUnused(const CircuitState &state, unsigned slot) {
  SmallVector<Wire, 8> ways;
  for (const StepSymmetry::Exemption &exemption : data.slots[slot].unusedWhen)
    if (needsSorting || !data.slots[exemption.slot].isSizeOfFlatSet) {
      // Stop at the greatest possible length, which is usually far below the list's capacity.
      int64_t greatest = circuit.greatestOf(state[exemption.slot]);
      for (unsigned variant : exemption.values.set_bits()) {
        if (variant > greatest)
          break;
        ways.push_back(circuit.equal(state[exemption.slot], circuit.constant(variant)));
      }
    }
  return circuit.any(ways);
}

Circuit::Wire SymmetryProof::isMemberLess(const CircuitState &state, const StepSymmetry::SortedSet &set, size_t item,
                                          size_t other) {
  Wire result = 0;
  for (size_t scalar = set.width; scalar-- > 0;) {
    Circuit::Number a = state[set.items[item * set.width + scalar]], b = state[set.items[other * set.width + scalar]];
    result = circuit.any({circuit.less(a, b), circuit.all({circuit.equal(a, b), result})});
  }
  return result;
}

/// Returns the greatest number of members that the set can have in the state.
int64_t SymmetryProof::maxLengthOf(const CircuitState &state, const StepSymmetry::SortedSet &set) const {
  return std::clamp<int64_t>(circuit.greatestOf(state[set.length]), 0, set.capacity());
}

Circuit::Wire SymmetryProof::isWellFormed(const CircuitState &state) {
  std::vector<Wire> parts;
  for (auto [number, slot] : enumerate(data.slots))
    if (slot.padding && !slot.unusedWhen.empty() && state[number] != circuit.constant(*slot.padding))
      parts.push_back(circuit.any(
          {Circuit::negated(isUnused(state, number)), circuit.equal(state[number], circuit.constant(*slot.padding))}));
  for (const DeclaredSlots &variable : data.variables)
    for (const StepSymmetry::SortedSet &set : variable.sets)
      for (int64_t item = 1; needsSorting && item < maxLengthOf(state, set); ++item)
        parts.push_back(circuit.any(
            {circuit.less(state[set.length], circuit.constant(item + 1)), isMemberLess(state, set, item - 1, item)}));
  return circuit.all(parts);
}

static void swapNumbersIf(Circuit &circuit, Circuit::Wire condition, Circuit::Number &a, Circuit::Number &b) {
  Circuit::Number first = circuit.choose(condition, b, a);
  b = circuit.choose(condition, a, b);
  a = first;
}

void SymmetryProof::change(CircuitState &state, const SiteChange &site, Wire condition) {
  SmallVector<Circuit::Number, 16> numbers;
  for (auto [from, to] : site.movedSlots)
    numbers.push_back(circuit.choose(condition, state[from], state[to]));
  for (auto [to, number] : zip(make_second_range(site.movedSlots), numbers))
    state[to] = number;
  if (site.renamed.empty())
    return;
  numbers.clear();
  SmallVector<Wire, 16> renames;
  SmallVector<unsigned, 16> renamed;
  for (auto [position, slot] : enumerate(site.renamed)) {
    if (staysSpare(state, slot, site.values))
      continue;
    renamed.push_back(slot);
    SmallVector<Wire, 8> parts{condition};
    if (std::optional<int64_t> padding = data.slots[slot].padding; !padding || site.values.contains(*padding))
      parts.push_back(Circuit::negated(isUnused(state, slot)));
    if (!site.exemptions.empty()) {
      const auto &[flag, values] = site.exemptions[position];
      for (unsigned value : values.set_bits())
        parts.push_back(
            Circuit::negated(circuit.equal(state[flag], circuit.constant(data.slots[flag].domain.low + value))));
    }
    numbers.push_back(state[slot]);
    renames.push_back(circuit.all(parts));
  }
  circuit.rename(numbers, renames, site.values);
  for (auto [slot, number] : zip(renamed, numbers))
    state[slot] = number;
}

void SymmetryProof::sortSet(CircuitState &state, const StepSymmetry::SortedSet &set) {
  for (int64_t last = 1; last < maxLengthOf(state, set) && !circuit.hasGivenUp(); ++last)
    for (int64_t item = last; item > 0; --item) {
      Wire swaps = circuit.all(
          {circuit.less(circuit.constant(last), state[set.length]), isMemberLess(state, set, item, item - 1)});
      for (size_t scalar : seq(item * set.width, (item + 1) * set.width))
        swapNumbersIf(circuit, swaps, state[set.items[scalar]], state[set.items[scalar - set.width]]);
    }
}

CircuitState SymmetryProof::imageOf(CircuitState state, const MappedState &mapped) {
  CircuitState image = mapped.image ? mapped.image->state : state;
  for (auto [variable, target, sites] : zip(data.variables, mapped.map.targets, mapped.map.sites)) {
    ArrayRef<Circuit::Number> values = ArrayRef(state).slice(variable.begin, variable.slots.size());
    bool readsOthers = any_of(sites, [](const StateMap::Site &site) { return !site.change.exemptions.empty(); });
    if (data.slots[variable.begin].fixedValue ||
        (mapped.image && !readsOthers && values == ArrayRef(mapped.source.state).slice(variable.begin, values.size())))
      continue;
    bool isChanged = false;
    for (const StateMap::Site &site : sites)
      if (mapped.wires[site.unknown] != 0) {
        change(state, site.change, mapped.wires[site.unknown]);
        isChanged = true;
      }
    if (isChanged && variable.hasNestedSets)
      for (const StepSymmetry::SortedSet &set : variable.sets)
        sortSet(state, set);
    llvm::copy(values, image.begin() + data.variables[target].begin);
  }
  return image;
}

Circuit::Wire SymmetryProof::isSubset(const CircuitState &a, const CircuitState &b,
                                      const StepSymmetry::SortedSet &set) {
  SmallVector<Wire, 8> members;
  for (int64_t item : seq(maxLengthOf(a, set))) {
    SmallVector<Wire, 8> ways{Circuit::negated(circuit.less(circuit.constant(item), a[set.length]))};
    for (int64_t other : seq(maxLengthOf(b, set))) {
      SmallVector<Wire, 8> parts{circuit.less(circuit.constant(other), b[set.length])};
      for (unsigned i : seq(set.width))
        parts.push_back(circuit.equal(a[set.items[item * set.width + i]], b[set.items[other * set.width + i]]));
      ways.push_back(circuit.all(parts));
    }
    members.push_back(circuit.any(ways));
  }
  return circuit.all(members);
}

Circuit::Wire SymmetryProof::hasSameElements(const CircuitState &a, const CircuitState &b,
                                             const StepSymmetry::SortedSet &set) {
  SmallVector<Wire, 16> parts;
  for (auto [position, slot] : enumerate(set.items))
    if (a[slot] != b[slot])
      parts.push_back(circuit.any({circuit.less(a[set.length], circuit.constant(int64_t(position / set.width) + 1)),
                                   circuit.equal(a[slot], b[slot])}));
  return circuit.all(parts);
}

/// Computes the image of the source state, and sorts its sets if needed. A set that was only moved is still sorted.
void SymmetryProof::addImage(MappedState &mapped) {
  const CircuitState &state = mapped.source.state;
  CircuitState image = imageOf(state, mapped);
  auto isSame = [&](unsigned slot, unsigned source) { return image[slot] == state[source]; };
  for (const StepSymmetry::SortedSet &set : data.flatSets)
    if (needsSorting && none_of(data.flatSets, [&](const StepSymmetry::SortedSet &source) {
          return set.width == source.width && isSame(set.length, source.length) &&
                 llvm::equal(set.items, source.items, isSame);
        }))
      sortSet(image, set);
  mapped.image.emplace(circuit, slots, std::move(image),
                       needsSorting ? TermCircuits::Order::Sorted : TermCircuits::Order::Any);
}

//===----------------------------------------------------------------------===//
// Outcomes
//===----------------------------------------------------------------------===//

void SymmetryProof::addOutcomes(const Group &group, TermCircuits &terms, std::vector<Outcome> &outcomes) {
  constexpr uint64_t MaxRows = 1 << 14, MaxInputsOfStep = 64;
  for (const StaticStep *step : group.steps) {
    SmallVector<StepInput, 2> inputs = to_vector<2>(step->step.inputs);
    if (inputs.size() > MaxInputsOfStep ||
        any_of(inputs, [](const StepInput &input) { return input.name->sort().kind == SortKind::Array; }))
      return circuit.giveUp();
    for (StepInput &input : inputs)
      input = terms.narrowed(input, step->step.guard);
    if (countValues(inputs) > MaxRows)
      circuit.giveUp();
    if (circuit.hasGivenUp())
      return;
    forEachValue(inputs, [&](ArrayRef<DataValue> values) {
      terms.inputs.clear();
      for (const DataValue &value : values)
        terms.inputs.push_back(circuit.constant(value.scalar()));
      if (Wire guard = terms.of(step->step.guard))
        outcomes.push_back({step, terms.inputs, guard});
    });
  }
}

std::vector<SymmetryProof::Outcome> SymmetryProof::counterparts(const Group &group, MappedState &mapped,
                                                                bool ofAllStatements) {
  ArrayRef<StepSymmetry::Image> images = mapped.map.places;
  Movement movement;
  for (auto [component, from, to, role] : group.movement)
    movement.push_back({images[component].slot, subject.places.imageOf(images, component, from),
                        subject.places.imageOf(images, component, to), role});
  llvm::sort(movement);
  auto startOf = [&](const Group &one) { return transitionAt(system, one.steps[0]->step.movers[0]).range.Start; };
  std::vector<Outcome> outcomes;
  for (size_t other : byMovement[movement])
    if (ofAllStatements || startOf(groups[other]) == startOf(group))
      addOutcomes(groups[other], *mapped.image, outcomes);
  return outcomes;
}

/// Returns true if the variable may be live after the step. That is assumed if the variable's component has several
/// locations and does not take part in the step.
bool SymmetryProof::isLiveAfter(const StaticStep &step, VariableId variable) const {
  if (step.fails)
    return false;
  uint32_t owner = system.variables[variable].component;
  for (const StaticStep::Part &part : step.parts)
    if (part.component == owner)
      return plan.components[owner][part.to].live[variable];
  return plan.components[owner].size() != 1 || plan.components[owner].front().live[variable];
}

const CircuitState &SymmetryProof::stateAfter(Outcome &outcome, TermCircuits &terms) {
  if (!outcome.after.empty())
    return outcome.after;
  circuit.spend(data.slotsInUse / 4 + slots.size() / 64);
  outcome.after = terms.state;
  terms.inputs = outcome.inputs;
  for (auto [variable, value] : outcome.step->step.updates)
    if (unsigned first = slots.slotOf(variable); isLiveAfter(*outcome.step, variable))
      for (std::vector<Circuit::Number> numbers = terms.elementsOf(value); auto [element, number] : enumerate(numbers))
        if (outcome.step->access.writes[first + element])
          outcome.after[first + element] = number;
  return outcome.after;
}

/// Compares the state after a step instance with `wanted`, and returns true if `agree` accepts each live slot in which
/// they are not the same circuit. Sets of equal length are compared by inclusion, or with `byPlaces` element by element,
/// which is stricter but easier to prove.
bool SymmetryProof::agreesOnLive(Outcome &outcome, TermCircuits &terms, const CircuitState &wanted, bool byPlaces,
                                 function_ref<bool(Circuit::Number, Circuit::Number)> agree) {
  const CircuitState &after = stateAfter(outcome, terms);
  circuit.spend(1 + after.size() / 32);
  for (size_t slot = 0; slot < after.size(); ++slot)
    if (after[slot] != wanted[slot] && !data.slots[slot].isInFlatSet &&
        isLiveAfter(*outcome.step, data.slots[slot].variable) && !agree(after[slot], wanted[slot]))
      return false;
  return all_of(data.flatSets, [&](const StepSymmetry::SortedSet &set) {
    return all_of(set.items, [&](unsigned item) { return after[item] == wanted[item]; }) ||
           !isLiveAfter(*outcome.step, data.slots[set.items.front()].variable) ||
           agree(byPlaces ? hasSameElements(wanted, after, set) : isSubset(wanted, after, set), 1);
  });
}

Circuit::Wire SymmetryProof::leadsTo(Outcome &outcome, TermCircuits &terms, const CircuitState &wanted, bool byPlaces) {
  SmallVector<Wire, 16> parts{outcome.guard};
  agreesOnLive(outcome, terms, wanted, byPlaces,
               [&](Circuit::Number a, Circuit::Number b) { return parts.emplace_back(circuit.equal(a, b)) != 0; });
  return circuit.all(parts);
}

void SymmetryProof::recordCounterpart(const StaticStep &step, const StaticStep &counterpart) {
  SmallVectorImpl<uint32_t> &known = matches[&step - subject.steps.data()];
  if (uint32_t number = &counterpart - subject.steps.data(); !is_contained(known, number))
    known.push_back(number);
}

/// Returns true if in every state, one of `others` does to the image what `outcome` does to the state. It repeatedly
/// asks the solver for a state that the instances so far do not cover, and adds one that covers it. If none does, that
/// state remains the solver's solution. Most instances have a syntactic match, and need no solver.
bool SymmetryProof::isMatched(Outcome &outcome, std::vector<Outcome> &others, MappedState &mapped,
                              std::optional<CircuitSolver> &made) {
  CircuitState wanted = imageOf(stateAfter(outcome, *sourceState), mapped);
  TermCircuits &terms = *mapped.image;
  circuit.spend(others.size() / 16);
  for (Outcome &other : others)
    if (other.guard == outcome.guard && agreesOnLive(other, terms, wanted, /*byPlaces=*/true, std::equal_to<>())) {
      recordCounterpart(*outcome.step, *other.step);
      return true;
    }
  CircuitSolver &solver = made ? *made : made.emplace(circuit);
  auto areEqual = [&](Circuit::Number a, Circuit::Number b) { return solver.holds(circuit.equal(a, b)); };
  solver.require(wellFormed);
  std::vector<Wire> uncovered{outcome.guard, isWithinBounds(*outcome.step)};
  while (solver.solve(uncovered)) {
    bool byPlaces = !needsSorting;
    auto covers = [&](Outcome &other) {
      return solver.holds(other.guard) && agreesOnLive(other, terms, wanted, byPlaces, areEqual);
    };
    auto covering = find_if(others, covers);
    if (covering == others.end() && std::exchange(byPlaces, false))
      covering = find_if(others, covers);
    if (covering == others.end())
      return false;
    recordCounterpart(*outcome.step, *covering->step);
    uncovered.push_back(Circuit::negated(leadsTo(*covering, terms, wanted, byPlaces)));
  }
  return true;
}

/// Returns the condition on the guess variables under which some step simulates `outcome` on the image of the concrete
/// state that the solver has found. `outcome` must belong to `currentGroup`.
Circuit::Wire SymmetryProof::constraintOf(Outcome outcome, const StateMap &map, ArrayRef<Wire> unknowns,
                                          CircuitSolver &solver) {
  SaveAndRestore<CircuitSolver *> oracle(circuit.oracle, &solver);
  CircuitState state;
  for (Circuit::Number number : sourceState->state)
    state.push_back(circuit.constant(solver.valueOf(number)));
  TermCircuits source(circuit, slots, state, sourceState->order);
  MappedState mapped{map, unknowns, source};
  addImage(mapped);
  outcome.after.clear();
  CircuitState wanted = imageOf(stateAfter(outcome, source), mapped);
  SmallVector<Wire, 16> ways;
  for (Outcome &other : counterparts(groups[current], mapped, /*ofAllStatements=*/true))
    ways.push_back(leadsTo(other, *mapped.image, wanted, /*byPlaces=*/false));
  return circuit.any(ways);
}

/// Returns the slots that the map changes or depends on. A step that uses none of them commutes with the map.
BitVector SymmetryProof::affectedSlots(const MappedState &mapped) const {
  BitVector concerned(slots.size());
  for (auto [slot, image] : enumerate(mapped.map.places))
    concerned[slot] = image.slot != slot || !image.values.empty();
  for (auto [number, variable, target, sites] : enumerate(data.variables, mapped.map.targets, mapped.map.sites)) {
    if (target != number)
      concerned.set(variable.begin, variable.end);
    for (const auto &[unknown, site] : sites) {
      if (mapped.wires[unknown] == 0)
        continue;
      if (!variable.sets.empty() || !site.renamed.empty()) // A length or tag decides which slots are renamed, so count the whole variable.
        concerned.set(variable.begin, variable.end);
      for (unsigned slot : make_first_range(site.movedSlots))
        concerned.set(slot);
      for (const StepSymmetry::Exemption &exemption : site.exemptions)
        concerned.set(exemption.slot);
    }
  }
  return concerned;
}

std::optional<SymmetryProof::GuessConstraint> SymmetryProof::refute(const StateMap &map, ArrayRef<Wire> guess,
                                                                    ArrayRef<Wire> unknowns) {
  makeSymbolicState(map);
  MappedState mapped{map, guess, *sourceState};
  addImage(mapped);
  SmallVector<Wire, 32> asGuessed;
  for (auto [value, unknown] : zip(guess, unknowns))
    asGuessed.push_back(circuit.equal(value, unknown));
  BitVector concerned = affectedSlots(mapped);
  auto isConcerned = [&](const StaticStep *step) {
    return step->access.reads.anyCommon(concerned) || step->access.writes.anyCommon(concerned);
  };
  matches.assign(subject.steps.size(), {});
  for (size_t done = 0; done < groups.size(); ++done, current = (current + 1) % groups.size()) {
    const Group &group = groups[current];
    if (none_of(group.steps, isConcerned)) {
      for (const StaticStep *step : group.steps)
        recordCounterpart(*step, *step);
      continue;
    }
    bool hasAll = false; // Try the steps of the same statement first, since one of them usually matches.
    std::vector<Outcome> outcomes, others = counterparts(group, mapped, hasAll);
    addOutcomes(group, *sourceState, outcomes);
    if (others.empty() && !outcomes.empty())
      others = counterparts(group, mapped, hasAll = true);
    std::optional<CircuitSolver> solver;
    for (Outcome &outcome : outcomes)
      while (!circuit.hasGivenUp() && !isMatched(outcome, others, mapped, solver)) {
        Wire demand = constraintOf(outcome, map, unknowns, *solver);
        if (!CircuitSolver(circuit).solve({circuit.all(asGuessed), demand}))
          return GuessConstraint{group.statement, demand};
        if (std::exchange(hasAll, true))
          return GuessConstraint{group.statement, 0, /*mayBeSpurious=*/true};
        others = counterparts(group, mapped, hasAll);
      }
    if (circuit.hasGivenUp())
      break;
  }
  return std::nullopt;
}

bool SymmetryProof::proves(const StateMap &map) {
  constexpr Wire Always = 1;
  makeSymbolicState(map);
  Wire staysWellFormed = wellFormed == 1 ? 1 : isWellFormed(imageOf(sourceState->state, {map, Always, *sourceState}));
  if (staysWellFormed != wellFormed && CircuitSolver(circuit).solve({wellFormed, Circuit::negated(staysWellFormed)}))
    return false;
  return !refute(map, Always, Always) && !circuit.hasGivenUp();
}

} // namespace tenon
