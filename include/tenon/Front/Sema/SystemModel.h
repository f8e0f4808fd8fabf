//===- tenon/Front/Sema/SystemModel.h - Compositions as lists of leaves ---===//
//
// Every composition is taken apart into its leaves, each with what the composites around it do to its labels. Lower
// turns that into rules of synchronization. Model::systems has the compositions that have a component anywhere in them,
// every component by itself and, in a file without composites, DEFAULT. The others are taken apart when they are
// needed.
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

/// What one level around a leaf does to its labels, names of channels included. A name also stands for the labels that
/// it covers (LabelTable::covers), as in FSP.
struct LabelOperation {
  enum class Kind {
    Enclose, ///< The border of a nested composite. Labels that differ here stay apart if they get one name later.
    Prefix,  ///< `labels[0]:P`. A set of prefixes makes a leaf for each.
    Share,   ///< `{labels}::P`: each label is offered under every prefix.
    Relabel, ///< `/{new/old}`, in `oldToNew`.
    Hide,    ///< `\ {labels}`
    Expose,  ///< `@ {labels}`: hides all else.
  };
  Kind kind = Kind::Prefix;
  std::vector<LabelId> labels = {};
  std::vector<std::pair<LabelId, LabelId>> oldToNew = {};
  /// For Hide and Expose, this identifies the use of the composite that hides. Only its leaves have this number.
  uint32_t scope = 0;
  Relabelling relabelling = {}; ///< It applies `oldToNew`.
  LabelMatcher listed = {};     ///< For Hide and Expose, it matches `labels`.
  /// For Hide and Expose, all values of these channels are listed. Unlike `labels`, they stand for no other action.
  std::vector<ChannelModel> wholeChannels = {};
  /// For Prefix and Share, this tells the shared channels and their messages. It is null if there are none.
  std::function<bool(LabelId)> takesNoPrefix = {};

  // Where the operation is written, for names and warnings.
  const CompositeModel *composite = nullptr;
  std::string instance = {};                ///< For Enclose: the composite with its arguments, `P(1)`.
  const CompositeBodyModel *body = nullptr; ///< For Relabel.
  std::vector<Value> environment = {};      ///< For Enclose, it has the values of the parameters.
  bool isRepeated = false;                  ///< It stands in a `forall`.
};

struct SystemLeaf {
  /// The unique name that qualifies the leaf's variables in a property. It is the prefixes around it (`c[1]`), or the
  /// component's name if there are none (`Client`), or both if several leaves have the same prefixes (`c[1].Client`). A
  /// number is appended where that is not unique either (`Client#2`), which no property can write.
  std::string name;
  std::string shownName;        ///< If copies differ only in such a number, people see their arguments: `Client(1)`.
  std::vector<PathPart> prefix; ///< The prefixes around it, from the outside in.
  /// A component, or a process, import, constraint or composite that is composed first, with its arguments.
  const ComponentModel *component = nullptr; ///< Null for the others; they have no variables.
  DefinitionKind kind{};
  bool isProperty = false;
  std::string definition;                         ///< The name of the process, import, constraint or composite.
  std::vector<Value> arguments;                   ///< Empty: the defaults.
  llvm::SMRange range;                            ///< Where the composite names it.
  std::vector<const LabelOperation *> operations; ///< Innermost first; leaves share them.
  std::shared_ptr<const void> store;              ///< It keeps `operations` alive.
  uint32_t operand = 0; ///< Which operand of the system's own outermost `( … || … )` it belongs to, from 0.

  std::optional<uint32_t> parent = {}; ///< The leaf whose `spawn` starts it. Its name then ends its prefix.

  /// The name that LTSA would give it, `x:S.P(2)`.
  std::string machineName(const LabelTable &labels) const;
  /// The name of the operand that it is in after its first `levels` operations, `x:S`.
  std::string operandName(const LabelTable &labels, size_t levels = SIZE_MAX) const;
};

/// `initially e;` or `bound e;`, over the variables of one system.
struct Restriction {
  /// It is null for one that only keeps a variable from starting with scalars that are no arbitrary value of its type.
  const ast::RestrictionDefinition *written = nullptr;
  llvm::SMRange range;
  bool isBound = false;
  ir::ExprRef condition;
};

struct SystemModel {
  std::string name;
  llvm::SMRange range = {};            ///< Of its name in the definition.
  std::vector<SystemLeaf> leaves = {}; ///< In textual order, `forall` and prefixes expanded in order of their values.

  bool isAlone = false;                       ///< It is a definition by itself, whose operations the environment calls.
  bool isPart = false;                        ///< Its environment stands for other components, as in a contract.
  bool isPending = false;                     ///< It has not been taken apart yet; see Model::systems.
  bool isFlat = false;                        ///< It has operations or buffers.
  uint32_t scopes = 0;                        ///< How many uses of composites hide something.
  uint32_t ownScope = 0;                      ///< The scope of the system's own hiding, or 0 if it has none.
  std::vector<Restriction> restrictions = {}; ///< Those of the file whose variables it has.

  bool hasBound() const { return llvm::any_of(restrictions, std::mem_fn(&Restriction::isBound)); }
};

/// Composites may contain each other, and processes may run each other, this deep. Deeper is taken to be endless.
constexpr size_t MaxInstanceDepth = 2000;

/// `P` or `P(1,red)`.
std::string instanceName(llvm::StringRef name, llvm::ArrayRef<Value> arguments, const LabelTable &labels);

/// Reports that an instance of a composite is nested in itself or too deeply, given the instances around it.
void reportEndless(const CompositeModel &composite, llvm::StringRef instance, const llvm::StringSet<> &around,
                   DiagnosticEngine &diagnostics);

/// Whether a nested use of the composite is one leaf, because rules cannot express its priority or modifiers.
bool isComposedFirst(const CompositeModel &composite);

struct FlatteningOptions {
  std::function<bool(const CompositeModel &)> staysWhole = isComposedFirst;
  /// It is asked before each leaf, with their number so far. Without it, more than 10,000 leaves are an error.
  std::function<bool(size_t)> goesOn = {};
};

/// The leaves of a composite with these arguments, or of DEFAULT if it is null. The composite's own priority and
/// modifiers are left out. The time is O(leaves × depth). There is nothing after an error, which goes to the
/// evaluator's diagnostics, or if `goesOn` has said no.
std::optional<SystemModel> flatten(const CompositeModel *composite, llvm::ArrayRef<Value> arguments, const Model &model,
                                   Evaluator &evaluator, const FlatteningOptions &options);

/// The definition of that name, or DEFAULT, with or without components, taken apart down to its processes: only a
/// composite that is a `property` stays whole. Priorities and modifiers are left out, so the result tells who takes
/// part in which action, and not how the system behaves. Nothing after an error, which goes to the evaluator's
/// diagnostics.
std::optional<SystemModel> flattenToProcesses(llvm::StringRef name, const Model &model, Evaluator &evaluator);

/// A definition by itself, as its contract sees it. It has only the buffers that it both writes and reads. A composite
/// that `staysWhole` is one leaf. Its components must have been elaborated with these arguments. Errors are as above.
std::optional<SystemModel> flattenAlone(llvm::StringRef name, llvm::ArrayRef<Value> arguments, const Model &model,
                                        Evaluator &evaluator, const FlatteningOptions &options);

/// Whether the leaves write to and read from the buffer, under one of the names that it has in their system.
bool haveBothEnds(llvm::ArrayRef<SystemLeaf> leaves, const SystemLeaf &buffer, const Model &model);

/// The labels that `label` of a leaf becomes in the system. A hidden one has the name that it was hidden by, in the
/// scope LabelOperation::scope.
std::vector<LabelId> labelsInSystem(LabelId label, const SystemLeaf &leaf, LabelTable &labels);

/// Follows a label of a leaf to each of its labelsInSystem(). `way[i]` is its name before the leaf's operation i, and
/// the last is that in the system. `hiddenAt` is the operation that hides it, or else the number of operations.
void followLabel(LabelId label, const SystemLeaf &leaf, LabelTable &labels,
                 llvm::function_ref<void(llvm::ArrayRef<LabelId> way, size_t hiddenAt)> visit);

/// Whether an action of a component is `c.clear` for a channel `c` with a buffer.
bool isDeclaredClearing(LabelId action, const Model &model);

/// Whether an `action` of a leaf clears a buffer under the `label` that it has after the leaf's first `levels`
/// operations. If a relabelling has parted it from the name of the channel, it is an action like any other.
bool isClearing(LabelId action, LabelId label, const SystemLeaf &leaf, const Model &model, size_t levels = SIZE_MAX);

/// A label that a relabelling or hiding lists and that is longer than an action, as `c.1` is for `c`.
struct LongerLabel {
  const LabelOperation *operation = nullptr;
  LabelId label = 0;
  LabelPath parts; ///< What follows the action's name.
};
std::vector<LongerLabel> longerLabels(LabelId action, const SystemLeaf &leaf, LabelTable &labels);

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
