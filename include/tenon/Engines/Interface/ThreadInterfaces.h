//===- tenon/Engines/Interface/ThreadInterfaces.h - Interfaces of threads -===//
//
// A definition in isolation does not say which arguments its threads get, which values an `int` or a list takes, or
// what `Worker[1].x` is. So such a thread is analyzed within the system that spawns it. One search of that system
// collects the steps of the other threads. The interface is the weakest assumption (Interface.h) over just these steps.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_INTERFACE_THREADINTERFACES_H
#define TENON_ENGINES_INTERFACE_THREADINTERFACES_H

#include "tenon/Engines/Interface/InterfaceGoals.h"

namespace tenon {

struct SpawnedThreads {
  const SystemModel *system = nullptr;
  /// The threads, as indices into the system's leaves. All have the same definition.
  std::vector<uint32_t> leaves = {};
  bool isNamedByUser =
      false; ///< True if the user has asked about a single thread, such as `Worker[0]`, or has named the system.

  const SystemLeaf &firstThread() const { return system->leaves[leaves.front()]; }
};

/// Returns the threads that a name such as `Worker` or `Worker[0]` stands for, if any. If `system` is empty, uses the
/// first goal whose system spawns such threads. If no goal's system contains the definition, uses the largest system
/// that spawns them.
std::optional<SpawnedThreads> findSpawnedThreads(const Model &model, llvm::StringRef name, llvm::StringRef system = "");

struct ThreadInterface {
  std::string name; ///< The name of the thread, or of the definition if the evidence covers all its threads.
  InterfaceEvidence evidence;
};

/// A callback that loads the user's interface with this name, or returns null after reporting a problem.
using InterfaceLoader = std::function<LtsRef(llvm::StringRef name)>;

/// Finds an interface for each of the threads, or checks the user's if `given` is set. Equal threads share one. The
/// question's component must be their definition. The definition is analyzed in isolation instead (InterfaceGoals.h) if
/// it needs nothing from the system, or if the threads have no interface; a note then says so.
///
/// In both cases the interface is tested against the explored runs of the system. It is not reported as safe if it
/// allows a run in which the thread fails.
///
/// Unless the user has chosen the threads, the instances in the file's other systems are checked too. Those for which
/// the answer does not hold come last in the result.
///
/// Takes time linear in the transitions of the systems, plus one constructInterface() per thread. Returns an empty list
/// after an error.
std::vector<ThreadInterface> interfacesOfThreads(const SpawnedThreads &threads, Lowering &lowering,
                                                 const InterfaceQuestion &question, const InterfaceOptions &options,
                                                 const InterfaceLoader &given = {});

/// Merges the interfaces of the threads into the single answer that a goal or a JSON report needs. The result is the
/// evidence of the first thread with the worst verdict, plus a note and the interface's source for each thread. `all`
/// must not be empty.
InterfaceEvidence mergeThreadInterfaces(llvm::ArrayRef<ThreadInterface> all);

} // namespace tenon

#endif // TENON_ENGINES_INTERFACE_THREADINTERFACES_H
