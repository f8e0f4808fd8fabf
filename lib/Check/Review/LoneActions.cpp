//===- LoneActions.cpp - Actions that lack their partner ------------------===//
//
// Most actions that a process does alone are intentional. So a warning requires evidence that a partner is missing.
//
//===----------------------------------------------------------------------===//

#include "LoneActions.h"

#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Front/Sema/ComponentSource.h"

#include "llvm/ADT/SetOperations.h"

#include <map>
#include <set>

using namespace llvm;

namespace tenon {

namespace {

class LoneActions {
public:
  LoneActions(const SystemActions &actions, Lowering &lowering) : actions(actions), lowering(lowering) {}

  StringSet<> run(function_ref<bool(ArrayRef<LabelId>)> neverDoes) {
    std::vector<Use> lone;
    for (const Participant &who : actions.participants)
      for (const Participant::Part &part : who.parts) {
        ArrayRef<Use> uses = actions.usesOf(part.label);
        if (part.role != Role::Plain || (who.leaf.component && who.leaf.component->isBuffer))
          checkCall({&who, &part}, uses);
        else if (!who.isProperty && uses.size() > 1)
          joined.insert(familyOf({&who, &part}));
        else if (!who.isProperty && uses.front().part == &part && !isCrash(who, part))
          lone.push_back(uses.front());
      }
    // Try the most convincing explanations first. A match also explains the partner's action, so each cause is reported once.
    for (auto sign : {&LoneActions::misspelt, &LoneActions::speltTwoWays, &LoneActions::misprefixed,
                      &LoneActions::misindexed, &LoneActions::sharedWithNobody, &LoneActions::blockingNobody})
      for (const Use &use : lone)
        if (!explained.contains(use.part->label))
          (this->*sign)(use);
    // Do not report an off-by-one index that no run reaches, since ranges often include values that never occur.
    for (const Finding &finding : findings)
      if (finding.advice != IndexAdvice ||
          !neverDoes(to_vector_of<LabelId>(concat<const LabelId>(finding.labels, finding.partnersOwn))))
        warn(finding);
    StringSet<> names;
    for (const Use &use : lone)
      if (explained.contains(use.part->label))
        names.insert(nameOf(use));
    return names;
  }

private:
  using Use = SystemActions::Use;
  using Role = Participant::Part::Role;
  /// The name of a definition, and the name of one of its actions without indices. So `a[1]` and `a[2]` are one family.
  using Family = std::pair<StringRef, std::string>;
  struct Finding {
    Use use, partner; ///< The action without a partner, and its likely intended partner, if one was found.
    StringRef advice;
    std::vector<LabelId> labels, meant;
    std::vector<LabelId> partnersOwn; ///< The actions that the partner does alone for the same reason.
  };
  static constexpr StringLiteral SpellingAdvice = "processes act together only where the names are spelt alike";
  static constexpr StringLiteral SharingAdvice =
      "it is shared with `::`, but no user takes part; a user that never does an action has to block it with `+ {...}`";
  static constexpr StringLiteral ExtensionAdvice = "an alphabet extension only blocks the actions of other processes";
  static constexpr StringLiteral IndexAdvice =
      "is an index one too far? If the action is not to happen, another process has to block it with `+ {...}`";

  StringRef nameOf(const Use &use) const { return actions.nameOf(use.part->label); }
  LabelPath pathOf(const Use &use) const { return actions.pathOf(use.part->label); }
  Family familyOf(const Use &use) const {
    return {use.who->leaf.definition, dottedText(wordsOfPath(actions.pathOf(use.part->written)))};
  }
  static bool isCrash(const Participant &who, const Participant::Part &part) {
    return who.leaf.component && who.leaf.component->crash &&
           is_contained(who.leaf.component->crash->labels, part.written);
  }
  bool isLone(LabelId label) const { return actions.usesOf(label).size() == 1; }
  bool does(const Participant *who, LabelId label) const {
    return any_of(actions.usesOf(label), [&](const Use &use) { return use.who == who && use.part->hasTransition; });
  }
  /// Returns a participant that does `label` and is an instance of another definition than that of `use`, or null. Copies
  /// of one process are skipped, since they have similar actions by design.
  const Use *strangerIn(LabelId label, const Use &use) const {
    for (const Use &other : actions.usesOf(label))
      if (other.who->leaf.definition != use.who->leaf.definition && other.part->hasTransition)
        return &other;
    return nullptr;
  }
  /// Whether `label` lacks a working partner: only one process has it, or the process of `use` has it but never does it.
  bool lacksPartner(LabelId label, const Use &use) const {
    return isLone(label) || any_of(actions.usesOf(label), [&](const Use &other) {
             return other.who == use.who && !other.part->hasTransition;
           });
  }
  static bool isShared(const Use &use) {
    return any_of(use.who->leaf.operations,
                  [](const auto &operation) { return operation->kind == LabelOperation::Kind::Share; });
  }

  SMRange placeOf(const Use &use) const { return placeOfAction(*use.who, use.part->written, lowering.theModel()); }
  /// Whether the action's last word is written literally in the source, and does not come from a named set or an index.
  bool isSpeltOut(const Use &use) const {
    SMRange place = placeOf(use);
    StringRef text(place.Start.getPointer(), place.End.getPointer() - place.Start.getPointer());
    size_t at = text.rfind(lastWordOf(actions.pathOf(use.part->written)));
    return at != StringRef::npos && text.take_front(at).count('[') == text.take_front(at).count(']');
  }

  /// Whether `provider` offers the operation to `caller`. A component that both calls and offers an operation has the
  /// role Call, and answers only the calls of other components.
  bool serves(const Use &provider, const Participant *caller) const {
    if (provider.part->role != Role::Call)
      return provider.part->role == Role::Offer;
    return provider.who != caller &&
           is_contained(provider.who->leaf.component->reads, lowering.theModel().findChannel(provider.part->written));
  }

  /// Reports a call that no component answers, and a process that waits for an operation that nobody calls. An uncalled
  /// operation is otherwise no mistake.
  void checkCall(const Use &use, ArrayRef<Use> uses) {
    auto withRole = [&](Role role) {
      return find_if(uses, [&](const Use &other) {
        return other.who != use.who && other.part->role == role && other.part->hasTransition;
      });
    };
    if (use.part->role == Role::Call && !isSingle && uses.end() == withRole(Role::Offer) &&
        none_of(use.who->parts, [&](const Participant::Part &part) {
          return familyOf({use.who, &part}) == familyOf(use) &&
                 any_of(actions.usesOf(part.label), [&](const Use &other) { return serves(other, use.who); });
        }))
      found(use, {}, "no other component offers this operation");
    if (const Use *waiting = withRole(Role::Plain); use.part->role == Role::Offer && use.part->isChannel &&
                                                    waiting != uses.end() && withRole(Role::Call) == uses.end() &&
                                                    !isShared(*waiting) && lowering.isFirstWarningAt(placeOf(*waiting)))
      report(/*isSure=*/true, placeOf(*waiting),
             "in " + actions.system + ", " + waiting->who->leaf.definition + " waits for the operation " +
                 actions.describe(use.part->label) + ", which nobody calls")
          .note("only a component can call an operation; a process joins in");
  }

  void misspelt(const Use &use) {
    for (auto [likeness, label] : actions.similarlySpelled(pathOf(use)))
      if (const Use *other = strangerIn(label, use);
          other && (likeness == LabelSpelling::Likeness::Typo || lacksPartner(label, use)))
        return found(use, *other, SpellingAdvice);
  }

  /// Reports an action that one definition spells in two ways. This works even if the right spelling is renamed, or
  /// only a goal has it.
  void speltTwoWays(const Use &use) {
    auto [known, isNew] = spellings.try_emplace(use.who);
    auto &[spelling, parts] = known->second;
    if (isNew)
      for (const Participant::Part &part : use.who->parts) {
        spelling.add(actions.pathOf(part.written));
        parts[actions.nameOf(part.written)] = &part;
      }
    for (auto [likeness, name] : spelling.respellings(actions.pathOf(use.part->written)))
      if (const Participant::Part *part = parts.lookup(name); part && likeness == LabelSpelling::Likeness::Typo)
        return found(use, {use.who, part}, SpellingAdvice);
  }

  /// Whether both uses are plain actions of components, and at least one is in a spawned thread. Such actions are not
  /// meant to synchronize.
  static bool areThreadsOfOneModel(const Use &a, const Use &b) {
    return (a.who->leaf.parent || b.who->leaf.parent) && a.who->leaf.component && b.who->leaf.component &&
           !a.part->isChannel;
  }

  void misprefixed(const Use &use) {
    if (!use.part->hasTransition && !isSpeltOut(use))
      return; // checkUselessExtension() handles a named set in an alphabet extension as a whole.
    for (LabelId label : actions.withOtherPrefix(pathOf(use)))
      if (const Use *other = strangerIn(label, use);
          other && !areThreadsOfOneModel(use, *other) &&
          (lacksPartner(label, use) || (does(use.who, label) && !joined.contains(familyOf(use)) && isSpeltOut(*other))))
        found(use, *other, "a prefix or an index is part of the name");
  }

  /// Reports an action that has a partner if one of its indices is changed by one.
  void misindexed(const Use &use) {
    if (!use.part->hasTransition)
      return;
    for (LabelId label : actions.withIndexOffByOne(pathOf(use)))
      if (const Use *other = strangerIn(label, use);
          other && any_of(actions.usesOf(label), [&](const Use &own) { return familyOf(own) == familyOf(use); }))
        return found(use, *other, IndexAdvice);
  }

  /// Reports an action of a process that is shared with `::`, if no other process takes part in it. For example,
  /// `{a, b}::LOCK` expects the users a and b to take part, unless the actions are renamed afterwards.
  void sharedWithNobody(const Use &use) {
    // Skip a component with operations. It is shared so that all users can call those, and its plain actions need no partner.
    if (use.who->leaf.component && !use.who->leaf.component->operations.empty())
      return;
    if (use.part->hasTransition && !isSingle && isShared(use) &&
        endsWith(pathOf(use).drop_front(), actions.pathOf(use.part->written)))
      found(use, {}, SharingAdvice);
  }

  bool isExtensionUsed(const Participant &who, const ProcessModel &process) {
    auto [known, isNew] = usedExtensions.try_emplace(&who, true);
    std::vector<LabelId> members;
    if (isNew && lowering.theEvaluator().expandSet(
                     *process.extension,
                     Lowering::environmentFor(process.parameters, who.leaf.arguments, process.slotCount), members)) {
      DenseSet<LabelId> listed(members.begin(), members.end());
      known->second = any_of(who.parts, [&](const Participant::Part &part) {
        return listed.contains(part.written) && !isLone(part.label);
      });
    }
    return known->second;
  }

  /// Whether a fluent, an assertion or a goal's property names the label. An alphabet extension may exist only so that
  /// they can refer to the label.
  bool isWatched(LabelId label) {
    struct Watched : std::optional<DenseSet<LabelId>> {};
    auto &watched = lowering.memo<Watched>();
    if (!watched) {
      const Model &model = lowering.theModel();
      watched.emplace();
      for (const Fluent &fluent : model.fluents)
        for (const std::vector<LabelId> *labels : {&fluent.starting, &fluent.ending})
          set_union(*watched, *labels);
      for (const AssertionModel &assertion : model.assertions) {
        std::vector<LabelId> named;
        collectLabels(model, *assertion.formula, named);
        set_union(*watched, named);
      }
      for (const Goal &goal : model.goals)
        if (const ProcessModel *process = model.findProcess(goal.property.text))
          if (LtsRef property = lowering.process(*process, {}).value_or(nullptr))
            set_union(*watched, property->alphabet().labels());
    }
    return watched->contains(label);
  }

  void blockingNobody(const Use &use) {
    const ProcessModel *process = lowering.theModel().findProcess(use.who->leaf.definition);
    if (use.part->hasTransition || isSingle || joined.contains(familyOf(use)) ||
        !(use.who->leaf.component || (process && process->extension)) || isWatched(use.part->label))
      return;
    // Several processes may use one named set as their extension, so it is useful if any member has a partner. Skip an
    // action that is written before the extension, since it belongs to an unreachable part of the process.
    if (!process ? mayBeInExtension(use.part->written, *use.who->leaf.component, lowering.theModel())
                 : (isSpeltOut(use) ? placeOf(use).Start.getPointer() >= process->extension->range.Start.getPointer()
                                    : !isExtensionUsed(*use.who, *process)))
      found(use, {}, ExtensionAdvice);
  }

  void found(const Use &use, const Use &partner, StringRef advice) {
    auto isStep = [](const Use &one) {
      return one.who && one.who->leaf.component && one.who->leaf.component->isStep(one.part->written);
    };
    if (isStep(use) || isStep(partner)) // Named steps do not synchronize.
      return;
    // Merge the findings about the same two definitions, whichever of them has the mistake.
    StringRef own = use.who->leaf.definition, other = partner.who ? StringRef(partner.who->leaf.definition) : "";
    auto [number, isNew] = numbers.try_emplace({std::min(own, other), std::max(own, other), advice}, findings.size());
    if (isNew)
      findings.push_back({use, partner, advice, {}, {}, {}});
    explained.insert(use.part->label);
    if (partner.who)
      explained.insert(partner.part->label);
    Finding &finding = findings[number->second];
    if (finding.use.who->leaf.definition != own) {
      finding.partnersOwn.push_back(use.part->label);
      return;
    }
    finding.labels.push_back(use.part->label);
    if (partner.who)
      finding.meant.push_back(partner.part->label);
  }

  /// Reports an error if the mistake is certain and the system has data, and otherwise a warning. A pure FSP system gets
  /// no errors, because its verdicts must match LTSA's.
  Diagnostic &report(bool isSure, SMRange place, const Twine &message) {
    DiagnosticEngine &diagnostics = lowering.theDiagnostics();
    return isSure && lowering.theModel().hasData(actions.system)
               ? diagnostics.refuse(Warning::LoneAction, place, message)
               : diagnostics.warning(Warning::LoneAction, place, message);
  }

  static bool hasOnlyActions(const Use &use) {
    const ComponentModel *component = use.who->leaf.component;
    return !component || (component->shared.empty() && component->reads.empty() && component->writes.empty());
  }

  /// Whether the finding is almost certainly a mistake. Similar names are no proof for two declared channels. Nor are they
  /// for components that also use channels or shared variables, since their actions often just label steps.
  bool isSure(const Finding &finding) const {
    const Use &use = finding.use, &partner = finding.partner;
    if (!partner.who)
      return finding.advice != SharingAdvice && finding.advice != ExtensionAdvice;
    if (use.part->isChannel && partner.part->isChannel)
      return finding.advice != SpellingAdvice;
    return use.who == partner.who ? !isLone(partner.part->label) : hasOnlyActions(use) || hasOnlyActions(partner);
  }

  void warn(const Finding &finding) {
    SMRange place = placeOf(finding.use);
    if (place.isValid() && !lowering.isFirstWarningAt(place))
      return;
    const std::string &who = finding.use.who->leaf.definition;
    std::string labels = actions.describe(finding.labels);
    std::string text = finding.use.part->hasTransition ? " does " + labels + " alone"
                                                       : " blocks " + labels + ", which no process does";
    if (!finding.partnersOwn.empty())
      text +=
          ", and " + finding.partner.who->leaf.definition + " has " + actions.describe(finding.partnersOwn) + " alone";
    Diagnostic &warning = report(isSure(finding), place, "in " + actions.system + ", " + who + text);
    if (finding.partner.who)
      warning.note(placeOf(finding.partner),
                   finding.partner.who->leaf.definition + " does " + actions.describe(finding.meant));
    warning.note(finding.advice);
  }

  const SystemActions &actions;
  Lowering &lowering;
  std::set<Family> joined; ///< The actions that have a partner for some index, or in some copy of their process.
  /// True if the system has at most one process. Its actions are then expected to lack partners.
  bool isSingle = count_if(actions.participants, [](const Participant &who) { return !who.isProperty; }) < 2;
  DenseMap<const Participant *, bool> usedExtensions;
  std::map<const Participant *, std::pair<LabelSpelling, StringMap<const Participant::Part *>>> spellings;
  DenseSet<LabelId> explained;
  std::vector<Finding> findings;
  std::map<std::tuple<StringRef, StringRef, StringRef>, size_t> numbers;
};

} // namespace

StringSet<> warnOfLoneActions(const SystemActions &actions, Lowering &lowering,
                              function_ref<bool(ArrayRef<LabelId>)> neverDoes) {
  return actions.hasSimilarityIndex() ? LoneActions(actions, lowering).run(neverDoes) : StringSet<>();
}

} // namespace tenon
