//===- StateCells.cpp - The parts of a state that accesses touch ----------===//

#include "StateCells.h"

#include <algorithm>

using namespace llvm;

namespace tenon {

std::string nameToLabelText(std::string name) {
  std::erase(name, ']');
  std::ranges::replace(name, '[', '.');
  return name;
}

static std::string suffixOfScalars(DataType type, ArrayRef<Rational> value) {
  if (type.isOption())
    return value.front() == Rational() ? ".none" : suffixOfScalars(type.part(1), value.drop_front());
  std::string suffix;
  if (std::optional<ContainerMembers> members = membersOfValue(type, value)) {
    suffix = "." + std::to_string(members->members.size());
    for (const ContainerMembers::Member &member : members->members)
      suffix += suffixOfScalars(type.element(), member.value) + (member.isDuplicated ? ".twice" : "");
    return suffix;
  }
  for (auto [scalar, number] : zip(type.scalarTypes(), value))
    suffix += "." + textOf(scalar, number);
  return suffix;
}

std::string StateCell::labelSuffixOf(const CellValue &value) const {
  std::vector<Rational> numbers;
  for (int64_t number : value)
    numbers.emplace_back(DynamicAPInt(number));
  return suffixOfScalars(type, numbers);
}

std::string StateCell::labelSuffixOf(const CellAccess &access) const {
  if (kind == Kind::Mutex && access.written)
    return access.written->front() != 0 ? ".lock" : ".unlock";
  std::string suffix;
  if (access.read)
    suffix += kind != Kind::SetMembership ? ".read" + labelSuffixOf(*access.read)
                                          : (access.read->front() != 0 ? ".has" : ".lacks") + setMemberSuffix;
  if (access.written)
    suffix += kind != Kind::SetMembership ? ".write" + labelSuffixOf(*access.written)
                                          : (access.written->front() != 0 ? ".add" : ".remove") + setMemberSuffix;
  return suffix;
}

BitVector variablesReadByConstraints(const ProgramSystem &system) {
  BitVector watched(system.variables.size());
  auto add = [&](Term term) {
    // The ID of `old(x)` is that of `x` plus the number of variables, so map it back.
    for (VariableId id : term ? variablesOf(term) : std::vector<VariableId>())
      watched.set(id % watched.size());
  };
  add(system.bound);
  add(system.initially); // `initially` relates variables, so reading one reveals something about the others.
  if (!system.monitor)
    return watched;
  for (const ProgramTransition &transition : system.monitor->program.transitions) {
    add(transition.stepViolation);
    for (VariableId id : transition.action.variablesRead())
      watched.set(id);
  }
  return watched;
}

StateCells::StateCells(const ProgramSystem &system) : layout(system.variables) {
  BitVector matters = variablesReadByConstraints(system);
  for (const Program &program : system.components)
    for (const ProgramTransition &transition : program.transitions)
      for (VariableId id : transition.action.variablesRead())
        if (const ProgramVariable &read = system.variables[id]; read.isShared && (read.linksThreads || !read.isScratch))
          matters.set(id);

  DeclaredVariables declared(system);
  for (const DeclaredVariable &variable : declared.all())
    if (any_of(variable.columns, [&](VariableId id) { return matters[id]; }))
      addCells(variable, system);
  // Add the implicit variables too: those that start and join threads, and the contents of buffers.
  for (VariableId id : matters.set_bits()) {
    const ProgramVariable &column = system.variables[id];
    for (size_t element = 0; !declared.find(id) && element < layout.size(id); ++element)
      add({column.linksThreads ? StateCell::Kind::ThreadLink : StateCell::Kind::Value,
           nameToLabelText(column.name) + (layout.size(id) > 1 ? "." + std::to_string(element) : ""),
           column.elementType.isScalar() ? column.elementType : DataType::boolean(),
           {{id, element}}});
  }
}

void StateCells::addCells(const DeclaredVariable &variable, const ProgramSystem &system) {
  using Kind = StateCell::Kind;
  std::vector<VariableElement> homes(variable.type.scalarCount());
  for (auto [id, positions] : zip(variable.columns, variable.scalarPositions))
    for (auto [element, position] : enumerate(positions))
      homes[position] = {id, element};
  for (const VariablePart &cell : variable.parts()) {
    ArrayRef<VariableElement> scalars = ArrayRef(homes).slice(cell.offset, cell.type.scalarCount());
    const ProgramVariable &column = system.variables[scalars.front().first];
    std::string owner = column.isShared ? "" : system.components[column.component].name + ".";
    std::string name = nameToLabelText(owner + variable.name + cell.path);
    if (!cell.type.isSet()) {
      add({column.sourcePath->isMutex ? Kind::Mutex : Kind::Value, name, cell.type, scalars});
      continue;
    }
    DataType member = cell.type.element();
    for (int64_t position = 0; VariableElement flag : scalars)
      add({Kind::SetMembership,
           name,
           DataType::boolean(),
           {flag},
           suffixOfScalars(member, member.valueAt(DynamicAPInt(position++)))});
  }
}

void StateCells::add(StateCell cell) {
  for (VariableElement scalar : cell.scalars)
    cellIndexOfScalar[scalar] = cells.size();
  cells.push_back(std::move(cell));
}

std::optional<uint32_t> StateCells::find(VariableElement element) const {
  auto found = cellIndexOfScalar.find(element);
  return found == cellIndexOfScalar.end() ? std::nullopt : std::optional(found->second);
}

CellValue StateCells::valueOf(uint32_t cell, ValueRow row) const {
  CellValue value;
  for (auto [id, element] : cells[cell].scalars)
    value.push_back(row[layout.offset(id) + element]);
  return value;
}

} // namespace tenon
