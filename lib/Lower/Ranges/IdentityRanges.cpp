//===- IdentityRanges.cpp - Inferring the ranges of thread identities -----===//
//
// The interval analysis runs flow-insensitively on the assignments of all components, and ignores their guards. Each
// field of a message is one more variable, which the senders write and the receivers read.
//
//===----------------------------------------------------------------------===//

#include "IdentityRanges.h"

#include "CounterRanges.h"

#include "tenon/Core/Program/IntervalFixpoint.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Front/Sema/Model.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

namespace {

class AssignmentRangeAnalysis {
public:
  AssignmentRangeAnalysis(ProgramSystem &programs, const SystemModel &model)
      : system(programs), source(model), terms(*programs.terms), variables(programs.variables) {}

  void inferRanges();

private:
  VariableId variableForMessageField(LabelId label, bool isResult, size_t position);
  std::vector<Term> inputsOf(const ProgramAction &action);
  void addAction(const ProgramAction &action);
  void addDeclarations();

  ProgramSystem &system;
  const SystemModel &source;
  TermContext &terms;
  std::vector<ProgramVariable> variables; ///< The system's variables, and then the fields of messages.
  std::map<std::tuple<LabelId, bool, size_t>, VariableId> variableOfMessageField;
  DenseMap<LabelId, unsigned> userCountOfChannel;
  std::vector<IntervalEdge> assignmentEdges;
  DenseSet<VariableId>
      unconstrainedVariables; ///< The variables that can get values which `assignmentEdges` do not describe.
};

} // namespace

static bool holdsIntegers(const Sort &sort) {
  return (sort.kind == SortKind::Array ? sort.element : sort.kind) == SortKind::Int;
}

static bool lacksRange(const ProgramVariable &variable) {
  return holdsIntegers(variable.sort) && !variable.low;
}

VariableId AssignmentRangeAnalysis::variableForMessageField(LabelId label, bool isResult, size_t position) {
  auto [entry, isNew] = variableOfMessageField.try_emplace({label, isResult, position}, variables.size());
  if (isNew)
    variables.emplace_back().sort = Sort::integer();
  return entry->second;
}

/// Returns a term for each input of an action, which is a field of the message if a partner sends integers.
std::vector<Term> AssignmentRangeAnalysis::inputsOf(const ProgramAction &action) {
  std::vector<Term> inputs;
  for (auto [position, input] : enumerate(action.inputs)) {
    Term value = input.name;
    if (action.communicates() && userCountOfChannel[action.label] > 1 && holdsIntegers(value->sort()))
      value = terms.variable(variableForMessageField(action.label, action.kind == ActionKind::Write, position),
                             value->sort());
    inputs.push_back(value);
  }
  return inputs;
}

void AssignmentRangeAnalysis::addAction(const ProgramAction &action) {
  auto sentField = [&](size_t position) {
    return variableForMessageField(action.label, action.kind == ActionKind::Read, position);
  };
  // Treat the values of a step that is split at a synchronization as arbitrary, since a partner may change the
  // variables between its halves.
  for (const ProgramAction &half : action.halves) {
    for (const ProgramAction::Store &store : half.stores)
      unconstrainedVariables.insert(store.variable);
    for (size_t position : seq(half.sentValues.size()))
      unconstrainedVariables.insert(sentField(position));
  }

  // Each assignment gets its own edge, so that it is evaluated again only if the interval of a variable that it reads
  // has grown.
  IntervalEdge edge;
  for (const StepChoice &choice : action.choices)
    edge.assumedBounds.push_back(
        {choice.index, {boundsOf(choice.low, variables).low, boundsOf(choice.high, variables).high}});
  std::vector<Term> inputs = inputsOf(action);
  auto assign = [&](VariableId id, Term value) {
    assignmentEdges.emplace_back(edge).updates.push_back({id, withInputs(terms, value, inputs)});
  };
  for (const ProgramAction::Store &store : action.stores)
    if (lacksRange(variables[store.variable]))
      assign(store.variable, store.value);
  for (auto [position, value] : enumerate(action.sentValues))
    if (holdsIntegers(value->sort()))
      assign(sentField(position), value);
    else
      unconstrainedVariables.insert(sentField(position));
}

/// Adds an edge for each initializer, and mutual assignments between the copies of a declaration so that they get the
/// same interval.
void AssignmentRangeAnalysis::addDeclarations() {
  auto assign = [&](VariableId id, Term value) { assignmentEdges.push_back({.updates = {{id, value}}}); };
  std::map<std::pair<const char *, size_t>, VariableId> firstCopies;
  VariableId id = 0;
  for (auto [number, leaf] : enumerate(source.leaves)) {
    std::vector<BitVector> live;
    // No goal can read a local variable, so its initial value matters only if it is live at the start.
    auto startsUnseen = [&, component = number](const VariableModel &declared) {
      Location initial = system.components[component].initial;
      if (!declared.isLocal || initial == ErrorLocation)
        return false;
      if (live.empty())
        live = liveVariables(system, component);
      return !live[initial][id];
    };

    for (auto [column, declared] :
         enumerate(leaf.component ? ArrayRef(leaf.component->variables) : ArrayRef<VariableModel>())) {
      if (const ProgramVariable &variable = variables[id]; lacksRange(variable)) {
        if (variable.initial)
          assign(id, variable.initial);
        else if (!startsUnseen(declared))
          unconstrainedVariables.insert(id);

        VariableId first = firstCopies.try_emplace({variable.range.Start.getPointer(), column}, id).first->second;
        if (first != id) {
          assign(first, terms.variable(id, variable.sort));
          assign(id, terms.variable(first, variables[first].sort));
        }
      }
      ++id;
    }
  }
  for (; id < system.variables.size(); ++id)
    unconstrainedVariables.insert(id);
}

void AssignmentRangeAnalysis::inferRanges() {
  for (const Program &program : system.components)
    for (LabelId channel : program.channels)
      ++userCountOfChannel[channel];
  addDeclarations();
  for (const Program &program : system.components)
    for (const ProgramTransition &transition : program.transitions)
      addAction(transition.action);

  // An array has one interval for all its elements. Each interval includes 0, which the unused slots of a list hold.
  IntervalFixpoint fixpoint(variables, terms);
  for (VariableId id : seq<VariableId>(variables.size()))
    if (lacksRange(variables[id]))
      fixpoint.track(
          {id, ElementIntervals(unconstrainedVariables.contains(id) ? ValueInterval() : ValueInterval{0, 0})});
  fixpoint.run(assignmentEdges);

  for (auto [id, variable] : enumerate(system.variables))
    if (lacksRange(variable))
      if (TermBounds bounds = fixpoint.allValuesOf(id).hull().bounds(); smallDomainWithin(bounds))
        std::tie(variable.low, variable.high) = std::tie(bounds.low, bounds.high);
}

/// Gives all copies of a declaration the same range. inferCounterRanges() treats each copy separately, and different
/// ranges would break their symmetry.
static void joinRangesOfCopies(ProgramSystem &system, const SystemModel &source) {
  std::map<const char *, SmallVector<ProgramVariable *, 4>> copies;
  ProgramVariable *variable = system.variables.data();
  for (const SystemLeaf &leaf : source.leaves)
    for (const VariableModel &declared :
         leaf.component ? ArrayRef(leaf.component->variables) : ArrayRef<VariableModel>())
      if (ProgramVariable *own = variable++; declared.type == DataType() && own->low)
        copies[own->range.Start.getPointer()].push_back(own);
  for (ArrayRef<ProgramVariable *> all : make_second_range(copies)) {
    SmallDomain values = *smallDomainOf(*all.front());
    for (const ProgramVariable *copy : all)
      values = hullOf(values, *smallDomainOf(*copy));
    TermBounds bounds{DynamicAPInt(values.low), DynamicAPInt(values.high)};
    for (ProgramVariable *copy : smallDomainWithin(bounds) ? all : all.take_front(0))
      std::tie(copy->low, copy->high) = std::tie(bounds.low, bounds.high);
  }
}

void inferThreadIdRanges(ProgramSystem &system, const SystemModel &source) {
  DenseSet<const char *> declarations;
  if (any_of(source.leaves, [&](const SystemLeaf &leaf) {
        return leaf.component && !leaf.component->isShared &&
               !declarations.insert(leaf.component->range.Start.getPointer()).second;
      })) {
    joinRangesOfCopies(system, source);
    if (any_of(system.variables, lacksRange))
      AssignmentRangeAnalysis(system, source).inferRanges();
  }
}

} // namespace tenon
