//===- Conditions.h - Targets, fluents and formulas as they are written ---===//

#ifndef TENON_LIB_CHECK_REFERENCE_CONDITIONS_H
#define TENON_LIB_CHECK_REFERENCE_CONDITIONS_H

#include "PlainScope.h"

namespace tenon::reference {

/// Whether it is an observer, or a property that tests variables or has the marks `accept` or `reject`.
bool watchesData(const ast::ProcessDefinition &definition, const Definitions &file);

/// A goal with `reaches` wants one of these to become true.
std::vector<Fluent> targetsOf(const ast::GoalDefinition &goal, Definitions &file);

/// A process that goes to ERROR as soon as one of these fluents of actions is true, in a system with these channels.
Process watcherOf(llvm::ArrayRef<Fluent> targets, const Channels &channels);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_CONDITIONS_H
