//===- ChoiceEdits.cpp - Edits of alternatives, next states and alphabets -===//

#include "EditFamilies.h"

using namespace llvm;

namespace tenon {

namespace {

class ChoiceEditor : DefinitionEditor {
public:
  explicit ChoiceEditor(const DefinitionEditor &editor) : DefinitionEditor(editor) {}

  void run() {
    for (const Outline::Row &row : own.rows)
      for (auto [at, step] : enumerate(row.steps)) {
        function = step.scope.function;
        if (step.isSimple && row.alternative && triesNextStates())
          borrowFromPartners(row, at);
        else if (step.isSimple && !row.alternative)
          addWaysOut(row, at);
      }
    for (const Outline::Choice &choice : own.choices) {
      function = choice.scope.function;
      if (choice.body)
        editAlternatives(choice);
      else
        editSelect(choice);
    }
    function = {};
    for (const auto &[reference, scope] : own.references)
      if (triesNextStates())
        redirect(*reference, scope);
    if (!own.locals.empty())
      editExtension();
  }

private:
  using Choice = Outline::Choice;

  /// Returns false if the definition has too many local processes to try each as a next state. A generated automaton
  /// would give millions of such edits.
  bool triesNextStates() const {
    constexpr size_t MaxLocals = 64;
    return own.locals.size() <= MaxLocals;
  }

  /// Returns the edit that removes item `i` of a list and its separator. Comments next to the separator are kept, since
  /// they may describe the neighboring item.
  SourceEdit withoutItem(ArrayRef<StringRef> all, size_t i) const {
    StringRef gap = i == 0 ? between(all[0].end(), all[1].begin()) : between(all[i - 1].end(), all[i].begin());
    std::string comments;
    if (hasComments(gap)) {
      StringRef separator = codeTokensOf(gap).back().text;
      comments = cat(between(gap.begin(), separator.begin()), between(separator.end(), gap.end()).ltrim(' '));
    }
    return edit(i == 0 ? between(all[0].begin(), gap.end()) : between(gap.begin(), all[i].end()), comments);
  }

  //===--------------------------------------------------------------------===//
  // Branches
  //===--------------------------------------------------------------------===//

  /// Adds the edits that wrap a step in a `select` with one extra branch, one edit for each candidate branch. Applies only to messages and calls, since only those can block on another thread.
  void addWaysOut(const Outline::Row &row, size_t at) {
    const Outline::Step &step = row.steps[at];
    const StepSummary &form = system[step];
    if (step.scope.isAtomic || form.stores || (!form.communicates && form.kind != StepSummary::Kind::Call))
      return;
    for (const Vocabulary::SelectBranch &way : make_second_range(vocabulary.extraBranches)) {
      if (way.firstKey == form.key)
        continue;
      ModelEdit &made = add(form.communicates ? EditKind::Borrow : EditKind::Offer,
                            {edit(step.text, cat("select { ", step.text, " or ", way.text, " }"))},
                            cat(quote(step.bareText), " gets the alternative ", quote(way.text)));
      made.probes = {insertion(row, at, ProbeAction)};
    }
  }

  /// Returns true if a `select` branch consists of a single call. Such a branch is a client's request and is never removed, because no check would notice the loss.
  bool isRequest(StringRef branch) const {
    return any_of(own.rows, [&](const Outline::Row &row) {
      return row.text().begin() == branch.begin() && row.steps.size() == 2 && system[row.steps.front()].callee();
    });
  }

  void editSelect(const Choice &choice) {
    ArrayRef<StringRef> branches = choice.branches;
    for (auto [i, branch] : enumerate(branches)) {
      if (branches.size() > 1 && !isRequest(branch))
        add(EditKind::LeaveOut, {withoutItem(branches, i)}, cat("the branch ", quote(branch), " is left out"));
      // A `select` marked `idle` must accept requests in any order, so its branches are never turned into a sequence.
      if (branches.size() == 2 && !choice.isIdle)
        replace(EditKind::Turns, choice.text, cat("{ ", branch, " ", branches[1 - i], " }"));
    }
    if (choice.scope.isAtomic || branches.empty())
      return;
    for (const Vocabulary::SelectBranch &way : make_second_range(vocabulary.extraBranches))
      add(EditKind::Borrow, {edit(branches.back().take_back(0), cat(" or ", way.text))},
          cat("the branch ", quote(way.text), " is added"));
  }

  //===--------------------------------------------------------------------===//
  // Alternatives
  //===--------------------------------------------------------------------===//

  /// Adds edits that give step `at` a new alternative, copied from a choice of another process that offers the same step.
  void borrowFromPartners(const Outline::Row &row, size_t at) {
    const StepSummary &step = system[row.steps[at]];
    auto isAlike = [&](const Outline::Row &other) {
      const StepSummary &first = system[other.steps.front()];
      return step.word.empty() ? first.keyWithoutPrefix == step.keyWithoutPrefix : first.word == step.word;
    };
    for (const Outline &partner : system.outlines) {
      std::set<const ast::ChoiceBody *> offering;
      for (const Outline::Row &other : partner.rows)
        if (&partner != &own && other.choice && isAlike(other))
          offering.insert(other.choice);
      for (const Outline::Row &other : partner.rows)
        if (offering.contains(other.choice) && other.steps.front().isSimple && !isAlike(other))
          borrow(row, at, system[other.steps.front()]);
    }
  }

  void borrow(const Outline::Row &row, size_t at, const StepSummary &theirs) {
    const Outline::Step &step = row.steps[at];
    StringRef rest = between(step.text.begin(), row.alternative->range.End.getPointer());
    for (const auto &[key, state] : vocabulary.statesIn(step.scope)) {
      std::string added = cat(system[step].prefix, theirs.rest, " -> ", state.text);
      ModelEdit &made =
          add(EditKind::Borrow,
              {at == 0 ? edit(rest.take_back(0), cat(" | ", added)) : edit(rest, cat("(", rest, " | ", added, ")"))},
              cat("the alternative ", quote(added), " is added beside ", quote(step.bareText)));
      if (at > 0)
        made.probes = {insertion(row, at, ProbeAction)};
    }
  }

  void editAlternatives(const Choice &choice) {
    for (auto [i, alternative] : enumerate(choice.body->alternatives)) {
      if (isErrorBody(alternative->body))
        continue;
      if (choice.branches.size() == 1) {
        editOnlyAlternative(choice, *alternative);
        continue;
      }
      leaveOut(choice, i);
      takeTurns(choice, i);
      for (size_t k = i + 1; k < choice.branches.size(); ++k)
        joinAlike(choice, i, k);
    }
    if (!triesNextStates())
      return;
    StringRef end = choice.branches.back().take_back(0);
    for (const auto &[key, state] : vocabulary.statesIn(choice.scope))
      for (const StepSummary &step : make_second_range(vocabulary.stepsIn(choice.scope))) {
        if (step.stores)
          continue;
        std::string added = cat(step.text(), " -> ", state.text);
        ModelEdit &made =
            add(EditKind::Offer, {edit(end, " | " + added)}, cat("the alternative ", quote(added), " is added"));
        made.probes = {edit(end, cat(" | ", ProbeAction, " -> STOP"))};
      }
  }

  void editOnlyAlternative(const Choice &choice, const ast::Alternative &only) {
    const ast::Action &first = *only.actions.front();
    if (CodeContents all(choice.body); only.actions.size() == 1 && !only.guard && !all.stores && !all.communicates)
      add(EditKind::Remove, {edit(choice.text, spellingOf(only.body->range).str())},
          cat(quote(spellingOf(first.range)), " is left out"));
    // Try ending the process when its only guard is false, instead of deadlocking.
    if (choice.local && only.guard)
      replace(EditKind::NextState, choice.text,
              cat("if (", spellingOf(withoutParentheses(*only.guard).range), ") then (",
                  spellingOf({first.range.Start, only.range.End}), ") else END"));
  }

  void leaveOut(const Choice &choice, size_t i) {
    std::string description = cat("the alternative ", quote(choice.branches[i]), " is left out");
    add(EditKind::LeaveOut, {withoutItem(choice.branches, i)}, description);
    // An action that drops out of the alphabet no longer blocks the other processes. So also try keeping such actions
    // in an alphabet extension.
    std::vector<StringRef> unblocked;
    for (const ast::Action *action : choice.body->alternatives[i]->actions)
      if (action->label && action->kind != ast::Action::Kind::Assign &&
          vocabulary.countOccurrencesOf(system.keys.of(spellingOf(action->range))) == 1)
        unblocked.push_back(spellingOf(action->label->range));
    if (!unblocked.empty())
      add(EditKind::LeaveOut, {withoutItem(choice.branches, i), blocking(join(unblocked, ", "))}, description);
  }

  /// Redirects the self-loop `i` to a new state that has only the other alternatives, so that it cannot be taken twice in a row.
  void takeTurns(const Choice &choice, size_t i) {
    const auto *next = dyn_cast<ast::ReferenceBody>(choice.body->alternatives[i]->body);
    if (!choice.local || !next || next->target.name != choice.local->name.name || !next->indices.empty() ||
        !next->calls.empty())
      return;
    std::vector<StringRef> others = choice.branches;
    others.erase(others.begin() + static_cast<ptrdiff_t>(i));
    std::string fresh = system.freshName(next->target.name);
    replace(EditKind::Turns, choice.text,
            cat("(", withPartReplaced(choice.branches[i], spellingOf(next->range), fresh), "), ", fresh, " = (",
                join(others, " | "), ")"));
  }

  /// Merges two alternatives with a common prefix: `a -> b -> P | a -> c -> Q` becomes `a -> (b -> P | c -> Q)`.
  void joinAlike(const Choice &choice, size_t i, size_t k) {
    const ast::Alternative &one = *choice.body->alternatives[i], &other = *choice.body->alternatives[k];
    auto keyOfNode = [&](const auto *node) { return node ? system.keys.of(spellingOf(node->range)) : ""; };
    size_t common =
        std::ranges::mismatch(one.actions, other.actions, {}, keyOfNode, keyOfNode).in1 - one.actions.begin();
    auto restOf = [&](const ast::Alternative &alternative) -> StringRef {
      if (common < alternative.actions.size())
        return spellingOf({alternative.actions[common]->range.Start, alternative.range.End});
      return isa<ast::ChoiceBody>(alternative.body) ? spellingOf(alternative.body->range).drop_front().drop_back() : "";
    };
    if (common == 0 || keyOfNode(one.guard) != keyOfNode(other.guard) || restOf(one).empty() || restOf(other).empty())
      return;
    StringRef gap = between(choice.branches[k - 1].end(), choice.branches[k].begin());
    std::string both = cat(restOf(one), hasComments(gap) ? gap : " | ", restOf(other));
    add(EditKind::Join,
        {edit(restOf(one), common < one.actions.size() ? cat("(", both, ")") : both),
         edit(between(gap.begin(), choice.branches[k].end()), "")},
        cat("the choice is made after ", quote(spellingOf(one.actions[common - 1]->range))));
  }

  //===--------------------------------------------------------------------===//
  // Next states and alphabets
  //===--------------------------------------------------------------------===//

  /// Returns the source text of a next state, including the action before it if there is one.
  StringRef withLastAction(const ast::ReferenceBody &reference) const {
    for (const Outline::Row &row : own.rows)
      if (row.alternative && row.alternative->body == &reference)
        return spellingOf({row.alternative->actions.back()->range.Start, reference.range.End});
    return spellingOf(reference.range);
  }

  void redirect(const ast::ReferenceBody &reference, const Outline::Scope &scope) {
    StringRef target = reference.target.name, all = spellingOf(reference.range), shown = withLastAction(reference);
    StringRef old = spellingOf({reference.target.range.Start, reference.range.End});
    SourceEdit probe = edit(all, cat("(", ProbeAction, " -> ", all, ")"));
    bool stops = target == "STOP";
    Vocabulary::List<Vocabulary::State> states = vocabulary.statesIn(scope);
    for (const ast::LocalProcess &local : own.locals)
      if (local.indices.size() == reference.indices.size()) {
        std::string text = withPartReplaced(old, spellingOf(reference.target.range), local.name.name);
        states.insert({system.keys.of(text), {text, local.name.name}});
      }
    for (const Vocabulary::State &state : make_second_range(states)) {
      replace(EditKind::NextState, old, state.text, shown).probes = {probe};
      if (stops)
        for (const StepSummary &step : make_second_range(vocabulary.stepsIn(scope)))
          replace(EditKind::Replace, old, cat(step.text(), " -> ", state.text), shown);
    }
    replace(stops ? EditKind::NextState : EditKind::Turns, old, stops ? "END" : "STOP", shown).probes = {probe};
  }

  /// Returns the edit that adds `label` to the alphabet extension, which blocks that action.
  SourceEdit blocking(StringRef label) const {
    if (!own.extension)
      return edit(spellingOf(own.locals.back().body->range).take_back(0), cat(" + {", label, "}"));
    StringRef set = spellingOf(own.extension->range);
    return edit(set, cat("{", own.extension->elements.empty() ? set : set.drop_front().drop_back(), ", ", label, "}"));
  }

  void editExtension() {
    for (const auto &[key, action] : vocabulary.actionsIn({}))
      if (vocabulary.countOccurrencesOf(key) == 0)
        add(EditKind::Alphabet, {blocking(action.text())},
            cat(quote(action.text()), " is added to the alphabet, and so is blocked"));
    if (!own.extension)
      return;
    std::vector<StringRef> members;
    for (const ast::LabelElement *member : own.extension->elements)
      members.push_back(spellingOf(member->range));
    StringRef whole = spellingOf({own.locals.back().body->range.End, own.extension->range.End});
    for (auto [i, member] : enumerate(members))
      add(EditKind::Alphabet, {members.size() > 1 ? withoutItem(members, i) : edit(whole, "")},
          cat(quote(member), " leaves the alphabet"));
  }
};

} // namespace

void addChoiceEdits(const DefinitionEditor &editor) {
  ChoiceEditor(editor).run();
}

} // namespace tenon
