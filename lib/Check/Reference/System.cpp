//===- System.cpp - The states of a whole system --------------------------===//

#include "tenon/Check/Reference/System.h"

#include "Conditions.h"
#include "Steps.h"

#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon::reference {

/// The members of a type that are no records themselves, whatever arrays they are in.
static uint32_t memberCount(const Type &type) {
  uint32_t count = type.isCompound() ? 0 : 1;
  for (const Type *part : type.parts)
    count += memberCount(*part);
  return count;
}

/// Goes from the first value of a variable to that of one of its parts.
static Slot partOf(Slot slot, const Type &type, uint32_t position) {
  if (type.kind == Type::Kind::Array)
    slot.element = slot.element * type.size + position;
  else
    for (const Type *earlier : ArrayRef(type.parts).take_front(position))
      slot.member += memberCount(*earlier);
  return slot;
}

static void forEachScalar(const Datum &value, const Slot &slot, Cell &cell,
                          function_ref<void(const Datum &, const Slot &, const Cell &)> visit) {
  if (value.kind != Datum::Kind::Parts)
    return visit(value, slot, cell);
  for (uint32_t position = 0; position < value.parts.size(); ++position) {
    cell.path.push_back(position);
    forEachScalar(value.parts[position], partOf(slot, *value.type, position), cell, visit);
    cell.path.pop_back();
  }
}

namespace {

class Interpreter final : public System, private Surroundings {
public:
  Interpreter(const Model &model, const SystemModel &system, SystemOptions given)
      : system(system), options(std::move(given)), file(model), watcherPosition(system.leaves.size()),
        sharedPosition(watcherPosition + 1) {}

  Error begin();

  State initial() const override { return rows.empty() ? ErrorState : 0; }
  std::vector<SMRange> ranOutsideOfSteps() const override;
  size_t size() const override { return rows.size(); }
  Expansion expand(State state, std::optional<ArrayRef<Rational>> inputs) override;
  void forEachValue(State state, function_ref<void(const Slot &, const Rational &)> visit) override;

private:
  /// The state of each leaf, that of the watcher, and that of a thread whose variables are the shared ones.
  using Row = SmallVector<uint32_t, 8>;

  std::optional<std::pair<Variable *, uint32_t>> find(StringRef key, StringRef name) const override;
  std::unique_ptr<Leaf> leafOf(uint32_t position, const LtsRef &process);
  void addWatcher();
  Thread sharedVariables();
  State numberOf(const Row &row);
  Row rowOf(State state) const;
  void forEachScalar(const Row &row, function_ref<void(const Datum &, const Slot &, const Cell &)> visit);
  Expansion choose(const Cell &cell);
  std::optional<Cell> testConditions(Expansion &expansion);
  bool isThread(uint32_t leaf) const;
  Step stepOf(const Meeting &meeting);
  void add(const Meeting &meeting, const Prospect &watcher, Expansion &expansion, std::optional<Cell> &missing);
  std::vector<uint32_t> watch(const Step &step, const Prospect &watcher, std::optional<Cell> &missing);
  bool isDeadlock(ArrayRef<Prospect> prospects, bool isSure);

  const SystemModel &system;
  SystemOptions options;
  Definitions file;
  const uint32_t watcherPosition, sharedPosition;
  mutable ThreadStore store;
  Composition composition;
  std::vector<std::unique_ptr<Leaf>> leaves; ///< A provider of shared variables has none, and there may be no watcher.
  StringMap<SmallVector<uint32_t, 1>> leavesNamed;
  StringSet<> watched, usedShared;
  bool watcherBlocks = false;
  std::deque<BoundCondition> conditions;
  std::vector<RestProfile> profiles[2]; ///< By `isSure`. They are made for the first state without steps.
  std::vector<SMRange> passed;
  StringMap<State> numbers;
  std::vector<StringRef> rows;

  // The state that is being expanded.
  Row now;
  Scene scene;
};

} // namespace

//===----------------------------------------------------------------------===//
// The initial state
//===----------------------------------------------------------------------===//

static Variables parametersOf(ArrayRef<ast::Parameter> parameters, ArrayRef<Value> values, const Definitions &file) {
  Variables variables;
  for (auto [parameter, value] : zip(parameters, values))
    variables.push_back({&parameter.name, file.valueOf(value), Variable::Life::Index});
  return variables;
}

std::unique_ptr<Leaf> Interpreter::leafOf(uint32_t position, const LtsRef &process) {
  const SystemLeaf &leaf = system.leaves[position];
  if (process)
    return processLeaf(process);
  const ComponentModel &component = *leaf.component;
  if (component.isShared) {
    for (const VariableModel &variable : component.variables)
      usedShared.insert(StringRef(variable.name).split('.').first);
    return nullptr;
  }
  // "The variable `pw` of `c[1]:Client` is called `c[1].pw`, or `c[1].Client.pw`."
  leavesNamed[leaf.prefix.empty() ? component.declaredName : leaf.prefix].push_back(position);
  leavesNamed[leaf.prefix + "." + component.declaredName].push_back(position);
  if (component.isBuffer)
    return bufferLeaf(component, file, store);
  const auto *definition = file.find<ast::ComponentDefinition>(component.declaredName);
  Instance instance(file, position, definition);
  instance.parameters = parametersOf(definition->parameters, component.arguments, file);
  bool hasAccept =
      component.hasAccept || is_contained(map_range(definition->locals, std::mem_fn(&ast::LocalProcess::mark)),
                                          ast::LocalProcess::Mark::Accept);
  return threadLeaf(std::move(instance), hasAccept, store);
}

void Interpreter::addWatcher() {
  const BoundObserver *observer = options.observer.get();
  if (!observer && !options.property)
    return leaves.push_back(nullptr);
  for (LabelId label : observer ? observer->alphabet : options.property->alphabet().labels())
    watched.insert(file.model.labels->text(label));
  if (!observer)
    return leaves.push_back(processLeaf(options.property));
  const auto *definition = file.find<ast::ProcessDefinition>(observer->name);
  Instance instance(file, watcherPosition);
  instance.locals = definition->locals;
  instance.parameters = parametersOf(definition->parameters, file.model.source.defaults.at(observer->name), file);
  watcherBlocks = definition->modifiers.observer;
  bool hasAccept = is_contained(map_range(definition->locals, std::mem_fn(&ast::LocalProcess::mark)),
                                ast::LocalProcess::Mark::Accept);
  leaves.push_back(threadLeaf(std::move(instance), hasAccept, store));
}

/// "A system has only one copy of it." "Its initializer is a constant; without one, it starts with any value."
Thread Interpreter::sharedVariables() {
  Thread thread;
  for (const ast::Definition *definition : file.model.source.definitions)
    if (const auto *shared = dyn_cast<ast::SharedDefinition>(definition))
      for (const ast::Declarator &item : shared->declaration.items) {
        Variable variable = Machine(file.outside).initially(shared->declaration.type, item);
        if (shared->isMutex) // It "is free at first".
          variable.value = Datum::filled(*variable.value.type, Datum::Kind::Number);
        thread.variables.push_back(std::move(variable));
      }
  for (const SharedChannel &channel : make_second_range(file.queues))
    thread.variables.push_back(Machine(file.outside).initially(channel));
  return thread;
}

Error Interpreter::begin() {
  std::vector<LtsRef> processes;
  for (const SystemLeaf &leaf : system.leaves)
    if (processes.push_back(leaf.component ? nullptr : options.processOf(leaf)); !leaf.component && !processes.back())
      return problem("a process has no transition system");
  if (Error obstacle = Composition::create(file.model, system, processes).moveInto(composition))
    return obstacle;
  for (uint32_t position = 0; position < system.leaves.size(); ++position)
    leaves.push_back(leafOf(position, processes[position]));
  addWatcher();
  for (const Condition &condition : options.conditions)
    conditions.push_back(bind(condition, file));
  Thread shared = sharedVariables();
  scene = {std::make_shared<Variables>(shared.variables), this, options.notesStatements};
  Row row;
  for (const std::unique_ptr<Leaf> &leaf : leaves) {
    Outcome first = leaf ? leaf->start(scene) : Outcome{0};
    append_range(passed, first.ran);
    row.push_back(first.state);
  }
  row.push_back(store.numberOf(std::move(shared)));
  numberOf(row);
  return Error::success();
}

std::vector<SMRange> Interpreter::ranOutsideOfSteps() const {
  std::vector<SMRange> all = passed;
  append_range(all, make_second_range(file.computed));
  return all;
}

Expected<std::unique_ptr<System>> System::create(const Model &model, const SystemModel &system, SystemOptions options) {
  auto interpreter = std::make_unique<Interpreter>(model, system, std::move(options));
  if (Error obstacle = interpreter->begin())
    return obstacle;
  return interpreter;
}

//===----------------------------------------------------------------------===//
// States and their values
//===----------------------------------------------------------------------===//

/// "If any part is in ERROR, the whole system is." A watcher in ERROR stays there while the others move on.
State Interpreter::numberOf(const Row &row) {
  if (is_contained(ArrayRef(row).take_front(watcherPosition), ErrorState))
    return ErrorState;
  StringRef bytes(reinterpret_cast<const char *>(row.data()), row.size() * sizeof(uint32_t));
  auto [entry, isNew] = numbers.try_emplace(bytes, static_cast<State>(rows.size()));
  if (isNew)
    rows.push_back(entry->getKey());
  return entry->second;
}

Interpreter::Row Interpreter::rowOf(State state) const {
  Row row(sharedPosition + 1);
  std::memcpy(row.data(), rows[state].data(), rows[state].size());
  return row;
}

std::optional<std::pair<Variable *, uint32_t>> Interpreter::find(StringRef key, StringRef name) const {
  for (uint32_t leaf : leavesNamed.lookup(key))
    for (Variable &variable : store[now[leaf]].variables)
      if (variable.name->name == name)
        return std::pair(&variable, leaf);
  return std::nullopt;
}

void Interpreter::forEachScalar(const Row &row, function_ref<void(const Datum &, const Slot &, const Cell &)> visit) {
  for (uint32_t position = 0; position <= sharedPosition; ++position) {
    bool isShared = position == sharedPosition;
    if (!isShared && (!leaves[position] || !leaves[position]->hasThreads() || position == watcherPosition))
      continue;
    Slot slot{isShared ? std::nullopt : std::optional(position), {}};
    for (const Variable &variable : store[row[position]].variables) {
      if (isShared && !usedShared.contains(variable.name->name))
        continue;
      if (std::exchange(slot.declaration, variable.name->range.Start) != variable.name->range.Start)
        slot.member = 0;
      Cell cell{slot.leaf.value_or(Cell::Shared), variable.name, variable.value.type};
      reference::forEachScalar(variable.value, slot, cell, visit);
      slot.member += memberCount(*variable.value.type);
    }
  }
}

void Interpreter::forEachValue(State state, function_ref<void(const Slot &, const Rational &)> visit) {
  forEachScalar(rowOf(state), [&](const Datum &value, const Slot &slot, const Cell &) {
    if (value.kind == Datum::Kind::Number)
      visit(slot, value.number);
  });
}

/// "A variable without an initializer starts with any value of its type, and a verdict covers all of them." Nothing
/// depends on that value before it is read, so it is chosen then.
Expansion Interpreter::choose(const Cell &cell) {
  Slot slot{cell.leaf == Cell::Shared ? std::nullopt : std::optional(cell.leaf), cell.name->range.Start};
  const Type *type = cell.type;
  for (uint32_t position : cell.path) {
    slot = partOf(slot, *type, position);
    type = &type->part(position);
  }
  Expansion expansion;
  std::vector<Datum> values;
  for (const Rational &number : options.initialValues ? options.initialValues(slot) : std::vector<Rational>())
    if (std::optional<Datum> value = convert(Datum::ofNumber(number, *type), *type))
      values.push_back(std::move(*value));
  if (values.empty())
    values = valuesOf(*type, *type, expansion.isPartial);
  uint32_t position = slot.leaf.value_or(sharedPosition);
  for (const Datum &value : values) {
    Thread thread = store[now[position]];
    thread.set(cell, value);
    Row next = now;
    next[position] = store.numberOf(std::move(thread));
    expansion.choices.push_back(numberOf(next));
  }
  return expansion;
}

/// "A condition counts as false where the values of its variables make it divide by zero or index outside of an array."
std::optional<Cell> Interpreter::testConditions(Expansion &expansion) {
  for (const BoundCondition &condition : conditions) {
    Machine machine(condition.instance, {}, scene.shared);
    machine.surroundings = this;
    Ways ways = std::move(machine).test(*condition.expression);
    if (ways.missing)
      return ways.missing;
    expansion.conditions.push_back(!ways.done.front().hasFailed && isTrue(ways.done.front().result.number));
  }
  return std::nullopt;
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

/// "Each component and process is a thread, except for buffers and properties."
bool Interpreter::isThread(uint32_t leaf) const {
  const SystemLeaf &source = system.leaves[leaf];
  return leaves[leaf] && !source.isProperty && !(source.component && source.component->isBuffer);
}

/// "A step is a move of all threads that take part. A call is a move of its caller, and not of the provider." "To read
/// is to read a shared variable, or to call an operation that has no assignment to its provider's variables. A call
/// that returns a value and leaves its provider as it was is a read, too."
Step Interpreter::stepOf(const Meeting &meeting) {
  Step step;
  if (const Composition::Rule *rule = meeting.rule) {
    step.name = rule->name;
    step.label = meeting.value.empty() ? rule->name : file.save(rule->name + "." + meeting.value);
    step.isHidden = rule->isHidden;
  }
  step.isDoubtful = meeting.isDoubtful;
  bool acts = meeting.rule != nullptr, onlyReads = false;
  for (const auto &[leaf, offer, outcome] : meeting.parts) {
    step.leaves.push_back(leaf);
    step.isDoubtful |= outcome.isDoubtful;
    const ComponentModel *component = system.leaves[leaf].component;
    step.isCrash |= outcome.isCrash;
    if (outcome.isUnfair)
      step.unfair.push_back(leaf);
    if (offer->kind == Offer::Kind::Answer)
      onlyReads =
          leaf != meeting.parts.front().leaf && (!offer->assigns || (offer->gives && outcome.state == now[leaf]));
    else if (isThread(leaf))
      step.movers.push_back(leaf);
    if (outcome.shared)
      acts |= !outcome.hasReadShared || store.numberOf({.variables = *outcome.shared}) != now[sharedPosition];
    append_range(step.ran, outcome.ran);
    if (options.notesStatements && !component)
      step.processMoves.push_back({leaf, now[leaf], offer->label});
  }
  // "The environment is fair, too."
  if (step.movers.empty())
    step.movers.push_back(step.leaves.front());
  if (step.isCrash)
    step.movers.clear();
  if (acts)
    step.actors = step.movers;
  if (onlyReads)
    llvm::erase(step.actors, step.leaves.front());
  llvm::sort(step.leaves);
  return step;
}

/// The states that the watcher can be in after a step. "A state omits an action of the alphabet: [in a property] the
/// action leads to ERROR; [in an observer] the action is blocked."
std::vector<uint32_t> Interpreter::watch(const Step &step, const Prospect &watcher, std::optional<Cell> &missing) {
  StringRef seen = watched.contains(step.label) ? step.label : step.name;
  if (step.isHidden || !watched.contains(seen))
    return {now[watcherPosition]};
  std::vector<uint32_t> states;
  for (const Offer &offer : watcher.offers) {
    if (offer.kind != Offer::Kind::Action || offer.label != seen)
      continue;
    Outcomes outcomes = offer.finish({});
    missing = missing ? missing : outcomes.missing;
    append_range(states, map_range(outcomes.all, std::mem_fn(&Outcome::state)));
  }
  if (states.empty() && !watcherBlocks)
    states.push_back(ErrorState);
  return states;
}

void Interpreter::add(const Meeting &meeting, const Prospect &watcher, Expansion &expansion,
                      std::optional<Cell> &missing) {
  Step step = stepOf(meeting);
  Row next = now;
  bool hasFailed = false;
  for (const auto &[leaf, offer, outcome] : meeting.parts) {
    next[leaf] = outcome.state;
    hasFailed |= outcome.hasFailed;
    if (outcome.shared)
      next[sharedPosition] = store.numberOf({.variables = *outcome.shared});
  }
  for (uint32_t state : watch(step, watcher, missing)) {
    next[watcherPosition] = state;
    step.target = numberOf(next);
    step.breaksWatcher = step.target == ErrorState && !hasFailed && state == ErrorState;
    expansion.steps.push_back(step);
  }
}

/// Whether a state without steps is a deadlock. A leaf that stands at its END, or idle, surely has such a place.
bool Interpreter::isDeadlock(ArrayRef<Prospect> prospects, bool isSure) {
  std::vector<RestProfile> &known = profiles[isSure ? 1 : 0];
  for (uint32_t leaf = known.size(); leaf < watcherPosition; ++leaf) {
    RestProfile own;
    own.hasIdle = true;
    if (leaves[leaf])
      own = leaves[leaf]->profile(isSure, scene);
    if (const ComponentModel *component = system.leaves[leaf].component; component && !isSure) {
      own.needsMark |= !component->shared.empty();
      for (uint32_t channel : concat<const uint32_t>(component->reads, component->writes))
        own.awaited.push_back(file.model.channels[channel].label);
    }
    known.push_back(composition.inRules(leaf, own));
  }
  std::vector<RestProfile> present = known;
  for (auto [profile, prospect] : zip(present, prospects)) {
    profile.hasEnd |= prospect.hasEnded;
    profile.hasIdle |= prospect.isIdle;
  }
  RestRule rule(present);
  return !rule.mayRest(
      [&](size_t leaf) { return rule.standing(leaf, now[leaf], prospects[leaf].hasEnded, prospects[leaf].isIdle); });
}

Expansion Interpreter::expand(State state, std::optional<ArrayRef<Rational>> inputs) {
  now = rowOf(state);
  scene.shared = std::make_shared<Variables>(store[now[sharedPosition]].variables);
  Expansion expansion;
  std::optional<Cell> missing;
  if (options.choosesAtOnce)
    forEachScalar(now, [&](const Datum &value, const Slot &, const Cell &cell) {
      if (value.kind == Datum::Kind::Unset && !missing)
        missing = cell;
    });
  if (!missing)
    missing = testConditions(expansion);
  std::vector<Prospect> prospects(leaves.size(), {.isIdle = true});
  for (uint32_t leaf = 0; leaf < leaves.size() && !missing; ++leaf)
    if (leaves[leaf] && now[leaf] != ErrorState)
      missing = (prospects[leaf] = leaves[leaf]->prospectOf(now[leaf], scene)).missing;
  if (missing)
    return choose(*missing);

  const Prospect watcher = std::move(prospects.back());
  prospects.pop_back();
  expansion.watcherFails = now[watcherPosition] == ErrorState || !watcher.accepts;
  for (auto [leaf, prospect] : enumerate(prospects)) {
    expansion.allAccept &= prospect.accepts;
    expansion.resting.push_back(prospect.hasEnded || prospect.isIdle || !isThread(leaf));
  }
  for (const Offer &offer : watcher.offers)
    for (const Outcome &outcome : offer.kind == Offer::Kind::Alone ? offer.finish({}).all : std::vector<Outcome>()) {
      Row next = now;
      next[watcherPosition] = outcome.state;
      expansion.steps.emplace_back().target = numberOf(next);
    }
  // "When a property enters a state with constraints, it takes one of them before any component moves … The initial
  // state is never urgent."
  if (!expansion.steps.empty() && options.areConstraintsUrgent && now[watcherPosition] != rowOf(0)[watcherPosition])
    return expansion;

  Meetings meetings = meet(prospects, composition, file, system.isAlone, inputs);
  missing = meetings.missing;
  for (const Meeting &meeting : meetings.all)
    if (!missing)
      add(meeting, watcher, expansion, missing);
  if (missing)
    return choose(*missing);
  expansion.isPartial = meetings.isPartial;
  if (!inputs && all_of(expansion.steps, std::mem_fn(&Step::isDoubtful))) {
    expansion.mayBeDeadlock = isDeadlock(prospects, /*isSure=*/false);
    expansion.isDeadlock = expansion.mayBeDeadlock && expansion.steps.empty() && !expansion.isPartial &&
                           isDeadlock(prospects, /*isSure=*/true);
  }
  return expansion;
}

} // namespace tenon::reference
