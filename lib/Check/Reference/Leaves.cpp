//===- Leaves.cpp - Components and processes as parts of a system ---------===//

#include "Leaves.h"

#include "Races.h"
#include "Steps.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon::reference {

uint32_t ThreadStore::numberOf(Thread thread) {
  auto [entry, isNew] = numbers.try_emplace(thread.key(), static_cast<uint32_t>(threads.size()));
  if (isNew)
    threads.push_back(std::move(thread));
  return entry->second;
}

/// Returns an Offer::finishStep that gives this outcome, whatever the partner does.
static std::function<Outcomes(const Datum &, const Memory &)> always(Outcome outcome) {
  return [outcome = std::move(outcome)](const Datum &, const Memory &) { return Outcomes{{outcome}}; };
}

namespace {

class ThreadLeaf final : public Leaf {
public:
  ThreadLeaf(Instance given, bool hasAccept, ThreadStore &store)
      : instance(std::move(given)), hasAccept(hasAccept), store(store) {}

  Outcome start(const LeafContext &scene) override {
    Machine machine = machineAt({}, scene);
    machine.start();
    machine.thread.isUnstarted = instance.record != nullptr;
    return outcomeOf(std::move(machine));
  }

  LeafOffers offersAt(uint32_t state, const LeafContext &scene) override { return prospectWith(nullptr, state, scene); }
  LeafSummary profile(bool isSure, const LeafContext &scene) override;

private:
  LeafOffers prospectWith(const Memory &memory, uint32_t state, const LeafContext &scene) {
    const Thread &thread = store[state];
    // A component with operations keeps taking calls after its last statement, and then counts as idle.
    bool isProvider = !instance.operations.empty() && !thread.hasCrashed, isAtEnd = thread.frames.empty();
    bool staysOn = isProvider || canRestart();
    if (thread.isUnstarted || (isAtEnd && !staysOn && instance.isJoined && !thread.hasFinished))
      return atStartOrFinish(thread, scene);
    StepPaths ways = machineAt(thread, scene, memory).step();
    if (scene.recordsAccesses)
      addReadsOfNamedSteps(ways);
    LeafOffers prospect{{}, ways.missingCell, isAtEnd && !staysOn, ways.isIdle || (isAtEnd && staysOn)};
    prospect.accepts = thread.mark == ast::LocalProcess::Mark::Accept || ways.accepts ||
                       (thread.mark == ast::LocalProcess::Mark::None && !hasAccept);
    if (ways.missingCell)
      return prospect;
    prospect.reads = std::move(ways.reads);
    prospect.mayUseShared = !scene.shared->empty();
    if (ways.usesShared)
      prospect.after = [this, state, &scene](const Memory &stored) { return prospectWith(stored, state, scene); };
    for (Machine &machine : ways.done)
      prospect.offers.push_back({.finish = always(outcomeOf(std::move(machine)))});
    for (Machine &machine : ways.waiting)
      prospect.offers.push_back(offerOf(std::move(machine)));
    if (isProvider)
      addOperations(state, scene, prospect.offers);
    if (thread.isAsleep) // A thread that sleeps on a condition variable cannot crash or restart.
      return prospect;
    // A component declared `or crash` may do the action `crash` instead of any step, and wherever it waits. It is then at
    // its END and offers no operations.
    if (canCrash() && (isProvider || (!isAtEnd && !ways.hasStopped))) {
      Thread crashed{.variables = thread.variables, .declared = thread.declared, .hasCrashed = true};
      prospect.offers.push_back({Offer::Kind::Action,
                                 instance.file->nameOf({"crash"}),
                                 {},
                                 nullptr,
                                 nullptr,
                                 false,
                                 always({.state = store.numberOf(std::move(crashed)),
                                         .executedRanges = {instance.component->crash},
                                         .isCrash = true})});
    }
    if (canRestart() && (isProvider || !ways.hasStopped))
      prospect.offers.push_back(
          {.kind = Offer::Kind::Action,
           .label = instance.file->nameOf({"restart"}),
           .finish = [this, state, &scene](const Datum &, const Memory &) { return restarted(store[state], scene); }});
    return prospect;
  }

  /// Returns the offers of a spawned thread for its extra first or last step. Until it starts, the thread is idle and
  /// does nothing else.
  LeafOffers atStartOrFinish(const Thread &thread, const LeafContext &scene) {
    ast::LocalProcess::Mark mark = thread.isUnstarted ? ast::LocalProcess::Mark::None : thread.mark;
    LeafOffers prospect{.isIdle = thread.isUnstarted,
                        .accepts = mark == ast::LocalProcess::Mark::Accept ||
                                   (mark == ast::LocalProcess::Mark::None && !hasAccept),
                        .mayUseShared = true};
    StepPaths ways = machineAt(thread, scene).startOrFinish();
    for (Machine &machine : ways.done)
      prospect.offers.push_back({.finish = always(outcomeOf(std::move(machine)))});
    // A thread that has not been spawned yet counts as accepting.
    prospect.accepts |= thread.isUnstarted && prospect.offers.empty();
    return prospect;
  }

  /// Whether the component is declared to restart. A restart is also possible after the last statement, where the
  /// component counts as idle.
  bool canRestart() const { return instance.component && instance.component->restarts; }

  bool canCrash() const {
    return instance.component && instance.component->crash.isValid() && !instance.component->restarts;
  }

  /// Returns all values that result from replacing each uninitialized scalar in `value` by some number of its type.
  std::vector<Datum> completionsOf(const Datum &value) const {
    if (value.kind == Datum::Kind::Unset)
      return valuesOf(*value.type, *value.type, instance.file->isPartial);
    std::vector<Datum> all{value};
    for (auto [position, part] : enumerate(value.parts)) {
      if (!part.has(Datum::Kind::Unset))
        continue;
      std::vector<Datum> choices = completionsOf(part);
      if (choices.size() > MaxStepPaths / all.size()) {
        instance.file->isPartial = true;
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
  Outcomes restarted(const Thread &old, const LeafContext &scene) {
    std::vector<Machine> machines{machineAt({.hasRestarted = true}, scene)};
    machines.front().start();
    machines.front().executedRanges = {instance.component->crash};
    for (auto [number, variable] : enumerate(old.variables)) {
      std::vector<Datum> values = isDurable(variable) ? std::vector{variable.value}
                                                      : completionsOf(machines.front().thread.variables[number].value);
      if (values.size() > MaxStepPaths / machines.size()) {
        instance.file->isPartial = true;
        values.resize(1);
      }
      for (const Machine &machine : std::exchange(machines, {}))
        for (const Datum &value : values)
          machines.emplace_back(machine).thread.variables[number].value = value;
    }
    Outcomes outcomes;
    for (Machine &machine : machines)
      outcomes.all.emplace_back(outcomeOf(std::move(machine))).isCrash = true;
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

  Machine machineAt(const Thread &thread, const LeafContext &scene, const Memory &memory = nullptr) const {
    Machine machine(instance, thread, memory ? memory : scene.shared);
    machine.surroundings = instance.component ? nullptr : scene.surroundings;
    machine.recordsStatements = scene.recordsStatements;
    machine.recordsAccesses = scene.recordsAccesses;
    return machine;
  }

  /// Returns the shared variables after the machine's stores. Returns null if it has stored nothing, or if it has failed,
  /// since the stores of a failed step are discarded.
  static Memory storedBy(const Machine &machine) {
    return machine.hasWrittenShared && !machine.hasFailed ? machine.shared : nullptr;
  }

  Outcome outcomeOf(Machine machine) {
    bool failsUnlessCut = machine.failsUnlessCut || (machine.hasOverflowed && machine.isOutOfRange());
    bool isError = machine.hasFailed || machine.entersError;
    return {isError ? ErrorState : store.numberOf(std::move(machine.thread)),
            machine.hasFailed,
            machine.isDoubtful,
            std::move(machine.result),
            storedBy(machine),
            machine.hasReadShared,
            std::move(machine.executedRanges),
            machine.isUnfair,
            /*isCrash=*/false,
            failsUnlessCut,
            machine.isExplicitlyFair,
            std::move(machine.duties),
            std::move(machine.accesses),
            machine.isSpurious};
  }

  Outcomes outcomesOf(StepPaths ways, bool listsReads = false) {
    assert(ways.waiting.empty() && "a step has one communication");
    Outcomes outcomes{.missingCell = ways.missingCell, .isBlocked = ways.isBlocked, .usesShared = ways.usesShared};
    if (listsReads)
      outcomes.reads = std::move(ways.reads);
    for (Machine &machine : ways.done) {
      outcomes.mayWait |= machine.branchedOnUndefined;
      outcomes.all.push_back(outcomeOf(std::move(machine)));
    }
    return outcomes;
  }

  /// Returns the label of a communication. A read from the buffer `c` has the label `c.out`.
  Name labelOf(const Communication &wanted) const {
    const Words &label = wanted.label.label;
    const Channel *read = wanted.kind == Communication::Kind::Read ? instance.file->channel(label) : nullptr;
    return label.empty() ? nullptr : instance.file->nameOf(read && read->output ? read->output->name : label);
  }

  Offer offerOf(Machine machine) {
    const Communication &wanted = machine.communication;
    Offer offer{wanted.kind == Communication::Kind::Action  ? Offer::Kind::Action
                : wanted.kind == Communication::Kind::Write ? Offer::Kind::Write
                : wanted.kind == Communication::Kind::Read  ? Offer::Kind::Read
                                                            : Offer::Kind::Call,
                labelOf(wanted), machine.hasFailed ? Datum() : wanted.message, wanted.takes};
    if (offer.kind == Offer::Kind::Call && offer.label)
      offer.resultType = instance.file->signature(offer.label->back()).result;
    offer.shared = storedBy(machine);
    offer.finish = [this, machine = std::make_shared<Machine>(std::move(machine))](const Datum &value,
                                                                                   const Memory &memory) {
      Outcomes outcomes = outcomesOf(machine->resume(value, memory), machine->recordsAccesses && !machine->hasFailed);
      // Add the shared reads that came before the communication. They may depend on a partner's stores, so
      // LeafOffers::sharedReads may lack them.
      if (outcomes.reads && !machine->failsUnlessCut)
        copy_if(machine->accesses, std::back_inserter(*outcomes.reads), std::not_fn(&Access::isWrite));
      return outcomes;
    };
    return offer;
  }

  /// Adds an offer to answer each of the component's operations. Calls are answered between the component's own steps.
  void addOperations(uint32_t state, const LeafContext &scene, std::vector<Offer> &offers) {
    if (operations.empty())
      for (const ast::Statement *item : instance.component->items)
        if (const auto *function = dyn_cast<ast::FunctionStatement>(item);
            function && function->isOperation && function->body) {
          Machine machine = machineAt(store[state], scene);
          operations.emplace_back(function, Offer{Offer::Kind::Answer,
                                                  instance.file->nameOf({function->name.name.str()}),
                                                  {},
                                                  &machine.parametersOf(*function),
                                                  machine.resultOf(*function),
                                                  machine.effectsOf(*function).hasSideEffects});
        }
    for (const auto &[function, offer] : operations)
      offers.emplace_back(offer).finish = [this, state, &scene, operation = function](const Datum &arguments,
                                                                                      const Memory &memory) {
        return outcomesOf(machineAt(store[state], scene, memory).answer(*operation, arguments), scene.recordsAccesses);
      };
  }

  const Instance instance;
  bool hasAccept;
  ThreadStore &store;
  std::vector<std::pair<const ast::FunctionStatement *, Offer>> operations;
};

} // namespace

/// Runs the component's code with all variables unknown, to find what it can reach. Without `or crash`, a component has
/// no END if its code cannot get to the end, as after `while (true)` or `assume(false);`. One that calls or provides an
/// operation, or uses a buffer or a shared variable, may wait forever only at an `idle` mark.
LeafSummary ThreadLeaf::profile(bool isSure, const LeafContext &scene) {
  LeafSummary profile{.hasIdle = instance.record != nullptr};
  ThreadStore places;
  SetVector<uint32_t> reached;
  auto arrive = [&](Machine &machine) {
    profile.usesShared |= machine.hasReadShared || machine.hasWrittenShared;
    if (!machine.entersError && !(isSure && machine.branchedOnUndefined))
      reached.insert(places.numberOf(std::move(machine.thread)));
  };
  auto blindAt = [&](const Thread &thread) {
    Machine machine(instance, thread, scene.shared);
    machine.ignoresValues = true;
    return machine;
  };
  Machine first = blindAt({});
  first.start();
  arrive(first);
  for (size_t next = 0; next < reached.size();) {
    const Thread &thread = places[reached[next++]];
    StepPaths ways = blindAt(thread).step();
    bool staysOn = !instance.operations.empty() || canRestart();
    profile.hasEnd |= (thread.frames.empty() && !staysOn) || (canCrash() && !thread.frames.empty() && !ways.hasStopped);
    profile.hasIdle |= ways.isIdle || (thread.frames.empty() && staysOn);
    for (const Machine &waiting : ways.waiting) {
      StepPaths rest = waiting.resume({});
      if (!isSure || !all_of(rest.done, std::mem_fn(&Machine::branchedOnUndefined)))
        profile.channels.insert(labelOf(waiting.communication));
      llvm::move(rest.done, std::back_inserter(ways.done));
    }
    for_each(ways.done, arrive);
  }
  profile.hasEnd |= canCrash() && !instance.operations.empty();
  return profile;
}

std::unique_ptr<Leaf> threadLeaf(Instance instance, bool hasAccept, ThreadStore &store) {
  return std::make_unique<ThreadLeaf>(std::move(instance), hasAccept, store);
}

namespace {

class ProcessLeaf final : public Leaf {
public:
  ProcessLeaf(const Process &process, bool isIdle, Definitions &file) : process(process), isIdle(isIdle) {
    for (const Words &label : process.alphabet)
      names.push_back(file.nameOf(label));
  }

  Outcome start(const LeafContext &) override { return {0}; }

  LeafOffers offersAt(uint32_t state, const LeafContext &scene) override {
    const Process::Place &place = process.states[state];
    LeafOffers prospect{{}, std::nullopt, place.isEnd, isIdle || place.isIdle};
    for (const Process::Transition &transition : place.transitions) {
      Offer &offer = prospect.offers.emplace_back();
      offer.finish = [&transition, notes = scene.recordsStatements && transition.range.isValid()](const Datum &,
                                                                                                  const Memory &) {
        return Outcomes{
            {{.state = transition.target, .executedRanges = std::vector<SMRange>(notes ? 1 : 0, transition.range)}}};
      };
      if (transition.action == Process::Silent)
        continue;
      offer.kind = Offer::Kind::Action;
      offer.label = names[transition.action];
    }
    return prospect;
  }

  LeafSummary profile(bool, const LeafContext &) override {
    return {any_of(process.states, std::mem_fn(&Process::Place::isEnd)),
            isIdle || any_of(process.states, std::mem_fn(&Process::Place::isIdle))};
  }
  bool hasThreads() const override { return false; }

private:
  const Process &process;
  bool isIdle;
  std::vector<Name> names;
};

} // namespace

std::unique_ptr<Leaf> processLeaf(const Process &process, bool isIdle, Definitions &file) {
  return std::make_unique<ProcessLeaf>(process, isIdle, file);
}

} // namespace tenon::reference
