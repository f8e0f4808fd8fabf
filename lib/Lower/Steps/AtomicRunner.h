//===- AtomicRunner.h - Symbolic execution of one step --------------------===//
//
// Executes the statements of a step on terms, along all paths at once. A *duty* is the fairness obligation of a `weak` or `strong` statement. A *partial step* ends at a shared read or a synchronization, and exists only for race detection (ProgramTransition::isPartialStep). A *decision* is a `select` or a `choose`.
//
// The functions are documented at their definitions, in AtomicSteps.cpp unless a heading names another file.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_STEPS_ATOMICRUNNER_H
#define TENON_LIB_LOWER_STEPS_ATOMICRUNNER_H

#include "../Ranges/BoundSlice.h"
#include "AtomicSteps.h"

#include "tenon/Core/Program/ArrayTerms.h"
#include "tenon/Core/Program/Clean.h"

#include "llvm/ADT/SmallPtrSet.h"

#include <map>
#include <set>

namespace tenon {

class AtomicRunner {
public:
  /// Maps each `weak` and `strong` statement to the temporary that counts its executions. The temporaries with the following IDs hold its operands.
  using DutyRecords = llvm::DenseMap<const ir::Stmt *, VariableId>;

  /// The context of a step. `variables` lists the component's own variables, then shared ones, then temporaries.
  struct Frame {
    llvm::ArrayRef<ProgramVariable> variables;
    VariableId firstShared, firstTemporary;
    VariableIds idOf;
    llvm::ArrayRef<ChannelModel> channels = {};
    StepRules rules = {};
    bool rangesEndLoops = false;     ///< True if ranges end loops even on a path where a value may have left its range.
    bool allowsLoopTerms = true;     ///< If false, every loop is unrolled, which may make more of its results constant.
    bool writesOutDecisions = false; ///< True to prefer unrolling a loop with decisions to a compact form.
    DutyRecords dutyRecords = DutyRecords();
  };

  static DutyRecords addDutyRecords(llvm::ArrayRef<StepPath::Piece> pieces, std::vector<ProgramVariable> &variables);

  AtomicRunner(const Frame &frame, TermContext &terms, std::optional<Diagnostic> &problem);
  ComputedBody compute(const ir::Stmt &body, const llvm::DenseMap<const ir::Variable *, VariableId> &own);
  std::vector<AtomicStep> steps(llvm::ArrayRef<StepPath::Piece> pieces, bool withHalves, bool withConstants);

  std::vector<SharedAccess> readsBeforeSync; ///< The shared variables that the step reads before it synchronizes, for ProgramLocation::reads.
  bool leavesRange = false; ///< True if a value may leave its range, which rules out ProgramAction::halves.
  std::set<VariableId> brieflyOutOfRange; ///< The shared variables that may leave their ranges and be assigned again within the step (see JointStep).

private:
  using Kind = ir::Stmt::Kind;
  using Cause = FailureCauses::Cause;

  /// The guard and the failure condition, either before or after the step's communication.
  struct Phase {
    std::vector<Term> guard;
    Term failure = nullptr;
  };

  /// A variable, or one of its elements, that may be temporarily outside of its range.
  struct OutOfRangePlace {
    VariableId variable;
    Term index;
    llvm::SMRange statement;
    bool operator==(const OutOfRangePlace &other) const { return variable == other.variable && index == other.index; }
  };

  /// The symbolic state of one path through the step. Paths with the same `mergeGroup` have mutually exclusive guards and agree up to their communication, so they can be merged.
  struct PathState {
    AtomicStep step;
    Phase before, now;
    std::map<VariableId, Term> values; ///< The current values of the assigned variables.
    unsigned choice = 0;
    bool surelyFails = false;
    /// Two conditions that are used only under a `bound`: that some value has left its range, and that the step therefore fails unless the bound cuts it off.
    Term overflow = nullptr, deferredRangeFailure = nullptr;
    std::vector<OutOfRangePlace> outOfRangePlaces;
    /// The conditions that the step has read a shared variable, and that it has written one without reading any.
    Term hasRead = nullptr, overwrites = nullptr;
    bool hasTakenSelect = false; ///< True if the path may have taken one of several branches of a `select`.
    Term numbers = nullptr; ///< While an iteration's `select` and `choose` statements are counted, an upper bound on their combined outcomes so far.
  };

  /// Not a std::vector, which would copy the paths when it grows, because their move constructor may throw.
  using Paths = llvm::SmallVector<PathState, 0>;

  llvm::ArrayRef<ProgramVariable> trustedVariables() const;
  Term simplified(Term term) const;
  Diagnostic &rejectStep(llvm::SMRange where, const llvm::Twine &message);

  // Values
  Term currentValue(const PathState &way, VariableId id) const;
  Term withCurrentValues(Term term, const PathState &way, llvm::DenseMap<Term, Term> &done);
  void noteAccess(SharedAccess access, PathState &way);
  void addAttempt(PathState way, llvm::ArrayRef<SharedAccess> reads = {});
  void addAttemptsAtSync(const PathState &way);
  Term valueOf(const ir::Expr &expression, PathState &way);
  Term valueOf(const ir::Expr &expression, PathState &way, llvm::DenseMap<Term, Term> &done);
  std::vector<Term> scalarsOf(Term value);
  static llvm::ArrayRef<ir::ExprRef> partsOf(const ir::ExprRef &e);
  std::vector<Term> valuesOf(const ir::ExprRef &row, PathState &way);
  std::vector<Term> sentOf(const ir::ExprRef &row, llvm::ArrayRef<DataType> types, PathState &way);
  std::vector<DataType> typesOfResult(const MessageType *message) const;
  void check(PathState &way, Term condition, Cause cause = {});
  void checkDespiteTypes(PathState &way, Term condition);
  Term orFalse(Term condition) const;
  void checkDeferredRanges(PathState &way);
  static void addCauses(PathState &way, llvm::ArrayRef<Cause> more);
  bool trustsInputs(const ProgramAction &action) const;
  bool isKnownWithin(const PathState &way, const ProgramVariable &type, Term value) const;
  Term staysInParametricRange(DataType range, Term array, llvm::DenseMap<Term, Term> &done);
  void checkParametricRange(PathState &way, const ProgramVariable &type, Term value);
  void checkRange(PathState &way, const ProgramVariable &type, Term scalar);
  bool awaitsSyncPartner(const PathState &way) const { return needsPartner && !way.step.communication; }
  void await(PathState &way, Term condition);
  void assume(PathState &way, Term condition);
  Term evaluateBranch(const ir::Expr &condition, PathState &way, Term &earlierFailure, bool mayPartPartners);
  Term withDefinedElements(Term term, llvm::DenseMap<Term, Term> &done);
  Term definedAfterFailure(Term earlierFailure, Term condition);
  void restoreFailure(PathState &way, Term earlierFailure, Term outcome);
  void restrictPath(PathState &way, Term condition);
  void assumeCondition(PathState &way, const ir::Expr &condition, bool isNegated, bool isBranch);
  static bool hasComputedPositions(Term array, llvm::SmallPtrSetImpl<Term> &seen);
  Term mayLeaveRange(const PathState &way, const ProgramVariable &type, Term array, llvm::DenseMap<Term, Term> &done);
  Term lastUncheckedPosition(const PathState &way, const ProgramVariable &type, Term array,
                             llvm::DenseMap<Term, Term> &done);
  void checkArrayRange(PathState &way, const ProgramVariable &type, Term array, Term tested = nullptr);
  Term storedArray(PathState &way, const ProgramVariable &type, Term array, bool checks, Term tested = nullptr);
  void store(PathState &way, const ir::ExprRef &target, llvm::ArrayRef<Term> values, bool checks = true,
             const decltype(PathState::values) *earlier = nullptr);

  // Actions
  bool isBuffered(const ir::Stmt &action) const;
  void suggestSharedChannel(const ir::Stmt &action);
  void endFirstHalf(PathState &way);
  void refuseOverflow(const PathState &way);
  void synchronize(PathState &way, const ir::Stmt &source, ActionKind kind, LabelId label);
  void communicate(PathState &way, const ir::Stmt &source);
  Paths pick(const ir::Stmt &source, PathState way);
  void addDuty(const ir::Stmt &s, std::vector<Term> recorded, PathState &way);
  void runFairnessMark(const ir::Stmt &s, PathState &way);
  void noteRead(const ir::Stmt &read, PathState &way);
  Paths runSimple(const ir::Stmt &s, PathState way);

  // Control
  void mergeInto(PathState &way, const PathState &other);
  Paths mergePaths(Paths ways, Kind arrived = Kind::Block);
  Paths runOnActivePaths(const ir::Stmt &statement, Paths ways);
  bool isRuledOut(const ir::Expr &condition, const PathState &way);
  bool endsByRanges(const ir::Expr &test, Term goesOn, PathState &way);
  Paths splitOnTest(const ir::Stmt &statement, Paths ways, Paths &others);

  // The forms of a loop (StepLoops.cpp)

  /// A snapshot of the runner's state before a trial translation of a loop, which rollBack() restores.
  struct Checkpoint {
    unsigned statements;
    std::vector<SharedAccess> readsBeforeSync;
    size_t attempts;
  };

  /// The translation of a loop with several paths through its body, in a form whose size is independent of the number of iterations.
  struct CompactLoop {
    Paths ways = {};
    bool scalesWithMembers = false; ///< True if the cost depends on how many members the container has in a state, and not on its capacity.
    int64_t capacity = 0; ///< The maximum number of iterations in any state, if each one multiplies the paths.
  };

  Checkpoint mark() const { return {statements, readsBeforeSync, attempts.size()}; }
  void rollBack(const Checkpoint &mark);
  void chooseUpTo(Term index, Term high, const llvm::DynamicAPInt &most, PathState &way);
  bool hasFinalFailure(const PathState &way) const;
  Paths runBody(const ir::Stmt &loop, Paths ways, Paths &left);
  Paths runIteration(const ir::Stmt &loop, PathState way, Paths &left);
  bool seemsToTerminate(const ir::Stmt &loop, PathState way);
  bool affectsBound(const ir::Stmt &loop);
  Paths runFailedIterations(const ir::Stmt &loop, PathState way, Paths &left);
  void exitFailedPaths(const ir::Stmt &loop, Paths &ways, Paths &left);
  std::optional<Paths> unrollStepLoop(const ir::Stmt &loop, Paths ways,
                                      llvm::function_ref<bool(size_t ways)> givesUp = {});
  std::optional<Paths> unrollIfItFits(const ir::Stmt &loop, const PathState &way, unsigned most, int64_t capacity = 0);
  bool dependsOnContainer(Term rounds) const;
  bool iteratesOverMembers(const ir::Stmt &loop, const PathState &way);
  std::optional<CompactLoop> compactLoop(const ir::Stmt &loop, const PathState &way);
  std::optional<Paths> encodeShortLoop(const ir::Stmt &loop, const PathState &way);
  std::optional<Paths> runBranchingLoop(const ir::Stmt &loop, const PathState &way);
  Paths runLoop(const ir::Stmt &loop, PathState way);

  // Loops that become Loop terms (KeptLoops.cpp)

  /// The branch of each `select` that belongs to a loop's main path, the one that a Loop term repeats. The other branches start new paths.
  enum class UsualBranch { None, First, Last };

  /// What is known about the decisions (`select` and `choose`) in one iteration.
  struct DecisionCount {
    Term numbers = nullptr; ///< The maximum of PathState::decisionOutcomeCount after any decision.
    std::optional<std::vector<Term>> commonGuard = {}; ///< The guard conjuncts that hold at every decision.
    bool isComplete = true; ///< True if the decisions of every inner loop have been counted.
    bool scalesWithMembers = true; ///< False if a `choose` has a fixed or filtered range, so that many counted outcomes are impossible.
  };

  /// One symbolic iteration of a loop. It starts with a placeholder (an Index term) for each value that it may change.
  struct Iteration {
    std::map<VariableId, Term> indices = {};
    /// Placeholders for the other variables that the loop assigns. One is used only if its variable turns out to change.
    std::map<VariableId, Term> spareIndices = {};
    bool countsDecisions = false;
    std::array<Term, 5> flagIndices = {};
    std::vector<OutOfRangePlace> outOfRangePlaces = {};

    Term test = nullptr;
    std::vector<CarriedValue> values = {}; ///< The loop-carried values, starting with those of `placeholderOfVariable`.
    /// The paths that leave the loop, followed by the one that continues it. In that last path, the variables are reset to their placeholders.
    Paths ways = {};
    bool hasOtherPaths = false; ///< True if further paths continue the loop, which `exitingAndContinuingPaths` omits.
    bool hasCompetingPath = false; ///< True if another path may be enabled together with the continuing one.
    bool hasAttempts = false; ///< True if the iteration creates a partial step, for race detection, after the step's communication.
    bool hasAccesses = false; ///< True if any path accesses shared data. The paths themselves do not record these accesses.
    std::vector<SharedAccess> reads = {}, accesses = {}; ///< The shared reads of all paths before they synchronize, and the shared accesses of the continuing path.
    DecisionCount decisions = {};
  };

  static std::array<Term *, 5> flagsOf(PathState &way);
  Term carriedIndex(size_t number, const Sort &sort, const IndexRange &range);
  std::map<VariableId, Term> indicesFor(const ir::Stmt &loop);
  PathState pathAtIterationStart(const Iteration &round, PathState way) const;
  bool executeLoopBody(const ir::Stmt &loop, PathState &before, Iteration &round);
  bool dropRefutedGuesses(PathState &before, Iteration &round);
  bool findLoopFixpoint(const ir::Stmt &loop, PathState &before, Iteration &round);
  std::optional<int64_t> maxIterationsOf(const ir::Stmt &loop, const Iteration &round, const PathState &before);
  bool isWorthUnrolling(const Iteration &round, int64_t rounds);
  void addResults(const Iteration &round, Term test, int64_t rounds, llvm::ArrayRef<Term> wanted,
                  std::vector<Term> &results);
  std::vector<Term> allResultsOf(const Iteration &round, Term test, int64_t rounds);
  std::vector<Term> resultsOf(const Iteration &round, Term test, int64_t rounds, const PathState &before);
  void instantiate(llvm::ArrayRef<Term *> places, const Iteration &round, llvm::ArrayRef<Term> values);
  Paths pathsAfterLoop(Iteration round, int64_t rounds, const PathState &before);
  bool keepWaitsAfterMessage(const ir::Stmt &loop, PathState &way);
  bool hasSinglePathBody(const ir::Stmt &loop) const;
  void guessCounters(const ir::Stmt &loop, const PathState &before, Iteration &round);
  std::optional<Paths> buildLoopTerm(const ir::Stmt &loop, PathState way);
  std::optional<int64_t> findUsualIteration(const ir::Stmt &loop, PathState &way, Iteration &round);
  void noteLoopAccesses(Iteration &round, int64_t rounds, Term counter, Term isCompleted, PathState &way);
  Term choosePosition(const Iteration &round, int64_t rounds, PathState &way);
  Paths runUsualIterations(const ir::Stmt &loop, Iteration round, int64_t rounds, PathState way, Paths &left);
  std::optional<CompactLoop> skipUsualIterations(const ir::Stmt &loop, const PathState &start, UsualBranch usual);

  // Loops whose decisions are one choice (LoopChoices.cpp)

  /// The temporaries that hold the digits of a loop's decision number: one nondeterministic integer that encodes the outcomes of all `select` and `choose` statements in the loop.
  struct Digits {
    VariableId ofLaterIterations, ofIteration;
    VariableId unused; ///< The sum of the digits that earlier iterations have left unused.
  };

  /// Upper bounds on the outcomes of a loop's `select` and `choose` statements, as terms over the state. `totalOutcomes` is `outcomesPerIteration` to the power of `iterationCount`.
  struct LoopNumbers {
    Term ofIteration = nullptr, rounds = nullptr, all = nullptr;
    bool spansScaleWithMembers = true; ///< Copied from the DecisionCount of one iteration.
  };

  static bool makesDecisions(const ir::Stmt &code);
  bool splitsPaths(const ir::Stmt &code) const;
  Digits digits() const;
  Term takeDigit(PathState &way, VariableId from, Term base);
  void takeIterationDigit(PathState &way);
  Paths selectByDigit(const ir::Stmt &select, PathState way);
  Paths pickByDigit(const ir::Stmt &pick, PathState way);
  void countDecision(PathState &way, Term outcomes);
  Paths countInnerLoop(const ir::Stmt &loop, PathState way);
  std::optional<LoopNumbers> numbersOf(const ir::Stmt &loop, PathState way);
  Term chooseNumber(const LoopNumbers &numbers, const llvm::DynamicAPInt &most, PathState &way);
  std::optional<Paths> runByNumber(const ir::Stmt &loop, Term number, PathState way, Paths &left);
  std::optional<CompactLoop> encodeDecisions(const ir::Stmt &loop, PathState way);

  // Loops with `weak` or `strong` (LoopDuties.cpp)

  /// A `weak` or `strong` statement inside a loop. While the loop runs, its executions are only recorded in temporaries.
  struct DeferredDuty {
    const ir::Stmt *statement;
    VariableId passes;
    std::vector<VariableId> values = {}; ///< The temporaries with the operands of the chosen execution. Empty if the loop does not change the operands.
  };

  const DeferredDuty *deferredDutyOf(const ir::Stmt &s) const;
  bool recordsDuty(VariableId id) const;
  Term chosenPassIndex() const;
  void recordPass(const DeferredDuty &duty, PathState &way);
  Term choosePass(Term passes, PathState &way);
  void addRecordedDuties(PathState &way);
  Paths splitByDuties(Paths ways);
  std::optional<CompactLoop> deferDuties(const ir::Stmt &loop, const PathState &way);

  // Statements
  Term matchesNoBranch(const ir::Stmt &select, const PathState &way);
  Paths runSelect(const ir::Stmt &select, PathState way);
  Paths withoutBlocked(Paths ways) const;
  bool countStatement(const ir::Stmt &statement);
  Paths runLocked(const ir::Stmt &locked, PathState way);
  static Paths singlePath(PathState way);
  Paths run(const ir::Stmt &statement, PathState way);
  Paths runPiece(const StepPath::Piece &piece, PathState way);
  AtomicStep finishStep(PathState &way);
  void completeHalves(ProgramAction &action);

  static constexpr unsigned MaxStatements = 100'000;
  /// The first IDs of the Index terms that the runner generates. They lie far above the indices of binders, which the layout pass numbers from 0.
  static constexpr uint32_t FirstOwnIndex = 1 << 30, FirstCarriedIndex = 3U << 30;
  /// Loops nested deeper than MaxLoopTermDepth are unrolled, for at most MaxUnrolledIterations iterations.
  static constexpr unsigned MaxLoopDepth = 4, MaxIterations = 256;
  static constexpr unsigned MostDeviations = 3;
  static constexpr uint32_t FirstIterationIndex = FirstOwnIndex - MaxLoopDepth,
                            ChosenPassIndex = FirstIterationIndex - 1;

  llvm::ArrayRef<ChannelModel> channels;
  RangeTests rangeTests;
  llvm::BitVector stretchable, ignoredByBound;
  bool makesAttempts, inColumns, rangesEndLoops, allowsLoopTerms, writesOutDecisions;
  VariableId ownVariables;
  VariableId stateVariables; ///< The number of `variables` that are not temporaries.
  llvm::ArrayRef<ProgramVariable> variables;
  TermContext &terms;
  mutable RangeSimplifier ranges{trustedVariables(), terms};
  RangeSimplifier declaredRanges{variables, terms};
  Term falseTerm = terms.boolean(false);
  Term deferredFailure = falseTerm; ///< The earlier failure condition, which evaluateBranch() removes from the path while it evaluates a branch condition.
  std::optional<Diagnostic> &problem;
  DataTerms expressions, rangeFreeExpressions;
  ArrayElements elements{terms};
  llvm::SMRange currentStatement; ///< The innermost statement that is being run.
  size_t polledTerms = terms.size();
  unsigned choices = 0, statements = 0, loopDepth = 0;
  uint64_t effort = 0;               ///< The number of statements executed, including those rolled back.
  uint64_t effortLimit = UINT64_MAX; ///< The value of `totalStatementCount` at which unrolling a loop is abandoned.
  bool needsPartner = false;         ///< True if some path through the step has a communication, a call or an action.
  enum class RangeTest { Now, Late, AtEnd } rangeTest = RangeTest::Now; ///< Always FailAtOnce, except during a store and the checks at the end of the step.
  OutOfRangePlace currentStore{};
  Paths attempts;
  /// The actions and tests of the step that is being executed.
  llvm::ArrayRef<StepPath::Piece> path;
  std::optional<BoundSlice> boundSlice; ///< The statements that can affect whether the `bound` cuts the step. Built on demand, since few steps need it.
  bool splitsIntoHalves = false;
  bool isInLoopOverMembers = false; ///< True while running an iteration whose test satisfies dependsOnContainer().
  const ir::Stmt *decidingLoop = nullptr; ///< The enclosing loop whose `select` and `choose` statements are decided by the digits of one chosen number, or null.
  const ir::Stmt *labelBeforeLoop = nullptr; ///< The communication that the path had on entering `decisionNumberLoop`.
  Term iterationBase = nullptr; ///< If set, each iteration of `decisionNumberLoop` consumes one digit in this base.
  DecisionCount *decisionCount = nullptr; ///< Collects the outcomes of the current iteration's `select` and `choose` statements. Null unless they are being counted.
  DutyRecords dutyRecords;
  std::vector<DeferredDuty> deferredDuties;
  UsualBranch usualBranch = UsualBranch::None;
  bool mayLeaveEarly = false; ///< True inside a loop, a `switch` or a function.
  bool hasReachedLimit = false;
  bool dropsEndlessPaths = false; ///< True inside a Retest, which drops paths with too many iterations.
  bool unrollsChoices = false;    ///< True if each value of a choice gets a separate path.
};

} // namespace tenon

#endif // TENON_LIB_LOWER_STEPS_ATOMICRUNNER_H
