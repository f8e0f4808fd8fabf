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

  void run() {
    for (const Outline::Operand &operand : editedOutline.compositionOperands)
      if (!system.editContext.fixedDefinitions.contains(operand.instance->name.name))
        connectOperand(*operand.instance);
    for (const ast::Definition *other : system.editContext.otherDefinitions)
      if (std::vector<Member> members = membersOf(*other);
          !hasProcessOfSystem(members) && !isOtherVersionOfPart(members))
        addPart(*cast<ast::CompositeDefinition>(editedOutline.definition).body, *other);
  }

private:
  using Texts = SetVector<std::string, std::vector<std::string>, std::set<std::string>>;

  /// An FSP process within a composition, with one of the prefixes that it gets there.
  struct Member {
    const ast::Definition *process = nullptr;
    std::string prefix = {};
    bool isShared = false; ///< True if the prefix comes from a `::`.
  };

  /// The prefixes that would connect a part with the processes that have some of its action names.
  struct Prefixes {
    Texts ofUsers;   ///< The labels of those processes, such as `a` in `a:USER`.
    Texts shared;    ///< The sets that could stand before `::`, such as `{a, b}`.
    Texts inActions; ///< What the processes write before the part's actions, such as `mutex` in `mutex.down`.
    std::map<StringRef, Texts> usersOfWord = {}; ///< The labels of the processes that have each action name.
    std::set<StringRef> unusedWords = {};        ///< The action names of the part that no other process has.
  };

  const ast::Definition *findDefinition(StringRef name) const {
    for (const ast::Definition *definition : concat<const ast::Definition *const>(system.editContext.systemDefinitions,
                                                                                  system.editContext.otherDefinitions))
      if (definition->name.name == name)
        return definition;
    return nullptr;
  }

  static StringRef textOf(const ast::LabelElement *label) { return label ? spellingOf(label->range) : ""; }

  /// Returns the members with a label in front of their prefixes. A list in braces gives one member for each element.
  static std::vector<Member> labeled(ArrayRef<Member> members, const ast::LabelElement &label, bool isShared) {
    const ast::LabelSet *set = label.parts.size() == 1 ? label.parts.front().set : nullptr;
    const ast::LabelElement *whole = &label;
    std::vector<Member> result;
    for (const ast::LabelElement *element : set && !set->elements.empty() ? set->elements : ArrayRef(whole))
      for (const Member &member : members) {
        StringRef inner = isShared ? "" : StringRef(member.prefix);
        result.push_back({member.process,
                          cat(textOf(element), inner.empty() || inner.starts_with('[') ? "" : ".", inner),
                          isShared || member.isShared});
      }
    return result;
  }

  /// Returns the processes of a part of a composition. The labels and `forall`s around `place` are left out of their
  /// prefixes, since a part at that place gets them too.
  std::vector<Member> membersOf(const ast::CompositeBody *body, StringRef place) {
    std::vector<Member> members;
    if (!body)
      return members;
    bool isAroundPlace = !place.empty() && isSliceOf(place, spellingOf(body->range));
    if (const auto *conditional = dyn_cast<ast::CompositeIf>(body)) {
      for (const ast::CompositeIf::Branch &branch : conditional->branches)
        append_range(members, membersOf(branch.body, place));
      append_range(members, membersOf(conditional->otherwise, place));
      return members;
    }
    if (const auto *forall = dyn_cast<ast::CompositeForall>(body)) {
      members = membersOf(forall->body, place);
      for (const ast::IndexSpec &index : forall->indices)
        for (Member &member : members)
          if (index.variable && !isAroundPlace)
            member.prefix = withRangeForIndex(member.prefix, index);
      return members;
    }
    const auto *instance = dyn_cast<ast::CompositeInstance>(body);
    const auto *parallel = dyn_cast<ast::CompositeParallel>(body);
    if (parallel)
      for (const ast::CompositeBody *operand : parallel->operands)
        append_range(members, membersOf(operand, place));
    else if (const ast::Definition *definition = findDefinition(instance->name.name); definition && !isAroundPlace)
      members = membersOf(*definition);
    const ast::Decoration &labels = parallel ? parallel->decoration : instance->decoration;
    if (labels.prefix && !isAroundPlace)
      members = labeled(members, *labels.prefix, /*isShared=*/false);
    if (labels.share && !isAroundPlace)
      members = labeled(members, *labels.share, /*isShared=*/true);
    return members;
  }

  std::vector<Member> membersOf(const ast::Definition &definition, StringRef place = {}) {
    if (isa<ast::ProcessDefinition>(definition))
      return {{&definition}};
    const auto *composite = dyn_cast<ast::CompositeDefinition>(&definition);
    if (!composite || !openCompositions.insert(composite).second)
      return {};
    std::vector<Member> members = membersOf(composite->body, place);
    openCompositions.erase(composite);
    return members;
  }

  /// Turns `p[i]` into `p[1..N]`, for the index `i:1..N`.
  static std::string withRangeForIndex(StringRef prefix, const ast::IndexSpec &index) {
    size_t at = prefix.find(cat("[", index.variable->name, "]"));
    return at == StringRef::npos ? prefix.str()
                                 : withPartReplaced(prefix, prefix.substr(at + 1, index.variable->name.size()),
                                                    spellingOf(index.range).split(':').second.trim());
  }

  static std::set<StringRef> actionWordsOf(ArrayRef<Member> members) {
    std::set<StringRef> words;
    for (const Member &member : members)
      for (CodeContents contents(member.process); const ast::LabelPart *part : contents.actionNameParts)
        words.insert(part->name);
    return words;
  }

  bool hasProcessOfSystem(ArrayRef<Member> part) const {
    return any_of(part,
                  [&](const Member &one) { return is_contained(system.editContext.systemDefinitions, one.process); });
  }

  /// Returns true if the system has another version of a part: a process with the same action names that is not one of
  /// the labeled users.
  bool isOtherVersionOfPart(ArrayRef<Member> part) {
    return any_of(membersOf(editedOutline.definition), [&](const Member &own) {
      return (own.prefix.empty() || own.isShared) && actionWordsOf(own) == actionWordsOf(part) &&
             !system.editContext.fixedDefinitions.contains(nameOf(*own.process));
    });
  }

  /// `place` is the text of the part's operand, or the place where a new part goes.
  Prefixes prefixesFor(const ast::Definition &part, StringRef place) {
    std::vector<Member> own = membersOf(part);
    std::set<StringRef> words = actionWordsOf(own);
    auto isPartner = [&](const ast::Definition *definition) {
      return !std::ranges::contains(own, definition, &Member::process) &&
             !system.editContext.fixedDefinitions.contains(nameOf(*definition));
    };
    Prefixes found{.ofUsers = {}, .shared = {}, .inActions = {}, .unusedWords = words};
    for (const Outline &user : system.outlines)
      for (const Outline::Step *step : user.simpleSteps())
        if (StringRef prefix = system[*step].labelPrefix;
            words.contains(system[*step].baseName) && !prefix.empty() && isPartner(&user.definition))
          found.inActions.insert(prefix.rtrim(". ").str());
    Texts users;
    for (const Member &member : membersOf(editedOutline.definition, place)) {
      std::set<StringRef> common = set_intersection(words, actionWordsOf(member));
      if (common.empty() || !isPartner(member.process))
        continue;
      set_subtract(found.unusedWords, common);
      if (member.prefix.empty())
        continue;
      found.ofUsers.insert(member.prefix);
      if (member.isShared)
        continue;
      users.insert(member.prefix);
      for (StringRef word : common)
        found.usersOfWord[word].insert(member.prefix);
    }
    if (!users.empty())
      found.shared.insert(cat("{", join(users, ", "), "}"));
    if (users.size() > 1)
      found.ofUsers.insert(found.shared.front());
    return found;
  }

  static std::string decoration(StringRef shared, StringRef label) {
    return cat(shared, shared.empty() ? "" : "::", label, label.empty() ? "" : ":");
  }

  /// Returns a relabeling such as `/{{a, b}.get/get}`, which shares each action only with the processes that have it.
  static std::string relabeling(const Prefixes &prefixes) {
    std::vector<std::string> clauses;
    for (const auto &[word, users] : prefixes.usersOfWord)
      clauses.push_back(
          cat(users.size() == 1 ? users.front() : cat("{", join(users, ", "), "}"), ".", word, "/", word));
    return clauses.empty() ? "" : cat("/{", join(clauses, ", "), "}");
  }

  void connectOperand(const ast::CompositeInstance &instance) {
    const ast::Definition *part = findDefinition(instance.name.name);
    if (!part)
      return;
    Prefixes prefixes = prefixesFor(*part, spellingOf(instance.range));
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
    if (!shared.empty())
      return;
    for (const std::string &user : prefixes.ofUsers)
      redecorate("", user);
    if (StringRef all = spellingOf(instance.range); !instance.decoration.hasRelabels)
      addReplacement(EditKind::ConnectPart, all, cat(all, relabeling(prefixes)));
  }

  void addPart(const ast::CompositeBody &body, const ast::Definition &part) {
    const auto *parallel = dyn_cast<ast::CompositeParallel>(&body);
    Prefixes prefixes = prefixesFor(part, parallel ? spellingOf(body.range).take_back() : "");
    if (isa<ast::CompositeInstance>(body) || prefixes.unusedWords == actionWordsOf(membersOf(part)))
      return;
    auto add = [&](StringRef shared, StringRef label, StringRef relabels = "") {
      std::string operand = cat(decoration(shared, label), part.name.name, relabels);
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
    add("", "", relabeling(prefixes));
  }

  std::set<const ast::Definition *> openCompositions; ///< Those that membersOf() is in. A composition may be recursive.
};

} // namespace

void addConnectionEdits(const DefinitionEditor &editor) {
  if (isa<ast::CompositeDefinition>(editor.editedOutline.definition))
    ConnectionEditor(editor).run();
}

} // namespace tenon
