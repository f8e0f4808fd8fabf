//===- tenon/Lower/Parametric/ParametricPrinter.h - Printing a parametric system -===//

#ifndef TENON_LOWER_PARAMETRIC_PARAMETRICPRINTER_H
#define TENON_LOWER_PARAMETRIC_PARAMETRICPRINTER_H

#include "tenon/Lower/Parametric/ParametricSystem.h"

namespace tenon {

/// Returns the families, variables and transitions as text (docs/ir.md), without each family's second representative.
std::string print(const ParametricSystem &system);

} // namespace tenon

#endif // TENON_LOWER_PARAMETRIC_PARAMETRICPRINTER_H
