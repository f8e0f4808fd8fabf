//===- ConnectionEdits.cpp - Parts and prefixes that a composition lacks --===//
//
// Processes synchronize only on equal labels. So a lock protects nothing if the composition omits it, or if it lacks
// the prefixes of its users, as in `(a:USER || b:USER || LOCK)`. These edits take the prefixes from the other operands.
//
//===----------------------------------------------------------------------===//

#include "EditFamilies.h"

#include "llvm/ADT/SetOperations.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace {

class ConnectionEditor : DefinitionEditor {
public:
  explicit ConnectionEditor(const DefinitionEditor &editor) : DefinitionEditor(editor) {}

  void run(const ast::CompositeDefinition &composite) {
    for (const Outline::Operand &operand : editedOutline.compositionOperands)
      if (!system.editContext.fixedDefinitions.contains(operand.instance->name.name))
        connectOperand(*operand.instance);
    for (const ast::Definition *other : system.editContext.otherDefinitions)
      if (isUnused(*other) && !isVariantOfOperand(other->name.name))
        addPart(*composite.body, other->name.name);
  }

private:
  using Texts = SetVector<std::string, std::vector<std::string>, std::set<std::string>>;

  /// The prefixes that would connect a part with the operands that have some of its action names.
  struct Prefixes {
    Texts ofUsers;   ///< The labels of those operands, such as `a` in `a:USER`.
    Texts shared;    ///< The sets that could stand before `::`, such as `{a, b}`.
    Texts inActions; ///< What the processes write before the part's actions, such as `mutex` in `mutex.down`.
    std::set<StringRef> unusedWords; ///< The action names of the part that no other operand has.
  };

  /// Returns the FSP processes that a definition consists of.
  SetVector<const ast::Definition *> processesOf(StringRef name) const {
    const EditContext &context = system.editContext;
    SetVector<const ast::Definition *> all;
    auto add = [&](StringRef part) {
      for (const ast::Definition *definition :
           concat<const ast::Definition *const>(context.systemDefinitions, context.otherDefinitions))
        if (definition->name.name == part)
          all.insert(definition);
    };
    add(name);
    for (size_t visited = 0; visited < all.size();)
      if (const ast::Definition *next = all[visited++]; isa<ast::CompositeDefinition>(next))
        for (Outline outline(*next, context); const Outline::Operand &operand : outline.compositionOperands)
          add(operand.instance->name.name);
    all.remove_if([](const ast::Definition *definition) { return !isa<ast::ProcessDefinition>(definition); });
    return all;
  }

  std::set<StringRef> actionWordsOf(StringRef name) const {
    std::set<StringRef> words;
    for (const ast::Definition *process : processesOf(name))
      for (CodeContents contents(process); const ast::LabelPart *part : contents.actionNameParts)
        words.insert(part->name);
    return words;
  }

  /// Returns true if nothing in the file mentions a definition, and the system has none of its processes.
  bool isUnused(const ast::Definition &definition) const {
    auto isMention = [&](const TextToken &token) {
      return token.text == definition.name.name && !isSliceOf(token.text, spellingOf(definition.range));
    };
    auto isInSystem = [&](const ast::Definition *process) {
      return is_contained(system.editContext.systemDefinitions, process);
    };
    return none_of(fileTokens, isMention) && none_of(processesOf(definition.name.name), isInSystem);
  }

  /// Returns true if an operand has exactly the action names of `part`, which then is another version of that operand.
  bool isVariantOfOperand(StringRef part) const {
    return any_of(editedOutline.compositionOperands, [&](const Outline::Operand &operand) {
      StringRef name = operand.instance->name.name;
      return !system.editContext.fixedDefinitions.contains(name) && actionWordsOf(name) == actionWordsOf(part);
    });
  }

  static StringRef textOf(const ast::LabelElement *label) { return label ? spellingOf(label->range) : ""; }

  /// Returns the members of a prefix that is a list in braces, or else the prefix itself.
  static std::vector<std::string> membersOf(const ast::LabelElement &prefix) {
    const ast::LabelSet *set = prefix.parts.size() == 1 ? prefix.parts.front().set : nullptr;
    if (!set || set->elements.empty())
      return {textOf(&prefix).str()};
    std::vector<std::string> members;
    for (const ast::LabelElement *member : set->elements)
      members.push_back(textOf(member).str());
    return members;
  }

  /// `self` is the operand of the part, or null for a new part.
  Prefixes prefixesFor(StringRef part, const ast::CompositeInstance *self) const {
    std::set<StringRef> words = actionWordsOf(part);
    Prefixes found{{}, {}, {}, words};
    for (const Outline &user : system.outlines)
      for (const Outline::Step *step : user.simpleSteps())
        if (StringRef prefix = system[*step].labelPrefix;
            words.contains(system[*step].baseName) && user.definition.name.name != part && !prefix.empty() &&
            !system.editContext.fixedDefinitions.contains(nameOf(user.definition)))
          found.inActions.insert(prefix.rtrim(". ").str());
    Texts members;
    for (const Outline::Operand &operand : editedOutline.compositionOperands) {
      const ast::CompositeInstance &other = *operand.instance;
      std::set<StringRef> common = set_intersection(words, actionWordsOf(other.name.name));
      if (other.name.name == part || common.empty() || system.editContext.fixedDefinitions.contains(other.name.name))
        continue;
      set_subtract(found.unusedWords, common);
      const ast::LabelElement *label = other.decoration.share ? other.decoration.share : other.decoration.prefix;
      if (!label || &other == self)
        continue;
      found.ofUsers.insert(textOf(label).str());
      found.ofUsers.insert_range(membersOf(*label));
      if (!other.decoration.share)
        members.insert_range(membersOf(*label));
    }
    if (!members.empty())
      found.shared.insert(cat("{", join(members, ", "), "}"));
    return found;
  }

  static std::string decoration(StringRef shared, StringRef label) {
    return cat(shared, shared.empty() ? "" : "::", label, label.empty() ? "" : ":");
  }

  void connectOperand(const ast::CompositeInstance &instance) {
    Prefixes prefixes = prefixesFor(instance.name.name, &instance);
    StringRef shared = textOf(instance.decoration.share), label = textOf(instance.decoration.prefix);
    auto redecorate = [&](StringRef newShared, StringRef newLabel) {
      addReplacement(EditKind::ConnectPart, spellingOf({instance.range.Start, instance.name.range.Start}),
                     decoration(newShared, newLabel), spellingOf(instance.range));
    };
    for (const std::string &users : prefixes.shared) {
      if (label.empty() || !shared.empty() || prefixes.inActions.contains(label.str()))
        redecorate(users, label);
      else if (prefixes.unusedWords.empty()) // Each user has its own copy of a part that only serves the others.
        redecorate(users, "");
    }
    if (!label.empty())
      return;
    for (const std::string &name : prefixes.inActions) {
      redecorate(shared, name);
      for (const std::string &users : prefixes.shared)
        redecorate(users, name);
    }
    if (shared.empty())
      for (const std::string &user : prefixes.ofUsers)
        redecorate("", user);
  }

  void addPart(const ast::CompositeBody &body, StringRef part) {
    Prefixes prefixes = prefixesFor(part, nullptr);
    if (isa<ast::CompositeInstance>(body) || prefixes.unusedWords == actionWordsOf(part))
      return;
    const auto *parallel = dyn_cast<ast::CompositeParallel>(&body);
    auto add = [&](StringRef shared, StringRef label) {
      std::string operand = cat(decoration(shared, label), part);
      addEdit(EditKind::ConnectPart,
              {parallel ? edit(spellingOf(parallel->operands.back()->range).take_back(0), " || " + operand)
                        : edit(spellingOf(body.range), cat("(", operand, " || ", spellingOf(body.range), ")"))},
              cat("the part ", quote(operand), " is added"));
    };
    prefixes.shared.insert("");
    prefixes.inActions.insert("");
    for (const std::string &users : prefixes.shared)
      for (const std::string &name : prefixes.inActions)
        add(users, name);
    for (const std::string &user : prefixes.ofUsers)
      add("", user);
  }

  std::vector<TextToken> fileTokens = codeTokensOf(system.editContext.text);
};

} // namespace

void addConnectionEdits(const DefinitionEditor &editor) {
  if (const auto *composite = dyn_cast<ast::CompositeDefinition>(&editor.editedOutline.definition))
    ConnectionEditor(editor).run(*composite);
}

} // namespace tenon
