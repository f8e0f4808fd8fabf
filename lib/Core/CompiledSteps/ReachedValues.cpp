//===- ReachedValues.cpp - The values that each slot can take -------------===//
//
// Models often declare a byte for a flag. This interval analysis (Cousot and Cousot, 1977) finds how few bits suffice.
// It is flow-insensitive, and applies each step whose guard the current intervals do not rule out.
//
//===----------------------------------------------------------------------===//

#include "StepReductions.h"

#include "tenon/Core/Program/Clean.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/MathExtras.h"

using namespace llvm;

namespace tenon {

/// Extends the domain to include `more`, and returns true if it has grown.
static bool extendDomain(SmallDomain &domain, SmallDomain more) {
  SmallDomain before = std::exchange(domain, {std::min(domain.low, more.low), std::max(domain.high, more.high)});
  return domain.size() != before.size();
}

static SmallDomain clampedBounds(const TermBounds &bounds, SmallDomain type) {
  auto clamped = [&](const std::optional<Rational> &bound, int64_t otherwise) {
    if (!bound)
      return otherwise;
    return static_cast<int64_t>(std::clamp(bound->numerator, DynamicAPInt(type.low), DynamicAPInt(type.high)));
  };
  return {clamped(bounds.low, type.low), clamped(bounds.high, type.high)};
}

/// Returns the terms whose values or elements an update may store in its variable.
static SmallVector<Term, 4> newValuesOf(SystemStep::Update update) {
  SmallVector<Term, 4> values;
  SmallDenseSet<Term, 8> seen;
  for (SmallVector<Term, 4> pending{update.value}; !pending.empty();) {
    Term term = pending.pop_back_val();
    if (!seen.insert(term).second)
      continue;
    if (term->op() == TermOp::Store)
      pending.append({term->operand(0), term->operand(2)});
    else if (term->op() == TermOp::IfThenElse)
      pending.append({term->operand(1), term->operand(2)});
    else if (term->op() != TermOp::Variable || term->variable() != update.variable)
      values.push_back(term);
  }
  return values;
}

namespace {

class ValueAnalysis {
public:
  ValueAnalysis(const ProgramSystem &system, const StepReductions &reductions)
      : system(system), reductions(reductions), slots(*reductions.slots), types(domainsOfSlots(system)), reached(types),
        variables(system.variables), growths(variables.size()), changed(slots.size(), true) {}
  std::vector<SmallDomain> run();

private:
  /// Returns false for Boolean variables. They keep all their bits, because the flags of a set must be adjacent.
  bool isNarrowed(VariableId id) const {
    const Sort &sort = variables[id].sort;
    return (sort.kind == SortKind::Array ? sort.element : sort.kind) != SortKind::Bool;
  }
  void begin(VariableId id);
  void publish(VariableId id);
  void take(const StaticStep &step);
  void store(VariableId id, SmallDomain values, const BitVector &written);
  void addImages();

  const ProgramSystem &system;
  const StepReductions &reductions;
  const StepSlots &slots;
  const std::vector<SmallDomain> types;
  std::vector<SmallDomain> reached;
  std::vector<ProgramVariable> variables; ///< The variables, with ranges that cover the values of their slots so far.
  std::vector<unsigned> growths;          ///< For each variable, the number of iterations in which its range has grown.
  BitVector changed;                      ///< The slots of the variables whose ranges have grown in this iteration.
};

} // namespace

void ValueAnalysis::begin(VariableId id) {
  Term initial = variables[id].initial;
  if (!isNarrowed(id) || !initial || initial->hasVariables())
    return;
  unsigned slot = slots.slotOf(id);
  for (const Rational &element : evaluate(initial, [](VariableId) { return DataValue(); }).elements) {
    reached[slot] = clampedBounds({element, element}, types[slot]);
    ++slot;
  }
  publish(id);
}

void ValueAnalysis::publish(VariableId id) {
  unsigned first = slots.slotOf(id), end = slots.slotOf(id + 1);
  SmallDomain all = reached[first];
  for (unsigned slot = first; slot < end; ++slot)
    extendDomain(all, reached[slot]);
  Rational low = DynamicAPInt(all.low), high = DynamicAPInt(all.high);
  if (variables[id].low == low && variables[id].high == high)
    return;
  variables[id].low = low;
  variables[id].high = high;
  growths[id] += !changed[first];
  changed.set(first, end);
}

/// Adds the values to the written slots of a variable, with widening: a range that keeps growing is first rounded up to
/// a power of two, and later extended to the bound of its type.
void ValueAnalysis::store(VariableId id, SmallDomain values, const BitVector &written) {
  constexpr unsigned ExactGrowths = 2, MostGrowths = 10;
  bool hasGrown = false;
  for (unsigned slot = slots.slotOf(id); slot < slots.slotOf(id + 1); ++slot) {
    SmallDomain &domain = reached[slot], before = domain;
    if (!written[slot] || !extendDomain(domain, values))
      continue;
    hasGrown = true;
    if (growths[id] < ExactGrowths)
      continue;
    auto spare = static_cast<int64_t>(growths[id] < MostGrowths ? PowerOf2Ceil(domain.size()) - domain.size()
                                                                : types[slot].size());
    if (domain.high != before.high)
      domain.high = std::min(domain.high + spare, types[slot].high);
    else
      domain.low = std::max(domain.low - spare, types[slot].low);
  }
  if (hasGrown)
    publish(id);
}

void ValueAnalysis::take(const StaticStep &step) {
  TermContext &terms = *system.terms;
  RangeSimplifier intervals(variables, terms);
  for (auto [id, values] : step.bounds)
    if (!intervals.assume(terms.variable(id, variables[id].sort),
                          {DynamicAPInt(values.low), DynamicAPInt(values.high)}))
      return;
  for (const StepInput &input : step.step.inputs)
    intervals.assume(input.name, {input.low, input.high});
  if (!intervals.assume(step.step.guard))
    return;
  SmallVector<std::pair<VariableId, SmallDomain>, 4> stores;
  for (SystemStep::Update update : step.step.updates)
    if (isNarrowed(update.variable))
      for (Term value : newValuesOf(update))
        stores.emplace_back(update.variable,
                            clampedBounds(intervals.bounds(value), types[slots.slotOf(update.variable)]));
  for (auto [id, values] : stores)
    store(id, values, step.access.writes);
}

/// Closes the ranges under the symmetries, because a search also stores images of reachable states. A renamed slot
/// keeps the lower bound of its type, since the renaming tables are indexed from there.
void ValueAnalysis::addImages() {
  for (const StepSymmetry &symmetry : reductions.symmetries)
    for (const StepSymmetry::SortedSet &set : symmetry.sets)
      for (unsigned slot : set.items)
        reached[slot] = types[slot];
  for (const StepSymmetry &symmetry : reductions.symmetries)
    for (auto [slot, image] : enumerate(symmetry.images)) {
      if (!image.values.empty())
        reached[slot].low = types[slot].low;
      for (const StepSymmetry::Exemption &exemption : image.exemptions)
        reached[exemption.slot].low = types[exemption.slot].low;
    }
  for (bool hasGrown = true; std::exchange(hasGrown, false);)
    for (const StepSymmetry &symmetry : reductions.symmetries)
      for (auto [slot, image] : enumerate(symmetry.images)) {
        SmallDomain values = reached[slot];
        for (uint32_t renamed : ArrayRef(image.values).take_front(values.size()))
          values.high = std::max(values.high, values.low + renamed);
        hasGrown |= extendDomain(reached[image.slot], values);
      }
}

std::vector<SmallDomain> ValueAnalysis::run() {
  for (VariableId id = 0; id < variables.size(); ++id)
    begin(id);
  // Apply a step again if a variable that it reads has grown, or one in its bounds, which its simplified guard may no
  // longer mention.
  while (changed.any()) {
    BitVector news = std::exchange(changed, BitVector(slots.size()));
    auto isNew = [&](const StaticStep::Bounds &bounds) { return news.test(slots.slotOf(bounds.variable)); };
    for (const StaticStep &step : reductions.steps)
      if (!step.fails && !step.step.updates.empty() &&
          (step.access.reads.anyCommon(news) || any_of(step.bounds, isNew)))
        take(step);
  }
  addImages();
  return std::move(reached);
}

std::vector<SmallDomain> findReachedValues(const ProgramSystem &system, const StepReductions &reductions) {
  return ValueAnalysis(system, reductions).run();
}

} // namespace tenon
