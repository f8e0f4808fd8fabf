//===- GraphvizReader.cpp - Graphs as LTSs --------------------------------===//

#include "DotGraph.h"

#include "tenon/Core/Formats/Formats.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringMap.h"

namespace tenon {

namespace {

class DotReader {
public:
  DotReader(const DotGraph &graph, const std::shared_ptr<LabelTable> &table, DiagnosticEngine &diagnostics)
      : graph(graph), diagnostics(diagnostics), labels(table, diagnostics), builder(table) {
    for (const DotGraph::Node &node : graph.nodes)
      nodes.push_back({node});
  }
  std::optional<Lts> read(std::string name) {
    unsigned errors = diagnostics.errorCount();
    if (!addEdges() || !addUnusedLabels() || !findInitialState() || !buildLts())
      return std::nullopt;
    reportAcceptingStates();
    if (diagnostics.errorCount() != errors)
      return std::nullopt;
    return builder.build(std::move(name), LtsBuilder::Keep::All);
  }

private:
  struct Node : DotGraph::Node {
    bool isOutlinedAsInitial = false;
    bool hasIncoming = false, hasOutgoing = false, hasLabelledOutgoing = false;
    bool isVisible() const;
    bool looksAccepting() const;
    /// Returns true if this is the invisible source of the arrow that marks the initial state.
    bool isInitialArrowSource() const { return !isVisible() && !hasIncoming && hasOutgoing && !hasLabelledOutgoing; }
    bool isState() const { return isVisible() || hasIncoming || hasLabelledOutgoing; }
    bool isSinkNamed(const char *word) const { return !hasOutgoing && (name == word || label == word); }
    bool isError() const { return isSinkNamed("ERROR"); }
    bool isEnd() const { return isSinkNamed("END") && !isError(); }
  };
  /// One direction of an edge, as it is drawn.
  struct Edge {
    uint32_t from, to;
    const std::vector<LabelId> *actions;
    llvm::SMRange sourceRange;
  };

  bool reportError(llvm::SMRange where, const llvm::Twine &message) {
    diagnostics.error(where, message);
    return false;
  }
  /// Returns the actions of a label, one for each line, or null after an error.
  const std::vector<LabelId> *actionsOf(llvm::StringRef label, llvm::SMRange where);
  void addEdge(const Edge &edge);
  bool addEdges();
  bool addUnusedLabels();
  bool findInitialState();
  std::vector<uint32_t> orderedStates() const;
  bool buildLts();
  void reportAcceptingStates();

  const DotGraph &graph;
  DiagnosticEngine &diagnostics;
  ImportedLabels labels;
  LtsBuilder builder;
  std::vector<Node> nodes;
  std::vector<Edge> edges;
  llvm::StringMap<std::vector<LabelId>> actionsOfLabel;
  uint32_t initialNode = 0;
};

} // namespace

//===----------------------------------------------------------------------===//
// Edges and their actions
//===----------------------------------------------------------------------===//

/// Returns the label with Graphviz's three line-break escapes replaced by newlines, and double backslashes by single
/// ones.
static std::string unescaped(llvm::StringRef label) {
  std::string text;
  for (size_t i = 0; i < label.size(); ++i) {
    if (label[i] != '\\' || i + 1 == label.size()) {
      text += label[i];
      continue;
    }
    char c = label[++i];
    if (c == 'n' || c == 'l' || c == 'r')
      text += '\n';
    else
      text += c == '\\' ? std::string(1, c) : std::string{'\\', c};
  }
  return text;
}

const std::vector<LabelId> *DotReader::actionsOf(llvm::StringRef label, llvm::SMRange where) {
  auto [entry, isNew] = actionsOfLabel.try_emplace(label);
  if (!isNew)
    return &entry->second;
  std::string text = unescaped(label);
  for (llvm::StringRef line : llvm::split(text, '\n')) {
    if (line.trim().empty())
      continue;
    std::optional<LabelId> action = labels.intern(line.trim(), where);
    if (!action)
      return nullptr;
    entry->second.push_back(*action);
  }
  return &entry->second;
}

void DotReader::addEdge(const Edge &edge) {
  nodes[edge.from].hasOutgoing = true;
  nodes[edge.from].hasLabelledOutgoing |= !edge.actions->empty();
  nodes[edge.to].hasIncoming = true;
  edges.push_back(edge);
}

bool DotReader::addEdges() {
  using enum DotGraph::Direction;
  for (const DotGraph::Edge &edge : graph.edges) {
    if (edge.hasMarkup)
      return reportError(edge.sourceRange, "an HTML label cannot be the name of an action");
    if (edge.direction == Ambiguous)
      return reportError(edge.sourceRange,
                         "the direction of this edge is unclear; it needs one arrowhead, or two equal ones");
    const std::vector<LabelId> *actions = actionsOf(edge.label, edge.sourceRange);
    if (!actions)
      return false;
    if (edge.direction != Back)
      addEdge({edge.tail, edge.head, actions, edge.sourceRange});
    if (edge.direction != Forward)
      addEdge({edge.head, edge.tail, actions, edge.sourceRange});
  }
  return true;
}

bool DotReader::addUnusedLabels() {
  for (const std::string &lines : graph.unusedLabels) {
    const std::vector<LabelId> *actions = actionsOf(lines, graph.sourceRange);
    if (!actions)
      return false;
    for (LabelId label : *actions)
      builder.addLabel(label);
  }
  return true;
}

//===----------------------------------------------------------------------===//
// From a graph to a transition system
//===----------------------------------------------------------------------===//

bool DotReader::Node::isVisible() const {
  static const std::string invisible[] = {"point", "none", "plaintext", "plain"};
  return !llvm::is_contained(invisible, shape) && !style.contains("invis");
}

/// Finds the initial state by the rules of readDot(), and removes the arrow that marks it. Returns false after an
/// error.
bool DotReader::findInitialState() {
  const Edge *arrow = nullptr;
  for (const Edge &edge : edges) {
    if (!nodes[edge.from].isInitialArrowSource())
      continue;
    if (arrow)
      return reportError(edge.sourceRange, "a second arrow to a first state; a transition system has one");
    arrow = &edge;
  }
  if (arrow) {
    initialNode = arrow->to;
    edges.erase(edges.begin() + (arrow - edges.data()));
    return true;
  }
  auto isMarked = [](const Node &node) { return node.hasExplicitOutline; };
  auto marked = llvm::find_if(nodes, isMarked);
  bool hasMark = llvm::count_if(nodes, isMarked) == 1;
  if (hasMark)
    marked->isOutlinedAsInitial = true;
  else
    marked = llvm::find_if(nodes, [](const Node &node) { return node.isState(); });
  if (nodes.empty())
    return reportError(graph.sourceRange, "the graph has no nodes");
  initialNode = marked == nodes.end() ? 0 : static_cast<uint32_t>(marked - nodes.begin());
  // Taking the first node is only a guess, because drawings of automata often list their accepting states first.
  if (!hasMark && !edges.empty() && edges.front().from != initialNode)
    diagnostics
        .refuse(Warning::GuessedStart, nodes[initialNode].sourceRange,
                "no first state is marked; '" + nodes[initialNode].name +
                    "' would be taken, because it is mentioned first")
        .note("an arrow from a point marks it: __start [shape=point]; __start -> \"" + nodes[edges.front().from].name +
              "\";");
  return true;
}

/// Returns the states with the initial one first. The others are in numeric order if all names are numbers, and
/// otherwise in order of first mention.
std::vector<uint32_t> DotReader::orderedStates() const {
  std::vector<uint32_t> states;
  bool areNumbers = true;
  std::vector<uint64_t> numbers(nodes.size());
  for (uint32_t n = 0; n < nodes.size(); ++n)
    if (n == initialNode || (nodes[n].isState() && !nodes[n].isError())) {
      states.push_back(n);
      areNumbers &= !llvm::StringRef(nodes[n].name).getAsInteger(10, numbers[n]);
    }
  llvm::stable_sort(states, [&](uint32_t a, uint32_t b) {
    if (a == initialNode || b == initialNode)
      return a == initialNode && b != initialNode;
    return areNumbers && numbers[a] < numbers[b];
  });
  return states;
}

bool DotReader::buildLts() {
  std::vector<StateId> stateOf(nodes.size(), ErrorState);
  std::optional<StateId> end;
  for (uint32_t node : orderedStates()) {
    if (nodes[node].isEnd() && end) {
      stateOf[node] = *end;
      continue;
    }
    stateOf[node] = builder.addState();
    if (nodes[node].isError()) // An LTS cannot start in ERROR, so an initial ERROR node gets a silent step there.
      builder.add(stateOf[node], LabelTable::Tau, ErrorState);
    else if (nodes[node].isIdle)
      builder.setIdle(stateOf[node]);
    if (nodes[node].isEnd())
      end = stateOf[node];
  }
  if (end)
    builder.setEnd(*end);
  for (const Edge &edge : edges) {
    if (edge.actions->empty())
      return reportError(edge.sourceRange, "an edge needs a label, which names the action; a silent step is 'tau'");
    for (LabelId action : *edge.actions)
      builder.add(stateOf[edge.from], action, stateOf[edge.to]);
  }
  return true;
}

/// Returns true if the node is drawn as an accepting state. A double outline does not count on END, an idle state or
/// the initial state, where it has another meaning.
bool DotReader::Node::looksAccepting() const {
  return ((hasDoubleOutline && !isOutlinedAsInitial) || shape.starts_with("double")) && !isEnd() && !isIdle;
}

void DotReader::reportAcceptingStates() {
  auto accepting = llvm::find_if(nodes, std::mem_fn(&Node::looksAccepting));
  if (accepting == nodes.end() || llvm::all_of(orderedStates(), [&](uint32_t n) { return nodes[n].looksAccepting(); }))
    return;
  diagnostics
      .refuse(Warning::DroppedAcceptance, accepting->sourceRange,
              "'" + accepting->name + "' is drawn as an accepting state, but in a transition system all runs count")
      .note("a loop with an action of its own on each accepting state keeps the difference");
}

std::optional<Lts> readDot(llvm::StringRef text, std::string name, const std::shared_ptr<LabelTable> &table,
                           DiagnosticEngine &diagnostics) {
  std::optional<DotGraph> graph = parseDot(text, diagnostics);
  return graph ? DotReader(*graph, table, diagnostics).read(std::move(name)) : std::nullopt;
}

} // namespace tenon
