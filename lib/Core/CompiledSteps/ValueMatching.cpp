//===- ValueMatching.cpp - Which values and elements go with threads ------===//

#include "ValueMatching.h"

#include "tenon/Core/Program/Clean.h"

#include "llvm/ADT/STLExtras.h"

#include <array>
#include <numeric>
#include <set>

using namespace llvm;

namespace tenon {

ValueMatching::ValueMatching(const ProgramSystem &source, const StepSlots &numbers, ArrayRef<StaticStep> all,
                             SymmetryProof &prover, SlotFormulas &owner)
    : system(source), slots(numbers), steps(all), proof(prover), formulas(owner), variables(source.components.size()),
      uses(all.size()) {
  for (auto [id, variable] : enumerate(system.variables)) {
    variables[variable.component].push_back(id);
    newKind();
  }
  for (size_t number = 0; number < steps.size(); ++number)
    addStep(number);
}

ValueMatching::Kind ValueMatching::newKind() {
  written.grow(kindCount += 2);
  return kindCount - 2;
}

/// In the first row of a flat array, the index is just the column. That must not make columns and elements one kind.
static bool staysInFirstRow(Term access, ArrayRef<ProgramVariable> variables) {
  TermBounds bounds = boundsOf(access->operand(1), variables);
  return bounds.high && bounds.high->numerator < static_cast<int64_t>(access->operand(0)->sort().length / 2);
}

/// Counters and constant variables have no kind. What is computed from them counts as the constants that it can be.
void ValueMatching::addStep(size_t number) {
  const StaticStep &step = steps[number];
  firstInput.push_back(kindCount);
  for (size_t i = 0; i < step.step.inputs.size(); ++i)
    newKind();
  auto isCounter = [&](VariableId id) {
    return any_of(step.bounds, [&](const StaticStep::Bounds &bounds) { return bounds.variable == id; });
  };
  TermFormulas terms = proof.formulasOf(step);
  SmallDenseMap<Term, std::optional<Kind>, 32> found;
  auto join = [&](Kind kind, Term term) {
    if (term->sort().kind == SortKind::Bool)
      return;
    if (std::optional<Kind> other = found.lookup(term)) {
      written.join(kind, *other);
      if (term->sort().kind == SortKind::Array)
        written.join(kind + 1, *other + 1);
    } else if (term->sort().kind == SortKind::Int) {
      for (int64_t value : formulas.valuesOf(terms.of(term)))
        uses[number].push_back({kind, value});
    }
  };
  std::function<void(Term)> visit = [&](Term term) {
    if (isConstant(term) || !found.try_emplace(term).second)
      return;
    for_each(term->operands(), visit);
    TermOp op = term->op();
    if (op == TermOp::Variable && !isCounter(term->variable())) {
      VariableId id = term->variable();
      found[term] = id < FirstInput ? 2 * id : firstInput.back() + 2 * (id - FirstInput);
      return;
    }
    if (op == TermOp::Variable || (op != TermOp::Equal && op != TermOp::IfThenElse && op != TermOp::Select &&
                                   op != TermOp::Store && op != TermOp::Fill)) {
      if (any_of(term->operands(), [&](Term operand) { return found.lookup(operand).has_value(); }))
        found[term] = newKind();
      return;
    }
    Kind kind = *(found[term] = newKind());
    for (auto [position, operand] : enumerate(term->operands()))
      if (position != 1 || (op != TermOp::Select && op != TermOp::Store))
        join(kind, operand);
      else if (!found.lookup(operand) || !staysInFirstRow(term, system.variables))
        join(kind + 1, operand);
  };
  visit(step.step.guard);
  for (auto [variable, value] : step.step.updates)
    if (!isCounter(variable)) {
      visit(value);
      join(2 * variable, value);
    }
}

unsigned ValueMatching::kindOfValues(size_t step, unsigned slot) const {
  return written.findLeader(slot < slots.size() ? 2 * proof.variableOf(slot)
                                                : firstInput[step] + 2 * (slot - slots.size()));
}

std::vector<DataLink> ValueMatching::linksToConstants() const {
  BitVector isStored(kindCount);
  for (VariableId id = 0; id < system.variables.size(); ++id)
    isStored.set(written.findLeader(2 * id));
  auto statementOf = [&](size_t step) {
    return std::pair(transitionAt(system, steps[step].step.movers.front()).range.Start.getPointer(), steps[step].fails);
  };
  using Counts = std::map<KindAndValue, uint32_t>;
  std::vector<Counts> counts(steps.size());
  std::map<std::pair<const char *, bool>, Counts> common;
  for (size_t step = 0; step < steps.size(); ++step) {
    for (Use use : uses[step])
      if (Kind kind = written.findLeader(use.kind); isStored[kind])
        ++counts[step][{kind, use.value}];
    for (auto &[number, least] : common.try_emplace(statementOf(step), counts[step]).first->second)
      least = std::min(least, counts[step][number]);
  }
  std::vector<DataLink> links;
  for (uint32_t step = 0; step < steps.size(); ++step)
    for (auto [number, count] : counts[step])
      if (count > common[statementOf(step)][number])
        links.push_back({step, 0, number, number});
  return links;
}

/// Pairs the constants of each kind in two steps, if there are equally many. Fewer make a better guess.
void ValueMatching::learn(ArrayRef<Use> one, ArrayRef<Use> other, bool trustsOrder,
                          std::vector<std::tuple<size_t, Kind, int64_t, int64_t>> &votes) const {
  std::map<Kind, std::array<SmallVector<int64_t, 4>, 2>> lists;
  for (auto [side, list] : enumerate(std::array{one, other}))
    for (Use use : list)
      lists[kinds[use.kind]][side].push_back(use.value);
  for (const auto &[kind, sides] : lists) {
    if (sides[0].size() != sides[1].size() || sides[0] == sides[1])
      continue;
    auto sorted = sides;
    sort(sorted[0]);
    sort(sorted[1]);
    if (!trustsOrder && sorted[0] == sorted[1])
      continue;
    size_t different = llvm::unique(sorted[0]) - sorted[0].begin();
    for (auto [from, to] : zip(sides[0], sides[1]))
      if (from != to)
        votes.emplace_back(different, kind, from, to);
  }
}

void ValueMatching::findRenamings(const PlaceMatch &match) {
  std::vector<std::tuple<size_t, Kind, int64_t, int64_t>> votes;
  for (const auto &[sources, targets] : match.steps)
    for (auto [source, target] : zip(sources, targets))
      if (source != target)
        learn(uses[source], uses[target], match.numbers.empty(), votes);
  // Where the graph moves some number of a kind, it is trusted first for all of them.
  BitVector isMoved(kindCount);
  for (auto [number, image] : match.numbers)
    if (number.second != image.second)
      isMoved.set(kinds[number.first]);
  for (auto [number, image] : match.numbers)
    if (isMoved[kinds[number.first]])
      votes.emplace_back(0, kinds[number.first], number.second, image.second);
  sort(votes);
  renamings.clear();
  std::map<std::pair<Kind, int64_t>, int64_t> sources;
  for (auto [size, kind, from, to] : votes)
    if (!renamings[kind].contains(from) && sources.try_emplace({kind, to}, from).second)
      renamings[kind][from] = to;
  // A chain of renamings is closed to a cycle.
  for (auto [target, source] : sources) {
    auto [kind, last] = target;
    if (renamings[kind].contains(last))
      continue;
    int64_t first = source;
    while (sources.contains({kind, first}))
      first = sources.at({kind, first});
    renamings[kind][last] = first;
  }
}

int64_t ValueMatching::renamed(Kind kind, int64_t value) const {
  auto renaming = renamings.find(kinds[kind]);
  return renaming == renamings.end() || !renaming->second.contains(value) ? value : renaming->second.at(value);
}

/// What is no permutation of the domain is left for the proof to refuse.
std::vector<uint32_t> ValueMatching::tableOf(Kind kind, SmallDomain domain) const {
  constexpr uint64_t MaxTable = 1024; // Each element of an array has one for each symmetry.
  std::vector<uint32_t> table;
  if (!renamings.contains(kinds[kind]) || domain.size() > MaxTable)
    return table;
  bool renames = false;
  for (int64_t value = domain.low; value <= domain.high; ++value) {
    table.push_back(renamed(kind, value) - domain.low);
    renames |= renamed(kind, value) != value;
  }
  return renames ? table : std::vector<uint32_t>();
}

/// The value of a variable that has the same one at all locations.
std::optional<int64_t> ValueMatching::constantOf(VariableId variable) const {
  uint32_t component = system.variables[variable].component;
  const Program &program = system.components[component];
  for (const ProgramTransition &transition : program.transitions)
    if (any_of(transition.action.stores, [&](const ProgramAction::Store &store) { return store.variable == variable; }))
      return std::nullopt;
  for (const StaticStep::Bounds &bounds : slots.boundsAt(component, program.initial))
    if (bounds.variable == variable && bounds.values.size() == 1)
      return bounds.values.low;
  return std::nullopt;
}

std::optional<std::vector<StepSymmetry::Image>> ValueMatching::extend(const PlaceMatch &match) {
  std::vector<VariableId> targets(system.variables.size());
  kinds = written;
  for (auto [own, image] : zip_first(variables, match.images)) {
    if (image.slot >= variables.size() || own.size() != variables[image.slot].size())
      return std::nullopt;
    for (auto [id, target] : zip(own, variables[image.slot])) {
      if (system.variables[id].sort != system.variables[target].sort)
        return std::nullopt;
      targets[id] = target;
      kinds.join(2 * id, 2 * target);
      kinds.join(2 * id + 1, 2 * target + 1);
    }
  }
  kinds.compress();
  findRenamings(match);
  std::vector<StepSymmetry::Image> images = match.images;
  for (auto [id, target] : enumerate(targets)) {
    SmallDomain domain = proof.domains[slots.slotOf(id)];
    std::vector<uint32_t> table = tableOf(2 * id, domain);
    std::optional<int64_t> from = id == target ? std::nullopt : constantOf(id), to = from ? constantOf(target) : from;
    if (to && from != to && domain.contains(DynamicAPInt(*to))) {
      table.resize(domain.size());
      std::iota(table.begin(), table.end(), 0);
      std::swap(table[*from - domain.low], table[*to - domain.low]);
    }
    int64_t length = slots.slotOf(id + 1) - slots.slotOf(id);
    for (int64_t element = 0; element < length; ++element) {
      int64_t there = renamed(2 * id + 1, element);
      if (there < 0 || there >= length)
        return std::nullopt;
      images.push_back({static_cast<unsigned>(slots.slotOf(target) + there), table});
    }
  }
  return images;
}

std::vector<StepSymmetry::Image> ValueMatching::inputsOf(size_t step) const {
  std::vector<StepSymmetry::Image> images;
  for (auto [number, input] : enumerate(steps[step].step.inputs)) {
    std::optional<SmallDomain> domain = smallDomainOf(input.type());
    images.push_back({0, domain ? tableOf(firstInput[step] + 2 * number, *domain) : std::vector<uint32_t>()});
  }
  return images;
}

} // namespace tenon
