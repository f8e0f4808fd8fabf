//===- tenon/Check/Goals/Answer.h - The answer to a goal ------------------===//
//
// One type for every check: holds, violated with a counterexample, or unknown with the reason.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_ANSWER_H
#define TENON_CHECK_GOALS_ANSWER_H

#include "tenon/Check/Goals/MethodNames.h"
#include "tenon/Check/Runs/Run.h"
#include "tenon/Front/Sema/Value.h"
#include "tenon/Support/RepairKind.h"
#include "tenon/Support/Sizes.h"

#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace tenon {

class Engine;

enum class Verdict { Holds, Violated, Unknown };

/// The kind of check that an answer belongs to. The names match the JSON output.
enum class CheckKind {
  Deadlock,
  Safety,
  Progress,
  Ltl,
  Refinement,
  Simulation,
  Interface,
  Repair,
  Equivalence,
  Controller,
  Compatibility,
  Reachability,
  Stuck,
  Invariant,
  Contract,
  Race
};

/// The verdict that a goal's `expect` clause names. With None, the goal should hold.
enum class Expectation { None, Holds, Violated, Vacuous };

/// A terminal set of states that lacks the actions that a progress test requires.
struct TerminalSetReport {
  Run run; ///< A trace into the set and a cycle within it. There is no cycle if the run ends there.
  std::vector<std::string> actions; ///< All actions that occur in the set, in label order.
  std::vector<std::string>
      missingActions; ///< The test requires one of these actions to occur. The default test requires all of them.
  uint64_t stateCount = 0;
};

/// An automaton that is reported with an answer, such as an assumption or an interface.
struct AutomatonReport {
  std::string name;
  uint64_t stateCount = 0;
  uint64_t transitionCount = 0;
  std::vector<std::string> alphabet; ///< The automaton's actions, sorted by label.
  std::string source;                ///< The automaton as a complete FSP definition.
};

/// An assumption that an assume-guarantee proof relies on.
struct AssumptionReport {
  AutomatonReport automaton;
  std::string
      satisfyingPart; ///< The part of the system that satisfies the assumption. Several parts are joined by ` || `.
  LtsRef lts;
};

/// The result of computing or checking a component's interface (Interface/InterfaceGoals.h).
struct InterfaceReport {
  enum class Outcome {
    NotBegun, ///< The computation of an interface could not start.
    Unknown,
    AllEnvironmentsSafe,  ///< Every environment is safe.
    NoEnvironmentSafe,    ///< No environment is safe.
    SomeEnvironmentsSafe, ///< The automaton describes the safe environments.
    GivenByUser,          ///< The user has given the interface.
  };
  enum class Permissiveness { NotBegun, Unknown, Proved, NotRefuted, Refuted };

  Outcome outcome = Outcome::NotBegun;
  std::optional<AutomatonReport> automaton; ///< Unset if no environment is safe.
  /// True if the interface is known to be safe.
  bool safe = false;
  /// Whether the interface allows every safe environment.
  Permissiveness permissive = Permissiveness::NotBegun;
  std::vector<std::string> alphabet; ///< The actions that an environment sees, in label order.
  std::vector<std::string>
      internalActions; ///< The actions of the component and the property that an environment does not see.
  std::optional<std::vector<std::string>>
      wronglyAllowedTrace; ///< A shortest word that a given interface wrongly allows.
  std::optional<std::vector<std::string>>
      wronglyForbiddenTrace; ///< A shortest word that a given interface wrongly forbids.
  /// A predicate of the may and must abstractions, with the program location that it belongs to.
  struct Predicate {
    std::string programLocation, condition;
  };
  std::vector<Predicate> predicates;
  /// If the may/must abstraction method ends undecided: the largest interface that is known to be safe, and the
  /// smallest interface that is known to be permissive.
  std::optional<AutomatonReport> bestSafe, bestPermissive;
  std::optional<std::vector<std::string>> distinguishingTrace; ///< A shortest word that only bestPermissive allows.
};

/// A node in a tree of actions: one action, and the subtrees of what can follow it.
struct ActionTree {
  std::string action; ///< An action, `ERROR` or `END` for a final state, or `…` where the tree is truncated.
  std::vector<ActionTree> children;
};

/// One edit in the repair of a component, with the error trace that prompted it.
struct RepairStepReport {
  std::string trigger; ///< What found the error trace: `membership query`, `equivalence query`, or `check` if several
                       ///< copies were repaired together.
  std::string trace;   ///< The component's part of the error trace, as source.
  std::string constraint; ///< The inserted constraint. Empty if traces were removed instead.
  std::string location;   ///< Where the constraint was inserted, or where the trace ended.
};

enum class RepairOutcome {
  Verified,     ///< The property holds without a repair.
  Repaired,     ///< The property holds after the repair.
  Trivial,      ///< The repair removes too much behavior, such as all accepting executions.
  Diverges,     ///< Removing the error traces one by one (the `exact` method) would not terminate.
  Unrepairable, ///< The method finds no repair, for example because the other components alone violate the property.
  Unknown,
};

/// The outcome of repairing a component (Selection/RepairGoals.h).
struct RepairReport {
  std::string component;
  RepairOutcome outcome = RepairOutcome::Unknown;
  std::string method;               ///< The method used: `exact`, `approximate` or `aggressive`.
  uint64_t componentStateCount = 0; ///< The number of states of the component, after the repair if there is one.
  std::string source;               ///< The whole repaired file. Empty if there is no repair.
  std::string diff;                 ///< The repair as a unified diff.
  std::string assumption; ///< The assumption of the assume-guarantee proof, as source text. Empty if there is none.
  std::vector<RepairStepReport> steps;
  /// Sentences on the side effects of the repair: goals that no longer hold, actions that no longer occur, new
  /// deadlocks, and constraints that are always false. A sentence may also say that the side effects are unknown.
  std::vector<std::string> sideEffects;
  std::vector<std::string> remarks;        ///< Further remarks on how the repair was made.
  std::vector<std::string> divergingCycle; ///< If the outcome is Diverges, the steps that the error traces repeat.
  struct Alternative {
    std::string source, diff;
    std::vector<std::string> changes, sideEffects; ///< User-visible descriptions.
    std::string differenceFromBest = {}; ///< Describes a shortest run that distinguishes this repair from the best one.
    std::optional<RepairKind> kind =
        {}; ///< Unset if the repair was found by mutating the code, as in repair by contract.
    std::vector<std::string> justification =
        {};                                  ///< Sentences on what is proved about the repair, or why it is a guess.
    std::vector<unsigned> changedLines = {}; ///< The 1-based line of each change in the faulty text, or 0 if unknown.
  };
  std::vector<Alternative>
      alternatives;                 ///< The candidate repairs, best first. The first is the one in `source` and `diff`.
  std::vector<std::string> details; ///< Lines about the methods used and their statistics, for --verbose.
  std::vector<std::string> diagnosis = {}; ///< Without a repair, these sentences say where the failure becomes certain.
};

/// The result of controller synthesis: a controller, or the reason why none exists (ControlCheck.h).
struct ControlReport {
  std::optional<AutomatonReport> automaton;
  bool isMostPermissive = false;
  std::vector<std::string> abandonedGoals; ///< The goals that the controller may give up by making an assumption fail.

  struct Position {
    std::string turn;  ///< `environment`, `controller`, `blocked`, `deadlock` or `error`.
    std::string state; ///< The names of the local processes that the plant's components are in. Empty if unknown.
    std::vector<std::pair<std::string, uint32_t>>
        moves; ///< The outgoing moves, as pairs of an action and the index of the next position.
  };
  std::vector<Position>
      counterStrategy; ///< The first positions of the environment's winning strategy, in breadth-first order.
  uint64_t positionCount = 0;
  std::vector<std::string> goalsToDrop,
      actionsToControl; ///< A controller would exist without these goals, or if these actions were controllable.
};

/// The terminal sets that violate a progress test.
struct TerminalSets {
  std::vector<TerminalSetReport>
      listedSets;     ///< Sorted by trace length. The first set supplies the answer's counterexample.
  uint64_t count = 0; ///< The total number of violating sets, including those that are not listed.
};

/// The inductive invariant that proves a system with data: what holds at each program location. It may differ between
/// invocations of Tenon.
struct InvariantReport {
  std::vector<std::string> lines;
};

/// A bounded check of a C program is undecided because some executions go beyond the bound.
struct BoundExceededReport {
  std::string sourceLocations; ///< Where executions exceed the bound, such as `loop at sum.c:4`.
};

/// A proof by contracts, which may be incomplete (Contracts/ContractEngine.h).
struct ContractReport {
  /// One proof obligation: that the identical instances (`copies`) of a definition satisfy a contract. The last premise
  /// has no instances, and states that all guarantees together imply the goal.
  struct Premise {
    std::string subject; ///< The definition with its arguments, or the system's name for the last premise.
    std::vector<std::string> copies, assumptions, guarantees;
    Verdict verdict = Verdict::Unknown;
    SearchStatistics statistics;
    std::string engine;
    uint32_t goalIndex = 0; ///< The index of the contract among the model's goals.
    std::vector<Value> arguments;
    /// The protocols in the contract's `follows` clause.
    std::vector<std::string> followedProtocols = {};
    std::vector<std::string> assumedConditions = {}, guaranteedConditions = {}; ///< The texts of bracketed conditions.
  };
  /// A step of one component that violates an assumption of another component, or violates the goal.
  struct UnmetAssumption {
    std::string actingPart;              ///< The part that takes the step. Empty if the clause is false initially.
    std::vector<std::string> guarantees; ///< The guarantees that allow the step. Empty if the part has no contract.
    std::string assumingPart;            ///< The part that assumes the clause. Empty if the clause is the goal.
    std::string clause;
    std::vector<std::string> valuesBefore,
        valuesAfter; ///< The values of variables before and after the step, as in `x = 1`.
  };
  /// Records that `part` makes an assumption about actions in which `dependsOnPart` participates.
  struct Dependency {
    std::string part, assumption, dependsOnPart;
  };
  std::vector<Premise> premises;
  std::vector<Dependency> dependencies;
  std::optional<UnmetAssumption> unmetAssumption;
  std::optional<Run> run;                 ///< A run that violates the last of the premises.
  std::optional<bool> isRealRun;          ///< Whether the whole system can perform `run`. Unset if that is undecided.
  std::vector<std::string> blockingParts; ///< The components that cannot take part in `run`.
  std::string whyVacuous;                 ///< Set if a contract, checked by itself, holds vacuously.
};

/// The system sizes that a verdict covers, if the goal was asked for all values of a constant such as N (--every).
struct SizeReport {
  Sizes requestedSizes;
  bool isProved = false;                             ///< True if the goal holds at all of the `requestedSizes`.
  std::optional<int32_t> checkedUpTo = {};           ///< The goal was checked, and holds, at each size up to this one.
  std::optional<int32_t> smallestViolatingSize = {}; ///< The smallest size at which the goal is violated.
  unsigned threadsPerView =
      0; ///< The number of identical threads in each view (projected state) of the view abstraction.
  uint64_t viewCount = 0;
  std::vector<std::string> justification = {}; ///< Sentences on what the proof relies on.
  std::shared_ptr<const void> counterexampleOwner =
      {}; ///< Keeps alive the data that a counterexample for a different system size points into.
};

/// How far an engine got before it stopped without a verdict.
struct EngineProgress {
  std::string engine;
  std::string progress; ///< A user-visible text, such as "120000 states to depth 9".
};

/// A verdict that was found, but counts as Unknown because its certificate or its run is missing.
struct UnconfirmedVerdict {
  Verdict verdict = Verdict::Holds;
  std::string
      missingEvidence; ///< A clause that says what is missing and can follow "but", such as "was not certified: …".

  /// Returns the text that explains the Unknown verdict. `holds` and `violated` are the phrases for the found verdict.
  std::string reason(const char *holds = "it holds", const char *violated = "it is violated") const {
    return (verdict == Verdict::Holds ? holds : violated) + (", but " + missingEvidence);
  }
};

/// Downgrades an answer or an engine's claim to Unknown, and records the verdict `found` and what it lacks.
template <typename Result> void markUnconfirmed(Result &result, Verdict found, std::string missingEvidence) {
  result.verdict = Verdict::Unknown;
  result.unconfirmed = UnconfirmedVerdict{found, std::move(missingEvidence)};
  result.reason = result.unconfirmed->reason();
}

/// The answer to one question.
struct Answer {
  CheckKind kind = CheckKind::Deadlock;
  std::string system;
  std::string property; ///< Empty if `kind` already identifies the check.
  std::string method;   ///< The name of the method in reports. Empty for the direct search.
  std::string engine; ///< The name of the engine that answered, if the method has several. It may differ between runs.
  const Engine *answeredBy = nullptr; ///< The engine that answered, which the EngineTable owns. May be null.
  /// The name of the engine `answeredBy` if that engine works on networks of LTSs, and otherwise empty. The name is
  /// copied because answers outlive the EngineTable.
  std::string networkEngine;
  bool isAboutPrograms =
      false; ///< True if the engines got the system as programs with variables, and not as a network of LTSs.
  bool hitLoweringLimit = false;  ///< True if the verdict is Unknown because lowering reached a limit.
  bool isDefaultProperty = false; ///< True if the default checks chose `property`, which is not part of `system`.
  std::string fairness;           ///< For a formula, the fairness to show in reports: `weak`, `on` or `off`. Empty if
                                  ///< none is shown.
  Verdict verdict = Verdict::Unknown;
  Expectation expectation = Expectation::None;
  std::string reason;                ///< The reason for Unknown, or an optional remark on Violated.
  std::optional<Run> counterexample; ///< For a Reachability goal that holds, the witness run.
  /// A counterexample to simulation (a tree of actions that only one system can do), or the environment's winning
  /// strategy in a control game.
  std::optional<std::vector<ActionTree>> counterexampleTree;
  /// The evidence that is specific to one kind of answer.
  std::variant<std::monostate, TerminalSets, InvariantReport, InterfaceReport, RepairReport, ControlReport,
               ContractReport, BoundExceededReport>
      evidence;
  /// The assumptions of an assume-guarantee proof. The assumption about the largest part of the system comes first.
  std::vector<AssumptionReport> assumptions;
  std::vector<std::string> componentsInProof; ///< The components that the proof used, if it did not need all of them.
  std::vector<EngineProgress> engineProgress; ///< How far each engine got, if the verdict is Unknown.
  std::optional<uint64_t> iterations; ///< The number of assumptions that an assume-guarantee rule has conjectured.
  std::optional<uint64_t> membershipQueries;  ///< The number of membership queries, if the method learns an automaton.
  std::optional<uint64_t> equivalenceQueries; ///< The number of equivalence queries, if the method learns an automaton.
  std::optional<uint64_t>
      satVariables; ///< The number of SAT variables, if an assume-guarantee rule has used a SAT solver.
  std::optional<uint64_t> satClauses; ///< The number of SAT clauses, if an assume-guarantee rule has used a SAT solver.
  std::vector<std::string> notes;     ///< User-visible: which techniques the method used, or why it did not apply.
  SearchStatistics statistics;
  bool hasStatistics = false;        ///< True if `statistics` is meaningful.
  bool hasCountsOfOtherGoal = false; ///< True if `statistics` come from another goal's search, so reports hide them.
  /// Whether the system's `bound` cuts off a step. Unset if the search cannot tell.
  std::optional<bool> hitsBound = {};
  /// The qualified names of variables whose value changed during the search. The list may be incomplete.
  std::vector<std::string> changedVariables = {};
  std::optional<bool> certified; ///< With --certify: whether the independent check agreed.
  /// True if certification started from the translation of components or C, and not from the source.
  bool trustsTranslation = false;
  double seconds = 0;
  Work work = 0;        ///< The work that the engines spent on this answer.
  bool vacuous = false; ///< True if the property observed nothing, so that the verdict says nothing about the system.
  std::vector<std::string> removedProperties; ///< For a deadlock check, the properties removed from the system.

  /// For a deadlock check, whether some run ends in ERROR. Unset if the search did not find out.
  std::optional<bool> reachesError;
  std::optional<UnconfirmedVerdict> unconfirmed =
      {}; ///< Set if a found verdict was downgraded to Unknown. `reason` then has its text.
  std::vector<std::string> verboseNotes = {}; ///< Notes that are shown only with --verbose.
  std::optional<SizeReport> sizeReport = {};  ///< Set if the goal was asked for all values of a constant.
  /// The location of the goal, or else of the system's definition. For a C program, that of its entry function.
  SourcePlace source = {};

  /// Each of these accessors returns `evidence` if it has the matching type, and otherwise null or an empty list.
  const InvariantReport *invariant() const { return std::get_if<InvariantReport>(&evidence); }
  const InterfaceReport *interface() const { return std::get_if<InterfaceReport>(&evidence); }
  const RepairReport *repair() const { return std::get_if<RepairReport>(&evidence); }
  const ControlReport *control() const { return std::get_if<ControlReport>(&evidence); }
  const ContractReport *contracts() const { return std::get_if<ContractReport>(&evidence); }
  llvm::ArrayRef<TerminalSetReport> terminalSets() const {
    const auto *sets = std::get_if<TerminalSets>(&evidence);
    return sets ? llvm::ArrayRef(sets->listedSets) : llvm::ArrayRef<TerminalSetReport>();
  }
  /// Returns the counterexample and the run into each terminal set.
  std::vector<Run *> runs();

  /// Marks the answer as vacuous, adds `why` to the reason, and drops its certificate.
  void setVacuous(const std::string &why);
  /// Returns the user-visible verdict, which is `vacuous` for a goal that holds because nothing was checked.
  llvm::StringRef verdictText() const;
  bool meetsExpectation() const {
    return vacuous == (expectation == Expectation::Vacuous) &&
           verdict == (expectation == Expectation::Violated ? Verdict::Violated : Verdict::Holds);
  }
};

/// The remark on a verdict that holds, such as deadlock freedom, although the system can reach ERROR.
constexpr const char *EndsInErrorRemark = "but some runs end in ERROR";

/// Returns the remark for a verdict whose run is missing. `limit` is a sentence that names the exhausted resource.
std::string remarkOnMissingRun(llvm::StringRef limit);

llvm::StringRef verdictName(Verdict verdict);
llvm::StringRef outcomeName(RepairOutcome outcome);
llvm::StringRef checkKindName(CheckKind kind);

} // namespace tenon

#endif // TENON_CHECK_GOALS_ANSWER_H
