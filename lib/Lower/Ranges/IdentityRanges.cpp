//===- IdentityRanges.cpp - Inferring the ranges of thread identities -----===//

#include "IdentityRanges.h"

#include "CounterRanges.h"

#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Front/Sema/Model.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/Sequence.h"

#include <map>

using namespace llvm;

namespace tenon {

namespace {

/// A data-flow graph with an edge wherever a value is copied. The first nodes are the variables, and the rest are the
/// fields of messages.
class CopyFlow {
public:
  CopyFlow(ProgramSystem &programs, const SystemModel &model)
      : system(programs), source(model), terms(*programs.terms), nodes(programs.variables.size()) {}

  void run();

private:
  struct Node {
    /// The node's range, or nothing if it is too wide. It starts as 0, which the unused slots of a container hold.
    std::optional<SmallDomain> values = SmallDomain{0, 0};
    SmallVector<size_t, 2> copies = {};
  };

  bool lacksRange(VariableId id) const;
  size_t nodeOfMessage(LabelId label, bool isResult, size_t position);
  bool widen(size_t node, std::optional<SmallDomain> more);
  void addValue(Term value, size_t target, const ProgramAction &action, RangeSimplifier &intervals);
  void addAction(const ProgramAction &action);
  void addDeclarations();
  void spread();

  ProgramSystem &system;
  const SystemModel &source;
  TermContext &terms;
  std::vector<Node> nodes;
  std::map<std::tuple<LabelId, bool, size_t>, size_t> messages;
  DenseMap<LabelId, unsigned> users;
};

} // namespace

static bool holdsIntegers(const Sort &sort) {
  return (sort.kind == SortKind::Array ? sort.element : sort.kind) == SortKind::Int;
}

bool CopyFlow::lacksRange(VariableId id) const {
  return id < system.variables.size() && holdsIntegers(system.variables[id].sort) && !system.variables[id].low;
}

size_t CopyFlow::nodeOfMessage(LabelId label, bool isResult, size_t position) {
  auto [entry, isNew] = messages.try_emplace({label, isResult, position}, nodes.size());
  if (isNew)
    nodes.emplace_back();
  return entry->second;
}

/// Extends a node's range to include `more`. Returns true if the range has changed.
bool CopyFlow::widen(size_t node, std::optional<SmallDomain> more) {
  std::optional<SmallDomain> &values = nodes[node].values;
  if (!values || (more && more->low >= values->low && more->high <= values->high))
    return false;
  values = more ? smallDomainWithin({DynamicAPInt(std::min(values->low, more->low)),
                                     DynamicAPInt(std::max(values->high, more->high))})
                : std::nullopt;
  return true;
}

void CopyFlow::addValue(Term value, size_t target, const ProgramAction &action, RangeSimplifier &intervals) {
  SmallDenseSet<Term, 8> seen;
  for (SmallVector<Term, 8> pending{value}; !pending.empty();) {
    Term term = pending.pop_back_val();
    if (!seen.insert(term).second)
      continue;

    bool isVariable = term->op() == TermOp::Variable;
    if (term->op() == TermOp::IfThenElse) {
      pending.append({term->operand(1), term->operand(2)});
    } else if (term->op() == TermOp::Store) {
      pending.append({term->operand(0), term->operand(2)});
    } else if (term->op() == TermOp::Copy) {
      pending.append({CopyParts(term).array, CopyParts(term).source});
    } else if (term->op() == TermOp::Select || term->op() == TermOp::Fill) {
      pending.push_back(term->operand(0));
    } else if (isVariable && lacksRange(term->variable())) {
      nodes[term->variable()].copies.push_back(target);
    } else if (isVariable && term->variable() < system.variables.size()) {
      widen(target, smallDomainOf(system.variables[term->variable()]));
    } else if (isVariable && term->variable() >= FirstInput && action.communicates() && users[action.label] > 1) {
      size_t message = nodeOfMessage(action.label, action.kind == ActionKind::Write, term->variable() - FirstInput);
      nodes[message].copies.push_back(target);
    } else {
      bool isKnown = term->sort().kind == SortKind::Int && !mentionsInputs(term);
      widen(target, isKnown ? smallDomainWithin(intervals.bounds(term)) : std::nullopt);
    }
  }
}

void CopyFlow::addAction(const ProgramAction &action) {
  // Give up on values in a step with halves, since a partner may change the variables between them.
  for (const ProgramAction &half : action.halves) {
    for (const ProgramAction::Store &store : half.stores)
      widen(store.variable, std::nullopt);
    for (size_t position : seq(half.sent.size()))
      widen(nodeOfMessage(action.label, action.kind == ActionKind::Read, position), std::nullopt);
  }

  RangeSimplifier intervals(system.variables, terms);
  for (const StepChoice &choice : action.choices)
    intervals.assume(choice.index, {intervals.bounds(choice.low).low, intervals.bounds(choice.high).high});
  for (const ProgramAction::Store &store : action.stores)
    if (lacksRange(store.variable))
      addValue(store.value, store.variable, action, intervals);
  for (auto [position, value] : enumerate(action.sent)) {
    size_t message = nodeOfMessage(action.label, action.kind == ActionKind::Read, position);
    if (holdsIntegers(value->sort()))
      addValue(value, message, action, intervals);
    else
      widen(message, std::nullopt);
  }
}

void CopyFlow::addDeclarations() {
  std::map<std::pair<const char *, size_t>, VariableId> firstCopies;
  RangeSimplifier intervals(system.variables, terms);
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
      if (lacksRange(id)) {
        const ProgramVariable &variable = system.variables[id];
        if (variable.initial)
          addValue(variable.initial, id, {}, intervals);
        else if (!startsUnseen(declared))
          widen(id, std::nullopt);

        VariableId first = firstCopies.try_emplace({variable.range.Start.getPointer(), column}, id).first->second;
        nodes[first].copies.push_back(id);
        nodes[id].copies.push_back(first);
      }
      ++id;
    }
  }
  for (; id < system.variables.size(); ++id)
    widen(id, std::nullopt);
}

void CopyFlow::spread() {
  for (auto pending = to_vector(seq(nodes.size())); !pending.empty();) {
    size_t node = pending.pop_back_val();
    for (size_t copy : nodes[node].copies)
      if (widen(copy, nodes[node].values))
        pending.push_back(copy);
  }
}

void CopyFlow::run() {
  if (none_of(seq<VariableId>(system.variables.size()), [&](VariableId id) { return lacksRange(id); }))
    return;

  for (const Program &program : system.components)
    for (LabelId channel : program.channels)
      ++users[channel];
  addDeclarations();
  for (const Program &program : system.components)
    for (const ProgramTransition &transition : program.transitions)
      addAction(transition.action);
  spread();

  for (auto [id, variable] : enumerate(system.variables))
    if (lacksRange(id) && nodes[id].values) {
      variable.low = DynamicAPInt(nodes[id].values->low);
      variable.high = DynamicAPInt(nodes[id].values->high);
    }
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

void inferIdentityRanges(ProgramSystem &system, const SystemModel &source) {
  DenseSet<const char *> declarations;
  if (any_of(source.leaves, [&](const SystemLeaf &leaf) {
        return leaf.component && !leaf.component->isShared &&
               !declarations.insert(leaf.component->range.Start.getPointer()).second;
      })) {
    joinRangesOfCopies(system, source);
    CopyFlow(system, source).run();
  }
}

} // namespace tenon
