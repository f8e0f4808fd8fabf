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
  return variable.written && !variable.isScratch && !variable.linksThreads ? &variable : nullptr;
}

std::string fieldName(FieldId field, const FamilySystem &system) {
  const ProgramVariable *variable = declarationOf(field, system);
  if (!variable || !variable->item.isScalar() || variable->written->type.mayHaveUnusedSlots())
    return "";
  ArrayRef<PartStep> steps = variable->written->steps;
  if (std::optional<ArrayRef<PartStep>> outer = stepsToPrimitive(*variable->written)) {
    if (isHiddenMember(*variable->written))
      return "";
    steps = *outer;
  }
  std::string path;
  uint32_t rest = system.fields[field].element;
  for (const PartStep &step : reverse(steps.drop_front(system.fields[field].arraySurplus && !steps.empty()))) {
    path.insert(0, step.size == 0 ? "." + step.member : "[" + indexText(step.index, rest % step.size) + "]");
    rest /= std::max<uint32_t>(step.size, 1);
  }
  return "`" + variable->written->root + path + "`";
}

std::string joinAsProse(ArrayRef<std::string> parts, StringRef word) {
  if (parts.size() < 2)
    return join(parts, "");
  return join(parts.drop_back(), ", ") + " " + word.str() + " " + parts.back();
}

} // namespace tenon
