//===- CodeItems.cpp - Aligning the statements of two versions ------------===//

#include "CodeItems.h"

#include "tenon/Front/Sema/Effects.h"
#include "tenon/Repair/Edits/Differences.h"
#include "tenon/Repair/Edits/GivenEdits.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

std::optional<size_t> CodeItem::branchIndexIn(const CodeItem &head) const {
  for (const CodeItem *inner = this; inner->parent; inner = inner->parent)
    if (inner->parent == &head)
      return inner->branchIndex;
  return std::nullopt;
}

namespace {

/// Builds the list of CodeItems from definitions.
class ItemLister {
public:
  explicit ItemLister(std::deque<CodeItem> &items) : items(items) {}

  /// Records the functions that contain only assertions. Must be called before add(), which treats calls of them as
  /// assertions.
  void collectAssertOnlyFunctions(const ast::Definition &owner) {
    ast::walk(&owner, [&](ast::Node node) {
      if (const auto *function = node.as<ast::FunctionStatement>();
          function && function->body && !function->isOperation && !codeOfAssertions(*function->body).empty())
        assertOnlyFunctions.insert(function->name.name);
      return !node.is<ast::Expr>();
    });
  }

  void add(const ast::Definition &owner) {
    definition = &owner;
    if (const auto *function = dyn_cast<ast::FunctionDefinition>(&owner))
      addStatementList(function->function, nullptr, 0);
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(&owner))
      addStatementList(component->items, &emit(Kind::DefinitionStart, owner.name.range, nullptr, {}), 0);
  }

private:
  using Kind = CodeItem::Kind;

  /// The position of a statement in its enclosing code.
  struct EnclosingContext {
    const CodeItem *parent = nullptr;
    size_t branchIndex = 0;
    const ast::Statement *wholeStatement = nullptr;
    bool isInStatementList = false;
  };

  /// Returns the code of the conditions and assertions in a statement, or an empty string if it contains anything else.
  /// Locks are ignored, so that an assertion still matches after a lock is put around it.
  std::string codeOfAssertions(const ast::Statement &root) const {
    std::string code;
    bool hasAssertion = false, hasMore = false;
    ast::walk(&root, [&](ast::Node node) {
      const auto *claim = node.as<ast::ClaimStatement>();
      const auto *step = node.as<ast::StepStatement>();
      const auto *atomic = node.as<ast::AtomicStatement>();
      if ((claim && claim->isAssert) || (step && assertOnlyFunctions.contains(calleeOf(step->step)))) {
        hasAssertion = true;
        code += codeWithoutLayout(spellingOf(node.as<ast::Statement>()->range));
      } else if (node.is<ast::IfStatement, ast::LoopStatement, ast::ForEachStatement, ast::BlockStatement,
                         ast::EmptyStatement, ast::SynchronizedStatement>() ||
                 (atomic && !atomic->name)) {
        return true;
      } else if (const auto *condition = node.as<ast::Expr>()) {
        code += codeWithoutLayout(spellingOf(condition->range));
      } else {
        hasMore |= node.is<ast::Statement>();
        return !node.is<ast::Statement, ast::LabelElement>();
      }
      return false;
    });
    return hasAssertion && !hasMore ? code : "";
  }

  static StringRef calleeOf(const ast::SimpleStatement &step) {
    return step.kind == ast::SimpleStatement::Kind::Call ? step.target->parts.back().name : "";
  }

  static Kind kindOf(const ast::SimpleStatement &step) {
    if (step.kind == ast::SimpleStatement::Kind::Label)
      return Kind::Action;
    StringRef callee = calleeOf(step);
    return callee == MutexLock || callee == MutexUnlock ? Kind::LockOrAtomicBoundary : Kind::StoreMessageOrCall;
  }

  CodeItem &emit(Kind kind, SMRange range, const ast::Statement *statement, const EnclosingContext &site) {
    items.push_back({kind, codeWithoutLayout(spellingOf(range)), range, definition, statement, site.wholeStatement,
                     site.isInStatementList, std::exchange(pendingMarks, {}), site.parent, site.branchIndex,
                     items.size()});
    return items.back();
  }

  static SMRange rangeBeforeBody(const ast::Statement &statement, const ast::Statement &body) {
    return {statement.range.Start, body.range.Start};
  }

  void addStatementList(ArrayRef<const ast::Statement *> statements, const CodeItem *parent, size_t branchIndex) {
    for (const ast::Statement *statement : statements)
      add(*statement, {parent, branchIndex, statement, /*isInStatementList=*/true});
  }

  void addBody(const ast::Statement *body, const CodeItem *parent, size_t branchIndex) {
    if (body)
      add(*body, {parent, branchIndex, body, /*isInStatementList=*/false});
  }

  void addIf(const ast::IfStatement &conditional, EnclosingContext site) {
    for (const ast::IfStatement::Branch &branch : conditional.branches) {
      const CodeItem &head = emit(Kind::CompoundHead, branch.head, &conditional, site);
      addBody(branch.body, &head, 0);
      site.parent = &head;
      site.branchIndex = 1;
    }
    addBody(conditional.otherwise, site.parent, 1);
  }

  /// Adds the items of an `atomic` or `synchronized` block. Its end gets an item too, so that a diff shows when a
  /// statement moves out of the block.
  void addAtomicOrLockedBlock(Kind kind, const ast::Statement &statement, const ast::Statement &body,
                              const EnclosingContext &site, const EnclosingContext &inner) {
    std::string opening = emit(kind, rangeBeforeBody(statement, body), &statement, site).code;
    add(body, inner);
    emit(Kind::LockOrAtomicBoundary, {statement.range.End, statement.range.End}, &statement, site).code =
        "end of " + opening;
  }

  void addMarkedStatement(const ast::Statement &mark, const ast::Statement &marked, const EnclosingContext &site) {
    pendingMarks.push_back(&mark);
    add(marked, site);
  }

  void add(const ast::Statement &statement, const EnclosingContext &site) {
    using StatementKind = ast::Statement::Kind;
    if (!isa<ast::BlockStatement, ast::AtomicStatement, ast::SynchronizedStatement>(statement))
      if (std::string code = codeOfAssertions(statement); !code.empty()) {
        emit(Kind::Assertion, statement.range, &statement, site).code = std::move(code);
        return;
      }
    auto addHead = [&](SMRange range) { return &emit(Kind::CompoundHead, range, &statement, site); };
    switch (statement.kind()) {
    case StatementKind::Block:
      return addStatementList(cast<ast::BlockStatement>(statement).items, site.parent, site.branchIndex);
    case StatementKind::Function: {
      const auto &function = cast<ast::FunctionStatement>(statement);
      return addBody(function.body, &emit(Kind::DefinitionStart, function.name.range, &statement, site), 0);
    }
    case StatementKind::If:
      return addIf(cast<ast::IfStatement>(statement), site);
    case StatementKind::Loop: {
      const auto &loop = cast<ast::LoopStatement>(statement);
      return addBody(loop.body, addHead(loop.head), 0);
    }
    case StatementKind::ForEach: {
      const auto &loop = cast<ast::ForEachStatement>(statement);
      return addBody(loop.body, addHead(loop.head), 0);
    }
    case StatementKind::Choose: {
      const ast::Statement *body = cast<ast::ChooseStatement>(statement).body;
      return addBody(body, addHead(rangeBeforeBody(statement, *body)), 0);
    }
    case StatementKind::Select: {
      const CodeItem *head = addHead({statement.range.Start, statement.range.Start});
      for (auto [branchIndex, branch] : enumerate(cast<ast::SelectStatement>(statement).branches))
        addStatementList(branch, head, branchIndex);
      return;
    }
    case StatementKind::Switch: {
      const auto &choice = cast<ast::SwitchStatement>(statement);
      const CodeItem *head = addHead(choice.head);
      for (auto [branchIndex, one] : enumerate(choice.cases))
        addBody(one.body, head, branchIndex);
      return;
    }
    case StatementKind::Atomic: {
      const auto &atomic = cast<ast::AtomicStatement>(statement);
      return addAtomicOrLockedBlock(atomic.name ? Kind::Action : Kind::LockOrAtomicBoundary, statement,
                                    atomic.hasBraces ? *atomic.body : *atomic.body->items.front(), site, site);
    }
    case StatementKind::Synchronized: {
      const ast::Statement *body = cast<ast::SynchronizedStatement>(statement).body;
      return addAtomicOrLockedBlock(Kind::LockOrAtomicBoundary, statement, *body, site,
                                    {site.parent, site.branchIndex, body, /*isInStatementList=*/false});
    }
    case StatementKind::When: {
      const ast::Statement *step = cast<ast::WhenStatement>(statement).step;
      emit(Kind::Guard, rangeBeforeBody(statement, *step), &statement, site);
      return add(*step, site);
    }
    case StatementKind::Idle:
      return addMarkedStatement(statement, *cast<ast::IdleStatement>(statement).marked, site);
    case StatementKind::Fair:
      return addMarkedStatement(statement, *cast<ast::FairStatement>(statement).body, site);
    case StatementKind::Unfair:
      return addMarkedStatement(statement, *cast<ast::UnfairStatement>(statement).body, site);
    case StatementKind::Declare:
      return void(emit(Kind::Declaration, statement.range, &statement, site));
    case StatementKind::Jump:
    case StatementKind::Return:
      return void(emit(Kind::Jump, statement.range, &statement, site));
    case StatementKind::Claim:
      return void(emit(Kind::Guard, statement.range, &statement, site));
    case StatementKind::Step:
      return void(emit(kindOf(cast<ast::StepStatement>(statement).step), statement.range, &statement, site));
    case StatementKind::Empty:
      return;
    }
  }

  std::deque<CodeItem> &items;
  StringSet<> assertOnlyFunctions;
  const ast::Definition *definition = nullptr;
  SmallVector<const ast::Statement *, 1>
      pendingMarks; ///< The `idle` and fairness keywords to attach to the next emitted item.
};

} // namespace

CodeItems::CodeItems(const LoadedModel &loaded)
    : loaded(loaded), symbols(Meanings(loaded.frontend().files()).symbolTable()) {
  ItemLister lister(itemList);
  for (const ast::Definition *definition : loaded.definitions())
    lister.collectAssertOnlyFunctions(*definition);
  for (const ast::Definition *definition : loaded.definitions())
    lister.add(*definition);
}

bool CodeItems::isEditable(const ast::Definition &definition) const {
  return !definition.given && is_contained(loaded.frontend().files().back().definitions, &definition);
}

const CodeItem *CodeItems::neighborOf(const CodeItem &item, int direction) const {
  using enum CodeItem::Kind;
  for (size_t at = item.position + direction; at < itemList.size() && item.parent; at += direction) {
    const CodeItem &other = itemList[at];
    if (other.branchIndexIn(*item.parent) != item.branchIndex)
      break;
    if (other.parent == item.parent &&
        !is_contained({DefinitionStart, Assertion, LockOrAtomicBoundary, Declaration}, other.kind))
      return &other;
  }
  return nullptr;
}

SourceEdit CodeItems::replacementEdit(SMRange range, std::string code) const {
  return {static_cast<size_t>(range.Start.getPointer() - loaded.text().begin()), spellingOf(range).size(),
          std::move(code)};
}

std::vector<SourceEdit> CodeItems::insertionBefore(const CodeItem &item, StringRef statement) const {
  auto [start, end] = item.wholeStatement->range;
  if (item.isInStatementList)
    return {replacementEdit({start, start}, join_items("", statement, " "))};
  return {replacementEdit({start, start}, join_items("", "{ ", statement, " ")), replacementEdit({end, end}, " }")};
}

std::vector<SourceEdit> CodeItems::insertionAfter(const CodeItem &item, StringRef statement) const {
  auto [start, end] = item.wholeStatement->range;
  if (item.isInStatementList)
    return {replacementEdit({end, end}, join_items("", " ", statement))};
  return {replacementEdit({start, start}, "{ "), replacementEdit({end, end}, join_items("", " ", statement, " }"))};
}

//===----------------------------------------------------------------------===//
// Alignment of two versions
//===----------------------------------------------------------------------===//

static std::vector<const CodeItem *> editableItemsOf(const CodeItems &items) {
  std::vector<const CodeItem *> editable;
  for (const CodeItem &item : items.itemList)
    if (items.isEditable(*item.definition))
      editable.push_back(&item);
  return editable;
}

static std::vector<StringRef> codesOfItems(ArrayRef<const CodeItem *> items) {
  std::vector<StringRef> codes;
  for (const CodeItem *item : items)
    codes.emplace_back(item->code);
  return codes;
}

CodeAlignment::CodeAlignment(const CodeItems &before, const CodeItems &after) : oldItems(before), newItems(after) {
  using Items = ArrayRef<const CodeItem *>;
  std::vector<const CodeItem *> old = editableItemsOf(before), now = editableItemsOf(after);
  std::vector<DiffHunk> differences = diffHunksOf(codesOfItems(old), codesOfItems(now));
  differences.push_back({old.size(), 0, now.size(), 0});
  for (size_t oldNext = 0, newNext = 0; const DiffHunk &difference : differences) {
    for (; oldNext < difference.oldPosition; ++oldNext, ++newNext) {
      identicalItems[old[oldNext]] = now[newNext];
      identicalItems[now[newNext]] = old[oldNext];
    }
    oldNext += difference.removedCount;
    newNext += difference.addedCount;
  }
  auto pairUp = [&](Items some, Items others, auto &pairs, function_ref<bool(const CodeItem &, const CodeItem &)> fit) {
    auto isFree = [&](const CodeItem *item) { return !identicalItems.contains(item) && !replacedItems.contains(item); };
    for (const CodeItem *one : make_filter_range(some, isFree))
      if (const auto *other = find_if(others, [&](const CodeItem *item) { return isFree(item) && fit(*one, *item); });
          other != others.end()) {
        pairs[one] = *other;
        pairs[*other] = one;
      }
  };
  pairUp(old, now, identicalItems, [](const CodeItem &one, const CodeItem &other) {
    return one.code == other.code && one.definition->name.name == other.definition->name.name;
  });
  pairUp(old, now, identicalItems, [](const CodeItem &one, const CodeItem &other) { return one.code == other.code; });
  for (const DiffHunk &difference : differences)
    pairUp(Items(old).slice(difference.oldPosition, difference.removedCount),
           Items(now).slice(difference.newPosition, difference.addedCount), replacedItems,
           [](const CodeItem &one, const CodeItem &other) { return one.kind == other.kind; });
}

const CodeItem *CodeAlignment::counterpartOf(const CodeItem &item) const {
  const CodeItem *equal = identicalItemOf(item);
  return equal ? equal : replacedItems.lookup(&item);
}

std::vector<SourceEdit> CodeAlignment::editsRestoring(const CodeItem &old, StringRef statement) const {
  for (int direction : {1, -1})
    for (const CodeItem *neighbor = &old; (neighbor = oldItems.neighborOf(*neighbor, direction));)
      if (const CodeItem *now = counterpartOf(*neighbor))
        return direction > 0 ? newItems.insertionBefore(*now, statement) : newItems.insertionAfter(*now, statement);
  return {};
}

} // namespace tenon
