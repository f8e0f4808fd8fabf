//===- SpelledSteps.cpp - The steps whose labels include their arguments --===//
//
// A named step such as `step send(1)` has its arguments in its label, `send.1`, only if some label outside the components continues after `send`. Components are compiled before the systems that rename their steps, and before the labels of properties are expanded. So this file collects, from the syntax tree, every word that may be followed by further parts in a label. A goal is rejected if it names a step's argument in a form that is missed here (Check/Goals/MessageLabels.h).
//
//===----------------------------------------------------------------------===//

#include "Analyzer.h"

#include "tenon/Front/Syntax/Walk.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace {

class SpelledWords {
public:
  SpelledWords(const StringMap<Declarations::Entry> &sets, const LabelTable &labels) : sets(sets), labels(labels) {}

  void add(StringRef word) { followed.insert(word); }

  void read(const ast::Definition &definition) {
    variables.clear();
    bool isComposite = isa<ast::CompositeDefinition>(definition);
    ast::walk(&definition, [&](ast::Node node) {
      if (const auto *index = node.as<ast::IndexSpec>(); index && index->variable)
        variables[index->variable->name].push_back(index);
      if (const auto *constant = node.as<ast::LabelConstantExpr>()) {
        addLastWords(*constant->label, quoted);
        addFollowedWords(*constant->label);
      }
      if (const auto *clause = node.as<ast::RelabelClause>(); clause && !clause->isForall()) {
        Words &renaming = renamings.emplace_back();
        addLastWords(*clause->oldLabel, renaming);
        addLastWords(*clause->newLabel, renaming);
        addFollowedWords(*clause->newLabel);
      }
      if (const auto *label = node.as<ast::LabelElement>(); label && !isComposite)
        addFollowedWords(*label);
      return true;
    });
  }

  /// Returns the collected words, closed under relabellings. With `/{new/old}`, a label can name a step's argument after either word, so both are included if one is.
  std::vector<StringRef> finish() {
    if (hasFollowedIndex)
      followed.set_union(quoted);
    for (size_t before = 0; before != followed.size();) {
      before = followed.size();
      for (const Words &renaming : renamings)
        if (any_of(renaming, [&](StringRef word) { return followed.contains(word); }))
          followed.set_union(renaming);
    }
    return {followed.begin(), followed.end()};
  }

private:
  using Words = SetVector<StringRef>;

  void addFollowedWords(const ast::LabelElement &label) {
    for (const ast::LabelPart &part : label.parts.drop_back()) {
      addWords(part, followed);
      hasFollowedIndex |= part.kind == ast::LabelPart::Kind::Index;
    }
  }

  void addLastWords(const ast::LabelElement &label, Words &words) const { addWords(label.parts.back(), words); }

  void addWords(const ast::LabelPart &part, Words &words) const {
    if (part.kind == ast::LabelPart::Kind::Name) {
      words.insert(part.name);
    } else if (part.kind == ast::LabelPart::Kind::Set) {
      addMembers(part.set, words);
    } else {
      addMembers(&part.index, words);
      if (const auto *name = dyn_cast_if_present<ast::NameExpr>(part.index.low))
        for (const ast::IndexSpec *binder : variables.lookup(name->name))
          addMembers(binder, words);
    }
  }

  /// Adds the last words of the labels and named sets within a node.
  void addMembers(ast::Node root, Words &words) const {
    auto addSet = [&](StringRef name) {
      for (LabelId label : sets.lookup(name).labels)
        words.insert(labels.path(label).back().text());
    };
    ast::walk(root, [&](ast::Node node) {
      if (const auto *label = node.as<ast::LabelElement>(); label && !label->parts.back().name.empty())
        words.insert(label->parts.back().name);
      if (const auto *set = node.as<ast::LabelSet>())
        addSet(set->name.name);
      if (const auto *name = node.as<ast::NameExpr>())
        addSet(name->name);
      return true;
    });
  }

  const StringMap<Declarations::Entry> &sets;
  const LabelTable &labels;
  /// The index variables that the current definition has bound so far.
  StringMap<SmallVector<const ast::IndexSpec *, 1>> variables;
  Words followed;
  Words quoted; ///< The last words of quoted labels such as `'red`. Any index may evaluate to one, through a constant or an argument.
  bool hasFollowedIndex = false;
  std::vector<Words> renamings; ///< For each clause of a relabelling, the words that its two labels end with.
};

} // namespace

void Analyzer::collectSpelledSteps(ArrayRef<const ast::Definition *> definitions) {
  if (componentDefinitions.empty())
    return;
  SpelledWords words(sets, *model->labels);
  if (options.spelledSteps)
    for (StringRef word : options.spelledSteps->keys())
      words.add(word);
  for (const ast::Definition *definition : definitions)
    if (!isa<ast::ComponentDefinition, ast::FunctionDefinition, ast::ChannelDefinition>(definition))
      words.read(*definition);
  for (StringRef word : words.finish())
    model->source.spelledSteps.try_emplace(word);
}

} // namespace tenon
