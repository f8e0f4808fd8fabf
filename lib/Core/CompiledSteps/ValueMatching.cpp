//===- ValueMatching.cpp - Guessing how a symmetry renames values ---------===//

#include "ValueMatching.h"

#include "StepCases.h"

#include "tenon/Core/Program/Clean.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Sequence.h"

#include <array>
#include <set>

using namespace llvm;

namespace tenon {

ValueMatching::ValueMatching(const SymmetryContext &given) : subject(given), uses(given.steps.size()) {
  for (size_t id = 0; id < system.variables.size(); ++id)
    newKind();
  for (size_t number = 0; number < steps.size(); ++number)
    addStep(number);
}

ValueMatching::Kind ValueMatching::newKind() {
  stepKinds.grow(kindCount += 2);
  return kindCount - 2;
}

/// Returns true if the index stays in the first half of the array. In the first row of a flattened matrix, the index
/// equals the column number, and this must not unify the types of column numbers and of flat indices.
static bool staysInFirstRow(Term access, ArrayRef<ProgramVariable> variables) {
  TermBounds bounds = boundsOf(access->operand(1), variables);
  return bounds.high && bounds.high->numerator < static_cast<int64_t>(access->operand(0)->sort().length / 2);
}

/// Unifies the inferred types in a step's terms, and records its constants. Loop counters and constant variables get no
/// type. Instead, each value that a term over them can take is recorded as a constant.
void ValueMatching::addStep(size_t number) {
  const StaticStep &step = steps[number];
  firstInput.push_back(kindCount);
  for (size_t i = 0; i < step.step.inputs.size(); ++i)
    newKind();
  auto isCounter = [&](VariableId id) {
    return any_of(step.bounds, [&](const StaticStep::Bounds &bounds) { return bounds.variable == id; });
  };
  StepCases cases(slots, subject.places.domains, step);
  SmallDenseMap<Term, std::optional<Kind>, 32> found;
  auto join = [&](Kind kind, Term term) {
    if (term->sort().kind == SortKind::Bool)
      return;
    if (std::optional<Kind> other = found.lookup(term)) {
      stepKinds.join(kind, *other);
      if (term->sort().kind == SortKind::Array)
        stepKinds.join(kind + 1, *other + 1);
    } else if (term->sort().kind == SortKind::Int) {
      for (int64_t value : cases.valuesOf(term))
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
  return stepKinds.findLeader(slot < slots.size() ? 2 * subject.places.variableOf(slot)
                                                  : firstInput[step] + 2 * (slot - slots.size()));
}

std::vector<DataLink> ValueMatching::linksToConstants() const {
  BitVector isStored(kindCount);
  for (VariableId id = 0; id < system.variables.size(); ++id)
    isStored.set(stepKinds.findLeader(2 * id));
  auto statementOf = [&](size_t step) {
    return std::pair(transitionAt(system, steps[step].step.movers.front()).range.Start.getPointer(), steps[step].fails);
  };
  using Counts = std::map<KindAndValue, uint32_t>;
  std::vector<Counts> counts(steps.size());
  std::map<std::pair<const char *, bool>, Counts> common;
  for (size_t step = 0; step < steps.size(); ++step) {
    for (Use use : uses[step])
      if (Kind kind = stepKinds.findLeader(use.kind); isStored[kind])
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

/// Pairs up the constants of each inferred type in two corresponding steps, if both have equally many, and adds each pair
/// to `votes` as a proposed renaming. A proposal from a step with fewer distinct constants has higher priority.
void ValueMatching::pairConstants(ArrayRef<Use> one, ArrayRef<Use> other, bool trustsOrder,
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
        pairConstants(uses[source], uses[target], match.numbers.empty(), votes);
  // If the graph matching moves any value of a type, give the highest priority to all its images for that type.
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
  // Close each chain of renamings to a cycle, to get a permutation: 0 -> 1 -> 2 also gets 2 -> 0.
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

/// Adds the permutations that rename a variable's values and move its elements. Returns false if a renaming leaves the
/// domain of the values or indices. A variable with too many values is not renamed, and the proof decides if that works.
bool ValueMatching::addSites(VariableId column, std::vector<StateMap::Site> &sites) {
  unsigned first = slots.slotOf(column), end = slots.slotOf(column + 1);
  auto within = [&](Kind kind, SmallDomain domain) -> std::optional<ValueRenaming> {
    ValueRenaming values;
    for (auto [from, to] : renamings[kinds[kind]])
      if (from != to && domain.contains(DynamicAPInt(from))) {
        if (!domain.contains(DynamicAPInt(to)))
          return std::nullopt;
        values[from] = to;
      }
    return values;
  };
  SmallDomain domain = subject.places.domains[first];
  std::optional<ValueRenaming> values = domain.size() > SymmetryContext::MaxRenamedValues ? ValueRenaming()
                                                                                          : within(2 * column, domain),
                               indices = within(2 * column + 1, {0, int64_t(end - first) - 1});
  if (!values || !indices)
    return false;
  if (!values->empty()) { // Rename before any elements move, because exemptions refer to the slots' original positions.
    SiteChange change{std::move(*values)};
    append_range(change.renamed, seq(first, end));
    sites.insert(sites.begin(), {0, std::move(change)});
  }
  if (!indices->empty()) {
    SiteChange change;
    for (auto [from, to] : *indices)
      change.movedSlots.emplace_back(first + from, first + to);
    sites.push_back({0, std::move(change)});
  }
  return true;
}

std::optional<StateMap> ValueMatching::extend(const PlaceMatch &match) {
  std::optional<StateMap> map = subject.mapFor(match.images);
  if (!map)
    return std::nullopt;
  ArrayRef<DeclaredSlots> variables = subject.data.variables;
  auto columnsOf = [](const DeclaredSlots &variable) {
    return seq<VariableId>(variable.first, variable.first + variable.type.columns().size());
  };
  kinds = stepKinds;
  for (auto [variable, target] : zip(variables, map->targets))
    for (auto [column, other] : zip(columnsOf(variable), columnsOf(variables[target]))) {
      kinds.join(2 * column, 2 * other);
      kinds.join(2 * column + 1, 2 * other + 1);
    }
  kinds.compress();
  findRenamings(match);
  for (auto [variable, sites] : zip(variables, map->sites)) {
    if (subject.data.slots[variable.begin].fixedValue)
      continue;
    for (VariableId column : columnsOf(variable))
      if (!addSites(column, sites) || (!sites.empty() && !variable.sets.empty()))
        return std::nullopt;
  }
  return map;
}

} // namespace tenon
