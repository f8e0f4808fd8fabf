//===- System.cpp - The states of a whole system --------------------------===//

#include "tenon/Check/Reference/System.h"
#include "tenon/Front/Syntax/Walk.h"
#include "tenon/Support/Tuning.h"

#include "ComposedFirst.h"
#include "Conditions.h"
#include "EndStates.h"
#include "Polls.h"
#include "Races.h"
#include "Steps.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::reference {

/// Returns the number of scalar members in a type, with nested records flattened. An array counts like a single
/// element.
static uint32_t memberCount(const Type &type) {
  uint32_t count = type.isCompound() ? 0 : 1;
  for (const Type *part : type.parts)
    count += memberCount(*part);
  return count;
}

/// Returns the ScalarSlot of the first scalar in member or element `position` of a value. `slot` is that of the whole
/// value.
static ScalarSlot slotOfPart(ScalarSlot slot, const Type &type, uint32_t position) {
  if (type.kind == Type::Kind::Array)
    slot.element = slot.element * type.size + position;
  else
    for (const Type *earlier : ArrayRef(type.parts).take_front(position))
      slot.member += memberCount(*earlier);
  return slot;
}

static void forEachScalar(const Datum &value, const ScalarSlot &slot, VariableAddress &address,
                          function_ref<void(const Datum &, const ScalarSlot &, const VariableAddress &)> visit) {
  if (value.kind != Datum::Kind::Parts)
    return visit(value, slot, address);
  for (uint32_t position = 0; position < value.parts.size(); ++position) {
    address.path.push_back(position);
    forEachScalar(value.parts[position], slotOfPart(slot, *value.type, position), address, visit);
    address.path.pop_back();
  }
}

namespace {

class Interpreter final : public System {
public:
  Interpreter(Source text, const ast::Definition *definition, SystemOptions given)
      : source(std::move(text)), options(std::move(given)), file(source),
        system(assemble(definition, options.isCheckedAlone, file)), monitorPosition(system.parts.size()),
        sharedMemoryPosition(monitorPosition + 1), composition(system.ports, {}, file) {}

  Error initialize();

  State initialState() const override { return encodedStates.empty() ? ErrorState : 0; }
  std::vector<SMRange> initializationCode() const override;
  LabelWords channelOf(LabelWordsRef label) const override {
    auto step = stepNameOfLabel.find(label);
    return step != stepNameOfLabel.end() ? *step->second
                                         : splitLabel(label, composition.visibleChannels()).nameWithoutMessage;
  }
  size_t leafCount() const override { return system.parts.size(); }
  size_t size() const override { return encodedStates.size(); }
  Expansion expand(State state, std::optional<ArrayRef<Rational>> inputs) override;
  Expansion expandBeyondBound(State state) override {
    SaveAndRestore beyond(file.ignoresBoundAndRanges, true);
    return expand(state, std::nullopt);
  }
  void forEachValue(State state, function_ref<void(const ScalarSlot &, const Rational &)> visit) override;
  std::vector<Datum> mappedValues(State state, const ast::GoalDefinition &goal, ArrayRef<Datum> like) override;

private:
  /// A system state: the state of each leaf, that of the property's monitor, and a pseudo-thread that holds the shared
  /// variables.
  using StateVector = SmallVector<uint32_t, 8>;

  /// Gives conditions access to the variables of the leaves in one state.
  struct StateVariableLookup final : ComponentVariableLookup {
    StateVariableLookup(const Interpreter &owner, const StateVector &row) : owner(owner), stateVector(row) {}
    std::optional<std::pair<Variable *, uint32_t>> find(const LabelWords &key, StringRef name) const override {
      return owner.findComponentVariable(stateVector, key, name);
    }
    const Interpreter &owner;
    const StateVector &stateVector;
  };

  std::optional<std::pair<Variable *, uint32_t>> findComponentVariable(const StateVector &row, const LabelWords &key,
                                                                       StringRef name) const;
  void readBuffers(const Assembly::Part &looker, StringRef name, Datum &queues);
  std::unique_ptr<Leaf> makeLeaf(uint32_t position);
  std::unique_ptr<Leaf> makeMonitor(const ast::Definition &property);
  std::unique_ptr<Leaf> makeMonitor(const Process &process);
  State internState(const StateVector &row);
  StateVector stateVectorOf(State state) const;
  void forEachScalar(const StateVector &row,
                     function_ref<void(const Datum &, const ScalarSlot &, const VariableAddress &)> visit);
  Expansion chooseInitialValue(const VariableAddress &address);
  std::vector<StateVector> statesForEachValueAt(const VariableAddress &address, const StateVector &row,
                                                bool &isPartial);
  bool holdsIn(const StateVector &row, const ast::Expr &condition, std::optional<VariableAddress> &addressToInitialize,
               bool ifUndefined = false, Instance *scope = nullptr);
  bool satisfiesRestrictions(const StateVector &row, bool isInitial,
                             std::optional<VariableAddress> &addressToInitialize);
  bool isValidInitialState(const StateVector &row, std::optional<VariableAddress> &addressToInitialize);
  std::optional<Expansion> chooseInitialStates();
  InternedLabel labelFor(const CombinedStep &jointStep);
  std::optional<VariableAddress> testConditions(Expansion &expansion);
  bool isViolationOrTarget(const StateVector &row, std::optional<VariableAddress> &addressToInitialize);
  bool isThread(uint32_t leaf) const;
  Step stepOf(const CombinedStep &jointStep);
  void addStepToExpansion(const CombinedStep &jointStep, const LeafOffers &monitor, Expansion &expansion,
                          std::optional<VariableAddress> &addressToInitialize);
  std::vector<uint32_t> monitorSuccessors(const CombinedStep &jointStep, const LeafOffers &monitor,
                                          std::optional<VariableAddress> &addressToInitialize);
  bool isDeadlock(ArrayRef<LeafOffers> leafOffers, bool isSure);

  const Source source;
  SystemOptions options;
  Definitions file;
  const Assembly system;
  const uint32_t monitorPosition, sharedMemoryPosition;
  mutable ThreadStore store;
  Composition composition;
  std::vector<std::unique_ptr<Leaf>> leaves; ///< The system's leaves, followed by the property's monitor or null.
  std::multimap<LabelWords, uint32_t> leavesByName;
  std::map<uint32_t, const ast::Identifier *>
      threadRecordOfLeaf; ///< For each spawned leaf, the internal variable with its status and arguments.
  DenseSet<InternedLabel> monitorAlphabet;
  StringSet<> usedSharedNames;
  DenseSet<uint32_t> pollingLeaves; ///< The leaves that can busy-wait (see mayPoll()).
  bool monitorBlocksActions = false;
  const ast::Expr *stepInvariant = nullptr;
  /// The number of conditions that the caller has supplied. Those of an invariant or target are appended after them.
  const size_t callerConditionCount = options.conditions.size();
  std::map<LabelWords, InternedLabel>
      stepNameOfLabel; ///< Maps each step label with arguments to the step's name alone.
  std::vector<Instance> conditionScopes;
  /// The summaries of all leaves: over-approximate at index 0, and under-approximate at index 1. They are computed when
  /// the first state without steps is found.
  std::vector<LeafSummary> leafSummaries[2];
  std::vector<SMRange> initializationRanges;
  StringMap<State> stateOfEncoding;
  std::vector<StringRef> encodedStates;

  // The state that is being expanded.
  StateVector currentState;
  StateVariableLookup currentVariables{*this, currentState};
  LeafContext leafContext;
};

} // namespace

//===----------------------------------------------------------------------===//
// The initial state
//===----------------------------------------------------------------------===//

std::unique_ptr<Leaf> Interpreter::makeLeaf(uint32_t position) {
  const Assembly::Part &part = system.parts[position];
  if (!part.component && !part.bufferedChannel)
    return processLeaf(part, composition.channelsMatchedBy(position), file);
  // Conditions can name the variable `pw` of `c[1]:Client` as `c[1].pw` or as `c[1].Client.pw`.
  leavesByName.emplace(part.prefix, position);
  leavesByName.emplace(concatLabels(part.prefix, part.bufferedChannel ? part.bufferedChannel->name
                                                                      : LabelWords{part.component->name.name.str()}),
                       position);
  if (part.bufferedChannel)
    return makeBufferLeaf(*part.bufferedChannel, file, store);
  for (StringRef name : part.mentionedNames.sharedVariableNames.keys())
    if (!file.isReadableBuffer(name))
      usedSharedNames.insert(name);
  if (mayPoll(part.mentionedNames, file))
    pollingLeaves.insert(position);
  Instance instance(file, position, part.component);
  instance.readBuffers = [this, &part](StringRef name, Datum &queues) { readBuffers(part, name, queues); };
  instance.parameters = variablesOf(part.parameters);
  instance.threadRecord = threadRecordOfLeaf[position];
  instance.isJoinedByParent = part.isJoinedByParent;
  instance.hasFairness = part.mentionedNames.hasFairness;
  if (part.planEntry) // A thread `Worker` that is spawned only once can also be named `Worker[0]`.
    leavesByName.emplace(concatLabels(part.prefix, {"0"}), position);
  for (auto [leaf, other] : enumerate(system.parts))
    if (other.planEntry && other.parentLeaf == position)
      instance.spawnedThreads.push_back(
          {other.planEntry, threadRecordOfLeaf[leaf] = &file.addInternalVariable(
                                Machine(file.globalScope).threadRecordTypeOf(*other.component))});
  return makeThreadLeaf(std::move(instance), part.mentionedNames.hasAccept, store);
}

std::unique_ptr<Leaf> Interpreter::makeMonitor(const Process &process) {
  for (const LabelWords &label : process.alphabet)
    monitorAlphabet.insert(file.internLabel(label));
  return processLeaf(process, /*isIdle=*/false, file);
}

/// Returns the monitor of a property, or null for an invariant or target that only adds conditions.
std::unique_ptr<Leaf> Interpreter::makeMonitor(const ast::Definition &property) {
  if (const auto *invariant = dyn_cast<ast::InvariantDefinition>(&property)) {
    if (ast::anySubexpression(*invariant->condition, [&](const ast::Expr &part) { return file.isOldCall(part); }))
      stepInvariant = invariant->condition;
    else
      options.conditions.push_back({invariant->condition});
    return nullptr;
  }
  if (const auto *goal = dyn_cast<ast::GoalDefinition>(&property)) {
    std::vector<Fluent> targets = targetsOf(*goal, file);
    if (targets.empty() || !targets.front().condition.expression)
      return makeMonitor(file.storeProcess(monitorOfTargets(targets, composition.visibleChannels())));
    append_range(options.conditions, map_range(targets, std::mem_fn(&Fluent::condition)));
    return nullptr;
  }
  const auto *observer = dyn_cast<ast::ProcessDefinition>(&property);
  if (!observer || !isObserverOrDataProperty(*observer, file))
    return makeMonitor(processOf(assembleAsSingleLeaf(property, {}, file), composition.visibleChannels(), file));
  Instance instance(file, monitorPosition);
  instance.localProcesses = observer->locals;
  instance.parameters = variablesOf(PlainScope(file, property, observer->parameters).bindings);
  MentionedNames uses = Machine(instance, {}, file.initialSharedVariables).collectMentionedNames(observer->extension);
  monitorAlphabet.insert(uses.actions.begin(), uses.actions.end());
  monitorBlocksActions = observer->modifiers.observer;
  return makeThreadLeaf(std::move(instance), uses.hasAccept, store);
}

static void collectNamesInBound(ast::Node root, Definitions &file) {
  ast::walk(root, [&](ast::Node node) {
    if (const auto *name = node.as<ast::NameExpr>())
      file.namesInBoundConditions.insert(name->name);
    if (const auto *path = node.as<ast::PathExpr>()) {
      file.namesInBoundConditions.insert(path->root.name);
      for (const ast::PathStep &step : path->steps)
        file.namesInBoundConditions.insert(step.name.name);
    }
    if (const auto *call = node.as<ast::CallExpr>();
        call && file.namesInBoundConditions.insert(call->callee.name).second)
      if (const ast::Definition *function = file.find<ast::FunctionDefinition>(call->callee.name))
        collectNamesInBound(function, file);
    return true;
  });
}

Error Interpreter::initialize() {
  for (uint32_t position = 0; position < monitorPosition && file.canContinue(); ++position)
    leaves.push_back(makeLeaf(position));
  leaves.push_back(options.property ? makeMonitor(*options.property) : nullptr);
  if (Error obstacle = file.takeGiveUpError())
    return obstacle;
  file.statementsRunForConstants
      .clear(); // Constants that were computed only for the alphabets do not count as executed.
  for (const Condition &condition : options.conditions)
    conditionScopes.emplace_back(file).parameters = variablesOf(condition.bindings);
  file.hasBound = any_of(options.restrictions, std::mem_fn(&ast::RestrictionDefinition::isBound));
  for (const ast::RestrictionDefinition *one : options.restrictions)
    if (one->isBound)
      collectNamesInBound(one->condition, file);
  leafContext = {file.initialSharedVariables, &currentVariables, options.recordsStatements, options.findsRaces};
  StateVector row;
  for (const std::unique_ptr<Leaf> &leaf : leaves) {
    Outcome first = leaf ? leaf->start(leafContext) : Outcome{0};
    append_range(initializationRanges, first.executedRanges);
    row.push_back(first.state);
  }
  row.push_back(store.intern({.variables = *file.initialSharedVariables}));
  internState(row);
  return Error::success();
}

std::vector<SMRange> Interpreter::initializationCode() const {
  std::vector<SMRange> all = initializationRanges;
  append_range(all, make_second_range(file.statementsRunForConstants));
  return all;
}

Expected<std::unique_ptr<System>> System::create(Source source, const ast::Definition *definition,
                                                 SystemOptions options) {
  auto interpreter = std::make_unique<Interpreter>(std::move(source), definition, std::move(options));
  if (Error obstacle = interpreter->initialize())
    return obstacle;
  return interpreter;
}

//===----------------------------------------------------------------------===//
// States and their values
//===----------------------------------------------------------------------===//

/// Interns a state. Returns ErrorState if any leaf is in ERROR. The property's monitor does not count as a leaf here:
/// it stays in ERROR while the system moves on.
State Interpreter::internState(const StateVector &row) {
  if (is_contained(ArrayRef(row).take_front(monitorPosition), ErrorState))
    return ErrorState;
  StringRef bytes(reinterpret_cast<const char *>(row.data()), row.size() * sizeof(uint32_t));
  auto [entry, isNew] = stateOfEncoding.try_emplace(bytes, static_cast<State>(encodedStates.size()));
  if (isNew)
    encodedStates.push_back(entry->getKey());
  return entry->second;
}

Interpreter::StateVector Interpreter::stateVectorOf(State state) const {
  StateVector row(sharedMemoryPosition + 1);
  std::memcpy(row.data(), encodedStates[state].data(), encodedStates[state].size());
  return row;
}

std::optional<std::pair<Variable *, uint32_t>>
Interpreter::findComponentVariable(const StateVector &row, const LabelWords &key, StringRef name) const {
  auto fits = [](const std::string &sought, const std::string &word) { return sought.empty() || sought == word; };
  auto candidates =
      is_contained(key, "") ? std::pair(leavesByName.begin(), leavesByName.end()) : leavesByName.equal_range(key);
  for (const auto &[prefix, leaf] : make_range(candidates))
    for (Variable &variable : store[row[leaf]].variables)
      if (variable.name->name == name && std::ranges::equal(key, prefix, fits))
        return std::pair(&variable, leaf);
  return std::nullopt;
}

/// Copies the contents of the buffers with this name into `queues`, as they were before the current step.
void Interpreter::readBuffers(const Assembly::Part &looker, StringRef name, Datum &queues) {
  for (auto [channel, buffer] : looker.bufferReads) {
    if (channel->name.front() != name || currentState.empty())
      continue;
    Datum *queue = &queues;
    for (auto [part, word] : zip(file.queueChannelsByName.at(name).indices, drop_begin(channel->name))) {
      std::vector<Datum> values = Machine(file.globalScope).valuesOf(part.index);
      auto index = find_if(values, [text = word](const Datum &value) { return value.labelWords().front() == text; });
      queue = &queue->parts[static_cast<size_t>(static_cast<int64_t>(index->number.numerator))];
    }
    for (auto [member, variable] : zip(queue->parts, store[currentState[buffer]].variables))
      member = variable.value;
  }
}

void Interpreter::forEachScalar(const StateVector &row,
                                function_ref<void(const Datum &, const ScalarSlot &, const VariableAddress &)> visit) {
  for (uint32_t position = 0; position <= sharedMemoryPosition; ++position) {
    bool isShared = position == sharedMemoryPosition;
    if (!isShared && (!leaves[position] || !leaves[position]->hasThreadStates() || position == monitorPosition))
      continue;
    ScalarSlot slot{isShared ? std::nullopt : std::optional(position), {}};
    for (const Variable &variable : store[row[position]].variables) {
      if (isShared ? !usedSharedNames.contains(variable.name->name) ||
                         &variable.value.type->innermostElement() == &file.conditionVariableType()
                   : variable.isConstant())
        continue;
      if (std::exchange(slot.declaration, variable.name->range.Start) != variable.name->range.Start)
        slot.member = 0;
      VariableAddress address{slot.leaf.value_or(VariableAddress::SharedLeaf), variable.name, variable.value.type};
      reference::forEachScalar(variable.value, slot, address, visit);
      slot.member += memberCount(*variable.value.type);
    }
  }
}

void Interpreter::forEachValue(State state, function_ref<void(const ScalarSlot &, const Rational &)> visit) {
  forEachScalar(stateVectorOf(state), [&](const Datum &value, const ScalarSlot &slot, const VariableAddress &) {
    if (value.kind == Datum::Kind::Number)
      visit(slot, value.number);
  });
}

/// Returns one successor for each initial value of the scalar at this address. A variable without an initializer starts
/// with any value of its type, and that value is chosen lazily, at the first read.
Expansion Interpreter::chooseInitialValue(const VariableAddress &address) {
  Expansion expansion;
  for (const StateVector &row : statesForEachValueAt(address, currentState, expansion.isPartial))
    expansion.initialValueChoices.push_back(internState(row));
  return expansion;
}

std::vector<Interpreter::StateVector> Interpreter::statesForEachValueAt(const VariableAddress &address,
                                                                        const StateVector &row, bool &isPartial) {
  ScalarSlot slot{address.leaf == VariableAddress::SharedLeaf ? std::nullopt : std::optional(address.leaf),
                  address.name->range.Start};
  const Type *type = address.type;
  for (uint32_t position : address.path) {
    slot = slotOfPart(slot, *type, position);
    type = &type->part(position);
  }
  std::vector<StateVector> all;
  std::vector<Datum> values;
  for (const Rational &number : options.initialValues ? options.initialValues(slot) : std::vector<Rational>())
    if (std::optional<Datum> value = convert(Datum::ofNumber(number, *type), *type))
      values.push_back(std::move(*value));
  if (values.empty())
    values = valuesInBothTypes(*type, *type, isPartial);
  uint32_t position = slot.leaf.value_or(sharedMemoryPosition);
  for (const Datum &value : values) {
    Thread thread = store[row[position]];
    thread.setInitialValue(address, value);
    all.emplace_back(row)[position] = store.intern(std::move(thread));
  }
  return all;
}

/// Evaluates a condition in the state `row`. Any `old(e)` in the condition reads the state that is being expanded.
bool Interpreter::holdsIn(const StateVector &row, const ast::Expr &condition,
                          std::optional<VariableAddress> &addressToInitialize, bool ifUndefined, Instance *scope) {
  StateVariableLookup view(*this, row);
  Machine machine(scope ? *scope : file.globalScope, {},
                  std::make_shared<Variables>(store[row[sharedMemoryPosition]].variables));
  machine.componentVariables = &view;
  machine.oldSharedVariables = leafContext.sharedVariables;
  machine.oldComponentVariables = &currentVariables;
  StepPaths paths = std::move(machine).evaluateCondition(condition);
  if (paths.addressToInitialize)
    addressToInitialize = paths.addressToInitialize;
  return !paths.addressToInitialize &&
         (paths.finishedMachines.front().hasFailed ? ifUndefined
                                                   : isTrue(paths.finishedMachines.front().result.number));
}

bool Interpreter::satisfiesRestrictions(const StateVector &row, bool isInitial,
                                        std::optional<VariableAddress> &addressToInitialize) {
  return all_of(options.restrictions, [&](const ast::RestrictionDefinition *one) {
    return (!one->isBound && !isInitial) ||
           holdsIn(row, *one->condition, addressToInitialize, /*ifUndefined=*/one->isBound);
  });
}

/// Whether all lists, options and unions in a value are in canonical form. If one has an uninitialized part, returns
/// false and sets `addressToInitialize` to that part.
static bool hasCanonicalContainers(const Datum &value, VariableAddress &address, bool isWithinOne,
                                   std::optional<VariableAddress> &addressToInitialize) {
  if (value.kind == Datum::Kind::Unset && isWithinOne) {
    addressToInitialize = address;
    return false;
  }
  bool hasVariants = value.type && value.type->shape != Type::Shape::Plain;
  for (uint32_t position = 0; position < value.parts.size(); ++position) {
    address.path.push_back(position);
    if (!hasCanonicalContainers(value.parts[position], address, isWithinOne || hasVariants, addressToInitialize))
      return false;
    address.path.pop_back();
  }
  return !hasVariants || value.labelWords() == convert(value, *value.type)->labelWords();
}

/// Whether a state is a valid initial state. Not every combination of scalars is a valid list, option or union, so an
/// unspecified parameter of such a type gets its value before the first step, and not lazily.
bool Interpreter::isValidInitialState(const StateVector &row, std::optional<VariableAddress> &addressToInitialize) {
  for (uint32_t leaf = 0; leaf < monitorPosition; ++leaf)
    for (const Variable &variable : leaves[leaf]->hasThreadStates() ? store[row[leaf]].variables : Variables())
      if (VariableAddress address{leaf, variable.name, variable.value.type};
          !hasCanonicalContainers(variable.value, address, false, addressToInitialize))
        return false;
  return satisfiesRestrictions(row, /*isInitial=*/true, addressToInitialize);
}

/// Returns the initial states that satisfy the `initially` and `bound` conditions. Returns nullopt if state 0 already
/// satisfies them, without choosing any initial value.
std::optional<Expansion> Interpreter::chooseInitialStates() {
  if (std::optional<VariableAddress> addressToInitialize; isValidInitialState(currentState, addressToInitialize))
    return std::nullopt;
  Expansion expansion;
  std::vector<StateVector> pending{currentState};
  for (size_t tries = 0; !pending.empty() && tries < tuning::MaxInterpretedStepPaths; ++tries) {
    StateVector row = std::move(pending.back());
    pending.pop_back();
    if (std::optional<VariableAddress> addressToInitialize; isValidInitialState(row, addressToInitialize))
      expansion.initialValueChoices.push_back(internState(row));
    else if (addressToInitialize)
      append_range(pending, statesForEachValueAt(*addressToInitialize, row, expansion.isPartial));
  }
  expansion.isPartial |= !pending.empty();
  return expansion;
}

/// Copies a type that belongs to another System into `file`, and returns the interned copy.
static const Type &importType(Type type, Definitions &file) {
  if (type.setElementType)
    return file.setType(importType(*type.setElementType, file));
  for (const Type *&part : type.parts)
    part = &importType(*part, file);
  return type.kind == Type::Kind::Bool ? boolType() : file.intern(std::move(type));
}

std::vector<Datum> Interpreter::mappedValues(State state, const ast::GoalDefinition &goal, ArrayRef<Datum> like) {
  currentState = stateVectorOf(state);
  auto shared = std::make_shared<Variables>(store[currentState[sharedMemoryPosition]].variables);
  std::vector<Datum> values;
  for (const ast::GoalDefinition::Mapped &one : goal.mapping)
    PlainScope(file, goal).forEachExpansion(one.indices, [&](const LabelWords &, const PlainScope &within) {
      Instance scope(file);
      scope.parameters = variablesOf(within.bindings);
      Machine machine(scope, {}, shared);
      machine.componentVariables = &currentVariables;
      const Type *type = like.empty() ? nullptr : &importType(*like[values.size()].type, file);
      StepPaths paths = std::move(machine).evaluateCondition(type ? *one.value : *one.target, type);
      Datum value = paths.addressToInitialize || paths.finishedMachines.front().hasFailed
                        ? Datum()
                        : paths.finishedMachines.front().result;
      values.push_back(type ? convert(value, *type).value_or(Datum()) : value);
    });
  return values;
}

/// Whether the state after a step that the `bound` excludes violates the invariant, or satisfies the reachability
/// target.
bool Interpreter::isViolationOrTarget(const StateVector &row, std::optional<VariableAddress> &addressToInitialize) {
  if (stepInvariant)
    return !holdsIn(row, *stepInvariant, addressToInitialize);
  bool isTarget = isa_and_present<ast::GoalDefinition>(options.property);
  for (size_t i = callerConditionCount; i < options.conditions.size(); ++i)
    if (holdsIn(row, *options.conditions[i].expression, addressToInitialize, /*ifUndefined=*/false,
                &conditionScopes[i]) == isTarget)
      return true;
  return false;
}

/// Evaluates all conditions in the current state. One that divides by zero or indexes outside an array counts as false.
/// Returns the address of an uninitialized variable if a condition needs one.
std::optional<VariableAddress> Interpreter::testConditions(Expansion &expansion) {
  for (auto [condition, scope] : zip(options.conditions, conditionScopes)) {
    Machine machine(scope, {}, leafContext.sharedVariables);
    machine.componentVariables = &currentVariables;
    StepPaths paths = std::move(machine).evaluateCondition(*condition.expression);
    if (paths.addressToInitialize)
      return paths.addressToInitialize;
    expansion.conditionValues.push_back(!paths.finishedMachines.front().hasFailed &&
                                        isTrue(paths.finishedMachines.front().result.number));
  }
  return std::nullopt;
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

/// Returns the label of a combined step, whose `event` must be set. The label of a named `step` includes the arguments
/// only if some goal mentions their values.
InternedLabel Interpreter::labelFor(const CombinedStep &jointStep) {
  for (const CombinedStep::Participant &part : jointStep.participants)
    if (const Offer &offer = *part.offer; offer.kind == Offer::Kind::Action && !offer.message.parts.empty() &&
                                          source.stepsWithArgumentLabels.contains(offer.label->back()))
      return file.internLabel(
          stepNameOfLabel
              .try_emplace(concatLabels(*jointStep.event->label, offer.message.labelWords()), jointStep.event->label)
              .first->first);
  return jointStep.event->label;
}

/// Whether a leaf is a thread. All components and processes are, but buffers and properties are not.
bool Interpreter::isThread(uint32_t leaf) const {
  return system.parts[leaf].kind == Port::OwnerKind::Component || system.parts[leaf].kind == Port::OwnerKind::Process;
}

/// Converts a combined step to a Step, and determines which threads move and which of them act. All participating
/// threads move, except the provider of a called operation. A thread does not act if it only computes or reads. A call
/// counts as a read if the operation has no assignment to its provider's variables, or returns a value and changes
/// nothing.
Step Interpreter::stepOf(const CombinedStep &jointStep) {
  Step step;
  const Composition::Event *event = jointStep.event;
  step.isHidden = event && event->portGroup->hidingScope != 0;
  if (event && (!step.isHidden || event->portGroup->hidingScope == system.rootScope)) {
    step.name = *event->portGroup->name;
    step.label = *labelFor(jointStep);
  }
  step.isFailureUncertain = jointStep.isFailureUncertain;
  bool polls = any_of(jointStep.participants,
                      [&](const CombinedStep::Participant &part) { return pollingLeaves.contains(part.leaf); });
  bool changesShared = false;
  if (jointStep.sharedAfterStep) {
    Variables after = polls ? withLocksRestored(*leafContext.sharedVariables, *jointStep.sharedAfterStep, file)
                            : *jointStep.sharedAfterStep;
    changesShared = store.intern({.variables = std::move(after)}) != currentState[sharedMemoryPosition];
  }
  auto stores = [&](const Outcome &outcome) {
    return outcome.sharedAfterStep && (!outcome.hasReadShared || changesShared);
  };
  bool acts = false, onlyReads = false, hasQuietLabel = false;
  for (const auto &[leaf, offer, outcome] : jointStep.participants) {
    step.leaves.push_back(leaf);
    step.isFailureUncertain |= outcome.isFailureUncertain;
    step.isCrash |= outcome.isCrash;
    step.isSpuriousWakeup |= outcome.isSpuriousWakeup;
    if (outcome.isUnfair)
      step.unfairLeaves.push_back(leaf);
    if (outcome.isExplicitlyFair)
      step.explicitlyFairLeaves.push_back(leaf);
    append_range(step.fairnessConstraints, outcome.fairnessConstraints);
    if (offer->kind == Offer::Kind::AnswerCall)
      onlyReads = leaf != jointStep.participants.front().leaf &&
                  !(jointStep.participants.front().outcome.sharedAfterStep && changesShared) &&
                  (!offer->operationHasSideEffects ||
                   (offer->resultType && outcome.state == currentState[leaf] && !changesShared));
    else if (isThread(leaf))
      step.movingThreads.push_back(leaf);
    acts |= stores(outcome);
    hasQuietLabel |= pollingLeaves.contains(leaf) && isNonProgressOffer(*offer, system.parts[leaf].mentionedNames);
    append_range(step.executedRanges, outcome.executedRanges);
  }
  // A step without any thread, such as a buffer's output to the environment, counts as a move of its first leaf. So
  // fairness applies to the environment too.
  if (step.movingThreads.empty())
    step.movingThreads.push_back(step.leaves.front());
  if (step.isCrash)
    step.movingThreads.clear();
  if (acts || (event && !(hasQuietLabel && step.movingThreads.size() == 1)))
    step.actingThreads = step.movingThreads;
  if (onlyReads)
    llvm::erase(step.actingThreads, step.leaves.front());
  llvm::sort(step.leaves);
  return step;
}

/// Returns the states that the property's monitor can be in after a step. If the action is in the monitor's alphabet
/// but is not enabled, a property goes to ERROR, while an observer blocks the step.
std::vector<uint32_t> Interpreter::monitorSuccessors(const CombinedStep &jointStep, const LeafOffers &monitor,
                                                     std::optional<VariableAddress> &addressToInitialize) {
  const Composition::Event *event = jointStep.event;
  InternedLabel seen = !event                                          ? nullptr
                       : monitorAlphabet.contains(labelFor(jointStep)) ? labelFor(jointStep)
                                                                       : event->portGroup->name;
  if (!event || event->portGroup->hidingScope != 0 || !monitorAlphabet.contains(seen))
    return {currentState[monitorPosition]};
  std::vector<uint32_t> states;
  for (const Offer &offer : monitor.offers) {
    if (offer.kind != Offer::Kind::Action || offer.label != seen)
      continue;
    Outcomes outcomes = offer.finishStep({}, nullptr);
    addressToInitialize = addressToInitialize ? addressToInitialize : outcomes.addressToInitialize;
    append_range(states, map_range(outcomes.alternatives, std::mem_fn(&Outcome::state)));
  }
  if (states.empty() && !monitorBlocksActions)
    states.push_back(ErrorState);
  return states;
}

void Interpreter::addStepToExpansion(const CombinedStep &jointStep, const LeafOffers &monitor, Expansion &expansion,
                                     std::optional<VariableAddress> &addressToInitialize) {
  Step step = stepOf(jointStep);
  StateVector next = currentState;
  bool hasFailed = false;
  for (const auto &[leaf, offer, outcome] : jointStep.participants) {
    next[leaf] = outcome.state;
    hasFailed |= outcome.hasFailed;
  }
  if (jointStep.sharedAfterStep)
    next[sharedMemoryPosition] = store.intern({.variables = *jointStep.sharedAfterStep});
  step.changesState = next != currentState;
  bool isError = is_contained(ArrayRef(next).take_front(monitorPosition), ErrorState);
  // Exclude a step after which a `bound` is false. This takes precedence over range errors, but not over other failures
  // of a component.
  bool hasFailedThread = any_of(jointStep.participants, [&](const CombinedStep::Participant &part) {
    return part.outcome.state == ErrorState && leaves[part.leaf]->hasThreadStates();
  });
  if (!hasFailedThread && !file.ignoresBoundAndRanges &&
      !satisfiesRestrictions(next, /*isInitial=*/false, addressToInitialize)) {
    step.name = step.label = {};
    step.isCutByBound = true;
    // Invariants and targets are also tested after an excluded step, unless one of their variables is out of range. The
    // interpreter does not know which variables they read, so any overflow makes the result uncertain.
    step.violatesInvariant = !isError && isViolationOrTarget(next, addressToInitialize);
    step.isFailureUncertain |=
        step.violatesInvariant && any_of(jointStep.participants, [](const CombinedStep::Participant &part) {
          return part.outcome.failsUnlessCut;
        });
    return expansion.stepsCutByBound.push_back(std::move(step));
  }
  for (const auto &[leaf, offer, outcome] : jointStep.participants)
    if (outcome.failsUnlessCut) {
      next[leaf] = ErrorState;
      isError = hasFailed = step.changesState = true;
    }
  step.violatesInvariant = stepInvariant && !isError && !holdsIn(next, *stepInvariant, addressToInitialize);
  for (uint32_t state : monitorSuccessors(jointStep, monitor, addressToInitialize)) {
    next[monitorPosition] = state;
    step.target = internState(next);
    step.violatesMonitor = step.target == ErrorState && !hasFailed && state == ErrorState;
    expansion.steps.push_back(step);
  }
}

/// Whether a state without steps is a deadlock.
bool Interpreter::isDeadlock(ArrayRef<LeafOffers> leafOffers, bool isSure) {
  std::vector<LeafSummary> &known = leafSummaries[isSure ? 1 : 0];
  for (uint32_t leaf = known.size(); leaf < monitorPosition; ++leaf) {
    LeafSummary &summary = known.emplace_back(leaves[leaf]->summarize(isSure, leafContext));
    if (const MentionedNames &uses = system.parts[leaf].mentionedNames; !isSure) {
      summary.usesShared |= !uses.sharedVariableNames.empty();
      for (const auto *used : {&uses.readChannels, &uses.writtenChannels})
        for (InternedLabel channel : make_first_range(*used))
          summary.awaitedChannels.insert(channel);
    }
  }
  return !isValidEndState(system, composition, known, leafOffers);
}

Expansion Interpreter::expand(State state, std::optional<ArrayRef<Rational>> inputs) {
  currentState = stateVectorOf(state);
  file.hasSkippedPaths = false;
  leafContext.sharedVariables = std::make_shared<Variables>(store[currentState[sharedMemoryPosition]].variables);
  if (std::optional<Expansion> first = state == 0 ? chooseInitialStates() : std::nullopt)
    return std::move(*first);
  Expansion expansion;
  std::optional<VariableAddress> addressToInitialize;
  if (options.choosesValuesEagerly)
    forEachScalar(currentState, [&](const Datum &value, const ScalarSlot &, const VariableAddress &address) {
      if (value.kind == Datum::Kind::Unset && !addressToInitialize)
        addressToInitialize = address;
    });
  if (!addressToInitialize)
    addressToInitialize = testConditions(expansion);
  std::vector<LeafOffers> leafOffers(leaves.size(), {.isIdle = true});
  for (uint32_t leaf = 0; leaf < leaves.size() && !addressToInitialize; ++leaf)
    if (leaves[leaf] && currentState[leaf] != ErrorState)
      addressToInitialize =
          (leafOffers[leaf] = leaves[leaf]->offersAt(currentState[leaf], leafContext)).addressToInitialize;
  if (addressToInitialize)
    return chooseInitialValue(*addressToInitialize);

  const LeafOffers monitor = std::move(leafOffers.back());
  leafOffers.pop_back();
  expansion.monitorFails = currentState[monitorPosition] == ErrorState || !monitor.isAccepting;
  for (auto [leaf, offers] : enumerate(leafOffers)) {
    expansion.areAllLeavesAccepting &= offers.isAccepting;
    expansion.endedOrIdleLeaves.push_back(offers.hasEnded || offers.isIdle || !isThread(leaf));
  }
  for (const Offer &offer : monitor.offers)
    for (const Outcome &outcome :
         offer.kind == Offer::Kind::Internal ? offer.finishStep({}, nullptr).alternatives : std::vector<Outcome>()) {
      StateVector next = currentState;
      next[monitorPosition] = outcome.state;
      expansion.steps.emplace_back().target = internState(next);
    }
  // A property that enters a state with constraints takes one of them before any component moves. The property's
  // initial state is exempt from this rule.
  if (!expansion.steps.empty() && options.areConstraintsUrgent &&
      currentState[monitorPosition] != stateVectorOf(0)[monitorPosition])
    return expansion;

  CombinedSteps jointSteps = combineOffers(leafOffers, composition, system.isCheckedAlone, inputs);
  addressToInitialize = jointSteps.addressToInitialize;
  for (const CombinedStep &jointStep : jointSteps.completedSteps)
    if (!addressToInitialize)
      addStepToExpansion(jointStep, monitor, expansion, addressToInitialize);
  if (addressToInitialize)
    return chooseInitialValue(*addressToInitialize);
  expansion.hasRace = options.findsRaces && hasDataRace(leafOffers, jointSteps);
  expansion.isPartial = jointSteps.isPartial || file.hasSkippedPaths;
  if (!inputs && expansion.stepsCutByBound.empty() && all_of(expansion.steps, std::mem_fn(&Step::isFailureUncertain))) {
    expansion.mayBeDeadlock = isDeadlock(leafOffers, /*isSure=*/false);
    expansion.isDeadlock = expansion.mayBeDeadlock && expansion.steps.empty() && !expansion.isPartial &&
                           isDeadlock(leafOffers, /*isSure=*/true);
  }
  return expansion;
}

} // namespace tenon::reference
