//===- QuestionChanges.cpp - Changes of the goals and of the environment --===//

#include "QuestionChanges.h"

#include "GhostCode.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Repair/Edits/GivenEdits.h"
#include "tenon/Repair/Selection/Versions.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

#include <set>

using namespace llvm;

namespace tenon {

static bool isSpecification(const ast::Definition &definition) {
  if (const auto *process = dyn_cast<ast::ProcessDefinition>(&definition))
    return process->modifiers.property || process->modifiers.observer;
  return isa<ast::InvariantDefinition, ast::FormulaDefinition, ast::FluentDefinition, ast::ProgressDefinition>(
      definition);
}

/// Returns the names of the properties, formulas and other specifications, and of all definitions that they depend on.
static StringSet<> specificationDefinitions(const LoadedModel &loaded, const DefinitionGraph &mentions,
                                            StringRef system) {
  StringSet<> parts, repaired = mentions.dependenciesOf(system);
  // Do not follow the names of the system's threads, which a goal may use in labels such as `Worker.done`.
  auto isThread = [&](StringRef name) { return repaired.contains(name) && loaded.theModel().findComponent(name); };
  auto add = [&](StringRef name) {
    for (StringSet<> own = mentions.dependenciesOf(name, isThread); StringRef part : own.keys())
      parts.insert(part);
  };
  for (const ast::Definition *definition : loaded.definitions())
    if (isSpecification(*definition))
      add(definition->name.name);
  // Skip simulations, since either side may be the specification. Also skip the system under repair, even if another
  // goal uses it as its specification.
  for (const Goal &goal : loaded.theModel().goals)
    if (goal.kind != Goal::Kind::Simulates && (goal.subject.text == system || !repaired.contains(goal.property.text)))
      add(goal.property.text);
  for (const Goal &goal : loaded.theModel().goals)
    if (goal.contract)
      for (const ContractModel::Condition &condition : goal.contract->conditions)
        for (const TextToken &token : tokenize(condition.name.text))
          if (!loaded.theModel().findComponent(token.text))
            add(token.text);
  return parts;
}

static bool isExpectedToHold(const Goal &goal) {
  return goal.expectation == Goal::Expectation::None || goal.expectation == Goal::Expectation::Holds;
}

/// Returns the normalized code of a goal, without its `expect` clause.
static std::string goalCodeWithoutExpect(const Goal &goal) {
  return StringRef(codeWithoutLayout(spellingOf(goal.range))).rsplit(" expect ").first.rtrim("; ").str();
}

/// Returns all nodes of type `Class` in the tree below `root`.
template <typename Class> static std::vector<const Class *> nodesIn(ast::Node root) {
  std::vector<const Class *> found;
  ast::walk(root, [&](ast::Node node) {
    if (const Class *one = node.as<Class>())
      found.push_back(one);
    return true;
  });
  return found;
}

static std::vector<StringRef> assertionsIn(const ast::Definition &definition) {
  std::vector<StringRef> conditions;
  for (const ast::ClaimStatement *claim : nodesIn<ast::ClaimStatement>(&definition))
    if (claim->isAssert)
      conditions.push_back(spellingOf(claim->condition->range));
  return conditions;
}

/// Returns the code in a definition that determines sizes: types, array sizes, buffer capacities and `spawn`
/// statements.
static std::vector<StringRef> sizeDeterminingCodeIn(const ast::Definition &definition) {
  std::vector<SMRange> ranges;
  for (const ast::TypeName *type : nodesIn<ast::TypeName>(&definition))
    ranges.push_back(type->range);
  for (const ast::Declarator *variable : nodesIn<ast::Declarator>(&definition))
    for (const ast::Expr *size : variable->sizes)
      ranges.push_back(size->range);
  for (const ast::SimpleStatement *step : nodesIn<ast::SimpleStatement>(&definition))
    if (step->target->form == ast::CallForm::Spawn)
      ranges.push_back(step->range);
  if (const auto *channel = dyn_cast<ast::ChannelDefinition>(&definition); channel && channel->capacity)
    ranges.push_back(channel->capacity->range);
  std::vector<StringRef> pieces;
  append_range(pieces, map_range(ranges, spellingOf));
  return pieces;
}

static std::vector<const ast::CallExpr *> anyExpressionsIn(ast::Node root) {
  std::vector<const ast::CallExpr *> calls = nodesIn<ast::CallExpr>(root);
  erase_if(calls, [](const ast::CallExpr *call) { return !call->label || call->label->form != ast::CallForm::Any; });
  return calls;
}

static std::string faultKeywordsOf(const ast::ChannelDefinition &channel) {
  return join_items("", channel.lossy ? " lossy" : "", channel.duplicating ? " duplicating" : "",
                    channel.reordering ? " reordering" : "");
}

static size_t countLeaves(const Model &model) {
  size_t leaves = 0;
  for (const SystemModel &system : model.systems)
    leaves += system.leaves.size();
  return leaves;
}

static StringRef keywordOfMark(const ast::Statement &mark) {
  const auto *fair = dyn_cast<ast::FairStatement>(&mark);
  return fair ? fair->word() : isa<ast::IdleStatement>(mark) ? "idle" : "unfair";
}

static bool hasMark(const CodeItem &item, StringRef word) {
  return any_of(item.marks, [&](const ast::Statement *mark) { return keywordOfMark(*mark) == word; });
}

static ArrayRef<ast::LocalProcess> statesOfAutomaton(const ast::Definition &definition) {
  if (const auto *process = dyn_cast<ast::ProcessDefinition>(&definition))
    return process->locals;
  const auto *component = dyn_cast<ast::ComponentDefinition>(&definition);
  return component ? component->locals : ArrayRef<ast::LocalProcess>();
}

namespace {

class SpecificationComparison {
public:
  SpecificationComparison(const CodeAlignment &versions, const GhostCode &ghosts, StringRef system)
      : alignment(versions), ghosts(ghosts), system(system) {}

  std::vector<QuestionChange> run() {
    compareGoals();
    compareRestrictions();
    compareAssertions();
    for (const ast::Definition *definition : oldModel.definitions())
      compareDefinition(*definition);
    compareInitialValues();
    compareMarks();
    compareArbitraryValues();
    return std::move(changes);
  }

private:
  using enum QuestionChange::Effect;

  void addChange(QuestionChange::Effect effect, std::string sentence, std::vector<SourceEdit> undo = {}) {
    changes.push_back({effect, std::move(sentence), std::move(undo)});
  }

  /// Returns the edit that replaces `range` in the new text, or no edit if the range is in an included file.
  std::vector<SourceEdit> replacementEdits(SMRange range, StringRef code) const {
    if (range.Start.getPointer() < newModel.text().begin() || range.End.getPointer() > newModel.text().end())
      return {};
    return {alignment.newItems.replacementEdit(range, code.str())};
  }

  const ast::Definition *newVersionOf(const ast::Definition &old) const {
    const ast::Definition *found = nullptr;
    for (const ast::Definition *definition : newDefinitions)
      if (definition->kind() == old.kind() && !nameOf(old).empty() && nameOf(*definition) == nameOf(old))
        found = definition; // Keep the last match, since the model's definitions hide the library's.
    return found;
  }

  /// Returns the definitions of the old model that some code depends on. `codeIn` selects that code from each
  /// definition.
  StringSet<> dependenciesOfCode(function_ref<std::vector<StringRef>(const ast::Definition &)> codeIn) const {
    StringSet<> words, parts;
    for (const ast::Definition *definition : oldModel.definitions())
      for (StringRef code : codeIn(*definition))
        for (const TextToken &token : tokenize(code))
          words.insert(token.text);
    for (StringRef word : words.keys())
      for (StringSet<> own = definitionGraph.dependenciesOf(word); StringRef part : own.keys())
        parts.insert(part);
    return parts;
  }

  void compareGoals() {
    for (const Goal &goal : oldModel.theModel().goals) {
      RepairQuestion question = RepairQuestion::of(goal);
      auto isSame = [&](const Goal &other) {
        bool expectsTheSame =
            goal.expectation == other.expectation ||
            (isExpectedToHold(other) && (isExpectedToHold(goal) || goal.expectation == Goal::Expectation::Violated));
        return question.hasSameGoal(RepairQuestion::of(other)) && expectsTheSame &&
               (!goal.every || goal.every == other.every) &&
               ((!goal.contract && goal.mapping.empty() && other.mapping.empty()) ||
                goalCodeWithoutExpect(goal) == goalCodeWithoutExpect(other));
      };
      if (none_of(newModel.theModel().goals, isSame))
        addChange(DifferentQuestion, "it changes or drops the goal that " + question.statement());
    }
  }

  /// Reports each new `bound` or `initially` declaration. They exclude runs from the check, and so could hide any
  /// fault.
  void compareRestrictions() {
    std::set<std::string> old, now;
    for (const ast::Definition *definition : make_filter_range(newDefinitions, IsaPred<ast::RestrictionDefinition>))
      now.insert(codeWithoutLayout(spellingOf(definition->range)));
    std::string dropped;
    for (const ast::Definition *definition : oldModel.definitions())
      if (StringRef text = spellingOf(definition->range);
          isa<ast::RestrictionDefinition>(definition) && !now.contains(*old.insert(codeWithoutLayout(text)).first))
        dropped += text;
    for (const ast::Definition *definition : newDefinitions)
      if (const auto *restriction = dyn_cast<ast::RestrictionDefinition>(definition);
          restriction && !old.contains(codeWithoutLayout(spellingOf(definition->range))))
        addChange(EasierQuestion,
                  formatv("it has a new `{0}`, which decides what runs are checked", restriction->word()),
                  replacementEdits(definition->range, dropped));
  }

  /// Reports each assertion that was changed or removed. compareDefinition() covers those in `given` definitions.
  void compareAssertions() {
    std::multiset<std::string> kept;
    for (const ast::Definition *definition : newDefinitions)
      for (StringRef condition : assertionsIn(*definition))
        kept.insert(codeWithoutLayout(condition));
    for (const ast::Definition *definition : oldModel.definitions())
      for (StringRef condition : assertionsIn(*definition))
        if (kept.extract(codeWithoutLayout(condition)).empty() && !isGivenOrLibrary(*definition))
          addChange(DifferentQuestion, formatv("it changes or drops `assert({0})` in {1}", condition.split('\n').first,
                                               nameOf(*definition)));
  }

  bool isGivenOrLibrary(const ast::Definition &old) const {
    return old.given || oldModel.theModel().library.contains(nameOf(old));
  }

  void compareDefinition(const ast::Definition &old) {
    const ast::Definition *now = newVersionOf(old);
    StringRef name = nameOf(old), text = spellingOf(old.range);
    if (name.empty() || (now && (spellingOf(now->range) == text ||
                                 codeWithoutLayout(spellingOf(now->range)) == codeWithoutLayout(text))))
      return;
    bool isType = isa<ast::RangeDefinition, ast::SetDefinition, ast::StructDefinition, ast::TypedefDefinition,
                      ast::SharedDefinition, ast::ChannelDefinition>(old);
    const auto *constant = dyn_cast<ast::ConstDefinition>(&old);
    if (constant && now &&
        codeWithoutLayout(spellingOf(constant->value->range)) ==
            codeWithoutLayout(spellingOf(cast<ast::ConstDefinition>(now)->value->range)))
      return;
    if (!isType && specificationDefinitions(oldModel, definitionGraph, system).contains(name))
      return addChange(DifferentQuestion, formatv("it changes or drops {0}, which is part of a goal", name));
    // Ignore a removed definition, since nothing uses it any more. The comparison of runs reports a removed thread.
    if (!now)
      return;
    if (isGivenOrLibrary(old))
      addChange(EasierQuestion,
                formatv("it changes {0}, which is {1}", name, old.given ? "given" : "part of the library"),
                replacementEdits(now->range, text));
    else if (constant)
      compareConstant(*constant, cast<ast::ConstDefinition>(*now));
    else if (isa<ast::RangeDefinition, ast::SetDefinition>(old))
      addChange(hasDomainShrunk(name) ? EasierQuestion : Permitted, formatv("it changes the values of {0}", name),
                replacementEdits(now->range, text));
    else if (const auto *channel = dyn_cast<ast::ChannelDefinition>(&old))
      compareChannel(*channel, cast<ast::ChannelDefinition>(*now));
    else if (const auto *composite = dyn_cast<ast::CompositeDefinition>(&old))
      compareComposite(*composite, cast<ast::CompositeDefinition>(*now));
    else
      compareCode(old, *now);
  }

  void compareComposite(const ast::CompositeDefinition &old, const ast::CompositeDefinition &now) {
    std::vector<SourceEdit> undo = replacementEdits(now.range, spellingOf(old.range));
    if (nodesIn<ast::CompositeInstance>(&now).size() < nodesIn<ast::CompositeInstance>(&old).size() &&
        countLeaves(newModel.theModel()) <= countLeaves(oldModel.theModel()))
      addChange(EasierQuestion, formatv("it takes a part out of {0}", old.name.name), undo);
    auto countHidden = [](const ast::CompositeDefinition &composite) {
      return composite.hiding ? tokenize(spellingOf(composite.hiding->range)).size() : 0;
    };
    if (now.hiding && (!old.hiding || (!now.hiding->expose && countHidden(now) > countHidden(old))))
      addChange(EasierQuestion, formatv("it hides more actions of {0}", old.name.name), undo);
  }

  bool hasDomainShrunk(StringRef name) const {
    const ModelSource &old = oldModel.theModel().source, &now = newModel.theModel().source;
    auto [oldLow, oldHigh] = old.ranges.lookup(name);
    auto [newLow, newHigh] = now.ranges.lookup(name);
    return newLow > oldLow || newHigh < oldHigh || now.sets.lookup(name).size() < old.sets.lookup(name).size();
  }

  /// Reports a changed constant. An increase is permitted if it adds threads, or if it enlarges data and the constant
  /// occurs in no assertion, `bound`, `initially` or `given` code.
  void compareConstant(const ast::ConstDefinition &old, const ast::ConstDefinition &now) {
    StringRef name = old.name.name;
    Value from = oldModel.theModel().source.constants.lookup(name),
          to = newModel.theModel().source.constants.lookup(name);
    auto codeThatJudges = [&](const ast::Definition &definition) {
      bool isWhole = definition.given || isa<ast::RestrictionDefinition>(definition);
      return isWhole ? std::vector{spellingOf(definition.range)} : assertionsIn(definition);
    };
    bool makesRoom = countLeaves(newModel.theModel()) > countLeaves(oldModel.theModel()) ||
                     (dependenciesOfCode(sizeDeterminingCodeIn).contains(name) &&
                      !dependenciesOfCode(codeThatJudges).contains(name));
    addChange(to.number() > from.number() && makesRoom ? Permitted : EasierQuestion,
              formatv("it changes the constant {0} from {1} to {2}", name, spellingOf(old.value->range),
                      spellingOf(now.value->range)),
              replacementEdits(now.value->range, spellingOf(old.value->range)));
  }

  /// Reports a change of a channel's faults or capacity. Shrinking a faulty buffer makes the question easier, since
  /// fewer messages can be reordered or duplicated.
  void compareChannel(const ast::ChannelDefinition &old, const ast::ChannelDefinition &now) {
    auto codeOfSize = [](const ast::ChannelDefinition &channel) {
      return channel.capacity ? spellingOf(channel.capacity->range) : "0";
    };
    auto sizeOf = [&](const ast::ChannelDefinition &channel, const LoadedModel &version) {
      int32_t size = version.theModel().source.constants.lookup(codeOfSize(channel)).number();
      to_integer(codeOfSize(channel), size);
      return size;
    };
    auto withBuffer = [&](const ast::ChannelDefinition &sized) {
      return replacementEdits({now.type.range.End, now.range.End},
                              sized.capacity ? join_items("", " buffer ", codeOfSize(sized), faultKeywordsOf(old), ";")
                                             : ";");
    };
    bool hasFewerFaults =
        (old.lossy && !now.lossy) || (old.duplicating && !now.duplicating) || (old.reordering && !now.reordering);
    if (hasFewerFaults)
      addChange(EasierQuestion, formatv("it takes a fault from the{0} channel {1}", faultKeywordsOf(old), nameOf(old)),
                withBuffer(now.capacity ? now : old));
    else if (codeWithoutLayout(codeOfSize(old)) != codeWithoutLayout(codeOfSize(now)))
      addChange(!faultKeywordsOf(old).empty() && sizeOf(now, newModel) < sizeOf(old, oldModel) ? EasierQuestion
                                                                                               : Permitted,
                formatv("it changes the size of the buffer of {0}", nameOf(old)), withBuffer(old));
  }

  /// Reports changes to the parts of a process, component or function that belong to the specification: asserted
  /// predicates, crashes and `idle` states.
  void compareCode(const ast::Definition &old, const ast::Definition &now) {
    StringRef name = old.name.name;
    if (ghosts.isPredicate(name)) {
      addChange(EasierQuestion, formatv("it changes {0}, which an `assert` uses", name),
                replacementEdits(now.range, spellingOf(old.range)));
      changes.back().mattersOnlyIfRunsPass = true;
    }
    const auto *oldThread = dyn_cast<ast::ComponentDefinition>(&old);
    const auto *newThread = dyn_cast<ast::ComponentDefinition>(&now);
    if (oldThread && oldThread->crash.isValid() &&
        (!newThread->crash.isValid() || oldThread->restarts != newThread->restarts))
      addChange(EasierQuestion, formatv("it takes {0} from {1}", quotedCode(spellingOf(oldThread->crash)), name),
                newThread->isAutomaton ? std::vector<SourceEdit>()
                                       : replacementEdits({newThread->braces.End, now.range.End},
                                                          oldThread->restarts ? " or restart;" : " or crash;"));
    for (const ast::LocalProcess &state : statesOfAutomaton(now)) {
      auto isIdleToo = [&](const ast::LocalProcess &other) { return other.idle && other.name.name == state.name.name; };
      if (state.idle && none_of(statesOfAutomaton(old), isIdleToo))
        addChange(EasierQuestion, formatv("it marks {0} as `idle`", state.name.name),
                  editsRemovingIdleMark(state, now));
    }
  }

  /// Returns the edit that removes `idle` from a state. The keyword precedes the state's name, or follows it for the
  /// first state of a component.
  std::vector<SourceEdit> editsRemovingIdleMark(const ast::LocalProcess &state, const ast::Definition &owner) const {
    StringRef mark;
    for (const TextToken &token : tokenize(spellingOf({owner.range.Start, state.body->range.Start})))
      if (token.text == "idle")
        mark = token.text;
    return replacementEdits({SMLoc::getFromPointer(mark.begin()), SMLoc::getFromPointer(mark.end())}, "");
  }

  /// Reports a changed initial value of a shared variable that only `given` code stores to, since that variable belongs
  /// to the environment.
  void compareInitialValues() {
    auto sharedIn = [](ArrayRef<const ast::Definition *> definitions) {
      std::map<StringRef, const ast::Expr *> values;
      for (const ast::Definition *definition : definitions)
        if (const auto *shared = dyn_cast<ast::SharedDefinition>(definition); shared && !shared->given)
          for (const ast::Declarator &variable : shared->declaration.items)
            if (variable.initial)
              values[variable.name.name] = variable.initial;
      return values;
    };
    std::map<StringRef, const ast::Expr *> now = sharedIn(newDefinitions);
    for (auto [name, old] : sharedIn(oldModel.definitions()))
      if (ghosts.isStoredOnlyByGiven(name) && now.contains(name) &&
          codeWithoutLayout(spellingOf(old->range)) != codeWithoutLayout(spellingOf(now[name]->range))) {
        addChange(EasierQuestion, formatv("it changes the initial value of {0}, which only given code stores to", name),
                  replacementEdits(now[name]->range, spellingOf(old->range)));
        changes.back().mattersOnlyIfRunsPass = true;
      }
  }

  static size_t countMarks(const CodeItems &items, StringRef owner, StringRef word) {
    return count_if(items.itemList,
                    [&](const CodeItem &item) { return item.definition->name.name == owner && hasMark(item, word); });
  }

  /// Reports added `idle` and fairness keywords, and removed fairness keywords. A keyword does not count as added if it
  /// stays on an edited statement, or is in a new definition.
  void compareMarks() {
    for (const CodeItem &item : alignment.newItems.itemList)
      for (const ast::Statement *mark : item.marks) {
        StringRef word = keywordOfMark(*mark), owner = item.definition->name.name;
        const CodeItem *old = alignment.identicalItemOf(item), *edited = alignment.counterpartOf(item);
        bool isNew =
            old ? !hasMark(*old, word)
                : !(edited && hasMark(*edited, word)) && oldModel.definitionOf(owner) &&
                      countMarks(alignment.newItems, owner, word) > countMarks(alignment.oldItems, owner, word);
        SMLoc end = SMLoc::getFromPointer(mark->range.Start.getPointer() + word.size());
        if (isNew && alignment.newItems.isEditable(*item.definition))
          addChange(EasierQuestion,
                    formatv("it marks {0} as `{1}`", quotedCode(spellingOf({end, mark->range.End})), word),
                    replacementEdits({mark->range.Start, end}, ""));
      }
    for (const CodeItem &old : alignment.oldItems.itemList)
      for (const ast::Statement *mark : old.marks)
        if (const CodeItem *now = alignment.counterpartOf(old);
            now && !isa<ast::IdleStatement>(mark) && !hasMark(*now, keywordOfMark(*mark)))
          addChange(EasierQuestion, formatv("it takes the mark from {0}", quotedCode(spellingOf(mark->range))),
                    replacementEdits({now->statement->range.Start, now->statement->range.Start},
                                     keywordOfMark(*mark).str() + " "));
  }

  /// Reports each `any` that was changed or removed, since it models a choice of the environment.
  void compareArbitraryValues() {
    std::multiset<std::string> kept;
    for (const ast::Definition *definition : newDefinitions)
      for (const ast::CallExpr *call : anyExpressionsIn(definition))
        kept.insert(codeWithoutLayout(spellingOf(call->range)));
    // Match the unchanged statements first, so that each unmatched `any` is attributed to a changed statement.
    for (bool hasStayed : {true, false})
      for (const CodeItem &old : alignment.oldItems.itemList) {
        bool isFixed = !alignment.oldItems.isEditable(*old.definition);
        if (!old.statement || hasStayed != (isFixed || alignment.identicalItemOf(old)))
          continue;
        for (const ast::CallExpr *call : anyExpressionsIn(old.statement))
          if (StringRef text = spellingOf(call->range), own = spellingOf(old.range);
              own.begin() <= text.begin() && text.end() <= own.end() && kept.extract(codeWithoutLayout(text)).empty() &&
              !isFixed)
            addChange(EasierQuestion,
                      formatv("it changes or drops {0} in {1}", quotedCode(text), old.definition->name.name),
                      editsRestoring(old));
      }
  }

  std::vector<SourceEdit> editsRestoring(const CodeItem &old) const {
    if (const CodeItem *now = alignment.counterpartOf(old))
      return replacementEdits(now->range, spellingOf(old.range));
    return alignment.editsRestoring(old, spellingOf(old.wholeStatement->range));
  }

  const CodeAlignment &alignment;
  const GhostCode &ghosts;
  StringRef system;
  const LoadedModel &oldModel = alignment.oldItems.loaded, &newModel = alignment.newItems.loaded;
  const std::vector<const ast::Definition *> newDefinitions = newModel.definitions();
  const DefinitionGraph definitionGraph{oldModel};
  std::vector<QuestionChange> changes;
};

} // namespace

std::vector<QuestionChange> changesOfQuestion(const CodeAlignment &versions, const GhostCode &ghosts,
                                              StringRef system) {
  return SpecificationComparison(versions, ghosts, system).run();
}

StringSet<> tokensOfGoals(const LoadedModel &loaded, StringRef system) {
  StringSet<> parts = specificationDefinitions(loaded, DefinitionGraph(loaded), system), words;
  for (const ast::Definition *definition : loaded.definitions())
    if (isa<ast::GoalDefinition>(definition) || parts.contains(definition->name.name))
      for (const TextToken &token : tokenize(spellingOf(definition->range)))
        words.insert(token.text);
  return words;
}

} // namespace tenon
