//===- tenon/Core/Program/Program.h - Communicating programs --------------===//
//
// Automata over reads, writes, assignments and constraints (Frenkel, Grumberg, Pasareanu and Sheinvald, "Assume,
// guarantee or repair", 2022, Definition 3): finitely many locations, variables of unbounded domains. Both forms of
// `component` lower to these; an FSP process lowers to one without variables.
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
  std::string name; ///< Qualified within a system: `Client.pw`, `c[1].pw`.
  Sort sort;
  std::optional<Rational> low, high; ///< The bounds of a range, or of an array's elements. Both are set or neither.
  Term initial = nullptr;            ///< Null: arbitrary within the sort and the range.
  llvm::SMRange range;               ///< Its declaration.
  uint32_t component = 0;            ///< The index of the component that owns it within a system.
  DataType item = {};                ///< The type of the scalars or the sets that it holds.
  /// It is declared `shared`. A component by itself has these behind its own; in a system a memory owns them.
  bool isShared = false;
  bool isScratch = false; ///< It is no data of the model, and people are not shown it.
  /// It is shared only to start or to join threads. No use of it disables another, or changes the effect of one.
  bool linksThreads = false;
  std::optional<DataType> queues; ///< The first variable of a shared channel has the type of all of them.
  std::shared_ptr<const WrittenVariable> written = {}; ///< It is null if the source has not declared it.
  bool isLock = false; ///< It belongs to a lock or a condition variable, so a thread that polls may change it.
};

/// The kind of a step. The last three kinds involve only one component, except for an event with a label.
enum class ActionKind : uint8_t {
  Read,       ///< `ch?x`, or an operation that is called
  Write,      ///< `ch!e`, or a call
  Assign,     ///< `x := e`, `a[i] := e`
  Constraint, ///< `[e]`: nothing changes
  Event,      ///< a plain label; `tau` for a step that does nothing
};

/// In the terms of a step, the variable FirstInput + i is the i-th value that it receives.
constexpr VariableId FirstInput = VariableId(1) << 29;
/// In the second half of a step, the variable FirstResumed + v is what the partners have left in the shared variable v.
constexpr VariableId FirstResumed = FirstInput - (VariableId(1) << 24);
constexpr bool isResumed(VariableId id) {
  return id >= FirstResumed && id < FirstInput;
}
/// The variable that is meant, in whichever half of a step.
constexpr VariableId declaredVariable(VariableId id) {
  return isResumed(id) ? id - FirstResumed : id;
}

/// A value that a step receives.
struct StepInput {
  Term name = nullptr;
  /// These bound the value that the environment sends, or each element of an array. Both are set or neither.
  std::optional<Rational> low, high;

  /// Narrows the bounds to the range of the variable, if it has one.
  void narrowTo(const ProgramVariable &variable);
  /// The sort and the bounds, as those of a variable without a name.
  ProgramVariable type() const;
  /// Returns the condition under which the environment may send `value`.
  Term admits(TermContext &terms, Term value) const;
  friend bool operator==(const StepInput &, const StepInput &) = default;
};

/// The ways in which a step can go to ERROR, in the order in which it meets them. They only explain a run, so two
/// actions that differ in nothing else are equal.
struct FailureCauses {
  enum class Kind : uint8_t { Assertion, OutOfRange, Undefined };
  struct Cause {
    Kind kind = Kind::Undefined;
    Term condition = nullptr; ///< The step fails in this way where it holds, unless an earlier cause applies.
    llvm::SMRange range;
    Term value = nullptr; ///< For OutOfRange, this is what does not fit into `low..high`.
    Rational low = {}, high = {};
    llvm::StringRef detail = {}; ///< For Undefined, this may be the text of an ir::Op::Fail.
  };
  std::vector<Cause> all;

  friend bool operator==(const FailureCauses &, const FailureCauses &) { return true; }
};

/// An index whose value a step chooses.
struct StepChoice {
  Term index = nullptr;
  Term low = nullptr, high = nullptr; ///< They may mention variables and earlier choices, but no inputs.
  std::string name = {};              ///< A trace does not show the choice if it is empty.
  /// The index is the position among the values of this type. If that is `int`, the index is the number itself.
  DataType type = {};

  friend bool operator==(const StepChoice &a, const StepChoice &b) {
    return a.index == b.index && a.low == b.low && a.high == b.high;
  }
};

/// What one `weak` or `strong` statement asks for one row of values.
struct StepDuty {
  llvm::SMLoc site;
  bool isStrong = false;
  std::vector<Term> values = {};
  friend bool operator==(const StepDuty &, const StepDuty &) = default;
};

/// A read or a write of a shared place, as the source has it. Only the search for data races asks for these.
struct PlaceAccess {
  std::shared_ptr<const ir::AccessSite> site;
  bool isWrite = false;
  Term condition = nullptr;
  Term offset = nullptr;                ///< The position of its first scalar within the variable.
  std::vector<StepChoice> indices = {}; ///< It happens for each value of these, which are free in its terms.
  friend bool operator==(const PlaceAccess &, const PlaceAccess &) = default;

  void rewrite(llvm::function_ref<Term(Term)> replacement);
};

/// The one kind of step that all engines read: a guard, assignments, at most one communication, assignments. Assigned
/// values are substituted into the later parts of the step, so every term is over the variables before the step, and
/// from the communication on also over the inputs. A condition that is null holds.
///
/// On either side of the communication, the step goes to ERROR where `defined` does not hold, and otherwise waits where
/// `guard` does not. It does neither without its partners.
struct ProgramAction {
  ActionKind kind = ActionKind::Event;
  LabelId label = LabelTable::Tau; ///< Read, Write: the channel or operation. Event: the label.
  Term guard = nullptr;            ///< Not null for a Constraint.
  Term defined = nullptr; ///< Divisors are not zero, indices are inside, what is sent is within the channel's range.
  std::vector<Term> sent; ///< Write: the value or the arguments. Read: the result of an operation.
  std::vector<StepInput> inputs; ///< Read: the value or the arguments. Write: the result of an operation.
  /// For an event that is named like a channel, the inputs are the whole message, and the guard picks some values.
  Term guardAfter = nullptr, definedAfter = nullptr;
  struct Store {
    VariableId variable = 0;
    Term index = nullptr; ///< Of the array's element; null where all of the variable is meant.
    Term value = nullptr;
    friend bool operator==(const Store &, const Store &) = default;
  };
  std::vector<Store> stores; ///< At most one for each variable. They happen at once.
  /// Whether the action is more than one read, write, assignment, constraint or event of the paper. Then its conditions
  /// check the ranges of the variables. Otherwise a store outside of a range goes to ERROR by itself.
  bool isCompound = false;
  bool takesUndefined = true; ///< Event: it also goes with a message that cannot be computed.
  bool isChoosy = false;      ///< Read: a value beyond the bounds of the inputs has to wait, and does not fail.
  std::shared_ptr<const MessageType> message; ///< Null for a channel of numbers, which pass as one term.
  FailureCauses causes = {};
  /// A read of numbers: the input with only the bounds of the variable that gets it, and not those of the channel.
  std::optional<StepInput> storable = {};
  /// The action stands for one copy for each combination of values of these indices, which are free in its terms.
  std::vector<StepChoice> choices = {};
  /// The members above hold if no partner gets at the shared variables that the step uses. If one may, the step has two
  /// halves. The first has the conditions and the stores to shared variables up to the communication or event. The
  /// second is the whole action without these stores, and its later reads are from FirstResumed on. An operation has no
  /// halves, because it runs in one piece. Each half has the choices that are made up to its end.
  std::vector<ProgramAction> halves = {};
  /// An action that `step` has named has the types and the scalars of its arguments. They are only shown, and so are
  /// not among its terms(). It is an Event, or a Write that nobody reads if the arguments are a part of its labels.
  std::shared_ptr<const MessageType> signature = {};
  std::vector<Term> arguments = {};
  std::vector<StepDuty> duties = {};
  /// In a system with a bound, this says that no value leaves its range. Where one does, the conditions above let the
  /// step run to its end, and it goes to ERROR unless the bound cuts it.
  Term fits = nullptr;
  /// Where this holds, the step writes shared variables and reads none. So it is more than spinning, even if it changes
  /// nothing. Only a silent or named step has it, and here null means never.
  Term overwrites = nullptr;
  std::vector<PlaceAccess> accesses = {}; ///< They are not among its terms().

  // The actions of the paper. `type` is the channel's.
  static ProgramAction read(TermContext &terms, LabelId channel, const ProgramVariable &type,
                            llvm::ArrayRef<ProgramVariable> variables, VariableId target, Term index = nullptr);
  static ProgramAction write(LabelId channel, Term value);
  static ProgramAction assignment(VariableId target, Term value, Term index = nullptr);
  static ProgramAction constraint(Term condition);

  bool communicates() const { return kind == ActionKind::Read || kind == ActionKind::Write; }
  bool isOperation() const { return message && message->isOperation; }
  /// The form whose conditions, and whose stores to the component's own variables, hold beside any partner.
  const ProgramAction &general() const { return halves.empty() ? *this : halves.back(); }
  /// All terms that are not null.
  llvm::SmallVector<Term, 4> terms() const;
  /// The variables that these mention, without the inputs.
  std::vector<VariableId> variablesRead() const;
  /// The variables that it stores to, also if only its partners can see that.
  std::vector<VariableId> variablesWritten() const;
  /// Replaces each term, also in the causes, the halves and the bounds of the choices.
  void rewrite(llvm::function_ref<Term(Term)> replacement);
  /// Makes it speak of other variables of the same sorts.
  void renumber(TermContext &context, llvm::function_ref<VariableId(VariableId)> newId);
  /// The same for one of many actions, which have most of their terms in common. `done` has the results so far.
  void renumber(TermContext &context, llvm::function_ref<VariableId(VariableId)> newId,
                llvm::DenseMap<Term, Term> &done);

  friend bool operator==(const ProgramAction &, const ProgramAction &) = default;
};

/// `term` with these values for the inputs; true if it is null.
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
  llvm::StringRef remark = {}; ///< What a trace says beside the step: `lost`.
  bool isBystander = false;    ///< It only lets a value pass that does not concern its process.
  bool isUnfair = false;       ///< It belongs to an `unfair` statement.
  bool isRestart = false;      ///< It is the step of `or restart`.
  /// Where choices have been written out (Expansion.h), this is the position that the transition had before.
  std::optional<uint32_t> origin = {};
  std::vector<int64_t> chosen = {}; ///< It is the copy for these values of the choices.
  /// Within a system, these components own the shared variables that it uses. They are sorted.
  llvm::SmallVector<uint32_t, 1> memories = {};
  /// These stand in parentheses behind the text of a statement: `with i = 2`, and last the remark.
  std::vector<std::string> asides = {};
  bool hasOwnFairness = false; ///< Its component has `weak` or `strong`, so only the duties of its action count.
  /// A monitor takes this transition along with any step for which this holds, and its action is never possible. The
  /// term is over two rows of the system's variables: those after the step, and then those before it.
  Term breach = nullptr;
  /// It is the test of an invariant or a target. The monitor also takes it along with a step that the bound cuts, if it
  /// would be possible after that step (testAfterCut() in StepConditions.h).
  bool testsCutSteps = false;
  std::vector<std::string> namedAsides = {}; ///< The same by namedTextOf(). It is empty unless that says more.
  bool isSpurious = false;                   ///< It ends a wait without a signal.
  /// It is no step, but only gets as far as the meeting with its partners, or as a read behind that. Only the search
  /// for data races asks for these.
  bool isAttempt = false;
  /// It is a named step or the call of a lock, and its program may poll. Its label alone does not keep the thread from
  /// being stuck.
  bool isQuiet = false;

  /// Returns some words for its statement, followed by the asides.
  std::string withAsides(std::string statement) const;
  std::string shownText() const { return withAsides(text); }
  /// Whether it uses shared variables, and has no communication or event.
  bool isAccess() const { return action.label == LabelTable::Tau && !memories.empty(); }
};

struct ProgramLocation {
  std::string name; ///< A local process name, unique in the program; what it prints as.
  bool accepting = true;
  bool end = false; ///< Successful termination.
  llvm::SMRange range;
  bool idle = false; ///< Waiting here for ever is fine.
  /// What the steps from here read before they wait, fail or meet a partner.
  std::vector<PlaceAccess> reads = {};
  uint32_t point = 0; ///< The same location has the same number in all programs that are made of one component.
};

/// What the code of a step with partners does with shared variables. Its transitions cannot tell that, because they are
/// simplified, merged and dropped as if no partner came between and all values stayed in their ranges.
struct JointStep {
  /// Why no partner may use these variables within the step.
  enum class Obstacle : uint8_t {
    None,
    Range,   ///< Under a bound, the step may go on with a value outside of its range.
    Control, ///< Its loops or actions are bounded only by what it has stored, so it has no halves.
  };

  LabelId label;
  ActionKind kind;
  llvm::SMRange range;
  Obstacle obstacle;
  std::vector<VariableId> named = {}, stored = {}; ///< They have the ids of its own component.
  /// Those that it may take out of their ranges and back. The passes drop what the ranges make needless, so a partner
  /// may depend on these although its step no longer names them.
  std::vector<VariableId> returning = {};
};

/// An automaton. Transitions are sorted by `from`, and as written within it.
struct Program {
  std::string name;
  std::vector<ProgramVariable> variables;
  std::vector<ProgramLocation> locations;
  std::vector<ProgramTransition> transitions;
  Location initial = 0;          ///< May be ErrorLocation.
  std::vector<LabelId> channels; ///< Sorted. Also those that no transition uses.
  std::vector<LabelId> events;   ///< Sorted: the alphabet of plain labels, also those that no transition uses.
  bool isLibrary = false;        ///< It is a component of the built-in library.
  bool isBuffer = false;         ///< It is the buffer of a channel. Its first variable counts the messages.
  std::string process = {};      ///< If it was made of an LTS, this is the name of that.
  bool isShared = false;         ///< It is a memory: it has one idle location, and the others use its variables.
  std::string shownName = {};    ///< As in SystemLeaf. It is empty if people see `name`.
  bool isSpawned = false;        ///< It waits at `initial` until it is started, and never comes back there.
  std::vector<JointStep> jointSteps = {}; ///< A system tests these, and then drops them.
  bool mayPoll = false;                   ///< As in ComponentModel.

  /// Returns the transitions that leave a location, in O(log transitions) time.
  llvm::ArrayRef<ProgramTransition> from(Location location) const;
};

/// Returns the condition that `value` lies within the variable's range. The value has the variable's sort or, with
/// `element`, that of its elements. Variables always stay in range, so no check is needed if `value` is a variable of
/// the same program whose range lies inside this one.
Term withinRange(TermContext &terms, const ProgramVariable &variable, Term value, bool element = false);

/// Of the values of a variable, the one nearest to zero.
DataValue leastValue(const ProgramVariable &variable);

/// A value as a term.
Term constantOf(TermContext &terms, const DataValue &value);

/// This is textOf() or namedTextOf().
using ValueWriter = std::string (*)(DataType, llvm::ArrayRef<Rational>);

/// As printValue(), with the names of an enumeration or the members of a set, if the items are such.
std::string printValue(const DataValue &value, DataType item);

/// How an action prints: `ch?x`, `ch!x+1`, `x := 2*x`, `[x > 3]`, `a`. `text` stands for the terms unless it is empty
/// (ProgramTransition::text).
std::string describeAction(const ProgramAction &action, llvm::StringRef text, const LabelTable &labels,
                           llvm::function_ref<std::string(VariableId)> nameOf);

/// Why the condition of an invariant or a target has its value in a state (Sema/DecisivePart.h).
struct ConditionReason {
  llvm::SMRange range; ///< Of the part that decides.
  std::string text;
  bool isTrue = false;
  std::vector<std::string> indices;
  std::vector<std::pair<VariableId, size_t>> reads = {}; ///< Variables and their elements, sorted.
  llvm::StringRef failure = {};                          ///< As the detail of a cause.
};

/// A `property` or `observer` that watches a system. Its program has no variables of its own; its constraints are over
/// the variables of the system (their ids), its other transitions are events named like channels or labels.
struct Monitor {
  Program program;
  bool partial = false; ///< An observer: what it does not list is blocked. Otherwise it goes to ERROR.
  /// The monitor of an invariant or a target has one location, which it leaves only for ERROR, and it blocks nothing.
  enum class Role : uint8_t { Property, Invariant, Target } role = Role::Property;
  /// For these two, it explains the constraint that begins at a place. It may be empty, and it refers to the model.
  std::function<std::optional<ConditionReason>(llvm::SMLoc, llvm::ArrayRef<ProgramVariable>, llvm::ArrayRef<DataValue>)>
      explain = {};
};

} // namespace tenon

#endif // TENON_CORE_PROGRAM_PROGRAM_H
