//===- DotGraph.cpp - A graph as Graphviz reads it ------------------------===//
//
// libcgraph keeps no positions, but diagnostics and the comments that allow a construct need them. So the parser gets
// its text in short pieces, and each node or edge is placed in the text that had been read when it was created.
//
// This file uses only what Graphviz 2.42 and 14 have in common.
//
//===----------------------------------------------------------------------===//

#include "DotGraph.h"

#include "TextCursor.h"

#include "tenon/Core/Formats/Formats.h"
#include "tenon/Support/Characters.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/ScopeExit.h"
#include "llvm/ADT/StringExtras.h"

#include <cgraph.h>

#include <mutex>

namespace tenon {

namespace {

/// One call of libcgraph's parser. Only one may exist at a time, because the library's callbacks have no other way to
/// find it.
class DotParse {
public:
  explicit DotParse(llvm::StringRef text);
  DotParse(const DotParse &) = delete;
  DotParse &operator=(const DotParse &) = delete;
  ~DotParse();

  /// The graph, or null after an error or if the text has none.
  Agraph_t *graph() const { return hasError ? nullptr : root; }
  /// Returns the text after the graph.
  llvm::StringRef remainingText() const { return text.substr(offset); }
  /// Reports why there is no graph.
  void reportError(DiagnosticEngine &diagnostics) const;
  DotGraph takeGraph();

private:
  int readNextChunk(llvm::MutableArrayRef<char> buffer);
  void recordCreatedObject(int kind, void *object);
  /// Finds the last occurrence of a name or an arrow in the text that has just been read.
  llvm::SMRange findRecentToken(llvm::StringRef token) const;

  static inline DotParse *activeParse = nullptr;

  llvm::StringRef text, lastChunk;
  size_t offset = 0, offsetOfLastObject = 0;
  // libcgraph keeps pointers to these three structures until the graph is closed.
  Agiddisc_t idDiscipline = AgIdDisc;
  Agiodisc_t ioDiscipline = AgIoDisc;
  Agdisc_t discipline = AgDefaultDisc;
  Agraph_t *root = nullptr;
  bool hasError = false;
  std::vector<void *> graphs, nodes, edges;
  /// The graph under construction. Until takeGraph(), it has only source positions, and default shapes and outlines.
  DotGraph result;
};

} // namespace

//===----------------------------------------------------------------------===//
// Parsing
//===----------------------------------------------------------------------===//

static llvm::StringRef dotAttribute(void *object, llvm::StringLiteral name) {
  return agget(object, const_cast<char *>(name.data()));
}

DotParse::DotParse(llvm::StringRef text) : text(text), lastChunk(text.take_front(0)) {
  activeParse = this;
  ioDiscipline.afread = [](void *, char *buffer, int size) {
    return activeParse->readNextChunk({buffer, static_cast<size_t>(size)});
  };
  idDiscipline.idregister = [](void *, int kind, void *object) { activeParse->recordCreatedObject(kind, object); };
  idDiscipline.map = [](void *state, int kind, char *name, IDTYPE *id, int create) {
    std::string canonical = canonicalName(name);
    return AgIdDisc.map(state, kind, name ? canonical.data() : nullptr, id, create);
  };
  discipline.id = &idDiscipline;
  discipline.io = &ioDiscipline;
  agreseterrors();
  root = agread(this, &discipline);
  hasError = agerrors() >= AGERR;
}

/// Closes the graph, and resets the scanner after an error. The scanner of Graphviz 2.42 can remain inside a comment, a
/// string or HTML, and would start the next file in that state. The dummy text below closes whichever is open, and
/// stops at the next `@`, which stands for the end of input.
DotParse::~DotParse() {
  if (root)
    agclose(root);
  if (!graph())
    agmemread(("@*/@\"@" + std::string(text.count('<'), '>') + "@").c_str());
}

/// Gives the parser its next chunk of text, and returns the length. A chunk ends at a closing brace, so that nothing
/// after the graph is consumed, and after each statement, so that positions are exact. Unicode blanks become spaces,
/// CRLF becomes LF, and invisible characters are dropped.
int DotParse::readNextChunk(llvm::MutableArrayRef<char> buffer) {
  if (agerrors() >= AGERR)
    return 0;
  // Use larger chunks within a very long statement. The scanner rescans an unfinished token for each chunk, which would
  // make a huge token slow.
  llvm::StringRef ends = offset - offsetOfLastObject > tuning::MaxPreciseDotStatementBytes ? "}" : "}-;\n";
  size_t begin = offset, count = 0;
  while (count < buffer.size() && offset < text.size() && (count == 0 || !ends.contains(buffer[count - 1]))) {
    auto [kind, bytes] = firstCharacter(remainingText());
    if (kind != TextCharacter::Invisible && !remainingText().starts_with("\r\n"))
      buffer[count++] = kind == TextCharacter::Blank ? ' ' : text[offset];
    offset += kind == TextCharacter::Other ? 1 : bytes.size();
  }
  if (llvm::StringRef piece = text.slice(begin, offset).trim(); !piece.empty())
    lastChunk = piece;
  return static_cast<int>(count);
}

llvm::SMRange DotParse::findRecentToken(llvm::StringRef token) const {
  constexpr size_t MaxTokenLookBehind = 1024;
  llvm::StringRef recent = text.take_front(offset).take_back(MaxTokenLookBehind);
  auto joins = [&](size_t at) {
    auto isNamePart = [](char c) { return llvm::isAlnum(c) || c == '_'; };
    return at > 0 && at < recent.size() && isNamePart(recent[at - 1]) && isNamePart(recent[at]);
  };
  for (size_t end = recent.size(); end >= token.size() && !token.empty(); --end)
    if (recent.take_front(end).ends_with(token) && !joins(end - token.size()) && !joins(end))
      return TextCursor::rangeOf(recent.slice(end - token.size(), end));
  return TextCursor::rangeOf(lastChunk);
}

/// Records a graph, node or edge that the parser has just created. At this point a node has only its default
/// attributes.
void DotParse::recordCreatedObject(int kind, void *object) {
  offsetOfLastObject = offset;
  if (kind == AGRAPH) {
    if (graphs.empty())
      result.sourceRange = TextCursor::rangeOf(lastChunk.take_until([](char c) { return c == '{'; }).rtrim());
    graphs.push_back(object);
  } else if (kind == AGNODE) {
    nodes.push_back(object);
    DotGraph::Node &node = result.nodes.emplace_back();
    node.shape = dotAttribute(object, "shape");
    node.hasDoubleOutline = dotAttribute(object, "peripheries") == "2";
    node.sourceRange = findRecentToken(agnameof(object));
  } else {
    edges.push_back(object);
    result.edges.emplace_back().sourceRange = findRecentToken("->");
  }
}

void DotParse::reportError(DiagnosticEngine &diagnostics) const {
  if (!hasError) {
    diagnostics.error(TextCursor::rangeOf(lastChunk), "expected 'digraph'");
    return;
  }
  // Drop the line number from the library's message, because it is wrong after a multi-line string.
  std::unique_ptr<char, decltype(&std::free)> message(aglasterr(), &std::free);
  auto [cause, detail] = llvm::StringRef(message ? message.get() : "syntax error").split('\n').first.split(" in line ");
  detail = detail.ltrim("0123456789");
  llvm::StringRef token = detail;
  bool hasToken = token.consume_front(" near '") && token.consume_back("'");
  constexpr size_t MaxErrorDetailLength = 100;
  diagnostics.error(hasToken ? findRecentToken(token) : TextCursor::rangeOf(lastChunk),
                    "Graphviz cannot read the graph: " + cause + detail.take_front(MaxErrorDetailLength));
}

//===----------------------------------------------------------------------===//
// Attributes
//===----------------------------------------------------------------------===//

static DotGraph::Direction drawnDirection(void *edge) {
  using enum DotGraph::Direction;
  llvm::StringRef dir = dotAttribute(edge, "dir");
  auto arrowhead = [&](llvm::StringLiteral end, bool isDrawn) -> llvm::StringRef {
    llvm::StringRef shape = isDrawn ? dotAttribute(edge, end) : "none";
    return shape.empty() ? "normal" : shape;
  };
  llvm::StringRef head = arrowhead("arrowhead", dir != "back" && dir != "none");
  llvm::StringRef tail = arrowhead("arrowtail", dir == "back" || dir == "both");
  if (head == tail)
    return head == "none" ? Ambiguous : Both;
  if (tail == "none")
    return Forward;
  return head == "none" ? Back : Ambiguous;
}

DotGraph DotParse::takeGraph() {
  llvm::DenseMap<void *, uint32_t> numbers;
  for (auto [object, node] : llvm::zip_equal(nodes, result.nodes)) {
    numbers.try_emplace(object, numbers.size());
    node.name = agnameof(object);
    node.label = dotAttribute(object, "label");
    node.style = dotAttribute(object, "style");
    node.isIdle = dotAttribute(object, IdleStateMark) == "true";
    bool hasDefaultRing = std::exchange(node.hasDoubleOutline, dotAttribute(object, "peripheries") == "2");
    std::string defaultShape = std::exchange(node.shape, dotAttribute(object, "shape"));
    node.hasExplicitOutline = node.hasDoubleOutline && !hasDefaultRing && node.shape == defaultShape;
  }
  for (auto [object, edge] : llvm::zip_equal(edges, result.edges)) {
    edge.tail = numbers.at(agtail(static_cast<Agedge_t *>(object)));
    edge.head = numbers.at(aghead(static_cast<Agedge_t *>(object)));
    llvm::StringRef label = dotAttribute(object, "label");
    edge.label = label;
    edge.hasMarkup =
        label.find_first_of("<&\\\n") != llvm::StringRef::npos && aghtmlstr(const_cast<char *>(label.data()));
    edge.direction = drawnDirection(object);
  }
  for (void *object : graphs)
    if (llvm::StringRef labels = dotAttribute(object, DotUnusedLabelsAttribute); !labels.empty())
      result.unusedLabels.push_back(labels.str());
  return std::move(result);
}

/// Returns true if the text has only blanks and comments. The test parses it between the name and the body of a dummy
/// graph.
static bool isOnlyBlanksAndComments(llvm::StringRef text) {
  std::string wrapped = ("digraph g\n" + text + "\n{}").str();
  DotParse parse(wrapped);
  return parse.graph() && parse.remainingText().empty();
}

/// Parses the graph at the start of the text, and removes it from the text.
static std::optional<DotGraph> consumeDotGraph(llvm::StringRef &text, DiagnosticEngine &diagnostics) {
  DotParse parse(text);
  if (!parse.graph()) {
    parse.reportError(diagnostics);
    return std::nullopt;
  }
  DotGraph graph = parse.takeGraph();
  if (!agisdirected(parse.graph())) {
    diagnostics.error(graph.sourceRange,
                      "a graph without directions is no transition system; it has to be a 'digraph'");
    return std::nullopt;
  }
  text = parse.remainingText().ltrim();
  return graph;
}

std::optional<DotGraph> parseDot(llvm::StringRef text, DiagnosticEngine &diagnostics) {
  // Reject null characters: libcgraph would truncate a name there, and could confuse two names.
  if (size_t at = text.find('\0'); at != llvm::StringRef::npos) {
    diagnostics.error(TextCursor::rangeOf(text.substr(at, 1)), "a graph cannot contain a null character");
    return std::nullopt;
  }
  static std::mutex library;
  std::scoped_lock lock(library);
  llvm::scope_exit restoreMessages([level = agseterr(AGMAX)] { agseterr(level); }); // AGMAX silences libcgraph.
  std::optional<DotGraph> graph = consumeDotGraph(text, diagnostics);
  if (graph && !isOnlyBlanksAndComments(text)) {
    diagnostics.error(TextCursor::rangeOf(text.take_front(1)), "unexpected text after the graph; a file has one");
    return std::nullopt;
  }
  return graph;
}

} // namespace tenon
