//===- Conditions.h - Targets, fluents and formulas as they are written ---===//

#ifndef TENON_LIB_CHECK_REFERENCE_CONDITIONS_H
#define TENON_LIB_CHECK_REFERENCE_CONDITIONS_H

#include "PlainScope.h"

namespace tenon::reference {

/// Whether the definition is an observer, or a property that tests variables or has the marks `accept` or `reject`.
bool isObserverOrDataProperty(const ast::ProcessDefinition &definition, const Definitions &file);

/// Returns the targets of a `reaches` goal. The goal holds if one of them can become true.
std::vector<Fluent> targetsOf(const ast::GoalDefinition &goal, Definitions &file);

/// Returns a process that goes to ERROR as soon as one of these action fluents is true, in a system with these
/// channels.
Process monitorOfTargets(llvm::ArrayRef<Fluent> targets, const Channels &channels);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_CONDITIONS_H
