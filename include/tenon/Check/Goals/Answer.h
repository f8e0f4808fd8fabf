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

/// What was asked; the names are those of the JSON output.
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

/// What a goal in the model expects; without an expectation a goal should hold.
enum class Expectation { None, Holds, Violated, Vacuous };

/// A terminal set of states that lacks the actions that a progress test requires.
struct TerminalSetReport {
  Run run; ///< A trace into the set and a cycle within it. There is no cycle if the run ends there.
  std::vector<std::string> actions; ///< All actions that occur in the set, in label order.
  std::vector<std::string> missing; ///< One of these actions should occur; for the default test, all should.
  uint64_t states = 0;
};

/// An automaton that comes with an answer: an assumption, an interface.
struct AutomatonReport {
  std::string name;
  uint64_t states = 0;
  uint64_t transitions = 0;
  std::vector<std::string> alphabet; ///< In label order.
  std::string source;                ///< FSP, a whole definition.
};

/// An assumption that a proof rests on.
struct AssumptionReport {
  AutomatonReport automaton;
  std::string about; ///< The side of the system that satisfies it, or its sides, joined by ` || `.
  LtsRef lts;
};

/// What was found out about the environments of a component (Interface/InterfaceGoals.h).
struct InterfaceReport {
  enum class Outcome {
    NotBegun, ///< The search for an interface could not begin.
    Unknown,
    All,   ///< Every environment will do.
    None,  ///< No environment will do.
    Some,  ///< The automaton says which environments will do.
    Given, ///< The user has given the interface.
  };
  enum class Permissive { NotBegun, Unknown, Proved, NotRefuted, Refuted };

  Outcome outcome = Outcome::NotBegun;
  std::optional<AutomatonReport> automaton; ///< None if no environment will do.
  bool safe = false;
  Permissive permissive = Permissive::NotBegun;
  std::vector<std::string> alphabet;                 ///< The actions that an environment sees, in label order.
  std::vector<std::string> internal;                 ///< The other actions of the component and the property.
  std::optional<std::vector<std::string>> allowed;   ///< A shortest word that a given interface wrongly allows.
  std::optional<std::vector<std::string>> forbidden; ///< A shortest word that a given interface wrongly forbids.
  /// A predicate of the may and must abstractions, with its place.
  struct Predicate {
    std::string place, condition;
  };
  std::vector<Predicate> predicates;
  /// If the may and must method ends undecided, these are the largest interface known to be safe, and the smallest
  /// known to be permissive.
  std::optional<AutomatonReport> bestSafe, bestPermissive;
  std::optional<std::vector<std::string>> difference; ///< A shortest word that only the latter allows.
};

/// A branch of a tree of actions: what is done, and what can then be done, branch by branch.
struct ActionTree {
  std::string action; ///< `ERROR` or `END` for the state reached; `…` where the rest is left out.
  std::vector<ActionTree> then;
};

/// One change that repairs a component, and what led to it.
struct RepairStepReport {
  std::string trigger;    ///< `membership query`, `equivalence query`, or `check` where copies were repaired together.
  std::string trace;      ///< The component's part of the error trace, as source.
  std::string constraint; ///< What was inserted; empty where traces were removed.
  std::string location;   ///< Where it stands, or where the trace ended.
};

enum class RepairOutcome {
  Verified,     ///< The property holds without a repair.
  Repaired,     ///< The property holds after the repair.
  Trivial,      ///< The repair gives up too much, such as all executions that accept.
  Diverges,     ///< The exact removal of traces would not end.
  Unrepairable, ///< The method has no repair, as when the rest violates the property without the component.
  Unknown,
};

/// The outcome of repairing a component (Selection/RepairGoals.h).
struct RepairReport {
  std::string component;
  RepairOutcome outcome = RepairOutcome::Unknown;
  std::string method;     ///< `exact`, `approximate`, `aggressive`: the one that was taken.
  uint64_t states = 0;    ///< The number of states of the component, after the repair if there is one.
  std::string source;     ///< The whole file, repaired; empty if it is not.
  std::string diff;       ///< What `diff -u` says about it.
  std::string assumption; ///< The assumption that the proof rests on, as source; empty if there is none.
  std::vector<RepairStepReport> steps;
  /// Describes the side effects of the repair: goals that held before and do not any more, actions that nobody does any
  /// more, deadlocks that were not there, constraints that stay false. It may also say that they are not known.
  std::vector<std::string> costs;
  std::vector<std::string> remarks; ///< Further remarks on how the repair was made.
  std::vector<std::string> cycle;   ///< `diverges`: the steps that error traces repeat.
  struct Alternative {
    std::string source, diff;
    std::vector<std::string> changes, costs; ///< In words.
    std::string difference = {};             ///< A sentence with a shortest run that only this or the best one has.
    std::optional<RepairKind> kind = {};     ///< A mutation has none.
    std::vector<std::string> grounds = {};   ///< These sentences say what is proved of it, or why it is a guess.
    std::vector<unsigned> lines = {};        ///< Of each change, from 1 in the faulty text; 0 where none is known.
  };
  std::vector<Alternative> alternatives;   ///< The best comes first, and is the repair itself.
  std::vector<std::string> details;        ///< Methods and counts, for --verbose.
  std::vector<std::string> diagnosis = {}; ///< Without a repair, these sentences say where the failure becomes certain.
};

/// A controller, or why there is none (ControlCheck.h).
struct ControlReport {
  std::optional<AutomatonReport> automaton;
  bool isMostPermissive = false;
  std::vector<std::string> abandoned; ///< Goals that it can give up, because an assumption fails then.

  struct Position {
    std::string turn;  ///< `environment`, `controller`, `blocked`, `deadlock` or `error`.
    std::string state; ///< The local processes of the plant, if they are known.
    std::vector<std::pair<std::string, uint32_t>> moves; ///< Each is an action and the position after it.
  };
  std::vector<Position> play; ///< How the environment wins: the first positions, breadth first.
  uint64_t positionCount = 0;
  std::vector<std::string> goalsToDrop, actionsToControl; ///< Either would give a controller.
};

/// The terminal sets that violate a progress test.
struct TerminalSets {
  std::vector<TerminalSetReport> listed; ///< The shortest trace comes first, and is the counterexample.
  uint64_t count = 0;                    ///< How many there are, also those that are not listed.
};

/// For a proof with data, this says what is true at each place. It may change from run to run.
struct InvariantReport {
  std::vector<std::string> lines;
};

/// A bounded check of a C program is undecided because some executions go beyond the bound.
struct CutReport {
  std::string places; ///< Where they do, such as `loop at sum.c:4`.
};

/// A proof by contracts, or how far it has got (Contracts/ContractEngine.h).
struct ContractReport {
  /// Some equal copies keep a contract. The last premise has no copies, and says that the guarantees are enough.
  struct Premise {
    std::string subject; ///< The definition with its arguments, or else the system.
    std::vector<std::string> copies, assumptions, guarantees;
    Verdict verdict = Verdict::Unknown;
    SearchStatistics statistics;
    std::string engine;
    uint32_t goal = 0; ///< The place of the contract among the goals of the model.
    std::vector<Value> arguments;
    std::vector<std::string> followed = {};
    std::vector<std::string> assumedConditions = {}, guaranteedConditions = {}; ///< The texts of those in brackets.
  };
  /// A step that one part may take, and that a clause of another part or the goal forbids.
  struct Gap {
    std::string mover;                   ///< It is empty if the clause is false at the start.
    std::vector<std::string> guarantees; ///< They allow the step. A part without a contract has none.
    std::string relier;                  ///< The part that assumes the clause. It is empty for the goal.
    std::string clause;
    std::vector<std::string> before, after; ///< Values, as in `x = 1`.
  };
  /// A copy assumes something about actions in which another part takes part.
  struct Reliance {
    std::string part, assumption, on;
  };
  std::vector<Premise> premises;
  std::vector<Reliance> reliances;
  std::optional<Gap> gap;
  std::optional<Run> run;            ///< It breaks the last of the premises.
  std::optional<bool> isReal;        ///< Whether the whole system can do that run, if this has been decided.
  std::vector<std::string> refusing; ///< The copies that cannot do their part in it.
  std::string whyVacuous;            ///< It is set if a contract by itself holds and has checked nothing.
};

/// How far a verdict goes that was asked for all values of a constant.
struct SizeReport {
  Sizes asked;
  bool isProved = false;            ///< It holds at all these sizes.
  std::optional<int32_t> upTo = {}; ///< The sizes up to this one were searched, and it holds at each.
  std::optional<int32_t> at = {};   ///< It is violated at this size and at no smaller one.
  unsigned members = 0;             ///< A view of the proof has so many of the equal threads.
  uint64_t views = 0;
  std::vector<std::string> grounds = {};  ///< These sentences say what the proof rests on.
  std::shared_ptr<const void> store = {}; ///< It keeps alive what the run of another size refers to.
};

/// How far an engine got that did not decide.
struct Attempt {
  std::string engine;
  std::string progress; ///< In words, such as "120000 states to depth 9".
};

/// A verdict that was found, but counts as Unknown because its certificate or its run is missing.
struct Unconfirmed {
  Verdict verdict = Verdict::Holds;
  std::string lack; ///< A clause that can follow "but".

  /// Returns the reason for Unknown, with the given words for the two verdicts.
  std::string reason(const char *holds = "it holds", const char *violated = "it is violated") const {
    return (verdict == Verdict::Holds ? holds : violated) + (", but " + lack);
  }
};

/// Makes an answer, or the claim of an engine, Unknown although `found` was found.
template <typename Result> void leaveUnconfirmed(Result &result, Verdict found, std::string lack) {
  result.verdict = Verdict::Unknown;
  result.unconfirmed = Unconfirmed{found, std::move(lack)};
  result.reason = result.unconfirmed->reason();
}

/// The answer to one question.
struct Answer {
  CheckKind kind = CheckKind::Deadlock;
  std::string system;
  std::string property;               ///< Empty where the kind says it all.
  std::string method;                 ///< What reports call the way to this answer. Empty: the direct one.
  std::string engine;                 ///< The engine that answered, if several could. It may change from run to run.
  const Engine *answeredBy = nullptr; ///< The row of the table that has answered, if one has.
  std::string networkEngine;          ///< Its name, if it reads networks. Reports outlive the table.
  bool isAboutPrograms = false;       ///< The system was given to the engines as programs.
  bool isUnlowered = false;           ///< It is unknown because lowering has reached a limit.
  bool isDefaultProperty = false;     ///< The default checks have asked about `property`, which is no part of `system`.
  std::string fairness;               ///< Formulas: `weak`, or what the goal has after `fair`; else empty.
  Verdict verdict = Verdict::Unknown;
  Expectation expectation = Expectation::None;
  std::string reason;                          ///< The reason for Unknown, or an optional remark on Violated.
  std::optional<Run> counterexample;           ///< Where Reachability holds, this is the run that gets there.
  std::optional<std::vector<ActionTree>> tree; ///< Simulation: what one side can do and the other cannot. Or a play.
  /// What only one kind of answer has. A run, a tree and assumptions can come with several.
  std::variant<std::monostate, TerminalSets, InvariantReport, InterfaceReport, RepairReport, ControlReport,
               ContractReport, CutReport>
      evidence;
  std::vector<AssumptionReport> assumptions;  ///< The assumptions of a rule. The one about the most sides comes first.
  std::vector<std::string> components;        ///< The components that a proof rests on, if it did not need all.
  std::vector<Attempt> attempts;              ///< For Unknown.
  std::optional<uint64_t> iterations;         ///< Rules: conjectures made.
  std::optional<uint64_t> membershipQueries;  ///< Learning.
  std::optional<uint64_t> equivalenceQueries; ///< Learning.
  std::optional<uint64_t> satVariables;       ///< Rules that use SAT.
  std::optional<uint64_t> satClauses;         ///< Likewise.
  std::vector<std::string> notes;             ///< What the method made use of, or why it did not apply.
  SearchStatistics statistics;
  bool searched = false;         ///< Whether `statistics` is meaningful.
  bool hasForeignCounts = false; ///< They are those of a search for another goal, so people are not shown them.
  /// Whether the bound of the system leaves out a step, if the search can tell.
  std::optional<bool> meetsBound = {};
  /// The qualified names of variables that the search has seen change. It need not list all.
  std::vector<std::string> changedVariables = {};
  std::optional<bool> certified; ///< With --certify: whether the independent check agreed.
  /// That check has started from the translation of components or of a C program, and not from their source.
  bool isAfterTranslation = false;
  double seconds = 0;
  Work work = 0;                    ///< What the engines have spent on it.
  bool vacuous = false;             ///< The property looked at nothing, so the verdict says nothing of the system.
  std::vector<std::string> without; ///< Deadlock: the properties that were taken out of the system.

  /// Deadlock: whether runs end in ERROR, if the search has found that out.
  std::optional<bool> reachesError;
  std::optional<Unconfirmed> unconfirmed = {}; ///< Unknown: the reason is made from this, if it is set.
  std::vector<std::string> verboseNotes = {};  ///< Notes that people see only with --verbose.
  std::optional<SizeReport> every = {};        ///< It is set if all values of a constant were asked.
  /// Where the goal stands, or else the definition of the system. For a C program, it is the function that starts it.
  SourcePlace source = {};

  /// These give the evidence if it is of their kind, and else null or nothing.
  const InvariantReport *invariant() const { return std::get_if<InvariantReport>(&evidence); }
  const InterfaceReport *interface() const { return std::get_if<InterfaceReport>(&evidence); }
  const RepairReport *repair() const { return std::get_if<RepairReport>(&evidence); }
  const ControlReport *control() const { return std::get_if<ControlReport>(&evidence); }
  const ContractReport *contracts() const { return std::get_if<ContractReport>(&evidence); }
  llvm::ArrayRef<TerminalSetReport> terminalSets() const {
    const auto *sets = std::get_if<TerminalSets>(&evidence);
    return sets ? llvm::ArrayRef(sets->listed) : llvm::ArrayRef<TerminalSetReport>();
  }
  /// The counterexample, and the run into each terminal set.
  std::vector<Run *> runs();

  /// `why` becomes part of the reason. A vacuous result has no certificate.
  void setVacuous(const std::string &why);
  /// The word that people see: the verdict, but `vacuous` for a goal that holds because nothing was checked.
  llvm::StringRef word() const;
  bool asWanted() const {
    return vacuous == (expectation == Expectation::Vacuous) &&
           verdict == (expectation == Expectation::Violated ? Verdict::Violated : Verdict::Holds);
  }
};

/// The remark on a system that is free of deadlock and can reach ERROR.
constexpr const char *EndsInError = "but some runs end in ERROR";

/// The remark on a verdict whose run is missing. `limit` is the sentence about what has run out.
std::string remarkOnMissingRun(llvm::StringRef limit);

llvm::StringRef verdictName(Verdict verdict);
llvm::StringRef outcomeName(RepairOutcome outcome);
llvm::StringRef checkKindName(CheckKind kind);

} // namespace tenon

#endif // TENON_CHECK_GOALS_ANSWER_H
