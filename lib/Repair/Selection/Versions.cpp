//===- Versions.cpp - Incremental compilation of an edited model ----------===//

#include "tenon/Repair/Selection/Versions.h"

#include "BrokenContract.h"

#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Front/Sema/Meanings.h"
#include "tenon/Front/Sema/Reanalysis.h"
#include "tenon/Front/Syntax/Parser.h"
#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/IR/Code/Unit.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/Lower/Processes/Participants.h"
#include "tenon/Lower/SystemParts.h"
#include "tenon/Repair/TraceRemoval/TraceRemoval.h"
#include "tenon/Support/NameSuggestion.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"

#include <map>
#include <set>

using namespace llvm;

namespace tenon {

/// Returns the source positions of the names that refer to parameters, local variables, local processes or members.
/// These must not be mistaken for references to a definition with the same spelling.
static DenseSet<const char *> positionsOfLocalNames(const LoadedModel &loaded) {
  using Kind = SymbolKind;
  SymbolTable symbols = Meanings(loaded.frontend().files()).symbolTable();
  DenseSet<const char *> places;
  for (const Occurrence &name : symbols.occurrences())
    if (is_contained({Kind::Parameter, Kind::Variable, Kind::LocalProcess, Kind::DataVariable, Kind::Member},
                     symbols[name.symbol].kind))
      places.insert(name.range.Start.getPointer());
  return places;
}

DefinitionGraph::DefinitionGraph(const LoadedModel &loaded) {
  DenseSet<const char *> localNames = positionsOfLocalNames(loaded);
  for (const ast::Definition *definition : loaded.definitions()) {
    std::vector<TextToken> tokens = tokenize(spellingOf(definition->range));
    erase_if(tokens, [](const TextToken &token) { return token.kind == TextToken::Kind::Comment; });
    tokenCounts[definition] = tokens.size();
    for (const TextToken &token : tokens)
      firstOccurrenceRanks.try_emplace(token.text, firstOccurrenceRanks.size());
    if (definition->name.name.empty())
      continue;
    StringSet<> &own = directDependencies[definition->name.name];
    for (const TextToken &token : tokens)
      if (!localNames.contains(token.text.data()))
        own.insert(token.text);
    // An observer, fluent, formula or function does not depend on a component just because it reads that component's
    // variables.
    const auto *fluent = dyn_cast<ast::FluentDefinition>(definition);
    for (const ast::Definition *other : (fluent && fluent->condition) ||
                                                isa<ast::FormulaDefinition, ast::FunctionDefinition>(definition) ||
                                                loaded.theModel().findObserver(definition->name.name)
                                            ? loaded.definitions()
                                            : std::vector<const ast::Definition *>())
      if (isa<ast::ComponentDefinition>(other))
        own.erase(other->name.name);
    if (isa<ast::ProcessDefinition, ast::ComponentDefinition>(definition))
      directDependencies[defaultSystemName(loaded.theModel())].insert(definition->name.name);
  }
  // If a process has the same name as a composite, the model renames the composite. Make the new name depend on the
  // name in the source.
  for (const CompositeModel &composite : loaded.theModel().composites)
    directDependencies[composite.name.text].insert(spellingOf(composite.name.range));
}

size_t DefinitionGraph::firstOccurrenceRank(StringRef word) const {
  auto found = firstOccurrenceRanks.find(word);
  return found == firstOccurrenceRanks.end() ? firstOccurrenceRanks.size() : found->second;
}

StringSet<> DefinitionGraph::dependenciesOf(StringRef name, function_ref<bool(StringRef)> isLeftOut) const {
  StringSet<> parts{name};
  for (SmallVector<StringRef> pending{name}; !pending.empty();)
    if (auto found = directDependencies.find(pending.pop_back_val()); found != directDependencies.end())
      for (StringRef part : found->second.keys())
        if (directDependencies.contains(part) && !(isLeftOut && isLeftOut(part)) && parts.insert(part).second)
          pending.push_back(part);
  return parts;
}

const StringSet<> &DefinitionGraph::dependentsOf(StringRef name) {
  if (!dependentsCache.contains(name))
    for (StringRef user : directDependencies.keys())
      if (!directDependencies.contains(name) || dependenciesOf(user).contains(name))
        dependentsCache[name].insert(user);
  return dependentsCache[name];
}

static bool liesIn(const SourceEdit &change, const ast::Definition &definition, StringRef file) {
  const char *place = file.begin() + change.offset;
  return place > definition.range.Start.getPointer() && place <= definition.range.End.getPointer();
}

StringSet<> DefinitionGraph::definitionsAffectedBy(LoadedModel &loaded, ArrayRef<SourceEdit> changes) {
  StringSet<> changed;
  for (const ast::Definition *definition : loaded.frontend().files().back().definitions)
    if (any_of(changes, [&](const SourceEdit &change) { return liesIn(change, *definition, loaded.text()); }))
      // A changed record or typedef affects all definitions, since they can use it through channels and variables
      // without naming it.
      for (StringRef user :
           dependentsOf(isa<ast::StructDefinition, ast::TypedefDefinition>(definition) ? "" : definition->name.name)
               .keys())
        changed.insert(user);
  return changed;
}

/// Returns the declarations to prepend when a single definition is parsed alone. The parser needs them to recognize
/// union tags, and types and components with lowercase names.
static std::string parsingPreambleOf(const ast::SourceFile &file) {
  std::string text;
  for (const ast::Definition *definition : file.definitions) {
    StringRef name = definition->name.name;
    bool isLowerCase = !name.empty() && !isUpper(name.front());
    const auto *record = dyn_cast<ast::StructDefinition>(definition);
    const auto *inclusion = dyn_cast<ast::IncludeDefinition>(definition);
    if (isLowerCase && isa<ast::ComponentDefinition>(definition))
      text += join_items("", "component ", name, " {}\n");
    else if ((isLowerCase && isa<ast::StructDefinition, ast::SetDefinition, ast::TypedefDefinition>(definition)) ||
             (record && !record->alternatives.empty()) || (inclusion && !inclusion->isLibrary))
      text += join_items("", spellingOf(definition->range), "\n");
  }
  return text;
}

/// Returns copies of the `// tenon: allow NAME` comments that apply at the end of a definition. They may lie outside
/// its text, and would be lost when it is parsed alone.
static std::string allowCommentsFor(const ast::Definition &definition, const DiagnosticEngine &diagnostics) {
  std::string comments;
  for (auto [kind, name] : enumerate(WarningNames))
    if (diagnostics.allows(static_cast<Warning>(kind), {definition.range.End, definition.range.End}))
      comments += join_items("", "\n// tenon: allow ", name);
  return comments;
}

ModelVersion::ModelVersion(LoadedModel &base, DefinitionGraph &mentions, ArrayRef<SourceEdit> changes,
                           const RepairSettings &settings, const Budget &outer, uint64_t maxStates,
                           const LockBalance *locks)
    : affectedDefinitions(mentions.definitionsAffectedBy(base, changes)) {
  budget.inherit(outer);
  budget.onProgress = [this, maxStates](const SearchProgress &progress) {
    work += 1000;
    if (progress.states > maxStates)
      budget.cancel();
  };
  const SourceMgr &original = base.frontend().sourceManager();
  for (unsigned id = 1; id <= original.getNumBuffers(); ++id)
    sources.AddNewSourceBuffer(MemoryBuffer::getMemBuffer(original.getMemoryBuffer(id)->getMemBufferRef(), false), {});
  std::deque<ast::SourceFile> files = base.frontend().files();
  std::string rest = parsingPreambleOf(files.back());
  auto parse = [&](const std::string &text) {
    unsigned id = sources.AddNewSourceBuffer(MemoryBuffer::getMemBufferCopy(rest + text), {});
    const char *start = sources.getMemoryBuffer(id)->getBufferStart() + rest.size();
    for (const ast::Definition *definition : parseSource(sources, id, context, diagnostics).definitions)
      if (definition->range.Start.getPointer() >= start) {
        files.back().definitions.push_back(definition);
        unbalancesLock |= locks && !diagnostics.hasErrors() && locks->isUnbalancedBy(*definition);
      }
  };
  size_t gap = 0; // The offset where the space before the current definition starts. An edit in that space inserts a
                  // new definition.
  for (const ast::Definition *definition : std::exchange(files.back().definitions, {})) {
    StringRef text = spellingOf(definition->range);
    size_t start = text.begin() - base.text().begin();
    std::vector<SourceEdit> own;
    for (const SourceEdit &change : changes)
      if (liesIn(change, *definition, base.text()))
        own.emplace_back(change).offset -= start;
      else if (gap <= change.offset && change.offset <= start)
        parse(change.text);
    gap = start + text.size() + 1;
    // An unchanged definition is cheaper, since it is only analyzed again and not parsed.
    size_t tokens = mentions.countTokens(*definition);
    work += own.empty() ? 3 * tokens / 2 : 24 * tokens;
    if (own.empty())
      files.back().definitions.push_back(definition);
    else if (!definition->continues)
      parse(applyEdits(text, own) + allowCommentsFor(*definition, base.lowering().theDiagnostics()));
  }
  SemaOptions options = settings.sema;
  options.readFile = [&](StringRef path) {
    return find_if(base.theModel().imports, [&](const ImportModel &import) { return import.path == path; })->text;
  };
  if (!diagnostics.hasErrors() && !unbalancesLock)
    model = analyzeAfterEdit(to_vector_of<const ast::SourceFile *>(make_pointer_range(files)), options, diagnostics,
                             base.theModel());
  if (!model)
    return;
  lowerer.emplace(*model, diagnostics, budget, options.language).reuse(base.lowering(), affectedDefinitions);
  reusePartsOf(base.lowering(), *lowerer);
  // Charge for each instance of a component, since each is checked and lowered separately.
  for (const ast::Definition *definition : base.theModel().source.definitions)
    for (const ComponentModel &instance : model->components)
      work += instance.declaredName == definition->name.name ? 16 * mentions.countTokens(*definition) : 0;
}

static bool usesSharedWithPartner(const ir::Stmt &step) {
  using Kind = ir::Stmt::Kind;
  bool usesShared = false, hasPartner = false;
  auto noteStatement = [&](const ir::Stmt &s) {
    hasPartner |= is_contained({Kind::Send, Kind::Receive, Kind::Lock, Kind::Unlock, Kind::Synchronized}, s.kind);
  };
  auto noteExpression = [&](const ir::Expr &e) {
    hasPartner |= e.op == ir::Op::Invoke;
    usesShared |= e.variable && e.variable->storage == ir::Storage::Shared;
  };
  walk(step, {noteStatement, noteExpression, /*entersCalls=*/true});
  return usesShared && hasPartner;
}

static bool usesSharedWithPartner(const ComponentModel &component) {
  bool isFound = false;
  auto note = [&](const ir::Stmt &s) { isFound |= s.isAtomic() && usesSharedWithPartner(s); };
  if (component.checked && !component.checked->sharedVariables.empty())
    walk(*component.checked, {.statement = note, .entersCalls = true});
  return isFound;
}

bool ModelVersion::usesSharedInJointStep(const Model &base) const {
  return model && any_of(model->components, [&](const ComponentModel &component) {
           auto didSo = [&](const ComponentModel &old) {
             return old.declaredName == component.declaredName && usesSharedWithPartner(old);
           };
           return affectedDefinitions.contains(component.declaredName) && usesSharedWithPartner(component) &&
                  none_of(base.components, didSo);
         });
}

std::string ModelVersion::firstError() const {
  for (const Diagnostic &diagnostic : diagnostics.all())
    if (diagnostic.severity == Severity::Error)
      return diagnostic.message;
  return "";
}

/// Sorts labels by the first occurrence of their names in the text, and then by their indices.
static std::vector<LabelPath> sortLabelsBySourceOrder(const std::set<LabelId> &actions, const LabelTable &labels,
                                                      const DefinitionGraph &mentions) {
  std::map<std::pair<std::vector<std::pair<size_t, int64_t>>, StringRef>, LabelPath> sorted;
  for (LabelId label : actions) {
    std::vector<std::pair<size_t, int64_t>> key;
    for (const PathPart &part : labels.path(label))
      key.emplace_back(part.isNumber() ? 0 : mentions.firstOccurrenceRank(part.text()) + 1, part.number().value_or(0));
    sorted[{std::move(key), labels.text(label)}] = labels.path(label);
  }
  auto paths = make_second_range(sorted);
  return {paths.begin(), paths.end()};
}

/// Returns the labels that the process or component `leaf` would have to write to take part in the system's `actions`.
/// Actions of spawned threads are excluded, since no other thread can share them.
static std::set<LabelId> localLabelsFor(const SystemLeaf &leaf, const std::set<LabelId> &actions, const Model &model) {
  LabelTable &labels = *model.labels;
  std::set<LabelId> names;
  for (LabelId action : actions)
    names.insert(labels.plain(action));
  // Undo each prefixing and relabeling, from the outermost inward.
  for (const LabelOperation &operation : make_pointee_range(reverse(leaf.operations)))
    for (LabelId name : std::set(names)) {
      for (auto [old, renamed] : operation.oldToNew)
        if (labels.covers(renamed, name))
          names.insert(labels.extended(old, labels.after(renamed, name)));
      for (LabelId prefix : operation.labels)
        if (labels.covers(prefix, name) && name != prefix)
          names.insert(labels.intern(labels.after(prefix, name)));
    }
  std::erase_if(names, [&](LabelId name) {
    return model.spawned.contains(labels.path(name).front().text()) ||
           none_of(labelsInSystem(name, leaf, labels), [&](LabelId label) { return actions.contains(label); });
  });
  return names;
}

/// Removes the labels that are messages on a component's channels. The processes generated for a contract spell those
/// as actions, but a component cannot insert them as such.
static void dropChannelMessageLabels(std::set<LabelId> &actions, ArrayRef<Participant> participants,
                                     LabelTable &labels) {
  for (const Participant &who : participants)
    for (const Participant::ParticipantAction &part : who.actions)
      if (part.isChannel && who.leaf.component)
        for (LabelId channel : labelsInSystem(part.labelInDefinition, who.leaf, labels))
          std::erase_if(actions, [&](LabelId action) { return labels.covers(channel, action); });
}

/// Returns the functions that are called outside components and functions, as in a goal's condition. They are part of
/// the specification, even if components call them too.
static StringSet<> functionsCalledInGoals(const LoadedModel &loaded, const StringSet<> &functions) {
  StringSet<> names;
  for (const ast::Definition *definition : loaded.definitions()) {
    if (isa<ast::ComponentDefinition, ast::FunctionDefinition>(definition))
      continue;
    StringRef before;
    for (const TextToken &token : tokenize(spellingOf(definition->range))) {
      if (token.text == "(" && functions.contains(before))
        names.insert(before);
      if (token.kind != TextToken::Kind::Comment)
        before = token.text;
    }
  }
  return names;
}

static StringSet<> functionsOf(const LoadedModel &loaded) {
  StringSet<> functions;
  for (const ast::Definition *definition : loaded.definitions())
    if (isa<ast::FunctionDefinition>(definition))
      functions.insert(definition->name.name);
  return functions;
}

/// Adds the `given` definitions and their dependencies to `fixedDefinitions`. User code that given code calls or
/// spawns, as a test does, remains editable.
static void addGivenDefinitions(const LoadedModel &loaded, const DefinitionGraph &mentions,
                                StringSet<> &fixedDefinitions) {
  StringSet<> functions = functionsOf(loaded), code = functions;
  for (const ast::Definition *definition : loaded.definitions())
    if (isa<ast::ComponentDefinition>(definition))
      code.insert(definition->name.name);
  for (StringRef name : loaded.theModel().given.keys()) {
    const StringSet<> &open = code.contains(name) ? code : functions;
    for (StringSet<> inner = mentions.dependenciesOf(name); StringRef part : inner.keys())
      if (part == name || !open.contains(part))
        fixedDefinitions.insert(part);
  }
}

/// Returns true for an FSP process or a composition, unless it is a property.
static bool isProcessOrComposition(const ast::Definition &definition) {
  const auto *process = dyn_cast<ast::ProcessDefinition>(&definition);
  const auto *composite = dyn_cast<ast::CompositeDefinition>(&definition);
  return process ? !process->modifiers.property && !process->modifiers.observer
                 : composite && !composite->modifiers.property;
}

static std::shared_ptr<const Meanings> checkedMeaningsOf(const Frontend &frontend, const SemaOptions &options) {
  auto meanings = std::make_shared<Meanings>(frontend.files());
  meanings->check(frontend.sourceManager(), options);
  return meanings;
}

Expected<EditContext> editContextFor(LoadedModel &loaded, const DefinitionGraph &mentions,
                                     const RepairQuestion &question, ArrayRef<RepairQuestion> others,
                                     const SemaOptions &options) {
  const Model &model = loaded.theModel();
  StringSet<> parts = mentions.dependenciesOf(question.system),
              specification = mentions.dependenciesOf(question.property),
              fixedDefinitions = functionsCalledInGoals(loaded, functionsOf(loaded));
  std::vector<Participant> participants = participantsOf(question.system, loaded.lowering());
  std::set<LabelId> actions;
  StringRef named = question.component;
  for (const Participant &who : participants) {
    for (const Participant::ParticipantAction &part : who.actions)
      for (LabelId label :
           part.isChannel ? std::vector<LabelId>() : labelsInSystem(part.labelInDefinition, who.leaf, *model.labels))
        actions.insert(label);
    if (named == who.leaf.name || named == dottedText(who.leaf.prefix) + ":" + who.leaf.definition)
      named = who.leaf.definition;
    if (who.isProperty)
      fixedDefinitions.insert(who.leaf.definition);
  }
  for (StringSet<> clauses = clausesOfContracts(model); StringRef name : clauses.keys())
    fixedDefinitions.insert(name);
  for (StringRef name : to_vector(fixedDefinitions.keys()))
    for (StringSet<> inner = mentions.dependenciesOf(name); StringRef part : inner.keys())
      fixedDefinitions.insert(part);
  addGivenDefinitions(loaded, mentions, fixedDefinitions);
  for (const RepairQuestion &other : others) {
    const ProcessModel *process = other.system == question.system ? model.findProcess(other.property) : nullptr;
    if (LtsRef property = process ? loaded.lowering().process(*process, {}).value_or(nullptr) : nullptr)
      for (LabelId label : property->alphabet().labels())
        actions.insert(label);
  }
  for (const Fluent &fluent : model.fluents)
    if (specification.contains(StringRef(fluent.name).split('.').first))
      for (LabelId label : concat<const LabelId>(fluent.initiatingLabels, fluent.terminatingLabels))
        actions.insert(label);
  if (!model.isolated.empty())
    dropChannelMessageLabels(actions, participants, *model.labels);

  EditContext words{loaded.text(), {}, {}, fixedDefinitions, {}, {}};
  words.meanings = checkedMeaningsOf(loaded.frontend(), options);
  for (StringRef name : specification.keys())
    words.fixedDefinitions.insert(name);
  std::vector<StringRef> known;
  for (const ast::Definition *definition : loaded.definitions()) {
    StringRef name = definition->name.name;
    bool isData = isa<ast::ChannelDefinition, ast::SharedDefinition, ast::StructDefinition>(definition);
    if (parts.contains(name) || specification.contains(name) || isData || isa<ast::FunctionDefinition>(definition))
      words.systemDefinitions.push_back(definition);
    else if (isProcessOrComposition(*definition))
      words.otherDefinitions.push_back(definition);
    if (isData && !definition->given && named.empty() && model.isolated.empty() && model.findSystem(question.system) &&
        is_contained(loaded.frontend().files().back().definitions, definition))
      (isa<ast::ChannelDefinition>(definition) ? words.editableDefinitions : words.editableData).push_back(definition);
    if (!parts.contains(name) || specification.contains(name) || fixedDefinitions.contains(name) ||
        model.findObserver(name) || model.isolated.contains(name) ||
        !is_contained(loaded.frontend().files().back().definitions, definition) ||
        !isa<ast::ProcessDefinition, ast::ComponentDefinition, ast::CompositeDefinition, ast::FunctionDefinition>(
            definition))
      continue;
    known.push_back(name);
    if (!named.empty() && name != named)
      continue;
    words.editableDefinitions.push_back(definition);
    // Find the participant whose labels this definition uses. Prefer the definition itself over a parent that spawns
    // it, which names the actions differently.
    auto who = find_if(participants, [&](const Participant &one) { return one.leaf.definition == name; });
    if (who == participants.end())
      who = find_if(participants, [&](const Participant &one) {
        return mentions.dependenciesOf(one.leaf.definition).contains(name);
      });
    if (who != participants.end())
      words.actionsByDefinition[name] =
          sortLabelsBySourceOrder(localLabelsFor(who->leaf, actions, model), *model.labels, mentions);
  }
  if (named.empty() || !words.editableDefinitions.empty())
    return words;
  if (parts.contains(named)) {
    std::string refusal = ("'" + named + "' cannot be repaired: it is ").str();
    if (model.given.contains(named))
      return problem(refusal + "given");
    if (loaded.definitionOf(named))
      return problem(refusal + "part of a property or of what is given");
    return make_error<NotInFileError>(refusal + "not defined in this file");
  }
  std::string meant = suggestion(named, known);
  return problem("there is no component '" + named + "' in '" + question.system + "'" +
                 (meant.empty() && !known.empty() ? "; there is " + join(known, ", ") : meant));
}

} // namespace tenon
