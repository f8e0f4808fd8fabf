//===- ValueMatching.cpp - Guessing how a symmetry renames values ---------===//

#include "ValueMatching.h"

#include "StepCases.h"

#include "tenon/Core/Program/Clean.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Sequence.h"

#include <array>
#include <set>

using namespace llvm;

namespace tenon {

ValueMatching::ValueMatching(const SymmetryContext &given)
    : symmetryContext(given), constantsOfStep(given.steps.size()) {
  for (size_t id = 0; id < system.variables.size(); ++id)
    newInferredType();
  for (size_t number = 0; number < steps.size(); ++number)
    inferTypesOfStep(number);
}

ValueMatching::InferredType ValueMatching::newInferredType() {
  typeClassesOfSteps.grow(inferredTypeCount += 2);
  return inferredTypeCount - 2;
}

/// Returns true if the index stays in the first half of the array. In the first row of a flattened matrix, the index
/// equals the column number, and this must not unify the types of column numbers and of flat indices.
static bool staysInFirstRow(Term access, ArrayRef<ProgramVariable> variables) {
  TermBounds bounds = boundsOf(access->operand(1), variables);
  return bounds.high && bounds.high->numerator < static_cast<int64_t>(access->operand(0)->sort().length / 2);
}

/// Unifies the inferred types in a step's terms, and records its constants. Loop counters and constant variables get no
/// type. Instead, each value that a term over them can take is recorded as a constant.
void ValueMatching::inferTypesOfStep(size_t number) {
  const StaticStep &step = steps[number];
  firstInputTypeOfStep.push_back(inferredTypeCount);
  for (size_t i = 0; i < step.step.inputs.size(); ++i)
    newInferredType();
  auto isCounter = [&](VariableId id) {
    return any_of(step.variableBounds, [&](const StaticStep::Bounds &bounds) { return bounds.variable == id; });
  };
  StepCases cases(slots, symmetryContext.placeProof.slotDomains, step);
  SmallDenseMap<Term, std::optional<InferredType>, 32> found;
  auto join = [&](InferredType kind, Term term) {
    if (term->sort().kind == SortKind::Bool)
      return;
    if (std::optional<InferredType> other = found.lookup(term)) {
      typeClassesOfSteps.join(kind, *other);
      if (term->sort().kind == SortKind::Array)
        typeClassesOfSteps.join(kind + 1, *other + 1);
    } else if (term->sort().kind == SortKind::Int) {
      for (int64_t value : cases.valuesOf(term))
        constantsOfStep[number].push_back({kind, value});
    }
  };
  std::function<void(Term)> visit = [&](Term term) {
    if (isConstant(term) || !found.try_emplace(term).second)
      return;
    for_each(term->operands(), visit);
    TermOp op = term->op();
    if (op == TermOp::Variable && !isCounter(term->variable())) {
      VariableId id = term->variable();
      found[term] = id < FirstInput ? 2 * id : firstInputTypeOfStep.back() + 2 * (id - FirstInput);
      return;
    }
    if (op == TermOp::Variable || (op != TermOp::Equal && op != TermOp::IfThenElse && op != TermOp::Select &&
                                   op != TermOp::Store && op != TermOp::Fill)) {
      if (any_of(term->operands(), [&](Term operand) { return found.lookup(operand).has_value(); }))
        found[term] = newInferredType();
      return;
    }
    InferredType kind = *(found[term] = newInferredType());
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

unsigned ValueMatching::inferredValueType(size_t step, unsigned slot) const {
  return typeClassesOfSteps.findLeader(slot < slots.size() ? 2 * symmetryContext.placeProof.variableOf(slot)
                                                           : firstInputTypeOfStep[step] + 2 * (slot - slots.size()));
}

std::vector<StepValueLink> ValueMatching::linksToConstants() const {
  BitVector isStored(inferredTypeCount);
  for (VariableId id = 0; id < system.variables.size(); ++id)
    isStored.set(typeClassesOfSteps.findLeader(2 * id));
  auto statementOf = [&](size_t step) {
    return std::pair(transitionAt(system, steps[step].step.movers.front()).range.Start.getPointer(),
                     steps[step].leadsToError);
  };
  using Counts = std::map<InferredTypeAndValue, uint32_t>;
  std::vector<Counts> counts(steps.size());
  std::map<std::pair<const char *, bool>, Counts> common;
  for (size_t step = 0; step < steps.size(); ++step) {
    for (TypedConstant use : constantsOfStep[step])
      if (InferredType kind = typeClassesOfSteps.findLeader(use.inferredType); isStored[kind])
        ++counts[step][{kind, use.value}];
    for (auto &[number, least] : common.try_emplace(statementOf(step), counts[step]).first->second)
      least = std::min(least, counts[step][number]);
  }
  std::vector<StepValueLink> links;
  for (uint32_t step = 0; step < steps.size(); ++step)
    for (auto [number, count] : counts[step])
      if (count > common[statementOf(step)][number])
        links.push_back({step, 0, number, number});
  return links;
}

/// Pairs up the constants of each inferred type in two corresponding steps, if both have equally many, and adds each
/// pair to `votes` as a proposed renaming. A proposal from a step with fewer distinct constants has higher priority.
void ValueMatching::pairConstants(ArrayRef<TypedConstant> one, ArrayRef<TypedConstant> other, bool trustsOrder,
                                  std::vector<std::tuple<size_t, InferredType, int64_t, int64_t>> &votes) const {
  std::map<InferredType, std::array<SmallVector<int64_t, 4>, 2>> lists;
  for (auto [side, list] : enumerate(std::array{one, other}))
    for (TypedConstant use : list)
      lists[typeClassesOfMatch[use.inferredType]][side].push_back(use.value);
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
  std::vector<std::tuple<size_t, InferredType, int64_t, int64_t>> votes;
  for (const auto &[sources, targets] : match.matchedStepLists)
    for (auto [source, target] : zip(sources, targets))
      if (source != target)
        pairConstants(constantsOfStep[source], constantsOfStep[target], match.valueImages.empty(), votes);
  // If the graph matching moves any value of a type, give the highest priority to all its images for that type.
  BitVector isMoved(inferredTypeCount);
  for (auto [number, image] : match.valueImages)
    if (number.second != image.second)
      isMoved.set(typeClassesOfMatch[number.first]);
  for (auto [number, image] : match.valueImages)
    if (isMoved[typeClassesOfMatch[number.first]])
      votes.emplace_back(0, typeClassesOfMatch[number.first], number.second, image.second);
  sort(votes);
  renamingOfType.clear();
  std::map<std::pair<InferredType, int64_t>, int64_t> sources;
  for (auto [size, kind, from, to] : votes)
    if (!renamingOfType[kind].contains(from) && sources.try_emplace({kind, to}, from).second)
      renamingOfType[kind][from] = to;
  // Close each chain of renamings to a cycle, to get a permutation: 0 -> 1 -> 2 also gets 2 -> 0.
  for (auto [target, source] : sources) {
    auto [kind, last] = target;
    if (renamingOfType[kind].contains(last))
      continue;
    int64_t first = source;
    while (sources.contains({kind, first}))
      first = sources.at({kind, first});
    renamingOfType[kind][last] = first;
  }
}

/// Adds the permutations that rename a variable's values and move its elements. Returns false if a renaming leaves the
/// domain of the values or indices. A variable with too many values is not renamed, and the proof decides if that
/// works.
bool ValueMatching::addPermutations(VariableId column, std::vector<StateMap::GuardedPermutation> &sites) {
  unsigned first = slots.slotOf(column), end = slots.slotOf(column + 1);
  auto within = [&](InferredType kind, SmallDomain domain) -> std::optional<ValueRenaming> {
    ValueRenaming values;
    for (auto [from, to] : renamingOfType[typeClassesOfMatch[kind]])
      if (from != to && domain.contains(DynamicAPInt(from))) {
        if (!domain.contains(DynamicAPInt(to)))
          return std::nullopt;
        values[from] = to;
      }
    return values;
  };
  SmallDomain domain = symmetryContext.placeProof.slotDomains[first];
  std::optional<ValueRenaming> values = domain.size() > tuning::MaxSymmetryRenamedValues ? ValueRenaming()
                                                                                         : within(2 * column, domain),
                               indices = within(2 * column + 1, {0, int64_t(end - first) - 1});
  if (!values || !indices)
    return false;
  if (!values->empty()) { // Rename before any elements move, because exemptions refer to the slots' original positions.
    SlotPermutation change{std::move(*values)};
    append_range(change.renamedSlots, seq(first, end));
    sites.insert(sites.begin(), {0, std::move(change)});
  }
  if (!indices->empty()) {
    SlotPermutation change;
    for (auto [from, to] : *indices)
      change.movedSlots.emplace_back(first + from, first + to);
    sites.push_back({0, std::move(change)});
  }
  return true;
}

std::optional<StateMap> ValueMatching::guessStateMap(const PlaceMatch &match) {
  std::optional<StateMap> map = symmetryContext.stateMapFor(match.componentImages);
  if (!map)
    return std::nullopt;
  ArrayRef<DeclaredSlots> variables = symmetryContext.declaredData.variables;
  auto columnsOf = [](const DeclaredSlots &variable) {
    return seq<VariableId>(variable.firstVariable, variable.firstVariable + variable.type.columns().size());
  };
  typeClassesOfMatch = typeClassesOfSteps;
  for (auto [variable, target] : zip(variables, map->targetOfVariable))
    for (auto [column, other] : zip(columnsOf(variable), columnsOf(variables[target]))) {
      typeClassesOfMatch.join(2 * column, 2 * other);
      typeClassesOfMatch.join(2 * column + 1, 2 * other + 1);
    }
  typeClassesOfMatch.compress();
  findRenamings(match);
  for (auto [variable, sites] : zip(variables, map->permutationsOfVariable)) {
    if (symmetryContext.declaredData.slots[variable.beginSlot].fixedValue)
      continue;
    for (VariableId column : columnsOf(variable))
      if (!addPermutations(column, sites) || (!sites.empty() && !variable.sortedSets.empty()))
        return std::nullopt;
  }
  return map;
}

} // namespace tenon
