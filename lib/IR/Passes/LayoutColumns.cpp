//===- LayoutColumns.cpp - The columns of variables -----------------------===//

#include "Layout.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Zeros.h"

using namespace llvm;

namespace tenon::ir {

ColumnTable::ColumnTable(Unit &unit) : columns(unit.columns) {
  std::vector<VariableRef> state = stateVariablesOf(unit);
  for (const VariableRef &variable : state)
    if (variable->storage == Storage::Own) // Reserve the names of component-level variables, since goals refer to them.
      lastSuffixOfName[variable->name] = 1;
  for (const VariableRef &variable : concat<VariableRef>(state, unit.sharedVariables))
    (void)columnVariablesOf(variable);
}

std::string ColumnTable::freshName(const Variable &variable) {
  std::string base = (variable.declaringFunction.empty() ? "" : variable.declaringFunction.str() + "_") + variable.name,
              name = base;
  while (!lastSuffixOfName.try_emplace(name, 1).second)
    name = base + "_" + std::to_string(++lastSuffixOfName[base]);
  return name;
}

ArrayRef<VariableRef> ColumnTable::columnVariablesOf(const VariableRef &variable) {
  auto &[whole, parts] = columnsByVariable[variable.get()];
  if (whole)
    return parts;
  whole = variable;
  Storage storage = variable->storage;
  if (storage == Storage::Bound)
    return parts = {variable};
  bool isLocal = storage == Storage::Local || storage == Storage::Scratch;
  std::vector<VariableModel> own = columnsOf(*variable, isLocal ? freshName(*variable) : variable->name);
  uint32_t next = variable->firstColumnId;
  ArrayRef<VariableModel> models = own;
  if (storage != Storage::Observed) {
    auto [list, first] = storage == Storage::Shared      ? std::pair(&columns.shared, FirstSharedId)
                         : storage == Storage::Temporary ? std::pair(&columns.temporaries, FirstTemporaryId)
                                                         : std::pair(&columns.own, uint32_t(0));
    next = first + static_cast<uint32_t>(list->size());
    llvm::move(own, std::back_inserter(*list));
    models = ArrayRef(*list).take_back(own.size());
  }
  for (const VariableModel &column : models) {
    std::shared_ptr<Variable> part = newVariable(column.name, column.type, storage, column.range);
    part->initial = column.initial ? constantWith(*column.initial) : nullptr;
    part->firstColumnId = next++;
    part->ownerLeaf = variable->ownerLeaf;
    parts.push_back(std::move(part));
  }
  return parts;
}

} // namespace tenon::ir
