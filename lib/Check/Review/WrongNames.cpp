//===- WrongNames.cpp - Goals that name the wrong action ------------------===//

#include "WrongNames.h"

#include "tenon/Check/Goals/ImpliedGoals.h"
#include "tenon/Check/Review/Review.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Front/Syntax/Ast.h"

using namespace llvm;

namespace tenon {

/// Returns the system's actions that the author may have meant by the label `absent`, which the system lacks.
static std::vector<LabelId> similarActionsTo(LabelId absent, const SystemActions &actions) {
  LabelPath name = actions.pathOf(absent);
  std::vector<LabelId> found = actions.labelsWithOtherPrefix(name);
  append_range(found, actions.labelsWithName(name));
  append_range(found, actions.labelsRenamedFrom(absent));
  append_range(found, actions.labelsWithExistingPrefix(name));
  for (auto [likeness, label] : actions.similarlySpelled(name))
    if (likeness != LabelSpelling::Likeness::Faint)
      found.push_back(label);
  return found;
}

/// Returns the prefixed labels, such as `Worker.log`, under which spawned threads do the main component's action `log`.
static std::vector<LabelId> spawnedThreadVersionsOf(LabelId present, const SystemActions &actions) {
  const Participant::ParticipantAction &own = *actions.usesOf(present).front().action;
  LabelPath name = actions.pathOf(own.labelInSystem);
  std::vector<LabelId> found = actions.labelsWithOtherPrefix(name);
  erase_if(found, [&](LabelId other) {
    return actions.pathOf(other).size() < name.size() ||
           none_of(actions.usesOf(other), [&](const SystemActions::ActionUse &use) {
             return use.participant->leaf.parentLeafIndex && use.action->labelInDefinition == own.labelInDefinition;
           });
  });
  return found;
}

static bool isAbsentActionSuppressed(SMRange goal, StringRef requirement, Lowering &lowering) {
  const DiagnosticEngine &diagnostics = lowering.theDiagnostics();
  return diagnostics.allows(Warning::AbsentAction, goal) ||
         any_of(lowering.theModel().source.definitions, [&](const ast::Definition *definition) {
           return definition->name.name == requirement && diagnostics.allows(Warning::AbsentAction, definition->range);
         });
}

namespace {
struct WrongNames {
  std::string text;      ///< A message such as "watches a, but the system does b".
  bool areActionsAbsent; ///< True if the system lacks the named actions. False if the goal omits their versions in
                         ///< spawned threads.
};
} // namespace

/// Finds the actions that a goal overlooks. The `decisive` actions are those whose further occurrences could change the
/// verdict. `alphabet` returns all that the goal names.
static std::optional<WrongNames> findWrongNames(ArrayRef<LabelId> decisive,
                                                function_ref<std::vector<LabelId>()> alphabet,
                                                const SystemActions &actions, const LabelTable &table) {
  std::optional<DenseSet<LabelId>> watched;
  auto isWatched = [&](LabelId label) {
    if (!watched) {
      watched.emplace();
      for (LabelId named : alphabet())
        for (const SystemActions::ActionUse &use : actions.usesOf(named))
          watched->insert(use.action->labelInSystem);
    }
    return watched->contains(label);
  };
  std::vector<LabelId> absent, similar, inMain, inThreads;
  for (LabelId label : decisive) {
    bool isAbsent = actions.usesOf(label).empty();
    std::vector<LabelId> others = isAbsent ? similarActionsTo(label, actions) : spawnedThreadVersionsOf(label, actions);
    // A goal that names the action of one thread omits those of the others on purpose.
    if (!isAbsent && any_of(others, isWatched))
      continue;
    erase_if(others, [&](LabelId other) { return !actions.hasTransition(other) || isWatched(other); });
    if (others.empty())
      continue;
    (isAbsent ? absent : inMain).push_back(label);
    append_range(isAbsent ? similar : inThreads, others);
  }
  for (std::vector<LabelId> *labels : {&absent, &similar, &inMain, &inThreads})
    table.sortUnique(*labels);
  if (!absent.empty())
    return WrongNames{"watches " + actions.describe(absent) + ", but the system " +
                          (table.isTagged(similar.front()) ? "hides " : "does ") + actions.describe(similar),
                      /*areActionsAbsent=*/true};
  if (!inMain.empty())
    return WrongNames{"watches " + actions.describe(inMain) + ", but not " + actions.describe(inThreads) +
                          ", which spawned threads of " + actions.system + " do",
                      /*areActionsAbsent=*/false};
  return std::nullopt;
}

static void reportIfActionsOverlooked(Answer &result, StringRef requirement, ArrayRef<LabelId> decisive,
                                      function_ref<std::vector<LabelId>()> alphabet, const SystemActions &actions,
                                      Lowering &lowering) {
  // A verdict that comes with a run, whether a counterexample or a witness, is valid even if the goal overlooks
  // actions.
  Verdict withoutRun = result.kind == CheckKind::Reachability ? Verdict::Violated : Verdict::Holds;
  if (result.verdict != withoutRun || result.vacuous || (withoutRun == Verdict::Violated && !result.meetsExpectation()))
    return;
  std::optional<WrongNames> wrong = findWrongNames(decisive, alphabet, actions, *lowering.theModel().labels);
  if (!wrong || isAbsentActionSuppressed(result.source.range, requirement, lowering))
    return;
  std::string text = (result.kind == CheckKind::Reachability ? "the target" : requirement.str()) + " " + wrong->text;
  if (wrong->areActionsAbsent)
    return result.setVacuous(text);
  markUnconfirmed(result, result.verdict, "only for the actions that it names");
  lowering.theDiagnostics()
      .refuse(Warning::AbsentAction, result.source.range, text)
      .note("the actions of a thread begin with its name; add them to the goal if they count too");
}

void reviewActionNames(Answer &result, StringRef requirement, ArrayRef<LabelId> alphabet, const SystemActions &actions,
                       Lowering &lowering) {
  reportIfActionsOverlooked(
      result, requirement, alphabet, [&] { return alphabet.vec(); }, actions, lowering);
}

/// Collects the actions whose further occurrences could turn a formula from `value` into its opposite.
static void collectDecisiveActions(const TemporalFormula &formula, bool value, const Model &model,
                                   std::vector<LabelId> &labels) {
  using Op = TemporalFormula::Op;
  if (formula.op == Op::Iff)
    return collectLabels(model, formula, labels);
  if (formula.op == Op::Fluent)
    append_range(labels, value ? model.fluents[formula.fluent].terminatingLabels
                               : model.fluents[formula.fluent].initiatingLabels);
  if (!value)
    append_range(labels, formula.labels);
  if (formula.lhs)
    collectDecisiveActions(*formula.lhs, value != (formula.op == Op::Not || formula.op == Op::Implies), model, labels);
  if (formula.rhs)
    collectDecisiveActions(*formula.rhs, value, model, labels);
}

void reviewActionNamesInFormula(Answer &result, const Question &question, const SystemActions &actions,
                                Lowering &lowering) {
  if (!is_contained({CheckKind::Ltl, CheckKind::Progress, CheckKind::Repair}, result.kind))
    return;
  const Model &model = lowering.theModel();
  std::vector<LabelId> decisive;
  if (const AssertionModel *assertion = model.findAssertion(result.property))
    collectDecisiveActions(*assertion->formula, /*value=*/true, model, decisive);
  for (const ProgressTest *test : model.findProgressTests(result.property))
    append_range(decisive, test->condition);
  StringRef family = StringRef(result.property).split('.').first;
  // The default checks apply every formula to every system, even to those that it was not written for.
  if (decisive.empty() || (!question.goalKind && !requirementAppliesTo(family, result.system, lowering)))
    return;
  reportIfActionsOverlooked(
      result, family, decisive, [&] { return actionsOfRequirement(family, result.system, lowering); }, actions,
      lowering);
}

std::string describeWrongNames(StringRef requirement, StringRef system, Lowering &lowering) {
  const Model &model = lowering.theModel();
  std::vector<LabelId> alphabet = actionsOfRequirement(requirement, system, lowering), decisive;
  if (const AssertionModel *assertion = model.findAssertion(requirement))
    collectDecisiveActions(*assertion->formula, /*value=*/true, model, decisive);
  else
    decisive = alphabet;
  ArrayRef<const Goal *> goals = model.goalsAbout(system, requirement);
  bool isForAnother =
      goals.empty() && !model.composites.empty() && !requirementAppliesTo(requirement, system, lowering);
  if (decisive.empty() || isForAnother || expectsVacuous(model, system, requirement))
    return "";
  std::optional<WrongNames> wrong = findWrongNames(
      decisive, [&] { return alphabet; }, SystemActions(system, lowering), *model.labels);
  if (!wrong || isAbsentActionSuppressed(goals.empty() ? SMRange() : goals.front()->range, requirement, lowering))
    return "";
  return (isTarget(requirement) ? "the target" : requirement.str()) + " " + wrong->text;
}

} // namespace tenon
