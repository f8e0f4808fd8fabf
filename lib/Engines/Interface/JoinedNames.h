//===- JoinedNames.h - Partners that are no environment ---------*- C++ -*-===//
//
// An interface covers each environment that takes part in the actions of its subject. A composition can do more: it
// can give the subject's reader another writer, clear or replace one of its buffers, or let a message or a step pass
// without it. The subject by itself lacks those steps.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_JOINEDNAMES_H
#define TENON_LIB_ENGINES_INTERFACE_JOINEDNAMES_H

#include "tenon/Engines/Interface/InterfaceGoals.h"

namespace tenon {

/// Returns some channels, operations and actions of the subject that the model uses in a way that no environment can,
/// if there are any. It looks at each composition and `spawn` that has the subject, or else at the rest of the file.
///
/// It lowers the processes that it needs the alphabets of, and fails if that fails. The time for each copy of the
/// subject is linear in the size of the system around it, times the number of the subject's buffers.
Lowered<std::vector<LabelId>> joinedNames(Lowering &lowering, const InterfaceQuestion &question);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_JOINEDNAMES_H
