//===- UncoveredNames.h - Compositions that an interface does not cover ---===//
//
// An interface covers every environment that synchronizes on the actions of its subject (the analyzed component). A
// composition can do more: it can give the subject's reader another writer, clear or replace one of its buffers, or let
// a message or a step happen without it. The subject in isolation lacks those steps.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_UNCOVEREDNAMES_H
#define TENON_LIB_ENGINES_INTERFACE_UNCOVEREDNAMES_H

#include "tenon/Engines/Interface/InterfaceGoals.h"

namespace tenon {

/// Channels, operations or actions that the model uses in a way that no environment can.
struct UncoveredNames {
  std::optional<LabelId> nameInSubject;  ///< A name that gives the subject steps which it lacks in isolation.
  std::optional<LabelId> nameInProperty; ///< A name that the property observes without the subject taking part.
};

/// Finds such names in each composition and `spawn` that contains the subject or, if there is none, in the rest of the
/// file.
///
/// Lowers the processes whose alphabets it needs, and fails if that fails. Each instance of the subject takes time
/// linear in the size of the enclosing system, times the number of the subject's buffers.
Lowered<UncoveredNames> findUncoveredNames(Lowering &lowering, const InterfaceQuestion &question);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_UNCOVEREDNAMES_H
