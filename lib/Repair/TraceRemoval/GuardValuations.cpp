//===- GuardValuations.cpp - The values that a guard would see in a step --===//

#include "GuardValuations.h"

#include "tenon/Core/Program/MessageColumns.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Front/Sema/Effects.h"
#include "tenon/IR/Code/Unit.h"
#include "tenon/IR/Code/Walk.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

static bool canFailAssertion(const ProgramAction &action) {
  return any_of(action.failureCauses.causes,
                [](const FailureCauses::Cause &cause) { return cause.kind == FailureCauses::Kind::Assertion; });
}

/// Returns true if `code` calls a function that takes separate steps. Those steps get their own guards inside the
/// function.
static bool callsOtherSites(StringRef code, const ir::Unit &unit) {
  bool isFound = false;
  auto visit = [&](const ir::Expr &e) {
    const char *start = e.range.Start.getPointer();
    isFound |= e.function && e.function->hasOwnSteps() && !e.function->isLibrary && start >= code.begin() &&
               start < code.end();
  };
  walk(unit, {.expression = visit, .entersCalls = true});
  return isFound;
}

GuardValuations::GuardValuations(LoadedModel &loaded, const RepairTarget &target, const SystemModel &source,
                                 FiniteStates &states)
    : system(target.system), source(source), states(states), meanings(loaded.frontend().files()) {
  for (size_t position = 0; const GuardSite &site : guardSitesOf(loaded.frontend().files().back(), target.definition))
    addSite({site, position++}, target.definition);
}

void GuardValuations::addSite(Site site, StringRef repaired) {
  auto linksThreads = [&](VariableId id) { return system.variables[declaredVariable(id)].linksThreads; };
  for (auto [component, program] : enumerate(system.components))
    for (auto [position, step] : enumerate(program.transitions)) {
      if (const char *start = step.range.Start.getPointer(); start < site.code.begin() || start >= site.code.end())
        continue;
      // Skip the steps that release the lock, which have the same source range as the one that acquires it.
      if (site.form == GuardSite::Form::Lock && !step.action.guard &&
          lastWordOf(system.labels->path(step.action.label)) != MutexLock)
        continue;
      // Drop the site if another component uses it, or if it spawns or joins. A guard on a spawn or join would only
      // stop threads from running, or stop their results from being checked.
      if (source.leaves[component].component->declaredName != repaired ||
          (site.isCall && any_of(sharedVariablesOf(step.action, system.variables), linksThreads)))
        return;
      site.moves.emplace_back(component, position);
    }
  DenseSet<std::pair<uint32_t, Location>> starts;
  for (GuardedMove move : site.moves)
    starts.insert({move.first, transitionAt(system, move).from});
  site.hasSeveralSteps = !site.isOneStep && any_of(site.moves, [&](GuardedMove move) {
    const ProgramTransition &step = transitionAt(system, move);
    return step.from != step.to && starts.contains({move.first, step.to});
  });
  if (site.moves.empty())
    return;
  site.hasSeveralSteps |=
      !site.isOneStep && callsOtherSites(site.code, *source.leaves[site.moves.front().first].component->checked);
  for (GuardedMove move : site.moves)
    operandsByMove[move] = {static_cast<uint32_t>(sites.size()), sourcesOf(site, move)};
  auto sourceIn = [&](GuardedMove move, const GuardOperand &operand) {
    return std::ranges::find(operandsByMove[move].sources, operand, &OperandSource::operand);
  };
  for (const OperandSource &first : operandsByMove[site.moves.front()].sources)
    if (all_of(site.moves,
               [&](GuardedMove move) { return sourceIn(move, first.operand) != operandsByMove[move].sources.end(); }))
      site.operands.push_back(first.operand);
  for (GuardedMove move : site.moves) {
    std::vector<OperandSource> common;
    common.reserve(site.operands.size());
    for (const GuardOperand &operand : site.operands)
      common.push_back(*sourceIn(move, operand));
    operandsByMove[move].sources = std::move(common);
  }
  sites.push_back(std::move(site));
}

/// Returns the value that a constant or parameter of `definition` has in one instance.
static std::optional<int64_t> constantValueInInstance(StringRef name, const ComponentModel &copy,
                                                      const ast::Definition &definition) {
  const auto *written = dyn_cast<ast::ComponentDefinition>(&definition);
  if (!written)
    return std::nullopt;
  for (const auto &[known, value] : copy.constants)
    if (known == name && value->constant && value->type.valueType() == DataType() &&
        SmallDomain{INT32_MIN, INT32_MAX}.contains(value->constantInteger()))
      return static_cast<int64_t>(value->constantInteger());
  for (auto [parameter, argument] : zip(written->parameters, copy.arguments))
    if (parameter.name.name == name && !parameter.variable && argument.isNumber())
      return argument.number();
  return std::nullopt;
}

/// Returns a constant parameter as an operand. Its type is the range of its values over all instances, so that it can
/// serve as an array index.
std::optional<GuardValuations::OperandSource> GuardValuations::parameterSourceOf(StringRef name, const Site &site,
                                                                                 GuardedMove move) const {
  auto numberIn = [&](GuardedMove some) {
    return constantValueInInstance(name, *source.leaves[some.first].component, *site.definition);
  };
  std::optional<int64_t> own = numberIn(move);
  if (!own)
    return std::nullopt;
  int64_t low = *own, high = *own;
  for (GuardedMove other : site.moves) {
    low = std::min(low, numberIn(other).value_or(low));
    high = std::max(high, numberIn(other).value_or(high));
  }
  return OperandSource{
      {name.str(), DataType::range(DynamicAPInt(low), DynamicAPInt(high))}, OperandSource::Kind::Constant, *own};
}

/// Returns how many values an index of this type occupies in a fairness obligation (FairnessDuty).
static size_t widthInFairnessObligation(DataType type) {
  return typesOfMessageValues(type, /*inColumns=*/true).size();
}

std::optional<GuardValuations::OperandSource> GuardValuations::indexSourceOf(StringRef name, GuardedMove move) const {
  const std::vector<FairnessDuty> &duties = transitionAt(system, move).action.fairnessDuties;
  std::optional<OperandSource> found;
  auto visit = [&](const ir::Stmt &s) {
    if (!s.isFairnessMark() || s.range.Start != duties.back().statementLocation)
      return;
    for (int64_t offset = 0; const ir::ExprRef &index : s.operands) {
      if (const ir::Variable *variable = rootVariableOf(*index);
          variable && variable->name == name &&
          widthInFairnessObligation(variable->type) == widthInFairnessObligation(index->type))
        found = OperandSource{{name.str(), variable->type}, OperandSource::Kind::Index, offset};
      offset += static_cast<int64_t>(widthInFairnessObligation(index->type));
    }
  };
  if (!duties.empty())
    walk(*source.leaves[move.first].component->checked, {.statement = visit, .entersCalls = true});
  return found;
}

std::optional<GuardValuations::OperandSource> GuardValuations::sourceOf(const Symbol &symbol, const Site &site,
                                                                        GuardedMove move) const {
  const ProgramTransition &step = transitionAt(system, move);
  std::string name = symbol.name.str();
  if (int64_t offset = 0; site.operation && step.action.message)
    for (auto [formal, type] : zip(site.operation->formals, step.action.message->parameters)) {
      if (formal.name.name == name)
        return OperandSource{{name, type}, OperandSource::Kind::Argument, offset};
      offset += type.scalarCount();
    }
  if (std::optional<OperandSource> index =
          site.form == GuardSite::Form::Receive && symbol.as<ast::Formal>() ? std::nullopt : indexSourceOf(name, move))
    return index;
  Place place = initialPlace(system);
  place[move.first] = site.form == GuardSite::Form::Receive && step.to != ErrorLocation ? step.to : step.from;
  for (const DeclaredVariable &variable : declaredVariables.all())
    if (const ProgramVariable &first = system.variables[variable.columns.front()];
        first.range.Start == symbol.definition.Start && (first.isShared || first.component == move.first) &&
        !first.linksThreads && all_of(variable.columns, [&](VariableId id) { return states.isLive(place, id); }))
      return OperandSource{{name, variable.type}, OperandSource::Kind::Variable, 0, &variable};
  return parameterSourceOf(name, site, move);
}

/// Returns the operands that a guard of this move can read. Those that the step itself uses come first, and otherwise
/// inner scopes precede outer ones.
std::vector<GuardValuations::OperandSource> GuardValuations::sourcesOf(const Site &site, GuardedMove move) const {
  std::vector<OperandSource> sources;
  std::vector<const Symbol *> symbols =
      meanings.variablesAt(SMLoc::getFromPointer(site.guardedText.begin()), *site.definition);
  for (const Symbol *symbol : reverse(symbols))
    if (std::optional<OperandSource> found = sourceOf(*symbol, site, move);
        found && !(symbol->type && symbol->type->name.name == ast::CondWord))
      sources.push_back(*found);
  for (const DeclaredVariable &variable : declaredVariables.all())
    if (system.variables[variable.columns.front()].channelQueuesType &&
        std::ranges::count(symbols, variable.name, &Symbol::name) == 0)
      sources.push_back({{variable.name, variable.type}, OperandSource::Kind::Variable, 0, &variable});
  std::vector<VariableId> used = transitionAt(system, move).action.variablesRead();
  append_range(used, transitionAt(system, move).action.variablesWritten());
  std::stable_partition(sources.begin(), sources.end(), [&](const OperandSource &one) {
    return !one.variable || any_of(one.variable->columns, [&](VariableId id) { return is_contained(used, id); });
  });
  return sources;
}

/// Returns the values of the `choose` indices and parameters at a move, as terms over the step's inputs. They come from
/// the move's last fairness obligation. Returns none if the move has nondeterministic choices, and the step failed
/// before reaching it.
static ArrayRef<Term> indexTermsIn(const SystemStep &step, GuardedMove move, const ProgramSystem &system) {
  for (size_t duties = 0; GuardedMove mover : step.movers) {
    duties += transitionAt(system, mover).action.fairnessDuties.size();
    if (mover == move)
      return step.duties[duties - 1].values;
  }
  const ProgramAction &own = transitionAt(system, move).action;
  return own.choices.empty() ? ArrayRef(own.fairnessDuties.back().values) : ArrayRef<Term>();
}

std::optional<uint32_t> GuardValuations::valuationOf(const FiniteStates::Successor &step, GuardedMove move,
                                                     ValueRow row) {
  auto found = operandsByMove.find(move);
  if (found == operandsByMove.end())
    return std::nullopt;
  const MoveOperands &reader = found->second;
  const ProgramTransition &own = transitionAt(system, move);
  bool looksBack = sites[reader.site].form == GuardSite::Form::Receive;
  Place place = states.place(step.state);
  bool failsOwnTest = place[move.first] == ErrorLocation && (canFailAssertion(own.action) || own.to == ErrorLocation);
  bool hasNoResult = is_contained(ArrayRef<Location>(place).take_front(system.components.size()), ErrorLocation);
  if (failsOwnTest || (looksBack && hasNoResult))
    return std::nullopt;
  std::vector<int64_t> after = looksBack ? states.row(step.state) : std::vector<int64_t>();
  GuardValuation values;
  for (const OperandSource &from : reader.sources) {
    DataType type = from.operand.type;
    values.resize(values.size() + type.scalarCount(), from.offsetOrValue);
    MutableArrayRef<int64_t> scalars = MutableArrayRef(values).take_back(type.scalarCount());
    if (from.kind == OperandSource::Kind::Variable) {
      for (auto [id, positions] : zip(from.variable->columns, from.variable->scalarPositions))
        for (auto [element, position] : enumerate(positions))
          scalars[position] = (looksBack ? ValueRow(after) : row)[layout.offset(id) + element];
    } else if (from.kind != OperandSource::Kind::Constant) {
      ArrayRef<Term> terms =
          from.kind == OperandSource::Kind::Argument ? step.message : indexTermsIn(step.step, move, system);
      size_t width = from.kind == OperandSource::Kind::Argument ? scalars.size() : widthInFairnessObligation(type);
      if (terms.size() < from.offsetOrValue + width)
        return std::nullopt;
      for (auto [scalar, term] :
           zip(scalars, flattenMessage(terms.slice(from.offsetOrValue, width), type, *system.terms))) {
        Rational value = states.evaluator().evaluateScalar(term, row);
        if (!SmallDomain{INT64_MIN, INT64_MAX}.contains(value))
          return std::nullopt;
        scalar = static_cast<int64_t>(value.numerator);
      }
    }
  }
  auto [entry, isNew] = valuationIndexByKey.try_emplace({reader.site, values}, valuations.size());
  if (isNew)
    valuations.push_back({reader.site, std::move(values)});
  return entry->second;
}

} // namespace tenon
