//===- ResolveProcesses.cpp - Processes and composites --------------------===//

#include "Analyzer.h"

using namespace llvm;

namespace tenon {

static ModifierSet modifiersOf(const ast::Modifiers &modifiers) {
  return {modifiers.deterministic, modifiers.minimal, modifiers.compose, modifiers.property};
}

//===----------------------------------------------------------------------===//
// Primitive processes
//===----------------------------------------------------------------------===//

void Analyzer::declareLocalProcesses(const ast::ProcessDefinition &definition, ProcessModel &process) {
  localProcessGroupByName.clear();
  for (const ast::LocalProcess &local : definition.locals) {
    if (isReservedProcessName(local.name.name))
      diagnostics.error(local.name.range, "'" + local.name.name + "' is predefined and cannot be defined again");
    auto [group, isNew] =
        localProcessGroupByName.try_emplace(local.name.name, static_cast<uint32_t>(process.groups.size()));
    if (isNew)
      process.groups.emplace_back();
    process.groups[group->second].push_back(static_cast<uint32_t>(process.locals.size()));
    process.locals.push_back({nameOf(local.name), group->second, local.accepting, {}, nullptr, local.idle});
    model->hasIdle |= local.idle;
  }
}

void Analyzer::defineProcess(const ast::ProcessDefinition &definition) {
  ProcessModel process;
  process.name = nameOf(definition.name);
  process.modifiers = modifiersOf(definition.modifiers);
  process.parameters = resolveParameters(definition.parameters);
  declareLocalProcesses(definition, process);
  for (size_t i = 0; i < definition.locals.size(); ++i) {
    Scope::ScopeGuard region(scope);
    process.locals[i].indices = resolveIndices(definition.locals[i].indices);
    process.locals[i].body = resolve(*definition.locals[i].body, process);
  }
  Scope::ScopeGuard region(scope);
  if (definition.extension)
    process.extension = resolve(*definition.extension);
  process.relabels = resolve(definition.relabels);
  process.hiding = resolve(definition.hiding);
  process.slotCount = scope.slotCount();
  model->definitions.push_back({DefinitionKind::Process, static_cast<uint32_t>(model->processes.size())});
  model->processes.push_back(std::move(process));
}

const BodyModel *Analyzer::resolve(const ast::ProcessBody &body, const ProcessModel &process) {
  if (const auto *reference = dyn_cast<ast::ReferenceBody>(&body))
    return resolveReference(*reference, process);
  auto *resolved = model->create<BodyModel>();
  resolved->range = body.range;
  if (const auto *conditional = dyn_cast<ast::IfBody>(&body)) {
    resolved->kind = BodyModel::Kind::If;
    std::vector<BodyModel::Branch> branches;
    for (const ast::IfBody::Branch &branch : conditional->branches)
      branches.push_back({resolve(*branch.condition), resolve(*branch.body, process)});
    resolved->branches = model->copy(ArrayRef<BodyModel::Branch>(branches));
    if (conditional->otherwise)
      resolved->otherwise = resolve(*conditional->otherwise, process);
    return resolved;
  }
  resolved->kind = BodyModel::Kind::Choice;
  std::vector<const AlternativeModel *> alternatives;
  for (const ast::Alternative *alternative : cast<ast::ChoiceBody>(body).alternatives)
    alternatives.push_back(resolve(*alternative, process));
  resolved->alternatives = model->copy(ArrayRef<const AlternativeModel *>(alternatives));
  return resolved;
}

const AlternativeModel *Analyzer::resolve(const ast::Alternative &alternative, const ProcessModel &process) {
  Scope::ScopeGuard region(scope);
  auto *resolved = model->create<AlternativeModel>();
  if (alternative.guard)
    resolved->guard = resolve(*alternative.guard);
  std::vector<const LabelPattern *> actions;
  for (const ast::Action *action : alternative.actions)
    actions.push_back(resolve(*action->label));
  resolved->actions = model->copy(ArrayRef<const LabelPattern *>(actions));
  resolved->body = resolve(*alternative.body, process);
  return resolved;
}

const BodyModel *Analyzer::resolveReference(const ast::ReferenceBody &body, const ProcessModel &process) {
  auto *reference = model->create<BodyModel>();
  reference->range = body.range;
  std::vector<CallModel> calls;
  for (const ast::SequentialCall &call : body.calls) {
    CallModel resolved{nameOf(call.name), {}};
    size_t parameterCount = 0;
    SMRange declaration;
    if (auto callee = processes.find(call.name.name); callee != processes.end()) {
      parameterCount = callee->second->parameters.size();
      declaration = callee->second->name.range;
    } else if (auto import = imports.find(call.name.name); import != imports.end()) {
      declaration = import->second->name.range;
    } else if (auto composite = composites.find(call.name.name); composite != composites.end()) {
      resolved.name.text = compositeName(*composite->second).text;
      parameterCount = composite->second->parameters.size();
      declaration = composite->second->name.range;
    } else {
      Diagnostic &error = diagnostics.wrongName(call.name.range, "no process named '" + call.name.name + "'",
                                                nearestName(diagnostics, call.name.name, processes.keys()));
      if (auto local = localProcessGroupByName.find(call.name.name); local != localProcessGroupByName.end())
        error.note(process.locals[process.groups[local->second].front()].name.range,
                   "this local process cannot be followed by ';': only a global process that ends in END can");
      continue;
    }
    resolved.arguments = resolveArguments(call.name, call.arguments, parameterCount, declaration);
    calls.push_back(resolved);
  }
  reference->calls = model->copy(ArrayRef<CallModel>(calls));
  resolveReferenceTarget(body, process, *reference);
  std::vector<const Expression *> indices;
  for (const ast::Expr *index : body.indices)
    indices.push_back(resolve(*index));
  reference->indices = model->copy(ArrayRef<const Expression *>(indices));
  return reference;
}

/// The usual cause is a `.` in place of a `,`. It is reported once, however often the two parts refer to each other.
void Analyzer::reportNonLocalProcessTarget(const ast::Identifier &target, const ProcessModel &process) {
  StringRef name = target.name, own = process.name.text;
  if (name != own && processesSuggestedToMerge.isEquivalent(name, own))
    return;
  Diagnostic &error =
      diagnostics.error(target.range, "'" + name + "' is a process of its own, not a local process of '" + own + "'");
  auto start = [](const ast::ProcessDefinition *definition) { return definition->range.Start.getPointer(); };
  const ast::ProcessDefinition *earlier = processes.lookup(own), *later = processes.lookup(name);
  const SourceMgr &sources = diagnostics.sourceManager();
  if (earlier && later &&
      sources.FindBufferContainingLoc(earlier->range.Start) == sources.FindBufferContainingLoc(later->range.Start)) {
    if (start(later) < start(earlier))
      std::swap(earlier, later);
    bool areApart = any_of(processes, [&](const auto &other) {
      return start(earlier) < start(other.second) && start(other.second) < start(later);
    });
    if (later->parameters.empty() && !later->modifiers.property) {
      StringRef owner = earlier->name.name, local = later->name.name;
      error.note({SMLoc::getFromPointer(earlier->range.End.getPointer() - 1), earlier->range.End},
                 "if " + local + " belongs to " + owner + ", end " + owner +
                     (areApart ? " and the processes between them" : "") + " with `,` instead of `.`, which makes " +
                     local + " a local process");
      processesSuggestedToMerge.unionSets(name, own);
    }
  }
  error.note("to continue as '" + name + "' run it in sequence, '" + name +
             ";END' (it must end in END), or compose the two: ||SYSTEM = (" + own + " || " + name + ")");
}

void Analyzer::resolveReferenceTarget(const ast::ReferenceBody &body, const ProcessModel &process,
                                      BodyModel &reference) {
  StringRef name = body.target.name;
  if (isReservedProcessName(name) && body.indices.empty()) {
    reference.target = name == "STOP"  ? BodyModel::Target::Stop
                       : name == "END" ? BodyModel::Target::End
                                       : BodyModel::Target::Error;
    return;
  }
  if (auto local = localProcessGroupByName.find(name); local != localProcessGroupByName.end()) {
    reference.target = BodyModel::Target::Local;
    reference.group = local->second;
    return;
  }
  reference.target = BodyModel::Target::Error;
  bool isGlobal = processes.contains(name) || composites.contains(name) || imports.contains(name);
  if (options.language.ltsa) {
    diagnostics.warning(Warning::UndefinedProcess, body.target.range,
                        "'" + name + "' is not a local process of '" + process.name.text + "': it is taken as ERROR");
    return;
  }
  if (isGlobal)
    return reportNonLocalProcessTarget(body.target, process);
  auto locals = map_range(process.locals, [](const LocalModel &local) { return local.name.text; });
  diagnostics.wrongName(body.target.range, "no local process named '" + name + "' in '" + process.name.text + "'",
                        nearestName(diagnostics, name, ReservedProcessNames, locals));
}

ArrayRef<const Expression *> Analyzer::resolveArguments(const ast::Identifier &name,
                                                        ArrayRef<const ast::Expr *> arguments, size_t parameterCount,
                                                        SMRange declaration) {
  std::vector<const Expression *> resolved;
  for (const ast::Expr *argument : arguments)
    resolved.push_back(resolve(*argument));
  if (!resolved.empty() && resolved.size() != parameterCount)
    diagnostics
        .error(name.range, "'" + name.name + "' takes " + Twine(parameterCount) +
                               (parameterCount == 1 ? " parameter" : " parameters") + " and is given " +
                               Twine(resolved.size()) + (parameterCount == 0 ? "" : " (give all or none)"))
        .note(declaration, "'" + name.name + "' is defined here");
  return model->copy(ArrayRef<const Expression *>(resolved));
}

//===----------------------------------------------------------------------===//
// Composites
//===----------------------------------------------------------------------===//

/// A controller keeps its name, because that is how `synthesize` is asked for it and how it is printed.
Name Analyzer::compositeName(const ast::CompositeDefinition &definition) {
  StringRef name = definition.name.name;
  bool isHidden = processes.contains(name) || imports.contains(name) || componentDefinitions.contains(name);
  if (!isHidden || definition.spec)
    return nameOf(definition.name);
  std::string own = "||" + name.str();
  return {{model->copy(ArrayRef(own.data(), own.size())).data(), own.size()}, definition.name.range};
}

void Analyzer::defineComposite(const ast::CompositeDefinition &definition) {
  CompositeModel composite;
  composite.name = compositeName(definition);
  composite.modifiers = modifiersOf(definition.modifiers);
  composite.parameters = resolveParameters(definition.parameters);
  composite.body = resolve(*definition.body);
  Scope::ScopeGuard region(scope);
  if (definition.priority) {
    composite.prioritySet = resolve(*definition.priority->set);
    composite.priorityListsLow = definition.priority->low;
  }
  composite.hiding = resolve(definition.hiding);
  resolveControllerSpecUse(definition, composite);
  composite.slotCount = scope.slotCount();
  model->definitions.push_back({DefinitionKind::Composite, static_cast<uint32_t>(model->composites.size())});
  model->composites.push_back(std::move(composite));
}

/// Prefix variables are visible in the operand, not in the relabelling that follows.
void Analyzer::resolveDecoration(const ast::Decoration &decoration, CompositeBodyModel &body) {
  if (decoration.share)
    body.share = resolve(*decoration.share);
  if (decoration.prefix)
    body.prefix = resolve(*decoration.prefix);
}

const CompositeBodyModel *Analyzer::resolve(const ast::CompositeBody &body) {
  auto *resolved = model->create<CompositeBodyModel>();
  resolved->range = body.range;
  if (const auto *conditional = dyn_cast<ast::CompositeIf>(&body)) {
    resolved->kind = CompositeBodyModel::Kind::If;
    std::vector<CompositeBodyModel::Branch> branches;
    for (const ast::CompositeIf::Branch &branch : conditional->branches)
      branches.push_back({resolve(*branch.condition), resolve(*branch.body)});
    resolved->branches = model->copy(ArrayRef<CompositeBodyModel::Branch>(branches));
    if (conditional->otherwise)
      resolved->otherwise = resolve(*conditional->otherwise);
  } else if (const auto *forall = dyn_cast<ast::CompositeForall>(&body)) {
    Scope::ScopeGuard region(scope);
    resolved->kind = CompositeBodyModel::Kind::Forall;
    resolved->indices = resolveIndices(forall->indices);
    resolved->body = resolve(*forall->body);
  } else if (const auto *parallel = dyn_cast<ast::CompositeParallel>(&body)) {
    resolved->kind = CompositeBodyModel::Kind::Parallel;
    {
      Scope::ScopeGuard region(scope);
      resolveDecoration(parallel->decoration, *resolved);
      std::vector<const CompositeBodyModel *> operands;
      for (const ast::CompositeBody *operand : parallel->operands)
        operands.push_back(resolve(*operand));
      resolved->operands = model->copy(ArrayRef<const CompositeBodyModel *>(operands));
    }
    resolved->relabels = resolve(parallel->decoration.relabels);
  } else {
    const auto &instance = *cast<ast::CompositeInstance>(&body);
    resolved->kind = CompositeBodyModel::Kind::Instance;
    {
      Scope::ScopeGuard region(scope);
      resolveDecoration(instance.decoration, *resolved);
      resolveInstance(instance, *resolved);
    }
    resolved->relabels = resolve(instance.decoration.relabels);
  }
  return resolved;
}

/// The order of the look-up is LTSA's: process or import, constraint, composite.
bool Analyzer::resolveInstance(const ast::CompositeInstance &instance, CompositeBodyModel &body) {
  StringRef name = instance.name.name;
  body.name = nameOf(instance.name);
  auto bind = [&](DefinitionKind kind, size_t parameterCount, SMRange declaration) {
    body.target = kind;
    body.arguments = resolveArguments(instance.name, instance.arguments, parameterCount, declaration);
    return true;
  };
  if (auto process = processes.find(name); process != processes.end())
    return bind(DefinitionKind::Process, process->second->parameters.size(), process->second->name.range);
  if (auto component = componentDefinitions.find(name); component != componentDefinitions.end()) {
    ArrayRef<ast::Parameter> parameters = component->second->parameters;
    SaveAndRestore typed(acceptsTypedLiterals, any_of(parameters, std::mem_fn(&ast::Parameter::variable)));
    if (acceptsTypedLiterals && instance.arguments.empty())
      diagnostics.error(instance.name.range, "'" + name + "' needs its arguments, in parentheses")
          .note(component->second->name.range, "a parameter with a type has no default");
    unsigned errors = diagnostics.errorCount();
    bind(DefinitionKind::Component, parameters.size(), component->second->name.range);
    for (auto [written, argument] : zip(instance.arguments, body.arguments))
      if (diagnostics.errorCount() == errors)
        refusesIfFspValueDiffers(*written, *argument, 0);
    return true;
  }
  if (auto observer = observerDefinitions.find(name); observer != observerDefinitions.end()) {
    diagnostics.error(instance.name.range, "'" + name + "' observes a system and cannot be composed with it")
        .note(observer->second->name.range, "it is defined here; a goal applies it: check … satisfies " + name + ";");
    return false;
  }
  if (auto import = imports.find(name); import != imports.end())
    return bind(DefinitionKind::Import, 0, import->second->name.range);
  if (auto formula = formulas.find(name); formula != formulas.end() && formula->second->constraint)
    return bind(DefinitionKind::Constraint, formula->second->parameters.size(), formula->second->name.range);
  if (auto composite = composites.find(name); composite != composites.end())
    return bind(DefinitionKind::Composite, composite->second->parameters.size(), composite->second->name.range);
  if (isReservedProcessName(name)) {
    diagnostics.error(instance.name.range, "'" + name + "' is a state, not a process that can be composed")
        .note("define a process for it: P = " + name + ".");
    return false;
  }
  if (auto formula = formulas.find(name); formula != formulas.end()) {
    diagnostics.error(instance.name.range, "'" + name + "' is an assertion; only a constraint can be composed")
        .note(formula->second->name.range, "it is defined here; 'constraint' in place of 'assert' makes it a process");
    return false;
  }
  reportUndefinedProcess(instance.name);
  return false;
}

} // namespace tenon
