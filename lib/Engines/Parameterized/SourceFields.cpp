//===- SourceFields.cpp - Reads fields from interpreter states ------------===//

#include "SourceFields.h"

#include "tenon/IR/Passes/Builtins.h"

using namespace llvm;

namespace tenon {

/// Returns the component instances of the fixed-size system `sized` that one component of the parametric system
/// represents, in order. They are matched by name: `worker[i]` represents `worker[0]`, `worker[1]` and so on.
static std::vector<uint32_t> instancesOfComponent(uint32_t component, const ProgramSystem &programs,
                                                  const SystemModel &sized) {
  StringRef name = programs.components[component].name;
  auto isCopy = [&](StringRef other) {
    int64_t number = 0;
    return name.contains("[i]") && !is_contained(map_range(programs.components, std::mem_fn(&Program::name)), other) &&
           other.consume_front(name.split("[i]").first) && other.consume_back(name.split("[i]").second) &&
           other.consume_front("[") && other.consume_back("]") && !other.getAsInteger(10, number);
  };
  std::vector<uint32_t> leaves;
  for (auto [number, leaf] : enumerate(sized.leaves)) {
    // Ignore the `#` suffix that distinguishes equal names, because it changes with N.
    StringRef stem = StringRef(leaf.name).split('#').first;
    if (stem == name || isCopy(stem))
      leaves.push_back(number);
  }
  return leaves;
}

/// Returns true if the variable has the same values in the parametric system as in the reference interpreter. That is
/// not so for a condition variable, whose waiters the parametric system does not count, or for a thread handle, which
/// is the same for all threads of a family.
static bool hasSameValuesAsInterpreter(const ProgramVariable &variable) {
  bool isDeclared = variable.sourcePath && variable.range.isValid() && !variable.isScratch && !variable.linksThreads;
  return isDeclared && !variable.sourcePath->isCond && variable.elementType != ir::threadType();
}

/// Returns the variable's position among those with the same declaration, such as the members of a record or a buffer.
static uint32_t indexWithinDeclaration(VariableId id, ArrayRef<ProgramVariable> variables) {
  return count_if(variables.take_front(id), [&](const ProgramVariable &earlier) {
    return !earlier.isScratch && earlier.component == variables[id].component &&
           earlier.range.Start == variables[id].range.Start;
  });
}

SourceFields::SourceFields(const FamilySystem &system, const SystemModel &sized, int64_t size)
    : system(system), valueOfN(size) {
  for (auto [number, field] : enumerate(system.fields))
    if (field.role == Field::Role::Data && field.isRelevant && !field.isUpdatePostponed)
      mapSlotsToField(number, sized);
}

void SourceFields::mapSlotsToField(FieldId number, const SystemModel &sized) {
  const Field &field = system.fields[number];
  const ProgramSystem &programs = system.parametric->programs;
  const ProgramVariable &variable = programs.variables[field.variable];
  if (!hasSameValuesAsInterpreter(variable))
    return;
  auto array = find_if(system.parametric->arrays,
                       [&](const ParametricSystem::Array &one) { return one.variable == field.variable; });
  bool isArray = array != system.parametric->arrays.end(), isShared = programs.components[variable.component].isShared;
  std::vector<uint32_t> leaves = instancesOfComponent(variable.component, programs, sized);
  if (!isShared && std::ssize(leaves) != (isArray ? 1 : threadCountOf(field.family)))
    return;
  uint32_t member = indexWithinDeclaration(field.variable, programs.variables);
  for (int64_t position = 0; position < threadCountOf(field.family); ++position) {
    auto leaf = isShared ? std::nullopt : std::optional(leaves[isArray ? 0 : position]);
    int64_t element = field.element + (isArray ? (position + field.threadIndexOffset) * array->width : 0);
    fieldOfSlot[{leaf, variable.range.Start.getPointer(), member, element}] = {number, position};
  }
}

void SourceFields::load(reference::System &source, reference::State state) {
  loadedValues.clear();
  source.forEachValue(state, [&](const reference::ScalarSlot &slot, const Rational &value) {
    auto element = fieldOfSlot.find({slot.leaf, slot.declaration.getPointer(), slot.member, slot.element});
    if (element != fieldOfSlot.end())
      loadedValues[element->second] = value;
  });
}

std::optional<Rational> SourceFields::valueOf(FieldId field, int64_t position) const {
  if (field == FamilySystem::SizeField)
    return Rational(Integer(valueOfN));
  if (system.fields[field].role == Field::Role::ThreadIndex)
    return Rational(Integer(position));
  auto value = loadedValues.find({field, position});
  return value == loadedValues.end() ? std::nullopt : std::optional(value->second);
}

} // namespace tenon
