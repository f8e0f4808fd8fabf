//===- Processes.h - The states of a process of plain FSP -----------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_PROCESSES_H
#define TENON_LIB_CHECK_REFERENCE_PROCESSES_H

#include "PlainScope.h"

namespace tenon::reference {

/// Builds the LTS of a definition with these arguments. `file` caches the result. Calls Definitions::giveUp() on
/// failure.
const Process &processOf(const ast::Definition &definition, llvm::ArrayRef<LabelWords> arguments, Definitions &file);

/// Turns a process into a property: adds a step to ERROR wherever a state lacks an action of the alphabet, and makes
/// END an ordinary state.
void makeProperty(Process &process);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_PROCESSES_H
