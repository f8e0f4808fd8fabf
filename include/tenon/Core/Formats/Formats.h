//===- tenon/Core/Formats/Formats.h - LTSs as text ------------------------===//
//
// Writers, and readers for what other tools write. docs/formats.md tells what each format can say and what is lost.
// A reader is given a text in a buffer of the diagnostics' sources. It returns nothing if it has reported an error, and
// otherwise an Lts whose state 0 is the first; all states of the file are kept. The names of actions become labels as
// importedLabel() says. Time is linear in the text.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_FORMATS_FORMATS_H
#define TENON_CORE_FORMATS_FORMATS_H

#include "tenon/Core/Formats/LabelNames.h"
#include "tenon/Core/Lts/Lts.h"
#include "tenon/Core/Lts/Network.h"
#include "tenon/Support/Diagnostics.h"
#include "tenon/Support/InputFormat.h"

#include "llvm/Support/Error.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/raw_ostream.h"

namespace tenon {

/// Marks an idle state: the attribute of a node in Graphviz, and the name of a state in a Hanoi omega-automaton.
constexpr llvm::StringLiteral IdleStateMark = "tenon_idle";

/// Writes the Aldebaran format: `des(0,T,S)`, then `(from,label,to)` sorted by (from, label, to). ERROR is -1, silent
/// steps are `tau`. A label is quoted unless it is made of letters, digits, `_`, `.` and `-` only; `i` is quoted too,
/// so that it is not read as silent. END and the alphabet's other labels have no place in the format. An idle state
/// gets a loop IdleStateMark. In the style of CADP, silent steps are `i`, and the label `i` is `_i`.
void writeAut(const Lts &lts, llvm::raw_ostream &os, LabelStyle style = LabelStyle::Plain);

/// How writeFsp() spells a system.
struct FspOptions {
  /// `property NAME = …`: meant for a deterministic system without silent steps and ERROR; what it lacks is then a
  /// violation.
  bool property = false;
  /// States are named after the action that leads to them on the least shortest path, `Send`, `Send2`, …, rather than
  /// `Q1`, `Q2`, …; a state other than the first that can do everything for ever is called `Anything`.
  bool readableNames = false;
  llvm::ArrayRef<std::string> stateNames = {}; ///< With `readableNames`, each nonempty entry replaces a generated name.
};

/// An FSP process that denotes the LTS up to strong bisimilarity, with its alphabet. Each reachable state becomes a
/// local process (`Q1`…, the first one under the process's name); labels with the same target are written as a set,
/// index parts as `a[1]`, runs of them as `a[1..3]`. Silent steps get a fresh label that is hidden, a label `@NAME`
/// marks accepting states, `+{…}` adds labels without transitions.
///
/// Fails, having written nothing, if `name` is not an upper-case identifier or if FSP cannot spell a label: one with
/// blanks that was imported, or a label `@X` that is not a self-loop named after the process.
llvm::Error writeFsp(const Lts &lts, llvm::StringRef name, llvm::raw_ostream &os, const FspOptions &options = {});

/// A label as FSP spells it: `a[1].b` for `a.1.b`. Nothing if it cannot: tau, keywords, labels with blanks.
std::optional<std::string> spellLabel(const LabelParts &label);
/// The same for a text that readPath() reads.
inline std::optional<std::string> spellLabel(llvm::StringRef text) {
  return spellLabel(LabelParts{readPath(text)});
}

/// Writes a Graphviz graph. It has one edge for each pair of states, with all its labels; ERROR is a node of its own,
/// END is doubly circled. Labels without transitions are in the graph's attribute `tenon_labels`, which Graphviz
/// ignores. If the states have `names`, these label the nodes.
void writeDot(const Lts &lts, llvm::raw_ostream &os, LabelStyle style = LabelStyle::Plain,
              llvm::ArrayRef<std::string> names = {});

/// The most labels that writeHoa() accepts. Its output is quadratic, because each label has to exclude all others.
constexpr unsigned MaxHoaLabels = 2000;

/// Writes a Hanoi omega-automaton that accepts all of its runs. A label is a proposition, of which exactly one is true
/// at each step; `tau` is the silent one. END and ERROR become states with these names. The time is
/// O(transitions + labels^2). Fails, having written nothing, if there are more than MaxHoaLabels labels.
llvm::Error writeHoa(const Lts &lts, llvm::raw_ostream &os, LabelStyle style = LabelStyle::Plain);

/// The network, not composed, as a Promela model for Spin: one process, a variable for each component, and an option
/// for each action and combination of local moves. States and transitions of the model (in Spin without partial-order
/// reduction) are those of searchSafety() one to one; a deadlock is an invalid end state, a move to ERROR fails an
/// assertion and is a loop at its source. Each state of successful termination, though, has one more step, to a valid
/// end state of its own. Hiding does not matter and is left out. Many options are nested, so that Spin can parse them.
///
/// Fails, having written nothing, if the network has priority or if an action has more than 10,000 combinations.
/// O(transitions), and for each action the product of its participants' choices of a target.
llvm::Error writePromela(const Network &network, llvm::raw_ostream &os);

/// The LTS object of the JSON schema (docs/schema.json).
void writeJson(const Lts &lts, llvm::json::OStream &json);
void writeJson(const Lts &lts, llvm::raw_ostream &os);

/// Reads Aldebaran text: `des(first, transitions, states)`, then a transition a line. Blanks, empty lines and CRLF do
/// not matter. Labels may be quoted (`""` inside is a quote); unquoted they end at the comma, unless it is between
/// brackets. `tau` and an unquoted `i` are silent; target -1 is ERROR. The initial state is 0 whatever the header says,
/// as in LTSA; a warning says so where that matters.
std::optional<Lts> readAut(llvm::StringRef text, std::string name, const std::shared_ptr<LabelTable> &table,
                           DiagnosticEngine &diagnostics);

/// Reads one directed graph with Graphviz's parser, in O(n log n). Every edge needs a label, each line of which is an
/// action. An edge counts in the directions in which its arrowheads are drawn, and is refused if it has none, or two
/// different ones. The first state is the target of the edge without a label from a node that is not drawn
/// (`shape=point|none|plaintext|plain` or `style=invis`); without one, it is the only node that differs from the
/// defaults by `peripheries=2` and not by its shape, as mCRL2 marks it, and else the first node that is mentioned. A
/// node ERROR, and nodes named or labelled END, are what they say if no edge leaves them.
std::optional<Lts> readDot(llvm::StringRef text, std::string name, const std::shared_ptr<LabelTable> &table,
                           DiagnosticEngine &diagnostics);

/// Reads one Hanoi omega-automaton, version 1, as a transition system over its propositions. At each step exactly one
/// of them is true, so that an edge stands for the transitions by those propositions that satisfy its label alone. A
/// step at which none is true is one of other processes: a loop for it says nothing, an edge to another state is
/// refused.
///
/// Acceptance is `t`, or a single `Inf` where states that do not accept are never left for one that does; moves to them
/// are moves to ERROR. Alternation, several first states and every other acceptance are refused.
std::optional<Lts> readHoa(llvm::StringRef text, std::string name, const std::shared_ptr<LabelTable> &table,
                           DiagnosticEngine &diagnostics);

/// Reads a text in a format that isAutomaton().
std::optional<Lts> readAutomaton(InputFormat format, llvm::StringRef text, std::string name,
                                 const std::shared_ptr<LabelTable> &table, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_CORE_FORMATS_FORMATS_H
