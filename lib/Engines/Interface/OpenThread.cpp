//===- OpenThread.cpp - A thread in an arbitrary environment --------------===//

#include "OpenThread.h"

#include "SystemRuns.h"

#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/Program/TermInterpreter.h"
#include "tenon/Core/Program/TraceFormula.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/LabelSets.h"
#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace {

class ThreadExplorer {
public:
  ThreadExplorer(const SystemSurvey &survey, const ThreadWithEnvironment &open, uint32_t thread,
                 ArrayRef<std::string> prefixes, uint64_t maxStates, const Budget &budget)
      : survey(survey), threadAndEnvironment(open), thread(thread), alphabetPrefixes(prefixes), maxStates(maxStates),
        budget(budget) {}
  void assumeRangesForWideIntegers();
  Lowered<OpenThread> run(const SystemModel &whole);

private:
  using Edges = std::vector<std::pair<LabelId, uint32_t>>;

  /// The step by which a search first reached a state.
  struct PredecessorStep {
    uint32_t from;
    const SystemStep *step; ///< Null for an initial state.
    std::vector<DataValue> inputs;
  };
  using PredecessorStepByState = DenseMap<uint32_t, PredecessorStep>;

  void chooseVisibleLabels(std::vector<LabelId> &internal);
  LabelId internalLabelOf(const SystemStep &step);
  bool hasCatchAllPartner(const SystemStep &step) const;
  std::vector<int64_t> synchronizationKey(const FiniteStates::Successor &next, ValueRow row);
  std::optional<LabelId> labelOf(const FiniteStates::Successor &next, const Place &place, ValueRow row);
  std::optional<VariableId> findOutOfRangeVariable(const Place &place, ValueRow row) const;
  bool forEachSuccessor(uint32_t state, function_ref<void(const FiniteStates::Successor &, LabelId)> visit);
  std::optional<Edges> edgesFrom(uint32_t state);
  Lowered<void> explore();
  Run runTo(uint32_t state, const PredecessorStepByState &arrivals) const;
  std::optional<Run> findInternalFailure();

  const SystemSurvey &survey;
  const ThreadWithEnvironment &threadAndEnvironment;
  uint32_t thread;
  ArrayRef<std::string> alphabetPrefixes;
  uint64_t maxStates;
  const Budget &budget;
  const ProgramSystem &system = threadAndEnvironment.system;
  const Program &program = system.components[thread];
  FiniteStates states{system};
  std::map<VariableId, SmallDomain> assumedRanges; ///< The assumed range of each integer with a large domain.
  std::set<VariableId> rangeLimitedVariables;      ///< The variables for which leaving `assumedRanges` counts as ERROR.
  DenseMap<std::pair<uint32_t, uint32_t>, LabelId> statementLabels;
  SetVector<LabelId> visibleLabels;
  SetVector<LabelId>
      unobservedSyncLabels; ///< The labels of synchronizations that no run of the real system has. They lead to ERROR.
  OpenThread result{program.name};
};

} // namespace

LabelId ThreadExplorer::internalLabelOf(const SystemStep &step) {
  const ProgramTransition &transition = transitionAt(system, step.movers.front());
  if (step.movers.front().first >= threadAndEnvironment.belongsToThread.size() ||
      (transition.text.empty() && transition.action.label == LabelTable::Tau))
    return LabelTable::Tau;
  auto [entry, isNew] = statementLabels.try_emplace(step.movers.front());
  if (isNew) {
    entry->second = system.labels->variant(LabelTable::Tau, statementLabels.size(), "statement");
    result.statementTextOfLabel[entry->second] = describeStep(system, step);
  }
  return entry->second;
}

bool ThreadExplorer::hasCatchAllPartner(const SystemStep &step) const {
  return any_of(step.movers, [&](auto mover) {
    return mover.first == threadAndEnvironment.belongsToThread.size() &&
           mover.second >= threadAndEnvironment.letters.size();
  });
}

/// Returns a key that identifies the thread's half of a synchronization: its transitions and the values sent, but not
/// the result of a call.
std::vector<int64_t> ThreadExplorer::synchronizationKey(const FiniteStates::Successor &next, ValueRow row) {
  std::vector<int64_t> key;
  for (auto [component, position] : next.step.movers)
    if (component < threadAndEnvironment.belongsToThread.size())
      append_values(key, component, position);
  for (Term part : ArrayRef(next.message).take_front(next.action.sentValues.size())) {
    DataValue value = states.evaluator().evaluate(part, row);
    for (const Rational &number : value.elements)
      key.push_back(static_cast<int64_t>(number.numerator));
  }
  return key;
}

/// Returns the label of a step in the thread's LTS, or nullopt if the step is excluded.
std::optional<LabelId> ThreadExplorer::labelOf(const FiniteStates::Successor &next, const Place &place, ValueRow row) {
  using Kind = ThreadLetter::Kind;
  if (hasCatchAllPartner(next.step)) {
    LabelId label = system.labels->extended(system.labels->plain(next.action.label), readPath("unseen"));
    unobservedSyncLabels.insert(label);
    visibleLabels.insert(label);
    return label;
  }
  size_t ownMovers = 0;
  for (auto [component, position] : next.step.movers) {
    ownMovers += component < threadAndEnvironment.belongsToThread.size();
    if (component != threadAndEnvironment.belongsToThread.size())
      continue;
    const ThreadLetter &letter = threadAndEnvironment.letters[position];
    if (letter.kind == Kind::Start) {
      bool isDue = place[thread] == program.initial &&
                   !states.evaluator().holds(program.transitionsFrom(program.initial).front().action.guard, row);
      return isDue ? std::optional(letter.label) : std::nullopt;
    }
    if (letter.kind == Kind::Join && !program.locations[place[thread]].end)
      return std::nullopt;
    if (visibleLabels.contains(letter.label))
      return letter.label;
    return letter.kind == Kind::Action ? std::optional(internalLabelOf(next.step)) : std::nullopt;
  }
  // The environment also takes part in a channel that has no other user, and in a shared event that fails.
  bool needsPartner = next.action.communicates() ? ownMovers == 1 && !next.action.signature
                                                 : binary_search(system.components.back().events, next.action.label);
  if (!needsPartner || system.visible(next.action.label) == LabelTable::Tau)
    return internalLabelOf(next.step);
  std::vector<DataValue> message;
  for (Term part : next.message)
    message.push_back(states.evaluator().evaluate(part, row));
  LabelId label = system.labels->plain(valueLabel(*system.labels, next.action, message, next.delivery));
  if (!hasListedPrefix(label, alphabetPrefixes, *system.labels))
    return internalLabelOf(next.step);
  visibleLabels.insert(label);
  return label;
}

std::optional<VariableId> ThreadExplorer::findOutOfRangeVariable(const Place &place, ValueRow row) const {
  const RowLayout &layout = survey.cells.layout;
  for (const auto &[id, range] : assumedRanges)
    for (int64_t value : states.isLive(place, id) ? row.slice(layout.offset(id), layout.size(id)) : ValueRow())
      if (value < range.low || value > range.high)
        return id;
  return std::nullopt;
}

/// Calls `visit` for each step from a state. A synchronization with a catch-all partner (OtherThreads.h) is only
/// visited if no real step of the other threads matches it. Returns false if there are too many steps.
bool ThreadExplorer::forEachSuccessor(uint32_t state,
                                      function_ref<void(const FiniteStates::Successor &, LabelId)> visit) {
  Place place = states.place(state);
  std::vector<int64_t> row = states.row(state);
  std::set<std::vector<int64_t>> met;
  bool meetsOpenPartner = false;
  auto take = [&](const FiniteStates::Successor &next) {
    if (std::optional<LabelId> label = labelOf(next, place, row))
      visit(next, *label);
  };
  auto takeKnown = [&](const FiniteStates::Successor &next) {
    bool isOpen = hasCatchAllPartner(next.step);
    meetsOpenPartner |= isOpen;
    if (isOpen)
      return;
    if (next.step.movers.size() > 1)
      met.insert(synchronizationKey(next, row));
    if (!next.step.isCut)
      take(next);
  };
  auto takeOpen = [&](const FiniteStates::Successor &next) {
    if (hasCatchAllPartner(next.step) && !met.contains(synchronizationKey(next, row)))
      take(next);
  };
  uint64_t steps = maxStates, openSteps = maxStates;
  return states.forEachSuccessor(state, steps, takeKnown) &&
         (!meetsOpenPartner || states.forEachSuccessor(state, openSteps, takeOpen));
}

/// Returns the transitions from a state, or nullopt if there are too many. If the thread can fail there by an invisible
/// step, returns only such failures.
std::optional<ThreadExplorer::Edges> ThreadExplorer::edgesFrom(uint32_t state) {
  Edges edges, failures;
  auto visit = [&](const FiniteStates::Successor &next, LabelId label) {
    bool fails = unobservedSyncLabels.contains(label) || isViolation(system, states.place(next.state));
    (fails && !visibleLabels.contains(label) ? failures : edges).emplace_back(label, fails ? ErrorState : next.state);
  };
  if (!forEachSuccessor(state, visit))
    return std::nullopt;
  return failures.empty() ? edges : failures;
}

static LtsRef withoutLabels(const Lts &lts, const SetVector<LabelId> &dropped,
                            const std::shared_ptr<LabelTable> &labels) {
  LtsBuilder builder(labels);
  builder.reserveStates(lts.stateCount());
  for (LabelId label : lts.alphabet().labels())
    builder.addLabel(label);
  for (StateId state = 0; state < lts.stateCount(); ++state)
    for (const Transition &edge : lts.successors(state))
      if (LabelId label = lts.alphabet().label(edge.action); !dropped.contains(label))
        builder.add(state, label, edge.target);
  return std::make_shared<const Lts>(builder.build(lts.name()));
}

/// Builds `result.lts`. If a variable leaves its assumed range for the first time, instead adds it to
/// `rangeLimitedVariables` and leaves `result.lts` null, so that the caller starts again.
Lowered<void> ThreadExplorer::explore() {
  LabelId escape = system.labels->variant(LabelTable::Tau, 0, "statement");
  LtsBuilder builder(system.labels);
  std::vector<uint32_t> queue;
  DenseMap<uint32_t, StateId> numbers;
  auto numberOf = [&](uint32_t state) {
    auto [entry, isNew] = numbers.try_emplace(state);
    if (isNew) {
      entry->second = builder.addState();
      queue.push_back(state);
    }
    return entry->second;
  };
  StateId start = builder.addState();
  states.forEachInitialState([&](uint32_t state) {
    builder.add(start, LabelTable::Tau, isViolation(system, states.place(state)) ? ErrorState : numberOf(state));
    return true;
  });
  WorkMeter meter(budget);
  for (size_t next = 0; next < queue.size(); ++next) {
    uint32_t state = queue[next];
    std::optional<VariableId> escaped = findOutOfRangeVariable(states.place(state), states.row(state));
    if (escaped && rangeLimitedVariables.insert(*escaped).second) {
      if (survey.observedRanges.contains(*escaped))
        assumedRanges[*escaped] = survey.observedRanges.at(*escaped);
      return {};
    }
    std::optional<Edges> edges = escaped ? Edges{{escape, ErrorState}} : edgesFrom(state);
    if (!edges || queue.size() > maxStates)
      return std::unexpected(
          LoweringFailure{Budget::Limit::States, "beside all that the other threads do, " + result.name +
                                                     " has more than " + std::to_string(maxStates) + " states" +
                                                     optionAdvice("; --max-states raises the limit")});
    if (states.hasOverflowed())
      return std::unexpected(
          LoweringFailure{Budget::Limit::States, "a number of " + result.name + " needs more than 32 bits"});
    for (StateId from = numberOf(state); auto [label, target] : *edges)
      builder.add(from, label, target == ErrorState ? ErrorState : numberOf(target));
    if (!meter.spend(tuning::WorkPerOpenThreadTransition * (1 + edges->size())))
      return std::unexpected(LoweringFailure::fromLimit(meter.limit(), budget));
  }
  for (LabelId label : visibleLabels)
    builder.addLabel(label);
  result.lts = std::make_shared<const Lts>(builder.build(result.name));
  SetVector<LabelId> escapes = unobservedSyncLabels;
  if (!rangeLimitedVariables.empty())
    escapes.insert(escape);
  if (!escapes.empty())
    result.ltsWithOnlyRealErrors = withoutLabels(*result.lts, escapes, system.labels);
  return {};
}

Run ThreadExplorer::runTo(uint32_t state, const PredecessorStepByState &arrivals) const {
  std::vector<uint32_t> reached;
  for (; arrivals.at(state).step; state = arrivals.at(state).from)
    reached.push_back(state);
  ProgramRun run;
  for (uint32_t target : reverse(reached)) {
    SystemStep step = *arrivals.at(target).step;
    step.target = states.place(target);
    run.append(system, step, arrivals.at(target).inputs);
  }
  // Evaluate the initial values, because a state omits a variable that is written before it is read.
  std::vector<int64_t> row = states.row(state);
  auto inRow = [&](VariableId id) { return survey.cells.layout.valueOf(id, row); };
  for (auto [id, variable] : enumerate(system.variables))
    run.initialValues.push_back(variable.initial ? evaluate(variable.initial, inRow) : inRow(id));
  run.replay = replayRun(system, run.initialValues, run.moves);
  return runOf(system, run);
}

/// Finds a shortest run to ERROR without a visible label. Needs no limit, since explore() has visited all its states.
std::optional<Run> ThreadExplorer::findInternalFailure() {
  PredecessorStepByState arrivals;
  std::vector<uint32_t> queue;
  std::optional<uint32_t> failed;
  auto arrive = [&](uint32_t state, PredecessorStep arrival) {
    if (arrivals.try_emplace(state, std::move(arrival)).second)
      queue.push_back(state);
    if (!failed && isViolation(system, states.place(state)))
      failed = state;
    return !failed;
  };
  states.forEachInitialState([&](uint32_t state) { return arrive(state, {}); });
  for (size_t position = 0; !failed && position < queue.size(); ++position) {
    uint32_t state = queue[position];
    Place place = states.place(state);
    std::vector<int64_t> row = states.row(state);
    if (findOutOfRangeVariable(place, row))
      continue;
    forEachSuccessor(state, [&](const FiniteStates::Successor &next, LabelId label) {
      if (!visibleLabels.contains(label))
        arrive(next.state, {state, &next.step, next.inputs.vec()});
    });
  }
  return failed ? std::optional(runTo(*failed, arrivals)) : std::nullopt;
}

void ThreadExplorer::chooseVisibleLabels(std::vector<LabelId> &internal) {
  using Kind = ThreadLetter::Kind;
  for (const ThreadLetter &letter : threadAndEnvironment.letters) {
    if (letter.matchesPrefixes(alphabetPrefixes, *system.labels) && letter.label != LabelTable::Tau) {
      visibleLabels.insert(letter.label);
      if (letter.kind == Kind::Start)
        result.startLabels.push_back(letter.label);
      if (letter.actionAndAccessLabels.size() > 1)
        result.partsOfCompoundLabel[letter.label] = letter.actionAndAccessLabels;
    } else if (letter.kind == Kind::Action) {
      internal.push_back(letter.label);
    }
  }
}

void ThreadExplorer::assumeRangesForWideIntegers() {
  // Allow twice the greatest value that occurs in the real system. Even a terminating thread may add its own total to a
  // value that the other threads have written.
  int64_t greatest = 1;
  for (const SmallDomain &range : make_second_range(survey.observedRanges))
    greatest = std::max({greatest, -range.low, range.high});
  for (auto [id, variable] : enumerate(system.variables))
    if (!variable.isScratch && !smallDomainOf(variable))
      assumedRanges[id] = {-2 * greatest - 1, 2 * greatest + 1};
}

Lowered<OpenThread> ThreadExplorer::run(const SystemModel &whole) {
  std::vector<LabelId> internal = whole.leaves[thread].component->alphabet;
  chooseVisibleLabels(internal);
  for (SetVector<LabelId> chosen = visibleLabels; !result.lts;) {
    visibleLabels = chosen; // Forget the labels of an earlier attempt, whose values may now be out of range.
    unobservedSyncLabels.clear();
    if (Lowered<void> explored = explore(); !explored)
      return std::unexpected(explored.error());
  }
  if (!unobservedSyncLabels.empty())
    result.notes.push_back("it counts " + describeActions(unobservedSyncLabels.getArrayRef(), *system.labels) +
                           " as an ERROR: no run of " + whole.name + " shows what the partner does in that case");
  result.artificialErrorDescription = rangeLimitedVariables.empty()
                                          ? result.name + " can meet a partner as it never does in " + whole.name
                                          : "an integer can leave the range that it has in " + whole.name;
  if (!threadAndEnvironment.partnerlessActions.empty())
    result.notes.push_back("it does not cover " +
                           describeActions(threadAndEnvironment.partnerlessActions, *system.labels) +
                           " or what follows, since no run of " + whole.name + " has a partner there");
  for (VariableId id : rangeLimitedVariables) {
    StringRef name = system.variables[id].name;
    name.consume_front(program.name + ".");
    result.notes.push_back(("it counts as an ERROR if '" + name + "' leaves " + Twine(assumedRanges[id].low) + ".." +
                            Twine(assumedRanges[id].high) + ", where it stays in " + whole.name)
                               .str());
  }
  system.labels->sortUnique(internal);
  for (LabelId label : internal)
    if (!visibleLabels.contains(label))
      result.internalActions.push_back(system.labels->text(label).str());
  result.visibleLabels.assign(visibleLabels.begin(), visibleLabels.end());
  result.internalFailure = findInternalFailure();
  if (failsInSystem(survey, threadAndEnvironment.belongsToThread))
    result.failingRuns.push_back(
        runsOverThreadAlphabet(survey, threadAndEnvironment, alphabetPrefixes, result.visibleLabels));
  return std::move(result);
}

Lowered<OpenThread> exploreOpenThread(const SystemSurvey &survey, const SystemModel &whole, uint32_t thread,
                                      ArrayRef<std::string> prefixes, const Budget &budget) {
  Lowered<ThreadWithEnvironment> open = threadWithEnvironment(survey, whole, thread);
  if (!open)
    return std::unexpected(open.error());
  // First try without assuming ranges for the integers. The thread may bound them itself, even far beyond the values
  // that they have in the real system.
  uint64_t maxStates = stateLimitOfThreads(budget);
  Lowered<OpenThread> exact =
      ThreadExplorer(survey, *open, thread, prefixes, std::min(maxStates, tuning::MaxThreadStatesWithoutRanges), budget)
          .run(whole);
  if (exact || !exact.error().hasTooManyStates())
    return exact;
  ThreadExplorer confining(survey, *open, thread, prefixes, maxStates, budget);
  confining.assumeRangesForWideIntegers();
  return confining.run(whole);
}

} // namespace tenon
