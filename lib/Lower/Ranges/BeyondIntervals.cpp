//===- BeyondIntervals.cpp - What cannot happen beyond a bound ------------===//

#include "BeyondIntervals.h"

#include "tenon/Core/CompiledSteps/ListRoom.h"
#include "tenon/Core/Program/ArrayTerms.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Lower/Finite/LivenessSteps.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/Sequence.h"

#include <deque>

using namespace llvm;

namespace tenon {

/// The interval of one cell. INT64_MIN and INT64_MAX mean unbounded.
struct CellValues {
  int64_t low = INT64_MIN, high = INT64_MAX;
  bool isForgotten = false; ///< True if the bounded search has dropped the value as dead, so a store is no change.
  uint8_t growths = 0;

  static CellValues between(const std::optional<Rational> &low, const std::optional<Rational> &high) {
    auto isSmall = [](const std::optional<Rational> &limit) {
      return limit && limit->denominator == 1 && limit->numerator > INT64_MIN && limit->numerator < INT64_MAX;
    };
    return {isSmall(low) ? int64_t(low->numerator) : INT64_MIN, isSmall(high) ? int64_t(high->numerator) : INT64_MAX};
  }
  TermBounds bounds() const {
    return {low == INT64_MIN ? std::nullopt : std::optional<Rational>(DynamicAPInt(low)),
            high == INT64_MAX ? std::nullopt : std::optional<Rational>(DynamicAPInt(high))};
  }
  bool isKnown() const { return low == high; }

  /// Widens the interval to include `more`, and returns true if it changed. The first two extensions are exact, since
  /// many cells have few values. Later ones jump to the declared range, and then to infinity.
  bool widen(CellValues more, CellValues declared) {
    bool grows = more.low < low || more.high > high || (isForgotten && !more.isForgotten);
    isForgotten &= more.isForgotten;
    constexpr uint8_t ExactGrowths = 2;
    bool isExact = grows && growths++ < ExactGrowths;
    if (more.low < low)
      low = isExact ? more.low : more.low < declared.low ? INT64_MIN : declared.low;
    if (more.high > high)
      high = isExact ? more.high : more.high > declared.high ? INT64_MAX : declared.high;
    return grows;
  }
};
using CellRow = std::vector<CellValues>;

class BeyondIntervals::Search {
public:
  Search(BeyondIntervals &owner, BitVector waiting, const Budget &budget)
      : owner(owner), system(owner.system), terms(*system.terms), waiting(std::move(waiting)), budget(budget) {}

  /// Runs the analysis to a fixpoint. Returns the threads that stay blocked, or nothing if the budget runs out.
  std::optional<BitVector> run(const Place &start, CellRow values);

private:
  struct Reached {
    CellRow values;
    bool isPending = true;
  };

  void reach(const Place &place, CellRow values);
  Term termOf(VariableId id, const CellRow &values, RangeSimplifier &intervals);
  std::optional<CellRow> after(const Move &move, Term condition, CellRow values);
  void take(const Move &move, const CellRow &before);

  BeyondIntervals &owner;
  const ProgramSystem &system;
  TermContext &terms;
  BitVector waiting;
  const Budget &budget;
  std::map<Place, Reached> reached;
  std::deque<std::map<Place, Reached>::iterator> pending;
};

void BeyondIntervals::Search::reach(const Place &place, CellRow values) {
  for (uint32_t thread = 0; thread < system.components.size(); ++thread)
    if (const ProgramLocation &at = system.components[thread].locations[place[thread]]; at.end || at.idle)
      waiting.reset(thread);
  auto [entry, isNew] = reached.try_emplace(place, Reached{values});
  bool hasGrown = false;
  for (auto [known, more, cell] : zip(entry->second.values, values, owner.cells)) {
    const ProgramVariable &declared = owner.declared[cell.variable];
    hasGrown |= known.widen(more, CellValues::between(declared.low, declared.high));
  }
  if (isNew || (hasGrown && !std::exchange(entry->second.isPending, true)))
    pending.push_back(entry);
}

/// Returns a variable's term, with constants for its exactly known cells. Records the other cells' bounds in
/// `intervals`.
Term BeyondIntervals::Search::termOf(VariableId id, const CellRow &values, RangeSimplifier &intervals) {
  if (size_t cell = owner.firstCell[id]; owner.isOneCell(id)) {
    intervals.assume(owner.cells[cell].term, values[cell].bounds());
    return owner.cells[cell].term;
  }
  std::vector<Term> scalars;
  for (size_t cell : seq(owner.firstCell[id], owner.firstCell[id + 1])) {
    Term &scalar = scalars.emplace_back(owner.cells[cell].term);
    if (values[cell].isKnown())
      scalar = constantOf(terms, {scalar->sort(), {DynamicAPInt(values[cell].low)}});
    else
      intervals.assume(scalar, values[cell].bounds());
  }
  return system.variables[id].sort.kind == SortKind::Array ? arrayOfElements(scalars, terms) : scalars.front();
}

/// Returns the intervals after a move, or nothing if `values` cannot satisfy `condition`, which includes the move's
/// guard.
std::optional<CellRow> BeyondIntervals::Search::after(const Move &move, Term condition, CellRow values) {
  RangeSimplifier intervals({}, terms);
  DenseMap<VariableId, Term> known;
  for (VariableId id : move.readVariables)
    known[id] = termOf(id, values, intervals);
  for (const StepInput &input : move.step.inputs)
    intervals.assume(input.name, {input.low, input.high});
  auto folded = [&](Term term) {
    term = terms.substitute(term, [&](VariableId id) { return known.lookup(id); });
    Term plain = term;
    return intervals.simplified(owner.lists == Lists::AsWhole || expandBinders(plain, {}, terms, budget) ? term
                                                                                                         : plain);
  };
  auto valuesOf = [&](Term term) {
    TermBounds bounds = intervals.bounds(term);
    return CellValues::between(bounds.low, bounds.high);
  };
  Term guard = folded(condition);
  if (guard == terms.boolean(false) || !intervals.assume(guard))
    return std::nullopt;
  for (VariableId id : move.readVariables)
    if (system.variables[id].sort.kind == SortKind::Int)
      values[owner.firstCell[id]] = valuesOf(known[id]);
  for (auto [cell, value] : move.stores)
    values[cell] = valuesOf(folded(value));
  return values;
}

void BeyondIntervals::Search::take(const Move &move, const CellRow &before) {
  std::optional<CellRow> values = after(move, move.step.guard, before);
  if (!values)
    return;
  bool changesSharedOrReader = any_of(make_first_range(move.stores), [&](size_t cell) {
    const ProgramVariable &variable = system.variables[owner.cells[cell].variable];
    bool stays = before[cell].isKnown() && (*values)[cell].isKnown() && before[cell].low == (*values)[cell].low;
    return !stays && !before[cell].isForgotten && isReaderVariable(variable, move.step, system);
  });
  bool overwrites = move.step.overwrites && after(move, terms.andOf({move.step.guard, move.step.overwrites}), before);
  NamedStep named{
      .step = &move.step, .message = {}, .changesSharedOrReader = changesSharedOrReader, .overwrites = overwrites};
  ThreadRoles::Role role = plainRoleOf(named, system, owner.leaves, owner.isPassive);
  if (role.isCrash || role.isSpurious)
    return;
  waiting.reset(role.acts);
  reach(move.step.target, std::move(*values));
}

std::optional<BitVector> BeyondIntervals::Search::run(const Place &start, CellRow values) {
  constexpr Work WorkOfMove = 3000, WorkOfCell = 50;
  WorkMeter meter(budget);
  for (reach(start, std::move(values)); !pending.empty() && waiting.any(); pending.pop_front()) {
    auto &[place, state] = *pending.front();
    state.isPending = false;
    for (CellRow before = state.values; const Move &move : owner.movesFrom(place)) {
      if (!meter.spend(WorkOfMove + WorkOfCell * before.size()))
        return std::nullopt;
      take(move, before);
    }
  }
  return waiting;
}

BeyondIntervals::BeyondIntervals(const ProgramSystem &system, ArrayRef<ProgramVariable> declared,
                                 ArrayRef<SystemLeaf> leaves, const BitVector &isPassive, Lists lists)
    : system(system), declared(declared), leaves(leaves), isPassive(isPassive), lists(lists) {
  TermContext &terms = *system.terms;
  for (auto [id, variable] : enumerate(system.variables)) {
    firstCell.push_back(cells.size());
    Term whole = terms.variable(id, variable.sort);
    if (variable.sort.kind != SortKind::Array || (lists == Lists::AsWhole && spareElementsOf(variable, 1).any()))
      cells.push_back({static_cast<VariableId>(id), whole});
    else
      for (int64_t i : seq(static_cast<int64_t>(variable.sort.length)))
        cells.push_back({static_cast<VariableId>(id), terms.select(whole, terms.integer(i))});
  }
  firstCell.push_back(cells.size());
}

/// Returns the cached moves from a combination of locations. Omits steps to ERROR, which unblock no thread.
ArrayRef<BeyondIntervals::Move> BeyondIntervals::movesFrom(const Place &place) {
  auto [known, isNew] = moves.try_emplace(place);
  for (SystemStep &step : isNew ? stepsFrom(system, place) : std::vector<SystemStep>()) {
    if (is_contained(step.target, ErrorLocation))
      continue;
    Move &move = known->second.emplace_back(Move{std::move(step)});
    move.readVariables = variablesOf(move.step.guard);
    if (move.step.overwrites)
      append_range(move.readVariables, variablesOf(move.step.overwrites));
    for (const SystemStep::Update &update : move.step.updates)
      for (size_t cell : seq(firstCell[update.variable], firstCell[update.variable + 1]))
        if (Term value = conditionAfter(cells[cell].term, move.step, system); value != cells[cell].term) {
          move.stores.emplace_back(cell, value);
          append_range(move.readVariables, variablesOf(value));
        }
    erase_if(move.readVariables, [](VariableId id) { return id >= FirstInput; });
    llvm::sort(move.readVariables);
    move.readVariables.erase(llvm::unique(move.readVariables), move.readVariables.end());
  }
  return known->second;
}

std::optional<BitVector> BeyondIntervals::mayBeUnblocked(const StateMeaning &state, const BitVector &waiting,
                                                         const Budget &budget) {
  CellRow values;
  for (const Cell &cell : cells) {
    const ProgramVariable &variable = declared[cell.variable];
    values.emplace_back(CellValues::between(variable.low, variable.high)).isForgotten = true;
  }
  for (auto [id, value] : enumerate(state.values)) {
    if (value && isOneCell(id)) {
      auto [least, greatest] = std::minmax_element(value->elements.begin(), value->elements.end());
      values[firstCell[id]] = CellValues::between(*least, *greatest);
      continue;
    }
    for (size_t i = 0; value && i < value->elements.size(); ++i)
      values[firstCell[id] + i] = CellValues::between(value->elements[i], value->elements[i]);
  }
  std::optional<BitVector> left = Search(*this, waiting, budget).run(state.locations, std::move(values));
  return left ? std::optional(BitVector(waiting).reset(*left)) : std::nullopt;
}

} // namespace tenon
