//===- ListedInterfaces.h - Interfaces of what has its states already -----===//

#ifndef TENON_LIB_ENGINES_INTERFACE_LISTEDINTERFACES_H
#define TENON_LIB_ENGINES_INTERFACE_LISTEDINTERFACES_H

#include "OpenThread.h"

#include "tenon/Engines/Interface/InterfaceGoals.h"

namespace tenon {

/// This is checkInterface() for a thread, or findInterface() if `given` is null.
std::optional<InterfaceEvidence> judgeOpenThread(const OpenThread &thread, Lowering &lowering,
                                                 const InterfaceQuestion &question, const InterfaceOptions &options,
                                                 const Lts *given);

/// This is findDataInterface(). If the interface has no conditions on values, `legal` gets it as a transition system in
/// which all that it forbids leads to ERROR. That has the same legal words as the component.
std::optional<InterfaceEvidence> findDataInterface(Lowering &lowering, const InterfaceQuestion &question,
                                                   const InterfaceOptions &options, LtsRef &legal);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_LISTEDINTERFACES_H
