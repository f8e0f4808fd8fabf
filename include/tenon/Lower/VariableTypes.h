//===- tenon/Lower/VariableTypes.h - Types as variables ---------*- C++ -*-===//

#ifndef TENON_LOWER_VARIABLETYPES_H
#define TENON_LOWER_VARIABLETYPES_H

#include "tenon/Core/Program/Program.h"
#include "tenon/IR/Code/Forward.h"
#include "tenon/Support/Diagnostics.h"

namespace tenon {

/// Name, sort and range of a variable of this type.
ProgramVariable variableOf(std::string name, const DataType &type);

/// Whether all loops in the functions that a bound condition calls have bounds. If not, it says so.
bool checkLoopsOf(const ir::Expr &condition, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LOWER_VARIABLETYPES_H
