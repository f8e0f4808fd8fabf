//===- StateCells.cpp - The states of a run, for tables -------------------===//

#include "StateCells.h"

#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/Numbers.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

/// Records how the cells of one variable, such as the elements of an array, change along a run.
class CellHistories {
public:
  CellHistories(const DeclaredVariable &variable, const ProgramSystem &system, ArrayRef<DataValue> state)
      : variable(variable), system(system), initialValue(variable.valueIn(state)), currentValue(initialValue) {
    std::vector<VariablePart> all = variable.parts();
    omitsUnchangedCells = all.size() > tuning::MaxFullyListedVariableParts;
    for (size_t i = 0; !omitsUnchangedCells && i < all.size(); ++i)
      entryOf(all[i]);
  }

  void recordChanges(size_t position, ArrayRef<DataValue> state) {
    std::vector<Rational> before = std::exchange(currentValue, variable.valueIn(state));
    for (uint64_t scalar = 0; scalar < currentValue.size(); ++scalar)
      if (currentValue[scalar] != before[scalar]) {
        VariablePart cell = variable.partAt(scalar);
        entryOf(cell).getArray("values")->push_back(json::Array{position, cellValueJson(cell, currentValue)});
        scalar = cell.offset + cell.type.scalarCount() - 1;
      }
  }

  json::Object &entryOf(const VariablePart &cell);

  std::map<uint64_t, json::Object> entryByOffset; ///< The JSON entry of each cell, by the cell's offset.

private:
  json::Value cellValueJson(const VariablePart &cell, ArrayRef<Rational> value) const {
    if (system.variables[variable.columns.front()].sourcePath->isMutex)
      return isTrue(value[cell.offset]) ? "held" : "free";
    if (std::optional<ContainerMembers> members = membersOfValue(cell.type, cell.sliceOf(value)))
      return json::Array(map_range(namedTextsOf(cell.type, *members), toValidUtf8));
    return toValidUtf8(namedTextOf(cell.type, cell.sliceOf(value)));
  }

  const DeclaredVariable &variable;
  const ProgramSystem &system;
  std::vector<Rational> initialValue, currentValue;
  bool omitsUnchangedCells = false;
};

} // namespace

json::Object &CellHistories::entryOf(const VariablePart &cell) {
  json::Object &entry = entryByOffset[cell.offset];
  if (!entry.empty())
    return entry;
  auto own =
      find_if(variable.scalarPositions, [&](ArrayRef<uint32_t> column) { return binary_search(column, cell.offset); });
  const ProgramVariable &column = system.variables[variable.columns[own - variable.scalarPositions.begin()]];
  json::Array values;
  values.push_back(json::Array{0, cellValueJson(cell, initialValue)});
  entry = json::Object{{"lane", column.component},
                       {"variable", toValidUtf8(column.name)},
                       {"root", toValidUtf8(variable.name)},
                       {"path", toValidUtf8(cell.path)},
                       {"values", std::move(values)}};
  if (variable.type.isArray() && !omitsUnchangedCells) {
    entry["index"] = cell.offset / variable.type.element().scalarCount();
    entry["size"] = variable.type.size();
  }
  if (std::optional<ContainerMembers> members = membersOfValue(cell.type, cell.sliceOf(initialValue));
      members && members->isOrdered)
    entry["ordered"] = true;
  return entry;
}

json::Array stateCellsOf(const Run &run, const DeclaredVariables &declared) {
  std::vector<DataValue> state;
  StringMap<VariableId> ids;
  for (const Valuation &value : run.initialValues) {
    ids[value.variable] = state.size();
    state.push_back(value.value);
  }
  std::map<const DeclaredVariable *, CellHistories> histories;
  for (const DeclaredVariable &variable : declared.all())
    if (!run.initialValues[variable.columns.front()].isInternal)
      histories.try_emplace(&variable, variable, *run.programs, state);
  size_t position = 0;
  for (const Run::Step &step : concat<const Run::Step>(run.trace, run.cycle)) {
    ++position;
    for (const Valuation &value : step.values)
      state[ids.at(value.variable)] = value.value;
    for (const Valuation &value : step.values)
      if (auto history = histories.find(declared.find(ids.at(value.variable))); history != histories.end())
        history->second.recordChanges(position, state);
  }
  for (VariableElement element : run.condition ? ArrayRef(run.condition->readElements) : ArrayRef<VariableElement>())
    if (auto history = histories.find(declared.find(element.first)); history != histories.end()) {
      json::Object &entry = history->second.entryOf(declared.partOf(element));
      if (!entry.try_emplace("decides", true).second)
        continue;
      if (std::vector<std::string> some = declared.textsOfReadMembers(element, run.condition->readElements, state);
          !some.empty())
        entry["deciding_members"] = json::Array(map_range(some, toValidUtf8));
    }
  json::Array cells;
  for (auto &[variable, history] : histories)
    for (auto &[offset, entry] : history.entryByOffset)
      cells.push_back(std::move(entry));
  return cells;
}

} // namespace tenon
