//===- tenon/Lower/ShownNames.h - Programs in the words of the source -----===//
//
// Lowering invents names for locations, for the columns of variables and for its own variables. Saved runs keep these
// names, and reports show what the source has instead.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_SHOWNNAMES_H
#define TENON_LOWER_SHOWNNAMES_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Whether a variable is no data of the model, but part of how threads, buffers, locks or statements work.
bool isBookkeeping(const ProgramVariable &variable, const ProgramSystem &system);

/// The variable of the source that a column belongs to, without its component. A scratch variable is known by the text
/// that it was made for.
std::string declaredName(const ProgramVariable &column);

/// A column as an expression of the source, without its component: `p.id`, `#jobs`, `jobs[..].id`, `(next != none)`.
std::string shownColumn(const ProgramVariable &column);
/// The same behind the name of its component, unless it is shared: `#Client.jobs`.
std::string shownColumn(const ProgramSystem &system, VariableId id);

/// Where a program is: the name of its local process, its next statement in backquotes, or words such as `not started`.
std::string shownLocation(const Program &program, Location location);

/// Where the programs of a system are, as in "(Main: `spawn Lamp`, Lamp: not started)". It leaves out those that are
/// always at one location. Of a single program, it has only the location.
std::string shownPlace(const ProgramSystem &system, const Place &place);

/// Returns a consequence of the condition that mentions no bookkeeping. The time is linear in its size as a text.
Term withoutBookkeeping(Term condition, const ProgramSystem &system);

} // namespace tenon

#endif // TENON_LOWER_SHOWNNAMES_H
