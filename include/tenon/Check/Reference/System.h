//===- tenon/Check/Reference/System.h - The reference interpreter ---------===//
//
// This is docs/semantics.md and docs/components.md as code. It walks the syntax tree of each component, one statement
// at a time, with plain values and a stack of calls. It puts the system together from the syntax tree, too, and
// has no more in common with the translation than Source.h lists. So it can tell whether that is done right. It decides
// what a construct means: a new one goes here first.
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

/// One single value of a variable.
struct Slot {
  std::optional<uint32_t> leaf; ///< There is none for a shared variable.
  llvm::SMLoc declaration;      ///< Of the variable's name. The variables of a buffer count as the members of one.
  uint32_t member = 0;          ///< It counts the members of records that are no records themselves.
  uint32_t element = 0;         ///< It counts the elements of all arrays around that member, the last index fastest.
};

struct SystemOptions {
  /// A property or an observer that watches the system, an invariant, or a goal with `reaches`. The conditions of the
  /// last two follow `conditions`. A target of actions is a watcher that fails when it is reached.
  const ast::Definition *property = nullptr;
  bool isAlone = false; ///< The environment answers calls even in a composition, as it does for one component.
  bool areConstraintsUrgent = true;
  std::vector<Condition> conditions = {}; ///< They are evaluated in each state.
  /// The values that a variable may start with, if its declaration does not say. Without this, it takes all.
  std::function<std::vector<Rational>(const Slot &)> initialValues = {};
  /// All variables that conditions could see get their values before the first step, and not when they are first read.
  bool choosesAtOnce = false;
  bool notesStatements = false;                                      ///< Steps say what they have run.
  std::vector<const ast::RestrictionDefinition *> restrictions = {}; ///< Those whose variables the system has.
  bool findsRaces = false;                                           ///< Each state says whether it is a data race.
};

/// What one `weak` or `strong` statement of a leaf asks for one row of values.
struct Duty {
  uint32_t leaf = 0;
  const ast::FairStatement *statement = nullptr;
  Words values = {};
  friend auto operator<=>(const Duty &, const Duty &) = default;
};

struct Step {
  /// The action, channel or operation, and the same with the values, such as `c` and `c.3`. Both are empty for a step
  /// without a name, and for one that a nested composition hides. They last as long as the system.
  WordsRef name, label;
  bool isHidden = false;
  State target = 0;
  /// With the target ErrorState: the action itself has been done, and the watcher has seen it and failed, too.
  bool breaksWatcher = false;
  /// The manual leaves open whether this ERROR comes here or waits (docs/semantics.md, Failures).
  bool isDoubtful = false;
  llvm::SmallVector<uint32_t, 2> leaves; ///< Those that take part, in ascending order. None if only the watcher moves.
  /// The threads that it is a move of, and those of them that do more than compute and read (docs/goals.md).
  llvm::SmallVector<uint32_t, 2> movers, actors;
  bool isCrash = false;
  llvm::SmallVector<uint32_t, 2> unfair; ///< The leaves for which it belongs to an `unfair` statement.
  std::vector<llvm::SMRange> ran;        ///< With `notesStatements`, the statements and actions that have run.
  /// The leaves that have no fairness but that of their duties, and the duties that the step serves. It serves none
  /// unless it `changesState`.
  llvm::SmallVector<uint32_t, 2> selfRuled;
  std::vector<Duty> duties;
  bool changesState = true;
  /// The property is an invariant with `old`, and does not hold for it. For a cut step, this also says that the state
  /// after it breaks an invariant without `old`, or is a target. If a value has left its range, that `isDoubtful`.
  bool breaksInvariant = false;
  bool isSpurious = false; ///< It ends a wait without a signal.
  bool isCut = false;      ///< A bound cuts it. It has no label, and its target means nothing.
};

/// All that is true of one state.
struct Expansion {
  /// The state lacks an initial value that matters now. These states have one each, and nothing else below counts.
  std::vector<State> choices;
  std::vector<Step> steps;
  std::vector<Step> cutSteps; ///< A bound leaves these out.
  /// Some value has too many possibilities, and only one of them was taken.
  bool isPartial = false;
  /// There is no step, and that is no proper end. It `mayBeDeadlock` if only the doubts of the manual could excuse it.
  bool isDeadlock = false, mayBeDeadlock = false;
  bool hasRace = false; ///< It is set only with `findsRaces`.
  bool allAccept = true;
  bool watcherFails = false;  ///< It is in ERROR, or it rejects.
  llvm::BitVector conditions; ///< Those that hold. An undefined one does not.
  llvm::BitVector resting;    ///< The leaves that have ended or are idle, and those that are no threads.
};

class System {
public:
  /// The system of a definition with its default parameters, or DEFAULT if it is null. The priority and the modifiers
  /// of that composition itself are left out. The leaves are numbered in the order of the text, with the buffers last.
  /// It writes out all processes, and fails with a clause such as "a definition is too large to be written out".
  static llvm::Expected<std::unique_ptr<System>> create(Source source, const ast::Definition *definition,
                                                        SystemOptions options);
  virtual ~System() = default;

  /// It is ErrorState if a component starts in ERROR, and else 0.
  virtual State initial() const = 0;
  /// With `notesStatements`, what has run on the way to the initial state, and for the constants that were needed so
  /// far.
  virtual std::vector<llvm::SMRange> ranOutsideOfSteps() const = 0;
  /// The visible channel or operation of which the label is a message, or else the label itself.
  virtual Words channelOf(WordsRef label) const = 0;
  virtual size_t leafCount() const = 0;
  /// How many states have been found.
  virtual size_t size() const = 0;
  /// If there are `inputs`, the environment sends nothing but these single values.
  virtual Expansion expand(State state, std::optional<llvm::ArrayRef<Rational>> inputs = std::nullopt) = 0;
  /// The same as if the system had no bound, and its numbers no ranges. Call it only after all states within the bound
  /// have been found, because it adds others.
  virtual Expansion expandBeyondBound(State state) = 0;
  /// Visits the values of the shared variables, of the buffers and of the variables at the top of the components, as
  /// far as they have been chosen.
  virtual void forEachValue(State state, llvm::function_ref<void(const Slot &, const Rational &)> visit) = 0;
  /// The values of the left sides of a mapping, or with `like` those of its right sides, in the types of `like`. One
  /// that fails is Undefined. The system must have `choosesAtOnce`.
  virtual std::vector<Datum> mappedValues(State state, const ast::GoalDefinition &goal,
                                          llvm::ArrayRef<Datum> like = {}) = 0;
};

/// Those of the `waiting` leaves that are seen to act or to rest on a run from this state which may pass the bound, and
/// has no crash and no spurious wakeup. There may be no end to such runs, so it visits only the nearest `maxStates`.
llvm::BitVector freedBeyondBound(System &system, State state, const llvm::BitVector &waiting, size_t maxStates,
                                 const Budget &budget);

} // namespace tenon::reference

#endif // TENON_CHECK_REFERENCE_SYSTEM_H
