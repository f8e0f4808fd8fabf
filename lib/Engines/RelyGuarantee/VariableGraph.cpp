//===- VariableGraph.cpp - Which variables depend on each other -----------===//

#include "VariableGraph.h"

using namespace llvm;

namespace tenon::rely {

/// Returns the variables that no chain of steps relates to any variable that a clause can name, such as the counter of
/// a loop around `spawn`.
static std::vector<VariableId> unrelatedVariablesOf(const PremisePrograms &lowered) {
  auto named = static_cast<VariableId>(lowered.roles.size());
  IntEqClasses related(named + 1);
  for (VariableId id = 0; id < named; ++id)
    if (!binary_search(lowered.locals, id) &&
        !(lowered.programs.variables[id].linksThreads && lowered.roles[id] != VariableRole::Argument))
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
    if (lowered.roles[id] == VariableRole::Own && related.findLeader(id) != related.findLeader(named))
      aloof.push_back(id);
  return aloof;
}

/// Returns PremisePlan::observedVariables(), grouped by definition and variable name.
static std::map<std::string, std::vector<const ProgramVariable *>> familiesOf(const PremisePlan &plan) {
  std::map<std::string, std::vector<const ProgramVariable *>> families;
  for (auto [owner, id] : plan.observedVariables()) {
    const SystemLeaf &leaf = plan.subject.system.leaves[owner];
    families[leaf.definition + "." + leaf.component->variables[id].name].push_back(
        &plan.lowered.programs.variables[plan.lowered.firstVariables[owner] + id]);
  }
  return families;
}

namespace {

class VariableGraphBuilder {
public:
  explicit VariableGraphBuilder(const Cells &cells) : cells(cells) {
    for (Layout layout : {Layout::ByDigits, Layout::ByElements})
      inputs.push_back(addVertex({"input", layout}));
  }

  VariableGraph run(const PremisePlan &plan) {
    addPremise(plan);
    mixTemporaries();
    separateLoneElements();
    for (const auto &[link, weight] : links)
      addTies(link, weight);
    // Put arrays of equal length in one block, because a loop can relate their elements without any step that uses
    // both.
    std::map<uint64_t, uint32_t> arrays;
    for (auto [number, vertex] : enumerate(graph.vertices))
      if (vertex.layout == Layout::ByElements)
        graph.blocks.join(number, arrays.try_emplace(vertex.length, number).first->second);
    graph.blocks.compress();
    return std::move(graph);
  }

private:
  /// A clause gives its variables a heavier edge than a step does, because it holds in all states whereas a step applies to only some.
  static constexpr uint64_t WeightOfStep = 1 << 12, WeightOfClause = 4 * WeightOfStep;
  using Vertices = SmallVector<uint32_t, 4>;
  using Naming = std::vector<std::optional<uint32_t>>; ///< The vertex of each variable of a premise.
  struct Support {
    Vertices all;
    Vertices sources; ///< The vertices whose bits contribute to the term's value.
  };

  uint32_t addVertex(VariableGraph::Vertex vertex) {
    graph.vertices.push_back(std::move(vertex));
    graph.blocks.grow(graph.vertices.size());
    return graph.vertices.size() - 1;
  }

  void addVariables(const std::string &name, std::vector<const ProgramVariable *> variables) {
    llvm::erase_if(variables, [&](const ProgramVariable *variable) {
      return !vertexOfKey.try_emplace(cells.keyOf(*variable), graph.vertices.size()).second;
    });
    if (variables.empty())
      return;
    uint64_t length = variables.size() * cells.countScalarsOf(*variables.front());
    addVertex({name, layoutOf(cells.digitsOf(*variables.front()), length), length, variables});
  }

  Naming addVertices(const PremisePlan &plan) {
    ArrayRef<ProgramVariable> variables = plan.lowered.programs.variables;
    for (const auto &[name, family] : familiesOf(plan))
      addVariables(name, family);
    Naming vertices;
    for (auto [variable, role] : zip(variables, plan.lowered.roles)) {
      if (role != VariableRole::Absent && role != VariableRole::Fixed)
        addVariables(variable.name, {&variable});
      auto known = vertexOfKey.find(cells.keyOf(variable));
      vertices.push_back(known == vertexOfKey.end() ? std::nullopt : std::optional(known->second));
    }
    for (VariableId id : unrelatedVariablesOf(plan.lowered))
      graph.vertices[*vertices[id]].isUnrelated = true;
    for (VariableId id : plan.lowered.locals)
      if (variables[id].sort.length == 0 && cells.digitsOf(variables[id]) <= MaxUninterleavedBits)
        temporaries.try_emplace(*vertices[id]);
    return vertices;
  }

  /// Adds the vertices and hyperedges of a premise and its parts. The hyperedges of a part are added again for the corresponding variables in the enclosing premise.
  Naming addPremise(const PremisePlan &plan) {
    Naming outer = addVertices(plan);
    addLinksOf(plan.lowered, outer);
    for (auto [number, part] : enumerate(plan.parts)) {
      const ContractCopy &copy = plan.lowered.copies[find(plan.partNumbers, number) - plan.partNumbers.begin()];
      Naming inner = addPremise(*part), asCopy = inner;
      const ComponentModel *component = plan.subject.system.leaves[copy.leaves.front()].component;
      if (copy.isGroup || !component)
        continue;
      for (VariableId id = 0; id < component->variables.size(); ++id)
        if (std::optional<uint32_t> twin = outer[plan.lowered.firstVariables[copy.leaves.front()] + id];
            twin && inner[id]) {
          asCopy[id] = twin;
          mix({*twin, *inner[id]}, Layout::ByDigits);
          link({*twin, *inner[id]}, WeightOfStep);
        }
      if (asCopy != inner)
        addLinksOf(part->lowered, asCopy);
    }
    return outer;
  }

  void addLinksOf(const PremisePrograms &lowered, const Naming &vertices) {
    naming = vertices;
    supports.clear();
    for (Term condition : termsOfConditions(lowered))
      supportOf(condition, WeightOfClause);
    supportOf(lowered.programs.initially, WeightOfStep);
    std::map<VariableId, Vertices> columns;
    for (auto [id, variable] : enumerate(lowered.programs.variables)) {
      addStore({static_cast<VariableId>(id), nullptr, variable.initial});
      if (variable.written && naming[id])
        columns[id - variable.written->column].push_back(*naming[id]);
    }
    for (const Vertices &declared : make_second_range(columns))
      link(declared, WeightOfStep);
    for (const Program &program : lowered.programs.components)
      for (const ProgramTransition &transition : program.transitions)
        addAction(transition.action);
  }

  void addAction(const ProgramAction &action) {
    Vertices used;
    for (Term term : action.terms())
      append_range(used, supportOf(term, WeightOfStep).all);
    for (const ProgramAction::Store &store : action.stores)
      append_range(used, addStore(store));
    link(used, WeightOfStep);
    if (action.inputs.empty() && action.choices.empty() && action.sent.empty())
      return;
    append_range(used, inputs);
    mix(used, Layout::ByDigits);
    mix(used, Layout::ByElements);
  }

  Vertices addStore(const ProgramAction::Store &store) {
    Support support = supportOf(store.value, WeightOfStep);
    append_range(support.all, supportOf(store.index, WeightOfStep).all);
    addVariable(store.variable, support);
    mix(support.sources, Layout::ByDigits);
    link(support.all, WeightOfStep);
    return support.all;
  }

  void addVariable(VariableId id, Support &support) const {
    if (std::optional<uint32_t> vertex =
            id < FirstInput ? naming[declaredVariable(id) % naming.size()] : std::nullopt) {
      support.all.push_back(*vertex);
      support.sources.push_back(*vertex);
    }
  }

  /// Adds a hyperedge for the variables of a term and of each subterm, and returns the term's vertices. The term may be null.
  Support supportOf(Term term, uint64_t weight) {
    if (!term || !term->hasVariables())
      return {};
    if (auto known = supports.find(term); known != supports.end())
      return known->second;
    Support support;
    if (term->op() == TermOp::Variable)
      addVariable(term->variable(), support);
    for (auto [position, operand] : enumerate(term->operands())) {
      Support part = supportOf(operand, weight);
      append_range(support.all, part.all);
      bool isIndex = position == 1 && (term->op() == TermOp::Select || term->op() == TermOp::Store);
      if (term->op() == TermOp::Result)
        append_range(support.sources, part.all);
      else if (!isIndex && operand->sort().kind != SortKind::Bool)
        append_range(support.sources, part.sources);
    }
    makeSet(support.all);
    size_t uses = support.sources.size();
    makeSet(support.sources);
    bool hasRepeats = uses > support.sources.size() && term->op() != TermOp::IfThenElse && term->op() != TermOp::Equal;
    if (hasRepeats || term->hasBinders())
      meetThemselves.insert(support.sources.begin(), support.sources.end());
    mix(support.sources, Layout::ByDigits);
    link(support.all, weight);
    return supports[term] = support;
  }

  static void makeSet(Vertices &vertices) {
    llvm::sort(vertices);
    vertices.erase(llvm::unique(vertices), vertices.end());
  }

  /// Puts those of the vertices that have this layout into one block, whose bits are interleaved. Local scalars are deferred to interleaveTemporaries().
  void mix(Vertices vertices, Layout layout) {
    llvm::erase_if(vertices, [&](uint32_t vertex) { return graph.vertices[vertex].layout != layout; });
    std::optional<uint32_t> leader;
    for (uint32_t vertex : vertices)
      if (temporaries.contains(vertex))
        temporaries[vertex].insert(vertices.begin(), vertices.end());
      else
        leader = graph.blocks.join(vertex, leader.value_or(vertex));
  }

  /// Adds each local scalar to the block of the numbers that it is used with, unless these are in many different blocks. Each number in a block can double the size of a BDD.
  void mixTemporaries() {
    constexpr size_t MostUnrelated = 3;
    IntEqClasses before = graph.blocks;
    for (const auto &[temporary, partners] : temporaries) {
      std::set<uint32_t> blocks;
      for (uint32_t partner : partners)
        if (!temporaries.contains(partner))
          blocks.insert(before.findLeader(partner));
      if (blocks.size() <= MostUnrelated)
        for (uint32_t partner : partners)
          graph.blocks.join(temporary, partner);
    }
  }

  /// Stops interleaving the bits of an array's elements if no computation combines them with each other or with another many-bit number.
  void separateLoneElements() {
    std::vector<uint32_t> sizes(graph.vertices.size());
    for (uint32_t number = 0; number < sizes.size(); ++number)
      ++sizes[graph.blocks.findLeader(number)];
    for (auto [number, vertex] : enumerate(graph.vertices))
      if (vertex.length > 1 && sizes[number] == 1 && !meetThemselves.contains(number) &&
          cells.digitsOf(*vertex.variables.front()) <= MaxUninterleavedBits)
        vertex.layout = Layout::ByElements;
  }

  /// Puts arrays that occur together into one block. A local variable of N instances counts as an array, but joins only arrays with at least N elements.
  void mixArrays(ArrayRef<uint32_t> vertices) {
    for (uint32_t a : vertices)
      for (uint32_t b : vertices)
        if (const VariableGraph::Vertex &one = graph.vertices[a], &other = graph.vertices[b];
            one.length >= other.variables.size() && other.length >= one.variables.size())
          mix({a, b}, Layout::ByElements);
  }

  /// Records that the vertices occur together in a term or step. The same set counts only once, with its greatest weight.
  void link(Vertices vertices, uint64_t weight) {
    makeSet(vertices);
    if (vertices.size() > 1)
      links[vertices] = std::max(links[vertices], weight);
  }

  void addTies(ArrayRef<uint32_t> vertices, uint64_t weight) {
    uint64_t others = vertices.size() - 1, share = weight / (others * others);
    if (share == 0)
      return;
    mixArrays(vertices);
    for (uint32_t a : vertices)
      for (uint32_t b : vertices)
        if (a != b)
          graph.vertices[a].edgeWeights[b] += share;
  }

  const Cells &cells;
  VariableGraph graph;
  Vertices inputs;
  StringMap<uint32_t> vertexOfKey;
  std::map<Vertices, uint64_t> links;
  std::map<uint32_t, std::set<uint32_t>> temporaries; ///< Maps each local scalar to the many-bit numbers that it is used with.
  std::set<uint32_t> meetThemselves; ///< The arrays of which one computation uses several elements, as in `a[i] + a[j]`.
  Naming naming;
  DenseMap<Term, Support> supports; ///< A cache for supportOf(), valid for the current `vertexOfVariable`.
};

} // namespace

VariableGraph variableGraphOf(const PremisePlan &plan, const Cells &cells) {
  return VariableGraphBuilder(cells).run(plan);
}

} // namespace tenon::rely
