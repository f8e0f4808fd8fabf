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
  for (auto [id, own] : zip_equal(columns, scalarPositions))
    for (auto [position, element] : zip_equal(own, state[id].elements))
      value[position] = element;
  return value;
}

void DeclaredVariable::store(ArrayRef<Rational> value, MutableArrayRef<DataValue> state) const {
  for (auto [id, own] : zip_equal(columns, scalarPositions))
    for (auto [position, element] : zip_equal(own, state[id].elements.edit()))
      element = value[position];
}

VariablePart DeclaredVariable::partAt(uint64_t scalar) const {
  VariablePart cell{type, 0, {}};
  while (cell.type.isArray() || (cell.type.is(DataType::Kind::Record) && !isLibraryPrimitive(cell.type))) {
    DataType outer = cell.type;
    uint32_t part = outer.isArray() ? (scalar - cell.offset) / outer.element().scalarCount() : 0;
    while (cell.offset + outer.offsetOf(part + 1) <= scalar)
      ++part;
    cell.type = outer.part(part);
    cell.offset += outer.offsetOf(part);
    cell.path += outer.isArray() ? "[" + indexText(outer.index(), part) + "]" : "." + outer.memberNames()[part];
  }
  return cell;
}

std::vector<VariablePart> DeclaredVariable::parts() const {
  std::vector<VariablePart> all;
  for (uint64_t scalar = 0; scalar < type.scalarCount(); scalar += all.back().type.scalarCount())
    all.push_back(partAt(scalar));
  return all;
}

/// Returns true if the program variables `ids` are exactly those into which lowering splits a value of `type`. This can
/// fail because one of them may have been narrowed to a smaller type than the declared one.
static bool hasColumns(DataType type, ArrayRef<VariableId> ids, const ProgramSystem &system) {
  return std::ranges::equal(type.columns(), ids, [&](const Column &column, VariableId id) {
    const ProgramVariable &variable = system.variables[id];
    return column.sourceType == variable.elementType && sortOf(column.type) == variable.sort &&
           std::ranges::equal(column.pathSteps, variable.sourcePath->steps, {}, &PartStep::arraySize,
                              &PartStep::arraySize);
  });
}

/// Returns the source type of a variable that is lowered to only this one program variable.
static DataType typeOfColumn(const ProgramVariable &column) {
  DataType type = column.elementType;
  for (const PartStep &step : reverse(column.sourcePath->steps))
    type = step.arraySize != 0 ? DataType::array(type, step.indexType) : DataType::record("", {step.member}, {type});
  return type;
}

DeclaredVariables::DeclaredVariables(const ProgramSystem &system) {
  // The name of a lowered variable is its source variable's name, followed by the record members on the path to it, as
  // in `p.id`.
  auto membersOf = [](ArrayRef<PartStep> steps) {
    std::string members;
    for (const PartStep &step : steps)
      members += step.member.empty() ? "" : "." + step.member;
    return members;
  };
  StringMap<VariableId> ids;
  for (auto [id, column] : enumerate(system.variables))
    if (column.sourcePath && !column.isScratch && !programAt(system, column.component).isBuffer)
      ids[column.name] = id;
  for (VariableId id = 0; id < system.variables.size(); ++id) {
    const ProgramVariable &first = system.variables[id];
    if (!first.sourcePath || !ids.contains(first.name) || indicesOfColumn.contains(id))
      continue;
    DeclaredVariable variable{
        valuationOf(system, id, {}).ownerPrefix, first.sourcePath->variableName, typeOfColumn(first), {id}};
    StringRef name = first.name;
    name.consume_back(membersOf(first.sourcePath->steps));
    std::vector<VariableId> columns;
    for (const Column &column : first.sourcePath->variableType.columns())
      if (auto found = ids.find(name.str() + membersOf(column.pathSteps)); found != ids.end())
        columns.push_back(found->second);
    if (hasColumns(first.sourcePath->variableType, columns, system)) {
      variable.type = first.sourcePath->variableType;
      variable.columns = std::move(columns);
    }
    if (!hasColumns(variable.type, variable.columns, system))
      continue;
    variable.scalarPositions = scalarsByColumn(variable.type);
    for (auto [position, column] : enumerate(variable.columns))
      indicesOfColumn[column] = {variables.size(), position};
    variables.push_back(std::move(variable));
  }
}

const DeclaredVariable *DeclaredVariables::find(VariableId column) const {
  return indicesOfColumn.contains(column) ? &variables[indicesOfColumn.at(column).first] : nullptr;
}

VariablePart DeclaredVariables::partOf(VariableElement element) const {
  auto [number, column] = indicesOfColumn.at(element.first);
  return variables[number].partAt(variables[number].scalarPositions[column][element.second]);
}

std::vector<std::string> DeclaredVariables::textsOfReadMembers(VariableElement element, ArrayRef<VariableElement> read,
                                                               ArrayRef<DataValue> state) const {
  constexpr size_t MaxMembersOfSetShownWhole = 4;
  VariablePart cell = partOf(element);
  if (!cell.type.isSet() || cell.type.element().isScalar())
    return {};
  ContainerMembers members = *membersOfValue(cell.type, cell.sliceOf(find(element.first)->valueIn(state)));
  size_t count = members.members.size(), firstFlag = element.second - element.second % cell.type.size();
  llvm::erase_if(members.members, [&](const ContainerMembers::Member &member) {
    return !is_contained(read, VariableElement(element.first, firstFlag + member.offset));
  });
  return count <= MaxMembersOfSetShownWhole || members.members.size() == count ? std::vector<std::string>()
                                                                               : namedTextsOf(cell.type, members);
}

MemberChanges::MemberChanges(const ContainerMembers &before, const ContainerMembers &after) {
  std::map<std::vector<Rational>, std::vector<size_t>> unmatched;
  for (auto [position, member] : enumerate(before.members))
    unmatched[member.value].push_back(position);
  for (auto [position, member] : enumerate(after.members))
    if (std::vector<size_t> &equal = unmatched[member.value]; equal.empty())
      addedAt.push_back(position);
    else
      equal.pop_back();
  for (const auto &[value, positions] : unmatched)
    append_range(removedAt, positions);
  llvm::sort(removedAt);
}

} // namespace tenon
