//===- LockBalance.cpp - A syntactic check that locks are released --------===//

#include "tenon/Repair/Edits/LockBalance.h"

#include "SyncCode.h"

#include "tenon/Front/Syntax/Walk.h"

#include "llvm/ADT/SetOperations.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

static std::string withoutWhitespace(StringRef text) {
  std::string compact = text.str();
  std::erase_if(compact, isSpace);
  return compact;
}

namespace {

/// Computes how many times one lock is held at each point of a definition.
class LockDepthAnalysis {
public:
  explicit LockDepthAnalysis(const LockBalance::Lock &lock) : lock(lock) {}

  /// Returns the maximum nesting depth of the lock in a definition. Returns nothing if two paths reach a point with
  /// different depths, if the lock is released while not held, or if it is still held at the end.
  std::optional<int> maxDepthIn(const ast::Definition &definition) {
    if (const auto *function = dyn_cast<ast::FunctionDefinition>(&definition))
      depthAfter(function->function, 0);
    else if (const auto *component = dyn_cast<ast::ComponentDefinition>(&definition);
             component && component->locals.empty())
      joinDepths(depthAfterSequence(component->items, 0), 0);
    else
      isBalanced = false;
    return isBalanced ? std::optional(maxDepth) : std::nullopt;
  }

private:
  using LockDepth = std::optional<int>; ///< The nesting depth at a point, or nothing if the point is unreachable.

  LockDepth joinDepths(LockDepth one, LockDepth other) {
    isBalanced &= !one || !other || one == other;
    return one ? one : other;
  }

  LockDepth depthAfterSequence(ArrayRef<const ast::Statement *> statements, LockDepth held) {
    for (const ast::Statement *statement : statements)
      held = depthAfter(statement, held);
    return held;
  }

  LockDepth depthAfterCall(const ast::SimpleStatement &step, int held) {
    std::string call = withoutWhitespace(spellingOf(step.range));
    held += int(call == lock.acquireCall) - int(call == lock.releaseCall);
    maxDepth = std::max(maxDepth, held);
    isBalanced &= held >= 0;
    return held;
  }

  LockDepth depthAfterLoop(const ast::Statement *body, bool isEndless, LockDepth held) {
    SaveAndRestore<LockDepth> outerBreaks(depthAtBreaks, std::nullopt), outerLoopHead(depthAtLoopHead, held);
    joinDepths(depthAfter(body, held), held);
    return joinDepths(depthAtBreaks, isEndless ? std::nullopt : held);
  }

  LockDepth depthAfterSwitch(const ast::SwitchStatement &dispatch, LockDepth held) {
    SaveAndRestore<LockDepth> outerBreaks(depthAtBreaks, std::nullopt);
    LockDepth falling;
    for (const ast::SwitchStatement::Case &one : dispatch.cases)
      falling = depthAfter(one.body, joinDepths(falling, held));
    bool hasDefault = any_of(dispatch.cases, [](const ast::SwitchStatement::Case &one) { return !one.value; });
    return joinDepths(joinDepths(falling, depthAtBreaks), hasDefault ? std::nullopt : held);
  }

  LockDepth depthAfterJump(const ast::JumpStatement &jump, LockDepth held) {
    if (jump.word == ast::JumpStatement::Word::Accept)
      return held;
    if (jump.word == ast::JumpStatement::Word::Break)
      depthAtBreaks = joinDepths(depthAtBreaks, held);
    else
      joinDepths(depthAtLoopHead, held);
    return std::nullopt;
  }

  LockDepth depthAfter(const ast::Statement *statement, LockDepth held) {
    if (const auto *function = dyn_cast_or_null<ast::FunctionStatement>(statement)) {
      joinDepths(depthAfter(function->body, 0), 0);
      return held;
    }
    if (!statement || !held)
      return held;
    if (const auto *simple = dyn_cast<ast::StepStatement>(statement))
      return simple->step.kind == ast::SimpleStatement::Kind::Call ? depthAfterCall(simple->step, *held) : held;
    if (const auto *loop = dyn_cast<ast::LoopStatement>(statement))
      return depthAfterLoop(loop->body, isEndlessLoop(*loop), held);
    if (const auto *each = dyn_cast<ast::ForEachStatement>(statement))
      return depthAfterLoop(each->body, /*isEndless=*/false, held);
    if (const auto *dispatch = dyn_cast<ast::SwitchStatement>(statement))
      return depthAfterSwitch(*dispatch, held);
    if (const auto *jump = dyn_cast<ast::JumpStatement>(statement))
      return depthAfterJump(*jump, held);
    LockDepth end;
    if (isa<ast::ReturnStatement>(statement)) {
      joinDepths(held, 0);
    } else if (const auto *conditional = dyn_cast<ast::IfStatement>(statement)) {
      for (const ast::IfStatement::Branch &branch : conditional->branches)
        end = joinDepths(end, depthAfter(branch.body, held));
      end = joinDepths(end, depthAfter(conditional->otherwise, held));
    } else if (const auto *select = dyn_cast<ast::SelectStatement>(statement)) {
      for (ArrayRef<const ast::Statement *> branch : select->branches)
        end = joinDepths(end, depthAfterSequence(branch, held));
    } else {
      // All other statements run their children once, in order.
      end = held;
      ast::forEachChild(statement, [&](ast::Node child) { end = depthAfter(child.as<ast::Statement>(), end); });
    }
    return end;
  }

  const LockBalance::Lock &lock;
  LockDepth depthAtBreaks, depthAtLoopHead; ///< The depth at the `break`s and at the head of the innermost loop.
  int maxDepth = 0;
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
      std::string call = withoutWhitespace(spellingOf(simple->step.range));
      if (effects.calls.size() == 1 && code.roles.roleOf(effects.calls.front()) == CallRole::Acquire &&
          !code.roles.isCounting(effects.calls.front()))
        pairs.emplace(call, withoutWhitespace(textOfCall(code.roles.releaseOf(effects.calls.front()))));
      if (effects.callsFunction && effects.calls.empty() && !effects.hasActionOrCommunication())
        functionCalls[call] = &effects;
    }
  for (const auto &[take, waiting] : functionCalls)
    for (const auto &[release, other] : functionCalls)
      if (waiting->mayWait && !other->mayWait && onlySetsConstants(*other) &&
          !set_intersection(set_intersection(waiting->writes, other->writes), waiting->sharedVariables).empty())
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
    held.reserve(editContext.editableDefinitions.size());
    for (const ast::Definition *definition : editContext.editableDefinitions)
      held.push_back(LockDepthAnalysis(lock).maxDepthIn(*definition));
    // Ignore a lock that some definition leaves unbalanced, since another definition may compensate, as when the lock
    // is handed over.
    auto isAtFault = [](const auto &entry) {
      return !std::get<1>(entry) && isa<ast::ComponentDefinition, ast::FunctionDefinition>(std::get<0>(entry));
    };
    if (any_of(zip(editContext.editableDefinitions, held), isAtFault))
      continue;
    for (auto [definition, most] : zip(editContext.editableDefinitions, held))
      if (most > 0)
        balancedLocks[definition->name.name].emplace_back(lock, *most);
  }
}

bool LockBalance::isUnbalancedBy(const ast::Definition &edited) const {
  auto found = balancedLocks.find(edited.name.name);
  return found != balancedLocks.end() && any_of(found->second, [&](const std::pair<Lock, int> &known) {
           std::optional<int> most = LockDepthAnalysis(known.first).maxDepthIn(edited);
           return !most || *most > known.second;
         });
}

} // namespace tenon
