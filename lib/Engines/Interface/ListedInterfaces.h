//===- ListedInterfaces.h - Interfaces of what has its states already -----===//

#ifndef TENON_LIB_ENGINES_INTERFACE_LISTEDINTERFACES_H
#define TENON_LIB_ENGINES_INTERFACE_LISTEDINTERFACES_H

#include "OpenThread.h"
#include "SystemRuns.h"

#include "tenon/Engines/Interface/InterfaceGoals.h"

namespace tenon {

/// If a system of the file passes other constants to a definition, the reason for a verdict on its defaults says so,
/// and Holds becomes Unknown.
void mindOtherConstants(InterfaceEvidence &found, llvm::StringRef definition, Lowering &lowering);

struct JudgedInterface {
  InterfaceEvidence evidence;
  /// The found or given interface, as Interface.h takes it. It is null if there is none.
  LtsRef automaton = {};
  LetterByCondition byCondition = {}; ///< It is empty if each letter is a plain label.
};

/// This is checkInterface(), or findInterface() if `given` is null.
std::optional<JudgedInterface> judgeDefinition(Lowering &lowering, const InterfaceQuestion &question,
                                               const InterfaceOptions &options, const Lts *given);

/// The same for a thread.
std::optional<JudgedInterface> judgeOpenThread(const OpenThread &thread, Lowering &lowering,
                                               const InterfaceQuestion &question, const InterfaceOptions &options,
                                               const Lts *given);

/// This is findDataInterface().
std::optional<JudgedInterface> findByPredicates(Lowering &lowering, const InterfaceQuestion &question,
                                                const InterfaceOptions &options);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_LISTEDINTERFACES_H
