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

class LoneActionChecker {
public:
  LoneActionChecker(const SystemActions &actions, Lowering &lowering) : actions(actions), lowering(lowering) {}

  StringSet<> run(function_ref<bool(ArrayRef<LabelId>)> neverDoes) {
    std::vector<Use> lone;
    for (const Participant &who : actions.participants)
      for (const Participant::ParticipantAction &part : who.actions) {
        ArrayRef<Use> uses = actions.usesOf(part.labelInSystem);
        if (part.role != Role::Plain || (who.leaf.component && who.leaf.component->isBuffer))
          checkCall({&who, &part}, uses);
        else if (!who.isProperty && uses.size() > 1)
          familiesWithPartner.insert(familyOf({&who, &part}));
        else if (!who.isProperty && uses.front().action == &part && !isCrash(who, part))
          lone.push_back(uses.front());
      }
    // Try the most convincing explanations first. A match also explains the partner's action, so each cause is reported
    // once.
    for (auto sign : {&LoneActionChecker::checkMisspelling, &LoneActionChecker::checkInconsistentSpelling,
                      &LoneActionChecker::checkWrongPrefix, &LoneActionChecker::checkOffByOneIndex,
                      &LoneActionChecker::checkSharingWithoutUser, &LoneActionChecker::checkUselessExtension})
      for (const Use &use : lone)
        if (!explainedLabels.contains(use.action->labelInSystem))
          (this->*sign)(use);
    // Do not report an off-by-one index that no run reaches, since ranges often include values that never occur.
    for (const Finding &finding : findings)
      if (finding.advice != IndexAdvice ||
          !neverDoes(to_vector_of<LabelId>(concat<const LabelId>(finding.labels, finding.partnerLoneLabels))))
        warn(finding);
    StringSet<> names;
    for (const Use &use : lone)
      if (explainedLabels.contains(use.action->labelInSystem))
        names.insert(nameOf(use));
    return names;
  }

private:
  using Use = SystemActions::ActionUse;
  using Role = Participant::ParticipantAction::Role;
  /// The name of a definition, and the name of one of its actions without indices. So `a[1]` and `a[2]` are one family.
  using ActionFamily = std::pair<StringRef, std::string>;
  struct Finding {
    Use use, partner; ///< The action without a partner, and its likely intended partner, if one was found.
    StringRef advice;
    std::vector<LabelId> labels, likelyIntendedLabels;
    std::vector<LabelId> partnerLoneLabels; ///< The actions that the partner does alone for the same reason.
  };
  static constexpr StringLiteral SpellingAdvice = "processes act together only where the names are spelt alike";
  static constexpr StringLiteral SharingAdvice =
      "it is shared with `::`, but no user takes part; a user that never does an action has to block it with `+ {...}`";
  static constexpr StringLiteral ExtensionAdvice = "an alphabet extension only blocks the actions of other processes";
  static constexpr StringLiteral IndexAdvice =
      "is an index one too far? If the action is not to happen, another process has to block it with `+ {...}`";

  StringRef nameOf(const Use &use) const { return actions.nameOf(use.action->labelInSystem); }
  LabelPath pathOf(const Use &use) const { return actions.pathOf(use.action->labelInSystem); }
  ActionFamily familyOf(const Use &use) const {
    return {use.participant->leaf.definition, dottedText(wordsOfPath(actions.pathOf(use.action->labelInDefinition)))};
  }
  static bool isCrash(const Participant &who, const Participant::ParticipantAction &part) {
    return who.leaf.component && who.leaf.component->crash &&
           is_contained(who.leaf.component->crash->labels, part.labelInDefinition);
  }
  bool hasSingleParticipant(LabelId label) const { return actions.usesOf(label).size() == 1; }
  bool hasTransitionOn(const Participant *who, LabelId label) const {
    return any_of(actions.usesOf(label),
                  [&](const Use &use) { return use.participant == who && use.action->hasTransition; });
  }
  /// Returns a participant that does `label` and is an instance of another definition than that of `use`, or null.
  /// Copies of one process are skipped, since they have similar actions by design.
  const Use *findUserInOtherDefinition(LabelId label, const Use &use) const {
    for (const Use &other : actions.usesOf(label))
      if (other.participant->leaf.definition != use.participant->leaf.definition && other.action->hasTransition)
        return &other;
    return nullptr;
  }
  /// Whether `label` lacks a working partner: only one process has it, or the process of `use` has it but never does
  /// it.
  bool lacksPartner(LabelId label, const Use &use) const {
    return hasSingleParticipant(label) || any_of(actions.usesOf(label), [&](const Use &other) {
             return other.participant == use.participant && !other.action->hasTransition;
           });
  }
  static bool isUnderSharingOperator(const Use &use) {
    return any_of(use.participant->leaf.operations,
                  [](const auto &operation) { return operation->kind == LabelOperation::Kind::Share; });
  }

  SMRange locationOf(const Use &use) const {
    return sourceRangeOfAction(*use.participant, use.action->labelInDefinition, lowering.theModel());
  }
  /// Whether the action's last word is written literally in the source, and does not come from a named set or an index.
  bool isWrittenLiterally(const Use &use) const {
    SMRange place = locationOf(use);
    StringRef text(place.Start.getPointer(), place.End.getPointer() - place.Start.getPointer());
    size_t at = text.rfind(lastWordOf(actions.pathOf(use.action->labelInDefinition)));
    return at != StringRef::npos && text.take_front(at).count('[') == text.take_front(at).count(']');
  }

  /// Whether `provider` offers the operation to `caller`. A component that both calls and offers an operation has the
  /// role Call, and answers only the calls of other components.
  bool providesOperationTo(const Use &provider, const Participant *caller) const {
    if (provider.action->role != Role::Call)
      return provider.action->role == Role::ProvidedOperation;
    return provider.participant != caller &&
           is_contained(provider.participant->leaf.component->reads,
                        lowering.theModel().findChannel(provider.action->labelInDefinition));
  }

  /// Reports a call that no component answers, and a process that waits for an operation that nobody calls. An uncalled
  /// operation is otherwise no mistake.
  void checkCall(const Use &use, ArrayRef<Use> uses) {
    auto withRole = [&](Role role) {
      return find_if(uses, [&](const Use &other) {
        return other.participant != use.participant && other.action->role == role && other.action->hasTransition;
      });
    };
    if (use.action->role == Role::Call && !isSingleProcess && uses.end() == withRole(Role::ProvidedOperation) &&
        none_of(use.participant->actions, [&](const Participant::ParticipantAction &part) {
          return familyOf({use.participant, &part}) == familyOf(use) &&
                 any_of(actions.usesOf(part.labelInSystem),
                        [&](const Use &other) { return providesOperationTo(other, use.participant); });
        }))
      addFinding(use, {}, "no other component offers this operation");
    if (const Use *waiting = withRole(Role::Plain);
        use.action->role == Role::ProvidedOperation && use.action->isChannel && waiting != uses.end() &&
        withRole(Role::Call) == uses.end() && !isUnderSharingOperator(*waiting) &&
        lowering.isFirstWarningAt(locationOf(*waiting)))
      report(/*isSure=*/true, locationOf(*waiting),
             "in " + actions.system + ", " + waiting->participant->leaf.definition + " waits for the operation " +
                 actions.describe(use.action->labelInSystem) + ", which nobody calls")
          .note("only a component can call an operation; a process joins in");
  }

  void checkMisspelling(const Use &use) {
    for (auto [likeness, label] : actions.similarlySpelled(pathOf(use)))
      if (const Use *other = findUserInOtherDefinition(label, use);
          other && (likeness == LabelSpelling::Likeness::Typo || lacksPartner(label, use)))
        return addFinding(use, *other, SpellingAdvice);
  }

  /// Reports an action that one definition spells in two ways. This works even if the right spelling is renamed, or
  /// only a goal has it.
  void checkInconsistentSpelling(const Use &use) {
    auto [known, isNew] = spellingsOfParticipant.try_emplace(use.participant);
    auto &[spelling, parts] = known->second;
    if (isNew)
      for (const Participant::ParticipantAction &part : use.participant->actions) {
        spelling.add(actions.pathOf(part.labelInDefinition));
        parts[actions.nameOf(part.labelInDefinition)] = &part;
      }
    for (auto [likeness, name] : spelling.similarLabels(actions.pathOf(use.action->labelInDefinition)))
      if (const Participant::ParticipantAction *part = parts.lookup(name);
          part && likeness == LabelSpelling::Likeness::Typo)
        return addFinding(use, {use.participant, part}, SpellingAdvice);
  }

  /// Whether both uses are plain actions of components, and at least one is in a spawned thread. Such actions are not
  /// meant to synchronize.
  static bool involvesSpawnedThreadAction(const Use &a, const Use &b) {
    return (a.participant->leaf.parentLeafIndex || b.participant->leaf.parentLeafIndex) &&
           a.participant->leaf.component && b.participant->leaf.component && !a.action->isChannel;
  }

  void checkWrongPrefix(const Use &use) {
    if (!use.action->hasTransition && !isWrittenLiterally(use))
      return; // checkUselessExtension() handles a named set in an alphabet extension as a whole.
    for (LabelId label : actions.labelsWithOtherPrefix(pathOf(use)))
      if (const Use *other = findUserInOtherDefinition(label, use);
          other && !involvesSpawnedThreadAction(use, *other) &&
          (lacksPartner(label, use) || (hasTransitionOn(use.participant, label) &&
                                        !familiesWithPartner.contains(familyOf(use)) && isWrittenLiterally(*other))))
        addFinding(use, *other, "a prefix or an index is part of the name");
  }

  /// Reports an action that has a partner if one of its indices is changed by one.
  void checkOffByOneIndex(const Use &use) {
    if (!use.action->hasTransition)
      return;
    for (LabelId label : actions.labelsWithIndexOffByOne(pathOf(use)))
      if (const Use *other = findUserInOtherDefinition(label, use);
          other && any_of(actions.usesOf(label), [&](const Use &own) { return familyOf(own) == familyOf(use); }))
        return addFinding(use, *other, IndexAdvice);
  }

  /// Reports an action of a process that is shared with `::`, if no other process takes part in it. For example,
  /// `{a, b}::LOCK` expects the users a and b to take part, unless the actions are renamed afterwards.
  void checkSharingWithoutUser(const Use &use) {
    // Skip a component with operations. It is shared so that all users can call those, and its plain actions need no
    // partner.
    if (use.participant->leaf.component && !use.participant->leaf.component->operations.empty())
      return;
    if (use.action->hasTransition && !isSingleProcess && isUnderSharingOperator(use) &&
        endsWith(pathOf(use).drop_front(), actions.pathOf(use.action->labelInDefinition)))
      addFinding(use, {}, SharingAdvice);
  }

  bool isExtensionUsed(const Participant &who, const ProcessModel &process) {
    auto [known, isNew] = extensionUsageCache.try_emplace(&who, true);
    std::vector<LabelId> members;
    if (isNew && lowering.theEvaluator().expandSet(
                     *process.extension,
                     Lowering::environmentFor(process.parameters, who.leaf.arguments, process.slotCount), members)) {
      DenseSet<LabelId> listed(members.begin(), members.end());
      known->second = any_of(who.actions, [&](const Participant::ParticipantAction &part) {
        return listed.contains(part.labelInDefinition) && !hasSingleParticipant(part.labelInSystem);
      });
    }
    return known->second;
  }

  /// Whether a fluent, an assertion or a goal's property names the label. An alphabet extension may exist only so that
  /// they can refer to the label.
  bool isNamedByRequirement(LabelId label) {
    struct Watched : std::optional<DenseSet<LabelId>> {};
    auto &watched = lowering.memo<Watched>();
    if (!watched) {
      const Model &model = lowering.theModel();
      watched.emplace();
      for (const Fluent &fluent : model.fluents)
        for (const std::vector<LabelId> *labels : {&fluent.initiatingLabels, &fluent.terminatingLabels})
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

  void checkUselessExtension(const Use &use) {
    const ProcessModel *process = lowering.theModel().findProcess(use.participant->leaf.definition);
    if (use.action->hasTransition || isSingleProcess || familiesWithPartner.contains(familyOf(use)) ||
        !(use.participant->leaf.component || (process && process->extension)) ||
        isNamedByRequirement(use.action->labelInSystem))
      return;
    // Several processes may use one named set as their extension, so it is useful if any member has a partner. Skip an
    // action that is written before the extension, since it belongs to an unreachable part of the process.
    if (!process ? mayBeInAlphabetExtension(use.action->labelInDefinition, *use.participant->leaf.component,
                                            lowering.theModel())
                 : (isWrittenLiterally(use)
                        ? locationOf(use).Start.getPointer() >= process->extension->range.Start.getPointer()
                        : !isExtensionUsed(*use.participant, *process)))
      addFinding(use, {}, ExtensionAdvice);
  }

  void addFinding(const Use &use, const Use &partner, StringRef advice) {
    auto isStep = [](const Use &one) {
      return one.participant && one.participant->leaf.component &&
             one.participant->leaf.component->isStep(one.action->labelInDefinition);
    };
    if (isStep(use) || isStep(partner)) // Named steps do not synchronize.
      return;
    // Merge the findings about the same two definitions, whichever of them has the mistake.
    StringRef own = use.participant->leaf.definition,
              other = partner.participant ? StringRef(partner.participant->leaf.definition) : "";
    auto [number, isNew] =
        findingIndexByCause.try_emplace({std::min(own, other), std::max(own, other), advice}, findings.size());
    if (isNew)
      findings.push_back({use, partner, advice, {}, {}, {}});
    explainedLabels.insert(use.action->labelInSystem);
    if (partner.participant)
      explainedLabels.insert(partner.action->labelInSystem);
    Finding &finding = findings[number->second];
    if (finding.use.participant->leaf.definition != own) {
      finding.partnerLoneLabels.push_back(use.action->labelInSystem);
      return;
    }
    finding.labels.push_back(use.action->labelInSystem);
    if (partner.participant)
      finding.likelyIntendedLabels.push_back(partner.action->labelInSystem);
  }

  /// Reports an error if the mistake is certain and the system has data, and otherwise a warning. A pure FSP system
  /// gets no errors, because its verdicts must match LTSA's.
  Diagnostic &report(bool isSure, SMRange place, const Twine &message) {
    DiagnosticEngine &diagnostics = lowering.theDiagnostics();
    return isSure && lowering.theModel().hasData(actions.system)
               ? diagnostics.refuse(Warning::LoneAction, place, message)
               : diagnostics.warning(Warning::LoneAction, place, message);
  }

  static bool usesOnlyPlainActions(const Use &use) {
    const ComponentModel *component = use.participant->leaf.component;
    return !component || (component->shared.empty() && component->reads.empty() && component->writes.empty());
  }

  /// Whether the finding is almost certainly a mistake. Similar names are no proof for two declared channels. Nor are
  /// they for components that also use channels or shared variables, since their actions often just label steps.
  bool isDefiniteMistake(const Finding &finding) const {
    const Use &use = finding.use, &partner = finding.partner;
    if (!partner.participant)
      return finding.advice != SharingAdvice && finding.advice != ExtensionAdvice;
    if (use.action->isChannel && partner.action->isChannel)
      return finding.advice != SpellingAdvice;
    return use.participant == partner.participant ? !hasSingleParticipant(partner.action->labelInSystem)
                                                  : usesOnlyPlainActions(use) || usesOnlyPlainActions(partner);
  }

  void warn(const Finding &finding) {
    SMRange place = locationOf(finding.use);
    if (place.isValid() && !lowering.isFirstWarningAt(place))
      return;
    const std::string &who = finding.use.participant->leaf.definition;
    std::string labels = actions.describe(finding.labels);
    std::string text = finding.use.action->hasTransition ? " does " + labels + " alone"
                                                         : " blocks " + labels + ", which no process does";
    if (!finding.partnerLoneLabels.empty())
      text += ", and " + finding.partner.participant->leaf.definition + " has " +
              actions.describe(finding.partnerLoneLabels) + " alone";
    Diagnostic &warning = report(isDefiniteMistake(finding), place, "in " + actions.system + ", " + who + text);
    if (finding.partner.participant)
      warning.note(locationOf(finding.partner), finding.partner.participant->leaf.definition + " does " +
                                                    actions.describe(finding.likelyIntendedLabels));
    warning.note(finding.advice);
  }

  const SystemActions &actions;
  Lowering &lowering;
  std::set<ActionFamily>
      familiesWithPartner; ///< The actions that have a partner for some index, or in some copy of their process.
  /// True if the system has at most one process. Its actions are then expected to lack partners.
  bool isSingleProcess = count_if(actions.participants, [](const Participant &who) { return !who.isProperty; }) < 2;
  DenseMap<const Participant *, bool> extensionUsageCache;
  std::map<const Participant *, std::pair<LabelSpelling, StringMap<const Participant::ParticipantAction *>>>
      spellingsOfParticipant;
  DenseSet<LabelId> explainedLabels;
  std::vector<Finding> findings;
  std::map<std::tuple<StringRef, StringRef, StringRef>, size_t> findingIndexByCause;
};

} // namespace

StringSet<> warnOfLoneActions(const SystemActions &actions, Lowering &lowering,
                              function_ref<bool(ArrayRef<LabelId>)> neverDoes) {
  return actions.hasSimilarityIndex() ? LoneActionChecker(actions, lowering).run(neverDoes) : StringSet<>();
}

} // namespace tenon
