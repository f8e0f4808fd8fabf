//===- Replay.cpp - Replaying concrete runs by the definitions ------------===//

#include "tenon/Core/Program/Replay.h"

#include "tenon/Core/Program/Calls.h"
#include "tenon/Core/Program/Choices.h"
#include "tenon/Core/Program/DecisionNumbers.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Core/Program/TermRows.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/Error.h"

#include <map>

using namespace tenon;

namespace {

using Mover = std::pair<uint32_t, uint32_t>;

/// Returns true if the number is a value of a scalar sort.
bool hasSort(const Sort &sort, const Rational &number) {
  bool isInteger = number.denominator == 1;
  switch (sort.kind) {
  case SortKind::Bool:
    return isInteger && number.numerator >= 0 && number.numerator <= 1;
  case SortKind::Int:
    return isInteger;
  case SortKind::Real:
    return true;
  case SortKind::Bits: {
    llvm::DynamicAPInt limit(1);
    for (unsigned i = 0; i < sort.width; ++i)
      limit *= 2;
    return isInteger && number.numerator >= 0 && number.numerator < limit;
  }
  case SortKind::Array:
    return false;
  }
  llvm_unreachable("all kinds are listed");
}

bool isBetween(const std::optional<Rational> &low, const std::optional<Rational> &high, const Rational &number) {
  return (!low || !(number < *low)) && (!high || !(*high < number));
}

/// Returns true if the value has the variable's sort and lies within its range. With `element`, it must have the sort
/// of one element.
bool hasSortAndRange(const ProgramVariable &variable, bool element, const DataValue &value) {
  Sort sort = element ? variable.sort.elementSort() : variable.sort;
  bool isArray = sort.kind == SortKind::Array;
  if (value.sort != sort || value.elements.size() != (isArray ? sort.length : 1))
    return false;
  Sort scalar = isArray ? sort.elementSort() : sort;
  // Skip repeated elements, since the unused elements of a list are all equal.
  const Rational *previous = nullptr;
  for (const Rational &number : value.elements) {
    if (previous && number == *previous)
      continue;
    if (!hasSort(scalar, number) || !isBetween(variable.low, variable.high, number))
      return false;
    previous = &number;
  }
  return true;
}

/// Executes one move in one state. A method that returns a Reason gives the reason why the move is impossible, or an
/// empty string on success.
class Interpreter {
public:
  using Reason = std::string;

  /// `next` must equal `state` at first, and becomes the state that the move leads to.
  Interpreter(const ProgramSystem &system, const ConcreteState &state, ConcreteState &next)
      : system(system), next(next), state(state) {}

  llvm::Error run(ConcreteMove move) {
    if (move.movers.size() > 1 && system.monitor && move.movers.back().first == monitorNumber() &&
        move.movers.back().second < system.monitor->program.transitions.size() &&
        (transitionOf(move.movers.back()).stepViolation || transitionOf(move.movers.back()).testsCutSteps))
      stepViolationTest = &transitionOf(move.movers.pop_back_val());
    bool isWatched = !move.movers.empty() && move.movers.back().first == monitorNumber();
    // The monitor takes no part in a step that exceeds the bound or a range. That is known only after executing the
    // step, so execute it without the monitor first.
    if (system.bound && !isWatched && !stepViolationTest) {
      Interpreter unseen(system, state, next);
      unseen.ignoresMonitor = true;
      if (unseen.executeMove(move).empty() && unseen.undoIfOutOfBounds(move)) {
        if (unseen.isPrunedByBound && system.cuts == CutSteps::Vanish)
          return llvm::createStringError("the bound leaves this step out");
        if (!unseen.isPrunedByBound && system.monitor && system.monitor->role == Monitor::Role::Target)
          return llvm::createStringError("a step that leaves a range reaches no target");
        return llvm::Error::success();
      }
      next = state;
    }
    ignoresMonitor = stepViolationTest != nullptr;
    Reason reason = executeMove(move);
    if (reason.empty() && stepViolationTest && system.bound && !holdsAfter(system.bound))
      reason = takeTestAfterCut();
    else if (reason.empty() && system.bound && undoIfOutOfBounds(move))
      reason = "nobody else sees a step that passes the bound or a range";
    else if (reason.empty() && stepViolationTest)
      reason = takeStepViolation();
    if (!reason.empty())
      return llvm::createStringError(reason);
    return llvm::Error::success();
  }

private:
  //===--------------------------------------------------------------------===//
  // Lookups and queries
  //===--------------------------------------------------------------------===//

  uint32_t monitorNumber() const { return static_cast<uint32_t>(system.components.size()); }
  const Program &programOf(uint32_t number) const {
    return number == monitorNumber() ? system.monitor->program : system.components[number];
  }
  const ProgramTransition &transitionOf(const Mover &mover) const {
    return programOf(mover.first).transitions[mover.second];
  }
  const ProgramAction &actionOf(const Mover &mover) const {
    auto copy = instantiatedActions.find(mover.first);
    return copy != instantiatedActions.end() ? copy->second : transitionOf(mover).action;
  }

  DataValue valueOf(Term term, llvm::ArrayRef<DataValue> inputs = {}) const {
    return evaluate(term, [&](VariableId id) { return id < FirstInput ? state.values[id] : inputs[id - FirstInput]; });
  }
  std::vector<DataValue> valuesOf(llvm::ArrayRef<Term> row, llvm::ArrayRef<DataValue> inputs = {}) const {
    return evaluateAll(row,
                       [&](VariableId id) { return id < FirstInput ? state.values[id] : inputs[id - FirstInput]; });
  }
  bool holds(Term condition, llvm::ArrayRef<DataValue> inputs = {}) const {
    return !condition || valueOf(condition, inputs).scalar().numerator != 0;
  }

  std::vector<uint32_t> usersOf(LabelId channel) const {
    std::vector<uint32_t> users;
    for (uint32_t i = 0; i < system.components.size(); ++i)
      if (llvm::is_contained(system.components[i].channels, channel))
        users.push_back(i);
    return users;
  }

  bool isReady(const ProgramAction &action) const { return !holds(action.defined) || holds(action.guard); }

  LabelId labelFor(uint32_t number) const { return number == monitorNumber() ? system.visible(label) : label; }

  /// Returns true if the action is an event that accepts the label and the message of the current move, for some values
  /// of its choices.
  bool eventAcceptsMove(uint32_t number, const ProgramAction &action) const {
    if (action.kind != ActionKind::Event || action.label != labelFor(number) ||
        !(isMessageComplete || action.acceptsUndefined))
      return false;
    Term messageTest = isMessageComplete ? action.guardAfter : nullptr;
    if (action.choices.empty())
      return isReady(action) && holds(messageTest, message);
    TermContext &terms = *system.terms;
    auto orTrue = [&](Term condition) { return condition ? condition : terms.boolean(true); };
    Term accepts = terms.andOf({terms.implies(orTrue(action.defined), orTrue(action.guard)), orTrue(messageTest)});
    return holds(forSomeChoice(action, accepts, terms), message);
  }

  bool canJoin(uint32_t number) const {
    return llvm::any_of(programOf(number).transitions, [&](const ProgramTransition &t) {
      return t.from == state.place[number] && eventAcceptsMove(number, t.action);
    });
  }

  bool hasUrgentMonitorStep() const {
    return system.monitor && system.reading == ConstraintReading::Urgent &&
           state.place.back() != system.monitor->program.initial &&
           llvm::any_of(system.monitor->program.transitions, [&](const ProgramTransition &t) {
             return t.from == state.place.back() && t.action.kind == ActionKind::Constraint &&
                    (!system.monitor->isObserver || isReady(t.action));
           });
  }

  //===--------------------------------------------------------------------===//
  // The move
  //===--------------------------------------------------------------------===//

  /// Substitutes the last inputs of the move for the nondeterministic choices of its transitions, and removes these
  /// inputs.
  Reason substituteChoices(ConcreteMove &move) {
    size_t count = choiceCountOf(system, move.movers);
    if (move.inputs.size() < count)
      return "a choice has no value";
    size_t position = move.inputs.size() - count;
    for (const Mover &mover : move.movers)
      for (; !actionOf(mover).choices.empty(); ++position) {
        if (!hasSortAndRange(ProgramVariable(), false, move.inputs[position]))
          return "only integers can be chosen";
        ProgramAction action = actionOf(mover);
        Term value = constantOf(*system.terms, move.inputs[position]);
        // The bound of a decision number may be too large to compute. The guard rejects any number above it anyway.
        if (isDecisionNumber(action.choices.front().index))
          for (ProgramAction &part : llvm::concat<ProgramAction>(llvm::MutableArrayRef(action), action.halves))
            if (!part.choices.empty())
              part.choices.front().high = value;
        instantiatedActions.insert_or_assign(mover.first, withFirstChoice(std::move(action), value, *system.terms));
      }
    move.inputs.resize(move.inputs.size() - count);
    return {};
  }

  Reason executeMove(ConcreteMove move) {
    if (move.movers.empty())
      return "nobody moves";
    for (size_t i = 0; i < move.movers.size(); ++i) {
      auto [number, position] = move.movers[i];
      if (number > monitorNumber() || (number == monitorNumber() && !system.monitor) ||
          position >= programOf(number).transitions.size())
        return "no such transition";
      if (transitionOf(move.movers[i]).from != state.place[number])
        return programOf(number).name + " is somewhere else";
      if (llvm::is_contained(llvm::make_first_range(llvm::ArrayRef(move.movers).take_front(i)), number))
        return programOf(number).name + " moves twice";
    }
    if (Reason reason = substituteChoices(move); !reason.empty())
      return reason;
    llvm::ArrayRef<Mover> parts = move.movers;
    const ProgramAction &first = actionOf(parts.front());
    label = first.label;
    if (parts.front().first == monitorNumber() && first.kind != ActionKind::Constraint)
      return "the monitor has to come last";
    if (parts.front().first != monitorNumber() && hasUrgentMonitorStep())
      return "a constraint of the property comes first";
    bool isPair = first.communicates() && usersOf(label).size() > 1;
    if (Reason reason = checkInputs(isPair ? llvm::ArrayRef<StepInput>() : llvm::ArrayRef(first.inputs), move.inputs);
        !reason.empty())
      return reason;
    if (label == LabelTable::Tau)
      return parts.size() > 1 ? "this action is of one component alone" : executeTransition(parts.front());
    if (first.communicates() == usersOf(label).empty())
      return first.communicates() ? "no channel" : "this happens with a communication only";
    if (isPair && (parts.size() < 2 || first.kind != ActionKind::Write || actionOf(parts[1]).kind != ActionKind::Read ||
                   actionOf(parts[1]).label != label))
      return "one writes and one reads on this channel";
    size_t count = isPair ? 2 : 1;
    if (hasHalves(parts.take_front(count)))
      return runInOrder(parts, first.communicates() ? count : 0, move.inputs);
    Reason reason =
        first.communicates() ? communicate(parts.take_front(count), move.inputs) : executeTransition(parts.front());
    return reason.empty() ? executeJoiningEvents(parts, count) : reason;
  }

  bool holdsAfter(Term condition) const {
    size_t count = state.values.size();
    return isTrue(evaluate(condition, [&](VariableId id) {
                    return id < count ? next.values[id] : state.values[id - count];
                  }).scalar());
  }

  bool hasComponentInError() const {
    return llvm::is_contained(llvm::ArrayRef(next.place).take_front(monitorNumber()), ErrorLocation);
  }

  /// Returns true if the move just executed violates the `bound`, or else takes a value out of its range. The move is
  /// then undone, and may send a component to ERROR instead.
  bool undoIfOutOfBounds(const ConcreteMove &move) {
    if (hasFailedComponent(system, next.place))
      return false;
    isPrunedByBound = !holdsAfter(system.bound);
    if (isPrunedByBound) {
      next = state;
      if (system.cuts != CutSteps::Stay)
        fail(move.movers.front());
      return true;
    }
    for (const Mover &mover : move.movers)
      if (const ProgramAction &action = actionOf(mover);
          !holds(action.staysInRange,
                 llvm::ArrayRef(message).drop_front(action.kind == ActionKind::Write ? action.sentValues.size() : 0))) {
        fail(mover);
        return true;
      }
    return false;
  }

  Reason takeStepViolation() {
    if (stepViolationTest->from != state.place.back() || hasComponentInError() || !stepViolationTest->stepViolation ||
        !holdsAfter(stepViolationTest->stepViolation))
      return "this step does not break the invariant";
    next.place.back() = stepViolationTest->to;
    return {};
  }

  /// Lets the monitor test the result of a step that the `bound` prunes. The step itself is undone, so only the monitor
  /// moves.
  Reason takeTestAfterCut() {
    Term test = testAfterCut(*stepViolationTest, *system.terms);
    auto isInRange = [&](VariableId id) {
      return id >= next.values.size() || hasSortAndRange(system.variables[id], /*element=*/false, next.values[id]);
    };
    if (!test || stepViolationTest->from != state.place.back() || hasComponentInError() ||
        !llvm::all_of(variablesOf(test), isInRange) || !holdsAfter(test))
      return "the monitor does not fail after this step, which the bound leaves out";
    next = state;
    next.place.back() = stepViolationTest->to;
    return {};
  }

  static Reason checkInputs(llvm::ArrayRef<StepInput> wanted, llvm::ArrayRef<DataValue> given) {
    if (wanted.size() != given.size())
      return wanted.empty() ? "nothing is read from the environment" : "the environment has to send a value";
    for (auto [input, value] : llvm::zip(wanted, given))
      if (!hasSortAndRange(input.asVariable(), false, value))
        return "the environment sends only values that the variable can have and the channel has";
    return {};
  }

  /// Undoes the move, and sends the mover's component to ERROR instead.
  Reason fail(const Mover &mover) {
    failed = true;
    next = state;
    next.place[mover.first] = ErrorLocation;
    return {};
  }

  /// Executes one transition, given the values that it receives.
  Reason executeTransition(const Mover &mover, llvm::ArrayRef<DataValue> inputs = {}) {
    const ProgramAction &action = actionOf(mover);
    for (auto [defined, guard] :
         {std::pair(action.defined, action.guard), std::pair(action.definedAfter, action.guardAfter)}) {
      if (!holds(defined, inputs))
        return fail(mover);
      if (!holds(guard, inputs))
        return "the constraint does not hold";
    }
    next.place[mover.first] = transitionOf(mover).to;
    for (const ProgramAction::Store &one : action.stores)
      if (!store(one, valueOf(one.value, inputs), next.values[one.variable]))
        return fail(mover);
    return {};
  }

  /// Executes a store, and returns false if the value is out of range. In a system with a `bound`,
  /// ProgramAction::staysInRange checks the range instead.
  bool store(const ProgramAction::Store &where, DataValue value, DataValue &target) const {
    if (!system.bound && !hasSortAndRange(system.variables[where.variable], where.index != nullptr, value))
      return false;
    if (!where.index)
      target = std::move(value);
    else if (llvm::DynamicAPInt index = valueOf(where.index).scalar().numerator;
             index >= 0 && index < static_cast<int64_t>(target.elements.size()))
      target.elements.edit()[static_cast<size_t>(static_cast<int64_t>(index))] = value.scalar();
    return true;
  }

  /// Executes a communication between a writer and a reader, or between one of them and the environment (Definition 6
  /// of the paper cited in Program.h).
  Reason communicate(llvm::ArrayRef<Mover> parts, llvm::ArrayRef<DataValue> inputs) {
    const ProgramAction &writer = actionOf(parts.front()), &reader = actionOf(parts.back());
    bool hasCallFailed = isCall(writer) && !holds(writer.defined);
    if (!hasCallFailed && (!isReady(writer) || !isReady(reader)))
      return "the constraint does not hold";
    if (writer.kind == ActionKind::Write) {
      isMessageComplete = holds(writer.defined);
      if (!isMessageComplete)
        return fail(parts.front());
      llvm::append_range(message, valuesOf(writer.sentValues));
    }
    llvm::append_range(message, inputs);
    if (reader.kind == ActionKind::Read) {
      Reason reason = executeTransition(parts.back(), message);
      isMessageComplete = !failed || reader.sentValues.empty();
      if (failed || !reason.empty())
        return reason;
      llvm::append_range(message, valuesOf(reader.sentValues, message));
    }
    return writer.kind == ActionKind::Write
               ? executeTransition(parts.front(), llvm::ArrayRef(message).drop_front(writer.sentValues.size()))
               : "";
  }

  /// Executes the transitions in `parts` after the first `count`, which synchronize on the move's label by events.
  /// Checks that every component with that label takes part, and the monitor too (Definition 9 of the paper cited in
  /// Program.h).
  Reason executeJoiningEvents(llvm::ArrayRef<Mover> parts, size_t count) {
    for (const Mover &mover : parts.drop_front(count)) {
      if (!hasEvent(mover.first))
        return programOf(mover.first).name + " does not know this label";
      if (!eventAcceptsMove(mover.first, actionOf(mover)))
        return programOf(mover.first).name + " waits for something else";
      bool hadFailed = failed;
      if (!hadFailed)
        executeTransition(mover, message);
      if (hadFailed || (failed && parts.size() > count + 1))
        return "nobody else sees a step that fails";
    }
    for (uint32_t number = 0; number < state.place.size(); ++number) {
      if (!hasEvent(number) || llvm::is_contained(llvm::make_first_range(parts), number))
        continue;
      if (!canJoin(number) && (number != monitorNumber() || system.monitor->isObserver))
        return programOf(number).name + " blocks this";
      if (!failed && canJoin(number))
        return programOf(number).name + " has to take part";
      if (failed && number < parts.front().first && !actionOf(parts.front()).communicates())
        return programOf(number).name + " comes first";
      if (!failed)
        next.place[number] = ErrorLocation; // Only a property that cannot take the label gets here.
    }
    return {};
  }

  bool hasEvent(uint32_t number) const {
    if (ignoresMonitor && number == monitorNumber())
      return false;
    const Program &program = programOf(number);
    return llvm::is_contained(program.events, labelFor(number)) ||
           (number == monitorNumber() && llvm::is_contained(program.channels, labelFor(number)));
  }

  //===--------------------------------------------------------------------===//
  // Partners that use the same shared variables
  //===--------------------------------------------------------------------===//

  struct PartnerExecution {
    Mover mover;
    std::vector<DataValue> valuesAtStart = {};
    bool hasFailed = false;
  };

  bool hasHalves(llvm::ArrayRef<Mover> leaders) const {
    for (uint32_t number = 0; number < monitorNumber(); ++number)
      for (const ProgramTransition &t : programOf(number).transitionsFrom(state.place[number]))
        if (!t.action.halves.empty() && t.action.kind == ActionKind::Event && t.action.label == label)
          return true;
    return llvm::any_of(leaders, [&](const Mover &mover) { return !actionOf(mover).halves.empty(); });
  }

  std::vector<DataValue> valuesFor(const PartnerExecution &turn, llvm::ArrayRef<Term> row) const {
    const ProgramAction &action = actionOf(turn.mover);
    size_t firstReceived = action.kind == ActionKind::Write ? action.sentValues.size() : 0;
    return evaluateAll(row, [&](VariableId id) {
      return id >= FirstInput ? message[firstReceived + (id - FirstInput)]
             : isResumed(id)  ? next.values[declaredVariable(id)]
                              : turn.valuesAtStart[id];
    });
  }
  DataValue valueFor(const PartnerExecution &turn, Term term) const { return std::move(valuesFor(turn, term).front()); }

  void markPartnerFailed(PartnerExecution &turn) {
    turn.hasFailed = true;
    firstFailedPartner = firstFailedPartner.value_or(turn.mover);
  }

  bool checkConditions(PartnerExecution &turn, Term defined, Term guard) {
    auto isFalse = [&](Term condition) { return condition && valueFor(turn, condition).scalar().numerator == 0; };
    if (!turn.hasFailed && isFalse(defined))
      markPartnerFailed(turn);
    isSomePartnerBlocked |= !turn.hasFailed && isFalse(guard);
    return !turn.hasFailed && !isSomePartnerBlocked;
  }

  void storeAll(PartnerExecution &turn, const ProgramAction &half) {
    std::vector<DataValue> after = next.values;
    for (const ProgramAction::Store &one : half.stores)
      if (!store(one, valueFor(turn, one.value), after[one.variable]))
        return markPartnerFailed(turn);
    next.values = std::move(after);
  }

  void runFirstHalf(PartnerExecution &turn) {
    const ProgramAction &action = actionOf(turn.mover), &half = action.halves.empty() ? action : action.halves.front();
    turn.valuesAtStart = next.values;
    if (checkConditions(turn, half.defined, half.guard) && !action.halves.empty())
      storeAll(turn, half);
  }

  void runSecondHalf(PartnerExecution &turn) {
    const ProgramAction &action = actionOf(turn.mover), &half = action.secondHalfOrWhole();
    if (checkConditions(turn, half.defined, half.guard) &&
        (!action.communicates() || (isMessageComplete && checkConditions(turn, half.definedAfter, half.guardAfter))))
      storeAll(turn, half);
  }

  /// Runs the code before the synchronization for all partners, and then the code after it (ProgramAction::halves). A
  /// called operation is atomic, so it runs completely in the first pass.
  void runHalves(llvm::ArrayRef<Mover> partners, llvm::ArrayRef<DataValue> inputs) {
    std::vector<PartnerExecution> unfinished;
    for (const Mover &mover : partners) {
      PartnerExecution turn{mover};
      const ProgramAction &action = actionOf(mover);
      bool writes = action.kind == ActionKind::Write, isCalled = isAnswerToCall(action);
      if (isCalled && firstFailedPartner) // The caller has failed, so the operation does not run.
        continue;
      if (!writes)
        llvm::append_range(message, std::exchange(inputs, {}));
      runFirstHalf(turn);
      if (isCalled)
        runSecondHalf(turn);
      if (isCalled && turn.hasFailed) // The operation does not return, so the rest of its caller does not run.
        unfinished.clear();
      isMessageComplete &= !turn.hasFailed || (!writes && action.sentValues.empty());
      if (isMessageComplete)
        llvm::append_range(message, valuesFor(turn, action.sentValues));
      llvm::append_range(message, std::exchange(inputs, {}));
      if (!isCalled)
        unfinished.push_back(std::move(turn));
      next.place[mover.first] = transitionOf(mover).to;
    }
    for (PartnerExecution &turn : unfinished)
      runSecondHalf(turn);
  }

  /// Executes a move whose synchronizing components access the same shared variables. The first `count` of `parts` are
  /// the sender and the receiver. `parts` must list all these components, even if one of them fails.
  Reason runInOrder(llvm::ArrayRef<Mover> parts, size_t count, llvm::ArrayRef<DataValue> inputs) {
    llvm::ArrayRef<Mover> partners = parts.take_while([&](const Mover &m) { return m.first != monitorNumber(); });
    for (uint32_t number = 0; number < monitorNumber(); ++number)
      if (hasEvent(number) && !llvm::is_contained(llvm::make_first_range(partners), number))
        return programOf(number).name + " has to take part";
    for (const Mover &mover : partners.drop_front(count))
      if (actionOf(mover).kind != ActionKind::Event || actionOf(mover).label != label)
        return programOf(mover.first).name + " waits for something else";
    runHalves(partners, inputs);
    for (const Mover &mover : partners.drop_front(count))
      isSomePartnerBlocked |=
          isMessageComplete ? !holds(actionOf(mover).guardAfter, message) : !actionOf(mover).acceptsUndefined;
    if (isSomePartnerBlocked)
      return "the constraint does not hold";
    if (firstFailedPartner)
      fail(*firstFailedPartner);
    return executeJoiningEvents(parts, partners.size());
  }

  const ProgramSystem &system;
  ConcreteState &next;
  const ConcreteState &state;
  LabelId label = LabelTable::Tau;
  std::map<uint32_t, ProgramAction>
      instantiatedActions; ///< For each component with choices, its action with the chosen values.
  std::vector<DataValue> message;
  bool isMessageComplete = true; ///< True if the whole message could be computed.
  /// True after an out-of-range or undefined value. An explicit transition to ERROR does not count.
  bool failed = false;
  const ProgramTransition *stepViolationTest = nullptr;
  bool ignoresMonitor = false, isPrunedByBound = false;
  std::optional<Mover> firstFailedPartner; ///< The first synchronizing component that has failed while the halves ran.
  bool isSomePartnerBlocked = false;       ///< True if some synchronizing component has blocked while the halves ran.
};

} // namespace

llvm::Expected<ConcreteState> tenon::replayMove(const ProgramSystem &system, const ConcreteState &state,
                                                const ConcreteMove &move) {
  ConcreteState next = state;
  if (llvm::Error problem = Interpreter(system, state, next).run(move))
    return problem;
  return next;
}

bool tenon::isInitialValuation(const ProgramSystem &system, llvm::ArrayRef<DataValue> values) {
  if (values.size() != system.variables.size())
    return false;
  for (size_t i = 0; i < values.size(); ++i) {
    const ProgramVariable &variable = system.variables[i];
    if (!hasSortAndRange(variable, false, values[i]))
      return false;
    if (variable.initial && evaluate(variable.initial, [&](VariableId id) { return values[id]; }) != values[i])
      return false;
  }
  return meetsInitially(system, values);
}

//===----------------------------------------------------------------------===//
// Runs
//===----------------------------------------------------------------------===//

/// Returns true if this tuple of locations is a violation: a component is in ERROR, or all components accept and the
/// monitor rejects (F = F_M × B_P in Definition 9 of the paper cited in Program.h).
static bool isViolatingPlace(const ProgramSystem &system, const Place &place) {
  size_t accepting = 0;
  for (size_t i = 0; i < system.components.size(); ++i) {
    if (place[i] == ErrorLocation)
      return true;
    accepting += system.components[i].locations[place[i]].accepting;
  }
  return accepting == system.components.size() && system.monitor &&
         (place.back() == ErrorLocation || !system.monitor->program.locations[place.back()].accepting);
}

llvm::hash_code tenon::hash_value(const ConcreteMove &move) {
  llvm::hash_code hash = llvm::hash_combine_range(move.movers.begin(), move.movers.end());
  for (const DataValue &input : move.inputs)
    for (const Rational &number : input.elements)
      hash = llvm::hash_combine(hash, number.numerator);
  return hash;
}

ReplayedRun tenon::replayRun(const ProgramSystem &system, std::vector<DataValue> initialValues,
                             const InternedVector<ConcreteMove> &moves) {
  ReplayedRun run;
  if (!isInitialValuation(system, initialValues)) {
    run.problem = "the variables cannot start with these values";
    return run;
  }
  run.initial.values = std::move(initialValues);
  for (const Program &component : system.components)
    run.initial.place.push_back(component.initial);
  if (system.monitor)
    run.initial.place.push_back(system.monitor->program.initial);
  ConcreteState state = run.initial, next = state;
  for (const ConcreteMove &move : moves) {
    state = next;
    if (llvm::Error problem = Interpreter(system, state, next).run(move)) {
      run.problem = "step " + std::to_string(run.length + 1) + ": " + llvm::toString(std::move(problem));
      return run;
    }
    ++run.length;
  }
  run.isViolation = isViolatingPlace(system, next.place);
  run.beforeLast = std::move(state);
  run.last = std::move(next);
  return run;
}
