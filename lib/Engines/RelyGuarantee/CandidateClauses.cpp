//===- CandidateClauses.cpp - Candidate clauses for inferred contracts ----===//

#include "CandidateClauses.h"

#include "tenon/Core/Program/StepConditions.h"
#include "tenon/IR/Code/Unit.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon::rely {

namespace {

/// Evaluates candidate literals for one thread instance on the steps of the thread-modular abstraction (ViewGraph).
class LiteralSampler {
public:
  LiteralSampler(const PremisePrograms &alone, uint32_t leaf, const SystemWithViews &system);

  /// Adds to `samples` the truth values of the literals for each step, and for a stuttering step in each state.
  void addSamples(bool isGuarantee, ArrayRef<Literal> literals, std::set<std::vector<bool>> &samples, Context &context);

private:
  /// An abstract state (view) projected onto the instance: the values of the variables, and a second vector that marks
  /// the mutexes that the instance holds.
  using ProjectedState = std::pair<StateRow, StateRow>;

  uint32_t projectionIndexOf(uint32_t view);
  bool isUnderContract(const ViewGraph::Edge &edge) const;
  StateRow valuesOfStep(uint32_t before, uint32_t after) const;

  const PremisePrograms &isolatedPrograms;
  uint32_t leaf;
  const SystemWithViews &system;
  const ViewGraph &graph = system.graph;
  size_t threadIndexInViews = find(graph.threads, leaf) - graph.threads.begin();
  StateRow defaultValues; ///< The least value of each scalar, used for the variables that the views omit.
  std::vector<std::pair<size_t, unsigned>>
      viewSlotOfScalar; ///< Pairs of a scalar's index in a ProjectedState and its index in a view.
  std::map<ProjectedState, uint32_t> indexOfProjection;
  std::vector<const ProjectedState *> projections;
  DenseMap<uint32_t, uint32_t> projectionOfView;
};

} // namespace

LiteralSampler::LiteralSampler(const PremisePrograms &alone, uint32_t leaf, const SystemWithViews &system)
    : isolatedPrograms(alone), leaf(leaf), system(system) {
  ArrayRef<ProgramVariable> all = system.programs.variables;
  ArrayRef<VariableModel> own = system.systemModel.leaves[leaf].component->variables;
  RowLayout layout(all);
  for (VariableId id = 0; id < alone.programs.variables.size(); ++id) {
    const ProgramVariable &variable = alone.programs.variables[id];
    const ProgramVariable *source = all.end();
    if (alone.variableRoles[id] == VariableRole::Shared)
      source = find_if(all, [&](const ProgramVariable &other) { return other.name == variable.name; });
    else if (id < own.size() && canContractMention(own[id]))
      source = find_if(all, [&](const ProgramVariable &other) { return other.component == leaf; }) + id;
    for (auto [element, value] : enumerate(valueNearestZero(variable).elements)) {
      if (source != all.end())
        viewSlotOfScalar.emplace_back(defaultValues.size(), system.programs.components.size() +
                                                                layout.offset(source - all.begin()) + element);
      defaultValues.push_back(static_cast<int64_t>(value.numerator));
    }
  }
}

uint32_t LiteralSampler::projectionIndexOf(uint32_t view) {
  if (auto known = projectionOfView.find(view); known != projectionOfView.end())
    return known->second;
  StateRow row = graph.rowOf(graph.views[view]);
  ProjectedState projection{defaultValues, defaultValues};
  for (auto [place, slot] : viewSlotOfScalar) {
    projection.first[place] = row[slot];
    if (auto holder = graph.holderSlotOfMutex.find(slot); holder != graph.holderSlotOfMutex.end())
      projection.second[place] = row[holder->second] == leaf;
  }
  auto [entry, isNew] = indexOfProjection.try_emplace(std::move(projection), projections.size());
  if (isNew)
    projections.push_back(&entry->first);
  return projectionOfView[view] = entry->second;
}

/// Returns true if the thread's contract applies to a step. It does not apply before the thread is spawned, nor to the
/// parent's steps once the thread may have been joined.
bool LiteralSampler::isUnderContract(const ViewGraph::Edge &edge) const {
  uint32_t piece = graph.views[edge.from][threadIndexInViews];
  if (piece == ViewGraph::Absent)
    return false;
  const Program &program = system.programs.components[leaf];
  if (!program.isSpawned)
    return true;
  const SystemLeaf &thread = system.systemModel.leaves[leaf];
  auto at = static_cast<Location>(graph.localStates[threadIndexInViews][piece].front());
  bool mayBeJoined =
      program.locations[at].end && (thread.component->links->isJoined || thread.component->links->endedCounter);
  return at != program.initial &&
         !(mayBeJoined && is_contained(graph.events[edge.event].participants, thread.parentLeafIndex));
}

/// Returns the values before and after a step, laid out as in Sema/ContractScope.h.
StateRow LiteralSampler::valuesOfStep(uint32_t before, uint32_t after) const {
  StateRow rows;
  append_range(rows, concat<const int64_t>(projections[after]->first, projections[before]->first,
                                           projections[after]->second, projections[before]->second));
  return rows;
}

void LiteralSampler::addSamples(bool isGuarantee, ArrayRef<Literal> literals, std::set<std::vector<bool>> &samples,
                                Context &context) {
  context.bddTable.spend(tuning::WorkPerSampledViewEdge * graph.edges.size());
  SetVector<std::pair<uint32_t, uint32_t>> steps;
  for (const ViewGraph::Edge &edge : graph.edges) {
    if (!isUnderContract(edge))
      continue;
    uint32_t before = projectionIndexOf(edge.from), after = projectionIndexOf(edge.to);
    if (is_contained(graph.events[edge.event].participants, leaf) == isGuarantee)
      steps.insert({before, after});
  }
  for (uint32_t projection = 0; projection < projections.size(); ++projection)
    steps.insert({projection, projection});

  DenseMap<uint32_t, Term> terms;
  for (const LoweredClause &clause : isolatedPrograms.clauses)
    terms[atomIndexOf(clause)] = clause.term;
  std::vector<ProgramVariable> variables = doubledVariables(doubledVariables(isolatedPrograms.programs.variables));
  RowEvaluator evaluator(variables);
  for (auto [before, after] : steps) {
    if (!context.bddTable.spend(tuning::WorkPerSampledLiteral * literals.size()))
      return;
    StateRow step = valuesOfStep(before, after), old = valuesOfStep(before, before);
    std::vector<bool> truths;
    for (Literal literal : literals)
      truths.push_back(evaluator.holds(terms[literal.atom], literal.time == Literal::Time::Old ? old : step) ==
                       literal.isPositive);
    samples.insert(std::move(truths));
  }
}

/// Returns true if the thread's own steps (with `isGuarantee`), or else those of other threads, can change an atom.
/// Other threads change neither its local variables nor which mutexes it holds.
static bool stepsMayChangeAtom(Term atom, bool isGuarantee, const PremisePrograms &alone) {
  size_t count = alone.programs.variables.size();
  return any_of(variablesOf(atom), [&](VariableId id) {
    if (!isGuarantee)
      return id < 2 * count && alone.variableRoles[id % count] == VariableRole::Shared;
    return any_of(alone.programs.components.front().transitions, [&](const ProgramTransition &step) {
      return is_contained(step.action.variablesWritten(), id % count);
    });
  });
}

namespace {

struct SampledLiteral {
  Literal literal;
  bool isInvariantName;
  bool constrainsStep;          ///< True if the literal reads a value after the step that the step can change.
  BitVector falseInSample = {}; ///< For each sample, whether the literal is false in it.
};

} // namespace

static std::vector<SampledLiteral> candidateLiteralsOf(const PremisePrograms &alone, bool isGuarantee) {
  using Time = Literal::Time;
  std::vector<SampledLiteral> literals;
  for (const LoweredClause &clause : alone.clauses) {
    bool changes = stepsMayChangeAtom(clause.term, isGuarantee, alone), isNamed = clause.sourceCondition->isNamed;
    Time time = clause.sourceCondition->isAboutSteps ? Time::BothStates : Time::Current;
    for (bool isPositive : {true, false}) {
      if ((time == Time::BothStates && !changes) || (isNamed && !isPositive))
        continue;
      literals.push_back({{atomIndexOf(clause), time, isPositive}, isNamed, changes});
      if (time == Time::Current && changes && !isNamed)
        literals.push_back({{atomIndexOf(clause), Time::Old, isPositive}, isNamed, false});
    }
  }
  return literals;
}

static std::vector<DraftClause> minimalValidClauses(ArrayRef<SampledLiteral> all, Context &context) {
  std::vector<DraftClause> clauses;
  std::vector<const SampledLiteral *> open;
  for (const SampledLiteral &one : all) {
    if (one.falseInSample.none() && one.constrainsStep)
      clauses.push_back({one.literal});
    else if (one.falseInSample.any() && !one.falseInSample.all() && !one.isInvariantName)
      open.push_back(&one);
  }
  for (size_t i = 0; i < open.size(); ++i)
    for (size_t j = 0; j < i && context.bddTable.spend(tuning::WorkPerCandidateClause * j); ++j) {
      const SampledLiteral &a = *open[j], &b = *open[i];
      BitVector bothFalse = a.falseInSample;
      bothFalse &= b.falseInSample;
      if (bothFalse.none()) {
        if (a.constrainsStep || b.constrainsStep)
          clauses.push_back({a.literal, b.literal});
        continue;
      }
      for (const SampledLiteral *c : ArrayRef(open).take_front(j))
        if ((a.constrainsStep || b.constrainsStep || c->constrainsStep) && !bothFalse.anyCommon(c->falseInSample) &&
            a.falseInSample.anyCommon(c->falseInSample) && b.falseInSample.anyCommon(c->falseInSample))
          clauses.push_back({c->literal, a.literal, b.literal});
    }
  return clauses;
}

std::vector<DraftClause> candidateClauses(StringRef definition, bool isGuarantee, const PremisePlan &plan,
                                          const SystemWithViews &system, Context &context) {
  std::vector<SampledLiteral> sampled;
  std::vector<Literal> literals;
  std::set<std::vector<bool>> samples;
  for (auto [copy, part] : zip(plan.loweredSubject.copies, plan.partIndexOfCopy)) {
    if (copy.definition != definition)
      continue;
    const PremisePrograms &alone = plan.parts[part]->loweredSubject;
    if (sampled.empty()) {
      sampled = candidateLiteralsOf(alone, isGuarantee);
      append_range(literals, map_range(sampled, std::mem_fn(&SampledLiteral::literal)));
    }
    LiteralSampler(alone, copy.leaves.front(), system).addSamples(isGuarantee, literals, samples, context);
  }
  for (const std::vector<bool> &sample : samples)
    for (size_t i = 0; i < sampled.size(); ++i)
      sampled[i].falseInSample.push_back(!sample[i]);
  return minimalValidClauses(sampled, context);
}

} // namespace tenon::rely
