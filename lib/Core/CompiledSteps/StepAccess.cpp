//===- StepAccess.cpp - What steps read and write -------------------------===//

#include "tenon/Core/CompiledSteps/StepAccess.h"

#include "tenon/Core/Program/StepParts.h"

#include "tenon/Core/CompiledSteps/SystemRules.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Core/Program/TermInterpreter.h"
#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/MathExtras.h"

#include <map>

using namespace llvm;

namespace tenon {

StepSlots::StepSlots(const ProgramSystem &source)
    : system(source), rowLayout(source.variables), locationCount(initialPlace(source).size()),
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
    for (const ProgramAction::Store &store : transition.action.secondHalfOrWhole().stores) {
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
  TermContext &terms = *system.terms;
  const ProgramVariable &variable = system.variables[id];
  const Program &program = system.components[variable.component];
  std::optional<SmallDomain> domain = smallDomainOf(variable);
  Term self = terms.variable(id, variable.sort);
  if (variable.sort.kind != SortKind::Int || !domain || domain->size() > tuning::MaxBoundedCounterValues ||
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
    for (const ProgramTransition &transition : program.transitionsFrom(location)) {
      const ProgramAction &action = transition.action.secondHalfOrWhole();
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

void StepSlots::setVariableBounds(ArrayRef<StaticStep::Bounds> bounds, bool isOn) {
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

  size_t termsVisited() const { return visitedReads.size() + visitedAssignments.size(); }

  void recordReads(Term term) { recordReads(term, elementsAtIndex(term, nullptr)); }

  void recordAssignment(VariableId variable, Term value) {
    bool isArray = value->sort().kind == SortKind::Array;
    if ((value->op() == TermOp::Variable && value->variable() == variable) ||
        !visitedAssignments.insert({value, variable}).second)
      return;
    if (isArray && value->op() == TermOp::IfThenElse) {
      recordReads(value->operand(0));
      recordAssignment(variable, value->operand(1));
      recordAssignment(variable, value->operand(2));
    } else if (value->op() == TermOp::Copy) {
      CopyParts parts(value);
      recordAssignment(variable, parts.array);
      recordCopyReads(parts);
      markSlots(access.writes, variable, copiedRangeOf(parts, value, {Rational(), Rational()}));
    } else if (value->op() == TermOp::Store) {
      recordAssignment(variable, value->operand(0));
      recordReads(value->operand(1));
      recordReads(value->operand(2));
      markSlots(access.writes, variable, elementsAtIndex(value, value->operand(1)));
    } else {
      recordReads(value);
      markSlots(access.writes, variable, elementsAtIndex(value, nullptr));
    }
  }

  StepAccess access;

private:
  using ElementRange = std::pair<unsigned, unsigned>; ///< A half-open range of element positions.

  /// Returns the elements that an index can select, or all if it is null. A scalar has one element.
  ElementRange elementsAtIndex(Term value, Term index) const {
    return elementsWithin(value, index ? intervals.bounds(index) : TermBounds());
  }

  static ElementRange elementsWithin(Term value, const TermBounds &bounds) {
    auto length = static_cast<int64_t>(std::max<uint64_t>(value->sort().length, 1));
    auto inside = [&](const DynamicAPInt &number) {
      return number < 0 ? 0 : number > length ? length : static_cast<int64_t>(number);
    };
    int64_t first = bounds.low ? inside(bounds.low->numerator) : 0;
    return {first, std::max(first, bounds.high ? inside(bounds.high->numerator + 1) : length)};
  }

  /// Returns the positions that a Copy can write, offset by `shift`.
  ElementRange copiedRangeOf(const CopyParts &copy, Term array, const TermBounds &shift) const {
    TermBounds at = intervals.bounds(copy.at), count = intervals.bounds(copy.count), all;
    if (at.low && shift.low)
      all.low = *at.low + *shift.low;
    if (at.high && count.high && shift.high)
      all.high = *at.high + *count.high + *shift.high - Rational(DynamicAPInt(1));
    return elementsWithin(array, all);
  }

  void recordCopyReads(const CopyParts &copy) {
    for (Term number : {copy.at, copy.count, copy.shift})
      recordReads(number);
    recordReads(copy.source, copiedRangeOf(copy, copy.source, intervals.bounds(copy.shift)));
  }

  void markSlots(BitVector &set, VariableId variable, ElementRange elements) const {
    if (variable < FirstInput)
      set.set(slots.slotOf(variable) + elements.first, slots.slotOf(variable) + elements.second);
  }

  void recordReads(Term term, ElementRange elements) {
    if (term->op() == TermOp::Variable)
      return markSlots(access.reads, term->variable(), elements);
    if (isConstant(term) || !visitedReads.insert({term, elements}).second)
      return;
    if (term->op() == TermOp::Copy) {
      recordReads(CopyParts(term).array, elements);
      return recordCopyReads(CopyParts(term));
    }
    for (Term operand : term->operands())
      if (operand->sort().kind != SortKind::Array || term->op() == TermOp::Equal || term->op() == TermOp::Loop)
        recordReads(operand);
      else
        recordReads(operand, term->op() == TermOp::Select ? elementsAtIndex(operand, term->operand(1)) : elements);
  }

  const StepSlots &slots;
  mutable RangeSimplifier intervals;
  SmallDenseSet<std::pair<Term, ElementRange>, 32> visitedReads;
  SmallDenseSet<std::pair<Term, VariableId>, 8> visitedAssignments;
};

} // namespace

StepAccess StepSlots::accessOf(const SystemStep &step, ArrayRef<StaticStep::Bounds> bounds) {
  setVariableBounds(bounds, true);
  AccessFinder finder(*this, narrowedVariables, *system.terms);
  finder.recordReads(step.guard);
  for (const SystemStep::Update &update : step.updates)
    finder.recordAssignment(update.variable, update.value);
  setVariableBounds(bounds, false);
  work += tuning::WorkOfStepAccessAnalysis + tuning::WorkOfTermAccessAnalysis * finder.termsVisited();
  return std::move(finder.access);
}

//===----------------------------------------------------------------------===//
// All steps
//===----------------------------------------------------------------------===//

/// Appends the steps of a rule for each combination of locations in `choices`. The first entry of `choices` is for the
/// component that initiates the rule.
void StepSlots::addSteps(const SystemRules &rules, const SystemRule &rule, ArrayRef<PartnerLocations> choices,
                         std::vector<StaticStep> &list) {
  Place place = initialPlace(system);
  for (uint64_t combination = 0;; ++combination) {
    uint64_t rest = combination;
    for (const PartnerLocations &choice : choices) {
      place[choice.component] = choice.locations[rest % choice.locations.size()];
      rest /= choice.locations.size();
    }
    if (rest != 0)
      return;
    std::vector<SystemStep> steps = rules.stepsOf(rule, place);
    for (auto [variant, step] : enumerate(steps)) {
      auto parts = to_vector<4>(map_range(choices, std::mem_fn(&PartnerLocations::component)));
      for (uint32_t memory : memoriesOf(system, step.movers))
        parts.insert(find(parts, system.components.size()), memory);
      SmallVector<StaticStep::Bounds, 2> bounds;
      for (uint32_t part : parts)
        append_range(bounds, boundsAt(part, place[part]));
      if (!bounds.empty() && !isConstant(step.guard)) {
        setVariableBounds(bounds, true);
        step.guard = simplifiedByRanges(step.guard, narrowedVariables, *system.terms);
        setVariableBounds(bounds, false);
      }
      if (step.guard == system.terms->boolean(false))
        continue;
      StaticStep &added = list.emplace_back(StaticStep{std::move(step), {}, rule.reader, bounds, {}});
      added.indexInRule = variant;
      added.access = accessOf(added.step, bounds);
      added.leadsToError =
          is_contained(ArrayRef(added.step.target).take_front(system.components.size()), ErrorLocation);
      for (uint32_t part : parts) {
        added.participants.push_back({part, place[part], added.step.target[part]});
        added.access.reads.set(part);
        added.access.writes[part] = !added.leadsToError && place[part] != added.step.target[part];
      }
    }
  }
}

std::optional<std::vector<StaticStep>> StepSlots::listSteps(size_t most, const Budget &budget) {
  auto count = static_cast<uint32_t>(system.components.size());
  std::vector<StaticStep> list;
  if (is_contained(ArrayRef<Location>(initialPlace(system)).take_front(count), ErrorLocation))
    return list;
  PartnerLocations monitor{count, {}};
  if (!hasStepInvariant(system)) // No search continues after a violated step invariant.
    monitor.locations.push_back(ErrorLocation);
  for (Location at = 0; system.monitor && at < system.monitor->program.locations.size(); ++at)
    monitor.locations.push_back(at);

  SystemRules rules(system);
  WorkMeter meter(budget);
  uint64_t tried = 0;
  for (const SystemRule &rule : rules.all()) {
    SmallVector<PartnerLocations, 3> choices{{rule.component, {rule.transition->from}}};
    for (const SystemRule::Partner *partner : rule.partners)
      choices.push_back({partner->component, SmallVector<Location, 2>(partner->readyLocations.set_bits())});
    if (rule.dependsOnMonitor && rule.component != count)
      choices.push_back(monitor);
    uint64_t combinations = 1;
    for (const PartnerLocations &choice : choices)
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
