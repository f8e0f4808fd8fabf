//===- AtomicRunner.h - Runs the statements of a step on terms ------------===//
//
// The functions have their comments where they are defined, which is AtomicSteps.cpp unless a heading names a file.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_ATOMICRUNNER_H
#define TENON_LIB_LOWER_ATOMICRUNNER_H

#include "AtomicSteps.h"
#include "BoundSlice.h"

#include "tenon/Core/Program/ArrayTerms.h"
#include "tenon/Core/Program/Clean.h"

#include "llvm/ADT/SmallPtrSet.h"

#include <map>
#include <set>

namespace tenon {

class AtomicRunner {
public:
  /// Each `weak` and `strong` has a temporary that counts its passes, and behind that one for each of its values.
  using DutyRecords = llvm::DenseMap<const ir::Stmt *, VariableId>;

  /// What becomes of the loops that go through the members of a container and decide, without a label or fairness.
  enum class MemberLoops {
    AsEachSuits, ///< Each gets the form that is best if it is the only one.
    WhileFew,    ///< The same, but the step is refused as soon as they have taken much effort together.
    Compact,     ///< None is written out if it has a compact form.
  };

  /// The variables are the own ones, the shared ones and the temporaries, in this order.
  struct Frame {
    llvm::ArrayRef<ProgramVariable> variables;
    VariableId firstShared, firstTemporary;
    VariableIds idOf;
    llvm::ArrayRef<ChannelModel> channels = {};
    StepRules rules = {};
    bool rangesEndLoops = false;     ///< They do so even on a way on which a value may have left its range.
    bool keepsLoops = true;          ///< Otherwise each is written out, which may make more of its results constant.
    bool writesOutDecisions = false; ///< As in Model.
    DutyRecords dutyRecords = DutyRecords();
    MemberLoops memberLoops = MemberLoops::AsEachSuits;
  };

  static DutyRecords addDutyRecords(llvm::ArrayRef<StepPath::Piece> pieces, std::vector<ProgramVariable> &variables);

  AtomicRunner(const Frame &frame, TermContext &terms, std::optional<Diagnostic> &problem);
  ComputedBody compute(const ir::Stmt &body, const llvm::DenseMap<const ir::Variable *, VariableId> &own);
  std::vector<AtomicStep> steps(llvm::ArrayRef<StepPath::Piece> pieces, bool withHalves, bool withConstants);

  std::vector<PlaceAccess> earlyReads; ///< As ProgramLocation::reads.
  bool leavesRange = false;            ///< That is why the steps cannot have halves.
  bool hasManyLoops = false;           ///< MemberLoops::WhileFew is why the step is refused.
  std::set<VariableId> returning;      ///< As in JointStep.

private:
  using Kind = ir::Stmt::Kind;
  using Cause = FailureCauses::Cause;

  /// The conditions on one side of the communication.
  struct Phase {
    std::vector<Term> guard;
    Term failure = nullptr;
  };

  /// A variable, or one of its elements, that may be outside of its range.
  struct Stretched {
    VariableId variable;
    Term index;
    llvm::SMRange statement;
    bool operator==(const Stretched &other) const { return variable == other.variable && index == other.index; }
  };

  /// Ways with the same `choice` exclude each other by their guards, and agree up to their communication.
  struct Way {
    AtomicStep step;
    Phase before, now;
    std::map<VariableId, Term> values; ///< Of what has been assigned.
    unsigned choice = 0;
    bool surelyFails = false;
    /// Under a bound, these say that some value has left its range, and that the step fails unless the bound cuts it.
    Term overflow = nullptr, lateFailure = nullptr;
    std::vector<Stretched> stretched;
    /// The step has read a shared variable so far; and it has written one without reading any.
    Term hasRead = nullptr, overwrites = nullptr;
    bool hasDecided = false; ///< It may have taken one of several branches of a `select`.
    Term numbers = nullptr;  ///< While a round is counted, its decisions so far have at most so many outcomes.
  };

  /// A std::vector would copy its ways when it grows, because moving one may throw.
  using Ways = llvm::SmallVector<Way, 0>;

  llvm::ArrayRef<ProgramVariable> trustedVariables() const;
  Term simplified(Term term) const;
  Diagnostic &refuse(llvm::SMRange where, const llvm::Twine &message);

  // Values
  Term current(const Way &way, VariableId id) const;
  Term substituted(Term term, const Way &way, llvm::DenseMap<Term, Term> &done);
  void noteAccess(PlaceAccess access, Way &way);
  void addAttempt(Way way, llvm::ArrayRef<PlaceAccess> reads = {});
  void addAttemptsAtMeeting(const Way &way);
  Term valueOf(const ir::Expr &expression, Way &way);
  Term valueOf(const ir::Expr &expression, Way &way, llvm::DenseMap<Term, Term> &done);
  std::vector<Term> scalarsOf(Term value);
  static llvm::ArrayRef<ir::ExprRef> partsOf(const ir::ExprRef &e);
  std::vector<Term> valuesOf(const ir::ExprRef &row, Way &way);
  std::vector<Term> sentOf(const ir::ExprRef &row, llvm::ArrayRef<DataType> types, Way &way);
  std::vector<DataType> typesOfResult(const MessageType *message) const;
  void check(Way &way, Term condition, Cause cause = {});
  void checkDespiteTypes(Way &way, Term condition);
  Term orNever(Term condition) const;
  void checkStretched(Way &way);
  static void addCauses(Way &way, llvm::ArrayRef<Cause> more);
  bool trustsInputs(const ProgramAction &action) const;
  bool isKnownWithin(const Way &way, const ProgramVariable &type, Term value) const;
  Term staysInOpenRange(DataType range, Term array, llvm::DenseMap<Term, Term> &done);
  void checkOpenRange(Way &way, const ProgramVariable &type, Term value);
  void checkRange(Way &way, const ProgramVariable &type, Term scalar);
  bool looksForPartner(const Way &way) const { return needsPartner && !way.step.communication; }
  void await(Way &way, Term condition);
  void assume(Way &way, Term condition);
  Term evaluateBranch(const ir::Expr &condition, Way &way, Term &earlierFailure, bool mayPartPartners);
  Term withDefinedElements(Term term, llvm::DenseMap<Term, Term> &done);
  Term afterFailure(Term earlierFailure, Term condition);
  void keepFailure(Way &way, Term earlierFailure, Term outcome);
  void narrow(Way &way, Term condition);
  void require(Way &way, const ir::Expr &condition, bool isNegated, bool isBranch);
  static bool hasComputedPositions(Term array, llvm::SmallPtrSetImpl<Term> &seen);
  Term mayLeaveRange(const Way &way, const ProgramVariable &type, Term array, llvm::DenseMap<Term, Term> &done);
  Term lastDoubtfulPosition(const Way &way, const ProgramVariable &type, Term array, llvm::DenseMap<Term, Term> &done);
  void checkByLoop(Way &way, const ProgramVariable &type, Term array, Term tested = nullptr);
  Term storedArray(Way &way, const ProgramVariable &type, Term array, bool checks, Term tested = nullptr);
  void store(Way &way, const ir::ExprRef &target, llvm::ArrayRef<Term> values, bool checks = true,
             const decltype(Way::values) *earlier = nullptr);

  // Actions
  bool isBuffered(const ir::Stmt &action) const;
  void suggestSharing(const ir::Stmt &action);
  void pause(Way &way);
  void refuseOverflow(const Way &way);
  void meet(Way &way, const ir::Stmt &source, ActionKind kind, LabelId label);
  void communicate(Way &way, const ir::Stmt &source);
  Ways pick(const ir::Stmt &source, Way way);
  void addDuty(const ir::Stmt &s, std::vector<Term> recorded, Way &way);
  void askFairness(const ir::Stmt &s, Way &way);
  void noteRead(const ir::Stmt &read, Way &way);
  Ways runSimple(const ir::Stmt &s, Way way);

  // Control
  void join(Way &way, const Way &other);
  Ways joined(Ways ways, Kind arrived = Kind::Block);
  Ways advance(const ir::Stmt &statement, Ways ways);
  bool isRuledOut(const ir::Expr &condition, const Way &way);
  bool endsByRanges(const ir::Expr &test, Term goesOn, Way &way);
  Ways branch(const ir::Stmt &statement, Ways ways, Ways &others);

  // The forms of a loop (StepLoops.cpp)

  /// What takeBack() restores.
  struct Mark {
    unsigned statements;
    uint64_t effortOverMembers;
    std::vector<PlaceAccess> earlyReads;
    size_t attempts;
  };

  /// A loop with several ways through a round, in a form whose size does not depend on its rounds.
  struct CompactLoop {
    Ways ways = {};
    bool followsMembers = false; ///< Its cost depends on the members that a container has in a state.
    int64_t capacity = 0;        ///< The most rounds in any state, if each of them multiplies the ways.
    int64_t wastedNumbers = 0;   ///< At most about so many of its numbers are tried, and stand for no way.
  };

  Mark mark() const { return {statements, effortOverMembers, earlyReads, attempts.size()}; }
  void takeBack(const Mark &mark);
  void chooseUpTo(Term index, Term high, const llvm::DynamicAPInt &most, Way &way);
  bool isSettled(const Way &way) const;
  Ways runBody(const ir::Stmt &loop, Ways ways, Ways &left);
  Ways runRound(const ir::Stmt &loop, Way way, Ways &left);
  bool endsByItself(const ir::Stmt &loop, Way way);
  bool mattersToBound(const ir::Stmt &loop);
  Ways runFailedRounds(const ir::Stmt &loop, Way way, Ways &left);
  void finishFailed(const ir::Stmt &loop, Ways &ways, Ways &left);
  std::optional<Ways> writeOutLoop(const ir::Stmt &loop, Ways ways, llvm::function_ref<bool(size_t ways)> givesUp = {});
  std::optional<Ways> writeOutIfItFits(const ir::Stmt &loop, const Way &way, unsigned most, int64_t capacity = 0);
  bool countsMembers(Term rounds) const;
  bool goesThroughMembers(const ir::Stmt &loop, const Way &way);
  bool hasFewFixedRounds(const ir::Stmt &loop, Way way);
  std::optional<CompactLoop> compactLoop(const ir::Stmt &loop, const Way &way);
  std::optional<Ways> runBranchingLoop(const ir::Stmt &loop, const Way &way);
  std::optional<Ways> runLoopOverMembers(const ir::Stmt &loop, const Way &way);
  Ways runLoop(const ir::Stmt &loop, Way way);

  // Loops that stay loops (KeptLoops.cpp)

  /// The branch of each `select` that continues the way on which it is reached.
  enum class UsualBranch { None, First, Last };

  /// What is known of the decisions of a round.
  struct DecisionCount {
    Term numbers = nullptr;                            ///< The greatest behind any decision.
    std::optional<std::vector<Term>> commonGuard = {}; ///< These conditions hold at each decision.
    bool hasGaps = false;                              ///< A way decides twice, so another may leave digits unused.
    bool isComplete = true;                            ///< Each inner loop has been counted.
    bool followsMembers = true;                        ///< No `choose` would have digits that it cannot use.
  };

  /// One round of a loop, which begins with an index in the place of each value that it may change.
  struct Round {
    std::map<VariableId, Term> indices = {};
    std::map<VariableId, Term> spareIndices = {}; ///< These are used only for the variables that turn out to change.
    bool countsDecisions = false;
    std::array<Term, 5> flagIndices = {};
    std::vector<Stretched> stretched = {};

    Term test = nullptr;
    std::vector<CarriedValue> values = {}; ///< First come those of `indices`.
    /// These leave the loop. The last is the way that goes on, with the values from before the round.
    Ways ways = {};
    bool hasOtherWays = false;                          ///< More ways go on, which `ways` lacks.
    bool hasRivals = false;                             ///< Where that way is possible, another may be.
    bool hasAttempts = false;                           ///< Some way ends an attempt behind the meeting.
    bool hasAccesses = false;                           ///< On any way. `ways` lack them.
    std::vector<PlaceAccess> reads = {}, accesses = {}; ///< The early reads, and the accesses of the way that goes on.
    DecisionCount decisions = {};
  };

  static std::array<Term *, 5> flagsOf(Way &way);
  Term carriedIndex(size_t number, const Sort &sort, const IndexRange &range);
  std::map<VariableId, Term> indicesFor(const ir::Stmt &loop);
  Way wayInto(const Round &round, Way way) const;
  bool fillRound(const ir::Stmt &loop, Way &before, Round &round);
  bool correctGuesses(Way &before, Round &round);
  bool settleRound(const ir::Stmt &loop, Way &before, Round &round);
  std::optional<int64_t> mostRoundsOf(const ir::Stmt &loop, const Round &round, const Way &before);
  bool isWorthWritingOut(const Round &round, int64_t rounds);
  void addResults(const Round &round, Term test, int64_t rounds, llvm::ArrayRef<Term> wanted,
                  std::vector<Term> &results);
  std::vector<Term> allResultsOf(const Round &round, Term test, int64_t rounds);
  std::vector<Term> resultsOf(const Round &round, Term test, int64_t rounds, const Way &before);
  void instantiate(llvm::ArrayRef<Term *> places, const Round &round, llvm::ArrayRef<Term> values);
  Ways waysBehind(Round round, int64_t rounds, const Way &before);
  bool keepWaitsBehind(const ir::Stmt &loop, Way &way);
  bool hasPlainRounds(const ir::Stmt &loop) const;
  void guessCounters(const ir::Stmt &loop, const Way &before, Round &round);
  std::optional<Ways> keepLoop(const ir::Stmt &loop, Way way);
  std::optional<int64_t> findUsualRound(const ir::Stmt &loop, Way &way, Round &round);
  void noteAccessesOfRounds(Round &round, int64_t rounds, Term counter, Term isCompleted, Way &way);
  Term choosePosition(const Round &round, int64_t rounds, Way &way);
  Ways runUsualRounds(const ir::Stmt &loop, Round round, int64_t rounds, Way way, Ways &left);
  std::optional<CompactLoop> skipUsualRounds(const ir::Stmt &loop, const Way &start, UsualBranch usual);

  // Loops whose decisions are one choice (LoopChoices.cpp)

  /// The temporaries that hold the parts of the number.
  struct Digits {
    VariableId ofLaterRounds, ofRound;
    VariableId unused; ///< The sum of what earlier rounds have left of their digits.
  };

  /// The numbers among which a loop chooses in a state. `all` is `ofRound` to the power of `rounds`.
  struct LoopNumbers {
    Term ofRound = nullptr, rounds = nullptr, all = nullptr;
    bool hasGaps = false, spansFollowMembers = true; ///< As in DecisionCount.
  };

  static bool makesDecisions(const ir::Stmt &code);
  bool partsWays(const ir::Stmt &code) const;
  Digits digits() const;
  Term takeDigit(Way &way, VariableId from, Term base);
  void takeDigitOfRound(Way &way);
  Ways decideBranch(const ir::Stmt &select, Way way);
  Ways decideValue(const ir::Stmt &pick, Way way);
  void countDecision(Way &way, Term outcomes);
  Ways countInnerLoop(const ir::Stmt &loop, Way way);
  std::optional<LoopNumbers> numbersOf(const ir::Stmt &loop, Way way);
  Term chooseNumber(const LoopNumbers &numbers, const llvm::DynamicAPInt &most, Way &way);
  std::optional<Ways> runByNumber(const ir::Stmt &loop, Term number, Way way, Ways &left);
  std::optional<CompactLoop> numberDecisions(const ir::Stmt &loop, Way way);

  // Loops that ask for fairness (LoopDuties.cpp)

  /// A `weak` or `strong` that only keeps a record in temporaries while its loop runs.
  struct DeferredDuty {
    const ir::Stmt *statement;
    VariableId passes;
    std::vector<VariableId> values = {}; ///< Those of the wanted pass. It is empty if all passes have the same.
  };

  const DeferredDuty *deferred(const ir::Stmt &s) const;
  bool recordsDuty(VariableId id) const;
  Term wantedPass() const;
  void recordPass(const DeferredDuty &duty, Way &way);
  Term choosePass(Term passes, Way &way);
  void serveRecorded(Way &way);
  Ways claimDuties(Ways ways);
  std::optional<CompactLoop> deferDuties(const ir::Stmt &loop, const Way &way);

  // Statements
  Term hasNoBranch(const ir::Stmt &select, const Way &way);
  Ways runSelect(const ir::Stmt &select, Way way);
  Ways withoutBlocked(Ways ways) const;
  bool spend(const ir::Stmt &statement);
  Ways runLocked(const ir::Stmt &locked, Way way);
  static Ways only(Way way);
  Ways run(const ir::Stmt &statement, Way way);
  Ways follow(const StepPath::Piece &piece, Way way);
  AtomicStep finished(Way &way);
  void completeHalves(ProgramAction &action);

  static constexpr unsigned MaxStatements = 100'000;
  /// The layout numbers the indices of binders from 0.
  static constexpr uint32_t FirstOwnIndex = 1 << 30, FirstCarriedIndex = 3U << 30;
  /// Loops that lie deeper within each other are written out, and then have at most so many rounds.
  static constexpr unsigned MaxLoopDepth = 4, MaxRounds = 256;
  static constexpr uint32_t FirstRoundIndex = FirstOwnIndex - MaxLoopDepth, WantedPassIndex = FirstRoundIndex - 1;

  llvm::ArrayRef<ChannelModel> channels;
  RangeTests rangeTests;
  llvm::BitVector elastic, ignoredByBound;
  bool makesAttempts, inColumns, rangesEndLoops, keepsLoops, writesOutDecisions;
  MemberLoops memberLoops;
  VariableId ownVariables;
  VariableId stateVariables; ///< How many of `variables` are no temporaries.
  llvm::ArrayRef<ProgramVariable> variables;
  TermContext &terms;
  mutable RangeSimplifier ranges{trustedVariables(), terms};
  RangeSimplifier declaredRanges{variables, terms};
  Term never = terms.boolean(false);
  Term withheldFailure = never; ///< What evaluateBranch() has taken from the way at work.
  std::optional<Diagnostic> &problem;
  DataTerms expressions, unranged;
  ArrayElements elements{terms};
  llvm::SMRange running; ///< The innermost statement that is being run.
  size_t polledTerms = terms.size();
  unsigned choices = 0, statements = 0, loopDepth = 0;
  uint64_t effortOverMembers = 0;   ///< The effort of the calls of runLoopOverMembers() that have not been taken back.
  uint64_t effort = 0;              ///< The statements that have been run, with those that were taken back.
  uint64_t mostEffort = UINT64_MAX; ///< Beyond it, the attempt to write a loop out is given up.
  bool needsPartner = false;        ///< Some way through the step has a communication, a call or an action.
  enum class RangeTest { Now, Late, AtEnd } rangeTest = RangeTest::Now; ///< It is Now except within a store.
  Stretched storing{};
  Ways attempts;
  llvm::ArrayRef<StepPath::Piece> path;
  std::optional<BoundSlice> boundSlice; ///< Few steps need it, so it is made on demand.
  bool makesHalves = false;
  bool isInLoopOverMembers = false;          ///< A round is being run whose test passes countsMembers().
  bool seeksCompactForm = false;             ///< The rounds of a loop are being run for compactLoop().
  const ir::Stmt *decidingLoop = nullptr;    ///< Its number decides each `select` that is being run.
  const ir::Stmt *labelBeforeLoop = nullptr; ///< The communication that a way had when it got to that loop.
  Term numbersOfRound = nullptr;             ///< If it is set, each round of that loop takes a digit to this base.
  DecisionCount *counted = nullptr;          ///< Of the round at work, if that counts its decisions.
  DutyRecords dutyRecords;
  std::vector<DeferredDuty> deferredDuties;
  UsualBranch usualBranch = UsualBranch::None;
  bool mayLeaveEarly = false; ///< Within a loop, a `switch` or a function.
  bool hasReachedLimit = false;
  bool cutsLoops = false;      ///< Within a Retest.
  bool picksConstants = false; ///< Each value of a choice is a way of its own.
};

} // namespace tenon

#endif // TENON_LIB_LOWER_ATOMICRUNNER_H
