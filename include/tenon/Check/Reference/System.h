//===- tenon/Check/Reference/System.h - The reference interpreter ---------===//
//
// This is docs/semantics.md and docs/components.md as code. It walks the syntax tree of each component, one statement
// at a time, with plain values and a stack of calls. From Sema it takes constants, the types of channels, the alphabets
// and the resolved composition. It uses nothing that turns statements into steps, so it can tell whether that is done
// right. It decides what a construct means: a new one goes here first.
//
// It is much slower than the engines, and keeps all states that it has found.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_REFERENCE_SYSTEM_H
#define TENON_CHECK_REFERENCE_SYSTEM_H

#include "tenon/Core/Lts/RestRule.h"
#include "tenon/Front/Sema/Model.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/Support/Error.h"

namespace tenon::reference {

/// The states of a system are numbered as they are found, from 0 for the initial one. ErrorState stands for ERROR.
using State = uint32_t;

/// One single value of a variable.
struct Slot {
  std::optional<uint32_t> leaf; ///< There is none for a shared variable.
  llvm::SMLoc declaration;      ///< Of the variable's name. The variables of a buffer count as the members of one.
  uint32_t member = 0;          ///< It counts the members of records that are no records themselves.
  uint32_t element = 0;         ///< It counts the elements of all arrays around that member, the last index fastest.
};

/// An invariant, a target or a fluent in brackets.
struct Condition {
  const ast::Definition *definition = nullptr;
  llvm::StringRef indices = {};    ///< Those of a fluent, as in its name: `1.red`.
  const Fluent *unnamed = nullptr; ///< It stands in a formula, and has no definition.
};
Condition conditionOf(const Fluent &fluent, const Model &model);
/// Those of an invariant or a target. It has none if it is a property or an observer.
std::vector<Condition> conditionsOf(const ObserverModel &observer, const Model &model);

struct SystemOptions {
  /// Gives the transition system of a leaf that is no component, or null after an error.
  std::function<LtsRef(const SystemLeaf &)> processOf = {};
  /// At most one of these watches the system: a property or an observer with data, or a property of plain FSP.
  std::shared_ptr<const BoundObserver> observer = nullptr;
  LtsRef property = nullptr;
  bool areConstraintsUrgent = true;
  std::vector<Condition> conditions = {}; ///< They are evaluated in each state.
  /// The values that a variable may start with, if its declaration does not say. Without this, it takes all.
  std::function<std::vector<Rational>(const Slot &)> initialValues = {};
  /// All variables that conditions could see get their values before the first step, and not when they are first read.
  bool choosesAtOnce = false;
  bool notesStatements = false; ///< Steps say what they have run.
};

/// A process of plain FSP takes a transition from one of its states.
struct ProcessMove {
  uint32_t leaf = 0;
  StateId from = 0;
  llvm::StringRef label; ///< As the process calls it. It is empty for a silent one.
};

struct Step {
  /// The action, channel or operation, and the same with the values, such as `c` and `c.3`. Both are empty for a step
  /// without a name.
  llvm::StringRef name, label;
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
  /// With `notesStatements`, these say which statements and actions of components have run, and what processes did.
  std::vector<llvm::SMRange> ran;
  std::vector<ProcessMove> processMoves;
};

/// All that is true of one state.
struct Expansion {
  /// The state lacks an initial value that matters now. These states have one each, and nothing else below counts.
  std::vector<State> choices;
  std::vector<Step> steps;
  /// Some value has too many possibilities, and only one of them was taken.
  bool isPartial = false;
  /// There is no step, and that is no proper end. It `mayBeDeadlock` if only the doubts of the manual could excuse it.
  bool isDeadlock = false, mayBeDeadlock = false;
  bool allAccept = true;
  bool watcherFails = false;  ///< It is in ERROR, or it rejects.
  llvm::BitVector conditions; ///< Those that hold. An undefined one does not.
  llvm::BitVector resting;    ///< The leaves that have ended or are idle, and those that are no threads.
};

class System {
public:
  /// It fails with a clause such as "single values of a channel are renamed or hidden" if it cannot take the system.
  static llvm::Expected<std::unique_ptr<System>> create(const Model &model, const SystemModel &system,
                                                        SystemOptions options);
  virtual ~System() = default;

  /// It is ErrorState if a component starts in ERROR, and else 0.
  virtual State initial() const = 0;
  /// With `notesStatements`, what has run on the way to the initial state, and for the constants that were needed so
  /// far.
  virtual std::vector<llvm::SMRange> ranOutsideOfSteps() const = 0;
  /// How many states have been found.
  virtual size_t size() const = 0;
  /// If there are `inputs`, the environment sends nothing but these single values.
  virtual Expansion expand(State state, std::optional<llvm::ArrayRef<Rational>> inputs = std::nullopt) = 0;
  /// Visits the values of the shared variables, of the buffers and of the variables at the top of the components, as
  /// far as they have been chosen.
  virtual void forEachValue(State state, llvm::function_ref<void(const Slot &, const Rational &)> visit) = 0;
};

} // namespace tenon::reference

#endif // TENON_CHECK_REFERENCE_SYSTEM_H
