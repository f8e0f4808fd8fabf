//===- tenon/Lower/Components/ShownNames.h - User-visible names of variables and locations -===//
//
// Lowering generates names for locations, for its own variables, and for *columns*, the scalars and flat arrays into
// which it splits a variable. Saved runs keep the generated names, while reports use the source's names.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_COMPONENTS_SHOWNNAMES_H
#define TENON_LOWER_COMPONENTS_SHOWNNAMES_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Returns true if a variable is not model data, but implements threads, buffers, locks or statements.
bool isAuxiliary(const ProgramVariable &variable, const ProgramSystem &system);

/// Returns the name of the source variable that a lowered variable (column) belongs to, without its component. A
/// temporary is named by the source text that it was created for.
std::string declaredName(const ProgramVariable &column);

/// Returns a lowered variable (column) as a source expression without its component: `p.id`, `#jobs`, `jobs[..].id`,
/// `(next != none)`.
std::string displayNameOfColumn(const ProgramVariable &column);
/// Returns a lowered variable (column) as a source expression, qualified by its component unless it is shared:
/// `#Client.jobs`.
std::string displayNameOfColumn(const ProgramSystem &system, VariableId id);

/// Describes a location by its local process, its next statement in backquotes, or a phrase such as `not started`.
std::string describeLocationForUser(const Program &program, Location location);

/// Describes the locations of all programs, as in "(Main: `spawn Lamp`, Lamp: not started)". Omits programs that are
/// always at one location. For a single program, returns only the location.
std::string describeLocationsForUser(const ProgramSystem &system, const Place &place);

/// Returns a weaker condition that mentions no isAuxiliary() variable. The time is linear in the printed size of the
/// condition.
Term withoutAuxiliaryVariables(Term condition, const ProgramSystem &system);

} // namespace tenon

#endif // TENON_LOWER_COMPONENTS_SHOWNNAMES_H
