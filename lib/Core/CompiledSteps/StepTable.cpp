//===- StepTable.cpp - The steps of a system, compiled on demand ----------===//

#include "StepTable.h"

#include "ChoiceSuccessors.h"
#include "StepReductions.h"
#include "tenon/Core/CompiledSteps/ListRoom.h"
#include "tenon/Core/Program/Choices.h"
#include "tenon/Core/Program/MessageColumns.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Core/Program/StepParts.h"
#include "tenon/Core/Program/TermInterpreter.h"
#include "tenon/Support/Activity.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

/// Returns the variables that must be stored at full capacity because of a symmetry. A symmetry moves the members of a
/// bit set bit by bit, and can move an array element only to one that has bits in the state.
static BitVector variablesNeedingAllBits(const ProgramSystem &system, const StepPlan &plan) {
  BitVector pinned(system.variables.size());
  if (!plan.reductions || plan.reductions->symmetries.empty())
    return pinned;
  const StepSlots &slots = *plan.reductions->slots;
  BitVector isSpare(slots.size());
  for (auto [id, variable] : enumerate(system.variables))
    for (BitVector spare = elementsBeyondLength(variable, plan.reservedCapacity.listItems);
         unsigned element : spare.set_bits())
      isSpare.set(slots.slotOf(id) + element);
  for (auto [id, variable] : enumerate(system.variables)) {
    // Treat a variable that contains a list, option or union as moved, because its lowered variables depend on each
    // other.
    bool isMoved = variable.sourcePath && variable.sourcePath->variableType.mayHaveUnusedSlots();
    for (const StepSymmetry &symmetry : plan.reductions->symmetries)
      for (unsigned slot = slots.slotOf(id); slot < slots.slotOf(id + 1); ++slot) {
        const StepSymmetry::SlotImage &image = symmetry.images[slot];
        if (isSpare[slot] != isSpare[image.targetSlot] ||
            (isSpare[slot] && !image.imageOfValue.empty() && image.exemptions.empty()))
          return pinned.set();
        isMoved |= image.targetSlot != slot || !image.imageOfValue.empty();
      }
    pinned[id] = isMoved && isSpare.find_first_in(slots.slotOf(id), slots.slotOf(id + 1)) < 0;
  }
  return pinned;
}

StepTable::StepTable(const ProgramSystem &source, StepPlan given, bool stopsAtViolation)
    : system(source), plan(std::move(given)),
      layout(source, plan.reservedCapacity, variablesNeedingAllBits(source, plan), plan.slotDomains),
      validEndPlaces(source), failsAtViolation(stopsAtViolation), unroller(source) {
  for (const BitField &field : layout.locationFields) {
    firstLocationIndex.push_back(locationRules.size());
    locationRules.resize(locationRules.size() + field.domain.size());
  }
  violationNeedsAllLocations =
      failsAtViolation && system.monitor && any_of(system.components, [](const Program &program) {
        return !all_of(program.locations, std::mem_fn(&ProgramLocation::accepting));
      });
  for (const SystemRule &rule : systemRules.all()) {
    locationRulesAt(rule.component, rule.transition->from).rules.push_back(static_cast<uint32_t>(rules.size()));
    erase_if(rules.emplace_back(Rule{rule}).partners,
             [](const Partner *partner) { return partner->readyLocations.size() == 1 && partner->readyLocations[0]; });
    if (leadingComponents.empty() || leadingComponents.back() != rule.component)
      leadingComponents.push_back(rule.component);
  }
  for (auto [component, locations] : enumerate(plan.locationPlans))
    for (auto [location, at] : enumerate(locations))
      if (!at.safeTransitions.empty())
        addEagerRules(component, location);
  for (const LocationRules &atLocation : locationRules)
    findRuleBundles(atLocation.rules);
  addStepToInitialStates();
}

//===----------------------------------------------------------------------===//
// Rules
//===----------------------------------------------------------------------===//

void StepTable::findRuleBundles(ArrayRef<uint32_t> rest) {
  while (!rest.empty()) {
    const ProgramTransition &first = *rules[rest.front()].transition;
    ArrayRef<uint32_t> bundle = rest.take_while([&](uint32_t number) {
      const ProgramTransition &other = *rules[number].transition;
      return other.action.choices == first.action.choices &&
             (!first.action.choices.empty() || other.range.Start == first.range.Start);
    });
    if (!first.action.choices.empty() || (bundle.size() >= tuning::MinPathsToCompileTogether && first.range.isValid()))
      for (uint32_t number : bundle)
        if (rules[number].partners.empty())
          rules[number].firstRuleOfBundle = bundle.front();
    rest = rest.drop_front(bundle.size());
  }
}

void StepTable::addEagerRules(uint32_t component, Location location) {
  const StepPlan::LocationPlan &at = plan.locationPlans[component][location];
  LocationRules &atLocation = locationRulesAt(component, location);
  for (uint32_t position : at.safeTransitions) {
    const ProgramTransition &transition = system.components[component].transitions[position];
    copy_if(atLocation.rules, std::back_inserter(atLocation.eagerRules),
            [&](uint32_t rule) { return rules[rule].transition == &transition; });
    for (auto [buffer, bufferUsers] : enumerate(plan.bufferUsers))
      if (is_contained(bufferUsers, component))
        for (uint32_t rule : locationRulesAt(buffer, 0).rules)
          if (rules[rule].reader == component && rules[rule].transition->action.label == transition.action.label &&
              !is_contained(atLocation.eagerRules, rule))
            atLocation.eagerRules.push_back(rule);
  }
  atLocation.eagerCondition = atLocation.code.emplace(layout, ArrayRef<StepInput>()).compileTerm(at.eagerCondition);
  atLocation.hasLocalEagerRules = at.usesNoBuffer;
  if (eagerComponents.empty() || eagerComponents.back() != component)
    eagerComponents.push_back(component);
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

bool StepTable::isLive(const Place &place, VariableId variable) const {
  uint32_t owner = system.variables[variable].component;
  return place[owner] != ErrorLocation && plan.locationPlans[owner][place[owner]].liveVariables[variable];
}

/// Makes the step to the initial states try only the solutions of `initially`.
static void restrictToInitialRows(PackedStep &start, const ProgramSystem &system) {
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
      start.initialRowColumns.push_back(isListed ? std::optional<uint32_t>(firstColumns[update.variable] + i)
                                                 : std::nullopt);
    if (!isListed)
      others.push_back(*input);
    ++input;
  }
  start.inputCombinationCount = SaturatingMultiply<uint64_t>(countValues(others), system.initialRows->rows.size());
}

void StepTable::addStepToInitialStates() {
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
  compile(initialStep.emplace(prepareStep(std::move(step), nullptr, /*isInBundle=*/false)));
  if (system.initialRows)
    restrictToInitialRows(*initialStep, system);
  layout.startedBit.set(initialStep->bitsToSet.data(), 1);
}

void StepTable::markEagerComponents(PackedStep &step, uint32_t component) const {
  const StepPlan::LocationPlan &at = plan.locationPlans[component][step.source.target[component]];
  if (!at.safeTransitions.empty() && at.usesNoBuffer)
    step.locallyEagerComponents.push_back(component);
  else if (!at.safeTransitions.empty())
    step.bufferEagerComponents |= uint32_t(1) << component % 32;
  for (uint32_t end : plan.bufferUsers[component])
    if (!is_contained(make_first_range(step.source.movers), end))
      step.bufferEagerComponents |= uint32_t(1) << end % 32;
}

using Conjuncts = SmallSetVector<Term, 8>;

/// Splits a condition into conjuncts, and adds them to `found`. For `a && b || a && c`, it adds the shared conjunct `a`
/// before the disjunction. A step to ERROR has such a guard, with one case for each check that can fail.
static void addConjuncts(Term condition, Conjuncts &found, TermContext &terms, unsigned depth = 0) {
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
    if (depth == tuning::MaxSharedConjunctDepth || (common && common->empty()))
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
      append_range(bounds, input.boundsCondition(terms, input.name)->operands());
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
    step.inputGuard.term = filter;
  for (const StepInput &input : chosen) {
    SmallDomain values{-PackedMachine::MaxIndex, PackedMachine::MaxIndex};
    if (input.low)
      chooseValues(input, [&](SmallDomain domain) { return (values = domain).low; });
    step.choices.push_back({0, values});
  }
}

SmallVector<Term, 2> conjunctsExcept(const PackedStep &step, ArrayRef<Term> given) {
  SmallVector<Term, 2> found;
  for (const PackedCode::CompiledTerm *part : {&step.guard, &step.inputGuard})
    copy_if(conjunctsOf(*part), std::back_inserter(found), [&](Term one) { return !is_contained(given, one); });
  return found;
}

StepTable::JointFailure StepTable::jointFailureOf(ArrayRef<const PackedStep *> steps, ArrayRef<Term> given) {
  std::lock_guard guard(lock);
  TermContext &terms = *system.terms;
  std::vector<SmallVector<Term, 2>> cases;
  Conjuncts successConjuncts;
  for (const PackedStep *step : make_filter_range(steps, std::mem_fn(&PackedStep::leadsToError))) {
    cases.push_back(conjunctsExcept(*step, given));
    // Negate the guard of the step to ERROR in its original form, and not as split into conjuncts, because the guard of
    // the successful step contains it in that form.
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
  return {factorizer.factoredDisjunctionOf(to_vector_of<ArrayRef<Term>>(cases)),
          {successConjuncts.begin(), successConjuncts.end()}};
}

/// A step that fails before it makes a choice fails for every value of the choice, even for the unused elements of a
/// list. So the scan tries only one value, unless the step's label or a fairness obligation depends on the value.
uint32_t PackedStep::addCandidateScan(size_t choice, PackedCode &into) const {
  ArrayRef<StepInput> chosen = ArrayRef(source.inputs).take_back(choices.size());
  bool needsOneValue = leadsToError && chosen[choice].low && source.duties.empty() &&
                       none_of(source.message, [](Term value) { return mentionsInputs(value); });
  return into.addCandidateScan(conjunctsOf(inputGuard), chosen[choice].name, chosen.front().name->variable(),
                               needsOneValue ? std::optional(choices[choice].values.low) : std::nullopt);
}

/// Compiles a prepared step. This writes only the step's code and the numbers of its routines and scans, so other
/// threads may meanwhile read its terms to compile a fused routine.
void StepTable::compile(PackedStep &step) const {
  for (const auto &[variable, value] : step.updates)
    step.code.declareTerm(value.term);
  for (const PackedCode::CompiledTerm *condition : {&step.guard, &step.inputGuard})
    if (condition->term)
      step.code.declareTerm(condition->term);
  for (PackedCode::CompiledTerm *condition : {&step.guard, &step.inputGuard})
    if (condition->term)
      condition->routine = step.code.compileTerm(condition->term).routine;
  for (auto [number, choice] : enumerate(step.choices))
    if (choice.successor.term)
      choice.successor = step.code.compileTerm(choice.successor.term);
    else
      choice.candidateScan = step.addCandidateScan(number, step.code);
  for (auto &[variable, value] : step.updates)
    value.routine = step.code.compileAssignment(variable, value.term).routine;
  if (!plan.namesSteps || step.source.movers.empty())
    return;
  step.sharedOrReaderBits.resize(layout.words());
  for (VariableId id : make_first_range(step.updates))
    if (isSharedOrReaderVariable(system.variables[id], step.source, system))
      for (const BitField &field : layout.fieldsOf(id))
        step.sharedOrReaderBits[field.word] |= field.mask;
  const ProgramAction &action = transitionAt(system, step.source.movers.front()).action;
  if (passesColumns(action))
    step.columnMessageTypes = partsOfMessage(*action.message);
  // The arguments of a step that has a name in the source are not in its label, so only a communication needs its
  // message.
  if (action.communicates())
    for (Term value : step.source.message)
      step.message.push_back(step.code.compileTerm(value));
  for (const FairnessDuty &duty : step.source.duties)
    for (std::vector<PackedCode::CompiledTerm> &values = step.fairnessDutyValues.emplace_back();
         Term value : duty.values)
      values.push_back(step.code.compileTerm(value));
  if (step.source.overwrites)
    step.blindWriteCondition = step.code.compileTerm(step.source.overwrites);
}

/// Builds a PackedStep without compiling its code. `from` is null for the step to the initial states.
PackedStep StepTable::prepareStep(SystemStep source, const Place *from, bool isInBundle) {
  SmallVector<Term, 1> successors = takeChoiceSuccessors(source, system);
  source.guard = factorizer.factored(source.guard);
  unroller.unroll(source);
  PackedStep step(layout, std::move(source));
  const Place &target = step.source.target;
  splitGuard(step, isInBundle);
  for (auto [choice, successor] : zip_equal(step.choices, successors))
    choice.successor.term = successor;
  step.inputCombinationCount = countValues(step.receivedInputs());
  step.bitsToClear.resize(layout.words());
  step.bitsToSet.resize(layout.words());
  for (auto [component, location] : enumerate(target))
    if (!from || (*from)[component] != location)
      step.targetLocations.emplace_back(component, location);
  step.leadsToError = is_contained(ArrayRef(target).take_front(system.components.size()), ErrorLocation) ||
                      (failsAtViolation && !violationNeedsAllLocations && isViolation(system, target));
  if (step.leadsToError)
    return step;
  for (auto [component, location] : step.targetLocations) {
    const BitField &field = layout.locationFields[component];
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
      for (unsigned id : plan.locationPlans[component][(*from)[component]].liveVariables.set_bits())
        for (const BitField &field : isLive(target, id) ? ArrayRef<BitField>() : layout.fieldsOf(id))
          step.bitsToClear[field.word] |= field.mask;
  }
  return step;
}

/// Estimates the work of preparing and compiling a step.
static Work workOfCompilingStep(const PackedStep &step) {
  SmallVector<Term, 8> roots{step.source.guard};
  for (const PackedCode::CompiledTerm &value : make_second_range(step.updates))
    roots.push_back(value.term);
  return tuning::WorkOfCompilingStep + tuning::WorkOfCompilingStepTerm * countSubterms(roots);
}

/// Returns the steps of a rule in this state, and prepares them on first use. The caller must hold the lock.
std::vector<PackedStep> &StepTable::preparedSteps(uint32_t number, const uint64_t *state) {
  const Rule &rule = rules[number];
  Place place = layout.placeOf(state);
  SmallVector<uint32_t, 4> key{number};
  append_range(key, rule.relevantLocationsIn(place));
  auto [entry, isNew] = packedStepCache.try_emplace(key);
  if (!isNew)
    return entry->second;
  Activity activity("compiling");
  Activity::setSourceLine(rule.transition->range.Start);
  for (SystemStep &step : systemRules.stepsOf(systemRules.all()[number], place))
    workOfCompiling += workOfCompilingStep(
        entry->second.emplace_back(prepareStep(std::move(step), &place, rule.firstRuleOfBundle.has_value())));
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
  auto leads = [&](auto mover) { return mover.first == step.participants.front().component; };
  const ProgramTransition &transition = transitionAt(system, *find_if(step.step.movers, leads));
  return *find_if(
      locationRules[locationIndexOf(step.participants.front().component, transition.from)].rules,
      [&](uint32_t rule) { return rules[rule].transition == &transition && rules[rule].reader == step.reader; });
}

const PackedStep &StepTable::compiledStepOf(const StaticStep &step) {
  Place place = initialPlace(system);
  for (const StaticStep::StepParticipant &part : step.participants)
    place[part.component] = part.from;
  SmallVector<uint64_t, 4> state(layout.words());
  for (auto [field, location] : zip(layout.locationFields, place))
    field.set(state.data(), static_cast<int32_t>(location));
  return stepsOf(ruleOf(step), state.data())[step.indexInRule];
}

} // namespace tenon
