//===- AtomicRunner.h - Symbolic execution of one step --------------------===//
//
// Executes the statements of a step on terms, along all paths at once. A *duty* is the fairness obligation of a `weak`
// or `strong` statement. A *partial step* ends at a shared read or a synchronization, and exists only for race
// detection (ProgramTransition::isPartialStep). A *decision* is a `select` or a `choose`.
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
  /// Maps each `weak` and `strong` statement to the temporary that counts its executions. The temporaries with the
  /// following IDs hold its operands.
  using FairnessCounterByStatement = llvm::DenseMap<const ir::Stmt *, VariableId>;

  /// One way to translate a step. translateToAtomicSteps() tries several, until the step is valid.
  struct Strategy {
    enum class Loops {
      Compact,              ///< A loop gets a form whose size does not depend on its iterations, where that pays.
      MoreCompact,          ///< Like Compact, but branching loops are unrolled only if they have very few paths.
      UnrolledIfTheyDecide, ///< A loop with decisions is unrolled if it fits (see SemaOptions::writesOutDecisions).
      Unrolled              ///< Every loop is unrolled, which may make more of its results constant.
    };
    enum class Choices {
      Symbolic,       ///< A `choose` is one path, with an index for its value.
      OnePathPerValue ///< Each value of a `choose` gets a separate path.
    };
    enum class Synchronization {
      SplitsStep, ///< The step gets ProgramAction::halves, so that it can see its partners' stores to shared variables.
      WithinStep  ///< The step stays in one piece.
    };
    enum class LoopEnd {
      ByTest,  ///< A path on which a value may have left its range leaves a loop only by the loop's test.
      ByRanges ///< The declared ranges end a loop even on such a path.
    };

    Loops loops = Loops::Compact;
    Choices choices = Choices::Symbolic;
    Synchronization synchronization = Synchronization::WithinStep;
    LoopEnd loopEnd = LoopEnd::ByTest;

    bool prefersCompactLoops() const { return loops == Loops::Compact || loops == Loops::MoreCompact; }
  };

  /// The context of a step. `variables` lists the component's own variables, then shared ones, then temporaries.
  struct Frame {
    llvm::ArrayRef<ProgramVariable> variables;
    VariableId firstSharedVariable, firstTemporary;
    VariableIdMapper idOf;
    llvm::ArrayRef<ChannelModel> channels = {};
    StepLoweringOptions options = {};
    FairnessCounterByStatement fairnessCounters = FairnessCounterByStatement();
  };

  static FairnessCounterByStatement addFairnessTemporaries(llvm::ArrayRef<StepPath::Piece> pieces,
                                                           std::vector<ProgramVariable> &variables);

  AtomicRunner(const Frame &frame, Strategy strategy, TermContext &terms, std::optional<Diagnostic> &problem);
  BodyEvaluation executeFunctionBody(const ir::Stmt &body, const llvm::DenseMap<const ir::Variable *, VariableId> &own);
  std::vector<AtomicStep> executeStep(llvm::ArrayRef<StepPath::Piece> pieces);

  std::vector<SharedAccess> readsBeforeSync; ///< The shared variables that the step reads before it synchronizes, for
                                             ///< ProgramLocation::reads.
  bool leavesRange = false; ///< True if a value may leave its range, which rules out ProgramAction::halves.
  std::set<VariableId> temporarilyOutOfRangeVariables; ///< The shared variables that may leave their ranges and be
                                                       ///< assigned again within the step (see JointStep).

private:
  using Kind = ir::Stmt::Kind;
  using Loops = Strategy::Loops;
  using Cause = FailureCauses::Cause;

  /// The guard and the failure condition, either before or after the step's communication.
  struct GuardAndFailure {
    std::vector<Term> guardConjuncts;
    Term failureCondition = nullptr;
  };

  /// A variable, or one of its elements, that may be temporarily outside of its range.
  struct OutOfRangePlace {
    VariableId variable;
    Term index;
    llvm::SMRange statement;
    bool operator==(const OutOfRangePlace &other) const { return variable == other.variable && index == other.index; }
  };

  /// The symbolic state of one path through the step. Paths with the same `mergeGroup` have mutually exclusive guards
  /// and agree up to their communication, so they can be merged.
  struct PathState {
    AtomicStep step;
    GuardAndFailure beforeSync, current;
    std::map<VariableId, Term> values; ///< The current values of the assigned variables.
    unsigned mergeGroup = 0;
    bool surelyFails = false;
    /// Two conditions that are used only under a `bound`: that some value has left its range, and that the step
    /// therefore fails unless the bound cuts it off.
    Term hasOutOfRangeValue = nullptr, deferredRangeFailure = nullptr;
    std::vector<OutOfRangePlace> outOfRangePlaces;
    /// The conditions that the step has read a shared variable, and that it has written one without reading any.
    Term hasReadShared = nullptr, hasWrittenSharedBlindly = nullptr;
    bool hasTakenSelect = false;         ///< True if the path may have taken one of several branches of a `select`.
    Term decisionOutcomeCount = nullptr; ///< While an iteration's `select` and `choose` statements are counted, an
                                         ///< upper bound on their combined outcomes so far.
  };

  /// Not a std::vector, which would copy the paths when it grows, because their move constructor may throw.
  using Paths = llvm::SmallVector<PathState, 0>;

  llvm::ArrayRef<ProgramVariable> variablesWithTrustedRanges() const;
  Term simplified(Term term) const;
  Diagnostic &rejectStep(llvm::SMRange where, const llvm::Twine &message);

  // Values (StepValues.cpp)
  Term currentValue(const PathState &path, VariableId id) const;
  Term withCurrentValues(Term term, const PathState &path, llvm::DenseMap<Term, Term> &done);
  void recordSharedAccess(SharedAccess access, PathState &path);
  void addPartialStep(PathState path, llvm::ArrayRef<SharedAccess> reads = {});
  void addPartialStepsAtSync(const PathState &path);
  Term valueOf(const ir::Expr &expression, PathState &path);
  Term valueOf(const ir::Expr &expression, PathState &path, llvm::DenseMap<Term, Term> &done);
  std::vector<Term> scalarsOf(Term value);
  static llvm::ArrayRef<ir::ExprRef> tupleElementsOf(const ir::ExprRef &e);
  std::vector<Term> valuesOf(const ir::ExprRef &row, PathState &path);
  std::vector<Term> evaluateSentMessage(const ir::ExprRef &row, llvm::ArrayRef<DataType> types, PathState &path);
  std::vector<DataType> typesOfResult(const MessageType *message) const;
  void failPathUnless(PathState &path, Term condition, Cause cause = {});
  void checkIfValueLeftRange(PathState &path, Term condition);
  Term falseIfNull(Term condition) const;
  void checkDeferredRanges(PathState &path);
  static void addFailureCauses(PathState &path, llvm::ArrayRef<Cause> more);
  bool areInputsCheckedBySender(const ProgramAction &action) const;
  bool isKnownInRange(const PathState &path, const ProgramVariable &type, Term value) const;
  Term staysInParametricRange(DataType range, Term array, llvm::DenseMap<Term, Term> &done);
  void checkParametricRange(PathState &path, const ProgramVariable &type, Term value);
  void checkRange(PathState &path, const ProgramVariable &type, Term scalar);
  bool awaitsSyncPartner(const PathState &path) const { return needsPartner && !path.step.communication; }
  void blockPathUntil(PathState &path, Term condition);
  void addGuardToPath(PathState &path, Term condition);
  Term evaluateBranch(const ir::Expr &condition, PathState &path, Term &earlierFailure, bool maySelectPartner);
  Term withOutOfBoundsAsZero(Term term, llvm::DenseMap<Term, Term> &done);
  Term branchConditionAfterFailure(Term earlierFailure, Term condition);
  void restoreFailure(PathState &path, Term earlierFailure, Term outcome);
  void restrictPath(PathState &path, Term condition);
  void assumeCondition(PathState &path, const ir::Expr &condition, bool isNegated, bool isBranch);
  static bool hasNonConstantIndices(Term array, llvm::SmallPtrSetImpl<Term> &seen);
  Term arrayOutOfRangePrecondition(const PathState &path, const ProgramVariable &type, Term array,
                                   llvm::DenseMap<Term, Term> &done);
  Term lastUncheckedPosition(const PathState &path, const ProgramVariable &type, Term array,
                             llvm::DenseMap<Term, Term> &done);
  void checkArrayRange(PathState &path, const ProgramVariable &type, Term array, Term tested = nullptr);
  Term checkedArrayToStore(PathState &path, const ProgramVariable &type, Term array, bool checks,
                           Term tested = nullptr);
  void store(PathState &path, const ir::ExprRef &target, llvm::ArrayRef<Term> values, bool checks = true,
             const decltype(PathState::values) *earlier = nullptr);

  // Actions (StepActions.cpp)
  bool isBuffered(const ir::Stmt &action) const;
  void suggestSharedChannel(const ir::Stmt &action);
  void splitStepAtSync(PathState &path);
  void rejectSplitIfOutOfRange(const PathState &path);
  void synchronize(PathState &path, const ir::Stmt &source, ActionKind kind, LabelId label);
  void communicate(PathState &path, const ir::Stmt &source);
  Paths runChoose(const ir::Stmt &source, PathState path);
  void addFairnessDuty(const ir::Stmt &s, std::vector<Term> recorded, PathState &path);
  void runFairnessMark(const ir::Stmt &s, PathState &path);
  void recordSharedRead(const ir::Stmt &read, PathState &path);
  Paths runSimpleStatement(const ir::Stmt &s, PathState path);

  // Control
  void mergeInto(PathState &path, const PathState &other);
  Paths mergePaths(Paths paths, Kind arrived = Kind::Block);
  Paths runOnActivePaths(const ir::Stmt &statement, Paths paths);
  bool isFalseByDeclaredRanges(const ir::Expr &condition, const PathState &path);
  bool exitLoopByDeclaredRanges(const ir::Expr &test, Term continuing, PathState &path);
  Paths splitOnTest(const ir::Stmt &statement, Paths paths, Paths &others);

  // The forms of a loop (StepLoops.cpp)

  /// What the unrolled loops of the step have added to it so far.
  struct UnrolledCounts {
    size_t iterations = 0, paths = 0;
  };

  /// A snapshot of the runner's state before a trial translation of a loop, which rollBack() restores.
  struct Checkpoint {
    unsigned statementCount;
    std::vector<SharedAccess> readsBeforeSync;
    size_t partialStepCount;
    Term decisionSuccessor;
    UnrolledCounts unrolled;
  };

  Checkpoint makeCheckpoint() const {
    return {statementCount, readsBeforeSync, partialSteps.size(), decisions.successor, unrolled};
  }
  void rollBack(const Checkpoint &mark);
  void addChoiceUpTo(Term index, Term high, const llvm::DynamicAPInt &most, PathState &path);
  bool hasFinalFailure(const PathState &path) const;
  Paths runBody(const ir::Stmt &loop, Paths paths, Paths &exited);
  Paths runIteration(const ir::Stmt &loop, PathState path, Paths &exited);
  bool seemsToTerminate(const ir::Stmt &loop, PathState path);
  bool mayAffectBoundCheck(const ir::Stmt &loop);
  Paths runIterationsAfterFailure(const ir::Stmt &loop, PathState path, Paths &exited);
  void exitFailedPaths(const ir::Stmt &loop, Paths &paths, Paths &exited);
  std::optional<Paths> unrollStepLoop(const ir::Stmt &loop, Paths paths,
                                      llvm::function_ref<bool(size_t paths)> givesUp = {});
  bool isBoundedByContainer(const ir::Stmt &loop, const PathState &path);
  bool hasWideChoice(const ir::Stmt &loop, const PathState &path);
  std::optional<Paths> unrollIfSmall(const ir::Stmt &loop, const PathState &path, bool needsVeryFewPaths);
  bool dependsOnContainer(Term iterationBound) const;
  std::optional<Paths> buildCompactLoop(const ir::Stmt &loop, const PathState &path);
  std::optional<Paths> runBranchingLoop(const ir::Stmt &loop, const PathState &path);
  Paths runLoop(const ir::Stmt &loop, PathState path);

  // Loops that become Loop terms (KeptLoops.cpp)

  /// The branch of each `select` that belongs to a loop's main path, the one that a Loop term repeats. The other
  /// branches start new paths.
  enum class MainPathBranch { None, First, Last };

  /// What is known about the decisions (`select` and `choose`) in one iteration.
  struct DecisionCount {
    Term maxOutcomeCount = nullptr; ///< The maximum of PathState::decisionOutcomeCount after any decision.
    std::optional<std::vector<Term>> commonGuard = {}; ///< The guard conjuncts that hold at every decision.
    bool coversAllInnerLoops = true;                   ///< True if the decisions of every inner loop have been counted.
  };

  /// Numbers the loop-carried values that are not variables. The flags of loopCarriedFlagsOf() come first.
  struct HiddenValue {
    static constexpr size_t FlagCount = 5, IterationCounter = FlagCount, DecisionSuccessor = FlagCount + 1;
  };

  /// One symbolic iteration of a loop. It starts with a placeholder (an Index term) for each value that it may change.
  struct SymbolicIteration {
    std::map<VariableId, Term> placeholderOfVariable = {};
    /// Placeholders for the other variables that the loop assigns. One is used only if its variable turns out to
    /// change.
    std::map<VariableId, Term> candidatePlaceholders = {};
    bool countsDecisions = false;
    std::array<Term, HiddenValue::FlagCount> flagPlaceholders = {};
    std::vector<OutOfRangePlace> outOfRangePlaces = {};

    Term continueCondition = nullptr;
    std::vector<CarriedValue> carriedValues =
        {}; ///< The loop-carried values, starting with those of `placeholderOfVariable`.
    /// The paths that leave the loop, followed by the one that continues it. In that last path, the variables are reset
    /// to their placeholders.
    Paths exitingAndContinuingPaths = {};
    bool hasOtherContinuingPaths =
        false; ///< True if further paths continue the loop, which `exitingAndContinuingPaths` omits.
    bool hasNondeterministicBranch = false; ///< True if another path may be enabled together with the continuing one.
    bool hasPartialSteps =
        false; ///< True if the iteration creates a partial step, for race detection, after the step's communication.
    bool hasSharedAccesses =
        false; ///< True if any path accesses shared data. The paths themselves do not record these accesses.
    std::vector<SharedAccess> sharedReadsBeforeSync = {},
                              continuingPathAccesses = {}; ///< The shared reads of all paths before they synchronize,
                                                           ///< and the shared accesses of the continuing path.
    DecisionCount decisions = {};
    size_t innerIterationCount = 0; ///< The unrolled iterations of the inner loops.
    /// While the successor of a decision number is computed, the loop-carried value for it. Otherwise all null.
    CarriedValue decisionSuccessor = {};
  };

  static std::array<Term *, HiddenValue::FlagCount> loopCarriedFlagsOf(PathState &path);
  Term makeCarriedPlaceholder(size_t number, const Sort &sort, const IndexRange &range);
  Term makeHiddenPlaceholder(size_t value, const Sort &sort, const IndexRange &range);
  std::map<VariableId, Term> placeholdersForAssigned(const ir::Stmt &loop);
  PathState pathAtIterationStart(const SymbolicIteration &iteration, PathState path) const;
  bool executeLoopBody(const ir::Stmt &loop, PathState &before, SymbolicIteration &iteration);
  bool weakenLoopInvariantGuesses(PathState &before, SymbolicIteration &iteration);
  bool findLoopFixpoint(const ir::Stmt &loop, PathState &before, SymbolicIteration &iteration);
  std::optional<int64_t> maxIterationsOf(const ir::Stmt &loop, const SymbolicIteration &iteration,
                                         const PathState &before);
  bool isWorthUnrolling(const SymbolicIteration &iteration, int64_t iterationBound);
  void buildLoopForValues(const SymbolicIteration &iteration, Term test, int64_t iterationBound,
                          llvm::ArrayRef<Term> wanted, std::vector<Term> &results);
  std::vector<Term> finalCarriedValues(const SymbolicIteration &iteration, Term test, int64_t iterationBound);
  std::vector<Term> finalValuesWithSlicedLoop(const SymbolicIteration &iteration, Term test, int64_t iterationBound,
                                              const PathState &before);
  void substitutePlaceholders(llvm::ArrayRef<Term *> places, const SymbolicIteration &iteration,
                              llvm::ArrayRef<Term> values);
  void finishDecisionSuccessor(const SymbolicIteration &iteration, int64_t iterationBound, const PathState &before);
  Paths pathsAfterLoop(SymbolicIteration iteration, int64_t iterationBound, const PathState &before);
  bool preventAssumeHoisting(const ir::Stmt &loop, PathState &path);
  bool hasSinglePathBody(const ir::Stmt &loop, const PathState &path) const;
  void guessCounterRanges(const ir::Stmt &loop, const PathState &before, SymbolicIteration &iteration);
  std::optional<Paths> buildLoopTerm(const ir::Stmt &loop, PathState path);
  std::optional<int64_t> findMainPathIteration(const ir::Stmt &loop, PathState &path, SymbolicIteration &iteration);
  void recordLoopAccesses(SymbolicIteration &iteration, int64_t iterationBound, Term counter, Term isCompleted,
                          PathState &path);
  Term chooseDeviatingIteration(const SymbolicIteration &iteration, int64_t iterationBound, PathState &path);
  Paths runMainPathIterations(const ir::Stmt &loop, SymbolicIteration iteration, int64_t iterationBound, PathState path,
                              Paths &exited);
  std::optional<Paths> buildMainPathLoops(const ir::Stmt &loop, const PathState &start, MainPathBranch mainBranch);

  // Loops whose decisions are one choice (LoopChoices.cpp)

  /// The decision number (Program/DecisionNumbers.h) of the enclosing loop.
  struct DecisionNumber {
    const ir::Stmt *loop = nullptr; ///< Null if no enclosing loop has a decision number.
    unsigned mergeGroup = 0;        ///< The group of the paths whose decisions the number determines.
    Term index = nullptr;
    Term successor = nullptr; ///< While the successor is computed, its value after the decisions so far, or else null.
  };

  /// The temporaries of a decision number.
  struct DecisionVariables {
    VariableId rest;   ///< The digits that no decision has taken yet.
    VariableId weight; ///< The place value of the next digit. It is needed only for the successor.
  };

  static bool containsSelectOrChoose(const ir::Stmt &code);
  bool hasUnmergeablePaths(const ir::Stmt &code) const;
  bool followsDecisionNumber(const PathState &path) const {
    return decisions.loop && path.mergeGroup == decisions.mergeGroup;
  }
  DecisionVariables decisionVariables() const;
  Term takeDecisionDigit(PathState &path, Term base, Term isForced);
  std::pair<Term, Term> findForcedBranch(const ir::Stmt &select, const PathState &path);
  Paths runSelectByDecisionDigit(const ir::Stmt &select, PathState path);
  Paths runChooseByDecisionDigit(const ir::Stmt &pick, PathState path);
  void countDecisionOutcomes(PathState &path, Term outcomes);
  Paths countInnerLoopOutcomes(const ir::Stmt &loop, PathState path);
  Term countLoopOutcomes(const ir::Stmt &loop, PathState path);
  void startDecisionNumber(Term index, PathState &path);
  std::optional<Paths> runLoopByDecisionNumber(const ir::Stmt &loop, PathState path, Paths &exited);
  Term computeDecisionSuccessor(const ir::Stmt &loop, Term index, PathState path);
  std::optional<Paths> encodeDecisionsAsNumber(const ir::Stmt &loop, PathState path);

  // Loops with `weak` or `strong` (LoopDuties.cpp)

  /// A `weak` or `strong` statement inside a loop. While the loop runs, its executions are only recorded in
  /// temporaries.
  struct DeferredFairnessMark {
    const ir::Stmt *statement;
    VariableId executionCounter;
    std::vector<VariableId> operandVariables = {}; ///< The temporaries with the operands of the chosen execution. Empty
                                                   ///< if the loop does not change the operands.
  };

  const DeferredFairnessMark *findDeferredFairnessMark(const ir::Stmt &s) const;
  bool isFairnessTemporary(VariableId id) const;
  Term chosenExecutionPlaceholder() const;
  void recordFairnessMarkExecution(const DeferredFairnessMark &duty, PathState &path);
  Term chooseFairnessMarkExecution(Term passes, PathState &path);
  void addDeferredFairnessDuties(PathState &path);
  Paths splitByExecutedFairnessMarks(Paths paths);
  std::optional<Paths> buildLoopDeferringFairness(const ir::Stmt &loop, const PathState &path);

  // Statements
  Term matchesNoBranch(const ir::Stmt &select, const PathState &path);
  Paths runSelect(const ir::Stmt &select, PathState path);
  Paths withoutBlockedPaths(Paths paths) const;
  bool countStatement(const ir::Stmt &statement);
  Paths runLocked(const ir::Stmt &locked, PathState path);
  static Paths singlePath(PathState path);
  Paths run(const ir::Stmt &statement, PathState path);
  Paths runPiece(const StepPath::Piece &piece, PathState path);
  AtomicStep finishStep(PathState &path);
  void finishSplitAction(ProgramAction &action);

  static constexpr unsigned MaxStatements = 100'000;
  /// The first IDs of the Index terms that the runner generates. They lie far above the indices of binders, which the
  /// layout pass numbers from 0.
  static constexpr uint32_t FirstGeneratedIndexId = 1 << 30, FirstPlaceholderIndexId = 3U << 30;
  /// Loops nested deeper than MaxLoopTermDepth are unrolled, for at most MaxUnrolledIterations iterations.
  static constexpr unsigned MaxLoopTermDepth = 4, MaxUnrolledIterations = 256;
  static constexpr uint32_t FirstIterationIndexId = FirstGeneratedIndexId - MaxLoopTermDepth,
                            ChosenExecutionIndexId = FirstIterationIndexId - 1;

  /// What the statements around the current one are.
  struct EnclosingCode {
    bool canBeLeftEarly = false;    ///< True inside a loop, a `switch` or a function.
    bool isRetest = false;          ///< True inside a Retest, which drops the paths with too many iterations.
    bool isLoopOverMembers = false; ///< True inside a loop whose test satisfies dependsOnContainer().
  };

  llvm::ArrayRef<ChannelModel> channels;
  StepLoweringOptions options;
  Strategy strategy;
  VariableId localVariableCount;
  VariableId stateVariableCount; ///< The number of `variables` that are not temporaries.
  llvm::ArrayRef<ProgramVariable> variables;
  TermContext &terms;
  mutable RangeSimplifier trustedRanges{variablesWithTrustedRanges(), terms};
  RangeSimplifier declaredRanges{variables, terms};
  Term falseTerm = terms.boolean(false);
  Term failureBeforeBranch = falseTerm; ///< The earlier failure condition, which evaluateBranch() removes from the path
                                        ///< while it evaluates a branch condition.
  std::optional<Diagnostic> &stepError;
  ExprToTermTranslator translator, rangeFreeTranslator;
  ArrayElements arrayElements{terms};
  llvm::SMRange currentStatement; ///< The innermost statement that is being run.
  size_t termCountAtLastPoll = terms.size();
  unsigned lastMergeGroup = 0, statementCount = 0, loopDepth = 0;
  UnrolledCounts unrolled;
  uint64_t totalStatementCount = 0; ///< The number of statements executed, including those rolled back.
  bool needsPartner = false;        ///< True if some path through the step has a communication, a call or an action.
  enum class RangeCheckTiming {
    FailAtOnce,
    FailUnlessBoundCuts,
    RecheckAtStepEnd
  } rangeCheckTiming =
      RangeCheckTiming::FailAtOnce; ///< Always FailAtOnce, except during a store and the checks at the end of the step.
  OutOfRangePlace currentStoreTarget{};
  Paths partialSteps;
  /// The actions and tests of the step that is being executed.
  llvm::ArrayRef<StepPath::Piece> stepPieces;
  std::optional<BoundSlice> boundSlice; ///< The statements that can affect whether the `bound` cuts the step. Built on
                                        ///< demand, since few steps need it.
  EnclosingCode enclosing;
  DecisionNumber decisions;
  DecisionCount *decisionCount = nullptr; ///< Collects the outcomes of the current iteration's `select` and `choose`
                                          ///< statements. Null unless they are being counted.
  FairnessCounterByStatement fairnessCounters;
  std::vector<DeferredFairnessMark> deferredFairnessMarks;
  MainPathBranch mainPathBranch = MainPathBranch::None;
  bool hasReachedLimit = false;
};

} // namespace tenon

#endif // TENON_LIB_LOWER_STEPS_ATOMICRUNNER_H
