//===- EnclosingEdits.cpp - Edits that wrap steps in other steps ----------===//

#include "EditFamilies.h"

using namespace llvm;

namespace tenon {

namespace {

class EnclosingEditor : DefinitionEditor {
public:
  explicit EnclosingEditor(const DefinitionEditor &editor) : DefinitionEditor(editor) {
    for (const Outline &other : system.outlines)
      for (const Outline::Row &row : other.rows)
        for (auto [i, first] : enumerate(row.steps))
          for (const Outline::Step &second : drop_begin(row.steps, i + 1))
            noteBrackets(system[first], system[second]);
  }

  void encloseAll() { editEachStretch(&EnclosingEditor::enclose); }
  void makeAllAtomic() { editEachStretch(&EnclosingEditor::makeAtomic); }

private:
  void editEachStretch(void (EnclosingEditor::*editStretch)(const Outline::Row &, size_t at, size_t end)) {
    for (const Outline::Row &row : own.rows)
      for (auto [at, step] : enumerate(row.steps)) {
        function = step.scope.function;
        for (size_t end = at + 1; end < row.steps.size(); ++end)
          (this->*editStretch)(row, at, end);
      }
  }

  bool mayBeBracket(const StepSummary &step) const {
    if (step.kind == StepSummary::Kind::Compound || step.stores)
      return false;
    return step.isPlainCall ? !system.operationsOfSameProvider(step.word).empty()
                            : vocabulary.countOccurrencesOf(step.key) == 0;
  }

  /// Records two steps that occur in this order as a pair that could enclose other steps, like `lock()` and `unlock()`. They must be argument-free calls of one component, or steps that the edited definition does not have yet.
  void noteBrackets(const StepSummary &first, const StepSummary &second) {
    if (mayBeBracket(first) && mayBeBracket(second) && first.key != second.key &&
        system.operationsOfSameProvider(first.word) == system.operationsOfSameProvider(second.word) &&
        (first.kind != StepSummary::Kind::Call || system.keys.areSame(first.prefix, second.prefix)))
      brackets.insert({{first.key, second.key}, {&first, &second}});
  }

  void enclose(const Outline::Row &row, size_t at, size_t end) {
    const Outline::Step &step = row.steps[at], &last = row.steps[end - 1];
    const Vocabulary::List<StepSummary> &known = vocabulary.stepsIn(step.scope);
    StringRef inner = between(step.text.begin(), last.text.end());
    std::string quoted = quote(inner);
    auto around = [&](EditKind kind, const StepSummary &opening, const StepSummary &closing) {
      std::string first = opening.text(), second = closing.text();
      ModelEdit &made =
          add(kind,
              row.lacksBraces ? std::vector{edit(inner, cat("{ ", first, "; ", inner, " ", second, "; }"))}
                              : std::vector{insertion(row, at, first), insertion(row, end, second)},
              cat(quote(first), " and ", quote(second), " are put around ", quoted));
      if (!opening.affectsAlphabet && !closing.affectsAlphabet)
        made.probes = {insertion(row, at, ProbeAction)};
    };
    for (auto [first, second] : make_second_range(brackets)) {
      if (!known.contains(first->key) || !known.contains(second->key))
        continue;
      around(first->isPlainCall ? EditKind::Bracket : EditKind::Enclose, *first, *second);
      // Also try the reverse order, which releases a lock for the duration of one step.
      if (end == at + 1 && vocabulary.countOccurrencesOf(first->key) > 0 &&
          vocabulary.countOccurrencesOf(second->key) > 0)
        around(EditKind::Enclose, *second, *first);
      if (end > at + 2 && first->key == system[step].key && second->key == system[last].key)
        add(EditKind::Enclose, {removal(row, at), removal(row, end - 1)},
            cat(quote(first->text()), " and ", quote(second->text()), " are left out"));
    }
  }

  /// Returns true if an interleaving or a crash next to this step can matter: it uses shared variables, or it stores a
  /// value in a component that can crash.
  bool isExposed(const Outline::Step &step) const {
    const auto *component = dyn_cast<ast::ComponentDefinition>(&own.definition);
    return system[step].usesShared() || (component && component->crash.isValid() && system[step].stores);
  }

  void makeAtomic(const Outline::Row &row, size_t at, size_t end) {
    const Outline::Step &step = row.steps[at], &last = row.steps[end - 1];
    if (row.alternative || step.scope.isAtomic || !isExposed(step) || !isExposed(last))
      return;
    if (!all_of(ArrayRef(row.steps).slice(at, end - at),
                [&](const Outline::Step &part) { return system[part].canBeAtomic(); }))
      return;
    bool isOneStep = step.isSimple && ((step.isGuarded && !system[step].effects.callsFunction) ||
                                       system[step].kind == StepSummary::Kind::Atomic);
    if (end == at + 1 && (isOneStep || !system[step].usesShared()))
      return;
    // Users often assume that `n++` is atomic, so making one store atomic counts as a small edit. A `when` would make it atomic too, but less explicitly.
    bool isOneStore = end == at + 1 && system[step].stores;
    StringRef inner = between(step.text.begin(), last.text.end());
    ModelEdit &made = add(isOneStore ? EditKind::AtomicStore : EditKind::Reshape,
                          {edit(inner, cat("atomic { ", inner, " }"))}, cat(quote(inner), " becomes atomic"));
    made.probes = {insertion(row, at, ProbeAction)};
    made.claim = isOneStore ? RepairKind::Synchronization : RepairKind::Guess;
  }

  /// The pairs of steps that could enclose other steps, indexed by the normalized code of both.
  MapVector<std::pair<StringRef, StringRef>, std::pair<const StepSummary *, const StepSummary *>> brackets;
};

} // namespace

void addEnclosingEdits(const DefinitionEditor &editor) {
  EnclosingEditor(editor).encloseAll();
}

void addAtomicEdits(const DefinitionEditor &editor) {
  EnclosingEditor(editor).makeAllAtomic();
}

} // namespace tenon
