//===- StepTable.cpp - The steps of a system, compiled on demand ----------===//

#include "StepTable.h"

#include "StepReductions.h"
#include "tenon/Core/CompiledSteps/ListRoom.h"
#include "tenon/Core/Program/Choices.h"
#include "tenon/Core/Program/MessageColumns.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Core/Program/StepParts.h"
#include "tenon/Core/Program/TermInterpreter.h"
#include "tenon/Support/Activity.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

/// Returns the variables that must be stored at full capacity because of a symmetry. A symmetry moves the members of a
/// bit set bit by bit, and can move an array element only to one that has bits in the state.
static BitVector pinnedVariables(const ProgramSystem &system, const StepPlan &plan) {
  BitVector pinned(system.variables.size());
  if (!plan.reductions || plan.reductions->symmetries.empty())
    return pinned;
  const StepSlots &slots = *plan.reductions->slots;
  BitVector isSpare(slots.size());
  for (auto [id, variable] : enumerate(system.variables))
    for (BitVector spare = spareElementsOf(variable, plan.room.items); unsigned element : spare.set_bits())
      isSpare.set(slots.slotOf(id) + element);
  for (auto [id, variable] : enumerate(system.variables)) {
    // Treat a variable that contains a list, option or union as moved, because its lowered variables depend on each other.
    bool isMoved = variable.written && variable.written->type.mayHaveUnusedSlots();
    for (const StepSymmetry &symmetry : plan.reductions->symmetries)
      for (unsigned slot = slots.slotOf(id); slot < slots.slotOf(id + 1); ++slot) {
        const StepSymmetry::Image &image = symmetry.images[slot];
        if (isSpare[slot] != isSpare[image.slot] ||
            (isSpare[slot] && !image.values.empty() && image.exemptions.empty()))
          return pinned.set();
        isMoved |= image.slot != slot || !image.values.empty();
      }
    pinned[id] = isMoved && isSpare.find_first_in(slots.slotOf(id), slots.slotOf(id + 1)) < 0;
  }
  return pinned;
}

StepTable::StepTable(const ProgramSystem &source, StepPlan given, bool stopsAtViolation)
    : system(source), plan(std::move(given)), layout(source, plan.room, pinnedVariables(source, plan), plan.domains),
      rest(source), failsAtViolation(stopsAtViolation), unroller(source) {
  for (const BitField &field : layout.locations) {
    firstStation.push_back(stations.size());
    stations.resize(stations.size() + field.domain.size());
  }
  needsAllLocations = failsAtViolation && system.monitor && any_of(system.components, [](const Program &program) {
                        return !all_of(program.locations, std::mem_fn(&ProgramLocation::accepting));
                      });
  for (const SystemRule &rule : systemRules.all()) {
    stationAt(rule.component, rule.transition->from).rules.push_back(static_cast<uint32_t>(rules.size()));
    erase_if(rules.emplace_back(Rule{rule}).partners,
             [](const Partner *partner) { return partner->isReady.size() == 1 && partner->isReady[0]; });
    if (leadingComponents.empty() || leadingComponents.back() != rule.component)
      leadingComponents.push_back(rule.component);
  }
  for (auto [component, locations] : enumerate(plan.components))
    for (auto [location, at] : enumerate(locations))
      if (!at.safe.empty())
        addEagerRules(component, location);
  for (const Station &station : stations)
    findBundles(station.rules);
  addStart();
}

//===----------------------------------------------------------------------===//
// Rules
//===----------------------------------------------------------------------===//

void StepTable::findBundles(ArrayRef<uint32_t> rest) {
  constexpr size_t ManyWays = 4;
  while (!rest.empty()) {
    const ProgramTransition &first = *rules[rest.front()].transition;
    ArrayRef<uint32_t> bundle = rest.take_while([&](uint32_t number) {
      const ProgramTransition &other = *rules[number].transition;
      return other.action.choices == first.action.choices &&
             (!first.action.choices.empty() || other.range.Start == first.range.Start);
    });
    if (!first.action.choices.empty() || (bundle.size() >= ManyWays && first.range.isValid()))
      for (uint32_t number : bundle)
        if (rules[number].partners.empty())
          rules[number].bundle = bundle.front();
    rest = rest.drop_front(bundle.size());
  }
}

void StepTable::addEagerRules(uint32_t component, Location location) {
  const StepPlan::AtLocation &at = plan.components[component][location];
  Station &station = stationAt(component, location);
  for (uint32_t position : at.safe) {
    const ProgramTransition &transition = system.components[component].transitions[position];
    copy_if(station.rules, std::back_inserter(station.eager),
            [&](uint32_t rule) { return rules[rule].transition == &transition; });
    for (auto [buffer, bufferUsers] : enumerate(plan.bufferUsers))
      if (is_contained(bufferUsers, component))
        for (uint32_t rule : stationAt(buffer, 0).rules)
          if (rules[rule].reader == component && rules[rule].transition->action.label == transition.action.label &&
              !is_contained(station.eager, rule))
            station.eager.push_back(rule);
  }
  station.isEager = station.code.emplace(layout, ArrayRef<StepInput>()).add(at.condition);
  station.isLocal = at.isLocal;
  if (eagerComponents.empty() || eagerComponents.back() != component)
    eagerComponents.push_back(component);
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

bool StepTable::isLive(const Place &place, VariableId variable) const {
  uint32_t owner = system.variables[variable].component;
  return place[owner] != ErrorLocation && plan.components[owner][place[owner]].live[variable];
}

/// Makes the step to the initial states try only the solutions of `initially`.
static void takeInitialRows(PackedStep &start, const ProgramSystem &system) {
  std::vector<StepInput> others;
  const StepInput *input = start.source.inputs.data();
  DenseMap<VariableId, uint32_t> firstColumns;
  for (uint32_t column = 0; VariableId id : system.initialRows->variables)
    firstColumns[id] = std::exchange(column, column + std::max<uint64_t>(system.variables[id].sort.length, 1));

  for (const SystemStep::Update &update : start.source.updates) {
    if (system.variables[update.variable].initial)
      continue;
    bool isListed = firstColumns.contains(update.variable);
    for (uint64_t i = 0; i < std::max<uint64_t>(input->name->sort().length, 1); ++i)
      start.columns.push_back(isListed ? std::optional<uint32_t>(firstColumns[update.variable] + i) : std::nullopt);
    if (!isListed)
      others.push_back(*input);
    ++input;
  }
  start.inputCount = SaturatingMultiply<uint64_t>(countValues(others), system.initialRows->rows.size());
}

void StepTable::addStart() {
  SystemStep step;
  step.guard = system.terms->boolean(true);
  step.target = initialPlace(system);
  for (auto [id, variable] : enumerate(system.variables)) {
    if (!isLive(step.target, id))
      continue;
    if (!variable.initial)
      step.inputs.push_back(
          {system.terms->variable(FirstInput + step.inputs.size(), variable.sort), variable.low, variable.high});
    step.updates.push_back(
        {static_cast<VariableId>(id), variable.initial ? variable.initial : step.inputs.back().name});
  }
  if (system.initially)
    step.guard = conditionAfter(system.initially, step, system);
  compile(initialStep.emplace(prepare(std::move(step), nullptr, /*isInBundle=*/false)));
  if (system.initialRows)
    takeInitialRows(*initialStep, system);
  layout.startedBit.set(initialStep->bitsToSet.data(), 1);
}

void StepTable::markEagerComponents(PackedStep &step, uint32_t component) const {
  const StepPlan::AtLocation &at = plan.components[component][step.source.target[component]];
  if (!at.safe.empty() && at.isLocal)
    step.goOn.push_back(component);
  else if (!at.safe.empty())
    step.wokenComponents |= uint32_t(1) << component % 32;
  for (uint32_t end : plan.bufferUsers[component])
    if (!is_contained(make_first_range(step.source.movers), end))
      step.wokenComponents |= uint32_t(1) << end % 32;
}

using Conjuncts = SmallSetVector<Term, 8>;

/// Splits a condition into conjuncts, and adds them to `found`. For `a && b || a && c`, it adds the shared conjunct `a`
/// before the disjunction. A step to ERROR has such a guard, with one case for each check that can fail.
static void addConjuncts(Term condition, Conjuncts &found, TermContext &terms, unsigned depth = 0) {
  constexpr unsigned MaxDepth = 3;
  bool isNegated = condition->op() == TermOp::Not;
  Term junction = isNegated ? condition->operand(0) : condition;
  if (junction->op() != TermOp::And && junction->op() != TermOp::Or) {
    found.insert(condition);
    return;
  }
  auto parts = map_range(junction->operands(), [&](Term part) { return isNegated ? terms.notOf(part) : part; });
  if ((junction->op() == TermOp::And) != isNegated) {
    for (Term part : parts)
      addConjuncts(part, found, terms, depth);
    return;
  }
  std::optional<Conjuncts> common;
  for (Term part : parts) {
    if (depth == MaxDepth || (common && common->empty()))
      break;
    Conjuncts own;
    addConjuncts(part, own, terms, depth + 1);
    if (common)
      common->remove_if([&](Term known) { return !own.contains(known); });
    else
      common = std::move(own);
  }
  if (common)
    found.set_union(*common);
  found.insert(condition);
}

/// Returns the range conditions of the choices. They need no test, because the loop over a choice's values stays within
/// them.
static SmallVector<Term, 2> boundsOfChoices(ArrayRef<StepInput> chosen, TermContext &terms) {
  SmallVector<Term, 2> bounds;
  for (const StepInput &input : chosen)
    if (input.low)
      append_range(bounds, input.admits(terms, input.name)->operands());
  return bounds;
}

void StepTable::splitGuard(PackedStep &step, bool isInBundle) const {
  TermContext &terms = *system.terms;
  Term guard = step.source.guard;
  ArrayRef<StepInput> chosen = ArrayRef(step.source.inputs).take_back(choiceCountOf(system, step.source.movers));
  SmallVector<Term, 4> early, late;
  Conjuncts parts;
  if (step.source.inputs.empty() && !isInBundle)
    parts.insert(guard);
  else
    addConjuncts(guard, parts, terms);
  for (Term part : parts)
    (!step.source.inputs.empty() && mentionsInputs(part) ? late : early).push_back(part);
  for (Term bound : boundsOfChoices(chosen, terms))
    erase(late, bound);
  Term first = early.size() == 1 ? early.front() : terms.andOf(early), filter = terms.andOf(late);
  if (first != terms.boolean(true))
    step.guard.term = first;
  if (!late.empty())
    step.filter.term = filter;
  for (const StepInput &input : chosen) {
    SmallDomain values{-PackedMachine::MaxIndex, PackedMachine::MaxIndex};
    if (input.low)
      chooseValues(input, [&](SmallDomain domain) { return (values = domain).low; });
    step.choices.push_back({0, values});
  }
}

SmallVector<Term, 2> conjunctsExcept(const PackedStep &step, ArrayRef<Term> given) {
  SmallVector<Term, 2> found;
  for (const PackedCode::CompiledTerm *part : {&step.guard, &step.filter})
    copy_if(conjunctsOf(*part), std::back_inserter(found), [&](Term one) { return !is_contained(given, one); });
  return found;
}

StepTable::JointFailure StepTable::jointFailureOf(ArrayRef<const PackedStep *> steps, ArrayRef<Term> given) {
  std::lock_guard guard(lock);
  TermContext &terms = *system.terms;
  std::vector<SmallVector<Term, 2>> cases;
  Conjuncts successConjuncts;
  for (const PackedStep *step : make_filter_range(steps, std::mem_fn(&PackedStep::fails))) {
    cases.push_back(conjunctsExcept(*step, given));
    // Negate the guard of the step to ERROR in its original form, and not as split into conjuncts, because the guard of the
    // successful step contains it in that form.
    SmallVector<Term, 2> bounds = boundsOfChoices(ArrayRef(step->source.inputs).take_back(step->choices.size()), terms);
    auto isOpen = [&](Term part) {
      Conjuncts own;
      addConjuncts(part, own, terms);
      return any_of(own, [&](Term one) { return !is_contained(given, one) && !is_contained(bounds, one); });
    };
    PackedCode::CompiledTerm written{step->source.guard};
    addConjuncts(terms.notOf(terms.andOf(to_vector(make_filter_range(conjunctsOf(written), isOpen)))), successConjuncts,
                 terms);
  }
  return {factorizer.disjunctionOf(to_vector_of<ArrayRef<Term>>(cases)),
          {successConjuncts.begin(), successConjuncts.end()}};
}

/// A step that fails before it makes a choice fails for every value of the choice, even for the unused elements of a
/// list. So the scan tries only one value, unless the step's label or a fairness obligation depends on the value.
uint32_t PackedStep::addScan(size_t choice, PackedCode &into) const {
  ArrayRef<StepInput> chosen = ArrayRef(source.inputs).take_back(choices.size());
  bool needsOneValue = fails && chosen[choice].low && source.duties.empty() &&
                       none_of(source.message, [](Term value) { return mentionsInputs(value); });
  return into.addScan(conjunctsOf(filter), chosen[choice].name, chosen.front().name->variable(),
                      needsOneValue ? std::optional(choices[choice].values.low) : std::nullopt);
}

/// Compiles a prepared step. This writes only the step's code and the numbers of its routines and scans, so other threads
/// may meanwhile read its terms to compile a fused routine.
void StepTable::compile(PackedStep &step) const {
  for (const auto &[variable, value] : step.updates)
    step.code.declareTerm(value.term);
  for (const PackedCode::CompiledTerm *condition : {&step.guard, &step.filter})
    if (condition->term)
      step.code.declareTerm(condition->term);
  for (PackedCode::CompiledTerm *condition : {&step.guard, &step.filter})
    if (condition->term)
      condition->routine = step.code.add(condition->term).routine;
  for (auto [number, choice] : enumerate(step.choices))
    choice.scan = step.addScan(number, step.code);
  for (auto &[variable, value] : step.updates)
    value.routine = step.code.addAssignment(variable, value.term).routine;
  if (!plan.namesSteps || step.source.movers.empty())
    return;
  step.sharedOrReaderBits.resize(layout.words());
  for (VariableId id : make_first_range(step.updates))
    if (isReaderVariable(system.variables[id], step.source, system))
      for (const BitField &field : layout.cellsOf(id))
        step.sharedOrReaderBits[field.word] |= field.mask;
  const ProgramAction &action = transitionAt(system, step.source.movers.front()).action;
  if (passesColumns(action))
    step.partsInColumns = partsOfMessage(*action.message);
  // The arguments of a step that has a name in the source are not in its label, so only a communication needs its message.
  if (action.communicates())
    for (Term value : step.source.message)
      step.message.push_back(step.code.add(value));
  for (const FairnessDuty &duty : step.source.duties)
    for (std::vector<PackedCode::CompiledTerm> &values = step.duties.emplace_back(); Term value : duty.values)
      values.push_back(step.code.add(value));
  if (step.source.overwrites)
    step.overwrites = step.code.add(step.source.overwrites);
}

/// Builds a PackedStep without compiling its code. `from` is null for the step to the initial states.
PackedStep StepTable::prepare(SystemStep source, const Place *from, bool isInBundle) {
  source.guard = factorizer.factored(source.guard);
  unroller.unroll(source);
  PackedStep step(layout, std::move(source));
  const Place &target = step.source.target;
  splitGuard(step, isInBundle);
  step.inputCount = countValues(step.received());
  step.bitsToClear.resize(layout.words());
  step.bitsToSet.resize(layout.words());
  for (auto [component, location] : enumerate(target))
    if (!from || (*from)[component] != location)
      step.targets.emplace_back(component, location);
  step.fails = is_contained(ArrayRef(target).take_front(system.components.size()), ErrorLocation) ||
               (failsAtViolation && !needsAllLocations && isViolation(system, target));
  if (step.fails)
    return step;
  for (auto [component, location] : step.targets) {
    const BitField &field = layout.locations[component];
    step.bitsToClear[field.word] |= field.mask;
    field.set(step.bitsToSet.data(), static_cast<int32_t>(location));
  }
  for (const SystemStep::Update &update : step.source.updates)
    if (isLive(target, update.variable))
      step.updates.emplace_back(update.variable, PackedCode::CompiledTerm{update.value});
  for (uint32_t component = 0; component < system.components.size(); ++component) {
    if (from && !is_contained(make_first_range(step.source.movers), component))
      continue;
    if (!plan.namesSteps)
      markEagerComponents(step, component);
    if (from)
      for (unsigned id : plan.components[component][(*from)[component]].live.set_bits())
        for (const BitField &field : isLive(target, id) ? ArrayRef<BitField>() : layout.cellsOf(id))
          step.bitsToClear[field.word] |= field.mask;
  }
  return step;
}

/// Estimates the work of preparing and compiling a step.
static Work workOfStep(const PackedStep &step) {
  constexpr Work WorkOfStep = 10'000, WorkOfTerm = 1000;
  SmallVector<Term, 8> roots{step.source.guard};
  for (const PackedCode::CompiledTerm &value : make_second_range(step.updates))
    roots.push_back(value.term);
  return WorkOfStep + WorkOfTerm * countSubterms(roots);
}

/// Returns the steps of a rule in this state, and prepares them on first use. The caller must hold the lock.
std::vector<PackedStep> &StepTable::preparedSteps(uint32_t number, const uint64_t *state) {
  const Rule &rule = rules[number];
  Place place = layout.placeOf(state);
  SmallVector<uint32_t, 4> key{number};
  append_range(key, rule.locationsIn(place));
  auto [entry, isNew] = compiled.try_emplace(key);
  if (!isNew)
    return entry->second;
  Activity activity("compiling");
  Activity::setSourceLine(rule.transition->range.Start);
  for (SystemStep &step : systemRules.stepsOf(systemRules.all()[number], place))
    workOfCompiling +=
        workOfStep(entry->second.emplace_back(prepare(std::move(step), &place, rule.bundle.has_value())));
  return entry->second;
}

const std::vector<PackedStep> &StepTable::uncompiledStepsOf(uint32_t rule, const uint64_t *state) {
  std::lock_guard guard(lock);
  return preparedSteps(rule, state);
}

const std::vector<PackedStep> &StepTable::stepsOf(uint32_t rule, const uint64_t *state) {
  std::lock_guard guard(lock);
  std::vector<PackedStep> &steps = preparedSteps(rule, state);
  for (PackedStep &step : steps)
    if (!std::exchange(step.hasCode, true))
      compile(step);
  return steps;
}

uint32_t StepTable::ruleOf(const StaticStep &step) const {
  auto leads = [&](auto mover) { return mover.first == step.parts.front().component; };
  const ProgramTransition &transition = transitionAt(system, *find_if(step.step.movers, leads));
  return *find_if(stations[stationNumber(step.parts.front().component, transition.from)].rules, [&](uint32_t rule) {
    return rules[rule].transition == &transition && rules[rule].reader == step.reader;
  });
}

const PackedStep &StepTable::compiledOf(const StaticStep &step) {
  Place place = initialPlace(system);
  for (const StaticStep::Part &part : step.parts)
    place[part.component] = part.from;
  SmallVector<uint64_t, 4> state(layout.words());
  for (auto [field, location] : zip(layout.locations, place))
    field.set(state.data(), static_cast<int32_t>(location));
  return stepsOf(ruleOf(step), state.data())[step.variant];
}

} // namespace tenon
