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
    CompositeBoundary, ///< The boundary of a nested composite. Labels that differ here stay distinct even if later
                       ///< renamed alike.
    Prefix,            ///< `labels[0]:P`. A set of prefixes creates one leaf for each.
    Share,             ///< `{labels}::P`: each label is offered under every prefix.
    Relabel,           ///< `/{new/old}`, with the pairs in `oldToNew`.
    Hide,              ///< `\ {labels}`: hides the listed labels.
    Expose,            ///< `@ {labels}`: hides all but the listed labels.
  };
  Kind kind = Kind::Prefix;
  std::vector<LabelId> labels = {};
  std::vector<std::pair<LabelId, LabelId>> oldToNew = {};
  /// For Hide and Expose, a number that identifies this instance of the hiding composite. Labels hidden under different
  /// numbers do not synchronize.
  uint32_t hidingScope = 0;
  Relabelling relabelling = {};         ///< The substitution that applies `oldToNew`.
  LabelMatcher listedLabelMatcher = {}; ///< For Hide and Expose, matches `labels`.
  /// For Hide and Expose, the channels for which every message is listed. An entry matches the channel and its
  /// messages, but unlike `labels`, no other label with that prefix.
  std::vector<ChannelModel> fullyListedChannels = {};
  /// For Prefix and Share, recognizes shared channels and their messages, which get no prefix. Null if there are none.
  std::function<bool(LabelId)> isExemptFromPrefix = {};

  // Where the operation is written, for names and warnings.
  const CompositeModel *composite = nullptr;
  std::string compositeInstanceName = {}; ///< For CompositeBoundary, the composite with its arguments, such as `P(1)`.
  const CompositeBodyModel *body = nullptr; ///< For Relabel, the body that has the relabeling.
  std::vector<Value> environment = {};      ///< For CompositeBoundary, the values of the composite's parameters. For
                                            ///< Relabel, Hide and Expose, those of all variables in scope.
  bool isInsideForall = false;              ///< True inside a `forall`.
};

struct SystemLeaf {
  /// The unique name that qualifies the leaf's variables in a property. It is the prefixes around it (`c[1]`), or the
  /// component's name if there are none (`Client`), or both if several leaves have the same prefixes (`c[1].Client`). A
  /// number is appended where that is not unique either (`Client#2`), which no property can write.
  std::string name;
  std::string shownName; ///< The name to show if `name` is ambiguous without a number such as `#2`. It includes the
                         ///< arguments, as in `Client(1)`.
  std::vector<PathPart> prefix; ///< The prefixes that enclose the leaf, outermost first.
  /// A leaf is a component, or else a process, import, constraint or composite that mustStayOneLeaf().
  const ComponentModel *component = nullptr; ///< Null unless the leaf is a component. Other leaves have no variables.
  DefinitionKind kind{};
  bool isProperty = false;
  std::string definition;       ///< The name of the process, import, constraint or composite.
  std::vector<Value> arguments; ///< The arguments of the instance. Empty if the defaults apply.
  llvm::SMRange range;          ///< The place where the composite names the leaf.
  /// The operations on the leaf's labels, innermost first. Several leaves may share one.
  std::vector<const LabelOperation *> operations;
  std::shared_ptr<const void> operationStorage; ///< Keeps `operations` alive.
  uint32_t topLevelOperandIndex =
      0; ///< The index of the operand of the system's outermost `( … || … )` that contains the leaf.

  std::optional<uint32_t> parentLeafIndex = {}; ///< For a spawned thread, the index of the leaf that spawns it. The
                                                ///< thread's `prefix` then ends with its own name.

  /// Returns the name that LTSA would give the leaf, such as `x:S.P(2)`.
  std::string ltsaName(const LabelTable &labels) const;
  /// Returns the name of the operand that contains the leaf, such as `x:S` for the leaf `x:S.P(2)`. Only the innermost
  /// `levels` of the leaf's `operations` are considered.
  std::string operandName(const LabelTable &labels, size_t levels = SIZE_MAX) const;
};

/// `initially e;` or `bound e;`, over the variables of one system.
struct Restriction {
  /// The definition in the source. Null for a generated restriction, which only excludes initial values that are not
  /// valid for their type.
  const ast::RestrictionDefinition *sourceDefinition = nullptr;
  llvm::SMRange range;
  bool isBoundRestriction = false;
  ir::ExprRef condition;
};

struct SystemModel {
  std::string name;
  llvm::SMRange range = {}; ///< The range of its name in the definition.
  /// The leaves in source order. `forall` and prefixes are expanded in the order of their values.
  std::vector<SystemLeaf> leaves = {};

  bool isDefinitionInIsolation =
      false; ///< True if a definition is checked in isolation, so that the environment calls its operations.
  bool isPartOfLargerSystem =
      false; ///< True if the environment represents other components of a larger system, as in a contract.
  bool isFlatteningPending = false; ///< True if the system has not been flattened yet; see Model::systems.
  /// True if the system has operations, buffers or shared variables. Always true for isolatedLeaf().
  bool hasProvidersOrBuffers = false;
  uint32_t hidingScopeCount =
      0; ///< The number of instances of composites that hide labels. It is the highest LabelOperation::hidingScope.
  uint32_t ownHidingScope =
      0; ///< The LabelOperation::hidingScope of the system's outermost hiding, or 0 if it has none.
  std::vector<Restriction> restrictions = {}; ///< The file's restrictions whose variables the system has.

  bool hasBoundRestriction() const { return llvm::any_of(restrictions, std::mem_fn(&Restriction::isBoundRestriction)); }
};

/// The maximum nesting depth of composites, and of processes that run each other. Anything deeper counts as endless.
constexpr size_t MaxInstanceDepth = 2000;

/// Returns the name of an instance, such as `P` or `P(1,red)`.
std::string instanceName(llvm::StringRef name, llvm::ArrayRef<Value> arguments, const LabelTable &labels);

/// Reports that an instance of a composite contains itself or is nested too deeply. `around` has the names of the
/// enclosing instances.
void reportEndlessNesting(const CompositeModel &composite, llvm::StringRef instance, const llvm::StringSet<> &around,
                          DiagnosticEngine &diagnostics);

/// Returns true if a nested use of the composite stays one leaf, because rules cannot express its priority or
/// modifiers.
bool mustStayOneLeaf(const CompositeModel &composite);

struct FlatteningOptions {
  std::function<bool(const CompositeModel &)> staysWhole = mustStayOneLeaf;
  /// Called before each leaf is added, with the number of leaves so far, and returns false to stop. If this is not set,
  /// more than 10,000 leaves are an error.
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

/// Flattens a definition in isolation, for checking its contract. The result has only the buffers that the definition
/// both writes and reads. A composite for which FlatteningOptions::staysWhole is true remains one leaf. The
/// definition's components must have been compiled with these arguments. Errors are handled as in flatten().
std::optional<SystemModel> flattenIsolated(llvm::StringRef name, llvm::ArrayRef<Value> arguments, const Model &model,
                                           Evaluator &evaluator, const FlatteningOptions &options);

/// Returns true if the leaves both write to and read from the buffer, under one of its names in their system.
bool leavesReadAndWriteBuffer(llvm::ArrayRef<SystemLeaf> leaves, const SystemLeaf &buffer, const Model &model);

/// Returns the labels that a leaf's `label` has in the system, after all prefixes, relabellings and hidings. A hidden
/// label is tagged with the LabelOperation::hidingScope of its hiding.
std::vector<LabelId> labelsInSystem(LabelId label, const SystemLeaf &leaf, LabelTable &labels);

/// Calls `visit` for each label that a leaf's `label` has in the system. `labelAtLevel[i]` is the label before the
/// leaf's operation i, and the last entry is the label in the system. `hiddenAt` is the index of the operation that
/// hides it, or else the number of operations.
void traceLabelRenaming(LabelId label, const SystemLeaf &leaf, LabelTable &labels,
                        llvm::function_ref<void(llvm::ArrayRef<LabelId> labelAtLevel, size_t hiddenAt)> visit);

/// Returns true if an action of a component is `c.clear` for a buffered channel `c`.
bool isBufferClearAction(LabelId action, const Model &model);

/// Returns true if a leaf's `action` is a `c.clear` that still clears the buffer after the leaf's first `levels`
/// operations have renamed it to `label`. It becomes an ordinary action if a relabeling renames it differently from the
/// channel `c`.
bool clearsBufferAfterRenaming(LabelId action, LabelId label, const SystemLeaf &leaf, const Model &model,
                               size_t levels = SIZE_MAX);

/// A label in a relabeling or hiding that extends the name of an action, as `c.1` extends `c`.
struct ExtendedLabel {
  const LabelOperation *operation = nullptr;
  LabelId label = 0;
  LabelPath suffix; ///< What follows the action's name.
};
std::vector<ExtendedLabel> extendedLabelsOf(LabelId action, const SystemLeaf &leaf, LabelTable &labels);

/// Resolves the conditions of a property or observer against the variables of a system. Reports an unknown component or
/// variable, an ambiguous name or a type error, and then returns null. Sema has already reported these for the goals in
/// the file. The time is O(size of the observer with its index values expanded).
std::shared_ptr<const BoundObserver> bindObserver(const ObserverModel &observer, const SystemModel &system,
                                                  const Model &model, DiagnosticEngine &diagnostics);

/// A condition on the variables of a system, before its names are resolved against one.
struct UnboundConstraint;

/// Resolves and compiles one condition against the variables of a system. Returns null after reporting an error.
ir::ExprRef bindCondition(const UnboundConstraint &condition, const SystemModel &system, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_FRONT_SEMA_SYSTEMMODEL_H
