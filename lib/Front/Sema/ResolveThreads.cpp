//===- ResolveThreads.cpp - The instances that `spawn` needs --------------===//

#include "ComponentChecker.h"
#include "ExprChecker.h"

#include "tenon/Front/Syntax/Walk.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Passes/Builtins.h"

using namespace llvm;

namespace tenon {

void Analyzer::collectSpawnedComponents(ArrayRef<const ast::Definition *> definitions) {
  for (const ast::Definition *definition : definitions)
    if (isa<ast::ComponentDefinition, ast::FunctionDefinition>(definition))
      ast::walk(definition, [&](ast::Node node) {
        const auto *callee = node.as<ast::LabelElement>();
        if (callee && callee->form == ast::CallForm::Spawn && callee->parts.front().name != definition->name.name)
          model->spawned.insert(callee->parts.front().name);
        return true;
      });
}

Value Analyzer::unknownArgument() const {
  return Value::ofLabel(model->labels->intern(OpenArgument), *model->labels);
}

/// Resolves the type of a component's parameter, with the constants that precede the component's definition.
std::optional<DataType> Analyzer::parameterType(const ast::ComponentDefinition &definition,
                                                const ast::Formal &parameter) {
  SaveAndRestore place(currentSourceOrder, sourceOrderOfDefinition.lookup(&definition));
  SaveAndRestore names(scope, Scope());
  std::optional<DataType> type;
  withConstantChecker([&](ExprChecker &checker) { type = resolveType(parameter.type, checker); });
  return type;
}

/// The default instance has arbitrary values for its typed parameters, and may not compile with them. For example,
/// `eat[id]` has no finite alphabet for an arbitrary `int id`, although it has one in each thread. Such errors are
/// saved, and reported only if a goal is about this instance.
void Analyzer::compileDefaultInstance(ComponentChecker &checker, ComponentModel &component) {
  size_t mark = diagnostics.all().size();
  if (checker.compile() || !component.checked || !is_contained(component.arguments, unknownArgument()))
    return;
  const ast::ComponentDefinition &definition = *componentDefinitions.at(component.declaredName);
  std::vector<Value> least = component.arguments;
  for (auto [parameter, value] : zip(definition.parameters, least))
    if (std::optional<DataType> type =
            parameter.variable ? parameterType(definition, *parameter.variable) : std::nullopt;
        type && type->isScalar())
      value = toFspValue(*ir::literalNearestZero(*type));
  std::vector<Diagnostic> problems = diagnostics.takeSince(mark);
  if (problems.empty()) // There is no new error to save, because the passes have not run.
    return;
  component = {};
  component.name = component.declaredName = definition.name.name;
  component.range = definition.name.range;
  component.definitionRange = definition.range;
  component.needsArguments = std::move(problems);
  typeCheckComponent(definition, least, component)->compile();
}

bool Analyzer::checkNeedsNoArguments(const ast::Identifier &name) {
  const ComponentModel *component = model->findComponent(name.name);
  for (Diagnostic problem : component ? component->needsArguments : std::vector<Diagnostic>())
    diagnostics.add(
        problem.note(name.range, "by itself, '" + name.name + "' is checked for all values of its parameters"));
  return !component || component->needsArguments.empty();
}

/// Gives parent-independent names to the variables through which a thread is started and joined. Threads with equal
/// arguments can then share one compiled instance.
static ir::ThreadLinks withParentIndependentNames(ir::ThreadLinks links) {
  auto rename = [](ir::VariableRef &link, const Twine &name) {
    if (!link)
      return;
    auto copy = std::make_shared<ir::Variable>(*link);
    copy->name = name.str();
    link = copy;
  };
  rename(links.runningFlag, "_isRunning");
  rename(links.endedCounter, "_endedSiblings");
  for (auto [position, link] : enumerate(links.arguments))
    rename(link, "_argument" + Twine(position));
  return links;
}

const ComponentModel *Analyzer::findOrCompileThread(const ir::Thread &thread) {
  const ast::ComponentDefinition &definition = *componentDefinitions.at(thread.component);
  if (!model->findComponent(thread.component)->checked)
    return nullptr;
  std::vector<Value> arguments;
  arguments.reserve(thread.constantArguments.size());
  for (const ir::ExprRef &value : thread.constantArguments)
    arguments.push_back(value ? toFspValue(*value) : unknownArgument());
  ComponentModel component;
  component.name = instanceName(thread.component, arguments, *model->labels);
  std::string key = component.name + (thread.links.isJoined ? " joined " : " ") +
                    (thread.links.endedCounter ? thread.links.endedCounter->type.name() : "");
  if (const ComponentModel *known = threadInstances.lookup(key))
    return known;
  SaveAndRestore deeper(spawnDepth, spawnDepth + 1);
  if (spawnDepth > ir::MaxThreads || !threadInstances.try_emplace(key).second) {
    diagnostics
        .error(thread.spawnSite,
               "each '" + thread.component + "' can start another by this `spawn`, and nothing bounds their number")
        .note("start them all from one loop, or count down a parameter, as in `if (n > 0) spawn " + thread.component +
              "(n-1);`");
    return nullptr;
  }
  component.declaredName = thread.component;
  component.range = definition.name.range;
  component.definitionRange = definition.range;
  component.links = std::make_shared<const ir::ThreadLinks>(withParentIndependentNames(thread.links));
  if (typeCheckComponent(definition, arguments, component)->compile())
    return threadInstances[key] = &model->components.emplace_back(std::move(component));
  threadInstances.erase(key);
  return nullptr;
}

/// Emits a remark for a `joinAll()` after the `spawn` of a component that provides operations. Such a component accepts
/// calls for ever, so the join never returns.
static void remarkOnJoinedProviders(const ComponentModel &parent, DiagnosticEngine &diagnostics) {
  StringSet<> providers;
  for (const ComponentModel *thread : parent.threads)
    if (!thread->operations.empty() && (!thread->crash || thread->restart))
      providers.insert(thread->declaredName);
  const ir::Stmt *start = nullptr;
  auto note = [&](const ir::Stmt &s) {
    if (s.kind == ir::Stmt::Kind::Spawn && providers.contains(s.text))
      start = &s;
    else if (s.kind == ir::Stmt::Kind::Join && s.operands.empty() && start)
      diagnostics
          .remark(Warning::StuckThread, s.range,
                  "this `joinAll()` waits for ever, because '" + start->text + "' provides operations and never ends")
          .note(start->range, "it is started here; join the other threads by their handles, as in `thread t = spawn "
                              "Worker; t.join();`");
  };
  if (!providers.empty())
    walk(*parent.checked, {.statement = note, .entersCalls = true});
}

bool Analyzer::instantiateThreads(ComponentModel &parent) {
  for (const ir::Thread &thread : parent.code->threads) {
    const ComponentModel *instance = findOrCompileThread(thread);
    if (!instance)
      return false;
    parent.threads.push_back(instance);
    parent.descendants += 1 + instance->descendants;
    if (parent.descendants > ir::MaxThreads) {
      diagnostics.error(thread.spawnSite, "'" + parent.name + "' and its threads can start more than " +
                                              Twine(ir::MaxThreads) + " threads");
      return false;
    }
  }
  remarkOnJoinedProviders(parent, diagnostics);
  return true;
}

} // namespace tenon
