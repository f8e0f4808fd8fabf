//===- ComponentBuilder.h - A component as a program ------------*- C++ -*-===//

#ifndef TENON_LIB_LOWER_COMPONENTBUILDER_H
#define TENON_LIB_LOWER_COMPONENTBUILDER_H

#include "tenon/Core/Program/Program.h"
#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// The program of a component, in either form. It has a location for each place where control can rest, also if no run
/// gets there. `problem` gets the error of an invalid step.
Program lowerBody(const ComponentModel &component, const Model &model, TermContext &terms,
                  std::optional<Diagnostic> &problem);

} // namespace tenon

#endif // TENON_LIB_LOWER_COMPONENTBUILDER_H
