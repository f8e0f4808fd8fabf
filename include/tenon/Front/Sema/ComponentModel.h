//===- tenon/Front/Sema/ComponentModel.h - Components with data, resolved -===//
//
// These types are the resolved forms of `channel`, `component`, `observer` and of properties with constraints
// (docs/semantics.md; Frenkel, Grumberg, Pasareanu and Sheinvald, "Assume, guarantee or repair", 2022, Definitions 2, 3
// and 8).
//
// A component is checked and compiled once for each list of parameter values that it is used with. Model::components
// has these instances, and Model::channels what they communicate on.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_COMPONENTMODEL_H
#define TENON_FRONT_SEMA_COMPONENTMODEL_H

#include "tenon/Front/Sema/Value.h"
#include "tenon/IR/Code/Forward.h"
#include "tenon/IR/Types/MessageType.h"
#include "tenon/IR/Types/VariableModel.h"
#include "tenon/Support/Diagnostics.h"

#include "llvm/ADT/ArrayRef.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tenon {

struct ComponentModel;
namespace ir {
class Ports;
struct ThreadLinks;
} // namespace ir

/// What the end of a label says about a communication.
struct NamedMessage {
  std::vector<int64_t> values; ///< The single values, as far as they were computed.
  Delivery delivery = Delivery::Complete;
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

using ir::ErrorTarget;

//===----------------------------------------------------------------------===//
// Components
//===----------------------------------------------------------------------===//

/// This label is the value of a parameter with a type that is not fixed when the model is compiled.
constexpr llvm::StringLiteral OpenArgument = "?";

/// A component with values for its parameters.
struct ComponentModel {
  std::string name;                     ///< `Client`, or `Client(2)` for parameters other than the defaults.
  std::string declaredName;             ///< `Client`
  llvm::SMRange range;                  ///< Of the name in the definition.
  llvm::SMRange definitionRange;        ///< Of the whole definition.
  std::vector<Value> arguments;         ///< The values of all parameters.
  std::vector<VariableModel> variables; ///< In textual order of their declarations.

  /// Its code as Sema has made it, and after all passes.
  std::shared_ptr<const ir::Unit> checked, code;
  std::shared_ptr<ir::Ports> ports; ///< With shared variables, it keeps what the passes need to run once more.
  bool isAutomaton = false;
  bool rejects = false; ///< Some place of it does not accept.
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
  std::vector<VariableModel> received;   ///< Those of them that a communication fills, and the results of its calls.
  std::vector<llvm::SMRange> operations; ///< The definitions of those that it provides.
  struct CallSite {
    llvm::SMRange range;
    std::vector<uint32_t> channels; ///< Several where an index is data.
  };
  std::vector<CallSite> calls;
  struct Crash {
    llvm::SMRange range;
    std::vector<LabelId> labels;
  };
  std::optional<Crash> crash; ///< `or crash` or `or restart`
  bool restart = false;
  llvm::SMRange unfair;   ///< Its first `unfair` statement, if it has one.
  llvm::SMRange fairness; ///< Its first `weak` or `strong` statement, if it has one.
  bool hasStrongFairness = false;
  /// The names that `step` gives, which are in `alphabet`, too. One has a message if its arguments are a part of its
  /// labels (ModelSource::spelledSteps).
  std::vector<ChannelModel> steps;
  bool isStep(LabelId label) const {
    return llvm::any_of(steps, [&](const ChannelModel &step) { return step.label == label; });
  }
  bool isBuffer = false;
  /// The shared variables that it uses. Only atomic actions mention them.
  std::vector<VariableModel> shared;
  std::vector<std::pair<uint32_t, uint32_t>> sharedTogether; ///< Positions of those that one step may use.
  bool isShared = false;                                     ///< It only provides its `variables`, which are shared.
  /// It is valid if it uses more than the paper's programs have: guards, operations, records and so on.
  llvm::SMRange extended;

  /// The constants of its outermost block, and its fixed parameters. They take no room in a state.
  std::vector<std::pair<llvm::StringRef, ir::ExprRef>> constants;
  std::vector<const ComponentModel *> threads;  ///< One for each of ir::Unit::threads.
  size_t descendants = 0;                       ///< These, with all that they start in turn.
  std::shared_ptr<const ir::ThreadLinks> links; ///< It is null unless a `spawn` starts this instance.
  bool sleeps = false;                          ///< It waits on a condition variable.
  /// It uses shared data other than locks, or calls an operation that is no ast::isLockOperation(). So a loop of it may
  /// wait for another thread, and is stuck even if it takes locks or names its steps.
  bool mayPoll = false;
  std::vector<LabelId> quietLabels; ///< If it may poll, these are the names of its steps and its calls of locks.
  /// Why it cannot run with any values of its parameters. The first instance then has those nearest to zero.
  std::vector<Diagnostic> needsArguments;

  const VariableModel &variable(uint32_t number) const {
    return number < FirstSharedId      ? variables[number]
           : number < FirstTemporaryId ? shared[number - FirstSharedId]
                                       : temporaries[number - FirstTemporaryId];
  }
};

//===----------------------------------------------------------------------===//
// Properties and observers with data
//===----------------------------------------------------------------------===//

struct ObserverTransition {
  /// Null: one of `labels`. A label that names a channel (as the system names it, prefixes applied) matches every
  /// communication on it, whatever the value; any other a plain action.
  ir::ExprRef constraint;
  ir::ExprRef guard; ///< The guard of the labels, evaluated on the values before the step. It may be null.
  std::vector<LabelId> labels;
  bool isElse = false;
  /// The constraint has `old`. The values before the step are those of a second row of leaves, behind the real ones.
  bool isAboutSteps = false;
  llvm::SMRange range;
  uint32_t target = 0; ///< Index of a state, or ErrorTarget.
};

struct ObserverState {
  std::string name; ///< As for ir::State.
  llvm::SMRange range;
  bool rejecting = false;
  std::vector<ObserverTransition> transitions;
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
  bool isAboutSteps = false; ///< It is an invariant with `old`.
};

} // namespace tenon

#endif // TENON_FRONT_SEMA_COMPONENTMODEL_H
