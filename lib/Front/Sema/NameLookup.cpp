//===- NameLookup.cpp - Finding the declaration of a name -----------------===//
//
// A name is resolved even where it cannot be used, such as before its definition, so that the editor can follow it in a
// text with errors.
//
// Most kinds of definition have their own name space, and the place decides which is tried first:
// - an index, `a[N]`: variable, set, range, parameter, constant
// - a type, a `choose`, or a quantifier over data: range, set
// - an expression, `N+1`: parameter, constant
// - a composition or a goal: process, composition
// - a formula: fluent, assertion
//
//===----------------------------------------------------------------------===//

#include "tenon/Front/Sema/Meanings.h"

#include "llvm/ADT/StringMap.h"
#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon {

class NameLookup {
public:
  explicit NameLookup(Meanings &meanings) : meanings(meanings) {}

  void run() {
    for (const ast::Definition *next : meanings.definitions())
      if (const auto *set = dyn_cast<ast::SetDefinition>(next))
        for (const ast::LabelPart *member : plainMembersOf(*set))
          setMemberNames.insert(member->name);
      else if (isa<ast::CompositeDefinition>(next))
        recordComponentPrefixes(next, {});
    for (const ast::Definition *next : meanings.definitions()) {
      definition = next;
      const Symbol *own = meanings.symbolAt(definition->name.range);
      ownerSymbol = own ? meanings.idOf(*own) : Meanings::FileScopeOwner;
      variablesByName.clear();
      for (SymbolId id : meanings.variablesByDefinition.lookup(definition))
        variablesByName[meanings.symbols[id].name].push_back(id);
      visit(definition, definition);
      lookUpNamesInDefinitionHead();
    }
  }

private:
  using enum SymbolKind;
  static constexpr SymbolKind SystemSymbolKinds[] = {Process, Component, Import, Property, Composite, Assertion};
  static constexpr SymbolKind PropertySymbolKinds[] = {Process,   Component, Import,    Property,
                                                       Composite, Assertion, Invariant, Progress};

  static std::vector<const ast::LabelPart *> plainMembersOf(const ast::SetDefinition &set) {
    std::vector<const ast::LabelPart *> names;
    for (const ast::LabelElement *label : set.value->elements)
      if (label->parts.size() == 1 && !label->parts.front().name.empty())
        names.push_back(&label->parts.front());
    return names;
  }

  static void addWordsOf(const ast::LabelElement &label, SmallVectorImpl<ast::Identifier> &words) {
    for (const ast::LabelPart &part : label.parts)
      if (!part.name.empty())
        words.push_back({part.name, part.range});
  }

  static SmallVector<ast::Identifier> withMemberNamesAppended(ArrayRef<ast::PathStep> steps,
                                                              SmallVector<ast::Identifier> names) {
    for (const ast::PathStep &step : steps)
      if (!step.index)
        names.push_back(step.name);
    return names;
  }

  /// Records the prefixes of each component in a composition. For `a:(b:C || D)`, C gets `a` and `b`, and D gets `a`.
  void recordComponentPrefixes(ast::Node node, SmallVector<ast::Identifier> prefixes) {
    forEachChild(node, [&](ast::Node child) {
      if (child.is<ast::CompositeBody>())
        recordComponentPrefixes(child, prefixes);
      else if (child.is<ast::LabelElement>())
        walk(child, [&](ast::Node inner) {
          if (const auto *label = inner.as<ast::LabelElement>())
            addWordsOf(*label, prefixes);
          return true;
        });
    });
    if (const auto *instance = node.as<ast::CompositeInstance>())
      if (const Symbol *component = meanings.find(instance->name.name, Component))
        for (const ast::Identifier &prefix : prefixes)
          componentsByPrefixWord[prefix.name].push_back(meanings.idOf(*component));
  }

  const Symbol *resolveName(const ast::Identifier &name, ArrayRef<SymbolKind> kinds,
                            SymbolId within = Meanings::FileScopeOwner) {
    return meanings.recordUse(name.range, meanings.find(name.name, kinds, within));
  }

  /// Records a use of a word in a label. An action needs no declaration, so this may add a symbol, which invalidates
  /// pointers to the others.
  const Symbol *resolveLabelWord(const ast::Identifier &name) {
    if (!meanings.findLabelWord(name.name)) {
      meanings.symbolsByOwnerAndName[{Meanings::FileScopeOwner, name.name}].push_back(meanings.symbols.size());
      meanings.symbols.push_back({Action, name.name, {}, {}, {}});
    }
    return meanings.recordUse(name.range, meanings.findLabelWord(name.name));
  }

  /// Returns the variable with this name in the outermost block of a component, or null.
  const Symbol *findComponentVariable(SymbolId component, StringRef name) const {
    for (SymbolId id : meanings.symbolsByOwnerAndName.lookup({component, name}))
      if (const Symbol &one = meanings.symbols[id];
          one.kind == DataVariable && one.scope.End == meanings.symbols[component].extent.End)
        return &one;
    return nullptr;
  }

  /// Looks up a variable. `isWholeValue` is false if the name is assigned, or followed by an index or a member. A
  /// scalar index variable cannot be meant then, so it does not shadow other variables.
  const Symbol *findVariable(const ast::Identifier &name, bool isWholeValue) {
    const char *place = name.range.Start.getPointer();
    ArrayRef<SymbolId> all = variablesByName[name.name];
    const SymbolId *end =
        partition_point(all, [&](SymbolId id) { return meanings.symbols[id].scope.Start.getPointer() <= place; });
    for (SymbolId id : reverse(all.take_front(end - all.begin()))) {
      const Symbol &one = meanings.symbols[id];
      const auto *index = one.as<ast::IndexSpec>();
      if (place < one.scope.End.getPointer() &&
          (isWholeValue || one.type || (index && index->setVariable()) || meanings.typeOf(one).record))
        return &one;
    }
    if (const auto *goal = dyn_cast<ast::GoalDefinition>(definition);
        goal && goal->goal == ast::GoalDefinition::GoalKind::Contract)
      if (const Symbol *component = meanings.find(goal->subject.name, Component))
        if (const Symbol *own = findComponentVariable(meanings.idOf(*component), name.name))
          return own;
    if (const Symbol *shared = meanings.find(name.name, SharedVariable))
      return shared;
    return isa<ast::ComponentDefinition>(definition) ? findComponentVariable(ownerSymbol, name.name) : nullptr;
  }

  /// Resolves a chain of member names such as `a.b`, starting in the record type `whole`. Returns whether all were
  /// found.
  bool resolveMembers(SourceType whole, ArrayRef<ast::Identifier> names) {
    for (const ast::Identifier &name : names) {
      const Symbol *member = whole.record ? resolveName(name, Member, meanings.idOf(*whole.record)) : nullptr;
      if (!member)
        return false;
      whole = meanings.typeOf(*member);
    }
    return true;
  }

  bool resolveVariableAndMembers(const Symbol *variable, ArrayRef<ast::Identifier> names) {
    return meanings.recordUse(names.front().range, variable) &&
           resolveMembers(meanings.typeOf(*variable), names.drop_front());
  }

  /// Resolves a path such as `Client.pw` or `c[1].pw`, whose first names select the variable's component. One condition
  /// can apply to several systems, so every component that has such a prefix anywhere is considered.
  void resolvePathIntoComponent(ArrayRef<ast::Identifier> names) {
    std::vector<SymbolId> components;
    for (; !names.empty(); names = names.drop_front()) {
      const Symbol *found = nullptr;
      for (SymbolId component : components)
        if (const Symbol *variable = findComponentVariable(component, names.front().name)) {
          found = found ? found : variable;
          meanings.symbolPairsSharingName.emplace_back(meanings.idOf(*found), meanings.idOf(*variable));
        }
      if (resolveVariableAndMembers(found, names) || (found && meanings.typeOf(*found).record) || names.size() == 1)
        return;
      if (const Symbol *component = resolveName(names.front(), SystemSymbolKinds)) {
        components = {meanings.idOf(*component)};
      } else if (const Symbol *word = resolveLabelWord(names.front());
                 word->kind == Channel && names[1].name == "item") {
        resolveMembers(meanings.typeOf(*word), names.drop_front(2));
        return;
      } else if (components.empty()) {
        components = componentsByPrefixWord.lookup(word->name);
      }
    }
  }

  void resolvePath(const ast::PathExpr &path) {
    SmallVector<ast::Identifier> names = withMemberNamesAppended(path.steps, {path.root});
    const Symbol *variable = findVariable(path.root, /*isWholeValue=*/false);
    bool mayBePrefix = !isa<ast::ComponentDefinition>(definition) && componentsByPrefixWord.contains(path.root.name);
    if (!resolveVariableAndMembers(variable, names) && (!variable || mayBePrefix))
      resolvePathIntoComponent(names);
  }

  void resolveNameInExpression(const ast::Identifier &name) {
    const Symbol *variable = findVariable(name, /*isWholeValue=*/true);
    bool isLater =
        variable && variable->scope.isValid() && variable->scope.Start.getPointer() > name.range.Start.getPointer();
    if (setMemberNames.contains(name.name) && (!variable || isLater))
      resolveLabelWord(name);
    else if (!meanings.recordUse(name.range, variable))
      resolveName(name, {Constant, Range, Set, Record, Type});
  }

  /// Resolves a callee as a function, and returns whether it is one. Inside a function `f`, a call of `f` means the
  /// operation `f`, if there is one.
  bool resolveCalleeAsFunction(const ast::LabelElement &callee) {
    const ast::LabelPart &name = callee.parts.back();
    const Symbol *function = callee.parts.size() == 1 ? meanings.find(name.name, Function, ownerSymbol) : nullptr;
    function = function ? function : meanings.find(name.name, Function);
    bool isWithin = function && function->extent.Start.getPointer() < name.range.Start.getPointer() &&
                    name.range.Start.getPointer() < function->extent.End.getPointer();
    return !(isWithin && meanings.find(name.name, Operation)) && meanings.recordUse(name.range, function);
  }

  void resolveLabel(const ast::LabelElement &label, ast::Node user) {
    using Kind = ast::SimpleStatement::Kind;
    SmallVector<ast::Identifier> words;
    addWordsOf(label, words);
    if (words.empty() || words.front().name == HoleSpelling)
      return;
    if (label.form != ast::CallForm::Plain) {
      if (label.form == ast::CallForm::Spawn)
        resolveName(words.front(), Component);
      return;
    }
    const auto *step = user.as<ast::SimpleStatement>();
    const auto *action = user.as<ast::Action>();
    bool isPlace = step ? step->place == &label || step->kind == Kind::Assign || step->kind == Kind::Step
                        : action && (action->place == &label || action->kind == ast::Action::Kind::Assign);
    bool isCallee = user.is<ast::CallExpr>() || (step && step->kind == Kind::Call);
    bool mayBeMutex = (isCallee && words.size() > 1) || user.is<ast::SynchronizedStatement>();
    const Symbol *variable = isPlace || mayBeMutex ? findVariable(words.front(), /*isWholeValue=*/false) : nullptr;
    bool isObject =
        variable &&
        (variable->isMutex() ||
         (variable->type && is_contained({ast::ThreadWord, ast::MutexWord, ast::CondWord}, variable->type->name.name)));
    if (isPlace || isObject)
      resolveVariableAndMembers(variable, words);
    else
      for (const ast::Identifier &word : drop_end(words, isCallee && resolveCalleeAsFunction(label) ? 1 : 0))
        if (&word == &words.back() || !resolveName(word, Component)) // A thread's action begins with the thread's name.
          resolveLabelWord(word);
  }

  /// Resolves the name of a type. If a set is used as a type, each of its members gets its place in the set as its
  /// definition.
  void resolveTypeName(const ast::TypeName &type) {
    const Symbol *named = resolveName(type.name, {Range, Record, Set, Type, Constant});
    if (const auto *set = named ? named->as<ast::SetDefinition>() : nullptr)
      for (const ast::LabelPart *member : plainMembersOf(*set)) {
        SymbolId id = meanings.idOf(*resolveLabelWord({member->name, member->range}));
        if (Symbol &word = meanings.symbols[id]; !word.definition.isValid()) {
          word.definition = member->range;
          word.extent = set->range;
        }
      }
  }

  void resolveProcessReference(const ast::ReferenceBody &reference) {
    for (const ast::SequentialCall &call : reference.calls)
      if (!resolveName(call.name, SystemSymbolKinds))
        resolveName(call.name, LocalProcess, ownerSymbol);
    if (!resolveName(reference.target, LocalProcess, ownerSymbol))
      resolveName(reference.target, SystemSymbolKinds);
  }

  /// Resolves the names in a node. The children come first, since a member depends on the type of the expression before
  /// it.
  void visit(ast::Node node, ast::Node user) {
    forEachChild(node, [&](ast::Node child) { visit(child, node); });
    if (const auto *name = node.as<ast::NameExpr>()) {
      resolveNameInExpression({name->name, name->range});
    } else if (const auto *index = node.as<ast::IndexSpec>()) {
      bool isOverData = user.is<ast::QuantifierExpr, ast::ChooseStatement, ast::ForEachStatement>();
      if (const auto *domain = dyn_cast_or_null<ast::NameExpr>(index->low); domain && !index->high)
        resolveName({domain->name, domain->range}, {isOverData ? Range : Set, isOverData ? Set : Range});
    } else if (const auto *path = node.as<ast::PathExpr>()) {
      resolvePath(*path);
    } else if (const auto *part = node.as<ast::PartExpr>()) {
      resolveMembers(meanings.typeOf(*part->whole), withMemberNamesAppended(part->steps, {}));
    } else if (const auto *label = node.as<ast::LabelElement>()) {
      resolveLabel(*label, user);
    } else if (const auto *set = node.as<ast::LabelSet>()) {
      if (!resolveName(set->name, {Set, Range, Type, Component}) && setMemberNames.contains(set->name.name))
        resolveLabelWord(set->name);
    } else if (const auto *type = node.as<ast::TypeName>()) {
      resolveTypeName(*type);
    } else if (const auto *reference = node.as<ast::ReferenceBody>()) {
      resolveProcessReference(*reference);
    } else if (const auto *instance = node.as<ast::CompositeInstance>()) {
      resolveName(instance->name, SystemSymbolKinds);
    } else if (const auto *formula = node.as<ast::NameFormula>()) {
      resolveName(formula->name, {Fluent, user.is<ast::GoalDefinition>() ? Set : Assertion, Assertion, Invariant});
    }
  }

  /// Looks up the names that are stored in the definition itself and not in its child nodes.
  void lookUpNamesInDefinitionHead() {
    if (const auto *goal = dyn_cast<ast::GoalDefinition>(definition)) {
      resolveName(goal->subject, SystemSymbolKinds);
      resolveName(goal->system, SystemSymbolKinds);
      resolveName(goal->property, PropertySymbolKinds);
      if (goal->every)
        resolveName(*goal->every, Constant);
      for (const auto &clause :
           concat<const ast::GoalDefinition::Clause>(goal->assumptions, goal->guarantees, goal->followed))
        resolveName(clause.name, PropertySymbolKinds);
    } else if (const auto *spec = dyn_cast<ast::SpecDefinition>(definition)) {
      for (const ast::SpecDefinition::Member &member : spec->members)
        for (const ast::Identifier &item : member.items)
          if (member.word.name != "safety" || !resolveName(item, SystemSymbolKinds))
            resolveName(item, {Assertion, Invariant, Fluent});
    } else if (const auto *named = dyn_cast<ast::TypedefDefinition>(definition); named && named->repeatsName()) {
      resolveName(named->name, {Range, Record, Set});
    } else if (const auto *animation = dyn_cast<ast::AnimationDefinition>(definition)) {
      resolveName(animation->target.value_or(ast::Identifier()), SystemSymbolKinds);
      for (const ast::AnimationDefinition::Part &part : animation->parts)
        resolveName(part.name, Menu);
    } else if (const auto *composite = dyn_cast<ast::CompositeDefinition>(definition); composite && composite->spec) {
      resolveName(composite->spec->name, Spec);
    }
  }

  Meanings &meanings;
  StringSet<> setMemberNames;                              ///< The members of all sets.
  StringMap<std::vector<SymbolId>> componentsByPrefixWord; ///< For each word in a prefix, the components that have it.
  // The state for the current definition.
  const ast::Definition *definition = nullptr;
  SymbolId ownerSymbol = Meanings::FileScopeOwner;
  StringMap<std::vector<SymbolId>> variablesByName;
};

void Meanings::lookUpNames() {
  NameLookup(*this).run();
}

} // namespace tenon
