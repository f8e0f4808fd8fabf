//===- Endings.cpp - Explaining why a run ends ----------------------------===//

#include "Recorder.h"
#include "tenon/Check/Runs/QueueTexts.h"

#include "tenon/Core/Program/Calls.h"
#include "tenon/Core/Program/DecisiveReads.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/IR/Types/Primitives.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Support/LabelMaps.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

using StatusKind = Run::ComponentStatus::Kind;

static Run::ComponentStatus statusOfProcess(std::string name, bool isEnd, bool isIdle,
                                            std::vector<std::string> offers) {
  llvm::sort(offers, [](StringRef a, StringRef b) { return comparePaths(readPath(a), readPath(b)) < 0; });
  offers.erase(llvm::unique(offers), offers.end());
  StatusKind standing = isEnd            ? StatusKind::Ended
                        : isIdle         ? StatusKind::Idle
                        : offers.empty() ? StatusKind::Stopped
                                         : StatusKind::Waits;
  return {.name = std::move(name), .kind = standing, .offeredActions = std::move(offers)};
}

std::vector<Run::ComponentStatus> componentStatusesAt(const Network &network, const Configuration &states) {
  std::vector<Run::ComponentStatus> leaves;
  for (auto [component, state] : zip(network.components, states)) {
    const Lts &lts = *component.lts;
    std::vector<std::string> offers;
    for (const Transition &transition : lts.successors(state))
      offers.push_back(dottedText(lts.alphabet().path(transition.action)));
    Run::ComponentStatus &leaf =
        leaves.emplace_back(statusOfProcess(component.name, lts.end() == state, lts.isIdle(state), offers));
    leaf.process = lts.name();
    leaf.stateCount = lts.stateCount();
    leaf.stateNumber = state;
  }
  return leaves;
}

std::vector<std::pair<Term, bool>> unmetConjunctsOf(Term guard, const ConcreteState &state) {
  std::vector<std::pair<Term, bool>> unmet;
  for (SmallVector<std::pair<Term, bool>> worklist{{guard, true}}; guard && !worklist.empty();) {
    auto [term, wanted] = worklist.pop_back_val();
    if (term->op() == TermOp::Not)
      worklist.emplace_back(term->operand(0), !wanted);
    else if (term->op() == (wanted ? TermOp::And : TermOp::Or))
      for (Term operand : reverse(term->operands()))
        worklist.emplace_back(operand, wanted);
    else if (holdsIn(state, term) != wanted)
      unmet.emplace_back(term, wanted);
  }
  return unmet;
}

/// Describes what a conjunct of a guard needs from the queue of a shared channel, such as `room in c, which is full`.
/// Returns an empty string if the conjunct is not about a queue.
static std::string describeQueueWait(Term part, bool wanted, const ProgramSystem &system, ConcreteState state) {
  for (auto [id, element] : decisiveReadsOf(part, state.values)) {
    const ProgramVariable &lengths = system.variables[id];
    if (!lengths.channelQueuesType)
      continue;
    std::string name = queueName(lengths, element);
    Rational length = state.values[id].elements[element];
    auto helps = [&, id = id, element = element](const Rational &tried) {
      state.values[id].elements.edit()[element] = tried;
      bool isEnough = holdsIn(state, part) == wanted;
      state.values[id].elements.edit()[element] = length;
      return isEnough;
    };
    if (helps({}))
      return length == *lengths.high ? "room in " + name + ", which is full" : "more room in " + name;
    if (helps(*lengths.high))
      return length == Rational() ? "a message in " + name + ", which is empty" : "more messages in " + name;
  }
  return {};
}

/// Returns the condition that an action waits for, whatever its partner answers. For a call, that includes the guards
/// after it, unless they depend on its result.
static Term awaitedCondition(const ProgramAction &action, const ProgramSystem &system) {
  if (!isCall(action) || !action.guardAfter || mentionsInputs(action.guardAfter))
    return action.guard;
  return action.guard ? system.terms->andOf({action.guard, action.guardAfter}) : action.guardAfter;
}

/// Whether the part of an action's guard that reads only the component's own variables holds.
static bool ownGuardHolds(const ProgramAction &action, const ProgramSystem &system, const ConcreteState &state) {
  return holdsIn(state, splitBySharing(awaitedCondition(action, system), system.variables, *system.terms).localPart);
}

namespace {
/// What a component waits for. `text` is empty if naming the partners is enough.
struct WaitReason {
  std::string text;
  std::vector<std::string> partners = {};
};
} // namespace

/// Returns what an action of the program with index `own` waits for, or nullopt if the action's own guard blocks it.
static std::optional<WaitReason> waitReasonOf(const ProgramAction &action, uint32_t own, const ProgramSystem &system,
                                              const ConcreteState &state, function_ref<std::string(uint32_t)> nameOf) {
  if (!ownGuardHolds(action, system, state))
    return std::nullopt;
  for (auto [part, wanted] : unmetConjunctsOf(awaitedCondition(action, system), state))
    if (std::string lack = describeQueueWait(part, wanted, system, state); !lack.empty())
      return WaitReason{lack};
  if (!holdsIn(state, awaitedCondition(action, system)) || action.label == LabelTable::Tau)
    return std::nullopt;
  std::vector<std::string> late, ready;
  for (uint32_t i = 0; i < system.components.size(); ++i) {
    const Program &other = system.components[i];
    bool follows = binary_search(other.events, action.label);
    auto fits = [&](const ProgramTransition &t) {
      return t.action.label == action.label && (follows || t.action.kind != action.kind);
    };
    if (i == own || (!follows && (!binary_search(other.channels, action.label) || none_of(other.transitions, fits))))
      continue;
    bool isReady = any_of(other.transitionsFrom(state.place[i]),
                          [&](const ProgramTransition &t) { return fits(t) && holdsIn(state, t.action.guard); });
    if (other.isBuffer && action.communicates() && !isReady)
      return WaitReason{action.kind == ActionKind::Write ? "room in " + other.name + ", which is full"
                                                         : "a message in " + other.name + ", which is empty"};
    (isReady ? ready : late)
        .push_back(other.shownName.empty() || nameOf(i) != other.name ? nameOf(i) : other.shownName);
  }
  if (late.empty() && ready.empty())
    return WaitReason{"a partner, but it has none"};
  // Blame the partners that are not ready. If all are ready, one of them refuses the message's values.
  return WaitReason{{}, late.empty() ? ready : late};
}

/// Returns the library primitive that an action waits for, if any.
static std::optional<WaitReason> awaitedPrimitive(const ProgramAction &action, const ProgramSystem &system,
                                                  const ConcreteState &state) {
  for (auto [part, wanted] : unmetConjunctsOf(awaitedCondition(action, system), state))
    for (auto [id, element] : decisiveReadsOf(part, state.values))
      if (const auto &written = system.variables[id].sourcePath; written && stepsToPrimitive(*written))
        return WaitReason{primitiveNameAt(*written, element)};
  return std::nullopt;
}

/// Returns what a blocked lock, wait or join waits for. Locks and waits are recognized as the only accesses to shared
/// variables that have a ProgramTransition::remark.
static std::optional<WaitReason> awaitedLockOrThread(const ProgramTransition &step, const ProgramSystem &system) {
  if (!step.isSilentSharedAccess() || !step.action.guard)
    return std::nullopt;
  auto isBuiltin = [](const ProgramVariable &variable) {
    bool isMirror =
        variable.sourcePath && variable.sourcePath->variableType.innermostElement().is(DataType::Kind::Queue);
    return variable.isShared && variable.isScratch && !isMirror;
  };
  for (VariableId id : variablesOf(step.action.guard))
    if (id < system.variables.size() && isBuiltin(system.variables[id]))
      return WaitReason{system.variables[id].linksThreads ? "a thread to end" : "a signal"};
  return step.remark.empty() ? std::nullopt : std::optional(WaitReason{"the lock"});
}

static void setWaitReason(Run::ComponentStatus &leaf, const std::optional<WaitReason> &obstacle) {
  leaf.waitsForCondition = !obstacle;
  WaitReason reason = obstacle.value_or(WaitReason{"its condition"});
  leaf.waitReason = reason.text + join(reason.partners, ", ");
  leaf.awaitedComponents = std::move(reason.partners);
}

std::vector<Run::ComponentStatus> componentStatusesAt(const ProgramSystem &system, const ConcreteState &state,
                                                      function_ref<std::string(uint32_t)> nameOf) {
  std::vector<Run::ComponentStatus> leaves;
  for (uint32_t i = 0; i < system.components.size(); ++i) {
    const Program &program = system.components[i];
    const ProgramLocation &location = program.locations[state.place[i]];
    ArrayRef<ProgramTransition> transitions = program.transitionsFrom(state.place[i]);
    Run::ComponentStatus leaf = statusOfProcess(nameOf(i), location.end, location.idle, {});
    if (!program.sourceLtsName.empty()) {
      std::vector<std::string> offers;
      for (const ProgramTransition &t : transitions)
        if (!t.onlyPassesValue)
          offers.push_back(t.text.empty() ? system.labels->plainText(t.action.label).str() : t.text);
      leaf = statusOfProcess(nameOf(i), location.end, location.idle, offers);
      leaf.process = program.sourceLtsName;
      leaf.stateCount = program.locations.size();
      leaf.stateNumber = state.place[i];
      leaves.push_back(std::move(leaf));
      continue;
    }
    leaf.state = location.name;
    size_t before = leaves.size();
    for (const ProgramTransition &t : leaf.kind == StatusKind::Stopped ? transitions : ArrayRef<ProgramTransition>()) {
      // Skip transitions at which the component does not wait, such as an operation that it merely offers to callers,
      // or a step that can only fail while passing a function's arguments.
      if (t.onlyPassesValue || t.isRestart || isAnswerToCall(t.action) ||
          (t.action.defined && t.action.guard == system.terms->boolean(false)))
        continue;
      if (isRendezvous(
              t.action.message.get())) // Another transition of the same call shows what the component waits for.
        continue;
      auto same = find_if(drop_begin(leaves, before),
                          [&](const Run::ComponentStatus &other) { return other.source.range.Start == t.range.Start; });
      bool isNew = same == leaves.end();
      // Among the transitions of one statement, prefer one whose guard holds, since it can name the partner or resource
      // that is missing.
      if (!isNew && !holdsIn(state, awaitedCondition(t.action, system)) &&
          (!ownGuardHolds(t.action, system, state) || !same->waitsForCondition))
        continue;
      Run::ComponentStatus &wait = isNew ? leaves.emplace_back(leaf) : *same;
      wait.kind = StatusKind::Waits;
      wait.statement = shortSourceText(t.range);
      std::optional<WaitReason> builtin = awaitedPrimitive(t.action, system, state);
      builtin = builtin ? builtin : awaitedLockOrThread(t, system);
      setWaitReason(wait, builtin ? builtin : waitReasonOf(t.action, i, system, state, nameOf));
      wait.source.range = t.range;
    }
    // A statement whose condition is constantly false has no transition, so quote it from the location's source range.
    // Text with brackets is such a statement, whereas the range of a local process is only a name.
    if (std::string quote = shortSourceText(location.range);
        leaf.kind == StatusKind::Stopped && quote.find_first_of("([{") != std::string::npos) {
      leaf.kind = StatusKind::Waits;
      leaf.statement = quote;
      setWaitReason(leaf, std::nullopt);
      leaf.source.range = location.range;
    }
    bool onlyServes = leaf.kind == StatusKind::Idle && (program.isBuffer || program.isLibrary || program.isShared);
    if (leaves.size() == before && !onlyServes)
      leaves.push_back(std::move(leaf));
  }
  return leaves;
}

std::string describeBlockingValues(const Run &run, const Run::ComponentStatus &leaf) {
  if (!run.programs || !leaf.waitsForCondition)
    return {};
  const ProgramSystem &system = *run.programs;
  const ConcreteState &state = run.stateAfterTrace;
  SetVector<std::string, std::vector<std::string>, std::set<std::string>> values;
  for (auto [program, location] : zip(system.components, state.place))
    for (const ProgramTransition &t :
         program.name == leaf.name ? program.transitionsFrom(location) : ArrayRef<ProgramTransition>())
      if (t.range.Start == leaf.source.range.Start)
        for (auto [part, wanted] : unmetConjunctsOf(awaitedCondition(t.action, system), state))
          for (auto [id, element] : decisiveReadsOf(part, state.values))
            if (const ProgramVariable &variable = system.variables[id];
                !variable.isScratch && variable.sourcePath &&
                variable.sourcePath->variableType.innermostElement().isScalar())
              for (const std::string &text : valuationOf(system, id, state.values[id]).describeElements(element))
                values.insert(text);
  return joinFirstReads(values.getArrayRef());
}

void markAsSpinning(Run::ComponentStatus &leaf, ArrayRef<Run::Step> cycle) {
  SMRange first;
  for (const Run::Step &step : cycle)
    for (const Run::Statement &statement : step.statements)
      if (SMRange range = statement.source.range;
          statement.component == leaf.name && (!first.isValid() || range.Start.getPointer() < first.Start.getPointer()))
        first = range;
  leaf.kind = StatusKind::Spins;
  leaf.statement = first.isValid() ? shortSourceText(first) : "";
  leaf.source.range = first;
  leaf.waitReason.clear();
  leaf.awaitedComponents.clear();
  leaf.waitsForCondition = false;
  leaf.offeredActions.clear();
}

/// Describes the first element of a value that is out of range, as in `4 is not in 0..3`.
static std::string describeOutOfRange(const DataValue &value, const Rational &low, const Rational &high) {
  Sort sort = value.sort.kind == SortKind::Array ? value.sort.elementSort() : value.sort;
  auto print = [&](const Rational &number) { return printValue({sort, {number}}); };
  for (const Rational &number : value.elements)
    if (number < low || high < number)
      return print(number) + " is not in " + print(low) + ".." + print(high);
  return {};
}

Run::Failure failureOf(const ProgramSystem &system, const ProgramTransition &transition, const ConcreteState &state,
                       ArrayRef<DataValue> received) {
  using Kind = FailureCauses::Kind;
  const ProgramAction &action = transition.action;
  auto at = [&](std::optional<Kind> kind, SMRange range, std::string detail = {}) {
    range = range.isValid() ? range : transition.range;
    if (kind == Kind::Undefined && detail.empty())
      detail = "a divisor is 0, or an index is out of bounds";
    return Run::Failure{kind, shortSourceText(range), std::move(detail), {range}};
  };
  // A step that fails before its communication has received nothing, so terms with inputs cannot be evaluated.
  auto isKnown = [&](Term term) { return received.size() >= action.inputs.size() || !mentionsInputs(term); };
  for (const FailureCauses::Cause &cause : action.failureCauses.causes)
    if (isKnown(cause.condition) && holdsIn(state, cause.condition, received))
      return at(cause.kind, cause.range,
                cause.value ? cause.detail.str() +
                                  describeOutOfRange(valueIn(state, received, cause.value), cause.low, cause.high)
                            : cause.detail.str());
  if (!holdsIn(state, action.defined))
    return at(action.isCompound ? std::nullopt : std::optional(Kind::Undefined), {});
  for (const ProgramAction::Store &store : action.stores)
    if (const ProgramVariable &variable = system.variables[store.variable]; variable.low && isKnown(store.value))
      if (std::string excess = describeOutOfRange(valueIn(state, received, store.value), *variable.low, *variable.high);
          !excess.empty())
        return at(Kind::OutOfRange, {}, excess);
  return at(std::nullopt, {});
}

} // namespace tenon
