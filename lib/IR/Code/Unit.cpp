//===- Unit.cpp - The unit of compilation ---------------------------------===//

#include "tenon/IR/Code/Unit.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Code/Zeros.h"

#include "llvm/ADT/DenseSet.h"

using namespace llvm;

namespace tenon::ir {

std::vector<VariableModel> columnsOf(const Variable &variable, const std::string &name) {
  std::vector<VariableModel> all;
  bool startsWithZeros = variable.initial && isAllZero(variable.initial);
  // A temporary needs no initial value, since it is written before it is read. An Observed variable gets its initial
  // value from the component that owns it.
  bool hasStart = variable.storage != Storage::Temporary && variable.storage != Storage::Observed;
  for (const Column &column : variable.type.columns()) {
    VariableModel &model = all.emplace_back(VariableModel{name, column.type, column.sourceType, variable.range});
    for (const PartStep &step : column.pathSteps)
      model.name += step.member.empty() ? "" : "." + step.member;
    model.isScratch = variable.storage == Storage::Scratch;
    model.isLocal = model.isScratch || variable.storage == Storage::Local;
    model.sourcePath = {
        model.isScratch ? name : variable.name, column.pathSteps,          variable.isMutex, variable.type,
        static_cast<uint32_t>(all.size() - 1),  variable.isChooseVariable, variable.isCond};
    if (startsWithZeros)
      model.initial.emplace(column.length());
    else if (column.isInVariant && !variable.hasArbitraryInitialValue && hasStart)
      model.initial =
          column.type
              .valueNearestZero(); // Without an initializer, a list, a sorted set, an option or a union starts as `{}`.
    model.isScratch |= variable.isCond || variable.isLoopCursor || variable.isThreadLink;
    model.isThreadLink = variable.isThreadLink && variable.storage == Storage::Shared;
  }
  all.front().declaredType = variable.type;
  if (variable.initial && !startsWithZeros)
    for (auto [model, positions] : zip(all, scalarsByColumn(variable.type))) {
      std::vector<Rational> &initial = model.initial.emplace();
      for (uint32_t position : positions)
        initial.push_back((*variable.initial)[position]);
    }
  return all;
}

std::vector<VariableRef> ThreadLinks::allVariables() const {
  std::vector<VariableRef> variables{runningFlag, endedCounter};
  append_range(variables, arguments);
  llvm::erase(variables, nullptr);
  return variables;
}

std::vector<VariableRef> stateVariablesOf(const Unit &unit) {
  std::vector<VariableRef> all;
  DenseSet<const Variable *> seen;
  walk(unit, {.expression = [&](const Expr &e) {
         if (e.op == Op::Variable &&
             is_contained({Storage::Own, Storage::Local, Storage::Scratch}, e.variable->storage) &&
             seen.insert(e.variable.get()).second)
           all.push_back(e.variable);
       }});
  return all;
}

} // namespace tenon::ir
