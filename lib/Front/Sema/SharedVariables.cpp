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

void Analyzer::collectShared(const ast::SharedDefinition &definition) {
  for (const ast::Declarator &item : definition.declaration.items)
    if (auto [entry, isNew] =
            shared->try_emplace(item.name.name, SharedDeclaration{item.name.range, {}, definition.isMutex});
        !isNew)
      diagnostics.error(item.name.range, "duplicate shared variable '" + item.name.name + "'")
          .note(entry->second.range, "it is declared here already; choose another name");
}

bool Analyzer::checkSharedName(const ast::Identifier &name) {
  auto clash = [&](StringRef what, SMRange other) {
    diagnostics.error(name.range, "'" + name.name + "' is the name of " + what + "; choose another name")
        .note(other, "it is declared here");
    return false;
  };
  for (const ChannelModel &channel : model->channels)
    if (model->labels->path(channel.label).front().text() == name.name)
      return clash("a channel", channel.range);
  if (const ast::FunctionStatement *function = functions.lookup(name.name);
      function && !isOfPrimitive(*function, *this))
    return clash("a function", function->name.range);
  if (constants.contains(name.name))
    return clash("a constant", constants.at(name.name).range);
  if (name.name != "true" && name.name != "false")
    return true;
  diagnostics.error(name.range, "'" + name.name + "' is a value, not a name");
  return false;
}

/// Returns a value of this type in which every innermost array element is `element`.
static ir::ExprRef filledWith(const ir::ExprRef &element, DataType type) {
  return type.isArray() ? ir::make({ir::Op::Fill, type, {filledWith(element, type.element())}}) : element;
}

void Analyzer::defineShared(const ast::SharedDefinition &definition) {
  withConstants([&](ExprChecker &checker) {
    for (const ast::Declarator &item : definition.declaration.items) {
      const ast::TypeName &written = definition.declaration.type;
      bool isCond = isBuiltinType(written, ast::CondWord);
      std::optional<DataType> type =
          arrayOf(isCond ? arrayOf(ir::condType(maxWaiters), written.sizes, checker) : resolveType(written, checker),
                  item.sizes, checker);
      SharedDeclaration &declared = (*shared)[item.name.name];
      if (declared.range.Start != item.name.range.Start || !checkSharedName(item.name) || !type)
        continue;
      std::shared_ptr<ir::Variable> variable =
          ir::newVariable(item.name.name, *type, ir::Storage::Shared, item.name.range);
      declared.variable = variable;
      if (definition.isMutex || isCond) {
        declared.variable = ir::newMutexOrCond(*variable, maxWaiters);
        if (item.initial && isCond)
          diagnostics.error(item.initial->range, "a condition variable has no initializer");
        else if (item.initial)
          diagnostics.error(item.initial->range, "a mutex has no initializer")
              .note("it is free at first; a component can take it with `lock()`");
        continue;
      }
      if (!item.initial && isPrimitive(type->innermost())) {
        ir::ExprRef least = ir::leastOf(type->innermost());
        if (!parametric || !parametric->initializeShared(variable, filledWith(least, *type)))
          variable->initial = ir::leastOf(*type)->constant;
        continue;
      }
      if (!item.initial && holdsPrimitive(*type))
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
      ir::ExprRef value = checker.initializer(*item.initial, *type, item.name.name);
      for (Diagnostic &problem : diagnostics.takeSince(mark)) {
        if (problem.severity != Severity::Remark)
          problem.note("a shared variable starts with a constant of its type; a component can assign it another value");
        diagnostics.add(problem);
      }
      if (value && !(parametric && parametric->initializeShared(variable, value)))
        variable->initial = checker.initialValue(value, *type, item, "a component can assign it");
    }
  });
}

SystemLeaf providerOf(std::vector<VariableModel> variables, const StringSet<> &taken) {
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
  leaf.store = provider;
  return leaf;
}

void addProviders(SystemModel &system) {
  struct Declared {
    const SystemLeaf *firstUser = nullptr;
    std::vector<VariableModel> variables = {};
  };
  MapVector<StringRef, Declared> used;
  IntEqClasses together;
  StringSet<> taken;
  for (const SystemLeaf &leaf : system.leaves) {
    taken.insert(leaf.name);
    if (!leaf.component)
      continue;
    for (const VariableModel &variable : leaf.component->shared)
      if (Declared &known = used.insert({declaredNameOf(variable), {&leaf}}).first->second; known.firstUser == &leaf)
        known.variables.push_back(variable);
    together.grow(used.size());
    auto numberOf = [&](uint32_t position) {
      return static_cast<unsigned>(used.find(declaredNameOf(leaf.component->shared[position])) - used.begin());
    };
    for (auto [one, other] : leaf.component->sharedTogether)
      together.join(numberOf(one), numberOf(other));
  }
  together.compress();
  std::vector<Declared> groups(together.getNumClasses());
  for (auto [number, entry] : enumerate(used)) {
    Declared &group = groups[together[number]];
    group.firstUser = group.firstUser ? group.firstUser : entry.second.firstUser;
    llvm::move(entry.second.variables, std::back_inserter(group.variables));
  }
  std::vector<SystemLeaf> leaves;
  for (Declared &group : groups) {
    SystemLeaf &leaf = leaves.emplace_back(providerOf(std::move(group.variables), taken));
    leaf.range = group.firstUser->range;
    leaf.operand = group.firstUser->operand;
  }
  system.hasProvidersOrBuffers |= !leaves.empty();
  append_range(system.leaves, leaves);
}

} // namespace tenon
