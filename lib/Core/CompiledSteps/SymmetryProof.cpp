//===- SymmetryProof.cpp - Proving that a map of states is a symmetry -----===//

#include "SymmetryProof.h"

#include "tenon/Core/Program/OrderMarks.h"
#include "tenon/Support/Tuning.h"
#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// Returns true if the proof must keep sets sorted, because some step depends on the order of their members. That is
/// also assumed if the steps have no order marks (OrderMarks.h) at all, since expanding loops may have removed them.
static bool needsSortedSets(ArrayRef<StaticStep> steps, const DeclaredData &data) {
  if (data.unnestedSortedSets.empty() || any_of(data.variables, std::mem_fn(&DeclaredSlots::hasNestedSets)))
    return true;
  auto needsOrder = [](Term term) { return hasMark(term, OrderMark::NeedsSortedMembers); };
  bool isMarked = false;
  for (const StaticStep &one : steps) {
    if (needsOrder(one.step.guard))
      return true;
    for (auto [variable, value] : one.step.updates) {
      if (needsOrder(value))
        return true;
      isMarked = isMarked || hasMark(value, OrderMark::SortsMembers);
    }
  }
  return !isMarked;
}

/// For each variable with too many values to enumerate, returns those that it can have as a loop counter or array
/// index.
static std::map<VariableId, std::set<int64_t>> findCounterAndIndexValues(const SymmetryContext &subject) {
  std::map<VariableId, std::set<int64_t>> found;
  auto isWide = [&](VariableId id) {
    return subject.placeProof.slotDomains[subject.slots.slotOf(id)].size() > tuning::MaxEnumeratedSlotValues;
  };
  auto add = [&](VariableId id, SmallDomain values) {
    if (id < FirstInput && isWide(id) && values.size() <= tuning::MaxEnumeratedSlotValues)
      for (int64_t value : seq_inclusive(values.low, values.high))
        found[id].insert(value);
  };
  if (none_of(seq<VariableId>(subject.system.variables.size()), isWide))
    return found;
  // For a long array, use only the indices below the greatest list length that this proof covers.
  SmallDomain filled{0, -1};
  for (LengthSlot length : lengthSlotsOf(subject.system))
    filled.high = std::max(filled.high, subject.declaredData.slots[length.slot].domain.high - 1);
  SetVector<Term> terms;
  for (const StaticStep &step : subject.steps) {
    for (auto [variable, values] : step.variableBounds)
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
    if (index->op() == TermOp::Variable && (places.size() <= tuning::MaxEnumeratedSlotValues || filled.high >= 0))
      add(index->variable(), places.size() <= tuning::MaxEnumeratedSlotValues ? places : filled);
  }
  return found;
}

SymmetryProof::SymmetryProof(const SymmetryContext &given, Circuit &owner)
    : symmetryContext(given), circuit(owner), needsSorting(needsSortedSets(given.steps, given.declaredData)),
      counterAndIndexValues(findCounterAndIndexValues(given)) {
  std::map<std::pair<LocationChanges, const char *>, size_t> known;
  for (const StaticStep &step : symmetryContext.steps) {
    LocationChanges movement;
    for (const StaticStep::StepParticipant &part : step.participants)
      if (auto [component, from, to] = part; from != to || component == system.components.size() ||
                                             system.components[component].locations.size() > 1 ||
                                             !system.components[component].isShared || step.roleOf(part) != 0)
        movement.push_back({component, from, to, step.roleOf(part)});
    llvm::sort(movement);
    SMRange statement = transitionAt(system, step.step.movers.front()).range;
    auto [entry, isNew] = known.try_emplace({movement, statement.Start.getPointer()}, groups.size());
    if (isNew) {
      const ProgramTransition &last = transitionAt(system, step.step.movers.back());
      groupsByLocationChanges[movement].push_back(groups.size());
      groups.push_back({std::move(movement), last.stepViolation || last.testsCutSteps ? last.range : statement});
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
  BitVector isWide(slots.size());
  std::map<unsigned, std::set<int64_t>> wanted;
  for (auto [variable, sites] : zip(declaredData.variables, map.permutationsOfVariable)) {
    for (unsigned slot : seq(variable.beginSlot, variable.endSlot))
      isWide[slot] = declaredData.slots[slot].domain.size() > (variable.sortedSets.empty() || !needsSorting
                                                                   ? tuning::MaxEnumeratedSlotValues
                                                                   : tuning::MaxEnumeratedSortedValues);
    for (const StateMap::GuardedPermutation &site : sites)
      for (unsigned slot : site.permutation.renamedSlots)
        for (int64_t value : make_first_range(site.permutation.valueRenaming))
          if (isWide[slot])
            wanted[slot].insert(value);
  }
  for (auto [variable, values] : counterAndIndexValues)
    for (unsigned slot : seq(slots.slotOf(variable), slots.slotOf(variable + 1)))
      if (isWide[slot])
        wanted[slot].insert(values.begin(), values.end());
  if (sourceState && wanted == distinguishedValues)
    return;
  distinguishedValues = wanted;
  CircuitState state(slots.size());
  for (unsigned number : seq(slots.slotOf(0), slots.size())) {
    const DeclaredData::Slot &slot = declaredData.slots[number];
    state[number] = slot.fixedValue       ? circuit.constant(*slot.fixedValue)
                    : slot.isAlwaysUnused ? circuit.constant(*slot.padding)
                    : isWide[number]      ? circuit.partlyOpaqueInput(slot.domain, to_vector(wanted[number]))
                                          : circuit.input(slot.domain);
  }
  sourceState.emplace(circuit, slots, std::move(state),
                      needsSorting ? TermCircuits::SetMemberOrder::Sorted : TermCircuits::SetMemberOrder::WorstCase);
  wellFormedCondition = isWellFormed(sourceState->state);
}

/// Returns the condition that the source state satisfies StaticStep::variableBounds. PlaceProof has shown that the
/// state's image then satisfies the corresponding bounds.
Circuit::Wire SymmetryProof::isWithinBounds(const StaticStep &step) {
  SmallVector<Wire, 4> parts;
  for (auto [variable, values] : step.variableBounds) {
    Circuit::ValueCases cases = circuit.casesOf(sourceState->state[slots.slotOf(variable)]);
    SmallVector<Wire, 16> alternatives;
    for (auto [value, wire] : cases)
      if (value >= values.low && value <= values.high)
        alternatives.push_back(wire);
    if (alternatives.size() == values.size())
      parts.push_back(circuit.orOf(alternatives));
  }
  return circuit.andOf(parts);
}

/// Returns true if a slot is beyond the longest list, and a renaming certainly leaves it unchanged. This test creates
/// no gates, which matters because long lists have many such slots.
bool SymmetryProof::keepsUnusedSlot(const CircuitState &state, unsigned slot, const ValueRenaming &renaming) const {
  const DeclaredData::Slot &declared = declaredData.slots[slot];
  if (!declared.isAlwaysUnused || state[slot] != sourceState->state[slot])
    return false;
  auto alwaysApplies = [&](const StepSymmetry::RenamingExemption &exemption) {
    int64_t greatest = circuit.maxValueOf(state[exemption.conditionSlot]);
    return greatest < exemption.exemptingValues.size() &&
           exemption.exemptingValues.find_first_unset_in(0, greatest + 1) < 0;
  };
  return !renaming.contains(*declared.padding) || any_of(declared.unusedWhen, alwaysApplies);
}

/// Returns the condition that a slot is unused, and so keeps its value under a renaming. If the proof need not keep
/// sets sorted, no step reads their unused elements, so these count as used and are renamed too.
Circuit::Wire SymmetryProof::slotUnusedCondition(const CircuitState &state, unsigned slot) {
  SmallVector<Wire, 8> alternatives;
  for (const StepSymmetry::RenamingExemption &exemption : declaredData.slots[slot].unusedWhen)
    if (needsSorting || !declaredData.slots[exemption.conditionSlot].isSizeOfUnnestedSet) {
      // Stop at the greatest possible length, which is usually far below the list's capacity.
      int64_t greatest = circuit.maxValueOf(state[exemption.conditionSlot]);
      for (unsigned variant : exemption.exemptingValues.set_bits()) {
        if (variant > greatest)
          break;
        alternatives.push_back(circuit.equal(state[exemption.conditionSlot], circuit.constant(variant)));
      }
    }
  return circuit.orOf(alternatives);
}

Circuit::Wire SymmetryProof::isMemberLess(const CircuitState &state, const StepSymmetry::SortedSet &set, size_t item,
                                          size_t other) {
  Wire result = 0;
  for (size_t scalar = set.slotsPerMember; scalar-- > 0;) {
    Circuit::Number a = state[set.memberSlots[item * set.slotsPerMember + scalar]],
                    b = state[set.memberSlots[other * set.slotsPerMember + scalar]];
    result = circuit.orOf({circuit.less(a, b), circuit.andOf({circuit.equal(a, b), result})});
  }
  return result;
}

/// Returns the greatest number of members that the set can have in the state.
int64_t SymmetryProof::maxLengthOf(const CircuitState &state, const StepSymmetry::SortedSet &set) const {
  return std::clamp<int64_t>(circuit.maxValueOf(state[set.lengthSlot]), 0, set.capacity());
}

Circuit::Wire SymmetryProof::isWellFormed(const CircuitState &state) {
  std::vector<Wire> parts;
  for (auto [number, slot] : enumerate(declaredData.slots))
    if (slot.padding && !slot.unusedWhen.empty() && state[number] != circuit.constant(*slot.padding))
      parts.push_back(circuit.orOf({Circuit::negated(slotUnusedCondition(state, number)),
                                    circuit.equal(state[number], circuit.constant(*slot.padding))}));
  for (const DeclaredSlots &variable : declaredData.variables)
    for (const StepSymmetry::SortedSet &set : variable.sortedSets)
      for (int64_t item = 1; needsSorting && item < maxLengthOf(state, set); ++item)
        parts.push_back(circuit.orOf({circuit.less(state[set.lengthSlot], circuit.constant(item + 1)),
                                      isMemberLess(state, set, item - 1, item)}));
  return circuit.andOf(parts);
}

static void swapNumbersIf(Circuit &circuit, Circuit::Wire condition, Circuit::Number &a, Circuit::Number &b) {
  Circuit::Number first = circuit.ifThenElse(condition, b, a);
  b = circuit.ifThenElse(condition, a, b);
  a = first;
}

void SymmetryProof::applyPermutationIf(CircuitState &state, const SlotPermutation &site, Wire condition) {
  SmallVector<Circuit::Number, 16> numbers;
  for (auto [from, to] : site.movedSlots)
    numbers.push_back(circuit.ifThenElse(condition, state[from], state[to]));
  for (auto [to, number] : zip(make_second_range(site.movedSlots), numbers))
    state[to] = number;
  if (site.renamedSlots.empty())
    return;
  numbers.clear();
  SmallVector<Wire, 16> renames;
  SmallVector<unsigned, 16> renamed;
  for (auto [position, slot] : enumerate(site.renamedSlots)) {
    if (keepsUnusedSlot(state, slot, site.valueRenaming))
      continue;
    renamed.push_back(slot);
    SmallVector<Wire, 8> parts{condition};
    if (std::optional<int64_t> padding = declaredData.slots[slot].padding;
        !padding || site.valueRenaming.contains(*padding))
      parts.push_back(Circuit::negated(slotUnusedCondition(state, slot)));
    if (!site.exemptions.empty()) {
      const auto &[flag, values] = site.exemptions[position];
      for (unsigned value : values.set_bits())
        parts.push_back(Circuit::negated(
            circuit.equal(state[flag], circuit.constant(declaredData.slots[flag].domain.low + value))));
    }
    numbers.push_back(state[slot]);
    renames.push_back(circuit.andOf(parts));
  }
  circuit.renameValues(numbers, renames, site.valueRenaming);
  for (auto [slot, number] : zip(renamed, numbers))
    state[slot] = number;
}

void SymmetryProof::sortSet(CircuitState &state, const StepSymmetry::SortedSet &set) {
  for (int64_t last = 1; last < maxLengthOf(state, set) && !circuit.hasGivenUp(); ++last)
    for (int64_t item = last; item > 0; --item) {
      Wire swaps = circuit.andOf(
          {circuit.less(circuit.constant(last), state[set.lengthSlot]), isMemberLess(state, set, item, item - 1)});
      for (size_t scalar : seq(item * set.slotsPerMember, (item + 1) * set.slotsPerMember))
        swapNumbersIf(circuit, swaps, state[set.memberSlots[scalar]],
                      state[set.memberSlots[scalar - set.slotsPerMember]]);
    }
}

CircuitState SymmetryProof::imageOf(CircuitState state, const MappedState &mapped) {
  CircuitState image = mapped.image ? mapped.image->state : state;
  for (auto [variable, target, sites] :
       zip(declaredData.variables, mapped.map.targetOfVariable, mapped.map.permutationsOfVariable)) {
    ArrayRef<Circuit::Number> values = ArrayRef(state).slice(variable.beginSlot, variable.slotOfScalar.size());
    bool readsOthers =
        any_of(sites, [](const StateMap::GuardedPermutation &site) { return !site.permutation.exemptions.empty(); });
    if (declaredData.slots[variable.beginSlot].fixedValue ||
        (mapped.image && !readsOthers &&
         values == ArrayRef(mapped.source.state).slice(variable.beginSlot, values.size())))
      continue;
    bool isChanged = false;
    for (const StateMap::GuardedPermutation &site : sites)
      if (mapped.guessWires[site.guessVariable] != 0) {
        applyPermutationIf(state, site.permutation, mapped.guessWires[site.guessVariable]);
        isChanged = true;
      }
    if (isChanged && variable.hasNestedSets)
      for (const StepSymmetry::SortedSet &set : variable.sortedSets)
        sortSet(state, set);
    llvm::copy(values, image.begin() + declaredData.variables[target].beginSlot);
  }
  return image;
}

Circuit::Wire SymmetryProof::isSubset(const CircuitState &a, const CircuitState &b,
                                      const StepSymmetry::SortedSet &set) {
  SmallVector<Wire, 8> members;
  for (int64_t item : seq(maxLengthOf(a, set))) {
    SmallVector<Wire, 8> alternatives{Circuit::negated(circuit.less(circuit.constant(item), a[set.lengthSlot]))};
    for (int64_t other : seq(maxLengthOf(b, set))) {
      SmallVector<Wire, 8> parts{circuit.less(circuit.constant(other), b[set.lengthSlot])};
      for (unsigned i : seq(set.slotsPerMember))
        parts.push_back(circuit.equal(a[set.memberSlots[item * set.slotsPerMember + i]],
                                      b[set.memberSlots[other * set.slotsPerMember + i]]));
      alternatives.push_back(circuit.andOf(parts));
    }
    members.push_back(circuit.orOf(alternatives));
  }
  return circuit.andOf(members);
}

Circuit::Wire SymmetryProof::hasSameElements(const CircuitState &a, const CircuitState &b,
                                             const StepSymmetry::SortedSet &set) {
  SmallVector<Wire, 16> parts;
  for (auto [position, slot] : enumerate(set.memberSlots))
    if (a[slot] != b[slot])
      parts.push_back(
          circuit.orOf({circuit.less(a[set.lengthSlot], circuit.constant(int64_t(position / set.slotsPerMember) + 1)),
                        circuit.equal(a[slot], b[slot])}));
  return circuit.andOf(parts);
}

/// Computes the image of the source state, and sorts its sets if needed. A set that was only moved is still sorted.
void SymmetryProof::computeImageState(MappedState &mapped) {
  const CircuitState &state = mapped.source.state;
  CircuitState image = imageOf(state, mapped);
  auto isSame = [&](unsigned slot, unsigned source) { return image[slot] == state[source]; };
  for (const StepSymmetry::SortedSet &set : declaredData.unnestedSortedSets)
    if (needsSorting && none_of(declaredData.unnestedSortedSets, [&](const StepSymmetry::SortedSet &source) {
          return set.slotsPerMember == source.slotsPerMember && isSame(set.lengthSlot, source.lengthSlot) &&
                 llvm::equal(set.memberSlots, source.memberSlots, isSame);
        }))
      sortSet(image, set);
  mapped.image.emplace(circuit, slots, std::move(image),
                       needsSorting ? TermCircuits::SetMemberOrder::Sorted : TermCircuits::SetMemberOrder::Any);
}

//===----------------------------------------------------------------------===//
// Outcomes
//===----------------------------------------------------------------------===//

void SymmetryProof::addStepInstances(const StepGroup &group, TermCircuits &terms, std::vector<StepInstance> &outcomes) {
  constexpr uint64_t MaxInputsOfStep = 64;
  for (const StaticStep *step : group.steps) {
    SmallVector<StepInput, 2> inputs = to_vector<2>(step->step.inputs);
    if (inputs.size() > MaxInputsOfStep ||
        any_of(inputs, [](const StepInput &input) { return input.name->sort().kind == SortKind::Array; }))
      return circuit.giveUp();
    for (StepInput &input : inputs)
      input = terms.tightenUpperBound(input, step->step.guard);
    if (countValues(inputs) > tuning::MaxSymmetryInputCombinations)
      circuit.giveUp();
    if (circuit.hasGivenUp())
      return;
    forEachValue(inputs, [&](ArrayRef<DataValue> values) {
      terms.inputs.clear();
      for (const DataValue &value : values)
        terms.inputs.push_back(circuit.constant(value.scalar()));
      if (Wire guard = terms.circuitOf(step->step.guard))
        outcomes.push_back({step, terms.inputs, guard});
    });
  }
}

std::vector<SymmetryProof::StepInstance>
SymmetryProof::candidateCounterparts(const StepGroup &group, MappedState &mapped, bool ofAllStatements) {
  ArrayRef<StepSymmetry::SlotImage> images = mapped.map.componentImages;
  LocationChanges movement;
  for (auto [component, from, to, role] : group.locationChanges)
    movement.push_back({images[component].targetSlot, symmetryContext.placeProof.imageOf(images, component, from),
                        symmetryContext.placeProof.imageOf(images, component, to), role});
  llvm::sort(movement);
  auto startOf = [&](const StepGroup &one) { return transitionAt(system, one.steps[0]->step.movers[0]).range.Start; };
  std::vector<StepInstance> outcomes;
  for (size_t other : groupsByLocationChanges[movement])
    if (ofAllStatements || startOf(groups[other]) == startOf(group))
      addStepInstances(groups[other], *mapped.image, outcomes);
  return outcomes;
}

/// Returns true if the variable may be live after the step. That is assumed if the variable's component has several
/// locations and does not take part in the step.
bool SymmetryProof::isLiveAfter(const StaticStep &step, VariableId variable) const {
  if (step.leadsToError)
    return false;
  uint32_t owner = system.variables[variable].component;
  for (const StaticStep::StepParticipant &part : step.participants)
    if (part.component == owner)
      return plan.locationPlans[owner][part.to].liveVariables[variable];
  return plan.locationPlans[owner].size() != 1 || plan.locationPlans[owner].front().liveVariables[variable];
}

const CircuitState &SymmetryProof::stateAfter(StepInstance &outcome, TermCircuits &terms) {
  if (!outcome.successorState.empty())
    return outcome.successorState;
  circuit.spendOperations(declaredData.usableSlotCount / 4 + slots.size() / 64);
  outcome.successorState = terms.state;
  terms.inputs = outcome.inputs;
  for (auto [variable, value] : outcome.step->step.updates)
    if (unsigned first = slots.slotOf(variable); isLiveAfter(*outcome.step, variable))
      for (std::vector<Circuit::Number> numbers = terms.elementsOf(value); auto [element, number] : enumerate(numbers))
        if (outcome.step->access.writes[first + element])
          outcome.successorState[first + element] = number;
  return outcome.successorState;
}

/// Compares the state after a step instance with `wanted`, and returns true if `agree` accepts each live slot in which
/// they are not the same circuit. Sets of equal length are compared by inclusion, or with `byPlaces` element by
/// element, which is stricter but easier to prove.
bool SymmetryProof::agreesOnLiveSlots(StepInstance &outcome, TermCircuits &terms, const CircuitState &wanted,
                                      bool byPlaces, function_ref<bool(Circuit::Number, Circuit::Number)> agree) {
  const CircuitState &after = stateAfter(outcome, terms);
  circuit.spendOperations(1 + after.size() / 32);
  for (size_t slot = 0; slot < after.size(); ++slot)
    if (after[slot] != wanted[slot] && !declaredData.slots[slot].isInUnnestedSet &&
        isLiveAfter(*outcome.step, declaredData.slots[slot].variable) && !agree(after[slot], wanted[slot]))
      return false;
  return all_of(declaredData.unnestedSortedSets, [&](const StepSymmetry::SortedSet &set) {
    return all_of(set.memberSlots, [&](unsigned item) { return after[item] == wanted[item]; }) ||
           !isLiveAfter(*outcome.step, declaredData.slots[set.memberSlots.front()].variable) ||
           agree(byPlaces ? hasSameElements(wanted, after, set) : isSubset(wanted, after, set), 1);
  });
}

Circuit::Wire SymmetryProof::leadsTo(StepInstance &outcome, TermCircuits &terms, const CircuitState &wanted,
                                     bool byPlaces) {
  SmallVector<Wire, 16> parts{outcome.guard};
  agreesOnLiveSlots(outcome, terms, wanted, byPlaces,
                    [&](Circuit::Number a, Circuit::Number b) { return parts.emplace_back(circuit.equal(a, b)) != 0; });
  return circuit.andOf(parts);
}

void SymmetryProof::recordCounterpart(const StaticStep &step, const StaticStep &counterpart) {
  SmallVectorImpl<uint32_t> &known = counterpartsOfStep[&step - symmetryContext.steps.data()];
  if (uint32_t number = &counterpart - symmetryContext.steps.data(); !is_contained(known, number))
    known.push_back(number);
}

/// Returns true if in every state, one of `others` does to the image what `outcome` does to the state. It repeatedly
/// asks the solver for a state that the instances so far do not cover, and adds one that covers it. If none does, that
/// state remains the solver's solution. Most instances have a syntactic match, and need no solver.
bool SymmetryProof::hasCounterpartInAllStates(StepInstance &outcome, std::vector<StepInstance> &others,
                                              MappedState &mapped, std::optional<CircuitSolver> &made) {
  CircuitState wanted = imageOf(stateAfter(outcome, *sourceState), mapped);
  TermCircuits &terms = *mapped.image;
  circuit.spendOperations(others.size() / 16);
  for (StepInstance &other : others)
    if (other.guard == outcome.guard && agreesOnLiveSlots(other, terms, wanted, /*byPlaces=*/true, std::equal_to<>())) {
      recordCounterpart(*outcome.step, *other.step);
      return true;
    }
  CircuitSolver &solver = made ? *made : made.emplace(circuit);
  auto areEqual = [&](Circuit::Number a, Circuit::Number b) { return solver.holds(circuit.equal(a, b)); };
  solver.require(wellFormedCondition);
  std::vector<Wire> uncovered{outcome.guard, isWithinBounds(*outcome.step)};
  while (solver.solve(uncovered)) {
    bool byPlaces = !needsSorting;
    auto covers = [&](StepInstance &other) {
      return solver.holds(other.guard) && agreesOnLiveSlots(other, terms, wanted, byPlaces, areEqual);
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
Circuit::Wire SymmetryProof::counterpartConstraintOf(StepInstance outcome, const StateMap &map, ArrayRef<Wire> unknowns,
                                                     CircuitSolver &solver) {
  SaveAndRestore<CircuitSolver *> oracle(circuit.opaqueComparisonSolver, &solver);
  CircuitState state;
  for (Circuit::Number number : sourceState->state)
    state.push_back(circuit.constant(solver.valueOf(number)));
  TermCircuits source(circuit, slots, state, sourceState->memberOrder);
  MappedState mapped{map, unknowns, source};
  computeImageState(mapped);
  outcome.successorState.clear();
  CircuitState wanted = imageOf(stateAfter(outcome, source), mapped);
  SmallVector<Wire, 16> alternatives;
  for (StepInstance &other : candidateCounterparts(groups[currentGroup], mapped, /*ofAllStatements=*/true))
    alternatives.push_back(leadsTo(other, *mapped.image, wanted, /*byPlaces=*/false));
  return circuit.orOf(alternatives);
}

/// Returns the slots that the map changes or depends on. A step that uses none of them commutes with the map.
BitVector SymmetryProof::affectedSlots(const MappedState &mapped) const {
  BitVector concerned(slots.size());
  for (auto [slot, image] : enumerate(mapped.map.componentImages))
    concerned[slot] = image.targetSlot != slot || !image.imageOfValue.empty();
  for (auto [number, variable, target, sites] :
       enumerate(declaredData.variables, mapped.map.targetOfVariable, mapped.map.permutationsOfVariable)) {
    if (target != number)
      concerned.set(variable.beginSlot, variable.endSlot);
    for (const auto &[unknown, site] : sites) {
      if (mapped.guessWires[unknown] == 0)
        continue;
      if (!variable.sortedSets.empty() ||
          !site.renamedSlots.empty()) // A length or tag decides which slots are renamed, so count the whole variable.
        concerned.set(variable.beginSlot, variable.endSlot);
      for (unsigned slot : make_first_range(site.movedSlots))
        concerned.set(slot);
      for (const StepSymmetry::RenamingExemption &exemption : site.exemptions)
        concerned.set(exemption.conditionSlot);
    }
  }
  return concerned;
}

std::optional<SymmetryProof::GuessConstraint> SymmetryProof::refuteGuess(const StateMap &map, ArrayRef<Wire> guess,
                                                                         ArrayRef<Wire> unknowns) {
  makeSymbolicState(map);
  MappedState mapped{map, guess, *sourceState};
  computeImageState(mapped);
  SmallVector<Wire, 32> asGuessed;
  for (auto [value, unknown] : zip(guess, unknowns))
    asGuessed.push_back(circuit.equal(value, unknown));
  BitVector concerned = affectedSlots(mapped);
  auto isConcerned = [&](const StaticStep *step) {
    return step->access.reads.anyCommon(concerned) || step->access.writes.anyCommon(concerned);
  };
  counterpartsOfStep.assign(symmetryContext.steps.size(), {});
  for (size_t done = 0; done < groups.size(); ++done, currentGroup = (currentGroup + 1) % groups.size()) {
    const StepGroup &group = groups[currentGroup];
    if (none_of(group.steps, isConcerned)) {
      for (const StaticStep *step : group.steps)
        recordCounterpart(*step, *step);
      continue;
    }
    bool hasAll = false; // Try the steps of the same statement first, since one of them usually matches.
    std::vector<StepInstance> outcomes, others = candidateCounterparts(group, mapped, hasAll);
    addStepInstances(group, *sourceState, outcomes);
    if (others.empty() && !outcomes.empty())
      others = candidateCounterparts(group, mapped, hasAll = true);
    std::optional<CircuitSolver> solver;
    for (StepInstance &outcome : outcomes)
      while (!circuit.hasGivenUp() && !hasCounterpartInAllStates(outcome, others, mapped, solver)) {
        Wire demand = counterpartConstraintOf(outcome, map, unknowns, *solver);
        if (!CircuitSolver(circuit).solve({circuit.andOf(asGuessed), demand}))
          return GuessConstraint{group.statement, demand};
        if (std::exchange(hasAll, true))
          return GuessConstraint{group.statement, 0, /*mayBeSpurious=*/true};
        others = candidateCounterparts(group, mapped, hasAll);
      }
    if (circuit.hasGivenUp())
      break;
  }
  return std::nullopt;
}

bool SymmetryProof::provesSymmetry(const StateMap &map) {
  constexpr Wire Always = 1;
  makeSymbolicState(map);
  Wire staysWellFormed =
      wellFormedCondition == 1 ? 1 : isWellFormed(imageOf(sourceState->state, {map, Always, *sourceState}));
  if (staysWellFormed != wellFormedCondition &&
      CircuitSolver(circuit).solve({wellFormedCondition, Circuit::negated(staysWellFormed)}))
    return false;
  return !refuteGuess(map, Always, Always) && !circuit.hasGivenUp();
}

} // namespace tenon
