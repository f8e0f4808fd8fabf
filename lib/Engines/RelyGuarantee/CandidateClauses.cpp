//===- CandidateClauses.cpp - Candidate clauses for inferred contracts ----===//

#include "CandidateClauses.h"

#include "tenon/Core/Program/StepConditions.h"
#include "tenon/IR/Code/Unit.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon::rely {

namespace {

/// Evaluates candidate literals for one thread instance on the steps of the thread-modular abstraction (ViewGraph).
class CopyObserver {
public:
  CopyObserver(const PremisePrograms &alone, uint32_t leaf, const SystemWithViews &system);

  /// Adds to `samples` the truth values of the literals for each step, and for a stuttering step in each state.
  void addSamples(bool isGuarantee, ArrayRef<Literal> literals, std::set<std::vector<bool>> &samples, Context &context);

private:
  /// An abstract state (view) projected onto the instance: the values of the variables, and a second vector that marks the mutexes that the instance holds.
  using Sight = std::pair<StateRow, StateRow>;

  uint32_t sightOf(uint32_t view);
  bool isUnderContract(const ViewGraph::Edge &edge) const;
  StateRow rowsOf(uint32_t before, uint32_t after) const;

  const PremisePrograms &alone;
  uint32_t leaf;
  const SystemWithViews &system;
  const ViewGraph &graph = system.graph;
  size_t position = find(graph.threads, leaf) - graph.threads.begin();
  StateRow blank; ///< The least value of each scalar, used for the variables that the views omit.
  std::vector<std::pair<size_t, unsigned>> sources; ///< Pairs of a scalar's index in a ProjectedState and its index in a view.
  std::map<Sight, uint32_t> numbers;
  std::vector<const Sight *> sights;
  DenseMap<uint32_t, uint32_t> sightsOfViews;
};

} // namespace

CopyObserver::CopyObserver(const PremisePrograms &alone, uint32_t leaf, const SystemWithViews &system)
    : alone(alone), leaf(leaf), system(system) {
  ArrayRef<ProgramVariable> all = system.programs.variables;
  ArrayRef<VariableModel> own = system.source.leaves[leaf].component->variables;
  RowLayout layout(all);
  for (VariableId id = 0; id < alone.programs.variables.size(); ++id) {
    const ProgramVariable &variable = alone.programs.variables[id];
    const ProgramVariable *source = all.end();
    if (alone.roles[id] == VariableRole::Shared)
      source = find_if(all, [&](const ProgramVariable &other) { return other.name == variable.name; });
    else if (id < own.size() && isNameable(own[id]))
      source = find_if(all, [&](const ProgramVariable &other) { return other.component == leaf; }) + id;
    for (auto [element, value] : enumerate(leastValue(variable).elements)) {
      if (source != all.end())
        sources.emplace_back(blank.size(),
                             system.programs.components.size() + layout.offset(source - all.begin()) + element);
      blank.push_back(static_cast<int64_t>(value.numerator));
    }
  }
}

uint32_t CopyObserver::sightOf(uint32_t view) {
  if (auto known = sightsOfViews.find(view); known != sightsOfViews.end())
    return known->second;
  StateRow row = graph.rowOf(graph.views[view]);
  Sight sight{blank, blank};
  for (auto [place, slot] : sources) {
    sight.first[place] = row[slot];
    if (auto holder = graph.holderSlots.find(slot); holder != graph.holderSlots.end())
      sight.second[place] = row[holder->second] == leaf;
  }
  auto [entry, isNew] = numbers.try_emplace(std::move(sight), sights.size());
  if (isNew)
    sights.push_back(&entry->first);
  return sightsOfViews[view] = entry->second;
}

/// Returns true if the thread's contract applies to a step. It does not apply before the thread is spawned, nor to the parent's steps once the thread may have been joined.
bool CopyObserver::isUnderContract(const ViewGraph::Edge &edge) const {
  uint32_t piece = graph.views[edge.from][position];
  if (piece == ViewGraph::Absent)
    return false;
  const Program &program = system.programs.components[leaf];
  if (!program.isSpawned)
    return true;
  const SystemLeaf &thread = system.source.leaves[leaf];
  auto at = static_cast<Location>(graph.pieces[position][piece].front());
  bool mayBeJoined = program.locations[at].end && (thread.component->links->isJoined || thread.component->links->ended);
  return at != program.initial && !(mayBeJoined && is_contained(graph.events[edge.event].movers, thread.parent));
}

/// Returns the values before and after a step, laid out as in Sema/ContractScope.h.
StateRow CopyObserver::rowsOf(uint32_t before, uint32_t after) const {
  StateRow rows;
  append_range(rows, concat<const int64_t>(sights[after]->first, sights[before]->first, sights[after]->second,
                                           sights[before]->second));
  return rows;
}

void CopyObserver::addSamples(bool isGuarantee, ArrayRef<Literal> literals, std::set<std::vector<bool>> &samples,
                              Context &context) {
  constexpr Work WorkOfEdge = 100, WorkOfLiteral = 100;
  context.table.spend(WorkOfEdge * graph.edges.size());
  SetVector<std::pair<uint32_t, uint32_t>> steps;
  for (const ViewGraph::Edge &edge : graph.edges) {
    if (!isUnderContract(edge))
      continue;
    uint32_t before = sightOf(edge.from), after = sightOf(edge.to);
    if (is_contained(graph.events[edge.event].movers, leaf) == isGuarantee)
      steps.insert({before, after});
  }
  for (uint32_t sight = 0; sight < sights.size(); ++sight)
    steps.insert({sight, sight});

  DenseMap<uint32_t, Term> terms;
  for (const LoweredClause &clause : alone.clauses)
    terms[atomOf(clause)] = clause.term;
  std::vector<ProgramVariable> variables = doubledVariables(doubledVariables(alone.programs.variables));
  RowEvaluator evaluator(variables);
  for (auto [before, after] : steps) {
    if (!context.table.spend(WorkOfLiteral * literals.size()))
      return;
    StateRow step = rowsOf(before, after), old = rowsOf(before, before);
    std::vector<bool> truths;
    for (Literal literal : literals)
      truths.push_back(evaluator.holds(terms[literal.atom], literal.time == Literal::Time::Old ? old : step) ==
                       literal.isPositive);
    samples.insert(std::move(truths));
  }
}

/// Returns true if the thread's own steps (with `isGuarantee`), or else those of other threads, can change an atom. Other threads change neither its local variables nor which mutexes it holds.
static bool mayChange(Term atom, bool isGuarantee, const PremisePrograms &alone) {
  size_t count = alone.programs.variables.size();
  return any_of(variablesOf(atom), [&](VariableId id) {
    if (!isGuarantee)
      return id < 2 * count && alone.roles[id % count] == VariableRole::Shared;
    return any_of(alone.programs.components.front().transitions, [&](const ProgramTransition &step) {
      return is_contained(step.action.variablesWritten(), id % count);
    });
  });
}

namespace {

struct SampledLiteral {
  Literal literal;
  bool isNamed;
  bool restricts; ///< True if the literal reads a value after the step that the step can change.
  BitVector isFalse = {}; ///< For each sample, whether the literal is false in it.
};

} // namespace

static std::vector<SampledLiteral> literalsOf(const PremisePrograms &alone, bool isGuarantee) {
  using Time = Literal::Time;
  std::vector<SampledLiteral> literals;
  for (const LoweredClause &clause : alone.clauses) {
    bool changes = mayChange(clause.term, isGuarantee, alone), isNamed = clause.written->isNamed;
    Time time = clause.written->isAboutSteps ? Time::Step : Time::Now;
    for (bool isPositive : {true, false}) {
      if ((time == Time::Step && !changes) || (isNamed && !isPositive))
        continue;
      literals.push_back({{atomOf(clause), time, isPositive}, isNamed, changes});
      if (time == Time::Now && changes && !isNamed)
        literals.push_back({{atomOf(clause), Time::Old, isPositive}, isNamed, false});
    }
  }
  return literals;
}

static std::vector<DraftClause> shortestClausesOf(ArrayRef<SampledLiteral> all, Context &context) {
  constexpr Work WorkOfClause = 20;
  std::vector<DraftClause> clauses;
  std::vector<const SampledLiteral *> open;
  for (const SampledLiteral &one : all) {
    if (one.isFalse.none() && one.restricts)
      clauses.push_back({one.literal});
    else if (one.isFalse.any() && !one.isFalse.all() && !one.isNamed)
      open.push_back(&one);
  }
  for (size_t i = 0; i < open.size(); ++i)
    for (size_t j = 0; j < i && context.table.spend(WorkOfClause * j); ++j) {
      const SampledLiteral &a = *open[j], &b = *open[i];
      BitVector bothFalse = a.isFalse;
      bothFalse &= b.isFalse;
      if (bothFalse.none()) {
        if (a.restricts || b.restricts)
          clauses.push_back({a.literal, b.literal});
        continue;
      }
      for (const SampledLiteral *c : ArrayRef(open).take_front(j))
        if ((a.restricts || b.restricts || c->restricts) && !bothFalse.anyCommon(c->isFalse) &&
            a.isFalse.anyCommon(c->isFalse) && b.isFalse.anyCommon(c->isFalse))
          clauses.push_back({c->literal, a.literal, b.literal});
    }
  return clauses;
}

std::vector<DraftClause> candidateClauses(StringRef definition, bool isGuarantee, const PremisePlan &plan,
                                          const SystemWithViews &system, Context &context) {
  std::vector<SampledLiteral> sampled;
  std::vector<Literal> literals;
  std::set<std::vector<bool>> samples;
  for (auto [copy, part] : zip(plan.lowered.copies, plan.partNumbers)) {
    if (copy.definition != definition)
      continue;
    const PremisePrograms &alone = plan.parts[part]->lowered;
    if (sampled.empty()) {
      sampled = literalsOf(alone, isGuarantee);
      append_range(literals, map_range(sampled, std::mem_fn(&SampledLiteral::literal)));
    }
    CopyObserver(alone, copy.leaves.front(), system).addSamples(isGuarantee, literals, samples, context);
  }
  for (const std::vector<bool> &sample : samples)
    for (size_t i = 0; i < sampled.size(); ++i)
      sampled[i].isFalse.push_back(!sample[i]);
  return shortestClausesOf(sampled, context);
}

} // namespace tenon::rely
