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
      names[variable->name] = 1;
  for (const VariableRef &variable : concat<VariableRef>(state, unit.shared))
    (void)of(variable);
}

std::string ColumnTable::freshName(const Variable &variable) {
  std::string base = (variable.function.empty() ? "" : variable.function.str() + "_") + variable.name, name = base;
  while (!names.try_emplace(name, 1).second)
    name = base + "_" + std::to_string(++names[base]);
  return name;
}

ArrayRef<VariableRef> ColumnTable::of(const VariableRef &variable) {
  auto &[whole, parts] = known[variable.get()];
  if (whole)
    return parts;
  whole = variable;
  Storage storage = variable->storage;
  if (storage == Storage::Bound)
    return parts = {variable};
  bool isLocal = storage == Storage::Local || storage == Storage::Scratch;
  std::vector<VariableModel> own = columnsOf(*variable, isLocal ? freshName(*variable) : variable->name);
  uint32_t next = variable->number;
  ArrayRef<VariableModel> models = own;
  if (storage != Storage::Observed) {
    auto [list, first] = storage == Storage::Shared      ? std::pair(&columns.shared, FirstShared)
                         : storage == Storage::Temporary ? std::pair(&columns.temporaries, FirstTemporary)
                                                         : std::pair(&columns.own, uint32_t(0));
    next = first + static_cast<uint32_t>(list->size());
    llvm::move(own, std::back_inserter(*list));
    models = ArrayRef(*list).take_back(own.size());
  }
  for (const VariableModel &column : models) {
    std::shared_ptr<Variable> part = newVariable(column.name, column.type, storage, column.range);
    part->initial = column.initial ? constantWith(*column.initial) : nullptr;
    part->number = next++;
    part->leaf = variable->leaf;
    parts.push_back(std::move(part));
  }
  return parts;
}

} // namespace tenon::ir
