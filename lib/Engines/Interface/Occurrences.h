//===- Occurrences.h - Where a model uses a definition ----------*- C++ -*-===//

#ifndef TENON_LIB_ENGINES_INTERFACE_OCCURRENCES_H
#define TENON_LIB_ENGINES_INTERFACE_OCCURRENCES_H

#include "tenon/Front/Sema/Model.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// One instance of the analyzed component in a system.
struct ComponentOccurrence {
  SystemLeaf outerLabelOperators; ///< A dummy leaf that holds the label operators which apply to the whole instance.
  /// The instance's processes and components, with the threads that they start.
  llvm::DenseSet<const SystemLeaf *> leaves;
  /// For the threads that the instance spawns, maps the label of each action in the isolated definition to its labels
  /// in the system.
  llvm::DenseMap<LabelId, std::vector<LabelId>> actionsOfThreads;
  bool hasNoPrefixOrArgs = true; ///< True if the instance has neither a prefix nor arguments.
  bool isNested = false;         ///< True if the instance is inside another composite of the system.
};

/// One instance of a definition, and the components that run in parallel with it.
struct InstanceContext {
  const SystemModel *enclosingSystem;
  ComponentOccurrence occurrence;
  /// The components and processes outside the instance.
  std::vector<const SystemLeaf *> partners = {};
};

bool isBufferLeaf(const SystemLeaf &leaf);

/// Returns the labels that a component's channel `name` has in the system. These include the labels of messages that
/// are renamed individually, such as `c.1`.
std::vector<LabelId> namesOfChannel(LabelId name, const ChannelModel &channel, const SystemLeaf &leaf,
                                    LabelTable &labels);

/// Returns a pseudo-system with a leaf for each non-composite definition of the file, and no buffers.
SystemModel systemOfAllDefinitions(const Model &model);

/// Returns the occurrence of the definition `name` in `file`, the result of systemOfAllDefinitions(). For a composite,
/// pass its flattened body as `parts`; the occurrence then includes the definitions of its components.
ComponentOccurrence occurrenceInFile(const SystemModel &file, llvm::StringRef name, const SystemModel *parts);

/// Returns the instances of a definition in a system. They point into `system`.
std::vector<ComponentOccurrence> occurrencesIn(const SystemModel &system, llvm::StringRef name, const Model &model);

InstanceContext contextOfInstance(ComponentOccurrence copy, const SystemModel &whole, const Model &model);

/// Lists each instance of a definition with data in the model's composites, and in the components that start threads.
std::vector<InstanceContext> instanceContextsOf(llvm::StringRef name, const Model &model);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_OCCURRENCES_H
