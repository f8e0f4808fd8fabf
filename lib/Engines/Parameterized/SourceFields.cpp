//===- SourceFields.cpp - Reads fields from interpreter states ------------===//

#include "SourceFields.h"

#include "tenon/IR/Passes/Builtins.h"

using namespace llvm;

namespace tenon {

/// Returns the component instances of the fixed-size system `sized` that one component of the parametric system represents, in order. They are matched by name: `worker[i]` represents `worker[0]`, `worker[1]` and so on.
static std::vector<uint32_t> leavesOfComponent(uint32_t component, const ProgramSystem &programs,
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

/// Returns true if the variable has the same values in the parametric system as in the reference interpreter. That is not so for a condition variable, whose waiters the parametric system does not count, or for a thread handle, which is the same for all threads of a family.
static bool hasValuesOfSource(const ProgramVariable &variable) {
  bool isDeclared = variable.written && variable.range.isValid() && !variable.isScratch && !variable.linksThreads;
  return isDeclared && !variable.written->isCond && variable.item != ir::threadType();
}

/// Returns the variable's position among those with the same declaration, such as the members of a record or a buffer.
static uint32_t memberNumberOf(VariableId id, ArrayRef<ProgramVariable> variables) {
  return count_if(variables.take_front(id), [&](const ProgramVariable &earlier) {
    return !earlier.isScratch && earlier.component == variables[id].component &&
           earlier.range.Start == variables[id].range.Start;
  });
}

SourceFields::SourceFields(const FamilySystem &system, const SystemModel &sized, int64_t size)
    : system(system), size(size) {
  for (auto [number, field] : enumerate(system.fields))
    if (field.role == Field::Role::Data && field.isRelevant && !field.mayBePostponed)
      addSlotsOf(number, sized);
}

void SourceFields::addSlotsOf(FieldId number, const SystemModel &sized) {
  const Field &field = system.fields[number];
  const ProgramSystem &programs = system.parametric->programs;
  const ProgramVariable &variable = programs.variables[field.variable];
  if (!hasValuesOfSource(variable))
    return;
  auto array = find_if(system.parametric->arrays,
                       [&](const ParametricSystem::Array &one) { return one.variable == field.variable; });
  bool isArray = array != system.parametric->arrays.end(), isShared = programs.components[variable.component].isShared;
  std::vector<uint32_t> leaves = leavesOfComponent(variable.component, programs, sized);
  if (!isShared && std::ssize(leaves) != (isArray ? 1 : countOf(field.family)))
    return;
  uint32_t member = memberNumberOf(field.variable, programs.variables);
  for (int64_t position = 0; position < countOf(field.family); ++position) {
    auto leaf = isShared ? std::nullopt : std::optional(leaves[isArray ? 0 : position]);
    int64_t element = field.element + (isArray ? (position + field.offset) * array->width : 0);
    elements[{leaf, variable.range.Start.getPointer(), member, element}] = {number, position};
  }
}

void SourceFields::load(reference::System &source, reference::State state) {
  values.clear();
  source.forEachValue(state, [&](const reference::Slot &slot, const Rational &value) {
    auto element = elements.find({slot.leaf, slot.declaration.getPointer(), slot.member, slot.element});
    if (element != elements.end())
      values[element->second] = value;
  });
}

std::optional<Rational> SourceFields::valueOf(FieldId field, int64_t position) const {
  if (field == FamilySystem::SizeField)
    return Rational(Integer(size));
  if (system.fields[field].role == Field::Role::Position)
    return Rational(Integer(position));
  auto value = values.find({field, position});
  return value == values.end() ? std::nullopt : std::optional(value->second);
}

} // namespace tenon
