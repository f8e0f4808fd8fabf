//===- tenon/Check/Reference/System.h - The reference interpreter ---------===//
//
// This is docs/semantics.md and docs/components.md as code. The interpreter walks the syntax tree of each component,
// one statement at a time, with concrete values and a call stack. It also assembles the system from the syntax tree.
// With the translation (Sema and Lower) it shares only what Source.h lists, so it can validate the translation. It
// defines the meaning of each construct: add a new one here first. A *leaf* is one instance of a process, component or
// buffer.
//
// The interpreter is much slower than the engines, and keeps all states that it has found.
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
struct ScalarSlot {
  std::optional<uint32_t> leaf; ///< The leaf that owns the variable. Unset for a shared variable.
  /// The source location of the variable's name. A buffer's `length` and `item` count as members of one variable.
  llvm::SMLoc declaration;
  uint32_t member = 0;  ///< The index among the members of the flattened record.
  uint32_t element = 0; ///< The flattened index into all arrays around that member, in row-major order.
};

struct SystemOptions {
  /// The property, observer, invariant or `reaches` goal to check. The conditions of an invariant or goal are appended
  /// to `conditions`. A goal whose target is an action gets a monitor that fails when the action occurs.
  const ast::Definition *property = nullptr;
  bool isCheckedAlone =
      false; ///< If true, the environment answers calls even in a composition, as for a single component.
  /// If true, a property that enters a state with constraints such as `[x > 0]` takes one before any component moves.
  bool areConstraintsUrgent = true;
  std::vector<Condition> conditions = {}; ///< The conditions to evaluate in each state.
  /// Returns the initial values to try for a variable without an initializer. If empty, all values are tried.
  std::function<std::vector<Rational>(const ScalarSlot &)> initialValues = {};
  /// If true, all variables that conditions could read get their initial values before the first step, not at their
  /// first read.
  bool choosesValuesEagerly = false;
  bool recordsStatements = false; ///< If true, each step records the statements that it ran (Step::executedRanges).
  /// The `bound` and `initially` declarations that apply, because the system has all their variables.
  std::vector<const ast::RestrictionDefinition *> restrictions = {};
  bool findsRaces = false; ///< If true, Expansion::hasRace is computed.
};

/// A fairness constraint: one `weak` or `strong` statement of a leaf, for one tuple of values.
struct FairnessConstraint {
  uint32_t leaf = 0;
  const ast::FairStatement *statement = nullptr;
  LabelWords values = {};
  friend auto operator<=>(const FairnessConstraint &, const FairnessConstraint &) = default;
};

struct Step {
  /// `name` is the action, channel or operation, such as `c`, and `label` adds the values, as in `c.3`. Both are empty
  /// for a step without an action, and for one that a nested composition hides. The System owns the strings.
  LabelWordsRef name, label;
  bool isHidden = false;
  State target = 0;
  /// True if the step goes to ErrorState after completing its action, and that action also makes the property's monitor
  /// fail.
  bool violatesMonitor = false;
  /// True if the semantics leave it unspecified whether this step fails here or waits (docs/semantics.md, Failures).
  bool isFailureUncertain = false;
  /// The participating leaves, in ascending order. Empty if only the property's monitor moves.
  llvm::SmallVector<uint32_t, 2> leaves;
  /// `movingThreads` take this step. `actingThreads` are those among them that make progress, by doing more than
  /// computing and reading (docs/goals.md).
  llvm::SmallVector<uint32_t, 2> movingThreads, actingThreads;
  bool isCrash = false;
  llvm::SmallVector<uint32_t, 2> unfairLeaves; ///< The leaves for which the step belongs to an `unfair` statement.
  std::vector<llvm::SMRange> executedRanges;   ///< With `recordsStatements`, the statements and actions that have run.
  /// `explicitlyFairLeaves` are the participants that have `weak` or `strong` statements, and so no default fairness.
  /// `fairnessConstraints` are those that the step satisfies, but they count only if `changesState` is set.
  llvm::SmallVector<uint32_t, 2> explicitlyFairLeaves;
  std::vector<FairnessConstraint> fairnessConstraints;
  bool changesState = true;
  /// True if this step violates the property, which is an invariant with `old`. If `isCutByBound` is set, also true if
  /// the next state violates an ordinary invariant or is a reachability target. If a value has then left its range,
  /// `isFailureUncertain` is set too.
  bool violatesInvariant = false;
  bool isSpuriousWakeup = false; ///< True if the step is a spurious wakeup: it ends a wait without a signal.
  bool isCutByBound =
      false; ///< True if the step violates a `bound`. It then has no label, and `target` is meaningless.
};

/// The successors and properties of one state.
struct Expansion {
  /// If the next step reads an uninitialized variable, one copy of the state for each value that the variable can have.
  /// All other members are then meaningless.
  std::vector<State> initialValueChoices;
  std::vector<Step> steps;
  std::vector<Step> stepsCutByBound; ///< The steps that are excluded because they violate a `bound`.
  /// True if successors may be missing, because there were too many values or paths to try them all.
  bool isPartial = false;
  /// `isDeadlock` is true if there is no step and the state is no valid end state. `mayBeDeadlock` is true if that
  /// depends on behavior that the semantics leave unspecified.
  bool isDeadlock = false, mayBeDeadlock = false;
  bool hasRace = false; ///< True if the state has a data race. Computed only with SystemOptions::findsRaces.
  /// True if every leaf is in an accepting state.
  bool areAllLeavesAccepting = true;
  bool monitorFails = false;         ///< True if the property's monitor is in ERROR or in a rejecting state.
  llvm::BitVector conditionValues;   ///< Which of SystemOptions::conditions hold. An undefined one counts as false.
  llvm::BitVector endedOrIdleLeaves; ///< The leaves that have ended or are idle, and those that are not threads.
};

class System {
public:
  /// Builds the system of a definition with its default parameters, or the system DEFAULT if it is null. The priority
  /// and modifiers of the outermost composition are ignored. Leaves are numbered in source order, with the buffers
  /// last. All processes are expanded to LTSs. Errors have a message such as "a definition is too large to be written
  /// out".
  static llvm::Expected<std::unique_ptr<System>> create(Source source, const ast::Definition *definition,
                                                        SystemOptions options);
  virtual ~System() = default;

  /// Returns ErrorState if a component starts in ERROR, and otherwise 0.
  virtual State initialState() const = 0;
  /// With `recordsStatements`, returns the code that ran to reach the initial state and to evaluate the constants
  /// needed so far.
  virtual std::vector<llvm::SMRange> initializationCode() const = 0;
  /// Strips the values from a label, so that `c.3` gives `c` for a visible channel or operation. Other labels stay
  /// unchanged.
  virtual LabelWords channelOf(LabelWordsRef label) const = 0;
  virtual size_t leafCount() const = 0;
  /// Returns the number of states found so far.
  virtual size_t size() const = 0;
  /// Computes the successors of a state. If `inputs` is given, the environment sends only these scalars.
  virtual Expansion expand(State state, std::optional<llvm::ArrayRef<Rational>> inputs = std::nullopt) = 0;
  /// Like expand(), but ignores the system's `bound` and the ranges of its numbers. Call it only after all states
  /// within the bound have been found, because it adds states outside the bound.
  virtual Expansion expandBeyondBound(State state) = 0;
  /// Visits the values of the shared variables, the buffers and the components' top-level variables. Skips values that
  /// have not been chosen yet.
  virtual void forEachValue(State state, llvm::function_ref<void(const ScalarSlot &, const Rational &)> visit) = 0;
  /// Evaluates a refinement mapping in a state. If `like` is empty, returns the left sides. Otherwise returns the right
  /// sides, converted to the types in `like`. A failed evaluation gives Undefined. Requires `choosesValuesEagerly`.
  virtual std::vector<Datum> mappedValues(State state, const ast::GoalDefinition &goal,
                                          llvm::ArrayRef<Datum> like = {}) = 0;
};

/// Returns those of the `waiting` leaves that can still act or become idle from `state`, if runs may exceed the
/// `bound`. Crashes and spurious wakeups are not followed. The search is breadth first, and stops after `maxStates`
/// states.
llvm::BitVector unblockedBeyondBound(System &system, State state, const llvm::BitVector &waiting, size_t maxStates,
                                     const Budget &budget);

} // namespace tenon::reference

#endif // TENON_CHECK_REFERENCE_SYSTEM_H
