//===- tenon/Check/Reference/System.h - The reference interpreter ---------===//
//
// This is docs/semantics.md and docs/components.md as code. The interpreter walks the syntax tree of each component,
// one statement at a time, with concrete values and a call stack. It also assembles the system from the syntax tree,
// and shares with the translation only what Source.h lists, so it can validate the translation. It defines the meaning
// of each construct: add a new one here first. A *leaf* is one instance of a process, component or buffer in the
// system, and the *watcher* is the monitor of the property.
//
// It is much slower than the engines, and keeps all states that it has found.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_REFERENCE_SYSTEM_H
#define TENON_CHECK_REFERENCE_SYSTEM_H

#include "tenon/Check/Reference/Formula.h"
#include "tenon/Support/Budget.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/Support/Error.h"

namespace tenon::reference {

/// Identifies one scalar within a variable.
struct Slot {
  std::optional<uint32_t> leaf; ///< The leaf that owns the variable. Unset for a shared variable.
  /// The location of the variable's name. A buffer's variables count as members of one variable.
  llvm::SMLoc declaration;
  uint32_t member = 0;  ///< The index among the members of the flattened record.
  uint32_t element = 0; ///< The flattened index into all arrays around that member, in row-major order.
};

struct SystemOptions {
  /// The property, observer, invariant or `reaches` goal to check. The conditions of an invariant or goal are appended
  /// to `conditions`. A goal whose target is an action gets a monitor that fails when the action occurs.
  const ast::Definition *property = nullptr;
  bool isAlone = false; ///< If true, the environment answers calls even in a composition, as for a single component.
  /// True if the property evaluates its constraints before any component moves.
  bool areConstraintsUrgent = true;
  std::vector<Condition> conditions = {}; ///< The conditions to evaluate in each state.
  /// Returns the initial values to try for a variable without an initializer. If empty, all values are tried.
  std::function<std::vector<Rational>(const Slot &)> initialValues = {};
  /// If true, all variables that conditions could read get their initial values before the first step, not at their
  /// first read.
  bool choosesValuesEagerly = false;
  bool recordsStatements = false; ///< If true, each step records the statements that it ran (Step::executedRanges).
  /// The restrictions whose variables the system has.
  std::vector<const ast::RestrictionDefinition *> restrictions = {};
  bool findsRaces = false; ///< If true, Expansion::hasRace is computed.
};

/// A fairness constraint: one `weak` or `strong` statement of a leaf, for one tuple of values.
struct FairnessConstraint {
  uint32_t leaf = 0;
  const ast::FairStatement *statement = nullptr;
  Words values = {};
  friend auto operator<=>(const FairnessConstraint &, const FairnessConstraint &) = default;
};

struct Step {
  /// The action, channel or operation without and with its values, such as `c` and `c.3`. Both are empty for a step
  /// without a name, and for one that a nested composition hides. The system owns the words.
  WordsRef name, label;
  bool isHidden = false;
  State target = 0;
  /// True if the step goes to ErrorState, and its action completed and made the property's monitor fail too.
  bool violatesMonitor = false;
  /// True if the semantics leave it unspecified whether this step fails here or waits (docs/semantics.md, Failures).
  bool isDoubtful = false;
  /// The participating leaves, in ascending order. Empty if only the watcher moves.
  llvm::SmallVector<uint32_t, 2> leaves;
  /// The threads that take this step, and those of them that do more than compute and read (docs/goals.md).
  llvm::SmallVector<uint32_t, 2> movers, actors;
  bool isCrash = false;
  llvm::SmallVector<uint32_t, 2> unfair;     ///< The leaves for which the step belongs to an `unfair` statement.
  std::vector<llvm::SMRange> executedRanges; ///< With `recordsStatements`, the statements and actions that have run.
  /// The leaves whose only fairness is that of their `weak` and `strong` statements, and the fairness constraints that
  /// the step satisfies. It satisfies none unless `changesState` is set.
  llvm::SmallVector<uint32_t, 2> explicitlyFairLeaves;
  std::vector<FairnessConstraint> duties;
  bool changesState = true;
  /// True if the property is an invariant with `old` that this step violates. For a cut step, also true if its target
  /// state violates an invariant without `old`, or is a reachability target. If a value has left its range,
  /// `isDoubtful` is set too.
  bool breaksInvariant = false;
  bool isSpurious = false; ///< True if the step is a spurious wakeup: it ends a wait without a signal.
  bool isCut = false;      ///< True if a bound cuts off the step. It then has no label, and `target` is meaningless.
};

/// The successors and properties of one state.
struct Expansion {
  /// If the state lacks an initial value that is needed now, one state for each possible value. All other members are
  /// then meaningless.
  std::vector<State> choices;
  std::vector<Step> steps;
  std::vector<Step> cutSteps; ///< The steps that a bound cuts off.
  /// True if some value has too many possibilities, so that only one was tried.
  bool isPartial = false;
  /// `isDeadlock` is true if there is no step and the state is no valid end state. `mayBeDeadlock` is true if that
  /// depends on behavior that the semantics leave unspecified.
  bool isDeadlock = false, mayBeDeadlock = false;
  bool hasRace = false; ///< Computed only with `findsRaces`.
  /// True if every leaf is in an accepting state.
  bool allAccept = true;
  bool monitorFails = false;  ///< True if the watcher is in ERROR or rejects.
  llvm::BitVector conditions; ///< The conditions that hold. An undefined condition counts as false.
  llvm::BitVector resting;    ///< The leaves that have ended or are idle, and those that are not threads.
};

class System {
public:
  /// Builds the system of a definition with its default parameters, or DEFAULT if it is null. The priority and
  /// modifiers of the outermost composition are ignored. Leaves are numbered in source order, with the buffers last.
  /// All processes are expanded to LTSs. Fails with a clause such as "a definition is too large to be written out".
  static llvm::Expected<std::unique_ptr<System>> create(Source source, const ast::Definition *definition,
                                                        SystemOptions options);
  virtual ~System() = default;

  /// Returns ErrorState if a component starts in ERROR, and otherwise 0.
  virtual State initial() const = 0;
  /// With `recordsStatements`, returns the code that ran to reach the initial state and to evaluate the constants
  /// needed so far.
  virtual std::vector<llvm::SMRange> initializationCode() const = 0;
  /// Returns the visible channel or operation of which the label is a message, or else the label itself.
  virtual Words channelOf(WordsRef label) const = 0;
  virtual size_t leafCount() const = 0;
  /// Returns the number of states found so far.
  virtual size_t size() const = 0;
  /// Computes the successors of a state. If `inputs` is given, the environment sends only these scalars.
  virtual Expansion expand(State state, std::optional<llvm::ArrayRef<Rational>> inputs = std::nullopt) = 0;
  /// Like expand(), but ignores the system's bound and the ranges of its numbers. Call it only after all states within
  /// the bound have been found, because it adds others.
  virtual Expansion expandBeyondBound(State state) = 0;
  /// Visits the values of the shared variables, the buffers and the components' top-level variables. Skips values that
  /// have not been chosen yet.
  virtual void forEachValue(State state, llvm::function_ref<void(const Slot &, const Rational &)> visit) = 0;
  /// Evaluates the left sides of a refinement mapping or, if `like` is given, its right sides in the types of `like`. A
  /// failed evaluation gives Undefined. Requires `choosesValuesEagerly`.
  virtual std::vector<Datum> mappedValues(State state, const ast::GoalDefinition &goal,
                                          llvm::ArrayRef<Datum> like = {}) = 0;
};

/// Returns the `waiting` leaves that act or become idle on some run from `state` that may exceed the bound, and has no
/// crash or spurious wakeup. Such runs may be unbounded, so only the nearest `maxStates` states are visited.
llvm::BitVector unblockedBeyondBound(System &system, State state, const llvm::BitVector &waiting, size_t maxStates,
                                     const Budget &budget);

} // namespace tenon::reference

#endif // TENON_CHECK_REFERENCE_SYSTEM_H
