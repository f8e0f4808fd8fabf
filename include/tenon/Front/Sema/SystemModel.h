//===- tenon/Front/Sema/SystemModel.h - Compositions as lists of leaves ---===//
//
// Every composition is flattened into its *leaves*, such as processes and components. Each leaf records the operations
// that the enclosing composites apply to its labels, from which Lower computes synchronization rules. Model::systems
// has the compositions that contain a component, every component in isolation and, in a file without composites,
// DEFAULT. The others are flattened on demand.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_SYSTEMMODEL_H
#define TENON_FRONT_SEMA_SYSTEMMODEL_H

#include "tenon/Front/Sema/ComponentModel.h"
#include "tenon/Support/Diagnostics.h"
#include "tenon/Support/LabelMaps.h"
#include "llvm/ADT/StringSet.h"

namespace tenon {

namespace ast {
class RestrictionDefinition;
} // namespace ast

class Evaluator;
class Model;
struct CompositeModel;
struct CompositeBodyModel;
enum class DefinitionKind;

/// An operation that an enclosing composite applies to a leaf's labels, including channel names. As in FSP, a name also
/// matches the labels that it is a prefix of (LabelTable::covers).
struct LabelOperation {
  enum class Kind {
    Enclose, ///< The boundary of a nested composite. Labels that differ here stay distinct even if later renamed alike.
    Prefix,  ///< `labels[0]:P`. A set of prefixes creates one leaf for each.
    Share,   ///< `{labels}::P`: each label is offered under every prefix.
    Relabel, ///< `/{new/old}`, in `oldToNew`.
    Hide,    ///< `\ {labels}`
    Expose,  ///< `@ {labels}`: hides all else.
  };
  Kind kind = Kind::Prefix;
  std::vector<LabelId> labels = {};
  std::vector<std::pair<LabelId, LabelId>> oldToNew = {};
  /// For Hide and Expose, identifies the use of the hiding composite. Only its leaves have this number.
  uint32_t scope = 0;
  Relabelling relabelling = {}; ///< The substitution that applies `oldToNew`.
  LabelMatcher listed = {};     ///< For Hide and Expose, matches `labels`.
  /// For Hide and Expose, the channels whose messages are all listed. Unlike `labels`, they match no other action.
  std::vector<ChannelModel> wholeChannels = {};
  /// For Prefix and Share, recognizes shared channels and their messages, which get no prefix. Null if there are none.
  std::function<bool(LabelId)> isExemptFromPrefix = {};

  // Where the operation is written, for names and warnings.
  const CompositeModel *composite = nullptr;
  std::string instance = {};                ///< For Enclose: the composite with its arguments, `P(1)`.
  const CompositeBodyModel *body = nullptr; ///< For Relabel, the body that has the relabeling.
  std::vector<Value> environment = {};      ///< For Enclose, the values of the parameters.
  bool isRepeated = false;                  ///< True inside a `forall`.
};

struct SystemLeaf {
  /// The unique name that qualifies the leaf's variables in a property. It is the prefixes around it (`c[1]`), or the
  /// component's name if there are none (`Client`), or both if several leaves have the same prefixes (`c[1].Client`). A
  /// number is appended where that is not unique either (`Client#2`), which no property can write.
  std::string name;
  std::string shownName;        ///< The user-visible name of copies that differ only in such a number: `Client(1)`.
  std::vector<PathPart> prefix; ///< The prefixes that enclose the leaf, outermost first.
  /// A leaf is a component, or else a process, import, constraint or composite that isComposedFirst().
  const ComponentModel *component = nullptr; ///< Null for the other kinds, which have no variables.
  DefinitionKind kind{};
  bool isProperty = false;
  std::string definition;       ///< The name of the process, import, constraint or composite.
  std::vector<Value> arguments; ///< The arguments of the instance. Empty if the defaults apply.
  llvm::SMRange range;          ///< The place where the composite names the leaf.
  /// The operations on the leaf's labels, innermost first. Several leaves may share one.
  std::vector<const LabelOperation *> operations;
  std::shared_ptr<const void> store; ///< Keeps `operations` alive.
  uint32_t operand = 0; ///< The index of the operand of the system's outermost `( … || … )` that contains the leaf.

  std::optional<uint32_t> parent = {}; ///< For a thread, the leaf that spawns it. Its prefix then ends with its name.

  /// Returns the name that LTSA would give the leaf, such as `x:S.P(2)`.
  std::string ltsaName(const LabelTable &labels) const;
  /// Returns the name of the operand that contains the leaf after its first `levels` operations, such as `x:S`.
  std::string operandName(const LabelTable &labels, size_t levels = SIZE_MAX) const;
};

/// `initially e;` or `bound e;`, over the variables of one system.
struct Restriction {
  /// The definition in the source. Null for a generated restriction, which only excludes initial values that are not
  /// valid for their type.
  const ast::RestrictionDefinition *written = nullptr;
  llvm::SMRange range;
  bool isBound = false;
  ir::ExprRef condition;
};

struct SystemModel {
  std::string name;
  llvm::SMRange range = {}; ///< The range of its name in the definition.
  /// The leaves in source order. `forall` and prefixes are expanded in the order of their values.
  std::vector<SystemLeaf> leaves = {};

  bool isAlone = false;   ///< True for a definition in isolation, whose operations the environment calls.
  bool isPart = false;    ///< True if its environment stands for other components, as in a contract.
  bool isPending = false; ///< True if it has not been flattened yet; see Model::systems.
  /// True if the system has operations, buffers or shared variables. Always true for isolatedLeaf().
  bool hasProvidersOrBuffers = false;
  uint32_t scopes = 0;                        ///< The number of uses of composites that hide something.
  uint32_t ownScope = 0;                      ///< The scope of the system's own hiding, or 0 if it has none.
  std::vector<Restriction> restrictions = {}; ///< The file's restrictions whose variables the system has.

  bool hasBound() const { return llvm::any_of(restrictions, std::mem_fn(&Restriction::isBound)); }
};

/// The maximum nesting depth of composites, and of processes that run each other. Anything deeper counts as endless.
constexpr size_t MaxInstanceDepth = 2000;

/// Returns the name of an instance, such as `P` or `P(1,red)`.
std::string instanceName(llvm::StringRef name, llvm::ArrayRef<Value> arguments, const LabelTable &labels);

/// Reports that an instance of a composite is nested in itself or too deeply, given the instances around it.
void reportEndless(const CompositeModel &composite, llvm::StringRef instance, const llvm::StringSet<> &around,
                   DiagnosticEngine &diagnostics);

/// Returns true if a nested use of the composite stays one leaf, because rules cannot express its priority or
/// modifiers.
bool isComposedFirst(const CompositeModel &composite);

struct FlatteningOptions {
  std::function<bool(const CompositeModel &)> staysWhole = isComposedFirst;
  /// Called before each leaf with the count so far, and returns false to stop. If unset, over 10,000 leaves are an
  /// error.
  std::function<bool(size_t)> shouldContinue = {};
};

/// Flattens a composite with these arguments, or DEFAULT if it is null. The composite's own priority and modifiers are
/// ignored. The time is O(leaves × depth). Returns nothing after an error, which goes to the evaluator's diagnostics,
/// or if `shouldContinue` returns false.
std::optional<SystemModel> flatten(const CompositeModel *composite, llvm::ArrayRef<Value> arguments, const Model &model,
                                   Evaluator &evaluator, const FlatteningOptions &options);

/// Flattens the definition with this name, or DEFAULT, all the way down to its processes and components. Only a
/// composite that is a `property` stays whole. Priorities and modifiers are ignored, so the result tells who takes part
/// in which action, but not how the system behaves. Returns nothing after an error, which goes to the evaluator's
/// diagnostics.
std::optional<SystemModel> flattenToProcesses(llvm::StringRef name, const Model &model, Evaluator &evaluator);

/// Flattens a definition in isolation, as its contract sees it. The result has only the buffers that the definition
/// both writes and reads. A composite that `staysWhole` is one leaf. Its components must have been elaborated with
/// these arguments. Errors are handled as in flatten().
std::optional<SystemModel> flattenIsolated(llvm::StringRef name, llvm::ArrayRef<Value> arguments, const Model &model,
                                           Evaluator &evaluator, const FlatteningOptions &options);

/// Returns true if the leaves both write to and read from the buffer, under one of its names in their system.
bool readAndWriteBuffer(llvm::ArrayRef<SystemLeaf> leaves, const SystemLeaf &buffer, const Model &model);

/// Returns the labels that a leaf's `label` becomes in the system. A hidden one has the name under which it was hidden,
/// in the scope LabelOperation::scope.
std::vector<LabelId> labelsInSystem(LabelId label, const SystemLeaf &leaf, LabelTable &labels);

/// Traces a leaf's label to each of its labelsInSystem(). `way[i]` is its name before the leaf's operation i, and the
/// last entry is its name in the system. `hiddenAt` is the operation that hides it, or else the number of operations.
void traceLabelRenaming(LabelId label, const SystemLeaf &leaf, LabelTable &labels,
                        llvm::function_ref<void(llvm::ArrayRef<LabelId> way, size_t hiddenAt)> visit);

/// Returns true if an action of a component is `c.clear` for a buffered channel `c`.
bool isDeclaredClearing(LabelId action, const Model &model);

/// Returns true if a leaf's `action` still clears a buffer under the `label` that it has after the leaf's first
/// `levels` operations. If a relabeling has separated it from the channel's name, it is an ordinary action.
bool isClearing(LabelId action, LabelId label, const SystemLeaf &leaf, const Model &model, size_t levels = SIZE_MAX);

/// A label in a relabeling or hiding that extends the name of an action, as `c.1` extends `c`.
struct ExtendedLabel {
  const LabelOperation *operation = nullptr;
  LabelId label = 0;
  LabelPath parts; ///< What follows the action's name.
};
std::vector<ExtendedLabel> extendedLabelsOf(LabelId action, const SystemLeaf &leaf, LabelTable &labels);

/// Resolves the constraints of a property or observer against a system. Problems (no such component or variable, an
/// ambiguous name, types) are reported with their places in the property; Sema has already done so for the goals of the
/// file. Returns null after a problem. The time is O(size of the observer with its index values expanded).
std::shared_ptr<const BoundObserver> bindObserver(const ObserverModel &observer, const SystemModel &system,
                                                  const Model &model, DiagnosticEngine &diagnostics);

/// A condition on the variables of a system, before its names are resolved against one.
struct UnboundConstraint;

/// Resolves one condition as bindObserver() does. Returns null after a problem.
ir::ExprRef bindCondition(const UnboundConstraint &condition, const SystemModel &system, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_FRONT_SEMA_SYSTEMMODEL_H
