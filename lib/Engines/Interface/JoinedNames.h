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

/// Channels, operations or actions that the model uses in a way that no environment can.
struct JoinedNames {
  std::optional<LabelId> inSubject;  ///< It gives the subject steps that this lacks by itself.
  std::optional<LabelId> inProperty; ///< The property sees it although the subject takes no part in it.
};

/// It looks at each composition and `spawn` that has the subject, or else at the rest of the file.
///
/// It lowers the processes that it needs the alphabets of, and fails if that fails. The time for each copy of the
/// subject is linear in the size of the system around it, times the number of the subject's buffers.
Lowered<JoinedNames> joinedNames(Lowering &lowering, const InterfaceQuestion &question);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_JOINEDNAMES_H
