//===- System.cpp - The states of a whole system --------------------------===//

#include "tenon/Check/Reference/System.h"
#include "tenon/Front/Syntax/Walk.h"

#include "ComposedFirst.h"
#include "Conditions.h"
#include "Polls.h"
#include "Races.h"
#include "Rest.h"
#include "Steps.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::reference {

/// Returns the number of scalar members in a type, with nested records flattened. An array counts like a single element.
static uint32_t memberCount(const Type &type) {
  uint32_t count = type.isCompound() ? 0 : 1;
  for (const Type *part : type.parts)
    count += memberCount(*part);
  return count;
}

/// Returns the ScalarSlot of the first scalar in member or element `position` of a value. `slot` is that of the whole value.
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

class Interpreter final : public System {
public:
  Interpreter(Source text, const ast::Definition *definition, SystemOptions given)
      : source(std::move(text)), options(std::move(given)), file(source),
        system(assemble(definition, options.isAlone, file)), watcherPosition(system.parts.size()),
        sharedPosition(watcherPosition + 1), composition(system.ports, {}, file) {}

  Error begin();

  State initial() const override { return rows.empty() ? ErrorState : 0; }
  std::vector<SMRange> initializationCode() const override;
  Words channelOf(WordsRef label) const override {
    auto step = spelled.find(label);
    return step != spelled.end() ? *step->second : labelOf(label, composition.visibleChannels()).path;
  }
  size_t leafCount() const override { return system.parts.size(); }
  size_t size() const override { return rows.size(); }
  Expansion expand(State state, std::optional<ArrayRef<Rational>> inputs) override;
  Expansion expandBeyondBound(State state) override {
    SaveAndRestore beyond(file.isBeyondBound, true);
    return expand(state, std::nullopt);
  }
  void forEachValue(State state, function_ref<void(const Slot &, const Rational &)> visit) override;
  std::vector<Datum> mappedValues(State state, const ast::GoalDefinition &goal, ArrayRef<Datum> like) override;

private:
  /// A system state: the state of each leaf, that of the property's monitor, and a pseudo-thread that holds the shared
  /// variables.
  using Row = SmallVector<uint32_t, 8>;

  /// Gives conditions access to the variables of the leaves in one state.
  struct RowView final : Surroundings {
    RowView(const Interpreter &owner, const Row &row) : owner(owner), row(row) {}
    std::optional<std::pair<Variable *, uint32_t>> find(const Words &key, StringRef name) const override {
      return owner.find(row, key, name);
    }
    const Interpreter &owner;
    const Row &row;
  };

  std::optional<std::pair<Variable *, uint32_t>> find(const Row &row, const Words &key, StringRef name) const;
  void readBuffers(const Assembly::Part &looker, StringRef name, Datum &queues);
  std::unique_ptr<Leaf> leafOf(uint32_t position);
  std::unique_ptr<Leaf> watcherFor(const ast::Definition &property);
  std::unique_ptr<Leaf> watcherFor(const Process &process);
  State numberOf(const Row &row);
  Row rowOf(State state) const;
  void forEachScalar(const Row &row, function_ref<void(const Datum &, const Slot &, const Cell &)> visit);
  Expansion choose(const Cell &cell);
  std::vector<Row> rowsWith(const Cell &cell, const Row &row, bool &isPartial);
  bool holdsIn(const Row &row, const ast::Expr &condition, std::optional<Cell> &missingCell, bool ifUndefined = false,
               Instance *scope = nullptr);
  bool isAllowed(const Row &row, bool isInitial, std::optional<Cell> &missingCell);
  bool canStartIn(const Row &row, std::optional<Cell> &missingCell);
  std::optional<Expansion> chooseInitial();
  Name labelFor(const CombinedStep &meeting);
  std::optional<Cell> testConditions(Expansion &expansion);
  bool isSoughtAfterCut(const Row &row, std::optional<Cell> &missingCell);
  bool isThread(uint32_t leaf) const;
  Step stepOf(const CombinedStep &meeting);
  void add(const CombinedStep &meeting, const LeafOffers &watcher, Expansion &expansion,
           std::optional<Cell> &missingCell);
  std::vector<uint32_t> watch(const CombinedStep &meeting, const LeafOffers &watcher, std::optional<Cell> &missingCell);
  bool isDeadlock(ArrayRef<LeafOffers> leafOffers, bool isSure);

  const Source source;
  SystemOptions options;
  Definitions file;
  const Assembly system;
  const uint32_t watcherPosition, sharedPosition;
  mutable ThreadStore store;
  Composition composition;
  std::vector<std::unique_ptr<Leaf>> leaves; ///< The system's leaves, followed by the property's monitor or null.
  std::multimap<Words, uint32_t> leavesNamed;
  std::map<uint32_t, const ast::Identifier *> records; ///< For each spawned leaf, the internal variable with its status and arguments.
  DenseSet<Name> watched;
  StringSet<> usedShared;
  DenseSet<uint32_t> pollers; ///< The leaves that can busy-wait (see mayPoll()).
  bool watcherBlocks = false;
  const ast::Expr *stepInvariant = nullptr;
  /// The number of conditions that the caller has supplied. Those of an invariant or target are appended after them.
  const size_t givenConditions = options.conditions.size();
  std::map<Words, Name> spelled; ///< Maps each step label with arguments to the step's name alone.
  std::vector<Instance> conditionScopes;
  /// The summaries of all leaves: over-approximate at index 0, and under-approximate at index 1. They are computed when
  /// the first state without steps is found.
  std::vector<LeafSummary> profiles[2];
  std::vector<SMRange> passed;
  StringMap<State> numbers;
  std::vector<StringRef> rows;

  // The state that is being expanded.
  Row now;
  RowView present{*this, now};
  LeafContext scene;
};

} // namespace

//===----------------------------------------------------------------------===//
// The initial state
//===----------------------------------------------------------------------===//

std::unique_ptr<Leaf> Interpreter::leafOf(uint32_t position) {
  const Assembly::Part &part = system.parts[position];
  if (!part.component && !part.bufferedChannel)
    return processLeaf(part, composition.channelsJoinedBy(position), file);
  // Conditions can name the variable `pw` of `c[1]:Client` as `c[1].pw` or as `c[1].Client.pw`.
  leavesNamed.emplace(part.prefix, position);
  leavesNamed.emplace(followedBy(part.prefix, part.bufferedChannel ? part.bufferedChannel->name
                                                                   : Words{part.component->name.name.str()}),
                      position);
  if (part.bufferedChannel)
    return bufferLeaf(*part.bufferedChannel, file, store);
  for (StringRef name : part.uses.shared.keys())
    if (!file.isReadableBuffer(name))
      usedShared.insert(name);
  if (mayPoll(part.uses, file))
    pollers.insert(position);
  Instance instance(file, position, part.component);
  instance.readBuffers = [this, &part](StringRef name, Datum &queues) { readBuffers(part, name, queues); };
  instance.parameters = variablesOf(part.parameters);
  instance.record = records[position];
  instance.isJoined = part.isJoined;
  instance.hasFairness = part.uses.hasFairness;
  if (part.planEntry) // A thread `Worker` that is spawned only once can also be named `Worker[0]`.
    leavesNamed.emplace(followedBy(part.prefix, {"0"}), position);
  for (auto [leaf, other] : enumerate(system.parts))
    if (other.planEntry && other.parent == position)
      instance.children.push_back(
          {other.planEntry, records[leaf] = &file.addHidden(Machine(file.globalScope).recordOf(*other.component))});
  return threadLeaf(std::move(instance), part.uses.hasAccept, store);
}

std::unique_ptr<Leaf> Interpreter::watcherFor(const Process &process) {
  for (const Words &label : process.alphabet)
    watched.insert(file.nameOf(label));
  return processLeaf(process, /*isIdle=*/false, file);
}

/// Returns the monitor of a property, or null for an invariant or target that only adds conditions.
std::unique_ptr<Leaf> Interpreter::watcherFor(const ast::Definition &property) {
  if (const auto *invariant = dyn_cast<ast::InvariantDefinition>(&property)) {
    if (ast::anySubexpression(*invariant->condition, [&](const ast::Expr &part) { return file.isOld(part); }))
      stepInvariant = invariant->condition;
    else
      options.conditions.push_back({invariant->condition});
    return nullptr;
  }
  if (const auto *goal = dyn_cast<ast::GoalDefinition>(&property)) {
    std::vector<Fluent> targets = targetsOf(*goal, file);
    if (targets.empty() || !targets.front().condition.expression)
      return watcherFor(file.keep(monitorOfTargets(targets, composition.visibleChannels())));
    append_range(options.conditions, map_range(targets, std::mem_fn(&Fluent::condition)));
    return nullptr;
  }
  const auto *observer = dyn_cast<ast::ProcessDefinition>(&property);
  if (!observer || !watchesData(*observer, file))
    return watcherFor(processOf(partOf(property, {}, file), composition.visibleChannels(), file));
  Instance instance(file, watcherPosition);
  instance.locals = observer->locals;
  instance.parameters = variablesOf(PlainScope(file, property, observer->parameters).bindings);
  Uses uses = Machine(instance, {}, file.shared).uses(observer->extension);
  watched.insert(uses.actions.begin(), uses.actions.end());
  watcherBlocks = observer->modifiers.observer;
  return threadLeaf(std::move(instance), uses.hasAccept, store);
}

static void addNamesIn(ast::Node root, Definitions &file) {
  ast::walk(root, [&](ast::Node node) {
    if (const auto *name = node.as<ast::NameExpr>())
      file.namedByBounds.insert(name->name);
    if (const auto *path = node.as<ast::PathExpr>()) {
      file.namedByBounds.insert(path->root.name);
      for (const ast::PathStep &step : path->steps)
        file.namedByBounds.insert(step.name.name);
    }
    if (const auto *call = node.as<ast::CallExpr>(); call && file.namedByBounds.insert(call->callee.name).second)
      if (const ast::Definition *function = file.find<ast::FunctionDefinition>(call->callee.name))
        addNamesIn(function, file);
    return true;
  });
}

Error Interpreter::begin() {
  for (uint32_t position = 0; position < watcherPosition && file.canContinue(); ++position)
    leaves.push_back(leafOf(position));
  leaves.push_back(options.property ? watcherFor(*options.property) : nullptr);
  if (Error obstacle = file.takeObstacle())
    return obstacle;
  file.constantStatements.clear(); // Constants that were computed only for the alphabets do not count as executed.
  for (const Condition &condition : options.conditions)
    conditionScopes.emplace_back(file).parameters = variablesOf(condition.bindings);
  file.hasBound = any_of(options.restrictions, std::mem_fn(&ast::RestrictionDefinition::isBound));
  for (const ast::RestrictionDefinition *one : options.restrictions)
    if (one->isBound)
      addNamesIn(one->condition, file);
  scene = {file.shared, &present, options.recordsStatements, options.findsRaces};
  Row row;
  for (const std::unique_ptr<Leaf> &leaf : leaves) {
    Outcome first = leaf ? leaf->start(scene) : Outcome{0};
    append_range(passed, first.executedRanges);
    row.push_back(first.state);
  }
  row.push_back(store.numberOf({.variables = *file.shared}));
  numberOf(row);
  return Error::success();
}

std::vector<SMRange> Interpreter::initializationCode() const {
  std::vector<SMRange> all = passed;
  append_range(all, make_second_range(file.constantStatements));
  return all;
}

Expected<std::unique_ptr<System>> System::create(Source source, const ast::Definition *definition,
                                                 SystemOptions options) {
  auto interpreter = std::make_unique<Interpreter>(std::move(source), definition, std::move(options));
  if (Error obstacle = interpreter->begin())
    return obstacle;
  return interpreter;
}

//===----------------------------------------------------------------------===//
// States and their values
//===----------------------------------------------------------------------===//

/// Interns a state. Returns ErrorState if any leaf is in ERROR. The property's monitor does not count as a leaf here: it
/// stays in ERROR while the system moves on.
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

std::optional<std::pair<Variable *, uint32_t>> Interpreter::find(const Row &row, const Words &key,
                                                                 StringRef name) const {
  auto fits = [](const std::string &sought, const std::string &word) { return sought.empty() || sought == word; };
  auto candidates =
      is_contained(key, "") ? std::pair(leavesNamed.begin(), leavesNamed.end()) : leavesNamed.equal_range(key);
  for (const auto &[prefix, leaf] : make_range(candidates))
    for (Variable &variable : store[row[leaf]].variables)
      if (variable.name->name == name && std::ranges::equal(key, prefix, fits))
        return std::pair(&variable, leaf);
  return std::nullopt;
}

/// Copies the contents of the buffers with this name into `queues`, as they were before the current step.
void Interpreter::readBuffers(const Assembly::Part &looker, StringRef name, Datum &queues) {
  for (auto [channel, buffer] : looker.bufferReads) {
    if (channel->name.front() != name || now.empty())
      continue;
    Datum *queue = &queues;
    for (auto [part, word] : zip(file.queues.at(name).indices, drop_begin(channel->name))) {
      std::vector<Datum> values = Machine(file.globalScope).valuesOf(part.index);
      auto index = find_if(values, [text = word](const Datum &value) { return value.words().front() == text; });
      queue = &queue->parts[static_cast<size_t>(static_cast<int64_t>(index->number.numerator))];
    }
    for (auto [member, variable] : zip(queue->parts, store[now[buffer]].variables))
      member = variable.value;
  }
}

void Interpreter::forEachScalar(const Row &row, function_ref<void(const Datum &, const Slot &, const Cell &)> visit) {
  for (uint32_t position = 0; position <= sharedPosition; ++position) {
    bool isShared = position == sharedPosition;
    if (!isShared && (!leaves[position] || !leaves[position]->hasThreads() || position == watcherPosition))
      continue;
    Slot slot{isShared ? std::nullopt : std::optional(position), {}};
    for (const Variable &variable : store[row[position]].variables) {
      if (isShared ? !usedShared.contains(variable.name->name) || &variable.value.type->innermost() == &file.condType()
                   : variable.isConstant())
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

/// Returns one successor for each initial value of the scalar at this address. A variable without an initializer starts
/// with any value of its type, and that value is chosen lazily, at the first read.
Expansion Interpreter::choose(const Cell &cell) {
  Expansion expansion;
  for (const Row &row : rowsWith(cell, now, expansion.isPartial))
    expansion.choices.push_back(numberOf(row));
  return expansion;
}

std::vector<Interpreter::Row> Interpreter::rowsWith(const Cell &cell, const Row &row, bool &isPartial) {
  Slot slot{cell.leaf == Cell::Shared ? std::nullopt : std::optional(cell.leaf), cell.name->range.Start};
  const Type *type = cell.type;
  for (uint32_t position : cell.path) {
    slot = partOf(slot, *type, position);
    type = &type->part(position);
  }
  std::vector<Row> all;
  std::vector<Datum> values;
  for (const Rational &number : options.initialValues ? options.initialValues(slot) : std::vector<Rational>())
    if (std::optional<Datum> value = convert(Datum::ofNumber(number, *type), *type))
      values.push_back(std::move(*value));
  if (values.empty())
    values = valuesOf(*type, *type, isPartial);
  uint32_t position = slot.leaf.value_or(sharedPosition);
  for (const Datum &value : values) {
    Thread thread = store[row[position]];
    thread.set(cell, value);
    all.emplace_back(row)[position] = store.numberOf(std::move(thread));
  }
  return all;
}

/// Evaluates a condition in the state `row`. Any `old(e)` in the condition reads the state that is being expanded.
bool Interpreter::holdsIn(const Row &row, const ast::Expr &condition, std::optional<Cell> &missingCell,
                          bool ifUndefined, Instance *scope) {
  RowView view(*this, row);
  Machine machine(scope ? *scope : file.globalScope, {},
                  std::make_shared<Variables>(store[row[sharedPosition]].variables));
  machine.surroundings = &view;
  machine.oldShared = scene.shared;
  machine.oldSurroundings = &present;
  StepPaths ways = std::move(machine).test(condition);
  if (ways.missingCell)
    missingCell = ways.missingCell;
  return !ways.missingCell && (ways.done.front().hasFailed ? ifUndefined : isTrue(ways.done.front().result.number));
}

bool Interpreter::isAllowed(const Row &row, bool isInitial, std::optional<Cell> &missingCell) {
  return all_of(options.restrictions, [&](const ast::RestrictionDefinition *one) {
    return (!one->isBound && !isInitial) || holdsIn(row, *one->condition, missingCell, /*ifUndefined=*/one->isBound);
  });
}

/// Whether all lists, options and unions in a value are in canonical form. If one has an uninitialized part, returns
/// false and sets `addressToInitialize` to that part.
static bool hasWholeVariants(const Datum &value, Cell &cell, bool isWithinOne, std::optional<Cell> &missingCell) {
  if (value.kind == Datum::Kind::Unset && isWithinOne) {
    missingCell = cell;
    return false;
  }
  bool hasVariants = value.type && value.type->shape != Type::Shape::Plain;
  for (uint32_t position = 0; position < value.parts.size(); ++position) {
    cell.path.push_back(position);
    if (!hasWholeVariants(value.parts[position], cell, isWithinOne || hasVariants, missingCell))
      return false;
    cell.path.pop_back();
  }
  return !hasVariants || value.words() == convert(value, *value.type)->words();
}

/// Whether a state is a valid initial state. Not every combination of scalars is a valid list, option or union, so an
/// unspecified parameter of such a type gets its value before the first step, and not lazily.
bool Interpreter::canStartIn(const Row &row, std::optional<Cell> &missingCell) {
  for (uint32_t leaf = 0; leaf < watcherPosition; ++leaf)
    for (const Variable &variable : leaves[leaf]->hasThreads() ? store[row[leaf]].variables : Variables())
      if (Cell cell{leaf, variable.name, variable.value.type};
          !hasWholeVariants(variable.value, cell, false, missingCell))
        return false;
  return isAllowed(row, /*isInitial=*/true, missingCell);
}

/// Returns the initial states that satisfy the `initially` and `bound` conditions. Returns nullopt if state 0 already
/// satisfies them, without choosing any initial value.
std::optional<Expansion> Interpreter::chooseInitial() {
  if (std::optional<Cell> missingCell; canStartIn(now, missingCell))
    return std::nullopt;
  Expansion expansion;
  std::vector<Row> pending{now};
  for (size_t tries = 0; !pending.empty() && tries < MaxStepPaths; ++tries) {
    Row row = std::move(pending.back());
    pending.pop_back();
    if (std::optional<Cell> missingCell; canStartIn(row, missingCell))
      expansion.choices.push_back(numberOf(row));
    else if (missingCell)
      append_range(pending, rowsWith(*missingCell, row, expansion.isPartial));
  }
  expansion.isPartial |= !pending.empty();
  return expansion;
}

/// Copies a type that belongs to another System into `file`, and returns the interned copy.
static const Type &imported(Type type, Definitions &file) {
  if (type.setOf)
    return file.setType(imported(*type.setOf, file));
  for (const Type *&part : type.parts)
    part = &imported(*part, file);
  return type.kind == Type::Kind::Bool ? boolType() : file.intern(std::move(type));
}

std::vector<Datum> Interpreter::mappedValues(State state, const ast::GoalDefinition &goal, ArrayRef<Datum> like) {
  now = rowOf(state);
  auto shared = std::make_shared<Variables>(store[now[sharedPosition]].variables);
  std::vector<Datum> values;
  for (const ast::GoalDefinition::Mapped &one : goal.mapping)
    PlainScope(file, goal).forEach(one.indices, [&](const Words &, const PlainScope &within) {
      Instance scope(file);
      scope.parameters = variablesOf(within.bindings);
      Machine machine(scope, {}, shared);
      machine.surroundings = &present;
      const Type *type = like.empty() ? nullptr : &imported(*like[values.size()].type, file);
      StepPaths ways = std::move(machine).test(type ? *one.value : *one.target, type);
      Datum value = ways.missingCell || ways.done.front().hasFailed ? Datum() : ways.done.front().result;
      values.push_back(type ? convert(value, *type).value_or(Datum()) : value);
    });
  return values;
}

/// Whether the state after a step that the `bound` excludes violates the invariant, or satisfies the reachability target.
bool Interpreter::isSoughtAfterCut(const Row &row, std::optional<Cell> &missingCell) {
  if (stepInvariant)
    return !holdsIn(row, *stepInvariant, missingCell);
  bool isTarget = isa_and_present<ast::GoalDefinition>(options.property);
  for (size_t i = givenConditions; i < options.conditions.size(); ++i)
    if (holdsIn(row, *options.conditions[i].expression, missingCell, /*ifUndefined=*/false, &conditionScopes[i]) ==
        isTarget)
      return true;
  return false;
}

/// Evaluates all conditions in the current state. One that divides by zero or indexes outside an array counts as false.
/// Returns the address of an uninitialized variable if a condition needs one.
std::optional<Cell> Interpreter::testConditions(Expansion &expansion) {
  for (auto [condition, scope] : zip(options.conditions, conditionScopes)) {
    Machine machine(scope, {}, scene.shared);
    machine.surroundings = &present;
    StepPaths ways = std::move(machine).test(*condition.expression);
    if (ways.missingCell)
      return ways.missingCell;
    expansion.conditions.push_back(!ways.done.front().hasFailed && isTrue(ways.done.front().result.number));
  }
  return std::nullopt;
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

/// Returns the label of a combined step, whose `event` must be set. The label of a named `step` includes the arguments
/// only if some goal mentions their values.
Name Interpreter::labelFor(const CombinedStep &meeting) {
  for (const CombinedStep::Part &part : meeting.parts)
    if (const Offer &offer = *part.offer; offer.kind == Offer::Kind::Action && !offer.message.parts.empty() &&
                                          source.spelledSteps.contains(offer.label->back()))
      return file.nameOf(
          spelled.try_emplace(followedBy(*meeting.event->label, offer.message.words()), meeting.event->label)
              .first->first);
  return meeting.event->label;
}

/// Whether a leaf is a thread. All components and processes are, but buffers and properties are not.
bool Interpreter::isThread(uint32_t leaf) const {
  return system.parts[leaf].kind == Port::Owner::Component || system.parts[leaf].kind == Port::Owner::Process;
}

/// Converts a combined step to a Step, and determines which threads move and which of them act. All participating
/// threads move, except the provider of a called operation. A thread does not act if it only computes or reads. A call
/// counts as a read if the operation has no assignment to its provider's variables, or returns a value and changes nothing.
Step Interpreter::stepOf(const CombinedStep &meeting) {
  Step step;
  const Composition::Event *event = meeting.event;
  step.isHidden = event && event->junction->scope != 0;
  if (event && (!step.isHidden || event->junction->scope == system.ownScope)) {
    step.name = *event->junction->name;
    step.label = *labelFor(meeting);
  }
  step.isDoubtful = meeting.isDoubtful;
  bool polls = any_of(meeting.parts, [&](const CombinedStep::Part &part) { return pollers.contains(part.leaf); });
  bool changesShared = false;
  if (meeting.shared) {
    Variables after = polls ? withLocksOf(*scene.shared, *meeting.shared, file) : *meeting.shared;
    changesShared = store.numberOf({.variables = std::move(after)}) != now[sharedPosition];
  }
  auto stores = [&](const Outcome &outcome) { return outcome.shared && (!outcome.hasReadShared || changesShared); };
  bool acts = false, onlyReads = false, hasQuietLabel = false;
  for (const auto &[leaf, offer, outcome] : meeting.parts) {
    step.leaves.push_back(leaf);
    step.isDoubtful |= outcome.isDoubtful;
    step.isCrash |= outcome.isCrash;
    step.isSpurious |= outcome.isSpurious;
    if (outcome.isUnfair)
      step.unfair.push_back(leaf);
    if (outcome.isExplicitlyFair)
      step.explicitlyFairLeaves.push_back(leaf);
    append_range(step.duties, outcome.duties);
    if (offer->kind == Offer::Kind::Answer)
      onlyReads = leaf != meeting.parts.front().leaf && !(meeting.parts.front().outcome.shared && changesShared) &&
                  (!offer->assigns || (offer->resultType && outcome.state == now[leaf] && !changesShared));
    else if (isThread(leaf))
      step.movers.push_back(leaf);
    acts |= stores(outcome);
    hasQuietLabel |= pollers.contains(leaf) && isNonProgressOffer(*offer, system.parts[leaf].uses);
    append_range(step.executedRanges, outcome.executedRanges);
  }
  // A step without any thread, such as a buffer's output to the environment, counts as a move of its first leaf. So
  // fairness applies to the environment too.
  if (step.movers.empty())
    step.movers.push_back(step.leaves.front());
  if (step.isCrash)
    step.movers.clear();
  if (acts || (event && !(hasQuietLabel && step.movers.size() == 1)))
    step.actors = step.movers;
  if (onlyReads)
    llvm::erase(step.actors, step.leaves.front());
  llvm::sort(step.leaves);
  return step;
}

/// Returns the states that the property's monitor can be in after a step. If the action is in the monitor's alphabet but
/// is not enabled, a property goes to ERROR, while an observer blocks the step.
std::vector<uint32_t> Interpreter::watch(const CombinedStep &meeting, const LeafOffers &watcher,
                                         std::optional<Cell> &missingCell) {
  const Composition::Event *event = meeting.event;
  Name seen = !event ? nullptr : watched.contains(labelFor(meeting)) ? labelFor(meeting) : event->junction->name;
  if (!event || event->junction->scope != 0 || !watched.contains(seen))
    return {now[watcherPosition]};
  std::vector<uint32_t> states;
  for (const Offer &offer : watcher.offers) {
    if (offer.kind != Offer::Kind::Action || offer.label != seen)
      continue;
    Outcomes outcomes = offer.finish({}, nullptr);
    missingCell = missingCell ? missingCell : outcomes.missingCell;
    append_range(states, map_range(outcomes.all, std::mem_fn(&Outcome::state)));
  }
  if (states.empty() && !watcherBlocks)
    states.push_back(ErrorState);
  return states;
}

void Interpreter::add(const CombinedStep &meeting, const LeafOffers &watcher, Expansion &expansion,
                      std::optional<Cell> &missingCell) {
  Step step = stepOf(meeting);
  Row next = now;
  bool hasFailed = false;
  for (const auto &[leaf, offer, outcome] : meeting.parts) {
    next[leaf] = outcome.state;
    hasFailed |= outcome.hasFailed;
  }
  if (meeting.shared)
    next[sharedPosition] = store.numberOf({.variables = *meeting.shared});
  step.changesState = next != now;
  bool isError = is_contained(ArrayRef(next).take_front(watcherPosition), ErrorState);
  // Exclude a step after which a `bound` is false. This takes precedence over range errors, but not over other failures
  // of a component.
  bool hasFailedThread = any_of(meeting.parts, [&](const CombinedStep::Part &part) {
    return part.outcome.state == ErrorState && leaves[part.leaf]->hasThreads();
  });
  if (!hasFailedThread && !file.isBeyondBound && !isAllowed(next, /*isInitial=*/false, missingCell)) {
    step.name = step.label = {};
    step.isCut = true;
    // Invariants and targets are also tested after an excluded step, unless one of their variables is out of range. The
    // interpreter does not know which variables they read, so any overflow makes the result uncertain.
    step.breaksInvariant = !isError && isSoughtAfterCut(next, missingCell);
    step.isDoubtful |= step.breaksInvariant && any_of(meeting.parts, [](const CombinedStep::Part &part) {
                         return part.outcome.failsUnlessCut;
                       });
    return expansion.cutSteps.push_back(std::move(step));
  }
  for (const auto &[leaf, offer, outcome] : meeting.parts)
    if (outcome.failsUnlessCut) {
      next[leaf] = ErrorState;
      isError = hasFailed = step.changesState = true;
    }
  step.breaksInvariant = stepInvariant && !isError && !holdsIn(next, *stepInvariant, missingCell);
  for (uint32_t state : watch(meeting, watcher, missingCell)) {
    next[watcherPosition] = state;
    step.target = numberOf(next);
    step.violatesMonitor = step.target == ErrorState && !hasFailed && state == ErrorState;
    expansion.steps.push_back(step);
  }
}

/// Whether a state without steps is a deadlock.
bool Interpreter::isDeadlock(ArrayRef<LeafOffers> leafOffers, bool isSure) {
  std::vector<LeafSummary> &known = profiles[isSure ? 1 : 0];
  for (uint32_t leaf = known.size(); leaf < watcherPosition; ++leaf) {
    LeafSummary &profile = known.emplace_back(leaves[leaf]->profile(isSure, scene));
    if (const Uses &uses = system.parts[leaf].uses; !isSure) {
      profile.usesShared |= !uses.shared.empty();
      for (const auto *used : {&uses.reads, &uses.writes})
        for (Name channel : make_first_range(*used))
          profile.channels.insert(channel);
    }
  }
  return !mayRest(system, composition, known, leafOffers);
}

Expansion Interpreter::expand(State state, std::optional<ArrayRef<Rational>> inputs) {
  now = rowOf(state);
  file.isPartial = false;
  scene.shared = std::make_shared<Variables>(store[now[sharedPosition]].variables);
  if (std::optional<Expansion> first = state == 0 ? chooseInitial() : std::nullopt)
    return std::move(*first);
  Expansion expansion;
  std::optional<Cell> missingCell;
  if (options.choosesValuesEagerly)
    forEachScalar(now, [&](const Datum &value, const Slot &, const Cell &cell) {
      if (value.kind == Datum::Kind::Unset && !missingCell)
        missingCell = cell;
    });
  if (!missingCell)
    missingCell = testConditions(expansion);
  std::vector<LeafOffers> leafOffers(leaves.size(), {.isIdle = true});
  for (uint32_t leaf = 0; leaf < leaves.size() && !missingCell; ++leaf)
    if (leaves[leaf] && now[leaf] != ErrorState)
      missingCell = (leafOffers[leaf] = leaves[leaf]->offersAt(now[leaf], scene)).missingCell;
  if (missingCell)
    return choose(*missingCell);

  const LeafOffers watcher = std::move(leafOffers.back());
  leafOffers.pop_back();
  expansion.monitorFails = now[watcherPosition] == ErrorState || !watcher.accepts;
  for (auto [leaf, prospect] : enumerate(leafOffers)) {
    expansion.allAccept &= prospect.accepts;
    expansion.resting.push_back(prospect.hasEnded || prospect.isIdle || !isThread(leaf));
  }
  for (const Offer &offer : watcher.offers)
    for (const Outcome &outcome :
         offer.kind == Offer::Kind::Alone ? offer.finish({}, nullptr).all : std::vector<Outcome>()) {
      Row next = now;
      next[watcherPosition] = outcome.state;
      expansion.steps.emplace_back().target = numberOf(next);
    }
  // A property that enters a state with constraints takes one of them before any component moves. The property's initial
  // state is exempt from this rule.
  if (!expansion.steps.empty() && options.areConstraintsUrgent && now[watcherPosition] != rowOf(0)[watcherPosition])
    return expansion;

  CombinedSteps meetings = combineOffers(leafOffers, composition, system.isAlone, inputs);
  missingCell = meetings.missingCell;
  for (const CombinedStep &meeting : meetings.all)
    if (!missingCell)
      add(meeting, watcher, expansion, missingCell);
  if (missingCell)
    return choose(*missingCell);
  expansion.hasRace = options.findsRaces && isRace(leafOffers, meetings);
  expansion.isPartial = meetings.isPartial || file.isPartial;
  if (!inputs && expansion.cutSteps.empty() && all_of(expansion.steps, std::mem_fn(&Step::isDoubtful))) {
    expansion.mayBeDeadlock = isDeadlock(leafOffers, /*isSure=*/false);
    expansion.isDeadlock = expansion.mayBeDeadlock && expansion.steps.empty() && !expansion.isPartial &&
                           isDeadlock(leafOffers, /*isSure=*/true);
  }
  return expansion;
}

} // namespace tenon::reference
