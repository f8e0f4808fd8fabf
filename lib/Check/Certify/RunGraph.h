//===- RunGraph.h - Runs as a formula sees them ---------------------------===//
//
// For the independent checker: nothing here is shared with the translation of formulas to automata.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_CERTIFY_RUNGRAPH_H
#define TENON_LIB_CHECK_CERTIFY_RUNGRAPH_H

#include "ConfigurationGraph.h"

#include "tenon/Core/Search/ThreadSearch.h"
#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// A formula as a list of its subformulas, operands first. U, W, <> and [] are all read as an until or the negation of
/// one: an until *arrives* at a position, or *goes on* there and holds at the next, or fails.
class FlatFormula {
public:
  using Op = TemporalFormula::Op;
  /// What is true at a position: for each subformula.
  using Values = std::vector<bool>;

  FlatFormula(const Model &model, const TemporalFormula &formula);

  size_t size() const { return nodes.size(); }
  /// The fluents that occur, as indices into the model's.
  const std::vector<uint32_t> &fluents() const { return fluentIndices; }
  const Model &theModel() const { return model; }
  /// The labels that it can tell from tau.
  const std::set<LabelId> &labels() const { return mentioned; }

  bool isNext(size_t i) const { return nodes[i].op == Op::Next; }
  bool isUntil(size_t i) const {
    Op op = nodes[i].op;
    return op == Op::Until || op == Op::WeakUntil || op == Op::Eventually || op == Op::Always;
  }
  /// Whether the subformula is the negation of its until.
  bool isNegated(size_t i) const { return nodes[i].op == Op::WeakUntil || nodes[i].op == Op::Always; }
  size_t lhs(size_t i) const { return nodes[i].lhs; }
  bool arrives(size_t i, const Values &values) const;
  bool goesOn(size_t i, const Values &values) const;
  /// The value of a subformula without a temporal operator of its own, from those of its operands. `fluents` are those
  /// of fluents().
  bool now(size_t i, LabelId label, const std::vector<bool> &fluents, const Values &values) const;

private:
  struct Node {
    Op op;
    const TemporalFormula *source;
    size_t lhs = 0, rhs = 0;
  };
  size_t add(const TemporalFormula &formula);

  const Model &model;
  std::vector<Node> nodes;
  std::map<const TemporalFormula *, size_t> known;
  std::vector<uint32_t> fluentIndices;
  std::set<LabelId> mentioned;
};

/// What a formula sees of a step: its label (tau if the formula does not mention it) and the fluents after it.
struct Position {
  LabelId label = LabelTable::Tau;
  std::vector<bool> fluents;
  std::set<unsigned> waiting = {}; ///< Under weak fairness, these threads were able to move, and others did instead.
  friend auto operator<=>(const Position &, const Position &) = default;
};

/// Runs are the paths from node 0, which is before the first step.
struct RunGraph {
  std::vector<Position> positions;
  Rows next;
};

/// The threads that are able to move in a configuration, and do not move by this rule.
std::set<unsigned> waitingThreads(ConfigurationGraph &graph, uint32_t configuration, LabelId rule,
                                  const ThreadRoles &threads);

/// After a step into ERROR, any steps follow.
struct RunGraphOptions {
  /// Where nothing is possible, silence follows for ever; otherwise runs end there.
  bool rests = true;
  const ThreadRoles *threads = nullptr; ///< They are given for weak fairness.
  /// If this is given, the rules that it calls spurious may be taken only for a while. The runs then also say when that
  /// is over. With `haveCeased`, it is over from the start.
  const ThreadRoles *ceasing = nullptr;
  bool haveCeased = false;
  size_t limit =
      0; ///< The maximum number of nodes. The limit on steps is tuning::MaxCertifierStepsPerNode times as large.
};

class RunGraphBuilder {
public:
  static constexpr uint32_t Chaos = ConfigurationGraph::Error;

  /// `occurring`: all labels that any step can have.
  RunGraphBuilder(const FlatFormula &formula, ConfigurationGraph &configurations, const std::set<LabelId> &occurring,
                  const RunGraphOptions &options);

  /// The runs that begin with these steps and go on from a configuration, or with any steps (Chaos). Nullopt: too
  /// large.
  std::optional<RunGraph> build(const std::vector<LabelId> &prefix, uint32_t from);

private:
  using Key = std::tuple<uint32_t, Position, bool>;
  Position after(const Position &position, LabelId label) const;
  uint32_t add(uint32_t configuration, Position position, bool hasCeased);
  void expand(uint32_t node);

  const FlatFormula &formula;
  ConfigurationGraph &configurations;
  std::vector<LabelId> letters;
  RunGraphOptions options;
  RunGraph graph;
  std::map<Key, uint32_t> numbers;
  std::vector<uint32_t> configurationOf;
  std::vector<bool> hasCeasedAt;
};

} // namespace tenon

#endif // TENON_LIB_CHECK_CERTIFY_RUNGRAPH_H
