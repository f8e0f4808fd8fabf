//===- StepAccess.cpp - What steps read and write -------------------------===//

#include "tenon/Core/CompiledSteps/StepAccess.h"

#include "tenon/Core/Program/StepParts.h"

#include "tenon/Core/CompiledSteps/SystemRules.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Core/Program/TermInterpreter.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/MathExtras.h"

#include <map>

using namespace llvm;

namespace tenon {

StepSlots::StepSlots(const ProgramSystem &source)
    : system(source), rows(source.variables), locationCount(initialPlace(source).size()),
      narrowedVariables(source.variables) {
  for (const Program &program : system.components)
    boundsByLocation.emplace_back(program.locations.size());
  for (VariableId id = 0; id < system.variables.size(); ++id)
    findBounds(id);
}

//===----------------------------------------------------------------------===//
// Bounds
//===----------------------------------------------------------------------===//

/// Returns true if the variable is never assigned, or is a counter: the program has several locations, and computes the
/// variable only from constants and from itself.
static bool isConstantOrCounter(const Program &program, Term variable) {
  bool isSet = false, isCounted = false;
  for (const ProgramTransition &transition : program.transitions)
    for (const ProgramAction::Store &store : transition.action.general().stores) {
      if (store.variable != variable->variable())
        continue;
      if (needsInterpreter(store.value))
        return false;
      std::vector<Term> used = variableTermsOf(store.value);
      if (used.empty())
        isSet = true;
      else if (used == std::vector{variable})
        isCounted = true;
      else
        return false;
    }
  return isCounted ? program.locations.size() > 1 : !isSet;
}

/// Computes the bounds of a constant or counter at each location. It searches the pairs of a location and a value,
/// and follows each transition unless the value makes its guard false.
void StepSlots::findBounds(VariableId id) {
  constexpr uint64_t MaxValues = 256;
  TermContext &terms = *system.terms;
  const ProgramVariable &variable = system.variables[id];
  const Program &program = system.components[variable.component];
  std::optional<SmallDomain> domain = smallDomainOf(variable);
  Term self = terms.variable(id, variable.sort);
  if (variable.sort.kind != SortKind::Int || !domain || domain->size() > MaxValues ||
      program.initial == ErrorLocation || !isConstantOrCounter(program, self))
    return;
  for (const ProgramTransition *use : usesOfMemory(system, variable.component))
    if (is_contained(use->action.variablesWritten(), id))
      return;
  std::vector<BitVector> values(program.locations.size(), BitVector(domain->size()));
  std::vector<std::pair<Location, Term>> pending;
  auto reach = [&](Location location, Term value) {
    if (!isConstant(value)) // The value may be a closed term, such as an element of a constant array.
      value = constantOf(terms, evaluate(value, [](VariableId) { return DataValue(); }));
    if (location == ErrorLocation || !domain->contains(value->constant()))
      return;
    auto bit = values[location][static_cast<int64_t>(value->constant().numerator) - domain->low];
    if (!bit)
      pending.emplace_back(location, value);
    bit = true;
  };
  if (variable.initial && isConstant(variable.initial))
    reach(program.initial, variable.initial);
  else
    for (int64_t value = domain->low; value <= domain->high; ++value)
      reach(program.initial, terms.integer(value));
  DenseMap<Term, bool> mentions;
  while (!pending.empty()) {
    Location location = pending.back().first;
    Term value = pending.back().second;
    pending.pop_back();
    auto valueOf = [&](Term term) {
      auto [entry, isNew] = mentions.try_emplace(term);
      if (isNew)
        entry->second = is_contained(variablesOf(term), id);
      return entry->second ? terms.substitute(term, [&](VariableId v) { return v == id ? value : nullptr; }) : term;
    };
    for (const ProgramTransition &transition : program.from(location)) {
      const ProgramAction &action = transition.action.general();
      auto store = find_if(action.stores, [&](const ProgramAction::Store &s) { return s.variable == id; });
      if (!action.guard || valueOf(action.guard) != terms.boolean(false))
        reach(transition.to, store == action.stores.end() ? value : valueOf(store->value));
    }
  }
  if (all_of(values, std::mem_fn(&BitVector::all)))
    return;
  for (auto [bounds, set] : zip(boundsByLocation[variable.component], values))
    bounds.push_back(
        {id, set.none() ? *domain : SmallDomain{domain->low + set.find_first(), domain->low + set.find_last()}});
}

ArrayRef<StaticStep::Bounds> StepSlots::boundsAt(uint32_t component, Location location) const {
  return component < boundsByLocation.size() ? ArrayRef(boundsByLocation[component][location])
                                             : ArrayRef<StaticStep::Bounds>();
}

void StepSlots::applyBounds(ArrayRef<StaticStep::Bounds> bounds, bool isOn) {
  for (auto [id, values] : bounds) {
    narrowedVariables[id].low = isOn ? Rational(DynamicAPInt(values.low)) : system.variables[id].low;
    narrowedVariables[id].high = isOn ? Rational(DynamicAPInt(values.high)) : system.variables[id].high;
  }
}

//===----------------------------------------------------------------------===//
// Reads and writes
//===----------------------------------------------------------------------===//

namespace {

class AccessFinder {
public:
  AccessFinder(const StepSlots &numbers, ArrayRef<ProgramVariable> variables, TermContext &terms)
      : access{BitVector(numbers.size()), BitVector(numbers.size())}, slots(numbers), intervals(variables, terms) {}

  size_t termsVisited() const { return visited.size() + written.size(); }

  void read(Term term) { read(term, elementsOf(term, nullptr)); }

  void write(VariableId variable, Term value) {
    bool isArray = value->sort().kind == SortKind::Array;
    if ((value->op() == TermOp::Variable && value->variable() == variable) || !written.insert({value, variable}).second)
      return;
    if (isArray && value->op() == TermOp::IfThenElse) {
      read(value->operand(0));
      write(variable, value->operand(1));
      write(variable, value->operand(2));
    } else if (value->op() == TermOp::Copy) {
      CopyParts parts(value);
      write(variable, parts.array);
      readCopied(parts);
      mark(access.writes, variable, positionsOf(parts, value, {Rational(), Rational()}));
    } else if (value->op() == TermOp::Store) {
      write(variable, value->operand(0));
      read(value->operand(1));
      read(value->operand(2));
      mark(access.writes, variable, elementsOf(value, value->operand(1)));
    } else {
      read(value);
      mark(access.writes, variable, elementsOf(value, nullptr));
    }
  }

  StepAccess access;

private:
  using Elements = std::pair<unsigned, unsigned>; ///< A half-open range of element positions.

  /// Returns the elements that an index can select, or all if it is null. A scalar has one element.
  Elements elementsOf(Term value, Term index) const {
    return elementsWithin(value, index ? intervals.bounds(index) : TermBounds());
  }

  static Elements elementsWithin(Term value, const TermBounds &bounds) {
    auto length = static_cast<int64_t>(std::max<uint64_t>(value->sort().length, 1));
    auto inside = [&](const DynamicAPInt &number) {
      return number < 0 ? 0 : number > length ? length : static_cast<int64_t>(number);
    };
    int64_t first = bounds.low ? inside(bounds.low->numerator) : 0;
    return {first, std::max(first, bounds.high ? inside(bounds.high->numerator + 1) : length)};
  }

  /// Returns the positions that a Copy can write, offset by `shift`.
  Elements positionsOf(const CopyParts &copy, Term array, const TermBounds &shift) const {
    TermBounds at = intervals.bounds(copy.at), count = intervals.bounds(copy.count), all;
    if (at.low && shift.low)
      all.low = *at.low + *shift.low;
    if (at.high && count.high && shift.high)
      all.high = *at.high + *count.high + *shift.high - Rational(DynamicAPInt(1));
    return elementsWithin(array, all);
  }

  void readCopied(const CopyParts &copy) {
    for (Term number : {copy.at, copy.count, copy.shift})
      read(number);
    read(copy.source, positionsOf(copy, copy.source, intervals.bounds(copy.shift)));
  }

  void mark(BitVector &set, VariableId variable, Elements elements) const {
    if (variable < FirstInput)
      set.set(slots.slotOf(variable) + elements.first, slots.slotOf(variable) + elements.second);
  }

  void read(Term term, Elements elements) {
    if (term->op() == TermOp::Variable)
      return mark(access.reads, term->variable(), elements);
    if (isConstant(term) || !visited.insert({term, elements}).second)
      return;
    if (term->op() == TermOp::Copy) {
      read(CopyParts(term).array, elements);
      return readCopied(CopyParts(term));
    }
    for (Term operand : term->operands())
      if (operand->sort().kind != SortKind::Array || term->op() == TermOp::Equal || term->op() == TermOp::Loop)
        read(operand);
      else
        read(operand, term->op() == TermOp::Select ? elementsOf(operand, term->operand(1)) : elements);
  }

  const StepSlots &slots;
  mutable RangeSimplifier intervals;
  SmallDenseSet<std::pair<Term, Elements>, 32> visited;
  SmallDenseSet<std::pair<Term, VariableId>, 8> written;
};

} // namespace

StepAccess StepSlots::accessOf(const SystemStep &step, ArrayRef<StaticStep::Bounds> bounds) {
  applyBounds(bounds, true);
  AccessFinder finder(*this, narrowedVariables, *system.terms);
  finder.read(step.guard);
  for (const SystemStep::Update &update : step.updates)
    finder.write(update.variable, update.value);
  applyBounds(bounds, false);
  constexpr Work WorkOfStep = 3000, WorkOfTerm = 400; // Including the work of building the step.
  work += WorkOfStep + WorkOfTerm * finder.termsVisited();
  return std::move(finder.access);
}

//===----------------------------------------------------------------------===//
// All steps
//===----------------------------------------------------------------------===//

/// Appends the steps of a rule for each combination of locations in `choices`. The first entry of `choices` is for the
/// component that initiates the rule.
void StepSlots::addSteps(const SystemRules &rules, const SystemRule &rule, ArrayRef<Choice> choices,
                         std::vector<StaticStep> &list) {
  Place place = initialPlace(system);
  for (uint64_t combination = 0;; ++combination) {
    uint64_t rest = combination;
    for (const Choice &choice : choices) {
      place[choice.component] = choice.locations[rest % choice.locations.size()];
      rest /= choice.locations.size();
    }
    if (rest != 0)
      return;
    std::vector<SystemStep> steps = rules.stepsOf(rule, place);
    for (auto [variant, step] : enumerate(steps)) {
      auto parts = to_vector<4>(map_range(choices, std::mem_fn(&Choice::component)));
      for (uint32_t memory : memoriesOf(system, step.movers))
        parts.insert(find(parts, system.components.size()), memory);
      SmallVector<StaticStep::Bounds, 2> bounds;
      for (uint32_t part : parts)
        append_range(bounds, boundsAt(part, place[part]));
      if (!bounds.empty() && !isConstant(step.guard)) {
        applyBounds(bounds, true);
        step.guard = simplifiedByRanges(step.guard, narrowedVariables, *system.terms);
        applyBounds(bounds, false);
      }
      if (step.guard == system.terms->boolean(false))
        continue;
      StaticStep &added = list.emplace_back(StaticStep{std::move(step), {}, rule.reader, bounds, {}});
      added.variant = variant;
      added.access = accessOf(added.step, bounds);
      added.fails = is_contained(ArrayRef(added.step.target).take_front(system.components.size()), ErrorLocation);
      for (uint32_t part : parts) {
        added.parts.push_back({part, place[part], added.step.target[part]});
        added.access.reads.set(part);
        added.access.writes[part] = !added.fails && place[part] != added.step.target[part];
      }
    }
  }
}

std::optional<std::vector<StaticStep>> StepSlots::listSteps(size_t most, const Budget &budget) {
  auto count = static_cast<uint32_t>(system.components.size());
  std::vector<StaticStep> list;
  if (is_contained(ArrayRef<Location>(initialPlace(system)).take_front(count), ErrorLocation))
    return list;
  Choice monitor{count, {}};
  if (!hasStepInvariant(system)) // No search continues after a violated step invariant.
    monitor.locations.push_back(ErrorLocation);
  for (Location at = 0; system.monitor && at < system.monitor->program.locations.size(); ++at)
    monitor.locations.push_back(at);

  SystemRules rules(system);
  WorkMeter meter(budget);
  uint64_t tried = 0;
  for (const SystemRule &rule : rules.all()) {
    SmallVector<Choice, 3> choices{{rule.component, {rule.transition->from}}};
    for (const SystemRule::Partner *partner : rule.partners)
      choices.push_back({partner->component, SmallVector<Location, 2>(partner->isReady.set_bits())});
    if (rule.dependsOnMonitor && rule.component != count)
      choices.push_back(monitor);
    uint64_t combinations = 1;
    for (const Choice &choice : choices)
      combinations = SaturatingMultiply<uint64_t>(combinations, choice.locations.size());
    if ((tried = SaturatingAdd(tried, combinations)) > most)
      return std::nullopt;
    if (combinations != 0)
      addSteps(rules, rule, choices, list);
    if (!meter.spend(std::exchange(work, 0)))
      return std::nullopt;
  }
  return list;
}

} // namespace tenon
