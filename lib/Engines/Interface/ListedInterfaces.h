//===- ListedInterfaces.h - Interface checks with their automata ----------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_LISTEDINTERFACES_H
#define TENON_LIB_ENGINES_INTERFACE_LISTEDINTERFACES_H

#include "OpenThread.h"
#include "SystemRuns.h"

#include "tenon/Engines/Interface/InterfaceGoals.h"

namespace tenon {

/// Weakens a verdict about a definition's default constants if a system in the file passes other constants: the reason
/// mentions this, and Holds becomes Unknown.
void weakenForOtherConstants(InterfaceEvidence &found, llvm::StringRef definition, Lowering &lowering);

struct InterfaceResult {
  InterfaceEvidence evidence;
  /// The found or given interface in the form that Interface.h expects, or null if there is none.
  LtsRef automaton = {};
  LetterByCondition letterByCondition =
      {}; ///< Maps values to the interface's label whose condition they satisfy. Empty if no label has a condition.
};

/// Implements checkInterface(), or findInterface() if `given` is null.
std::optional<InterfaceResult> analyzeDefinition(Lowering &lowering, const InterfaceQuestion &question,
                                                 const InterfaceOptions &options, const Lts *given);

/// Like analyzeDefinition(), but for a thread.
std::optional<InterfaceResult> analyzeOpenThread(const OpenThread &thread, Lowering &lowering,
                                                 const InterfaceQuestion &question, const InterfaceOptions &options,
                                                 const Lts *given);

/// Implements findDataInterface().
std::optional<InterfaceResult> findByPredicates(Lowering &lowering, const InterfaceQuestion &question,
                                                const InterfaceOptions &options);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_LISTEDINTERFACES_H
