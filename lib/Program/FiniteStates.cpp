//===- FiniteStates.cpp - States of a finite system -----------------------===//

#include "tenon/Program/FiniteStates.h"

#include "StepParts.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/MathExtras.h"

using namespace llvm;

namespace tenon {

FiniteStates::FiniteStates(const ProgramSystem &source)
    : system(source), layout(source.variables), terms(layout), watched(static_cast<unsigned>(source.variables.size())) {
  for (const ProgramVariable &variable : system.variables)
    domains.push_back(*domainOf(variable));
  for (const Program &component : system.components)
    live.push_back(liveVariables(component, system.variables.size()));
  layOut();
  findLeaders();
  if (!system.monitor)
    return;
  for (const ProgramTransition &transition : system.monitor->program.transitions)
    for (VariableId id : transition.action.variablesRead())
      watched.set(id);
}

//===----------------------------------------------------------------------===//
// States
//===----------------------------------------------------------------------===//

std::optional<SmallDomain> FiniteStates::domainOf(const ProgramVariable &variable) {
  if (std::optional<SmallDomain> small = smallDomainOf(variable))
    return small;
  if ((variable.sort.kind == SortKind::Array ? variable.sort.element : variable.sort.kind) != SortKind::Int)
    return std::nullopt;
  SmallDomain word{INT32_MIN, INT32_MAX};
  if (!variable.low)
    return word;
  if (!word.contains(*variable.low) || !word.contains(*variable.high))
    return std::nullopt;
  return SmallDomain{static_cast<int64_t>(variable.low->numerator), static_cast<int64_t>(variable.high->numerator)};
}

bool FiniteStates::canEnumerate(const ProgramSystem &system) {
  return all_of(system.variables, [](const ProgramVariable &variable) {
    return domainOf(variable) && (!variable.initial || variablesOf(variable.initial).empty());
  });
}

const Program &FiniteStates::program(uint32_t component) const {
  return component < system.components.size() ? system.components[component] : system.monitor->program;
}

void FiniteStates::layOut() {
  uint32_t used = 0, locationCount = 0;
  auto fieldFor = [&](SmallDomain domain) {
    uint32_t bits = std::max(1U, Log2_64_Ceil(domain.size()));
    if (used + bits > 64) {
      ++width;
      used = 0;
    }
    used += bits;
    return Field{static_cast<uint32_t>(width - 1), used - bits, maskTrailingOnes<uint64_t>(bits), domain.low};
  };
  from = initialPlace(system);
  for (uint32_t component = 0; component < from.size(); ++component) {
    auto count = static_cast<uint32_t>(program(component).locations.size());
    locations.push_back(fieldFor({-1, int64_t(count) - 1})); // ERROR is -1.
    firstLocation.push_back(std::exchange(locationCount, locationCount + count + 1));
  }
  for (VariableId id = 0; id < system.variables.size(); ++id)
    for (size_t i = 0; i < layout.size(id); ++i)
      numbers.push_back(fieldFor(domains[id]));
  before.resize(numbers.size());
  after.resize(width);
}

Place FiniteStates::place(uint32_t state) const {
  Place place(locations.size());
  for (size_t i = 0; i < locations.size(); ++i)
    place[i] = static_cast<Location>(locations[i].get(&packed[state * width]));
  return place;
}

std::vector<int64_t> FiniteStates::row(uint32_t state) const {
  std::vector<int64_t> row(numbers.size());
  for (size_t i = 0; i < numbers.size(); ++i)
    row[i] = numbers[i].get(&packed[state * width]);
  return row;
}

bool FiniteStates::isLive(const Place &place, VariableId variable) const {
  if (watched[variable])
    return true;
  uint32_t owner = system.variables[variable].component;
  return place[owner] != ErrorLocation && live[owner][place[owner]][variable];
}

/// Puts the state in `from` and `before` into `after`.
void FiniteStates::pack() {
  for (auto [field, location] : zip(locations, from))
    field.set(after.data(), static_cast<int32_t>(location));
  for (auto [field, number] : zip(numbers, before))
    field.set(after.data(), number);
}

/// The number of the state in `after`.
uint32_t FiniteStates::intern() {
  if (2 * size() >= slots.size()) {
    std::vector<uint64_t> old(std::max<size_t>(64, 2 * slots.size()));
    old.swap(slots);
    for (uint64_t slot : old) {
      if (slot == 0)
        continue;
      size_t at = slot >> 32;
      while (slots[at &= slots.size() - 1] != 0)
        ++at;
      slots[at] = slot;
    }
  }
  constexpr uint64_t GoldenRatio = 0x9E3779B97F4A7C15;
  uint64_t hash = 0;
  for (uint64_t word : after) {
    hash = (hash ^ word) * GoldenRatio;
    hash ^= hash >> 32;
  }
  hash = hash * GoldenRatio >> 32;
  size_t at = hash;
  for (; slots[at &= slots.size() - 1] != 0; ++at) {
    uint32_t state = static_cast<uint32_t>(slots[at]) - 1;
    if (slots[at] >> 32 == hash && std::equal(after.begin(), after.end(), &packed[state * width]))
      return state;
  }
  append_range(packed, after);
  slots[at] = hash << 32 | ++stateCount;
  return stateCount - 1;
}

void FiniteStates::store(VariableId variable, size_t element, const Rational &value) {
  if (domains[variable].contains(value))
    numbers[layout.offset(variable) + element].set(after.data(), static_cast<int64_t>(value.numerator));
  else
    overflowed = true;
}

void FiniteStates::assign(VariableId variable, Term value) {
  if (value->sort().kind != SortKind::Array)
    return store(variable, 0, terms.scalar(value, before));
  // Most assignments to an array change a few elements, for which the others need not be computed.
  if (value->op() == TermOp::Variable && value->variable() == variable)
    return;
  if (value->op() == TermOp::IfThenElse)
    return assign(variable, value->operand(terms.holds(value->operand(0), before) ? 1 : 2));
  if (value->op() == TermOp::Store) {
    assign(variable, value->operand(0));
    DynamicAPInt index = terms.scalar(value->operand(1), before).numerator;
    if (index >= 0 && index < static_cast<int64_t>(layout.size(variable)))
      store(variable, static_cast<size_t>(static_cast<int64_t>(index)), terms.scalar(value->operand(2), before));
    return;
  }
  DataValue array = terms.evaluate(value, before);
  for (auto [i, element] : enumerate(array.elements))
    store(variable, i, element);
}

//===----------------------------------------------------------------------===//
// Initial states
//===----------------------------------------------------------------------===//

std::vector<std::pair<size_t, VariableId>> FiniteStates::openNumbers() const {
  Place place = initialPlace(system);
  std::vector<std::pair<size_t, VariableId>> open;
  for (VariableId id = 0; id < system.variables.size(); ++id)
    if (!system.variables[id].initial && isLive(place, id))
      for (size_t i = 0; i < layout.size(id); ++i)
        open.emplace_back(layout.offset(id) + i, id);
  return open;
}

uint64_t FiniteStates::initialCount() const {
  uint64_t count = 1;
  for (auto [position, id] : openNumbers())
    count = SaturatingMultiply(count, domains[id].size());
  return count;
}

/// Makes the initial state in `after` whose arbitrary numbers are those in `before`.
void FiniteStates::initialize() {
  from = initialPlace(system);
  pack();
  for (VariableId id = 0; id < system.variables.size(); ++id)
    if (Term initial = system.variables[id].initial; initial && isLive(from, id)) {
      DataValue value = terms.evaluate(initial, before);
      for (auto [i, element] : enumerate(value.elements))
        store(id, i, element);
    }
}

void FiniteStates::initialStates(function_ref<bool(uint32_t)> visitState) {
  std::vector<std::pair<size_t, VariableId>> open = openNumbers();
  std::vector<int64_t> row;
  for (VariableId id = 0; id < system.variables.size(); ++id)
    row.insert(row.end(), layout.size(id), domains[id].low);
  for (bool more = true; more;) {
    before = row;
    initialize();
    if (!visitState(intern()))
      return;
    more = false;
    for (auto [position, id] : reverse(open)) { // Counts up.
      if (row[position] < domains[id].high) {
        ++row[position];
        more = true;
        break;
      }
      row[position] = domains[id].low;
    }
  }
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

void FiniteStates::findLeaders() {
  for (uint32_t component = 0; component < system.components.size(); ++component)
    for (const ProgramTransition &transition : program(component).transitions) {
      if (transition.action.kind == ActionKind::Write || transition.action.label == LabelTable::Tau ||
          leadsSteps(system, component, transition.action))
        continue;
      std::vector<Partner> &ofLabel = partners[transition.action.label];
      if (ofLabel.empty() || ofLabel.back().component != component)
        ofLabel.push_back({component, BitVector(static_cast<unsigned>(program(component).locations.size()))});
      ofLabel.back().isReady.set(transition.from);
    }
  bool isEverUrgent = false;
  for (Location at = 0; system.monitor && at < system.monitor->program.locations.size(); ++at)
    isEverUrgent |= monitorWaits(system, at) != system.terms->boolean(true);
  for (uint32_t component = 0; component < locations.size(); ++component) {
    leaders.emplace_back(program(component).locations.size());
    for (const ProgramTransition &transition : program(component).transitions) {
      if (!leadsSteps(system, component, transition.action))
        continue;
      LabelId label = transition.action.label;
      bool isWatched =
          system.monitor && (isEverUrgent || binary_search(system.monitor->program.events, system.visible(label)) ||
                             binary_search(system.monitor->program.channels, system.visible(label)));
      leaders.back()[transition.from].push_back(
          {&transition, partners[label], isWatched, static_cast<uint32_t>(moves.size())});
      moves.emplace_back();
    }
  }
}

FiniteStates::Move FiniteStates::compile(const SystemStep &step) const {
  Move move;
  move.guard = step.guard;
  if (!step.inputs.empty() && mentionsInputs(step.guard)) {
    SmallVector<Term, 4> parts(step.guard->op() == TermOp::And ? step.guard->operands() : ArrayRef<Term>());
    erase_if(parts, mentionsInputs);
    move.filter = std::exchange(move.guard, system.terms->andOf(parts));
  }
  if (move.guard == system.terms->boolean(true))
    move.guard = nullptr;
  move.inputs = step.inputs;
  move.inputCount = countValues(step.inputs);
  move.message = step.message;
  move.delivery = step.delivery;
  append_range(move.movers, make_first_range(step.movers));
  move.updates.assign(step.updates.begin(), step.updates.end());
  for (uint32_t component = 0; component < from.size(); ++component)
    if (step.target[component] != from[component])
      move.targets.emplace_back(component, step.target[component]);
  for (VariableId id = 0; id < system.variables.size(); ++id) {
    auto isOwn = [id](const SystemStep::Update &update) { return update.variable == id; };
    if (isLive(step.target, id) || (!isLive(from, id) && none_of(step.updates, isOwn)))
      continue;
    for (const Field &field : ArrayRef(numbers).slice(layout.offset(id), layout.size(id))) {
      if (move.cleared.empty() || move.cleared.back().word != field.word)
        move.cleared.push_back({field.word, 0, 0, 0});
      move.cleared.back().mask |= field.mask << field.shift;
    }
  }
  return move;
}

ArrayRef<FiniteStates::Move> FiniteStates::movesOf(uint32_t component, const Leader &leader) {
  uint32_t node = leader.root;
  auto descend = [&](size_t other) {
    uint32_t location = firstLocation[other] + from[other] + 1;
    auto [child, isNew] = children.try_emplace(uint64_t(node) << 32 | location, static_cast<uint32_t>(moves.size()));
    if (isNew)
      moves.emplace_back();
    node = child->second;
  };
  for (const Partner &partner : leader.partners)
    if (partner.isReady[from[partner.component]])
      descend(partner.component);
  if (leader.isWatched)
    descend(from.size() - 1);
  std::optional<std::vector<Move>> &known = moves[node];
  if (!known) {
    known.emplace();
    for (const SystemStep &step : stepsLedBy(system, from, component, *leader.transition))
      known->push_back(compile(step));
  }
  return *known;
}

/// Takes the state in `after`, which is also in `before`, along the move.
void FiniteStates::arrive(const Move &move) {
  for (const SystemStep::Update &update : move.updates)
    assign(update.variable, update.value);
  for (const Field &field : move.cleared)
    field.set(after.data(), 0);
  for (auto [component, location] : move.targets)
    locations[component].set(after.data(), static_cast<int32_t>(location));
}

/// `successor` comes with the state that the move starts from.
bool FiniteStates::take(const Move &move, Successor successor, uint64_t &maxSteps, Visitor visit) {
  if (move.inputCount > maxSteps || move.inputCount == UINT64_MAX)
    return false;
  maxSteps -= move.inputCount;
  auto takeWith = [&, start = successor.state](ArrayRef<DataValue> inputs) {
    successor.inputs = terms.inputs = inputs;
    if (move.filter && !terms.holds(move.filter, before))
      return;
    std::copy_n(&packed[start * width], width, after.begin());
    arrive(move);
    successor.state = intern();
    visit(successor);
  };
  if (move.inputs.empty())
    takeWith({});
  else
    forEachValue(move.inputs, takeWith);
  return true;
}

bool FiniteStates::successors(uint32_t state, uint64_t &maxSteps, Visitor visit) {
  for (size_t i = 0; i < locations.size(); ++i)
    from[i] = static_cast<Location>(locations[i].get(&packed[state * width]));
  for (size_t i = 0; i < numbers.size(); ++i)
    before[i] = numbers[i].get(&packed[state * width]);
  auto count = static_cast<uint32_t>(system.components.size());
  if (is_contained(ArrayRef<Location>(from).take_front(count), ErrorLocation))
    return true;
  uint32_t position = 0;
  for (uint32_t component = 0; component < from.size() && from[component] != ErrorLocation; ++component)
    for (const Leader &leader : leaders[component][from[component]])
      for (const Move &move : movesOf(component, leader)) {
        if (terms.holds(move.guard, before) &&
            !take(move, {leader.transition->action, position, {}, move.message, move.delivery, state}, maxSteps, visit))
          return false;
        ++position;
      }
  return true;
}

//===----------------------------------------------------------------------===//
// States that are not stored
//===----------------------------------------------------------------------===//

bool FiniteStates::unpack(Loose &state) {
  state.place.resize(locations.size());
  state.row.resize(numbers.size());
  for (auto [field, location] : zip(locations, state.place))
    location = static_cast<Location>(field.get(after.data()));
  for (auto [field, number] : zip(numbers, state.row))
    number = field.get(after.data());
  return !std::exchange(overflowed, false);
}

bool FiniteStates::start(function_ref<int64_t(SmallDomain)> choose, Loose &state) {
  for (auto [field, number] : zip(numbers, before))
    number = field.low;
  for (auto [position, id] : openNumbers())
    before[position] = choose(domains[id]);
  initialize();
  return unpack(state);
}

uint32_t FiniteStates::offers(const Loose &state, std::vector<Offer> &list) {
  from = state.place;
  before = state.row;
  list.clear();
  auto fails = [&](auto target) { return target.first < system.components.size() && target.second == ErrorLocation; };
  uint32_t position = 0;
  for (uint32_t component = 0; component < from.size() && from[component] != ErrorLocation; ++component)
    for (const Leader &leader : leaders[component][from[component]])
      for (auto [variant, move] : enumerate(movesOf(component, leader))) {
        if (move.inputCount != 0 && terms.holds(move.guard, before))
          list.push_back({&leader.transition->action, uint64_t(leader.root) << 32 | variant, position, move.inputs,
                          move.movers, move.filter != nullptr, any_of(move.targets, fails), &move});
        ++position;
      }
  return position;
}

bool FiniteStates::admits(const Offer &offer, ArrayRef<DataValue> inputs) {
  terms.inputs = inputs;
  return terms.holds(offer.move->filter, before);
}

bool FiniteStates::follow(const Offer &offer, ArrayRef<DataValue> inputs, Loose &state) {
  terms.inputs = inputs;
  pack();
  arrive(*offer.move);
  return unpack(state);
}

} // namespace tenon
