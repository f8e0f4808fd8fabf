//===- tenon/Front/Sema/ComponentModel.h - Components with data, resolved -===//
//
// These types are the resolved forms of `channel`, `component`, `observer` and of properties with constraints
// (docs/semantics.md; Frenkel, Grumberg, Pasareanu and Sheinvald, "Assume, guarantee or repair", 2022, Definitions 2, 3
// and 8).
//
// A component is elaborated once for each list of parameter values that it is used with. Then nothing symbolic is left:
// types have numbers for bounds, index values are expanded (a local process `S[i:0..3]` is four states), functions are
// inlined, every name is an index. Model::components has the instances, Model::channels what they communicate on.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_COMPONENTMODEL_H
#define TENON_FRONT_SEMA_COMPONENTMODEL_H

#include "tenon/Front/Sema/DataExpr.h"
#include "tenon/Front/Sema/Value.h"

#include "llvm/ADT/ArrayRef.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tenon {

struct ComponentModel;
struct Statement;
using StatementRef = std::shared_ptr<const Statement>;

/// What the end of a label says about a communication.
struct NamedMessage {
  std::vector<int64_t> values; ///< The single values, as far as they were computed.
  Delivery delivery = Delivery::Whole;
};

/// `channel c[1..3] : int;` is three channels, `c.1`, `c.2` and `c.3`. An operation has one for each name that it is
/// offered or called by: the provider reads from it, callers write to it.
struct ChannelModel {
  LabelId label = LabelTable::Tau; ///< Its name; prefixes, relabelling, sharing and hiding change it like any label.
  std::string name;                ///< As the source writes it: `c[1]`.
  DataType type;                   ///< The type of its values. A value outside of a range goes to ERROR.
  llvm::SMRange range;             ///< Of the name in the declaration.
  std::shared_ptr<const MessageType> message = {}; ///< Null for numbers, and arrays of them.
  /// A buffer is a component that reads `c` and writes `c.out`. Both of these channels name it here.
  std::shared_ptr<const ComponentModel> buffer = {};

  bool isOperation() const { return message && message->isOperation; }
  /// Reads the end of a label, such as `3.ack`, as single values. Returns nullopt unless it names a whole message. A
  /// number may be outside of its range.
  std::optional<std::vector<int64_t>> valuesNamed(LabelPath suffix) const;
  /// The same, but it also reads the ends of communications that fail: `undefined` and `3.failed`.
  std::optional<NamedMessage> messageNamed(LabelPath suffix) const;
  /// What a buffer calls its output or its clearing behind the name of the channel. That is `word`, with underscores in
  /// front as long as it would name a message.
  std::string bufferWord(std::string word) const;
  /// How many different messages it carries, or 0 if they are infinitely many.
  llvm::DynamicAPInt messageCount() const;
  /// Whether it carries finitely many messages, of which one has these single values.
  bool carries(llvm::ArrayRef<int64_t> values) const;
};

/// A variable of a component: a single value or a row of them. A record `p` is a variable for each member, `p.id`; an
/// array of records is an array for each member; an array of arrays is one long array.
struct VariableModel {
  /// As the source writes it. A variable of a function or an inner block has a name that no other of the component has:
  /// `f_x` for a variable `x` of the function `f`, `x_2` for the second `x`.
  std::string name;
  DataType type;
  llvm::SMRange range; ///< Of the name in the declaration.
  /// The values that it starts with, one, or one for each element of an array, each of the type. Absent: arbitrary,
  /// within the type.
  std::optional<std::vector<Rational>> initial;
  /// Declared in a block or function of the C-like form. Such a variable is the component's all the same: its value
  /// stays from one execution of the block to the next, unless the declaration has an initializer, which is an
  /// assignment each time.
  bool isLocal = false;
  std::optional<DataType> declared; ///< The declared type, kept in the first variable that a declaration makes.
  bool isScratch = false;           ///< It holds a value between the steps of one expression.
  WrittenVariable written = {};
};

/// Variables from this number on are ComponentModel::shared.
constexpr uint32_t FirstShared = uint32_t(1) << 27;

/// Variables from this number on are ComponentModel::temporaries.
constexpr uint32_t FirstTemporary = uint32_t(1) << 28;

/// What an assignment or a read changes: a variable (perhaps a whole array) or an element.
struct DataTarget {
  uint32_t variable = 0;
  DataExprRef index; ///< The int index of an element, or else null. An index out of bounds goes to ERROR.
  llvm::SMRange range;
  DataType type;
  std::vector<DataTarget> parts; ///< The single values of a target that is neither one value nor a whole variable.
};

/// One step that a component can do. The order of the operands of a step is: the value is computed, then stored.
struct DataAction {
  enum class Kind {
    Label,      ///< A plain action: any of `labels`.
    Read,       ///< `channel?target`
    Write,      ///< `channel!value`; the value has the channel's type (Int for a range, then outside of it: ERROR).
    Assign,     ///< `target := value`
    Constraint, ///< `[value]`
    Call,   ///< `target = channel(value)`, where the value is an Aggregate of the arguments. The target may be unused.
    Reply,  ///< The `value` that an operation returns. It has begun with a Read of its parameters.
    Atomic, ///< All of `body` is one step.
    Sequence, ///< The action of an automaton takes the steps of `body`.
  };
  Kind kind = Kind::Label;
  llvm::SMRange range; ///< The action as it stands in the source.
  std::vector<LabelId> labels;
  uint32_t channel = 0; ///< Index into Model::channels.
  /// For a Read, the target has the channel's type, except that range bounds may differ and a real may take an int.
  DataTarget target;
  /// Write, Assign: of the channel's or target's type (Int for ranges). Constraint: of type Bool. `[else]` is the
  /// negation of its siblings.
  DataExprRef value;
  bool isElse = false; ///< Constraint: written `[else]`.
  /// Constraint: it does not wait, but tells this way through a step from others that go on differently.
  bool isBranch = false;
  bool cutsLoops = false; ///< Atomic: a way on which a loop has too many rounds is left out, and is no error.
  StatementRef body;
  llvm::StringRef remark; ///< What a trace says beside the step.
  llvm::StringRef chosen; ///< The values that `choose` has taken for it, as in `i = 1`.
};

//===----------------------------------------------------------------------===//
// The automaton form
//===----------------------------------------------------------------------===//

constexpr uint32_t ErrorTarget = ~uint32_t(0);

struct ComponentTransition {
  DataAction action;
  uint32_t target = 0; ///< Index of a state, or ErrorTarget.
};

struct ComponentState {
  /// `S`, `S[1]`; `STOP` or `END`; empty between the actions of a chain `a -> b -> S`.
  std::string name;
  llvm::SMRange range; ///< Of the name where it is defined, or of what follows the arrow.
  bool accepting = true;
  bool isEnd = false;  ///< END: successful termination.
  bool isStop = false; ///< STOP. Any other state without transitions waits for a step that never comes.
  bool isIdle = false;
  std::vector<ComponentTransition> transitions; ///< In textual order.
};

//===----------------------------------------------------------------------===//
// The C-like form
//===----------------------------------------------------------------------===//

/// Statements are structured, without calls. Names in comments are members that the kind uses; the others are empty.
struct Statement {
  enum class Kind {
    Block,    ///< children, one after the other; may be empty.
    Action,   ///< action: Label, Read, Write, Assign; Constraint for `assume(e);`.
    Assert,   ///< condition: if it does not hold, ERROR.
    Accept,   ///< Accepting while control is here; it is no step.
    Idle,     ///< children[0], at whose beginning it is fine to wait for ever.
    If,       ///< condition, children[0], perhaps children[1]: `else`.
    Loop,     ///< See below.
    Select,   ///< A choice of children: each begins where the whole does.
    Break,    ///< Leaves the innermost loop.
    Continue, ///< Goes to the end of the innermost loop's body.
    Call,     ///< children[0]: the body of a function, inlined; `callee` is its name.
    Return,   ///< Leaves the innermost Call; outside of a call, the component ends as at END.
    /// Waits for `test`. If it has one child, that makes the whole test in one step, wherever it waits. With two, it
    /// starts over: the first begins each round, and the second follows a round that has found the test false.
    Assume,
    Prelude, ///< children, which end no step. They are part of the steps of what follows, and of one another.
    Access,  ///< A read or write of a shared variable, a call or a communication follows. A step has only one.
    // The parts of a condition that takes several steps.
    Test, ///< The Prelude `before`, and then `action` and the test of `condition`.
    All,  ///< children, as far as they hold.
    Any,  ///< children, until one holds.
    Not,  ///< children[0]
  };
  Kind kind = Kind::Block;
  llvm::SMRange range;   ///< The statement; for If and Loop: its head, `while (x < 3)`.
  DataAction action;     ///< If, Loop: if it has a body, that is done in the same step, before the test.
  DataExprRef condition; ///< Of type Bool. Loop: null where it is always true, which is no step then.
  std::vector<StatementRef> children;
  /// Loop: children[0] is the body. With `step`, children[1] is done after the body and after `continue` (the third
  /// part of a `for`; its first part stands before the loop). `testFirst` is false for `do … while`.
  bool hasStep = false;
  bool testFirst = true;
  /// A Block has one, too, if it passes arguments to the Call at its end. It has `passesVariables` unless all of them
  /// are constants.
  std::string callee;
  bool passesVariables = false;
  bool onlyComputes = false; ///< Call: its statements are part of the Prelude around it.
  bool takesIdle = false;    ///< Call: an Idle at its beginning covers all of it.
  bool isUnfair = false;     ///< Block: the steps that enter it or begin within it are never due.
  /// If, Loop, Assume: a condition that takes several steps. Then `condition` is only the last part of it.
  StatementRef test;
  StatementRef before; ///< Test; may be null.
};

//===----------------------------------------------------------------------===//
// Components
//===----------------------------------------------------------------------===//

/// A component with values for its parameters.
struct ComponentModel {
  std::string name;                     ///< `Client`, or `Client(2)` for parameters other than the defaults.
  std::string declaredName;             ///< `Client`
  llvm::SMRange range;                  ///< Of the name in the definition.
  llvm::SMRange definitionRange;        ///< Of the whole definition.
  std::vector<Value> arguments;         ///< The values of all parameters.
  std::vector<VariableModel> variables; ///< In textual order of their declarations.

  /// The form: automaton (states, the first is initial) or C-like (a body).
  bool isAutomaton = false;
  std::vector<ComponentState> states; ///< Those that cannot be reached included.
  StatementRef body;                  ///< Its end is the component's END.
  /// It accepts only at its marks. In the automaton form, this only says so of the place behind a crash.
  bool hasAccept = false;

  /// Plain labels that it takes part in, sorted, without duplicates, in unreachable parts and the extension `+ {…}`
  /// too. It blocks those that it cannot do, as in FSP.
  std::vector<LabelId> alphabet;
  /// Channels that it reads from and writes to, sorted indices into Model::channels, in unreachable parts too. In the
  /// alphabet extension, the name of a channel counts as both.
  std::vector<uint32_t> reads, writes;

  /// The variables that are declared within one step, and so are not part of any state.
  std::vector<VariableModel> temporaries;
  std::vector<uint32_t> received;     ///< Those of them that a communication fills.
  std::vector<DataAction> operations; ///< Atomic actions that it offers everywhere.
  struct CallSite {
    llvm::SMRange range;
    std::vector<uint32_t> channels; ///< Several where an index is data.
  };
  std::vector<CallSite> calls;
  std::optional<DataAction> crash;   ///< `or crash` or `or restart`
  std::optional<DataAction> restart; ///< The action of `or restart`, with the values that the variables get.
  llvm::SMRange unfair;              ///< Its first `unfair` statement, if it has one.
  bool isBuffer = false;
  /// The shared variables that it uses. Only atomic actions mention them.
  std::vector<VariableModel> shared;
  std::vector<std::pair<uint32_t, uint32_t>> sharedTogether; ///< Positions of those that one step may use.
  bool isShared = false;                                     ///< It only provides its `variables`, which are shared.
  /// Where it first uses more than the paper's programs have, if it does: guards, operations, records and so on.
  llvm::SMRange extended;

  const VariableModel &variable(uint32_t number) const {
    return number < FirstShared      ? variables[number]
           : number < FirstTemporary ? shared[number - FirstShared]
                                     : temporaries[number - FirstTemporary];
  }
};

//===----------------------------------------------------------------------===//
// Properties and observers with data
//===----------------------------------------------------------------------===//

struct ObserverTransition {
  /// Null: one of `labels`. A label that names a channel (as the system names it, prefixes applied) matches every
  /// communication on it, whatever the value; any other a plain action.
  DataExprRef constraint;
  DataExprRef guard; ///< The guard of the labels, evaluated on the values before the step. It may be null.
  std::vector<LabelId> labels;
  bool isElse = false;
  llvm::SMRange range;
  uint32_t target = 0; ///< Index of a state, or ErrorTarget.
};

struct ObserverState {
  std::string name; ///< As for ComponentState.
  llvm::SMRange range;
  bool rejecting = false;
  std::vector<ObserverTransition> transitions;
  bool hasConstraints() const;
};

/// `observer P`, or a `property P` that has constraints or marked states, bound to one system: constraints refer to the
/// variables of its components. (A property without these is a ProcessModel, as FSP has it.)
struct BoundObserver {
  std::string name;
  llvm::SMRange range;
  /// `property`: on its alphabet, what a state does not list goes to ERROR. `observer`: what it does not list is
  /// blocked.
  bool isProperty = false;
  std::vector<ObserverState> states; ///< The first is initial.
  /// Sorted; labels in unreachable parts and the extension too.
  std::vector<LabelId> alphabet;
};

struct UnboundConstraint;
struct UnboundObserver;

/// An observer, or a property with data, before it is bound to a system: bindObserver (SystemModel.h) makes a
/// BoundObserver of it.
struct ObserverModel {
  std::string name;
  llvm::SMRange range; ///< Of the name in the definition.
  bool isProperty = false;
  std::shared_ptr<const UnboundObserver> unbound; ///< For bindObserver.
  /// An invariant and the target of `reaches` have only these (Conditions.h).
  std::vector<std::shared_ptr<const UnboundConstraint>> conditions = {};
  bool isInvariant = false;
};

} // namespace tenon

#endif // TENON_FRONT_SEMA_COMPONENTMODEL_H
