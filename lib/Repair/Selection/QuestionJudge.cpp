//===- QuestionJudge.cpp - Whether a fix rests on a change of the question -===//

#include "QuestionJudge.h"

#include "GhostCode.h"
#include "LostWorkRules.h"
#include "RepairAnswers.h"

#include "tenon/Repair/Edits/GivenEdits.h"

#include "llvm/ADT/SetOperations.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

QuestionJudge::QuestionJudge(FaultyModel &faulty, LoadedModel &version)
    : faulty(faulty), version(version), items(version, faulty.regret.locks.all), alignment(faulty.items(), items),
      found(changesOfQuestion(alignment, faulty.ghosts(), faulty.goal.system)) {}

/// Of two edits that overlap, the one that begins first is kept.
static std::vector<SourceEdit> withoutOverlaps(std::vector<SourceEdit> edits) {
  std::ranges::stable_sort(edits, {}, [](const SourceEdit &edit) { return std::pair(edit.offset, edit.length > 0); });
  size_t end = 0;
  erase_if(edits, [&](const SourceEdit &edit) {
    bool overlaps = edit.offset < end;
    end = std::max(end, edit.offset + edit.length);
    return overlaps;
  });
  return edits;
}

bool QuestionJudge::meetsGoalsWithout(ArrayRef<const QuestionChange *> some) {
  std::vector<SourceEdit> edits;
  for (const QuestionChange *change : some) {
    if (change->undo.empty())
      return false;
    append_range(edits, change->undo);
  }
  return meetsGoalsWith(std::move(edits));
}

bool QuestionJudge::meetsGoalsWith(std::vector<SourceEdit> edits, ArrayRef<RepairQuestion> further) {
  Allowance allowance(faulty.budget, 4 * ProofSeconds, faulty.mayNeedSolver(faulty.goal.system));
  LoadedModel undone(applyEdits(version.text(), withoutOverlaps(std::move(edits))), faulty.file, faulty.settings.sema,
                     allowance);
  if (!undone.isGood())
    return false;
  auto holds = [&](const RepairQuestion &question) {
    faulty.work += ShortWork;
    std::optional<Answer> answer = worstResultOf(question, undone.lowering(), faulty.settings, false, false);
    return answer && answer->verdict == Verdict::Holds;
  };
  // A known counterexample is quickly replayed. A fix could also hide a fault that it has made itself.
  return (faulty.aims.empty() || !faulty.isTraceAim(faulty.goal) ||
          !faulty.refute(faulty.aims.front(), undone.lowering())) &&
         all_of(further, holds) && holds(faulty.goal) &&
         all_of(faulty.aims, [&](const Aim &aim) { return aim.before != Verdict::Holds || holds(aim.question); });
}

void QuestionJudge::judgeChanges(Revision &revision) {
  using enum QuestionChange::Effect;
  constexpr const char *Needed = ", and the fix rests on that";
  std::vector<std::string> &costs = revision.repair.costs;
  std::vector<const QuestionChange *> easier;
  for (const QuestionChange &change : found) {
    revision.changesQuestion |= change.effect == Other;
    revision.forfeitsClaim |= change.effect != Fair;
    if (change.effect == Easier)
      easier.push_back(&change);
    else if (change.effect == Other)
      costs.push_back(change.sentence);
    else if (revision.isByHand)
      costs.push_back(change.sentence + (meetsGoalsWithout(&change) ? "" : Needed));
  }
  // Each of two changes may be enough by itself, so all are undone together first.
  bool needsSome = !easier.empty() && !meetsGoalsWithout(easier);
  revision.changesQuestion |= needsSome;
  for (const QuestionChange *change : easier) {
    bool isNeeded = needsSome && !change->undo.empty() && (easier.size() == 1 || !meetsGoalsWithout(change));
    const char *remark = isNeeded ? Needed : revision.changesQuestion ? "" : ", but the fix works without that";
    costs.push_back(change->sentence + remark);
  }
}

void QuestionJudge::judgeRaces(Revision &revision) {
  using enum CodeItem::Kind;
  // A lock that is written by hand is made of guards and calls. A `fetchAdd` only stores.
  auto mayLock = [](const CodeItem &item) {
    const auto *step = dyn_cast_or_null<ast::StepStatement>(item.statement);
    return item.kind == Guard || item.kind == Bracket ||
           (step && step->step.kind == ast::SimpleStatement::Kind::Call &&
            step->step.target->form != ast::CallForm::Spawn && !targetOfStore(item));
  };
  bool dropsLocking = false, moves = false;
  for (const CodeItem &old : faulty.items().all) {
    const CodeItem *now = alignment.sameAs(old);
    moves |= alignment.isMoved(old);
    if (faulty.items().isEditable(*old.definition) && mayLock(old))
      dropsLocking |= !now || (now->parent->condition && !alignment.counterpartOf(*now->parent));
  }
  if ((!dropsLocking && !moves) || !faulty.races().isComplete)
    return;
  std::set<std::string> racy = set_difference(
      racyVariablesOf(faulty.question.system, version.lowering(), faulty.work).names, faulty.races().names);
  std::erase_if(racy, [&](const std::string &name) {
    return none_of(faulty.items().symbols.symbols(), [&](const Symbol &symbol) {
      return symbol.kind == SymbolKind::SharedVariable && symbol.name == name;
    });
  });
  if (racy.empty())
    return;
  revision.repair.costs.push_back("it adds a data race on " + join(racy, ", "));
  revision.forfeitsClaim = true;
  // A person who keeps all locks and adds code of their own may know that a variable is atomic in reality.
  revision.harms |= !revision.isByHand || dropsLocking || !addsCode();
}

bool QuestionJudge::addsCode() const {
  return any_of(items.all,
                [&](const CodeItem &now) { return items.isEditable(*now.definition) && !alignment.sameAs(now); });
}

void QuestionJudge::judgeLostWork(Revision &revision) {
  using enum Goal::Kind;
  auto isEnoughToWait = [&](std::vector<SourceEdit> waits) {
    const std::string &system = faulty.goal.system;
    return meetsGoalsWith(std::move(waits), {{system, "", "", DeadlockFree}, {system, "", "", StuckFree}});
  };
  bool changesTerms =
      any_of(found, [](const QuestionChange &one) { return one.effect == QuestionChange::Effect::Fair; });
  StringSet<> joint = faulty.regret.factsAbout(faulty.goal.system).joint;
  FixAndRuns fix{alignment, faulty.ghosts(), revision.lostWork, faulty.regret.locks,
                 joint,     changesTerms,    isEnoughToWait};
  for (WorkLoss &loss : lossesOfWork(fix)) {
    (loss.changesQuestion ? revision.changesQuestion : revision.loses) = true;
    if (!is_contained(revision.repair.costs, loss.sentence))
      revision.repair.costs.push_back(std::move(loss.sentence));
  }
}

StringSet<> QuestionJudge::untouchedActions() const {
  // A thread that starts at another time meets another scenario.
  auto movesSpawn = [&](const CodeItem &old) {
    return alignment.isMoved(old) && any_of(faulty.items().all, [&](const CodeItem &other) {
             const auto *step = dyn_cast_or_null<ast::StepStatement>(other.statement);
             return other.definition == old.definition && step && step->step.target->form == ast::CallForm::Spawn;
           });
  };
  if (any_of(faulty.items().all, movesSpawn))
    return {};
  auto hasNewGuard = [&](const CodeItem &now) {
    return any_of(items.all, [&](const CodeItem &other) {
      return other.kind == CodeItem::Kind::Guard && other.parent == now.parent && other.way == now.way &&
             other.position < now.position && now.parent->kind == CodeItem::Kind::Head && !alignment.sameAs(other);
    });
  };
  StringSet<> words, touched;
  for (const CodeItem &old : faulty.items().all) {
    const auto *step = dyn_cast_or_null<ast::StepStatement>(old.statement);
    if (!step || !old.isWork())
      continue;
    const CodeItem *outer = &old, *now = alignment.sameAs(old);
    bool isUnderTest = false;
    for (; outer && now && alignment.sameAs(*outer) == now && !hasNewGuard(*now);
         outer = outer->parent, now = now->parent)
      isUnderTest |= outer->condition != nullptr;
    bool isUntouched = isUnderTest && !outer;
    for (const ast::LabelPart &part : step->step.target->parts)
      (isUntouched ? words : touched).insert(part.name);
  }
  for (StringRef word : touched.keys())
    words.erase(word);
  return words;
}

} // namespace tenon
