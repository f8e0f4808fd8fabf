//===- LostWorkRules.cpp - A fix that meets its goals by doing less -------===//

#include "LostWorkRules.h"

#include "ForcedValues.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Repair/Edits/GivenEdits.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static bool isLoopHead(const CodeItem &item) {
  return isa_and_nonnull<ast::LoopStatement, ast::ForEachStatement>(item.statement);
}

static bool isSelectHead(const CodeItem &item) {
  return isa_and_nonnull<ast::SelectStatement>(item.statement);
}

/// Whether an item is the first of a branch of a `select`.
static bool beginsBranch(const CodeItem &item, const CodeItems &version) {
  if (!item.parent || !isSelectHead(*item.parent))
    return false;
  return version.all[item.position - 1].wayIn(*item.parent) != item.way;
}

/// A timeout is the usual answer to a lost message or a crashed partner.
static bool mayLeaveWaiting(const ast::Definition *definition) {
  const auto *channel = dyn_cast<ast::ChannelDefinition>(definition);
  const auto *component = dyn_cast<ast::ComponentDefinition>(definition);
  return (channel && channel->lossy) || (component && component->crash.isValid());
}

namespace {

class LostWorkRules : FixAndRuns {
public:
  explicit LostWorkRules(const FixAndRuns &fix) : FixAndRuns(fix) {}

  std::vector<WorkLoss> run() const {
    std::vector<WorkLoss> losses;
    for (const CodeItem &old : before.all)
      if (std::string sentence = before.isEditable(*old.definition) ? easingByLossOf(old) : ""; !sentence.empty())
        losses.push_back({std::move(sentence), /*changesQuestion=*/true});
    if (std::string sentence = losses.empty() && !hasMeans ? avoidedWork() : ""; !sentence.empty())
      losses.push_back({std::move(sentence)});
    return losses;
  }

private:
  using Kind = CodeItem::Kind;

  static std::string quoted(const CodeItem &item) { return quotedCode(spellingOf(item.range)); }

  /// The runs know an `atomic` block only as a whole.
  const CodeItem &stepAround(const CodeItem &old) const {
    for (const CodeItem &outer : make_range(before.all.begin(), before.all.begin() + old.position))
      if (isa_and_nonnull<ast::AtomicStatement>(outer.statement) && outer.definition == old.definition &&
          old.range.End.getPointer() <= outer.statement->range.End.getPointer())
        return outer;
    return old;
  }

  /// Whether a list of LostWork has the statement of an item.
  static bool has(ArrayRef<std::string> codes, const CodeItem &old) {
    if (isa_and_nonnull<ast::AtomicStatement>(old.statement))
      return is_contained(codes, codeOf(spellingOf(old.statement->range)));
    return any_of(codes, [&](StringRef code) {
      return old.kind == Kind::Assertion ? StringRef(old.code).ends_with(code) : old.code == code;
    });
  }

  bool isNew(const CodeItem &now) const { return after.isEditable(*now.definition) && !versions.sameAs(now); }

  /// Whether an item is a call or a plain action with one of these words.
  static bool isAmong(const CodeItem &item, const StringSet<> &words) {
    const auto *step = dyn_cast_or_null<ast::StepStatement>(item.statement);
    return step && words.contains(step->step.target->parts.back().name);
  }

  /// A new action may stand for a call that has been written out.
  bool isDroppedCall(const CodeItem &old) const {
    const auto *step = old.kind == Kind::Work ? dyn_cast<ast::StepStatement>(old.statement) : nullptr;
    return step && step->step.kind == ast::SimpleStatement::Kind::Call && before.isEditable(*old.definition) &&
           !versions.sameAs(old);
  }

  /// The items of a definition that has moved as a whole keep their places.
  bool hasOtherPlace(const CodeItem &now) const {
    const CodeItem &old = *versions.sameAs(now);
    return old.definition->name.name != now.definition->name.name || any_of(after.all, [&](const CodeItem &other) {
             const CodeItem *was = other.definition == now.definition ? versions.sameAs(other) : nullptr;
             return was && (was->position < old.position) != (other.position < now.position);
           });
  }

  bool isMeans(const CodeItem &now) const {
    if (!isNew(now))
      return versions.isMoved(now) && !isSelectHead(now) && hasOtherPlace(now);
    switch (now.kind) {
    case Kind::Start:
    case Kind::Assertion:
      return false;
    case Kind::Head:
    case Kind::Jump:
      return isLoopHead(now) || now.hasCall();
    case Kind::Action:
      return isAmong(now, joint) || any_of(before.all, [&](const CodeItem &old) { return isDroppedCall(old); });
    case Kind::Bracket:
      return !isAmong(now, locks.releases);
    case Kind::Guard:
      return true;
    case Kind::Declaration:
      return (now.hasCall() || versions.counterpartOf(now)) && !forcesValue(now, versions, ghosts);
    case Kind::Work:
      return !forcesValue(now, versions, ghosts);
    }
    llvm_unreachable("all kinds are listed");
  }

  /// Whether a means can do no more than keep the threads out of some states: it is a wait, a constant that is stored,
  /// or another value for a declaration.
  bool onlySteers(const CodeItem &now) const {
    std::optional<ItemAssignment> given = assignmentOf(now, after);
    return isNew(now) && !now.hasCall() &&
           (now.kind == Kind::Guard || (given && (given->reads.empty() || now.kind == Kind::Declaration)));
  }

  //===--------------------------------------------------------------------===//
  // Losses that make the question easier
  //===--------------------------------------------------------------------===//

  /// Whether a head has only got other numbers or constants.
  bool hasOtherNumbers(const CodeItem &old) const {
    const CodeItem *now = versions.counterpartOf(old);
    if (!now || before.variablesIn(old.range).size() != after.variablesIn(now->range).size())
      return false;
    auto isNumber = [](const TextToken &token) {
      return token.kind == TextToken::Kind::Number || token.kind == TextToken::Kind::UpperName;
    };
    return std::ranges::equal(tokenize(old.code), tokenize(now->code), [&](const TextToken &a, const TextToken &b) {
      return a.text == b.text || (isNumber(a) && isNumber(b));
    });
  }

  /// Returns the changed loop around an old statement that has cut its rounds. A number in the head of a loop is a
  /// constant of the question, like one with a name.
  const CodeItem *cutLoopAround(const CodeItem &old) const {
    bool isCapped = ghosts.trustsRecords && has(lost.capped, old), isShortened = has(lost.shortened, old);
    for (const CodeItem *head = old.parent; head; head = head->parent)
      if (isLoopHead(*head) && !versions.sameAs(*head) && (isShortened || (isCapped && hasOtherNumbers(*head))))
        return head;
    return nullptr;
  }

  /// Whether an `if` that the fix has left alone no longer meets one of its cases, because the fix only steers around
  /// that. It may lose a case if it has nothing but ghost code, or if other code no longer gives it bad input.
  bool hasLostCase(const CodeItem &old) const {
    const CodeItem *test = old.condition && has(lost.decided, old) ? versions.sameAs(old) : nullptr;
    auto isProgram = [&](const CodeItem &inner) {
      return inner.wayIn(old) && inner.kind != Kind::Assertion && ghosts.ghostStoredBy(inner).empty();
    };
    auto steersOwnCode = [&](const CodeItem &now) {
      return (!isMeans(now) || onlySteers(now)) && (!isNew(now) || now.definition == test->definition);
    };
    // Two sections that have become one leave nothing new in the text.
    auto isLostBracket = [&](const CodeItem &item) {
      return item.kind == Kind::Bracket && before.isEditable(*item.definition) && !versions.sameAs(item);
    };
    return test && !hasOtherMeans && none_of(before.all, isLostBracket) && any_of(before.all, isProgram) &&
           all_of(after.all, steersOwnCode);
  }

  /// Says how the loss of an old statement makes the question easier, if it does.
  std::string easingByLossOf(const CodeItem &old) const {
    bool isAssertion = old.kind == Kind::Assertion, isGone = !versions.sameAs(old);
    // A new store may do the job of one in a function that is no longer called.
    StringRef ghost = ghosts.ghostStoredBy(old);
    auto isNewStore = [&](const CodeItem &now) {
      return targetOfStore(now) && !versions.sameAs(now) && after.variablesIn(now.range).contains(ghost);
    };
    bool isReplaced = !ghost.empty() && any_of(after.all, isNewStore);
    if ((isAssertion || !ghost.empty()) && !isReplaced && has(lost.dead, stepAround(old)))
      return quoted(old) + " no longer runs, so the goals see less than they did";
    // A fix that waits in another way, or that takes fewer locks, still lets the threads meet.
    bool isLock = isAmong(old, locks.takes) || (old.kind == Kind::Bracket && !isa<ast::StepStatement>(old.statement));
    bool isDropped = isGone && !hasMeans && (lost.isKnown ? has(lost.otherWaits, old) : isAmong(old, locks.waits));
    // A branch of a `select` may only have looked whether something has come.
    auto isPoll = [&](const CodeItem &other) { return other.code == old.code && beginsBranch(other, before); };
    bool isDead = has(lost.deadWaits, old) && !(hasMeans && any_of(before.all, isPoll));
    if (!isAssertion && !isLock && (isDropped || isDead))
      return "nobody waits at " + quoted(old) + " any more, and nothing has taken its place";
    if (StringRef variable = nameStoredBy(old, before);
        isGone && !isReplaced && ghosts.isJudged(variable) && lost.frozen.contains(variable.str()))
      return join_items("", "without ", quoted(old), ", ", variable,
                        " no longer changes, although a goal or an `assert` reads it");
    if (const CodeItem *loop = cutLoopAround(old))
      return "this loop has fewer rounds than it had: " + quoted(*loop);
    if (hasLostCase(old))
      return "it only keeps a thread away from one of the cases of " + quoted(old);
    return "";
  }

  //===--------------------------------------------------------------------===//
  // Work that is only avoided
  //===--------------------------------------------------------------------===//

  bool isNewTest(const CodeItem &now) const {
    const CodeItem *old = versions.counterpartOf(now);
    return now.condition && isNew(now) && !(old && old->condition);
  }

  /// Whether a store stands under a new test of nothing but its own variable, which a goal reads.
  bool isClamped(const CodeItem &old) const {
    StringRef variable = nameStoredBy(old, before);
    for (const CodeItem *now = versions.sameAs(old); now && ghosts.isJudged(variable); now = now->parent)
      if (isNewTest(*now) && after.variablesIn(now->range) == StringSet<>{variable})
        return true;
    return false;
  }

  /// Whether a statement now shares a `select` with a new branch that begins with a plain action.
  bool hasNewWayAround(const CodeItem &old) const {
    const CodeItem *now = versions.sameAs(old);
    return now && beginsBranch(*now, after) && any_of(after.all, [&](const CodeItem &other) {
             return other.parent == now->parent && other.kind == Kind::Action && beginsBranch(other, after) &&
                    !versions.counterpartOf(other);
           });
  }

  /// Whether a plain action has got a twin in its own branch, although the good runs needed none.
  bool isFeigned(const CodeItem &old) const {
    const CodeItem *now = old.kind == Kind::Action && ghosts.trustsRecords ? versions.sameAs(old) : nullptr;
    return now && any_of(after.all, [&](const CodeItem &twin) {
             return isNew(twin) && twin.code == now->code && twin.parent == now->parent && twin.way == now->way;
           });
  }

  /// If no run is good, a statement may be the fault itself. So may a call, such as a second `close`.
  bool isOnlyLeftOut(const CodeItem &old) const {
    return ghosts.trustsRecords && before.isEditable(*old.definition) && (old.isWork() || old.kind == Kind::Jump) &&
           !versions.counterpartOf(old) && !isDroppedCall(old);
  }

  /// Returns the edits that wait before each new test until it takes the way with the old work.
  std::vector<SourceEdit> waitsBeforeTests() const {
    std::vector<SourceEdit> edits;
    for (const CodeItem &test : after.all) {
      if (!isNewTest(test))
        continue;
      bool guardsWork = any_of(after.all, [&](const CodeItem &inner) {
        return inner.wayIn(test) == 0 && inner.isWork() && versions.sameAs(inner);
      });
      std::string wanted = join_items("", guardsWork ? "(" : "!(", spellingOf(test.condition->range), ")");
      // A copy that is made for the test has to be made again.
      const CodeItem &previous = after.all[test.position - 1];
      std::optional<ItemAssignment> copy = previous.hasCall() ? std::nullopt : assignmentOf(previous, after);
      bool testsCopy = copy && copy->value && after.variablesIn(test.range).contains(copy->variable);
      append_range(edits,
                   after.insertingBefore(test, testsCopy ? join_items("", "while (!", wanted, ") ", copy->variable,
                                                                      " = ", spellingOf(copy->value->range), ";")
                                                         : "assume(" + wanted + ");"));
    }
    return edits;
  }

  std::string avoidedWork() const {
    if (!lost.spinning.empty())
      return "this can now spin for ever by itself: " + join(lost.spinning, ", ");
    for (const CodeItem &now : after.all)
      if (isNew(now) && forcesValue(now, versions, ghosts))
        return quoted(now) + " only forces a value that the program used to compute";
    const CodeItem *skipped = nullptr;
    for (const CodeItem &old : before.all) {
      if (hasNewWayAround(old) && none_of(before.loaded.definitions(), mayLeaveWaiting))
        return "a run can now give up on " + quoted(old) + " at any time";
      if (isFeigned(old))
        return "it only does " + quoted(old) + " once more, where a goal wants to see it";
      if (versions.sameAs(old) && has(lost.running, old) && lost.frozen.contains(nameStoredBy(old, before).str()))
        return quoted(old) + " no longer changes anything";
      if (isOnlyLeftOut(old))
        return "it only leaves out " + quoted(old) + ", and nothing takes its place";
      if (!before.isEditable(*old.definition) || !old.isWork() || !has(lost.skipped, stepAround(old)))
        continue;
      if (isClamped(old))
        return "it only skips " + quoted(old) + " where a goal would see the fault";
      if (has(lost.shortened, stepAround(old)))
        return "no run does " + quoted(old) + " as often as every good run did";
      skipped = skipped ? skipped : &old;
    }
    if (std::vector<SourceEdit> waits = waitsBeforeTests(); skipped && !waits.empty() && isEnoughToWait(waits))
      return "a run can now skip " + quoted(*skipped) + ", although it could wait for the new condition";
    return "";
  }

  const CodeItems &before = versions.before, &after = versions.after;
  const bool hasMeans = hasOtherMeans || any_of(after.all, [&](const CodeItem &now) { return isMeans(now); });
};

} // namespace

std::vector<WorkLoss> lossesOfWork(const FixAndRuns &fix) {
  return LostWorkRules(fix).run();
}

} // namespace tenon
