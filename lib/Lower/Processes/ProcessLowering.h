//===- ProcessLowering.h - One primitive process to its LTS ---------------===//

#ifndef TENON_LIB_LOWER_PROCESSES_PROCESSLOWERING_H
#define TENON_LIB_LOWER_PROCESSES_PROCESSLOWERING_H

#include "tenon/Lower/Processes/StateNames.h"

#include "llvm/ADT/DenseMap.h"

namespace tenon {

/// Lowers one instance of a primitive process, in the order of docs/semantics.md, Transition systems of processes.
///
/// Every combination of index values of a local process is an explicit state, numbered by arithmetic where all indices
/// are ranges, so that a reference costs no look-up; where an index is a set of labels, states are found by the text of
/// their indices, as LTSA does (`S[s]` with s = 2.3 is the state S.2.3).
class ProcessLowering {
public:
  ProcessLowering(Lowering &lowering, const ProcessModel &process, llvm::ArrayRef<Value> arguments, std::string name);
  Lowered<LtsRef> run();
  /// Instead of run(): the names of its states (StateNames.h).
  std::vector<SourceState> written();

private:
  /// The states of one local definition.
  struct Block {
    const LocalModel *local = nullptr;
    StateId base = 0;
    StateId count = 1;
    bool ranges = true;                             ///< All indices are ranges of numbers.
    llvm::SmallVector<Evaluator::Bounds, 2> bounds; ///< If `ranges`.
  };
  /// A state whose transitions are still to be made: a choice, or the rest of a prefix chain.
  struct Pending {
    StateId state;
    const BodyModel *choice;
    const AlternativeModel *alternative;
    size_t position;
    Environment env;
  };

  struct Edge {
    StateId from;
    LabelId label;
    StateId to;
  };

  /// Gives offers the labels that finish() gives to their transitions.
  void finishOffers();
  bool expand();
  std::string describeLargestPart() const;
  static uint64_t leastBytesOf(const Block &block);
  bool layOut();
  bool layOutBlock(Block &block);
  const Block &blockOf(StateId namedState) const;
  bool nameStates(const Block &block);
  bool checkDuplicates();
  bool emitBlock(const Block &block);
  bool emitPending();
  bool emitAlternative(StateId from, const AlternativeModel &alternative, size_t position, Environment &env);
  /// The state a body stands for; a new one for a choice.
  std::optional<StateId> target(const BodyModel *body, Environment &env);
  /// Follows the conditionals of a body; null is STOP.
  bool chooseBranch(const BodyModel *&body, const Environment &env);
  std::optional<StateId> referenceTarget(const BodyModel &reference, const Environment &env);
  std::optional<StateId> localTarget(const BodyModel &reference, const Environment &env);
  std::optional<StateId> insert(const CallModel &call, const Environment &env, StateId continuation);
  StateId findState(uint32_t group, llvm::ArrayRef<Value> indices) const;
  void dropUnreachedUndefined();
  std::string instance() const;
  void warnOfUndefined();
  bool resolveAliases();
  void reportCircle(llvm::ArrayRef<StateId> chain);
  LtsRef build();
  LtsRef finish(Lts lts);
  bool checkDeterministic(const Lts &lts);
  StateId newState() { return states++; }
  bool withinBudget();
  bool mayAllocate(size_t bytes);
  /// False at a limit.
  bool addEdge(Edge edge);
  StateId resolved(StateId s) const {
    auto entry = s < explicitStates ? alias.find(s) : alias.end(); // ErrorState cannot be a key.
    return entry == alias.end() ? s : entry->second;
  }

  Lowering &lowering;
  Evaluator &evaluator;
  DiagnosticEngine &diagnostics;
  const LabelTable &labels;
  const ProcessModel &process;
  std::string name;
  Environment parameters;
  LoweringFailure failure; ///< Why a member has given up. run() returns it.

  std::vector<Block> blocks;            ///< In the order of ProcessModel::locals.
  llvm::StringMap<StateId> namedStates; ///< States of blocks with label indices, by `group.text`.
  StateId states = 0;
  StateId explicitStates = 0;
  StateId emittedStates = 0; ///< The number of explicit states that emitBlock() has come to.
  StateId stopState = 0, endState = 0;
  llvm::DenseMap<StateId, StateId> alias; ///< Of explicit states that are another state.
  bool startsInError = false;
  bool hasIdleLocal = llvm::any_of(process.locals, [](const LocalModel &local) { return local.idle; });
  std::vector<StateId> idleStates; ///< Aliases among them are not resolved.
  std::vector<Edge> edges;
  std::vector<LabelId> extraLabels;
  std::vector<Pending> pending;
  bool keepsPlaces = false;
  std::vector<StateId> firstWithin; ///< If places are kept: for each explicit state, the first that was made for it.
  llvm::DenseMap<StateId, llvm::SMRange> firstAction; ///< Likewise, for each state with transitions.
  llvm::DenseMap<StateId, std::vector<SourceState::OutgoingAction>>
      offers; ///< Likewise, with the labels as they are written.

  /// A reference to a state that does not exist.
  struct Undefined {
    StateId from;
    const BodyModel *reference;
    llvm::SmallVector<Value, 2> indices;
  };
  std::vector<Undefined> undefined;
  StateId emitting = 0; ///< The state whose transitions are being made.
};

} // namespace tenon

#endif // TENON_LIB_LOWER_PROCESSES_PROCESSLOWERING_H
