//===- LockBalance.cpp - A syntactic check that locks are released --------===//

#include "tenon/Repair/Edits/LockBalance.h"

#include "SyncCode.h"

#include "tenon/Front/Syntax/Walk.h"

#include "llvm/ADT/SetOperations.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

static std::string compactCall(StringRef text) {
  std::string compact = text.str();
  std::erase_if(compact, isSpace);
  return compact;
}

namespace {

/// Computes how many times one lock is held at each point of a definition.
class HeldCounter {
public:
  explicit HeldCounter(const LockBalance::Lock &lock) : lock(lock) {}

  /// Returns the maximum nesting depth of the lock in a definition. Returns nothing if two paths reach a point with
  /// different depths, if the lock is released while not held, or if it is still held at the end.
  std::optional<int> mostHeldIn(const ast::Definition &definition) {
    if (const auto *function = dyn_cast<ast::FunctionDefinition>(&definition))
      after(function->function, 0);
    else if (const auto *component = dyn_cast<ast::ComponentDefinition>(&definition);
             component && component->locals.empty())
      merged(afterAll(component->items, 0), 0);
    else
      isBalanced = false;
    return isBalanced ? std::optional(most) : std::nullopt;
  }

private:
  using Held = std::optional<int>; ///< The nesting depth at a point, or nothing if the point is unreachable.

  Held merged(Held one, Held other) {
    isBalanced &= !one || !other || one == other;
    return one ? one : other;
  }

  Held afterAll(ArrayRef<const ast::Statement *> statements, Held held) {
    for (const ast::Statement *statement : statements)
      held = after(statement, held);
    return held;
  }

  Held afterCall(const ast::SimpleStatement &step, int held) {
    std::string call = compactCall(spellingOf(step.range));
    held += int(call == lock.take) - int(call == lock.release);
    most = std::max(most, held);
    isBalanced &= held >= 0;
    return held;
  }

  Held afterLoop(const ast::Statement *body, bool isEndless, Held held) {
    SaveAndRestore<Held> outerBreaks(atBreaks, std::nullopt), outerRound(atRound, held);
    merged(after(body, held), held);
    return merged(atBreaks, isEndless ? std::nullopt : held);
  }

  Held afterSwitch(const ast::SwitchStatement &dispatch, Held held) {
    SaveAndRestore<Held> outerBreaks(atBreaks, std::nullopt);
    Held falling;
    for (const ast::SwitchStatement::Case &one : dispatch.cases)
      falling = after(one.body, merged(falling, held));
    bool hasDefault = any_of(dispatch.cases, [](const ast::SwitchStatement::Case &one) { return !one.value; });
    return merged(merged(falling, atBreaks), hasDefault ? std::nullopt : held);
  }

  Held afterJump(const ast::JumpStatement &jump, Held held) {
    if (jump.word == ast::JumpStatement::Word::Accept)
      return held;
    if (jump.word == ast::JumpStatement::Word::Break)
      atBreaks = merged(atBreaks, held);
    else
      merged(atRound, held);
    return std::nullopt;
  }

  Held after(const ast::Statement *statement, Held held) {
    if (const auto *function = dyn_cast_or_null<ast::FunctionStatement>(statement)) {
      merged(after(function->body, 0), 0);
      return held;
    }
    if (!statement || !held)
      return held;
    if (const auto *simple = dyn_cast<ast::StepStatement>(statement))
      return simple->step.kind == ast::SimpleStatement::Kind::Call ? afterCall(simple->step, *held) : held;
    if (const auto *loop = dyn_cast<ast::LoopStatement>(statement))
      return afterLoop(loop->body, isEndlessLoop(*loop), held);
    if (const auto *each = dyn_cast<ast::ForEachStatement>(statement))
      return afterLoop(each->body, /*isEndless=*/false, held);
    if (const auto *dispatch = dyn_cast<ast::SwitchStatement>(statement))
      return afterSwitch(*dispatch, held);
    if (const auto *jump = dyn_cast<ast::JumpStatement>(statement))
      return afterJump(*jump, held);
    Held end;
    if (isa<ast::ReturnStatement>(statement)) {
      merged(held, 0);
    } else if (const auto *conditional = dyn_cast<ast::IfStatement>(statement)) {
      for (const ast::IfStatement::Branch &branch : conditional->branches)
        end = merged(end, after(branch.body, held));
      end = merged(end, after(conditional->otherwise, held));
    } else if (const auto *select = dyn_cast<ast::SelectStatement>(statement)) {
      for (ArrayRef<const ast::Statement *> branch : select->branches)
        end = merged(end, afterAll(branch, held));
    } else {
      // All other statements run their children once, in order.
      end = held;
      ast::forEachChild(statement, [&](ast::Node child) { end = after(child.as<ast::Statement>(), end); });
    }
    return end;
  }

  const LockBalance::Lock &lock;
  Held atBreaks, atRound; ///< The depth at the `break`s and at the head of the innermost loop.
  int most = 0;
  bool isBalanced = true;
};

} // namespace

static bool onlySetsConstants(const Effects &effects) {
  return !effects.readsShared &&
         none_of(effects.stores, [](const ast::SimpleStatement *store) { return store->op.has_value(); });
}

/// Returns the pairs of calls that acquire and release a lock. Semaphores are excluded, since their calls need not be
/// balanced.
static std::vector<LockBalance::Lock> locksOf(const SyncCode &code) {
  std::set<std::pair<std::string, std::string>> pairs;
  std::map<std::string, const Effects *> functionCalls;
  for (const SyncCode::Block &block : code.blocks)
    for (auto [at, effects] : enumerate(block.effects)) {
      const auto *simple = dyn_cast<ast::StepStatement>(&block.statement(at));
      if (!simple || simple->step.kind != ast::SimpleStatement::Kind::Call)
        continue;
      std::string call = compactCall(spellingOf(simple->step.range));
      if (effects.calls.size() == 1 && code.roles.of(effects.calls.front()) == CallRole::Take &&
          !code.roles.isCounting(effects.calls.front()))
        pairs.emplace(call, compactCall(textOfCall(code.roles.releaseOf(effects.calls.front()))));
      if (effects.callsFunction && effects.calls.empty() && !effects.isVisible())
        functionCalls[call] = &effects;
    }
  for (const auto &[take, waiting] : functionCalls)
    for (const auto &[release, other] : functionCalls)
      if (waiting->waits && !other->waits && onlySetsConstants(*other) &&
          !set_intersection(set_intersection(waiting->writes, other->writes), waiting->shared).empty())
        pairs.emplace(take, release);
  std::vector<LockBalance::Lock> locks;
  locks.reserve(pairs.size());
  for (const auto &[take, release] : pairs)
    locks.push_back({take, release});
  return locks;
}

LockBalance::LockBalance(const EditContext &editContext) {
  for (const Lock &lock : locksOf(SyncCode(editContext))) {
    std::vector<std::optional<int>> held;
    held.reserve(editContext.editable.size());
    for (const ast::Definition *definition : editContext.editable)
      held.push_back(HeldCounter(lock).mostHeldIn(*definition));
    // Ignore a lock that some definition leaves unbalanced, since another definition may compensate, as when the lock is handed over.
    auto isAtFault = [](const auto &entry) {
      return !std::get<1>(entry) && isa<ast::ComponentDefinition, ast::FunctionDefinition>(std::get<0>(entry));
    };
    if (any_of(zip(editContext.editable, held), isAtFault))
      continue;
    for (auto [definition, most] : zip(editContext.editable, held))
      if (most > 0)
        balancedLocks[definition->name.name].emplace_back(lock, *most);
  }
}

bool LockBalance::isUnbalancedBy(const ast::Definition &edited) const {
  auto found = balancedLocks.find(edited.name.name);
  return found != balancedLocks.end() && any_of(found->second, [&](const std::pair<Lock, int> &known) {
           std::optional<int> most = HeldCounter(known.first).mostHeldIn(edited);
           return !most || *most > known.second;
         });
}

} // namespace tenon
