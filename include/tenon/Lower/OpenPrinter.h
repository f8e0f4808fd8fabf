//===- tenon/Lower/OpenPrinter.h - An open system as text -----------------===//

#ifndef TENON_LOWER_OPENPRINTER_H
#define TENON_LOWER_OPENPRINTER_H

#include "tenon/Lower/OpenSystem.h"

namespace tenon {

/// The families, variables and transitions, as docs/ir.md shows them. It leaves out the second representatives.
std::string print(const OpenSystem &system);

} // namespace tenon

#endif // TENON_LOWER_OPENPRINTER_H
