//===- DeclaredVariables.cpp - Reassembling source variables --------------===//

#include "tenon/Check/Runs/DeclaredVariables.h"

#include "tenon/Check/Runs/Run.h"
#include "tenon/Front/Sema/Model.h"
#include "tenon/IR/Types/Primitives.h"
#include "tenon/IR/Types/ValueText.h"

using namespace llvm;

namespace tenon {

std::vector<Rational> DeclaredVariable::valueIn(ArrayRef<DataValue> state) const {
  std::vector<Rational> value(type.scalarCount());
  for (auto [id, own] : zip_equal(columns, positions))
    for (auto [position, element] : zip_equal(own, state[id].elements))
      value[position] = element;
  return value;
}

void DeclaredVariable::store(ArrayRef<Rational> value, MutableArrayRef<DataValue> state) const {
  for (auto [id, own] : zip_equal(columns, positions))
    for (auto [position, element] : zip_equal(own, state[id].elements.edit()))
      element = value[position];
}

VariableCell DeclaredVariable::cellAt(uint64_t scalar) const {
  VariableCell cell{type, 0, {}};
  while (cell.type.isArray() || (cell.type.is(DataType::Kind::Record) && !isPrimitive(cell.type))) {
    DataType outer = cell.type;
    uint32_t part = outer.isArray() ? (scalar - cell.offset) / outer.element().scalarCount() : 0;
    while (cell.offset + outer.offsetOf(part + 1) <= scalar)
      ++part;
    cell.type = outer.part(part);
    cell.offset += outer.offsetOf(part);
    cell.path += outer.isArray() ? "[" + indexText(outer.index(), part) + "]" : "." + outer.members()[part];
  }
  return cell;
}

std::vector<VariableCell> DeclaredVariable::cells() const {
  std::vector<VariableCell> all;
  for (uint64_t scalar = 0; scalar < type.scalarCount(); scalar += all.back().type.scalarCount())
    all.push_back(cellAt(scalar));
  return all;
}

/// Returns true if the program variables `ids` are exactly those into which lowering splits a value of `type`. This can fail because one of them may have been narrowed to a smaller type than the declared one.
static bool hasColumns(DataType type, ArrayRef<VariableId> ids, const ProgramSystem &system) {
  return std::ranges::equal(type.columns(), ids, [&](const Column &column, VariableId id) {
    const ProgramVariable &variable = system.variables[id];
    return column.item == variable.item && sortOf(column.type) == variable.sort &&
           std::ranges::equal(column.steps, variable.written->steps, {}, &PartStep::size, &PartStep::size);
  });
}

/// Returns the source type of a variable that is lowered to only this one program variable.
static DataType typeOfColumn(const ProgramVariable &column) {
  DataType type = column.item;
  for (const PartStep &step : reverse(column.written->steps))
    type = step.size != 0 ? DataType::array(type, step.index) : DataType::record("", {step.member}, {type});
  return type;
}

DeclaredVariables::DeclaredVariables(const ProgramSystem &system) {
  // The name of a lowered variable is its source variable's name, followed by the record members on the path to it, as in `p.id`.
  auto membersOf = [](ArrayRef<PartStep> steps) {
    std::string members;
    for (const PartStep &step : steps)
      members += step.member.empty() ? "" : "." + step.member;
    return members;
  };
  StringMap<VariableId> ids;
  for (auto [id, column] : enumerate(system.variables))
    if (column.written && !column.isScratch && !programAt(system, column.component).isBuffer)
      ids[column.name] = id;
  for (VariableId id = 0; id < system.variables.size(); ++id) {
    const ProgramVariable &first = system.variables[id];
    if (!first.written || !ids.contains(first.name) || places.contains(id))
      continue;
    DeclaredVariable variable{valuationOf(system, id, {}).owner, first.written->root, typeOfColumn(first), {id}};
    StringRef name = first.name;
    name.consume_back(membersOf(first.written->steps));
    std::vector<VariableId> columns;
    for (const Column &column : first.written->type.columns())
      if (auto found = ids.find(name.str() + membersOf(column.steps)); found != ids.end())
        columns.push_back(found->second);
    if (hasColumns(first.written->type, columns, system)) {
      variable.type = first.written->type;
      variable.columns = std::move(columns);
    }
    if (!hasColumns(variable.type, variable.columns, system))
      continue;
    variable.positions = scalarsByColumn(variable.type);
    for (auto [position, column] : enumerate(variable.columns))
      places[column] = {variables.size(), position};
    variables.push_back(std::move(variable));
  }
}

const DeclaredVariable *DeclaredVariables::find(VariableId column) const {
  return places.contains(column) ? &variables[places.at(column).first] : nullptr;
}

VariableCell DeclaredVariables::cellOf(VariableElement element) const {
  auto [number, column] = places.at(element.first);
  return variables[number].cellAt(variables[number].positions[column][element.second]);
}

std::vector<std::string> DeclaredVariables::membersRead(VariableElement element, ArrayRef<VariableElement> read,
                                                        ArrayRef<DataValue> state) const {
  constexpr size_t FewMembers = 4;
  VariableCell cell = cellOf(element);
  if (!cell.type.isSet() || cell.type.element().isScalar())
    return {};
  ContainerMembers members = *membersOfValue(cell.type, cell.in(find(element.first)->valueIn(state)));
  size_t count = members.all.size(), firstFlag = element.second - element.second % cell.type.size();
  llvm::erase_if(members.all, [&](const ContainerMembers::Member &member) {
    return !is_contained(read, VariableElement(element.first, firstFlag + member.offset));
  });
  return count <= FewMembers || members.all.size() == count ? std::vector<std::string>()
                                                            : namedTextsOf(cell.type, members);
}

MemberChanges::MemberChanges(const ContainerMembers &before, const ContainerMembers &after) {
  std::map<std::vector<Rational>, std::vector<size_t>> unmatched;
  for (auto [position, member] : enumerate(before.all))
    unmatched[member.value].push_back(position);
  for (auto [position, member] : enumerate(after.all))
    if (std::vector<size_t> &equal = unmatched[member.value]; equal.empty())
      addedAt.push_back(position);
    else
      equal.pop_back();
  for (const auto &[value, positions] : unmatched)
    append_range(removedAt, positions);
  llvm::sort(removedAt);
}

} // namespace tenon
