//===- tenon/Lower/Components/VariableTypes.h - Program variables for data types -===//

#ifndef TENON_LOWER_COMPONENTS_VARIABLETYPES_H
#define TENON_LOWER_COMPONENTS_VARIABLETYPES_H

#include "tenon/Core/Program/Program.h"
#include "tenon/IR/Code/Forward.h"
#include "tenon/Support/Diagnostics.h"

namespace tenon {

/// Returns a variable with this name, and with the sort and range of the type.
ProgramVariable programVariableOfType(std::string name, const DataType &type);

/// Reports an error and returns false if a condition from bindCondition() calls a function with an unbounded loop.
bool checkLoopsAreBounded(const ir::Expr &condition, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LOWER_COMPONENTS_VARIABLETYPES_H
