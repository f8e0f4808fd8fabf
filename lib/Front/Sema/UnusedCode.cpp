//===- UnusedCode.cpp - The check of code that the model never uses -------===//
//
// A file-level function is type-checked only when it is called, and an action of an automaton only when the values of
// indices and guards lead to it. The remaining code is checked here, once. An error in that code is only a remark.
//
//===----------------------------------------------------------------------===//

#include "ComponentPorts.h"
#include "StatementChecker.h"

#include "tenon/Front/Syntax/ForeignWords.h"

#include "tenon/Front/Sema/Effects.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

/// Type-checks code that the model never uses. The code is checked as a part of a component if `checksAsComponent` is
/// set, and otherwise as a condition.
class UnusedCodeChecker final : public UnitChecker {
public:
  UnusedCodeChecker(Analyzer &copy, const Analyzer &original, const ast::Definition &definition, bool hasPorts)
      : UnitChecker(copy, copy.diagnostics), originalAnalyzer(original), definition(definition),
        checksAsComponent(hasPorts) {}

  void run() {
    if (const auto *global = dyn_cast<ast::FunctionDefinition>(&definition)) {
      checkCalledFunction(*global->function, {}, exprChecker.checkContext);
      return;
    }
    const auto *component = dyn_cast<ast::ComponentDefinition>(&definition);
    bindParameters(component ? component->parameters : cast<ast::ProcessDefinition>(definition).parameters);
    ast::forEachChild(&definition, [&](ast::Node node) {
      if (const auto *function = node.as<ast::FunctionStatement>(); function && !function->isOperation)
        functions[function->name.name] = function;
      else if (const auto *local = node.as<ast::LocalProcess>())
        localProcessNames.insert(local->name.name);
    });
    ast::forEachChild(&definition, [&](ast::Node node) {
      if (const auto *declare = node.as<ast::DeclareStatement>())
        declareOwnVariable(declare->declaration);
      else if (const auto *parameter = node.as<ast::Parameter>(); parameter && parameter->variable)
        declareOwnVariable({{}, parameter->variable->type, ast::Declarator{parameter->name, {}}});
      else if (node.is<ast::LocalProcess>())
        visit(node);
    });
  }

  const DataSymbol *ownVariable(StringRef name) const override {
    return variables.contains(name) ? &variables.at(name) : nullptr;
  }
  const ast::FunctionStatement *ownFunction(StringRef name) const override { return functions.lookup(name); }
  ComponentPorts *ports() override { return checksAsComponent ? &ownPorts : nullptr; }

  ir::ExprRef useSharedVariable(const ast::Identifier &name, const CheckContext &) override {
    const ir::VariableRef &variable = analyzer.sharedDeclarations->at(name.name).variable;
    return variable ? variableExpr(variable, name.range) : nullptr;
  }

  /// Unused code belongs to no system, so a path such as `Client.x` cannot be resolved. Reports only the paths that are
  /// wrong in every system.
  ir::ExprRef checkPathIntoComponent(const ast::PathExpr &path, ExprChecker &checker) override {
    if (analyzer.hasUnsharedBuffer(path.root.name))
      return nullptr;
    if (isa<ast::ComponentDefinition>(definition) || all_of(path.steps, std::mem_fn(&ast::PathStep::index)))
      reportUnknown(path.root, "variable", checker, {});
    return nullptr;
  }

  void refuseStoreIntoComponent(SMRange where, StringRef owner) override {
    reportUnknown({owner, where}, "variable", exprChecker, {});
  }

  void reportUnknown(const ast::Identifier &name, StringRef what, const ExprChecker &,
                     std::optional<DataType>) override {
    reportMissing(name, what, WordUse::Value);
  }

  void reportUnknownFunction(const ast::LabelElement &callee, const ExprChecker &) override {
    reportMissing({callee.parts.back().name, callee.parts.back().range}, "function or operation", WordUse::Call);
  }

private:
  void reportMissing(const ast::Identifier &name, StringRef what, WordUse use) {
    Diagnostic &error = diagnostics.error(name.range, "no " + what + " named '" + name.name + "'");
    if (StringRef advice = adviceForForeignWord(use, name.name); !advice.empty())
      error.note(advice);
  }

  void bindParameters(ArrayRef<ast::Parameter> parameters) {
    for (const ParameterModel &parameter : analyzer.resolveParameters(parameters))
      analyzer.environment.push_back(parameter.defaultValue);
  }

  /// A file-level function sees the parameters of all components, since any of them might call it.
  void declareParameters(const ast::FunctionStatement &function) override {
    if (!analyzer.sourceOrderOfFunction.contains(&function))
      return bindParameters(cast<ast::ComponentDefinition>(definition).parameters);
    for (const auto &caller : originalAnalyzer.componentDefinitions)
      for (const ast::Parameter &parameter : caller.second->parameters)
        if (Slot slot;
            !analyzer.constants.contains(parameter.name.name) && !analyzer.scope.find(parameter.name.name, slot))
          bindParameters(parameter);
  }

  void declareOwnVariable(const ast::Declaration &declaration) {
    for (const ast::Declarator &item : declaration.items) {
      std::optional<DataType> type = StatementChecker(exprChecker).declaredType(declaration, item);
      variables[item.name.name] = {
          item.name, type ? ir::newVariable(item.name.name, *type, ir::Storage::Own, item.name.range) : nullptr};
    }
  }

  /// Binds the variables of a label to their first values, and returns the resulting label. An empty range is no error
  /// here, since it may be the reason why the code is unused.
  std::optional<LabelId> bindFirstLabel(const ast::LabelElement &label) {
    const LabelPattern *pattern = analyzer.resolve(label);
    analyzer.environment.resize(analyzer.scope.slotCount());
    std::optional<LabelId> first;
    exprChecker.checkTentatively([&] {
      analyzer.evaluator.expand(*pattern, analyzer.environment, [&](LabelId one) {
        first = one;
        return false;
      });
    });
    return first;
  }

  void checkValue(const ast::Expr &e) {
    if (anySubexpression(e, [&](const ast::Expr &part) { return exprChecker.isDataExpression(part); }))
      exprChecker.check(e);
    else
      analyzer.resolve(e);
  }

  void checkAction(const ast::Action &action) {
    StatementChecker statements(exprChecker, /*isInAutomaton=*/true);
    if (action.statement)
      statements.checkInNewScope(*action.statement);
    if (!action.label)
      return;
    ArrayRef<ast::LabelPart> parts = action.label->parts;
    ast::SimpleStatement step = asSimpleStatement(action);
    bool hasData = action.kind == ast::Action::Kind::Assign || exprChecker.isSharedChannel(parts.front().name) ||
                   any_of(parts, [&](const ast::LabelPart &part) { return exprChecker.isDataIndex(part); });
    if (parts.size() == 1 && exprChecker.isDataIndex(parts.front()))
      exprChecker.checkAsCondition(*parts.front().index.low, "a constraint");
    else if (checksAsComponent && hasData &&
             none_of(parts, [](const ast::LabelPart &part) { return part.index.variable.has_value(); }))
      statements.checkSimpleStatement(step, step.range);
    else if (std::optional<LabelId> label = bindFirstLabel(*action.label); label && (action.place || action.value))
      statements.checkSendOrReceive(step,
                                    std::make_shared<const ir::Name>(ir::Name{{{{*label}}}, action.label->range}));
  }

  /// Checks the children of a node. Actions that the model does use are checked again without diagnostics, only to
  /// declare their index variables.
  void visit(ast::Node node) {
    Scope::ScopeGuard region(analyzer.scope);
    if (const auto *reference = node.as<ast::ReferenceBody>(); reference &&
                                                               !isReservedProcessName(reference->target.name) &&
                                                               !localProcessNames.contains(reference->target.name))
      reportUnknown(reference->target, "local process", exprChecker, {});
    forEachChild(node, [&](ast::Node child) {
      if (const auto *action = child.as<ast::Action>(); action && originalAnalyzer.checkedSyntaxNodes.contains(action))
        exprChecker.checkTentatively([&] { checkAction(*action); });
      else if (action)
        checkAction(*action);
      else if (const auto *index = child.as<ast::IndexSpec>())
        bindFirstLabel({index->range, ast::LabelPart{ast::LabelPart::Kind::Index, index->range, {}, nullptr, *index}});
      else if (const auto *e = child.as<ast::Expr>())
        checkValue(*e);
      else
        visit(child);
    });
  }

  const Analyzer &originalAnalyzer;
  const ast::Definition &definition;
  bool checksAsComponent;
  ComponentModel scratchComponent;
  ComponentPorts ownPorts{analyzer, scratchComponent};
  ExprChecker exprChecker{*this,
                          {.defersFailuresToRunTime = true, .isResultDiscarded = true, .isCheckedWithoutCaller = true}};
  StringMap<DataSymbol> variables;
  StringMap<const ast::FunctionStatement *> functions;
  StringSet<> localProcessNames;
};

} // namespace

/// Whether a definition may contain unused code. The library is assumed to be correct, so it counts only if Meanings
/// need its types.
static bool hasUnusedCode(const ast::Definition &definition, const Analyzer &analyzer) {
  if (!analyzer.options.meanings && analyzer.isInLibrary(definition.range))
    return false;
  if (const auto *global = dyn_cast<ast::FunctionDefinition>(&definition))
    return !global->function->isOperation && !analyzer.checkedSyntaxNodes.contains(global->function);
  bool isFound = false;
  if (isa<ast::ComponentDefinition>(definition) ||
      analyzer.observerDefinitions.lookup(definition.name.name) == &definition)
    ast::walk(&definition, [&](ast::Node node) {
      const auto *action = node.as<ast::Action>();
      isFound |= node.is<ast::IfBody>() || (action && !analyzer.checkedSyntaxNodes.contains(action));
      return node.is<ast::Definition, ast::LocalProcess, ast::ProcessBody, ast::Alternative>();
    });
  return isFound;
}

static void remarkOnUsesOfCallerParameters(const ast::Definition &function, Analyzer &analyzer) {
  ast::walk(&function, [&](ast::Node node) {
    const auto *name = node.as<ast::NameExpr>();
    auto hasIt = [&](const auto &component) {
      return any_of(component.second->parameters,
                    [&](const ast::Parameter &one) { return one.name.name == name->name; });
    };
    if (name && llvm::isUpper(name->name.front()) && !analyzer.constants.contains(name->name) &&
        !analyzer.ranges.contains(name->name) && !analyzer.sets.contains(name->name) &&
        !analyzer.records.contains(name->name) && any_of(analyzer.componentDefinitions, hasIt))
      analyzer.diagnostics
          .remark(Warning::CallersName, name->range,
                  "'" + name->name + "' is no constant, so '" + function.name.name +
                      "' takes it from the parameters of the component that calls it")
          .note("pass it as an argument, or define the function within the component");
    return true;
  });
}

/// Returns the errors in unused code. Works on a copy of the analyzer, so that this code adds no labels or operations
/// to the model.
static std::vector<Diagnostic> findErrorsInUnusedCode(ArrayRef<const ast::Definition *> definitions,
                                                      const Analyzer &original) {
  SemaOptions options = original.options;
  options.labels = std::make_shared<LabelTable>();
  for (LabelId label = 1; label < original.model->labels->size(); ++label)
    options.labels->intern(original.model->labels->parts(label));
  DiagnosticEngine found(original.diagnostics.sourceManager());
  Analyzer copy(options, found, original.declarations);
  copy.model->channels = original.model->channels;
  copy.model->unprefixed = original.model->unprefixed;
  copy.channelIndexOfLabel = original.channelIndexOfLabel;
  copy.operationSignatures = original.operationSignatures;
  copy.componentDefinitions = original.componentDefinitions;
  copy.sourceOrderOfDefinition = original.sourceOrderOfDefinition;
  copy.condWaiterSlots = original.condWaiterSlots;
  copy.librarySourceBufferIds = original.librarySourceBufferIds;
  auto check = [&](const ast::Definition &definition, bool hasPorts) {
    copy.scope = Scope();
    copy.environment.clear();
    copy.currentSourceOrder =
        isa<ast::FunctionDefinition>(definition) ? SIZE_MAX : original.sourceOrderOfDefinition.lookup(&definition);
    UnusedCodeChecker(copy, original, definition, hasPorts).run();
    append_range(copy.errorsInUnusedCode, found.takeSince(0));
    return std::exchange(copy.errorsInUnusedCode, {});
  };
  std::vector<Diagnostic> mistakes;
  for (const ast::Definition *definition : definitions)
    if (!isa<ast::FunctionDefinition>(definition) || !check(*definition, /*hasPorts=*/false).empty())
      append_range(mistakes, check(*definition, /*hasPorts=*/!isa<ast::ProcessDefinition>(definition)));
  return mistakes;
}

void Analyzer::checkUnusedCode(ArrayRef<const ast::Definition *> definitions) {
  if (diagnostics.hasErrors() && !options.meanings)
    return;
  std::vector<const ast::Definition *> unused;
  for (const ast::Definition *definition : definitions) {
    if (hasUnusedCode(*definition, *this))
      unused.push_back(definition);
    if (isa<ast::FunctionDefinition>(definition))
      remarkOnUsesOfCallerParameters(*definition, *this);
  }
  if (!unused.empty())
    append_range(errorsInUnusedCode, findErrorsInUnusedCode(unused, *this));
  for (const Diagnostic &mistake : errorsInUnusedCode)
    if (mistake.severity == Severity::Error && !isInLibrary(mistake.range))
      diagnostics.remark(Warning::UnknownName, mistake.range, mistake.message)
          .note("this is no error only because the code is never used, at least with the present constants");
}

} // namespace tenon
