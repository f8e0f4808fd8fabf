//===- LabelSlips.cpp - Misspelt labels in hiding and relabelling ---------===//

#include "NetworkRules.h"

#include "tenon/Core/Lts/LabelSpelling.h"
#include "tenon/Lower/Lower.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {
struct WrittenLabels {
  std::vector<LabelId> labels;
  std::vector<SMRange> places; ///< Of each label.
  // In relabelling, of each label:
  std::vector<LabelId> newLabels;
  std::vector<const RelabelPattern *> clauses;

  void add(ArrayRef<LabelId> more, SMRange place) {
    labels.insert(labels.end(), more.begin(), more.end());
    places.resize(labels.size(), place);
  }
};
} // namespace

static void collect(Evaluator &evaluator, const SetPattern &set, const Environment &env, WrittenLabels &written) {
  std::vector<LabelId> labels;
  if (set.kind != SetPattern::Kind::Explicit) {
    if (evaluator.expandSet(set, env, labels))
      written.add(labels, set.range);
    return;
  }
  for (const LabelPattern *element : set.elements) {
    labels.clear();
    if (evaluator.expandAll(*element, env, labels))
      written.add(labels, element->range);
  }
}

static bool collect(Evaluator &evaluator, ArrayRef<const RelabelPattern *> clauses, Environment &env,
                    WrittenLabels &written) {
  for (const RelabelPattern *clause : clauses) {
    std::vector<LabelId> labels;
    // Variables of the new label are bound in the old one.
    auto collectOld = [&](LabelId newLabel) {
      bool isGood = evaluator.expandAll(*clause->oldLabel, env, labels);
      written.newLabels.resize(written.labels.size() + labels.size(), newLabel);
      return isGood;
    };
    bool good = clause->newLabel ? evaluator.expand(*clause->newLabel, env, collectOld)
                                 : evaluator.forEachIndex(clause->indices, env, [&](ArrayRef<Value>) {
                                     return collect(evaluator, clause->clauses, env, written);
                                   });
    if (!good)
      return false;
    if (clause->oldLabel)
      written.add(labels, clause->oldLabel->range);
    written.clauses.resize(written.labels.size(), clause);
  }
  return true;
}

/// A model of processes keeps the verdicts of LTSA, so it gets only a warning.
static void reportSlips(DiagnosticEngine &diagnostics, DenseSet<const char *> &warned, const WrittenLabels &written,
                        const Alphabet &alphabet, const Twine &owner, const Model &model) {
  for (const LabelTypo &slip : findLabelTypos(written.labels, alphabet)) {
    SMRange place = written.places[slip.index];
    if (!warned.insert(place.Start.getPointer()).second)
      continue;
    std::string text = ("'" + alphabet.table()->text(written.labels[slip.index]) + "' is no action of " + owner +
                        "; did you mean '" + slip.intendedLabel + "'?")
                           .str();
    if (model.components.empty())
      diagnostics.warning(Warning::UnmatchedLabel, place, text);
    else
      diagnostics.refuse(Warning::UnmatchedLabel, place, text);
  }
}

static StringRef spelling(SMRange range) {
  return {range.Start.getPointer(), static_cast<size_t>(range.End.getPointer() - range.Start.getPointer())};
}

/// `{x.a/go}` where `x.a` is an action, and `go` is none.
static void noteReversal(Diagnostic &warning, const RelabelPattern &clause, StringRef newName) {
  StringRef newText = spelling(clause.newLabel->range), oldText = spelling(clause.oldLabel->range);
  bool isShown = !newText.contains(':') && !newText.contains('\n') && !oldText.contains('\n');
  warning.note(Twine("the new name stands first, `new/old`; ") +
               (isShown ? "to rename '" + newName + "', write `" + oldText + "/" + newText + "`"
                        : "'" + newName + "' is an action that could be renamed"));
}

/// The labels of one clause stand together: it is of use if one of them is there.
static void warnOfNothing(DiagnosticEngine &diagnostics, DenseSet<const char *> &warned, const WrittenLabels &written,
                          const Alphabet &alphabet, const Twine &owner) {
  if (written.labels.size() > tuning::MaxLabelsForUnusedClauseCheck ||
      alphabet.size() > tuning::MaxLabelsForUnusedClauseCheck)
    return;
  LabelSpelling spelling(alphabet);
  const LabelTable &table = *alphabet.table();
  for (size_t i = 0; i < written.labels.size();) {
    size_t first = i;
    bool isThere = false, isReversed = true;
    for (; i < written.labels.size() && written.places[i].Start == written.places[first].Start; ++i) {
      isThere |= spelling.matches(table.path(written.labels[i]));
      isReversed &= spelling.matches(table.path(written.newLabels[i]));
    }
    if (isThere || !warned.insert(written.places[first].Start.getPointer()).second)
      continue;
    Diagnostic &warning = diagnostics.warning(Warning::UnmatchedLabel, written.places[first],
                                              "'" + table.text(written.labels[first]) + "' is no action of " + owner +
                                                  ", so this renames nothing");
    if (isReversed)
      noteReversal(warning, *written.clauses[first], table.text(written.newLabels[first]));
  }
}

void Lowering::warnOfSlips(const HidingPattern &pattern, const Environment &env, const Alphabet &alphabet,
                           StringRef owner) {
  WrittenLabels written;
  collect(evaluator, *pattern.set, env, written);
  reportSlips(diagnostics, slipsReported, written, alphabet, "'" + owner + "'", model);
}

void Lowering::warnOfSlips(ArrayRef<const RelabelPattern *> clauses, Environment &env, const Alphabet &alphabet,
                           StringRef owner, bool isAlone) {
  WrittenLabels written;
  if (!collect(evaluator, clauses, env, written))
    return;
  std::string whose = owner.empty() ? "what is relabelled here" : ("'" + owner + "'").str();
  reportSlips(diagnostics, slipsReported, written, alphabet, whose, model);
  if (isAlone && model.components.empty()) // Channels have other labels before they are joined.
    warnOfNothing(diagnostics, slipsReported, written, alphabet, whose);
}

void Lowering::warnOfSlips(const SystemModel &system, ArrayRef<LeafAction> actions) {
  struct Subject {
    std::string owner;
    DenseSet<LabelId> labels = {};
  };
  MapVector<const LabelOperation *, Subject> subjects;
  DenseSet<const LabelOperation *> borders;
  for (const SystemLeaf &leaf : system.leaves)
    for (auto [level, operation] : enumerate(leaf.operations)) {
      if (operation->kind == LabelOperation::Kind::CompositeBoundary && !borders.insert(operation).second)
        break; // From here on the owners are those of an earlier leaf.
      if (!operation->body && operation->hidingScope == 0)
        continue;
      std::string owner =
          operation->body ? leaf.operandName(*model.labels, level) : operation->composite->name.text.str();
      if (Subject &subject = subjects.insert({operation, {owner}}).first->second; subject.owner != owner)
        subject.owner.clear();
    }
  for (const LeafAction &action : subjects.empty() ? ArrayRef<LeafAction>() : actions) {
    // If the label has come here from another leaf, its way from here on is known.
    ArrayRef<const LabelOperation *> own = system.leaves[action.leaf].operations;
    own = own.drop_while(
        [](const LabelOperation *first) { return first->kind == LabelOperation::Kind::CompositeBoundary; });
    if (own.empty() || (subjects.contains(own.front()) && subjects[own.front()].labels.contains(action.label)))
      continue;
    traceLabelRenaming(
        action.label, system.leaves[action.leaf], *model.labels, [&](ArrayRef<LabelId> way, size_t hiddenAt) {
          for (auto [operation, label] : zip(system.leaves[action.leaf].operations, way.take_front(hiddenAt + 1)))
            if (operation->body || operation->hidingScope != 0)
              subjects[operation].labels.insert(label);
        });
  }
  for (auto &[operation, subject] : subjects) {
    Environment env(ArrayRef(operation->environment));
    Alphabet alphabet(model.labels, std::vector(subject.labels.begin(), subject.labels.end()));
    if (operation->body) // What one copy does not have, another may.
      warnOfSlips(operation->body->relabels, env, alphabet, subject.owner,
                  !operation->isInsideForall && operation->composite->parameters.empty());
    else
      warnOfSlips(*operation->composite->hiding, env, alphabet, subject.owner);
  }
}

} // namespace tenon
