//===- SharedVariables.cpp - Shared variables and their providers ---------===//

#include "SharedVariables.h"

#include "Analyzer.h"
#include "ExprChecker.h"
#include "LibraryCalls.h"
#include "ParametricAnalysis.h"

#include "tenon/IR/Passes/Builtins.h"
#include "tenon/IR/Types/Primitives.h"

#include "llvm/ADT/IntEqClasses.h"
#include "llvm/ADT/MapVector.h"

using namespace llvm;

namespace tenon {

void Analyzer::collectSharedVariables(const ast::SharedDefinition &definition) {
  for (const ast::Declarator &item : definition.declaration.items)
    if (auto [entry, isNew] =
            sharedDeclarations->try_emplace(item.name.name, SharedDeclaration{item.name.range, {}, definition.isMutex});
        !isNew)
      diagnostics.error(item.name.range, "duplicate shared variable '" + item.name.name + "'")
          .note(entry->second.range, "it is declared here already; choose another name");
}

bool Analyzer::checkSharedNameIsUnused(const ast::Identifier &name) {
  auto clash = [&](StringRef what, SMRange other) {
    diagnostics.error(name.range, "'" + name.name + "' is the name of " + what + "; choose another name")
        .note(other, "it is declared here");
    return false;
  };
  for (const ChannelModel &channel : model->channels)
    if (model->labels->path(channel.label).front().text() == name.name)
      return clash("a channel", channel.range);
  if (const ast::FunctionStatement *function = functions.lookup(name.name);
      function && !isPrimitiveFunction(*function, *this))
    return clash("a function", function->name.range);
  if (constants.contains(name.name))
    return clash("a constant", constants.at(name.name).range);
  if (name.name != "true" && name.name != "false")
    return true;
  diagnostics.error(name.range, "'" + name.name + "' is a value, not a name");
  return false;
}

/// Returns a value of this type in which every innermost array element is `element`.
static ir::ExprRef arrayFilledWith(const ir::ExprRef &element, DataType type) {
  return type.isArray() ? ir::make({ir::Op::Fill, type, {arrayFilledWith(element, type.element())}}) : element;
}

void Analyzer::defineSharedVariables(const ast::SharedDefinition &definition) {
  withConstantChecker([&](ExprChecker &checker) {
    for (const ast::Declarator &item : definition.declaration.items) {
      const ast::TypeName &written = definition.declaration.type;
      bool isCond = isBuiltinType(written, ast::CondWord);
      std::optional<DataType> type =
          resolveArrayType(isCond ? resolveArrayType(ir::condType(condWaiterSlots), written.sizes, checker)
                                  : resolveType(written, checker),
                           item.sizes, checker);
      SharedDeclaration &declared = (*sharedDeclarations)[item.name.name];
      if (declared.range.Start != item.name.range.Start || !checkSharedNameIsUnused(item.name) || !type)
        continue;
      std::shared_ptr<ir::Variable> variable =
          ir::newVariable(item.name.name, *type, ir::Storage::Shared, item.name.range);
      declared.variable = variable;
      if (definition.isMutex || isCond) {
        declared.variable = ir::newMutexOrCond(*variable, condWaiterSlots);
        if (item.initial && isCond)
          diagnostics.error(item.initial->range, "a condition variable has no initializer");
        else if (item.initial)
          diagnostics.error(item.initial->range, "a mutex has no initializer")
              .note("it is free at first; a component can take it with `lock()`");
        continue;
      }
      if (!item.initial && isLibraryPrimitive(type->innermostElement())) {
        ir::ExprRef least = ir::literalNearestZero(type->innermostElement());
        if (!parametric || !parametric->initializeSharedVariable(variable, arrayFilledWith(least, *type)))
          variable->initial = ir::literalNearestZero(*type)->constant;
        continue;
      }
      if (!item.initial && containsLibraryPrimitive(*type))
        diagnostics.error(item.name.range, "a shared variable with a type of the library in it needs an initializer")
            .note("write `= {}`");
      else if (!item.initial && type->mayHaveUnusedSlots())
        diagnostics
            .error(item.name.range,
                   "a shared variable with a list, an option, a union or a `set<T, N>` in it needs an initializer")
            .note("write `= {}`; for other values, a component can `choose` one in its first step");
      if (!item.initial)
        continue;
      size_t mark = diagnostics.all().size();
      ir::ExprRef value = checker.checkInitializer(*item.initial, *type, item.name.name);
      for (Diagnostic &problem : diagnostics.takeSince(mark)) {
        if (problem.severity != Severity::Remark)
          problem.note("a shared variable starts with a constant of its type; a component can assign it another value");
        diagnostics.add(problem);
      }
      if (value && !(parametric && parametric->initializeSharedVariable(variable, value)))
        variable->initial = checker.constantInitialValue(value, *type, item, "a component can assign it");
    }
  });
}

SystemLeaf makeSharedVariableProvider(std::vector<VariableModel> variables, const StringSet<> &taken) {
  auto provider = std::make_shared<ComponentModel>();
  provider->name = provider->declaredName = declaredNameOf(variables.front());
  provider->range = provider->definitionRange = provider->extended = variables.front().range;
  provider->isAutomaton = provider->isShared = true;
  provider->code = std::make_shared<const ir::Unit>(
      ir::Unit{.name = provider->name, .stage = ir::Stage::Layout, .states = {{.name = "Shared", .isIdle = true}}});
  provider->variables = std::move(variables);
  SystemLeaf leaf;
  leaf.definition = provider->name;
  leaf.name = taken.contains(provider->name) ? "shared " + provider->name : provider->name;
  leaf.kind = DefinitionKind::Component;
  leaf.component = provider.get();
  leaf.operationStorage = provider;
  return leaf;
}

void addSharedVariableProviders(SystemModel &system) {
  struct SharedVariableGroup {
    const SystemLeaf *firstUser = nullptr;
    std::vector<VariableModel> variables = {};
  };
  MapVector<StringRef, SharedVariableGroup> used;
  IntEqClasses together;
  StringSet<> taken;
  for (const SystemLeaf &leaf : system.leaves) {
    taken.insert(leaf.name);
    if (!leaf.component)
      continue;
    for (const VariableModel &variable : leaf.component->shared)
      if (SharedVariableGroup &known = used.insert({declaredNameOf(variable), {&leaf}}).first->second;
          known.firstUser == &leaf)
        known.variables.push_back(variable);
    together.grow(used.size());
    auto numberOf = [&](uint32_t position) {
      return static_cast<unsigned>(used.find(declaredNameOf(leaf.component->shared[position])) - used.begin());
    };
    for (auto [one, other] : leaf.component->sharedTogether)
      together.join(numberOf(one), numberOf(other));
  }
  together.compress();
  std::vector<SharedVariableGroup> groups(together.getNumClasses());
  for (auto [number, entry] : enumerate(used)) {
    SharedVariableGroup &group = groups[together[number]];
    group.firstUser = group.firstUser ? group.firstUser : entry.second.firstUser;
    llvm::move(entry.second.variables, std::back_inserter(group.variables));
  }
  std::vector<SystemLeaf> leaves;
  for (SharedVariableGroup &group : groups) {
    SystemLeaf &leaf = leaves.emplace_back(makeSharedVariableProvider(std::move(group.variables), taken));
    leaf.range = group.firstUser->range;
    leaf.topLevelOperandIndex = group.firstUser->topLevelOperandIndex;
  }
  system.hasProvidersOrBuffers |= !leaves.empty();
  append_range(system.leaves, leaves);
}

} // namespace tenon
