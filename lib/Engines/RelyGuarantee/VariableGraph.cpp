//===- VariableGraph.cpp - Which variables depend on each other -----------===//

#include "VariableGraph.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::rely {

/// Returns the variables that no chain of steps relates to any variable that a clause can name, such as the counter of
/// a loop around `spawn`.
static std::vector<VariableId> unrelatedVariablesOf(const PremisePrograms &lowered) {
  auto named = static_cast<VariableId>(lowered.variableRoles.size());
  IntEqClasses related(named + 1);
  for (VariableId id = 0; id < named; ++id)
    if (!binary_search(lowered.unobservableLocals, id) &&
        !(lowered.programs.variables[id].linksThreads && lowered.variableRoles[id] != VariableRole::Argument))
      related.join(id, named);
  for (const Program &program : lowered.programs.components)
    for (const ProgramTransition &transition : program.transitions) {
      const ProgramAction &action = transition.action;
      std::vector<VariableId> used = action.variablesRead();
      for (const ProgramAction::Store &store : action.stores)
        if (!isConstant(store.value))
          used.push_back(store.variable);
      if (!action.inputs.empty() || !action.choices.empty())
        used.push_back(named);
      for (VariableId id : used)
        related.join(id, used.front());
    }
  std::vector<VariableId> aloof;
  for (VariableId id = 0; id < named; ++id)
    if (lowered.variableRoles[id] == VariableRole::Private && related.findLeader(id) != related.findLeader(named))
      aloof.push_back(id);
  return aloof;
}

/// Returns PremisePlan::observedVariables(), grouped by definition and variable name.
static std::map<std::string, std::vector<const ProgramVariable *>> groupObservedVariables(const PremisePlan &plan) {
  std::map<std::string, std::vector<const ProgramVariable *>> families;
  for (auto [owner, id] : plan.observedVariables()) {
    const SystemLeaf &leaf = plan.subject.system.leaves[owner];
    families[leaf.definition + "." + leaf.component->variables[id].name].push_back(
        &plan.loweredSubject.programs.variables[plan.loweredSubject.firstVariableOfLeaf[owner] + id]);
  }
  return families;
}

namespace {

class VariableGraphBuilder {
public:
  explicit VariableGraphBuilder(const StateEncoding &encoding) : encoding(encoding) {
    for (BitLayout layout : {BitLayout::InterleavedBits, BitLayout::InterleavedElements})
      inputVertices.push_back(addVertex({"input", layout}));
  }

  VariableGraph run(const PremisePlan &plan) {
    addPremise(plan);
    interleaveTemporaries();
    deinterleaveIndependentArrays();
    for (const auto &[link, weight] : weightOfHyperedge)
      addPairwiseEdges(link, weight);
    // Put arrays of equal length in one block, because a loop can relate their elements without any step that uses
    // both.
    std::map<uint64_t, uint32_t> arrays;
    for (auto [number, vertex] : enumerate(graph.vertices))
      if (vertex.layout == BitLayout::InterleavedElements)
        graph.interleavedBlocks.join(number, arrays.try_emplace(vertex.scalarCount, number).first->second);
    graph.interleavedBlocks.compress();
    return std::move(graph);
  }

private:
  /// A clause gives its variables a heavier edge than a step does, because it holds in all states whereas a step
  /// applies to only some.
  static constexpr uint64_t ClauseEdgeWeight = 4 * tuning::BddOrderStepEdgeWeight;
  using Vertices = SmallVector<uint32_t, 4>;
  using VertexMap = std::vector<std::optional<uint32_t>>; ///< The vertex of each variable of a premise.
  struct Support {
    Vertices allVertices;
    Vertices valueVertices; ///< The vertices whose bits contribute to the term's value.
  };

  uint32_t addVertex(VariableGraph::Vertex vertex) {
    graph.vertices.push_back(std::move(vertex));
    graph.interleavedBlocks.grow(graph.vertices.size());
    return graph.vertices.size() - 1;
  }

  void addVertexForVariables(const std::string &name, std::vector<const ProgramVariable *> variables) {
    llvm::erase_if(variables, [&](const ProgramVariable *variable) {
      return !vertexOfKey.try_emplace(encoding.keyOf(*variable), graph.vertices.size()).second;
    });
    if (variables.empty())
      return;
    uint64_t length = variables.size() * encoding.countEncodedScalars(*variables.front());
    addVertex({name, layoutOf(encoding.bitsPerScalar(*variables.front()), length), length, variables});
  }

  VertexMap addVertices(const PremisePlan &plan) {
    ArrayRef<ProgramVariable> variables = plan.loweredSubject.programs.variables;
    for (const auto &[name, family] : groupObservedVariables(plan))
      addVertexForVariables(name, family);
    VertexMap vertices;
    for (auto [variable, role] : zip(variables, plan.loweredSubject.variableRoles)) {
      if (role != VariableRole::Absent && role != VariableRole::Fixed)
        addVertexForVariables(variable.name, {&variable});
      auto known = vertexOfKey.find(encoding.keyOf(variable));
      vertices.push_back(known == vertexOfKey.end() ? std::nullopt : std::optional(known->second));
    }
    for (VariableId id : unrelatedVariablesOf(plan.loweredSubject))
      graph.vertices[*vertices[id]].isUnrelatedToClauses = true;
    for (VariableId id : plan.loweredSubject.unobservableLocals)
      if (variables[id].sort.length == 0 && encoding.bitsPerScalar(variables[id]) <= tuning::MaxUninterleavedBddBits)
        neighborsOfTemporary.try_emplace(*vertices[id]);
    return vertices;
  }

  /// Adds the vertices and hyperedges of a premise and its parts. The hyperedges of a part are added again for the
  /// corresponding variables in the enclosing premise.
  VertexMap addPremise(const PremisePlan &plan) {
    VertexMap outer = addVertices(plan);
    addHyperedgesOf(plan.loweredSubject, outer);
    for (auto [number, part] : enumerate(plan.parts)) {
      const ContractCopy &copy =
          plan.loweredSubject.copies[find(plan.partIndexOfCopy, number) - plan.partIndexOfCopy.begin()];
      VertexMap inner = addPremise(*part), asCopy = inner;
      const ComponentModel *component = plan.subject.system.leaves[copy.leaves.front()].component;
      if (copy.isCompositionOrParent || !component)
        continue;
      for (VariableId id = 0; id < component->variables.size(); ++id)
        if (std::optional<uint32_t> twin = outer[plan.loweredSubject.firstVariableOfLeaf[copy.leaves.front()] + id];
            twin && inner[id]) {
          asCopy[id] = twin;
          interleave({*twin, *inner[id]}, BitLayout::InterleavedBits);
          addHyperedge({*twin, *inner[id]}, tuning::BddOrderStepEdgeWeight);
        }
      if (asCopy != inner)
        addHyperedgesOf(part->loweredSubject, asCopy);
    }
    return outer;
  }

  void addHyperedgesOf(const PremisePrograms &lowered, const VertexMap &vertices) {
    vertexOfVariable = vertices;
    supportCache.clear();
    for (Term condition : termsOfConditions(lowered))
      supportOf(condition, ClauseEdgeWeight);
    supportOf(lowered.programs.initially, tuning::BddOrderStepEdgeWeight);
    std::map<VariableId, Vertices> columns;
    for (auto [id, variable] : enumerate(lowered.programs.variables)) {
      addStore({static_cast<VariableId>(id), nullptr, variable.initial});
      if (variable.sourcePath && vertexOfVariable[id])
        columns[id - variable.sourcePath->columnIndex].push_back(*vertexOfVariable[id]);
    }
    for (const Vertices &declared : make_second_range(columns))
      addHyperedge(declared, tuning::BddOrderStepEdgeWeight);
    for (const Program &program : lowered.programs.components)
      for (const ProgramTransition &transition : program.transitions)
        addAction(transition.action);
  }

  void addAction(const ProgramAction &action) {
    Vertices used;
    for (Term term : action.terms())
      append_range(used, supportOf(term, tuning::BddOrderStepEdgeWeight).allVertices);
    for (const ProgramAction::Store &store : action.stores)
      append_range(used, addStore(store));
    addHyperedge(used, tuning::BddOrderStepEdgeWeight);
    if (action.inputs.empty() && action.choices.empty() && action.sentValues.empty())
      return;
    append_range(used, inputVertices);
    interleave(used, BitLayout::InterleavedBits);
    interleave(used, BitLayout::InterleavedElements);
  }

  Vertices addStore(const ProgramAction::Store &store) {
    Support support = supportOf(store.value, tuning::BddOrderStepEdgeWeight);
    append_range(support.allVertices, supportOf(store.index, tuning::BddOrderStepEdgeWeight).allVertices);
    addVariableToSupport(store.variable, support);
    interleave(support.valueVertices, BitLayout::InterleavedBits);
    addHyperedge(support.allVertices, tuning::BddOrderStepEdgeWeight);
    return support.allVertices;
  }

  void addVariableToSupport(VariableId id, Support &support) const {
    if (std::optional<uint32_t> vertex =
            id < FirstInput ? vertexOfVariable[declaredVariable(id) % vertexOfVariable.size()] : std::nullopt) {
      support.allVertices.push_back(*vertex);
      support.valueVertices.push_back(*vertex);
    }
  }

  /// Adds a hyperedge for the variables of a term and of each subterm, and returns the term's vertices. The term may be
  /// null.
  Support supportOf(Term term, uint64_t weight) {
    if (!term || !term->hasVariables())
      return {};
    if (auto known = supportCache.find(term); known != supportCache.end())
      return known->second;
    Support support;
    if (term->op() == TermOp::Variable)
      addVariableToSupport(term->variable(), support);
    for (auto [position, operand] : enumerate(term->operands())) {
      Support part = supportOf(operand, weight);
      append_range(support.allVertices, part.allVertices);
      bool isIndex = position == 1 && (term->op() == TermOp::Select || term->op() == TermOp::Store);
      if (term->op() == TermOp::Result)
        append_range(support.valueVertices, part.allVertices);
      else if (!isIndex && operand->sort().kind != SortKind::Bool)
        append_range(support.valueVertices, part.valueVertices);
    }
    sortAndDeduplicate(support.allVertices);
    size_t uses = support.valueVertices.size();
    sortAndDeduplicate(support.valueVertices);
    bool hasRepeats =
        uses > support.valueVertices.size() && term->op() != TermOp::IfThenElse && term->op() != TermOp::Equal;
    if (hasRepeats || term->hasBinders())
      arraysCombiningElements.insert(support.valueVertices.begin(), support.valueVertices.end());
    interleave(support.valueVertices, BitLayout::InterleavedBits);
    addHyperedge(support.allVertices, weight);
    return supportCache[term] = support;
  }

  static void sortAndDeduplicate(Vertices &vertices) {
    llvm::sort(vertices);
    vertices.erase(llvm::unique(vertices), vertices.end());
  }

  /// Puts those of the vertices that have this layout into one block, whose bits are interleaved. Local scalars are
  /// deferred to interleaveTemporaries().
  void interleave(Vertices vertices, BitLayout layout) {
    llvm::erase_if(vertices, [&](uint32_t vertex) { return graph.vertices[vertex].layout != layout; });
    std::optional<uint32_t> leader;
    for (uint32_t vertex : vertices)
      if (neighborsOfTemporary.contains(vertex))
        neighborsOfTemporary[vertex].insert(vertices.begin(), vertices.end());
      else
        leader = graph.interleavedBlocks.join(vertex, leader.value_or(vertex));
  }

  /// Adds each local scalar to the block of the numbers that it is used with, unless these are in many different
  /// blocks. Each number in a block can double the size of a BDD.
  void interleaveTemporaries() {
    IntEqClasses before = graph.interleavedBlocks;
    for (const auto &[temporary, partners] : neighborsOfTemporary) {
      std::set<uint32_t> blocks;
      for (uint32_t partner : partners)
        if (!neighborsOfTemporary.contains(partner))
          blocks.insert(before.findLeader(partner));
      if (blocks.size() <= tuning::MaxBddBlocksJoinedByLocal)
        for (uint32_t partner : partners)
          graph.interleavedBlocks.join(temporary, partner);
    }
  }

  /// Stops interleaving the bits of an array's elements if no computation combines them with each other or with another
  /// many-bit number.
  void deinterleaveIndependentArrays() {
    std::vector<uint32_t> sizes(graph.vertices.size());
    for (uint32_t number = 0; number < sizes.size(); ++number)
      ++sizes[graph.interleavedBlocks.findLeader(number)];
    for (auto [number, vertex] : enumerate(graph.vertices))
      if (vertex.scalarCount > 1 && sizes[number] == 1 && !arraysCombiningElements.contains(number) &&
          encoding.bitsPerScalar(*vertex.variables.front()) <= tuning::MaxUninterleavedBddBits)
        vertex.layout = BitLayout::InterleavedElements;
  }

  /// Puts arrays that occur together into one block. A local variable of N instances counts as an array, but joins only
  /// arrays with at least N elements.
  void interleaveArrays(ArrayRef<uint32_t> vertices) {
    for (uint32_t a : vertices)
      for (uint32_t b : vertices)
        if (const VariableGraph::Vertex &one = graph.vertices[a], &other = graph.vertices[b];
            one.scalarCount >= other.variables.size() && other.scalarCount >= one.variables.size())
          interleave({a, b}, BitLayout::InterleavedElements);
  }

  /// Records that the vertices occur together in a term or step. The same set counts only once, with its greatest
  /// weight.
  void addHyperedge(Vertices vertices, uint64_t weight) {
    sortAndDeduplicate(vertices);
    if (vertices.size() > 1)
      weightOfHyperedge[vertices] = std::max(weightOfHyperedge[vertices], weight);
  }

  void addPairwiseEdges(ArrayRef<uint32_t> vertices, uint64_t weight) {
    uint64_t others = vertices.size() - 1, share = weight / (others * others);
    if (share == 0)
      return;
    interleaveArrays(vertices);
    for (uint32_t a : vertices)
      for (uint32_t b : vertices)
        if (a != b)
          graph.vertices[a].edgeWeights[b] += share;
  }

  const StateEncoding &encoding;
  VariableGraph graph;
  Vertices inputVertices;
  StringMap<uint32_t> vertexOfKey;
  std::map<Vertices, uint64_t> weightOfHyperedge;
  std::map<uint32_t, std::set<uint32_t>>
      neighborsOfTemporary; ///< Maps each local scalar to the many-bit numbers that it is used with.
  std::set<uint32_t>
      arraysCombiningElements; ///< The arrays of which one computation uses several elements, as in `a[i] + a[j]`.
  VertexMap vertexOfVariable;
  DenseMap<Term, Support> supportCache; ///< A cache for supportOf(), valid for the current `vertexOfVariable`.
};

} // namespace

VariableGraph variableGraphOf(const PremisePlan &plan, const StateEncoding &encoding) {
  return VariableGraphBuilder(encoding).run(plan);
}

} // namespace tenon::rely
