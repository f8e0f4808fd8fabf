//===- EnclosingEdits.cpp - Edits that wrap steps in other steps ----------===//

#include "EditFamilies.h"

using namespace llvm;

namespace tenon {

namespace {

class EnclosingEditor : DefinitionEditor {
public:
  explicit EnclosingEditor(const DefinitionEditor &editor) : DefinitionEditor(editor) {
    for (const Outline &other : system.outlines)
      for (const Outline::StepSequence &sequence : other.sequences)
        for (auto [i, first] : enumerate(sequence.steps))
          for (const Outline::Step &second : drop_begin(sequence.steps, i + 1))
            recordEnclosingPair(system[first], system[second]);
  }

  void wrapAllRangesInPairs() { forEachStepRange(&EnclosingEditor::wrapRangeInPairs); }
  void makeAllRangesAtomic() { forEachStepRange(&EnclosingEditor::makeAtomic); }

private:
  void forEachStepRange(void (EnclosingEditor::*editStretch)(const Outline::StepSequence &, size_t at, size_t end)) {
    for (const Outline::StepSequence &sequence : editedOutline.sequences)
      for (auto [at, step] : enumerate(sequence.steps)) {
        currentFunction = step.scope.function;
        for (size_t end = at + 1; end < sequence.steps.size(); ++end)
          (this->*editStretch)(sequence, at, end);
      }
  }

  bool mayEncloseOtherSteps(const StepSummary &step) const {
    if (step.kind == StepSummary::Kind::Compound || step.hasAssignment)
      return false;
    return step.isCallWithoutArguments ? !system.operationsOfSameProvider(step.baseName).empty()
                                       : vocabulary.countOccurrencesOf(step.key) == 0;
  }

  /// Records two steps that occur in this order as a pair that could enclose other steps, like `lock()` and `unlock()`.
  /// They must be argument-free calls of one component, or steps that the edited definition does not have yet.
  void recordEnclosingPair(const StepSummary &first, const StepSummary &second) {
    if (mayEncloseOtherSteps(first) && mayEncloseOtherSteps(second) && first.key != second.key &&
        system.operationsOfSameProvider(first.baseName) == system.operationsOfSameProvider(second.baseName) &&
        (first.kind != StepSummary::Kind::Call ||
         system.normalizedCode.isSameCode(first.labelPrefix, second.labelPrefix)))
      enclosingPairs.insert({{first.key, second.key}, {&first, &second}});
  }

  void wrapRangeInPairs(const Outline::StepSequence &sequence, size_t at, size_t end) {
    const Outline::Step &step = sequence.steps[at], &last = sequence.steps[end - 1];
    const Vocabulary::CandidateList<StepSummary> &known = vocabulary.insertableStepsIn(step.scope);
    StringRef inner = textBetween(step.text.begin(), last.text.end());
    std::string quoted = quote(inner);
    for (auto [opening, closing] : make_second_range(enclosingPairs)) {
      if (!known.contains(opening->key) || !known.contains(closing->key))
        continue;
      std::string first = opening->text(), second = closing->text();
      ModelEdit &made =
          addEdit(opening->isCallWithoutArguments ? EditKind::WrapInCallPair : EditKind::WrapInStepPair,
                  sequence.lacksBraces ? std::vector{edit(inner, cat("{ ", first, "; ", inner, " ", second, "; }"))}
                                       : std::vector{insertion(sequence, at, first), insertion(sequence, end, second)},
                  cat(quote(first), " and ", quote(second), " are put around ", quoted));
      made.addedActions = {first, second};
      if (!opening->affectsAlphabet && !closing->affectsAlphabet)
        made.reachabilityProbes = {insertion(sequence, at, ProbeAction)};
    }
  }

  /// Returns true if an interleaving or a crash next to this step can matter: it uses shared variables, or it stores a
  /// value in a component that can crash.
  bool isSensitiveToInterruption(const Outline::Step &step) const {
    const auto *component = dyn_cast<ast::ComponentDefinition>(&editedOutline.definition);
    return system[step].usesSharedVariables() ||
           (component && component->crash.isValid() && system[step].hasAssignment);
  }

  void makeAtomic(const Outline::StepSequence &sequence, size_t at, size_t end) {
    const Outline::Step &step = sequence.steps[at], &last = sequence.steps[end - 1];
    if (sequence.alternative || step.scope.isAtomic || !isSensitiveToInterruption(step) ||
        !isSensitiveToInterruption(last))
      return;
    if (!all_of(ArrayRef(sequence.steps).slice(at, end - at),
                [&](const Outline::Step &part) { return system[part].canBeAtomic(); }))
      return;
    bool isOneStep = step.isSimple && ((step.isGuarded && !system[step].effects.callsFunction) ||
                                       system[step].kind == StepSummary::Kind::Atomic);
    if (end == at + 1 && (isOneStep || !system[step].usesSharedVariables()))
      return;
    // Users often assume that `n++` is atomic, so making one store atomic counts as a small edit. A `when` would make
    // it atomic too, but less explicitly.
    bool isOneStore = end == at + 1 && system[step].hasAssignment;
    StringRef inner = textBetween(step.text.begin(), last.text.end());
    ModelEdit &made = addEdit(isOneStore ? EditKind::MakeStoreAtomic : EditKind::Restructure,
                              {edit(inner, cat("atomic { ", inner, " }"))}, cat(quote(inner), " becomes atomic"));
    made.reachabilityProbes = {insertion(sequence, at, ProbeAction)};
    made.claimedKind = isOneStore ? RepairKind::Synchronization : RepairKind::Guess;
  }

  /// The pairs of steps that could enclose other steps, indexed by the normalized code of both.
  MapVector<std::pair<StringRef, StringRef>, std::pair<const StepSummary *, const StepSummary *>> enclosingPairs;
};

} // namespace

void addEnclosingEdits(const DefinitionEditor &editor) {
  EnclosingEditor(editor).wrapAllRangesInPairs();
}

void addAtomicEdits(const DefinitionEditor &editor) {
  EnclosingEditor(editor).makeAllRangesAtomic();
}

} // namespace tenon
