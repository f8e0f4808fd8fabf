//===- StoreEdits.cpp - Stores that depend on the value they overwrite ----===//
//
// A store that comes late can destroy a newer value. These edits make a thread clear a variable only while that still
// has the thread's own value, or move a number in only one direction.
//
//===----------------------------------------------------------------------===//

#include "CodePosition.h"
#include "EditFamilies.h"

using namespace llvm;

namespace tenon {

namespace {

class StoreEditor : DefinitionEditor {
public:
  explicit StoreEditor(const DefinitionEditor &editor) : DefinitionEditor(editor) {}

  void run() {
    for (const CodePosition &statement : statements) {
      const ast::SimpleStatement *store = assignmentAt(statement);
      if (!store || statement.step().isGuarded)
        continue;
      currentFunction = statement.step().scope.function;
      if (system.isConstant(*store->value))
        clearOnlyOwnValue(statement, *store);
      else if (system.meanings.typeOf(*store->value).isNumber())
        keepExtremeValue(statement, *store);
    }
  }

private:
  const ast::SimpleStatement *assignmentAt(const CodePosition &statement) const {
    const ast::SimpleStatement *store = statement.store(system);
    return store && !store->op ? store : nullptr;
  }

  bool isSameCode(SMRange one, SMRange other) const {
    return system.normalizedCode.isSameCode(spellingOf(one), spellingOf(other));
  }

  /// Returns the variables into which the definition reads the target of `store`.
  std::vector<StringRef> copiesOfTarget(const ast::SimpleStatement &store) const {
    std::vector<StringRef> copies;
    for (const CodePosition &statement : statements) {
      if (const ast::SimpleStatement *read = assignmentAt(statement);
          read && isSameCode(read->value->range, store.target->range))
        copies.push_back(spellingOf(read->target->range));
      if (const auto *declare = dyn_cast<ast::DeclareStatement>(statement.step().statement))
        for (const ast::Declarator &item : declare->declaration.items)
          if (item.initial && isSameCode(item.initial->range, store.target->range))
            copies.push_back(item.name.name);
    }
    return copies;
  }

  /// Returns true if another thread could write the variable between a new read and the store.
  bool needsAtomic(const CodePosition &statement) const {
    return system[statement.step()].effects.writesShared && !statement.step().scope.isAtomic &&
           statement.heldLocks(system).empty();
  }

  /// Turns `owner = none` into `if (owner == me) owner = none`, for each value that the thread has stored or read
  /// there.
  void clearOnlyOwnValue(const CodePosition &statement, const ast::SimpleStatement &store) {
    if (isBooleanLiteral(*store.value))
      return;
    std::vector<StringRef> ownValues = copiesOfTarget(store);
    for (const CodePosition &other : statements)
      if (const ast::SimpleStatement *entry = assignmentAt(other);
          entry && isSameCode(entry->target->range, store.target->range) &&
          !isSameCode(entry->value->range, store.value->range) && CodeContents(entry->value).calls.empty())
        ownValues.push_back(spellingOf(entry->value->range));
    StringRef text = statement.step().text;
    bool isMadeAtomic = needsAtomic(statement);
    for (StringRef value : ownValues) {
      std::string test = oneLineOf(cat(spellingOf(store.target->range), " == ", parenthesizedIfHas(value, "&")));
      ModelEdit &made = addEdit(
          EditKind::ConditionalStore,
          {isMadeAtomic ? edit(text, cat("atomic { if (", test, ") ", text, " }")) : statement.runOnlyIf(test, *this)},
          cat(quote(withoutSemicolon(text)), " is done ", isMadeAtomic ? "in one step with a test, and " : "",
              "only if ", quote(test)));
      made.condition = test;
      made.reachabilityProbes = {insertion(*statement.sequence, statement.at, ProbeAction)};
    }
  }

  /// Turns `newest = n` into `newest = max(newest, n)`, and likewise with `min`. A value that was computed from the
  /// variable itself is left alone, because the edit would only hide a lost update.
  void keepExtremeValue(const CodePosition &statement, const ast::SimpleStatement &store) {
    StringRef target = spellingOf(store.target->range), value = spellingOf(store.value->range);
    std::vector<StringRef> sources = copiesOfTarget(store);
    sources.push_back(store.target->parts.front().name);
    if (any_of(CodeContents(store.value).freeNames(), [&](StringRef name) { return is_contained(sources, name); }))
      return;
    StringRef text = statement.step().text;
    for (StringRef extreme : {"max", "min"}) {
      std::string changed = withPartReplaced(text, value, cat(extreme, "(", oneLineOf(target), ", ", value, ")"));
      addReplacement(EditKind::ConditionalStore, text,
                     needsAtomic(statement) ? cat("atomic { ", changed, " }") : changed)
          .reachabilityProbes = {insertion(*statement.sequence, statement.at, ProbeAction)};
    }
  }

  std::vector<CodePosition> statements = statementsOf(editedOutline);
};

} // namespace

void addStoreEdits(const DefinitionEditor &editor) {
  StoreEditor(editor).run();
}

} // namespace tenon
