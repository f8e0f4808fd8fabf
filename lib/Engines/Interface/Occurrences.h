//===- Occurrences.h - Where a model uses a definition ----------*- C++ -*-===//

#ifndef TENON_LIB_ENGINES_INTERFACE_OCCURRENCES_H
#define TENON_LIB_ENGINES_INTERFACE_OCCURRENCES_H

#include "tenon/Front/Sema/Model.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// One copy of the component in a system.
struct ComponentCopy {
  SystemLeaf outside;                        ///< It has only the operations that are applied to the copy as a whole.
  llvm::DenseSet<const SystemLeaf *> leaves; ///< With the threads that they start.
  /// For each action of a thread that the definition starts by itself, these are its names in the system.
  llvm::DenseMap<LabelId, std::vector<LabelId>> actionsOfThreads;
  bool isPlain = true;   ///< It has neither a prefix nor arguments.
  bool isNested = false; ///< Another composite stands between it and the system.
};

/// One copy of a definition, and what runs beside it.
struct Neighborhood {
  const SystemModel *whole;
  ComponentCopy copy;
  /// The components and processes that are no part of the copy.
  std::vector<const SystemLeaf *> partners = {};
};

bool isBufferLeaf(const SystemLeaf &leaf);

/// The names in the system of a channel that a leaf calls `name`. Single values may have got names of their own.
std::vector<LabelId> namesOfChannel(LabelId name, const ChannelModel &channel, const SystemLeaf &leaf,
                                    LabelTable &labels);

/// A system with a leaf for each definition of the file that is no composite. It has no buffers.
SystemModel leavesOfFile(const Model &model);

/// A definition among the leavesOfFile(). If it has `parts`, these stand for it.
ComponentCopy occurrenceInFile(const SystemModel &file, llvm::StringRef name, const SystemModel *parts);

/// The copies of a definition in a system. They point into that.
std::vector<ComponentCopy> occurrencesIn(const SystemModel &system, llvm::StringRef name, const Model &model);

Neighborhood neighborhoodOf(ComponentCopy copy, const SystemModel &whole, const Model &model);

/// Lists each copy of a definition with data in the composites of the model, and in the components that start threads.
std::vector<Neighborhood> neighborhoodsOf(llvm::StringRef name, const Model &model);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_OCCURRENCES_H
