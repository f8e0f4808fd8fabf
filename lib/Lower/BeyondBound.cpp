//===- BeyondBound.cpp - What the steps that a bound cuts could lead to ---===//

#include "BeyondBound.h"

#include "tenon/Core/Program/ArrayTerms.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Lower/ViewedSteps.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/Sequence.h"

#include <deque>

using namespace llvm;

namespace tenon {

/// The values that a cell may have. The least and the greatest number stand for no limit.
struct CellValues {
  int64_t low = INT64_MIN, high = INT64_MAX;
  bool isForgotten = false; ///< The search within the bound has dropped its value, so it sees no store as a change.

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

  /// A limit that has to move goes to that of the declared range, and then away. Returns whether one has moved.
  bool widen(CellValues more, CellValues declared) {
    bool grows = more.low < low || more.high > high || (isForgotten && !more.isForgotten);
    isForgotten &= more.isForgotten;
    if (more.low < low)
      low = more.low < declared.low ? INT64_MIN : declared.low;
    if (more.high > high)
      high = more.high > declared.high ? INT64_MAX : declared.high;
    return grows;
  }
};
using CellRow = std::vector<CellValues>;

class BeyondBound::Search {
public:
  Search(BeyondBound &owner, BitVector waiting, bool keepsValuesApart, const Budget &budget)
      : owner(owner), system(*owner.system), terms(*system.terms), waiting(std::move(waiting)), budget(budget),
        apart(keepsValuesApart ? owner.cells.size() : 0) {}

  /// Returns the threads that still wait.
  std::optional<BitVector> run(const Place &start, CellRow values);

private:
  struct Reached {
    CellRow values;
    bool isPending = true;
  };

  /// The locations, and for each cell the position of its value in `apart`.
  using Key = std::pair<Place, std::vector<uint8_t>>;

  Key keyOf(const Place &place, const CellRow &values);
  void reach(const Place &place, CellRow values);
  Term termOf(VariableId id, const CellRow &values, RangeSimplifier &intervals);
  std::optional<CellRow> after(const Move &move, CellRow values);
  void take(const Move &move, const CellRow &before);

  BeyondBound &owner;
  const ProgramSystem &system;
  TermContext &terms;
  BitVector waiting;
  const Budget &budget;
  std::vector<SmallVector<int64_t, 2>> apart; ///< By cell, the values that are kept apart from all others.
  std::map<Key, Reached> reached;
  std::deque<std::map<Key, Reached>::iterator> pending;
};

/// A counter may grow for ever, so only the first values of each cell are kept apart.
BeyondBound::Search::Key BeyondBound::Search::keyOf(const Place &place, const CellRow &values) {
  constexpr uint8_t MaxValues = 32;
  Key key{place, {}};
  for (auto [seen, own, cell] : zip(apart, values, owner.cells)) {
    size_t position = own.isKnown() && !cell.isBounded ? find(seen, own.low) - seen.begin() : MaxValues;
    if (position == seen.size() && position < MaxValues)
      seen.push_back(own.low);
    key.second.push_back(position);
  }
  return key;
}

void BeyondBound::Search::reach(const Place &place, CellRow values) {
  for (uint32_t thread = 0; thread < system.components.size(); ++thread)
    if (const ProgramLocation &at = system.components[thread].locations[place[thread]]; at.end || at.idle)
      waiting.reset(thread);
  auto [entry, isNew] = reached.try_emplace(keyOf(place, values), Reached{values});
  bool hasGrown = false;
  for (auto [known, more, cell] : zip(entry->second.values, values, owner.cells)) {
    const ProgramVariable &declared = owner.bounded->variables[cell.variable];
    hasGrown |= known.widen(more, CellValues::between(declared.low, declared.high));
  }
  if (isNew || (hasGrown && !std::exchange(entry->second.isPending, true)))
    pending.push_back(entry);
}

/// A variable with constants for its known cells. `intervals` learns the values of the others.
Term BeyondBound::Search::termOf(VariableId id, const CellRow &values, RangeSimplifier &intervals) {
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

/// There is no result if the move is impossible for all these values.
std::optional<CellRow> BeyondBound::Search::after(const Move &move, CellRow values) {
  RangeSimplifier intervals({}, terms);
  DenseMap<VariableId, Term> known;
  for (VariableId id : move.mentioned)
    known[id] = termOf(id, values, intervals);
  for (const StepInput &input : move.step.inputs)
    intervals.assume(input.name, {input.low, input.high});
  auto folded = [&](Term term) {
    term = terms.substitute(term, [&](VariableId id) { return known.lookup(id); });
    Term plain = term;
    return intervals.simplified(expandBinders(plain, {}, terms, budget) ? term : plain);
  };
  auto valuesOf = [&](Term term) {
    TermBounds bounds = intervals.bounds(term);
    return CellValues::between(bounds.low, bounds.high);
  };
  Term guard = folded(move.step.guard);
  if (guard == terms.boolean(false) || !intervals.assume(guard))
    return std::nullopt;
  for (VariableId id : move.mentioned)
    if (system.variables[id].sort.kind == SortKind::Int)
      values[owner.firstCell[id]] = valuesOf(known[id]);
  for (auto [cell, value] : move.stores)
    values[cell] = valuesOf(folded(value));
  return values;
}

void BeyondBound::Search::take(const Move &move, const CellRow &before) {
  std::optional<CellRow> values = after(move, before);
  if (!values)
    return;
  bool changesReader = any_of(make_first_range(move.stores), [&](size_t cell) {
    const ProgramVariable &variable = system.variables[owner.cells[cell].variable];
    bool stays = before[cell].isKnown() && (*values)[cell].isKnown() && before[cell].low == (*values)[cell].low;
    return !stays && !before[cell].isForgotten &&
           (variable.isShared || (move.step.movers.size() > 1 && variable.component == move.step.movers[1].first));
  });
  ThreadRoles::Role role = plainRoleOf(move.step, changesReader, system, owner.source.leaves, owner.passive);
  if (role.isCrash || role.isSpurious)
    return;
  waiting.reset(role.acts);
  reach(move.step.target, std::move(*values));
}

std::optional<BitVector> BeyondBound::Search::run(const Place &start, CellRow values) {
  constexpr Work WorkOfMove = 3000, WorkOfCell = 50;
  WorkMeter meter(budget);
  for (reach(start, std::move(values)); !pending.empty() && waiting.any(); pending.pop_front()) {
    auto &[key, state] = *pending.front();
    state.isPending = false;
    for (CellRow before = state.values; const Move &move : owner.movesFrom(key.first)) {
      if (!meter.spend(WorkOfMove + WorkOfCell * before.size()))
        return std::nullopt;
      take(move, before);
    }
  }
  return waiting;
}

/// The locations of `other` that stand for those of `own`. There are none if it lacks one.
static std::vector<Location> sameLocations(const Program &own, const Program &other) {
  DenseMap<uint32_t, Location> byPoint;
  for (auto [number, location] : enumerate(other.locations))
    byPoint[location.point] = number;
  std::vector<Location> same;
  for (const ProgramLocation &location : own.locations) {
    if (!byPoint.contains(location.point))
      return {};
    same.push_back(byPoint[location.point]);
  }
  return same;
}

/// The programs of `bounded` lack what only values outside of their ranges could get to, as `when (now > 3)` for a
/// `0..3`. So the system is lowered once more. If some step is valid only because of a range, `bounded` has to do.
bool BeyondBound::prepare() {
  DiagnosticEngine &diagnostics = lowering.theDiagnostics();
  size_t mark = diagnostics.all().size();
  Lowered<ProgramSystem> unranged = lowerSystem(source, lowering, {.keepsChoices = true, .ranges = RangeTests::Never});
  diagnostics.takeSince(mark);
  if (lowering.theBudget().exceeded() != Budget::Limit::None)
    return false;
  auto matchesLocations = [&](const ProgramSystem &other) {
    locations.clear();
    for (auto [own, theirs] : zip_equal(bounded->components, other.components))
      locations.push_back(sameLocations(own, theirs));
    return none_of(locations, [](const std::vector<Location> &same) { return same.empty(); });
  };
  if (unranged && matchesLocations(*unranged)) {
    system = std::move(*unranged);
  } else {
    matchesLocations(system.emplace(*bounded));
    system->bound = nullptr;
  }
  system->variables = withoutRanges(std::move(system->variables));
  TermContext &terms = *system->terms;
  std::vector<VariableId> readByBound = variablesOf(bounded->bound);
  for (auto [id, variable] : enumerate(system->variables)) {
    firstCell.push_back(cells.size());
    Term whole = terms.variable(id, variable.sort);
    for (int64_t i = 0; i < std::max<int64_t>(variable.sort.length, 1); ++i)
      cells.push_back({static_cast<VariableId>(id),
                       variable.sort.kind == SortKind::Array ? terms.select(whole, terms.integer(i)) : whole,
                       is_contained(readByBound, id)});
  }
  firstCell.push_back(cells.size());
  return true;
}

/// A step that fails frees nobody.
ArrayRef<BeyondBound::Move> BeyondBound::movesFrom(const Place &place) {
  auto [known, isNew] = moves.try_emplace(place);
  for (SystemStep &step : isNew ? stepsFrom(*system, place) : std::vector<SystemStep>()) {
    if (is_contained(step.target, ErrorLocation))
      continue;
    Move &move = known->second.emplace_back(Move{std::move(step)});
    move.mentioned = variablesOf(move.step.guard);
    for (const SystemStep::Update &update : move.step.updates)
      for (size_t cell : seq(firstCell[update.variable], firstCell[update.variable + 1]))
        if (Term value = conditionAfter(cells[cell].term, move.step, *system); value != cells[cell].term) {
          move.stores.emplace_back(cell, value);
          append_range(move.mentioned, variablesOf(value));
        }
    erase_if(move.mentioned, [](VariableId id) { return id >= FirstInput; });
    llvm::sort(move.mentioned);
    move.mentioned.erase(llvm::unique(move.mentioned), move.mentioned.end());
  }
  return known->second;
}

std::optional<BitVector> BeyondBound::freed(const StateMeaning &state, const BitVector &waiting, const Budget &budget) {
  if (!system && !prepare())
    return std::nullopt;
  Place start;
  for (auto [same, location] : zip_equal(locations, state.locations))
    start.push_back(same[location]);
  CellRow values;
  for (const Cell &cell : cells) {
    const ProgramVariable &declared = bounded->variables[cell.variable];
    values.emplace_back(CellValues::between(declared.low, declared.high)).isForgotten = true;
  }
  for (auto [id, value] : enumerate(state.values))
    for (size_t i = 0; value && i < value->elements.size(); ++i)
      values[firstCell[id] + i] = CellValues::between(value->elements[i], value->elements[i]);
  BitVector mayGoOn = waiting;
  for (bool keepsValuesApart : {false, true}) {
    std::optional<BitVector> left = Search(*this, mayGoOn, keepsValuesApart, budget).run(start, values);
    if (!left)
      return std::nullopt;
    mayGoOn.reset(*left);
  }
  return mayGoOn;
}

} // namespace tenon
