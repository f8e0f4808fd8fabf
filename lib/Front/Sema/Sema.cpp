//===- Sema.cpp - AST to model: names and simple definitions --------------===//

#include "Analyzer.h"
#include "ContractFiles.h"
#include "Misreadings.h"
#include "ParametricAnalysis.h"

#include "tenon/Front/Sema/Reanalysis.h"
#include "tenon/Support/Characters.h"
#include "tenon/Support/NameSuggestion.h"

#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon {

uint32_t condWaiterSlotsFor(const Model &model) {
  uint32_t sleepers = MinCondWaiterSlots;
  for (const SystemModel &system : model.systems)
    sleepers = std::max<uint32_t>(sleepers, count_if(system.leaves, [](const SystemLeaf &leaf) {
                                    return leaf.component && leaf.component->sleeps;
                                  }));
  return sleepers;
}

static std::unique_ptr<Model> analyzeUntilStable(ArrayRef<const ast::SourceFile *> files, const SemaOptions &options,
                                                 DiagnosticEngine &diagnostics, const Model *earlier) {
  size_t mark = diagnostics.all().size();
  // A run can find out what it should have known from the start. That only grows, so the repetitions end.
  decltype(Analyzer::implicitlySharedChannels) implicitlySharedChannels;
  for (uint32_t sleepers = earlier ? condWaiterSlotsFor(*earlier) : MinCondWaiterSlots;; diagnostics.takeSince(mark)) {
    Analyzer analyzer(options, diagnostics);
    analyzer.implicitlySharedChannels = implicitlySharedChannels;
    analyzer.condWaiterSlots = sleepers;
    analyzer.modelBeforeEdit = earlier;
    std::unique_ptr<Model> model = analyzer.run(files);
    sleepers = std::max(sleepers, condWaiterSlotsFor(model ? *model : *analyzer.model));
    if (analyzer.implicitlySharedChannels.size() == implicitlySharedChannels.size() &&
        sleepers == analyzer.condWaiterSlots)
      return model;
    implicitlySharedChannels = analyzer.implicitlySharedChannels;
  }
}

std::unique_ptr<Model> analyze(ArrayRef<const ast::SourceFile *> files, const SemaOptions &options,
                               DiagnosticEngine &diagnostics) {
  if (options.parametricConstant)
    return ParametricAnalysis(options, diagnostics).run(files);
  return analyzeUntilStable(files, options, diagnostics, nullptr);
}

std::unique_ptr<Model> analyzeAfterEdit(ArrayRef<const ast::SourceFile *> files, const SemaOptions &options,
                                        DiagnosticEngine &diagnostics, const Model &earlier) {
  assert(!options.parametricConstant && "a model with an open constant is not edited");
  return analyzeUntilStable(files, options, diagnostics, options.labels == earlier.labels ? &earlier : nullptr);
}

static bool isValue(const ast::Definition *definition) {
  return isa<ast::ConstDefinition, ast::RangeDefinition, ast::SetDefinition, ast::MacroDefinition>(definition);
}

std::unique_ptr<Model> Analyzer::run(ArrayRef<const ast::SourceFile *> files) {
  model->writesOutDecisions = options.writesOutDecisions;
  evaluator.recordWrapsIn(overflowSourceRanges);
  std::vector<const ast::Definition *> definitions;
  for (const ast::SourceFile *file : files) {
    append_range(definitions, file->definitions);
    if (file->isLibrary)
      librarySourceBufferIds.push_back(file->bufferId);
    for (const ast::Definition *definition : file->definitions) {
      // A component of the model may have the name of a primitive, and is then no part of the library.
      if (file->isLibrary && isa<ast::StructDefinition>(definition)) {
        model->library.insert("struct " + definition->name.name.str());
        continue;
      }
      if (definition->given || file->isLibrary)
        model->given.insert(definition->name.name);
      if (file->isLibrary)
        model->library.insert(definition->name.name);
    }
  }
  dropIgnoredByIsolation(definitions);
  deferContractFiles(definitions, diagnostics.sourceManager());
  // MTSA evaluates a process when it has read the whole file.
  if (any_of(definitions, IsaPred<ast::SpecDefinition>))
    std::stable_partition(definitions.begin(), definitions.end(), isValue);
  // The shared variables tell which properties have constraints.
  for (const ast::Definition *definition : definitions)
    if (const auto *variables = dyn_cast<ast::SharedDefinition>(definition))
      collectSharedVariables(*variables);
    else if (const auto *channel = dyn_cast<ast::ChannelDefinition>(definition);
             channel && isSharedBufferedChannel(*channel))
      collectSharedChannels(*channel);
  for (const ast::Definition *definition : definitions) {
    ++currentSourceOrder;
    declareDefinitionName(*definition);
  }
  collectSpawnedComponents(definitions);
  currentSourceOrder = 0;
  for (const ast::Definition *definition : definitions) {
    ++currentSourceOrder;
    size_t mark = diagnostics.all().size();
    unsigned errors = diagnostics.errorCount();
    define(*definition);
    // LTSA and MTSA compile only what the target needs: elsewhere an error stays hidden.
    if ((options.language.ltsa || !specNames.empty()) && diagnostics.errorCount() != errors) {
      const auto *process = dyn_cast<ast::ProcessDefinition>(definition);
      if (process && !isObserver(*process))
        model->processes.back().deferredErrors = diagnostics.takeSince(mark);
      else if (isa<ast::CompositeDefinition>(definition))
        model->composites.back().deferredErrors = diagnostics.takeSince(mark);
      else if (isa<ast::FluentDefinition>(definition) && !specNames.empty())
        for (Diagnostic &diagnostic : diagnostics.takeSince(mark)) {
          diagnostic.demote(Warning::UnusableDefinition);
          diagnostics.add(diagnostic.note("this fluent cannot be used"));
        }
    }
  }
  // Formulas, components and goals may mention what is defined after them.
  model->indexNames();
  collectStepsWithArgsInLabel(definitions);
  collectNamesUsedInBounds(definitions);
  elaborateComponentsAndData(definitions);
  defineConditionsOnVariables(definitions);
  currentSourceOrder = 0;
  for (const ast::Definition *definition : definitions) {
    ++currentSourceOrder;
    if (const auto *formula = dyn_cast<ast::FormulaDefinition>(definition))
      defineFormula(*formula);
    else if (const auto *goal = dyn_cast<ast::GoalDefinition>(definition))
      defineGoal(*goal);
  }
  model->indexNames();
  addRequirementsToGoals(definitions);
  addConstraintsToDefaultSystem();
  defineInitiallyAndBound(definitions);
  for (const ast::Definition *definition : definitions)
    if (const auto *spec = dyn_cast<ast::SpecDefinition>(definition))
      defineControllerSpec(*spec);
  checkConditionsFitSystems();
  checkOverrides();
  checkUnusedCode(definitions);
  if (!diagnostics.hasErrors()) {
    refuseMacrosThatDifferFromC(definitions, diagnostics);
    refuseSingleBranchSelects(definitions, diagnostics);
    refuseStoresToCopiedArrays(definitions, diagnostics);
    refuseFspOverflows(definitions, *this);
  }
  recorder.recordTopLevelTypes(*this);
  if (options.values)
    exportNamedValues(*options.values);
  if (diagnostics.hasErrors())
    return nullptr;
  fillModelSource(std::move(definitions));
  return std::move(model);
}

void Analyzer::fillModelSource(std::vector<const ast::Definition *> definitions) {
  ModelSource &source = model->source;
  source.definitions = std::move(definitions);
  for (const auto &constant : constants)
    source.constants[constant.getKey()] = constant.second.fspValue;
  for (const auto &range : ranges)
    source.ranges[range.getKey()] = {range.second.low, range.second.high};
  for (const auto &set : sets)
    source.sets[set.getKey()] = set.second.memberLabels;
}

bool Analyzer::isInLibrary(SMRange place) const {
  return !librarySourceBufferIds.empty() &&
         is_contained(librarySourceBufferIds, diagnostics.sourceManager().FindBufferContainingLoc(place.Start));
}

Name Analyzer::nameOf(const ast::Identifier &identifier) {
  return {identifier.name, identifier.range};
}

//===----------------------------------------------------------------------===//
// Names
//===----------------------------------------------------------------------===//

static void reportDuplicate(DiagnosticEngine &diagnostics, const ast::Identifier &name, StringRef what,
                            SMRange earlier) {
  diagnostics.error(name.range, "duplicate " + what + " '" + name.name + "'")
      .note(earlier, "it is defined here already");
}

void Analyzer::declareUniqueName(StringMap<SMRange> &table, const ast::Identifier &name, StringRef what) {
  auto [entry, isNew] = table.try_emplace(name.name, name.range);
  if (!isNew)
    reportDuplicate(diagnostics, name, what, entry->second);
}

void Analyzer::addUniqueEntry(EntryTable &table, const ast::Identifier &name, StringRef what) {
  auto [entry, isNew] = table.try_emplace(name.name);
  if (!isNew)
    return reportDuplicate(diagnostics, name, what, entry->second.range);
  entry->second.range = name.range;
  entry->second.sourceOrder = currentSourceOrder;
}

/// Enters the definition in its name space (docs/semantics.md, Names).
void Analyzer::declareDefinitionName(const ast::Definition &definition) {
  if (definition.isInTypedef || isa<ast::TypedefDefinition>(definition))
    declarations->typedefNames.insert(definition.name.name);
  const ast::Identifier &name = definition.name;
  auto enter = [&](auto &table, const auto *node, StringRef what) {
    auto [entry, isNew] = table.try_emplace(name.name, node);
    if (!isNew)
      reportDuplicate(diagnostics, name, what, entry->second->name.range);
  };
  switch (definition.kind()) {
  case ast::Definition::Kind::Const:
    return addUniqueEntry(constants, name, "constant");
  case ast::Definition::Kind::Range:
    return addUniqueEntry(ranges, name, "range");
  case ast::Definition::Kind::Set:
    if (const auto &set = cast<ast::SetDefinition>(definition); set.isEnum())
      return collectEnum(set);
    return addUniqueEntry(sets, name, "set");
  case ast::Definition::Kind::Process: {
    const auto &process = cast<ast::ProcessDefinition>(definition);
    sourceOrderOfDefinition[&definition] = currentSourceOrder;
    bool observes = isObserver(process);
    if (SMRange earlier; isDefinedProcess(name.name, earlier))
      return reportDuplicate(diagnostics, name, observes ? "property or observer" : "process", earlier);
    if (process.modifiers.property && !observes)
      propertyNames.insert(name.name);
    return enter(observes ? observerDefinitions : processes, &process, "process");
  }
  case ast::Definition::Kind::Import:
    if (SMRange earlier; isDefinedProcess(name.name, earlier))
      return reportDuplicate(diagnostics, name, "process", earlier);
    return enter(imports, cast<ast::ImportDefinition>(&definition), "process");
  case ast::Definition::Kind::Component:
    sourceOrderOfDefinition[&definition] = currentSourceOrder;
    if (SMRange earlier; isDefinedProcess(name.name, earlier))
      return reportDuplicate(diagnostics, name, "component", earlier);
    return enter(componentDefinitions, cast<ast::ComponentDefinition>(&definition), "component");
  case ast::Definition::Kind::Struct:
    return addUniqueEntry(records, name, "record");
  case ast::Definition::Kind::Typedef:
    return cast<ast::TypedefDefinition>(definition).repeatsName() ? void() : addUniqueEntry(records, name, "type");
  case ast::Definition::Kind::Function:
    if (const ast::FunctionStatement *function = cast<ast::FunctionDefinition>(definition).function;
        !function->isOperation) {
      sourceOrderOfFunction[function] = currentSourceOrder;
      return enter(functions, function, "function");
    }
    [[fallthrough]];
  case ast::Definition::Kind::Shared:
  case ast::Definition::Kind::Channel:
    sourceOrderOfDefinition[&definition] = currentSourceOrder;
    return;
  case ast::Definition::Kind::Composite:
    return enter(composites, cast<ast::CompositeDefinition>(&definition), "composite process");
  case ast::Definition::Kind::Progress:
    return declareUniqueName(progressNames, name, "progress property");
  case ast::Definition::Kind::Spec:
    return declareUniqueName(specNames, name, "controllerSpec");
  case ast::Definition::Kind::Macro:
    return declareUniqueName(macroNames, name, "def");
  case ast::Definition::Kind::Menu:
  case ast::Definition::Kind::Animation:
    return declareUniqueName(menuNames, name, "menu or animation");
  case ast::Definition::Kind::Fluent:
    return enter(fluents, cast<ast::FluentDefinition>(&definition), "fluent");
  case ast::Definition::Kind::Formula:
    sourceOrderOfFormula[cast<ast::FormulaDefinition>(&definition)] = currentSourceOrder;
    return enter(formulas, cast<ast::FormulaDefinition>(&definition), "assertion or constraint");
  case ast::Definition::Kind::Include:
  case ast::Definition::Kind::Restriction:
  case ast::Definition::Kind::Goal:
    return;
  case ast::Definition::Kind::Invariant:
    return enter(invariants, cast<ast::InvariantDefinition>(&definition), "invariant");
  }
}

const Analyzer::Entry *Analyzer::lookupVisible(const EntryTable &table, StringRef name) const {
  auto entry = table.find(name);
  return entry != table.end() && entry->second.isValid && entry->second.sourceOrder < currentSourceOrder
             ? &entry->second
             : nullptr;
}

void Analyzer::define(const ast::Definition &definition) {
  scope = Scope();
  environment.clear();
  switch (definition.kind()) {
  case ast::Definition::Kind::Const:
    return defineConst(cast<ast::ConstDefinition>(definition));
  case ast::Definition::Kind::Range:
    return defineRange(cast<ast::RangeDefinition>(definition));
  case ast::Definition::Kind::Set:
    if (const auto &set = cast<ast::SetDefinition>(definition); set.isEnum())
      return defineEnum(set);
    return defineSet(cast<ast::SetDefinition>(definition));
  case ast::Definition::Kind::Process:
    if (isObserver(cast<ast::ProcessDefinition>(definition)))
      return;
    return defineProcess(cast<ast::ProcessDefinition>(definition));
  case ast::Definition::Kind::Component:
    return defineComponent(cast<ast::ComponentDefinition>(definition));
  case ast::Definition::Kind::Import:
    return defineImport(cast<ast::ImportDefinition>(definition));
  case ast::Definition::Kind::Composite:
    return defineComposite(cast<ast::CompositeDefinition>(definition));
  case ast::Definition::Kind::Progress:
    return defineProgress(cast<ast::ProgressDefinition>(definition));
  case ast::Definition::Kind::Menu:
    return defineMenu(cast<ast::MenuDefinition>(definition));
  case ast::Definition::Kind::Fluent:
    if (const auto &fluent = cast<ast::FluentDefinition>(definition); !fluent.condition)
      defineFluent(fluent);
    return;
  case ast::Definition::Kind::Struct:
    return defineRecord(cast<ast::StructDefinition>(definition));
  case ast::Definition::Kind::Typedef:
    return defineTypedef(cast<ast::TypedefDefinition>(definition));
  case ast::Definition::Kind::Animation:
    diagnostics
        .warning(Warning::IgnoredConstruct, definition.name.range,
                 "animation '" + definition.name.name + "' is ignored: Tenon plays no scenes")
        .note("'tenon animate' and the HTML report of 'tenon view' step through a system");
    return;
  case ast::Definition::Kind::Macro:
    return defineMacro(cast<ast::MacroDefinition>(definition));
  case ast::Definition::Kind::Shared:
  case ast::Definition::Kind::Spec:
  case ast::Definition::Kind::Function:
  case ast::Definition::Kind::Invariant:
  case ast::Definition::Kind::Include:
  case ast::Definition::Kind::Restriction:
  case ast::Definition::Kind::Formula:
  case ast::Definition::Kind::Goal:
  case ast::Definition::Kind::Channel:
    return;
  }
}

//===----------------------------------------------------------------------===//
// Constants, ranges, sets
//===----------------------------------------------------------------------===//

/// A value as -D gives it: a number or a label.
static std::optional<Value> parseOverride(StringRef text, LabelTable &labels) {
  int64_t number;
  if (!text.getAsInteger(0, number))
    return number >= INT32_MIN && number <= INT32_MAX ? std::optional<Value>(static_cast<int32_t>(number))
                                                      : std::nullopt;
  text.consume_front("'");
  bool isLabel = !text.empty() && (isAlpha(text[0]) || text[0] == '_') && !(text[0] >= 'A' && text[0] <= 'Z') &&
                 all_of(text, [](char c) { return isAlnum(c) || c == '_' || c == '.' || c == '-'; });
  if (!isLabel || text == "tau")
    return std::nullopt;
  return Value::ofLabel(labels.intern(text), labels);
}

std::optional<Value> Analyzer::overrideValue(StringRef name, SMRange where) {
  auto entry = options.overrides.find(name.str());
  if (entry == options.overrides.end() || isInLibrary(where))
    return std::nullopt;
  usedOverrides.insert(name);
  std::optional<Value> value = parseOverride(canonicalName(entry->second), *model->labels);
  if (!value)
    diagnostics.error(where, "-D gives '" + name + "' the value '" + entry->second +
                                 "', which is neither a 32-bit number nor a label");
  return value;
}

void Analyzer::checkOverrides() {
  for (const auto &[name, value] : options.overrides) {
    if (usedOverrides.contains(name) || !options.isolated.empty())
      continue;
    SmallVector<StringRef, 16> candidates;
    for (const auto &entry : constants)
      candidates.push_back(entry.getKey());
    for (const auto &entry : processes)
      for (const ast::Parameter &parameter : entry.second->parameters)
        candidates.push_back(parameter.name.name);
    for (const auto &entry : composites)
      for (const ast::Parameter &parameter : entry.second->parameters)
        candidates.push_back(parameter.name.name);
    for (const auto &entry : componentDefinitions)
      for (const ast::Parameter &parameter : entry.second->parameters)
        candidates.push_back(parameter.name.name);
    for (const auto &entry : formulas)
      for (const ast::Parameter &parameter : entry.second->parameters)
        candidates.push_back(parameter.name.name);
    diagnostics.wrongName(SMRange(),
                          "-D " + Twine(name) + "=" + value + ": no constant or parameter is named '" + name + "'",
                          nearestName(name, candidates));
  }
}

void Analyzer::exportNamedValues(NamedValues &values) const {
  for (const auto &entry : constants)
    if (entry.second.isValid) {
      SmallString<16> text;
      appendValue(entry.second.fspValue, *model->labels, text);
      values.constants[entry.getKey()] = text.str().str();
    }
  for (const auto &entry : ranges)
    if (entry.second.isValid)
      values.ranges[entry.getKey()] = {entry.second.low, entry.second.high};
  for (const auto &entry : sets)
    if (entry.second.isValid)
      for (std::vector<std::string> &labels = values.sets[entry.getKey()]; LabelId label : entry.second.memberLabels)
        labels.push_back(model->labels->text(label).str());
}

void Analyzer::defineRange(const ast::RangeDefinition &definition) {
  Entry &entry = ranges[definition.name.name];
  if (entry.sourceOrder != currentSourceOrder)
    return;
  unsigned errors = diagnostics.errorCount();
  const Expression *low = resolve(*definition.low), *high = resolve(*definition.high);
  if (diagnostics.errorCount() != errors)
    return;
  std::optional<int32_t> lowValue = evaluator.evaluateNumber(*low, environment);
  std::optional<int32_t> highValue = evaluator.evaluateNumber(*high, environment);
  entry.isValid = lowValue && highValue;
  entry.low = lowValue.value_or(0);
  entry.high = highValue.value_or(0);
  if (entry.low <= entry.high)
    entry.type = DataType::range(DynamicAPInt(entry.low), DynamicAPInt(entry.high));
}

void Analyzer::defineSet(const ast::SetDefinition &definition) {
  Entry &entry = sets[definition.name.name];
  if (entry.sourceOrder != currentSourceOrder)
    return;
  std::vector<LabelId> labels;
  entry.isValid =
      expandSet(*definition.value, "a set definition is evaluated as it stands and has no variables", labels);
  entry.memberLabels = model->copy(ArrayRef<LabelId>(labels));
}

bool Analyzer::expandSet(const ast::LabelSet &set, StringRef note, std::vector<LabelId> &labels) {
  unsigned errors = diagnostics.errorCount();
  whyVariablesAreForbidden = note;
  const SetPattern *pattern = resolve(set);
  whyVariablesAreForbidden = {};
  return diagnostics.errorCount() == errors && evaluator.expandSet(*pattern, Environment(scope.slotCount()), labels);
}

bool expandSetAfter(ArrayRef<const ast::SourceFile *> files, const ast::LabelSet &set, const SemaOptions &options,
                    DiagnosticEngine &diagnostics, std::vector<LabelId> &labels) {
  return Analyzer(options, diagnostics).expandSetInScopeOfFiles(files, set, labels);
}

bool Analyzer::expandSetInScopeOfFiles(ArrayRef<const ast::SourceFile *> files, const ast::LabelSet &set,
                                       std::vector<LabelId> &labels) {
  for (const ast::SourceFile *file : files) {
    if (file->isLibrary)
      librarySourceBufferIds.push_back(file->bufferId);
    for (const ast::Definition *definition : make_filter_range(file->definitions, isValue)) {
      ++currentSourceOrder;
      declareDefinitionName(*definition);
      define(*definition);
    }
  }
  ++currentSourceOrder;
  scope = Scope();
  return expandSet(set, "a list of labels has no variables", labels);
}

std::vector<ParameterModel> Analyzer::resolveParameters(ArrayRef<ast::Parameter> parameters) {
  std::vector<ParameterModel> resolved;
  for (const ast::Parameter &parameter : parameters) {
    if (parameter.variable) {
      resolved.push_back({nameOf(parameter.name), unknownArgument()});
      continue;
    }
    unsigned errors = diagnostics.errorCount();
    std::optional<Value> value = overrideValue(parameter.name.name, parameter.name.range);
    // Defaults see constants only, not other parameters.
    const Expression *expression = resolve(*parameter.defaultValue);
    if (parametric && diagnostics.errorCount() == errors)
      value = parametric->defaultValueOfParameter(parameter.name, *expression, value);
    else if (!value && diagnostics.errorCount() == errors)
      value = evaluator.evaluate(*expression, Environment());
    resolved.push_back({nameOf(parameter.name), value.value_or(0)});
  }
  for (auto [parameter, described] : zip_equal(parameters, resolved)) {
    Slot slot;
    if (const Scope::Variable *earlier = scope.find(parameter.name.name, slot))
      diagnostics.error(parameter.name.range, "duplicate parameter '" + parameter.name.name + "'")
          .note(earlier->range, "it is declared here already");
    // A number is also the usual default of a parameter that gets labels, so it shows nothing.
    bool showsKind = !parameter.variable && described.defaultValue.isLabel();
    scope.declare({parameter.name.name, parameter.name.range, true, false, false,
                   showsKind ? std::optional(described.defaultValue) : std::nullopt});
    if (parameter.variable) // The checker of its component declares it.
      scope.hide(parameter.name.name);
  }
  return resolved;
}

//===----------------------------------------------------------------------===//
// Imports and menus
//===----------------------------------------------------------------------===//

void Analyzer::defineImport(const ast::ImportDefinition &definition) {
  const SourceMgr &sources = diagnostics.sourceManager();
  unsigned buffer = sources.FindBufferContainingLoc(definition.file.range.Start);
  SmallString<128> path = sys::path::parent_path(sources.getMemoryBuffer(buffer)->getBufferIdentifier());
  sys::path::append(path, definition.file.name);
  if (sys::path::is_absolute(definition.file.name))
    path = definition.file.name;
  ErrorOr<std::string> text = options.readFile(path);
  if (std::error_code error = text.getError()) {
    diagnostics.error(definition.file.range, "cannot read '" + path + "': " + error.message());
    return;
  }
  model->definitions.push_back({DefinitionKind::Import, static_cast<uint32_t>(model->imports.size())});
  model->imports.push_back({nameOf(definition.name), path.str().str(), std::move(*text), definition.file.range});
}

void Analyzer::defineMenu(const ast::MenuDefinition &definition) {
  Menu menu;
  menu.name = definition.name.name.str();
  if (expandLabels(*definition.labels, "a menu has no variables", menu.labels))
    model->menus.push_back(std::move(menu));
}

} // namespace tenon
