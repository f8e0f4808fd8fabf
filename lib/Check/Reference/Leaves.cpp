//===- Leaves.cpp - Components and processes as parts of a system ---------===//

#include "Leaves.h"

#include "Races.h"
#include "Steps.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon::reference {

uint32_t ThreadStore::intern(Thread thread) {
  auto [entry, isNew] = indexOfKey.try_emplace(thread.key(), static_cast<uint32_t>(threads.size()));
  if (isNew)
    threads.push_back(std::move(thread));
  return entry->second;
}

/// Returns an Offer::finishStep that gives this outcome, whatever the partner does.
static std::function<Outcomes(const Datum &, const SharedVariablesPtr &)> finishWithFixedOutcome(Outcome outcome) {
  return [outcome = std::move(outcome)](const Datum &, const SharedVariablesPtr &) { return Outcomes{{outcome}}; };
}

namespace {

class ThreadLeaf final : public Leaf {
public:
  ThreadLeaf(Instance given, bool hasAccept, ThreadStore &store)
      : instance(std::move(given)), hasAccept(hasAccept), store(store) {}

  Outcome start(const LeafContext &context) override {
    Machine machine = machineAt({}, context);
    machine.start();
    machine.thread.isUnstarted = instance.threadRecord != nullptr;
    return outcomeOf(std::move(machine));
  }

  LeafOffers offersAt(uint32_t state, const LeafContext &context) override {
    return offersWithMemory(nullptr, state, context);
  }
  LeafSummary summarize(bool isSure, const LeafContext &context) override;

private:
  LeafOffers offersWithMemory(const SharedVariablesPtr &memory, uint32_t state, const LeafContext &context) {
    const Thread &thread = store[state];
    // A component with operations keeps taking calls after its last statement, and then counts as idle.
    bool isProvider = !instance.operations.empty() && !thread.hasCrashed, isAtEnd = thread.frames.empty();
    bool staysOn = isProvider || canRestart();
    if (thread.isUnstarted || (isAtEnd && !staysOn && instance.isJoinedByParent && !thread.hasFinished))
      return offersAtStartOrFinish(thread, context);
    StepPaths paths = machineAt(thread, context, memory).step();
    if (context.recordsAccesses)
      addReadsOfNamedSteps(paths);
    LeafOffers leafOffers{{}, paths.addressToInitialize, isAtEnd && !staysOn, paths.isIdle || (isAtEnd && staysOn)};
    leafOffers.isAccepting = thread.acceptanceMark == ast::LocalProcess::Mark::Accept || paths.beginsAtAccept ||
                             (thread.acceptanceMark == ast::LocalProcess::Mark::None && !hasAccept);
    if (paths.addressToInitialize)
      return leafOffers;
    leafOffers.sharedReads = std::move(paths.sharedReads);
    leafOffers.mayUseShared = !context.sharedVariables->empty();
    if (paths.usesShared)
      leafOffers.recomputeAfterWrites = [this, state, &context](const SharedVariablesPtr &stored) {
        return offersWithMemory(stored, state, context);
      };
    for (Machine &machine : paths.finishedMachines)
      leafOffers.offers.push_back({.finishStep = finishWithFixedOutcome(outcomeOf(std::move(machine)))});
    for (Machine &machine : paths.waitingMachines)
      leafOffers.offers.push_back(offerOf(std::move(machine)));
    if (isProvider)
      addOperationOffers(state, context, leafOffers.offers);
    if (thread.isAsleep) // A thread that sleeps on a condition variable cannot crash or restart.
      return leafOffers;
    // A component declared `or crash` may do the action `crash` instead of any step, and wherever it waits. It is then
    // at its END and offers no operations.
    if (canCrash() && (isProvider || (!isAtEnd && !paths.isAtStop))) {
      Thread crashed{.variables = thread.variables, .declaredCount = thread.declaredCount, .hasCrashed = true};
      leafOffers.offers.push_back({Offer::Kind::Action,
                                   instance.file->internLabel({"crash"}),
                                   {},
                                   nullptr,
                                   nullptr,
                                   false,
                                   finishWithFixedOutcome({.state = store.intern(std::move(crashed)),
                                                           .executedRanges = {instance.component->crash},
                                                           .isCrash = true})});
    }
    if (canRestart() && (isProvider || !paths.isAtStop))
      leafOffers.offers.push_back({.kind = Offer::Kind::Action,
                                   .label = instance.file->internLabel({"restart"}),
                                   .finishStep = [this, state, &context](const Datum &, const SharedVariablesPtr &) {
                                     return outcomesOfRestart(store[state], context);
                                   }});
    return leafOffers;
  }

  /// Returns the offers of a spawned thread for its extra first or last step. Until it starts, the thread is idle and
  /// does nothing else.
  LeafOffers offersAtStartOrFinish(const Thread &thread, const LeafContext &context) {
    ast::LocalProcess::Mark mark = thread.isUnstarted ? ast::LocalProcess::Mark::None : thread.acceptanceMark;
    LeafOffers leafOffers{.isIdle = thread.isUnstarted,
                          .isAccepting = mark == ast::LocalProcess::Mark::Accept ||
                                         (mark == ast::LocalProcess::Mark::None && !hasAccept),
                          .mayUseShared = true};
    StepPaths paths = machineAt(thread, context).runThreadStartOrFinish();
    for (Machine &machine : paths.finishedMachines)
      leafOffers.offers.push_back({.finishStep = finishWithFixedOutcome(outcomeOf(std::move(machine)))});
    // A thread that has not been spawned yet counts as accepting.
    leafOffers.isAccepting |= thread.isUnstarted && leafOffers.offers.empty();
    return leafOffers;
  }

  /// Whether the component is declared to restart. A restart is also possible after the last statement, where the
  /// component counts as idle.
  bool canRestart() const { return instance.component && instance.component->restarts; }

  bool canCrash() const {
    return instance.component && instance.component->crash.isValid() && !instance.component->restarts;
  }

  /// Returns all values that result from replacing each uninitialized scalar in `value` by some number of its type.
  std::vector<Datum> possibleInitialValues(const Datum &value) const {
    if (value.kind == Datum::Kind::Unset)
      return valuesInBothTypes(*value.type, *value.type, instance.file->hasSkippedPaths);
    std::vector<Datum> all{value};
    for (auto [position, part] : enumerate(value.parts)) {
      if (!part.containsKind(Datum::Kind::Unset))
        continue;
      std::vector<Datum> choices = possibleInitialValues(part);
      if (choices.size() > tuning::MaxInterpretedStepPaths / all.size()) {
        instance.file->hasSkippedPaths = true;
        choices.resize(1);
      }
      for (const Datum &earlier : std::exchange(all, {}))
        for (const Datum &choice : choices)
          all.emplace_back(earlier).parts[position] = choice;
    }
    return all;
  }

  /// Returns the outcomes of a restart. The component's variables are initialized again, except those declared
  /// `durable`.
  Outcomes outcomesOfRestart(const Thread &old, const LeafContext &context) {
    std::vector<Machine> machines{machineAt({.hasRestarted = true}, context)};
    machines.front().start();
    machines.front().executedRanges = {instance.component->crash};
    for (auto [number, variable] : enumerate(old.variables)) {
      std::vector<Datum> values = isDurable(variable)
                                      ? std::vector{variable.value}
                                      : possibleInitialValues(machines.front().thread.variables[number].value);
      if (values.size() > tuning::MaxInterpretedStepPaths / machines.size()) {
        instance.file->hasSkippedPaths = true;
        values.resize(1);
      }
      for (const Machine &machine : std::exchange(machines, {}))
        for (const Datum &value : values)
          machines.emplace_back(machine).thread.variables[number].value = value;
    }
    Outcomes outcomes;
    for (Machine &machine : machines)
      outcomes.alternatives.emplace_back(outcomeOf(std::move(machine))).isCrash = true;
    return outcomes;
  }

  bool isDurable(const Variable &variable) const {
    if (any_of(instance.component->parameters, [&](const ast::Parameter &one) { return &one.name == variable.name; }))
      return true;
    return any_of(instance.component->items, [&](const ast::Statement *item) {
      const auto *declared = dyn_cast<ast::DeclareStatement>(item);
      return declared && declared->declaration.isDurable &&
             any_of(declared->declaration.items,
                    [&](const ast::Declarator &one) { return &one.name == variable.name; });
    });
  }

  Machine machineAt(const Thread &thread, const LeafContext &context,
                    const SharedVariablesPtr &memory = nullptr) const {
    Machine machine(instance, thread, memory ? memory : context.sharedVariables);
    machine.componentVariables = instance.component ? nullptr : context.componentVariables;
    machine.recordsStatements = context.recordsStatements;
    machine.recordsAccesses = context.recordsAccesses;
    return machine;
  }

  /// Returns the shared variables after the machine's stores. Returns null if it has stored nothing, or if it has
  /// failed, since the stores of a failed step are discarded.
  static SharedVariablesPtr sharedMemoryWrittenBy(const Machine &machine) {
    return machine.hasWrittenShared && !machine.hasFailed ? machine.sharedVariables : nullptr;
  }

  Outcome outcomeOf(Machine machine) {
    bool failsUnlessCut = machine.failsUnlessCut || (machine.hasOverflowed && machine.hasVariableOutOfRange());
    bool isError = machine.hasFailed || machine.entersError;
    return {isError ? ErrorState : store.intern(std::move(machine.thread)),
            machine.hasFailed,
            machine.isFailureUncertain,
            std::move(machine.result),
            sharedMemoryWrittenBy(machine),
            machine.hasReadShared,
            std::move(machine.executedRanges),
            machine.isUnfair,
            /*isCrash=*/false,
            failsUnlessCut,
            machine.isExplicitlyFair,
            std::move(machine.fairnessConstraints),
            std::move(machine.accesses),
            machine.isSpuriousWakeup};
  }

  Outcomes outcomesOf(StepPaths paths, bool listsReads = false) {
    assert(paths.waitingMachines.empty() && "a step has one communication");
    Outcomes outcomes{
        .addressToInitialize = paths.addressToInitialize, .isBlocked = paths.isBlocked, .usesShared = paths.usesShared};
    if (listsReads)
      outcomes.sharedReads = std::move(paths.sharedReads);
    for (Machine &machine : paths.finishedMachines) {
      outcomes.branchedOnUndefined |= machine.branchedOnUndefined;
      outcomes.alternatives.push_back(outcomeOf(std::move(machine)));
    }
    return outcomes;
  }

  /// Returns the label of a communication. A read from the buffer `c` has the label `c.out`.
  InternedLabel labelOf(const Communication &wanted) const {
    const LabelWords &label = wanted.label.label;
    const Channel *read = wanted.kind == Communication::Kind::Read ? instance.file->channel(label) : nullptr;
    return label.empty() ? nullptr
                         : instance.file->internLabel(read && read->outputEnd ? read->outputEnd->name : label);
  }

  Offer offerOf(Machine machine) {
    const Communication &wanted = machine.communication;
    Offer offer{wanted.kind == Communication::Kind::Action  ? Offer::Kind::Action
                : wanted.kind == Communication::Kind::Write ? Offer::Kind::Write
                : wanted.kind == Communication::Kind::Read  ? Offer::Kind::Read
                                                            : Offer::Kind::Call,
                labelOf(wanted), machine.hasFailed ? Datum() : wanted.message, wanted.receivedType};
    if (offer.kind == Offer::Kind::Call && offer.label)
      offer.resultType = instance.file->signature(offer.label->back()).resultType;
    offer.sharedAtCommunication = sharedMemoryWrittenBy(machine);
    offer.finishStep = [this, machine = std::make_shared<Machine>(std::move(machine))](
                           const Datum &value, const SharedVariablesPtr &memory) {
      Outcomes outcomes = outcomesOf(machine->resume(value, memory), machine->recordsAccesses && !machine->hasFailed);
      // Add the shared reads that came before the communication. They may depend on a partner's stores, so
      // LeafOffers::sharedReads may lack them.
      if (outcomes.sharedReads && !machine->failsUnlessCut)
        copy_if(machine->accesses, std::back_inserter(*outcomes.sharedReads), std::not_fn(&Access::isWrite));
      return outcomes;
    };
    return offer;
  }

  /// Adds an offer to answer each of the component's operations. Calls are answered between the component's own steps.
  void addOperationOffers(uint32_t state, const LeafContext &context, std::vector<Offer> &offers) {
    if (operationOfferCache.empty())
      for (const ast::Statement *item : instance.component->items)
        if (const auto *function = dyn_cast<ast::FunctionStatement>(item);
            function && function->isOperation && function->body) {
          Machine machine = machineAt(store[state], context);
          operationOfferCache.emplace_back(function, Offer{Offer::Kind::AnswerCall,
                                                           instance.file->internLabel({function->name.name.str()}),
                                                           {},
                                                           &machine.parameterRecordTypeOf(*function),
                                                           machine.resultTypeOf(*function),
                                                           machine.effectsOf(*function).hasSideEffects});
        }
    for (const auto &[function, offer] : operationOfferCache)
      offers.emplace_back(offer).finishStep =
          [this, state, &context, operation = function](const Datum &arguments, const SharedVariablesPtr &memory) {
            return outcomesOf(machineAt(store[state], context, memory).runOperation(*operation, arguments),
                              context.recordsAccesses);
          };
  }

  const Instance instance;
  bool hasAccept;
  ThreadStore &store;
  std::vector<std::pair<const ast::FunctionStatement *, Offer>> operationOfferCache;
};

} // namespace

/// Runs the component's code with all variables unknown, to find what it can reach. Without `or crash`, a component has
/// no END if its code cannot get to the end, as after `while (true)` or `assume(false);`. One that calls or provides an
/// operation, or uses a buffer or a shared variable, may wait forever only at an `idle` mark.
LeafSummary ThreadLeaf::summarize(bool isSure, const LeafContext &context) {
  LeafSummary summary{.hasIdle = instance.threadRecord != nullptr};
  ThreadStore places;
  SetVector<uint32_t> reached;
  auto arrive = [&](Machine &machine) {
    summary.usesShared |= machine.hasReadShared || machine.hasWrittenShared;
    if (!machine.entersError && !(isSure && machine.branchedOnUndefined))
      reached.insert(places.intern(std::move(machine.thread)));
  };
  auto blindAt = [&](const Thread &thread) {
    Machine machine(instance, thread, context.sharedVariables);
    machine.ignoresValues = true;
    return machine;
  };
  Machine first = blindAt({});
  first.start();
  arrive(first);
  for (size_t next = 0; next < reached.size();) {
    const Thread &thread = places[reached[next++]];
    StepPaths paths = blindAt(thread).step();
    bool staysOn = !instance.operations.empty() || canRestart();
    summary.hasEnd |= (thread.frames.empty() && !staysOn) || (canCrash() && !thread.frames.empty() && !paths.isAtStop);
    summary.hasIdle |= paths.isIdle || (thread.frames.empty() && staysOn);
    for (const Machine &waiting : paths.waitingMachines) {
      StepPaths rest = waiting.resume({});
      if (!isSure || !all_of(rest.finishedMachines, std::mem_fn(&Machine::branchedOnUndefined)))
        summary.awaitedChannels.insert(labelOf(waiting.communication));
      llvm::move(rest.finishedMachines, std::back_inserter(paths.finishedMachines));
    }
    for_each(paths.finishedMachines, arrive);
  }
  summary.hasEnd |= canCrash() && !instance.operations.empty();
  return summary;
}

std::unique_ptr<Leaf> makeThreadLeaf(Instance instance, bool hasAccept, ThreadStore &store) {
  return std::make_unique<ThreadLeaf>(std::move(instance), hasAccept, store);
}

namespace {

class ProcessLeaf final : public Leaf {
public:
  ProcessLeaf(const Process &process, bool isIdle, Definitions &file) : process(process), isAlwaysIdle(isIdle) {
    for (const LabelWords &label : process.alphabet)
      labelOfAction.push_back(file.internLabel(label));
  }

  Outcome start(const LeafContext &) override { return {0}; }

  LeafOffers offersAt(uint32_t state, const LeafContext &context) override {
    const Process::StateInfo &place = process.states[state];
    LeafOffers leafOffers{{}, std::nullopt, place.isEnd, isAlwaysIdle || place.isIdle};
    for (const Process::Transition &transition : place.transitions) {
      Offer &offer = leafOffers.offers.emplace_back();
      offer.finishStep = [&transition, notes = context.recordsStatements &&
                                               transition.range.isValid()](const Datum &, const SharedVariablesPtr &) {
        return Outcomes{
            {{.state = transition.target, .executedRanges = std::vector<SMRange>(notes ? 1 : 0, transition.range)}}};
      };
      if (transition.action == Process::Silent)
        continue;
      offer.kind = Offer::Kind::Action;
      offer.label = labelOfAction[transition.action];
    }
    return leafOffers;
  }

  LeafSummary summarize(bool, const LeafContext &) override {
    return {any_of(process.states, std::mem_fn(&Process::StateInfo::isEnd)),
            isAlwaysIdle || any_of(process.states, std::mem_fn(&Process::StateInfo::isIdle))};
  }
  bool hasThreadStates() const override { return false; }

private:
  const Process &process;
  bool isAlwaysIdle;
  std::vector<InternedLabel> labelOfAction;
};

} // namespace

std::unique_ptr<Leaf> processLeaf(const Process &process, bool isIdle, Definitions &file) {
  return std::make_unique<ProcessLeaf>(process, isIdle, file);
}

} // namespace tenon::reference
