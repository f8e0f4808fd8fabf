//===- FieldNames.cpp - The source names of fields ------------------------===//

#include "FieldNames.h"

#include "tenon/IR/Types/Primitives.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

const ProgramVariable *declarationOf(FieldId field, const FamilySystem &system) {
  if (field == NoField || system.fields[field].role != Field::Role::Data)
    return nullptr;
  const ProgramVariable &variable = system.parametric->programs.variables[system.fields[field].variable];
  return variable.sourcePath && !variable.isScratch && !variable.linksThreads ? &variable : nullptr;
}

std::string fieldName(FieldId field, const FamilySystem &system) {
  const ProgramVariable *variable = declarationOf(field, system);
  if (!variable || !variable->elementType.isScalar() || variable->sourcePath->variableType.mayHaveUnusedSlots())
    return "";
  ArrayRef<PartStep> steps = variable->sourcePath->steps;
  if (std::optional<ArrayRef<PartStep>> outer = stepsToPrimitive(*variable->sourcePath)) {
    if (isHiddenMember(*variable->sourcePath))
      return "";
    steps = *outer;
  }
  std::string path;
  uint32_t rest = system.fields[field].element;
  for (const PartStep &step : reverse(steps.drop_front(system.fields[field].arrayLengthMinusN && !steps.empty()))) {
    path.insert(0,
                step.arraySize == 0 ? "." + step.member : "[" + indexText(step.indexType, rest % step.arraySize) + "]");
    rest /= std::max<uint32_t>(step.arraySize, 1);
  }
  return "`" + variable->sourcePath->variableName + path + "`";
}

std::string joinAsProse(ArrayRef<std::string> parts, StringRef word) {
  if (parts.size() < 2)
    return join(parts, "");
  return join(parts.drop_back(), ", ") + " " + word.str() + " " + parts.back();
}

} // namespace tenon
