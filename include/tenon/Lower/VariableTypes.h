//===- tenon/Lower/VariableTypes.h - Types as variables ---------*- C++ -*-===//

#ifndef TENON_LOWER_VARIABLETYPES_H
#define TENON_LOWER_VARIABLETYPES_H

#include "tenon/Core/Program/Program.h"

namespace tenon {

/// Name, sort and range of a variable of this type.
ProgramVariable variableOf(std::string name, const DataType &type);

} // namespace tenon

#endif // TENON_LOWER_VARIABLETYPES_H
