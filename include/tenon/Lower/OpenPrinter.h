//===- tenon/Lower/OpenPrinter.h - Printing a parametric system -----------===//

#ifndef TENON_LOWER_OPENPRINTER_H
#define TENON_LOWER_OPENPRINTER_H

#include "tenon/Lower/OpenSystem.h"

namespace tenon {

/// Returns the families, variables and transitions as text (docs/ir.md), without each family's second representative.
std::string print(const ParametricSystem &system);

} // namespace tenon

#endif // TENON_LOWER_OPENPRINTER_H
