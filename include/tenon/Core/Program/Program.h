//===- tenon/Core/Program/Program.h - Communicating programs --------------===//
//
// A program is an automaton with finitely many locations and with variables of unbounded domains. Its transitions are
// reads, writes, assignments and constraints (Frenkel, Grumberg, Pasareanu and Sheinvald, "Assume, guarantee or
// repair", 2022, Definition 3). Both forms of `component` are lowered to programs, and an FSP process to one without
// variables.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_PROGRAM_H
#define TENON_CORE_PROGRAM_PROGRAM_H

#include "tenon/Core/Program/Term.h"
#include "tenon/Support/LabelTable.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/Support/SMLoc.h"

#include "tenon/IR/Code/Forward.h"
#include "tenon/IR/Types/MessageType.h"
#include "tenon/IR/Types/ValueText.h"
#include "tenon/IR/Types/VariableModel.h"
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace tenon {

/// A variable of one component.
struct ProgramVariable {
  std::string name; ///< The name, which is qualified within a system: `Client.pw`, `c[1].pw`.
  Sort sort;
  std::optional<Rational> low, high; ///< The bounds of a range, or of an array's elements. Both are set or neither.
  Term initial = nullptr;            ///< The initial value, or null for any value within the sort and the range.
  llvm::SMRange range;               ///< The source range of the declaration.
  uint32_t component = 0;            ///< The index of the component that owns it within a system.
  DataType elementType = {}; ///< The source type of the variable's scalar or set, or of each element if it is an array.
  /// True if declared `shared`. A single component lists such variables after its own. In a system they belong to a
  /// memory, which is a component without steps (SharedMemory.h).
  bool isShared = false;
  bool isScratch = false; ///< True for a temporary that is not part of the model's data, and is not shown to the user.
  /// True if the variable is shared only to start or join threads. Accesses to it are independent: none disables
  /// another, or changes another's effect.
  bool linksThreads = false;
  std::optional<DataType> channelQueuesType; ///< For the first of the variables that store a shared channel, the type
                                             ///< of all the channel's queues.
  /// The declared variable, and the field within it, that this variable stores. Null if the source does not declare it.
  std::shared_ptr<const ColumnPath> sourcePath = {};
  bool isLock = false; ///< True if the variable is part of a lock or a condition variable, which even a busy-waiting
                       ///< thread may change.
};

/// The kind of a step. The last three kinds involve only one component, except for an event with a label.
enum class ActionKind : uint8_t {
  Read,       ///< Receives `ch?x`, or executes an operation for a caller.
  Write,      ///< Sends `ch!e`, or calls an operation.
  Assign,     ///< Assigns, as in `x := e` or `a[i] := e`.
  Constraint, ///< Tests a condition `[e]`, and changes nothing.
  Event,      ///< Performs a plain label, or `tau` for a step that does nothing.
};

/// In the terms of a step, the variable FirstInput + i is the i-th value that it receives.
constexpr VariableId FirstInput = VariableId(1) << 29;
/// In the code after a step's synchronization (ProgramAction::halves), the variable FirstResumed + v is the value of
/// the shared variable v after the synchronizing components have written to it.
constexpr VariableId FirstResumed = FirstInput - (VariableId(1) << 24);
constexpr bool isResumed(VariableId id) {
  return id >= FirstResumed && id < FirstInput;
}
/// Returns v for the id FirstResumed + v, and any other id unchanged.
constexpr VariableId declaredVariable(VariableId id) {
  return isResumed(id) ? id - FirstResumed : id;
}

/// A value that a step receives.
struct StepInput {
  Term name = nullptr;
  /// The bounds on the value that the environment sends, or on each element of an array. Both are set or neither.
  std::optional<Rational> low, high;

  /// Narrows the bounds to the range of the variable, if it has one.
  void narrowTo(const ProgramVariable &variable);
  /// Returns the sort and the bounds, as an unnamed variable.
  ProgramVariable asVariable() const;
  /// Returns the condition under which the environment may send `value`.
  Term boundsCondition(TermContext &terms, Term value) const;
  friend bool operator==(const StepInput &, const StepInput &) = default;
};

/// The reasons why a step can go to ERROR, in evaluation order. They only explain a run, so they are ignored when
/// actions are compared.
struct FailureCauses {
  enum class Kind : uint8_t { Assertion, OutOfRange, Undefined };
  struct Cause {
    Kind kind = Kind::Undefined;
    Term condition = nullptr; ///< Where this holds, the step fails for this reason, unless an earlier cause applies.
    llvm::SMRange range;
    Term value = nullptr; ///< For OutOfRange, the value that lies outside `low..high`.
    Rational low = {}, high = {};
    llvm::StringRef detail =
        {}; ///< For Kind::Undefined, the message of the ir::Op::Fail that caused the failure, if any.
  };
  std::vector<Cause> causes;

  friend bool operator==(const FailureCauses &, const FailureCauses &) { return true; }
};

/// An index variable whose value a step chooses nondeterministically.
struct StepChoice {
  Term index = nullptr;
  Term low = nullptr, high = nullptr; ///< The bounds. They may mention variables and earlier choices, but no inputs.
  std::string name = {};              ///< The name in traces. If it is empty, the choice is not shown.
  /// The type of the chosen value. `index` is its position among the values of this type, or for `int` the number
  /// itself.
  DataType type = {};

  friend bool operator==(const StepChoice &a, const StepChoice &b) {
    return a.index == b.index && a.low == b.low && a.high == b.high;
  }
};

/// A fairness obligation (a *duty*): one `weak` or `strong` statement, with one combination of values, must not be
/// ignored forever.
struct FairnessDuty {
  llvm::SMLoc statementLocation;
  bool isStrong = false;
  std::vector<Term> values = {};
  friend bool operator==(const FairnessDuty &, const FairnessDuty &) = default;
};

/// A read or write of shared data, as written in the source. Only the search for data races uses these.
struct SharedAccess {
  std::shared_ptr<const ir::AccessSite> site;
  bool isWrite = false;
  Term condition = nullptr;
  Term offset = nullptr; ///< The position of the first accessed scalar within the variable.
  std::vector<StepChoice> indices =
      {}; ///< Index variables that are free in `condition` and `offset`. The access happens for each of their values.
  friend bool operator==(const SharedAccess &, const SharedAccess &) = default;

  void rewrite(llvm::function_ref<Term(Term)> replacement);
};

/// The action of a transition, in the one form that all engines read: a guard, assignments, at most one communication,
/// and more assignments. Assigned values are substituted into the later parts, so every term refers to the variables
/// before the step, and from the communication on also to the inputs. A null condition is true.
///
/// Both before and after the communication, the step goes to ERROR where `defined` (or `definedAfter`) is false, and
/// otherwise blocks where `guard` (or `guardAfter`) is false. It can fail only if its synchronization partners are
/// ready.
struct ProgramAction {
  ActionKind kind = ActionKind::Event;
  LabelId label = LabelTable::Tau; ///< The channel or operation of a Read or Write, or the label of an Event.
  Term guard = nullptr;            ///< The condition for the step to begin. It is never null for a Constraint.
  /// The condition that divisors are not zero, indices are in bounds, and sent values are within the channel's range.
  Term defined = nullptr;
  std::vector<Term> sentValues; ///< The value or arguments of a Write, or the result of an operation for a Read.
  /// The value or arguments that a Read receives, or the result of an operation for a Write.
  std::vector<StepInput> inputs;
  /// Like `guard` and `defined`, for the part after the communication. For an event that is named like a channel, the
  /// inputs are the whole message, and `guardAfter` selects the values that it accepts.
  Term guardAfter = nullptr, definedAfter = nullptr;
  struct Store {
    VariableId variable = 0;
    Term index = nullptr; ///< The index of the array element, or null to store the whole variable.
    Term value = nullptr;
    friend bool operator==(const Store &, const Store &) = default;
  };
  std::vector<Store> stores; ///< The assignments, at most one for each variable. They happen simultaneously.
  /// True if the action combines several reads, writes, assignments, constraints or events. Its conditions then include
  /// the range checks of the variables. In an elementary action, a store outside a range goes to ERROR implicitly.
  bool isCompound = false;
  bool acceptsUndefined = true; ///< True if an Event also synchronizes with a message that cannot be computed.
  bool blocksOutOfRange =
      false; ///< True if a Read blocks on a value outside the bounds of its inputs, instead of failing.
  /// The type of the message. It is null for a channel of numbers, whose value is a single term.
  std::shared_ptr<const MessageType> message;
  FailureCauses failureCauses = {};
  /// For a read from a channel of numbers, the input with the range of the receiving variable alone, not narrowed to
  /// the channel's range.
  std::optional<StepInput> receiverBounds = {};
  /// The nondeterministic choices, whose index variables are free in the action's terms. The action behaves like one
  /// copy for each combination of their values.
  std::vector<StepChoice> choices = {};
  /// The action split into the parts before and after its synchronization, so that partners can access shared variables
  /// in between. The members above are valid only if no partner accesses the shared variables that this action uses.
  /// The first half has the conditions and the stores to shared variables up to the synchronization. The second is the
  /// whole action without these stores, and its later reads use the ids from FirstResumed on. Each half has the choices
  /// made up to its end. An operation is atomic, so it has no halves.
  std::vector<ProgramAction> halves = {};
  /// For an action named by a `step` statement, the types and the values of its arguments. They are only for display,
  /// so terms() omits them. The action is an Event, or a Write without a reader if the argument values are part of its
  /// labels.
  std::shared_ptr<const MessageType> signature = {};
  std::vector<Term> arguments = {};
  std::vector<FairnessDuty> fairnessDuties = {};
  /// In a system with a `bound`, the condition that no value leaves its range. If it is false, the step still runs to
  /// its end, and then goes to ERROR unless its result violates the bound, which prunes the step.
  Term staysInRange = nullptr;
  /// The condition under which the step writes shared variables and reads none. Such a step does not count as
  /// busy-waiting, even if it changes nothing. Set only for silent and named steps. Unlike in other conditions, null
  /// means false.
  Term blindWriteCondition = nullptr;
  std::vector<SharedAccess> accesses =
      {}; ///< The accesses to shared data, for finding data races. terms() omits their terms.

  // Constructors for the elementary actions. `type` is the type of the channel.
  static ProgramAction read(TermContext &terms, LabelId channel, const ProgramVariable &type,
                            llvm::ArrayRef<ProgramVariable> variables, VariableId target, Term index = nullptr);
  static ProgramAction write(LabelId channel, Term value);
  static ProgramAction assignment(VariableId target, Term value, Term index = nullptr);
  static ProgramAction constraint(Term condition);

  bool communicates() const { return kind == ActionKind::Read || kind == ActionKind::Write; }
  bool isOperation() const { return message && message->isOperation; }
  /// Returns the second of `halves`, or this action if it is not split. The conditions of the result, and its stores to
  /// the component's own variables, are valid whatever the synchronization partners write.
  const ProgramAction &secondHalfOrWhole() const { return halves.empty() ? *this : halves.back(); }
  /// Returns all terms that are not null.
  llvm::SmallVector<Term, 4> terms() const;
  /// Returns the variables that terms() mention, without the inputs.
  std::vector<VariableId> variablesRead() const;
  /// Returns the variables that the action stores to, including intermediate stores that only its synchronization
  /// partners can see.
  std::vector<VariableId> variablesWritten() const;
  /// Replaces each term by `replacement(term)`, also in the failure causes, the halves and the bounds of the choices.
  void rewrite(llvm::function_ref<Term(Term)> replacement);
  /// Replaces each variable by another one of the same sort.
  void renumber(TermContext &context, llvm::function_ref<VariableId(VariableId)> newId);
  /// Like the overload above, for one of many actions that share most of their terms. `done` caches the results.
  void renumber(TermContext &context, llvm::function_ref<VariableId(VariableId)> newId,
                llvm::DenseMap<Term, Term> &done);

  friend bool operator==(const ProgramAction &, const ProgramAction &) = default;
};

/// Returns `term` with these values substituted for the inputs, or the term `true` if it is null.
Term withInputs(TermContext &terms, Term term, llvm::ArrayRef<Term> values);
bool mentionsInputs(Term term);

using Location = uint32_t;
/// The location of a violation: a value leaves its range, an `assert` fails, or a local name is out of range.
constexpr Location ErrorLocation = ~Location(0);

struct ProgramTransition {
  Location from = 0;
  ProgramAction action;
  Location to = 0;
  llvm::SMRange range; ///< Where the action is in the source.
  /// The source text after `ch?` or `ch!`, within `[ ]`, or of an assignment, in the component's own names. It is empty
  /// if only the terms are known.
  std::string text;
  llvm::StringRef remark = {};  ///< A note that a trace shows beside the step, such as `lost`.
  bool onlyPassesValue = false; ///< True for an added self-loop that accepts the channel values which the process does
                                ///< not mention, so that it does not block them.
  bool isUnfair = false;        ///< True if it belongs to an `unfair` statement.
  bool isRestart = false;       ///< True if it is the step of `or restart`.
  /// After choices have been expanded (Expansion.h), the index of the original transition.
  std::optional<uint32_t> originalIndex = {};
  /// In a copy made by expanding choices (Expansion.h), the values of these choices.
  std::vector<llvm::DynamicAPInt> chosenValues = {};
  /// Within a system, the sorted indices of the components that own the shared variables which this transition uses.
  llvm::SmallVector<uint32_t, 1> sharedVariableOwners = {};
  /// Notes that are shown in parentheses after the statement, such as `with i = 2`. The remark comes last.
  std::vector<std::string> traceNotes = {};
  /// True if the component has `weak` or `strong` statements. Fairness then applies only to
  /// ProgramAction::fairnessDuties, and not to the component as a whole.
  bool hasOwnFairness = false;
  /// For a monitor transition, the condition under which a step of the system violates an invariant with `old`. The
  /// monitor takes the transition together with any such step, and its action is ignored. The term is over two copies
  /// of the system's variables: first those after the step, then those before.
  Term stepViolation = nullptr;
  /// True for the monitor transition that tests an invariant or a target. It is also tested on the result of a step
  /// that the `bound` prunes (testAfterCut() in StepConditions.h).
  bool testsCutSteps = false;
  std::vector<std::string> namedTraceNotes =
      {}; ///< Like `traceNotes`, but with the names of record members. Empty if there is no difference.
  bool isSpuriousWakeup = false; ///< True for a spurious wakeup, which ends a wait without a signal.
  /// True for an incomplete step, which stops at the synchronization with its partners, or at a read after that. Only
  /// the search for data races uses such steps.
  bool isPartialStep = false;
  /// True for a named step or a lock call in a program that may busy-wait. Unlike other labelled steps, it does not
  /// count as progress by itself, so a thread that only repeats it can be stuck.
  bool mayBeBusyWaiting = false;

  /// Returns `statement` followed by the `traceNotes`.
  std::string withTraceNotes(std::string statement) const;
  std::string shownText() const { return withTraceNotes(text); }
  /// Returns true if the transition uses shared variables, and has no communication or event.
  bool isSilentSharedAccess() const { return action.label == LabelTable::Tau && !sharedVariableOwners.empty(); }
};

struct ProgramLocation {
  std::string name; ///< The location's printed name: a local process name that is unique in the program.
  bool accepting = true;
  bool end = false; ///< True if the component has terminated successfully here.
  llvm::SMRange range;
  bool idle = false; ///< True if the component may wait here forever.
  /// The shared data that the outgoing steps read before they block, fail or synchronize, for finding data races.
  std::vector<SharedAccess> reads = {};
  uint32_t controlPointId = 0; ///< Identifies the location across all programs that are lowered from one component.
};

/// The shared variables that the source code of a synchronizing step uses. This cannot be recovered from the step's
/// transitions, which are simplified, merged and dropped as if no partner interfered and all values stayed in range.
struct JointStep {
  /// The reason, if any, why a synchronization partner must not access this step's shared variables within the same
  /// step.
  enum class Obstacle : uint8_t {
    None,
    MayLeaveRange, ///< Under a `bound`, the step may continue with a value outside its range.
    /// The step's loops or actions are bounded only by values that the step itself has stored, so it cannot be split
    /// into ProgramAction::halves.
    CannotBeSplit,
  };

  LabelId label;
  ActionKind kind;
  llvm::SMRange range;
  Obstacle obstacle;
  /// The shared variables that the step mentions, and those that it stores to, by the ids of its own component.
  std::vector<VariableId> mentionedVariables = {}, storedVariables = {};
  /// The variables that may temporarily leave their ranges within the step. The IR passes delete code that the ranges
  /// make redundant, so a synchronization partner may depend on these variables even if its simplified step does not
  /// mention them.
  std::vector<VariableId> brieflyOutOfRange = {};
};

/// An automaton with variables. Its transitions are sorted by ProgramTransition::from, and otherwise are in the order
/// of the source text.
struct Program {
  std::string name;
  std::vector<ProgramVariable> variables;
  std::vector<ProgramLocation> locations;
  std::vector<ProgramTransition> transitions;
  Location initial = 0;           ///< The initial location, which may be ErrorLocation.
  std::vector<LabelId> channels;  ///< The channels, sorted, including those that no transition uses.
  std::vector<LabelId> events;    ///< The alphabet of plain labels, sorted, including those that no transition uses.
  bool isLibrary = false;         ///< True for a component of the built-in library.
  bool isBuffer = false;          ///< True for the buffer of a channel. Its first variable counts the messages.
  std::string sourceLtsName = {}; ///< The name of the LTS that the program was made from, if any.
  bool isShared = false;      ///< True for a memory: a program with one idle location that only owns shared variables.
  std::string shownName = {}; ///< The user-visible name, as in SystemLeaf. Empty if that is `name`.
  bool isSpawned =
      false; ///< True for a spawned thread, which waits at `initial` until it is started, and never returns there.
  /// The synchronizing steps that use shared variables. They are checked and then dropped when a system is built.
  std::vector<JointStep> jointSteps = {};
  /// True if a loop of this component may busy-wait for another thread (see ComponentModel::mayPoll).
  bool mayPoll = false;

  /// Returns the transitions that leave a location, in O(log transitions) time.
  llvm::ArrayRef<ProgramTransition> transitionsFrom(Location location) const;
};

/// Returns the condition that `value` lies within the variable's range. The value has the variable's sort or, with
/// `element`, that of its elements. Variables always stay in range, so no check is needed if `value` is a variable of
/// the same program whose range lies inside this one.
Term withinRange(TermContext &terms, const ProgramVariable &variable, Term value, bool element = false);

/// Returns the value of the variable's type that is nearest to zero.
DataValue valueNearestZero(const ProgramVariable &variable);

/// Converts a value to a constant term.
Term constantOf(TermContext &terms, const DataValue &value);

/// A function that formats a value: textOf() or namedTextOf().
using ValueWriter = std::string (*)(DataType, llvm::ArrayRef<Rational>);

/// Like the plain printValue(), but prints enumerators by name and sets by their members, if `item` is such a
/// type.
std::string printValue(const DataValue &value, DataType item);

/// Formats an action: `ch?x`, `ch!x+1`, `x := 2*x`, `[x > 3]`, `a`. A nonempty `text` (ProgramTransition::text) is
/// printed instead of the terms.
std::string describeAction(const ProgramAction &action, llvm::StringRef text, const LabelTable &labels,
                           llvm::function_ref<std::string(VariableId)> nameOf);

/// Explains why the condition of an invariant or a target is true or false in a state (Sema/DecisivePart.h).
struct ConditionReason {
  llvm::SMRange range; ///< The part of the condition that decides its value.
  std::string text;
  bool isTrue = false;
  std::vector<std::string> indices;
  std::vector<std::pair<VariableId, size_t>> reads =
      {}; ///< The variables and element positions that decide the condition's value, sorted.
  llvm::StringRef failure =
      {}; ///< The error message if evaluating the condition fails, as in FailureCauses::Cause::detail.
};

/// A `property` or `observer` that watches a system. Its program has no variables of its own. Its constraints refer to
/// the variables of the system, and its other transitions are events that are named like the system's channels or
/// labels.
struct Monitor {
  Program program;
  bool isObserver = false; ///< True for an observer, which blocks a watched step for which it has no transition. A
                           ///< property goes to ERROR instead.
  /// The monitor of an invariant or a target has one location, which it leaves only for ERROR, and it blocks nothing.
  enum class Role : uint8_t { Property, Invariant, Target } role = Role::Property;
  /// For an invariant or a target, explains the value of the constraint that begins at a source location. The function
  /// may be empty. It refers to the Model, and must not outlive it.
  std::function<std::optional<ConditionReason>(llvm::SMLoc, llvm::ArrayRef<ProgramVariable>, llvm::ArrayRef<DataValue>)>
      explain = {};
};

} // namespace tenon

#endif // TENON_CORE_PROGRAM_PROGRAM_H
