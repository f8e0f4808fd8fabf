//===- SpelledSteps.cpp - The steps whose labels include their arguments --===//
//
// A named step such as `step send(1)` has its arguments in its label, `send.1`, only if some label outside the
// components continues after `send`. Components are compiled before the systems that rename their steps, and before the
// labels of properties are expanded. So this file collects, from the syntax tree, every word that may be followed by
// further parts in a label. A goal is rejected if it names a step's argument in a form that is missed here
// (Check/Goals/MessageLabels.h).
//
//===----------------------------------------------------------------------===//

#include "Analyzer.h"

#include "tenon/Front/Syntax/Walk.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace {

class NonFinalLabelWordCollector {
public:
  NonFinalLabelWordCollector(const StringMap<Declarations::Entry> &sets, const LabelTable &labels)
      : sets(sets), labels(labels) {}

  void addNonFinalWord(StringRef word) { nonFinalWords.insert(word); }

  void scanDefinition(const ast::Definition &definition) {
    indexSpecsByVariable.clear();
    bool isComposite = isa<ast::CompositeDefinition>(definition);
    ast::walk(&definition, [&](ast::Node node) {
      if (const auto *index = node.as<ast::IndexSpec>(); index && index->variable)
        indexSpecsByVariable[index->variable->name].push_back(index);
      if (const auto *constant = node.as<ast::LabelConstantExpr>()) {
        addLastWords(*constant->label, labelConstantWords);
        addNonFinalWordsOf(*constant->label);
      }
      if (const auto *clause = node.as<ast::RelabelClause>(); clause && !clause->isForall()) {
        Words &renaming = lastWordsOfRelabellings.emplace_back();
        addLastWords(*clause->oldLabel, renaming);
        addLastWords(*clause->newLabel, renaming);
        addNonFinalWordsOf(*clause->newLabel);
      }
      if (const auto *label = node.as<ast::LabelElement>(); label && !isComposite)
        addNonFinalWordsOf(*label);
      return true;
    });
  }

  /// Returns the collected words, closed under relabellings. With `/{new/old}`, a label can name a step's argument
  /// after either word, so both are included if one is.
  std::vector<StringRef> closeUnderRelabellings() {
    if (hasNonFinalIndex)
      nonFinalWords.set_union(labelConstantWords);
    for (size_t before = 0; before != nonFinalWords.size();) {
      before = nonFinalWords.size();
      for (const Words &renaming : lastWordsOfRelabellings)
        if (any_of(renaming, [&](StringRef word) { return nonFinalWords.contains(word); }))
          nonFinalWords.set_union(renaming);
    }
    return {nonFinalWords.begin(), nonFinalWords.end()};
  }

private:
  using Words = SetVector<StringRef>;

  void addNonFinalWordsOf(const ast::LabelElement &label) {
    for (const ast::LabelPart &part : label.parts.drop_back()) {
      addWords(part, nonFinalWords);
      hasNonFinalIndex |= part.kind == ast::LabelPart::Kind::Index;
    }
  }

  void addLastWords(const ast::LabelElement &label, Words &words) const { addWords(label.parts.back(), words); }

  void addWords(const ast::LabelPart &part, Words &words) const {
    if (part.kind == ast::LabelPart::Kind::Name) {
      words.insert(part.name);
    } else if (part.kind == ast::LabelPart::Kind::Set) {
      addLastWordsWithin(part.set, words);
    } else {
      addLastWordsWithin(&part.index, words);
      if (const auto *name = dyn_cast_if_present<ast::NameExpr>(part.index.low))
        for (const ast::IndexSpec *binder : indexSpecsByVariable.lookup(name->name))
          addLastWordsWithin(binder, words);
    }
  }

  /// Adds the last words of the labels and named sets within a node.
  void addLastWordsWithin(ast::Node root, Words &words) const {
    auto addSet = [&](StringRef name) {
      for (LabelId label : sets.lookup(name).memberLabels)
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
  StringMap<SmallVector<const ast::IndexSpec *, 1>> indexSpecsByVariable;
  Words nonFinalWords;
  Words labelConstantWords; ///< The last words of quoted labels such as `'red`. Any index may evaluate to one, through
                            ///< a constant or an argument.
  bool hasNonFinalIndex = false;
  std::vector<Words>
      lastWordsOfRelabellings; ///< For each clause of a relabelling, the words that its two labels end with.
};

} // namespace

void Analyzer::collectStepsWithArgsInLabel(ArrayRef<const ast::Definition *> definitions) {
  if (componentDefinitions.empty())
    return;
  NonFinalLabelWordCollector words(sets, *model->labels);
  if (options.spelledSteps)
    for (StringRef word : options.spelledSteps->keys())
      words.addNonFinalWord(word);
  for (const ast::Definition *definition : definitions)
    if (!isa<ast::ComponentDefinition, ast::FunctionDefinition, ast::ChannelDefinition>(definition))
      words.scanDefinition(*definition);
  for (StringRef word : words.closeUnderRelabellings())
    model->source.spelledSteps.try_emplace(word);
}

} // namespace tenon
