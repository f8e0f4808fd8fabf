//===- OutsideAccesses.cpp - Shared accesses of an environment ------------===//

#include "OutsideAccesses.h"

#include "Occurrences.h"
#include "StateCells.h"

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "tenon/IR/Code/Unit.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

#include <algorithm>
#include <set>

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Finding the other users of a variable
//===----------------------------------------------------------------------===//

/// Returns true if a leaf is an instance of the component, with any arguments.
static bool isInstanceOfComponent(const ComponentModel &component, const SystemLeaf &leaf) {
  return leaf.component && leaf.component->range.Start == component.range.Start;
}

/// Returns the variables that an action reads. Storing an element does not count as reading the array, although the
/// term for the new array mentions the old one.
static std::vector<VariableId> variablesReallyRead(ProgramAction action) {
  action.halves.clear();
  for (ProgramAction::Store store : std::exchange(action.stores, {})) {
    for (; store.value->op() == TermOp::Store; store.value = store.value->operand(0))
      append_range(action.sentValues, store.value->operands().drop_front());
    if (store.value->op() != TermOp::Variable || store.value->variable() != store.variable)
      action.stores.push_back(store);
  }
  return action.variablesRead();
}

static void addOutsideUses(const ComponentModel &other, const Model &model, OutsideUses &uses) {
  TermContext terms;
  Program program = lowerAsPartner(other, model, terms);
  auto note = [&](ArrayRef<VariableId> ids, bool OutsideUse::*useFlag) {
    for (VariableId id : ids)
      if (const ProgramVariable &variable = program.variables[id];
          variable.isShared && !variable.linksThreads && variable.sourcePath)
        uses[variable.sourcePath->variableName].*useFlag = true;
  };
  for (const ProgramTransition &step : program.transitions) {
    note(variablesReallyRead(step.action), &OutsideUse::reads);
    note(step.action.variablesWritten(), &OutsideUse::writes);
  }
  note(storesBeyondTransitions(program, other), &OutsideUse::writes);
  auto noteQueue = [&](const ir::Stmt &s) {
    using Kind = ir::Stmt::Kind;
    if (!s.usesQueue())
      return;
    OutsideUse &use = uses[std::string(rootVariableOf(*s.value())->name)];
    (s.kind == Kind::Enqueue ? use.sends : s.kind == Kind::Dequeue ? use.receives : use.clears) = true;
  };
  auto dropCondition = [&](const ir::Expr &e) {
    if (e.variable && e.variable->storage == ir::Storage::Shared && (e.variable->isCond || e.variable->builtinCond))
      uses.erase(std::string(e.variable->isCond ? e.variable->name : e.variable->builtinCond->name));
  };
  walk(*other.checked, {noteQueue, dropCondition, /*entersCalls=*/true});
}

static std::set<std::string> sharedVariableNamesOf(const SystemModel &part) {
  std::set<std::string> own;
  for (const SystemLeaf &leaf : part.leaves)
    if (leaf.component)
      for (const VariableModel &variable : leaf.component->shared)
        own.insert(variable.sourcePath.variableName);
  return own;
}

std::vector<const ComponentModel *> outsideUsersOf(const SystemModel &part, const Model &model) {
  std::set<std::string> own = sharedVariableNamesOf(part);
  auto isOwn = [&](const VariableModel &variable) { return own.contains(variable.sourcePath.variableName); };
  std::vector<const SystemLeaf *> partners;
  for (const InstanceContext &place :
       own.empty() ? std::vector<InstanceContext>() : instanceContextsOf(part.name, model))
    append_range(partners, place.partners);
  std::vector<const ComponentModel *> users;
  for (const ComponentModel &other : model.components) {
    auto isCopy = [&](const SystemLeaf &leaf) { return isInstanceOfComponent(other, leaf); };
    if (any_of(other.shared, isOwn) && (none_of(part.leaves, isCopy) || any_of(make_pointee_range(partners), isCopy)))
      users.push_back(&other);
  }
  return users;
}

OutsideUses outsideUsesOf(const SystemModel &part, const Model &model) {
  OutsideUses uses;
  for (const ComponentModel *other : outsideUsersOf(part, model))
    addOutsideUses(*other, model, uses);
  std::set<std::string> own = sharedVariableNamesOf(part);
  std::erase_if(uses, [&](const auto &use) { return !own.contains(use.first); });
  return uses;
}

//===----------------------------------------------------------------------===//
// The accesses
//===----------------------------------------------------------------------===//

namespace {

/// Builds the environment's accesses to one cell (a variable, array element or record member). A value of the cell is a
/// list of terms, one per scalar.
class AccessStepBuilder {
public:
  AccessStepBuilder(const ProgramSystem &system, const DeclaredVariable &variable, const VariablePart &cell,
                    Program &others);
  Error addAccessSteps(const OutsideUse &use);

private:
  using ScalarTerms = std::vector<Term>;
  struct NamedValue {
    std::string suffix; ///< The value as the end of a label, as in `.3.ack`.
    std::vector<Rational> scalars;
  };

  static std::vector<NamedValue> valuesOf(DataType type);
  ScalarTerms withConstantsAt(ScalarTerms row, size_t offset, ArrayRef<Rational> scalars) const;
  Term equalsConstantsAt(size_t offset, ArrayRef<Rational> scalars) const;
  ProgramAction &addStep(const std::string &suffix, Term guard, const ScalarTerms &after);
  void addAccessesAsChannels(const OutsideUse &use);
  void addSetAccesses(const OutsideUse &use);
  void addSends(const NamedValue &message, uint32_t place);
  void addReceives(const NamedValue &message, uint32_t place);
  Term slotPrecedesNewMessage(uint32_t place, const NamedValue &message) const;
  void moveMessage(ScalarTerms &row, uint32_t to, const ScalarTerms &source, uint32_t from) const;
  size_t messageOffset(uint32_t place) const { return 1 + place * type.element().scalarCount(); }
  size_t duplicateFlagOffset(uint32_t place) const { return messageOffset(type.size()) + place; }
  Term isSlotFilled(uint32_t place) const { return terms.less(terms.integer(place), currentValue.front()); }

  const ProgramSystem &system;
  TermContext &terms;
  Program &environment;
  DataType type;
  std::string name;
  ScalarTerms currentValue;
  std::vector<std::pair<VariableId, int64_t>>
      storageOfScalars; ///< The program variable and the array index of each scalar.
};

} // namespace

AccessStepBuilder::AccessStepBuilder(const ProgramSystem &system, const DeclaredVariable &variable,
                                     const VariablePart &cell, Program &others)
    : system(system), terms(*system.terms), environment(others), type(cell.type),
      name(nameToLabelText(variable.name + cell.path)), currentValue(type.scalarCount()),
      storageOfScalars(currentValue.size()) {
  for (auto [id, positions] : zip(variable.columns, variable.scalarPositions))
    for (auto [element, position] : enumerate(positions)) {
      if (position < cell.offset || position >= cell.offset + currentValue.size())
        continue;
      Term column = terms.variable(id, system.variables[id].sort);
      storageOfScalars[position - cell.offset] = {id, element};
      currentValue[position - cell.offset] =
          column->sort().kind == SortKind::Array ? terms.select(column, terms.integer(element)) : column;
    }
}

/// Returns true if each `set<T, N>` within the value has its members in ascending order. Its values are enumerated like
/// those of a list, but only the sorted ones are valid.
static bool hasAscendingSets(DataType type, ArrayRef<Rational> value) {
  if (type.maxSortedSetCapacity() < 2)
    return true;
  auto member = [&](uint32_t slot) { return value.slice(type.offsetOfSlot(slot), type.element().scalarCount()); };
  for (uint32_t slot = 1; type.isSortedSet() && value.front().numerator > slot; ++slot)
    if (!std::ranges::lexicographical_compare(member(slot - 1), member(slot), std::less<>()))
      return false;
  for (uint32_t part = 0; part < type.partCount(); ++part)
    if (!hasAscendingSets(type.part(part), value.slice(type.offsetOf(part), type.part(part).scalarCount())))
      return false;
  return true;
}

std::vector<AccessStepBuilder::NamedValue> AccessStepBuilder::valuesOf(DataType type) {
  std::vector<NamedValue> values;
  std::vector<DataType> scalars = type.scalarTypes();
  for (DynamicAPInt position(0); position < type.valueCount(); ++position) {
    NamedValue value{"", type.valueAt(position)};
    for (auto [scalar, number] : zip(scalars, value.scalars))
      value.suffix += "." + textOf(scalar, number);
    if (hasAscendingSets(type, value.scalars))
      values.push_back(std::move(value));
  }
  return values;
}

AccessStepBuilder::ScalarTerms AccessStepBuilder::withConstantsAt(ScalarTerms row, size_t offset,
                                                                  ArrayRef<Rational> scalars) const {
  for (auto [term, scalar] : zip(drop_begin(row, offset), scalars))
    term = constantOf(terms, {term->sort(), {scalar}});
  return row;
}

Term AccessStepBuilder::equalsConstantsAt(size_t offset, ArrayRef<Rational> scalars) const {
  ScalarTerms tests;
  for (auto [term, scalar] : zip(drop_begin(currentValue, offset), scalars))
    tests.push_back(terms.equal(term, constantOf(terms, {term->sort(), {scalar}})));
  return terms.andOf(tests);
}

ProgramAction &AccessStepBuilder::addStep(const std::string &suffix, Term guard, const ScalarTerms &after) {
  std::map<VariableId, Term> columns;
  for (auto [home, old, value] : zip(storageOfScalars, currentValue, after)) {
    if (old == value)
      continue;
    const Sort &sort = system.variables[home.first].sort;
    Term &column = columns.try_emplace(home.first, terms.variable(home.first, sort)).first->second;
    column = sort.kind == SortKind::Array ? terms.store(column, terms.integer(home.second), value) : value;
  }
  ProgramTransition &step = environment.transitions.emplace_back();
  step.sharedVariableOwners = {system.variables[storageOfScalars.front().first].component};
  step.action.label = system.labels->intern(name + suffix);
  step.action.guard = guard;
  step.action.isCompound = true;
  for (auto [id, value] : columns)
    step.action.stores.push_back({id, nullptr, value});
  return step.action;
}

void AccessStepBuilder::addAccessesAsChannels(const OutsideUse &use) {
  if (use.reads) {
    ProgramAction &read = addStep(".read", nullptr, currentValue);
    read.kind = ActionKind::Write;
    read.sentValues = currentValue;
  }
  if (use.writes) {
    const ProgramVariable &column = system.variables[storageOfScalars.front().first];
    Term value = terms.variable(FirstInput, currentValue.front()->sort());
    ProgramAction &write = addStep(".write", nullptr, {value});
    write.kind = ActionKind::Read;
    write.inputs = {{value, column.low, column.high}};
  }
}

void AccessStepBuilder::addSetAccesses(const OutsideUse &use) {
  std::vector<NamedValue> members = valuesOf(type.element());
  for (auto [flag, member] : enumerate(members))
    for (bool isIn : {true, false}) {
      Rational value{DynamicAPInt(isIn)};
      if (use.reads)
        addStep((isIn ? ".has" : ".lacks") + member.suffix, equalsConstantsAt(flag, value), currentValue);
      if (use.writes)
        addStep((isIn ? ".add" : ".remove") + member.suffix, nullptr, withConstantsAt(currentValue, flag, value));
    }
}

/// Returns the condition that a new message is placed after the one at `place`. A reordering buffer keeps its messages
/// sorted.
Term AccessStepBuilder::slotPrecedesNewMessage(uint32_t place, const NamedValue &message) const {
  Term isAtMost = terms.boolean(true);
  for (size_t i = type.traits().reorders ? message.scalars.size() : 0; i-- > 0;) {
    Term old = currentValue[messageOffset(place) + i], sent = constantOf(terms, {old->sort(), {message.scalars[i]}});
    isAtMost = terms.ifThenElse(terms.equal(old, sent), isAtMost,
                                old->sort().kind == SortKind::Bool ? sent : terms.less(old, sent));
  }
  return terms.andOf({isSlotFilled(place), isAtMost});
}

void AccessStepBuilder::moveMessage(ScalarTerms &row, uint32_t to, const ScalarTerms &source, uint32_t from) const {
  std::copy_n(&source[messageOffset(from)], type.element().scalarCount(), &row[messageOffset(to)]);
  if (type.traits().duplicates)
    row[duplicateFlagOffset(to)] = source[duplicateFlagOffset(from)];
}

void AccessStepBuilder::addSends(const NamedValue &message, uint32_t place) {
  Term belongsHere =
      terms.andOf({terms.notOf(isSlotFilled(type.size() - 1)), terms.notOf(slotPrecedesNewMessage(place, message)),
                   place == 0 ? terms.boolean(true) : slotPrecedesNewMessage(place - 1, message)});
  ScalarTerms after = withConstantsAt(currentValue, messageOffset(place), message.scalars);
  after.front() = terms.add(currentValue.front(), terms.integer(1));
  for (uint32_t later = place + 1; later < type.size(); ++later)
    moveMessage(after, later, currentValue, later - 1);
  if (type.traits().loses)
    addStep(message.suffix, belongsHere, currentValue);
  if (type.traits().duplicates) {
    after[duplicateFlagOffset(place)] = terms.boolean(true);
    addStep(message.suffix, belongsHere, after);
    after[duplicateFlagOffset(place)] = terms.boolean(false);
  }
  addStep(message.suffix, belongsHere, after);
}

void AccessStepBuilder::addReceives(const NamedValue &message, uint32_t place) {
  Term isHere = terms.andOf({isSlotFilled(place), equalsConstantsAt(messageOffset(place), message.scalars)});
  if (type.traits().duplicates) {
    addStep(".out" + message.suffix, terms.andOf({isHere, currentValue[duplicateFlagOffset(place)]}),
            withConstantsAt(currentValue, duplicateFlagOffset(place), Rational()));
    isHere = terms.andOf({isHere, terms.notOf(currentValue[duplicateFlagOffset(place)])});
  }
  ScalarTerms after = currentValue;
  after.front() = terms.subtract(currentValue.front(), terms.integer(1));
  for (uint32_t later = place + 1; later < type.size(); ++later)
    moveMessage(after, later - 1, currentValue, later);
  moveMessage(after, type.size() - 1, withConstantsAt(currentValue, 0, type.valueNearestZero()), 0);
  addStep(".out" + message.suffix, isHere, after);
}

Error AccessStepBuilder::addAccessSteps(const OutsideUse &use) {
  bool isQueue = type.is(DataType::Kind::Queue);
  DataType named = isQueue || type.isSet() ? type.element() : type;
  if (!named.isFinite() || named.valueCount() > DataType::MaxEnumeratedValues) {
    if (!type.isScalar())
      return problem("other components use '" + name + "', and " + toString(named) +
                     " has too many values to give each access a label");
    addAccessesAsChannels(use);
  } else if (system.variables[storageOfScalars.front().first].sourcePath->isMutex) {
    addStep(".lock", terms.notOf(currentValue.front()), {terms.boolean(true)});
    addStep(".unlock", currentValue.front(), {terms.boolean(false)});
  } else if (type.isSet()) {
    addSetAccesses(use);
  } else if (isQueue) {
    for (const NamedValue &message : valuesOf(named))
      for (uint32_t place = 0; place < type.size(); ++place) {
        if (use.sends)
          addSends(message, place);
        if (use.receives && (place == 0 || type.traits().reorders))
          addReceives(message, place);
      }
    if (use.clears)
      addStep(".clear", nullptr, withConstantsAt(currentValue, 0, type.valueNearestZero()));
  } else {
    for (const NamedValue &value : valuesOf(named)) {
      if (use.reads)
        addStep(".read" + value.suffix, equalsConstantsAt(0, value.scalars), currentValue);
      if (use.writes)
        addStep(".write" + value.suffix, nullptr, withConstantsAt(currentValue, 0, value.scalars));
    }
  }
  return Error::success();
}

Expected<Program> buildAccessEnvironment(const ProgramSystem &system, const OutsideUses &uses) {
  Program others;
  others.name = "Others";
  others.locations.push_back({"Others", /*accepting=*/true, /*end=*/false, {}});
  DeclaredVariables declared(system);
  for (const DeclaredVariable &variable : declared.all())
    if (auto use = uses.find(variable.name); use != uses.end() && system.variables[variable.columns.front()].isShared)
      for (const VariablePart &cell : variable.parts())
        if (Error error = AccessStepBuilder(system, variable, cell, others).addAccessSteps(use->second))
          return error;
  DenseSet<LabelId> taken;
  for (const Program &component : system.components)
    for (LabelId rule : concat<const LabelId>(component.events, component.channels))
      taken.insert(system.visible(rule));
  for (const ProgramTransition &step : others.transitions)
    if (taken.contains(step.action.label))
      return problem("'" + system.labels->text(step.action.label) +
                     "' is both an action and an access to a shared variable; rename one of them");
  return others;
}

} // namespace tenon
