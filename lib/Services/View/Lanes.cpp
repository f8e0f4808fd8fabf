//===- Lanes.cpp - The page's data about a component ----------------------===//

#include "Lanes.h"

#include "SourceLines.h"

#include "tenon/Check/Runs/Stepping.h"
#include "tenon/Core/Program/Printer.h"
#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Types/Primitives.h"
#include "tenon/Lower/Components/ShownNames.h"
#include "tenon/Lower/Lower.h"
#include "tenon/Support/LabelMaps.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"

#include <set>

using namespace llvm;

namespace tenon {

/// Returns true if a shared variable is hidden from the user: it starts or joins threads, or mirrors a buffer that has
/// its own lane.
static bool isInternal(const ProgramVariable &variable) {
  return variable.linksThreads ||
         (variable.isScratch && variable.written && variable.written->type.innermost().is(DataType::Kind::Queue));
}

std::string titleOfProgram(const ProgramSystem &system, size_t number) {
  const Program &program = programAt(system, number);
  if (!program.isShared)
    return program.shownName.empty() ? program.name : program.shownName;
  // A shared memory is named after its first variable. If lowering added that one, use the first user-visible variable
  // instead.
  bool isFirst = true;
  for (const ProgramVariable &variable : system.variables) {
    if (variable.component != number)
      continue;
    if (!isInternal(variable))
      return isFirst && !variable.isScratch ? program.name : declaredName(variable);
    isFirst = false;
  }
  return "bookkeeping";
}

/// Adds the lane's `declarations` as the source has them, and its `roots`, which map each lowered variable to its
/// declared name.
static void addDeclarations(const ProgramSystem &system, size_t number, json::Object &lane) {
  if (programAt(system, number).isBuffer)
    return;
  std::vector<std::string> declarations;
  json::Object roots;
  for (const ProgramVariable &variable : system.variables) {
    if (variable.component != number || isInternal(variable))
      continue;
    std::string name = utf8(declaredName(variable));
    roots[utf8(variable.name)] = name;
    const ColumnPath *written = variable.written.get();
    // Skip auxiliary variables, except for the waiters of a condition variable that is declared on its own.
    if (variable.isScratch && !(written && written->isCond && written->root == name))
      continue;
    std::string type = !written           ? printType(variable)
                       : written->isMutex ? "mutex"
                       : written->isCond  ? "cond"
                                          : utf8(written->type.name());
    if (std::string text = join_items("", name, ": ", type); !is_contained(declarations, text))
      declarations.push_back(std::move(text));
  }
  lane["declarations"] = declarations;
  if (programAt(system, number).isShared)
    lane["roots"] = std::move(roots);
}

static void addTitles(const ProgramSystem &system, size_t number, json::Object &lane) {
  constexpr size_t MaxElements = 1024;
  json::Object titles, elements;
  json::Array pieces;
  for (VariableId id = 0; id < system.variables.size(); ++id) {
    const ProgramVariable &variable = system.variables[id];
    if (variable.component != number || variable.isScratch || !variable.written)
      continue;
    DataType type = variable.written->type;
    if (variable.written->isChosen || type.mayHaveUnusedSlots() || holdsPrimitive(type))
      pieces.push_back(utf8(variable.name));
    if (std::string title = shownColumn(system, id); title != variable.name)
      titles[utf8(variable.name)] = utf8(title);
    Valuation valuation = valuationOf(system, id, leastValue(variable));
    size_t count = valuation.value.elements.size();
    if (count > MaxElements || variable.written->isMutex || type.mayHaveUnusedSlots() ||
        type.innermost().is(DataType::Kind::Queue))
      continue;
    // A set is stored as one flag per member, and all flags have the set's name, so drop repeated names.
    std::vector<std::string> names;
    for (size_t element = 0; element < count; ++element)
      if (std::string name = utf8(valuation.shownName(element)); names.empty() || name != names.back())
        names.push_back(std::move(name));
    if (names.size() > 1)
      elements[utf8(variable.name)] = names;
  }
  if (std::string title = titleOfProgram(system, number); title != programAt(system, number).name)
    lane["title"] = utf8(title);
  if (!pieces.empty())
    lane["pieces"] = std::move(pieces);
  if (!titles.empty())
    lane["titles"] = std::move(titles);
  if (!elements.empty())
    lane["elements"] = std::move(elements);
}

static bool isInsidePrimitive(const ProgramVariable &variable) {
  return variable.written && isHiddenMember(*variable.written);
}

static json::Value usesOf(const Program &user, size_t memory, const ProgramSystem &system) {
  std::set<std::string> reads, writes;
  auto note = [&](VariableId id, std::set<std::string> &names) {
    if (system.variables[id].component == memory && !isInternal(system.variables[id]) &&
        !isInsidePrimitive(system.variables[id]))
      names.insert(utf8(system.variables[id].name));
  };
  for (const ProgramTransition &access : user.transitions) {
    for (VariableId id : access.action.variablesRead())
      note(id, reads);
    for (VariableId id : access.action.variablesWritten())
      note(id, writes);
  }
  for (const std::string &name : writes)
    reads.erase(name);
  return json::Object{{"reads", json::Array(reads)}, {"writes", json::Array(writes)}};
}

json::Value laneOf(const ProgramSystem &system, size_t number) {
  const Program &program = programAt(system, number);
  json::Array variables, lengths, partners, uses;
  for (const ProgramVariable &variable : system.variables)
    if (variable.component == number && !variable.isScratch && !isInsidePrimitive(variable)) {
      variables.push_back(utf8(variable.name));
      if (variable.queues)
        lengths.push_back(utf8(variable.name));
    }
  json::Object lane{{"variables", std::move(variables)}, {"prefix", program.isShared ? "" : utf8(program.name + ".")}};
  addTitles(system, number, lane);
  addDeclarations(system, number, lane);
  if (!lengths.empty())
    lane["lengths"] = std::move(lengths);
  if (program.isSpawned)
    lane["spawned"] = true;
  if (program.isShared &&
      all_of(system.variables, [&](const ProgramVariable &one) { return one.component != number || isInternal(one); }))
    lane["links_threads"] = true;
  if (program.isLibrary)
    lane["library"] = true;
  if (program.isBuffer || program.isShared) {
    auto isOwn = [&](LabelId channel) { return binary_search(program.channels, channel); };
    auto isUse = [&](const ProgramTransition &step) { return is_contained(step.memories, number); };
    for (auto [other, partner] : enumerate(system.components))
      if (other != number && (any_of(partner.channels, isOwn) || any_of(partner.transitions, isUse))) {
        partners.push_back(other);
        if (program.isShared)
          uses.push_back(usesOf(partner, number, system));
      }
    if (program.isShared)
      lane["uses"] = std::move(uses);
    lane["role"] = program.isBuffer ? "buffer" : "shared";
    lane["partners"] = std::move(partners);
  }
  return json::Value(std::move(lane));
}

//===----------------------------------------------------------------------===//
// The source
//===----------------------------------------------------------------------===//

namespace {

/// Numbers the statements of a program, identifying each by its start position.
class StatementSpans {
public:
  explicit StatementSpans(const SourceMgr &sources) : sources(sources) {}

  std::optional<size_t> numberOf(SMRange range) {
    unsigned id = range.isValid() ? sources.FindBufferContainingLoc(range.Start) : 0;
    if (id == 0)
      return std::nullopt;
    auto [known, isNew] = numbers.try_emplace(range.Start.getPointer(), all.size());
    if (isNew) {
      StringRef text(range.Start.getPointer(), static_cast<size_t>(range.End.getPointer() - range.Start.getPointer()));
      all.push_back(spanOf(text.take_front(text.find_first_of("\r\n")), sources));
    }
    return known->second;
  }

  json::Array all;

private:
  const SourceMgr &sources;
  DenseMap<const char *, size_t> numbers;
};

} // namespace

json::Value sourceOf(const Program &program, const ComponentModel *component, const SourceMgr &sources) {
  SMRange whole = component && !component->isAutomaton ? component->definitionRange : SMRange();
  unsigned id = whole.isValid() ? sources.FindBufferContainingLoc(whole.Start) : 0;
  if (id == 0)
    return nullptr;
  // A crash or an operation is possible at every location, so it does not indicate where the component is.
  auto isEverywhere = [&](const ProgramTransition &transition) {
    auto isThis = [&](SMRange action) { return action.Start == transition.range.Start; };
    return any_of(component->operations, isThis) || (component->crash && isThis(component->crash->range));
  };
  StatementSpans spans(sources);
  json::Array next, done;
  for (const ProgramTransition &transition : program.transitions)
    done.push_back(spans.numberOf(transition.range));
  for (Location location = 0; location < program.locations.size(); ++location) {
    std::vector<size_t> here;
    for (const ProgramTransition &transition : program.from(location))
      if (std::optional<size_t> span = isEverywhere(transition) ? std::nullopt : spans.numberOf(transition.range);
          span && !is_contained(here, *span))
        here.push_back(*span);
    const ProgramLocation &own = program.locations[location];
    if (std::optional<size_t> span = here.empty() && !own.end ? spans.numberOf(own.range) : std::nullopt)
      here.push_back(*span);
    next.push_back(json::Array(here));
  }
  return json::Object{
      {"definition", json::Array{id, sources.FindLineNumber(whole.Start, id), sources.FindLineNumber(whole.End, id)}},
      {"spans", std::move(spans.all)},
      {"next", std::move(next)},
      {"done", std::move(done)}};
}

//===----------------------------------------------------------------------===//
// Starvation
//===----------------------------------------------------------------------===//

static void markOwners(const ir::Expr &expression, std::vector<bool> &owners) {
  walk(expression, {.expression = [&](const ir::Expr &e) {
         if (e.variable && e.variable->storage == ir::Storage::Observed && e.variable->leaf < owners.size())
           owners[e.variable->leaf] = true;
       }});
}

/// Maps each action to the lanes whose alphabets contain it. A channel's name stands for all its messages.
static DenseMap<LabelId, std::vector<size_t>> lanesOfActions(const Run &run) {
  DenseMap<LabelId, std::vector<size_t>> lanes;
  if (run.programs)
    for (auto [lane, program] : enumerate(run.programs->components))
      for (LabelId rule : concat<const LabelId>(program.events, program.channels))
        lanes[run.programs->labels->plain(run.programs->visible(rule))].push_back(lane);
  else
    for (auto [lane, component] : enumerate(run.network->components))
      for (LabelId rule : component.lts->alphabet().labels())
        lanes[run.network->table->plain(run.network->visible(rule))].push_back(lane);
  return lanes;
}

std::vector<std::vector<std::string>> starvedActionsIn(const Run &run, ArrayRef<std::string> missing, StringRef system,
                                                       Lowering &lowering) {
  const Model &model = lowering.theModel();
  std::vector<std::vector<std::string>> starved(run.programs ? run.programs->components.size()
                                                             : run.network->components.size());
  if (missing.empty())
    return starved;
  DenseMap<LabelId, std::vector<size_t>> lanes = lanesOfActions(run);
  for (const std::string &name : missing) {
    std::vector<bool> isConcerned(starved.size());
    auto markAction = [&](LabelId action) {
      if (run.programs && !lanes.contains(action))
        action = lowering.channelsOf(system).channelOf(action);
      for (size_t lane : lanes.lookup(action))
        isConcerned[lane] = true;
    };
    auto fluent = find_if(model.fluents, [&](const Fluent &one) { return one.name == name; });
    if (fluent == model.fluents.end()) {
      if (LabelId action = LabelTable::Tau; model.labels->lookup(name, action))
        markAction(action);
    } else if (const SystemModel *data = fluent->condition && run.programs ? model.findSystem(system) : nullptr) {
      DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager());
      if (ir::ExprRef condition = bindCondition(*fluent->condition, *data, unheard))
        markOwners(*condition, isConcerned);
    } else {
      for (LabelId label : fluent->starting)
        markAction(label);
    }
    for (size_t lane = 0; lane < starved.size(); ++lane)
      if (isConcerned[lane])
        starved[lane].push_back(name);
  }
  return starved;
}

} // namespace tenon
