//===- tenon/Lower/Lower.h - Model to LTSs and networks -------------------===//
//
// Expands index values, inlines sequential composition, applies the operators of each
// definition and composes. Problems that depend on index values (an empty range, a division
// by zero, a process that is not sequential) are reported here, with the positions Sema kept.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_LOWER_H
#define TENON_LOWER_LOWER_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Core/Search/Compose.h"
#include "tenon/Front/Sema/Evaluator.h"
#include "tenon/Front/Sema/Model.h"
#include "tenon/Lower/Channels/ChannelNames.h"
#include "tenon/Lower/Finite/FiniteProgram.h"
#include "tenon/Lower/Lowered.h"
#include "tenon/Support/Budget.h"
#include "tenon/Support/Diagnostics.h"

#include "llvm/ADT/StringMap.h"
#include "llvm/ADT/StringSet.h"

#include <any>
#include <map>
#include <optional>
#include <string>
#include <typeindex>

namespace tenon {

struct ControlTask;
struct GraphOptions;
struct LeafAction;
struct ProgramOptions;
struct SystemGraph;

/// One operand of a composite, with the components of the network that it consists of.
struct Operand {
  std::string name;
  std::vector<Component> components;
};

/// Lowers the definitions of one model on demand and keeps what it made. A function that gives no value has reported
/// errors to the diagnostics, or returns the limit that it has reached (Lowered.h).
class Lowering {
public:
  Lowering(const Model &model, DiagnosticEngine &diagnostics, const Budget &budget, const LanguageOptions &options);

  /// A definition as one LTS: a process as compiled, a composite composed (hiding, priority and modifiers applied),
  /// with default parameters.
  Lowered<LtsRef> lts(const DefinitionRef &definition);
  /// A definition as a network to explore, with a component for each leaf (docs/semantics.md, Compositions).
  /// `property`, `minimal` and `deterministic` of the definition itself are not applied.
  Lowered<Network> network(const DefinitionRef &definition);
  /// The components of network(), grouped by the operands of the composite that they come from. Where that is a single
  /// one, they are grouped by their units. Components that compete for a channel stay together. The groups are finer
  /// where there would be only one.
  Lowered<std::vector<Operand>> operands(const DefinitionRef &definition);
  /// The unit of a component of a network is the outermost nested composite around it that hides or whose labels are
  /// merged, or else the component itself. The result of a default check is named after it.
  std::string unitOf(const Network &network, llvm::StringRef component) const;
  /// The network of a system with finite data, whose programs `extend` may change while they have their own variables.
  /// It has a component for each leaf, and fails if the system is indivisible.
  Lowered<Network> extendedNetwork(const SystemModel &system, llvm::function_ref<void(ProgramSystem &)> extend);
  /// The composition of all processes, imports and constraints in textual order, for a model without composites.
  Lowered<Network> defaultNetwork();
  /// lts() and network() of the definition that a name stands for, or of DEFAULT where there is none.
  Lowered<LtsRef> ltsNamed(llvm::StringRef name);
  Lowered<Network> networkNamed(llvm::StringRef name);

  /// Whether network() of a system with finite data is at hand, or its components have at most so many transitions
  /// each.
  bool hasSmallParts(const SystemModel &system, uint64_t maxTransitions);
  /// Whether that network is at hand, or can be made with about so much work in all.
  bool hasQuickParts(const SystemModel &system, Work work);
  /// After hasSmallParts() or network(), this says which use of shared variables keeps the system from being divided
  /// into parts. It is empty if none does.
  std::string whyIndivisible(llvm::StringRef system) const { return indivisibleSystems.lookup(system); }
  /// Runs lowerToGraph() on a system with finite data.
  Lowered<std::shared_ptr<const SystemGraph>> graph(const SystemModel &system, const GraphOptions &view);

  /// A primitive process with actual parameters (empty: the defaults). Its cost is linear in the index values of its
  /// local processes and in the transitions they have.
  Lowered<LtsRef> process(const ProcessModel &process, llvm::ArrayRef<Value> arguments);
  Lowered<LtsRef> import(const ImportModel &import);
  /// Runs lowerComponent() and reports its problem, if any. Returns nullopt after an error.
  std::optional<Program> program(const ComponentModel &component, TermContext &terms, ProgramOptions how);
  /// The LTS of a leaf that is no component. A property only watches, so it is idle everywhere in a model with idle
  /// states. Here and below, the name of a channel also stands for its `values`, in each part that does not name them.
  Lowered<LtsRef> process(const SystemLeaf &leaf, const MessagesByChannel &values = {});
  /// The process of a constraint with actual parameters (empty: the defaults), which has to be a safety property.
  Lowered<LtsRef> constraint(const AssertionModel &constraint, llvm::ArrayRef<Value> arguments,
                             const MessagesByChannel &values = {});
  /// Builds the LTS of a composite with actual parameters (empty: the defaults).
  Lowered<LtsRef> composite(const CompositeModel &composite, llvm::ArrayRef<Value> arguments,
                            const MessagesByChannel &values = {});
  /// Returns the network that `lts` was composed from, whose product numbers its states alike. Returns null if `lts`
  /// was not composed, or if its parts tell nothing about its states.
  std::shared_ptr<const Network> partsOf(const Lts &lts) const { return composedOf.lookup(&lts).second; }
  Lowered<Network> compositeNetwork(const CompositeModel &composite, llvm::ArrayRef<Value> arguments);
  /// Whether the composite has been lowered without errors and with its default parameters, as a part of another.
  bool hasLowered(const CompositeModel &composite) const { return nestedComposites.contains(&composite); }
  /// From now on, nested composites of processes are composed first if they hide or if their labels are merged, as
  /// LTSA does. That can mask a deadlock.
  void composeLikeLtsa() { composesLikeLtsa = true; }
  /// Returns the control problem of a composite with a `controllerSpec` (ControlTask.h), without solving it.
  Lowered<std::shared_ptr<ControlTask>> controlTask(const CompositeModel &composite,
                                                    llvm::ArrayRef<Value> arguments = {});
  /// Returns the tasks that have been requested so far, in the order of the requests.
  llvm::ArrayRef<std::shared_ptr<ControlTask>> controlTasks() const { return tasks; }
  /// From now on a controller that does not exist is no error but a limit, so that what needs it is unknown.
  void tolerateMissingControllers() { toleratesMissing = true; }
  /// Reports errors that Sema has deferred, each only once, and returns whether there are any.
  bool reportDeferred(const std::vector<Diagnostic> &deferred);
  /// In a model with a `controllerSpec`, reports the deferred errors of unused definitions as warnings.
  void warnOfDeferred();
  /// The global process that a sequential composition names.
  Lowered<LtsRef> callee(const CallModel &call, llvm::ArrayRef<Value> arguments);

  /// The channels of the system with this name, which is also the name of its network.
  const ChannelNames &channelsOf(llvm::StringRef system) const;
  /// lts() and process() for what runs beside these channels. If one part of a composition or formula has a plain `c`
  /// and another has `c[1]`, both take part in `c[1]`. The `c` of the result stands for the values that nobody names.
  Lowered<LtsRef> lts(const DefinitionRef &definition, const ChannelNames &channels);
  Lowered<LtsRef> process(const SystemLeaf &leaf, const ChannelNames &channels);
  /// Lowers a definition that watches a system. Each label that names a channel is replaced by those of its values that
  /// are `occurring`. For a network, the result has the rules of these labels.
  Lowered<LtsRef> property(const DefinitionRef &definition, const ChannelNames &channels, const Alphabet &occurring);
  Lowered<LtsRef> property(const DefinitionRef &definition, const Network &network);

  /// A lowering of the same model in which every `property` is a process without actions, so that a system is what it
  /// would be if nothing watched it.
  Lowering withoutProperties(DiagnosticEngine &ownDiagnostics, const Budget &ownBudget) const;

  /// A lowering of the same model with the same settings, which can be used while this one is in the middle of a call.
  /// It has the transition systems that are finished.
  Lowering sibling(const Budget &ownBudget) const;
  /// Takes over the transition systems of another version of the model with the same table of labels, except those of
  /// the `changed` definitions.
  void reuse(const Lowering &other, const llvm::StringSet<> &changed);
  /// Lets a process that has not been used yet stand for the product of `system`, which has these `channels`, and comes
  /// from another model with the same table of labels. Its alphabet also has `blocked`. Networks get the components of
  /// the system wherever these mean the same as the product. Unless `restMatters`, they may differ in what is a
  /// deadlock.
  void substitute(llvm::StringRef process, Network system, std::vector<LabelId> blocked, ChannelNames channels,
                  bool restMatters);

  /// How many states a component with data may have; more are Budget::Limit::States.
  void setMaxStates(uint64_t states) { maxStates = states; }
  /// How many threads compose a definition; the result does not depend on it.
  void setJobs(unsigned count) { jobs = count; }
  unsigned jobCount() const { return jobs; }
  /// Asks the budget every few calls, and returns the limit that it has reached. `progress` is shown to the user as a
  /// number of states.
  Budget::Limit pollBudget(uint64_t progress);

  /// The one object of a type that lives as long as this lowering. Callers keep in it what they have found out about
  /// the whole model, so that they need not go through the model again for each goal.
  template <typename Memo> Memo &memo() {
    return std::any_cast<Memo &>(memos.try_emplace(typeid(Memo), std::in_place_type<Memo>).first->second);
  }

  const Model &theModel() const { return model; }
  const LanguageOptions &language() const { return options; }
  /// Whether withoutProperties() has made it.
  bool isWithoutProperties() const { return ignoresProperties; }
  Evaluator &theEvaluator() { return evaluator; }
  DiagnosticEngine &theDiagnostics() { return diagnostics; }
  const Budget &theBudget() const { return budget; }

  /// The variables of a definition with its parameters set; without arguments, to their defaults.
  static Environment environmentFor(llvm::ArrayRef<ParameterModel> parameters, llvm::ArrayRef<Value> arguments,
                                    Slot slots);
  std::optional<Hiding> hiding(const HidingPattern &pattern, const Environment &env);
  /// Warns of labels to be hidden or renamed that are not in `alphabet` but closely resemble one that is. With
  /// `isAlone`, the clauses apply to no other process, so it also warns of those that rename nothing. `owner` names the
  /// process that has the alphabet, and may be empty.
  void warnOfSlips(const HidingPattern &pattern, const Environment &env, const Alphabet &alphabet,
                   llvm::StringRef owner);
  void warnOfSlips(llvm::ArrayRef<const RelabelPattern *> clauses, Environment &env, const Alphabet &alphabet,
                   llvm::StringRef owner, bool isAlone);
  /// Warns of slips in all relabellings and hidings of a system.
  void warnOfSlips(const SystemModel &system, llvm::ArrayRef<LeafAction> actions);
  /// Returns true only on the first call for a place, so that instances of one definition do not repeat a warning.
  bool isFirstWarningAt(llvm::SMRange place) { return slipsReported.insert(place.Start.getPointer()).second; }

private:
  /// Marks an instance as being lowered and finds cycles.
  class InProgress;
  /// A process without actions.
  LtsRef bystander(const std::string &name) const;
  Lowered<Network> controlledNetwork(const CompositeModel &composite, llvm::ArrayRef<Value> arguments);

  struct Substitute {
    Network system;
    LtsRef outline; ///< It has the alphabet, and state i has a loop with the visible label of rule i of the system.
    ChannelNames channels;
    bool restMatters = true;
  };
  /// The substitute of this name, if it has several components and has not been composed.
  const Substitute *uncomposed(llvm::StringRef name) const;

  struct DividedNetwork {
    Network network;
    std::vector<Operand> operands;
  };
  /// The body of a composite with its priority and hiding, or DEFAULT if it is null.
  Lowered<DividedNetwork> bodyNetwork(const CompositeModel *composite, llvm::ArrayRef<Value> arguments,
                                      const MessagesByChannel &values = {});
  /// The composites in `whole` are composed first, beside those that always are.
  Lowered<DividedNetwork> processNetwork(const CompositeModel *composite, llvm::ArrayRef<Value> arguments,
                                         llvm::DenseSet<const CompositeModel *> whole, const MessagesByChannel &values);
  Lowered<DividedNetwork> dataNetwork(const SystemModel &system, MessagesByChannel outer = {});
  /// With `mayStayWhole`, an indivisible system becomes a network of one component.
  Lowered<DividedNetwork> lowerApart(const SystemModel &system, const Budget &limits, bool mayStayWhole,
                                     llvm::function_ref<void(ProgramSystem &)> extend = {},
                                     const MessagesByChannel &outer = {});
  void noteUnits(const SystemModel &system, const llvm::DenseSet<const CompositeModel *> &merged);

  const Model &model;
  DiagnosticEngine &diagnostics;
  const Budget &budget;
  LanguageOptions options;
  Evaluator evaluator;
  uint64_t maxStates = DefaultMaxStates;
  unsigned jobs = 1;
  bool ignoresProperties = false, toleratesMissing = false, composesLikeLtsa = options.ltsa;
  uint64_t budgetCalls = 0;
  llvm::DenseSet<const void *> deferredReported;
  llvm::DenseSet<const char *> slipsReported; ///< Places in the source.
  llvm::StringMap<LtsRef> processCache, compositeCache;
  llvm::StringMap<Substitute> substitutes;
  llvm::DenseSet<const CompositeModel *> nestedComposites;
  llvm::DenseMap<const Lts *, std::pair<LtsRef, std::shared_ptr<const Network>>> composedOf;
  std::vector<std::shared_ptr<ControlTask>> tasks;
  llvm::StringSet<> tasksInProgress;
  std::map<std::type_index, std::any> memos;
  llvm::StringMap<DividedNetwork> dataCache;
  llvm::StringMap<std::string> indivisibleSystems;
  llvm::StringMap<uint64_t> largeSystems;                      ///< The greatest limit that hasSmallParts() has denied.
  llvm::StringMap<Work> slowSystems;                           ///< The same for hasQuickParts().
  llvm::StringMap<llvm::StringMap<std::string>> units;         ///< By the names of the network and the component.
  mutable llvm::StringMap<ChannelNames> channelCache;          ///< By the name of the system.
  llvm::StringSet<> processesInProgress, compositesInProgress; ///< Instances being lowered, by name.
};

/// Whether a leaf is a property, which only watches the others.
bool isWatcher(const SystemLeaf &leaf, const Model &model);

} // namespace tenon

#endif // TENON_LOWER_LOWER_H
