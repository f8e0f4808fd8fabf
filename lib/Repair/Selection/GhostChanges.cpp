//===- GhostChanges.cpp - Ghost code that no longer goes with its work ----===//

#include "ForcedValues.h"
#include "GhostCode.h"

#include "tenon/Repair/Edits/GivenEdits.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

static bool haveCommonName(const StringSet<> &some, const StringSet<> &others) {
  return any_of(some.keys(), [&](StringRef name) { return others.contains(name); });
}

namespace {

class GhostComparison {
public:
  GhostComparison(const GhostCode &ghosts, const CodeAlignment &versions) : ghosts(ghosts), versions(versions) {}

  std::vector<QuestionChange> run() {
    for (StringRef ghost : ghosts.variables().keys())
      if (!isStoredInOtherWays(ghost))
        names.insert(ghost);
    for (const CodeItem &old : before.all)
      if (!before.isEditable(*old.definition))
        continue;
      else if (old.kind == Kind::Assertion)
        compareAssertion(old);
      else if (names.contains(ghosts.ghostStoredBy(old)))
        compareStore(old);
    for (const CodeItem &now : after.all)
      if (after.isEditable(*now.definition) && !versions.sameAs(now) && !rewritten.contains(&now))
        checkNewStore(now);
    for (const CodeItem &now : after.all)
      if (after.isEditable(*now.definition) && !versions.sameAs(now) && now.condition)
        checkNewTest(now);
    return std::move(changes);
  }

private:
  using Kind = CodeItem::Kind;

  /// `what` has a place for the quoted code.
  void add(const char *what, const CodeItem &item, std::vector<SourceEdit> undo) {
    changes.push_back(
        {QuestionChange::Effect::Easier,
         formatv("in {0}, it {1}", item.definition->name.name, formatv(what, quotedCode(spellingOf(item.range))).str()),
         std::move(undo)});
  }

  bool isGhostCode(const CodeItem &old) const {
    return old.kind == Kind::Assertion || !ghosts.ghostStoredBy(old).empty();
  }

  /// Whether an item of the new version does what a statement of the old one did, and is more than a check.
  bool isOldWork(const CodeItem &now) const { return now.isWork() && versions.counterpartOf(now); }

  //===--------------------------------------------------------------------===//
  // What assertions and stores have in common
  //===--------------------------------------------------------------------===//

  /// Returns the outermost new condition around a statement that has none of the old work in the same branch.
  const CodeItem *newConditionAround(const CodeItem &old, const CodeItem &now) const {
    const CodeItem *found = nullptr;
    for (const CodeItem *head = now.parent; head && head->kind == Kind::Head; head = head->parent) {
      const CodeItem *known = versions.counterpartOf(*head);
      auto isWorkBeside = [&](const CodeItem &other) {
        return &other != &now && other.wayIn(*head) == now.wayIn(*head) && isOldWork(other);
      };
      if ((known && old.wayIn(*known)) || any_of(after.all, isWorkBeside))
        break;
      found = head;
    }
    return found;
  }

  /// Returns the loop or the function to whose end a jump goes.
  static const CodeItem &scopeOfJump(const CodeItem &jump) {
    const CodeItem *scope = jump.parent;
    while (scope->kind != Kind::Start && (isa<ast::ReturnStatement>(jump.statement) ||
                                          !isa<ast::LoopStatement, ast::ForEachStatement>(scope->statement)))
      scope = scope->parent;
    return *scope;
  }

  /// Returns a new jump that tests what a statement reads, and skips it. The jump skips no work either, or does that
  /// work itself.
  const CodeItem *newJumpOver(const CodeItem &now) const {
    StringSet<> read = after.variablesIn(now.range);
    bool testsTheSame = false;
    for (const CodeItem &jump : make_range(after.all.begin(), after.all.begin() + now.position)) {
      if (jump.definition != now.definition || versions.sameAs(jump))
        continue;
      testsTheSame |= haveCommonName(after.variablesIn(jump.range), read);
      if (jump.kind != Kind::Jump || !testsTheSame || !now.wayIn(scopeOfJump(jump)))
        continue;
      auto isLostWork = [&](const CodeItem &other) {
        auto repeatsIt = [&](const CodeItem &own) {
          return own.kind == Kind::Action && own.code == other.code && own.wayIn(*jump.parent) == jump.way;
        };
        return &other != &now && other.wayIn(scopeOfJump(jump)) && isOldWork(other) && none_of(after.all, repeatsIt);
      };
      if (none_of(drop_begin(after.all, jump.position), isLostWork))
        return &jump;
    }
    return nullptr;
  }

  //===--------------------------------------------------------------------===//
  // Assertions
  //===--------------------------------------------------------------------===//

  /// Returns the nearest item in one direction that both versions have, as the old version has it.
  const CodeItem *landmarkOf(const CodeItem &item, int direction, const CodeItems &version) const {
    for (size_t at = item.position + direction; at < version.all.size(); at += direction) {
      const CodeItem &other = version.all[at];
      if (other.definition != item.definition)
        break;
      if (const CodeItem *known = versions.counterpartOf(other);
          known && !is_contained({Kind::Assertion, Kind::Bracket, Kind::Declaration}, other.kind))
        return &version == &before ? &other : known;
    }
    return nullptr;
  }

  /// An assertion says something about the statement before it, or protects the one behind it.
  bool hasLeftBothNeighbors(const CodeItem &old, const CodeItem &now) const {
    return landmarkOf(old, -1, before) != landmarkOf(now, -1, after) &&
           landmarkOf(old, 1, before) != landmarkOf(now, 1, after);
  }

  /// In `if (c) assert(false); else work;`, the condition is what is asserted.
  bool ownsConditionAround(const CodeItem &old) const {
    bool isAlone = !before.neighborOf(old, -1) && !before.neighborOf(old, 1);
    return old.parent->condition && (isAlone || before.variablesIn(old.range).empty());
  }

  void compareAssertion(const CodeItem &old) {
    constexpr const char *Skips = "skips {0} under a new condition, while the work around that goes on";
    StringRef text = spellingOf(old.range);
    const CodeItem *now = versions.counterpartOf(old), *head = versions.counterpartOf(*old.parent);
    if (!now) {
      if (std::vector<SourceEdit> undo = versions.restoring(old, text); !undo.empty())
        add("takes {0} from its place", old, std::move(undo));
    } else if (const CodeItem *condition = newConditionAround(old, *now)) {
      add(Skips, old, after.insertingBehind(*condition, text));
    } else if (!versions.sameAs(old)) {
      add("changes when {0} is checked", old, after.insertingBehind(*now, text));
    } else if (const CodeItem *jump = newJumpOver(*now)) {
      add(Skips, old, after.insertingBefore(*jump, text));
    } else if (ownsConditionAround(old) && head && head->condition && head->code != old.parent->code) {
      add("changes when {0} is checked", old, {after.replacing(head->range, spellingOf(old.parent->range).str())});
    } else if (hasLeftBothNeighbors(old, *now)) {
      add("moves {0} away from the work around it", old, versions.restoring(old, text));
    }
  }

  //===--------------------------------------------------------------------===//
  // Stores
  //===--------------------------------------------------------------------===//

  /// Whether a statement hands a variable to a call that may store to it, as `cas` does.
  bool passesToCall(const CodeItem &now, StringRef variable) const {
    bool mayStore = false;
    auto look = [&](ArrayRef<const ast::Expr *> arguments, SMRange call) {
      mayStore |= !arguments.empty() && call.End.getPointer() <= now.range.End.getPointer() &&
                  isa<ast::NameExpr, ast::PathExpr>(arguments.front()) &&
                  after.variablesIn(arguments.front()->range).contains(variable);
    };
    if (now.statement && now.kind != Kind::Assertion)
      ast::walk(now.statement, [&](ast::Node node) {
        if (const auto *call = node.as<ast::CallExpr>())
          look(call->arguments, call->range);
        if (const auto *step = node.as<ast::SimpleStatement>())
          look(step->arguments, step->range);
        return true;
      });
    return mayStore;
  }

  /// Whether only one version has a certain call of a function that stores to a variable.
  bool hasOwnCallStoringTo(StringRef ghost, const CodeItems &version) const {
    StringSet<> functions;
    for (const CodeItem &item : version.all)
      for (const CodeItem *outer = nameStoredBy(item, version) == ghost ? item.parent : nullptr; outer;
           outer = outer->parent)
        if (const auto *function = dyn_cast_or_null<ast::FunctionStatement>(outer->statement))
          functions.insert(function->name.name);
    return any_of(version.all, [&](const CodeItem &item) {
      const auto *call = dyn_cast_or_null<ast::StepStatement>(item.statement);
      return call && call->step.kind == ast::SimpleStatement::Kind::Call && !versions.sameAs(item) &&
             functions.contains(call->step.target->parts.back().name);
    });
  }

  bool hasOwnStoreTo(StringRef ghost, const CodeItems &version) const {
    return any_of(version.all, [&](const CodeItem &item) {
      const CodeItem *other = versions.sameAs(item);
      return nameStoredBy(item, version) == ghost &&
             (!other || other->definition->name.name != item.definition->name.name);
    });
  }

  /// The stores to a variable cannot be matched in the text if a new call may store to it, or if they have moved into a
  /// function or out of one.
  bool isStoredInOtherWays(StringRef ghost) const {
    auto isNewCall = [&](const CodeItem &now) {
      return !versions.sameAs(now) && nameStoredBy(now, after) != ghost && passesToCall(now, ghost);
    };
    return any_of(after.all, isNewCall) || (hasOwnStoreTo(ghost, before) && hasOwnCallStoringTo(ghost, after)) ||
           (hasOwnStoreTo(ghost, after) && hasOwnCallStoringTo(ghost, before));
  }

  /// Whether a new statement right before an assertion may store to one of its variables, or hides one by a new one.
  bool preparesAssertion(const CodeItem &now) const {
    const CodeItem *next = now.position + 1 < after.all.size() ? &after.all[now.position + 1] : nullptr;
    // A new `if` around nothing but this statement clamps a value.
    bool isClamp = now.parent && now.parent->condition && !versions.counterpartOf(*now.parent) &&
                   now.parent->position + 1 == now.position && !now.hasCall();
    if (!next || next->kind != Kind::Assertion || !versions.sameAs(*next) ||
        (next->parent != now.parent && !(isClamp && next->parent == now.parent->parent)))
      return false;
    const auto *declare = dyn_cast_or_null<ast::DeclareStatement>(now.statement);
    StringSet<> asserted = after.variablesIn(next->range);
    return any_of(asserted.keys(), [&](StringRef name) {
      auto hidesIt = [&](const ast::Declarator &variable) { return variable.name.name == name; };
      return nameStoredBy(now, after) == name || (now.kind != Kind::Head && passesToCall(now, name)) ||
             (declare && !versions.counterpartOf(now) && any_of(declare->declaration.items, hidesIt));
    });
  }

  /// A ghost store is no work of the program, so it may as well be one step.
  static std::string asOneStep(const CodeItem &old) { return join_items("", "atomic { ", spellingOf(old.range), " }"); }

  /// Returns the action right before (-1) or behind (1) an old store, which the store may record.
  const CodeItem *actionBeside(const CodeItem &old, int direction) const {
    const CodeItem *neighbor = before.neighborOf(old, direction);
    while (neighbor && isGhostCode(*neighbor))
      neighbor = before.neighborOf(*neighbor, direction);
    return neighbor && neighbor->kind == Kind::Action && versions.sameAs(*neighbor) ? neighbor : nullptr;
  }

  /// Whether a store no longer depends on the `if` around it, while the work beside it still does.
  bool hasLeftItsBranch(const CodeItem &old, const CodeItem &now) const {
    const CodeItem *head = old.parent->condition ? versions.sameAs(*old.parent) : nullptr;
    return head && !now.wayIn(*head) && any_of(before.all, [&](const CodeItem &other) {
             const CodeItem *work = other.isWork() && !isGhostCode(other) ? versions.sameAs(other) : nullptr;
             return work && other.wayIn(*old.parent) == old.way && work->wayIn(*head);
           });
  }

  /// Whether a store has changed places with another one to the same variable in its branch.
  bool hasPassedOwnKind(const CodeItem &old, const CodeItem &now) const {
    return versions.isMoved(old) && any_of(before.all, [&](const CodeItem &other) {
             const CodeItem *same = versions.sameAs(other);
             return same && ghosts.ghostStoredBy(other) == ghosts.ghostStoredBy(old) && other.code != old.code &&
                    other.parent == old.parent && other.way == old.way && same->parent == now.parent &&
                    (other.position < old.position) != (same->position < now.position);
           });
  }

  /// Whether a new `if` around a store only keeps it from recording. A store may be the work itself, which a fix may
  /// well do less often. That is likely if it copies data or has no action beside it, and if the `if` has other work.
  /// But a count or a mark that depends on the ghost variables only stops before the goal fails.
  bool skipsRecord(const CodeItem &old, const CodeItem &head) const {
    if (copiesData(old, ghosts.ghostStoredBy(old), before) ||
        (!before.neighborOf(old, -1) && !before.neighborOf(old, 1)))
      return false;
    if (haveCommonName(after.variablesIn(head.range), names))
      return true;
    auto isOtherWork = [&](const CodeItem &now) {
      return now.wayIn(head) && now.isWork() && !names.contains(nameStoredBy(now, after)) &&
             any_of(before.all, [&](const CodeItem &known) { return known.code == now.code; });
    };
    return (actionBeside(old, -1) || actionBeside(old, 1)) && none_of(after.all, isOtherWork);
  }

  /// The place comes first, because the edits that undo a move also restore the value.
  void compareStore(const CodeItem &old) {
    const CodeItem *same = versions.sameAs(old), *now = same ? same : rewriteOf(old);
    comparePlaces(old, now);
    if (now && !same)
      compareValues(old, *now);
  }

  /// `now` is null if the store is gone.
  void comparePlaces(const CodeItem &old, const CodeItem *now) {
    bool hasAction = actionBeside(old, -1) || actionBeside(old, 1);
    if (!now) {
      bool hasCopy = any_of(after.all, [&](const CodeItem &other) { return other.code == old.code; });
      if (std::vector<SourceEdit> undo = versions.restoring(old, asOneStep(old));
          !undo.empty() && (hasAction || !hasCopy))
        add("drops {0}, which records the work beside it", old, std::move(undo));
      return;
    }
    if (const CodeItem *head = newConditionAround(old, *now); head && head->condition && skipsRecord(old, *head))
      return add("skips {0} under a new condition, while the work that it records goes on", old,
                 {after.replacing(head->condition->range, now->wayIn(*head) == 0 ? "true" : "false")});
    if (hasLeftItsBranch(old, *now) || hasPassedOwnKind(old, *now)) {
      std::vector<SourceEdit> undo = versions.restoring(old, asOneStep(old));
      if (!undo.empty())
        undo.push_back(after.replacing(now->range, "atomic { }"));
      return add("moves {0} away from the work that it records", old, std::move(undo));
    }
    auto staysBeside = [&](int direction) {
      const CodeItem *action = actionBeside(old, direction), *work = action ? versions.sameAs(*action) : nullptr;
      if (!work || (work->position > now->position) != (direction > 0))
        return false;
      auto isOtherAction = [&](const CodeItem &other) {
        return other.kind == Kind::Action && versions.sameAs(other) &&
               std::min(work->position, now->position) < other.position &&
               other.position < std::max(work->position, now->position);
      };
      return none_of(after.all, isOtherAction) &&
             (!versions.isMoved(old) || (work->parent == now->parent && work->way == now->way));
    };
    // A mark between two actions may belong to the later one. To set it behind that one only claims less.
    const CodeItem *next = actionBeside(old, -1) && !addsNumber(old) ? actionBeside(old, 1) : nullptr;
    const CodeItem *previous = next ? after.neighborOf(*now, -1) : nullptr;
    while (previous && names.contains(nameStoredBy(*previous, after)))
      previous = after.neighborOf(*previous, -1);
    if (!hasAction || staysBeside(-1) || staysBeside(1) || (next && previous == versions.sameAs(*next)))
      return;
    std::vector<SourceEdit> undo =
        actionBeside(old, 1) ? after.insertingBefore(*versions.sameAs(*actionBeside(old, 1)), asOneStep(old))
                             : after.insertingBehind(*versions.sameAs(*actionBeside(old, -1)), asOneStep(old));
    undo.push_back(after.replacing(now->range, "atomic { }"));
    add("moves {0}, which only goals and assertions read, away from the action beside it", old, std::move(undo));
  }

  /// Returns a new store to the same variable, in the same definition if there is one.
  const CodeItem *rewriteOf(const CodeItem &old) {
    const CodeItem *found = nullptr;
    for (const CodeItem &now : after.all)
      if (!versions.sameAs(now) && !rewritten.contains(&now) && after.isEditable(*now.definition) &&
          nameStoredBy(now, after) == ghosts.ghostStoredBy(old) &&
          (!found || &now == versions.counterpartOf(old) ||
           (now.definition->name.name == old.definition->name.name && found->definition != now.definition)))
        found = &now;
    rewritten.insert(found);
    return found;
  }

  /// Returns the expression that a store writes or adds. It is null for `++` and `--`.
  static const ast::Expr *operandOf(const CodeItem &store) {
    const ast::SimpleStatement &step = cast<ast::StepStatement>(store.statement)->step;
    return step.arguments.empty() ? step.value : step.arguments.back();
  }

  /// Whether the value of a store depends on some variable other than its target.
  static bool copiesData(const CodeItem &store, StringRef target, const CodeItems &version) {
    const ast::Expr *operand = operandOf(store);
    StringSet<> read = operand ? version.variablesIn(operand->range) : StringSet<>();
    return read.size() > read.count(target);
  }

  /// A store that copies data of the program may copy other data, or count instead. One that only marks or counts has
  /// to stay as it is.
  void compareValues(const CodeItem &old, const CodeItem &now) {
    const ast::SimpleStatement &step = cast<ast::StepStatement>(now.statement)->step;
    bool storesConstant =
        step.kind == ast::SimpleStatement::Kind::Assign && !step.op && after.variablesIn(step.value->range).empty();
    if (storesConstant || !copiesData(old, ghosts.ghostStoredBy(old), before))
      add("changes {0}, which records what the program does", old, {after.replacing(now.range, asOneStep(old))});
  }

  /// A fix may add a store that some code has forgotten on one of its ways. Right beside the ghost code of the same
  /// variable, a new store only makes up for that.
  void checkNewStore(const CodeItem &now) {
    StringRef ghost = nameStoredBy(now, after);
    if (ghosts.belongsToGiven(ghost))
      return add("puts in {0}, although only what is given stores to that variable", now,
                 {after.replacing(now.range, "atomic { }")});
    const CodeItem *replaced = versions.counterpartOf(now);
    bool isEdit =
        replaced && !ghost.empty() && nameStoredBy(*replaced, before) == ghost && !forcesValue(now, versions, ghosts);
    if (ghosts.trustsRecords && !isEdit && preparesAssertion(now))
      return add("puts in {0} right before an assertion about that variable", now,
                 {after.replacing(now.range, "atomic { }")});
    constexpr const char *Invents = "puts in {0}, although only goals and assertions read that variable";
    if (countsAction(ghost) && !addsNumber(now))
      return add(Invents, now, {after.replacing(now.range, "atomic { }")});
    if (!names.contains(ghost))
      return;
    auto isInSameDefinition = [&](const CodeItem &old) {
      return ghosts.ghostStoredBy(old) == ghost && old.definition->name.name == now.definition->name.name;
    };
    // A count that only goes up may lack its reset, but nothing counts it back.
    bool countsBack =
        onlyCountsUp(ghost) && cast<ast::StepStatement>(now.statement)->step.op != std::nullopt && !addsNumber(now);
    if (none_of(before.all, isInSameDefinition) || countsBack)
      return add(Invents, now, {after.replacing(now.range, "atomic { }")});
    for (int direction : {-1, 1})
      for (size_t at = now.position + direction; at < after.all.size(); at += direction) {
        const CodeItem *old = versions.sameAs(after.all[at]);
        if (!old || old->kind == Kind::Bracket || old->kind == Kind::Declaration)
          continue;
        if (isGhostCode(*old) && before.variablesIn(old->range).contains(ghost))
          return add(Invents, now, {after.replacing(now.range, "atomic { }")});
        if (!isGhostCode(*old))
          break;
      }
  }

  static bool addsNumber(const CodeItem &store) {
    const ast::SimpleStatement &step = cast<ast::StepStatement>(store.statement)->step;
    const ast::Expr *operand = operandOf(store);
    bool adds = step.op == ast::BinaryOperator::Add || step.target->parts.front().name == "fetchAdd";
    return adds && (!operand || isa<ast::IntegerExpr>(operand));
  }

  bool onlyCountsUp(StringRef ghost) const {
    return ghosts.variables().contains(ghost) && all_of(before.all, [&](const CodeItem &old) {
             return ghosts.ghostStoredBy(old) != ghost || addsNumber(old);
           });
  }

  /// Whether a ghost variable only counts how often an action has happened.
  bool countsAction(StringRef ghost) const {
    return onlyCountsUp(ghost) && any_of(before.all, [&](const CodeItem &old) {
             return ghosts.ghostStoredBy(old) == ghost && (actionBeside(old, -1) || actionBeside(old, 1));
           });
  }

  /// The real program does not have such a count, so no `if` can ask for it. A loop may try to add to it in one step.
  void checkNewTest(const CodeItem &now) {
    for (const CodeItem *outer = now.parent; outer; outer = outer->parent)
      if (isa_and_nonnull<ast::LoopStatement>(outer->statement) && !versions.sameAs(*outer))
        return;
    StringSet<> read = after.variablesIn(now.range);
    if (any_of(read.keys(), [&](StringRef name) { return countsAction(name); }))
      add("tests {0}, although that count is only there for goals and assertions", now, withoutTest(now));
  }

  /// Returns the edits that give a new test its old condition, or let it take the way without a jump.
  std::vector<SourceEdit> withoutTest(const CodeItem &now) const {
    const CodeItem *old = versions.counterpartOf(now);
    if (old && old->condition)
      return {after.replacing(now.range, spellingOf(old->range).str())};
    bool jumps =
        any_of(after.all, [&](const CodeItem &inner) { return inner.kind == Kind::Jump && inner.wayIn(now) == 0; });
    return {after.replacing(now.condition->range, jumps ? "false" : "true")};
  }

  const GhostCode &ghosts;
  const CodeAlignment &versions;
  const CodeItems &before = versions.before, &after = versions.after;
  StringSet<> names;                    ///< The stores to these ghost variables are compared.
  DenseSet<const CodeItem *> rewritten; ///< These new stores stand for old ones.
  std::vector<QuestionChange> changes;
};

} // namespace

std::vector<QuestionChange> GhostCode::changesIn(const CodeAlignment &versions) const {
  return GhostComparison(*this, versions).run();
}

} // namespace tenon
