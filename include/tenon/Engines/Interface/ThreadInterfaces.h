//===- tenon/Engines/Interface/ThreadInterfaces.h - Interfaces of threads -===//
//
// A definition by itself does not say which arguments its threads get, which values an `int` or a list takes, or what
// `Worker[1].x` is. So such a thread is taken from the system that spawns it. One search of that system collects the
// steps of the other threads. The interface is the weakest assumption (Interface.h) over just these steps.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_INTERFACE_THREADINTERFACES_H
#define TENON_ENGINES_INTERFACE_THREADINTERFACES_H

#include "tenon/Engines/Interface/InterfaceGoals.h"

namespace tenon {

struct SpawnedThreads {
  const SystemModel *system = nullptr;
  std::vector<uint32_t> leaves = {}; ///< They have one definition.
  bool isChosen = false;             ///< The user has named one thread, or the system.

  const SystemLeaf &first() const { return system->leaves[leaves.front()]; }
};

/// The threads that a name such as `Worker` or `Worker[0]` stands for, if there are any. If `system` is empty, they are
/// those of the first goal that has some. If no goal has the definition as a part, they are those of the largest
/// system.
std::optional<SpawnedThreads> findSpawnedThreads(const Model &model, llvm::StringRef name, llvm::StringRef system = "");

struct ThreadInterface {
  std::string name; ///< That of a thread, or of the definition if the evidence is about all its threads.
  InterfaceEvidence evidence;
};

/// Loads the user's interface with this name. It returns null after it has reported a problem.
using GivenInterfaces = std::function<LtsRef(llvm::StringRef name)>;

/// Finds an interface for each of the threads, or checks the given ones if `given` is not empty. Equal threads share
/// one. The component of the question is their definition. That is taken by itself, as in InterfaceGoals.h, where it
/// needs nothing from the system, or where the threads get no interface. A note then says so.
///
/// Either kind of interface is compared with the runs of the system, as far as these have been searched. It is not
/// called safe if it allows a run in which the thread fails.
///
/// Unless the user has chosen the threads, the copies in the file's other systems are checked too. Those for which the
/// answer does not hold come last in the result.
///
/// The time is linear in the transitions of the systems, plus that of constructInterface() for each thread. The result
/// is empty after an error.
std::vector<ThreadInterface> interfacesOfThreads(const SpawnedThreads &threads, Lowering &lowering,
                                                 const InterfaceQuestion &question, const InterfaceOptions &options,
                                                 const GivenInterfaces &given = {});

/// A goal and a report in JSON have one answer for a component. It is that of the first thread with the worst verdict,
/// with a note for each thread and the sources of all. There must be at least one.
InterfaceEvidence asOneAnswer(llvm::ArrayRef<ThreadInterface> all);

} // namespace tenon

#endif // TENON_ENGINES_INTERFACE_THREADINTERFACES_H
