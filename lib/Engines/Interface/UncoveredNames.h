//===- UncoveredNames.h - Compositions that an interface does not cover ---===//
//
// An interface covers every environment that synchronizes on the actions of its subject (the analyzed component). A
// composition can do more: it can add another writer to an internal channel of the subject, clear or replace one of the
// subject's buffers, or let a message or a step happen without the subject. The subject in isolation lacks those steps.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_UNCOVEREDNAMES_H
#define TENON_LIB_ENGINES_INTERFACE_UNCOVEREDNAMES_H

#include "tenon/Engines/Interface/InterfaceGoals.h"

namespace tenon {

/// Channels, operations or actions that the model uses in a way that an interface does not cover, such as an internal
/// channel of the analyzed component that also has a writer outside it.
struct UncoveredNames {
  std::optional<LabelId>
      nameInSubject; ///< A name whose outside use gives the analyzed component steps that it lacks in isolation.
  std::optional<LabelId>
      nameInProperty; ///< A name that the property can observe without the analyzed component taking part.
};

/// Finds names that an interface does not cover, in each composition and `spawn` that contains the analyzed component.
/// If there is no such system, looks at the rest of the file.
///
/// Lowers the processes whose alphabets it needs, and fails if that fails. Each instance of the component takes time
/// linear in the size of the enclosing system, times the number of the component's buffers.
Lowered<UncoveredNames> findUncoveredNames(Lowering &lowering, const InterfaceQuestion &question);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_UNCOVEREDNAMES_H
