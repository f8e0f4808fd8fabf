//===- tenon/Engines/Provers/MonitorConstraints.h - Gaps and overlaps -----===//

#ifndef TENON_ENGINES_PROVERS_MONITORCONSTRAINTS_H
#define TENON_ENGINES_PROVERS_MONITORCONSTRAINTS_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Support/Budget.h"
#include "tenon/Support/Diagnostics.h"

namespace tenon {

/// Checks each state of the system's monitor that has constraints. They must cover all values of the variables
/// (semantic completeness), and those that lead to different states must be disjoint (semantic determinism). Both are
/// Definition 8 of Frenkel, Grumberg, Pasareanu and Sheinvald, "Assume, guarantee or repair", 2022. A fault is reported
/// with the least values that show it.
///
/// For a property, both faults are errors. An observer gets a warning for uncovered values, and may have overlapping
/// constraints. A query that is too hard for Z3 gives a warning. Takes one query for each state and each pair of its
/// constraints. Returns false after an error, when the system cannot be checked.
bool checkMonitorConstraints(const ProgramSystem &system, DiagnosticEngine &diagnostics, const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_PROVERS_MONITORCONSTRAINTS_H
