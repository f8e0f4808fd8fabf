//===- Commands.cpp - Finite data as guarded commands ---------------------===//

#include "tenon/Core/CompiledSteps/Commands.h"

#include "StepTable.h"
#include "tenon/Core/Program/StepParts.h"

#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Support/Numbers.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

#include <map>

using namespace llvm;

namespace tenon {

bool CommandSystem::canListCommands(const ProgramSystem &system) {
  struct LabelUseCounts {
    double writes = 0, reads = 0, maxInputValues = 1, eventCombinations = 1;
    unsigned componentCount = 0;
  };
  std::map<LabelId, LabelUseCounts> labels;
  for (const Program &program : system.components) {
    std::map<LabelId, double> events;
    for (const ProgramTransition &transition : program.transitions) {
      const ProgramAction &action = transition.action;
      LabelUseCounts &users = labels[action.label];
      if (action.communicates()) {
        ++(action.kind == ActionKind::Read ? users.reads : users.writes);
        users.maxInputValues = std::max(users.maxInputValues, double(countValues(action.inputs)));
      } else if (action.label != LabelTable::Tau) {
        ++events[action.label];
      }
    }
    for (auto [label, count] : events)
      labels[label].eventCombinations *= count;
    for (LabelId label : program.channels)
      ++labels[label].componentCount;
  }
  double count = 0;
  for (const LabelUseCounts &users : make_second_range(labels))
    count += users.eventCombinations * std::max(1.0, users.componentCount > 1
                                                         ? users.writes * users.reads
                                                         : (users.writes + users.reads) * users.maxInputValues);
  return count <= tuning::MaxGuardedCommands && FiniteStates::canEnumerate(system) &&
         none_of(system.components, [](const Program &program) { return program.initial == ErrorLocation; });
}

//===----------------------------------------------------------------------===//
// Commands
//===----------------------------------------------------------------------===//

class CommandSystem::Builder {
public:
  Builder(CommandSystem &target, StepPasses passes, bool stopsAtViolation, WorkCallback spend)
      : out(target), system(target.system), terms(target.terms),
        table(system, planSteps(system, passes), stopsAtViolation), stopsAtViolation(stopsAtViolation),
        keepsRoles(passes.preservesThreadRoles), spend(spend) {}

  void run();

private:
  /// The term of a scalar, or the terms of an array's elements.
  using ScalarTerms = SmallVector<Term, 1>;

  void addCells();
  void addViolationAndEndConditions();
  void addCommandsOfRule(const StepTable::Rule &rule, Place &place, SmallVector<uint32_t, 4> involved);
  void addCommand(const SystemStep &step, ArrayRef<DataValue> inputs);
  void addWrites(VariableId variable, ArrayRef<Term> values, Command &command);
  ScalarTerms translate(Term term, Command &command);
  ScalarTerms translateNode(Term node, ArrayRef<const ScalarTerms *> operands, Command &command);
  ScalarTerms constantsOf(const DataValue &value);
  Term locationTerm(Location location) { return terms.integer(static_cast<int32_t>(location)); }
  Term atLocationCondition(uint32_t component, Location location);
  Term atAnyLocationCondition(uint32_t component, function_ref<bool(Location, const ProgramLocation &)> fits);

  CommandSystem &out;
  const ProgramSystem &system;
  TermContext &terms;
  StepTable table;
  bool stopsAtViolation, keepsRoles;
  WorkCallback spend;
};

CommandSystem::Builder::ScalarTerms CommandSystem::Builder::constantsOf(const DataValue &value) {
  ScalarTerms numbers;
  for (const Rational &number : value.elements)
    numbers.push_back(terms.number(value.sort.kind == SortKind::Array ? value.sort.elementSort() : value.sort, number));
  return numbers;
}

void CommandSystem::Builder::addCells() {
  auto add = [&](uint32_t component, bool isWide, std::vector<Term> initial) {
    spend(200 + 150 * initial.size());
    Term name = terms.variable(out.cells.size(), initial.front()->sort());
    out.cells.push_back({name, component, isWide, std::move(initial)});
  };
  Place start = initialPlace(system);
  out.firstCellOfVariable.resize(system.variables.size());
  for (auto [component, location] : enumerate(start)) {
    out.locationCellOfComponent.push_back(out.cells.size());
    add(component, /*isWide=*/false, {locationTerm(location)});
    for (auto [id, variable] : enumerate(system.variables)) {
      if (variable.component != component)
        continue;
      out.firstCellOfVariable[id] = out.cells.size();
      bool isLive = table.isLive(start, id);
      std::optional<SmallDomain> domain = smallDomainOf(variable);
      for (Term value :
           constantsOf(isLive && variable.initial ? evaluate(variable.initial, {}) : valueNearestZero(variable))) {
        std::vector<Term> initial{value};
        if (isLive && !variable.initial) {

          out.hasTooManyInitialValues |= !domain;
          for (int64_t number = domain ? domain->low : 0; domain && number <= domain->high; ++number)
            if (Term other = terms.number(value->sort(), Rational(Integer(number))); other != value)
              initial.push_back(other);
        }
        add(component, !domain, std::move(initial));
      }
    }
  }
}

Term CommandSystem::Builder::atLocationCondition(uint32_t component, Location location) {
  if (component < system.components.size() && system.components[component].locations.size() == 1)
    return terms.boolean(true);
  return terms.equal(out.cells[out.locationCellOfComponent[component]].variableTerm, locationTerm(location));
}

/// Returns the condition that a component is at a location that satisfies `fits`. ERROR never counts as satisfying it.
/// The term lists the matching locations, or excludes the non-matching ones if they are fewer.
Term CommandSystem::Builder::atAnyLocationCondition(uint32_t component,
                                                    function_ref<bool(Location, const ProgramLocation &)> fits) {
  std::vector<Term> others, fitting;
  for (auto [number, location] : enumerate(programAt(system, component).locations))
    (fits(number, location) ? fitting : others).push_back(atLocationCondition(component, number));
  if (component == system.components.size())
    others.push_back(atLocationCondition(component, ErrorLocation));
  spend(500 * (others.size() + fitting.size()));
  return fitting.size() <= others.size() ? terms.orOf(fitting) : terms.notOf(terms.orOf(others));
}

void CommandSystem::Builder::addViolationAndEndConditions() {
  auto count = static_cast<uint32_t>(system.components.size());
  auto accepts = [](Location, const ProgramLocation &location) { return location.accepting; };
  std::vector<Term> parts{terms.boolean(stopsAtViolation && isViolation(system, initialPlace(system)))};
  if (table.violationNeedsAllLocations) {
    parts = {terms.notOf(atAnyLocationCondition(count, accepts))};
    for (uint32_t component = 0; component < count; ++component)
      parts.push_back(atAnyLocationCondition(component, accepts));
  }
  out.violationCondition = terms.andOf(parts);

  std::vector<RestProfile> profiles;
  profiles.reserve(count);
  for (uint32_t component = 0; component < count; ++component)
    profiles.push_back(restProfileOf(system, component));
  RestRule rule(profiles);
  auto stands = [&](uint32_t component, unsigned standings) {
    return atAnyLocationCondition(component, [&](Location number, const ProgramLocation &location) {
      return rule.statusOf(component, number, location.end, location.idle) & standings;
    });
  };
  parts = {terms.boolean(rule.isSatisfiable())};
  for (uint32_t component = 0; rule.isSatisfiable() && component < count; ++component)
    parts.push_back(stands(component, rule.allowedStatuses(component)));
  for (const RestRule::StatusClause &cover : rule.clauses()) {
    std::vector<Term> members;
    for (auto [component, standing] : cover)
      members.push_back(stands(component, standing));
    parts.push_back(terms.orOf(members));
  }
  out.validEndCondition = terms.andOf(parts);
}

CommandSystem::Builder::ScalarTerms
CommandSystem::Builder::translateNode(Term node, ArrayRef<const ScalarTerms *> operands, Command &command) {
  ScalarTerms result;
  auto isIndex = [&](size_t i) { return terms.equal(operands[1]->front(), terms.integer(static_cast<int64_t>(i))); };
  switch (node->op()) {
  case TermOp::Constant:
    return {terms.number(node->sort(), node->constant())};
  case TermOp::Variable:
    if (VariableId id = node->variable(); id >= FirstInput)
      return constantsOf(command.inputs[id - FirstInput]);
    for (size_t i = 0; i < table.layout.rowLayout.size(node->variable()); ++i)
      result.push_back(out.cells[out.firstCellOfVariable[node->variable()] + i].variableTerm);
    return result;
  case TermOp::Fill:
    return ScalarTerms(node->sort().length, operands[0]->front());
  case TermOp::IfThenElse:
    for (auto [a, b] : zip(*operands[1], *operands[2]))
      result.push_back(terms.ifThenElse(operands[0]->front(), a, b));
    return result;
  case TermOp::Equal:
    for (auto [a, b] : zip(*operands[0], *operands[1]))
      result.push_back(terms.equal(a, b));
    return {terms.andOf(result)};
  case TermOp::Store:
    for (auto [i, element] : enumerate(*operands[0]))
      result.push_back(terms.ifThenElse(isIndex(i), operands[2]->front(), element));
    return result;
  case TermOp::Select: {
    Term selected = terms.number(node->sort(), {});
    for (auto [i, element] : enumerate(*operands[0]))
      selected = terms.ifThenElse(isIndex(i), element, selected);
    if (!isConstant(operands[1]->front()))
      command.indexedReads.emplace_back(selected, operands[1]->front());
    return {selected};
  }
  default:
    for (const ScalarTerms *operand : operands)
      result.push_back(operand->front());
    return {terms.make(node->op(), result, node->sort())};
  }
}

CommandSystem::Builder::ScalarTerms CommandSystem::Builder::translate(Term term, Command &command) {
  std::vector<Term> nodes = subtermsOf(term);
  std::vector<ScalarTerms> results(nodes.size());
  SmallDenseMap<Term, const ScalarTerms *, 16> known;
  for (auto [node, result] : zip(nodes, results)) {
    SmallVector<const ScalarTerms *, 4> operands;
    size_t size = 1;
    for (Term operand : node->operands())
      size += operands.emplace_back(known.lookup(operand))->size();
    if (!spend(150 + 150 * size))
      return constantsOf({term->sort(), std::vector<Rational>(std::max<uint64_t>(term->sort().length, 1))});
    result = translateNode(node, operands, command);
    known[node] = &result;
  }
  return std::move(results.back());
}

void CommandSystem::Builder::addWrites(VariableId variable, ArrayRef<Term> values, Command &command) {
  for (auto [i, value] : enumerate(values))
    if (uint32_t cell = out.firstCellOfVariable[variable] + i; value != out.cells[cell].variableTerm)
      command.writes.emplace_back(cell, value);
}

/// Adds the command for a step with these inputs. The step must belong to the last entry of `out.origins`.
void CommandSystem::Builder::addCommand(const SystemStep &step, ArrayRef<DataValue> inputs) {
  ArrayRef<CommandOrigin::LocationChange> locationChanges = out.origins.back().locationChanges;
  if (!spend(1000 + 500 * locationChanges.size() + 4 * step.target.size()))
    return;
  Command command{.originIndex = static_cast<uint32_t>(out.origins.size() - 1), .inputs = inputs};
  SmallVector<Term, 4> conditions;
  for (const CommandOrigin::LocationChange &hop : locationChanges)
    conditions.push_back(atLocationCondition(hop.component, hop.from));
  conditions.push_back(translate(step.guard, command).front());
  command.guard = terms.andOf(conditions);
  if (command.guard == terms.boolean(false))
    return;
  command.leadsToError = is_contained(ArrayRef(step.target).take_front(system.components.size()), ErrorLocation) ||
                         (stopsAtViolation && !table.violationNeedsAllLocations && isViolation(system, step.target));
  SmallVector<Term, 4> changes;
  for (const SystemStep::Update &update : step.updates) {
    size_t first = command.writes.size();
    if (!command.leadsToError && table.isLive(step.target, update.variable))
      addWrites(update.variable, translate(update.value, command), command);
    if (keepsRoles && isSharedOrReaderVariable(system.variables[update.variable], step, system))
      for (auto [cell, value] : drop_begin(command.writes, first))
        changes.push_back(terms.notEqual(out.cells[cell].variableTerm, value));
  }
  if (keepsRoles)
    command.changesSharedOrReader = terms.orOf(changes);
  for (auto [component, from, to] : locationChanges) {
    if (command.leadsToError || from == to)
      continue;
    command.writes.emplace_back(out.locationCellOfComponent[component], locationTerm(to));
    if (component < system.components.size())
      for (unsigned id : table.plan.locationPlans[component][from].liveVariables.set_bits())
        if (!table.isLive(step.target, id))
          addWrites(id, constantsOf(valueNearestZero(system.variables[id])), command);
  }
  out.commands.push_back(std::move(command));
}

/// Adds a rule's commands for each combination of locations of its components and the monitor. The recursion has
/// already fixed the locations of the components in `involved`.
void CommandSystem::Builder::addCommandsOfRule(const StepTable::Rule &rule, Place &place,
                                               SmallVector<uint32_t, 4> involved) {
  auto branch = [&](uint32_t component, Location location) {
    Location before = std::exchange(place[component], location);
    SmallVector<uint32_t, 4> more = involved;
    more.push_back(component);
    if (spend(100))
      addCommandsOfRule(rule, place, std::move(more));
    place[component] = before;
  };
  auto monitor = static_cast<uint32_t>(system.components.size());
  if (involved.empty())
    return branch(rule.component, rule.transition->from);
  if (involved.size() <= rule.partners.size()) {
    const StepTable::Partner &partner = *rule.partners[involved.size() - 1];
    for (unsigned location : partner.readyLocations.set_bits())
      branch(partner.component, location);
    return;
  }
  if (rule.dependsOnMonitor && !is_contained(involved, monitor)) {
    for (Location location = 0; location < system.monitor->program.locations.size(); ++location)
      branch(monitor, location);
    if (!stopsAtViolation || table.violationNeedsAllLocations)
      branch(monitor, ErrorLocation);
    return;
  }
  spend(4000 + 80 * place.size());
  for (SystemStep &step : stepsLedBy(system, place, rule.component, *rule.transition, rule.reader)) {
    CommandOrigin &origin = out.origins.emplace_back();
    for (uint32_t component : involved)
      origin.locationChanges.push_back({component, place[component], step.target[component]});
    for (uint32_t component : make_first_range(step.movers))
      if (!is_contained(involved, component))
        origin.locationChanges.push_back({component, place[component], step.target[component]});
    spend(2000);
    forEachValue(step.inputs, [&](ArrayRef<DataValue> inputs) { addCommand(step, inputs); });
    step.target.clear();
    origin.step = step;
  }
}

void CommandSystem::Builder::run() {
  addCells();
  addViolationAndEndConditions();
  Place place = initialPlace(system);
  for (const StepTable::Rule &rule : table.rules)
    addCommandsOfRule(rule, place, {});
}

Term CommandSystem::endedOrIdleCondition(uint32_t component) {
  std::vector<Term> places;
  for (auto [location, at] : enumerate(system.components[component].locations))
    if (at.end || at.idle)
      places.push_back(terms.equal(cells[locationCellOfComponent[component]].variableTerm,
                                   terms.integer(static_cast<int64_t>(location))));
  return terms.orOf(places);
}

CommandSystem::CommandSystem(const ProgramSystem &source, StepPasses passes, bool stopsAtViolation, WorkCallback spend)
    : system(source) {
  size_t size = system.variables.size();
  for (const Program &program : system.components)
    size += program.transitions.size();
  if (spend(size * (2000 + 20 * system.components.size() + system.variables.size())))
    Builder(*this, passes, stopsAtViolation, spend).run();
}

//===----------------------------------------------------------------------===//
// Runs
//===----------------------------------------------------------------------===//

std::optional<ProgramRun> CommandSystem::reconstructRun(std::vector<Term> state, ArrayRef<CellWrites> changes,
                                                        bool fails, WorkCallback spend) const {
  auto valueOf = [&](Term term) {
    spend(300);
    return evaluate(term,
                    [&](VariableId cell) {
                      spend(500);
                      return DataValue{state[cell]->sort(), {state[cell]->constant()}};
                    })
        .scalar();
  };
  Place place = initialPlace(system);
  auto isEnabled = [&](const Command &command) {
    spend(20);
    return all_of(origins[command.originIndex].locationChanges,
                  [&](CommandOrigin::LocationChange hop) { return place[hop.component] == hop.from; }) &&
           isTrue(valueOf(command.guard));
  };
  ProgramRun run;
  auto take = [&](const Command &command) {
    const CommandOrigin &origin = origins[command.originIndex];
    for (CommandOrigin::LocationChange hop : origin.locationChanges)
      place[hop.component] = hop.to;
    SystemStep step = origin.step;
    step.target = place;
    run.append(system, step, command.inputs);
  };
  for (auto [variable, first] : zip(system.variables, firstCellOfVariable)) {
    DataValue &value =
        run.initialValues.emplace_back(variable.initial ? evaluate(variable.initial, {}) : valueNearestZero(variable));
    for (size_t i = 0; !variable.initial && i < value.elements.size(); ++i)
      value.elements.edit()[i] = state[first + i]->constant();
  }
  std::vector<std::vector<const Command *>> writers(cells.size());
  for (const Command &command : commands)
    for (uint32_t cell : make_first_range(command.writes))
      writers[cell].push_back(&command);
  std::vector<Term> after = state;
  for (const CellWrites &change : changes) {
    if (!spend(3000 + 200 * cells.size())) // Mostly the cost of replaying and describing the step later.
      return std::nullopt;
    for (auto [cell, value] : change)
      after[cell] = value;
    take(**find_if(writers[change.front().first], [&](const Command *command) {
      size_t changed = 0;
      auto fits = [&](std::pair<uint32_t, Term> write) {
        changed += state[write.first] != after[write.first];
        return valueOf(write.second) == after[write.first]->constant();
      };
      return isEnabled(*command) && all_of(command->writes, fits) && changed == change.size();
    }));
    for (auto [cell, value] : change)
      state[cell] = value;
  }
  if (fails && !isTrue(valueOf(violationCondition)))
    take(*find_if(commands, [&](const Command &command) { return command.leadsToError && isEnabled(command); }));
  run.replay = replayRun(system, run.initialValues, run.moves);
  return run;
}

} // namespace tenon
