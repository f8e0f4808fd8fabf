//===- SystemSurvey.cpp - The steps that the threads of a system take -----===//

#include "SystemSurvey.h"

#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/Program/TermInterpreter.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

uint64_t stateLimitOfThreads(const Budget &budget) {
  constexpr uint64_t DefaultStateLimit = 500'000;
  return budget.stateLimit() == UINT64_MAX ? DefaultStateLimit : budget.stateLimit();
}

LabelId SystemSurvey::actionOf(const ObservedStep &step) const {
  const ProgramAction &first = transitionAt(system, step.participants.front()).action;
  Delivery delivery = step.message.size() >= first.sentValues.size() + first.inputs.size() ? Delivery::Complete
                      : step.message.size() >= first.sentValues.size()                     ? Delivery::ResultFailed
                                                                                           : Delivery::ArgumentsFailed;
  return system.labels->plain(valueLabel(*system.labels, first, step.message, delivery));
}

namespace {

/// Finds the memory locations (StateCells) that one step reads and writes in one state.
class AccessFinder {
public:
  AccessFinder(const SystemSurvey &survey, ValueRow before, ArrayRef<DataValue> given);
  std::map<uint32_t, CellAccess> run(const SystemStep &step, ValueRow after);

private:
  void addReads(Term term);
  void addStores(VariableId id, Term value);
  Rational evaluateAndRecordReads(Term term);

  const StateCells &cells;
  TermContext &terms;
  ValueRow stateBefore;
  std::vector<DataValue> values;
  std::vector<Term> inputs;
  std::map<uint32_t, CellAccess> accesses;
  std::set<VariableElement> storedElements;
};

class SystemSurveyor {
public:
  explicit SystemSurveyor(SystemSurvey &result) : survey(result) {}
  Lowered<void> run(const std::string &name, const Budget &budget);

private:
  /// The concrete executions of one symbolic step that have been recorded. Each is identified by the step's inputs and
  /// the values at `relevantPositions` of the state vector.
  struct ConcreteSteps {
    SetVector<size_t> relevantPositions;
    std::map<std::vector<int64_t>, size_t> stepIndexByValues;
  };

  ConcreteSteps &concreteStepsOf(const SystemStep &step);
  uint32_t recordStep(const FiniteStates::Successor &next, ValueRow row);
  bool hasInitialValues(const Place &place, ValueRow row) const;
  std::optional<VariableId> widenRanges(const Place &place, ValueRow row);
  bool isMonitorViolated(uint32_t state, ValueRow row);
  bool recordFailures(uint32_t state, ValueRow row);

  SystemSurvey &survey;
  const ProgramSystem &system = survey.system;
  const StateCells &cells = survey.cells;
  FiniteStates states{system};
  std::vector<int64_t> initialStateVector;
  DenseMap<const SystemStep *, ConcreteSteps> concreteStepsByStep;
  std::map<VariableId, unsigned> wideningCounts;
};

} // namespace

//===----------------------------------------------------------------------===//
// The accesses of a step
//===----------------------------------------------------------------------===//

AccessFinder::AccessFinder(const SystemSurvey &survey, ValueRow before, ArrayRef<DataValue> given)
    : cells(survey.cells), terms(*survey.system.terms), stateBefore(before) {
  for (VariableId id = 0; id < survey.system.variables.size(); ++id)
    values.push_back(cells.layout.valueOf(id, stateBefore));
  for (const DataValue &input : given)
    inputs.push_back(constantOf(terms, input));
}

void AccessFinder::addReads(Term term) {
  for (VariableElement element : decisiveReadsOf(term, values))
    if (std::optional<uint32_t> cell = cells.find(element))
      accesses[*cell].read = cells.valueOf(*cell, stateBefore);
}

Rational AccessFinder::evaluateAndRecordReads(Term term) {
  addReads(term);
  return evaluate(term, [&](VariableId id) { return values[id]; }).scalar();
}

/// Records the elements that an update stores, and what it reads. Storing an element does not count as reading the
/// array, although the term for the new array mentions the old one.
void AccessFinder::addStores(VariableId id, Term value) {
  if (value->op() == TermOp::IfThenElse) {
    addStores(id, value->operand(isTrue(evaluateAndRecordReads(value->operand(0))) ? 1 : 2));
  } else if (value->op() == TermOp::Store) {
    addStores(id, value->operand(0));
    storedElements.emplace(id, static_cast<int64_t>(evaluateAndRecordReads(value->operand(1)).numerator));
    addReads(value->operand(2));
  } else if (value->op() != TermOp::Variable || value->variable() != id) {
    addReads(value);
    for (size_t element = 0; element < cells.layout.size(id); ++element)
      storedElements.emplace(id, element);
  }
}

std::map<uint32_t, CellAccess> AccessFinder::run(const SystemStep &step, ValueRow after) {
  addReads(withInputs(terms, step.guard, inputs));
  for (Term part : step.message)
    addReads(withInputs(terms, part, inputs));
  for (const SystemStep::Update &update : step.updates)
    addStores(update.variable, withInputs(terms, update.value, inputs));
  for (VariableElement element : storedElements)
    if (std::optional<uint32_t> cell = cells.find(element))
      if (CellValue value = cells.valueOf(*cell, after); accesses[*cell].read != value)
        accesses[*cell].written = std::move(value);
  return std::move(accesses);
}

//===----------------------------------------------------------------------===//
// The search
//===----------------------------------------------------------------------===//

SystemSurveyor::ConcreteSteps &SystemSurveyor::concreteStepsOf(const SystemStep &step) {
  auto [entry, isNew] = concreteStepsByStep.try_emplace(&step);
  ConcreteSteps &found = entry->second;
  if (!isNew)
    return found;
  std::vector<VariableId> used = variablesOf(step.guard);
  for (Term part : step.message)
    append_range(used, variablesOf(part));
  for (const SystemStep::Update &update : step.updates) {
    append_range(used, variablesOf(update.value));
    used.push_back(update.variable);
  }
  for (VariableId id : used)
    for (size_t element = 0; id < FirstInput && element < cells.layout.size(id); ++element) {
      found.relevantPositions.insert(cells.layout.offset(id) + element);
      if (std::optional<uint32_t> cell = cells.find({id, element}))
        for (auto [column, other] : cells.all()[*cell].scalars)
          found.relevantPositions.insert(cells.layout.offset(column) + other);
    }
  return found;
}

/// Adds a step to the survey if it is new, and returns its index.
uint32_t SystemSurveyor::recordStep(const FiniteStates::Successor &next, ValueRow row) {
  ConcreteSteps &all = concreteStepsOf(next.step);
  std::vector<int64_t> key;
  key.reserve(all.relevantPositions.size());
  for (size_t position : all.relevantPositions)
    key.push_back(row[position]);
  for (const DataValue &input : next.inputs)
    for (const Rational &number : input.elements)
      key.push_back(static_cast<int64_t>(number.numerator));
  auto [entry, isNew] = all.stepIndexByValues.try_emplace(std::move(key), survey.steps.size());
  if (!isNew)
    return entry->second;

  ObservedStep step{next.step.movers};
  erase_if(step.participants, [&](auto mover) { return mover.first == system.components.size(); });
  for (Term part : next.message)
    step.message.push_back(states.evaluator().evaluate(part, row));
  step.accesses = AccessFinder(survey, row, next.inputs).run(next.step, states.row(next.state));
  Place place = states.place(next.state);
  step.fails = is_contained(ArrayRef(place).take_front(system.components.size()), ErrorLocation);
  survey.steps.push_back(std::move(step));
  return entry->second;
}

bool SystemSurveyor::hasInitialValues(const Place &place, ValueRow row) const {
  auto isUnchanged = [&](VariableElement scalar) {
    size_t position = cells.layout.offset(scalar.first) + scalar.second;
    return system.variables[scalar.first].initial && row[position] == initialStateVector[position];
  };
  return (!system.monitor || place.back() == system.monitor->program.initial) &&
         all_of(cells.all(), [&](const StateCell &cell) {
           return cell.kind == StateCell::Kind::ThreadLink || all_of(cell.scalars, isUnchanged);
         });
}

/// Extends the observed ranges by the values in a state. Returns a variable whose range has grown so often that an
/// interface with all its values would be unreadable, if any.
std::optional<VariableId> SystemSurveyor::widenRanges(const Place &place, ValueRow row) {
  for (auto &[id, count] : wideningCounts) {
    if (!states.isLive(place, id))
      continue;
    for (int64_t value : row.slice(cells.layout.offset(id), cells.layout.size(id))) {
      SmallDomain &range = survey.observedRanges.try_emplace(id, SmallDomain{value, value}).first->second;
      count += value < range.low || value > range.high;
      range = {std::min(range.low, value), std::max(range.high, value)};
    }
    if (count > tuning::MaxSurveyRangeWidenings && cells.find({id, 0}))
      return id;
  }
  return std::nullopt;
}

/// Returns true if the monitor has failed or can fail in this state. An invariant is tested in a separate step, which
/// the threads could postpone forever.
bool SystemSurveyor::isMonitorViolated(uint32_t state, ValueRow row) {
  Place place = states.place(state);
  return system.monitor &&
         (isViolation(system, place) ||
          any_of(system.monitor->program.transitionsFrom(place.back()), [&](const ProgramTransition &test) {
            RowEvaluator &terms = states.evaluator();
            return test.action.kind == ActionKind::Constraint &&
                   (!terms.holds(test.action.defined, row) ||
                    (test.to == ErrorLocation && terms.holds(test.action.guard, row)));
          }));
}

/// Records the failures in a state, and returns true if a component or the monitor has failed.
bool SystemSurveyor::recordFailures(uint32_t state, ValueRow row) {
  Place place = states.place(state);
  SmallVector<uint32_t, 2> failed;
  for (uint32_t component = 0; component < system.components.size(); ++component)
    if (place[component] == ErrorLocation)
      failed.push_back(component);
  // A component can reach ERROR in the same step as the monitor.
  if (failed.empty() ? isMonitorViolated(state, row) : system.monitor && place.back() == ErrorLocation)
    failed.push_back(system.components.size());
  for (uint32_t who : failed) {
    survey.failedComponents.set(who);
    survey.failingStates.emplace_back(state, who);
  }
  return !failed.empty();
}

Lowered<void> SystemSurveyor::run(const std::string &name, const Budget &budget) {
  uint64_t most = stateLimitOfThreads(budget);
  LoweringFailure tooLarge{Budget::Limit::States, name + " has more than " + std::to_string(most) +
                                                      " states or inputs" +
                                                      optionAdvice("; --max-states raises the limit")};
  if (states.initialValuationCount() > most)
    return std::unexpected(tooLarge);
  for (auto [id, variable] : enumerate(system.variables))
    if (!variable.isScratch && !smallDomainOf(variable))
      wideningCounts[id] = 0;
  states.forEachInitialState([&](uint32_t state) {
    initialStateVector = states.row(state);
    return true;
  });
  survey.stateCount = survey.initialStateCount = states.size();
  WorkMeter meter(budget);
  for (uint32_t state = 0; state < states.size(); ++state) {
    Place place = states.place(state);
    std::vector<int64_t> row = states.row(state);
    bool hasFailed = recordFailures(state, row);
    if (is_contained(ArrayRef(place).take_front(system.components.size()), ErrorLocation))
      continue;
    if (std::optional<VariableId> growing = widenRanges(place, row))
      return std::unexpected(LoweringFailure{Budget::Limit::States, "'" + system.variables[*growing].name +
                                                                        "' takes hundreds of values in " + name});
    if (hasFailed)
      continue;
    bool isAtStart = hasInitialValues(place, row);
    SmallVector<SystemSurvey::Edge> edges;
    auto visit = [&](const FiniteStates::Successor &next) {
      if (next.step.isCut)
        return;
      edges.push_back({state, next.state, std::nullopt});
      if (next.step.movers.front().first < system.components.size()) {
        edges.back().step = recordStep(next, row);
        survey.steps[*edges.back().step].isEnabledAtStart |= isAtStart;
      }
    };
    if (uint64_t steps = most; !states.forEachSuccessor(state, steps, visit) || states.size() > most)
      return std::unexpected(tooLarge);
    if (states.hasOverflowed())
      return std::unexpected(
          LoweringFailure{Budget::Limit::States, "a number of " + name + " needs more than 32 bits"});
    append_range(survey.edges, edges);
    survey.stateCount = states.size();
    if (!meter.spend(tuning::WorkPerSurveyedState))
      return std::unexpected(LoweringFailure::fromLimit(meter.limit(), budget));
  }
  return {};
}

Lowered<SystemSurvey> surveySystem(ProgramSystem system, const std::string &name, const Budget &budget) {
  if (!FiniteStates::canEnumerate(system))
    return std::unexpected(LoweringFailure{Budget::Limit::States, "the values of " + name + " cannot be listed"});
  SystemSurvey survey{std::move(system)};
  survey.failedComponents.resize(survey.system.components.size() + 1);
  // Keep all scalars of each memory location in the state vector, because a label shows the location's whole value even
  // if the steps read only part of it.
  for (const StateCell &cell : survey.cells.all())
    for (VariableId id : make_first_range(cell.scalars))
      if (!is_contained(survey.system.observed, id))
        survey.system.observed.push_back(id);
  if (Lowered<void> listed = SystemSurveyor(survey).run(name, budget); !listed)
    survey.whyIncomplete = listed.error();
  return survey;
}

} // namespace tenon
