//===- ComponentBuilder.h - A component as a program ----------------------===//

#ifndef TENON_LIB_LOWER_COMPONENTS_COMPONENTBUILDER_H
#define TENON_LIB_LOWER_COMPONENTS_COMPONENTBUILDER_H

#include "../Steps/AtomicSteps.h"

namespace tenon {

/// The program of a component, in either form. It has a location for each place where control can rest, also if no run
/// gets there. `problem` gets the error of an invalid step. `mayGoOn` is asked now and then with the statement at work,
/// and the program is incomplete if it says no.
Program lowerBody(const ComponentModel &component, const Model &model, TermContext &terms,
                  std::optional<Diagnostic> &problem, llvm::function_ref<bool(llvm::SMRange)> mayGoOn,
                  const StepRules &rules = {});

} // namespace tenon

#endif // TENON_LIB_LOWER_COMPONENTS_COMPONENTBUILDER_H
