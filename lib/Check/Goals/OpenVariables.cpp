//===- OpenVariables.cpp - Comparing parts that share variables -----------===//
//
// A *side* is one of the two compared systems. A variable is *open* if a composition of the model shares it between a
// side and another component. If each side is one thread, a variable is also open if both sides use it, or any other
// component does. A specification that is a process usually leaves the values uncompared. A *column* is one of the
// scalars or arrays into which a structured variable is split.
//
// In a system that does not use a shared variable, a condition reads its initial value. So a comparison or an interface
// is unknown if its bound or invariant reads a variable that only others change. A comparison is also unknown if:
// - an `initially` or `bound` over open variables applies to only one side, unless that cannot affect the verdict;
// - both sides use a buffer that counts as shared without being declared so, unless that buffer is open;
// - it would hold, but an open variable or the values behind one name differ in type, or these are `real`. The
//   arguments of named steps may differ in the ranges of their numbers.
//
//===----------------------------------------------------------------------===//

#include "tenon/Check/Goals/OpenVariables.h"

#include "ComparedSteps.h"

#include "tenon/Check/Goals/OpenConditions.h"
#include "tenon/Check/Goals/Specification.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Front/Sema/BufferMirrors.h"
#include "tenon/Front/Syntax/Ast.h"
#include "tenon/IR/Code/Build.h"
#include "tenon/Lower/Components/VariableTypes.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Properties/ClauseTerms.h"
#include "tenon/Lower/Steps/StepArguments.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/SmallPtrSet.h"
#include "llvm/ADT/StringExtras.h"

#include <map>

using namespace llvm;

namespace tenon {

namespace {

/// How a set of components uses a shared variable.
struct SharedUse {
  const VariableModel *variable = nullptr;
  bool isWritten = false;
};
using SharedUses = std::map<std::string, SharedUse>;

/// A shared variable that components other than the two compared systems can access.
struct OpenVariable {
  const VariableModel *model;
  bool isCompared;        ///< True if the variable's values are compared.
  bool isWrittenByOthers; ///< True if other components may write the variable.

  ProgramVariable asProgramVariable() const { return programVariableOfType(model->name, model->type); }
};

/// One step of the environment. It is enabled if the variables have the `requiredValues`, and it writes the
/// `storedValues`.
struct EnvironmentStep {
  using Values = std::vector<std::pair<const OpenVariable *, DataValue>>;
  Values requiredValues, storedValues;
};

/// An `initially` or `bound` condition of one compared system that reads only variables which other components can
/// access. It does not apply to the other compared system if that does not use the variables.
struct OpenRestriction {
  const Restriction *source;
  Term negatedCondition; ///< Over the variables of the system that has the restriction.
  std::vector<VariableId> variableIds = {};
  std::vector<const OpenVariable *> variables = {}; ///< The variable for each of the `variableIds`.
};

/// The restrictions (`initially` or `bound`) of one compared system that read variables which the other system does not
/// use.
struct OneSidedRestrictions {
  std::vector<OpenRestriction>
      typeRestrictions; ///< Implicit restrictions, which only keep an initial value within its type.
  const Restriction *withSomeVariablesUnused =
      nullptr; ///< A user-written restriction of whose variables the other system uses only some, or null.
  const Restriction *withAllVariablesUnused =
      nullptr; ///< A user-written restriction of whose variables the other system uses none, or null.
};

/// How the two compared systems (index 0 and 1), and the components that run in parallel with them, use shared
/// variables.
struct ComparisonSharedUses {
  std::vector<const SystemLeaf *> threads[2];
  SharedUses usesBySide[2], usesByNeighbors[2];
  SharedUses
      usesByAllOthers; ///< The result of usesOfOtherComponents(). Empty unless each compared system is a single thread.

  bool areBothSingleThreaded() const { return threads[0].size() == 1 && threads[1].size() == 1; }
};

} // namespace

//===----------------------------------------------------------------------===//
// Which variables are open
//===----------------------------------------------------------------------===//

static std::vector<const SystemLeaf *> threadsOf(const SystemModel *system) {
  std::vector<const SystemLeaf *> threads;
  for (const SystemLeaf &leaf : system ? ArrayRef(system->leaves) : ArrayRef<SystemLeaf>())
    if (leaf.component && !leaf.component->isShared && !leaf.component->isBuffer)
      threads.push_back(&leaf);
  return threads;
}

static void addSharedUses(const ComponentModel &component, const Model &model, SharedUses &uses) {
  if (component.shared.empty())
    return;
  for (const VariableModel &variable : component.shared)
    if (!variable.isThreadLink && !isBufferMirrorColumn(variable))
      uses[variable.name].variable = &variable;
  TermContext terms;
  Program program = lowerAsPartner(component, model, terms);
  std::vector<VariableId> written = storesBeyondTransitions(program, component);
  for (const ProgramTransition &transition : program.transitions)
    append_range(written, transition.action.variablesWritten());
  for (VariableId id : written)
    if (const ProgramVariable &variable = program.variables[id]; variable.isShared && !variable.linksThreads)
      uses[variable.name].isWritten = true;
}

using ComponentSet = SetVector<const ComponentModel *>;

static ComponentSet componentsOf(ArrayRef<const SystemLeaf *> threads) {
  ComponentSet components;
  for (const SystemLeaf *leaf : threads)
    components.insert(leaf->component);
  return components;
}

static SharedUses sharedUsesOf(const ComponentSet &components, const Model &model) {
  SharedUses uses;
  for (const ComponentModel *component : components)
    addSharedUses(*component, model, uses);
  return uses;
}

/// Returns an identifier of the outermost copy of `definition` that contains or has spawned this instance, or null if
/// there is none.
static const void *enclosingInstanceOf(const SystemLeaf &leaf, StringRef definition, const SystemModel &system) {
  if (leaf.isProperty)
    return nullptr;
  for (const LabelOperation *level : reverse(leaf.operations))
    if (level->kind == LabelOperation::Kind::CompositeBoundary && level->composite->name.text == definition)
      return level;
  if (const void *outer = leaf.parentLeafIndex
                              ? enclosingInstanceOf(system.leaves[*leaf.parentLeafIndex], definition, system)
                              : nullptr)
    return outer;
  return leaf.definition == definition ? &leaf : nullptr;
}

std::vector<const SystemModel *> compositionsOf(const Model &model) {
  std::vector<const SystemModel *> systems;
  for (const CompositeModel &composite : model.composites)
    systems.push_back(model.systemOf(composite));
  for (const ComponentModel &component : model.components)
    if (!component.threads.empty())
      systems.push_back(model.findSystem(component.declaredName));
  llvm::erase(systems, nullptr);
  return systems;
}

/// Returns the components that a composite or a spawning parent runs in parallel with a definition, including the
/// definition's own further instances. `own` lists the definition's threads.
static ComponentSet neighborsOf(StringRef definition, ArrayRef<const SystemLeaf *> own, const Model &model) {
  ComponentSet others;
  for (const SystemModel *system : compositionsOf(model)) {
    std::vector<const SystemLeaf *> threads = threadsOf(system);
    SmallPtrSet<const void *, 4> copies;
    for (const SystemLeaf *leaf : threads)
      if (const void *copy = enclosingInstanceOf(*leaf, definition, *system))
        copies.insert(copy);
    // If the definition has several instances, treat the first with the same arguments as the compared one, and the
    // others as its neighbors.
    auto self = find_if(threads, [&](const SystemLeaf *leaf) {
      return own.size() == 1 && leaf->component == own.front()->component &&
             enclosingInstanceOf(*leaf, definition, *system);
    });
    for (const SystemLeaf *leaf : threads)
      if (copies.size() > (enclosingInstanceOf(*leaf, definition, *system) ? 1 : 0) &&
          (self == threads.end() || leaf != *self))
        others.insert(leaf->component);
  }
  return others;
}

/// Returns the components that run in parallel with an FSP process, except the `watched` threads with which it is
/// compared.
static ComponentSet neighborsOfProcess(StringRef process, ArrayRef<const SystemLeaf *> watched, const Model &model) {
  ComponentSet others;
  for (const SystemModel *system : compositionsOf(model)) {
    if (none_of(system->leaves, [&](const SystemLeaf &leaf) { return enclosingInstanceOf(leaf, process, *system); }))
      continue;
    auto countIn = [](ArrayRef<const SystemLeaf *> leaves) {
      StringMap<size_t> copies;
      for (const SystemLeaf *leaf : leaves)
        ++copies[leaf->definition];
      return copies;
    };
    std::vector<const SystemLeaf *> threads = threadsOf(system);
    StringMap<size_t> present = countIn(threads), expected = countIn(watched);
    for (const SystemLeaf *leaf : threads)
      if (present.lookup(leaf->definition) > expected.lookup(leaf->definition))
        others.insert(leaf->component);
  }
  return others;
}

/// Returns how all components other than the compared ones use shared variables. A compared single thread is not a
/// whole system, so any other component may be meant to run in parallel with it.
static SharedUses usesOfOtherComponents(ArrayRef<const ComparedSystem *> sides, ArrayRef<const SystemLeaf *> compared) {
  SharedUses uses;
  for (const ComparedSystem *side : sides)
    for (const ComponentModel &component : side->lowering.theModel().components)
      if (none_of(compared, [&](const SystemLeaf *leaf) { return leaf->definition == component.declaredName; }))
        addSharedUses(component, side->lowering.theModel(), uses);
  return uses;
}

std::vector<const ComponentModel *> componentsInParallelWith(StringRef definition, const SystemModel &alone,
                                                             const Model &model) {
  std::vector<const SystemLeaf *> own = threadsOf(&alone);
  ComponentSet others = neighborsOf(definition, own, model);
  if (own.size() == 1)
    for (const ComponentModel &component : model.components)
      if (component.declaredName != own.front()->definition)
        others.insert(&component);
  return {others.begin(), others.end()};
}

static ComparisonSharedUses collectComparisonUses(const ComparedSystem &left, const ComparedSystem &right) {
  const ComparedSystem *sides[] = {&left, &right};
  ComparisonSharedUses around;
  auto &[threads, own, beside, elsewhere] = around;
  bool isRestricted = false;
  for (size_t i : {0, 1}) {
    const Model &model = sides[i]->lowering.theModel();
    const SystemModel *system = model.findSystem(sides[i]->name);
    threads[i] = threadsOf(system);
    own[i] = sharedUsesOf(componentsOf(threads[i]), model);
    isRestricted |= system && !system->restrictions.empty();
  }
  if (own[0].empty() && own[1].empty() && !isRestricted)
    return around;
  // An FSP process that is composed with the threads of the other compared system only observes them. So those threads
  // do not count as its environment.
  for (size_t i : {0, 1}) {
    const Model &model = sides[i]->lowering.theModel();
    beside[i] = sharedUsesOf(threads[i].empty() ? neighborsOfProcess(sides[i]->name, threads[1 - i], model)
                                                : neighborsOf(sides[i]->name, threads[i], model),
                             model);
  }
  if (around.areBothSingleThreaded())
    elsewhere = usesOfOtherComponents(sides, {threads[0][0], threads[1][0]});
  return around;
}

/// Returns any of the scalars or arrays (columns) into which the source variable `root` is split, or null if `uses` has
/// none.
static const VariableModel *findColumnOf(StringRef root, const SharedUses &uses) {
  for (const SharedUse &use : make_second_range(uses))
    if (use.variable && use.variable->sourcePath.variableName == root)
      return use.variable;
  return nullptr;
}

static std::vector<OpenVariable> openVariablesOf(const ComparisonSharedUses &around, bool isSymmetric = false) {
  const auto &[threads, own, beside, elsewhere] = around;
  bool areSingle = around.areBothSingleThreaded();
  SharedUses all = own[0];
  all.insert(own[1].begin(), own[1].end());

  std::vector<OpenVariable> open;
  for (const auto &[name, use] : all) {
    bool hasOthers = false, isChanged = false;
    for (const SharedUses *others : {&beside[0], &beside[1], &elsewhere})
      if (auto found = others->find(name); found != others->end()) {
        hasOthers = true;
        isChanged |= found->second.isWritten;
      }
    bool isCommon = use.variable && findColumnOf(use.variable->sourcePath.variableName, own[0]) &&
                    findColumnOf(use.variable->sourcePath.variableName, own[1]);
    // As with actions, compare a variable only if it is relevant to both compared systems.
    bool concernsLeft = own[0].contains(name) || beside[0].contains(name);
    bool concernsRight = own[1].contains(name) || beside[1].contains(name);
    bool concernsBoth =
        (concernsLeft || !threads[0].empty()) && (concernsRight || (isSymmetric && !threads[1].empty()));
    if (hasOthers && (concernsBoth || areSingle || isChanged))
      open.push_back({use.variable, concernsBoth || areSingle, isChanged});
    else if (!hasOthers && areSingle && isCommon)
      open.push_back({use.variable, true, true});
  }
  return open;
}

/// Whether two types differ at most in their own names, so that equal scalars mean equal values.
static bool haveSameValues(DataType a, DataType b) {
  if (a == b)
    return true;
  if (a.kind() != b.kind() || a.is(DataType::Kind::Queue) || a.memberNames() != b.memberNames() || a.size() != b.size())
    return false;
  if (a.isScalar())
    return a.low() == b.low() && a.high() == b.high() && a.enumeratorNumbers() == b.enumeratorNumbers();
  if (a.isSet())
    return haveSameValues(a.element(), b.element());
  return (!a.isArray() || haveSameValues(a.index(), b.index())) &&
         std::ranges::equal(a.parts(), b.parts(), haveSameValues) &&
         std::ranges::equal(a.alternatives(), b.alternatives(), haveSameValues);
}

/// Describes a shared variable that other components can access and that two files declare with different types, or
/// returns an empty string. The comparison sees only the variable's scalars, which would have different meanings.
static std::string whyTypesDiffer(const ComparisonSharedUses &around) {
  const SharedUses *others[] = {&around.usesByNeighbors[0], &around.usesByNeighbors[1], &around.usesByAllOthers};
  for (size_t i : {0, 1})
    for (const SharedUse &use : make_second_range(around.usesBySide[i])) {
      if (!use.variable)
        continue;
      const ColumnPath &own = use.variable->sourcePath;
      auto hasIt = [&](const SharedUses *uses) { return findColumnOf(own.variableName, *uses) != nullptr; };
      auto differs = [&](const SharedUses *uses) {
        const VariableModel *theirs = findColumnOf(own.variableName, *uses);
        return theirs && !haveSameValues(own.variableType, theirs->sourcePath.variableType);
      };
      if ((around.areBothSingleThreaded() || any_of(others, hasIt)) &&
          (differs(&around.usesBySide[1 - i]) || any_of(others, differs)))
        return "other components may use '" + own.variableName +
               "', but it has another type in each file; give it one type";
    }
  return {};
}

/// Describes a `bound` that reads a variable which only other components change, so that the compared system treats the
/// variable as a constant. Returns an empty string if there is none.
static std::string whyBoundsReadForeignData(const ComparedSystem &left, const ComparedSystem &right,
                                            const ComparisonSharedUses &around) {
  std::vector<const VariableModel *> changed;
  for (const SharedUses *others : {&around.usesByNeighbors[0], &around.usesByNeighbors[1], &around.usesByAllOthers})
    for (const SharedUse &use : make_second_range(*others))
      if (use.isWritten && use.variable)
        changed.push_back(use.variable);
  for (const ComparedSystem *side : {&left, &right}) {
    const Model &model = side->lowering.theModel();
    if (const SystemModel *system = model.findSystem(side->name))
      if (std::string why = whyConditionsReadForeignData(*system, "", changed, model); !why.empty())
        return why;
  }
  return {};
}

/// Describes a channel that both compared systems use, but whose messages are not compared, because it is treated as
/// shared without being declared `shared`. Returns an empty string if there is none.
static std::string whyMessagesAreNotCompared(const Model &model, const ComparisonSharedUses &around,
                                             ArrayRef<OpenVariable> open) {
  auto isSeen = [&](StringRef name) {
    return any_of(
        open, [&](const OpenVariable &one) { return one.isCompared && one.model->sourcePath.variableName == name; });
  };
  for (const ast::Definition *definition : model.source.queues)
    if (const auto *channel = cast<ast::ChannelDefinition>(definition); !channel->isShared)
      for (const ast::LabelElement *label : channel->names)
        if (StringRef name = label->parts.front().name;
            findColumnOf(name, around.usesBySide[0]) && findColumnOf(name, around.usesBySide[1]) && !isSeen(name))
          return ("the messages on '" + name +
                  "' are not compared, because its use makes it a shared channel; write `shared channel` if that is "
                  "meant")
              .str();
  return {};
}

//===----------------------------------------------------------------------===//
// The steps of the environment
//===----------------------------------------------------------------------===//

static constexpr size_t MaxEnvironmentSteps = 4096;

/// Returns all valuations of these variables, or nullopt if there are more than `most`.
static std::optional<std::vector<EnvironmentStep::Values>> valuationsOf(ArrayRef<const OpenVariable *> variables,
                                                                        size_t most) {
  TermContext terms;
  std::vector<StepInput> fields;
  for (const OpenVariable *open : variables) {
    ProgramVariable variable = open->asProgramVariable();
    fields.push_back({terms.variable(FirstInput + static_cast<VariableId>(fields.size()), variable.sort), variable.low,
                      variable.high});
  }
  if (countValues(fields) > most)
    return std::nullopt;
  std::vector<EnvironmentStep::Values> all;
  forEachValue(fields, [&](ArrayRef<DataValue> values) {
    EnvironmentStep::Values &valuation = all.emplace_back();
    for (auto [variable, value] : zip(variables, values))
      valuation.emplace_back(variable, value);
  });
  return all;
}

static bool isLeastValue(DataType type, ArrayRef<Rational> scalars) {
  return equal(type.valueNearestZero(), scalars.take_front(type.scalarCount()));
}

/// Whether the leading scalars encode a value of the type canonically: unused slots have their least value, and the
/// elements of a sorted set ascend.
static bool isCanonicalValue(DataType type, ArrayRef<Rational> scalars) {
  if (type.isFlat() || type.isSet())
    return true;
  auto variant = [&] { return static_cast<uint32_t>(int64_t(scalars.front().numerator)); };
  auto slotAt = [&](uint32_t slot) { return scalars.slice(type.offsetOfSlot(slot), type.slot(slot).scalarCount()); };
  for (uint32_t slot = 0; slot < type.slotCount(); ++slot) {
    if (!type.variantUsesSlot(variant(), slot) && !isLeastValue(type.slot(slot), slotAt(slot)))
      return false;
    if (type.isSortedSet() && slot > 0 && type.variantUsesSlot(variant(), slot) &&
        !std::ranges::lexicographical_compare(slotAt(slot - 1), slotAt(slot), std::less(), &Rational::numerator,
                                              &Rational::numerator))
      return false;
  }
  for (uint32_t field = 1; type.is(DataType::Kind::Queue) && field < type.partCount(); ++field)
    for (uint32_t place = variant(); place < type.size(); ++place)
      if (DataType row = type.part(field);
          !isLeastValue(row.element(), scalars.drop_front(type.offsetOf(field) + row.offsetOf(place))))
        return false;
  for (uint32_t part = 0; part < type.partCount(); ++part)
    if (!isCanonicalValue(type.part(part), scalars.drop_front(type.offsetOf(part))))
      return false;
  return true;
}

/// Whether each structured variable has a canonical value, the only kind that code can store. Skips a variable unless
/// `values` has all of its parts (columns).
static bool areCanonicalValues(const EnvironmentStep::Values &values) {
  StringMap<std::vector<const EnvironmentStep::Values::value_type *>> byVariable;
  for (const auto &entry : values)
    byVariable[entry.first->model->sourcePath.variableName].push_back(&entry);
  return all_of(byVariable, [](const auto &variable) {
    DataType type = variable.getValue().front()->first->model->sourcePath.variableType;
    if (type.isFlat() || variable.getValue().size() != type.columns().size())
      return true;
    std::vector<std::vector<uint32_t>> positions = scalarsByColumn(type);
    std::vector<Rational> scalars(type.scalarCount());
    for (const auto *entry : variable.getValue())
      for (auto [position, element] :
           zip_equal(positions[entry->first->model->sourcePath.columnIndex], entry->second.elements))
        scalars[position] = element;
    return isCanonicalValue(type, scalars);
  });
}

static EnvironmentStep::Values valuesAfter(const EnvironmentStep &step) {
  EnvironmentStep::Values values = step.requiredValues;
  for (auto &[variable, value] : values)
    if (auto stored = std::ranges::find(step.storedValues, variable, &EnvironmentStep::Values::value_type::first);
        stored != step.storedValues.end())
      value = stored->second;
  return values;
}

/// Adds the environment steps that write one variable whose value is not compared. `columns` are the variable's parts.
/// If it has too many values, each step writes one part, which overapproximates the values. Returns false if there are
/// still too many steps.
static bool addUncomparedStores(ArrayRef<const OpenVariable *> columns, size_t most,
                                std::vector<EnvironmentStep> &steps) {
  DataType type = columns.front()->model->sourcePath.variableType;
  bool changesWhole = columns.size() == 1 || type.mayHaveUnusedSlots() || type.is(DataType::Kind::Queue);
  auto values = changesWhole ? valuationsOf(columns, most - steps.size()) : std::nullopt;
  if (!values)
    return columns.size() > 1 &&
           all_of(columns, [&](const OpenVariable *column) { return addUncomparedStores(column, most, steps); });
  for (const EnvironmentStep::Values &after : make_filter_range(*values, areCanonicalValues))
    steps.push_back({{}, after});
  return true;
}

/// Returns all steps of the environment, or nullopt if there are too many. An `atomic` block can read and write all
/// variables at once, so a step relates whole valuations.
static std::optional<std::vector<EnvironmentStep>> allEnvironmentSteps(ArrayRef<OpenVariable> open) {
  std::vector<const OpenVariable *> seen, changed;
  std::map<std::string, std::vector<const OpenVariable *>> unseen;
  for (const OpenVariable &variable : open) {
    (variable.isCompared ? seen : unseen[variable.model->sourcePath.variableName]).push_back(&variable);
    if (variable.isCompared && variable.isWrittenByOthers)
      changed.push_back(&variable);
  }
  std::vector<EnvironmentStep> steps;
  for (const std::vector<const OpenVariable *> &columns : make_second_range(unseen))
    if (!addUncomparedStores(columns, MaxEnvironmentSteps, steps))
      return std::nullopt;
  if (seen.empty())
    return steps;
  auto befores = valuationsOf(seen, MaxEnvironmentSteps);
  auto afters = befores ? valuationsOf(changed, MaxEnvironmentSteps / befores->size()) : std::nullopt;
  if (!afters)
    return std::nullopt;
  for (const EnvironmentStep::Values &before : make_filter_range(*befores, areCanonicalValues))
    for (EnvironmentStep::Values after : *afters) {
      erase_if(after, [&](const auto &stored) { return is_contained(before, stored); });
      if (EnvironmentStep step{before, std::move(after)}; areCanonicalValues(valuesAfter(step)))
        steps.push_back(std::move(step));
    }
  return steps;
}

/// Describes a step of the environment, as in `others see n = 1 and set n = 2`.
static std::string describeEnvironmentStep(const EnvironmentStep &step) {
  auto describe = [](const EnvironmentStep::Values &values) {
    return join(map_range(values,
                          [](const auto &entry) {
                            const VariableModel &variable = *entry.first->model;
                            return variable.name + " = " + printValue(entry.second, variable.sourceType);
                          }),
                ", ");
  };
  if (step.requiredValues.empty())
    return "others set " + describe(step.storedValues);
  return "others see " + describe(step.requiredValues) +
         (step.storedValues.empty() ? "" : " and set " + describe(step.storedValues));
}

/// Returns the ID of a shared variable in a system. If the system does not use the variable, adds it, together with a
/// passive component (its *provider*) that holds it.
static Expected<VariableId> findOrAddSharedVariable(const OpenVariable &open, ProgramSystem &system) {
  ProgramVariable variable = open.asProgramVariable();
  for (auto [id, known] : enumerate(system.variables)) {
    if (!system.components[known.component].isShared || known.name != variable.name)
      continue;
    if (known.sort != variable.sort || known.low != variable.low || known.high != variable.high)
      return problem("'" + variable.name + "' has another type in each");
    return static_cast<VariableId>(id);
  }
  if (const std::optional<std::vector<Rational>> &initial = open.model->initial) {
    DataValue value{variable.sort, *initial};
    if (variable.sort.kind == SortKind::Array)
      value.elements.edit().resize(variable.sort.length, initial->front());
    variable.initial = constantOf(*system.terms, value);
  }
  variable.component = static_cast<uint32_t>(system.components.size());
  Program &provider = system.components.emplace_back();
  provider.name = "shared " + variable.name;
  provider.isShared = true;
  provider.locations.emplace_back().idle = true;
  system.variables.push_back(std::move(variable));
  return static_cast<VariableId>(system.variables.size() - 1);
}

/// Adds each step of the environment as an action of the passive components that hold the step's variables.
static Error addEnvironmentSteps(ProgramSystem &system, ArrayRef<OpenVariable> open, ArrayRef<EnvironmentStep> steps) {
  TermContext &terms = *system.terms;
  DenseMap<const OpenVariable *, VariableId> ids;
  for (const OpenVariable &variable : open)
    if (Error error = findOrAddSharedVariable(variable, system).moveInto(ids[&variable]))
      return error;
  for (const EnvironmentStep &step : steps) {
    std::map<uint32_t, ProgramAction> parts;
    for (const auto &[variable, value] : step.requiredValues) {
      VariableId id = ids[variable];
      Term &guard = parts[system.variables[id].component].guard;
      Term test = terms.equal(terms.variable(id, value.sort), constantOf(terms, value));
      guard = guard ? terms.andOf({guard, test}) : test;
    }
    for (const auto &[variable, value] : step.storedValues)
      parts[system.variables[ids[variable]].component].stores.push_back(
          {ids[variable], nullptr, constantOf(terms, value)});
    LabelId label = system.labels->intern(PathPart(describeEnvironmentStep(step)));
    for (auto &[number, action] : parts) {
      action.label = label;
      action.isCompound = true;
      system.components[number].transitions.emplace_back().action = std::move(action);
      system.components[number].events.push_back(label);
    }
  }
  for (Program &program : system.components)
    llvm::sort(program.events);
  return Error::success();
}

static Error loweringFailureToError(const LoweringFailure &failure) {
  return problem(failure.isLimit() ? failure.reason : "the model has errors");
}

static Lowered<ProgramSystem> programsOfSide(const ComparedSystem &side, const ChannelNames &channels) {
  Lowering &lowering = side.lowering;
  std::optional<DefinitionRef> definition = lowering.theModel().findDefinition(side.name);
  const SystemModel *data = lowering.theModel().findSystem(side.name);
  Lowered<ProgramSystem> system = notLowered();
  if (data) {
    system = lowerSystem(*data, lowering);
  } else if (Lowered<LtsRef> alone = definition ? lowering.lts(*definition, channels) : lowering.ltsNamed(side.name)) {
    system = ProgramSystem();
    system->terms = std::make_shared<TermContext>();
    system->labels = lowering.theModel().labels;
    system->components.push_back(programOf(**alone, side.name.str()));
  } else {
    system = std::unexpected(alone.error());
  }
  return system;
}

/// Returns the `initially` and `bound` conditions of a compared system that read only variables in `open`. Their terms
/// belong to `programs`, which must come from programsOfSide().
static Lowered<std::vector<OpenRestriction>>
openRestrictionsOf(const ComparedSystem &side, const ProgramSystem &programs, ArrayRef<OpenVariable> open) {
  const SystemModel *system = open.empty() ? nullptr : side.lowering.theModel().findSystem(side.name);
  std::vector<OpenRestriction> all;
  for (const Restriction &restriction : system ? ArrayRef(system->restrictions) : ArrayRef<Restriction>()) {
    Lowered<Term> isFalse =
        lowerContractCondition(*ir::negation(restriction.condition), *system, programs, side.lowering);
    if (isFalse)
      isFalse = expandContractCondition(*isFalse, programs.variables, *programs.terms, side.lowering.theBudget());
    if (!isFalse)
      return std::unexpected(isFalse.error());
    OpenRestriction found{&restriction, *isFalse, variablesOf(*isFalse)};
    for (VariableId id : found.variableIds)
      for (const OpenVariable &variable : open)
        if (const ProgramVariable &own = programs.variables[id];
            programs.components[own.component].isShared && own.name == variable.model->name)
          found.variables.push_back(&variable);
    if (!found.variableIds.empty() && found.variables.size() == found.variableIds.size())
      all.push_back(std::move(found));
  }
  return all;
}

/// Whether `values` assigns all variables of a restriction, and makes the restriction false.
static bool violatesRestriction(const OpenRestriction &restriction, const EnvironmentStep::Values &values) {
  DenseMap<VariableId, const DataValue *> known;
  for (auto [id, variable] : zip_equal(restriction.variableIds, restriction.variables))
    if (auto entry = std::ranges::find(values, variable, &EnvironmentStep::Values::value_type::first);
        entry != values.end())
      known[id] = &entry->second;
  return known.size() == restriction.variableIds.size() &&
         isTrue(evaluate(restriction.negatedCondition, [&](VariableId id) { return *known.at(id); }).scalar());
}

/// Removes the initial states that violate a restriction. The system must already contain the restriction's variables.
static Error restrictInitialStates(ProgramSystem &system, const OpenRestriction &restriction) {
  std::optional<std::vector<EnvironmentStep::Values>> all = valuationsOf(restriction.variables, MaxEnvironmentSteps);
  if (!all)
    return problem("there are too many values to try what those can do");
  TermContext &terms = *system.terms;
  std::vector<Term> starts, excluded;
  for (const OpenVariable *variable : restriction.variables) {
    VariableId id = cantFail(findOrAddSharedVariable(*variable, system));
    const ProgramVariable &declared = system.variables[id];
    starts.push_back(declared.initial ? declared.initial : terms.variable(id, declared.sort));
  }
  for (const EnvironmentStep::Values &values : *all) {
    if (!violatesRestriction(restriction, values))
      continue;
    std::vector<Term> equations;
    for (auto [start, entry] : zip_equal(starts, values))
      equations.push_back(terms.equal(start, constantOf(terms, entry.second)));
    excluded.push_back(terms.andOf(equations));
  }
  if (Term allowed = terms.notOf(terms.orOf(excluded)); allowed->hasVariables()) {
    system.initially = system.initially ? terms.andOf({system.initially, allowed}) : allowed;
    system.initialRows = nullptr;
  }
  return Error::success();
}

static bool hasVariable(const ProgramSystem &system, const OpenVariable *open) {
  return any_of(system.variables, [&](const ProgramVariable &own) {
    return system.components[own.component].isShared && own.name == open->model->name;
  });
}

/// Classifies the restrictions of the other compared system that read a variable which `system` does not use.
/// User-written ones are not applied to `system`, because the other system may read a constant where `system` has a
/// variable.
static OneSidedRestrictions findOneSidedRestrictions(const ProgramSystem &system, ArrayRef<OpenRestriction> ofOther) {
  OneSidedRestrictions lacking;
  auto isUsed = [&](const OpenVariable *open) { return hasVariable(system, open); };
  for (const OpenRestriction &restriction : ofOther) {
    if (all_of(restriction.variables, isUsed))
      continue;
    if (!restriction.source->sourceDefinition)
      lacking.typeRestrictions.push_back(restriction);
    else
      (any_of(restriction.variables, isUsed) ? lacking.withSomeVariablesUnused : lacking.withAllVariablesUnused) =
          restriction.source;
  }
  return lacking;
}

static Error oneSidedRestrictionError(const Restriction &restriction, const ComparedSystem &side) {
  return problem("`" + restriction.sourceDefinition->word() + "` does not apply to '" + side.name +
                 "', which lacks a variable of it; compose each side with the other components");
}

static Expected<Lts> lowerWithEnvironment(ProgramSystem &system, ArrayRef<OpenVariable> open,
                                          ArrayRef<EnvironmentStep> steps, ArrayRef<OpenRestriction> ofTypes,
                                          const DenseSet<LabelId> &spelled, const Budget &budget) {
  if (Error error = addEnvironmentSteps(system, open, steps))
    return error;
  for (const OpenRestriction &restriction : ofTypes)
    if (Error error = restrictInitialStates(system, restriction))
      return error;
  addArgumentsToLabels(system, spelled);
  if (!FiniteStates::canEnumerate(system))
    return problem("some data has too many values to list; give it a range");
  return lowerToLts(system, budget);
}

static Expected<Answer> compareWithEnvironmentSteps(const ComparedSystem &left, const ComparedSystem &right,
                                                    ArrayRef<OpenVariable> open, const Lowered<ComparedSteps> &named,
                                                    function_ref<Expected<Answer>(LtsRef, LtsRef)> compare,
                                                    ComparisonKind kind) {
  if (!named)
    return loweringFailureToError(named.error());
  std::optional<std::vector<EnvironmentStep>> steps = allEnvironmentSteps(open);
  if (!steps)
    return problem("there are too many values to try what those can do");
  const ChannelNames &channels = left.lowering.channelsOf(left.name);
  Lowered<ProgramSystem> ofLeft = programsOfSide(left, channels);
  Lowered<ProgramSystem> ofRight = ofLeft ? programsOfSide(right, channels) : ofLeft;
  if (!ofRight)
    return loweringFailureToError(ofRight.error());
  Lowered<std::vector<OpenRestriction>> onLeft = openRestrictionsOf(left, *ofLeft, open);
  Lowered<std::vector<OpenRestriction>> onRight = onLeft ? openRestrictionsOf(right, *ofRight, open) : onLeft;
  if (!onRight)
    return loweringFailureToError(onRight.error());
  OneSidedRestrictions leftLacks = findOneSidedRestrictions(*ofLeft, *onRight);
  OneSidedRestrictions rightLacks = findOneSidedRestrictions(*ofRight, *onLeft);
  if (leftLacks.withSomeVariablesUnused || rightLacks.withSomeVariablesUnused)
    return leftLacks.withSomeVariablesUnused ? oneSidedRestrictionError(*leftLacks.withSomeVariablesUnused, left)
                                             : oneSidedRestrictionError(*rightLacks.withSomeVariablesUnused, right);
  Expected<Lts> one = lowerWithEnvironment(*ofLeft, open, *steps, leftLacks.typeRestrictions, named->stepsToExtendLeft,
                                           left.lowering.theBudget());
  if (!one)
    return one.takeError();
  Expected<Lts> other = lowerWithEnvironment(*ofRight, open, *steps, rightLacks.typeRestrictions,
                                             named->stepsToExtendRight, right.lowering.theBudget());
  if (!other)
    return other.takeError();
  LtsRef system = std::make_shared<const Lts>(named->withoutArguments(std::move(*one), named->stepsToStripLeft));
  Lts behavior = named->withoutArguments(std::move(*other), named->stepsToStripRight).renamed(right.name.str());
  Lowered<LtsRef> watcher = kind == ComparisonKind::Specification
                                ? asSpecification(named->withValuesInAlphabet(std::move(behavior), system->alphabet()),
                                                  right.name, channels, system->alphabet(), right.lowering)
                                : Lowered<LtsRef>(std::make_shared<const Lts>(std::move(behavior)));
  if (!watcher)
    return problem(watcher.error().reason);
  Expected<Answer> answer = compare(system, *watcher);
  bool isSymmetric = kind == ComparisonKind::Equivalence;
  // The violation may be spurious: a system that lacks the other's restriction lets the environment see impossible
  // values.
  if (answer && answer->verdict == Verdict::Violated &&
      (leftLacks.withAllVariablesUnused || (isSymmetric && rightLacks.withAllVariablesUnused)))
    return leftLacks.withAllVariablesUnused ? oneSidedRestrictionError(*leftLacks.withAllVariablesUnused, left)
                                            : oneSidedRestrictionError(*rightLacks.withAllVariablesUnused, right);
  return answer;
}

bool areVariablesCompared(const ComparedSystem &left, const ComparedSystem &right, bool isSymmetric) {
  return any_of(openVariablesOf(collectComparisonUses(left, right), isSymmetric),
                std::mem_fn(&OpenVariable::isCompared));
}

bool environmentWritesVariables(const ComparedSystem &left, const ComparedSystem &right) {
  return any_of(openVariablesOf(collectComparisonUses(left, right)), std::mem_fn(&OpenVariable::isWrittenByOthers));
}

static void markUnknown(Answer &result, std::string reason) {
  result.verdict = Verdict::Unknown;
  result.certified.reset();
  result.counterexample.reset();
  result.counterexampleTree.reset();
  result.hasStatistics = false;
  result.reason = std::move(reason);
}

void compareInEnvironment(Answer &result, const ComparedSystem &left, const ComparedSystem &right,
                          function_ref<Expected<Answer>(LtsRef, LtsRef)> compare, ComparisonKind kind) {
  if (result.verdict == Verdict::Unknown)
    return;
  Lowered<ComparedSteps> named = comparedSteps(left, right, kind);
  auto compareAgain = [&](ArrayRef<OpenVariable> open, const std::string &whyInexact) {
    Error error = compareWithEnvironmentSteps(left, right, open, named, compare, kind).moveInto(result);
    if (!error)
      return true;
    markUnknown(result, whyInexact + ", but " + toString(std::move(error)));
    return false;
  };
  // Adding arguments to labels usually only tells more steps apart. But it can also make a step match an action or
  // message of the other system, which can turn Violated into Holds.
  bool mayMatchMore = named && (named->stepsToExtendLeft != named->stepsToExtendRight ||
                                !named->stepsToStripLeft.empty() || !named->stepsToStripRight.empty());
  const std::string valuesCount = "the values of steps and messages count";
  if (result.verdict == Verdict::Holds ? !named || !named->empty() : mayMatchMore)
    compareAgain({}, valuesCount);
  if (result.verdict != Verdict::Holds)
    return;
  if (!named->whyInexact.empty())
    return markUnknown(result, valuesCount + ", but " + named->whyInexact);
  ComparisonSharedUses around = collectComparisonUses(left, right);
  std::vector<OpenVariable> open = openVariablesOf(around, kind == ComparisonKind::Equivalence);
  for (const std::string &why : {whyTypesDiffer(around), whyBoundsReadForeignData(left, right, around)})
    if (!why.empty())
      return markUnknown(result, why);
  std::string names = join(map_range(open, [](const OpenVariable &variable) { return variable.model->name; }), ", ");
  if (!open.empty() && compareAgain(open, "it holds as long as no other component uses " + names))
    result.reason += (result.reason.empty() ? "also" : ",") + (" where other components use " + names);
  if (result.verdict == Verdict::Holds)
    if (std::string why = whyMessagesAreNotCompared(left.lowering.theModel(), around, open); !why.empty())
      markUnknown(result, std::move(why));
}

} // namespace tenon
