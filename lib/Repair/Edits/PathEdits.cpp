//===- PathEdits.cpp - Edits that complete a path -------------------------===//
//
// A rare path, such as an error or a timeout, often lacks a statement that the code around it shows. A *path* is a
// branch of an `if`, a `select` or a `switch`. It may lack a statement of its siblings, the inverse of a store that
// came before it, or the update of a counter that elsewhere changes together with another.
//
//===----------------------------------------------------------------------===//

#include "CodePosition.h"
#include "EditFamilies.h"

using namespace llvm;

namespace tenon {

namespace {

class PathEditor : DefinitionEditor {
public:
  explicit PathEditor(const DefinitionEditor &editor) : DefinitionEditor(editor) {}

  void run() {
    std::vector<CodePosition> statements = statementsOf(editedOutline), paths;
    for (const CodePosition &statement : statements)
      if (isa<ast::IfStatement, ast::SelectStatement, ast::SwitchStatement>(statement.step().statementWithoutGuard))
        append_range(paths, statement.childBlocks());
    for (const CodePosition &path : paths) {
      for (const CodePosition &source : updatesOfSiblings(path, paths))
        if (!hasCounterpart(*path.sequence, source.step()))
          recordMissingCode(EditKind::CompletePath, oneLineOf(source.step().text), source, endOfWork(path));
      for (const CodePosition &earlier : path.precedingStatements())
        for (const CodePosition &source : updatesIn(earlier))
          undoUpdate(source, path);
    }
    for (const CodePosition &one : statements)
      for (size_t other = 0; other + 1 < one.sequence->steps.size(); ++other)
        if (changeTogether(one, one.withIndex(other)))
          for (const CodePosition &statement : statements)
            keepInStep(one, one.withIndex(other), statement);
    for (const auto &[missing, places] : placesOfMissingCode)
      addInsertions(missing.first, missing.second, places);
  }

private:
  using Op = ast::BinaryOperator;

  bool onlyCalls(const Outline::Step &step, ArrayRef<CallRole> roles) const {
    ArrayRef<OperationCall> calls = system[step].effects.calls;
    return system[step].kind == StepSummary::Kind::Call && calls.size() == 1 &&
           is_contained(roles, system.roles.roleOf(calls.front()));
  }

  /// Returns the position after the work of a path, before it releases its locks and jumps.
  CodePosition endOfWork(const CodePosition &path) const {
    ArrayRef<Outline::Step> work = ArrayRef(path.sequence->steps).drop_back();
    while (!work.empty() && (isa<ast::JumpStatement, ast::ReturnStatement>(work.back().statement) ||
                             onlyCalls(work.back(), CallRole::Release)))
      work = work.drop_back();
    return path.withIndex(work.size());
  }

  /// Returns the *updates* in a statement: stores and calls that neither wait nor communicate, each perhaps under an
  /// `if` of its own. An action or a message reports what has happened on its path, so it is not an update.
  std::vector<CodePosition> updatesIn(const CodePosition &statement) const {
    const Outline::Step &step = statement.step();
    std::vector<CodePosition> updates;
    if (isa<ast::SynchronizedStatement, ast::AtomicStatement, ast::BlockStatement>(step.statementWithoutGuard)) {
      for (const CodePosition &body : statement.childBlocks())
        append_range(updates, updatesFrom(body));
    } else if (onlyBranchOf(step.statement)) {
      CodePosition body = statement.childBlocks().front();
      if (body.sequence->steps.size() == 2 && !updatesFrom(body).empty())
        updates.push_back(statement);
    } else if (const AnalyzedStep &form = system[step];
               is_contained({StepSummary::Kind::Store, StepSummary::Kind::Call}, form.kind) && !step.isGuarded &&
               !form.effects.communicates && !system.roles.mayWaitForCondition(form.effects) &&
               !onlyCalls(step, {CallRole::Acquire, CallRole::Release})) {
      updates.push_back(statement);
    }
    return updates;
  }

  /// Returns the updates from a position to the end of its block.
  std::vector<CodePosition> updatesFrom(const CodePosition &start) const {
    std::vector<CodePosition> updates;
    for (size_t at = start.at; at + 1 < start.sequence->steps.size(); ++at)
      append_range(updates, updatesIn(start.withIndex(at)));
    return updates;
  }

  /// Returns the updates of the other branches. An early exit has further siblings: the other early exits of its
  /// function, and the code that it skips.
  std::vector<CodePosition> updatesOfSiblings(const CodePosition &path, ArrayRef<CodePosition> paths) const {
    std::vector<CodePosition> updates;
    std::optional<CodePosition> branching = path.parent();
    bool isExit = path.isInEarlyExit();
    for (const CodePosition &other : paths)
      if (other != path && other.step().scope.function == path.step().scope.function &&
          (isSliceOf(other.sequence->text(), branching->step().text) ? other.parent() == branching
                                                                     : isExit && other.isInEarlyExit()))
        append_range(updates, updatesFrom(other));
    for (std::optional<CodePosition> outer = branching; outer && isExit; outer = outer->parent())
      append_range(updates, updatesFrom(outer->withIndex(outer->at + 1)));
    return updates;
  }

  /// Returns true if a statement of the block changes a variable that `update` changes, or contains its code.
  bool hasCounterpart(const Outline::StepSequence &block, const Outline::Step &update) const {
    const AnalyzedStep &form = system[update];
    return any_of(block.steps, [&](const Outline::Step &step) {
      return system.normalizedCode.keyOf(step.text).contains(system.normalizedCode.keyOf(update.text)) ||
             (form.kind == StepSummary::Kind::Store &&
              any_of(form.effects.writes, [&](StringRef name) { return system[step].effects.writes.contains(name); }));
    });
  }

  /// Returns the statement that reverses a counting update or the raising of a flag, or an empty string.
  static std::string inverseOf(const ast::SimpleStatement &update) {
    StringRef target = spellingOf(update.target->range), value = update.value ? spellingOf(update.value->range) : "";
    if (update.kind == ast::SimpleStatement::Kind::Call && target == "fetchAdd" && update.arguments.size() == 2) {
      const ast::Expr *amount = update.arguments.back();
      return cat("fetchAdd(", spellingOf(update.arguments.front()->range), ", -",
                 isa<ast::IntegerExpr, ast::NameExpr>(amount) ? spellingOf(amount->range).str()
                                                              : cat("(", spellingOf(amount->range), ")"),
                 ");");
    }
    if (update.op == Op::Add || update.op == Op::Subtract) {
      StringRef sign = update.op == Op::Add ? "-" : "+";
      return update.value ? cat(target, " ", sign, "= ", value, ";") : cat(target, sign, sign, ";");
    }
    return !update.op && value == "true" ? cat(target, " = false;") : "";
  }

  void undoUpdate(const CodePosition &source, const CodePosition &path) {
    const std::optional<ast::SimpleStatement> &update = system[source.step()].simpleStatement;
    if (std::string inverse = update ? inverseOf(*update) : "";
        !inverse.empty() && !hasCounterpart(*path.sequence, source.step()))
      recordMissingCode(EditKind::UndoUpdate, oneLineOf(inverse), source, endOfWork(path));
  }

  /// Returns the text of a store with `variable` in the place of its target.
  static std::string storeTo(StringRef variable, const ast::SimpleStatement &store) {
    return oneLineOf(withPartReplaced(spellingOf(store.range), spellingOf(store.target->range), variable));
  }

  /// Returns true if two statements count different variables by the same amount, like `items--` and `bytes--`.
  bool changeTogether(const CodePosition &one, const CodePosition &other) const {
    const ast::SimpleStatement *first = one.store(system), *second = other.store(system);
    return first && second && first != second && first->op &&
           system.normalizedCode.isSameCode(storeTo(spellingOf(second->target->range), *first),
                                            spellingOf(second->range));
  }

  /// If `statement` changes the variable of `leader` without that of `follower`, makes the latter follow.
  void keepInStep(const CodePosition &leader, const CodePosition &follower, const CodePosition &statement) {
    const ast::SimpleStatement *store = statement.store(system);
    StringRef first = spellingOf(leader.store(system)->target->range),
              second = spellingOf(follower.store(system)->target->range);
    if (!store || statement.step().isGuarded ||
        !system.normalizedCode.isSameCode(spellingOf(store->target->range), first) ||
        hasCounterpart(*statement.sequence, follower.step()))
      return;
    if (store->op)
      recordMissingCode(EditKind::CompletePath, cat(storeTo(second, *store), ";"), follower,
                        statement.withIndex(statement.at + 1));
    else if (isNumberLiteral(*store->value, 0))
      recordMissingCode(EditKind::CompletePath, oneLineOf(cat(second, " -= ", first, ";")), follower, statement);
  }

  /// Records that `code` may be missing at `place`. The code is modeled on the statement `source`, so it needs the same
  /// variables, and gets the same protection by `atomic` and locks.
  void recordMissingCode(EditKind kind, std::string code, const CodePosition &source, const CodePosition &place) {
    const Outline::Scope &from = source.step().scope, &to = place.step().scope;
    if (any_of(system[source.step()].contents.freeNames(),
               [&](StringRef name) { return from.find(name) && !to.find(name); }))
      return;
    if (system[source.step()].effects.interactsWithOtherThreads() && !to.isAtomic) {
      if (from.isAtomic)
        code = cat("atomic { ", code, " }");
      std::vector<CodePosition::HeldLock> needed = source.heldLocks(system), held = place.heldLocks(system);
      bool isOneStatement = true;
      for (const CodePosition::HeldLock &lock : reverse(needed)) {
        if (is_contained(held, lock))
          continue;
        if (lock.release.empty())
          code = isOneStatement ? cat(lock.acquire, " ", code) : cat(lock.acquire, " { ", code, " }");
        else
          code = cat(lock.acquire, "; ", code, " ", lock.release, ";");
        isOneStatement = lock.release.empty();
      }
    }
    if (std::vector<CodePosition> &places = placesOfMissingCode[{kind, code}]; !is_contained(places, place))
      places.push_back(place);
  }

  /// Inserts the code at each place by itself, at all of them, and at all but one, which may be the normal path. An
  /// update is undone at several places only if these are early exits, since undoing it everywhere would cancel it.
  void addInsertions(EditKind kind, StringRef code, std::vector<CodePosition> places) {
    // Only a path that gives up may undo the record of a goal, so any other counts as a plain insertion.
    for (const CodePosition &place : places)
      addInsertion(place.isInEarlyExit() ? kind : EditKind::CompletePath, code, place);
    if (kind == EditKind::UndoUpdate)
      erase_if(places, std::not_fn(&CodePosition::isInEarlyExit));
    if (places.size() > 1)
      addInsertion(kind, code, places);
    for (size_t spared = 0; places.size() > 2 && spared < places.size(); ++spared) {
      std::vector<CodePosition> others = places;
      erase(others, places[spared]);
      addInsertion(kind, code, others);
    }
  }

  void addInsertion(EditKind kind, StringRef code, ArrayRef<CodePosition> places) {
    currentFunction = places.front().step().scope.function;
    ModelEdit &made = addEdit(kind, {}, cat(quote(withoutSemicolon(code)), " is put in"));
    for (const CodePosition &place : places) {
      if (!made.changes.empty())
        made.description += cat(", and in ", system.editContext.nameOfLineAt(place.step().text.begin()));
      made.description += describePosition(*place.sequence, place.at);
      made.changes.push_back(insertion(*place.sequence, place.at, code));
      made.reachabilityProbes.push_back(insertion(*place.sequence, place.at, ProbeAction));
    }
    made.statementSpan = places.size() - 1;
  }

  using MissingCode = std::pair<EditKind, std::string>;
  MapVector<MissingCode, std::vector<CodePosition>, std::map<MissingCode, unsigned>> placesOfMissingCode;
};

} // namespace

void addPathEdits(const DefinitionEditor &editor) {
  PathEditor(editor).run();
}

} // namespace tenon
